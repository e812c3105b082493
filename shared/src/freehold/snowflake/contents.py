from __future__ import annotations

from collections.abc import Sequence

from freehold.kinds.content import Content
from freehold.lifecycle.decision import Stop, Subject
from freehold.lifecycle.removal import hindrance, in_the_way
from freehold.observation import Row
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.sight import Sight


async def hindrance_inside(sight: Sight, subject: Subject, *, force: bool) -> Stop | None:
    """Return the reason the object's contents block a DROP, or None. `force` skips the forceable checks.

    Raises:
        SnowflakeError: The contents cannot be listed.
    """
    wanted = in_the_way(sight.kind, force=force)
    if not wanted:
        return None
    found = [(content, await names(sight, content)) for content in wanted]
    return hindrance(subject, found, complete=True) or hindrance(subject, found, complete=await sight.sees_all())


async def names(sight: Sight, content: Content) -> Sequence[str]:
    """Return the display names of the objects that match a drop blocker.

    Raises:
        SnowflakeError: The objects cannot be listed.
    """
    return [content.name(row) for row in await _rows(sight, content) if content.counts(row)]


async def _rows(sight: Sight, content: Content) -> Sequence[Row]:
    try:
        return await sight.query(content.query(sight.target))
    except SnowflakeError as error:
        # An account that does not support the object type has no such objects.
        if error.error_class is not ErrorClass.UNSUPPORTED:
            raise
        return ()
