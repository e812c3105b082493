"""Access that is taken away with SQL stays away, on a real server."""

from __future__ import annotations

import psycopg
import pytest

from freehold.postgres.api.children import CNPG_CLUSTERS
from freehold.postgres.api.common import DATABASES
from freehold.postgres.cnpg.lockouts import is_password_of
from tests.harness.fakes.cnpg.real_server import RealPrimary
from tests.integration.postgres.tenants import (
    RETRY_SECONDS,
    Tenant,
    is_terminated,
    major,
    neighbor,
    notice_reasons,
    primary,
    tenant,
    world,
)

__all__ = ["major", "neighbor", "primary", "tenant", "world"]


async def recheck(tenant: Tenant) -> None:
    """Resync, and make CloudNativePG compare all roles with its list."""
    await tenant.resync()
    world = tenant.app.world
    world.edit(CNPG_CLUSTERS, metadata={"annotations": {"check": str(world.api.clock)}})
    await world.run(2)


@pytest.mark.parametrize(
    ("statement", "description"),
    [
        ("ALTER ROLE {0}_rw NOLOGIN", "role {0}_rw got NOLOGIN"),
        ("ALTER ROLE {0}_rw CONNECTION LIMIT 0", "role {0}_rw got a connection limit of 0"),
        ("ALTER ROLE {0}_rw VALID UNTIL '2000-01-01'", "role {0}_rw got a VALID UNTIL"),
        ("REVOKE CONNECT ON DATABASE {0} FROM {0}_rw", "role {0}_rw lost CONNECT on database {0}"),
        ("ALTER DATABASE {0} CONNECTION LIMIT 0", "database {0} got a connection limit of 0"),
        ("ALTER DATABASE {0} ALLOW_CONNECTIONS false", "database {0} got ALLOW_CONNECTIONS false"),
    ],
)
async def test_lockout_stays_until_a_token_lifts_it_once(neighbor: Tenant, statement: str, description: str) -> None:
    tenant = await neighbor.provision(allowConnections=True)
    tenant.primary.run(statement.format(tenant.name))
    await recheck(tenant)
    assert (tenant.can_log_in(), tenant.app.ready) == (False, True)
    assert description.format(tenant.name) in tenant.app.condition("Notice")
    await tenant.confirm()
    assert (tenant.can_log_in(), tenant.app.ready, notice_reasons(tenant.app)) == (True, True, [])
    tenant.primary.run(statement.format(tenant.name))
    await tenant.resync()
    assert not tenant.can_log_in()


async def test_changed_password_is_removed_until_the_secret_has_another(tenant: Tenant) -> None:
    role = f"{tenant.name}_rw"
    with tenant.log_in() as session:
        session.execute("ALTER ROLE CURRENT_USER PASSWORD 'mine'")
        await recheck(tenant)
        assert tenant.primary.run(f"SELECT rolpassword FROM pg_authid WHERE rolname = '{role}'") == [(None,)]
        assert (tenant.app.ready, tenant.can_log_in("ro"), is_terminated(session)) == (True, True, False)
        await tenant.rotate()
        assert (tenant.can_log_in(), notice_reasons(tenant.app), is_terminated(session)) == (True, [], True)


@pytest.mark.parametrize("statement", ["ALTER ROLE {0} PASSWORD NULL", "DROP OWNED BY {0}; DROP ROLE {0}"])
async def test_leaked_password_does_not_return_with_a_confirmation(tenant: Tenant, statement: str) -> None:
    tenant.run("CREATE TABLE t ()")
    leaked = tenant.app.secret("rw", tenant.name)
    tenant.primary.run(statement.format(leaked["username"]), database=tenant.name)
    await recheck(tenant)
    await tenant.confirm()
    assert (tenant.can_log_in(), tenant.app.ready, notice_reasons(tenant.app)) == (False, True, ["LockoutKept"])
    await tenant.rotate()
    assert (tenant.can_log_in(), tenant.app.ready, tenant.run("TABLE t", role="rw")) == (True, True, [])
    with pytest.raises(psycopg.OperationalError):
        tenant.primary.connect(leaked["username"], tenant.name, leaked["password"])


async def test_other_change_of_a_role_is_corrected_and_no_lockout(tenant: Tenant) -> None:
    role, password = f"{tenant.name}_rw", tenant.app.secret("rw", tenant.name)["password"]
    tenant.primary.run(f"ALTER ROLE {role} BYPASSRLS PASSWORD '{password}'")
    await recheck(tenant)
    assert tenant.primary.run(f"SELECT rolbypassrls FROM pg_roles WHERE rolname = '{role}'") == [(False,)]
    assert (tenant.can_log_in(), notice_reasons(tenant.app)) == (True, [])


@pytest.mark.parametrize("encryption", ["scram-sha-256", "md5"])
@pytest.mark.parametrize("password", ["plain", "pa\u00adss\u00a0\u2168", "\u00e4\u0007\u2168"])
def test_password_is_recognized_in_the_hash_of_the_server(primary: RealPrimary, encryption: str, password: str) -> None:
    with primary.connect() as session, session.transaction(force_rollback=True):
        session.execute(f"SET password_encryption = '{encryption}'; CREATE ROLE hashed PASSWORD '{password}'".encode())
        [(verifier,)] = session.execute("SELECT rolpassword FROM pg_authid WHERE rolname = 'hashed'").fetchall()
    assert [is_password_of(verifier, "hashed", tried) for tried in (password, verifier, "other")] == [True, True, False]


async def test_revoked_membership_stays_and_ends_the_sessions(neighbor: Tenant) -> None:
    name = neighbor.name
    neighbor.app.declare(name, roles=[{"name": f"{name}_etl", "inRoles": [f"{name}_admin"]}])
    await neighbor.app.world.run(RETRY_SECONDS)
    with neighbor.log_in(f"role.{name}.etl") as session:
        neighbor.primary.run(f"REVOKE {name}_admin FROM {name}_etl")
        await recheck(neighbor)
        assert is_terminated(session)
    is_member = f"SELECT pg_has_role('{name}_etl', '{name}_admin', 'MEMBER')"
    assert neighbor.primary.run(is_member) == [(False,)]
    await neighbor.confirm()
    assert neighbor.primary.run(is_member) == [(True,)]


async def test_lockout_of_a_paused_resource_survives_the_change_of_a_neighbor(tenant: Tenant, neighbor: Tenant) -> None:
    world = tenant.app.world
    world.apply(DATABASES, "app", tenant.name, paused=True)
    await world.run(0)
    tenant.primary.run(f"ALTER ROLE {tenant.name}_rw NOLOGIN")
    await neighbor.provision()
    assert (tenant.can_log_in(), notice_reasons(tenant.app)) == (False, ["LockoutKept"])


async def test_steps_of_freehold_are_no_lockouts(tenant: Tenant) -> None:
    world = tenant.app.world
    await tenant.rotate()
    for namespaces in ([], ["*"]):
        world.declare(allowedNamespaces=namespaces)
        await world.run(2)
    await tenant.provision(adminRoleName=f"{tenant.name}_owner")
    assert (tenant.can_log_in(), tenant.can_log_in("admin"), notice_reasons(tenant.app)) == (True, True, [])


async def test_disabled_stops_one_login_of_a_paused_resource_and_names_its_members(neighbor: Tenant) -> None:
    name, world = neighbor.name, neighbor.app.world
    member = {"name": f"{name}_etl", "inRoles": [f"{name}_rw"]}
    neighbor.app.declare(name, roles=[member])
    await world.run(RETRY_SECONDS)
    with neighbor.log_in() as session:
        world.apply(DATABASES, "app", name, paused=True)
        neighbor.app.declare(name, roles=[member, {"name": f"{name}_rw", "disabled": True}])
        await world.run(2)
        assert (is_terminated(session), neighbor.can_log_in(), neighbor.databases("etl")) == (True, False, [name])
    assert f"its members keep its privileges: {name}_etl" in neighbor.app.condition("Notice")
    world.apply(DATABASES, "app", name, paused=False)
    await neighbor.provision(roles=[member])
    assert (neighbor.can_log_in(), notice_reasons(neighbor.app)) == (True, [])


async def test_retained_roles_stay_locked_out_and_disabled(tenant: Tenant) -> None:
    disabled = {"name": f"{tenant.name}_ro", "disabled": True}
    await tenant.provision(readOnlyRole=True, deletionPolicy="Retain", roles=[disabled])
    tenant.primary.run(f"ALTER ROLE {tenant.name}_rw NOLOGIN")
    await tenant.delete()
    assert [tenant.can_log_in(role) for role in ("admin", "rw", "ro")] == [True, False, False]
    await tenant.provision(readOnlyRole=True)
    assert [tenant.can_log_in(role) for role in ("admin", "rw", "ro")] == [True, False, True]
