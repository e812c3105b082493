"""The access that a change removes from the manifests, and the part of it that other resources still give. Pure."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence

from freehold.snowflake.grants.grant import OWNERSHIP, ROLE_TYPES, Grant, Grantee
from freehold_cli.library.dry_run.later_access import DeclaredAccess, EarlierAccess

_Holder = tuple[str, Grantee]
"""An account, and a grantee in it."""

Membership = tuple[_Holder, _Holder]
"""A member, and its role."""

_SYSADMIN = Grantee.role(("SYSADMIN",))


class Removals:
    """Compares the access that the changed resources declared `earlier` with what is `remaining` in the manifests.

    `undeclared` is the access of all resources without a manifest, because one may give a role that another fills.
    """

    def __init__(
        self,
        earlier: Sequence[DeclaredAccess],
        remaining: Sequence[DeclaredAccess],
        undeclared: Sequence[DeclaredAccess],
    ) -> None:
        self._earlier = earlier
        self._remaining = remaining
        self._in_manifests = EarlierAccess(remaining, ())
        self._before = _Hierarchy([*earlier, *remaining])
        self._declared = _Hierarchy(remaining)
        self._actual = _Hierarchy([*remaining, *undeclared])
        removed = set(earlier).difference(remaining)
        self._losers = self._before.find_members(map(_holder_of, removed))
        former_members = {_holder_of(access) for access in removed if _granted_role(access)}
        self._leavers = {holder for holder in former_members if self._has_left(holder)}

    def _has_left(self, holder: _Holder) -> bool:
        """Return True for a user without a declared role, and for a group: a role for which nothing is declared."""
        own = self._declared.own.get(holder, ())
        if holder[1].type == "USER":
            return not any(map(_granted_role, own))
        return not own and holder[1] != _SYSADMIN

    def gives_role(self, kept: Sequence[DeclaredAccess], managed: Iterable[_Holder]) -> bool:
        """Return True if a resource gives someone a role of the manifests that these do not give, directly or not.

        The roles of the manifests are the `managed` ones, and those to which they give members or privileges.
        """
        declared = set(filter(None, map(membership_of, self._remaining)))
        roles = {*managed, *(role for _, role in declared)}
        roles.update(_holder_of(access) for access in self._remaining if not _granted_role(access))
        for member, role in set(filter(None, map(membership_of, kept))) - declared:
            if (self._actual.find_roles(role) & roles) - self._declared.find_roles(member):
                return True
        return False

    def find_beyond_manifests(self, kept: Sequence[DeclaredAccess]) -> list[DeclaredAccess]:
        """Return the access of a resource that has a grant which no manifest has."""
        return [access for access in kept if any(self._in_manifests.find_new_grants(access))]

    def find_repeated(self, kept: Sequence[DeclaredAccess]) -> list[tuple[Grantee, Grant]]:
        """Return the removed grants that a resource makes to the same grantee."""
        return _find_shared(kept, self._earlier, self._remaining)

    def find_of_leavers(self, kept: Sequence[DeclaredAccess]) -> list[DeclaredAccess]:
        """Return the roles that a resource gives to those who lose their last declared role."""
        return [access for access in kept if _granted_role(access) and _holder_of(access) in self._leavers]

    def find_inherited(self, kept: Sequence[DeclaredAccess]) -> list[tuple[Grantee, Grant]]:
        """Return the removed grants that a resource gives in another way, as through a second role that reads."""
        found = []
        for access in kept:
            losers = self._actual.find_members([_holder_of(access)]) & self._losers
            if not losers or access.grantee == _SYSADMIN:
                continue
            role = _granted_role(access)
            given = [access, *(self._actual.find_access(role) if role else ())]
            for loser in losers:
                states = (given, self._before.find_access(loser), self._declared.find_access(loser))
                found += _find_shared(*([item._replace(grantee=loser[1]) for item in state] for state in states))
        return found


class _Hierarchy:
    """Declared access by grantee. SYSADMIN is left out: it has every role, so any two roles would be related."""

    def __init__(self, declared: Iterable[DeclaredAccess]) -> None:
        self.own = defaultdict[_Holder, list[DeclaredAccess]](list)
        self._roles = defaultdict[_Holder, list[_Holder]](list)
        self._members = defaultdict[_Holder, list[_Holder]](list)
        for access in declared:
            if access.grantee == _SYSADMIN:
                continue
            holder = _holder_of(access)
            self.own[holder].append(access)
            if role := _granted_role(access):
                self._roles[holder].append(role)
                self._members[role].append(holder)

    def find_members(self, roles: Iterable[_Holder]) -> set[_Holder]:
        """Return the roles and all who have one of them, directly or not."""
        return _reach(roles, self._members)

    def find_roles(self, holder: _Holder) -> set[_Holder]:
        """Return a grantee and all its roles."""
        return _reach([holder], self._roles)

    def find_access(self, holder: _Holder) -> list[DeclaredAccess]:
        """Return the access of a grantee and of all its roles."""
        return [access for role in self.find_roles(holder) for access in self.own.get(role, ())]


def _reach(start: Iterable[_Holder], edges: dict[_Holder, list[_Holder]]) -> set[_Holder]:
    found = set(start)
    pending = list(found)
    while pending:
        new = set(edges.get(pending.pop(), ())) - found
        found |= new
        pending += new
    return found


def membership_of(access: DeclaredAccess) -> Membership | None:
    """Return None for access that is no membership."""
    role = _granted_role(access)
    return (_holder_of(access), role) if role else None


def _holder_of(access: DeclaredAccess) -> _Holder:
    return access.identity.account, access.grantee


def _granted_role(access: DeclaredAccess) -> _Holder | None:
    """Return the role of a membership, and None for any other access."""
    selector = access.selector
    if selector.type not in ROLE_TYPES or OWNERSHIP in selector.privileges:
        return None
    return access.identity.account, Grantee(selector.type, selector.parts)


def _find_shared(
    kept: Sequence[DeclaredAccess], earlier: Sequence[DeclaredAccess], remaining: Sequence[DeclaredAccess]
) -> list[tuple[Grantee, Grant]]:
    """Return the grants that the manifests declared `earlier` and no longer do, and that a leftover has `kept`.

    Either side can be the wider one: a leftover on one table of a removed schema, or on the schema of a removed table.
    """
    if not kept:
        return []
    in_remaining = EarlierAccess(remaining, ())
    found = set[tuple[Grantee, Grant]]()
    for narrower, wider in ((kept, earlier), (earlier, kept)):
        in_wider = EarlierAccess(wider, ())
        for access in narrower:
            shared = set(in_remaining.find_new_grants(access)).difference(in_wider.find_new_grants(access))
            found.update((access.grantee, grant) for grant in shared)
    return list(found)
