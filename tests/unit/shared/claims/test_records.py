"""The typed records of a claim: ownership, unfinished work and renames."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from freehold.base.identity import Identity, Name
from freehold.claims.model import Claim, ClaimSpec, GrantRecord, Holder, Proof, Released, new_claim
from freehold.claims.renames import NameChange, is_needed
from freehold.claims.rules import take_over
from freehold.claims.succession import bind

NOW = datetime(2026, 11, 30, 12, tzinfo=UTC)
ACCOUNT = "AWS_EU_CENTRAL_1.AB12345"
RULE = Identity.parse(ACCOUNT, "GRANT", 'SELECT ON ALL TABLES IN DATABASE "DB" TO ROLE "R"')
HOLDER = Holder(group="snowflake.freehold.dev", kind="GrantPrivilegesToAccountRole", namespace="a", name="x", uid="1")
PROOF = Proof(origin="created", role="FREEHOLD", time=NOW)


def claim(**records: object) -> Claim:
    """Return a claim of `HOLDER` on `RULE`."""
    requested = new_claim(RULE, "ACME.PROD", HOLDER)
    return replace(requested, spec=requested.spec.model_copy(update=records))


def spec(**records: object) -> ClaimSpec:
    return claim(**records).spec


def rename(namespace_class: str, *parts: str, to: str) -> NameChange:
    return NameChange(Identity(ACCOUNT, namespace_class, Name(parts)), to)


@pytest.mark.parametrize(
    ("record", "phase", "may_own_object", "in_flight", "settled"),
    [
        (GrantRecord(), "Pending", False, False, False),
        (GrantRecord(proof=PROOF), "Bound", True, False, True),
        (GrantRecord(proof=PROOF, pending=("GRANT",)), "Bound", True, True, False),
        (GrantRecord(proof=PROOF, revoked=True), "Bound", True, False, False),
    ],
)
def test_state_of_a_grant_record(
    record: GrantRecord, phase: str, *, may_own_object: bool, in_flight: bool, settled: bool
) -> None:
    held = spec(grant=record)
    assert (held.phase, held.may_own_object, held.in_flight, held.settled) == (
        phase,
        may_own_object,
        in_flight,
        settled,
    )


def test_grant_record_is_kept_only_for_the_same_holder() -> None:
    held = claim(grant=GrantRecord(proof=PROOF))
    assert take_over(held, HOLDER, NOW).grant == held.spec.grant
    assert take_over(held, HOLDER.model_copy(update={"name": "other"}), NOW).grant is None


def test_recreated_namespace_adopts_a_released_grant() -> None:
    released = Released(namespaceUID="old", holderUID="1", time=NOW)
    bound = bind(claim(grant=GrantRecord(proof=PROOF), released=released), released, HOLDER, "new", NOW)
    assert bound.proof == PROOF.model_copy(update={"origin": "adopted"})


def test_creation_times_follow_a_rename_and_are_merged() -> None:
    times = {'TABLE "DB"."OLD"."*"': "1 2", 'TABLE "DB"."NEW"."*"': "2 3", 'ROLE "R"': "4"}
    held, change = spec(grant=GrantRecord(proof=PROOF, created_on=times)), rename("SCHEMA", "DB", "OLD", to="NEW")
    assert is_needed(change, held)
    moved = change.move(held)
    assert moved.grant == GrantRecord(proof=PROOF, created_on={'TABLE "DB"."NEW"."*"': "1 2 3", 'ROLE "R"': "4"})
    assert not is_needed(change, moved)


def test_grant_record_has_its_first_identity_until_it_is_renamed_back() -> None:
    moved = rename("ROLE", "R", to="S").move(spec(grant=GrantRecord(proof=PROOF)))
    moved = rename("ROLE", "S", to="T").move(moved)
    assert moved.grant == GrantRecord(proof=PROOF, moved_from=RULE.fqn)
    assert rename("ROLE", "T", to="R").move(moved).grant == GrantRecord(proof=PROOF)
