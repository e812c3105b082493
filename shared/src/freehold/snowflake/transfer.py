from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from freehold import sql
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.property import Target
from freehold.kinds.registry import KINDS
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.reasons import Reason
from freehold.observation import Row
from freehold.snowflake.sight import Observer
from freehold.sql import Sql


@dataclass(frozen=True, slots=True)
class RunningObject:
    """An object, such as a started task, that must be suspended while its ownership is transferred.

    The new owner must be able to run it (GRANT OWNERSHIP, "Usage notes", in the Snowflake SQL reference).

    Attributes:
        privileges: Account privileges that the owner needs to run the object.
        suspend, resume: Statements to run before and after the transfer.
    """

    target: Target
    privileges: tuple[str, ...]
    suspend: Sql
    resume: Sql


def transferred_object_observer(observer: Observer) -> Observer | None:
    """Return an observer for the object that the binding transfers, or None unless it is of a runnable kind."""
    if observer.target.binding is None or (transferred := observer.kind.moves(observer.target.binding)) is None:
        return None
    object_type, name = transferred
    kind = next((each for each in KINDS.values() if each.runs_with and each.object_type == object_type), None)
    return replace(observer, kind=kind, target=kind.target_for(name), details=frozenset(), spec=None) if kind else None


async def find_running_object(observer: Observer) -> RunningObject | None:
    """Return the object that the binding transfers if the role sees it running, or None.

    Raises:
        SnowflakeError: The query failed.
    """
    object_observer = transferred_object_observer(observer)
    return (
        _parse_running_object(
            object_observer, await object_observer.query(object_observer.kind.build_show_all(object_observer.target))
        )
        if object_observer
        else None
    )


def _parse_running_object(object_observer: Observer, rows: tuple[Row, ...]) -> RunningObject | None:
    if object_observer.kind.runs_with is None or object_observer.kind.resume is None:
        return None
    privileges = object_observer.kind.runs_with(object_observer.target, rows)
    suspend = object_observer.target.alter(sql.keywords("SUSPEND"))
    return (
        RunningObject(object_observer.target, privileges, suspend, object_observer.kind.resume(object_observer.target))
        if privileges
        else None
    )


async def plan_transfer(observer: Observer, spec: SnowflakeSpec) -> RunningObject | Blocked | None:
    """Return the object to suspend during the transfer, the reason the transfer is blocked, or None.

    Raises:
        SnowflakeError: The object or the new owner's privileges cannot be read.
    """
    if (object_observer := transferred_object_observer(observer)) is None:
        return None
    rows = await object_observer.query(object_observer.kind.build_show_all(object_observer.target))
    if reason := object_observer.kind.tied(object_observer.target, rows):
        return Blocked(Reason.DEPENDENCY_NOT_READY, f"{object_observer.target} {reason}")
    running_object = _parse_running_object(object_observer, rows)
    return (await _check_new_owner(observer, spec, running_object) or running_object) if running_object else None


def revert_spec(observer: Observer, spec: SnowflakeSpec) -> SnowflakeSpec | None:
    """Return the spec that transfers ownership back to our role, or None if deletion does not revert it."""
    statements = observer.kind.filling
    return statements.taken_back(observer.role) if statements and statements.takes_back(spec) else None


async def _check_new_owner(observer: Observer, spec: SnowflakeSpec, running_object: RunningObject) -> Blocked | None:
    """Block the transfer if the new owner lacks a privilege needed to run the object."""
    roles = observer.kind.recipients(spec)
    for privilege in running_object.privileges:
        if roles and await observer.snowflake.has_account_privilege(
            observer.settings, {privilege}, observer.tag, roles[0]
        ):
            continue
        remedy = (
            f"run GRANT {privilege} ON ACCOUNT TO ROLE {sql.identifier(roles[0])}" if roles else "name an account role"
        )
        message = (
            f"{running_object.target} runs, and its new owner lacks {privilege} for that: {remedy}, or suspend it first"
        )
        return Blocked(Reason.DEPENDENCY_NOT_READY, message, retryable=True)
    return None


async def with_suspension(
    observer: Observer, spec: SnowflakeSpec, statements: Sequence[Sql]
) -> Sequence[Sql] | Blocked:
    """Wrap statements that transfer a running object in SUSPEND and RESUME, or return the reason they are blocked.

    Raises:
        SnowflakeError: See `plan_transfer`.
    """
    if not statements or (running_object := await plan_transfer(observer, spec)) is None:
        return statements
    return (
        running_object
        if isinstance(running_object, Blocked)
        else [running_object.suspend, *statements, running_object.resume]
    )
