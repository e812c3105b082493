"""A scenario is one operation on one kind. It runs once as a baseline and once for each crash point."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import Any

from tests.reliability.chaos.operations import OPERATIONS, CrashOperation
from tests.reliability.chaos.request_log import CrashPoint, CrashTiming, ProxiedRequest
from tests.reliability.chaos.templates import TEMPLATES, ResourceTemplate


class ScenarioVariant(StrEnum):
    """Additional circumstances of a scenario."""

    PLAIN = "plain"
    """The role sees all objects, and there are no external changes."""
    REPLACED = "replaced"
    """Another user replaces the object while no controller is running."""
    LIMITED_ROLE = "limited-role"
    """The role cannot see all objects, so it cannot prove that an object is absent."""


@dataclass(frozen=True)
class Recording:
    """The recorded outcome of a run.

    Attributes:
        state: The final state.
        outcomes: Number of write statements by text and outcome.
    """

    requests: Sequence[ProxiedRequest]
    state: Mapping[str, Any]
    outcomes: Counter[tuple[str, str | None]]


@dataclass(frozen=True)
class CrashScenario:
    """A combination of an object or binding, an operation and a variant."""

    template: ResourceTemplate
    operation: CrashOperation
    variant: ScenarioVariant

    def __str__(self) -> str:
        return f"{self.template.kind.name} {self.operation.name} {self.variant}"

    def crash_points(self, baseline: Recording) -> Iterator[CrashPoint]:
        """Yield the crash points to test.

        The plain variant crashes around every request. Other variants crash once per state that the next process can
        observe: before the first write and after each write.
        """
        if self.variant is not ScenarioVariant.PLAIN:
            writes = [each for each in baseline.requests if each.writes]
            yield CrashPoint(writes[0], CrashTiming.BEFORE)
            yield from (CrashPoint(each, CrashTiming.AFTER) for each in writes)
            return
        for each in baseline.requests:
            if not (self.operation.cold_start and each.run_specific):
                yield CrashPoint(each, CrashTiming.BEFORE)
                yield CrashPoint(each, CrashTiming.AFTER)
                if each.writes and each.statement:
                    yield CrashPoint(each, CrashTiming.LATE)


def all_scenarios() -> list[CrashScenario]:
    """Return all scenarios."""
    return [
        CrashScenario(template, operation, variant)
        for variant in ScenarioVariant
        for template in TEMPLATES
        for operation in OPERATIONS
        if operation.applies_to(template) and _is_distinct(variant, template, operation)
    ]


def _is_distinct(variant: ScenarioVariant, template: ResourceTemplate, operation: CrashOperation) -> bool:
    """Return True if the variant has a distinct, checkable final state for this template and operation."""
    kind = template.kind
    if variant is ScenarioVariant.PLAIN or operation.cold_start:
        return variant is ScenarioVariant.PLAIN
    if variant is ScenarioVariant.LIMITED_ROLE:
        # A limited role cannot prove that an object is empty, so it drops the object only with force-destroy.
        return operation.name not in ("delete", "force-new") or not kind.drop.blockers
    # A foreign grant is indistinguishable from an identical grant of ours whose response was lost.
    grants = kind.has_bindings and not kind.value_fields and operation.name in ("create", "update")
    return not (operation.adopts or grants)
