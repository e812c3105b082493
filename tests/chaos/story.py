"""A scenario is one operation on one kind. It runs once as a baseline and once for each crash point."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from tests.chaos.course import Death, Request, Timing
from tests.chaos.operations import OPERATIONS, Operation
from tests.chaos.specimens import SPECIMENS, Specimen


class Variant(StrEnum):
    """Additional circumstances of a scenario."""

    PLAIN = "plain"
    """The role sees all objects, and there are no external changes."""
    TAKEN = "taken"
    """Another user replaces the object while no controller is running."""
    BLIND = "blind"
    """The role cannot see all objects, so it cannot prove that an object is absent."""


@dataclass(frozen=True)
class Recording:
    """The recorded outcome of a run.

    Attributes:
        state: The final state.
        outcomes: Number of write statements by text and outcome.
    """

    requests: Sequence[Request]
    state: Mapping[str, Any]
    outcomes: Counter[tuple[str, str | None]]


@dataclass(frozen=True)
class Story:
    """A combination of an object or binding, an operation and a variant."""

    specimen: Specimen
    operation: Operation
    variant: Variant

    def __str__(self) -> str:
        return f"{self.specimen.kind.name} {self.operation.name} {self.variant}"

    def deaths(self, recording: Recording) -> Iterator[Death]:
        """Yield the crash points to test.

        The plain variant crashes around every request. Other variants crash once per state that the next process can
        observe: before the first write and after each write.
        """
        if self.variant is not Variant.PLAIN:
            writes = [each for each in recording.requests if each.writes]
            yield Death(writes[0], Timing.BEFORE)
            yield from (Death(each, Timing.AFTER) for each in writes)
            return
        for each in recording.requests:
            if not (self.operation.fresh and each.own):
                yield Death(each, Timing.BEFORE)
                yield Death(each, Timing.AFTER)
                if each.writes and each.statement:
                    yield Death(each, Timing.LATE)


def stories() -> list[Story]:
    """Return all scenarios."""
    return [
        Story(specimen, operation, variant)
        for variant in Variant
        for specimen in SPECIMENS
        for operation in OPERATIONS
        if operation.fits(specimen) and _differs(variant, specimen, operation)
    ]


def _differs(variant: Variant, specimen: Specimen, operation: Operation) -> bool:
    """Return True if the variant has a distinct, checkable final state for this template and operation."""
    kind = specimen.kind
    if variant is Variant.PLAIN or operation.fresh:
        return variant is Variant.PLAIN
    if variant is Variant.BLIND:
        # A limited role cannot prove that an object is empty, so it drops the object only with force-destroy.
        return operation.name not in ("delete", "force-new") or not kind.content
    # A foreign grant is indistinguishable from an identical grant of ours whose response was lost.
    grants = kind.filling and not kind.filling.value and operation.name in ("create", "update")
    return not (operation.adopts or grants)
