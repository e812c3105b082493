"""Pull requests while Freehold keeps a change that was made by hand."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path

import pytest

from freehold.api.annotations import CONFIRM, RECONCILE_NOW
from freehold.kube.objects import Key
from freehold_cli.library.platform.plan_user import PLAN_ROLE
from tests.harness.clients.gate import PROVIDER_CONFIG, Gate, Manifest
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.unit.cli.library.planner.review.test_gate import (
    IN_SCHEMA,
    LOCKOUT_BASE,
    LOCKOUTS,
    edited,
    manifest,
    statements,
    with_and_without_cluster,
)

pytestmark = [pytest.mark.slow, with_and_without_cluster]

CORRECTED_MASK = manifest(
    "MaskingPolicy", "mask", name="MASK", signature=[{"name": "VAL", "type": "VARCHAR"}], body="'***'", **IN_SCHEMA
)
MASK = edited(CORRECTED_MASK, managementPolicies={"driftPolicy": "detect-only"})
"""Another body is kept only under this policy."""
OPEN_MASK = "ALTER MASKING POLICY SALES.PUBLIC.MASK SET BODY -> VAL"
ANN = manifest("User", "ann", name="ANN", disabled=False)
ADDRESSES = ["10.0.0.1", "10.0.0.2", "10.0.0.3"]
OFFICE = manifest("NetworkPolicy", "office", name="OFFICE", allowedIPList=ADDRESSES)
KEPT = {**LOCKOUTS, "user": ("ALTER USER ANN SET DISABLED = TRUE", ANN), "mask": (OPEN_MASK, MASK)}


def changed_by_hand(folder: Path, base: Sequence[Manifest], statement: str, *, is_readable: bool = True) -> Gate:
    """Return a gate after the change and a deep check. The role of the guide alone cannot read users or policies."""
    gate = Gate(folder, base)
    for key in gate.estate.keys:
        gate.estate.stored(key)["metadata"].setdefault("annotations", {})[RECONCILE_NOW] = "1"
    gate.by_hand(statement)
    if is_readable:
        gate.estate.sql(f"GRANT ROLE {OUR_ROLE} TO ROLE {PLAN_ROLE}")
    return gate


def with_open_mask(folder: Path) -> Gate:
    return changed_by_hand(folder, [MASK], OPEN_MASK)


def test_commit_that_repairs_the_mask_shows_its_statement(tmp_path: Path, cluster: bool) -> None:
    verdict = with_open_mask(tmp_path).check([edited(MASK, body="'###'")], cluster=cluster)
    (statement,) = statements(verdict)
    assert statement.endswith("'###'")
    assert [entry["action"] for entry in verdict.json["resources"] if entry["kind"] == "MaskingPolicy"] == ["alter"]
    assert (verdict.json["changedExternally"], verdict.json["lockouts"], verdict.json["unknown"]) == ([], [], [])


def test_open_mask_is_shown_and_does_not_stop_another_change(tmp_path: Path, cluster: bool) -> None:
    gate = with_open_mask(tmp_path)
    # After a change of the ProviderConfig, all manifests are planned.
    commit = [MASK, edited(PROVIDER_CONFIG, queryTag="a")]
    verdict = gate.check(commit, cluster=cluster)
    assert (verdict.passes, statements(verdict), verdict.json["lockouts"]) == (True, [], []), verdict.stdout
    assert [change["name"] for change in verdict.json["changedExternally"]] == ["mask"]
    for output in ("text", "markdown"):
        shown = gate.check(commit, cluster=cluster, output=output).stdout
        assert "! MaskingPolicy n/mask   " in shown.partition("Changed outside Freehold")[2]
        assert "lock-out" not in shown.lower()


def test_change_that_was_kept_so_far_is_listed_with_its_correction(tmp_path: Path, cluster: bool) -> None:
    verdict = with_open_mask(tmp_path).check([CORRECTED_MASK], cluster=cluster)
    (statement,) = statements(verdict)
    assert statement.endswith("'***'")
    messages = [change["message"] for change in verdict.json["changedExternally"]]
    assert ["will be corrected: body" in message for message in messages] == [True] * cluster


def test_open_mask_that_the_role_cannot_read_is_known_from_the_status(tmp_path: Path, cluster: bool) -> None:
    gate = changed_by_hand(tmp_path, [MASK], OPEN_MASK, is_readable=False)
    verdict = gate.check([MASK, edited(PROVIDER_CONFIG, queryTag="a")], cluster=cluster)
    assert (verdict.passes, len(verdict.json["changedExternally"])) == (True, int(cluster)), verdict.stdout


def test_edit_of_another_field_is_judged(tmp_path: Path, cluster: bool) -> None:
    verdict = with_open_mask(tmp_path).check([edited(MASK, comment="c")], cluster=cluster)
    assert (verdict.passes, len(statements(verdict)), len(verdict.json["changedExternally"])) == (True, 1, 1)


def test_edit_that_waits_for_the_open_mask_needs_approval(tmp_path: Path, cluster: bool) -> None:
    verdict = with_open_mask(tmp_path).check([edited(MASK, exemptOtherPolicies=True)], cluster=cluster)
    assert (verdict.is_stopped, statements(verdict)) == (True, []), verdict.stdout


@pytest.mark.parametrize("name", KEPT)
def test_token_that_undoes_a_kept_change_needs_approval(tmp_path: Path, name: str, cluster: bool) -> None:
    statement, original = KEPT[name]
    base = [*LOCKOUT_BASE, ANN, MASK]
    gate = changed_by_hand(tmp_path, base, statement)
    status = gate.estate.stored(Key(original["kind"], "n", original["metadata"]["name"]))["status"]
    (token,) = set(re.findall(rf"{CONFIRM}=([\w.:-]*\w)", str(status["conditions"])))
    confirmed: Manifest = {**original, "metadata": {**original["metadata"], "annotations": {CONFIRM: token}}}
    verdict = gate.check([confirmed if item is original else item for item in base], cluster=cluster)
    assert verdict.is_stopped, verdict.stdout
    assert statements(verdict) or not cluster


def test_edit_of_a_list_shows_only_the_items_that_are_sent(tmp_path: Path, cluster: bool) -> None:
    removal = "ALTER NETWORK POLICY OFFICE SET ALLOWED_IP_LIST = ('10.0.0.2', '10.0.0.3')"
    gate = changed_by_hand(tmp_path, [OFFICE], removal)
    verdict = gate.check([edited(OFFICE, allowedIPList=["10.0.0.1", "10.0.0.3"])], cluster=cluster)
    assert statements(verdict) == ["ALTER NETWORK POLICY \"OFFICE\" SET ALLOWED_IP_LIST = ('10.0.0.3')"]
    assert (verdict.passes, len(verdict.json["lockouts"])) == (True, 1), verdict.stdout
