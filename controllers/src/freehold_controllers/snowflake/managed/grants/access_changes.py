"""Observation and statements for RoleAccess, in slices."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from functools import partial
from itertools import groupby

from freehold.base.concurrency import run_concurrently
from freehold.base.identifiers import qualified
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import NOT_GRANTED_NUMBERS, SnowflakeError
from freehold.snowflake.kinds.grants.access_entries import Entry
from freehold.snowflake.kinds.grants.access_grants import Grant
from freehold.snowflake.observer.role_access import AccessReader, Extent
from freehold.snowflake.observer.scope_grants import PartialRead
from freehold.snowflake.planner.role_access import AccessState, Change
from freehold.snowflake.planner.scope_grants import Action
from freehold_controllers.snowflake.managed.external import ExternalClient
from freehold_controllers.snowflake.managed.grants.changes import is_unrelated_to_object
from freehold_controllers.snowflake.slices import Work

_SPLIT = "split"
"""Marks the attempt of a grant whose combined statement has failed."""


async def observe(
    work: Work, reader: AccessReader, entries: Collection[Entry], extent: Extent | None = None
) -> AccessState:
    """Observe the access of a role. Raise `ReconcileError` if that needs another slice."""
    state = await replace(reader, reads=work.reads, proceed=work.proceed).observe(entries, extent)
    if isinstance(state, PartialRead):
        message = (
            f"role {qualified(next(iter(entries)).role)}: read the grants on {state.done} of {state.total} objects, "
            "because SHOW GRANTS TO does not list them completely"
        )
        raise work.in_progress(message, keeps_ready=True)
    return state


def untried(work: Work, action: Action, grants: Iterable[Grant]) -> set[Grant]:
    """Return the grants for which no final statement was sent."""
    return {each for each in grants if (action, each) not in work.attempts}


def split(work: Work, action: Action, grants: Iterable[Grant]) -> set[Grant]:
    """Return the grants that need a statement of their own."""
    return {each for each in grants if (action, each, _SPLIT) in work.attempts}


def error_of(work: Work, action: Action, grant: Grant) -> SnowflakeError | None:
    """Return the error of the final statement for a grant, if it has failed."""
    return work.attempts.get((action, grant))


def lacks_privilege(error: SnowflakeError | None) -> bool:
    """Return True if the role may not make or revoke a grant."""
    return error is not None and (error.number in NOT_GRANTED_NUMBERS or error.error_class is ErrorClass.PERMISSION)


async def send(work: Work, client: ExternalClient, changes: Sequence[Change]) -> None:
    """Send statements until the slice is exhausted. A statement that Snowflake rejects does not stop the others."""

    async def execute(change: Change) -> None:
        failure = None
        try:
            await client.execute(change.statement)
        except SnowflakeError as error:
            failure = error
        is_final = failure is None or len(change.grants) == 1 or lacks_privilege(failure)
        is_final |= failure is not None and failure.error_class is ErrorClass.MISSING and not change.on_all
        for grant in change.grants:
            work.reads.pop(grant._replace(privilege=""), None)
            work.reads.pop(grant.canonical._replace(privilege=""), None)
        if failure and is_unrelated_to_object(failure):
            if change.on_all and not failure.outcome_known:
                # ON ALL may exceed the statement timeout each time, so continue with single statements.
                work.attempts |= {(change.action, each, _SPLIT): failure for each in change.grants}
                work.unfinished = True
            raise failure
        for grant in change.grants:
            work.attempts[(change.action, grant) if is_final else (change.action, grant, _SPLIT)] = failure

    for _, phase in groupby(changes, lambda each: each.phase):
        await run_concurrently([partial(execute, each) for each in phase], work.proceed)
