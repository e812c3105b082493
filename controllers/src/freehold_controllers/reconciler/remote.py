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
from freehold.lifecycle.decision import Absence, Blocked
from freehold.lifecycle.reasons import Reason
from freehold.observation import Observation
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.sight import Observer
from freehold.sql import Sql
from freehold_controllers.reconciler.outcome import ReconcileError

STEP_WAIT_TIMEOUT = timedelta(seconds=60)
"""Maximum time to wait for a step's effect to appear in SHOW."""

_POLL_INTERVAL_SECONDS = 1.0

_log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class ExternalClient(Observer):
    """Observes and changes one Snowflake object using the role that owns it.

    Attributes:
        require_active: Raises if another process may be working on the same object.
        user: Exact name of the Snowflake user.
    """

    require_active: Callable[[], None] = field(kw_only=True)
    user: str = field(default="", kw_only=True)

    async def execute(self, statement: Sql) -> None:
        """Execute a write statement."""
        timeout = self.kind.statement_limit
        await self.snowflake.execute(
            self.settings, statement, self.tag, timeout=timeout, precondition=self.require_active
        )

    @contextmanager
    def explain_owner_errors(self, observed: Observation) -> Iterator[None]:
        """Add the current owner to permission errors from statements that require OWNERSHIP."""
        try:
            yield
        except SnowflakeError as error:
            if error.error_class is ErrorClass.PERMISSION and observed.owner not in (None, self.role):
                error.remedy = (
                    f"{self.target} belongs to role {observed.owner} by now: grant that role to {self.role}, "
                    "or have the ownership transferred back."
                )
            raise

    def is_same_instance(self, state: Observation | Absence | None, observed: Observation) -> bool:
        """Return True if `state` is the same object instance as `observed` and, for a binding, has the same value."""
        if not isinstance(state, Observation) or state.created_on != observed.created_on:
            return False
        return fingerprint.observed_value_hash(self.kind, state) == fingerprint.observed_value_hash(self.kind, observed)

    async def run_steps(self, steps: Sequence[Step], observed: Observation) -> None:
        """Run the steps of a plan. After a failure, run only the steps that resume suspended objects.

        Args:
            observed: The object instance that the plan was made for. No statement is sent to any other instance.

        Raises:
            ReconcileError, SnowflakeError: The first failure.
        """
        failure: ReconcileError | SnowflakeError | None = None
        sent = False
        for step in steps:
            if failure is not None and not step.resumes:
                continue
            try:
                # Check before every step, because the observation may be minutes old.
                await self._check_same_instance(observed, sent=sent)
                if await self.should_run(step):
                    sent = True
                    await self.run_step(step)
            except (ReconcileError, SnowflakeError) as error:
                failure = failure or error
        if failure is not None:
            raise failure

    async def _check_same_instance(self, observed: Observation, *, sent: bool) -> None:
        current = await self.observe("shallow")
        # Earlier steps may have changed a binding's value, so then compare only created_on.
        same = (
            current is not None and current.created_on == observed.created_on
            if sent
            else self.is_same_instance(current, observed)
        )
        if not same:
            raise ReconcileError(
                Blocked(Reason.RECONCILE_ERROR, f"{self.target} was replaced while it was worked on", retryable=True)
            )

    async def should_run(self, step: Step) -> bool:
        """Return True if none of the step's guard queries returns a row."""
        for query in step.only_if_empty:
            if await self.query(query):
                return False
        return True

    async def run_step(self, step: Step) -> None:
        """Execute a step and wait for its effect.

        Raises:
            ReconcileError: The effect did not appear in time.
            SnowflakeError: The statement failed or its outcome is unknown.
        """
        try:
            await self.execute(step.statement)
        except SnowflakeError as error:
            ignored = step.ignored_error
            if ignored is None or error.number != ignored.number or ignored.substring not in error.message:
                raise
            _log.info("%s: taken as done: %s", self.target, error)
        if step.wait_for:
            await self._wait_for_column(*step.wait_for)

    async def _wait_for_column(self, column: str, value: str) -> None:
        actual: object = None
        with suppress(TimeoutError):
            async with asyncio.timeout(STEP_WAIT_TIMEOUT.total_seconds()):
                while True:
                    observed = await self.observe("shallow")
                    actual = observed and observed.row.get(column)
                    if actual == value:
                        return
                    await asyncio.sleep(_POLL_INTERVAL_SECONDS)
        raise ReconcileError(
            Blocked(
                Reason.RECONCILE_ERROR,
                f"{self.target} shows {column} {actual} and not yet {value} after "
                f"{STEP_WAIT_TIMEOUT.total_seconds():g} seconds: wait for what keeps it, for example a running query, or end it",
            )
        )
