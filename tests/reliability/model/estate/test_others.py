"""A fixed scenario for each change by others. The machine's invariants and final checks decide."""

from __future__ import annotations

import pytest

from tests.reliability.model.estate.machine import IDLE, SETTLE, EstateMachine, play
from tests.reliability.model.estate.manifests import GRANTS, PRIVILEGES
from tests.reliability.model.estate.replay import Step
from tests.reliability.model.machine import run_scenario

EXACT_OBJECTS = {
    "table": "table",
    "all in schema": "schema",
    "all in database": "database",
    "future": "schema",
    "all and future": "schema",
}
"""The object that each target names exactly."""

TARGETS = [
    *("table", "all in database", "all and future"),
    *(pytest.param(each, marks=pytest.mark.exhaustive) for each in ("all in schema", "future")),
]
"""The keys of `EXACT_OBJECTS`. The target "all and future" combines the two exhaustive ones."""

REMOVE_GRANTS = Step("remove_grants", {"files": set(GRANTS), "then": SETTLE})


def begin(*targets: str, topic: str = "grants", existing: str | None = None) -> Step:
    options = {"topic": topic, "deletion": (None, 0), "by_name": True, "webhook": True, "existing": existing}
    return Step("begin", {**options, "first": [(each, PRIVILEGES) for each in targets], "then": SETTLE})


def others(subject: str, change: str) -> Step:
    return Step("others", {"changes": [(subject, change)], "then": SETTLE})


def neighbor(change: str) -> Step:
    return Step("neighbor", {"change": change, "then": SETTLE})


@pytest.mark.parametrize("change", ["renames", "swaps", "clones and swaps"])
@pytest.mark.parametrize("target", TARGETS)
def test_exactly_named_object_keeps_its_grants_until_the_rule_is_removed(target: str, change: str) -> None:
    play([begin(target), others(EXACT_OBJECTS[target], change)])


@pytest.mark.parametrize("whole", [True, False], ids=["resource", "privilege"])
@pytest.mark.parametrize("change", ["swaps", "drops"])
@pytest.mark.parametrize("target", TARGETS)
def test_removed_access_does_not_return_with_its_object(target: str, change: str, whole: bool) -> None:
    arguments = {"change": (EXACT_OBJECTS[target], change), "between": IDLE, "whole": whole, "then": SETTLE}
    play([begin(target), Step("others_around_removal", arguments)])


@pytest.mark.parametrize("target", ["all in schema", "all in database", "all and future"])
def test_table_that_leaves_a_pattern_loses_its_grants(target: str) -> None:
    play([begin(target), others("neighbor's table", "moves to another database")])


@pytest.mark.parametrize("grantee", ["role", "user"])
def test_assignment_is_revoked_after_a_rename(grantee: str) -> None:
    play([begin(topic="users"), others(grantee, "renames")])


def test_privileges_of_a_renamed_role_are_revoked() -> None:
    play([begin("table", "all and future"), others("role", "renames and creates another")])


def test_role_reports_the_grants_on_a_clone() -> None:
    play([begin("table"), others("database", "clones")])


def test_role_reports_the_grants_on_a_restored_table_that_only_a_pattern_matched() -> None:
    play(
        [
            begin("all in schema"),
            others("table", "drops"),
            REMOVE_GRANTS,
            others("table", "undrops"),
            others("table", "moves"),
        ]
    )


@pytest.mark.parametrize("target", ["table", "all in schema", "all and future"])
def test_existing_grant_needs_adoption(target: str) -> None:
    machine = EstateMachine()
    run_scenario(machine, [begin(target, existing="grants on our table")])
    assert "existing grant needs adoption" in machine.observer.reached


@pytest.mark.parametrize("target", ["table", "all in schema", "all and future"])
def test_existing_grant_that_is_declared_is_revoked_with_its_rule(target: str) -> None:
    machine = EstateMachine()
    first = begin(target, existing="grants on our table")
    run_scenario(machine, [Step("begin", {**first.arguments, "fails_if_exists": False})])
    assert {"existing grant is declared", "declared existing grant is revoked"} <= machine.observer.reached


def test_future_grant_is_revoked_from_the_tables_that_it_reached() -> None:
    play([begin("future"), neighbor("replaces its table")])


@pytest.mark.parametrize("target", EXACT_OBJECTS)
def test_grants_are_revoked_while_their_listing_times_out(target: str) -> None:
    play([begin(target), Step("toggle_listing_timeout", {"then": SETTLE})])


def test_undeclared_grant_is_revoked_on_request() -> None:
    machine = EstateMachine()
    run_scenario(machine, [begin(existing="grants on our table"), Step("revoke_undeclared", {"then": SETTLE})])
    assert machine.observer.snapshot.access == frozenset()


def test_table_that_is_moved_to_another_database_is_reported_with_its_new_name() -> None:
    play([begin(), others("table", "moves to another database")])


@pytest.mark.parametrize("changes", [[], [("role", "renames")], [("role", "renames and creates another")]])
def test_rule_does_not_forget_a_moved_table_because_of_listings_that_another_rule_has_read(
    changes: list[tuple[str, str]],
) -> None:
    first = Step("begin", {**begin().arguments, "first": [("table", ("INSERT",)), ("all in database", ("INSERT",))]})
    play([first, Step("others", {"changes": [("schema", "moves"), *changes], "then": SETTLE})])


def test_successor_reports_the_new_name_of_its_object() -> None:
    succession = Step("rename_resources", {"file": None, "order": "apply first", "replaces": True, "then": SETTLE})
    play([begin(), others("role", "renames"), succession])


def test_plan_that_renames_a_role_denies_its_grant_on_a_table_whose_swap_is_not_noticed_yet() -> None:
    first = Step("begin", {**begin("table").arguments, "by_name": False, "webhook": False, "planned": True})
    crash = ("idle", 444, (4, "crash, late delivery", "grants on future tables"))
    swap = Step("others", {"changes": [("table", "clones and swaps")], "then": crash})
    play([first, swap, Step("rename_and_remove", {"renamed": [3], "removed": 45, "then": SETTLE})])


def test_plan_passes_a_deletion_that_waits_for_a_rule_which_another_resource_holds() -> None:
    rule = ("neighbor's table", ("INSERT",))
    first = Step("begin", {**begin().arguments, "by_name": False, "first": [rule], "planned": True})
    second = {"change": "grants on its table", "file": "grant3", "declared": rule, "between": SETTLE, "then": SETTLE}
    move = Step("move_privilege", {"files": ["grant2", "grant1", "grant3"], "then": SETTLE})
    play([first, Step("declare_existing", second), move, Step("revert", {"order": "apply first", "then": SETTLE})])
