"""The steps of one run of a scenario, and the checks of its final state."""

from __future__ import annotations

import difflib
import json
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from freehold.kube.objects import Object
from freehold_devstack.snowflake.engine.journal import OK, JournalEntry
from tests.harness.polling import until
from tests.reliability.chaos.account import FOREIGN_OBJECT_REASONS
from tests.reliability.chaos.case import CrashCase, Rows
from tests.reliability.chaos.request_log import CrashPoint, RequestLog
from tests.reliability.chaos.scenario import CrashScenario, Recording, ScenarioVariant

_NOT_REPEATABLE = re.compile(r"CREATE (?!OR ALTER)|DROP |REVOKE ")
"""Statements that a crash must not cause to succeed more often."""

_RETRY_ERRORS = frozenset({("CREATE", "002002"), ("ALTER", "003002")})
"""Expected errors of a repeated statement: the object already exists, or the password was already used."""


class CrashRun:
    """One execution of a scenario.

    Attributes:
        result: The recorded outcome, or None until the run is verified.
        rows: The latest rows from Snowflake.
    """

    def __init__(
        self, scenario: CrashScenario, case: CrashCase, crash: CrashPoint | None, baseline: Recording | None
    ) -> None:
        """Create a run. `crash` and `baseline` are None for a baseline run."""
        self.scenario = scenario
        self.case = case
        self.log = RequestLog(case.normalize, crash)
        self.violations: list[str] = []
        self.result: Recording | None = None
        self.rows: Rows = {}
        self._baseline = baseline
        self._foreign_rows: Rows = {}

    async def prepare(self) -> None:
        """Create the foreign lookalikes and the initial state of the operation."""
        case, template = self.case, self.scenario.template
        await case.execute_sql(template.setup_statements(case.parts), case.role)
        for parts in template.lookalikes(case.parts):
            await case.execute_sql((*template.setup_statements(parts), *template.create_statements(parts)))
        self._foreign_rows = {parts: rows for parts, rows in (await case.rows()).items() if parts != case.parts}
        if self.scenario.operation.prepare:
            await self.scenario.operation.prepare(case)

    async def act(self) -> None:
        await self.scenario.operation.act(self.case)

    async def wait_for_crash(self) -> None:
        """Wait until the process reaches the crash point or completes the operation."""
        await until(lambda: self.log.crashed or self.scenario.operation.done(self.case), "the operation to complete")

    async def interfere(self) -> None:
        """Make the variant's external changes while no controller is running."""
        case = self.case
        if self.scenario.variant is ScenarioVariant.REPLACED:
            await case.execute_sql(case.template.replace_statements(case.parts))
            self._foreign_rows = {**self._foreign_rows, case.parts: (await case.rows())[case.parts]}

    async def wait_for_recovery(self) -> None:
        """Wait for the new process to reach the expected state, and take any manual step that it requires."""
        case = self.case
        await self.log.deliver_in_flight()
        if self.scenario.variant is ScenarioVariant.REPLACED:
            await until(
                lambda: {case.ready_condition(each)[0] for each in case.existing()} <= FOREIGN_OBJECT_REASONS,
                "the foreign object to be reported",
            )
        else:
            await until(
                lambda: self._is_absence_unproved() or self._matches_baseline(), "the final state of the baseline run"
            )
            if not self._is_absence_unproved():
                return
            await case.annotate("a", "abandon-on-delete", "true")
        for each in case.existing():
            await case.delete(each)
        await until(lambda: not case.existing(), "the resources to be deleted")

    async def verify(self, claims: Sequence[Object], sent: Sequence[JournalEntry]) -> None:
        """Record the final state and collect violations.

        Args:
            claims: Claims with the run's token.
            sent: The controllers' write statements with the run's token.
        """
        case = self.case
        self.rows = await case.rows()
        outcomes = Counter((case.normalize(each.text), each.outcome) for each in sent)
        self.result = Recording(tuple(self.log.requests), case.state(claims, self.rows), outcomes)
        self.violations += self._foreign_changes(sent)
        if self._baseline is not None:
            self.violations += self._baseline_differences(self.result, self._baseline)
        elif not self.violations:
            self.violations += _leftover_claims(self.result.state)

    def _matches_baseline(self) -> bool:
        return self._baseline is not None and self.case.resource_state() == self._baseline.state["resources"]

    def _is_absence_unproved(self) -> bool:
        """Return True if a terminating resource reports that its object's absence cannot be proved.

        `verify` checks that the object was dropped.
        """
        obj = self.case.get()
        return (
            self.case.limited_role
            and obj is not None
            and obj.deleting
            and self.case.ready_condition()[0] == "NotVisible"
        )

    def _foreign_changes(self, sent: Sequence[JournalEntry]) -> Iterator[str]:
        """Yield a violation for each change to another object."""
        for parts, rows in self._foreign_rows.items():
            if self.rows.get(parts) != rows:
                yield f"a foreign object was modified: {'.'.join(parts)}"
        quoted_name = " " + ".".join(f'"{part}"' for part in self.case.parts)
        yield from (f"statement for another object: {each}" for each in sent if quoted_name not in each.text)

    def _baseline_differences(self, actual: Recording, baseline: Recording) -> Iterator[str]:
        """Yield a violation for each difference from the baseline run."""
        crash = self.log.crash
        # The number of status writes by a waiting transfer target depends on timing.
        if crash and crash.request.writes and not self.log.crashed and not crash.request.text.endswith("-b/status"):
            yield f"the baseline run sent the request {crash.request}, but this run did not"
        if self.scenario.variant is ScenarioVariant.REPLACED:
            yield from _leftover_claims(actual.state)
            return
        if actual.state != baseline.state:
            yield f"it doesn't end as an undisturbed run\n{_format_diff(actual.state, baseline.state)}"
        for text, outcome in actual.outcomes | baseline.outcomes:
            times, recorded = actual.outcomes[text, outcome], baseline.outcomes[text, outcome]
            if outcome != OK:
                wrong = not recorded and (text.split()[0], outcome) not in _RETRY_ERRORS
            else:
                # Some effects of a statement are not visible in SHOW.
                wrong = times != recorded if _NOT_REPEATABLE.match(text) else not times
            if wrong:
                yield f"{text} [{outcome}]: sent {times} times, but {recorded} times in the baseline run"


def _leftover_claims(state: Mapping[str, Any]) -> Iterator[str]:
    """Yield a violation for each claim that has no resource or has an operation in flight."""
    for fqn, claim in state["claims"].items():
        if not state["resources"] or claim["unknown"] or claim["intent"] or claim["suspended"]:
            yield f"leftover claim for {fqn}, {claim}"


def _format_diff(actual: Mapping[str, Any], expected: Mapping[str, Any]) -> str:
    before, after = (json.dumps(each, indent=1, ensure_ascii=False).splitlines() for each in (expected, actual))
    return "\n".join(difflib.unified_diff(before, after, "undisturbed", "found", n=1, lineterm=""))
