"""What is suspended while an object is changed, and runs again afterwards whatever comes of the change: the claim names
it before it stands still."""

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
from freehold.lifecycle.decision import Absence, Stop
from freehold.snowflake import transfer
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold_controllers.reconciler.holding import Holding
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.remote import Remote
from freehold_controllers.reconciler.services import Services

_log = logging.getLogger(__name__)


def alone(services: Services, kind: Kind, identity: Identity) -> AbstractAsyncContextManager[object]:
    """Of objects that may hang together, as the tasks of a schema, one is worked on at a time: a root that stands still
    for one would look to another as if it were meant to, or be resumed too early. Which graph an object is in, or is to
    join, only a look tells, so that all of a container take turns."""
    if not kind.surroundings:
        return nullcontext()
    return services.graphs.turn(digest(json.dumps([identity.account, *identity.parts[:-1]])), lambda _note: None)


def of(steps: Iterable[Step]) -> tuple[str, ...]:
    """Quoted names of what the steps suspend meanwhile, in the order in which it is resumed."""
    return tuple(step.resumes.name.text for step in steps if step.resumes)


async def end(remote: Remote, holding: Holding) -> None:
    """Let run what an earlier pass has left suspended, because it died or was refused.

    Args:
        remote: the object that was changed.
        holding: its claim.

    Raises:
        SnowflakeError: something can't be resumed; the claim still names it.
    """
    if not holding.spec.suspended:
        return
    moved = transfer.moved(remote)
    kind = (moved or remote).kind
    if kind.resume is None:
        return
    # Its new owner may have resumed what we may not.
    for name in () if await transfer.running(remote) else holding.spec.suspended:
        try:
            await remote.send(kind.resume(kind.target(split(name))))
        except SnowflakeError as error:
            # What was given away may be out of sight, and still there.
            if moved and await moved.view_anyway() is not Absence.PROVED:
                error.remedy = (
                    f"{moved.target} was suspended for its transfer, and still is: to resume it, role {remote.role} "
                    "needs OPERATE on it or its owner's role, and the owner all that it runs with."
                )
                raise
            if error.error_class is not ErrorClass.MISSING:
                raise
            # Whoever dropped it in the meantime doesn't want it to run.
            _log.warning("%s was not resumed: %s", name, error)
    await holding.suspend(())


@asynccontextmanager
async def for_transfer(remote: Remote, holding: Holding, spec: SnowflakeSpec) -> AsyncIterator[None]:
    """Have what runs stand still while a slot gives it another owner; of all else nothing is asked.

    Args:
        remote: the slot.
        holding: its claim.
        spec: names the new owner.

    Raises:
        Stopped: it is left as it is, for that couldn't run it, or it can't change hands by itself.
        SnowflakeError: it can't be suspended, or as `end`.
    """
    runs = await transfer.prospect(remote, spec)
    if runs is None:
        yield
        return
    if isinstance(runs, Stop):
        raise Stopped(runs)
    await holding.suspend((runs.target.name.text,))
    try:
        await remote.send(runs.suspend)
        yield
    except (Stopped, SnowflakeError) as error:
        # A statement that may yet arrive would stop it again: the claim leaves that to the next pass.
        if isinstance(error, Stopped) or error.outcome_known:
            await end(remote, holding)
        raise
    await end(remote, holding)
