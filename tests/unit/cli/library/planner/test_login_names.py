"""The plan denies a User whose login name another user has after the change."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from freehold_cli.library.platform.plan_user import PLAN_ROLE
from tests.harness.clients.gate import PROVIDER_CONFIG, Gate, Manifest

pytestmark = pytest.mark.slow


def user(resource: str, name: str, **spec: Any) -> Manifest:
    header = {"apiVersion": PROVIDER_CONFIG["apiVersion"], "kind": "User", "metadata": {"name": resource}}
    return {**header, "spec": {"name": name, "type": "SERVICE", **spec}}


def gate_that_sees_login_names(folder: Path, base: list[Manifest]) -> Gate:
    setup = ["CREATE USER EARLIER", "ALTER USER EARLIER RENAME TO LATER", "CREATE USER KIM LOGIN_NAME = 'k@x.org'"]
    gate = Gate(folder, base, setup=setup)
    gate.by_hand(f"GRANT MANAGE GRANTS ON ACCOUNT TO ROLE {PLAN_ROLE}")
    return gate


def denials(gate: Gate, changed: list[Manifest], *, cluster: bool = False) -> dict[str, str]:
    entries = gate.check(changed, cluster=cluster).json["resources"]
    return {entry["name"]: entry["message"] for entry in entries if entry["action"] == "deny"}


OLD = user("old", "A")
RENAMED = user("old", "B", previousName="A")
TAKEN = {
    "renamed-earlier": ([OLD, user("x", "EARLIER")], {"x": "LATER"}),
    "renamed-now": ([RENAMED, user("x", "C", loginName="a")], {"x": "B"}),
    "by-hand": ([OLD, user("x", "C", loginName="K@x.org")], {"x": "KIM"}),
    "edited": ([user("old", "A", loginName="k@x.org")], {"old": "KIM"}),
    "both-new": ([OLD, user("x", "C"), user("y", "D", loginName="c")], {"x": "D", "y": "C"}),
    "freed": ([user("old", "A", loginName="OTHER"), user("x", "C", loginName="A")], {}),
    "freed-with-the-rename": ([user("old", "B", previousName="A", loginName="B"), user("x", "C", loginName="A")], {}),
    "own": ([user("old", "B", previousName="A", loginName="a")], {}),
}


@pytest.mark.parametrize("cluster", [False, True], ids=["base", "cluster"])
@pytest.mark.parametrize("case", TAKEN)
def test_login_name_of_another_user_is_denied(tmp_path: Path, case: str, cluster: bool) -> None:
    changed, holders = TAKEN[case]
    found = denials(gate_that_sees_login_names(tmp_path, [OLD]), changed, cluster=cluster)
    assert found.keys() == holders.keys(), found
    for name, holder in holders.items():
        assert f'is in use by user "{holder}"' in found[name]
        assert "Set another spec.loginName" in found[name]


@pytest.mark.parametrize(("policy", "denied"), [("Delete", []), ("Orphan", ["x"])])
def test_only_a_dropped_user_frees_its_login_name(tmp_path: Path, policy: str, denied: list[str]) -> None:
    gate = gate_that_sees_login_names(tmp_path, [user("old", "A", deletionPolicy=policy)])
    assert list(denials(gate, [user("x", "C", loginName="A")])) == denied


def test_nothing_is_denied_if_the_role_cannot_see_login_names(tmp_path: Path) -> None:
    gate = Gate(tmp_path, setup=["CREATE USER KIM LOGIN_NAME = TAKEN"])
    assert denials(gate, [user("x", "TAKEN")]) == {}
