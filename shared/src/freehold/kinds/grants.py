"""Logic shared by privilege grants and role assignments.

Resolves securables, validates privileges, and builds the SHOW GRANTS, GRANT and REVOKE statements.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Generator, Iterable, Iterator, Mapping

from freehold import datatypes, privileges, slots, sql
from freehold.identifiers import InvalidName, printed, split_in_schema
from freehold.identity import Name, Slot, split_arguments
from freehold.kinds import inherited_grants, object_references
from freehold.kinds.assignments import grant, revoke, shown_type
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.filling import Filling, Listing
from freehold.kinds.grant_fields import Future, GrantSpec, Objects, OnSchema, OnSchemaObject
from freehold.kinds.kind import Kind
from freehold.kinds.names import Requested, named_in
from freehold.observation import Row
from freehold.securables import SECURABLES, of_plural
from freehold.slots import Phrase
from freehold.sql import Sql

Securable = Generator[Requested, SnowflakeSpec, Phrase]
"""Generator that resolves the securable of a grant. It is driven like `Parts`."""

_NO_PRIVILEGES = frozenset({"ALL", "CALLER", "GRANT", "INHERITED"})
"""Leading keywords of GRANT forms that are not a single privilege.

SHOW GRANTS has no row with these keywords, so such grants could be neither observed nor revoked.
"""
_IMPORTED = "IMPORTED PRIVILEGES"
_OF_SHARES = "REFERENCE_USAGE"
_ACCOUNTADMIN = "ACCOUNTADMIN"
_ALL = (
    "spec.allPrivileges: GRANT ALL isn't sent, but each privilege granted by itself: one that Snowflake adds after "
    "this release isn't among them"
)
_ROUTINES = frozenset({"DATA METRIC FUNCTION", "FUNCTION", "PROCEDURE"})
_TABLE = re.compile(r"\s*TABLE\s*\((.+)\)\s*", re.IGNORECASE | re.DOTALL)
_ROUTINE = re.compile(r"((?:\"(?:[^\"]|\"\")++\"|[^\"(])++)\((.*)\)", re.DOTALL)


def schema(given: OnSchema, namespace: str, kinds: Mapping[str, Kind]) -> Securable:
    """Resolve the securable of an onSchema grant.

    Raises:
        InvalidName: A name is invalid.
    """
    if given.schema_name or given.schema_ref:
        return slots.of("SCHEMA", *(yield from named_in(given, "schema_name", namespace, kinds, "onSchema.")))
    if given.all_schemas_in_database or given.all_schemas_in_database_ref:
        database = yield from named_in(given, "all_schemas_in_database", namespace, kinds, "onSchema.")
        return slots.all_in("SCHEMAS", slots.of("DATABASE", *database))
    database = yield from named_in(given, "future_schemas_in_database", namespace, kinds, "onSchema.")
    return slots.future_in("SCHEMAS", slots.of("DATABASE", *database))


def in_schema(given: OnSchemaObject, namespace: str, kinds: Mapping[str, Kind]) -> Securable:
    """Resolve the securable of an onSchemaObject grant."""
    if given.all is not None:
        return (yield from several(slots.all_in, given.all, namespace, kinds, "onSchemaObject.all."))
    if given.future is not None:
        return (yield from several(slots.future_in, given.future, namespace, kinds, "onSchemaObject.future."))
    if given.inherited is not None and given.inherited.in_account:
        return slots.inherited_in(given.inherited.object_type_plural, slots.ACCOUNT)
    if given.inherited is not None:
        return (yield from several(slots.inherited_in, given.inherited, namespace, kinds, "onSchemaObject.inherited."))
    if given.object_ref is not None:
        return (yield from object_references.referred(given.object_ref, namespace, kinds, "onSchemaObject."))
    return named_object(given.object_type or "", given.object_name or "")


def several(
    which: Callable[[str, Phrase], Phrase], given: Objects, namespace: str, kinds: Mapping[str, Kind], place: str
) -> Securable:
    """Resolve the securable for all, future or inherited objects of a type.

    Args:
        build: `all_in`, `future_in` or `inherited_in`.
        path: Field path of `selector` in the spec, with a trailing dot.
    """
    inside = "SCHEMA" if given.in_schema or given.in_schema_ref else "DATABASE"
    container = yield from named_in(given, f"in_{inside.lower()}", namespace, kinds, place)
    return which(given.object_type_plural, slots.of(inside, *container))


def named_object(object_type: str, text: str) -> Phrase:
    """Parse the qualified name of a schema-level object, including the argument types of a function or procedure.

    Raises:
        InvalidName: The name or an argument type is invalid.
    """
    if object_type not in _ROUTINES:
        return slots.of(object_type, *split_in_schema(text))
    routine = _ROUTINE.fullmatch(text)
    if routine is None:
        raise InvalidName(f"a {object_type.lower()} is named with its argument types, as in DB.S.F(NUMBER): {text!r}")
    try:
        arguments = tuple(map(_argument, split_arguments(routine[2].strip())))
    except datatypes.InvalidDataType as error:
        raise InvalidName(f"{text!r}: {error}") from error
    return slots.of(object_type, *split_in_schema(routine[1].strip()), arguments=arguments)


def _argument(text: str) -> str:
    """Normalize an argument type. Data metric functions take `TABLE(...)` arguments."""
    table = _TABLE.fullmatch(text)
    found = datatypes.signature(split_arguments(table[1]) if table else [text])
    return f"TABLE({', '.join(found)})" if table else found[0]


def type_in_schema(given: OnSchemaObject | None) -> str:
    """Return the singular object type that a selector targets, such as `TABLE`. Return `SCHEMA` for None."""
    if given is None:
        return "SCHEMA"
    objects = given.all or given.future or given.inherited
    return of_plural(objects.object_type_plural).words if objects else given.object_type or ""


def granted(wanted: Iterable[str], securable: Phrase, grantee: Phrase) -> tuple[Slot, ...]:
    """Return one binding per privilege."""
    return tuple(slots.grant(each, securable, grantee) for each in wanted)


def wanted(spec: GrantSpec, securable: str) -> tuple[str, ...]:
    """Return the privileges to grant on an object type, with allPrivileges expanded.

    Raises:
        InvalidName: allPrivileges is set but not supported for the type.
    """
    if not spec.all_privileges:
        return tuple(spec.privileges)
    try:
        return privileges.every(securable)
    except privileges.InvalidPrivilege as error:
        raise InvalidName(f"spec.allPrivileges: {error}") from error


def faults(spec: GrantSpec, securable: str) -> Iterator[str]:
    """Yield validation errors, such as duplicate privileges and privileges that the object type does not support."""
    if spec.all_privileges:
        try:
            wanted(spec, securable)
        except InvalidName as error:
            yield str(error)
    inside: OnSchemaObject | None = getattr(spec, "on_schema_object", None)
    if inside:
        yield from object_references.faults(inside.object_ref, inside.object_type, "onSchemaObject.")
    if inside and inside.inherited and spec.with_grant_option is not None:
        yield "spec.withGrantOption: an inherited grant can't be passed on: leave it out"
    seen: dict[str, str] = {}
    for index, each in enumerate(spec.privileges):
        place = f"spec.privileges[{index}]"
        try:
            words_ = slots.privilege_words(each)
        except InvalidName as error:
            yield f"{place}: {error}"
            continue
        if words_ in seen:
            yield f"{place}: {each} is what {seen[words_]} says already: leave it out"
            continue
        seen[words_] = place
        if why := _ungrantable(words_, spec, securable):
            yield f"{place}: {why}"


def _ungrantable(privilege: str, spec: GrantSpec, securable: str) -> str:
    """Return the reason a privilege cannot be granted, or an empty string."""
    if privilege.split(maxsplit=1)[0] in _NO_PRIVILEGES:
        return f"{privilege} isn't a single privilege: name each one, such as SELECT"
    if privilege == _OF_SHARES:
        return f"{privilege} goes to shares alone: leave it out"
    if privilege == _IMPORTED and spec.with_grant_option:
        return f"{privilege} can't be passed on: leave withGrantOption out"
    if privilege == _IMPORTED and len(spec.privileges) > 1:
        return f"{privilege} stands for all that can be granted on a database from a share: name it alone"
    try:
        privileges.check(privilege, securable)
    except privileges.InvalidPrivilege as error:
        return str(error)
    return ""


def advice(spec: GrantSpec, securable: str) -> tuple[str, ...]:
    """Return the warnings for a grant on an object type."""
    found = tuple(text for each in spec.privileges for text in privileges.advice(each, securable))
    found += (_ALL,) if spec.all_privileges else ()
    inside: OnSchemaObject | None = getattr(spec, "on_schema_object", None)
    found += eclipsed(inside.future if inside else None)
    reserved = [each for each in spec.privileges if privileges.only_accountadmin_grants(each, securable)]
    if not reserved or spec.use_role == _ACCOUNTADMIN:
        return found
    return (*found, f"spec.privileges: {_only_accountadmin(', '.join(reserved))}")


def eclipsed(future: Future | None) -> tuple[str, ...]:
    """Warn that schema-level future grants override a database-level future grant.

    Source: "Considerations" for future grants in the Snowflake documentation.
    """
    if future is None or not (future.in_database or future.in_database_ref):
        return ()
    plural = future.object_type_plural.lower()
    told = (
        f"where a schema of the database has future grants of its own on {plural}, to whichever role, this one has no "
        "effect: grant it on that schema, too"
    )
    return (told,)


def _only_accountadmin(what: str) -> str:
    return (
        f"only {_ACCOUNTADMIN} can grant {what} on the account: set useRole to it, which allowedRoles of the "
        "ProviderConfig and allowedPrivilegedRoles of the installation must hold, or have an administrator grant it, "
        "and leave it out here"
    )


def listing(securable: Phrase) -> Sql:
    """Build the SHOW GRANTS or SHOW FUTURE GRANTS statement for a securable."""
    words_, *name = securable
    future, _, container = str(words_).removeprefix("FUTURE ").rpartition(" IN ")
    shown = sql.join((sql.words(container), *(sql.named(each) for each in name if not isinstance(each, str))))
    return sql.sql("SHOW FUTURE GRANTS IN {of}" if future else "SHOW GRANTS ON {of}", of=shown)


def is_on(securable: Phrase, row: Row) -> bool:
    """Return whether a row from `show_grants_on` applies to the securable. SHOW FUTURE GRANTS lists all object types."""
    _, future, rest = str(securable[0]).rpartition("FUTURE ")
    return not future or is_of(of_plural(rest.partition(" IN ")[0]).words, row)


def is_of(object_type: str, row: Row) -> bool:
    """Return whether a SHOW FUTURE GRANTS row applies to an object type."""
    known = SECURABLES.get(object_type)
    return shown_type(row["grant_on"]) in (object_type, known.shown if known else None)


def _show(slot: Slot) -> Listing:
    if slots.is_inherited(slot):
        return inherited_grants.show(slot)
    given = slots.granted(slot)
    return Listing(listing(given.securable), "grantee_name", _printed(given.grantee))


def _printed(grantee: Name) -> tuple[str, ...]:
    """Return the forms in which SHOW may print a grantee. Only some accounts qualify a database role."""
    return (*printed(*grantee.parts), *printed(*grantee.parts[-1:]))


def _fills(slot: Slot, row: Row) -> bool:
    """Return whether a row is this grant. An account role and a database role can share a name."""
    if slots.is_inherited(slot):
        return inherited_grants.fills(slot, row)
    given = slots.granted(slot)
    # An inherited privilege can only be revoked on the container, so it does not count here.
    return (
        str(row.get("is_inherited")).lower() != "true"
        and row["privilege"] in privileges.shown(given.privilege)
        and shown_type(row["grant_to" if "grant_to" in row else "granted_to"]) == given.grantee_type
        and row["grantee_name"] in _printed(given.grantee)
        and is_on(given.securable, row)
    )


def _refused(slot: Slot) -> str:
    """Return a hint if only ACCOUNTADMIN can grant the privilege, or an empty string if MANAGE GRANTS is enough."""
    given = slots.granted(slot)
    if not privileges.only_accountadmin_grants(given.privilege, str(given.securable[0])):
        return ""
    told = _only_accountadmin(given.privilege)
    return f"{told[0].upper()}{told[1:]}."


def _revoke(slot: Slot, force: bool) -> Sql:
    """Build the REVOKE statement. Inherited grants have no dependent grants and do not accept CASCADE."""
    return revoke(slot, force and not slots.is_inherited(slot))


FILLING = Filling(show=_show, fills=_fills, fill=grant, empty=_revoke, refused=_refused, granted=True)
"""Statements that list, grant and revoke privileges."""
