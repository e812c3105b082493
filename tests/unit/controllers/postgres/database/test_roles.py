"""Scenarios for additional roles, role attributes and memberships."""

from __future__ import annotations

from typing import Any, get_args

import pytest

from freehold.postgres.api.common import DATABASES
from freehold.postgres.api.roles import RoleAttributes, RoleOption
from freehold_controllers.postgres.schedule import RETRY_INTERVAL
from tests.harness.fakes.cnpg.instance import Database, Role
from tests.harness.fakes.cnpg.world import RESYNC, PostgresWorld
from tests.unit.controllers.postgres.scenarios.application import Application

pytestmark = pytest.mark.slow

ALL_OPTIONS = list(get_args(RoleOption))
ETL = {"name": "etl", "inRoles": ["kv_rw"], "createdb": True, "replication": True, "connectionLimit": 3}
ETL_ATTRIBUTES = RoleAttributes(3, createdb=True, replication=True, in_roles=frozenset({"kv_rw"}))
SECONDS = 10
"""Enough for several rounds of CloudNativePG, but far less than the resync interval."""


@pytest.fixture
async def app() -> Application:
    """An application that is not declared yet, on a ready cluster that allows all options and namespaces."""
    world = PostgresWorld()
    world.declare_class()
    world.declare(allowedRoleOptions=ALL_OPTIONS, allowedNamespaces=["*"])
    await world.run(15)
    return Application(world)


async def apply(app: Application, expected: str = "True", **fields: Any) -> None:
    """Apply the database kv and assert the start of the resulting Ready condition."""
    app.declare(**fields)
    await app.world.run(SECONDS)
    assert app.condition().startswith(expected), app.condition()


async def test_additional_role_gets_attributes_and_secret_and_leaves_nothing_behind(app: Application) -> None:
    world, instance = app.world, app.world.instance()
    await apply(app, roles=[ETL])
    assert (instance.roles["etl"].attributes, app.can_log_in("role.etl")) == (ETL_ATTRIBUTES, True)
    world.clear_history()
    await world.run(RESYNC + 1)
    assert world.api.writes == []
    instance.databases["kv"].sessions = {"etl", "kv_rw"}
    await apply(app)
    assert instance.databases["kv"].sessions == {"kv_rw"}
    assert "etl" not in instance.roles
    assert not app.secret("role.etl")


async def test_createdb_waits_for_the_declared_database(app: Application) -> None:
    await apply(app, "False TemplateNotAllowed", template="postgres", roles=[{"name": "kv_admin", "createdb": True}])
    assert not app.world.instance().roles["kv_admin"].attributes.createdb


async def test_other_namespace_never_gets_server_wide_attributes(app: Application) -> None:
    guest = Application(app.world, namespace="guest")
    await apply(guest, roles=[{"name": "etl", "inRoles": ["kv_rw"]}])
    await apply(guest, "False RoleOptionNotAllowed", roles=[ETL])
    assert app.world.instance().roles["etl"].attributes.options == {"inRoles"}


async def test_additional_role_is_created_only_when_allowed(app: Application) -> None:
    app.world.declare(allowedRoleOptions=None)
    await apply(app, "False RoleOptionNotAllowed", roles=[{"name": "etl"}])
    assert "etl" not in app.world.instance().roles
    app.world.declare(allowedRoleOptions=["additionalRoles"])
    await app.world.run(SECONDS)
    assert (app.ready, app.can_log_in("role.etl")) == (True, True)


@pytest.mark.parametrize("state", ["active", "paused", "shut out"])
async def test_cancelled_options_are_revoked_in_any_state_of_the_resource(app: Application, state: str) -> None:
    world, tenant = app.world, Application(app.world, namespace="guest") if state == "shut out" else app
    await apply(tenant, roles=[{**ETL, "createdb": tenant is app, "replication": tenant is app}])
    world.apply(DATABASES, tenant.name, tenant.namespace, paused=state == "paused")
    world.declare(allowedRoleOptions=None, allowedNamespaces=None)
    await world.run(SECONDS)
    assert (world.instance().roles["etl"].attributes, tenant.can_log_in("role.etl")) == (
        RoleAttributes(3),
        tenant is app,
    )


async def test_role_is_removed_while_another_option_is_not_allowed(app: Application) -> None:
    await apply(app, roles=[{"name": "etl"}])
    app.world.declare(allowedRoleOptions=None)
    await apply(app, "False RoleOptionNotAllowed", roles=[{"name": "kv_rw", "createdb": True}])
    assert "etl" not in app.world.instance().roles


@pytest.mark.parametrize("lost", [{"inRoles": []}, {"replication": False}], ids=["membership", "attribute"])
async def test_sessions_end_after_a_privilege_is_revoked(app: Application, lost: dict[str, Any]) -> None:
    await apply(app, roles=[ETL])
    database = app.world.instance().databases["kv"]
    database.sessions = {"etl", "kv_rw"}
    app.declare(roles=[{**ETL, **lost}])
    await app.world.run(0)
    assert (database.sessions, app.ready) == ({"etl", "kv_rw"}, False)
    app.world.start()
    await app.world.run(SECONDS)
    assert (database.sessions, app.ready) == ({"kv_rw"}, True)


async def test_sessions_of_indirect_members_end_too_but_not_for_a_new_limit(app: Application) -> None:
    member = {"name": "etl", "inRoles": ["group"]}
    await apply(app, roles=[member, {"name": "group", "inRoles": ["kv_admin"]}])
    database = app.world.instance().databases["kv"]
    database.sessions = {"etl", "kv_admin", "kv_rw"}
    await apply(app, roles=[member, {"name": "group"}, {"name": "kv_rw", "connectionLimit": 1}])
    assert database.sessions == {"kv_admin", "kv_rw"}


async def test_objects_of_a_removed_role_are_reassigned_only_after_its_members_are_disconnected(
    app: Application,
) -> None:
    await apply(app, readOnlyRole=True, roles=[{"name": "etl", "inRoles": ["kv_ro"]}])
    app.world.clear_history()
    await apply(app, roles=[{"name": "etl"}])
    sent = "\n".join(text for verb, _, text in app.world.api.writes if verb == "sql")
    assert sent.index("usename IN (E'etl')") < sent.index('REASSIGN OWNED BY "kv_ro"')


@pytest.mark.parametrize("parent", ["shop_rw", "pg_read_all_data"])
async def test_membership_granted_with_sql_is_revoked_and_its_sessions_end(app: Application, parent: str) -> None:
    await apply(app)
    await Application(app.world, "neighbor").provision("shop")
    instance = app.world.instance()
    instance.roles["kv_rw"].attributes = RoleAttributes(in_roles=frozenset({parent}))
    instance.databases["kv"].sessions = {"kv_rw"}
    await app.world.run(RESYNC + SECONDS)
    assert (instance.roles["kv_rw"].attributes, instance.databases["kv"].sessions) == (RoleAttributes(), set())
    assert app.ready


async def test_role_lost_on_another_timeline_is_created_again_with_its_attributes(app: Application) -> None:
    await apply(app, roles=[ETL])
    app.world.instance().system_identifier += 1
    del app.world.instance().roles["etl"]
    app.world.start()
    await app.world.run(2 * SECONDS)
    assert (app.world.instance().roles["etl"].attributes, app.ready) == (ETL_ATTRIBUTES, True)


@pytest.mark.parametrize(("field", "former"), [("rwRoleName", "kv_rw"), ("adminRoleName", "kv_admin")])
async def test_standard_role_that_becomes_additional_loses_its_privileges(
    app: Application, field: str, former: str
) -> None:
    await apply(app)
    fields: dict[str, Any] = {field: "successor", "roles": [{"name": former}]}
    await apply(app, **fields)
    database = app.world.instance().databases["kv"]
    assert {each for each in database.grants if former in each} == {("DATABASE", "", "", former, "CONNECT")}
    assert (database.owner != former, app.secret(f"role.{former.replace('_', '.')}")["username"]) == (True, former)


async def test_role_is_adopted_only_with_privileges_that_are_declared_and_allowed(app: Application) -> None:
    world, instance = app.world, app.world.instance()
    instance.roles |= {"kv_admin": Role(1), "kv_rw": Role(2), "etl": Role(3, attributes=ETL_ATTRIBUTES)}
    instance.databases["kv"] = Database(4, "kv_admin")
    for lacking, named in {"inRoles": "IN ROLE kv_rw", "createdb": "CREATEDB", "replication": "REPLICATION"}.items():
        role = {field: value for field, value in ETL.items() if field != lacking}
        await apply(app, "False PrivilegedRole", adoptionPolicy="adopt", roles=[role])
        assert f"because it has {named};" in app.condition()
    world.declare(allowedRoleOptions=["additionalRoles", "inRoles", "createdb"])
    await apply(app, "False PrivilegedRole", adoptionPolicy="adopt", roles=[ETL])
    world.declare(allowedRoleOptions=ALL_OPTIONS)
    await apply(app, adoptionPolicy="adopt", roles=[ETL])
    assert (instance.roles["etl"].oid, instance.roles["etl"].attributes) == (3, ETL_ATTRIBUTES)


async def test_adoption_continues_soon_after_a_privilege_is_revoked(app: Application) -> None:
    instance = app.world.instance()
    instance.roles["kv_admin"] = Role(1, attributes=RoleAttributes(createdb=True))
    await apply(app, "False PrivilegedRole", adoptionPolicy="adopt")
    instance.roles["kv_admin"] = Role(1)
    await app.world.run(RETRY_INTERVAL.seconds + SECONDS)
    assert app.ready, app.condition()


async def test_role_of_a_neighbor_gives_no_membership(app: Application) -> None:
    await Application(app.world, "other").provision("other")
    await apply(app)
    await apply(app, "False", roles=[{"name": "other_rw"}, {"name": "kv_rw", "inRoles": ["other_rw"]}])
    assert app.world.instance().roles["kv_rw"].attributes == RoleAttributes()
