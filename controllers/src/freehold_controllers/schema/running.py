from __future__ import annotations

import logging
from dataclasses import dataclass, replace
from datetime import timedelta

from freehold import script
from freehold.claims import Progress
from freehold.kinds.utility.sqlstatement import Expectation, SQLStatementSpec, limit_of
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import Reason
from freehold.observation import Row
from freehold.script import Statement
from freehold.snowflake.errors import INVISIBLE, LoginFailed, SnowflakeError, advice
from freehold.snowflake.query_tag import QueryTag
from freehold.snowflake.settings import ConnectionSettings
from freehold_controllers.reconciler.holding import Holding
from freehold_controllers.reconciler.outcome import Stopped, stop_for
from freehold_controllers.reconciler.services import Services
from freehold_controllers.schema.statement_decision import Effect, Purpose, done_of, text_of

MOST_ROWS = 10_000
"""Maximum number of rows read from `spec.observe`."""

_log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Runner:
    """Runs the scripts of one SQLStatement.

    Attributes:
        settings: Connection settings with the resource's role and session context.
    """

    services: Services
    settings: ConnectionSettings
    tag: QueryTag

    async def observe(self, spec: SQLStatementSpec) -> Effect | None:
        """Run `spec.observe` and return its result, or None if the field is not set.

        Raises:
            ReconcileError: The query failed, or reached the row limit without a match.
        """
        if spec.observe is None:
            return None
        (query,) = script.statements(spec.observe)
        try:
            rows = await self.services.snowflake.query(self.settings, query.sql, self.tag)
        except LoginFailed:
            raise
        except SnowflakeError as error:
            if error.number in INVISIBLE:
                return Effect(0, False)
            raise Stopped(_refused(error, f"spec.observe ({query.verb})")) from error
        matched = any(_matches(row, spec.observe_expect or []) for row in rows)
        if not matched and len(rows) >= MOST_ROWS:
            message = f"spec.observe has {MOST_ROWS} rows or more, of which no more are looked at: have it find fewer"
            raise Stopped(Stop(Reason.VALIDATION_FAILED, message))
        return Effect(len(rows), matched)

    async def run(self, holding: Holding, spec: SQLStatementSpec, purpose: Purpose, effect: Effect | None) -> None:
        """Run the remaining statements of a script, recording progress in the claim before each one.

        On return, the claim lists all statements as completed. The caller must record the result and clear the
        progress.

        Args:
            effect: Result of `spec.observe` immediately before the run.

        Raises:
            ReconcileError: A statement failed or its response was lost.
        """
        found, earlier = script.statements(text_of(spec, purpose)), holding.spec.progress
        done = done_of(earlier, purpose, tuple(each.hash for each in found))
        telling = effect is not None and effect.matched is (purpose == "revert")
        for number, each in enumerate(found[len(done) :], len(done) + 1):
            mark = Progress(purpose=purpose, done=done, sent=each.hash, since=self.services.now, telling=telling)
            # Without this record, a statement that ran just before a crash would be sent again.
            await holding.progress(mark)
            self.services.attempts.begin(holding.uid, number)
            what = f"statement {number} of {len(found)} of spec.{purpose} ({each.verb})"
            # If the first statement fails, restore the progress of the earlier script, which is still accurate.
            before = Progress(purpose=purpose, done=done) if done else earlier
            await self._send(holding, each, before, what, limit_of(spec))
            done, telling = (*done, each.hash), False
        await holding.progress(Progress(purpose=purpose, done=done))

    async def _send(
        self, holding: Holding, statement: Statement, before: Progress | None, what: str, limit: timedelta | None
    ) -> None:
        try:
            await self.services.snowflake.execute(
                self.settings, statement.sql, self.tag, limit=limit, require=self.services.require_active
            )
        except SnowflakeError as error:
            if not error.outcome_known:
                message = f"{what} was sent, and its answer was lost"
                raise Stopped(Stop(Reason.RECONCILE_ERROR, message, soon=True, trace=error.trace)) from error
            await holding.progress(before)
            if isinstance(error, LoginFailed):
                raise
            raise Stopped(_refused(error, what)) from error
        _log.info("%s has run", what)


def _refused(error: SnowflakeError, what: str) -> Stop:
    """Describe a failed statement without Snowflake's message, which may quote the SQL."""
    number = "" if error.number is None else f" with error {error.number:06d}"
    state = f" ({error.sqlstate})" if error.sqlstate else ""
    hint = advice(error.number)
    message = f"{what} was refused{number}{state}: the query history has its text{f'. {hint}' if hint else ''}"
    return replace(stop_for(error, what), message=message)


def _matches(row: Row, expected: list[Expectation]) -> bool:
    """Return True if the row meets all expectations."""
    cells = {name.upper(): value for name, value in row.items()}
    return all(
        each.column.upper() in cells and _text(cells[each.column.upper()]) == each.value.casefold() for each in expected
    )


def _text(value: object) -> str:
    """Return a value as a case-folded string for comparison. NULL becomes the empty string."""
    return "" if value is None else str(value).casefold()
