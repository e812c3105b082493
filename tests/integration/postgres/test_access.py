"""Tests of database privileges on a real server: the statements, their effect and their idempotence."""

from __future__ import annotations

import secrets
from collections.abc import Iterator
from dataclasses import replace

import psycopg
import pytest

from freehold.postgres.access import DatabaseAccess, revoke_connect_statement, role_cleanup_statements
from freehold.postgres.catalogue import METRICS_ROLE, Catalog, PrivilegeRow, build_privileges_query
from freehold.postgres.removal import drop_database_statements, drop_role_statement
from freehold.postgres.sweep import LOGIN_ROLES_QUERY as LOGINS
from freehold.postgres.sweep import LoginRole, sweep_statements
from tests.harness.postgres import DONE, NO_SESSION, Refused, Server, quoted, server

NAMES = {"plain": "{}", "quotes": "x\"{}'; --", "unicode": "Ünïcode 😀 {}", "longest": "{:x<63}"}


@pytest.fixture(scope="module")
def postgres() -> Iterator[Server]:
    """Start a server for this module. Each test uses its own database and roles."""
    with server() as found:
        yield found


def declare(postgres: Server, pattern: str = "{}") -> DatabaseAccess:
    """Create a database, its roles and a schema as CloudNativePG does, without any grants."""
    mark = secrets.token_hex(4)
    database, admin, rw, ro, schema = (
        pattern.format(f"{name}{mark}") for name in ("database", "admin", "rw", "ro", "schema")
    )
    quoted_database, quoted_schema, *roles = quoted((database, schema, admin, rw, ro))
    postgres.execute(*(f"CREATE ROLE {role} LOGIN" for role in roles))
    _alone(postgres, f"CREATE DATABASE {quoted_database} OWNER {roles[0]}")
    postgres.execute(f"CREATE SCHEMA {quoted_schema} AUTHORIZATION {roles[0]}", database=database)
    return DatabaseAccess(database, admin, rw, ro, (schema,))


@pytest.fixture(scope="module")
def mended_once(postgres: Server) -> DatabaseAccess:
    """Return a reconciled database with a table that was created afterward."""
    access = declare(postgres)
    assert mend(postgres, access)
    made = MAKING.format(schema=quoted(access.schemas)[0])
    postgres.execute(made, database=access.database, role=access.admin)
    assert mend(postgres, access) == []
    return access


def _alone(postgres: Server, statement: str) -> None:
    """Run a statement that cannot run in a transaction."""
    assert postgres.attempt(statement, database="postgres", role="postgres") == {statement: DONE}


def look(postgres: Server, access: DatabaseAccess) -> Catalog:
    return Catalog(
        PrivilegeRow(*each) for each in postgres.query(build_privileges_query(access.schemas), access.database)
    )


def mend(postgres: Server, access: DatabaseAccess) -> list[str]:
    """Correct the privileges, assert that no difference remains, and return the statements."""
    sent = access.corrective_statements(look(postgres, access))
    postgres.execute(*sent, database=access.database)
    assert access.corrective_statements(look(postgres, access)) == ()
    return [each.text for each in sent]


def done(postgres: Server, access: DatabaseAccess, role: str | None, *statements: str) -> set[str]:
    """Return the statements that a role may run. Assert that the others fail only for lack of access."""
    assert role is not None
    states = postgres.attempt(*statements, database=access.database, role=role)
    assert set(states.values()) <= {DONE, NO_SESSION, "42501"}, states
    return {statement for statement, state in states.items() if state == DONE}


def may(postgres: Server, access: DatabaseAccess, role: str | None, statement: str) -> bool:
    """Return whether a role may run a statement."""
    return bool(done(postgres, access, role, statement))


READING = ("SELECT count(*) FROM {schema}.t",)
WRITING = (
    "INSERT INTO {schema}.t (name) VALUES ('x')",
    "UPDATE {schema}.t SET name = 'y'",
    "DELETE FROM {schema}.t",
    "INSERT INTO {schema}.t DEFAULT VALUES",
)
OWNING = ("TRUNCATE {schema}.t", "CREATE TABLE {schema}.other (id int)", "DROP TABLE {schema}.t")
MAKING = "CREATE TABLE {schema}.t (id serial, name text)"


@pytest.mark.parametrize("pattern", NAMES.values(), ids=NAMES)
def test_each_role_has_declared_privileges_regardless_of_name(postgres: Server, pattern: str) -> None:
    access = declare(postgres, pattern)
    mend(postgres, access)
    for schema in ("public", *quoted(access.schemas)):
        assert may(postgres, access, access.admin, MAKING.format(schema=schema))
        for role, allowed in ((access.rw, READING + WRITING), (access.ro, READING)):
            tried = [each.format(schema=schema) for each in READING + WRITING + OWNING]
            assert done(postgres, access, role, *tried) == {each.format(schema=schema) for each in allowed}


def test_other_roles_cannot_connect(postgres: Server) -> None:
    ours, theirs = declare(postgres), declare(postgres)
    assert may(postgres, ours, theirs.rw, "SELECT 1")
    mend(postgres, ours)
    assert not may(postgres, ours, theirs.rw, "SELECT 1")
    assert not may(postgres, ours, theirs.admin, "SELECT 1")
    assert may(postgres, ours, ours.admin, "SELECT 1")


def test_existing_tables_and_views_are_granted(postgres: Server) -> None:
    access = declare(postgres)
    made = ("CREATE TABLE t (id serial)", "CREATE VIEW v AS TABLE t", "CREATE MATERIALIZED VIEW m AS TABLE t")
    postgres.execute(*made, database=access.database, role=access.admin)
    mend(postgres, access)
    assert len(done(postgres, access, access.ro, "TABLE t", "TABLE v", "TABLE m")) == 3
    assert may(postgres, access, access.rw, "INSERT INTO t DEFAULT VALUES")


@pytest.mark.parametrize(
    ("drift", "mended"),
    [
        ("GRANT CONNECT ON DATABASE {database} TO PUBLIC", "REVOKE CONNECT ON DATABASE {database} FROM PUBLIC"),
        ("REVOKE CONNECT ON DATABASE {database} FROM {rw}", "GRANT CONNECT ON DATABASE {database} TO {rw}"),
        ("REVOKE CONNECT ON DATABASE {database} FROM {admin}", "GRANT CONNECT ON DATABASE {database} TO {admin}"),
        ("REVOKE USAGE ON SCHEMA {schema} FROM {ro}", "GRANT USAGE ON SCHEMA {schema} TO {ro}"),
        ("REVOKE SELECT ON s.t FROM {ro}", "GRANT SELECT ON ALL TABLES IN SCHEMA {schema} TO {ro}"),
        ("REVOKE UPDATE ON s.t FROM {rw}", "GRANT UPDATE ON ALL TABLES IN SCHEMA {schema} TO {rw}"),
        ("GRANT INSERT ON s.t TO {ro}", "REVOKE INSERT ON ALL TABLES IN SCHEMA {schema} FROM {ro}"),
        ("GRANT USAGE ON SEQUENCE s.t_id_seq TO {ro}", "REVOKE USAGE ON ALL SEQUENCES IN SCHEMA {schema} FROM {ro}"),
        ("GRANT CREATE ON SCHEMA {schema} TO PUBLIC", "REVOKE CREATE ON SCHEMA {schema} FROM PUBLIC"),
        ("GRANT CREATE ON SCHEMA {schema} TO {ro}", "REVOKE CREATE ON SCHEMA {schema} FROM {ro}"),
        (
            "ALTER DEFAULT PRIVILEGES FOR ROLE {admin} IN SCHEMA {schema} REVOKE DELETE ON TABLES FROM {rw}",
            "ALTER DEFAULT PRIVILEGES FOR ROLE {admin} IN SCHEMA {schema} GRANT DELETE ON TABLES TO {rw}",
        ),
        (
            "ALTER DEFAULT PRIVILEGES FOR ROLE {admin} IN SCHEMA {schema} GRANT UPDATE ON SEQUENCES TO {ro}",
            "ALTER DEFAULT PRIVILEGES FOR ROLE {admin} IN SCHEMA {schema} REVOKE UPDATE ON SEQUENCES FROM {ro}",
        ),
        ("GRANT TRUNCATE ON s.t TO {rw}", None),
        ("GRANT INSERT (id) ON s.t TO {rw}", None),
        ("CREATE SCHEMA other AUTHORIZATION {rw}", None),
    ],
)
def test_only_drifted_privileges_are_corrected(
    postgres: Server, mended_once: DatabaseAccess, drift: str, mended: str | None
) -> None:
    access = mended_once
    made = {"database": access.database, "admin": access.admin, "rw": access.rw, "schema": access.schemas[0]}
    names = dict(zip((*made, "ro"), quoted((*made.values(), access.ro or "")), strict=True))
    postgres.execute(drift.format(**names).replace(" s.t", f" {names['schema']}.t"), database=access.database)
    assert mend(postgres, access) == ([mended.format(**names)] if mended else [])


def test_no_statement_mentions_absent_read_only_role(postgres: Server) -> None:
    access = replace(declare(postgres), ro=None)
    assert not [each for each in mend(postgres, access) if '"ro' in each]


def test_missing_schema_is_awaited(postgres: Server) -> None:
    access = declare(postgres)
    later = replace(access, schemas=(*access.schemas, "later"))
    mend(postgres, later)
    assert later.missing_schemas(look(postgres, later)) == ("later",)
    postgres.execute(f"CREATE SCHEMA later AUTHORIZATION {access.admin}", database=access.database)
    assert later.missing_schemas(look(postgres, later)) == ()
    assert mend(postgres, later)


def test_database_without_public_schema_converges(postgres: Server) -> None:
    access = declare(postgres)
    postgres.execute("DROP SCHEMA public", database=access.database)
    mend(postgres, access)


def test_pre_15_public_schema_is_restricted_to_owner(postgres: Server) -> None:
    access = declare(postgres)
    old = ("ALTER SCHEMA public OWNER TO postgres", "GRANT CREATE ON SCHEMA public TO PUBLIC")
    postgres.execute(*old, database=access.database)
    mend(postgres, access)
    assert may(postgres, access, access.admin, "CREATE TABLE t (id int)")
    assert not may(postgres, access, access.rw, "CREATE TABLE u (id int)")


def test_cloudnativepg_metrics_role_can_still_connect(postgres: Server) -> None:
    access = declare(postgres)
    postgres.execute(f"CREATE ROLE {METRICS_ROLE} LOGIN")
    try:
        sent = mend(postgres, access)
        assert f'GRANT CONNECT ON DATABASE "{access.database}" TO "{METRICS_ROLE}"' in sent
        assert may(postgres, access, METRICS_ROLE, "SELECT 1")
    finally:
        postgres.execute(f"REVOKE CONNECT ON DATABASE {access.database} FROM {METRICS_ROLE}")
        postgres.execute(f"DROP ROLE {METRICS_ROLE}")


def test_privilege_from_other_grantor_is_not_revoked(postgres: Server) -> None:
    access = declare(postgres)
    mend(postgres, access)
    granting = ("CREATE TABLE t (id int)", f"GRANT INSERT ON t TO {access.rw} WITH GRANT OPTION")
    postgres.execute(*granting, database=access.database, role=access.admin)
    postgres.execute(f"GRANT INSERT ON t TO {access.ro}", database=access.database, role=access.rw)
    assert mend(postgres, access) == []


@pytest.mark.parametrize("pattern", NAMES.values(), ids=NAMES)
def test_role_can_be_dropped_while_database_remains(postgres: Server, pattern: str) -> None:
    access = declare(postgres, pattern)
    mend(postgres, access)
    (role,) = quoted([access.rw])
    postgres.execute(f"CREATE SCHEMA kept AUTHORIZATION {role}", database=access.database)
    postgres.execute("CREATE TABLE kept.t (id int)", database=access.database, role=access.rw)
    with pytest.raises(Refused, match="2BP01"):
        postgres.execute(f"DROP ROLE {role}")
    postgres.execute(*role_cleanup_statements(access.rw, access.admin), database=access.database)
    postgres.execute(drop_role_statement(access.rw))
    assert may(postgres, access, access.admin, "TABLE kept.t")


@pytest.mark.parametrize("pattern", [*NAMES.values(), "back\\{}"], ids=[*NAMES, "backslash"])
def test_template_database_with_open_sessions_is_dropped(postgres: Server, pattern: str) -> None:
    access = declare(postgres, pattern)
    postgres.execute(f"ALTER DATABASE {quoted([access.database])[0]} IS_TEMPLATE true")
    with psycopg.connect(host=str(postgres.folder), dbname=access.database, user=access.rw):
        for statement in drop_database_statements(access.database, template=True):
            _alone(postgres, statement.text)
    assert [access.database] not in postgres.query("SELECT datname FROM pg_database")


def test_restored_roles_lose_login_and_password() -> None:
    with server() as restored:
        stale = {f"{name} role": pattern.format("stale") for name, pattern in NAMES.items()}
        restored.execute(*(f"CREATE ROLE {each} LOGIN PASSWORD 'known'" for each in quoted(stale.values())))
        restored.execute("CREATE ROLE resting NOLOGIN PASSWORD 'known'", "CREATE ROLE team NOLOGIN")
        restored.execute("CREATE ROLE streaming_replica LOGIN REPLICATION PASSWORD 'known'")
        restored.execute("CREATE ROLE cnpg_pooler_pgbouncer LOGIN", "ALTER ROLE postgres PASSWORD 'ours'")
        swept = sweep_statements([LoginRole(*each) for each in restored.query(LOGINS)])
        restored.execute(*swept)
        assert restored.query(LOGINS) == [
            ["cnpg_pooler_pgbouncer", False],
            ["postgres", True],
            ["streaming_replica", False],
        ]
        assert sweep_statements([LoginRole(*each) for each in restored.query(LOGINS)]) == ()
        restored.execute("SELECT 1", role="streaming_replica")


def test_retired_role_cannot_escalate_through_temporary_function(postgres: Server) -> None:
    access = declare(postgres)
    mend(postgres, access)
    postgres.execute("CREATE TABLE t (id int)", database=access.database, role=access.admin)
    with psycopg.connect(host=str(postgres.folder), dbname=access.database, user=access.ro, autocommit=True) as reader:
        reader.execute("CREATE FUNCTION pg_temp.f() RETURNS void SECURITY DEFINER LANGUAGE sql AS 'DROP TABLE t'")
        postgres.execute(revoke_connect_statement(reader.info.user, access.database))
        postgres.execute(*role_cleanup_statements(reader.info.user, access.admin), database=access.database)
        with pytest.raises(psycopg.OperationalError):
            reader.execute("SELECT pg_temp.f()")
    assert may(postgres, access, access.admin, "TABLE t")
