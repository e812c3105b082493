"""The RoleAccess kind.

Sources: "GRANT <privileges> ... TO ROLE", "GRANT ROLE", "GRANT DATABASE ROLE", their REVOKE pages and "SHOW GRANTS" in
the Snowflake SQL reference.
"""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache, partial
from itertools import islice
from operator import attrgetter
from typing import Annotated, Any, Literal

from pydantic import ConfigDict, Field, StringConstraints

from freehold.api.access import WILDCARD, matches
from freehold.api.common import Name, NamespaceName, Reference
from freehold.api.messages import field_error, message_of
from freehold.api.model import Model
from freehold.api.resource import Domain, PrinterColumn, exactly_one, only_when, with_cel_rules
from freehold.api.text import Names, OneOf, Text
from freehold.base.identifiers import (
    InvalidName,
    join_exact,
    qualified,
    split_exact,
    split_exact_signature,
    with_arguments,
)
from freehold.base.identity import Binding
from freehold.base.identity import Name as Named
from freehold.snowflake.grants.entries import (
    PRIVILEGE_SEPARATOR,
    Entry,
    Parts,
    exact_prefix,
    is_pattern,
    is_plain,
    parse_entry,
)
from freehold.snowflake.grants.expiration import parse_until
from freehold.snowflake.grants.grant import MEMBER, OWNERSHIP, ROLE_TYPES, Grantee, depth_of
from freehold.snowflake.grants.levels import LEVEL_TYPES, LEVELS, normalize_types
from freehold.snowflake.kinds.common.object_references import errors_at, parse_name_of_unknown_type, parse_object_name
from freehold.snowflake.kinds.grants._fields import Privilege, TypeKeywords
from freehold.snowflake.kinds.grants.grant_ownership import GRANT_OWNERSHIP
from freehold.snowflake.kinds.grants.provided_role_assignments import (
    ApplicationRole,
    InstanceRole,
    ServiceRole,
    check_grantee,
    imported_role,
)
from freehold.snowflake.model.capabilities import Reservation, VerifyOptions, spec_name
from freehold.snowflake.model.fields import identifying, qualified_name, ref
from freehold.snowflake.model.kind import GrantKind, Kind
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.references import BindingsResolver, resolve_field
from freehold.snowflake.model.spec import GranteeSpec, UndeclaredPolicy
from freehold.snowflake.model.touched import name_warning
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.privileges import IMPORTED_PRIVILEGES, privilege_warnings, single_privilege_error
from freehold.snowflake.sql.securables import SECURABLES, Scope, check_plural, keywords
from freehold.snowflake.sql.unknown_types import check_type, is_unknown_type, type_warnings

MAX_ENTRIES = 1000
"""Limit on the entries of all lists together. Each has a claim."""
MAX_EXCEPTIONS = 100
"""Limit on the names in the `except` field of an entry."""

MAX_PATTERNS = 64
"""Limit on the patterns that start in one container. Each is compared with all objects in it."""
_MAX_PARTIAL_EXCEPTIONS = 8
"""Limit on the items of `except` that are compared with each object, because no lookup finds them."""

LIST_BY_TYPE = {"WAREHOUSE": "warehouses", "DATABASE": "databases", "SCHEMA": "schemas"}
"""The types that have a list of their own in the spec. All others are in `objects`."""
_FORMS = ("NAME", "DATABASE.SCHEMA", "DATABASE.SCHEMA.NAME")
_MAX_WILDCARDS = 2
_MAX_ERRORS = 20
_UNRESOLVED = ""
"""Takes the place of each name part of a referenced role while a spec is validated."""

_Dotted = Annotated[str, StringConstraints(min_length=1, max_length=1024)]
_OBJECT_TYPES = keywords(each for each in SECURABLES.values() if each.grantable and each.keyword not in LIST_BY_TYPE)
_OwnedType = Annotated[str, OneOf(keywords(each for each in SECURABLES.values() if each.supports_future_ownership))]


def _items(max_length: int = MAX_ENTRIES, **options: Any) -> Any:
    return Field(default=None, max_length=max_length, **options)


def _account_role(text: str) -> Parts:
    """Return the name of an account role, or () for a database role. The bindings name those."""
    return parts if len(parts := split_exact(text)) == 1 else ()


class _Access(Model):
    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("level", "privileges")))

    privileges: list[Privilege] | None = _items(100, min_length=1)
    """Privileges on the matching objects themselves, such as USAGE. Alternative to level."""
    excluded: list[Annotated[Text, StringConstraints(min_length=1, max_length=1024)]] | None = _items(
        MAX_EXCEPTIONS, alias="except"
    )
    """Names or patterns that the pattern in name does not apply to. They have as many parts as name. While an exact
    name matches nothing, the entry grants on no new name and is not ready. A copy under another name is not left out.
    """


class WarehouseAccess(_Access):
    """Access to warehouses."""

    name: Annotated[_Dotted, Names("WAREHOUSE", "grantOn", split_exact)]
    """Name of the warehouse, in which * matches any characters. Case-sensitive."""
    level: Literal["Use", "Operate"] | None = None
    """Use gives USAGE. Operate adds OPERATE and MONITOR."""


class DatabaseAccess(_Access):
    """Access to databases, without their schemas."""

    name: Annotated[_Dotted, Names("DATABASE", "grantOn", split_exact)]
    """Name of the database, in which * matches any characters. Case-sensitive."""
    level: Literal["Read", "Write"] | None = None
    """Read gives USAGE. Write adds MONITOR and CREATE SCHEMA."""


class SchemaAccess(_Access):
    """Access to schemas."""

    name: Annotated[_Dotted, Names("SCHEMA", "grantOn", split_exact)]
    """Name of the schema, as DATABASE.SCHEMA, in which * matches any characters. Case-sensitive."""
    level: Literal["Read", "Write"] | None = None
    """Read gives USAGE on the schema and its database, and SELECT on present and future tables, views, materialized
    views, and dynamic, Iceberg and external tables. Write adds INSERT, UPDATE, DELETE, TRUNCATE and REFERENCES on the
    type TABLE, MONITOR on the schema, and the privileges to create tables, dynamic tables, views, stages, file formats,
    sequences, functions, procedures, pipes, streams, tasks and, where the edition has them, materialized views.
    """
    types: list[Annotated[str, OneOf(LEVEL_TYPES)]] | None = _items(len(LEVEL_TYPES), min_length=1)
    """Limits the level to the objects of these types in the schema, such as TABLE and VIEW. Defaults to all types
    except SEMANTIC VIEW. If one of those is left out, Write creates no streams, tasks or procedures. It creates dynamic
    tables, materialized views and semantic views only if the level has their type.
    """
    inherited: bool | None = None
    """Gives the level by a few inherited grants on the schema or database, however many objects it has. Requires a
    level, a name of the form DATABASE.SCHEMA or DATABASE.*, and no except. The account must have
    FEATURE_RBAC_INHERITED_GRANTS enabled, and Freehold's role needs MANAGE GRANTS. Defaults to false.
    """


class ObjectAccess(_Access):
    """Access to other objects. It does not include USAGE on their database or schema."""

    type: TypeKeywords
    """Type of the objects as in GRANT, such as TABLE. An unknown type gets a warning, and needs an exact name."""
    name: Annotated[_Dotted, Names(attrgetter("type"), "grantOn", split_exact_signature)]
    """Name of the object. Case-sensitive. For a function or procedure, add the argument types: DB.S.F(NUMBER). In
    DATABASE.SCHEMA.NAME, * matches any characters, and a last part of * selects future objects.
    """
    level: Literal["Read", "Write"] | None = None
    """For tables and views, the privileges that the same level on a schema gives on them. Only on the type TABLE does
    Write give more than SELECT.
    """


class OwnedFutureObjects(Model):
    """The future objects in a database or schema that a role owns, whichever role creates them."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("inDatabase", "inSchema")))

    in_database: Annotated[Name, Names("DATABASE", "grantOn")] | None = None
    """Name of the database. Case-sensitive. It has no effect in a managed access schema, or in a schema with
    future grants on the same type that no resource declares.
    """
    in_schema: Annotated[_Dotted, Names("SCHEMA", "grantOn", split_exact)] | None = None
    """Name of the schema, as DATABASE.SCHEMA. Case-sensitive. Alternative to inDatabase."""
    types: list[_OwnedType] = Field(min_length=1, max_length=50)
    """Types of the objects, such as TABLE."""


class TemporaryUser(Model):
    """A user who has an account role for a limited time."""

    name: Annotated[Name, Names("USER", "grantTo")]
    """Name of the user. Case-sensitive. It must not also be in users."""
    until: Text = Field(max_length=64)
    """Time at which the user loses the role, with a time zone, such as 2027-01-08T17:00:00Z."""


class Members(Model):
    """The users and roles that a role is granted to. One that does not exist gets the role once it is created."""

    users: list[Annotated[Name, Names("USER", "grantTo")]] | None = _items()
    """Names of the users. Case-sensitive. A database role applies only while the user's secondary roles are ALL."""
    temporary_users: list[TemporaryUser] | None = _items()
    """Users whose membership expires. Snowflake ends it, even while Freehold is down. Only for an account role."""
    roles: list[Annotated[_Dotted, Names("ROLE", "grantTo", _account_role)]] | None = _items()
    """Names of the roles. Case-sensitive. DATABASE.ROLE is a database role."""
    namespace: NamespaceName | None = None
    """Namespace that manages all these users and roles. Required if it is another one. For members from several
    namespaces, use one RoleAccess for each.
    """


class WatchPolicy(Model):
    """Whether to report the grants of a role that no resource declares."""

    privileges: Literal["Ignore", "Report"] | None = None
    """Action to take on the privileges and roles that are granted to the role. Defaults to Report if this resource
    grants it any, and otherwise to Ignore.
    """
    members: Literal["Ignore", "Report"] | None = None
    """Action to take on the users and roles that have the role. Defaults to Report if this resource has members, and
    otherwise to Ignore.
    """


class RoleAccessSpec(GranteeSpec):
    """Declares the access of one role: its memberships, and its privileges by level or by name."""

    role_name: Annotated[Name, Names("ROLE", "grantTo")] | None = identifying()
    """Name of the account role in Snowflake. Case-sensitive."""
    role_ref: Reference | None = ref("AccountRole", resolves_to="role_name", parent=True)
    """Reference to an AccountRole resource. Alternative to roleName."""
    database_role: Annotated[str, Names("DATABASE ROLE", "grantTo", split_exact)] | None = qualified_name()
    """Name of a database role, as DATABASE.ROLE. Case-sensitive. Alternative to roleName."""
    database_role_ref: Reference | None = ref("DatabaseRole", resolves_to="database_role", parent=True, qualified=True)
    """Reference to a DatabaseRole resource. Alternative to databaseRole."""
    member_of: list[Annotated[_Dotted, Names("ROLE", "grantOn", _account_role)]] | None = _items()
    """Roles that are granted to this role. Case-sensitive. DATABASE.ROLE is a database role."""
    members: Members | None = None
    """Users and roles that this role is granted to."""
    warehouses: list[WarehouseAccess] | None = _items()
    """Access to warehouses."""
    databases: list[DatabaseAccess] | None = _items()
    """Access to databases themselves."""
    schemas: list[SchemaAccess] | None = _items()
    """Access to schemas. A pattern also applies to later schemas: DATABASE.* at once, and any other from the next
    resync on. For the schemas that other roles create, Freehold's role needs MANAGE GRANTS.
    """
    objects: list[ObjectAccess] | None = _items()
    """Access to objects of all other types."""
    application_roles: list[ApplicationRole] | None = _items()
    """Application roles that are granted to this role, which must be an account role."""
    service_roles: list[ServiceRole] | None = _items()
    """Service roles that are granted to this role."""
    instance_roles: list[InstanceRole] | None = _items()
    """Roles of budgets and other instances of classes that are granted to this role."""
    future_ownership: list[OwnedFutureObjects] | None = _items()
    """Objects that the role owns from their creation. Only one role can own a type in a container. Existing objects
    keep their owner, also when the entry is removed.
    """
    undeclared: WatchPolicy | None = None
    """For a role that no AccountRole or DatabaseRole manages, such as SYSADMIN: whether the UndeclaredGrants condition
    lists its privileges and members that no resource declares. They are never revoked.
    """

    @property
    def watched(self) -> UndeclaredPolicy:
        """The actions in effect if no resource manages the role.

        The members of a SCIM group that only gets privileges are not watched. Neither are the privileges of SYSADMIN
        if it only gets members. A referenced resource has its own `undeclared`, even if it only observes the role.
        """
        if self.role_ref or self.database_role_ref:
            return UndeclaredPolicy(privileges="Ignore", members="Ignore")
        members = self.members or Members()
        has_members = any((members.users, members.temporary_users, members.roles))
        provided_roles = (self.application_roles, self.service_roles, self.instance_roles)
        gives_access = any(
            (self.member_of, self.warehouses, self.databases, self.schemas, self.objects, *provided_roles)
        )
        is_managing = not self.management_policies.observe_only
        policy = self.undeclared or WatchPolicy()
        return UndeclaredPolicy(
            privileges=policy.privileges or ("Report" if gives_access and is_managing else "Ignore"),
            members=policy.members or ("Report" if has_members and is_managing else "Ignore"),
        )


def entries_of(spec: RoleAccessSpec, role: Parts) -> dict[Entry, str]:
    """Return the entries of a spec, each with its field path. `role` has the resolved name parts of the role.

    Raises:
        InvalidName: An entry is invalid. The message names the field.
    """
    entries, patterns = dict[Entry, str](), Counter[Parts]()
    for path, parse in _entry_parsers(spec, role):
        entry = parse()
        if entries.setdefault(entry, path) != path:
            raise InvalidName(field_error(f"spec.{path}", f"the entry duplicates spec.{entries[entry]}; remove it"))
        if len(entries) > MAX_ENTRIES:
            raise InvalidName(
                field_error("spec", f"the lists have more than {MAX_ENTRIES:,} entries; use patterns or two resources")
            )
        if entry.type and entry.selectors[0].is_pattern:
            patterns[container := exact_prefix(entry.parts)] += 1
            if patterns[container] > MAX_PATTERNS:
                place = qualified(container) or "the account"
                raise InvalidName(
                    field_error(f"spec.{path}", f"at most {MAX_PATTERNS} patterns may start in {place}; combine some")
                )
    return entries


def _entry_parsers(spec: RoleAccessSpec, role: Parts) -> Iterator[tuple[str, Callable[[], Entry]]]:
    """Yield the field path of each entry, and a function that returns the entry or raises InvalidName."""
    members = spec.members or Members()
    lists = (("memberOf", spec.member_of), ("members.users", members.users), ("members.roles", members.roles))
    for field, names in lists:
        for index, text in enumerate(names or ()):
            path = f"{field}[{index}]"
            yield path, partial(_membership_at, path, field, text, role)
    for index, user in enumerate(members.temporary_users or ()):
        path = f"members.temporaryUsers[{index}]"
        yield path, partial(_temporary_membership, user, role, path)
    for object_type, field in (*LIST_BY_TYPE.items(), ("", "objects")):
        for index, item in enumerate(getattr(spec, field) or ()):
            path = f"{field}[{index}]"
            yield path, partial(_access, object_type or item.type, item, role, path)
    for provider in ("application", "service", "instance"):
        for index, item in enumerate(getattr(spec, f"{provider}_roles") or ()):
            path = f"{provider}Roles[{index}]"
            yield path, partial(_provided_role, item, role, path)
    for index, owned in enumerate(spec.future_ownership or ()):
        for position, object_type in enumerate(owned.types):
            path = f"futureOwnership[{index}]"
            yield f"{path}.types[{position}]", partial(_future_ownership, object_type, owned, role, path)


def _provided_role(item: ApplicationRole | ServiceRole | InstanceRole, role: Parts, path: str) -> Entry:
    with errors_at(path):
        grant = item.grant
        if is_pattern(Named(grant.path).parts):
            raise InvalidName(f"{grant.provided_role_name} is a pattern; name each role")
        if _UNRESOLVED not in role:
            check_grantee(grant, Grantee.role(role))
    return Entry(role, grant.type, grant.parts, privileges=(grant.privilege,))


def _future_ownership(object_type: str, item: OwnedFutureObjects, role: Parts, path: str) -> Entry:
    with errors_at(path):
        check_plural(SECURABLES[object_type].plural)
        if item.in_database and not item.in_schema:
            container = Named((item.in_database,)).parts
        elif item.in_schema and not item.in_database:
            container = _split("SCHEMA", item.in_schema)
        else:
            raise InvalidName("exactly one of inDatabase and inSchema must be set")
        if is_pattern(container):
            raise InvalidName(f"{join_exact(container)!r} is a pattern; name each schema, or use inDatabase")
        if depth_of(object_type) <= len(container):
            raise InvalidName(f"type {object_type} requires inDatabase")
        if role[1:] and role[0] not in (container[0], _UNRESOLVED):
            raise InvalidName(f"{join_exact(container)!r} is not in the database of the role; use an account role")
    return Entry(role, object_type, container, privileges=(OWNERSHIP,))


def _reserved_ownership(target: Target, _spec: RoleAccessSpec) -> Iterator[Binding]:
    """Yield the binding that a GrantOwnership has for the same future objects. It does not name the owner."""
    entry = parse_entry(target.binding)
    if entry and entry.future_ownership:
        yield bindings.ownership(entry.future_ownership.securable)


def _membership_at(path: str, field: str, text: str, role: Parts) -> Entry:
    with errors_at(path):
        return _membership(field, text, role)


def _temporary_membership(user: TemporaryUser, role: Parts, path: str) -> Entry:
    """Return the same entry as for the name in `members.users`, so that a move between the lists only edits `until`."""
    with errors_at(f"{path}.until"):
        parse_until(user.until)
    with errors_at(path):
        if role[1:]:
            raise InvalidName("the grant of a database role cannot expire; use an account role that is a member of it")
        return _membership("members.users", user.name, role)


def _membership(field: str, text: str, role: Parts) -> Entry:
    is_user = field == "members.users"
    parts = Named((text,)).parts if is_user else split_exact(text)
    if len(parts) > len(ROLE_TYPES):
        raise InvalidName(f"must be ROLE or DATABASE.ROLE, not {text!r}")
    granted, grantee = (parts, role) if field == "memberOf" else (role, parts)
    if granted == ("PUBLIC",):
        raise InvalidName("PUBLIC is granted to all users and roles automatically; remove the entry")
    if granted == grantee and not is_user:
        raise InvalidName("a role cannot be granted to itself; remove the entry")
    if grantee[1:] and granted[:-1] != grantee[:-1] and _UNRESOLVED not in role:
        raise InvalidName(f"only a role in database {grantee[0]!r} can be granted to role {qualified(grantee)}")
    object_type = "USER" if is_user else ROLE_TYPES[len(parts) - 1]
    return Entry(role, object_type, parts, privileges=("USAGE" if field == "memberOf" else MEMBER,))


def _access(object_type: str, item: Any, role: Parts, path: str) -> Entry:
    if isinstance(item, ObjectAccess):
        with errors_at(f"{path}.type"):
            check_type(_OBJECT_TYPES, object_type)
    with errors_at(f"{path}.name"):
        name = _parse_name(object_type, item.name)
        is_inside = object_type == "DATABASE" or name.parts[1:]
        if role[1:] and not (is_inside and role[0] in (name.parts[0], _UNRESOLVED)):
            raise InvalidName(f"{item.name!r} is not in the database of the role; use an account role")
    excluded = set()
    for index, text in enumerate(item.excluded or ()):
        with errors_at(f"{path}.except[{index}]"):
            excluded.add(_parse_exception(object_type, text, name.parts))
    with errors_at(path):
        if sum(not is_plain(each) for each in excluded) > _MAX_PARTIAL_EXCEPTIONS:
            raise InvalidName(
                f"except may have at most {_MAX_PARTIAL_EXCEPTIONS} items with * inside a name; combine some"
            )
        if (item.level is None) == (item.privileges is None):
            raise InvalidName("exactly one of level and privileges must be set")
        if item.level and object_type not in LEVELS:
            raise InvalidName(f"type {object_type} has no levels; list its privileges instead")
        types = getattr(item, "types", None) or ()
        if types and not item.level:
            raise InvalidName("types requires a level, because privileges apply to the schema itself; remove it")
    inherited = bool(getattr(item, "inherited", None))
    if inherited:
        with errors_at(f"{path}.inherited"):
            _check_inherited(item, name.parts)
    privileges = set()
    for index, text in enumerate(item.privileges or ()):
        with errors_at(f"{path}.privileges[{index}]"):
            privileges.add(_parse_privilege(object_type, text, len(item.privileges)))
    if IMPORTED_PRIVILEGES in privileges and (role[1:] or is_pattern(name.parts)):
        raise InvalidName(
            field_error(f"spec.{path}", "IMPORTED PRIVILEGES requires an account role and a name without *")
        )
    return Entry(
        role,
        object_type,
        name.parts,
        item.level,
        privileges=tuple(sorted(privileges)),
        excluded=tuple(sorted(excluded)),
        arguments=name.arguments,
        types=normalize_types(types),
        inherited=inherited,
    )


def _check_inherited(item: SchemaAccess, parts: Parts) -> None:
    """Raise InvalidName unless an entry gives a level on all objects of one schema or database.

    An inherited grant has no exceptions ("Managing access with inherited grants" in the Snowflake documentation).
    """
    if not item.level:
        raise InvalidName("inherited grants require a level; set level instead of privileges, or remove inherited")
    if item.excluded:
        raise InvalidName("inherited grants cannot leave anything out; name each schema instead, or remove inherited")
    if is_pattern(parts[:1]) or not is_plain(parts):
        raise InvalidName(
            f"inherited grants require the form DATABASE.SCHEMA or DATABASE.*, not {item.name!r}; name each schema or "
            "database, or remove inherited"
        )


def _split(object_type: str, text: str) -> Parts:
    if len(parts := split_exact(text)) != (depth := depth_of(object_type)):
        quoting = ". Double-quote a name that contains a dot" if len(parts) > depth else ""
        raise InvalidName(f"must have the form {_FORMS[depth - 1]}, not {text!r}{quoting}")
    if any(each.count(WILDCARD) > _MAX_WILDCARDS for each in parts):
        raise InvalidName(f"each part of {text!r} may contain * at most {_MAX_WILDCARDS} times")
    return parts


def _parse_name(object_type: str, text: str) -> Named:
    if is_unknown_type(object_type):
        if is_pattern(split_exact(text)):
            raise InvalidName(f"the unknown type {object_type} does not support patterns such as {text!r}; name each")
        return parse_name_of_unknown_type(text)
    securable = SECURABLES[object_type]
    in_schema = securable.scope is Scope.SCHEMA
    if not is_pattern(split_exact_signature(text)):
        name = parse_object_name(object_type, text)[1] if in_schema else None
        return name if isinstance(name, Named) else Named(_split(object_type, text))
    check_plural(securable.plural)
    if not (object_type in LIST_BY_TYPE or (in_schema and securable.supports_all)):
        raise InvalidName(f"type {object_type} does not support patterns such as {text!r}; name each object")
    return Named(_split(object_type, text))


def _parse_exception(object_type: str, text: str, pattern: Parts) -> Parts:
    if not is_pattern(pattern):
        raise InvalidName("except requires a name with *; remove it")
    parts = _split(object_type, text)
    if not all(WILDCARD in part or matches(own, part) for own, part in zip(pattern, parts, strict=True)):
        # A misspelled exception would give access to the very object that it should protect.
        raise InvalidName(f"{text!r} does not match the name {'.'.join(pattern)!r}; correct or remove it")
    return parts


def _parse_privilege(object_type: str, text: str, count: int) -> str:
    privilege = bindings.normalize_privilege(text)
    if PRIVILEGE_SEPARATOR in f" {privilege} " or privilege.partition(" ")[0] in (MEMBER, "LEVEL"):
        raise InvalidName(f"{privilege} is not a single privilege; list each privilege, such as SELECT")
    if privilege == OWNERSHIP:
        raise InvalidName(
            "OWNERSHIP cannot be granted as a privilege; use futureOwnership or a GrantOwnership resource"
        )
    if reason := single_privilege_error(privilege, object_type, count):
        raise InvalidName(reason.replace("use onSchemaObject", "use a level or objects"))
    return privilege


def declared_entries(spec: Mapping[str, Any], role: Parts) -> frozenset[Entry] | None:
    """Return the entries that a stored spec has for a role, or None if the spec is invalid."""
    return _parse_entries(json.dumps(spec), role)


@lru_cache(maxsize=16)  # it is called for each claim of a resource
def _parse_entries(text: str, role: Parts) -> frozenset[Entry] | None:
    try:
        return frozenset(entries_of(RoleAccessSpec.model_validate(json.loads(text)), role) or [Entry(role)])
    except ValueError:
        return None


def _bindings(spec: RoleAccessSpec, namespace: str, kinds: Mapping[str, Kind]) -> BindingsResolver:
    attribute = "database_role" if spec.database_role or spec.database_role_ref else "role_name"
    role = yield from resolve_field(spec, attribute, namespace, kinds)
    # Without any entry, one claim still ties the resource to its role.
    return tuple(each.binding for each in entries_of(spec, role) or [Entry(role)])


def _validate(spec: RoleAccessSpec) -> Iterator[str]:
    role: Parts = (_UNRESOLVED,) * (2 if spec.database_role_ref else 1)
    try:
        if spec.database_role:
            role = split_exact(spec.database_role)
        elif spec.role_name:
            role = (spec.role_name,)
        entries_of(spec, role)
    except InvalidName as error:
        yield from dict.fromkeys((message_of(error), *islice(_entry_errors(spec, role), _MAX_ERRORS)))


def _entry_errors(spec: RoleAccessSpec, role: Parts) -> Iterator[str]:
    """Yield the first error of each invalid entry."""
    for _, parse in islice(_entry_parsers(spec, role), MAX_ENTRIES):
        try:
            parse()
        except InvalidName as error:
            yield message_of(error)


def _warnings(spec: RoleAccessSpec) -> Iterator[str]:
    for object_type, field in (*LIST_BY_TYPE.items(), ("", "objects")):
        yield from islice(_exception_warnings(field, getattr(spec, field) or ()), 1)
        for item in getattr(spec, field) or ():
            yield from (f"spec.{field}: {each}" for each in type_warnings(object_type or item.type))
            for privilege in item.privileges or ():
                yield from (f"spec.{field}: {each}" for each in privilege_warnings(privilege, object_type or item.type))


def _exception_warnings(field: str, items: Sequence[_Access]) -> Iterator[str]:
    """Yield the warnings that `name_warnings` omits: an exception touches no object, so it is not declared a name."""
    for index, item in enumerate(items):
        for position, text in enumerate(item.excluded or ()):
            with suppress(InvalidName):
                if warning := name_warning(f"spec.{field}[{index}].except[{position}]", text, split_exact(text)):
                    yield warning


def imported_spec(role: Parts, entries: Sequence[Entry], until_by_user: Mapping[str, str]) -> dict[str, Any]:
    """Return the spec that has these entries. `until_by_user` has the expiration of each temporary member."""
    lists: defaultdict[str, list[Any]] = defaultdict(list)
    members: defaultdict[str, list[Any]] = defaultdict(list)
    owned: defaultdict[Parts, list[str]] = defaultdict(list)
    for entry in entries:
        if entry.future_ownership:
            owned[entry.parts].append(entry.type)
        elif grant := entry.provided_role:
            lists[f"{grant.canonical.type.lower()}Roles"].append(imported_role(grant))
        elif entry.type == "USER" and MEMBER in entry.privileges:
            (name,) = entry.parts
            if until := until_by_user.get(name):
                members["temporaryUsers"].append({"name": name, "until": until})
            else:
                members["users"].append(name)
        elif entry.type in ROLE_TYPES:
            (members["roles"] if MEMBER in entry.privileges else lists["memberOf"]).append(join_exact(entry.parts))
        else:
            lists[LIST_BY_TYPE.get(entry.type, "objects")].append(_imported_item(entry))
    for container, types in owned.items():
        field = "inSchema" if container[1:] else "inDatabase"
        lists["futureOwnership"].append({field: spec_name(container), "types": sorted(types)})
    spec: dict[str, Any] = {"databaseRole" if role[1:] else "roleName": spec_name(role), **lists}
    return {**spec, "members": dict(members)} if members else spec


def _imported_item(entry: Entry) -> dict[str, Any]:
    item = {
        "type": None if entry.type in LIST_BY_TYPE else entry.type,
        "name": with_arguments(join_exact(entry.parts), entry.arguments),
        "except": [join_exact(each) for each in entry.excluded],
        "level": entry.level,
        "types": list(entry.types),
        "inherited": entry.inherited,
        "privileges": list(entry.privileges),
    }
    return {field: value for field, value in item.items() if value}


ROLE_ACCESS = GrantKind(
    spec=RoleAccessSpec,
    domain=Domain.ACCOUNT,
    namespace="ROLE ACCESS",
    assigns_roles=True,
    short_names=("ra",),
    bindings=_bindings,
    columns=(
        PrinterColumn("ROLE", ".status.fullyQualifiedName"),
        PrinterColumn("GRANTS", ".status.showOutput.grants"),
    ),
    rules=(
        exactly_one("roleName", "roleRef", "databaseRole", "databaseRoleRef"),
        only_when(
            ["undeclared"],
            "has(self.roleName) || has(self.databaseRole)",
            "undeclared requires roleName or databaseRole; set it on the referenced role instead",
        ),
    ),
    reservations=(Reservation(GRANT_OWNERSHIP.object_class, _reserved_ownership),),
    validate=_validate,
    warnings=_warnings,
    listed_by=("roleName", "roleRef", "databaseRole", "databaseRoleRef"),
    sql_reference="sql/grant-privilege",
    # The order of several grants depends on the account's locator, which a recording replaces.
    verify=VerifyOptions(
        overrides={"warehouses": []},
        edits=(
            {"members": {"users": ["LOADER"]}},
            {},
            {"warehouses": [{"name": "LOADING", "level": "Use"}]},
            {},
            {"schemas": [{"name": "SALES.RAW", "level": "Read"}]},
        ),
    ),
)
