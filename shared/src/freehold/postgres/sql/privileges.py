"""Compare the declared privileges of a database with the catalog and build the statements that correct them.

The owner is unrestricted. The read-write role can read and write data, and keeps additional grants. The read-only role
is limited to reading. PUBLIC cannot connect, neither to these databases nor to the ones that every server has.

Both roles get their privileges from the owner's default privileges for the whole database. Objects that already exist
are granted once, in the transaction that first sets a role's defaults. A privilege that a migration revokes therefore
stays revoked. The defaults themselves record that this grant was made, so the record survives a restore. A role that
is added or renamed later gets a copy of another role's privileges, so that hidden objects stay hidden.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from freehold.base import sql
from freehold.base.sql import Sql, identifier, keywords
from freehold.postgres.api.database import DatabaseDefinition
from freehold.postgres.sql.catalog import (
    CNPG_ROLES,
    FUTURE_OBJECT_TYPES,
    METRICS_ROLE,
    PUBLIC,
    UNAUTHORIZED_SESSIONS,
    Catalog,
    CatalogObjects,
    PrivilegeScope,
    PrivilegeTarget,
)
from freehold.postgres.sql.object_grants import (
    copy_grants_statement,
    copy_policies_statement,
    grant_existing_statement,
    grant_new_schemas_statement,
    move_large_objects_statement,
    revoke_writes_statement,
)

_DATABASE_OWNER = "pg_database_owner"
"""Implicit role of the database owner. It owns the schema public (see "Predefined Roles")."""

_CONNECT = frozenset({"CONNECT"})
_USAGE = frozenset({"USAGE"})
_SELECT = frozenset({"SELECT"})
_NO_PRIVILEGES: frozenset[str] = frozenset()

_DATABASE = PrivilegeTarget(PrivilegeScope.DATABASE)
_PUBLIC_SCHEMA = PrivilegeTarget(PrivilegeScope.SCHEMA, "public")

_DefaultPrivileges = Mapping[PrivilegeScope, frozenset[str]]

_READ_ONLY_DEFAULTS: _DefaultPrivileges = {
    PrivilegeScope.FUTURE_SCHEMAS: _USAGE,
    PrivilegeScope.FUTURE_TABLES: _SELECT,
    PrivilegeScope.FUTURE_SEQUENCES: _SELECT,
    PrivilegeScope.FUTURE_LARGE_OBJECTS: _SELECT,
}
_READ_WRITE_DEFAULTS: _DefaultPrivileges = {
    PrivilegeScope.FUTURE_SCHEMAS: _USAGE,
    PrivilegeScope.FUTURE_TABLES: _SELECT | {"INSERT", "UPDATE", "DELETE"},
    # A client that loads rows with their IDs, such as Django's loaddata, then calls setval, which needs UPDATE.
    PrivilegeScope.FUTURE_SEQUENCES: _SELECT | _USAGE | {"UPDATE"},
    PrivilegeScope.FUTURE_LARGE_OBJECTS: _SELECT | {"UPDATE"},
}


@dataclass(frozen=True, slots=True)
class DatabaseAccess:
    """The declared roles of a database, and its declared schemas.

    Attributes:
        additional: The additional roles. They get only CONNECT.
        admin_members: The additional roles that are members of the owner role. One that does not act as the owner can
            run migrations too, and PostgreSQL applies only the default privileges of the role that creates an object.
        former_roles: The roles whose objects are about to be reassigned to the owner role, such as its predecessor.
        replaced_roles: Those of the `former_roles` that were the owner, read-write or read-only role.
        adopted: True unless Freehold created the database. Its undeclared schemas may be private, so a new role does
            not get those that already exist.
        locked_out: The roles whose CONNECT was revoked with SQL.
        dropped: The roles that were dropped with SQL.
    """

    database: str
    admin: str
    rw: str
    ro: str | None = None
    schemas: tuple[str, ...] = ()
    additional: tuple[str, ...] = ()
    admin_members: tuple[str, ...] = ()
    former_roles: tuple[str, ...] = ()
    replaced_roles: tuple[str, ...] = ()
    adopted: bool = False
    locked_out: frozenset[str] = frozenset()
    dropped: frozenset[str] = frozenset()

    @classmethod
    def from_entry(
        cls, entry: DatabaseDefinition, *, former_roles: Collection[str], replaced_roles: Collection[str], adopted: bool
    ) -> DatabaseAccess:
        """Build the access declaration from a spec entry."""
        additional = entry.additional_roles.values()
        return cls(
            entry.name,
            entry.admin_role,
            entry.rw_role,
            entry.ro_role,
            schemas=tuple(entry.schemas or ()),
            additional=tuple(role.name for role in additional),
            admin_members=tuple(role.name for role in additional if entry.admin_role in role.attributes.in_roles),
            former_roles=tuple(sorted(former_roles)),
            replaced_roles=tuple(sorted(replaced_roles)),
            adopted=adopted,
        )

    def drifted_schemas(self, catalog: Catalog) -> tuple[str, ...]:
        """Return the declared schemas that are missing or have another owner. CloudNativePG corrects both."""
        return tuple(schema for schema in self.schemas if catalog.schema_owner(schema) != self.admin)

    def ungranted_schemas(self, catalog: Catalog) -> list[str]:
        """Return the declared schemas of an adopted database that the read-write role cannot use.

        A schema that is declared after the adoption has missed the one grant of existing objects.
        """
        return [
            schema
            for schema in self.schemas
            if self.adopted
            and catalog.schema_owner(schema)
            and "USAGE" not in catalog.privileges(PrivilegeTarget(PrivilegeScope.SCHEMA, schema), self.rw)
        ]

    def corrective_statements(self, catalog: Catalog) -> tuple[Sql, ...]:
        """Return the statements that correct the privileges, for one transaction. Empty if there is no drift."""
        statements = [
            statement for rule in self._rules(catalog) for statement in rule.statements(self.database, catalog)
        ]
        statements += [self._first_grant(role, catalog) for role in self._new_roles(catalog)]
        if self.ro and catalog.exceeds_reading(self.ro):
            statements.append(revoke_writes_statement(self.ro))
        return tuple(statements)

    def successors(self, catalog: Catalog) -> list[str]:
        """Return the roles that still need a copy of the privileges of a role that they replace."""
        return [role for role in self._new_roles(catalog) if self._predecessor(role, catalog)]

    def was_read_write(self, role: str, catalog: Catalog) -> bool:
        """Return True if the read-write role replaces a role."""
        privileges = catalog.default_privileges(role, PrivilegeScope.FUTURE_TABLES)
        return role in self.replaced_roles and "INSERT" in privileges

    def handover_statements(self, catalog: Catalog, successors: Collection[str]) -> Iterator[Sql]:
        """Yield the statements that must precede the DROP OWNED of a former role, in its transaction.

        It removes the privileges that the `successors` are to get. It also removes the default privileges of a former
        owner, after which the other roles would count as new.
        """
        for role in self._defaults:
            if role in successors or catalog.has_default_privileges(role):
                for rule in self._default_rules(role, (self.admin,), catalog):
                    yield from rule.statements(self.database, catalog)
            if role in successors:
                yield self._first_grant(role, catalog)

    def succession_statements(self, catalog: Catalog, template: DatabaseDefinition) -> Iterator[Sql]:
        """Yield the statements that give the roles of a new copy the privileges of the template's, as after a rename.

        A column that the template hides from its read-only role then stays hidden in the copy.
        """
        for role, predecessor in ((self.rw, template.rw_role), (self.ro, template.ro_role)):
            if role in self._defaults and predecessor and not catalog.has_default_privileges(role):
                for rule in self._default_rules(role, (self.admin,), catalog):
                    yield from rule.statements(self.database, catalog)
                yield copy_grants_statement(role, self._defaults[role], predecessor, other_grants=True)
                yield grant_new_schemas_statement(role, self.schemas)
        yield copy_policies_statement(self.admin, template.admin_role)

    def unsafe_access(self, catalog: Catalog) -> Iterator[str]:
        """Describe the writes of the read-only role that `corrective_statements` cannot revoke."""
        if self.ro:
            for grantee in (self.ro, PUBLIC):
                if table := catalog.writable_table(grantee):
                    yield f"{self.ro} can change {table} through a table or column privilege of {grantee or 'PUBLIC'}"

    @property
    def _defaults(self) -> dict[str, _DefaultPrivileges]:
        declared = {self.rw: _READ_WRITE_DEFAULTS} | ({self.ro: _READ_ONLY_DEFAULTS} if self.ro else {})
        return {role: defaults for role, defaults in declared.items() if role not in self.dropped}

    def _rules(self, catalog: Catalog) -> Iterator[_PrivilegeRule]:
        yield from _public_rules(self.schemas)
        yield from self._connect_rules(catalog)
        if catalog.has_role(METRICS_ROLE):
            yield _PrivilegeRule(_DATABASE, METRICS_ROLE, _CONNECT)
        # Before PostgreSQL 15, public belongs to the superuser. Upgraded databases keep that setup.
        if catalog.schema_owner("public") not in (self.admin, _DATABASE_OWNER):
            yield _PrivilegeRule(_PUBLIC_SCHEMA, self.admin, _USAGE | {"CREATE"})
        for role in self._defaults:
            if self.rw not in self.dropped or catalog.has_default_privileges(role):
                yield from self._default_rules(role, (self.admin, *self.admin_members), catalog)
        for creator in self.additional:
            if creator not in self.admin_members:
                yield from self._former_member_rules(creator, catalog)

    def _connect_rules(self, catalog: Catalog) -> Iterator[_PrivilegeRule]:
        """Yield the rule for each role's privileges on the database. A restore can bring a revoked CONNECT back."""
        for role in filter(None, (self.admin, self.rw, *self.additional, self.ro)):
            allowed = _CONNECT | {"TEMPORARY"} if role == self.ro else catalog.privileges(_DATABASE, role) | _CONNECT
            if role in self.locked_out:
                yield _PrivilegeRule(_DATABASE, role, _NO_PRIVILEGES, allowed - _CONNECT)
            elif role not in self.dropped:
                yield _PrivilegeRule(_DATABASE, role, _CONNECT, allowed)

    def _former_member_rules(self, creator: str, catalog: Catalog) -> Iterator[_PrivilegeRule]:
        """Yield the rules that remove the default privileges that a role got as a member of the owner role.

        Its later tables are private. A role that shares its tables on purpose has fewer default privileges than ours.
        """
        for role, defaults in self._defaults.items():
            targets = {scope: PrivilegeTarget(scope, creator=creator) for scope in defaults}
            required = defaults.keys() - {PrivilegeScope.FUTURE_LARGE_OBJECTS}
            if all(catalog.privileges(targets[scope], role) == defaults[scope] for scope in required):
                for target in targets.values():
                    yield _PrivilegeRule(target, role, _NO_PRIVILEGES, allowed=_NO_PRIVILEGES)

    def _default_rules(self, role: str, creators: Collection[str], catalog: Catalog) -> Iterator[_PrivilegeRule]:
        defaults = dict(self._defaults[role])
        if not self._covers_large_objects(catalog):
            del defaults[PrivilegeScope.FUTURE_LARGE_OBJECTS]
        for creator in (creator for creator in creators if creator not in self.dropped):
            for scope, privileges in defaults.items():
                yield _PrivilegeRule(PrivilegeTarget(scope, creator=creator), role, privileges)

    def _covers_large_objects(self, catalog: Catalog) -> bool:
        """Return True if the default privileges include large objects.

        An upgrade grants nothing. A database that was set up without them gets them once its owner has set one.
        """
        source = self._predecessor(self.rw, catalog) or self.rw
        is_set = catalog.default_privileges(source, PrivilegeScope.FUTURE_LARGE_OBJECTS)
        return catalog.supports_large_object_defaults and (bool(is_set) or not catalog.has_default_privileges(source))

    def _new_roles(self, catalog: Catalog) -> list[str]:
        """Return the roles that lack their first grant. Without the read-write role, hidden objects are not known."""
        if self.rw in self.dropped:
            return []
        return [role for role in self._defaults if not catalog.has_default_privileges(role)]

    def _predecessor(self, role: str, catalog: Catalog) -> str | None:
        """Return the role that a new read-write or read-only role replaces, or None.

        The default privileges show what a role was. The former read-write role may be the read-only role now.
        """
        if catalog.has_default_privileges(role):
            return None
        for candidate in filter(None, (*self.replaced_roles, self.ro)):
            privileges = catalog.default_privileges(candidate, PrivilegeScope.FUTURE_TABLES)
            if privileges and ("INSERT" in privileges) == (role == self.rw):
                return candidate
        return None

    def _first_grant(self, role: str, catalog: Catalog) -> Sql:
        """Return the statement that gives a new role the existing objects. That of the read-write role runs first."""
        defaults = self._defaults[role]
        if predecessor := self._predecessor(role, catalog):
            return copy_grants_statement(role, defaults, predecessor, other_grants=True)
        if catalog.has_default_privileges(self.rw) or self._predecessor(self.rw, catalog):
            return copy_grants_statement(role, defaults, self.rw, other_grants=False)
        owners = () if self.adopted else (self.admin, *self.admin_members, *self.former_roles)
        return grant_existing_statement(role, defaults, ("public", *self.schemas), owners)


def access_of_others(
    catalog: Catalog, objects: CatalogObjects, roles: Collection[str], others: Collection[str]
) -> Iterator[str]:
    """Describe the CONNECT of PUBLIC and of `others` on a database, and their memberships in its `roles`."""
    for grantee in catalog.connect_grantees().intersection({PUBLIC, *others}):
        yield f"{grantee or 'PUBLIC'} has CONNECT on the database"
    for (_, name), observed in objects.items():
        if name in others:
            yield from (f"{name} is a member of {role}" for role in observed.in_roles if role in roles)


MAINTENANCE_DATABASE = "postgres"
"""Database used for statements on roles and other databases, by Freehold and by CloudNativePG."""


@dataclass(frozen=True, slots=True)
class SystemDatabaseAccess:
    """The access to a database that initdb creates. CloudNativePG's roles need it, in the maintenance database.

    Superusers run statements in these databases, so no tenant may create objects there. By default PUBLIC can connect,
    and before PostgreSQL 15 it can create objects in public (see "Schemas and Privileges").

    Attributes:
        clients: Roles that get CONNECT on the maintenance database if PUBLIC loses it now.
    """

    database: str
    clients: tuple[str, ...] = ()
    schemas: tuple[str, ...] = ()

    def corrective_statements(self, catalog: Catalog) -> tuple[Sql, ...]:
        """Return the statements that correct the privileges, for one transaction. Grants to other roles are kept."""
        rules = list(_public_rules(self.schemas))
        if self.database == MAINTENANCE_DATABASE:
            roles = set(filter(catalog.has_role, CNPG_ROLES))
            if public_can_connect(catalog):
                roles.update(self.clients)
            rules += [_PrivilegeRule(_DATABASE, role, _CONNECT) for role in sorted(roles)]
        else:
            # Before PostgreSQL 15, the owner of a copy of template1 can create tables only through PUBLIC.
            rules.append(_PrivilegeRule(_PUBLIC_SCHEMA, _DATABASE_OWNER, frozenset({"CREATE"})))
        return tuple(statement for rule in rules for statement in rule.statements(self.database, catalog))


SYSTEM_DATABASES = (MAINTENANCE_DATABASE, "template1")
"""The databases of a new server that accept connections."""


def public_can_connect(catalog: Catalog) -> bool:
    """Return True if PUBLIC has CONNECT, by default or from the owner. The corrective statements revoke it."""
    return catalog.privileges(_DATABASE, PUBLIC) >= _CONNECT


def _public_rules(schemas: tuple[str, ...]) -> Iterator[_PrivilegeRule]:
    yield _PrivilegeRule(_DATABASE, PUBLIC, _NO_PRIVILEGES, frozenset({"TEMPORARY"}))
    for schema in ("public", *schemas):
        yield _PrivilegeRule(PrivilegeTarget(PrivilegeScope.SCHEMA, schema), PUBLIC, _NO_PRIVILEGES, allowed=_USAGE)


@dataclass(frozen=True, slots=True)
class _PrivilegeRule:
    """The privileges that a role must and may have on a target. An `allowed` of None means no limit."""

    target: PrivilegeTarget
    role: str
    required: frozenset[str]
    allowed: frozenset[str] | None = None

    def statements(self, database: str, catalog: Catalog) -> Iterator[Sql]:
        if self.target.schema and catalog.schema_owner(self.target.schema) is None:
            return
        held = catalog.privileges(self.target, self.role)
        if missing := self.required - held:
            yield self._statement("GRANT", missing, "TO", database)
        if self.allowed is not None and (excess := held - self.allowed):
            yield self._statement("REVOKE", excess, "FROM", database)

    def _statement(self, verb: str, privileges: frozenset[str], preposition: str, database: str) -> Sql:
        scope = self.target.scope
        prefix = keywords("")
        if scope is PrivilegeScope.DATABASE:
            target = sql.sql("DATABASE {name}", name=identifier(database))
        elif scope is PrivilegeScope.SCHEMA:
            target = sql.sql("SCHEMA {schema}", schema=identifier(self.target.schema))
        else:
            prefix = sql.sql("ALTER DEFAULT PRIVILEGES FOR ROLE {creator} ", creator=identifier(self.target.creator))
            target = keywords(FUTURE_OBJECT_TYPES[scope])
        return sql.sql(
            "{prefix}{verb} {privileges} ON {target} {preposition} {role}",
            prefix=prefix,
            verb=keywords(verb),
            privileges=keywords(", ".join(sorted(privileges))),
            target=target,
            preposition=keywords(preposition),
            role=keywords("PUBLIC") if self.role == PUBLIC else identifier(self.role),
        )


TERMINATE_UNAUTHORIZED_SESSIONS: Sql = sql.sql(
    "SELECT pg_catalog.pg_terminate_backend(pid, 1000) FROM {sessions}", sessions=UNAUTHORIZED_SESSIONS
)
"""Terminates the sessions of roles that lack CONNECT."""


def grant_connect_statement(role: str, database: str) -> Sql:
    """Return the statement that allows a role to open sessions in a database."""
    return sql.sql("GRANT CONNECT ON DATABASE {name} TO {role}", name=identifier(database), role=identifier(role))


def revoke_connect_statement(role: str, database: str) -> Sql:
    """Return the statement that blocks new sessions of a role. Commit it before `role_cleanup_statements`."""
    return sql.sql(
        "REVOKE CONNECT ON DATABASE {name} FROM {role} CASCADE", name=identifier(database), role=identifier(role)
    )


def reassign_statement(role: str, admin: str) -> Sql:
    """Return the statement that gives `admin` a role's objects in the current database, and the role's databases."""
    return sql.sql("REASSIGN OWNED BY {role} TO {admin}", role=identifier(role), admin=identifier(admin))


def role_cleanup_statements(role: str, admin: str, successor: str | None = None) -> tuple[Sql, ...]:
    """Return the statements that must run in each database that a role uses before the role can be dropped.

    The role's objects are reassigned to `admin`, the database owner, so no data is lost. The large objects of a
    renamed read-write role go to its `successor`, because the application can delete only those that its role owns.
    """
    return (
        # Otherwise a session's temporary views and SECURITY DEFINER functions would be reassigned and run as the owner.
        TERMINATE_UNAUTHORIZED_SESSIONS,
        *([move_large_objects_statement(role, successor)] if successor else []),
        reassign_statement(role, admin),
        sql.sql("DROP OWNED BY {role}", role=identifier(role)),
    )
