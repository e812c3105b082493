"""Compare the declared privileges of a database with the catalog and build the statements that correct them.

The owner is unrestricted. The read-write role can read and write data, and keeps additional grants. The read-only role
is limited to reading. PUBLIC cannot connect.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from freehold import sql
from freehold.postgres.catalogue import METRICS_ROLE, PUBLIC, Catalogue, Place, Scope
from freehold.postgres.database import DatabaseDefinition
from freehold.sql import Sql, identifier, words

_DATABASE_OWNER = "pg_database_owner"
"""Implicit role of the database owner. It owns the schema public (see "Predefined Roles")."""

_READS, _WRITES = frozenset({"SELECT"}), frozenset({"SELECT", "INSERT", "UPDATE", "DELETE"})
_CONNECT, _USAGE = frozenset({"CONNECT"}), frozenset({"USAGE"})
_NOTHING: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True)
class Access:
    """The declared roles and schemas of a database.

    Attributes:
        admin: The owner role.
        rw: The read-write role.
        ro: The read-only role, or None.
        schemas: Schemas that the roles may use in addition to public.
    """

    database: str
    admin: str
    rw: str
    ro: str | None = None
    schemas: tuple[str, ...] = ()

    @classmethod
    def of(cls, entry: DatabaseDefinition) -> Access:
        """Build the access declaration from a spec entry."""
        return cls(entry.name, entry.admin_role, entry.rw_role, entry.ro_role, tuple(entry.schemas or ()))

    def awaited(self, found: Catalogue) -> tuple[str, ...]:
        """Return the declared schemas that do not exist. CloudNativePG creates them."""
        return tuple(each for each in self.schemas if found.owner(each) is None)

    def mending(self, found: Catalogue) -> tuple[Sql, ...]:
        """Return the statements that correct the privileges, to be run in one transaction. Empty if there is no drift."""
        return tuple(statement for rule in self._rules(found) for statement in rule.statements(self.database, found))

    def _rules(self, found: Catalogue) -> Iterator[_Rule]:
        database = Place(Scope.DATABASE)
        yield _Rule(database, PUBLIC, _NOTHING, most=frozenset({"TEMPORARY"}))
        yield _Rule(database, self.admin, _CONNECT)
        yield _Rule(database, self.rw, _CONNECT)
        if self.ro:
            yield _Rule(database, self.ro, _CONNECT, most=_CONNECT | {"TEMPORARY"})
        if found.has_role(METRICS_ROLE):
            yield _Rule(database, METRICS_ROLE, _CONNECT)
        for schema in ("public", *self.schemas):
            owner = found.owner(schema)
            if owner is not None:
                yield from self._in_schema(schema, owner)

    def _in_schema(self, schema: str, owner: str) -> Iterator[_Rule]:
        place = Place(Scope.SCHEMA, schema)
        yield _Rule(place, PUBLIC, _NOTHING, most=_USAGE)
        # Before PostgreSQL 15, all roles could create tables in public. Upgraded databases keep that setup.
        if owner not in (self.admin, _DATABASE_OWNER):
            yield _Rule(place, self.admin, _USAGE | {"CREATE"})
        yield _Rule(place, self.rw, _USAGE)
        yield from self._data(schema, self.rw, _WRITES, _USAGE | _READS, limited=False)
        if self.ro:
            yield _Rule(place, self.ro, _USAGE, most=_USAGE)
            yield from self._data(schema, self.ro, _READS, _READS, limited=True)

    def _data(
        self, schema: str, role: str, tables: frozenset[str], sequences: frozenset[str], *, limited: bool
    ) -> Iterator[_Rule]:
        for scope, privileges in (
            (Scope.TABLES, tables),
            (Scope.SEQUENCES, sequences),
            (Scope.FUTURE_TABLES, tables),
            (Scope.FUTURE_SEQUENCES, sequences),
        ):
            maker = self.admin if scope in _FUTURE else ""
            yield _Rule(Place(scope, schema, maker), role, privileges, privileges if limited else None)


_FUTURE = {Scope.FUTURE_TABLES: "TABLES", Scope.FUTURE_SEQUENCES: "SEQUENCES"}


@dataclass(frozen=True, slots=True)
class _Rule:
    """The privileges that a role must and may have on a target.

    Attributes:
        allowed: Upper bound on the privileges, or None for no limit.
    """

    place: Place
    role: str
    least: frozenset[str]
    most: frozenset[str] | None = None

    def statements(self, database: str, found: Catalogue) -> Iterator[Sql]:
        held = found.on_all(self.place, self.role)
        if held is None:
            # Without objects there is nothing to grant, except for default privileges.
            held = _NOTHING if self.place.scope in _FUTURE else self.least
        if missing := self.least - held:
            yield self._statement("GRANT", missing, "TO", database)
        if self.most is not None and (excess := found.granted(self.place, self.role) - self.most):
            yield self._statement("REVOKE", excess, "FROM", database)

    def _statement(self, verb: str, privileges: frozenset[str], preposition: str, database: str) -> Sql:
        scope, schema = self.place.scope, identifier(self.place.schema)
        prefix, target = words(""), sql.sql("ALL {scope} IN SCHEMA {schema}", scope=words(scope), schema=schema)
        if scope is Scope.DATABASE:
            target = sql.sql("DATABASE {name}", name=identifier(database))
        elif scope is Scope.SCHEMA:
            target = sql.sql("SCHEMA {schema}", schema=schema)
        elif scope in _FUTURE:
            maker = identifier(self.place.maker)
            prefix = sql.sql(
                "ALTER DEFAULT PRIVILEGES FOR ROLE {maker} IN SCHEMA {schema} ", maker=maker, schema=schema
            )
            target = words(_FUTURE[scope])
        return sql.sql(
            "{prefix}{verb} {privileges} ON {target} {preposition} {role}",
            prefix=prefix,
            verb=words(verb),
            privileges=words(", ".join(sorted(privileges))),
            target=target,
            preposition=words(preposition),
            role=words("PUBLIC") if self.role == PUBLIC else identifier(self.role),
        )


END_SESSIONS: Sql = words(
    "SELECT pg_catalog.pg_terminate_backend(pid, 1000) FROM pg_catalog.pg_stat_activity "
    "WHERE datname = pg_catalog.current_database() "
    "AND NOT pg_catalog.has_database_privilege(usesysid, datid, 'CONNECT')"
)
"""Terminates the sessions of roles that lack CONNECT. PostgreSQL checks it only when a session starts."""


def locking_out(role: str, database: str) -> Sql:
    """Return the statement that blocks new sessions of a role. Commit it before `role_cleanup_statements`."""
    return sql.sql(
        "REVOKE CONNECT ON DATABASE {name} FROM {role} CASCADE", name=identifier(database), role=identifier(role)
    )


def leaving(role: str, admin: str) -> tuple[Sql, ...]:
    """Return the statements that must run in each database that a role uses before the role can be dropped.

    The role's objects are reassigned to `admin`, the database owner, so no data is lost.
    """
    return (
        # Otherwise a session's temporary views and SECURITY DEFINER functions would be reassigned and run as the owner.
        END_SESSIONS,
        sql.sql("REASSIGN OWNED BY {role} TO {admin}", role=identifier(role), admin=identifier(admin)),
        sql.sql("DROP OWNED BY {role}", role=identifier(role)),
    )
