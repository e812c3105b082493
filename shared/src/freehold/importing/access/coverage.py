"""The resources whose claims cover a grant."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import datetime

from freehold.api.access import WILDCARD
from freehold.base.identifiers import InvalidName
from freehold.base.identity import Binding, Name, namespace_class_of
from freehold.claims.model import Claim, ClaimSpec, Holder
from freehold.importing.access.held import OWNERSHIP, HeldGrant, Principal
from freehold.snowflake.kinds.grants.access_entries import Entry, Inventory, Selector, is_pattern, parse_entry
from freehold.snowflake.kinds.grants.access_grants import MEMBER, Grant, depth_of, parse_binding
from freehold.snowflake.model.bulk_grants import parse_scope
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.privileges import show_grants_names
from freehold.snowflake.sql.securables import type_for_plural

_Key = tuple[Principal | None, Grant, bool]
"""The grantee, the canonical grant and whether it is inherited. Ownership has no grantee."""


class Coverage:
    """The claims of one account, indexed by the grants that they cover. A Released claim covers no grant."""

    def __init__(self, claims: Iterable[Claim] = ()) -> None:
        self._single: defaultdict[_Key, list[Holder]] = defaultdict(list)
        self._selectors: defaultdict[tuple[Principal, str], list[tuple[Selector, Holder]]] = defaultdict(list)
        self._future: dict[tuple[Principal, Grant], tuple[datetime, Holder]] = {}
        self._role_access: defaultdict[Principal, set[str]] = defaultdict(set)
        for claim in (each.spec for each in claims if each.spec.held):
            # A claim from a newer release may name a type that is not known.
            with suppress(InvalidName, KeyError):
                self._add(claim)

    def holders(self, held: HeldGrant, inventory: Inventory | None = None) -> list[Holder]:
        """Return the sorted resources that declare a grant, or else the one whose future grant has made it.

        The owner of an object is declared by a GrantOwnership or by the object's own resource. `inventory` tells an
        Iceberg table from a table, which SHOW GRANTS may not.
        """
        if not (self._single or self._selectors):
            return []
        grant, listed = _as_shown(held.grant), inventory or Inventory()
        is_owner = grant.privilege == OWNERSHIP
        found = [*self._single.get((None if is_owner else held.grantee, grant.canonical, held.inherited), ())]
        if not held.inherited:
            databases = (grant.parts[0], WILDCARD) if grant.parts else ()
            selectors = (each for name in databases for each in self._selectors.get((held.grantee, name), ()))
            found += (holder for selector, holder in selectors if selector.selects(grant, listed))
        unique = {each.key: each for each in found or self._future_holders(held)}
        return [unique[key] for key in sorted(unique)]

    def count_role_access(self, role: Principal) -> int:
        """Return the number of RoleAccess resources that a role has."""
        return len(self._role_access.get(role, ()))

    def _future_holders(self, held: HeldGrant) -> Iterator[Holder]:
        grant = held.grant
        for depth in range(1, 0 if grant.future else len(grant.parts)):
            future = self._future.get((held.grantee, Grant(grant.privilege, grant.type, grant.parts[:depth], True)))
            if future and held.created_on and held.created_on >= future[0]:
                yield future[1]

    def _add(self, claim: ClaimSpec) -> None:
        identity, holder = claim.identity.identity, claim.holder
        name = identity.name
        if isinstance(name, Name):
            self._add_single(
                None, Grant(OWNERSHIP, identity.namespace_class, name.parts, False, name.arguments), holder
            )
        elif entry := parse_entry(name):
            self._add_entry(entry, holder)
        elif scope := parse_scope(name):
            parts = (*scope.container, WILDCARD, WILDCARD)[: depth_of(scope.type.keyword)]
            selector = Selector((scope.privilege,), scope.type.keyword, parts, with_future=False)
            self._add_selector(_principal(*scope.grantee), selector, holder)
        elif parsed := parse_binding(name):
            grantee, grant = _principal(*parsed[0]), parsed[1]
            self._add_single(None if grant.privilege == OWNERSHIP else grantee, grant, holder)
            if grant.future and claim.ownership:
                self._future[grantee, grant] = claim.ownership.created_on, holder
        else:
            self._add_other(name, holder)

    def _add_entry(self, entry: Entry, holder: Holder) -> None:
        role = Principal.role(*entry.role)
        self._role_access[role].add(holder.namespaced_name)
        if MEMBER in entry.privileges:
            self._add_single(Principal(entry.type, entry.parts), Grant("USAGE", role.type, role.parts), holder)
            return
        for selector in entry.selectors:
            if selector.is_pattern:
                self._add_selector(role, selector, holder)
            else:
                for grant in selector.expand(Inventory()):
                    self._add_single(role, grant, holder)

    def _add_other(self, binding: Binding, holder: Holder) -> None:
        """Add ownership or an inherited grant. Ignore bindings that are no grants."""
        match binding.elements:
            case (str(keywords), Name(parts, arguments)) if keywords.startswith(f"{OWNERSHIP} ON "):
                target = keywords.removeprefix(f"{OWNERSHIP} ON ")
                if target.startswith("FUTURE "):
                    self._add_single(None, Grant(OWNERSHIP, _type_in(target), parts, future=True), holder)
                elif not target.startswith("ALL "):
                    self._add_single(
                        None, Grant(OWNERSHIP, namespace_class_of(target), parts, False, arguments), holder
                    )
            case _ if bindings.is_inherited(binding):
                parsed = bindings.parse_grant(binding)
                privilege = parsed.privilege.removeprefix(f"{bindings.INHERITED} ")
                grant = Grant(privilege, _type_in(str(parsed.securable[0])), parsed.parts, future=True)
                self._add_single(Principal(parsed.grantee_type, parsed.grantee.parts), grant, holder, inherited=True)

    def _add_single(self, grantee: Principal | None, grant: Grant, holder: Holder, inherited: bool = False) -> None:
        self._single[grantee, _as_shown(grant).canonical, inherited].append(holder)

    def _add_selector(self, grantee: Principal, selector: Selector, holder: Holder) -> None:
        self._selectors[grantee, WILDCARD if is_pattern(selector.parts[:1]) else selector.parts[0]].append(
            (selector, holder)
        )


def _as_shown(grant: Grant) -> Grant:
    """Return the grant with one spelling of its privilege, which may have several."""
    privilege = grant.privilege
    shown = show_grants_names(bindings.canonical_privilege(privilege) or privilege)[-1]
    return grant if shown == privilege else grant._replace(privilege=shown)


def _principal(*part: str | Name) -> Principal:
    """Convert `TO ROLE "R"` or `ROLE "R"`."""
    match part:
        case (str(keywords), Name(parts)):
            return Principal(keywords.removeprefix("TO "), parts)
    raise InvalidName(f"not a grantee: {part}")


def _type_in(keywords: str) -> str:
    """Return the object type in `FUTURE TABLES IN SCHEMA` or `ALL TABLES IN ACCOUNT`."""
    return type_for_plural(keywords.partition(" ")[2].rpartition(" IN ")[0]).keyword
