"""Safety invariants of the planner, checked for every combination of claim, observed state and options."""

from __future__ import annotations

import itertools
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from freehold.lifecycle.decision import (
    Absence,
    Blocked,
    Create,
    Drop,
    ObservedState,
    ReconcileInput,
    RecordOwnership,
    Recreate,
    Release,
    TransferClaim,
    TransferTarget,
    Update,
)
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.removal import decide_deletion
from freehold.lifecycle.upkeep import decide
from freehold.observation import Observation
from freehold_controllers.reconciler.table import (
    CLAIM_STATES,
    CREATED_ON,
    DELETION_CASES,
    OBSERVED_STATES,
    PAGE,
    RECONCILE_CASES,
    SPEC_HASH,
    build_input,
    page,
)

ROOT = Path(__file__).parents[3]
KINDS = ("Database", "Warehouse")
Case = tuple[ReconcileInput, ObservedState | None]


def cases(wishes: Mapping[str, Mapping[str, Any]]) -> Iterator[Case]:
    """Yield every combination of kind, claim, observed state and one or two options."""
    both = [*wishes.values(), *(_merged(a, b) for a, b in itertools.combinations(wishes.values(), 2))]
    for kind, claim, view, wish in itertools.product(KINDS, CLAIM_STATES.values(), OBSERVED_STATES.values(), both):
        yield build_input(kind, claim, wish), view


def _merged(one: Mapping[str, Any], other: Mapping[str, Any]) -> Mapping[str, Any]:
    specs = [dict(each.get("spec", {})) for each in (one, other)]
    policies = {name: value for spec in specs for name, value in spec.pop("management_policies", {}).items()}
    return {**one, **other, "spec": {**specs[0], **specs[1], "management_policies": policies}}


STAYING = list(cases(RECONCILE_CASES))
GOING = list(cases(DELETION_CASES))


def ours(asked: ReconcileInput, view: ObservedState | None) -> bool:
    """Return True if the claim proves ownership of exactly this object instance."""
    evidence = asked.claim.evidence if asked.claim else None
    return isinstance(view, Observation) and evidence is not None and evidence.created_on == view.created_on


def test_decision_table_page_is_up_to_date() -> None:
    assert (ROOT / PAGE).read_text() == page()


def test_only_owned_objects_are_altered_or_dropped() -> None:
    for asked, view in STAYING:
        if isinstance(decide(asked, view), Update | Recreate):
            assert ours(asked, view)
    for asked, view in GOING:
        if isinstance(decide_deletion(asked, view), Drop):
            assert ours(asked, view)


def test_existing_object_is_never_created() -> None:
    for asked, view in STAYING:
        if isinstance(decide(asked, view), Create):
            assert view is None or isinstance(view, Absence)
            assert view is not None or asked.claim is None or not asked.claim.may_own_object


def test_missing_data_is_recreated_only_by_policy_or_after_own_drop() -> None:
    for asked, view in STAYING:
        evidence = asked.claim.evidence if asked.claim else None
        if evidence and asked.kind.holds_data and isinstance(decide(asked, view), Create):
            assert asked.spec.vanished_policy == "Recreate" or (asked.claim and asked.claim.intent)


def test_recreation_requires_matching_force_new_hash() -> None:
    for asked, view in STAYING:
        if isinstance(decide(asked, view), Recreate):
            assert asked.force_new_hash == asked.spec_hash == SPEC_HASH
            assert asked.claim is not None
            assert asked.claim.evidence is not None
            assert asked.claim.evidence.how == "created" or not asked.kind.holds_data


def test_detect_only_never_corrects_drift() -> None:
    for asked, view in STAYING:
        decision = decide(asked, view)
        if isinstance(decision, Update) and asked.spec.management_policies.drift_policy == "detect-only":
            assert not decision.drift
            assert all(each.name in asked.changed for each in decision.diffs)


def test_ownership_is_recorded_only_by_adoption_or_matching_attempt() -> None:
    for asked, view in STAYING:
        decision = decide(asked, view)
        if isinstance(decision, RecordOwnership):
            mark = asked.claim.mark if asked.claim else None
            assert isinstance(view, Observation)
            assert asked.spec.management_policies.adoption_policy == "adopt" or decision.origin == "created"
            assert decision.origin == "adopted" or (mark and mark.since and mark.since <= view.created_on == CREATED_ON)
            assert decision.origin == "adopted" or view.owner == asked.role


def test_retained_object_is_never_dropped() -> None:
    for asked, view in GOING:
        decision = decide_deletion(asked, view)
        wishes = (
            asked.abandoned,
            asked.invalid_annotation,
            asked.transfer_target,
            asked.spec.deletion_policy == "Orphan",
            asked.spec.paused,
        )
        stays = any(wishes)
        adopted = asked.claim is not None and asked.claim.evidence and asked.claim.evidence.how == "adopted"
        if stays or (adopted and asked.kind.holds_data and asked.spec.deletion_policy is None):
            assert not isinstance(decision, Drop)


def test_owned_claim_is_transferred_only_to_ready_target_and_never_released() -> None:
    for asked, view in GOING:
        decision = decide_deletion(asked, view)
        assert not isinstance(decision, TransferClaim) or (
            isinstance(asked.transfer_target, TransferTarget) and asked.transfer_target.ready
        )
        if isinstance(decision, Release) and asked.claim and asked.claim.evidence and not asked.abandoned:
            assert asked.transfer_target is None


def test_claim_is_released_only_if_object_is_retained_or_proved_absent() -> None:
    for asked, view in GOING:
        decision = decide_deletion(asked, view)
        if isinstance(decision, Release) and ours(asked, view):
            assert decision.retained
        if isinstance(decision, Release) and view is Absence.UNPROVED and not decision.retained:
            assert asked.claim is None or not asked.claim.may_own_object


@pytest.mark.parametrize("going", [False, True])
def test_in_flight_drop_blocks_all_actions_on_owned_object(going: bool) -> None:
    for asked, view in GOING if going else STAYING:
        if asked.claim is None or asked.claim.evidence is None:
            continue
        decision = (decide_deletion if going else decide)(replace(asked, in_flight="DROP"), view)
        assert isinstance(decision, Blocked)
        assert decision.reason in (Reason.DELETING, Reason.RECONCILE_PAUSED)
