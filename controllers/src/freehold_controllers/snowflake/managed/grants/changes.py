"""Observation and statements for grants on all objects, in slices."""

from __future__ import annotations

import math
from collections.abc import Collection, Hashable, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import replace
from functools import partial

from freehold.base.concurrency import run_concurrently
from freehold.base.identity import Identity, Name
from freehold.kube.conditions import is_current
from freehold.kube.objects import Object
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import NOT_GRANTED_NUMBERS, LoginFailed, SnowflakeError
from freehold.snowflake.kinds.grants.access_entries import granted_role
from freehold.snowflake.model.bulk_grants import BulkGrant
from freehold.snowflake.observer.scope_grants import PartialRead, observe_scope
from freehold.snowflake.planner.scope_grants import Action, Overlap, ScopeChange, ScopeState, is_withdrawn, take_over
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.snowflake.managed.context import Dependencies
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.slices import Work

MAX_ROUNDS = 4
"""Number of times that one reconcile observes a scope and changes it. Objects may be replaced in between."""

_UNRELATED_TO_OBJECT = frozenset({ErrorClass.SESSION, ErrorClass.THROTTLED, ErrorClass.TRANSIENT})


def is_unrelated_to_object(error: SnowflakeError) -> bool:
    """Return True if the failure of a statement says nothing about its object, so that no other is sent."""
    return isinstance(error, LoginFailed) or error.error_class in _UNRELATED_TO_OBJECT or not error.outcome_known


def grantee_lock(deps: Dependencies, identity: Identity) -> AbstractAsyncContextManager[object]:
    """Return the lock, shared by all replicas, under which overlapping claims of one grantee are compared."""
    return deps.locks.lock(f"grants-{(identity.grantee_hash or '')[:32]}", lambda _annotation: None)


async def await_revocations(deps: Dependencies, resource: Object, grants: Sequence[Identity]) -> bool:
    """Wait for a running revocation that may not know of the claims that a resource has just acquired.

    It could revoke a grant after the resource has observed it. Return False if the caches show no such removal.
    """
    if deps.read_only or is_current(resource, "Ready"):
        return False
    waited, roles = False, {granted_role(each.name) for each in grants}
    for grant in {each.grantee_hash: each for each in grants}.values():
        for other, key in deps.claim_index.may_overlap(grant):
            if key == resource.key or granted_role(other.name) not in roles:
                continue
            cache = deps.reflectors.get(key.kind)
            holder = cache.store.get((key.namespace, key.name)) if cache else None
            if holder and (holder.deleting or is_withdrawn(holder, other.name)):
                async with grantee_lock(deps, grant):
                    waited = True
                break
    return waited


async def leave_to(
    deps: Dependencies, overlaps: Sequence[Overlap], grants: Collection[Name], options: Collection[Name] = ()
) -> None:
    """Remove the grants and grant options that a claim gives up from the baselines of the claims that cover them."""
    for other in () if deps.read_only else overlaps:
        await ClaimHandle(deps.store, other.claim).replace(take_over(other, grants, options))


async def observe(work: Work, client: ExternalClient, scope: BulkGrant, not_before: float = math.inf) -> ScopeState:
    """Observe a scope. Raise `ReconcileError` if that needs another slice."""
    state = await observe_scope(client, scope, not_before=not_before, reads=work.reads, proceed=work.proceed)
    if isinstance(state, PartialRead):
        message = (
            f"{client.target}: read the grants on {state.done} of {state.total} {scope.type.plural.lower()}, because "
            "SHOW GRANTS TO does not list them completely"
        )
        raise work.in_progress(message, keeps_ready=True)
    return state


def _attempt(change: ScopeChange, state: ScopeState, name: Name | None) -> Hashable:
    """Identify a statement. A replaced object gets a new one."""
    return change.action, change.scope.privilege, name, state.created_on(name) if name else None


def untried(work: Work, state: ScopeState, changes: Sequence[ScopeChange]) -> list[ScopeChange]:
    """Return the changes without the objects on which they were already sent."""
    remaining = (
        replace(
            change,
            names=tuple(each for each in change.names if _attempt(change, state, each) not in work.attempts),
            on_all=change.on_all and _attempt(change, state, None) not in work.attempts,
        )
        for change in changes
    )
    return [each for each in remaining if each.names]


def find_error(work: Work, state: ScopeState, change: ScopeChange) -> SnowflakeError | None:
    """Return an error of the statements that left a change undone, preferring one that is not about privileges."""
    errors = [error for name in change.names if (error := work.attempts.get(_attempt(change, state, name)))]
    return min(errors, key=lambda each: each.number in NOT_GRANTED_NUMBERS, default=None)


async def send(work: Work, client: ExternalClient, state: ScopeState, changes: Sequence[ScopeChange]) -> None:
    """Send statements until the slice is exhausted. A statement that Snowflake rejects does not stop the others."""

    async def execute(change: ScopeChange, name: Name | None) -> None:
        failure = None
        try:
            await client.execute(change.statement(name))
        except SnowflakeError as error:
            if is_unrelated_to_object(error):
                if name is None and not isinstance(error, LoginFailed):
                    # ON ALL may exceed the statement timeout each time, so continue with single statements.
                    work.attempts[_attempt(change, state, None)] = error
                    work.unfinished = True
                raise
            failure = error
        work.attempts[_attempt(change, state, name)] = failure
        # Single statements follow a failed ON ALL, unless the role may not grant or the account lacks the privilege.
        reached_all = name is None and (
            failure is None or failure.number in NOT_GRANTED_NUMBERS or failure.error_class is ErrorClass.UNSUPPORTED
        )
        for each in (name,) if name else change.names:
            work.reads.pop((each, state.created_on(each)), None)
            if reached_all:
                work.attempts[_attempt(change, state, each)] = failure

    # One change at a time, because a privilege may depend on an earlier one.
    for change in changes:
        names = (None,) if change.uses_on_all else change.names
        await run_concurrently([partial(execute, change, each) for each in names], work.proceed)


def in_progress(work: Work, state: ScopeState, changes: Sequence[ScopeChange]) -> ReconcileError:
    """Return the error that reports how many objects the first unfinished change has reached."""
    remaining = untried(work, state, changes)
    change = (remaining or changes)[0]
    count = change.format_count(change.total - (len(change.names) if remaining else 0))
    verb = "granted" if change.action is Action.GRANT else "revoked"
    return work.in_progress(f"grant {change.binding}: {verb} on {count}")
