from __future__ import annotations

from collections.abc import Sequence

from freehold.kinds.content import DropBlocker
from freehold.lifecycle.decision import Blocked, ReconcileInput
from freehold.lifecycle.removal import blockers_to_check, drop_blocker
from freehold.observation import Row
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.sight import Observer


async def check_contents(observer: Observer, subject: ReconcileInput, *, force: bool) -> Blocked | None:
    """Return the reason the object's contents block a DROP, or None. `force` skips the forceable checks.

    Raises:
        SnowflakeError: The contents cannot be listed.
    """
    blockers = blockers_to_check(observer.kind, force=force)
    if not blockers:
        return None
    results = [(blocker, await list_blocking_objects(observer, blocker)) for blocker in blockers]
    return drop_blocker(subject, results, complete=True) or drop_blocker(
        subject, results, complete=await observer.can_see_all()
    )


async def list_blocking_objects(observer: Observer, blocker: DropBlocker) -> Sequence[str]:
    """Return the display names of the objects that match a drop blocker.

    Raises:
        SnowflakeError: The objects cannot be listed.
    """
    return [blocker.name(row) for row in await _query_blocker(observer, blocker) if blocker.is_blocking(row)]


async def _query_blocker(observer: Observer, blocker: DropBlocker) -> Sequence[Row]:
    try:
        return await observer.query(blocker.query(observer.target))
    except SnowflakeError as error:
        # An account that does not support the object type has no such objects.
        if error.error_class is not ErrorClass.UNSUPPORTED:
            raise
        return ()
