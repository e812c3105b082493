"""A fixed scenario for each mutant, which proves that the invariants detect it without relying on random runs."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from operator import methodcaller as step

import pytest

from tests.reliability.model.faults import FaultType
from tests.reliability.model.machine import ReconcilerMachine
from tests.reliability.model.mutants import MUTANTS
from tests.reliability.model.objects import FAMILIES
from tests.reliability.model.strategies import ID, NOTE, FollowUp

Step = Callable[[ReconcilerMachine], object]


def begin(kind: str, then: FollowUp = True, taken: str | None = None) -> Step:
    (family,) = (each for each in FAMILIES if each[-1] == kind)
    return step("begin", family=family, taken=taken, spec={}, then=then)


def delete(then: FollowUp = True, *, up: int = 0, forced: bool = False) -> Step:
    return step("delete", up=up, place="a", forced=forced, then=then)


def external_change(change: str) -> Step:
    return step("stranger", up=0, place="a", name="W", deed=change, then=False)


def replaced(at: int, *, going: bool) -> Step:
    return step("interrupt", up=0, at=at, deed="replaces in our role", going=going, comment="c")


def first_statement(fault_type: FaultType) -> FollowUp:
    return ((-1, fault_type.value, "alters"),)


SCENARIOS: Mapping[str, Sequence[Step]] = {
    "a refused CREATE stays unknown": [begin("Warehouse", taken="creates")],
    "no look right before an ALTER": [begin("Warehouse"), replaced(5, going=False)],
    "no look right before a DROP": [begin("Warehouse"), replaced(-1, going=True)],
    "no mark before a CREATE": [begin("Warehouse")],
    "no intent before a DROP": [begin("Warehouse"), delete()],
    "no wait for what may be under way": [
        begin("Warehouse"),
        delete(first_statement(FaultType.CRASH_THEN_LATE)),
        step("reconcile_all"),
    ],
    "whatever has the name is a lost CREATE's": [
        begin("Warehouse", first_statement(FaultType.CRASH_BEFORE), taken="creates in our role")
    ],
    "what isn't seen is gone": [begin("Warehouse"), external_change("hides it from us"), delete()],
    "no wait for what is declared inside": [begin("Schema"), delete(up=1, forced=True)],
    "no look for what else is inside": [begin("Database"), external_change("fills"), delete()],
    "another identity is as good": [begin("Schema"), step("move", up=1, then=True)],
    "columns that nobody gave up are dropped": [
        begin("Table"),
        step("evolve", first=[ID, NOTE], second=[ID], then=True),
    ],
    "what was sent isn't remembered": [begin("Warehouse"), step("forget", up=0, at=-1, comment="a")],
}


def run_scenario(steps: Sequence[Step]) -> None:
    machine = ReconcilerMachine()
    try:
        for each in steps:
            each(machine)
    finally:
        machine.teardown()


@pytest.mark.parametrize("mutant", MUTANTS)
def test_passing_scenario_violates_invariant_with_mutant(mutant: str) -> None:
    run_scenario(SCENARIOS[mutant])
    with MUTANTS[mutant](), pytest.raises(AssertionError):
        run_scenario(SCENARIOS[mutant])
