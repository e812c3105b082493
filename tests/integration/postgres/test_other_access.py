"""The access of other logins, former members and former roles to a database, on a real server."""

from __future__ import annotations

from contextlib import nullcontext

import psycopg
import pytest

from freehold.telemetry.metrics import REGISTRY
from tests.harness.processes.postgres import SUCCESS
from tests.integration.postgres.tenants import (
    DENIED,
    RETRY_SECONDS,
    Tenant,
    is_terminated,
    major,
    neighbor,
    notice_reasons,
    primary,
    source,
    tenant,
    world,
)

__all__ = ["major", "neighbor", "primary", "source", "tenant", "world"]


@pytest.mark.parametrize(
    ("statements", "description"),
    [
        ("ALTER ROLE {0}_x SUPERUSER", "has SUPERUSER"),
        ("ALTER ROLE {0}_x CREATEROLE", "has CREATEROLE"),
        ("ALTER ROLE {0}_x REPLICATION", "has REPLICATION"),
        ("ALTER ROLE {0}_x BYPASSRLS; GRANT {0}_admin TO {0}_x", "has BYPASSRLS"),
        ("GRANT pg_write_all_data TO {0}_x", "is a member of pg_write_all_data"),
        ("CREATE ROLE {0}_y SUPERUSER ROLE {0}_x", "can SET ROLE to {0}_y, which has SUPERUSER"),
        ("CREATE ROLE {0}_y NOINHERIT IN ROLE {0}_rw ROLE {0}_x", "is a member of {0}_rw"),
        ("GRANT pg_monitor TO {0}_x; GRANT CONNECT ON DATABASE {0} TO {0}_x", "has CONNECT on the database"),
    ],
)
async def test_login_with_more_access_is_reported_until_it_is_accepted(
    neighbor: Tenant, statements: str, description: str
) -> None:
    name, app = neighbor.name, neighbor.app
    await neighbor.provision()
    neighbor.primary.run(f"CREATE ROLE {name}_dba", f"CREATE ROLE {name}_x LOGIN IN ROLE {name}_dba")
    neighbor.primary.run(statements.format(name))
    try:
        await neighbor.resync()
        assert app.condition("Notice").startswith(
            f"True UndeclaredAccess: {name}: {name}_x {description.format(name)};"
        )
        labels = {"resource_namespace": name, "kind": "PostgresDatabase"}
        assert REGISTRY.get_sample_value("freehold_resources_with_undeclared_logins", labels) == 1
        app.world.declare(acceptedRoles=[f"{name}_dba"])
        await app.world.run(0)
        assert (app.ready, notice_reasons(app)) == (True, ["AcceptedAccess"])
        assert REGISTRY.get_sample_value("freehold_resources_with_undeclared_logins", labels) is None
    finally:
        neighbor.primary.run(f"ALTER ROLE {name}_x NOLOGIN")


async def test_former_member_loses_only_its_sessions_in_the_database(tenant: Tenant, neighbor: Tenant) -> None:
    await neighbor.provision()
    primary, login = tenant.primary, f"{tenant.name}_x"
    primary.run(
        f"CREATE ROLE {login}_group IN ROLE {tenant.name}_admin",
        f"CREATE ROLE {login} LOGIN IN ROLE {login}_group",
        f"GRANT CONNECT ON DATABASE {tenant.name}, {neighbor.name} TO {login}",
    )
    await tenant.resync()
    with primary.connect(login, tenant.name) as session, primary.connect(login, neighbor.name) as elsewhere:
        session.execute(f"SET ROLE {tenant.name}_admin".encode())
        primary.run(f"REVOKE {login}_group FROM {login}")
        await tenant.resync()
        assert (is_terminated(session), is_terminated(elsewhere)) == (True, False)


@pytest.mark.parametrize("declared", [True, False])
async def test_membership_of_a_second_grantor_is_revoked(neighbor: Tenant, declared: bool) -> None:
    name, app = neighbor.name, neighbor.app
    app.declare(name, roles=[{"name": f"{name}_etl", "inRoles": [f"{name}_rw"]}])
    await app.world.run(RETRY_SECONDS)
    neighbor.primary.run(
        f"CREATE ROLE {name}_x",
        f"GRANT {name}_rw TO {name}_x WITH ADMIN OPTION",
        f"GRANT {name}_rw TO {name}_etl GRANTED BY {name}_x",
    )
    app.declare(
        name, roles=[{"name": f"{name}_etl", "inRoles": [f"{name}_rw"] if declared else [], "connectionLimit": 3}]
    )
    await app.world.run(RETRY_SECONDS)
    assert neighbor.primary.run(f"SELECT pg_has_role('{name}_etl', '{name}_rw', 'MEMBER')") == [(declared,)]
    assert (app.ready, notice_reasons(app)) == (True, [])


@pytest.mark.parametrize(
    ("grant", "parent"),
    [
        ("GRANT pg_read_all_data TO {0}_etl", "pg_read_all_data"),
        ("GRANT pg_read_all_data TO {0}_rw", "pg_read_all_data"),
        ("CREATE ROLE {0}_y; CREATE ROLE {0}_x ADMIN {0}_y; GRANT {0}_x TO {0}_etl GRANTED BY {0}_y", "{0}_x"),
    ],
    ids=["predefined role", "through a declared membership", "group of another grantor"],
)
async def test_session_does_not_keep_an_undeclared_membership(neighbor: Tenant, grant: str, parent: str) -> None:
    name = neighbor.name
    await neighbor.provision(roles=[{"name": f"{name}_etl", "inRoles": [f"{name}_rw"]}])
    neighbor.primary.run(grant.format(name))
    with neighbor.primary.connect(f"{name}_etl", name) as session, neighbor.log_in("admin") as other:
        session.execute(f"SET ROLE {parent.format(name)}".encode())
        await neighbor.resync()
        assert (is_terminated(session), is_terminated(other)) == (True, False)
    assert neighbor.primary.run(f"SELECT pg_has_role('{name}_etl', '{parent.format(name)}', 'MEMBER')") == [(False,)]


@pytest.mark.parametrize("is_managed", [True, False])
async def test_login_that_grants_itself_ends_no_session_of_another_database(
    tenant: Tenant, neighbor: Tenant, major: int, is_managed: bool
) -> None:
    """Since PostgreSQL 15, the server refuses such a grant."""
    await neighbor.provision()
    primary, login = tenant.primary, f"{tenant.name}_{'rw' if is_managed else 'x'}"
    primary.run(f"CREATE ROLE {tenant.name}_x LOGIN", f"GRANT CONNECT ON DATABASE {tenant.name} TO {tenant.name}_x")
    with neighbor.log_in() as session:
        with nullcontext() if major < 15 else pytest.raises(psycopg.errors.InsufficientPrivilege):
            primary.run(f"GRANT {login} TO {neighbor.name}_rw", role=login, database=tenant.name)
        await neighbor.resync()
        assert not is_terminated(session)
    assert primary.run(f"SELECT pg_has_role('{neighbor.name}_rw', '{login}', 'MEMBER')") == [(False,)]


@pytest.mark.parametrize(
    ("definition", "description"),
    [
        ("CREATE VIEW leak AS SELECT 1", "view public.leak"),
        ("CREATE MATERIALIZED VIEW leak AS SELECT 1", "materialized view public.leak"),
        ("CREATE FUNCTION leak() RETURNS int SECURITY DEFINER RETURN 1", "function public.leak()"),
        ("CREATE TABLE leak (); CREATE RULE r AS ON INSERT TO leak DO ALSO SELECT 1", "table public.leak"),
    ],
)
async def test_code_of_a_role_never_goes_to_the_owner(neighbor: Tenant, definition: str, description: str) -> None:
    name, app = neighbor.name, neighbor.app
    await neighbor.provision(roles=[{"name": f"{name}_etl"}])
    neighbor.primary.run(f"GRANT CREATE ON SCHEMA public TO {name}_etl", database=name)
    neighbor.run(definition, role="etl")
    owns = f"SELECT count(*) > 0 FROM pg_shdepend WHERE refobjid = '{name}_etl'::regrole AND deptype = 'o'"
    owns += " AND classid <> 'pg_default_acl'::regclass"
    app.declare(name, roles=[{"name": f"{name}_etl", "inRoles": [f"{name}_admin"]}])
    await app.world.run(RETRY_SECONDS)
    assert (notice_reasons(app), neighbor.primary.run(owns)) == (["ObjectsNotMoved"], [(True,)])
    app.declare(name)
    await app.world.run(RETRY_SECONDS)
    assert app.condition().startswith(f"False RoleCleanupBlocked: {name}: role {name}_etl owns {description},")
    assert (neighbor.databases("etl"), neighbor.primary.run(owns)) == ([], [(True,)])
    neighbor.primary.run(f"DROP {description}", database=name)
    await app.world.run(2 * RETRY_SECONDS)
    assert app.ready, app.condition()


async def test_views_of_the_owner_go_to_its_successor(tenant: Tenant) -> None:
    tenant.run("CREATE VIEW v AS SELECT 1")
    await tenant.provision(adminRoleName=f"{tenant.name}_next")
    assert tenant.run("SELECT viewowner FROM pg_views WHERE viewname = 'v'", role="rw") == [(f"{tenant.name}_next",)]


async def test_later_tables_of_a_former_member_of_the_owner_are_private(neighbor: Tenant) -> None:
    name = neighbor.name
    for in_roles in ([f"{name}_admin"], []):
        neighbor.app.declare(name, readOnlyRole=True, roles=[{"name": f"{name}_etl", "inRoles": in_roles}])
        await neighbor.app.world.run(RETRY_SECONDS)
    neighbor.primary.run(f"GRANT CREATE ON SCHEMA public TO {name}_etl", database=name)
    assert neighbor.run("CREATE TABLE t ()", "SELECT relacl FROM pg_class WHERE relname = 't'", role="etl") == [(None,)]


async def test_blocked_drop_of_a_role_names_the_other_database(neighbor: Tenant) -> None:
    name = neighbor.name
    await neighbor.provision(readOnlyRole=True)
    neighbor.primary.run(f"CREATE DATABASE {name}_other")
    neighbor.primary.run("CREATE TABLE t ()", f"ALTER TABLE t OWNER TO {name}_ro", database=f"{name}_other")
    neighbor.app.declare(name)
    await neighbor.app.world.run(RETRY_SECONDS)
    assert f"in database {name}_other" in neighbor.app.condition()
    assert "deletionPolicy" not in neighbor.app.condition()


async def test_roles_of_a_copy_succeed_those_of_the_template(source: Tenant, neighbor: Tenant) -> None:
    source.run(
        "CREATE TABLE users (id int, hash text); INSERT INTO users VALUES (1, 'x'), (2, 'y')",
        f"REVOKE SELECT ON users FROM {source.name}_ro; GRANT SELECT (id) ON users TO {source.name}_ro",
        "ALTER TABLE users ENABLE ROW LEVEL SECURITY",
        f"CREATE POLICY first ON users TO {source.name}_ro USING (id = 1)",
        f"CREATE POLICY every ON users TO {source.name}_rw, {source.name}_admin USING (true)",
        f"CREATE TABLE audit.log (); REVOKE USAGE ON SCHEMA audit FROM {source.name}_rw, {source.name}_ro",
    )
    await source.provision(schemas=["audit"], readOnlyRole=True, isTemplate=True)
    await neighbor.provision(template=source.name, readOnlyRole=True, schemas=["audit", "extra"])
    neighbor.run("CREATE TABLE extra.t ()")
    assert neighbor.run("SELECT id FROM users", role="ro") == [(1,)]
    assert neighbor.run("SELECT count(hash) FROM users", role="rw") == [(2,)]
    expected = {"SELECT hash FROM users": DENIED, "TABLE audit.log": DENIED, "TABLE extra.t": SUCCESS}
    assert neighbor.primary.server.attempt(*expected, database=neighbor.name, role=f"{neighbor.name}_ro") == expected
    await source.app.delete_and_wait()
