from __future__ import annotations

from collections.abc import Collection

from freehold import planning
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.steps import DetachPlan, Step
from freehold.lifecycle.decision import Blocked, ReconcileInput
from freehold.lifecycle.removal import blocked_by_foreign_attachments
from freehold.observation import Observation
from freehold.snowflake import transfer
from freehold.snowflake.contents import check_contents
from freehold.snowflake.sight import Observer
from freehold.sql import Sql


def build_delete_statement(observer: Observer, spec: SnowflakeSpec, observed: Observation, *, force: bool) -> Sql:
    """Build the statement that drops an object, unbinds a binding or reverts an ownership transfer."""
    if reverted := transfer.revert_spec(observer, spec):
        return planning.build_create(observer.kind, observer.target, reverted)
    return planning.build_drop(observer.kind, observer.target, observed.row, force=force)


async def find_drop_blocker(
    observer: Observer, subject: ReconcileInput, tracked: Collection[str], *, force: bool
) -> Blocked | None:
    """Return the reason a foreign attachment, a blocked transfer or the contents prevent the DROP, or None."""
    if foreign := (await plan_detach(observer, tracked)).foreign:
        return blocked_by_foreign_attachments(subject, foreign)
    if isinstance(blocked := await _plan_revert(observer, subject.spec), Blocked):
        return blocked
    return await check_contents(observer, subject, force=force)


async def _plan_revert(observer: Observer, spec: SnowflakeSpec) -> transfer.RunningObject | Blocked | None:
    reverted = transfer.revert_spec(observer, spec)
    return await transfer.plan_transfer(observer, reverted) if reverted else None


async def plan_drop(
    observer: Observer, spec: SnowflakeSpec, observed: Observation, tracked: Collection[str], *, force: bool
) -> list[Sql]:
    """Return all statements needed to drop the object, in order.

    Args:
        tracked: Names of the fields that have been applied.
        force: Drop the object with all its contents.

    Raises:
        SnowflakeError: The object's attachments or related objects cannot be read.
    """
    steps = await plan_suspension(observer, spec)
    return [
        *(each.statement for each in (await plan_detach(observer, tracked)).steps),
        *(each.statement for each in steps if not each.resumes),
        build_delete_statement(observer, spec, observed, force=force),
        *(each.statement for each in steps if each.resumes),
    ]


async def plan_detach(observer: Observer, tracked: Collection[str]) -> DetachPlan:
    """Plan the removal of attachments that must precede the DROP."""
    kind = observer.kind
    if kind.clear is None or kind.cleared not in tracked:
        return DetachPlan()
    (field,) = (each for each in kind.fields if each.name == kind.cleared)
    rows = [
        row for detail in field.property.details for row in await observer.query(kind.details[detail](observer.target))
    ]
    return kind.clear(observer.target, tuple(rows), tracked)


async def plan_suspension(observer: Observer, spec: SnowflakeSpec) -> tuple[Step, ...]:
    """Return the steps that suspend and resume related objects, or a running object that is transferred back."""
    if isinstance(running_object := await _plan_revert(observer, spec), transfer.RunningObject):
        return Step(running_object.suspend), Step(running_object.resume, resumes=running_object.target)
    kind = observer.kind
    if kind.around_drop is None:
        return ()
    return kind.around_drop(observer.target, await observer.query(kind.details[kind.surroundings](observer.target)))
