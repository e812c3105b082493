"""Table-driven tests for `decide` and `decide_deletion`."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from freehold.api.reasons import Blocked, Reason
from freehold.base.identity import Binding
from freehold.claims.model import Account, ClaimedIdentity, ClaimSpec, CreateAttempt, Holder, Intent, OwnershipProof
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.kinds.tables._columns import DETAIL
from freehold.snowflake.model.capabilities import DropBlocker
from freehold.snowflake.model.kind import NO_TIMESTAMP
from freehold.snowflake.model.observation import Observation, Parameter
from freehold.snowflake.model.property import Change
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.planner import diff
from freehold.snowflake.planner.decide import decide
from freehold.snowflake.planner.decide_deletion import (
    also_revoked,
    blockers_to_check,
    check_children,
    decide_deletion,
    drop_blocker,
)
from freehold.snowflake.planner.hashes import observed_value_hash
from freehold.snowflake.planner.state import (
    Absence,
    ClearIntent,
    Create,
    Drop,
    InSync,
    NameTaken,
    Observe,
    ReconcileInput,
    RecordOwnership,
    Recreate,
    Release,
    ReportDrift,
    TransferClaim,
    TransferTarget,
    Update,
)
from freehold.snowflake.sql import bindings

CREATED_ON = datetime(2026, 11, 30, 12, 0, tzinfo=UTC)
BEFORE, AFTER = CREATED_ON - timedelta(seconds=5), CREATED_ON + timedelta(seconds=5)

NO_CLAIM = None
CLAIM_ONLY: dict[str, Any] = {}
CREATED = {"evidence": OwnershipProof(how="created", created_on=CREATED_ON, role="R", time=CREATED_ON)}
ADOPTED = {"evidence": OwnershipProof(how="adopted", created_on=CREATED_ON, role="R", time=CREATED_ON)}
OLD = {"evidence": OwnershipProof(how="created", created_on=BEFORE, role="R", time=BEFORE)}
UNKNOWN = {"mark": CreateAttempt(attempt=1, since=CREATED_ON, outcome="sent")}
UNKNOWN_LATER = {"mark": CreateAttempt(attempt=1, since=AFTER, outcome="sent")}
EXPIRED_ATTEMPT = {"mark": CreateAttempt(attempt=1, since=BEFORE, until=BEFORE + timedelta(seconds=1), outcome="sent")}
REFUSED = {"mark": CreateAttempt(attempt=1, outcome="refused")}
INTENT = Intent(statement="RECREATE", created_on=CREATED_ON)
WITH_RECREATE_INTENT = {**CREATED, "intent": INTENT}
RECREATED = {**OLD, "mark": CreateAttempt(attempt=2, since=CREATED_ON, outcome="sent")}

ADOPT = {"management_policies": {"adoption_policy": "adopt"}}
DETECT = {"management_policies": {"drift_policy": "detect-only"}}
OBSERVE = {"management_policies": {"observe_only": True}}
PAUSED = {"paused": True}
DELETE = {"deletion_policy": "Delete"}
ORPHAN = {"deletion_policy": "Orphan"}
RECREATE = {"vanished_policy": "Recreate"}
STOP_IF_MISSING = {"vanished_policy": "Stop"}
COMMENT = frozenset({"comment"})
NONE = frozenset[str]()
TRANSIENT_FIELD = frozenset({"transient"})


def observed(owner: str | None = "R", **columns: Any) -> Observation:
    row = {"name": "X", "created_on": CREATED_ON, "owner": owner, "comment": "", "kind": "STANDARD", **columns}
    return Observation(row, {"LOG_LEVEL": Parameter("OFF", "")}, {})


OBSERVED, FOREIGN, COMMENTED, TRANSIENT = (
    observed(),
    observed("S"),
    observed(comment="theirs"),
    observed(options="TRANSIENT"),
)
IMPORTED = observed(kind="IMPORTED DATABASE", origin="A.B.C")
UNREADABLE = replace(OBSERVED, unreadable="002003 (02000): does not exist or not authorized")
NAME_TAKEN = NameTaken()
ABSENT, NOT_VISIBLE = Absence.PROVED, Absence.UNPROVED


def reconcile_input(kind: str, spec: dict[str, Any], claim: dict[str, Any] | None, **overrides: Any) -> ReconcileInput:
    declared = KINDS[kind]
    parts = ("D", spec.get("name", "X")) if kind == "Schema" else (spec.get("name", "X"),)
    parent = {"database_name": "D"} if kind == "Schema" else {}
    identity = ClaimedIdentity(
        account=Account(key="R.A", name="O.A"), namespace_class=declared.object_class, fqn=f'"{parts[-1]}"'
    )
    holder = Holder(group="snowflake.freehold.dev", kind=kind, namespace="n", name="x", uid="u")
    return ReconcileInput(
        kind=declared,
        spec=declared.spec.model_validate({"name": "X", **parent, **spec}),
        target=declared.target(parts),
        claim=None if claim is None else ClaimSpec(identity=identity, holder=holder, **claim),
        role="R",
        **overrides,
    )


DECISIONS = [
    # id, kind, spec, claim, observed state, expected
    ("paused sends nothing", "Database", PAUSED, CREATED, None, Reason.RECONCILE_PAUSED),
    ("without evidence CREATE decides", "Database", {}, CLAIM_ONLY, None, Create),
    ("what an attempt was refused for is looked at before the next one", "Database", {}, REFUSED, None, Observe),
    ("a refused attempt is tried again", "Database", {}, REFUSED, NOT_VISIBLE, Create),
    ("what an attempt of unknown outcome has made is looked for", "Database", {}, UNKNOWN, None, Observe),
    ("an attempt that has made nothing so far is tried again", "Database", {}, UNKNOWN, NOT_VISIBLE, Create),
    ("with evidence look first", "Database", {}, CREATED, None, Observe),
    ("a taken name that went away meanwhile is tried again", "Database", {}, CLAIM_ONLY, NOT_VISIBLE, Create),
    ("a stranger's object is left alone", "Database", {}, REFUSED, OBSERVED, Reason.RESOURCE_ALREADY_EXISTS),
    ("a stranger's object is adopted when told to", "Database", ADOPT, REFUSED, OBSERVED, RecordOwnership("adopted")),
    ("another role's object may be adopted", "Database", ADOPT, REFUSED, FOREIGN, RecordOwnership("adopted")),
    ("what can't be read isn't adopted", "Database", ADOPT, REFUSED, UNREADABLE, Reason.NOT_VISIBLE),
    ("what can't be read may be a stranger's", "Database", {}, REFUSED, UNREADABLE, Reason.RESOURCE_ALREADY_EXISTS),
    ("what can't be read may have replaced ours", "Database", {}, OLD, UNREADABLE, Reason.REPLACED),
    ("ours that can't be read any more is left alone", "Database", {}, CREATED, UNREADABLE, Reason.NOT_VISIBLE),
    ("what the kind refuses isn't adopted", "Database", ADOPT, REFUSED, IMPORTED, Reason.RESOURCE_ALREADY_EXISTS),
    ("PUBLIC isn't adopted again", "Schema", {"name": "PUBLIC"}, OLD, OBSERVED, Reason.REPLACED),
    (
        "PUBLIC is adopted again when told to",
        "Schema",
        {"name": "PUBLIC", **ADOPT},
        OLD,
        OBSERVED,
        RecordOwnership("adopted"),
    ),
    (
        "PUBLIC is adopted whatever the policy",
        "Schema",
        {"name": "PUBLIC"},
        REFUSED,
        OBSERVED,
        RecordOwnership("adopted"),
    ),
    ("an invisible object is left alone", "Database", {}, REFUSED, NAME_TAKEN, Reason.RESOURCE_ALREADY_EXISTS),
    ("an invisible object may be ours", "Database", {}, UNKNOWN, NAME_TAKEN, Reason.NOT_VISIBLE),
    ("an invisible object can't be adopted", "Database", ADOPT, REFUSED, NAME_TAKEN, Reason.NOT_VISIBLE),
    ("made since the unknown attempt: recovered", "Database", {}, UNKNOWN, OBSERVED, RecordOwnership("created")),
    ("of another kind, though made since", "Database", {}, UNKNOWN, IMPORTED, Reason.RESOURCE_ALREADY_EXISTS),
    ("not proved ours where no owner is told", "Database", {}, UNKNOWN, observed(None), Reason.OWNED_BY_OTHER),
    ("made since, owned by another role", "Database", {}, UNKNOWN, FOREIGN, Reason.OWNED_BY_OTHER),
    (
        "older than the unknown attempt: a stranger's",
        "Database",
        {},
        UNKNOWN_LATER,
        OBSERVED,
        Reason.RESOURCE_ALREADY_EXISTS,
    ),
    (
        "made when the unknown attempt was over: a stranger's",
        "Database",
        {},
        EXPIRED_ATTEMPT,
        OBSERVED,
        Reason.RESOURCE_ALREADY_EXISTS,
    ),
    ("another incarnation is left alone", "Database", {}, OLD, OBSERVED, Reason.REPLACED),
    ("another incarnation is adopted when told to", "Database", ADOPT, OLD, OBSERVED, RecordOwnership("adopted")),
    ("another incarnation that a recreation made", "Database", {}, RECREATED, OBSERVED, RecordOwnership("created")),
    ("nothing differs", "Database", {"comment": ""}, CREATED, OBSERVED, InSync),
    ("what isn't set isn't compared", "Database", {}, CREATED, COMMENTED, InSync),
    ("drift is corrected", "Database", {"comment": "a"}, CREATED, COMMENTED, Update),
    ("drift is only told", "Database", {"comment": "a", **DETECT}, CREATED, COMMENTED, ReportDrift),
    ("drift that no ALTER mends is told", "Database", {"transient": False}, CREATED, TRANSIENT, ReportDrift),
    ("what a DROP of an earlier life has spared", "Database", {}, WITH_RECREATE_INTENT, OBSERVED, ClearIntent),
    ("data that we have dropped to recreate it", "Database", {}, WITH_RECREATE_INTENT, ABSENT, Create),
    ("data that we have dropped and don't see", "Database", {}, WITH_RECREATE_INTENT, NOT_VISIBLE, Create),
    (
        "what came in place of what we have dropped",
        "Database",
        {},
        {**OLD, "intent": INTENT},
        OBSERVED,
        Reason.REPLACED,
    ),
    ("data that vanished isn't made anew", "Database", {}, CREATED, ABSENT, Reason.VANISHED),
    ("data that isn't seen isn't made anew", "Database", {}, CREATED, NOT_VISIBLE, Reason.NOT_VISIBLE),
    ("data is made anew when told to", "Database", RECREATE, CREATED, ABSENT, Create),
    ("a warehouse is made anew", "Warehouse", {}, CREATED, NOT_VISIBLE, Create),
    ("a warehouse isn't when told not to", "Warehouse", STOP_IF_MISSING, CREATED, ABSENT, Reason.VANISHED),
    ("a warehouse isn't when drift is only told", "Warehouse", DETECT, CREATED, ABSENT, Reason.VANISHED),
    ("making anew finds it invisible", "Warehouse", {}, CREATED, NAME_TAKEN, Reason.NOT_VISIBLE),
    ("observe-only looks", "Database", OBSERVE, NO_CLAIM, None, Observe),
    ("observe-only is content with what it sees", "Database", {"comment": "a", **OBSERVE}, NO_CLAIM, COMMENTED, InSync),
    ("observe-only says what it doesn't see", "Database", OBSERVE, NO_CLAIM, NOT_VISIBLE, Reason.OBSERVE_ONLY),
]

DELETIONS = [
    ("without a claim nothing is dropped", "Database", {}, NO_CLAIM, None, Release),
    ("without evidence nothing is dropped", "Database", {}, CLAIM_ONLY, None, Release),
    ("a refused attempt leaves nothing", "Database", {}, REFUSED, None, Release),
    ("a loser goes even when paused", "Database", PAUSED, REFUSED, None, Release),
    ("orphaned by policy", "Database", ORPHAN, CREATED, None, Release),
    ("orphaned by policy even when paused", "Database", {**ORPHAN, **PAUSED}, CREATED, None, Release),
    ("only observed", "Database", OBSERVE, CREATED, None, Release),
    ("adopted data stays", "Database", {}, ADOPTED, None, Release),
    ("adopted data goes when written out", "Database", DELETE, ADOPTED, OBSERVED, Drop),
    ("an adopted warehouse goes", "Warehouse", {}, ADOPTED, OBSERVED, Drop),
    ("paused keeps it", "Database", PAUSED, CREATED, None, Reason.DELETE_BLOCKED),
    ("with evidence look first", "Database", {}, CREATED, None, Observe),
    ("ours is dropped", "Database", {}, CREATED, OBSERVED, Drop),
    ("another incarnation is left alone", "Database", {}, OLD, OBSERVED, Release),
    ("a replaced object is left alone whatever the adoption policy", "Database", ADOPT, OLD, OBSERVED, Release),
    ("gone and proved", "Database", {}, CREATED, ABSENT, Release),
    ("not seen isn't gone", "Database", {}, CREATED, NOT_VISIBLE, Reason.NOT_VISIBLE),
    ("an unknown attempt is looked at first", "Database", {}, UNKNOWN, None, Observe),
    ("what it made is ours", "Database", {}, UNKNOWN, OBSERVED, RecordOwnership("created")),
    ("what another role owns isn't", "Database", {}, UNKNOWN, FOREIGN, Release),
    ("what is older isn't", "Database", {}, UNKNOWN_LATER, OBSERVED, Release),
    ("nor what was made when the attempt was over", "Database", {}, EXPIRED_ATTEMPT, OBSERVED, Release),
    ("it made nothing", "Database", {}, UNKNOWN, ABSENT, Release),
    ("whether it made something can't be told", "Database", {}, UNKNOWN, NOT_VISIBLE, Reason.NOT_VISIBLE),
]

DROP_BLOCKER_CASES = [
    # id, kind, contents, complete, force, blocked
    ("an empty database", "Database", (), True, False, False),
    ("undeclared content", "Database", ('"S"',), True, False, True),
    ("undeclared content with force", "Database", ('"S"',), True, True, False),
    ("content that can't be seen", "Database", (), False, False, True),
    ("content that can't be seen with force", "Database", (), False, True, False),
    ("a kind without content", "Warehouse", (), False, False, False),
]


def comparable(decision: object, expected: object) -> object:
    """Return the part of a decision that `expected` specifies: its reason, its class or the whole decision."""
    if isinstance(expected, Reason):
        return decision.reason if isinstance(decision, Blocked) else decision
    return type(decision) if isinstance(expected, type) else decision


@pytest.mark.parametrize(
    ("kind", "spec", "claim", "state", "expected"), [pytest.param(*r[1:], id=r[0]) for r in DECISIONS]
)
def test_decision(kind: str, spec: dict[str, Any], claim: dict[str, Any] | None, state: Any, expected: object) -> None:
    assert comparable(decide(reconcile_input(kind, spec, claim), state), expected) == expected


@pytest.mark.parametrize(
    ("kind", "spec", "claim", "state", "expected"), [pytest.param(*r[1:], id=r[0]) for r in DELETIONS]
)
def test_deletion(kind: str, spec: dict[str, Any], claim: dict[str, Any] | None, state: Any, expected: object) -> None:
    assert comparable(decide_deletion(reconcile_input(kind, spec, claim), state), expected) == expected


@pytest.mark.parametrize(
    ("kind", "content", "complete", "force", "expected"), [pytest.param(*r[1:], id=r[0]) for r in DROP_BLOCKER_CASES]
)
def test_drop_blocker(kind: str, content: tuple[str, ...], complete: bool, force: bool, expected: bool) -> None:
    blockers = blockers_to_check(KINDS[kind], force=force)
    result = drop_blocker(reconcile_input(kind, {}, CREATED), [(each, content) for each in blockers], complete=complete)
    assert (result is not None) == expected
    # Removing the contents in Snowflake triggers no event, so the drop must be retried.
    assert result is None or result.retryable


def test_unforceable_blocker_applies_despite_force_destroy() -> None:
    unforceable = DropBlocker(lambda target: target.name, forceable=False, complete=True, remedy="give it away")
    kind = replace(KINDS["Warehouse"], content=(unforceable,))
    assert blockers_to_check(kind, force=True) == (unforceable,)
    owner = replace(reconcile_input("Warehouse", {}, CREATED), kind=kind)
    assert drop_blocker(owner, [(unforceable, ())], complete=False) is None
    blocked = drop_blocker(owner, [(unforceable, ("DB",))], complete=False)
    assert blocked is not None
    assert "holds DB: give it away" in blocked.message
    assert "force-destroy" not in blocked.message


def test_deletion_waits_for_managed_children() -> None:
    assert check_children(reconcile_input("Database", {}, CREATED), ()) is None
    blocked = check_children(reconcile_input("Database", {}, CREATED), ("Schema n/a", "Schema n/b"))
    assert blocked is not None
    assert "Schema n/a, Schema n/b" in blocked.message


FORCE_NEW_DONE = {
    "evidence": OwnershipProof(how="created", created_on=CREATED_ON, role="R", time=CREATED_ON, force_new="hash")
}

KIND_WITH_HEALTH_CHECK = replace(
    KINDS["Warehouse"], ailment=lambda observation: str(observation.row["comment"]) or None
)

HEALTH_CASES = [
    # id, claim, force-new hash, observation, expected
    ("what is well is left alone", CREATED, None, OBSERVED, InSync),
    ("what can't be used is told", CREATED, None, COMMENTED, Reason.UNUSABLE),
    ("and replaced when ordered", CREATED, "hash", COMMENTED, Recreate),
    ("once", FORCE_NEW_DONE, "hash", COMMENTED, Reason.UNUSABLE),
    ("what is well isn't replaced", CREATED, "hash", OBSERVED, InSync),
]


@pytest.mark.parametrize(
    ("claim", "force_new_hash", "state", "expected"), [pytest.param(*case[1:], id=case[0]) for case in HEALTH_CASES]
)
def test_broken_object_is_recreated_only_with_force_new(
    claim: dict[str, Any], force_new_hash: str | None, state: Observation, expected: Any
) -> None:
    inputs = replace(
        reconcile_input("Warehouse", {}, claim, force_new_hash=force_new_hash, spec_hash="hash"),
        kind=KIND_WITH_HEALTH_CHECK,
    )
    decision = decide(inputs, state)
    if isinstance(expected, Reason):
        assert isinstance(decision, Blocked)
        assert decision.reason is expected
        assert "can't be used: theirs. To replace it, " in decision.message
    else:
        assert isinstance(decision, expected)


@pytest.mark.parametrize("force_new_hash", [None, "hash"])
def test_unmanageable_object_is_neither_altered_nor_recreated(force_new_hash: str | None) -> None:
    kind = replace(KINDS["Warehouse"], disowned=lambda observation: f"has comment {observation.row['comment']}")
    inputs = reconcile_input("Warehouse", {"comment": "ours"}, CREATED, force_new_hash=force_new_hash, spec_hash="hash")
    decision = decide(replace(inputs, kind=kind), COMMENTED)
    assert isinstance(decision, Blocked)
    assert decision.reason is Reason.UNUSABLE
    assert decision.message.endswith("has comment theirs")


@pytest.mark.parametrize("veto", [None, "may hold the only copy"])
def test_drop_veto_blocks_deletion_of_owned_object(veto: str | None) -> None:
    kind = replace(KINDS["Warehouse"], spared=lambda _observation: veto)
    decision = decide_deletion(replace(reconcile_input("Warehouse", {}, CREATED), kind=kind), COMMENTED)
    if veto is None:
        assert isinstance(decision, Drop)
        return
    assert isinstance(decision, Blocked)
    assert decision.reason is Reason.DELETE_BLOCKED
    assert decision.message.endswith(veto)


FORCE_NEW_CASES = [
    # id, other spec fields, claim, force-new hash, changed fields, expected
    ("a change that no ALTER makes stops", {}, CREATED, None, TRANSIENT_FIELD, Reason.IMMUTABLE_FIELD),
    ("it is recreated when ordered", {}, CREATED, "hash", TRANSIENT_FIELD, Recreate),
    ("an order for another spec doesn't count", {}, CREATED, "other", TRANSIENT_FIELD, Reason.IMMUTABLE_FIELD),
    ("an order may come when the spec is applied already", {}, CREATED, "hash", frozenset(), Recreate),
    ("an order counts although drift is only told", DETECT, CREATED, "hash", frozenset(), Recreate),
    ("an order that was carried out doesn't cost what drifted", {}, FORCE_NEW_DONE, "hash", frozenset(), ReportDrift),
    ("what is kept on purpose isn't recreated", ORPHAN, CREATED, "hash", TRANSIENT_FIELD, Reason.IMMUTABLE_FIELD),
    ("adopted data isn't recreated", {}, ADOPTED, "hash", TRANSIENT_FIELD, Reason.IMMUTABLE_FIELD),
    ("adopted data is when Delete is written out", DELETE, ADOPTED, "hash", TRANSIENT_FIELD, Recreate),
    ("paused recreates nothing", PAUSED, CREATED, "hash", TRANSIENT_FIELD, Reason.RECONCILE_PAUSED),
]


@pytest.mark.parametrize(
    ("spec", "claim", "force_new_hash", "changed", "expected"),
    [pytest.param(*row[1:], id=row[0]) for row in FORCE_NEW_CASES],
)
def test_recreation(
    spec: dict[str, Any], claim: dict[str, Any], force_new_hash: str | None, changed: frozenset[str], expected: object
) -> None:
    inputs = reconcile_input(
        "Database",
        {"transient": False, **spec},
        claim,
        force_new_hash=force_new_hash,
        changed=changed,
        spec_hash="hash",
    )
    assert comparable(decide(inputs, TRANSIENT), expected) == expected


def test_force_new_is_ignored_without_immutable_change() -> None:
    inputs = reconcile_input(
        "Database", {"comment": "a"}, CREATED, force_new_hash="hash", changed=COMMENT, spec_hash="hash"
    )
    assert isinstance(decide(inputs, COMMENTED), Update)


def test_immutable_change_message_includes_force_new_hash() -> None:
    inputs = reconcile_input("Database", {"transient": False}, CREATED, changed=TRANSIENT_FIELD, spec_hash="hash")
    blocked = decide(inputs, TRANSIENT)
    assert isinstance(blocked, Blocked)
    assert "transient is true, should be false" in blocked.message
    assert "freehold.dev/force-new: hash" in blocked.message


@pytest.mark.parametrize("state", [None, OBSERVED, ABSENT, NOT_VISIBLE])
def test_in_flight_drop_blocks_create_and_alter(state: Any) -> None:
    blocked = decide(reconcile_input("Database", {"comment": "a"}, WITH_RECREATE_INTENT, in_flight="DROP"), state)
    assert isinstance(blocked, Blocked)
    assert blocked.reason is Reason.DELETING


@pytest.mark.parametrize(
    ("change", "changed", "expected"),
    [
        (Change.DESTRUCTIVE, True, Reason.DESTRUCTIVE_CHANGE),
        (Change.DESTRUCTIVE, False, ReportDrift),
        (Change.CONFIRMED_DESTRUCTIVE, True, Update),
        (Change.CONFIRMED_DESTRUCTIVE, False, ReportDrift),
        (Change.REPORT_ONLY, True, ReportDrift),
        (Change.REPORT_ONLY, False, ReportDrift),
    ],
)
def test_destructive_change_is_sent_only_when_confirmed_by_spec_change(
    monkeypatch: pytest.MonkeyPatch, change: Change, changed: bool, expected: object
) -> None:
    result = diff.diff_fields

    def differences(*arguments: Any) -> tuple[FieldDiff, ...]:
        return tuple(replace(each, change=change, remedy="write it so") for each in result(*arguments))

    monkeypatch.setattr(diff, "diff_fields", differences)
    decision = decide(
        reconcile_input("Database", {"comment": "a"}, CREATED, changed=COMMENT if changed else NONE), COMMENTED
    )
    assert comparable(decision, expected) == expected
    assert (
        not isinstance(decision, Blocked)
        or "write it so. Nothing is sent that would lose data. Change the manifest back, or set" in decision.message
    )


def test_drift_and_spec_changes_are_distinguished_by_field() -> None:
    inputs = reconcile_input("Database", {"comment": "a", "log_level": "INFO"}, CREATED, changed=COMMENT)
    decision = decide(inputs, COMMENTED)
    assert isinstance(decision, Update)
    assert [each.name for each in decision.diffs] == ["logLevel", "comment"]
    assert [each.name for each in decision.drift] == ["logLevel"]


def test_detect_only_applies_only_to_unchanged_fields() -> None:
    inputs = reconcile_input("Database", {"comment": "a", "log_level": "INFO", **DETECT}, CREATED, changed=COMMENT)
    decision = decide(inputs, COMMENTED)
    assert isinstance(decision, Update)
    assert [each.name for each in decision.diffs] == ["comment"]


def test_spec_change_is_not_drift() -> None:
    decision = decide(reconcile_input("Database", {"comment": "a"}, CREATED, changed=COMMENT), COMMENTED)
    assert isinstance(decision, Update)
    assert not decision.drift


def test_detect_only_applies_spec_changes() -> None:
    assert isinstance(
        decide(reconcile_input("Database", {"comment": "a", **DETECT}, CREATED, changed=COMMENT), COMMENTED), Update
    )


def test_removed_field_is_reset() -> None:
    decision = decide(reconcile_input("Database", {}, CREATED, changed=COMMENT, tracked=COMMENT), COMMENTED)
    assert isinstance(decision, Update)
    assert [each.reset for each in decision.diffs] == [True]


def test_non_converging_value_is_reported() -> None:
    decision = decide(reconcile_input("Database", {"comment": "a"}, CREATED, update_attempts=3), COMMENTED)
    assert isinstance(decision, Blocked)
    assert decision.reason is Reason.NOT_CONVERGING
    assert 'comment is "theirs", should be "a"' in decision.message


def test_abandon_releases_without_drop() -> None:
    decision = decide_deletion(reconcile_input("Database", PAUSED, CREATED, abandoned=True), None)
    assert isinstance(decision, Release)
    assert decision.retained


TRANSFER_TARGET = Holder(group="snowflake.freehold.dev", kind="Database", namespace="m", name="y", uid="v")


@pytest.mark.parametrize("claim", [CREATED, ADOPTED, UNKNOWN])
@pytest.mark.parametrize("spec", [{}, PAUSED, ORPHAN, DELETE])
@pytest.mark.parametrize("state", [None, OBSERVED])
def test_transfer_neither_observes_nor_drops(claim: dict[str, Any], spec: dict[str, Any], state: Any) -> None:
    assert decide_deletion(
        reconcile_input("Database", spec, claim, transfer_target=TransferTarget(TRANSFER_TARGET, ready=True)), state
    ) == TransferClaim(TRANSFER_TARGET)


@pytest.mark.parametrize("spec", [{}, PAUSED, ORPHAN, DELETE])
@pytest.mark.parametrize("state", [None, OBSERVED])
def test_deletion_waits_for_transfer_target(spec: dict[str, Any], state: Any) -> None:
    blocked = decide_deletion(
        reconcile_input("Database", spec, CREATED, transfer_target=TransferTarget(TRANSFER_TARGET, ready=False)), state
    )
    assert isinstance(blocked, Blocked)
    assert (blocked.reason, blocked.retryable) == (Reason.DELETE_BLOCKED, True)
    assert "Database m/y" in blocked.message
    assert "freehold.dev/hand-over-to" in blocked.message


def test_abandon_does_not_wait_for_transfer_target() -> None:
    abandoned = reconcile_input(
        "Database", {}, CREATED, transfer_target=TransferTarget(TRANSFER_TARGET, ready=False), abandoned=True
    )
    assert isinstance(decide_deletion(abandoned, None), Release)


@pytest.mark.parametrize("state", [None, OBSERVED, NOT_VISIBLE])
def test_invalid_annotation_blocks_drop(state: Any) -> None:
    blocked = decide_deletion(reconcile_input("Database", DELETE, CREATED, invalid_annotation="an annotation"), state)
    assert isinstance(blocked, Blocked)
    assert (blocked.reason, blocked.retryable) == (Reason.DELETE_BLOCKED, False)
    assert "an annotation" in blocked.message


@pytest.mark.parametrize(("spec", "overrides"), [(ORPHAN, {}), ({}, {"abandoned": True})])
def test_invalid_annotation_is_ignored_when_object_is_retained(spec: dict[str, Any], overrides: dict[str, Any]) -> None:
    assert isinstance(
        decide_deletion(reconcile_input("Database", spec, CREATED, invalid_annotation="it", **overrides), None), Release
    )


def test_claim_without_ownership_is_released_not_transferred() -> None:
    assert isinstance(
        decide_deletion(
            reconcile_input("Database", {}, CLAIM_ONLY, transfer_target=TransferTarget(TRANSFER_TARGET, ready=True)),
            None,
        ),
        Release,
    )


def test_in_flight_drop_delays_transfer() -> None:
    blocked = decide_deletion(
        reconcile_input(
            "Database", {}, CREATED, transfer_target=TransferTarget(TRANSFER_TARGET, ready=True), in_flight="DROP"
        ),
        None,
    )
    assert isinstance(blocked, Blocked)
    assert blocked.reason is Reason.DELETING


@pytest.mark.parametrize("state", [ABSENT, FOREIGN])
def test_in_flight_create_delays_deletion(state: Any) -> None:
    decision = decide_deletion(reconcile_input("Database", {}, UNKNOWN, in_flight="CREATE"), state)
    assert isinstance(decision, Blocked)
    assert decision.reason is Reason.DELETING


@pytest.mark.parametrize("spec", [{}, PAUSED, ORPHAN])
@pytest.mark.parametrize("state", [None, OBSERVED, ABSENT])
def test_in_flight_drop_delays_deletion_under_any_policy(spec: dict[str, Any], state: Any) -> None:
    decision = decide_deletion(reconcile_input("Database", spec, CREATED, in_flight="DROP"), state)
    assert isinstance(decision, Blocked)
    assert decision.reason is Reason.DELETING
    assert "a DROP of" in decision.message


def test_deletion_does_not_wait_for_completed_create() -> None:
    assert isinstance(decide_deletion(reconcile_input("Database", {}, CREATED, in_flight="CREATE"), ABSENT), Release)


@pytest.mark.parametrize("deleting", [False, True])
def test_not_visible_message_includes_required_grant(deleting: bool) -> None:
    decision = (decide_deletion if deleting else decide)(reconcile_input("Database", {}, CREATED), NOT_VISIBLE)
    assert isinstance(decision, Blocked)
    assert 'GRANT RESOLVE ALL ON ACCOUNT TO ROLE "R"' in decision.message


@pytest.mark.parametrize(
    ("origin", "message"),
    [("ORG.A.S", None), ("", "doesn't tell its share so far"), ("<revoked>", "has withdrawn the share")],
)
def test_shared_database_is_not_ready_without_its_share(origin: str, message: str | None) -> None:
    decision = decide(reconcile_input("SharedDatabase", {"from_share": "ORG.A.S"}, CREATED), observed(origin=origin))
    if message is None:
        assert decision == InSync()
    else:
        assert isinstance(decision, Blocked)
        assert decision.reason is Reason.DEPENDENCY_NOT_READY
        assert message in decision.message


@pytest.mark.parametrize(
    ("grantors", "manages_grants", "message"),
    [
        ("LEAD, R", True, "every grantor has granted, who is LEAD, R"),
        ("LEAD", True, "every grantor has granted, who is LEAD"),
        ("R", True, ""),
        ("LEAD, R", False, ""),
        (None, True, ""),
    ],
)
def test_revoke_lists_other_affected_grantors(grantors: str | None, manages_grants: bool, message: str) -> None:
    result = also_revoked("R", Observation({"granted_by": grantors}), manages_grants=manages_grants)
    assert message in result
    assert bool(result) is bool(message)


OWNERSHIP = KINDS["GrantOwnership"]
OBJECT = bindings.ownership(bindings.object_part("TABLE", "D", "S", "T"))
FUTURE_OBJECTS = bindings.ownership(bindings.future_in("TABLES", bindings.object_part("SCHEMA", "D", "S")))


def ownership(binding: Binding, evidence: OwnershipProof | None = None, **policies: Any) -> ReconcileInput:
    """Return the input for a GrantOwnership that gives the binding to role NEW, reconciled as role R."""
    spec = OWNERSHIP.spec.model_validate(
        {"account_role": "NEW", "object_type": "TABLE", "object_name": "D.S.T", "management_policies": policies}
    )
    identity = ClaimedIdentity(account=Account(key="R.A", name="O.A"), namespace_class="GRANT", fqn=str(binding))
    holder = Holder(group="snowflake.freehold.dev", kind=OWNERSHIP.name, namespace="n", name="x", uid="u")
    claim = ClaimSpec(identity=identity, holder=holder, evidence=evidence)
    return ReconcileInput(OWNERSHIP, spec, OWNERSHIP.target_for(binding), claim, "R")


def owned_by(role: str) -> Observation:
    """Return a SHOW GRANTS row for an owner, without a creation time."""
    row = {"created_on": NO_TIMESTAMP, "privilege": "OWNERSHIP", "granted_to": "ROLE", "grantee_name": role}
    return Observation(row)


def ownership_proof(*roles: str) -> OwnershipProof:
    """Return proof of ownership that records these roles as owners set by Freehold."""
    hashes = [value_hash for role in roles if (value_hash := observed_value_hash(OWNERSHIP, owned_by(role)))]
    return OwnershipProof(how="adopted", created_on=NO_TIMESTAMP, role="R", time=CREATED_ON, holds=hashes)


@pytest.mark.parametrize(
    ("evidence", "owner", "policies", "expected"),
    [
        (None, "R", {}, RecordOwnership("adopted")),
        (None, "OTHER", {}, Reason.RESOURCE_ALREADY_EXISTS),
        (None, "NEW", {}, Reason.RESOURCE_ALREADY_EXISTS),
        (None, "OTHER", {"adoption_policy": "adopt"}, RecordOwnership("adopted")),
        (ownership_proof("R"), "R", {}, Update),
        (ownership_proof("R", "NEW"), "R", {}, Update),
        (ownership_proof("R", "NEW"), "NEW", {}, InSync),
        (ownership_proof("R", "NEW"), "OTHER", {}, Reason.REPLACED),
        (ownership_proof("NEW"), "OTHER", {"adoption_policy": "adopt"}, RecordOwnership("adopted")),
        (ownership_proof("R", "NEW"), "R", {"drift_policy": "detect-only"}, ReportDrift),
        (ownership_proof("NEW"), "R", {}, RecordOwnership("adopted")),
        (ownership_proof("NEW"), "R", {"drift_policy": "detect-only"}, Reason.REPLACED),
    ],
)
def test_ownership_is_transferred_only_from_own_role_unless_adopted(
    evidence: OwnershipProof | None, owner: str, policies: dict[str, Any], expected: Any
) -> None:
    decision = decide(ownership(OBJECT, evidence, **policies), owned_by(owner))
    if isinstance(expected, Reason):
        assert isinstance(decision, Blocked)
        assert decision.reason is expected
    else:
        assert decision == expected or isinstance(decision, expected if isinstance(expected, type) else ())


def test_non_role_owner_differs_from_role_named_none() -> None:
    application = Observation({**owned_by("X").row, "granted_to": "APPLICATION"})
    assert observed_value_hash(OWNERSHIP, application) != observed_value_hash(OWNERSHIP, owned_by("None"))


def test_object_owner_is_kept_when_resource_is_deleted() -> None:
    decision = decide_deletion(ownership(OBJECT, ownership_proof("NEW")), None)
    assert isinstance(decision, Release)
    assert "can only be given to somebody else" in decision.message


@pytest.mark.parametrize(("owner", "expected"), [("NEW", Drop), ("OTHER", Release)])
def test_future_ownership_grant_is_revoked_only_if_owned(owner: str, expected: type) -> None:
    assert isinstance(decide_deletion(ownership(FUTURE_OBJECTS, ownership_proof("NEW")), owned_by(owner)), expected)


@pytest.mark.parametrize(
    ("columns", "message"), [({"owner": "S"}, "is there, owned by role S, and"), ({}, "is there, and")]
)
def test_unreadable_object_message_includes_owner_if_known(columns: dict[str, str], message: str) -> None:
    row = {key: value for key, value in UNREADABLE.row.items() if key != "owner"} | columns
    decision = decide(reconcile_input("Database", {}, CREATED), replace(UNREADABLE, row=row))
    assert isinstance(decision, Blocked)
    assert message in decision.message


@pytest.mark.parametrize(
    ("policies", "comment", "expected"),
    [
        ({}, "", (Update, {Change.CREATE_OR_ALTER})),
        ({}, "theirs", (ReportDrift, set())),
        (DETECT["management_policies"], "", (ReportDrift, set())),
    ],
    ids=["what nothing is lost by", "others' comment would be lost", "told only to watch"],
)
def test_view_query_drift_is_corrected_only_if_nothing_is_lost(
    policies: dict[str, Any], comment: str, expected: tuple[type, set[Change]]
) -> None:
    kind = KINDS["View"]
    spec = {
        "name": "X",
        "database_name": "D",
        "schema_name": "S",
        "statement": "SELECT 1",
        "management_policies": policies,
    }
    inputs = replace(
        reconcile_input("Database", {}, CREATED),
        kind=kind,
        spec=kind.spec.model_validate(spec),
        target=kind.target(("D", "S", "X")),
    )
    text = "CREATE VIEW D.S.X AS SELECT 2"
    decision = decide(
        inputs,
        replace(observed(comment=comment, text=text, is_secure="false", change_tracking="OFF"), details={DETAIL: ()}),
    )
    changes = {each.change for each in decision.diffs} if isinstance(decision, Update) else set()
    assert (type(decision), changes) == expected, decision
