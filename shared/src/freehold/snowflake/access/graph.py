"""The users, roles and shares of an account, with their grants.

The rules are from "Overview of Access Control" in the Snowflake documentation. Every user and account role has PUBLIC.
The owner of an object has all privileges on it, but the owner of a role does not inherit from it. An object can be used
only with some privilege on its database and on its schema. A user has all its roles at once, as secondary roles.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from freehold.base.identifiers import qualified_as_needed
from freehold.snowflake.access.held import PUBLIC, SYSTEM_DATABASE, HeldGrant, Principal, merge
from freehold.snowflake.kinds.grants.access_grants import CONTAINER_TYPES, OWNERSHIP, Grant
from freehold.snowflake.sql.bindings import INHERITED
from freehold.snowflake.sql.privileges import PRIVILEGED_ROLES

Container = tuple[str, ...]
"""The exact name parts of a database or schema."""
Principals = frozenset[Principal]


class Privilege(NamedTuple):
    """The right to use a privilege, or with `grant_option` the right to grant it."""

    grant: Grant
    grant_option: bool = False

    @property
    def canonical(self) -> Privilege:
        return Privilege(self.grant.canonical, self.grant_option)

    def __str__(self) -> str:
        option = " WITH GRANT OPTION" if self.grant_option else ""
        return f"{self.grant.privilege} ON {HeldGrant(PUBLIC, self.grant).securable}{option}"


def privileges_of(held: HeldGrant) -> Iterator[Privilege]:
    """Yield the rights in a grant. A role is no right by itself, unless it has rights that no listing shows."""
    role = held.granted_role
    if role is None or is_provided_role(role) or (role.type == "ROLE" and role.parts[0] in PRIVILEGED_ROLES):
        yield Privilege(held.grant)
    if held.grant_option:
        yield Privilege(held.grant, grant_option=True)


def is_provided_role(role: Principal) -> bool:
    """Return True for a role of the SNOWFLAKE database. Snowflake defines their privileges."""
    return role.type == "DATABASE ROLE" and role.parts[0] == SYSTEM_DATABASE


def has_public(principal: Principal) -> bool:
    """Return True for a user or account role."""
    return principal.type in ("ROLE", "USER")


def containers_of(grant: Grant) -> tuple[Container, ...]:
    """Return the database and the schema without which a grant cannot be used."""
    if grant.is_membership:
        return ()
    return tuple(grant.parts[:depth] for depth in range(1, len(grant.parts) + grant.future))


def describe_container(container: Container) -> str:
    """Return a text such as `SCHEMA D.S`."""
    return f"{CONTAINER_TYPES[len(container)]} {qualified_as_needed(container)}"


class AccessGraph:
    """The grants of any part of an account. A grant that it lacks can only add access. `Coverage` has their resources.

    Attributes:
        grants: Each grant once.
        principals: The grantees, the granted roles, and the further ones that were given.
        disabled: The users who cannot log in, and so have no access.
    """

    def __init__(
        self, grants: Iterable[HeldGrant], principals: Iterable[Principal] = (), disabled: Iterable[Principal] = ()
    ) -> None:
        self.grants, self.disabled = merge(grants), frozenset(disabled)
        self._by_grantee = defaultdict[Principal, list[HeldGrant]](list)
        self._by_grant = defaultdict[Grant, list[HeldGrant]](list)
        self._by_container = defaultdict[tuple[str, Container], list[HeldGrant]](list)
        self._members = defaultdict[Principal, list[HeldGrant]](list)
        self._roles = defaultdict[Principal, list[Principal]](list)
        for held in self.grants:
            grant = held.grant
            self._by_grantee[held.grantee].append(held)
            self._by_grant[grant.canonical].append(held)
            if role := held.granted_role:
                self._members[role].append(held)
                self._roles[held.grantee].append(role)
            elif grant.type in CONTAINER_TYPES and (grant.is_inherited or not grant.future):
                self._by_container[grant.type, grant.parts].append(held)
        self.principals = frozenset((*principals, *self._by_grantee, *self._members, PUBLIC))
        self._reached: dict[Principals, Principals] = {}
        self._allowed: dict[tuple[Principals, tuple[Container, ...]], Principals] = {}

    # --- The hierarchy ---

    def grants_to(self, grantee: Principal) -> Sequence[HeldGrant]:
        """Return the privileges and roles that are granted directly."""
        return self._by_grantee.get(grantee, ())

    def roles_of(self, grantee: Principal) -> Sequence[Principal]:
        """Return the roles that are granted directly, or the shares of a consumer account."""
        return self._roles.get(grantee, ())

    def members_of(self, role: Principal) -> Sequence[HeldGrant]:
        """Return the grants of a role."""
        return self._members.get(role, ())

    def inherited(self, grantees: Iterable[Principal]) -> set[Principal]:
        """Return the grantees and all roles below them, without the implicit grants of PUBLIC."""
        return _closure(grantees, self.roles_of)

    def heirs(self, grantees: Iterable[Principal]) -> set[Principal]:
        """Return the grantees and all principals above them, without the implicit grants of PUBLIC."""
        return _closure(grantees, lambda role: (each.grantee for each in self.members_of(role)))

    def reached(self, grantees: Principals) -> Principals:
        """Return the `heirs`, and every user and account role if PUBLIC is among them."""
        if grantees not in self._reached:
            found = self.heirs(grantees)
            if PUBLIC in found:
                found.update(filter(has_public, self.principals))
            self._reached[grantees] = frozenset(found)
        return self._reached[grantees]

    # --- Privileges ---

    def grants_of(self, privilege: Privilege) -> list[HeldGrant]:
        """Return the grants that include a privilege: its own, the ownership of its object, and inherited grants."""
        grant = privilege.grant.canonical
        found = [each for each in self._by_grant.get(grant, ()) if each.grant_option or not privilege.grant_option]
        is_use_of_role = grant.is_membership and not privilege.grant_option
        if grant.privilege != OWNERSHIP and not is_use_of_role:
            found += self._by_grant.get(grant._replace(privilege=OWNERSHIP), ())
        for depth in range(0 if privilege.grant_option else len(grant.parts) + grant.future):
            inherited = Grant(f"{INHERITED} {grant.privilege}", privilege.grant.type, grant.parts[:depth], future=True)
            found += self._by_grant.get(inherited, ())
        return found

    def grants_on_container(self, container: Container) -> list[HeldGrant]:
        """Return the grants of any privilege on a database or schema, including inherited grants."""
        keys = ((CONTAINER_TYPES[len(container)], container[:depth]) for depth in range(len(container) + 1))
        return [each for key in keys for each in self._by_container.get(key, ())]

    def holders(self, privilege: Privilege) -> Principals:
        """Return the grantees of `grants_of`."""
        return frozenset(each.grantee for each in self.grants_of(privilege))

    def with_container(self, container: Container) -> Principals:
        """Return the principals that have any privilege on a database or schema."""
        return self.reached(frozenset(each.grantee for each in self.grants_on_container(container)))

    def missing_containers(self, principal: Principal, grant: Grant) -> list[Container]:
        """Return the database and the schema of a grant's object on which a principal has no privilege."""
        return [each for each in containers_of(grant) if principal not in self.with_container(each)]

    def allowed(self, privilege: Privilege) -> Principals:
        """Return the principals that can use a privilege. Privileges with equal grantees share one result."""
        key = holders, containers = self.holders(privilege), containers_of(privilege.grant)
        if key not in self._allowed:
            found = self.reached(holders).intersection(*map(self.with_container, containers))
            self._allowed[key] = found - self.disabled
        return self._allowed[key]


def _closure(start: Iterable[Principal], follow: Callable[[Principal], Iterable[Principal]]) -> set[Principal]:
    found, latest = set[Principal](), set(start)
    while latest:
        found |= latest
        latest = {each for principal in latest for each in follow(principal)} - found
    return found
