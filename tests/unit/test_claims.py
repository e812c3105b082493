"""Claim rules: liveness, takeover, transfer and garbage collection."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest

from freehold.claim_rules import (
    GRACE_PERIOD,
    TRANSFER_ANNOTATION,
    Liveness,
    is_collectable,
    liveness,
    take_over,
    transfer_claim,
    transfer_target,
)
from freehold.claims import (
    CLAIM,
    OWNER_ANNOTATION,
    Claim,
    ClaimSpec,
    CreateAttempt,
    Holder,
    Intent,
    OwnershipProof,
    new_claim,
)
from freehold.identity import HASH_LENGTH, Identity, Name

CREATED = datetime(2026, 11, 30, 12, tzinfo=UTC)
LATE = CREATED + GRACE_PERIOD
IDENTITY = Identity("AWS_EU_CENTRAL_1.AB12345", "DATABASE", Name(("ANALYTICS",)))
HOLDER = Holder(group="snowflake.freehold.dev", kind="Database", namespace="a", name="analytics", uid="1")
OTHER = HOLDER.model_copy(update={"namespace": "b", "uid": "2"})
EVIDENCE = OwnershipProof(how="created", created_on=CREATED, role="FREEHOLD", time=CREATED)
SENT = CreateAttempt(attempt=1, since=CREATED, outcome="sent")
DONE = CreateAttempt(attempt=1, outcome="done")
DROP = Intent(statement="DROP", created_on=CREATED)


def claim(
    *,
    evidence: OwnershipProof | None = None,
    mark: CreateAttempt | None = None,
    intent: Intent | None = None,
    since: datetime | None = None,
) -> Claim:
    """Return a stored claim of `HOLDER` on `IDENTITY`."""
    asked = new_claim(IDENTITY, "ACME.PROD", HOLDER)
    spec = asked.spec.model_copy(
        update={
            "holder": HOLDER.model_copy(update={"since": since}),
            "evidence": evidence,
            "mark": mark,
            "intent": intent,
        }
    )
    return Claim(asked.name, "7", "uid-of-claim", CREATED, spec)


@pytest.mark.parametrize(
    ("exists", "computes", "without_evidence", "with_evidence"),
    [
        (True, True, Liveness.LIVE, Liveness.LIVE),
        (True, False, Liveness.FREE, Liveness.LIVE),
        (True, None, Liveness.UNKNOWN, Liveness.LIVE),
        (False, None, Liveness.FREE, Liveness.FREE),
        (None, None, Liveness.UNKNOWN, Liveness.UNKNOWN),
    ],
)
def test_claim_is_live_while_holder_manages_object(
    exists: bool | None, computes: bool | None, without_evidence: Liveness, with_evidence: Liveness
) -> None:
    assert liveness(claim(), LATE, holder_exists=exists, still_resolves=computes) is without_evidence
    assert liveness(claim(evidence=EVIDENCE), LATE, holder_exists=exists, still_resolves=computes) is with_evidence


@pytest.mark.parametrize("since", [None, CREATED + timedelta(hours=1)])
def test_claim_is_live_during_grace_period(since: datetime | None) -> None:
    made = since or CREATED
    just_before, after = made + GRACE_PERIOD - timedelta(seconds=1), made + GRACE_PERIOD
    assert liveness(claim(since=since), just_before, holder_exists=False, still_resolves=None) is Liveness.LIVE
    assert liveness(claim(since=since), after, holder_exists=False, still_resolves=None) is Liveness.FREE


def test_unstored_claim_is_never_free() -> None:
    assert liveness(new_claim(IDENTITY, "", HOLDER), LATE, holder_exists=False, still_resolves=None) is Liveness.LIVE


def test_same_holder_keeps_ownership_records() -> None:
    """A resource that is deleted and applied again still owns the object that it created."""
    again = HOLDER.model_copy(update={"uid": "3"})
    taken = take_over(claim(evidence=EVIDENCE, mark=SENT, intent=DROP), again, LATE)
    assert (taken.evidence, taken.mark, taken.intent) == (EVIDENCE, SENT, DROP)
    assert (taken.holder.uid, taken.holder.since) == ("3", LATE)


def test_new_holder_starts_without_ownership_records() -> None:
    taken = take_over(claim(evidence=EVIDENCE, mark=SENT, intent=DROP), OTHER, LATE)
    assert (taken.evidence, taken.mark, taken.intent) == (None, None, None)
    assert taken.holder.is_same(OTHER)
    assert taken.identity.identity == IDENTITY


def test_transfer_target_inherits_ownership_records() -> None:
    given = transfer_claim(claim(evidence=EVIDENCE, mark=DONE), OTHER, LATE)
    assert (given.evidence, given.mark) == (EVIDENCE, DONE)
    assert (given.holder.key, given.holder.uid, given.holder.since) == (OTHER.key, "2", LATE)
    assert given.identity.identity == IDENTITY


def test_transfer_target_is_given_by_namespace_and_name() -> None:
    named = transfer_target(HOLDER, {TRANSFER_ANNOTATION: "b/analytics", "other": "c/analytics"})
    assert named is not None
    assert named.is_same(OTHER)
    assert (named.uid, named.since) == ("", None)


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
    ("candidate", "live", "swept"),
    [
        (claim(), Liveness.FREE, True),
        (claim(mark=DONE), Liveness.FREE, True),
        (claim(), Liveness.LIVE, False),
        (claim(), Liveness.UNKNOWN, False),
        (claim(evidence=EVIDENCE), Liveness.FREE, False),
        (claim(mark=SENT), Liveness.FREE, False),
        (claim(intent=DROP), Liveness.FREE, False),
    ],
)
def test_only_free_claim_without_ownership_records_is_garbage_collected(
    candidate: Claim, live: Liveness, *, swept: bool
) -> None:
    assert is_collectable(candidate, live) is swept


def test_claim_name_is_identity_hash() -> None:
    asked = new_claim(IDENTITY, "ACME.PROD", HOLDER)
    assert asked.name == IDENTITY.hash == asked.spec.identity.identity.hash


def test_holder_label_distinguishes_holders_and_ignores_uid() -> None:
    assert HOLDER.label == HOLDER.model_copy(update={"uid": "9"}).label
    assert HOLDER.label != OTHER.label
    assert len(HOLDER.label) == HASH_LENGTH


def test_printer_columns_and_short_name() -> None:
    assert [column.name for column in CLAIM.columns] == ["KIND", "OWNER", "ACCOUNT", "FQN", "EVIDENCE", "AGE"]
    escaped = OWNER_ANNOTATION.replace(".", r"\.")
    assert f".metadata.annotations['{escaped}']" in [column.path for column in CLAIM.columns]
    assert CLAIM.short_names == ("cl",)


def test_claim_round_trips_through_json() -> None:
    spec = claim(evidence=EVIDENCE, mark=SENT, intent=DROP, since=CREATED + timedelta(microseconds=123000)).spec
    assert ClaimSpec.model_validate_json(spec.model_dump_json(by_alias=True, exclude_none=True)) == spec
