"""How the controller talks to a real server: to whom, with which settings, and what it makes of refusals."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import psycopg
import pytest

from freehold import tenure
from freehold.conflicts import OwnerDetail
from freehold.kube.client import KubeClient
from freehold.postgres import catalogue, evidence
from freehold.postgres.catalogue import Catalog, PrivilegeRow
from freehold.postgres.evidence import CatalogObject
from freehold.postgres.objects import CNPG_CLUSTERS
from freehold.postgres.removal import drop_database_statements
from freehold.sql import keywords
from freehold_controllers.postgres import main
from freehold_controllers.postgres.databases.primary import PrimaryClient
from freehold_controllers.postgres.databases.sweeping import sweep_roles
from freehold_controllers.postgres.services import PostgresDependencies
from freehold_controllers.postgres.sql import PsycopgClient, SqlError, SuperuserLogin
from freehold_controllers.runtime.partitions import NotActive
from freehold_controllers.runtime.process import Manager
from freehold_devstack.pki import Authority
from freehold_devstack.ports import free_ports
from tests.harness.postgres import server
from tests.unit.kube.script import Script, client_of
from tests.unit.postgres.scenarios.world import World
from tests.unit.runtime.test_process import SETTINGS

SQL = PsycopgClient(fence=lambda: None)


@pytest.fixture(scope="module")
def login() -> Iterator[SuperuserLogin]:
    """To a server that the tests of this module share."""
    authority, port = Authority(), free_ports(1)[0]
    with server((port, authority.issue("server", names=["localhost"]))) as postgres:
        postgres.execute("ALTER ROLE postgres PASSWORD 'right'")
        yield SuperuserLogin("localhost", "right", authority.pair.certificate.decode(), port)


async def run(login: SuperuserLogin, *statements: str, database: str = "postgres") -> None:
    await SQL.execute(login, database, [keywords(each) for each in statements])


async def observe(login: SuperuserLogin) -> dict[str, CatalogObject]:
    return {name: CatalogObject(*rest) for _, name, *rest in await SQL.query(login, "postgres", evidence.OBJECTS_QUERY)}


@pytest.mark.parametrize(
    "other", [{"host": "127.0.0.1"}, {"ca": Authority().pair.certificate.decode()}], ids=["name", "authority"]
)
async def test_a_server_with_another_certificate_than_the_clusters_is_told_nothing(
    login: SuperuserLogin, other: dict[str, Any]
) -> None:
    with pytest.raises(SqlError, match="08001"):
        await run(replace(login, **other), "SELECT 1")


@pytest.mark.parametrize(
    ("other", "database", "sqlstate"),
    [
        ({"password": "wrong"}, "postgres", "28P01"),
        ({}, "missing", "3D000"),
        ({}, "template0", "55000"),
        ({"port": 1}, "postgres", None),
    ],
)
async def test_a_connection_that_fails_tells_its_sqlstate_and_no_more(
    login: SuperuserLogin, other: dict[str, Any], database: str, sqlstate: str | None
) -> None:
    with pytest.raises(SqlError) as refused:
        await run(replace(login, **other), "SELECT 1", database=database)
    assert (refused.value.args, refused.value.__cause__) == ((sqlstate,), None)


async def test_statements_are_run_all_or_none(login: SuperuserLogin) -> None:
    with pytest.raises(SqlError, match="42704"):
        await run(login, 'CREATE ROLE "100%s"', "DROP ROLE missing")
    assert "100%s" not in await observe(login)


async def test_a_database_that_is_made_anew_is_seen_to_be_another(login: SuperuserLogin) -> None:
    await run(login, "CREATE DATABASE twice IS_TEMPLATE true ALLOW_CONNECTIONS false")
    first = (await observe(login))["twice"]
    assert first == CatalogObject(first.oid, "postgres", can_connect=False, template=True)
    for statement in drop_database_statements("twice", template=True):
        await SQL.execute(login, "postgres", [statement])
    await run(login, "CREATE DATABASE twice")
    assert (await observe(login))["twice"].oid != first.oid


async def test_roles_with_powers_or_memberships_are_seen_to_be_privileged(login: SuperuserLogin) -> None:
    powers = ("SUPERUSER", "CREATEROLE", "CREATEDB", "REPLICATION", "BYPASSRLS", "IN ROLE pg_read_all_data")
    await run(login, *(f'CREATE ROLE "{each}" {each}' for each in (*powers, "LOGIN")))
    found = await observe(login)
    assert tuple(each for each in (*powers, "LOGIN") if found[each].privileged) == powers


async def test_the_catalogue_tells_of_schemas_and_extensions(login: SuperuserLogin) -> None:
    found = Catalog(
        PrivilegeRow(*each) for each in await SQL.query(login, "postgres", catalogue.build_privileges_query(()))
    )
    assert found.schema_owner("public") is not None
    assert (found.has_extension("plpgsql"), found.has_extension("pgcrypto")) == (True, False)


async def test_the_catalogues_answer_doesnt_grow_with_schemas_that_arent_declared(login: SuperuserLogin) -> None:
    await run(login, "CREATE SCHEMA declared", "CREATE SCHEMA flood", "CREATE TABLE flood.t ()")
    found = await SQL.query(login, "postgres", catalogue.build_privileges_query(["declared"]))
    assert {PrivilegeRow(*each).schema for each in found} == {"", "public", "declared"}


async def test_what_an_owner_presets_for_its_database_doesnt_reach_the_superuser(login: SuperuserLogin) -> None:
    await run(login, "CREATE ROLE tenant")
    await run(login, "CREATE DATABASE trap OWNER tenant")
    presets = ("search_path = public, pg_catalog", "role = tenant", "default_transaction_read_only = on")
    await run(login, "SET ROLE tenant", *(f"ALTER DATABASE trap SET {each}" for each in presets))
    query = keywords("SELECT current_user, current_schema, current_setting('transaction_read_only')")
    assert await SQL.query(login, "trap", query) == [("postgres", "pg_catalog", "off")]


async def sweep(login: SuperuserLogin) -> None:
    await sweep_roles(PrimaryClient(replace(World().services, sql=SQL), login, password_pending=False))


async def log_in(login: SuperuserLogin, role: str) -> psycopg.AsyncConnection:
    return await psycopg.AsyncConnection.connect(f"postgresql://{role}:known@localhost:{login.port}/postgres")


async def test_who_got_in_by_an_old_password_before_the_sweep_is_put_out(login: SuperuserLogin) -> None:
    await run(login, "CREATE ROLE stale LOGIN PASSWORD 'known'")
    async with await log_in(login, "stale") as early:
        await sweep(login)
        with pytest.raises(psycopg.OperationalError):
            await early.execute("SELECT 1")


async def test_an_open_change_of_a_password_doesnt_hold_the_sweep_up(login: SuperuserLogin) -> None:
    await run(login, "CREATE ROLE staller LOGIN PASSWORD 'known'")
    async with await log_in(login, "staller") as early:
        await early.execute("ALTER ROLE staller PASSWORD 'known'")
        await sweep(login)
        with pytest.raises(psycopg.OperationalError):
            await early.commit()
    with pytest.raises(psycopg.OperationalError, match="password authentication failed"):
        await log_in(login, "staller")


async def test_a_controller_without_a_lease_writes_neither_to_a_server_nor_to_kubernetes(
    login: SuperuserLogin, monkeypatch: pytest.MonkeyPatch
) -> None:
    api, given = Script(), list[PostgresDependencies]()

    async def pass_without_joining(*_: object) -> None:
        (services,) = given
        with tenure.use_fencing_token(tenure.FencingToken(0, 1)):
            with pytest.raises(NotActive):
                await services.sql.execute(login, "postgres", [keywords("CREATE ROLE fenced")])
            with pytest.raises(NotActive):
                await services.kube.delete(CNPG_CLUSTERS, "orders", "dbs")

    monkeypatch.setattr(KubeClient, "from_environment", lambda: client_of(api.handle))
    monkeypatch.setattr(main, "ClusterClassReconciler", given.append)
    monkeypatch.setattr(Manager, "run", pass_without_joining)
    await main.serve(SETTINGS, OwnerDetail.NAMESPACE)
    assert api.requests == []
    assert "fenced" not in await observe(login)
