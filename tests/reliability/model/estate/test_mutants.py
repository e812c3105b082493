"""A fixed scenario for each mutant, which proves that the intended invariant detects it."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from operator import methodcaller as step

import pytest

from tests.reliability.model.estate import test_members as members
from tests.reliability.model.estate.machine import IDLE, SETTLE, EstateMachine
from tests.reliability.model.estate.manifests import TOPICS
from tests.reliability.model.estate.mutants import MUTANTS
from tests.reliability.model.machine import run_scenario

Step = Callable[[EstateMachine], object]

DATABASE, SCHEMA, TABLE = map(TOPICS["grants"].index, ("database", "schema", "table"))
ACCESS_REMAINS = "the role still has"
TEMPORARY = members.begin(members=12)
REVOKED = [members.begin(members=None), members.by_hand("revokes the role")]
DECLARE_EXISTING = step(
    "declare_existing",
    change="grants on our table",
    file="grant1",
    declared=("all and future", ("SELECT",)),
    between=SETTLE,
    then=SETTLE,
)


def begin(
    *targets: str,
    default: str | None = None,
    grace_period: int = 0,
    existing: str | None = None,
    planned: bool = False,
    fails_if_exists: bool = True,
) -> Step:
    first = [(each, ("SELECT",)) for each in targets]
    options = {"by_name": False, "webhook": True, "existing": existing, "first": first, "planned": planned}
    return step(
        "begin",
        topic="grants",
        deletion=(default, grace_period),
        **options,
        fails_if_exists=fails_if_exists,
        then=SETTLE,
    )


def remove(*files: int) -> Step:
    return step("remove", files=list(files), forced=False, then=SETTLE)


def remove_grants(*files: str) -> Step:
    return step("remove_grants", files=set(files), then=SETTLE)


def remove_around(change: str) -> Step:
    return step("others_around_removal", change=("table", change), between=IDLE, whole=False, then=SETTLE)


SCENARIOS: Mapping[str, tuple[str, Sequence[Step]]] = {
    "data is dropped by default": ("without Delete or a confirmation", [begin(), remove(TABLE)]),
    "contents are dropped without force-destroy": (
        "without force-destroy",
        [begin(default="Delete"), remove(TABLE, SCHEMA)],
    ),
    "a table is recreated without a confirmation": (
        "without Delete or a confirmation",
        [begin(), step("recreate_table", confirmed=False, then=SETTLE)],
    ),
    "the grace period is skipped": (
        "within the grace period",
        [begin("table", grace_period=15), remove_grants("grant1")],
    ),
    "any namespace binds to a Released claim": (
        "of another namespace",
        [begin(), step("move_namespace", transfer=False, order="delete and reconcile first", then=SETTLE)],
    ),
    "claims do not follow a rename": (
        "no claim proves",
        [begin("table"), step("rename", files=[DATABASE], steps=1, complete=True, then=SETTLE)],
    ),
    "rules follow names": (ACCESS_REMAINS, [begin("table"), remove_around("swaps")]),
    "a dropped object is forgotten": (ACCESS_REMAINS, [begin("table"), remove_around("drops")]),
    "an existing grant needs no adoption": ("Ready without adoption", [begin("table", existing="grants on our table")]),
    "an existing grant is a conflict by default": (
        "wrongly reports ResourceAlreadyExists",
        [begin(fails_if_exists=False), DECLARE_EXISTING],
    ),
    "a revoked membership is granted again": ("undoes the lock-out", REVOKED),
    "a revoked membership is not reported": ("does not report the lock-out", REVOKED),
    "driftPolicy correct keeps a revoked membership": (
        "the role lacks",
        [
            members.begin(members=None),
            step("edit_lockout", setting=("corrects", True), first=SETTLE, revert=False, then=SETTLE),
        ],
    ),
    "a disabled user is enabled": ("undoes the lock-out", [members.begin(), members.by_hand("disables the user")]),
    "a dropped user is created again": ("undoes the lock-out", [members.begin(), members.by_hand("drops the user")]),
    "a temporary membership is granted for good": ("grants .* beyond", [TEMPORARY]),
    "an expired membership is granted again": ("grants .* beyond", [TEMPORARY, members.DAY_PASSES]),
    "a membership is not extended": ("is Ready, but .* ends at", [TEMPORARY, members.edit_until(36)]),
    "a membership is not shortened": ("lasts beyond", [members.begin(members=36), members.edit_until(12)]),
    "an edit to the past revokes nothing": (ACCESS_REMAINS, [TEMPORARY, members.edit_until(-12)]),
    "an expired entry revokes the grant of others": (
        "which no rule has selected",
        [TEMPORARY, members.DAY_PASSES, members.by_hand("grants the role")],
    ),
    "kept grants are revoked": ("revokes what", [begin("all in schema", "table"), remove_grants("grant1")]),
    "the plan does not prune": (
        "the plan omits effects: .*revoke",
        [begin("table", planned=True), remove_grants("grant1")],
    ),
    "the plan does not wait for the grace period": (
        "the plan omits effects: .*, and denies resources that are applied",
        [begin("table", grace_period=15, planned=True), remove_grants("grant1")],
    ),
    "the plan ignores the rules that keep a grant": (
        "the plan shows effects that do not happen: .*revoke",
        [begin("all in schema", "table", planned=True), remove_grants("grant1")],
    ),
    "the plan ignores the contents of a schema": (
        "the plan shows effects that do not happen: .*drop .*passes resources that are blocked",
        [begin(default="Delete", planned=True), remove(TABLE, SCHEMA)],
    ),
    "the plan does not show its revocations to later reads": (
        "the plan denies resources that are applied",
        [begin("table", planned=True), remove_grants("grant1")],
    ),
    "the plan sends its statements": ("the plan has written to the account", [begin(planned=True)]),
    "the plan deletes resources in the cluster": (
        "the plan has written to the cluster",
        [begin(planned=True), remove(TABLE)],
    ),
    "--base omits dependents": (
        "the plan with --base passes resources that are blocked",
        [begin("table", planned=True), remove(SCHEMA)],
    ),
    "base manifests get no claims": (
        "the plan without a cluster omits effects",
        [begin("table", planned=True), remove_grants("grant1")],
    ),
}
"""For each mutant, a part of the violation's message and the steps."""


@pytest.mark.parametrize("mutant", MUTANTS)
def test_passing_scenario_violates_invariant_with_mutant(mutant: str) -> None:
    message, steps = SCENARIOS[mutant]
    run_scenario(EstateMachine(), steps)
    with MUTANTS[mutant](), pytest.raises(AssertionError, match=message):
        run_scenario(EstateMachine(), steps)
