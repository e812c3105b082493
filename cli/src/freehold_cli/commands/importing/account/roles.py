"""The roles and privileges that a role or user has, directly or by inheritance. They are read only as far as needed."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Collection, Coroutine, Iterable
from functools import partial
from typing import Any, TypeVar

from freehold.base.concurrency import run_concurrently
from freehold.snowflake.access.listed_grant import PUBLIC, ListedGrant, Principal
from freehold.snowflake.grants.grant import CONTAINER_TYPES, OWNERSHIP, Grant
from freehold_cli.library.account.grant_listings import GrantReader, Listing
from freehold_cli.library.account.reader import AccountReader

K = TypeVar("K")
V = TypeVar("V")


def on_account(privilege: str) -> Grant:
    """Return an account privilege."""
    return Grant(privilege, "ACCOUNT", ())


def container_usage(container: tuple[str, ...]) -> list[Grant]:
    """Return the privileges that resolve a name in a database or schema. The account, (), needs none."""
    return [
        Grant("USAGE", each, container[:depth]) for depth, each in enumerate(CONTAINER_TYPES[1 : len(container) + 1], 1)
    ]


def _once(read: Callable[[K], Coroutine[Any, Any, V]]) -> Callable[[K], Awaitable[V]]:
    tasks: dict[K, asyncio.Task[V]] = {}

    def get(key: K) -> Awaitable[V]:
        if key not in tasks:
            tasks[key] = asyncio.create_task(read(key))
        return tasks[key]

    return get


class RoleGrants:
    """Sends each listing once. A grant that is hidden from the role counts as missing.

    So does one whose listing fails, unless `is_strict`. The error is then raised instead of the answer False, which
    would give a resource another useRole. The `unread` roles are Snowflake's own, and count as having no grants.

    Attributes:
        listings: Has the listings that could not be read.
        grants_to: Returns the roles of a grantee, and its privileges on the account and on account-level objects.
    """

    def __init__(self, reader: AccountReader, *, is_strict: bool, unread: Collection[Principal] = ()) -> None:
        self._unread = unread
        self._is_strict = is_strict
        self.listings = GrantReader(reader.query, reader.session.role)
        self.grants_to = _once(self._read_grants_to)
        self._grants_on = _once(self.listings.grants_on)
        self._members_of = _once(self.listings.members_of)
        self._search = _once(self._search_below)

    async def inherits(self, grantee: Principal, roles: Iterable[Principal]) -> bool:
        """Return True if a role or user is one of the roles, or inherits one."""
        return await self._search((grantee, frozenset(roles), None))

    async def has(self, role: Principal, grant: Grant) -> bool:
        """Return True if a role has a privilege. On a database or schema, any privilege counts."""
        # SHOW GRANTS ON ACCOUNT may be incomplete, so account privileges are also looked up by role.
        if await self._search((role, await self._holders(grant), None if grant.parts else grant)):
            return True
        if grant.parts:
            self._raise_if_failed([Listing.on(grant)])
        return False

    async def account_grants(self) -> Collection[ListedGrant]:
        """Return the grants on the account, as far as Snowflake lists them."""
        return await self._grants_on(on_account(""))

    def _raise_if_failed(self, listings: Iterable[Listing]) -> None:
        for listing in listings:
            if self._is_strict and listing in self.listings.failed:
                raise self.listings.failed[listing].with_traceback(None)

    async def roles_with(self, grant: Grant) -> set[Principal]:
        """Return the account roles that have a privilege."""
        found, latest = set[Principal](), await self._holders(grant)
        self._raise_if_failed([Listing.on(grant)])
        while latest := frozenset(each for each in latest - found if each.type == "ROLE"):
            found |= latest
            listings = await run_concurrently([partial(self.listings.members_of, each) for each in sorted(latest)])
            latest = frozenset(listed.grantee for each in listings for listed in each)
        return found

    async def _holders(self, grant: Grant) -> frozenset[Principal]:
        grants = await self._grants_on(grant._replace(privilege=""))
        if grant.type not in CONTAINER_TYPES[1:]:
            grants = [each for each in grants if each.grant.privilege in (grant.privilege, OWNERSHIP)]
        return frozenset(each.grantee for each in grants)

    async def _read_grants_to(self, grantee: Principal) -> Collection[ListedGrant]:
        grants = () if grantee in self._unread else await self.listings.grants_to(grantee, futures=False)
        return [
            each for each in grants if each.granted_role or len(each.grant.parts) <= 1 or each.grant.type == "SHARE"
        ]

    async def _search_below(self, search: tuple[Principal, frozenset[Principal], Grant | None]) -> bool:
        """Walk down from a grantee until one of the roles, or a role with the privilege, is found."""
        start, wanted, privilege = search
        # A database role has only database roles and privileges of its own database.
        containers = {(), *(each.parts[:-1] for each in wanted)}
        seen, latest = set[Principal](), {start, PUBLIC}
        while latest and wanted.isdisjoint(latest):
            seen |= latest
            listings = await run_concurrently([partial(self.grants_to, each) for each in sorted(latest)])
            grants = [listed for each in listings for listed in each]
            if any(each.grant == privilege for each in grants):
                return True
            latest = {role for each in grants if (role := each.granted_role) and role.parts[:-1] in containers} - seen
        if latest:
            return True
        below = [Listing.to(grantee) for grantee in sorted(seen)]
        if any(listing in self.listings.failed for listing in below) and await self._is_above(start, wanted):
            return True
        self._raise_if_failed(below)
        return False

    async def _is_above(self, grantee: Principal, roles: frozenset[Principal]) -> bool:
        """Walk up from some roles until a grantee is found. This avoids the long listing of a role like SYSADMIN."""
        seen = set[Principal]()
        latest = set(roles)
        while latest and latest.isdisjoint((grantee, PUBLIC)):
            seen |= latest
            reads = [partial(self._members_of, role) for role in sorted(latest) if role.is_role]
            latest = {listed.grantee for members in await run_concurrently(reads) for listed in members} - seen
        return bool(latest)
