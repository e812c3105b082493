"""The real reconciler ends sessions on a real primary and on its streaming replica."""

from __future__ import annotations

from collections.abc import Callable, Iterator

import psycopg
import pytest

from freehold.api.annotations import ROTATE_ANNOTATION
from freehold.postgres.api.children import CNPG_CLUSTERS
from freehold.postgres.api.common import CLUSTERS
from freehold_controllers.postgres.schedule import RETRY_INTERVAL
from tests.harness.fakes.cnpg.real_server import RealPrimary
from tests.harness.fakes.cnpg.world import CLUSTER, PostgresWorld
from tests.harness.polling import until
from tests.harness.processes.postgres import PostgresServer, run_standby
from tests.integration.postgres.tenants import Tenant, is_terminated, major, primary, world
from tests.unit.controllers.postgres.scenarios.application import SETTLE_SECONDS

__all__ = ["major", "primary", "world"]

STANDBY_ADDRESS = "127.0.0.2"
STOPPED_ADDRESS = "127.0.0.3"

CHANGES: dict[str, Callable[[Tenant], object]] = {
    "rotation": lambda tenant: tenant.app.annotate(ROTATE_ANNOTATION, "leaked"),
    "role": lambda tenant: tenant.app.declare(tenant.name),
    "namespace": lambda tenant: tenant.app.world.declare(allowedNamespaces=None),
}


@pytest.fixture(scope="module")
def standby(primary: RealPrimary) -> Iterator[PostgresServer]:
    with run_standby(primary.server, STANDBY_ADDRESS) as started:
        yield started


@pytest.fixture
async def tenant(primary: RealPrimary, standby: PostgresServer, world: PostgresWorld) -> Tenant:
    report_instances(world, {f"{CLUSTER}-1": "127.0.0.1", f"{CLUSTER}-3": STANDBY_ADDRESS})
    provisioned = await Tenant.of(primary, world).provision(readOnlyRole=True)
    await wait_for_replay(primary, standby)
    return provisioned


def report_instances(world: PostgresWorld, addresses: dict[str, str | None]) -> None:
    states = {name: address and {"ip": address} for name, address in addresses.items()}
    world.edit(CNPG_CLUSTERS, status={"instancesReportedState": states})


async def wait_for_replay(primary: RealPrimary, standby: PostgresServer) -> None:
    [(position,)] = primary.run("SELECT pg_current_wal_lsn()::text")
    await until(lambda: standby.query(f"SELECT pg_last_wal_replay_lsn() >= '{position}'") == [[True]], "the replay")


def log_in_to_standby(tenant: Tenant, secret: dict[str, str]) -> psycopg.Connection:
    return psycopg.connect(
        host=STANDBY_ADDRESS,
        port=tenant.primary.server.port,
        dbname=tenant.name,
        user=secret["username"],
        password=secret["password"],
        autocommit=True,
    )


def connect_locally(standby: PostgresServer, role: str, database: str = "postgres") -> psycopg.Connection:
    return psycopg.connect(host=str(standby.folder), port=standby.port, user=role, dbname=database, autocommit=True)


@pytest.mark.parametrize("change", ["rotation", pytest.param("namespace", marks=pytest.mark.exhaustive)])
async def test_sessions_end_on_every_reachable_instance(tenant: Tenant, standby: PostgresServer, change: str) -> None:
    world = tenant.app.world
    report_instances(world, {f"{CLUSTER}-2": STOPPED_ADDRESS})
    with (
        tenant.log_in("ro") as on_primary,
        log_in_to_standby(tenant, tenant.app.secret("ro", tenant.name)) as on_standby,
        connect_locally(standby, "postgres") as other,
    ):
        CHANGES[change](tenant)
        await world.run(SETTLE_SECONDS)
        assert [is_terminated(session) for session in (on_primary, on_standby, other)] == [True, True, False]
    assert (world.ready(), tenant.app.ready) == (True, change == "rotation")
    assert "StandbyUnreachable" in world.warnings
    report_instances(world, {f"{CLUSTER}-2": None})
    await world.run(0)
    assert f"{CLUSTER}-2" not in world.get().status.get("standbySessions", ())


async def test_client_that_reconnects_to_a_lagging_standby_is_ended_after_its_role_is_dropped(
    tenant: Tenant, standby: PostgresServer
) -> None:
    world, secret = tenant.app.world, tenant.app.secret("ro", tenant.name)
    standby.execute("SELECT pg_wal_replay_pause()")
    try:
        await until(lambda: standby.query("SELECT pg_get_wal_replay_pause_state()") == [["paused"]], "the pause")
        with log_in_to_standby(tenant, secret) as first:
            CHANGES["role"](tenant)
            await world.run(SETTLE_SECONDS)
            assert (is_terminated(first), tenant.app.ready) == (True, True)
        second = log_in_to_standby(tenant, secret)
    finally:
        standby.execute("SELECT pg_wal_replay_resume()")
    with second:
        tenant.primary.run("SELECT pg_switch_wal()")
        await wait_for_replay(tenant.primary, standby)
        await world.run(RETRY_INTERVAL.seconds)
        assert is_terminated(second)
    assert "standbySessions" not in world.get().status


@pytest.mark.parametrize("is_public", [False, pytest.param(True, marks=pytest.mark.exhaustive)])
async def test_neighbor_that_loses_connect_keeps_only_the_sessions_in_its_own_database(
    tenant: Tenant, standby: PostgresServer, is_public: bool
) -> None:
    neighbor = await Tenant.of(tenant.primary, tenant.app.world).provision()
    role = f"{neighbor.name}_rw"
    tenant.run(f"GRANT CONNECT ON DATABASE {tenant.name} TO {'PUBLIC' if is_public else role}")
    await wait_for_replay(tenant.primary, standby)
    with (
        connect_locally(standby, role, tenant.name) as visiting,
        connect_locally(standby, role, neighbor.name) as at_home,
        connect_locally(standby, f"{tenant.name}_rw", tenant.name) as host,
    ):
        await tenant.resync()
        await wait_for_replay(tenant.primary, standby)
        await tenant.app.world.run(RETRY_INTERVAL.seconds)
        assert [is_terminated(session) for session in (visiting, at_home, host)] == [True, False, False]


async def test_restored_roles_lose_their_sessions_before_any_database_is_declared(
    primary: RealPrimary, standby: PostgresServer, world: PostgresWorld
) -> None:
    report_instances(world, {f"{CLUSTER}-3": STANDBY_ADDRESS})
    primary.run("CREATE ROLE restored LOGIN", "GRANT CONNECT ON DATABASE postgres TO restored")
    await wait_for_replay(primary, standby)
    with connect_locally(standby, "restored") as restored, connect_locally(standby, "postgres") as superuser:
        world.edit(
            CLUSTERS, status={"restore": {"source": {"cluster": "old"}, "credentialSweep": {"completed": False}}}
        )
        world.start()
        await world.run(SETTLE_SECONDS)
        assert [is_terminated(session) for session in (restored, superuser)] == [True, False]
    assert world.condition("CredentialsReset").startswith("True")
