"""Tests for bindings without a creation time, whose ownership is proved by the hash of the bound value."""

from __future__ import annotations

from datetime import timedelta

import pytest

from freehold import fingerprint, slots
from freehold.claims import ClaimSpec, CreateAttempt, Holder, OwnershipProof, new_claim
from freehold.identity import Identity
from freehold.kinds.account.networkpolicyattachment import NETWORK_POLICY_ATTACHMENT, NetworkPolicyAttachmentSpec
from freehold.kinds.filling import NO_TIMESTAMP
from freehold.kinds.property import Target
from freehold.lifecycle.decision import (
    Absence,
    Blocked,
    Create,
    Drop,
    InSync,
    Observe,
    ReconcileInput,
    RecordOwnership,
    Release,
)
from freehold.lifecycle.decision import Update as UpdateDecision
from freehold.lifecycle.reasons import Reason
from freehold.lifecycle.removal import decide_deletion
from freehold.lifecycle.upkeep import decide
from freehold.observation import Observation
from freehold_controllers.reconciler.holding import ClaimHandle
from tests.unit.reconciler.test_holding import EARLY, WITHIN, holding, store

__all__ = ["holding", "store"]

KIND = NETWORK_POLICY_ATTACHMENT
SLOT = slots.attachment("NETWORK POLICY", slots.object_part("USER", "BOB"))
HOLDER = Holder(group="snowflake.freehold.dev", kind=KIND.name, namespace="n", name="x", uid="u")
ASKED = new_claim(Identity("R.A", KIND.object_class, SLOT), "O.A", HOLDER).spec


def spec(policy: str, *, adopt: bool = False) -> NetworkPolicyAttachmentSpec:
    policies = {"adoptionPolicy": "adopt"} if adopt else {}
    fields = {"policyName": policy, "targetType": "USER", "targetName": "BOB", "managementPolicies": policies}
    return NetworkPolicyAttachmentSpec.model_validate(fields)


def put(policy: str) -> str:
    found = fingerprint.desired_value_hash(KIND, spec(policy))
    assert found is not None
    return found


def seen(policy: str, level: str = "USER") -> Observation | Absence:
    row = KIND.find_row(
        Target(KIND.object_type, (), binding=SLOT), [{"key": "NETWORK_POLICY", "value": policy, "level": level}]
    )
    return Observation(row) if row else Absence.PROVED


def ours(*policies: str) -> ClaimSpec:
    """Return a claim that records these policies as bound by Freehold, in order."""
    holds = [put(each) for each in policies]
    evidence = OwnershipProof(how="created", created_on=NO_TIMESTAMP, role="R", time=EARLY, holds=holds)
    return ASKED.model_copy(update={"evidence": evidence})


def tried(*policies: str) -> ClaimSpec:
    """Return a claim with attempts of unknown outcome to bind these policies."""
    mark = CreateAttempt(
        attempt=1, since=EARLY, until=EARLY + WITHIN, outcome="sent", holds=[put(each) for each in policies]
    )
    return ASKED.model_copy(update={"mark": mark})


def subject(claim: ClaimSpec, policy: str = "OURS", *, adopt: bool = False, tracked: bool = True) -> ReconcileInput:
    names = frozenset({"policyName"} if tracked else ())
    return ReconcileInput(
        kind=KIND, spec=spec(policy, adopt=adopt), target=KIND.target_for(SLOT), claim=claim, role="R", tracked=names
    )


def reason(decision: object) -> Reason:
    assert isinstance(decision, Blocked)
    return decision.reason


def test_binding_is_observed_before_create() -> None:
    assert isinstance(decide(subject(ASKED), None), Observe)


def test_empty_binding_is_created() -> None:
    assert isinstance(decide(subject(ASKED), seen("")), Create)


def test_inherited_policy_does_not_count_as_bound() -> None:
    assert isinstance(decide(subject(ASKED), seen("OURS", level="ACCOUNT")), Create)


@pytest.mark.parametrize("policy", ["OURS", "OTHER"])
def test_existing_binding_is_not_overwritten(policy: str) -> None:
    assert reason(decide(subject(ASKED), seen(policy))) is Reason.RESOURCE_ALREADY_EXISTS


def test_existing_binding_is_adopted_with_adopt_policy() -> None:
    assert decide(subject(ASKED, adopt=True), seen("OTHER")) == RecordOwnership("adopted")


def test_recorded_value_is_owned() -> None:
    assert isinstance(decide(subject(ours("OURS")), seen("OURS")), InSync)
    assert isinstance(decide_deletion(subject(ours("OURS")), seen("OURS")), Drop)


def test_externally_replaced_value_is_neither_updated_nor_unbound() -> None:
    assert reason(decide(subject(ours("OURS")), seen("OTHER"))) is Reason.REPLACED
    assert isinstance(decide_deletion(subject(ours("OURS")), seen("OTHER")), Release)


def test_changed_policy_updates_binding() -> None:
    assert isinstance(decide(subject(ours("OURS"), "NEW"), seen("OURS")), UpdateDecision)


@pytest.mark.parametrize("there", ["OURS", "NEW"], ids=["not sent", "sent"])
def test_old_and_new_value_are_owned_after_crash_during_rebind(there: str) -> None:
    claim = ours("OURS", "NEW")
    assert not isinstance(decide(subject(claim, "NEWEST"), seen(there)), Blocked)
    assert isinstance(decide_deletion(subject(claim), seen(there)), Drop)


def test_attempted_value_is_owned_after_crash_during_create() -> None:
    assert decide(subject(tried("OURS")), seen("OURS")) == RecordOwnership("created")
    assert decide_deletion(subject(tried("OURS")), seen("OURS")) == RecordOwnership("created")
    assert decide(subject(tried("OURS", "NEW"), "NEW"), seen("OURS")) == RecordOwnership("created")


def test_other_value_is_not_owned_after_crash_during_create() -> None:
    assert reason(decide(subject(tried("OURS")), seen("OTHER"))) is Reason.RESOURCE_ALREADY_EXISTS
    assert isinstance(decide_deletion(subject(tried("OURS")), seen("OTHER")), Release)


def test_desired_and_observed_value_hashes_match() -> None:
    printed = seen('"a b"')
    assert isinstance(printed, Observation)
    assert fingerprint.observed_value_hash(KIND, printed) == put("a b") != put("A B")


async def test_claim_records_values_of_create_attempts(holding: ClaimHandle) -> None:
    await holding.begin_attempt(EARLY, WITHIN, "a")
    await holding.begin_attempt(EARLY + timedelta(minutes=1), WITHIN, "b")
    assert holding.spec.mark is not None
    assert holding.spec.mark.holds == ["a", "b"]
    await holding.record_failed_attempt(None)
    assert holding.spec.mark.holds is None


async def test_rebind_is_recorded_once_before_it_is_sent(holding: ClaimHandle) -> None:
    there = seen("OURS")
    assert isinstance(there, Observation)
    await holding.record_ownership("created", there, "R", EARLY, value_hash="a")
    await holding.begin_rebind("a", "b")
    assert holding.spec.evidence is not None
    assert holding.spec.evidence.holds == ["a", "b"]
    before = holding.spec
    await holding.begin_rebind("a", "b")
    assert holding.spec is before
    await holding.begin_rebind("b", "c")
    assert holding.spec.evidence.holds == ["b", "c"]


@pytest.mark.parametrize("holds", ["a", "b"], ids=["refused", "carried out"])
async def test_only_current_value_is_owned_after_rebind(holding: ClaimHandle, holds: str) -> None:
    there = seen("OURS")
    assert isinstance(there, Observation)
    await holding.record_ownership("created", there, "R", EARLY, value_hash="a")
    await holding.begin_rebind("a", "b")
    await holding.finish_rebind(holds)
    assert holding.spec.evidence is not None
    assert holding.spec.evidence.holds == [holds]
    before = holding.spec
    await holding.finish_rebind(holds)
    await holding.finish_rebind("theirs")
    assert holding.spec is before
