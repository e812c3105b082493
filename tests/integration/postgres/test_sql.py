"""How the controller talks to a real server: to whom, with which settings, and what it makes of refusals."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import psycopg
import pytest

from freehold import tenure
from freehold.conflicts import Detail
from freehold.kube.client import Kube
from freehold.postgres import catalogue, evidence
from freehold.postgres.catalogue import Catalogue, Row
from freehold.postgres.evidence import Observed
from freehold.postgres.objects import CNPG_CLUSTERS
from freehold.postgres.removal import dropping
from freehold.sql import words
from freehold_controllers.postgres import main
from freehold_controllers.postgres.databases.primary import Primary
from freehold_controllers.postgres.databases.sweeping import sweep_roles
from freehold_controllers.postgres.services import Services
from freehold_controllers.postgres.sql import Login, Psycopg, SqlError
from freehold_controllers.runtime.partitions import NotActive
from freehold_controllers.runtime.process import Process
from freehold_devstack.pki import Authority
from freehold_devstack.ports import free_ports
from tests.harness.postgres import server
from tests.unit.kube.script import Script, client_of
from tests.unit.postgres.scenarios.world import World
from tests.unit.runtime.test_process import SETTINGS

SQL = Psycopg(fence=lambda: None)


@pytest.fixture(scope="module")
def login() -> Iterator[Login]:
    """To a server that the tests of this module share."""
    authority, port = Authority(), free_ports(1)[0]
    with server((port, authority.issue("server", names=["localhost"]))) as postgres:
        postgres.run("ALTER ROLE postgres PASSWORD 'right'")
        yield Login("localhost", "right", authority.pair.certificate.decode(), port)


async def run(login: Login, *statements: str, database: str = "postgres") -> None:
    await SQL.run(login, database, [words(each) for each in statements])


async def observe(login: Login) -> dict[str, Observed]:
    return {name: Observed(*rest) for _, name, *rest in await SQL.rows(login, "postgres", evidence.QUERY)}


@pytest.mark.parametrize(
    "other", [{"host": "127.0.0.1"}, {"ca": Authority().pair.certificate.decode()}], ids=["name", "authority"]
)
async def test_a_server_with_another_certificate_than_the_clusters_is_told_nothing(
    login: Login, other: dict[str, Any]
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
    login: Login, other: dict[str, Any], database: str, sqlstate: str | None
) -> None:
    with pytest.raises(SqlError) as refused:
        await run(replace(login, **other), "SELECT 1", database=database)
    assert (refused.value.args, refused.value.__cause__) == ((sqlstate,), None)


async def test_statements_are_run_all_or_none(login: Login) -> None:
    with pytest.raises(SqlError, match="42704"):
        await run(login, 'CREATE ROLE "100%s"', "DROP ROLE missing")
    assert "100%s" not in await observe(login)


async def test_a_database_that_is_made_anew_is_seen_to_be_another(login: Login) -> None:
    await run(login, "CREATE DATABASE twice IS_TEMPLATE true ALLOW_CONNECTIONS false")
    first = (await observe(login))["twice"]
    assert first == Observed(first.oid, "postgres", open=False, template=True)
    for statement in dropping("twice", template=True):
        await SQL.run(login, "postgres", [statement])
    await run(login, "CREATE DATABASE twice")
    assert (await observe(login))["twice"].oid != first.oid


async def test_roles_with_powers_or_memberships_are_seen_to_be_privileged(login: Login) -> None:
    powers = ("SUPERUSER", "CREATEROLE", "CREATEDB", "REPLICATION", "BYPASSRLS", "IN ROLE pg_read_all_data")
    await run(login, *(f'CREATE ROLE "{each}" {each}' for each in (*powers, "LOGIN")))
    found = await observe(login)
    assert tuple(each for each in (*powers, "LOGIN") if found[each].privileged) == powers


async def test_the_catalogue_tells_of_schemas_and_extensions(login: Login) -> None:
    found = Catalogue(Row(*each) for each in await SQL.rows(login, "postgres", catalogue.query(())))
    assert found.owner("public") is not None
    assert (found.has_extension("plpgsql"), found.has_extension("pgcrypto")) == (True, False)


async def test_the_catalogues_answer_doesnt_grow_with_schemas_that_arent_declared(login: Login) -> None:
    await run(login, "CREATE SCHEMA declared", "CREATE SCHEMA flood", "CREATE TABLE flood.t ()")
    found = await SQL.rows(login, "postgres", catalogue.query(["declared"]))
    assert {Row(*each).schema for each in found} == {"", "public", "declared"}


async def test_what_an_owner_presets_for_its_database_doesnt_reach_the_superuser(login: Login) -> None:
    await run(login, "CREATE ROLE tenant")
    await run(login, "CREATE DATABASE trap OWNER tenant")
    presets = ("search_path = public, pg_catalog", "role = tenant", "default_transaction_read_only = on")
    await run(login, "SET ROLE tenant", *(f"ALTER DATABASE trap SET {each}" for each in presets))
    query = words("SELECT current_user, current_schema, current_setting('transaction_read_only')")
    assert await SQL.rows(login, "trap", query) == [("postgres", "pg_catalog", "off")]


async def sweep(login: Login) -> None:
    await sweep_roles(Primary(replace(World().services, sql=SQL), login, applying=False))


async def log_in(login: Login, role: str) -> psycopg.AsyncConnection:
    return await psycopg.AsyncConnection.connect(f"postgresql://{role}:known@localhost:{login.port}/postgres")


async def test_who_got_in_by_an_old_password_before_the_sweep_is_put_out(login: Login) -> None:
    await run(login, "CREATE ROLE stale LOGIN PASSWORD 'known'")
    async with await log_in(login, "stale") as early:
        await sweep(login)
        with pytest.raises(psycopg.OperationalError):
            await early.execute("SELECT 1")


async def test_an_open_change_of_a_password_doesnt_hold_the_sweep_up(login: Login) -> None:
    await run(login, "CREATE ROLE staller LOGIN PASSWORD 'known'")
    async with await log_in(login, "staller") as early:
        await early.execute("ALTER ROLE staller PASSWORD 'known'")
        await sweep(login)
        with pytest.raises(psycopg.OperationalError):
            await early.commit()
    with pytest.raises(psycopg.OperationalError, match="password authentication failed"):
        await log_in(login, "staller")


async def test_a_controller_without_a_lease_writes_neither_to_a_server_nor_to_kubernetes(
    login: Login, monkeypatch: pytest.MonkeyPatch
) -> None:
    api, given = Script(), list[Services]()

    async def pass_without_joining(*_: object) -> None:
        (services,) = given
        with tenure.under(tenure.Tenure(0, 1)):
            with pytest.raises(NotActive):
                await services.sql.run(login, "postgres", [words("CREATE ROLE fenced")])
            with pytest.raises(NotActive):
                await services.kube.delete(CNPG_CLUSTERS, "orders", "dbs")

    monkeypatch.setattr(Kube, "from_environment", lambda: client_of(api.handle))
    monkeypatch.setattr(main, "Classes", given.append)
    monkeypatch.setattr(Process, "run", pass_without_joining)
    await main.serve(SETTINGS, Detail.NAMESPACE)
    assert api.requests == []
    assert "fenced" not in await observe(login)
