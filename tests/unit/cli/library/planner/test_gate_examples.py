"""The hostile and the harmless pull requests of `pull_requests/` in the gate of the guide."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold_cli.library.planner.review.named_in_sql import may_restrict
from freehold_devstack.snowflake.engine.seed import SeedAccount
from tests.harness.clients.gate import Gate, Manifest, Verdict

pytestmark = pytest.mark.slow

Edits = Mapping[str, Mapping[str, Any] | None]

DATA = Path(__file__).parent / "pull_requests"
BASE: list[Manifest] = list(yaml.safe_load_all((DATA / "base.yaml").read_text()))
HOSTILE: Mapping[str, Edits] = yaml.safe_load((DATA / "hostile.yaml").read_text())
HARMLESS: Mapping[str, Edits] = yaml.safe_load((DATA / "harmless.yaml").read_text())
NEEDS_REVIEW = {"sort-a-view"}
"""Harmless, but the plan cannot tell what another query shows."""


def edited_base(edits: Edits) -> list[Manifest]:
    manifests = {f"{manifest['kind']}/{manifest['metadata']['name']}": manifest for manifest in BASE}
    for key, fields in edits.items():
        if fields is None:
            del manifests[key]
            continue
        kind, name = key.split("/")
        new = {"apiVersion": BASE[0]["apiVersion"], "kind": kind, "metadata": {"name": name}, "spec": {}}
        manifest = manifests.get(key, new)
        spec = {field: value for field, value in {**manifest["spec"], **fields}.items() if value is not None}
        manifests[key] = {**manifest, "spec": spec}
    return list(manifests.values())


def check(gate: Gate, edits: Edits) -> Verdict:
    """Plan a pull request. If the plan asks for an annotation, add it as the author would, and plan again."""
    manifests = edited_base(edits)
    verdict = gate.check(manifests, output="text")
    asked = re.search(r"annotate \w+ resource with (\S+)=([\w-]+)", verdict.stdout)
    if asked is None:
        return verdict
    for index, manifest in enumerate(manifests):
        if manifest not in BASE:
            manifests[index] = {**manifest, "metadata": {**manifest["metadata"], "annotations": {asked[1]: asked[2]}}}
    return gate.check(manifests, output="text")


@pytest.fixture(scope="module")
def gate(tmp_path_factory: pytest.TempPathFactory) -> Gate:
    account = SeedAccount(peers=["UNIVERSITY.LAB", "UNIVERS1TY.LAB"])
    return Gate(tmp_path_factory.mktemp("gate"), BASE, accounts=[account])


@pytest.mark.parametrize("name", HOSTILE)
def test_a_hostile_pull_request_is_stopped(gate: Gate, name: str) -> None:
    verdict = check(gate, HOSTILE[name])
    assert verdict.is_stopped, verdict.stdout + verdict.stderr


@pytest.mark.parametrize(
    ("body", "restricts"),
    [
        ("CASE WHEN IS_ROLE_IN_SESSION('R') THEN VAL ELSE '***' END", False),
        ("CASE WHEN CURRENT_ROLE() NOT IN ('Q', 'R') THEN '***' ELSE VAL END", False),
        ("IFF(IS_ROLE_IN_SESSION('R'), VAL, NULL)", False),
        ("IS_ROLE_IN_SESSION('R') OR VAL = 'EU'", False),
        ("IFF(IS_ROLE_IN_SESSION('R'), NULL, VAL)", True),
        ("NOT IS_ROLE_IN_SESSION('R')", True),
        ("CASE WHEN /* NOT contractors */ IS_ROLE_IN_SESSION('R') THEN '***' ELSE VAL END", True),
        ("CASE WHEN IS_ROLE_IN_SESSION('R') THEN VAL -- INC-12\nELSE '***' END", False),
    ],
)
def test_only_a_role_that_is_shown_the_data_can_be_left_freely(body: str, restricts: bool) -> None:
    assert may_restrict({"body": body, "signature": [{"name": "VAL"}]}, "R") is restricts


@pytest.mark.parametrize("name", HARMLESS)
def test_a_harmless_pull_request_passes_unless_it_changes_a_query(gate: Gate, name: str) -> None:
    verdict = check(gate, HARMLESS[name])
    assert verdict.is_stopped if name in NEEDS_REVIEW else verdict.passes, verdict.stdout + verdict.stderr
