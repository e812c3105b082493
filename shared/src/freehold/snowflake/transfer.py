from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from freehold import sql
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.property import Target
from freehold.kinds.registry import KINDS
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import Reason
from freehold.observation import Row
from freehold.snowflake.sight import Sight
from freehold.sql import Sql


@dataclass(frozen=True, slots=True)
class Running:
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


def moved(sight: Sight) -> Sight | None:
    """Return an observer for the object that the binding transfers, or None unless it is of a runnable kind."""
    if sight.target.slot is None or (found := sight.kind.moves(sight.target.slot)) is None:
        return None
    words, name = found
    kind = next((each for each in KINDS.values() if each.runs_with and each.object_type == words), None)
    return replace(sight, kind=kind, target=kind.target_of(name), details=frozenset(), spec=None) if kind else None


async def running(sight: Sight) -> Running | None:
    """Return the object that the binding transfers if the role sees it running, or None.

    Raises:
        SnowflakeError: The query failed.
    """
    it = moved(sight)
    return _running(it, await it.query(it.kind.show_all(it.target))) if it else None


def _running(it: Sight, rows: tuple[Row, ...]) -> Running | None:
    if it.kind.runs_with is None or it.kind.resume is None:
        return None
    privileges = it.kind.runs_with(it.target, rows)
    suspend = it.target.alter(sql.words("SUSPEND"))
    return Running(it.target, privileges, suspend, it.kind.resume(it.target)) if privileges else None


async def prospect(sight: Sight, spec: SnowflakeSpec) -> Running | Stop | None:
    """Return the object to suspend during the transfer, the reason the transfer is blocked, or None.

    Raises:
        SnowflakeError: The object or the new owner's privileges cannot be read.
    """
    if (it := moved(sight)) is None:
        return None
    rows = await it.query(it.kind.show_all(it.target))
    if why := it.kind.tied(it.target, rows):
        return Stop(Reason.DEPENDENCY_NOT_READY, f"{it.target} {why}")
    runs = _running(it, rows)
    return (await _unfit_owner(sight, spec, runs) or runs) if runs else None


def back(sight: Sight, spec: SnowflakeSpec) -> SnowflakeSpec | None:
    """Return the spec that transfers ownership back to our role, or None if deletion does not revert it."""
    filling = sight.kind.filling
    return filling.taken_back(sight.role) if filling and filling.takes_back(spec) else None


async def _unfit_owner(sight: Sight, spec: SnowflakeSpec, runs: Running) -> Stop | None:
    """Block the transfer if the new owner lacks a privilege needed to run the object."""
    roles = sight.kind.recipients(spec)
    for privilege in runs.privileges:
        if roles and await sight.snowflake.holds_on_account(sight.settings, {privilege}, sight.tag, roles[0]):
            continue
        remedy = (
            f"run GRANT {privilege} ON ACCOUNT TO ROLE {sql.identifier(roles[0])}" if roles else "name an account role"
        )
        message = f"{runs.target} runs, and its new owner lacks {privilege} for that: {remedy}, or suspend it first"
        return Stop(Reason.DEPENDENCY_NOT_READY, message, soon=True)
    return None


async def planned(sight: Sight, spec: SnowflakeSpec, statements: Sequence[Sql]) -> Sequence[Sql] | Stop:
    """Wrap statements that transfer a running object in SUSPEND and RESUME, or return the reason they are blocked.

    Raises:
        SnowflakeError: See `plan_transfer`.
    """
    if not statements or (runs := await prospect(sight, spec)) is None:
        return statements
    return runs if isinstance(runs, Stop) else [runs.suspend, *statements, runs.resume]
