"""The real reconciler on a real server that tenants share: isolation, copies, removal and drift."""

from __future__ import annotations

import asyncio

import psycopg
import pytest

from freehold.api.annotations import ROTATE_ANNOTATION
from freehold.claims.model import CLAIM
from freehold.postgres.api.children import CNPG_CLUSTERS, CNPG_DATABASES
from freehold.postgres.api.common import DATABASES
from freehold.postgres.sql.catalog import BLOCKING_SESSIONS, METRICS_ROLE
from freehold_controllers.postgres.schedule import RETRY_INTERVAL
from tests.harness.fakes.cnpg.real_server import RealPrimary
from tests.harness.fakes.cnpg.world import CLUSTER, NAMESPACE, PostgresWorld
from tests.harness.polling import until
from tests.harness.processes.postgres import SUCCESS
from tests.integration.postgres.tenants import (
    DENIED,
    RETRY_SECONDS,
    Tenant,
    can_connect,
    is_terminated,
    major,
    neighbor,
    notice_reasons,
    primary,
    source,
    tenant,
    world,
)
from tests.unit.controllers.postgres.scenarios.application import SETTLE_SECONDS, Application

__all__ = ["major", "neighbor", "primary", "source", "tenant", "world"]


async def test_tenant_reaches_neither_superuser_nor_neighbor(tenant: Tenant, neighbor: Tenant) -> None:
    await neighbor.provision()
    other, session = neighbor.name, neighbor.log_in()
    statements = (
        *(f"SET ROLE {each}" for each in ("postgres", f"{other}_admin", "pg_read_all_data")),
        *(f"ALTER ROLE {each} PASSWORD 'known'" for each in ("postgres", f"{other}_rw")),
        f"GRANT {other}_rw TO CURRENT_USER",
        f"ALTER DATABASE {other} CONNECTION LIMIT 0",
        f"CREATE DATABASE stolen TEMPLATE {other}",
        "CREATE ROLE helper",
        "ALTER ROLE CURRENT_USER REPLICATION",
        "TABLE pg_authid",
        "SELECT pg_read_file('PG_VERSION')",
        "SELECT lo_import('PG_VERSION')",
        "COPY (SELECT) TO PROGRAM 'true'",
        "CREATE EXTENSION dblink",
        "CREATE TABLE pg_catalog.planted ()",
        f"SELECT pg_terminate_backend({session.info.backend_pid})",
    )
    with session:
        for role in ("admin", "rw", "ro"):
            assert tenant.databases(role) == [tenant.name]
            states = tenant.primary.server.attempt(*statements, database=tenant.name, role=f"{tenant.name}_{role}")
            assert states == dict.fromkeys(statements, DENIED)


@pytest.mark.parametrize("database", ["postgres", "template1"])
async def test_system_database_stays_closed_to_tenants(tenant: Tenant, database: str) -> None:
    primary, role = tenant.primary, f"{tenant.name}_rw"
    opened = (f"GRANT ALL ON DATABASE {database} TO PUBLIC", "GRANT CREATE ON SCHEMA public TO PUBLIC")
    primary.run(*opened, database=database)
    with primary.connect(role, database) as session:
        await tenant.resync()
        assert is_terminated(session)
    privileges = (
        f"SELECT has_database_privilege('{role}', '{database}', 'CONNECT, CREATE'), "
        f"has_schema_privilege('{role}', 'public', 'CREATE')"
    )
    assert primary.run(privileges, database=database) == [(False, False)]
    assert all(can_connect(primary, each, "postgres") for each in ("streaming_replica", METRICS_ROLE))


async def test_new_database_is_never_open_to_a_neighbor(tenant: Tenant, neighbor: Tenant) -> None:
    world = neighbor.app.world
    world.instance().restricts_new_databases = False
    neighbor.app.declare(neighbor.name)
    for _ in range(SETTLE_SECONDS):
        await world.run(0)
        if neighbor.app.has_config_map(neighbor.name):
            neighbor.log_in().close()
        world.cnpg.tick()
        assert not can_connect(tenant.primary, f"{tenant.name}_rw", neighbor.name)
    assert neighbor.app.ready


TEMPLATE_CONTENTS = (
    "CREATE EXTENSION citext",
    "CREATE TYPE mood AS ENUM ('good')",
    "CREATE TABLE audit.items (id serial, mood mood)",
    "INSERT INTO audit.items DEFAULT VALUES",
    "CREATE FUNCTION who() RETURNS name SECURITY DEFINER LANGUAGE sql AS 'SELECT current_user'",
    "GRANT EXECUTE ON FUNCTION who TO {name}_rw",
    "GRANT USAGE ON TYPE mood TO {name}_rw",
    "GRANT REFERENCES (id) ON audit.items TO {name}_ro",
    "SELECT lo_create(7)",
    "GRANT SELECT ON LARGE OBJECT 7 TO {name}_ro",
    "ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC",
    "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC, {name}_ro",
)


async def test_copy_belongs_to_its_owner_and_does_not_depend_on_the_template(source: Tenant, neighbor: Tenant) -> None:
    source.run(*(each.format(name=source.name) for each in TEMPLATE_CONTENTS))
    await source.provision(schemas=["audit"], readOnlyRole=True, isTemplate=True)
    template = "SELECT datdba, datacl::text FROM pg_database WHERE datname = current_database()"
    before = source.run(template)
    await neighbor.provision(template=source.name, schemas=["audit"], adminRoleName=f"{neighbor.name}_$$'")
    assert neighbor.run("ALTER TABLE audit.items ADD note text", "SELECT who()", role="$$'") == [
        (f"{neighbor.name}_$$'",)
    ]
    assert neighbor.run("SELECT id FROM audit.items", role="rw") == [(1,)]
    assert (source.run(template), source.run("SELECT who()")) == (before, [(f"{source.name}_admin",)])
    await source.app.delete_and_wait()


@pytest.mark.parametrize("subscriber", ["grantee", "owner"])
async def test_copy_does_not_take_over_a_subscription(source: Tenant, neighbor: Tenant, subscriber: str) -> None:
    primary, role = source.primary, f"{source.name}_subscriber"
    await source.provision(isTemplate=True)
    primary.run(
        f"CREATE ROLE {role} SUPERUSER",
        f"CREATE SUBSCRIPTION {role} CONNECTION 'password=x' PUBLICATION p WITH (connect = false, slot_name = NONE)",
        f"ALTER SUBSCRIPTION {role} OWNER TO {role}",
        f"ALTER ROLE {role} NOSUPERUSER",
    )
    link = f"GRANT SELECT ON t TO {role}" if subscriber == "grantee" else f"ALTER TABLE t OWNER TO {role}"
    primary.run("CREATE SCHEMA other", "SET search_path = other", "CREATE TABLE t ()", link, database=source.name)
    neighbor.app.declare(neighbor.name, template=source.name)
    await neighbor.app.world.run(SETTLE_SECONDS)
    owners = primary.run("SELECT subowner::regrole::text FROM pg_subscription")
    primary.run(f"DROP SUBSCRIPTION {role}")
    assert owners == [(role,)]
    assert neighbor.app.ready == (subscriber == "grantee"), neighbor.app.condition()
    assert ("and a subscription" in neighbor.app.condition()) == (subscriber == "owner"), neighbor.app.condition()


async def test_owner_cannot_open_a_copy_that_has_objects_of_other_roles(source: Tenant, neighbor: Tenant) -> None:
    await source.provision(isTemplate=True)
    admin = f"{neighbor.name}_admin"
    await neighbor.start_copy(source.name)
    opening = f"ALTER DATABASE {neighbor.name} CONNECTION LIMIT -1"
    source.run(f"GRANT CONNECT ON DATABASE {source.name} TO {admin}")
    assert source.primary.server.attempt(opening, database=source.name, role=admin) == {opening: DENIED}
    assert not can_connect(source.primary, admin, neighbor.name)
    source.run(f"REVOKE CONNECT ON DATABASE {source.name} FROM {admin}")
    await neighbor.app.delete_and_wait()
    assert neighbor.name not in source.primary.databases()


async def test_copy_belongs_to_its_owner_even_if_template_is_removed_from_the_spec(
    source: Tenant, neighbor: Tenant
) -> None:
    source.run("CREATE SCHEMA other", "CREATE TABLE other.t ()")
    await source.provision(isTemplate=True)
    await neighbor.start_copy(source.name)
    await neighbor.provision()
    assert neighbor.run("SELECT tableowner FROM pg_tables WHERE tablename = 't'") == [(f"{neighbor.name}_admin",)]


async def test_copy_in_progress_is_owned_even_if_template_is_removed_from_the_spec(
    source: Tenant, neighbor: Tenant
) -> None:
    source.run("CREATE SCHEMA other", "CREATE TABLE other.t ()")
    await source.provision(isTemplate=True)
    neighbor.app.declare(neighbor.name, template=source.name)
    await neighbor.app.world.run(1)
    neighbor.app.declare(neighbor.name)
    await neighbor.app.world.run(0)
    # CloudNativePG's statement for the first request ends only now.
    source.primary.run(f"CREATE DATABASE {neighbor.name} TEMPLATE {source.name} CONNECTION LIMIT 0")
    await neighbor.provision()
    assert neighbor.run("SELECT tableowner FROM pg_tables WHERE tablename = 't'") == [(f"{neighbor.name}_admin",)]


@pytest.mark.parametrize("origin", ["copied", "reclaimed"])
async def test_dropped_database_is_not_copied_again(tenant: Tenant, source: Tenant, origin: str) -> None:
    primary, world, name = tenant.primary, tenant.app.world, f"{tenant.name}_copy"
    app = Application(world, "copy", tenant.name)
    source.run("CREATE TABLE t ()")
    await source.provision(isTemplate=origin == "copied")
    if origin == "reclaimed":
        await app.provision(name, deletionPolicy="Retain")
        await app.delete_and_wait()
    await app.provision(name, template=source.name)
    await source.provision(isTemplate=False)
    app.declare(name, template=source.name, connectionLimit=5)
    await world.run(0)
    primary.run(f"DROP DATABASE {name}")
    world.cnpg.tick()
    copied = primary.run("SELECT to_regclass('t')", database=name)
    primary.run(f"DROP DATABASE {name}")
    assert copied == [(None,)]


async def test_template_of_another_tenant_is_not_copied(tenant: Tenant, neighbor: Tenant) -> None:
    await tenant.provision(isTemplate=True)
    neighbor.app.declare(neighbor.name, template=tenant.name)
    await neighbor.app.world.run(SETTLE_SECONDS)
    assert neighbor.app.condition().startswith("False TemplateNotAllowed")
    assert neighbor.name not in tenant.primary.databases()


async def test_unfinished_copy_is_not_a_template_of_the_superuser(
    source: Tenant, neighbor: Tenant, primary: RealPrimary, world: PostgresWorld
) -> None:
    await source.provision(isTemplate=True)
    abandoned = Tenant.of(primary, world)
    await abandoned.start_copy(source.name, isTemplate=True, deletionPolicy="Retain")
    await abandoned.app.provision(f"{abandoned.name}_other")
    neighbor.app.declare(neighbor.name, template=abandoned.name)
    await world.run(SETTLE_SECONDS)
    assert neighbor.app.condition().startswith("False TemplateNotAllowed")


@pytest.mark.parametrize("creator", ["superuser", "tenant"])
async def test_unmanaged_template_is_copied_only_from_a_superuser(
    tenant: Tenant, neighbor: Tenant, creator: str
) -> None:
    name, owner = f"{tenant.name}_template", "postgres" if creator == "superuser" else f"{tenant.name}_admin"
    tenant.primary.run(f"CREATE DATABASE {name} OWNER {owner} IS_TEMPLATE true ALLOW_CONNECTIONS false")
    neighbor.app.declare(neighbor.name, template=name)
    await neighbor.app.world.run(SETTLE_SECONDS)
    assert neighbor.app.condition().startswith("True" if creator == "superuser" else "False TemplateNotAllowed")


async def test_adopted_database_reports_the_owner_of_its_tables(primary: RealPrimary, neighbor: Tenant) -> None:
    name, app = neighbor.name, neighbor.app
    primary.run(f"CREATE ROLE {name}_legacy", f"CREATE DATABASE {name}")
    primary.run(f"REVOKE CONNECT ON DATABASE {name} FROM PUBLIC")
    contents = ("CREATE EXTENSION pg_buffercache", "CREATE TABLE t ()", f"ALTER TABLE t OWNER TO {name}_legacy")
    primary.run(*contents, database=name)
    app.world.declare(allowedAdoptions=[{"namespace": name, "databases": [name]}])
    app.declare(name, adoptionPolicy="adopt")
    await app.world.run(SETTLE_SECONDS)
    assert app.ready
    assert app.condition("Notice").startswith("True TablesNotOwned")
    assert f"of role {name}_legacy in schema public," in app.condition("Notice")
    assert neighbor.run("TABLE t", role="rw") == []
    primary.run(f"ALTER TABLE t OWNER TO {name}_admin", database=name)
    await neighbor.resync()
    assert (app.ready, notice_reasons(app)) == (True, [])


async def test_settings_that_cloudnativepg_applies_once_are_restored(tenant: Tenant) -> None:
    await tenant.provision(schemas=["audit"], connectionLimit=20, allowConnections=True)
    name = tenant.name
    world = tenant.app.world
    state = (
        "SELECT datconnlimit, datistemplate, datdba, nspowner FROM pg_database, pg_namespace "
        "WHERE datname = current_database() AND nspname = 'audit'"
    )
    before = tenant.run(state)
    for drift in (
        f"ALTER DATABASE {name} CONNECTION LIMIT -1",
        f"ALTER DATABASE {name} IS_TEMPLATE true",
        f"ALTER SCHEMA audit OWNER TO {name}_rw",
    ):
        tenant.primary.run(drift, database=name if "SCHEMA" in drift else "postgres")
        await tenant.resync()
        assert (tenant.app.ready, tenant.run(state)) == (True, before), drift
    world.clear_history()
    await tenant.resync()
    assert world.api.writes == []


async def test_database_is_opened_if_its_request_is_deleted_before_that(neighbor: Tenant) -> None:
    world = neighbor.app.world
    neighbor.app.declare(neighbor.name)
    await world.run(2)
    assert not can_connect(neighbor.primary, f"{neighbor.name}_rw", neighbor.name)
    (request,) = world.api.all(CNPG_DATABASES)
    world.api.erase(CNPG_DATABASES, request)
    await world.run(SETTLE_SECONDS)
    assert neighbor.primary.server.attempt("SELECT", database=neighbor.name, role=f"{neighbor.name}_rw") == {
        "SELECT": SUCCESS
    }


async def test_grant_that_meets_a_migration_is_repeated(tenant: Tenant) -> None:
    await tenant.provision()
    tenant.run("CREATE TABLE t ()")
    tenant.app.declare(tenant.name, readOnlyRole=True)
    with tenant.log_in("admin") as migration, migration.transaction():
        migration.execute("ALTER TABLE t ADD id int")
        reconcile = asyncio.create_task(tenant.app.world.run(SETTLE_SECONDS))
        waiting = "SELECT count(*) FROM pg_locks WHERE NOT granted"
        while not reconcile.done() and migration.execute(waiting).fetchone() == (0,):
            await asyncio.wait([reconcile], timeout=0.02)
        assert not reconcile.done()
    await reconcile
    assert (tenant.app.ready, tenant.run("TABLE t", role="ro")) == (True, [])


async def test_oversized_catalog_is_reported(tenant: Tenant) -> None:
    flood = (
        "ALTER VIEW pg_catalog.pg_roles RENAME TO pg_real_roles",
        "CREATE VIEW pg_catalog.pg_roles AS SELECT r.* FROM pg_real_roles AS r, generate_series(1, 1500000)",
    )
    tenant.primary.run("SET allow_system_table_mods = on", *flood, database=tenant.name)
    tenant.app.world.start()
    await tenant.app.world.run(0)
    assert tenant.app.condition().startswith("False ServerError")
    assert "the response exceeds" in tenant.app.condition()


async def test_additional_role_has_only_its_declared_access(tenant: Tenant) -> None:
    name, key = f"{tenant.name}_etl", f"role.{tenant.name}.etl"
    role = {"name": name, "inRoles": [f"{tenant.name}_admin"], "connectionLimit": 2}
    tenant.app.declare(tenant.name, roles=[role])
    await tenant.app.world.run(RETRY_SECONDS)
    assert tenant.databases("etl") == [tenant.name]
    tenant.primary.run(f"GRANT pg_read_all_data TO {name}")
    tenant.app.world.start()
    await tenant.app.world.run(RETRY_SECONDS)
    assert tenant.app.ready
    query = (
        "SELECT rolconnlimit, rolreplication, rolcreatedb, pg_has_role(oid, 'pg_read_all_data', 'MEMBER') "
        "FROM pg_roles WHERE rolname = session_user"
    )
    with tenant.log_in(key) as session, tenant.log_in() as other:
        assert session.execute(query).fetchall() == [(2, False, False, False)]
        session.execute(f"SET ROLE {tenant.name}_admin".encode())
        tenant.app.declare(tenant.name, roles=[{**role, "inRoles": [], "replication": True, "createdb": True}])
        await tenant.app.world.run(RETRY_SECONDS)
        assert tenant.app.condition().startswith("False RoleOptionNotAllowed")
        assert (is_terminated(session), is_terminated(other)) == (True, False)
    assert tenant.run(query, role="etl") == [(2, False, False, False)]
    await tenant.provision()
    assert (name,) not in tenant.primary.run("SELECT rolname FROM pg_roles")


async def test_parameters_follow_the_spec_but_never_override_a_superuser(tenant: Tenant) -> None:
    alter = f"ALTER ROLE {tenant.name}_rw IN DATABASE {tenant.name} SET"
    role = {"name": f"{tenant.name}_rw", "parameters": {"WORK_MEM": "2MB"}}
    await tenant.provision(parameters={"work_mem": "1MB", "default_transaction_read_only": "on"}, roles=[role])
    tenant.primary.run(f"{alter} work_mem = '9MB'", f"{alter} log_statement = 'ddl'", f"{alter} jit = off")
    await tenant.resync()
    assert [tenant.run("SHOW work_mem", role=each) for each in ("admin", "rw")] == [[("1MB",)], [("2MB",)]]
    for name, value, problem in (("log_statement", "none", "cannot set it for itself"), ("sort_mem", "64", "name")):
        tenant.app.declare(tenant.name, parameters={name: value})
        await tenant.app.world.run(SETTLE_SECONDS)
        assert tenant.app.condition().startswith(
            f"False ParametersRejected: {tenant.name}: parameters: cannot set {name}"
        )
        assert problem in tenant.app.condition()
    await tenant.provision()
    stored = tenant.run("SELECT name FROM pg_settings WHERE source = 'database user' ORDER BY 1", role="rw")
    assert stored == [("jit",), ("log_statement",)]


async def test_parameter_in_another_encoding_does_not_block_a_neighbor(tenant: Tenant, neighbor: Tenant) -> None:
    await tenant.provision(parameters={"search_path": "audit"})
    primary, other = tenant.primary, f"{tenant.name}_ascii"
    primary.run(f"CREATE DATABASE {other} TEMPLATE template0 ENCODING SQL_ASCII")
    change = f"ALTER ROLE CURRENT_USER IN DATABASE {tenant.name} SET search_path = E'\\xff'"
    primary.run(change, role=f"{tenant.name}_rw", database=other)
    primary.run(f"DROP DATABASE {other}")
    tenant.app.world.start()
    await neighbor.provision()
    assert tenant.app.condition().startswith("False ServerError")
    assert "not valid UTF-8" in tenant.app.condition()


async def test_role_that_cannot_be_dropped_cannot_log_in(tenant: Tenant) -> None:
    primary, role, other = tenant.primary, f"{tenant.name}_rw", f"{tenant.name}_other"
    primary.run(f"CREATE DATABASE {other}")
    with primary.connect(role, other) as session, primary.connect(role, other) as blocker:
        session.execute("SELECT lo_create(0)")
        blocker.execute("BEGIN; ALTER ROLE CURRENT_USER PASSWORD 'mine'")
        tenant.app.delete()
        await tenant.app.world.run(SETTLE_SECONDS)
        assert tenant.app.condition().startswith("False RoleCleanupBlocked")
        assert (tenant.databases("rw"), is_terminated(session), is_terminated(blocker)) == ([], True, True)
    primary.run(f"DROP DATABASE {other}")
    await tenant.resync()
    await tenant.app.world.run(RETRY_INTERVAL.seconds)
    assert tenant.app.resource is None


async def test_roles_cannot_log_in_while_the_drop_is_blocked_until_the_database_is_retained(tenant: Tenant) -> None:
    subscription = "CREATE SUBSCRIPTION s CONNECTION '' PUBLICATION p WITH (connect = false)"
    tenant.primary.run(subscription, database=tenant.name)
    tenant.app.delete()
    await tenant.app.world.run(SETTLE_SECONDS)
    assert tenant.name in tenant.primary.databases()
    assert [tenant.databases(role) for role in ("admin", "rw", "ro")] == [[], [], []]
    tenant.app.declare(tenant.name, deletionPolicy="Retain", readOnlyRole=True)
    await tenant.app.world.run(SETTLE_SECONDS)
    assert tenant.app.resource is None
    tenant.log_in().close()


async def test_rotation_ends_sessions_unless_they_are_kept(tenant: Tenant) -> None:
    for policy, terminated in (("Keep", False), (None, True)):
        with tenant.log_in() as session:
            tenant.app.annotate(ROTATE_ANNOTATION, str(policy))
            await tenant.provision(readOnlyRole=True, sessionsOnRotation=policy)
            assert is_terminated(session) is terminated
    with tenant.log_in() as session:
        await tenant.resync()
        assert not is_terminated(session)


@pytest.mark.parametrize("recorded", [False, True])
async def test_session_cannot_outlast_a_rotation_by_changing_the_password(tenant: Tenant, recorded: bool) -> None:
    await tenant.provision(sessionsOnRotation="Terminate")
    world = tenant.app.world
    with tenant.log_in() as session:
        tenant.app.annotate(ROTATE_ANNOTATION, "leaked")
        await world.run(0)
        world.cnpg.tick()
        session.execute("ALTER ROLE CURRENT_USER PASSWORD 'mine'")
        if recorded:
            # CloudNativePG reads the transaction ID after its own statement, and takes this change for its own.
            role = f"{tenant.name}_rw"
            change = dict(tenant.primary.run("SELECT rolname, xmin::text::bigint FROM pg_authid"))[role]
            status = {"managedRolesStatus": {"passwordStatus": {role: {"transactionID": change}}}}
            world.edit(CNPG_CLUSTERS, CLUSTER, status=status)
        await world.run(0)
        assert is_terminated(session)
    with pytest.raises(psycopg.OperationalError):
        tenant.primary.connect(f"{tenant.name}_rw", tenant.name, "mine").close()
    await world.run(SETTLE_SECONDS)
    assert tenant.app.ready
    tenant.log_in().close()


@pytest.mark.parametrize(("application", "terminated"), [("cnpg-instance-manager", True), ("psql", False)])
async def test_open_transaction_does_not_block_cloudnativepg(
    tenant: Tenant, application: str, terminated: bool
) -> None:
    primary = tenant.primary
    with primary.connect() as superuser, tenant.log_in() as blocker, tenant.log_in() as other:
        superuser.execute(f"SET application_name = '{application}'".encode())
        blocker.execute("BEGIN; ALTER ROLE CURRENT_USER PASSWORD 'mine'")
        superuser.pgconn.send_query(f"ALTER ROLE {tenant.name}_rw LOGIN".encode())
        waiting = "SELECT count(*) FROM pg_locks WHERE NOT granted"
        await until(lambda: primary.run(waiting) == [(1,)], "the superuser to wait for a lock")
        await tenant.resync()
        assert (is_terminated(blocker), is_terminated(other)) == (terminated, False)
        blocker.close()
        while superuser.pgconn.get_result():
            pass


async def test_open_transaction_in_a_tenants_database_blocks_cloudnativepg_only_briefly(tenant: Tenant) -> None:
    primary = tenant.primary
    with primary.connect(database=tenant.name) as superuser, tenant.log_in("admin") as blocker:
        superuser.execute("SET application_name = 'cnpg-instance-manager'")
        blocker.execute("BEGIN; CREATE SCHEMA contested")
        superuser.pgconn.send_query(b"CREATE SCHEMA contested")
        blocking = f"SELECT count(*) FROM {BLOCKING_SESSIONS.text}"
        await until(lambda: primary.run(blocking) == [(1,)], "the wait to exceed the limit")
        await tenant.resync()
        assert is_terminated(blocker)
        while superuser.pgconn.get_result():
            pass


async def test_failing_request_does_not_get_a_later_database(primary: RealPrimary, neighbor: Tenant) -> None:
    name, app = neighbor.name, neighbor.app
    app.declare(name, locale="xx_XX")
    await app.world.run(SETTLE_SECONDS)
    assert "xx_XX" in app.condition()
    primary.run(f"CREATE ROLE {name}_victim LOGIN", f"CREATE DATABASE {name} OWNER {name}_victim")
    await app.world.run(40)
    assert app.condition().startswith("False ResourceAlreadyExists")
    await neighbor.delete()
    neighbor.run("CREATE SCHEMA mine", role="victim")
    primary.run(f"DROP DATABASE {name}")


@pytest.mark.parametrize("template", [None, pytest.param("template1", marks=pytest.mark.exhaustive)])
async def test_database_with_objects_of_others_is_not_new(neighbor: Tenant, template: str | None) -> None:
    primary, name, app = neighbor.primary, neighbor.name, neighbor.app
    app.declare(name, template=template)
    await app.world.run(1)
    primary.run(f"CREATE DATABASE {name}")
    primary.run("CREATE TABLE t ()", database=name)
    await app.world.run(SETTLE_SECONDS)
    assert app.condition().startswith("False ResourceAlreadyExists")
    state = "SELECT datdba::regrole::text, datacl FROM pg_database WHERE datname = current_database()"
    assert primary.run(state, database=name) == [("postgres", None)]
    await neighbor.delete()
    assert primary.run("TABLE t", database=name) == []


@pytest.mark.parametrize("grantees", ["", pytest.param(f"{METRICS_ROLE}, pg_monitor", marks=pytest.mark.exhaustive)])
async def test_empty_database_with_other_privileges_than_those_of_cloudnativepg_is_not_new(
    neighbor: Tenant, grantees: str
) -> None:
    primary, name, app = neighbor.primary, neighbor.name, neighbor.app
    app.declare(name)
    await app.world.run(1)
    primary.run(f"CREATE DATABASE {name}", f"REVOKE CONNECT ON DATABASE {name} FROM PUBLIC")
    if grantees:
        primary.run(f"GRANT CONNECT ON DATABASE {name} TO {grantees}")
    await app.world.run(SETTLE_SECONDS)
    assert app.condition().startswith("False ResourceAlreadyExists")


async def test_role_with_privileges_is_not_new(primary: RealPrimary, neighbor: Tenant) -> None:
    role, app = f"{neighbor.name}_rw", neighbor.app
    app.declare(neighbor.name)
    await app.world.run(0)
    primary.run(f"CREATE ROLE {role} LOGIN", f"GRANT CONNECT ON DATABASE postgres TO {role}")
    await app.world.run(SETTLE_SECONDS)
    assert app.condition().startswith("False ResourceAlreadyExists")
    with pytest.raises(psycopg.OperationalError):
        primary.connect(role, "postgres", app.secret("rw", neighbor.name)["password"]).close()
    await neighbor.delete()
    assert (role,) in primary.run("SELECT rolname FROM pg_roles")


async def test_neighbor_loses_the_access_that_the_owner_granted(tenant: Tenant, neighbor: Tenant) -> None:
    await neighbor.provision(extensions=["pgcrypto"])
    tenant.run(f"GRANT CONNECT ON DATABASE {tenant.name} TO {neighbor.name}_rw")
    with tenant.primary.connect(f"{neighbor.name}_rw", tenant.name) as session:
        await tenant.resync()
        assert is_terminated(session)
    assert tenant.app.ready
    assert not can_connect(tenant.primary, f"{neighbor.name}_rw", tenant.name)


async def test_foreign_reader_is_a_notice_without_an_event(tenant: Tenant) -> None:
    name = tenant.name
    app = tenant.app
    tenant.primary.run(
        f"CREATE ROLE {name}_backup IN ROLE pg_read_all_data", f"GRANT CONNECT ON DATABASE {name} TO {name}_backup"
    )
    app.world.clear_history()
    for privilege, description in (
        (f"CONNECT ON DATABASE {name}", "has CONNECT on the database"),
        (f"{name}_ro", f"is a member of {name}_ro"),
    ):
        tenant.primary.run(f"CREATE ROLE {name}_vault LOGIN", f"GRANT {privilege} TO {name}_vault")
        await tenant.resync()
        assert (app.ready, tenant.databases("vault")) == (True, [name])
        assert app.condition("Notice").startswith(f"True UndeclaredAccess: {name}: {name}_vault {description};")
        app.world.api.writes.clear()
        await tenant.resync()
        assert app.world.api.writes == []
        tenant.primary.run(f"DROP OWNED BY {name}_vault", f"DROP ROLE {name}_vault")
        await tenant.resync()
        assert notice_reasons(app) == []
    assert app.world.events == []


async def test_notice_stays_while_it_cannot_be_checked(tenant: Tenant) -> None:
    tenant.primary.run(f"CREATE ROLE {tenant.name}_vault LOGIN IN ROLE {tenant.name}_ro")
    await tenant.resync()
    tenant.app.declare(tenant.name, readOnlyRole=True, extensions=["dblink"])
    await tenant.resync()
    assert (tenant.app.ready, notice_reasons(tenant.app)) == (False, ["UndeclaredAccess"])


async def test_access_that_cannot_be_revoked_is_a_failure(tenant: Tenant, neighbor: Tenant) -> None:
    await neighbor.provision()
    name = tenant.name
    other = f"{neighbor.name}_rw"
    tenant.run(
        "CREATE TABLE t (id int)",
        f"GRANT CONNECT ON DATABASE {name} TO {name}_rw WITH GRANT OPTION",
        f"GRANT DELETE ON t TO {name}_rw WITH GRANT OPTION",
    )
    for grantor, privilege, grantee, problem in (
        (f"{name}_rw", f"CONNECT ON DATABASE {name}", other, f"{other} has CONNECT"),
        (f"{name}_rw", f"CONNECT ON DATABASE {name}", "PUBLIC", "PUBLIC has CONNECT"),
        ("postgres", "INSERT ON t", "PUBLIC", f"{name}_ro can change public.t"),
        (f"{name}_rw", "DELETE ON t", f"{name}_ro", f"{name}_ro can change public.t"),
    ):
        tenant.primary.run(f"GRANT {privilege} TO {grantee}", role=grantor, database=name)
        await tenant.resync()
        assert tenant.app.condition().startswith(f"False AccessNotRevoked: {name}: {problem}")
        tenant.primary.run(f"REVOKE {privilege} FROM {grantee}", role=grantor, database=name)
    await tenant.resync()
    assert tenant.app.ready


async def test_hidden_objects_stay_hidden(tenant: Tenant) -> None:
    name = tenant.name
    world = tenant.app.world
    tenant.run(
        "CREATE SCHEMA shown CREATE TABLE users (id int, email text)",
        "CREATE SCHEMA hidden CREATE TABLE t ()",
        f"REVOKE USAGE ON SCHEMA hidden FROM {name}_ro",
        f"REVOKE ALL ON shown.users FROM {name}_ro",
        f"GRANT SELECT (id) ON shown.users TO {name}_ro",
    )
    expected = {"SELECT id FROM shown.users": SUCCESS, "TABLE shown.users": DENIED, "TABLE hidden.t": DENIED}
    world.edit(DATABASES, tenant.app.name, tenant.app.namespace, status={"databases": None})
    await tenant.resync()
    assert tenant.primary.server.attempt(*expected, database=name, role=f"{name}_ro") == expected

    tenant.app.declare(name, readOnlyRole=True, schemas=["hidden"], adminRoleName=f"{name}_owner")
    await world.run(RETRY_SECONDS)
    assert tenant.app.ready, tenant.app.condition()
    assert (f"{name}_admin",) not in tenant.primary.run("SELECT rolname FROM pg_roles")
    tenant.run("CREATE SCHEMA later CREATE TABLE t ()", role="owner")
    expected["TABLE later.t"] = SUCCESS
    assert tenant.primary.server.attempt(*expected, database=name, role=f"{name}_ro") == expected

    await tenant.provision(readOnlyRole=True, roRoleName=f"{name}_reader")
    assert tenant.primary.server.attempt(*expected, database=name, role=f"{name}_reader") == expected


async def test_role_that_starts_to_act_as_the_owner_keeps_the_use_of_its_tables(neighbor: Tenant) -> None:
    name, role = neighbor.name, f"{neighbor.name}_etl"
    await neighbor.provision(roles=[{"name": role}])
    # Before PostgreSQL 15, the superuser owns the schema.
    neighbor.primary.run(f"GRANT CREATE ON SCHEMA public TO {role}", database=name)
    neighbor.run("CREATE TABLE t ()", role="etl")
    neighbor.primary.run(f"CREATE DATABASE {role} OWNER {role}")
    neighbor.app.declare(name, roles=[{"name": role, "inRoles": [f"{name}_admin"]}])
    await neighbor.app.world.run(RETRY_SECONDS)
    state = ("TABLE t", "SELECT current_user, tableowner FROM pg_tables WHERE tablename = 't'")
    assert neighbor.run(*state, role="etl") == [(role, role)], "REASSIGN OWNED would also move its database"
    neighbor.primary.run(f"DROP DATABASE {role}")
    await neighbor.resync()
    assert (neighbor.app.ready, neighbor.run(*state, role="etl")) == (True, [(f"{name}_admin", f"{name}_admin")])
    neighbor.app.world.clear_history()
    await neighbor.resync()
    assert neighbor.app.world.api.writes == []


@pytest.mark.parametrize("owns_table", [False, pytest.param(True, marks=pytest.mark.exhaustive)])
async def test_renamed_read_write_role_gets_large_objects_but_no_table(neighbor: Tenant, owns_table: bool) -> None:
    name = neighbor.name
    await neighbor.provision()
    neighbor.run("SELECT lo_create(7)", role="rw")
    if owns_table:
        neighbor.primary.run(f"GRANT CREATE ON SCHEMA public TO {name}_rw", database=name)
        neighbor.run("CREATE TABLE t ()", role="rw")
    neighbor.app.declare(name, rwRoleName=f"{name}_app")
    await neighbor.app.world.run(RETRY_SECONDS)
    assert neighbor.app.ready, neighbor.app.condition()
    assert neighbor.run("SELECT lo_unlink(7)", role="admin" if owns_table else "app") == [(1,)]


async def test_roles_that_are_renamed_together_keep_the_schemas_of_migrations(tenant: Tenant) -> None:
    name = tenant.name
    world = tenant.app.world
    tenant.app.declare(name, roles=[{"name": f"{name}_ci", "inRoles": [f"{name}_admin"]}])
    await world.run(RETRY_SECONDS)
    tenant.run("CREATE SCHEMA of_owner CREATE TABLE t ()")
    tenant.run("CREATE SCHEMA of_member CREATE TABLE t ()", role="ci")
    assert tenant.run("TABLE of_owner.t", "TABLE of_member.t", role="rw") == []
    member = {"name": f"{name}_ci", "inRoles": [f"{name}_owner"]}
    tenant.app.declare(name, adminRoleName=f"{name}_owner", rwRoleName=f"{name}_app", roles=[member])
    await world.run(2 * RETRY_SECONDS)
    assert tenant.app.ready, tenant.app.condition()
    assert tenant.run("TABLE of_owner.t", "TABLE of_member.t", role="app") == []
    assert tenant.databases("rw") == []


@pytest.mark.parametrize(
    ("field", "type_", "expected"),
    [("roRoleName", "Ready", "False AccessNotRevoked"), ("rwRoleName", "Notice", "True TablesNotOwned")],
)
async def test_demoted_owner_is_reported_until_it_is_replaced(
    neighbor: Tenant, field: str, type_: str, expected: str
) -> None:
    name, app = neighbor.name, neighbor.app
    await neighbor.provision()
    neighbor.run("CREATE SCHEMA migrated CREATE TABLE t ()")
    app.declare(name, readOnlyRole=True, adminRoleName=f"{name}_owner", **{field: f"{name}_admin"})
    await app.world.run(RETRY_SECONDS)
    assert app.condition(type_).startswith(expected)
    assert "migrated.t" in app.condition(type_)
    app.declare(name, readOnlyRole=True, adminRoleName=f"{name}_owner", **{field: f"{name}_new"})
    await app.world.run(RETRY_SECONDS)
    assert (app.ready, notice_reasons(app)) == (True, [])
    neighbor.run("ALTER TABLE migrated.t ADD id int", role="owner")
    assert neighbor.run("TABLE migrated.t", role="new") == []


async def test_role_loses_postgres_with_createdb_although_a_secret_is_missing(source: Tenant) -> None:
    role = f"{source.name}_ci"
    source.app.declare(source.name, roles=[{"name": role, "createdb": True}])
    await source.app.world.run(RETRY_SECONDS)
    assert can_connect(source.primary, role, "postgres")
    source.app.declare(source.name, roles=[{"name": role}], passwordConfig={"externalRWSecretRef": {"name": "missing"}})
    await source.app.world.run(SETTLE_SECONDS)
    assert source.app.condition().startswith("False ExternalSecretMissing")
    assert not can_connect(source.primary, role, "postgres")


async def test_adopted_database_keeps_its_undeclared_schemas_private(neighbor: Tenant) -> None:
    primary = neighbor.primary
    name = neighbor.name
    primary.run(f"CREATE ROLE {name}_admin LOGIN", f"CREATE DATABASE {name} OWNER {name}_admin")
    primary.run(f"REVOKE CONNECT ON DATABASE {name} FROM PUBLIC")
    neighbor.run("CREATE SCHEMA declared CREATE TABLE t ()", "CREATE SCHEMA private CREATE TABLE t ()")
    adoption = {"namespace": name, "databases": [name], "roles": [f"{name}_admin"]}
    neighbor.app.world.declare(allowedAdoptions=[adoption])
    await neighbor.provision(adoptionPolicy="adopt", schemas=["declared"])
    neighbor.run("CREATE SCHEMA later CREATE TABLE t ()")
    expected = {"TABLE declared.t": SUCCESS, "TABLE later.t": SUCCESS, "TABLE private.t": DENIED}
    assert primary.server.attempt(*expected, database=name, role=f"{name}_rw") == expected


async def test_role_connects_to_postgres_only_while_it_has_createdb(source: Tenant) -> None:
    primary = source.primary
    name = source.name
    role = f"{source.name}_ci"
    source.app.declare(name, roles=[{"name": role, "createdb": True}])
    await source.app.world.run(RETRY_SECONDS)
    assert source.app.ready, source.app.condition()
    assert not can_connect(primary, f"{name}_admin", "postgres")
    primary.run(f"CREATE DATABASE {name}_test", role=role)
    primary.run("CREATE TABLE t ()", role=role, database=f"{name}_test")
    primary.run(f"DROP DATABASE {name}_test", role=role)
    with primary.connect(role) as session:
        source.app.declare(name, roles=[{"name": role}])
        await source.app.world.run(RETRY_SECONDS)
        assert (is_terminated(session), can_connect(primary, role, "postgres")) == (True, False)
    source.app.declare(name, roles=[{"name": f"{name}_admin", "createdb": True}])
    await source.app.world.run(RETRY_SECONDS)
    assert can_connect(primary, f"{name}_admin", "postgres")
    await source.delete()
    assert (f"{name}_admin",) not in primary.run("SELECT rolname FROM pg_roles")


@pytest.mark.parametrize("origin", ["adopted", "created"])
async def test_existing_clients_of_an_adopted_cluster_keep_their_access_to_postgres(
    source: Tenant, origin: str
) -> None:
    primary = source.primary
    world = source.app.world
    (claim,) = (claim for claim in world.api.all(CLAIM.path) if claim.spec["holder"]["name"] == CLUSTER)
    world.api.edit(CLAIM.path, claim, {"spec": {"postgres": {"proof": {"origin": origin}}}})
    successor = Tenant.of(primary, world, NAMESPACE)
    agent = f"{source.name}_agent"
    later = f"{source.name}_later"
    adopted = f"{successor.name}_rw"
    opened = "GRANT CONNECT ON DATABASE postgres TO PUBLIC"
    primary.run(f"CREATE ROLE {agent} LOGIN", f"CREATE ROLE {adopted} LOGIN")
    primary.run(opened, "REVOKE CONNECT ON DATABASE postgres FROM streaming_replica")
    with primary.connect(agent) as session:
        await successor.provision(adoptionPolicy="adopt")
        assert is_terminated(session) == (origin == "created")
    primary.run(f"CREATE ROLE {later} LOGIN", opened)
    await source.resync()
    admitted = [role for role in (agent, later, adopted, f"{source.name}_rw") if can_connect(primary, role, "postgres")]
    assert admitted == ([agent] if origin == "adopted" else [])
    assert not can_connect(primary, agent, "template1")


@pytest.mark.exhaustive
async def test_clients_keep_postgres_although_cloudnativepg_has_granted_it_to_its_own_role(neighbor: Tenant) -> None:
    primary, world, agent = neighbor.primary, neighbor.app.world, f"{neighbor.name}_agent"
    (claim,) = world.api.all(CLAIM.path)
    world.api.edit(CLAIM.path, claim, {"spec": {"postgres": {"proof": {"origin": "adopted"}}}})
    primary.run(f"CREATE ROLE {agent} LOGIN", "GRANT CONNECT ON DATABASE postgres TO PUBLIC, streaming_replica")
    await neighbor.provision()
    assert [can_connect(primary, role, "postgres") for role in (agent, f"{neighbor.name}_rw")] == [True, False]


async def test_removed_namespace_can_neither_log_in_nor_drop(tenant: Tenant) -> None:
    with tenant.log_in() as session:
        tenant.app.world.declare(allowedNamespaces=None)
        await tenant.app.world.run(SETTLE_SECONDS)
        assert is_terminated(session)
    await tenant.app.delete_and_wait()
    assert tenant.name in tenant.primary.databases()
    assert not can_connect(tenant.primary, f"{tenant.name}_admin", tenant.name)


async def test_lost_claims_are_rebuilt_without_ending_sessions(tenant: Tenant) -> None:
    api = tenant.app.world.api
    with tenant.log_in() as session:
        for claim in api.all(CLAIM.path):
            api.erase(CLAIM.path, claim)
        await tenant.resync()
        assert (tenant.app.ready, is_terminated(session)) == (True, False)
