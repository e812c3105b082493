from __future__ import annotations

from collections.abc import Collection

from freehold import planning
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.steps import Clearance, Step
from freehold.lifecycle.decision import Stop, Subject
from freehold.lifecycle.removal import kept_by_others
from freehold.observation import Observation
from freehold.snowflake import transfer
from freehold.snowflake.contents import hindrance_inside
from freehold.snowflake.sight import Sight
from freehold.sql import Sql


def statement(sight: Sight, spec: SnowflakeSpec, seen: Observation, *, force: bool) -> Sql:
    """Build the statement that drops an object, unbinds a binding or reverts an ownership transfer."""
    if back := transfer.back(sight, spec):
        return planning.create(sight.kind, sight.target, back)
    return planning.drop(sight.kind, sight.target, seen.row, force=force)


async def hindrance(sight: Sight, subject: Subject, tracked: Collection[str], *, force: bool) -> Stop | None:
    """Return the reason a foreign attachment, a blocked transfer or the contents prevent the DROP, or None."""
    if foreign := (await clearance(sight, tracked)).foreign:
        return kept_by_others(subject, foreign)
    if isinstance(stop := await _transfer(sight, subject.spec), Stop):
        return stop
    return await hindrance_inside(sight, subject, force=force)


async def _transfer(sight: Sight, spec: SnowflakeSpec) -> transfer.Running | Stop | None:
    back = transfer.back(sight, spec)
    return await transfer.prospect(sight, back) if back else None


async def statements(
    sight: Sight, spec: SnowflakeSpec, seen: Observation, tracked: Collection[str], *, force: bool
) -> list[Sql]:
    """Return all statements needed to drop the object, in order.

    Args:
        tracked: Names of the fields that have been applied.
        force: Drop the object with all its contents.

    Raises:
        SnowflakeError: The object's attachments or related objects cannot be read.
    """
    steps = await around(sight, spec)
    return [
        *(each.statement for each in (await clearance(sight, tracked)).steps),
        *(each.statement for each in steps if not each.resumes),
        statement(sight, spec, seen, force=force),
        *(each.statement for each in steps if each.resumes),
    ]


async def clearance(sight: Sight, tracked: Collection[str]) -> Clearance:
    """Plan the removal of attachments that must precede the DROP."""
    kind = sight.kind
    if kind.clear is None or kind.cleared not in tracked:
        return Clearance()
    (field,) = (each for each in kind.fields if each.name == kind.cleared)
    rows = [row for detail in field.facts.details for row in await sight.query(kind.details[detail](sight.target))]
    return kind.clear(sight.target, tuple(rows), tracked)


async def around(sight: Sight, spec: SnowflakeSpec) -> tuple[Step, ...]:
    """Return the steps that suspend and resume related objects, or a running object that is transferred back."""
    if isinstance(runs := await _transfer(sight, spec), transfer.Running):
        return Step(runs.suspend), Step(runs.resume, resumes=runs.target)
    kind = sight.kind
    if kind.around_drop is None:
        return ()
    return kind.around_drop(sight.target, await sight.query(kind.details[kind.surroundings](sight.target)))
