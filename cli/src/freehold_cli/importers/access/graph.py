"""The role hierarchy below a user or role, and above the roles that can read a table.

The rules are from "Overview of Access Control" in the Snowflake documentation. Every user and account role has PUBLIC.
The owner of an object has all privileges on it, but the owner of a role does not inherit from it. An object can be used
only with some privilege on its database and on its schema.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property

from freehold.base.identifiers import qualified_as_needed
from freehold.snowflake.kinds.grants.access_grants import Grant
from freehold_cli.importers.access.account import AccountGrants, with_imported_privileges
from freehold_cli.importers.access.held import IMPORTED_PRIVILEGES, OWNERSHIP, PUBLIC, HeldGrant, Principal
from freehold_cli.importers.inventory import is_system_database

_CONTAINER_TYPES = ("DATABASE", "SCHEMA")
_HAVE_PUBLIC = ("ROLE", "USER")
_STEP = "Reading grants"

Edges = Mapping[Principal, Sequence[HeldGrant]]


def _public_grant(grantee: Principal) -> HeldGrant:
    """Return the implicit grant of PUBLIC, which SHOW GRANTS does not list."""
    return HeldGrant(grantee, Grant("USAGE", PUBLIC.type, PUBLIC.parts), built_in=True)


def _describe_container(parts: tuple[str, ...]) -> str:
    return f"{_CONTAINER_TYPES[len(parts) - 1]} {qualified_as_needed(parts)}"


@dataclass(frozen=True)
class Reach:
    """The grants to a user or role, and to each role that it inherits from, by grantee."""

    subject: Principal
    grants: Edges

    @cached_property
    def _containers(self) -> set[tuple[str, ...]]:
        """The databases and schemas with any privilege. An inherited grant on all schemas is its container and ""."""
        held = (each for listing in self.grants.values() for each in listing if each.grant.type in _CONTAINER_TYPES)
        return {
            (*each.grant.parts, "") if each.grant.is_inherited else each.grant.parts
            for each in held
            if each.grant.is_inherited or not each.grant.future
        }

    def missing_containers(self, held: HeldGrant) -> list[str]:
        """Return the database and the schema of a grant's object on which the subject has no privilege."""
        grant = held.grant
        if held.built_in or held.granted_role or not held.recognized:
            return []
        outer = (grant.parts[:depth] for depth in range(1, len(grant.parts) + grant.future))
        return [
            _describe_container(each)
            for each in outer
            if self._containers.isdisjoint((each, *(((each[0], ""), ("",)) if each[1:] else ())))
        ]


@dataclass(frozen=True)
class Readers:
    """The users and roles that have SELECT on a table or view, or own it.

    Attributes:
        table: Exact name parts.
        direct: The grants on the table that allow reading.
        on_containers: The grants on the database and on the schema, by their name parts.
        members: The grants of each role that has any of these grants or inherits it.
    """

    table: tuple[str, ...]
    direct: Sequence[HeldGrant]
    on_containers: Mapping[tuple[str, ...], Sequence[HeldGrant]]
    members: Edges

    def heirs(self, grants: Iterable[HeldGrant]) -> set[Principal]:
        """Return the grantees, and the users and roles that were granted one of them directly or indirectly."""
        found, latest = set[Principal](), {each.grantee for each in grants}
        while latest:
            found |= latest
            latest = {each.grantee for role in latest for each in self.members.get(role, ())} - found
        return found

    @cached_property
    def _with_container(self) -> dict[tuple[str, ...], set[Principal]]:
        return {parts: self.heirs(grants) for parts, grants in self.on_containers.items()}

    def missing_containers(self, principal: Principal) -> list[str]:
        """Return the database and the schema on which a grantee has no privilege."""
        own = {principal} if principal.type == "SHARE" else {principal, PUBLIC}
        return [_describe_container(parts) for parts, heirs in self._with_container.items() if heirs.isdisjoint(own)]

    @cached_property
    def edges(self) -> Edges:
        """`members`, and the implicit grant of PUBLIC to the roles that have a container which PUBLIC lacks."""
        heirs = (each for found in self._with_container.values() if PUBLIC not in found for each in found)
        with_public = {each for each in heirs if each.type in _HAVE_PUBLIC}
        below = {each.grantee for role in with_public for each in self.members.get(role, ()) if role.type == "ROLE"}
        return {**self.members, PUBLIC: [_public_grant(each) for each in sorted(with_public - below)]}

    @cached_property
    def with_privilege(self) -> set[Principal]:
        """The grantees that have the privilege on the table. PUBLIC replaces those that have it in no other way."""
        found = self.heirs(self.direct)
        return found | self.heirs(self.edges[PUBLIC]) if PUBLIC in found else found

    @cached_property
    def _able(self) -> set[Principal]:
        return {each for each in self.with_privilege if not self.missing_containers(each)}

    @cached_property
    def _with_able_role(self) -> set[Principal]:
        return {each.grantee for role in self._able for each in self.members.get(role, ())}

    def needs_secondary_roles(self, principal: Principal) -> bool:
        """Return True for a user who can read the table, but not with a single role."""
        has_role = principal in self._with_able_role or PUBLIC in self._able
        return principal.type == "USER" and principal in self._able and not has_role

    @property
    def container_grants(self) -> list[HeldGrant]:
        """The grants on the database and the schema that reach a grantee with the privilege on the table."""
        grants = (each for listing in self.on_containers.values() for each in listing)
        return [each for each in grants if each.grantee == PUBLIC or self.heirs([each]) & self.with_privilege]


async def read_reach(account: AccountGrants, subject: Principal) -> Reach:
    """Read the hierarchy below a user or role. Raises as `GrantReader` does."""

    async def read(grantee: Principal) -> list[HeldGrant]:
        if grantee != subject and grantee.parts[1:] and is_system_database(grantee.parts[0]):
            # Snowflake defines these roles, and PUBLIC has many of them.
            return []
        grants = [each for each in await account.reader.grants_to(grantee) if each.granted_role != PUBLIC]
        has_public = grantee == subject != PUBLIC and subject.type in _HAVE_PUBLIC
        return [*grants, _public_grant(subject)] if has_public else grants

    grants = await _walk(account, [subject], read, lambda each: each.granted_role)
    shared = await account.shared_databases()
    return Reach(subject, {grantee: with_imported_privileges(each, shared) for grantee, each in grants.items()})


async def read_readers(account: AccountGrants, table: tuple[str, ...]) -> Readers:
    """Read the grants on a table and on its containers, and the hierarchy above them. Raises as `GrantReader` does."""
    grants = await account.reader.grants_on(Grant("", "TABLE", table))
    direct = [each for each in grants if each.plain_privilege in ("SELECT", OWNERSHIP)]
    containers = [Grant("", each, table[:depth]) for depth, each in enumerate(_CONTAINER_TYPES, start=1)]
    on_containers = {each.parts: await account.reader.grants_on(each) for each in containers}
    if table[0] in await account.shared_databases():
        on_database = with_imported_privileges(on_containers[table[:1]], table[:1])
        direct += (each for each in on_database if each.grant.privilege in (IMPORTED_PRIVILEGES, OWNERSHIP))
        on_containers = {}

    def as_role(held: HeldGrant) -> Principal | None:
        return held.grantee if held.grantee.is_role and held.grantee != PUBLIC else None

    held = (*direct, *(each for listing in on_containers.values() for each in listing))
    roles = {role for each in held if (role := as_role(each))}
    return Readers(table, direct, on_containers, await _walk(account, roles, account.reader.members_of, as_role))


async def _walk(
    account: AccountGrants,
    start: Collection[Principal],
    read: Callable[[Principal], Awaitable[list[HeldGrant]]],
    follow: Callable[[HeldGrant], Principal | None],
) -> Edges:
    """Read each principal once, so a cycle ends the walk."""
    edges: dict[Principal, list[HeldGrant]] = {}
    while pending := sorted(set(start) - edges.keys()):
        listings = await account.progress.map(_STEP, read, pending)
        edges |= zip(pending, listings, strict=True)
        start = [role for listing in listings for each in listing if (role := follow(each))]
    return edges
