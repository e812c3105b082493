"""Privileges that were removed from a spec, in a reconcile that has failed.

Their removal depends only on the claims and the list of privileges, so no other failure may delay or hide it.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable
from dataclasses import replace
from datetime import timedelta
from functools import partial

from freehold.api.reasons import RETRYABLE, Blocked
from freehold.base.identity import is_entry
from freehold.claims.model import CLAIM, Claim, Holder
from freehold.kube.objects import Object
from freehold.snowflake.client.errors import ConfigurationError, SnowflakeError
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.planner.scope_grants import is_withdrawn
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.errors import explain_error, run_all


async def find_removed(deps: Dependencies, resource: Object) -> list[Claim]:
    """Return the live claims on privileges and entries that are no longer in the spec and may still be granted."""
    kind = KINDS[resource.kind]
    holder = Holder.of(kind.resource.path, resource)
    cached = list(deps.claim_index.identities_of(holder)) if kind.is_grant else []
    if not kind.is_grant or not ("privileges" in resource.spec or any(is_entry(each.name) for each in cached)):
        return []
    if deps.reflectors[CLAIM.kind].complete and not any(is_withdrawn(resource, each.name) for each in cached):
        return []
    held = await deps.store.list_by_holder(holder)
    return [
        each
        for each in held
        if each.spec.may_own_object and is_withdrawn(resource, each.spec.identity.identity.name, each.spec.moved_from)
    ]


async def revoke_removed(
    deps: Dependencies, resource: Object, remove: Callable[[ManagedResource, Claim], Awaitable[None]]
) -> Blocked | None:
    """Call `remove` for each removed privilege. Return the reason that one remains, or None."""
    if not (claims := await find_removed(deps, resource)):
        return None
    try:
        managed = ManagedResource.parse(resource, KINDS[resource.kind], for_removal=True)
        await run_all([partial(remove, managed, each) for each in claims])
    except ReconcileError as error:
        return error
    except (SnowflakeError, ConfigurationError) as error:
        return explain_error(error, "REVOKE", resource)
    return None


def with_retry(blocked: Blocked, cause: Blocked | None, waits: Iterable[timedelta]) -> Blocked:
    """Return the failure of a reconcile, retried as soon as a removal can continue.

    `cause` is the reason that a removal has failed, and `waits` has the time that each waiting one needs.
    """
    delays = [each for each in (blocked.retry_after, *waits) if each is not None]
    retryable = blocked.retryable or (cause is not None and (cause.retryable or cause.reason in RETRYABLE))
    return replace(blocked, retry_after=min(delays, default=None), retryable=retryable)
