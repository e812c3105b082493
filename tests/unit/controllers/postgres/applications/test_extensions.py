"""Extensions that need a preloaded library, and the schemas and versions of extensions."""

from __future__ import annotations

import pytest

from freehold.postgres.api.children import CNPG_CLUSTERS
from tests.harness.fakes.cnpg.world import PostgresWorld
from tests.unit.controllers.postgres.scenarios.application import SETTLE_SECONDS, Application


async def test_extension_is_refused_until_class_preloads_it(app: Application) -> None:
    world, installed = app.world, app.world.instance().databases["kv"].extensions
    app.declare(extensions=["pg_stat_statements"])
    await world.run(SETTLE_SECONDS)
    assert app.condition().startswith("False ExtensionNotPreloaded")
    assert "cnpg.sharedPreloadLibraries" in app.condition()
    assert installed == set()
    world.declare_class(sharedPreloadLibraries=["pg_stat_statements"])
    await world.run(15)
    assert (app.ready, installed) == (True, {"pg_stat_statements"})


async def test_preloaded_extensions_get_parameter_that_keeps_cnpg_from_dropping_them(running: PostgresWorld) -> None:
    libraries = ["timescaledb", "pgaudit", "pg_stat_statements"]
    running.declare_class(sharedPreloadLibraries=libraries)
    running.declare(postgresqlConfig={"pgaudit.log": "ddl"})
    await running.run(0)
    postgresql = running.get(CNPG_CLUSTERS).spec["postgresql"]
    assert postgresql["shared_preload_libraries"] == libraries
    assert postgresql["parameters"].items() >= {("pgaudit.log", "ddl"), ("pg_stat_statements.track", "top")}
    running.declare_class(sharedPreloadLibraries=[])
    await running.run(0)
    postgresql = running.get(CNPG_CLUSTERS).spec["postgresql"]
    assert not postgresql["shared_preload_libraries"]
    assert "pg_stat_statements.track" not in postgresql["parameters"]


@pytest.mark.parametrize("drift", [{"schema": "public"}, {"version": "1.4"}])
async def test_schema_and_version_of_extension_are_applied_and_restored(
    app: Application, drift: dict[str, str]
) -> None:
    declared = {"schema": "addons", "version": "1.6"}
    await app.provision(schemas=["addons"], extensions=["citext"], extensionOptions=[{"name": "citext", **declared}])
    options = app.world.instance().databases["kv"].extension_options["citext"]
    assert options == declared
    options.update(drift)
    app.world.start()
    await app.world.run(SETTLE_SECONDS)
    assert (app.ready, options) == (True, declared)


async def test_version_of_untrusted_extension_needs_its_own_permission(app: Application) -> None:
    app.world.declare(allowedExtensions=["vector"])
    app.declare(extensions=["vector"], extensionOptions=[{"name": "vector", "version": "0.1.0"}])
    await app.world.run(SETTLE_SECONDS)
    assert "does not allow vector@0.1.0" in app.condition()
    assert not app.world.instance().databases["kv"].extensions
    app.world.declare(allowedExtensions=["vector", "vector@0.1.0"])
    await app.world.run(SETTLE_SECONDS)
    assert app.ready
