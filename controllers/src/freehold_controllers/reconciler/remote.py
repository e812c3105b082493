"""Client for one Snowflake object, with tracking of in-flight statements and taken names."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import timedelta

from freehold import fingerprint
from freehold.kinds.steps import Step
from freehold.lifecycle.decision import Absence, Stop
from freehold.lifecycle.reasons import Reason
from freehold.observation import Observation
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.sight import Sight
from freehold.sql import Sql
from freehold_controllers.reconciler.outcome import Stopped

SETTLING = timedelta(seconds=60)
"""Maximum time to wait for a step's effect to appear in SHOW."""

_LOOK_AGAIN = 1.0

_log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Remote(Sight):
    """Observes and changes one Snowflake object using the role that owns it.

    Attributes:
        require_active: Raises if another process may be working on the same object.
        user: Exact name of the Snowflake user.
    """

    require_active: Callable[[], None] = field(kw_only=True)
    user: str = field(default="", kw_only=True)

    async def send(self, statement: Sql) -> None:
        """Execute a write statement."""
        limit = self.kind.statement_limit
        await self.snowflake.execute(self.settings, statement, self.tag, limit=limit, require=self.require_active)

    @contextmanager
    def as_owner(self, seen: Observation) -> Iterator[None]:
        """Add the current owner to permission errors from statements that require OWNERSHIP."""
        try:
            yield
        except SnowflakeError as error:
            if error.error_class is ErrorClass.PERMISSION and seen.owner not in (None, self.role):
                error.remedy = (
                    f"{self.target} belongs to role {seen.owner} by now: grant that role to {self.role}, "
                    "or have the ownership transferred back."
                )
            raise

    def is_same(self, view: Observation | Absence | None, seen: Observation) -> bool:
        """Return True if `state` is the same object instance as `observed` and, for a binding, has the same value."""
        if not isinstance(view, Observation) or view.created_on != seen.created_on:
            return False
        return fingerprint.held(self.kind, view) == fingerprint.held(self.kind, seen)

    async def take_all(self, steps: Sequence[Step], seen: Observation) -> None:
        """Run the steps of a plan. After a failure, run only the steps that resume suspended objects.

        Args:
            observed: The object instance that the plan was made for. No statement is sent to any other instance.

        Raises:
            ReconcileError, SnowflakeError: The first failure.
        """
        failure: Stopped | SnowflakeError | None = None
        sent = False
        for step in steps:
            if failure is not None and not step.resumes:
                continue
            try:
                # Check before every step, because the observation may be minutes old.
                await self._require_same(seen, sent=sent)
                if await self.needs(step):
                    sent = True
                    await self.take(step)
            except (Stopped, SnowflakeError) as error:
                failure = failure or error
        if failure is not None:
            raise failure

    async def _require_same(self, seen: Observation, *, sent: bool) -> None:
        now = await self.look("shallow")
        # Earlier steps may have changed a binding's value, so then compare only created_on.
        same = now is not None and now.created_on == seen.created_on if sent else self.is_same(now, seen)
        if not same:
            raise Stopped(Stop(Reason.RECONCILE_ERROR, f"{self.target} was replaced while it was worked on", soon=True))

    async def needs(self, step: Step) -> bool:
        """Return True if none of the step's guard queries returns a row."""
        for query in step.only_if_empty:
            if await self.query(query):
                return False
        return True

    async def take(self, step: Step) -> None:
        """Execute a step and wait for its effect.

        Raises:
            ReconcileError: The effect did not appear in time.
            SnowflakeError: The statement failed or its outcome is unknown.
        """
        try:
            await self.send(step.statement)
        except SnowflakeError as error:
            done = step.done_on
            if done is None or error.number != done.number or done.saying not in error.message:
                raise
            _log.info("%s: taken as done: %s", self.target, error)
        if step.wait_for:
            await self._await(*step.wait_for)

    async def _await(self, column: str, value: str) -> None:
        shown: object = None
        with suppress(TimeoutError):
            async with asyncio.timeout(SETTLING.total_seconds()):
                while True:
                    seen = await self.look("shallow")
                    shown = seen and seen.row.get(column)
                    if shown == value:
                        return
                    await asyncio.sleep(_LOOK_AGAIN)
        raise Stopped(
            Stop(
                Reason.RECONCILE_ERROR,
                f"{self.target} shows {column} {shown} and not yet {value} after "
                f"{SETTLING.total_seconds():g} seconds: wait for what keeps it, for example a running query, or end it",
            )
        )
