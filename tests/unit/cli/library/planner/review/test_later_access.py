"""Pull requests that declare more access, although the account needs no statement for it yet."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest

from tests.harness.clients.gate import Gate, Manifest, Verdict
from tests.unit.cli.library.planner.review.test_gate import edited, manifest

pytestmark = pytest.mark.slow

SOON = "2091-01-08T17:00:00Z"
LATER = "2092-01-08T17:00:00Z"
SETUP = ["CREATE ROLE A", "CREATE ROLE B", "CREATE USER JO", "CREATE TABLE SALES.PUBLIC.T (N INT)"]
SCHEMA = manifest("Schema", "empty", name="EMPTY", databaseName="SALES")
ALL_TABLES = {"objectTypePlural": "TABLES", "inSchema": "SALES.EMPTY"}
OWNER = manifest("GrantOwnership", "x", all=ALL_TABLES, accountRole="A", currentGrantsBehavior="COPY")
SELECT_ALL = manifest(
    "GrantPrivilegesToAccountRole", "x", accountRole="A", privileges=["SELECT"], onSchemaObject={"all": ALL_TABLES}
)
FUTURE_VIEWS = "GRANT SELECT ON FUTURE VIEWS IN DATABASE SALES TO ROLE B"

PullRequest = tuple[Sequence[Manifest], Sequence[str], Sequence[Manifest]]
"""The base, the statements that were run by hand, and the changed manifests."""


def member(until: str | None) -> Manifest:
    members = {"temporaryUsers": [{"name": "JO", "until": until}]} if until else {"users": ["JO"]}
    return manifest("RoleAccess", "x", roleName="A", members=members)


def tables(name: str, *excluded: str, resource: str = "x") -> Manifest:
    entry = {"type": "TABLE", "name": name, "privileges": ["SELECT"]}
    return manifest("RoleAccess", resource, roleName="A", objects=[{**entry, "except": list(excluded)}])


def schemas(name: str, level: str = "Read", **fields: Any) -> Manifest:
    return manifest("RoleAccess", "x", roleName="A", schemas=[{"name": name, "level": level, **fields}])


STOPPED: Mapping[str, PullRequest] = {
    "until of a dropped user": ([member(SOON)], ["DROP USER JO"], [member(None)]),
    "until of a locked-out user": ([member(SOON)], ["REVOKE ROLE A FROM USER JO"], [member(LATER)]),
    "pattern without a match": ([], [], [tables("SALES.PUBLIC.PAY*")]),
    "removed exception": ([tables("SALES.PUBLIC.T*", "SALES.PUBLIC.TAX*")], [], [tables("SALES.PUBLIC.T*")]),
    "type without a future grant": (
        [schemas("SALES.EMPTY", types=["TABLE"])],
        [FUTURE_VIEWS],
        [schemas("SALES.EMPTY", types=["TABLE", "VIEW"])],
    ),
    "privilege on all": ([], [], [SELECT_ALL]),
    "ownership of all": ([], [], [OWNER]),
    "other owner of all": ([OWNER], [], [edited(OWNER, accountRole="B")]),
}
PASSING: Mapping[str, PullRequest] = {
    "earlier until": ([member(LATER)], [], [member(SOON)]),
    "fewer types": ([schemas("SALES.PUBLIC")], [], [schemas("SALES.PUBLIC", types=["VIEW"])]),
    "lower level": ([schemas("SALES.*", "Write")], [], [schemas("SALES.*")]),
    "narrower pattern": ([tables("SALES.*.T*")], [], [tables("SALES.PUBLIC.TA*")]),
    "one schema instead of all": ([schemas("SALES.*")], [], [schemas("SALES.PUBLIC")]),
    "new exception": ([tables("SALES.PUBLIC.T*")], [], [tables("SALES.PUBLIC.T*", "SALES.PUBLIC.TAX*")]),
    "other resource": ([tables("SALES.PUBLIC.T*")], [], [tables("SALES.PUBLIC.T*", resource="y")]),
    "renamed schema": (
        [schemas("SALES.EMPTY")],
        [],
        [edited(SCHEMA, name="NEW", previousName="EMPTY"), schemas("SALES.NEW")],
    ),
}


def check(folder: Path, pull_request: PullRequest) -> Verdict:
    base, statements, changed = pull_request
    gate = Gate(folder, [SCHEMA, *base], setup=SETUP)
    gate.by_hand(*statements)
    return gate.check(list({manifest["kind"]: manifest for manifest in (SCHEMA, *changed)}.values()))


@pytest.mark.parametrize("name", STOPPED)
def test_wider_rule_without_a_statement_needs_approval(tmp_path: Path, name: str) -> None:
    verdict = check(tmp_path, STOPPED[name])
    assert verdict.is_stopped, verdict
    assert "may give access later" in str(verdict.json["unknown"])


def test_higher_level_on_one_of_the_schemas_needs_approval(tmp_path: Path) -> None:
    verdict = check(tmp_path, ([schemas("SALES.*")], [], [schemas("SALES.EMPTY", "Write", types=["TABLE"])]))
    assert "future tables" in verdict.stderr


def test_inherited_level_needs_approval(tmp_path: Path) -> None:
    enable = "ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'"
    verdict = check(tmp_path, ([], [enable], [schemas("SALES.*", inherited=True)]))
    assert verdict.is_stopped, verdict
    assert "gains" in verdict.stderr


@pytest.mark.parametrize("name", PASSING)
def test_rule_that_is_not_wider_passes(tmp_path: Path, name: str) -> None:
    verdict = check(tmp_path, PASSING[name])
    assert verdict.passes, verdict.stderr
