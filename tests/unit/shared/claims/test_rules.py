"""Claim rules: liveness, takeover, transfer and garbage collection."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from freehold.api.annotations import OWNER_ANNOTATION, TRANSFER_ANNOTATION
from freehold.base.identity import HASH_LENGTH, Identity, Name
from freehold.claims.model import CLAIM, Claim, ClaimSpec, CreateAttempt, Holder, Intent, ObjectProof, new_claim
from freehold.claims.rules import (
    GRACE_PERIOD,
    Liveness,
    is_collectable,
    liveness,
    take_over,
    transfer_claim,
    transfer_target,
)

CREATED = datetime(2026, 11, 30, 12, tzinfo=UTC)
AFTER_GRACE = CREATED + GRACE_PERIOD
IDENTITY = Identity("AWS_EU_CENTRAL_1.AB12345", "DATABASE", Name(("ANALYTICS",)))
HOLDER = Holder(group="snowflake.freehold.dev", kind="Database", namespace="a", name="analytics", uid="1")
OTHER = HOLDER.model_copy(update={"namespace": "b", "uid": "2"})
PROOF = ObjectProof(origin="created", created_on=CREATED, role="FREEHOLD", time=CREATED)
SENT = CreateAttempt(attempt=1, pending_since=CREATED, outcome="unknown")
DONE = CreateAttempt(attempt=1, outcome="succeeded")
DROP: Intent = "DROP"


def request(holder: Holder) -> ClaimSpec:
    return new_claim(IDENTITY, "ACME.PROD", holder).spec


def claim(
    *,
    proof: ObjectProof | None = None,
    create_attempt: CreateAttempt | None = None,
    intent: Intent | None = None,
    since: datetime | None = None,
) -> Claim:
    """Return a stored claim of `HOLDER` on `IDENTITY`."""
    requested = new_claim(IDENTITY, "ACME.PROD", HOLDER)
    spec = requested.spec.model_copy(
        update={
            "holder": HOLDER.model_copy(update={"since": since}),
        }
    ).with_lifecycle(proof=proof, create_attempt=create_attempt, intent=intent)
    return Claim(requested.name, "7", "uid-of-claim", CREATED, spec)


@pytest.mark.parametrize(
    ("exists", "computes", "without_proof", "with_proof"),
    [
        (True, True, Liveness.LIVE, Liveness.LIVE),
        (True, False, Liveness.FREE, Liveness.LIVE),
        (True, None, Liveness.UNKNOWN, Liveness.LIVE),
        (False, None, Liveness.FREE, Liveness.FREE),
        (None, None, Liveness.UNKNOWN, Liveness.UNKNOWN),
    ],
)
def test_claim_is_live_while_holder_manages_object(
    exists: bool | None, computes: bool | None, without_proof: Liveness, with_proof: Liveness
) -> None:
    assert liveness(claim(), AFTER_GRACE, holder_exists=exists, still_resolves=computes) is without_proof
    assert liveness(claim(proof=PROOF), AFTER_GRACE, holder_exists=exists, still_resolves=computes) is with_proof


@pytest.mark.parametrize("since", [None, CREATED + timedelta(hours=1)])
def test_claim_is_live_during_grace_period(since: datetime | None) -> None:
    acquired = since or CREATED
    just_before, after = acquired + GRACE_PERIOD - timedelta(seconds=1), acquired + GRACE_PERIOD
    assert liveness(claim(since=since), just_before, holder_exists=False, still_resolves=None) is Liveness.LIVE
    assert liveness(claim(since=since), after, holder_exists=False, still_resolves=None) is Liveness.FREE


def test_unstored_claim_is_never_free() -> None:
    assert (
        liveness(new_claim(IDENTITY, "", HOLDER), AFTER_GRACE, holder_exists=False, still_resolves=None)
        is Liveness.LIVE
    )


def test_same_holder_keeps_ownership_records() -> None:
    """A resource that is deleted and applied again still owns the object that it created."""
    reapplied = HOLDER.model_copy(update={"uid": "3"})
    taken = take_over(claim(proof=PROOF, create_attempt=SENT, intent=DROP), request(reapplied), AFTER_GRACE)
    assert (taken.ownership, taken.lifecycle.create_attempt, taken.lifecycle.intent) == (PROOF, SENT, DROP)
    assert (taken.holder.uid, taken.holder.since) == ("3", AFTER_GRACE)


def test_new_holder_starts_without_ownership_records() -> None:
    taken = take_over(claim(proof=PROOF, create_attempt=SENT, intent=DROP), request(OTHER), AFTER_GRACE)
    assert (taken.ownership, taken.lifecycle.create_attempt, taken.lifecycle.intent) == (None, None, None)
    assert taken.holder.is_same(OTHER)
    assert taken.identity.identity == IDENTITY


def test_transfer_target_inherits_ownership_records() -> None:
    transferred = transfer_claim(claim(proof=PROOF, create_attempt=DONE), OTHER, AFTER_GRACE)
    assert (transferred.ownership, transferred.lifecycle.create_attempt) == (PROOF, DONE)
    assert (transferred.holder.key, transferred.holder.uid, transferred.holder.since) == (OTHER.key, "2", AFTER_GRACE)
    assert transferred.identity.identity == IDENTITY


def test_transfer_target_is_given_by_namespace_and_name() -> None:
    target = transfer_target(HOLDER, {TRANSFER_ANNOTATION: "b/analytics", "other": "c/analytics"})
    assert target is not None
    assert target.is_same(OTHER)
    assert (target.uid, target.since) == ("", None)


@pytest.mark.parametrize(
    "value",
    [
        None,
        "",
        "/",
        "b",
        "b/",
        "/analytics",
        "b/analytics/x",
        " b/analytics",
        "b/analytics ",
        "b/analytics\n",
        "*/analytics",
        "b/*",
        "B/analytics",
        "b/analytics,c/analytics",
        "b.c/analytics",
        "-b/analytics",
        "b/analytics-",
        f"{'b' * 64}/analytics",
        "é/analytics",
        "a/analytics",
    ],
)
def test_invalid_or_own_name_is_no_transfer_target(value: str | None) -> None:
    assert transfer_target(HOLDER, {} if value is None else {TRANSFER_ANNOTATION: value}) is None


@pytest.mark.parametrize(
    ("candidate", "live", "collected"),
    [
        (claim(), Liveness.FREE, True),
        (claim(create_attempt=DONE), Liveness.FREE, True),
        (claim(), Liveness.LIVE, False),
        (claim(), Liveness.UNKNOWN, False),
        (claim(proof=PROOF), Liveness.FREE, False),
        (claim(create_attempt=SENT), Liveness.FREE, False),
        (claim(intent=DROP), Liveness.FREE, False),
    ],
)
def test_only_free_claim_without_ownership_records_is_garbage_collected(
    candidate: Claim, live: Liveness, *, collected: bool
) -> None:
    assert is_collectable(candidate, live) is collected


def test_claim_name_is_identity_hash() -> None:
    requested = new_claim(IDENTITY, "ACME.PROD", HOLDER)
    assert requested.name == IDENTITY.hash == requested.spec.identity.identity.hash


def test_holder_label_distinguishes_holders_and_ignores_uid() -> None:
    assert HOLDER.label == HOLDER.model_copy(update={"uid": "9"}).label
    assert HOLDER.label != OTHER.label
    assert len(HOLDER.label) == HASH_LENGTH


def test_printer_columns_and_short_name() -> None:
    assert [column.name for column in CLAIM.columns] == ["KIND", "OWNER", "ACCOUNT", "FQN", "PHASE", "ORIGIN", "AGE"]
    escaped = OWNER_ANNOTATION.replace(".", r"\.")
    assert f".metadata.annotations['{escaped}']" in [column.path for column in CLAIM.columns]
    assert CLAIM.short_names == ("cl",)


def test_claim_round_trips_through_json() -> None:
    spec = claim(proof=PROOF, create_attempt=SENT, intent=DROP, since=CREATED + timedelta(microseconds=123000)).spec
    assert ClaimSpec.model_validate_json(spec.model_dump_json(by_alias=True, exclude_none=True)) == spec
