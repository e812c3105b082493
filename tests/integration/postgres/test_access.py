"""Tests of database privileges on a real server: the statements, their effect and their idempotence."""

from __future__ import annotations

import secrets
from dataclasses import replace

import psycopg
import pytest

from freehold.postgres.sql.catalog import METRICS_ROLE, Catalog, PrivilegeRow, build_privileges_query
from freehold.postgres.sql.object_grants import summarize_statements
from freehold.postgres.sql.privileges import (
    DatabaseAccess,
    SystemDatabaseAccess,
    revoke_connect_statement,
    role_cleanup_statements,
)
from freehold.postgres.sql.statements import LOGIN_ROLES_QUERY as LOGINS
from freehold.postgres.sql.statements import LoginRole, drop_database_statements, drop_role_statement, sweep_statements
from tests.harness.processes.postgres import NO_SESSION, SUCCESS, PostgresServer, PsqlError, quoted, run_postgres

NAMES = {"plain": "{}", "quotes": "x\"{}'; --", "unicode": "Ünïcode 😀 {}", "longest": "{:x<63}"}


def create_database(postgres: PostgresServer, pattern: str = "{}") -> DatabaseAccess:
    """Create a database, its roles and a schema as CloudNativePG does, without any grants."""
    suffix = secrets.token_hex(4)
    database, admin, rw, ro, schema = (
        pattern.format(f"{name}{suffix}") for name in ("database", "admin", "rw", "ro", "schema")
    )
    quoted_database, quoted_schema, *roles = quoted((database, schema, admin, rw, ro))
    postgres.execute(*(f"CREATE ROLE {role} LOGIN" for role in roles))
    _run_autocommit(postgres, f"CREATE DATABASE {quoted_database} OWNER {roles[0]}")
    postgres.execute(f"CREATE SCHEMA {quoted_schema} AUTHORIZATION {roles[0]}", database=database)
    return DatabaseAccess(database, admin, rw, ro, (schema,))


@pytest.fixture(scope="module")
def reconciled(postgres: PostgresServer) -> DatabaseAccess:
    """Return a reconciled database with a table that was created afterward."""
    access = create_database(postgres)
    assert reconcile(postgres, access)
    ddl = CREATE_TABLE.format(schema=quoted(access.schemas)[0])
    postgres.execute(ddl, database=access.database, role=access.admin)
    assert reconcile(postgres, access) == []
    return access


def _run_autocommit(postgres: PostgresServer, statement: str) -> None:
    """Run a statement that cannot run in a transaction."""
    assert postgres.attempt(statement, database="postgres", role="postgres") == {statement: SUCCESS}


def observe(postgres: PostgresServer, access: DatabaseAccess) -> Catalog:
    return Catalog(
        PrivilegeRow(*each) for each in postgres.query(build_privileges_query(access.schemas), access.database)
    )


def reconcile(postgres: PostgresServer, access: DatabaseAccess) -> list[str]:
    """Correct the privileges, assert that no difference remains, and return the statements."""
    sent = access.corrective_statements(observe(postgres, access))
    postgres.execute(*sent, database=access.database)
    assert access.corrective_statements(observe(postgres, access)) == ()
    return [summarize_statements([statement]) for statement in sent]


def permitted(postgres: PostgresServer, access: DatabaseAccess, role: str | None, *statements: str) -> set[str]:
    """Return the statements that a role may run. Assert that the others fail only for lack of access."""
    assert role is not None
    states = postgres.attempt(*statements, database=access.database, role=role)
    assert set(states.values()) <= {SUCCESS, NO_SESSION, "42501"}, states
    return {statement for statement, state in states.items() if state == SUCCESS}


def is_permitted(postgres: PostgresServer, access: DatabaseAccess, role: str | None, statement: str) -> bool:
    """Return whether a role may run a statement."""
    return bool(permitted(postgres, access, role, statement))


READ_STATEMENTS = ("SELECT count(*) FROM {schema}.t",)
WRITE_STATEMENTS = (
    "INSERT INTO {schema}.t (name) VALUES ('x')",
    "UPDATE {schema}.t SET name = 'y'",
    "DELETE FROM {schema}.t",
    "INSERT INTO {schema}.t DEFAULT VALUES",
)
OWNER_STATEMENTS = ("TRUNCATE {schema}.t", "CREATE TABLE {schema}.other (id int)", "DROP TABLE {schema}.t")
CREATE_TABLE = "CREATE TABLE {schema}.t (id serial, name text)"


@pytest.mark.parametrize("pattern", NAMES.values(), ids=NAMES)
def test_each_role_has_declared_privileges_regardless_of_name(each_postgres: PostgresServer, pattern: str) -> None:
    access = create_database(each_postgres, pattern)
    reconcile(each_postgres, access)
    each_postgres.execute("CREATE SCHEMA migrated", database=access.database, role=access.admin)
    for schema in ("public", "migrated", *quoted(access.schemas)):
        assert is_permitted(each_postgres, access, access.admin, CREATE_TABLE.format(schema=schema))
        for role, allowed in ((access.rw, READ_STATEMENTS + WRITE_STATEMENTS), (access.ro, READ_STATEMENTS)):
            tried = [each.format(schema=schema) for each in READ_STATEMENTS + WRITE_STATEMENTS + OWNER_STATEMENTS]
            assert permitted(each_postgres, access, role, *tried) == {each.format(schema=schema) for each in allowed}


def test_other_roles_cannot_connect(each_postgres: PostgresServer) -> None:
    access, other = create_database(each_postgres), create_database(each_postgres)
    assert is_permitted(each_postgres, access, other.rw, "SELECT 1")
    reconcile(each_postgres, access)
    assert not is_permitted(each_postgres, access, other.rw, "SELECT 1")
    assert not is_permitted(each_postgres, access, other.admin, "SELECT 1")
    assert is_permitted(each_postgres, access, access.admin, "SELECT 1")


def test_existing_tables_and_views_are_granted(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    ddl = ("CREATE TABLE t (id serial)", "CREATE VIEW v AS TABLE t", "CREATE MATERIALIZED VIEW m AS TABLE t")
    postgres.execute(*ddl, database=access.database, role=access.admin)
    reconcile(postgres, access)
    assert len(permitted(postgres, access, access.ro, "TABLE t", "TABLE v", "TABLE m")) == 3
    assert is_permitted(postgres, access, access.rw, "INSERT INTO t DEFAULT VALUES")


@pytest.mark.parametrize(
    ("drift", "correction"),
    [
        ("GRANT CONNECT ON DATABASE {database} TO PUBLIC", "REVOKE CONNECT ON DATABASE {database} FROM PUBLIC"),
        ("REVOKE CONNECT ON DATABASE {database} FROM {rw}", "GRANT CONNECT ON DATABASE {database} TO {rw}"),
        ("REVOKE CONNECT ON DATABASE {database} FROM {admin}", "GRANT CONNECT ON DATABASE {database} TO {admin}"),
        ("GRANT CREATE ON SCHEMA {schema} TO PUBLIC", "REVOKE CREATE ON SCHEMA {schema} FROM PUBLIC"),
        (
            "ALTER DEFAULT PRIVILEGES FOR ROLE {admin} REVOKE DELETE ON TABLES FROM {rw}",
            "ALTER DEFAULT PRIVILEGES FOR ROLE {admin} GRANT DELETE ON TABLES TO {rw}",
        ),
        (
            "ALTER DEFAULT PRIVILEGES FOR ROLE {admin} REVOKE ALL ON SCHEMAS FROM {ro}",
            "ALTER DEFAULT PRIVILEGES FOR ROLE {admin} GRANT USAGE ON SCHEMAS TO {ro}",
        ),
        ("REVOKE USAGE ON SCHEMA {schema} FROM {ro}", None),
        ("REVOKE SELECT ON s.t FROM {ro}", None),
        ("REVOKE UPDATE ON s.t FROM {rw}", None),
        ("GRANT TRUNCATE ON s.t TO {rw}", None),
        ("GRANT INSERT (id) ON s.t TO {rw}", None),
        ("CREATE SCHEMA other AUTHORIZATION {rw}", None),
    ],
)
def test_only_drifted_privileges_are_corrected(
    postgres: PostgresServer, reconciled: DatabaseAccess, drift: str, correction: str | None
) -> None:
    access = reconciled
    ddl = {"database": access.database, "admin": access.admin, "rw": access.rw, "schema": access.schemas[0]}
    names = dict(zip((*ddl, "ro"), quoted((*ddl.values(), access.ro or "")), strict=True))
    postgres.execute(drift.format(**names).replace(" s.t", f" {names['schema']}.t"), database=access.database)
    assert reconcile(postgres, access) == ([correction.format(**names)] if correction else [])


def test_no_statement_mentions_absent_read_only_role(postgres: PostgresServer) -> None:
    access = replace(create_database(postgres), ro=None)
    assert not [each for each in reconcile(postgres, access) if '"ro' in each]


def test_missing_schema_is_awaited(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    later = replace(access, schemas=(*access.schemas, "later"))
    reconcile(postgres, later)
    assert later.drifted_schemas(observe(postgres, later)) == ("later",)
    postgres.execute(f"CREATE SCHEMA later AUTHORIZATION {access.admin}", database=access.database)
    assert later.drifted_schemas(observe(postgres, later)) == ()
    assert reconcile(postgres, later) == []
    assert postgres.query(f"SELECT has_schema_privilege('{access.rw}', 'later', 'USAGE')", access.database) == [[True]]


def test_database_without_public_schema_converges(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    postgres.execute("DROP SCHEMA public", database=access.database)
    reconcile(postgres, access)


def test_pre_15_public_schema_is_restricted_to_owner(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    old = ("ALTER SCHEMA public OWNER TO postgres", "GRANT CREATE ON SCHEMA public TO PUBLIC")
    postgres.execute(*old, database=access.database)
    reconcile(postgres, access)
    assert is_permitted(postgres, access, access.admin, "CREATE TABLE t (id int)")
    assert not is_permitted(postgres, access, access.rw, "CREATE TABLE u (id int)")


def test_cloudnativepg_metrics_role_can_still_connect(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    postgres.execute(f"CREATE ROLE {METRICS_ROLE} LOGIN")
    try:
        sent = reconcile(postgres, access)
        assert f'GRANT CONNECT ON DATABASE "{access.database}" TO "{METRICS_ROLE}"' in sent
        assert is_permitted(postgres, access, METRICS_ROLE, "SELECT 1")
    finally:
        postgres.execute(f"REVOKE CONNECT ON DATABASE {access.database} FROM {METRICS_ROLE}")
        postgres.execute(f"DROP ROLE {METRICS_ROLE}")


def test_privilege_from_other_grantor_is_not_revoked(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    reconcile(postgres, access)
    granting = ("CREATE TABLE t (id int)", f"GRANT INSERT ON t TO {access.rw} WITH GRANT OPTION")
    postgres.execute(*granting, database=access.database, role=access.admin)
    postgres.execute(f"GRANT INSERT ON t TO {access.ro}", database=access.database, role=access.rw)
    assert reconcile(postgres, access) == []


@pytest.mark.parametrize("pattern", NAMES.values(), ids=NAMES)
def test_role_can_be_dropped_while_database_remains(each_postgres: PostgresServer, pattern: str) -> None:
    access = create_database(each_postgres, pattern)
    reconcile(each_postgres, access)
    (role,) = quoted([access.rw])
    each_postgres.execute(f"CREATE SCHEMA kept AUTHORIZATION {role}", database=access.database)
    each_postgres.execute("CREATE TABLE kept.t (id int)", database=access.database, role=access.rw)
    with pytest.raises(PsqlError, match="2BP01"):
        each_postgres.execute(f"DROP ROLE {role}")
    each_postgres.execute(*role_cleanup_statements(access.rw, access.admin), database=access.database)
    each_postgres.execute(drop_role_statement(access.rw))
    assert is_permitted(each_postgres, access, access.admin, "TABLE kept.t")


@pytest.mark.parametrize("pattern", [*NAMES.values(), "back\\{}"], ids=[*NAMES, "backslash"])
def test_template_database_with_open_sessions_is_dropped(postgres: PostgresServer, pattern: str) -> None:
    access = create_database(postgres, pattern)
    postgres.execute(f"ALTER DATABASE {quoted([access.database])[0]} IS_TEMPLATE true")
    with psycopg.connect(host=str(postgres.folder), dbname=access.database, user=access.rw):
        for statement in drop_database_statements(access.database, template=True):
            _run_autocommit(postgres, statement.text)
    assert [access.database] not in postgres.query("SELECT datname FROM pg_database")


def test_restored_roles_lose_login_and_password() -> None:
    with run_postgres() as restored:
        stale = {f"{name} role": pattern.format("stale") for name, pattern in NAMES.items()}
        restored.execute(*(f"CREATE ROLE {each} LOGIN PASSWORD 'known'" for each in quoted(stale.values())))
        restored.execute("CREATE ROLE resting NOLOGIN PASSWORD 'known'", "CREATE ROLE team NOLOGIN")
        restored.execute("CREATE ROLE streaming_replica LOGIN REPLICATION PASSWORD 'known'")
        restored.execute("CREATE ROLE cnpg_pooler_pgbouncer LOGIN", "ALTER ROLE postgres PASSWORD 'ours'")
        cleanup = sweep_statements([LoginRole(*each) for each in restored.query(LOGINS)])
        restored.execute(*cleanup)
        assert restored.query(LOGINS) == [
            ["cnpg_pooler_pgbouncer", False],
            ["postgres", True],
            ["streaming_replica", False],
        ]
        assert sweep_statements([LoginRole(*each) for each in restored.query(LOGINS)]) == ()
        restored.execute("SELECT 1", role="streaming_replica")


def test_retired_role_cannot_escalate_through_temporary_function(each_postgres: PostgresServer) -> None:
    access = create_database(each_postgres)
    reconcile(each_postgres, access)
    each_postgres.execute("CREATE TABLE t (id int)", database=access.database, role=access.admin)
    with psycopg.connect(
        host=str(each_postgres.folder), dbname=access.database, user=access.ro, autocommit=True
    ) as reader:
        reader.execute("CREATE FUNCTION pg_temp.f() RETURNS void SECURITY DEFINER LANGUAGE sql AS 'DROP TABLE t'")
        each_postgres.execute(revoke_connect_statement(reader.info.user, access.database))
        each_postgres.execute(*role_cleanup_statements(reader.info.user, access.admin), database=access.database)
        with pytest.raises(psycopg.OperationalError):
            reader.execute("SELECT pg_temp.f()")
    assert is_permitted(each_postgres, access, access.admin, "TABLE t")


@pytest.mark.parametrize("pattern", [NAMES["quotes"], "back\\$$%s{}"], ids=["quotes", "escapes"])
@pytest.mark.parametrize("adopted", [False, True], ids=["created", "adopted"])
def test_new_role_gets_the_existing_objects(each_postgres: PostgresServer, adopted: bool, pattern: str) -> None:
    access = replace(create_database(each_postgres, pattern), adopted=adopted)
    declared, admin, own = quoted([*access.schemas, access.admin, pattern.format("own")])
    each_postgres.execute(
        f"CREATE SCHEMA {own} CREATE TABLE t (id serial)",
        "CREATE SCHEMA mixed CREATE TABLE t (id serial)",
        database=access.database,
        role=access.admin,
    )
    each_postgres.execute(
        f"CREATE TABLE {declared}.of_superuser ()",
        "CREATE VIEW mixed.of_superuser AS TABLE pg_authid",
        "CREATE SCHEMA dba CREATE TABLE t ()",
        f"ALTER TABLE dba.t OWNER TO {admin}",
        database=access.database,
    )
    reconcile(each_postgres, access)
    named = {f"TABLE {declared}.of_superuser"}
    reads = {f"TABLE {own}.t", "TABLE mixed.t"}
    writes = {f"INSERT INTO {own}.t DEFAULT VALUES", "INSERT INTO mixed.t DEFAULT VALUES"}
    tried = (*named, *reads, *writes, "TABLE mixed.of_superuser", "TABLE dba.t")
    assert permitted(each_postgres, access, access.rw, *tried) == (named if adopted else named | reads | writes)
    assert permitted(each_postgres, access, access.ro, *tried) == (named if adopted else named | reads)


def test_new_role_gets_the_schemas_that_the_former_owner_still_has(postgres: PostgresServer) -> None:
    former = create_database(postgres)
    postgres.execute("CREATE SCHEMA s CREATE TABLE t ()", database=former.database, role=former.admin)
    access = replace(former, admin=f"{former.admin}_new", former_roles=(former.admin,))
    postgres.execute(f"CREATE ROLE {access.admin}", f"ALTER DATABASE {access.database} OWNER TO {access.admin}")
    reconcile(postgres, access)
    assert is_permitted(postgres, access, access.rw, "TABLE s.t")


def hide_data(postgres: PostgresServer, access: DatabaseAccess) -> None:
    """Hide objects from the read-write role, and further ones from the read-only role."""
    rw, ro = quoted([access.rw, access.ro or ""])
    migration = (
        "CREATE SCHEMA shown CREATE TABLE t (id serial)",
        "CREATE SCHEMA payroll CREATE TABLE t ()",
        f"REVOKE USAGE ON SCHEMA payroll FROM {rw}, {ro}",
        'CREATE TABLE users (id int, "e mail" text, hash text)',
        f"REVOKE ALL ON users FROM {rw}, {ro}",
        f'GRANT SELECT (id, "e mail"), UPDATE (id) ON users TO {rw}',
        f"GRANT SELECT (id) ON users TO {ro}",
        "CREATE FUNCTION purge() RETURNS int LANGUAGE sql AS 'SELECT 1'",
        "REVOKE EXECUTE ON FUNCTION purge FROM PUBLIC",
        f"GRANT EXECUTE ON FUNCTION purge TO {rw}",
        "CREATE TABLE notes AS SELECT 1 AS id",
        "ALTER TABLE notes ENABLE ROW LEVEL SECURITY",
        "CREATE POLICY everyone ON notes USING (true)",
        f"CREATE POLICY nothing ON notes AS RESTRICTIVE TO {rw}, {ro} USING (false)",
    )
    postgres.execute(*migration, database=access.database, role=access.admin)


VISIBLE = {"TABLE shown.t", "TABLE shown.t_id_seq", "SELECT id FROM users"}
READ_EMAIL = 'SELECT "e mail" FROM users'
WRITES = {"INSERT INTO shown.t DEFAULT VALUES", "UPDATE users SET id = 1", "SELECT purge()"}
HIDDEN = {"TABLE payroll.t", "SELECT hash FROM users", "DELETE FROM users"}


@pytest.mark.parametrize(
    ("field", "is_renamed", "expected"),
    [("ro", True, VISIBLE), ("ro", False, {*VISIBLE, READ_EMAIL}), ("rw", True, {*VISIBLE, READ_EMAIL, *WRITES})],
    ids=["read-only role renamed", "read-only role added", "read-write role renamed"],
)
def test_later_role_does_not_get_hidden_objects(
    each_postgres: PostgresServer, field: str, is_renamed: bool, expected: set[str]
) -> None:
    former = create_database(each_postgres, NAMES["quotes"])
    reconcile(each_postgres, former)
    hide_data(each_postgres, former)
    role = f"{former.rw}$$%s"
    each_postgres.execute(f"CREATE ROLE {quoted([role])[0]} LOGIN")
    access = replace(former, ro=role) if field == "ro" else replace(former, rw=role)
    reconcile(each_postgres, replace(access, replaced_roles=(getattr(former, field),) if is_renamed else ()))
    assert permitted(each_postgres, access, role, *VISIBLE, READ_EMAIL, *WRITES, *HIDDEN) == expected
    assert each_postgres.query("TABLE notes", access.database, role) == []


def test_large_objects_of_the_owner_are_shared_from_postgres_18(each_postgres: PostgresServer) -> None:
    access = create_database(each_postgres)
    reconcile(each_postgres, access)
    each_postgres.execute("SELECT lo_create(1)", database=access.database, role=access.admin)
    each_postgres.execute("SELECT lo_create(2)", database=access.database, role=access.rw)
    reads = {"SELECT lo_get(1)", "SELECT lo_get(2)"}
    writes = {"SELECT lo_put(1, 0, 'x')", "SELECT lo_put(2, 0, 'x')"}
    is_shared = each_postgres.major >= 18
    assert len(permitted(each_postgres, access, access.admin, *reads, *writes)) == 2
    assert len(permitted(each_postgres, access, access.rw, *reads, *writes)) == (4 if is_shared else 2)
    assert permitted(each_postgres, access, access.ro, *reads, *writes) == (
        {"SELECT lo_get(1)"} if is_shared else set()
    )

    demoted = replace(access, rw=f"{access.rw}_new", ro=access.rw)
    each_postgres.execute(f"CREATE ROLE {demoted.rw} LOGIN")
    reconcile(each_postgres, demoted)
    assert len(permitted(each_postgres, access, demoted.rw, *reads, *writes)) == (4 if is_shared else 2)
    assert not is_permitted(each_postgres, access, demoted.ro, "SELECT lo_put(1, 0, 'x')")


def test_earlier_database_shares_its_large_objects_only_on_request(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    reconcile(postgres, access)
    roles = f"{access.admin}, {access.rw}"
    earlier = f"ALTER DEFAULT PRIVILEGES FOR ROLE {roles} REVOKE ALL ON LARGE OBJECTS FROM {roles}, {access.ro}"
    postgres.execute(earlier, database=access.database)
    assert reconcile(postgres, access) == []
    request = f"ALTER DEFAULT PRIVILEGES GRANT SELECT ON LARGE OBJECTS TO {access.rw}"
    postgres.execute(request, database=access.database, role=access.admin)
    reconcile(postgres, access)
    postgres.execute("SELECT lo_create(1)", database=access.database, role=access.admin)
    assert is_permitted(postgres, access, access.ro, "SELECT lo_get(1)")


def test_default_privileges_of_the_read_write_role_are_kept(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    reconcile(postgres, access)
    earlier = (
        f"ALTER DEFAULT PRIVILEGES FOR ROLE {access.rw} GRANT SELECT ON LARGE OBJECTS TO {access.admin}, {access.ro}"
    )
    postgres.execute(earlier, database=access.database)
    assert reconcile(postgres, access) == []


def test_revoked_privileges_stay_revoked_when_a_default_is_restored(each_postgres: PostgresServer) -> None:
    access = create_database(each_postgres)
    reconcile(each_postgres, access)
    migration = (
        "CREATE SCHEMA hidden CREATE TABLE t ()",
        f"REVOKE USAGE ON SCHEMA hidden FROM {access.ro}",
        "CREATE TABLE users (id int, email text)",
        f"REVOKE ALL ON users FROM {access.ro}",
        f"GRANT SELECT (id), UPDATE (id) ON users TO {access.ro}",
    )
    each_postgres.execute(*migration, database=access.database, role=access.admin)
    tried = ("TABLE hidden.t", "SELECT email FROM users", "SELECT id FROM users")
    for objects in ("SCHEMAS", "TABLES", "SEQUENCES"):
        revoke = f"ALTER DEFAULT PRIVILEGES REVOKE ALL ON {objects} FROM {access.ro}"
        each_postgres.execute(revoke, database=access.database, role=access.admin)
        assert reconcile(each_postgres, access)
        assert permitted(each_postgres, access, access.ro, *tried) == {"SELECT id FROM users"}


@pytest.mark.parametrize(
    ("grant", "write"),
    [
        ("GRANT ALL ON s.t", "TRUNCATE s.t"),
        ("GRANT UPDATE (id) ON s.t", "UPDATE s.t SET id = 1"),
        ("GRANT USAGE ON SEQUENCE s.t_id_seq", "SELECT nextval('s.t_id_seq')"),
        ("GRANT CREATE ON SCHEMA s", "CREATE TABLE s.mine ()"),
        ("ALTER DEFAULT PRIVILEGES GRANT DELETE ON TABLES", "DELETE FROM s.later"),
        ("ALTER DEFAULT PRIVILEGES IN SCHEMA s GRANT DELETE ON TABLES", "DELETE FROM s.later"),
        ("ALTER DEFAULT PRIVILEGES GRANT CREATE ON SCHEMAS", "CREATE TABLE later.mine ()"),
    ],
)
def test_writes_of_the_read_only_role_are_revoked_in_every_schema(
    each_postgres: PostgresServer, grant: str, write: str
) -> None:
    access = create_database(each_postgres)
    reconcile(each_postgres, access)
    migration = ("CREATE SCHEMA s CREATE TABLE t (id serial)", f"{grant} TO {access.ro}")
    each_postgres.execute(*migration, database=access.database, role=access.admin)
    assert reconcile(each_postgres, access) == ["DO /* revoke the write privileges of the read-only role */"]
    later = ("CREATE TABLE s.later ()", "CREATE SCHEMA later")
    each_postgres.execute(*later, database=access.database, role=access.admin)
    reads = {"TABLE s.t", "TABLE s.later"}
    assert permitted(each_postgres, access, access.ro, write, *reads) == reads


def test_rows_and_statements_do_not_grow_with_the_schemas(postgres: PostgresServer) -> None:
    access = create_database(postgres)
    sizes = []
    for schemas in (range(1), range(1, 30)):
        for index in schemas:
            migration = f"CREATE SCHEMA s{index} CREATE TABLE t () GRANT DELETE ON t TO {access.ro}"
            postgres.execute(migration, database=access.database, role=access.admin)
        rows = postgres.query(build_privileges_query(access.schemas), access.database)
        sizes.append((len(rows), access.corrective_statements(observe(postgres, access))))
    assert sizes[0] == sizes[1]


def test_first_grant_does_not_wait_for_a_locked_table(each_postgres: PostgresServer) -> None:
    access = create_database(each_postgres)
    each_postgres.execute("CREATE SCHEMA s CREATE TABLE t ()", database=access.database, role=access.admin)
    statements = access.corrective_statements(observe(each_postgres, access))
    with psycopg.connect(host=str(each_postgres.folder), dbname=access.database, user=access.admin) as migration:
        migration.execute("LOCK TABLE s.t")
        each_postgres.execute("SET lock_timeout = '1s'", *statements, database=access.database)
    assert is_permitted(each_postgres, access, access.ro, "TABLE s.t")


def test_role_with_createdb_can_use_a_copy_of_a_restricted_template(each_postgres: PostgresServer) -> None:
    template = create_database(each_postgres)
    name, role, copy = template.database, template.rw, f"{template.database}_copy"
    restrictions = SystemDatabaseAccess(name).corrective_statements(observe(each_postgres, template))
    each_postgres.execute(*restrictions, database=name)
    _run_autocommit(each_postgres, f"CREATE DATABASE {copy} TEMPLATE {name} OWNER {role}")
    assert is_permitted(each_postgres, replace(template, database=copy), role, "CREATE TABLE t ()")
    assert not is_permitted(each_postgres, replace(template, database=copy), template.ro, "CREATE TABLE u ()")
