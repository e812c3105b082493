"""Conversion of existing grants to RoleAccess, and to the other grant kinds where RoleAccess has no field for them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from functools import cache

from freehold.base.text import format_time
from freehold.snowflake.access.listed_grant import ListedGrant, Principal
from freehold.snowflake.grants.entries import Entry, Parts, is_pattern
from freehold.snowflake.grants.grant import MEMBER, OWNERSHIP, ROLE_TYPES, Grant
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.kinds.grants.role_access import LIST_BY_TYPE, MAX_ENTRIES, ROLE_ACCESS, imported_spec
from freehold.snowflake.model.capabilities import FoundGrant, spec_name
from freehold.snowflake.sql.bindings import is_valid_privilege
from freehold.snowflake.sql.privileges import SYSTEM_ROLES, single_privilege_error
from freehold.snowflake.sql.securables import INSTANCE, SECURABLES
from freehold_cli.commands.importing.access.folding import fold
from freehold_cli.commands.importing.result import ImportedResource, role_group
from freehold_cli.library.account.objects import Objects

_DECLARED = {name: kind.imports.grants for name, kind in KINDS.items() if kind.imports.grants}
_GROUPS = {"SHARE": "shares", "APPLICATION": "applications"}
"""The folders for the grants to the grantees that no RoleAccess can name."""

GRANT_KINDS = (ROLE_ACCESS.name, *_DECLARED)
"""The kinds that grants are imported as."""


@cache
def _kind_for(grantee_type: str, privilege: str, object_type: str) -> str:
    """Return the kind that declares such grants, or an empty string."""
    for name, declared in _DECLARED.items():
        if grantee_type in declared.grantees and declared.accepts(privilege, object_type):
            return name
    return ""


def why_not_importable(listed: ListedGrant) -> str:
    """Return the reason that no kind can manage a grant, or an empty string."""
    grant, grantee = listed.grant, listed.grantee
    if not listed.recognized:
        return f"no kind manages grants on {grant.type}, or the name is not recognized"
    if grant.type == INSTANCE:
        return "the class of the instance is not known; import with a role that can see the instance"
    if listed.grant_option and (grant.provided_role or grantee.type == "APPLICATION"):
        return "no kind makes this grant with the grant option"
    if grant.future and grantee.type == "APPLICATION":
        return "no kind makes a future or inherited grant to an application"
    if not _kind_for(grantee.type, grant.privilege, grant.type):
        granted = f"a {grant.type.lower()}" if grant.is_membership else f"privileges on {grant.type}"
        return f"no kind grants {granted} to a {grantee.type.lower()}"
    if grant.is_membership or grant.provided_role or grant.privilege == OWNERSHIP:
        return ""
    return _privilege_problem(listed.grant.plain_privilege, grant.type)


@cache
def _privilege_problem(privilege: str, object_type: str) -> str:
    if not is_valid_privilege(privilege) or (object_type in SECURABLES and not SECURABLES[object_type].grantable):
        return f"no kind grants {privilege} on {object_type}"
    return single_privilege_error(privilege, object_type, 1).partition(";")[0]


def fits_role_access(listed: ListedGrant) -> bool:
    """Return True if RoleAccess has a field for an importable grant."""
    if listed.grant.privilege == OWNERSHIP:
        return SECURABLES[listed.grant.type].supports_future_ownership and not is_pattern(listed.grant.parts)
    if listed.grant.provided_role:
        return listed.grantee.is_role and not is_pattern(listed.grant.path)
    is_special = listed.grant_option or (listed.grant.is_inherited and not listed.grant.parts)
    return not (is_special or listed.grant.type == "ACCOUNT" or listed.grantee.type in _GROUPS)


def declaring_role(listed: ListedGrant, selected: Collection[Principal]) -> Principal:
    """Return the role whose RoleAccess has a grant. A system role is listed among the members of the granted role."""
    grantee, granted = listed.grantee, listed.granted_role
    is_system_role = grantee.type == "ROLE" and grantee.parts[0] in SYSTEM_ROLES
    if granted and (not grantee.is_role or (granted in selected and (is_system_role or grantee not in selected))):
        return granted
    return grantee


def role_resources(
    role: Principal,
    grants: Iterable[ListedGrant],
    objects: Objects,
    *,
    implied: Iterable[Grant] = (),
    existing: int = 0,
) -> list[ImportedResource]:
    """Return the resources of `convert_role`, with which every grant is declared."""
    return convert_role(role, grants, objects, implied=implied, existing=existing)[0]


def convert_role(
    role: Principal,
    grants: Iterable[ListedGrant],
    objects: Objects,
    *,
    implied: Iterable[Grant] = (),
    unnamed: Collection[Parts] = (),
    existing: int = 0,
) -> tuple[list[ImportedResource], tuple[Grant, ...]]:
    """Return the RoleAccess of a role with resources for the grants that remain, and the omitted grants.

    Args:
        role: The role.
        grants: Grants that `fits_role_access` accepts, to the role or of the role.
        objects: As for `fold`.
        implied, unnamed: As for `fold`.
        existing: The number of RoleAccess resources that the role has. New ones get other names.
    """
    single, privileges = [], []
    until_by_user = {}
    for each in grants:
        if each.expires_on:
            until_by_user[each.grantee.parts[0]] = format_time(each.expires_on)
        if each.grantee != role:
            single.append(Entry(role.parts, each.grantee.type, each.grantee.parts, privileges=(MEMBER,)))
        elif each.grant.is_membership or each.grant.provided_role or each.grant.privilege == OWNERSHIP:
            single.append(Entry(role.parts, each.grant.type, each.grant.parts, privileges=(each.grant.privilege,)))
        else:
            privileges.append(each.grant)
    folded = fold(role.parts, privileges, objects, implied, unnamed)
    entries = sorted((*single, *folded.entries), key=_entry_order)
    resources = []
    for number, start in enumerate(range(0, len(entries), MAX_ENTRIES), start=existing + 1):
        spec = imported_spec(role.parts, entries[start : start + MAX_ENTRIES], until_by_user)
        name = role.parts if number == 1 else (*role.parts, str(number))
        resources.append(ImportedResource(ROLE_ACCESS.name, name, spec, group=role_group(*role.parts)))
    resources += other_resources(ListedGrant(role, each) for each in folded.remaining)
    return resources, folded.omitted


def _entry_order(entry: Entry) -> tuple[object, ...]:
    is_object = entry.type not in (*LIST_BY_TYPE, *ROLE_TYPES) and MEMBER not in entry.privileges
    return is_object, entry.parts, entry.type, entry.arguments or (), entry.level or "~", entry.privileges


def other_resources(grants: Iterable[ListedGrant]) -> Iterator[ImportedResource]:
    """Yield one resource for each kind, grantee, securable and grant option. The grants must be importable."""
    groups: defaultdict[tuple[str, ListedGrant], list[ListedGrant]] = defaultdict(list)
    for each in sorted(grants, key=lambda each: each.sort_key):
        shared = each if each.grant.provided_role else each.without_privilege
        groups[_kind_for(each.grantee.type, each.grant.privilege, each.grant.type), shared].append(each)
    for (kind, listed), members in groups.items():
        declared, grantee, grant = _DECLARED[kind], listed.grantee, listed.grant
        privileges = [each.grant.plain_privilege for each in members]
        found = FoundGrant(privileges, grant.type, grant.parts, grant.arguments, grant.future, grant.is_inherited)
        spec: dict[str, object] = {declared.grantees[grantee.type]: spec_name(grantee.parts), **declared.fields(found)}
        if listed.grant_option:
            spec["withGrantOption"] = True
        if listed.expires_on:
            spec["until"] = format_time(listed.expires_on)
        role = grantee.parts if grantee.is_role else grant.parts
        if grantee.type in _GROUPS:
            group = (_GROUPS[grantee.type], *grantee.parts)
        elif grant.type == "APPLICATION" and not grantee.is_role:
            group = (_GROUPS[grant.type], *grant.parts)
        else:
            group = role_group(*role)
        yield ImportedResource(kind, _resource_name(members[0]), spec, group=group)


def _resource_name(first: ListedGrant) -> tuple[str, ...]:
    grantee, grant = first.grantee, first.grant
    if grant.is_membership or grant.provided_role:
        return *grant.path, "TO", *grantee.parts
    if grant.privilege == OWNERSHIP:
        words = ["OWNS FUTURE", SECURABLES[grant.type].plural]
    else:
        # A later import of another privilege on the same object must not reuse the name.
        words = [
            first.grant.plain_privilege,
            *(first.object_type.split()[:2] if grant.future or not grant.parts else ()),
        ]
    return *grantee.parts, "_".join(words).replace(" ", "_"), *grant.parts
