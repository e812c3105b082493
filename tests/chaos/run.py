"""A run: a story told once, step by step, and what must hold at its end."""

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
"""Statements that must not succeed more often for a death."""

_DONE_ALREADY = frozenset({("CREATE", "002002"), ("ALTER", "003002")})
"""Refusals of what is sent again: the name is taken, the user has had this password."""


class Run:
    """One telling of a story.

    Attributes:
        story: the story.
        case: what it is told of.
        course: its requests.
        violations: what was violated.
        found: what it was like; None until it is judged.
        rows: what Snowflake has shown last.
    """

    def __init__(self, story: Story, case: Case, death: Death | None, recording: Recording | None) -> None:
        """
        Args:
            story: see above.
            case: likewise.
            death: of the process; None for an undisturbed run.
            recording: of the undisturbed run; None likewise.
        """
        self.story = story
        self.case = case
        self.course = Course(case.told, death)
        self.violations: list[str] = []
        self.found: Recording | None = None
        self.rows: Rows = {}
        self._recording = recording
        self._theirs: Rows = {}

    async def prepare(self) -> None:
        """Make what strangers have beside it, and what the operation begins with."""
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
        """Wait until the process has come to its death, or has done its part."""
        await until(lambda: self.course.cut or self.story.operation.done(self.case), "the operation to be done")

    async def interfere(self) -> None:
        """What happens while no process lives."""
        case = self.case
        if self.story.variant is Variant.TAKEN:
            await case.send(case.specimen.replace(case.parts))
            self._theirs = {**self._theirs, case.parts: (await case.rows())[case.parts]}

    async def end(self) -> None:
        """Wait for the end that the next process is to come to; where it leaves something to people, do that."""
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
        """Look at all there is.

        Args:
            claims: those with its token.
            sent: the controllers' statements with its token that change something.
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
        """Whether a resource that goes says that it can't be told whether its object is gone; `judge` sees if it is."""
        found = self.case.get()
        return self.case.blind and found is not None and found.deleting and self.case.ready()[0] == "NotVisible"

    def _strays(self, sent: Sequence[JournalEntry]) -> Iterator[str]:
        """What was done to anything but our object."""
        for parts, rows in self._theirs.items():
            if self.rows.get(parts) != rows:
                yield f"a stranger's was touched: {'.'.join(parts)}"
        ours = " " + ".".join(f'"{part}"' for part in self.case.parts)
        yield from (f"not about our object: {each}" for each in sent if ours not in each.text)

    def _departures(self, found: Recording, recording: Recording) -> Iterator[str]:
        """What a death must not have changed."""
        death = self.course.death
        # How often an heir tells what it waits for depends on when it looks.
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
                # Not all that a statement does is shown afterwards.
                wrong = times != recorded if _ONCE.match(text) else not times
            if wrong:
                yield f"{text} [{outcome}]: {times} times, and {recorded} times in an undisturbed run"


def _left_over(state: Mapping[str, Any]) -> Iterator[str]:
    """Claims without a resource, or with something under way."""
    for fqn, claim in state["claims"].items():
        if not state["resources"] or claim["unknown"] or claim["intent"] or claim["suspended"]:
            yield f"left over: the claim to {fqn}, {claim}"


def _unlike(found: Mapping[str, Any], expected: Mapping[str, Any]) -> str:
    before, after = (json.dumps(each, indent=1, ensure_ascii=False).splitlines() for each in (expected, found))
    return "\n".join(difflib.unified_diff(before, after, "undisturbed", "found", n=1, lineterm=""))
