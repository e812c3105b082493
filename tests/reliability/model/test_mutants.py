"""A fixed scenario for each mutant, which proves that the invariants detect it without relying on random runs."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from operator import methodcaller as step

import pytest

from tests.reliability.model.faults import FaultType
from tests.reliability.model.machine import ReconcilerMachine, run_scenario
from tests.reliability.model.mutants import MUTANTS
from tests.reliability.model.objects import FAMILIES
from tests.reliability.model.strategies import ID, NOTE, FollowUp

Step = Callable[[ReconcilerMachine], object]


def begin(kind: str, then: FollowUp = True, foreign_create: str | None = None) -> Step:
    (family,) = (each for each in FAMILIES if each[-1] == kind)
    return step("begin", family=family, foreign_create=foreign_create, spec={}, then=then)


def delete(then: FollowUp = True, *, up: int = 0, forced: bool = False) -> Step:
    return step("delete", up=up, resource_id="a", forced=forced, then=then)


def external_change(change: str) -> Step:
    return step("change_externally", up=0, resource_id="a", name="W", change=change, then=False)


def replaced(at: int, *, deleting: bool) -> Step:
    return step("interrupt", up=0, at=at, change="replaces in our role", deleting=deleting, comment="c")


def first_statement(fault_type: FaultType) -> FollowUp:
    return ((-1, fault_type.value, "alters"),)


SCENARIOS: Mapping[str, Sequence[Step]] = {
    "rejected CREATE is not recorded": [begin("Warehouse", foreign_create="creates")],
    "no instance check before ALTER": [begin("Warehouse"), replaced(4, deleting=False)],
    "no instance check before DROP": [begin("Warehouse"), replaced(-1, deleting=True)],
    "no attempt recorded before CREATE": [begin("Warehouse")],
    "no intent recorded before DROP": [begin("Warehouse"), delete()],
    "in-flight statements are ignored": [
        begin("Warehouse"),
        delete(first_statement(FaultType.CRASH_THEN_LATE)),
        step("reconcile_all"),
    ],
    "creation time is ignored": [
        begin("Warehouse", first_statement(FaultType.CRASH_BEFORE), foreign_create="creates in our role")
    ],
    "invisible counts as absent": [begin("Warehouse"), external_change("hides the object"), delete()],
    "child resources are ignored": [begin("Schema"), delete(up=1, forced=True)],
    "unmanaged contents are ignored": [begin("Database"), external_change("adds contents"), delete()],
    "identity change is allowed": [begin("Schema"), step("move", up=1, then=True)],
    "undeclared columns are dropped": [
        begin("Table"),
        step("change_columns", first=[ID, NOTE], second=[ID], then=True),
    ],
    "sent fields are not tracked": [begin("Warehouse"), step("remove_field_after_crash", up=0, at=-1, comment="a")],
}


@pytest.mark.parametrize("kind", ["Warehouse", "Table"])
@pytest.mark.parametrize("comment", ["b", None])
def test_update_that_arrives_after_the_next_edit_is_corrected_unless_its_field_was_removed(
    kind: str, comment: str | None
) -> None:
    edit = partial(step, "edit", up=0, resource_id="a", webhook=False)
    late = edit(field=("comment", "a"), then=first_statement(FaultType.CRASH_THEN_LATE))
    following = edit(field=("comment", comment), then=True)
    run_scenario(ReconcilerMachine(), [begin(kind), late, step("reconcile_all"), following])


def test_rename_of_a_column_that_arrives_after_its_revert_is_found() -> None:
    edit = partial(step, "edit", up=0, resource_id="a", webhook=False)
    declared = edit(field=("columns", [ID, NOTE]), then=True)
    renamed = {**NOTE, "name": "TEXT", "previousName": "NOTE"}
    late = edit(field=("columns", [ID, renamed]), then=first_statement(FaultType.CRASH_THEN_LATE))
    run_scenario(ReconcilerMachine(), [begin("Table"), declared, late, declared])


def test_transfer_to_its_own_resource_does_not_keep_a_successor_from_the_claim() -> None:
    apply = partial(step, "apply", up=0, name="W", spec={}, by_name=True, webhook=True, then=True)
    steps: list[Step] = [
        begin("Warehouse"),
        delete(),
        apply(resource_id="b"),
        step("annotate", up=0, resource_id="b", annotation=("transfer-to", "n/b"), then=True),
        step("delete", up=0, resource_id="b", forced=False, then=True),
        apply(resource_id="a"),
    ]
    run_scenario(ReconcilerMachine(), steps)


@pytest.mark.parametrize("mutant", MUTANTS)
def test_passing_scenario_violates_invariant_with_mutant(mutant: str) -> None:
    run_scenario(ReconcilerMachine(), SCENARIOS[mutant])
    with MUTANTS[mutant](), pytest.raises(AssertionError):
        run_scenario(ReconcilerMachine(), SCENARIOS[mutant])
