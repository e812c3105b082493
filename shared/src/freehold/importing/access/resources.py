"""Conversion of existing grants to RoleAccess, and to the other grant kinds where RoleAccess has no field for them."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import cache
from typing import Any

from freehold.base.identifiers import join_exact, with_arguments
from freehold.importing.access.folding import Objects, fold
from freehold.importing.access.held import OWNERSHIP, HeldGrant, Principal
from freehold.importing.result import ImportedResource, role_group
from freehold.snowflake.kinds.grants.access_entries import Entry
from freehold.snowflake.kinds.grants.access_grants import MEMBER, ROLE_TYPES, Grant
from freehold.snowflake.kinds.grants.role_access import LIST_BY_TYPE, MAX_ENTRIES
from freehold.snowflake.sql.privileges import single_privilege_error
from freehold.snowflake.sql.securables import SECURABLES

_PRIVILEGE = re.compile(r"[A-Z][A-Z0-9 ._]*")
_ROLE_FIELDS = {"ROLE": "roleName", "DATABASE ROLE": "databaseRole"}
_MEMBER_FIELDS = {"ROLE": "toRole", "DATABASE ROLE": "toDatabaseRole", "SHARE": "toShare"}
_PRIVILEGE_KINDS = {
    "ROLE": ("GrantPrivilegesToAccountRole", "accountRole"),
    "DATABASE ROLE": ("GrantPrivilegesToDatabaseRole", "databaseRole"),
    "SHARE": ("GrantPrivilegesToShare", "share"),
}
"""The kind and its grantee field, by the type of the grantee."""
_SHARED_TYPES = frozenset({"DATABASE", "SCHEMA", "TABLE", "VIEW", "TAG", "FUNCTION"})


def why_not_importable(held: HeldGrant) -> str:
    """Return the reason that no kind can manage a grant, or an empty string."""
    grant, grantee = held.grant, held.grantee
    if not held.recognized:
        return f"no kind manages grants on {grant.type}, or the name is not recognized"
    is_to_member = grantee.type == "USER" and grant.type == "ROLE" and grant.is_membership
    if grantee.type not in _PRIVILEGE_KINDS and not is_to_member:
        return (
            f"no kind grants {'a database role' if grant.is_membership else 'privileges'} to a {grantee.type.lower()}"
        )
    if grant.is_membership or grant.privilege == OWNERSHIP:
        return ""
    if grantee.type == "SHARE" and grant.canonical.type not in _SHARED_TYPES:
        return f"no kind grants privileges on {grant.type} to a share"
    return _privilege_problem(grant.privilege, grant.type)


@cache
def _privilege_problem(privilege: str, object_type: str) -> str:
    if not _PRIVILEGE.fullmatch(privilege) or (object_type != "ACCOUNT" and not SECURABLES[object_type].grantable):
        return f"no kind grants {privilege} on {object_type}"
    return single_privilege_error(privilege, object_type, 1).partition(";")[0]


def fits_role_access(held: HeldGrant) -> bool:
    """Return True if RoleAccess has a field for an importable grant."""
    is_special = held.grant_option or held.inherited or held.grant.privilege == OWNERSHIP
    return not (is_special or held.grant.type == "ACCOUNT" or held.grantee.type == "SHARE")


def role_resources(
    role: Principal,
    grants: Iterable[HeldGrant],
    objects: Objects,
    *,
    implied: Iterable[Grant] = (),
    existing: int = 0,
    notes: tuple[str, ...] = (),
) -> Iterator[ImportedResource]:
    """Yield the RoleAccess of a role, and resources for the grants that remain.

    Args:
        role: The role.
        grants: Grants that `fits_role_access` accepts, to the role or of the role.
        objects: As for `fold`.
        implied: As for `fold`.
        existing: The number of RoleAccess resources that the role has. New ones get other names.
        notes: Comments for the RoleAccess.
    """
    memberships, privileges = [], []
    for each in grants:
        if each.grantee != role:
            memberships.append(Entry(role.parts, each.grantee.type, each.grantee.parts, privileges=(MEMBER,)))
        elif each.grant.is_membership:
            memberships.append(Entry(role.parts, each.grant.type, each.grant.parts, privileges=("USAGE",)))
        else:
            privileges.append(each.grant)
    folded = fold(role.parts, privileges, objects, implied)
    entries = sorted((*memberships, *folded.entries), key=_entry_order)
    for number, start in enumerate(range(0, len(entries), MAX_ENTRIES), start=existing + 1):
        spec = {_ROLE_FIELDS[role.type]: _name(role.parts), **_lists(entries[start : start + MAX_ENTRIES])}
        name = role.parts if number == 1 else (*role.parts, str(number))
        yield ImportedResource("RoleAccess", name, spec, notes, role_group(*role.parts))
    yield from other_resources(HeldGrant(role, each) for each in folded.remaining)


def _entry_order(entry: Entry) -> tuple[object, ...]:
    is_object = entry.type not in (*LIST_BY_TYPE, *ROLE_TYPES) and MEMBER not in entry.privileges
    return is_object, entry.parts, entry.type, entry.arguments or (), entry.level or "~", entry.privileges


def _lists(entries: Sequence[Entry]) -> dict[str, Any]:
    lists: defaultdict[str, list[Any]] = defaultdict(list)
    members: defaultdict[str, list[str]] = defaultdict(list)
    for entry in entries:
        if entry.type == "USER" and MEMBER in entry.privileges:
            members["users"].append(entry.parts[0])
        elif entry.type in ROLE_TYPES:
            (members["roles"] if MEMBER in entry.privileges else lists["memberOf"]).append(join_exact(entry.parts))
        else:
            lists[LIST_BY_TYPE.get(entry.type, "objects")].append(_item(entry))
    return {**lists, "members": dict(members)} if members else dict(lists)


def _item(entry: Entry) -> dict[str, Any]:
    item = {
        "type": None if entry.type in LIST_BY_TYPE else entry.type,
        "name": with_arguments(join_exact(entry.parts), entry.arguments),
        "except": [join_exact(each) for each in entry.excluded],
        "level": entry.level,
        "privileges": list(entry.privileges),
    }
    return {field: value for field, value in item.items() if value}


def other_resources(grants: Iterable[HeldGrant]) -> Iterator[ImportedResource]:
    """Yield one role assignment for each granted role, and one grant for each grantee, securable and grant option."""
    groups: defaultdict[HeldGrant, list[str]] = defaultdict(list)
    for each in sorted(grants, key=lambda each: each.sort_key):
        if each.granted_role:
            yield _assignment(each.granted_role, each)
        elif each.grant.privilege == OWNERSHIP:
            yield _future_ownership(each.grantee, each.grant)
        else:
            key = HeldGrant(each.grantee, each.grant._replace(privilege=""), each.grant_option, each.inherited)
            groups[key].append(each.grant.privilege)
    for held, privileges in groups.items():
        yield _privilege_grant(held, privileges)


def _assignment(role: Principal, held: HeldGrant) -> ImportedResource:
    grantee = held.grantee
    kind = "DatabaseRoleAssignment" if role.parts[1:] else "AccountRoleAssignment"
    spec = {_ROLE_FIELDS[role.type]: _name(role.parts), _MEMBER_FIELDS[grantee.type]: _name(grantee.parts)}
    return _resource(kind, (*role.parts, "TO", *grantee.parts), spec, held)


def _future_ownership(role: Principal, grant: Grant) -> ImportedResource:
    plural, container = SECURABLES[grant.type].plural, "inSchema" if grant.parts[1:] else "inDatabase"
    spec = {
        _PRIVILEGE_KINDS[role.type][1]: _name(role.parts),
        "future": {"objectTypePlural": plural, container: _name(grant.parts)},
    }
    name = (*role.parts, f"OWNS FUTURE {plural}".replace(" ", "_"), *grant.parts)
    return ImportedResource("GrantOwnership", name, spec, group=role_group(*role.parts))


def _privilege_grant(held: HeldGrant, privileges: Collection[str]) -> ImportedResource:
    grantee, grant = held.grantee, held.grant
    kind, field = _PRIVILEGE_KINDS[grantee.type]
    spec = {field: _name(grantee.parts), "privileges": sorted(privileges), **_securable(held)}
    # A later import of another privilege on the same object must not reuse the name.
    words = (min(privileges), *(held.object_type.split()[:2] if grant.future else () if grant.parts else ("ACCOUNT",)))
    return _resource(kind, (*grantee.parts, "_".join(words).replace(" ", "_"), *grant.parts), spec, held)


def _resource(kind: str, name: tuple[str, ...], spec: dict[str, Any], held: HeldGrant) -> ImportedResource:
    group = role_group(*held.grantee.parts) if held.grantee.is_role else ("shares", *held.grantee.parts)
    return ImportedResource(kind, name, spec | ({"withGrantOption": True} if held.grant_option else {}), group=group)


def _securable(held: HeldGrant) -> dict[str, Any]:
    grant = held.grant
    name = with_arguments(join_exact(grant.parts), grant.arguments) if grant.parts[1:] else "".join(grant.parts)
    if held.grantee.type == "SHARE":
        return {f"on{grant.type.rpartition(' ')[2].capitalize()}": name}
    if grant.type == "SCHEMA" and not held.inherited:
        return {"onSchema": {"futureSchemasInDatabase" if grant.future else "schemaName": name}}
    if grant.future:
        container = {("inAccount", "inDatabase", "inSchema")[len(grant.parts)]: name or True}
        objects = {"objectTypePlural": SECURABLES[grant.type].plural, **container}
        return {"onSchemaObject": {"inherited" if held.inherited else "future": objects}}
    if not grant.parts:
        return {"onAccount": True}
    if held.grantee.type == "DATABASE ROLE" and grant.type == "DATABASE":
        return {"onDatabase": name}
    return {"onSchemaObject" if grant.parts[1:] else "onAccountObject": {"objectType": grant.type, "objectName": name}}


def _name(parts: tuple[str, ...]) -> str:
    """Return the value of a field that has either one exact name or a dotted name."""
    return join_exact(parts) if parts[1:] else parts[0]
