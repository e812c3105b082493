"""The report of a RoleAccess on the undeclared grants of a role that no resource manages, such as SYSADMIN.

A manifest that lists the members of SYSADMIN looks complete, so a further member must not go unnoticed. Nothing is
revoked, because the role is not Freehold's. A managed role has the report of its own resource (`grants/roles.py`).
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from freehold.api.common import UNDECLARED_COLUMN, UNDECLARED_MEMBERS_COLUMN
from freehold.api.reasons import Reason
from freehold.base.identity import Identity, Name
from freehold.base.large_inputs import in_thread_if_many
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import Object
from freehold.snowflake.grants.entries import Parts, parse_entry
from freehold.snowflake.grants.grant import Grantee
from freehold.snowflake.kinds.grants.role_access import ROLE_ACCESS, RoleAccessSpec
from freehold.snowflake.planner.grants.listings import GranteeGrants, TypedName
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.planner.grants.undeclared import RoleGrants, Undeclared, format_note
from freehold_controllers.common.status import UNDECLARED_GRANTS
from freehold_controllers.snowflake.managed.base.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.base.handler import ReconcileContext, ScopeReads
from freehold_controllers.snowflake.managed.base.prepare import PreparedResource
from freehold_controllers.snowflake.managed.base.undeclared import RoleSearch


class WatchHashes(NamedTuple):
    """Hashes that change with the undeclared privileges and members of a role. Each is empty if it is not watched."""

    privileges: str = ""
    members: str = ""

    def add_to(self, fingerprint: str | None) -> str | None:
        """Return the fingerprint of a RoleAccess with these hashes. It starts with privileges and ends with members."""
        return fingerprint and f"{self.privileges}{fingerprint}{self.members}"


async def report(
    ctx: ReconcileContext,
    prepared: PreparedResource,
    rules: Sequence[GrantRule],
    not_before: float,
    dropped: Collection[TypedName],
    *,
    is_too_large: bool,
) -> WatchHashes:
    """Set or clear the UndeclaredGrants condition of a RoleAccess. Raise `SnowflakeError` if Snowflake is unavailable.

    Args:
        rules: Its declared rules.
        not_before: Listings that were read after this monotonic time are used, such as those for these rules.
        dropped: The objects and grantees of the rules that were dropped. A dropped role has no grants to list.
        is_too_large: The privileges of the role may not fit in memory, and are not listed.
    """
    entry = parse_entry(prepared.resolved.names[0])
    if entry is None:
        return WatchHashes()
    found = Undeclared(Grantee.role(entry.role))
    note = ""
    hashes = WatchHashes()
    search = None
    if (found.role.type, Name(entry.role)) not in dropped:
        search = await _start(ctx.deps, prepared.managed, prepared.login.account.key, entry.role, not_before)
    if search:
        search = replace(search, own_rules=rules)
        only_members = is_too_large or (ctx.skips_privileges and not _reports_privileges(ctx.writer.resource))
        listed = await search.list_grants(only_members=only_members)
        hashes = await _hash(search, listed) if ctx.has_resyncs else hashes
        found = await search.find(listed)
        note = await _describe(search, found)
    reason = Reason.LISTING_INCOMPLETE if found.problem else Reason.NOT_DECLARED
    ctx.writer.count_undeclared_grants(found.count or None, found.member_count, found.role_count)
    # In a first apply, the other resources for the role may be next.
    ctx.writer.report_undeclared_grants(reason, note, suppress_event=True)
    return hashes


async def read_hashes(reads: ScopeReads, cached: Object, role: Parts) -> WatchHashes:
    """Return the hashes that `report` would return for a RoleAccess now, from the listings that a resync shares."""
    search = await _start_in_resync(reads, cached, role)
    return await _hash(search, await search.list_grants()) if search else WatchHashes()


async def has_only_declared_members(reads: ScopeReads, cached: Object, role: Parts) -> bool:
    """Return True if a RoleAccess reports no member, and would report none now."""
    if UNDECLARED_MEMBERS_COLUMN in (cached.status.get("showOutput") or {}):
        return False
    search = await _start_in_resync(reads, cached, role)
    return search is None or not (await search.find(await search.list_grants(only_members=True))).count


async def _start_in_resync(reads: ScopeReads, cached: Object, role: Parts) -> RoleSearch | None:
    resource = reads.deps.with_provider(cached)
    managed = ManagedResource(resource, ROLE_ACCESS, resource.parsed(RoleAccessSpec))
    return await _start(reads.deps, managed, reads.login.account.key, role, reads.started)


async def _start(
    deps: Dependencies, managed: ManagedResource, account: str, role: Parts, not_before: float
) -> RoleSearch | None:
    """Return the search of a RoleAccess, or None if it watches nothing, or another resource manages its role."""
    spec = managed.spec
    if not isinstance(spec, RoleAccessSpec) or spec.watched.members == spec.watched.privileges == "Ignore":
        return None
    if deps.claim_index.holder_of(Identity(account, Grantee.role(role).type, Name(role))):
        return None
    return await RoleSearch.start(deps, managed, role, not_before)


async def _hash(search: RoleSearch, listed: RoleGrants) -> WatchHashes:
    privileges = replace(listed, members={}, unknown_members=())
    members = replace(listed, privileges=GranteeGrants())
    return WatchHashes(
        "" if search.spec.undeclared_privileges == "Ignore" else await search.fingerprint(privileges),
        "" if search.spec.undeclared_members == "Ignore" else await search.fingerprint(members),
    )


async def _describe(search: RoleSearch, found: Undeclared) -> str:
    """Return the message of the condition, which is empty if there is nothing to report."""
    if not (found.count or found.problem):
        return ""
    may_name = await search.name_filter()
    describe = partial(format_note, found, may_name, {}, may_adopt=await search.may_adopt(), is_managed=False)
    return await in_thread_if_many(found.count, describe)


def _reports_privileges(resource: Object) -> bool:
    """Return True if the condition may be about more than members, so that a search for those cannot replace it."""
    if any(each.reason == Reason.LISTING_INCOMPLETE for each in get_conditions(resource, UNDECLARED_GRANTS)):
        return True
    columns = resource.status.get("showOutput") or {}
    return columns.get(UNDECLARED_COLUMN) != columns.get(UNDECLARED_MEMBERS_COLUMN)
