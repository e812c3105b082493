"""Role attributes, additional roles and session parameters on a real server of the oldest and the newest version."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

import psycopg
import pytest

from freehold.postgres.api.database import ROLE_CLASS
from freehold.postgres.api.roles import MAX_PARAMETER_LENGTH, RoleAttributes
from freehold.postgres.sql import parameters
from freehold.postgres.sql.catalog import OBJECTS_QUERY, CatalogObject
from freehold.postgres.sql.privileges import DatabaseAccess
from freehold.postgres.sql.statements import terminate_sessions_statement
from tests.harness.processes.postgres import PostgresServer, PsqlError, quoted
from tests.integration.postgres.test_access import NAMES, create_database, is_permitted, reconcile


@pytest.fixture(scope="module")
def access(each_postgres: PostgresServer) -> DatabaseAccess:
    """A restricted database whose names need quoting. Each test uses its own parameters."""
    created = create_database(each_postgres, NAMES["quotes"] + "\\")
    reconcile(each_postgres, created)
    return created


def plan(
    server: PostgresServer, access: DatabaseAccess, desired: Mapping[str, str], *removed: str
) -> list[parameters.ParameterChange]:
    """Return the changes that give the owner and the read-write role these parameters."""
    roles = (access.admin, access.rw)
    managed = {role: [*desired, *removed] for role in roles}
    rows = server.query(parameters.build_parameters_query(access.database, managed))
    return parameters.plan_parameter_changes(access.database, dict.fromkeys(roles, desired), managed, rows)


def apply(server: PostgresServer, access: DatabaseAccess, desired: Mapping[str, str], *removed: str) -> None:
    """Send each change as the controller does, and assert that no difference remains."""
    with connect(server, "postgres", "postgres") as connection:
        for change in plan(server, access, desired, *removed):
            connection.execute(";".join(each.text for each in change.statements).encode())
    assert plan(server, access, desired, *removed) == []


def connect(server: PostgresServer, database: str, role: str, **options: str) -> psycopg.Connection:
    conninfo = psycopg.conninfo.make_conninfo("", host=str(server.folder), dbname=database, user=role, **options)
    return psycopg.connect(conninfo, autocommit=True, prepare_threshold=None)


def setting(server: PostgresServer, access: DatabaseAccess, role: str, name: str) -> str:
    return str(server.query(f"SELECT current_setting('{name}')", access.database, role)[0][0])


@pytest.mark.parametrize(
    ("name", "value", "shown"),
    [
        ("statement_timeout", "60000", "1min"),
        ("timezone", "UTC0", "UTC0"),
        ("datestyle", "ISO, DMY", "ISO, DMY"),
        ("application_name", "a=\\'; RESET ROLE; --", "a=\\'; RESET ROLE; --"),
        ("search_path", '"$user",Reports, "A ""b"", c", user', '"$user", reports, "A ""b"", c", "user"'),
        ("search_path", "", '""'),
        ("search_path", "1," * (MAX_PARAMETER_LENGTH // 2), ", ".join(['"1"'] * (MAX_PARAMETER_LENGTH // 2))),
    ],
    ids=["unit", "mixed-case name", "plain list", "quotes", "list of names", "empty list", "longest list"],
)
def test_parameter_applies_only_to_its_roles_until_it_is_removed(
    each_postgres: PostgresServer, access: DatabaseAccess, name: str, value: str, shown: str
) -> None:
    apply(each_postgres, access, {name: value})
    # psql sends its own application_name.
    with connect(each_postgres, access.database, access.rw) as connection:
        assert connection.execute("SELECT current_setting(%s)", [name]).fetchone() == (shown,)
    assert setting(each_postgres, access, "postgres", name) != shown
    apply(each_postgres, access, {}, name)
    assert setting(each_postgres, access, access.rw, name) == setting(each_postgres, access, "postgres", name)


@pytest.mark.parametrize(
    ("name", "value", "problem"),
    [
        ("session_preload_libraries", "auto_explain", "cannot set it for itself"),
        ("session_replication_role", "replica", "cannot set it for itself"),
        ("lo_compat_privileges", "on", "cannot set it for itself"),
        ("log_statement", "none", "cannot set it for itself"),
        ("pgaudit.log", "none", "cannot set it for itself"),
        ("max_connections", "5", "cannot set it for itself"),
        ("work_memory", "1MB", "no such parameter"),
        ("work_mem", "much", "rejected the value"),
    ],
)
def test_parameter_that_the_role_could_not_set_itself_is_rejected(
    each_postgres: PostgresServer, access: DatabaseAccess, name: str, value: str, problem: str
) -> None:
    with pytest.raises(psycopg.Error) as error:
        apply(each_postgres, access, {name: value})
    assert problem in str(parameters.parameter_rejection(error.value.sqlstate))
    assert plan(each_postgres, access, {}, name) == []


def test_value_of_a_superuser_cannot_be_reset(each_postgres: PostgresServer, access: DatabaseAccess) -> None:
    role, database = quoted((access.rw, access.database))
    each_postgres.execute(f"ALTER ROLE {role} IN DATABASE {database} SET temp_file_limit = '1GB'")
    (change,) = plan(each_postgres, access, {}, "temp_file_limit")
    with pytest.raises(PsqlError, match="42501"):
        each_postgres.execute(*change.statements)


def test_changed_value_is_restored_and_other_parameters_are_kept(
    each_postgres: PostgresServer, access: DatabaseAccess
) -> None:
    role, database = quoted((access.rw, access.database))
    changes = (f"ALTER ROLE {role} IN DATABASE {database} SET {each}" for each in ("lock_timeout = 1", "jit = off"))
    apply(each_postgres, access, {"lock_timeout": "5s"})
    each_postgres.execute(*changes, database=access.database, role=access.rw)
    assert [each.roles for each in plan(each_postgres, access, {"lock_timeout": "5s"})] == [(access.rw,)]
    apply(each_postgres, access, {"lock_timeout": "5s"})
    assert [setting(each_postgres, access, access.rw, each) for each in ("lock_timeout", "jit")] == ["5s", "off"]


def test_query_truncates_long_values(each_postgres: PostgresServer, access: DatabaseAccess) -> None:
    role, database = quoted((access.admin, access.database))
    each_postgres.execute(f"ALTER ROLE {role} IN DATABASE {database} SET default_tablespace = '{'x' * 100_000}'")
    query = parameters.build_parameters_query(access.database, {access.admin: ["default_tablespace"]})
    ((_, _, value),) = each_postgres.query(query)
    assert len(value) == 4 * MAX_PARAMETER_LENGTH
    apply(each_postgres, access, {}, "default_tablespace")


def test_additional_role_reaches_only_its_database_and_the_data_of_its_memberships(
    each_postgres: PostgresServer, access: DatabaseAccess
) -> None:
    each_postgres.execute("CREATE ROLE reporter LOGIN")
    own = replace(create_database(each_postgres), additional=("reporter",))
    reconcile(each_postgres, own)
    each_postgres.execute("CREATE TABLE t ()", database=own.database, role=own.admin)
    assert is_permitted(each_postgres, own, "reporter", "SELECT 1")
    assert not is_permitted(each_postgres, own, "reporter", "TABLE t")
    each_postgres.execute(f"GRANT {own.ro} TO reporter")
    assert is_permitted(each_postgres, own, "reporter", "TABLE t")
    assert not is_permitted(each_postgres, own, "reporter", "DELETE FROM t")
    assert not is_permitted(each_postgres, access, "reporter", "SELECT 1")


def test_catalog_reports_attributes_and_memberships(each_postgres: PostgresServer, access: DatabaseAccess) -> None:
    parents = ", ".join(quoted((access.rw, "pg_monitor")))
    each_postgres.execute(f"CREATE ROLE able CREATEDB REPLICATION CONNECTION LIMIT 3 IN ROLE {parents}")
    rows = each_postgres.query(OBJECTS_QUERY)
    roles = {name: CatalogObject(*rest) for class_, name, *rest in rows if class_ == ROLE_CLASS}
    expected = RoleAttributes(3, createdb=True, replication=True, in_roles=frozenset({access.rw, "pg_monitor"}))
    assert (roles["able"].attributes, roles[access.rw].attributes) == (expected, RoleAttributes())


def test_sessions_keep_revoked_privileges_until_they_are_terminated(
    each_postgres: PostgresServer, access: DatabaseAccess
) -> None:
    member, admin = quoted(("former'\\", access.admin))
    each_postgres.execute(f"CREATE ROLE {member} LOGIN REPLICATION IN ROLE {admin}")
    with (
        connect(each_postgres, access.database, "former'\\") as session,
        connect(each_postgres, access.database, "former'\\", replication="database") as stream,
        connect(each_postgres, access.database, access.admin) as other,
    ):
        session.execute(f"SET ROLE {admin}".encode())
        each_postgres.execute(f"REVOKE {admin} FROM {member}", f"ALTER ROLE {member} NOREPLICATION")
        assert session.execute("SELECT current_user").fetchone() == (access.admin,)
        stream.execute("IDENTIFY_SYSTEM")
        each_postgres.execute(terminate_sessions_statement(["former'\\"]))
        for each in (session, stream):
            with pytest.raises(psycopg.OperationalError):
                each.execute("SELECT 1")
        other.execute("SELECT 1")
