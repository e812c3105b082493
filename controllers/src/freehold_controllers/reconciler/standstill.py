from __future__ import annotations

import json
import logging
from collections.abc import AsyncIterator, Iterable
from contextlib import AbstractAsyncContextManager, asynccontextmanager, nullcontext

from freehold.identifiers import split
from freehold.identity import Identity, digest
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.steps import Step
from freehold.lifecycle.decision import Absence, Blocked
from freehold.snowflake import transfer
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold_controllers.reconciler.holding import ClaimHandle
from freehold_controllers.reconciler.outcome import ReconcileError
from freehold_controllers.reconciler.remote import ExternalClient
from freehold_controllers.reconciler.services import Dependencies

_log = logging.getLogger(__name__)


def graph_lock(deps: Dependencies, kind: Kind, identity: Identity) -> AbstractAsyncContextManager[object]:
    """Return a lock that serializes reconciles of the tasks in one schema. Other kinds are not locked.

    Without it, one reconcile could mistake a root task that another has suspended for the desired state, or resume it
    too early. The lock covers the whole schema, because a task's graph is known only after observing it.
    """
    if not kind.surroundings:
        return nullcontext()
    return deps.graph_locks.lock(digest(json.dumps([identity.account, *identity.parts[:-1]])), lambda _annotation: None)


def suspended_names(steps: Iterable[Step]) -> tuple[str, ...]:
    """Return the quoted names of the objects that the steps suspend, in the order they are resumed."""
    return tuple(step.resumes.name.text for step in steps if step.resumes)


async def resume_suspended(client: ExternalClient, handle: ClaimHandle) -> None:
    """Resume the objects that the claim lists as suspended, including those left by a crash or a failed reconcile.

    Raises:
        SnowflakeError: An object cannot be resumed. The claim still lists it.
    """
    if not handle.spec.suspended:
        return
    transferred = transfer.transferred_object_observer(client)
    kind = (transferred or client).kind
    if kind.resume is None:
        return
    # The new owner may already have resumed an object that our role cannot resume.
    for name in () if await transfer.find_running_object(client) else handle.spec.suspended:
        try:
            await client.execute(kind.resume(kind.target(split(name))))
        except SnowflakeError as error:
            # A transferred object may still exist although our role can no longer see it.
            if transferred and await transferred.observe_ignoring_parent() is not Absence.PROVED:
                error.remedy = (
                    f"{transferred.target} was suspended for its transfer, and still is: to resume it, role {client.role} "
                    "needs OPERATE on it or its owner's role, and the owner all that it runs with."
                )
                raise
            if error.error_class is not ErrorClass.MISSING:
                raise
            # The object was dropped in the meantime, so there is nothing to resume.
            _log.warning("%s was not resumed: %s", name, error)
    await handle.record_suspended(())


@asynccontextmanager
async def suspended_for_transfer(
    client: ExternalClient, handle: ClaimHandle, spec: SnowflakeSpec
) -> AsyncIterator[None]:
    """Suspend a running object while its ownership is transferred. Does nothing for other updates.

    Raises:
        ReconcileError: The new owner could not run the object, or the object cannot be transferred on its own.
        SnowflakeError: The object cannot be suspended or resumed.
    """
    running = await transfer.plan_transfer(client, spec)
    if running is None:
        yield
        return
    if isinstance(running, Blocked):
        raise ReconcileError(running)
    await handle.record_suspended((running.target.name.text,))
    try:
        await client.execute(running.suspend)
        yield
    except (ReconcileError, SnowflakeError) as error:
        # An in-flight statement could suspend the object again. In that case the next reconcile resumes it.
        if isinstance(error, ReconcileError) or error.outcome_known:
            await resume_suspended(client, handle)
        raise
    await resume_suspended(client, handle)
