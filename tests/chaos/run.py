"""The steps of one run of a scenario, and the checks of its final state."""

from __future__ import annotations

import difflib
import json
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from freehold.kube.objects import Object
from freehold_devstack.snowflake.journal import OK, JournalEntry
from tests.chaos.account import STRANGERS
from tests.chaos.case import Case, Rows
from tests.chaos.course import Course, Death
from tests.chaos.story import Recording, Story, Variant
from tests.chaos.waiting import until

_ONCE = re.compile(r"CREATE (?!OR ALTER)|DROP |REVOKE ")
"""Statements that a crash must not cause to succeed more often."""

_DONE_ALREADY = frozenset({("CREATE", "002002"), ("ALTER", "003002")})
"""Expected errors of a repeated statement: the object already exists, or the password was already used."""


class Run:
    """One execution of a scenario.

    Attributes:
        result: The recorded outcome, or None until the run is verified.
        rows: The latest rows from Snowflake.
    """

    def __init__(self, story: Story, case: Case, death: Death | None, recording: Recording | None) -> None:
        """Create a run. `crash` and `baseline` are None for a baseline run."""
        self.story = story
        self.case = case
        self.course = Course(case.told, death)
        self.violations: list[str] = []
        self.found: Recording | None = None
        self.rows: Rows = {}
        self._recording = recording
        self._theirs: Rows = {}

    async def prepare(self) -> None:
        """Create the foreign lookalikes and the initial state of the operation."""
        case, specimen = self.case, self.story.specimen
        await case.send(specimen.ground(case.parts), case.role)
        for parts in specimen.lookalikes(case.parts):
            await case.send((*specimen.ground(parts), *specimen.make(parts)))
        self._theirs = {parts: rows for parts, rows in (await case.rows()).items() if parts != case.parts}
        if self.story.operation.prepare:
            await self.story.operation.prepare(case)

    async def act(self) -> None:
        await self.story.operation.act(self.case)

    async def halt(self) -> None:
        """Wait until the process reaches the crash point or completes the operation."""
        await until(lambda: self.course.cut or self.story.operation.done(self.case), "the operation to be done")

    async def interfere(self) -> None:
        """Make the variant's external changes while no controller is running."""
        case = self.case
        if self.story.variant is Variant.TAKEN:
            await case.send(case.specimen.replace(case.parts))
            self._theirs = {**self._theirs, case.parts: (await case.rows())[case.parts]}

    async def end(self) -> None:
        """Wait for the new process to reach the expected state, and take any manual step that it requires."""
        case = self.case
        await self.course.deliver()
        if self.story.variant is Variant.TAKEN:
            await until(lambda: {case.ready(each)[0] for each in case.standing()} <= STRANGERS, "word of the stranger")
        else:
            await until(lambda: self._invisible() or self._as_recorded(), "the end of an undisturbed run")
            if not self._invisible():
                return
            await case.annotate("a", "abandon-on-delete", "true")
        for each in case.standing():
            await case.delete(each)
        await until(lambda: not case.standing(), "the resources to go")

    async def judge(self, claims: Sequence[Object], sent: Sequence[JournalEntry]) -> None:
        """Record the final state and collect violations.

        Args:
            claims: Claims with the run's token.
            sent: The controllers' write statements with the run's token.
        """
        case = self.case
        self.rows = await case.rows()
        outcomes = Counter((case.told(each.text), each.outcome) for each in sent)
        self.found = Recording(tuple(self.course.passed), case.state(claims, self.rows), outcomes)
        self.violations += self._strays(sent)
        if self._recording is not None:
            self.violations += self._departures(self.found, self._recording)
        elif not self.violations:
            self.violations += _left_over(self.found.state)

    def _as_recorded(self) -> bool:
        return self._recording is not None and self.case.resources() == self._recording.state["resources"]

    def _invisible(self) -> bool:
        """Return True if a terminating resource reports that its object's absence cannot be proved.

        `verify` checks that the object was dropped.
        """
        found = self.case.get()
        return self.case.blind and found is not None and found.deleting and self.case.ready()[0] == "NotVisible"

    def _strays(self, sent: Sequence[JournalEntry]) -> Iterator[str]:
        """Yield a violation for each change to another object."""
        for parts, rows in self._theirs.items():
            if self.rows.get(parts) != rows:
                yield f"a stranger's was touched: {'.'.join(parts)}"
        ours = " " + ".".join(f'"{part}"' for part in self.case.parts)
        yield from (f"not about our object: {each}" for each in sent if ours not in each.text)

    def _departures(self, found: Recording, recording: Recording) -> Iterator[str]:
        """Yield a violation for each difference from the baseline run."""
        death = self.course.death
        # The number of status writes by a waiting transfer target depends on timing.
        if death and death.request.writes and not self.course.cut and not death.request.text.endswith("-b/status"):
            yield f"an undisturbed run has the request {death.request}, and this one doesn't"
        if self.story.variant is Variant.TAKEN:
            yield from _left_over(found.state)
            return
        if found.state != recording.state:
            yield f"it doesn't end as an undisturbed run\n{_unlike(found.state, recording.state)}"
        for text, outcome in found.outcomes | recording.outcomes:
            times, recorded = found.outcomes[text, outcome], recording.outcomes[text, outcome]
            if outcome != OK:
                wrong = not recorded and (text.split()[0], outcome) not in _DONE_ALREADY
            else:
                # Some effects of a statement are not visible in SHOW.
                wrong = times != recorded if _ONCE.match(text) else not times
            if wrong:
                yield f"{text} [{outcome}]: {times} times, and {recorded} times in an undisturbed run"


def _left_over(state: Mapping[str, Any]) -> Iterator[str]:
    """Yield a violation for each claim that has no resource or has an operation in flight."""
    for fqn, claim in state["claims"].items():
        if not state["resources"] or claim["unknown"] or claim["intent"] or claim["suspended"]:
            yield f"left over: the claim to {fqn}, {claim}"


def _unlike(found: Mapping[str, Any], expected: Mapping[str, Any]) -> str:
    before, after = (json.dumps(each, indent=1, ensure_ascii=False).splitlines() for each in (expected, found))
    return "\n".join(difflib.unified_diff(before, after, "undisturbed", "found", n=1, lineterm=""))
