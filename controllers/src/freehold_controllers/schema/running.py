from __future__ import annotations

import logging
from dataclasses import dataclass, replace
from datetime import timedelta

from freehold import script
from freehold.claims import ScriptProgress
from freehold.kinds.utility.sqlstatement import Expectation, SQLStatementSpec, statement_timeout
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.reasons import Reason
from freehold.observation import Row
from freehold.script import ScriptStatement
from freehold.snowflake.errors import NOT_VISIBLE_NUMBERS, LoginFailed, SnowflakeError, suggest_remedy
from freehold.snowflake.query_tag import QueryTag
from freehold.snowflake.settings import ConnectionSettings
from freehold_controllers.reconciler.holding import ClaimHandle
from freehold_controllers.reconciler.outcome import ReconcileError, blocked_by_error
from freehold_controllers.reconciler.services import Dependencies
from freehold_controllers.schema.statement_decision import ObservedEffect, ScriptPurpose, completed_hashes, script_for

MAX_OBSERVE_ROWS = 10_000
"""Maximum number of rows read from `spec.observe`."""

_log = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class ScriptRunner:
    """Runs the scripts of one SQLStatement.

    Attributes:
        settings: Connection settings with the resource's role and session context.
    """

    deps: Dependencies
    settings: ConnectionSettings
    tag: QueryTag

    async def observe(self, spec: SQLStatementSpec) -> ObservedEffect | None:
        """Run `spec.observe` and return its result, or None if the field is not set.

        Raises:
            ReconcileError: The query failed, or reached the row limit without a match.
        """
        if spec.observe is None:
            return None
        (query,) = script.split_statements(spec.observe)
        try:
            rows = await self.deps.snowflake.query(self.settings, query.sql, self.tag)
        except LoginFailed:
            raise
        except SnowflakeError as error:
            if error.number in NOT_VISIBLE_NUMBERS:
                return ObservedEffect(0, False)
            raise ReconcileError(_statement_failed(error, f"spec.observe ({query.verb})")) from error
        matched = any(_row_matches(row, spec.observe_expect or []) for row in rows)
        if not matched and len(rows) >= MAX_OBSERVE_ROWS:
            message = (
                f"spec.observe has {MAX_OBSERVE_ROWS} rows or more, of which no more are looked at: have it find fewer"
            )
            raise ReconcileError(Blocked(Reason.VALIDATION_FAILED, message))
        return ObservedEffect(len(rows), matched)

    async def run(
        self, handle: ClaimHandle, spec: SQLStatementSpec, purpose: ScriptPurpose, effect: ObservedEffect | None
    ) -> None:
        """Run the remaining statements of a script, recording progress in the claim before each one.

        On return, the claim lists all statements as completed. The caller must record the result and clear the
        progress.

        Args:
            effect: Result of `spec.observe` immediately before the run.

        Raises:
            ReconcileError: A statement failed or its response was lost.
        """
        statements, previous = script.split_statements(script_for(spec, purpose)), handle.spec.progress
        completed = completed_hashes(previous, purpose, tuple(statement.hash for statement in statements))
        verifiable = effect is not None and effect.matched is (purpose == "revert")
        for number, statement in enumerate(statements[len(completed) :], len(completed) + 1):
            progress = ScriptProgress(
                purpose=purpose, done=completed, sent=statement.hash, since=self.deps.now, telling=verifiable
            )
            # Without this record, a statement that ran just before a crash would be sent again.
            await handle.record_progress(progress)
            self.deps.in_flight.begin(handle.uid, number)
            description = f"statement {number} of {len(statements)} of spec.{purpose} ({statement.verb})"
            # If the first statement fails, restore the progress of the earlier script, which is still accurate.
            progress_on_failure = ScriptProgress(purpose=purpose, done=completed) if completed else previous
            await self._send(handle, statement, progress_on_failure, description, statement_timeout(spec))
            completed, verifiable = (*completed, statement.hash), False
        await handle.record_progress(ScriptProgress(purpose=purpose, done=completed))

    async def _send(
        self,
        handle: ClaimHandle,
        statement: ScriptStatement,
        progress_on_failure: ScriptProgress | None,
        description: str,
        timeout: timedelta | None,
    ) -> None:
        try:
            await self.deps.snowflake.execute(
                self.settings, statement.sql, self.tag, timeout=timeout, precondition=self.deps.require_active
            )
        except SnowflakeError as error:
            if not error.outcome_known:
                message = f"{description} was sent, and its answer was lost"
                raise ReconcileError(
                    Blocked(Reason.RECONCILE_ERROR, message, retryable=True, trace=error.trace)
                ) from error
            await handle.record_progress(progress_on_failure)
            if isinstance(error, LoginFailed):
                raise
            raise ReconcileError(_statement_failed(error, description)) from error
        _log.info("%s has run", description)


def _statement_failed(error: SnowflakeError, description: str) -> Blocked:
    """Describe a failed statement without Snowflake's message, which may quote the SQL."""
    number = "" if error.number is None else f" with error {error.number:06d}"
    state = f" ({error.sqlstate})" if error.sqlstate else ""
    hint = suggest_remedy(error.number)
    message = f"{description} was refused{number}{state}: the query history has its text{f'. {hint}' if hint else ''}"
    return replace(blocked_by_error(error, description), message=message)


def _row_matches(row: Row, expected: list[Expectation]) -> bool:
    """Return True if the row meets all expectations."""
    cells = {name.upper(): value for name, value in row.items()}
    return all(
        each.column.upper() in cells and _normalize_cell(cells[each.column.upper()]) == each.value.casefold()
        for each in expected
    )


def _normalize_cell(value: object) -> str:
    """Return a value as a case-folded string for comparison. NULL becomes the empty string."""
    return "" if value is None else str(value).casefold()
