"""Grantees and grants, in the form in which thousands of them are compared, and their SHOW rows.

An application, a service and an instance of a class provide their own roles. Such a role counts as a privilege on that
object, such as `ROLE VIEWER`, so that it follows the object's name, owner and permissions. Only its SQL differs.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple, Self

from freehold.base import sql
from freehold.base.identifiers import InvalidName, qualified, qualified_as_needed, quote, split, unquote
from freehold.base.identity import Binding, Name, namespace_class_of
from freehold.base.sql import Sql
from freehold.snowflake.grants.rows import grantee_type_of, is_inherited, parse_shown_routine, show_grants_on
from freehold.snowflake.model.observation import Row, normalize_type
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.bindings import BindingPart
from freehold.snowflake.sql.securables import (
    INSTANCE,
    LISTED_TYPES,
    PROVIDER_BY_ROLE_TYPE,
    ROUTINE_TYPES,
    SECURABLES,
    Scope,
)
from freehold.snowflake.sql.unknown_types import is_valid_unknown_type

OWNERSHIP = "OWNERSHIP"
MEMBER = "MEMBER"
"""Takes the place of the privilege if the role itself is granted to a user or another role."""
ROLE_TYPES = ("ROLE", "DATABASE ROLE")
"""The types of role, by the number of parts in their names."""
GRANTEE_TYPES = (*ROLE_TYPES, "USER", "SHARE", "APPLICATION")
_PROVIDED_ROLE = "ROLE "
"""Start of the privilege that names an application role, a service role or an instance role."""

TYPE_BY_SHOWN = {name: each.keyword for each in SECURABLES.values() for name in (each.show_name, each.keyword) if name}


def role_part(parts: tuple[str, ...]) -> BindingPart:
    """Return `ROLE "R"` for one name part, and `DATABASE ROLE "DB"."R"` for two."""
    return bindings.object_part(ROLE_TYPES[len(parts) - 1], *parts)


CONTAINER_TYPES = ("ACCOUNT", "DATABASE", "SCHEMA")
"""The types of container, by the number of parts in their names."""


def container_part(parts: tuple[str, ...]) -> BindingPart:
    """Return `ACCOUNT` for no name part, `DATABASE "DB"` for one, and `SCHEMA "DB"."S"` for two."""
    return bindings.object_part(CONTAINER_TYPES[len(parts)], *parts) if parts else bindings.ACCOUNT


def show_future_grants_in(container: tuple[str, ...]) -> Sql:
    """Build the query for the future grants of all roles in a database or schema."""
    return sql.sql("SHOW FUTURE GRANTS IN {container}", container=sql.name_sql(Binding(container_part(container))))


def show_inherited_grants_in(container: tuple[str, ...]) -> Sql:
    """Build the query for the inherited grants of all roles on the account, a database or a schema."""
    return sql.sql("SHOW INHERITED GRANTS IN {container}", container=sql.name_sql(Binding(container_part(container))))


def depth_of(object_type: str) -> int:
    """Return the number of parts in the name of a securable."""
    return LISTED_TYPES[object_type].scope.value


class Grantee(NamedTuple):
    """A role, database role, user, share or application. `type` is SQL keywords, and `parts` the exact name."""

    type: str
    parts: tuple[str, ...]

    @classmethod
    def role(cls, parts: tuple[str, ...]) -> Self:
        """Return the account role with one name part, or the database role with two."""
        return cls(ROLE_TYPES[len(parts) - 1], parts)

    @property
    def part(self) -> BindingPart:
        """The part of the statement that follows TO."""
        return self.type, Name(self.parts)

    def __str__(self) -> str:
        return f"{self.type.lower()} {Name(self.parts)}"


class Grant(NamedTuple):
    """One privilege or membership of a grantee.

    Attributes:
        privilege: USAGE on a role means that the role is a member of it. See also `MEMBER`.
        type: Keyword of the securable type, or ACCOUNT.
        parts: Exact name parts of the object, or of the container if the grant is on future objects.
        future: True for a future grant, and for an inherited grant, whose privilege starts with INHERITED.
        arguments: Argument types of a function or procedure.
    """

    privilege: str
    type: str
    parts: tuple[str, ...]
    future: bool = False
    arguments: tuple[str, ...] | None = None

    @classmethod
    def of_provided_role(cls, object_type: str, parts: tuple[str, ...], role: str) -> Self:
        """Return the grant of a role of an application, service or instance."""
        return cls(_PROVIDED_ROLE + qualified_as_needed((role,)), object_type, parts)

    @property
    def provided_role(self) -> str:
        """The exact name of the application role, service role or instance role. Empty for any other grant."""
        if self.privilege.startswith(_PROVIDED_ROLE) and f"{self.type} ROLE" in PROVIDER_BY_ROLE_TYPE:
            return unquote(self.privilege.removeprefix(_PROVIDED_ROLE))
        return ""

    @property
    def path(self) -> tuple[str, ...]:
        """The name parts of the object, followed by any `provided_role`."""
        return (*self.parts, role) if (role := self.provided_role) else self.parts

    @property
    def provided_role_type(self) -> str:
        """APPLICATION ROLE, SERVICE ROLE or INSTANCE ROLE."""
        return f"{namespace_class_of(self.type)} ROLE"

    @property
    def provided_role_name(self) -> str:
        """The quoted full name of the `provided_role`."""
        separator = "." if self.type == "APPLICATION" else "!"
        return f"{qualified(self.parts)}{separator}{quote(self.provided_role)}"

    @property
    def provided_role_sql(self) -> Sql:
        """The `provided_role` as statements name it: `SERVICE ROLE "DB"."S"."API"!"CALLER"`."""
        return sql.keywords(f"{self.type} ROLE {self.provided_role_name}")

    @property
    def canonical(self) -> Grant:
        """The grant with the type that its object shares names with. SHOW GRANTS lists an Iceberg table as TABLE."""
        if self.future or (object_class := namespace_class_of(self.type)) == self.type:
            return self
        return Grant(self.privilege, object_class, self.parts, self.future, self.arguments)

    @property
    def is_membership(self) -> bool:
        """True if a role is granted, and not a privilege."""
        return self.privilege == MEMBER or (self.privilege == "USAGE" and self.type in ROLE_TYPES)

    @property
    def is_on_relation(self) -> bool:
        """True for a privilege on a single table or view of any type."""
        is_single = not self.future and bool(self.parts[2:]) and self.type in SECURABLES
        return is_single and namespace_class_of(self.type) == "TABLE"

    @property
    def is_inherited(self) -> bool:
        """True for one grant on a container that all its objects inherit."""
        return self.privilege.startswith(f"{bindings.INHERITED} ")

    @property
    def plain_privilege(self) -> str:
        """The privilege as in a spec, without the INHERITED of an inherited grant."""
        return self.privilege.removeprefix(f"{bindings.INHERITED} ")

    @property
    def object(self) -> tuple[str, tuple[str, ...]]:
        """The type and the name of the object. That of a future grant is its container."""
        return CONTAINER_TYPES[len(self.parts)] if self.future else self.type, self.parts

    @property
    def securable(self) -> BindingPart:
        """The part of the statement that follows ON."""
        if self.future:
            build = bindings.all_in if self.is_inherited else bindings.future_in
            return build(SECURABLES[self.type].plural, container_part(self.parts))
        if not self.parts:
            return bindings.ACCOUNT
        return bindings.object_part(self.type, *self.parts, arguments=self.arguments)

    def is_future_on_schema(self) -> bool:
        """Return True for a future grant on a schema. An inherited grant overrides nothing, and does not count."""
        return self.future and len(self.parts) > 1 and not self.is_inherited

    def on_database(self) -> Grant:
        """Return the same future grant on the database of its schema."""
        return self._replace(parts=self.parts[:1])

    def is_cloned_with(self, source: tuple[str, ...]) -> bool:
        """Return True if a clone of the named object has a copy of the grant. It has none of those on the object."""
        container = self.parts if self.future else self.parts[:-1]
        return container[: len(source)] == source

    def binding(self, role: BindingPart) -> Binding:
        """Return the grant as the other grant kinds name it. `role` comes from `role_part`."""
        if name := self.provided_role:
            granted = (self.provided_role_type, Name((name,)), f"OF {self.type}", Name(self.parts))
            return bindings.assignment(granted, role)
        if self.privilege == MEMBER:
            return bindings.assignment(role, self.securable)
        if self.is_membership:
            return bindings.assignment(self.securable, role)
        return bindings.grant(self.privilege, self.securable, role)

    def __str__(self) -> str:
        if self.provided_role:
            return f"MEMBER OF {self.provided_role_sql}"
        securable = " ".join(map(str, self.securable))
        if self.privilege == MEMBER:
            return f"GRANTED TO {securable}"
        return f"MEMBER OF {securable}" if self.is_membership else f"{self.privilege} ON {securable}"


def show_grants_for(target: Grant) -> Sql:
    """Build the SHOW GRANTS for the object or provided role of a grant. It fails if that is absent or invisible.

    It lists the grantees, except for an instance role, which has no SHOW GRANTS OF in the SQL reference.
    """
    if not target.provided_role:
        return show_grants_on(target.securable)
    if target.canonical.type == INSTANCE:
        return sql.sql("SHOW GRANTS TO {role}", role=target.provided_role_sql)
    return sql.sql("SHOW GRANTS OF {role}", role=target.provided_role_sql)


def parse_grant_row(row: Row) -> Grant | None:
    """Parse a row of SHOW GRANTS TO ROLE. Return None for an inherited grant, and if the row is not recognized."""
    if is_inherited(row) or not (privilege := row.get("privilege")):
        return None
    shown_type, shown = str(row.get("granted_on")), str(row.get("name") or "")
    securable = _parse_securable(shown_type, shown)
    if securable is None and privilege == "USAGE":
        return parse_provided_role(normalize_type(shown_type), shown)
    return Grant(str(privilege), securable[0], securable[1], False, securable[2]) if securable else None


def parse_unknown_type_row(row: Row) -> Grant | None:
    """Parse a row of SHOW GRANTS TO on one object of an unknown type. Return None for any other row.

    The type is a guess, because GRANT may have another name for it. A controller must not send it.
    """
    object_type, shown = normalize_type(row.get("granted_on")), str(row.get("name") or "")
    if is_inherited(row) or not row.get("privilege") or "(" in shown or not is_valid_unknown_type(object_type):
        return None
    try:
        parts = split(shown) if '"' in shown else tuple(shown.split("."))
    except InvalidName:
        return None
    is_full_name = all(parts) and len(parts) in (Scope.ACCOUNT.value, Scope.SCHEMA.value)
    return Grant(str(row["privilege"]), object_type, parts) if is_full_name else None


def parse_provided_role(role_type: str, shown: str) -> Grant | None:
    """Parse a name such as `APP.ROLE` or `DB.S.API!ROLE`. Return None for another type of role, or another form."""
    if (object_type := PROVIDER_BY_ROLE_TYPE.get(role_type)) is None:
        return None
    pieces = shown.split('"')
    if object_type != "APPLICATION":
        # Every second piece is outside of quotes.
        pieces[::2] = [each.replace("!", ".") for each in pieces[::2]]
    path = _parse_name('"'.join(pieces), _provider_depth(object_type) + 1)
    return Grant.of_provided_role(object_type, path[:-1], path[-1]) if path else None


def _provider_depth(object_type: str) -> int:
    return Scope.SCHEMA.value if object_type == INSTANCE else depth_of(object_type)


def roles_of_owner(grants: Iterable[Grant], rows: Iterable[Row]) -> set[Grant]:
    """Return the provided roles whose object the grantee of a listing owns. Snowflake grants them to the owner."""
    if not (provided := [each for each in grants if each.provided_role]):
        return set()
    owned = owned_providers(rows)
    return {each for each in provided if each.object in owned}


def owned_providers(rows: Iterable[Row]) -> set[tuple[str, tuple[str, ...]]]:
    """Return the types and names of the applications, services and instances that the grantee of a listing owns."""
    owned = set[tuple[str, tuple[str, ...]]]()
    for row in rows:
        object_type = str(row.get("granted_on"))
        if row.get("privilege") != OWNERSHIP or object_type not in PROVIDER_BY_ROLE_TYPE.values():
            continue
        if parts := _parse_name(str(row.get("name")), _provider_depth(object_type)):
            owned.add((object_type, parts))
    return owned


@lru_cache(maxsize=65536)  # many roles have grants on the same objects
def _parse_securable(shown_type: str, shown: str) -> tuple[str, tuple[str, ...], tuple[str, ...] | None] | None:
    if shown_type == "ACCOUNT":
        return shown_type, (), None
    if (shown_type, shown) == ("APPLICATION", "SNOWFLAKE"):
        # IMPORTED PRIVILEGES is granted on it as on a database.
        return "DATABASE", (shown,), None
    if (object_type := TYPE_BY_SHOWN.get(normalize_type(shown_type))) is None:
        return None
    if object_type in ROUTINE_TYPES:
        name = parse_shown_routine(shown)
        return (object_type, name.parts, name.arguments) if name else None
    parts = _parse_name(shown, depth_of(object_type))
    return (object_type, parts, None) if parts else None


def _parse_name(shown: str, depth: int) -> tuple[str, ...] | None:
    """Parse a name that an account prints with all parts quoted, with none, or with quotes where they are needed."""
    if depth == 1:
        return (unquote(shown),) if shown else None
    try:
        parts = split(shown) if '"' in shown else tuple(shown.split("."))
    except InvalidName:
        return None
    return parts if len(parts) == depth and all(parts) else None


def parse_future_row(row: Row) -> Grant | None:
    """Parse a row of SHOW FUTURE GRANTS, whose name is like `DB.S.<TABLE>`. Return None if it is not recognized."""
    object_type = TYPE_BY_SHOWN.get(normalize_type(row.get("grant_on")))
    container, separator, _ = str(row.get("name") or "").rpartition(".<")
    if not (object_type and separator and row.get("privilege")):
        return None
    parts = _parse_name(container, 2) or _parse_name(container, 1)
    return Grant(str(row["privilege"]), object_type, parts, future=True) if parts else None


def parse_inherited_row(row: Row) -> Grant | None:
    """Parse a row of SHOW GRANTS TO for an inherited grant. Return None if it is not recognized."""
    object_type, level = TYPE_BY_SHOWN.get(normalize_type(row.get("granted_on"))), row.get("inherited_from")
    if not (object_type and row.get("privilege") and level in CONTAINER_TYPES):
        return None
    columns = ("inherited_from_database", "inherited_from_schema")[: CONTAINER_TYPES.index(str(level))]
    parts = tuple(unquote(str(row.get(each) or "")) for each in columns)
    return Grant(f"{bindings.INHERITED} {row['privilege']}", object_type, parts, future=True) if all(parts) else None


def parse_row(row: Row) -> Grant | None:
    """Parse a row of SHOW GRANTS TO or of SHOW FUTURE GRANTS. Return None if it is not recognized."""
    if "grant_on" in row:
        return parse_future_row(row)
    return parse_inherited_row(row) if is_inherited(row) else parse_grant_row(row)


def parse_grantee(database: str, row: Row) -> Grantee | None:
    """Return the grantee in a row of SHOW GRANTS or SHOW FUTURE GRANTS, or None. `database` is that of its subject."""
    grantee_type, shown = grantee_type_of(row), str(row.get("grantee_name") or "")
    if not shown or grantee_type not in GRANTEE_TYPES:
        return None
    if grantee_type == "DATABASE ROLE":
        # Only some accounts qualify a database role.
        return Grantee(grantee_type, _parse_name(shown, 2) or (database, unquote(shown)))
    # Snowflake may print a user as USER$NAME, and prefixes a share with its account.
    unprefixed = {"USER": shown.removeprefix("USER$"), "SHARE": shown.partition(".")[2]}.get(grantee_type)
    return Grantee(grantee_type, (unquote(unprefixed or shown),))
