"""The future grants that a pattern implies and that are not made. Its new objects are granted at the next resync."""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Sequence
from functools import partial

from freehold.base.concurrency import run_concurrently
from freehold.snowflake.grants.entries import Parts
from freehold.snowflake.grants.grant import Grant, Grantee, parse_future_row, show_future_grants_in
from freehold.snowflake.observer.grant_listings import GrantReader
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner.grants.listings import Account
from freehold.snowflake.planner.grants.reports import FutureGrantLimits, shut_out
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.sql.securables import SECURABLES


async def find_limits(
    reader: GrantReader, rules: Sequence[GrantRule], account: Account, failed: Collection[Grant] | None
) -> FutureGrantLimits:
    """Return the limits on the missing future grants. `failed` is as `forbidden` of `GrantPlanner.plan`."""
    missing, held = set[Grant](), set[Grant]()
    for rule in (each for each in rules if each.declared):
        listed = account.grants_of(rule.grantee)
        for grant in (e for each in rule.permitted_selectors for e in each.future_grants(account.objects.inventory)):
            (held if listed.find(grant) else missing).add(grant)
    # A removed rule must not send a REVOKE for a future grant that it cannot have made.
    unconfirmed = (selector for rule in rules if rule.may_have_unlisted_grants for selector in rule.selectors)
    possible = (grant for selector in unconfirmed for grant in selector.future_grants(account.objects.inventory))
    unsupported = frozenset(await reader.find_unsupported((*missing, *possible)))
    missing -= unsupported
    if not missing:
        return FutureGrantLimits(unsupported=unsupported)
    forbidden = set[Grant]()
    if failed is not None:
        forbidden = missing.intersection(failed) | await _find_forbidden(reader, account, missing.difference(failed))
    allowed = missing - forbidden
    listed = account.grants_of(rules[0].grantee)
    on_databases = {each for each in (*held, *allowed, *listed.rows) if each.future and not each.parts[1:]}
    disabling = await _find_shut_out(reader.observer, allowed)
    return FutureGrantLimits(frozenset(forbidden), frozenset(disabling), frozenset(on_databases), unsupported)


async def _find_shut_out(observer: Observer, futures: Collection[Grant]) -> set[Grant]:
    """Return the `shut_out` of some missing future grants."""
    existing = await _read_existing(observer, (each.parts[:1] for each in futures if each.parts[1:]))
    existing |= await _read_existing(observer, (each.parts for each in shut_out(futures, existing)))
    return shut_out(futures, existing)


async def _find_forbidden(reader: GrantReader, account: Account, futures: Collection[Grant]) -> set[Grant]:
    """Return the future grants that the role has no right to make.

    They need MANAGE GRANTS, except for the owner of a managed access schema ("GRANT <privileges>", "Access control
    requirements", in the SQL reference).
    """
    observer = reader.observer
    if not futures or await observer.has_account_privilege("MANAGE GRANTS"):
        return set()
    own = await reader.read_listing(Grantee("ROLE", (observer.role,)), futures=False)
    containers = {each.parts for each in own.rows if each.privilege == "MANAGE GRANTS"}
    schemas = (each for (object_type, _), each in account.objects.listings.items() if object_type == "SCHEMA")
    containers.update(name.parts for each in schemas for name in each.flagged)
    return {each for each in futures if containers.isdisjoint((each.parts, each.parts[:1]))}


async def _read_existing(observer: Observer, containers: Iterable[Parts]) -> set[tuple[str, Parts]]:
    """Return the object type and the container of the future grants of all roles in some containers."""

    async def read(container: Parts) -> set[tuple[str, Parts]]:
        rows = await observer.list_if_visible(show_future_grants_in(container), math.inf)
        parsed = [parse_future_row(row) for row in rows]
        # A row that is not recognized may be a future grant on the database of any type.
        types = SECURABLES if None in parsed and not container[1:] else [each.type for each in parsed if each]
        return {(each, container) for each in types}

    found = await run_concurrently([partial(read, each) for each in sorted(set(containers))])
    return set[tuple[str, Parts]]().union(*found)
