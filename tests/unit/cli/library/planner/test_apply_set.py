"""The plan of a repository in a cluster: its deletions, renamed manifests, and resources that nothing prunes."""

from __future__ import annotations

import asyncio
import shutil
from pathlib import Path
from typing import Any

import orjson
import pytest
import yaml

from freehold.api.resource import SNOWFLAKE_GROUP, VERSION
from freehold.kube.objects import CONFIG_MAPS
from freehold_cli.library.planning.apply_set import PART_OF, ApplySet
from tests.harness.fakes.reconciler_rig import ReconcilerRig
from tests.unit.cli.library.planner.test_input import write
from tests.unit.cli.library.planner.test_platform_file import run
from tests.unit.cli.library.planner.test_pull_requests import DATABASE, SCHEMA, Manifest, apply, forbid, manifest, rig

__all__ = ["rig"]

pytestmark = pytest.mark.slow

ROLES = [manifest("AccountRole", name.lower(), name=name) for name in ("A", "G")]
BASE = [DATABASE, SCHEMA, *ROLES]
MEMBERSHIP = manifest("AccountRoleAssignment", "old", roleName="A", toRole="G")
USAGE = manifest(
    "GrantPrivilegesToAccountRole", "old", accountRole="A", privileges=["USAGE"], onSchema={"schemaName": "D.S"}
)
GROUP = {"members": {"roles": ["G"]}}


def level(name: str) -> dict[str, Any]:
    return {"schemas": [{"name": "D.S", "level": name}]}


@pytest.fixture(autouse=True)
def _in_repository(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(write(tmp_path, {"platform.yaml": "namespace: n\n"}))
    assert run("render").exit_code == 0


def apply_to_set(rig: ReconcilerRig, *manifests: Manifest) -> None:
    labels = {PART_OF: ApplySet("platform", "n", ()).id}
    kinds = ",".join({f"{document['kind']}.{SNOWFLAKE_GROUP}" for document in manifests})
    parent = {"annotations": {"applyset.kubernetes.io/contains-group-kinds": kinds}}
    rig.kube.put(CONFIG_MAPS, "platform", "n", metadata=parent)
    for document in manifests:
        asyncio.run(
            rig.reconcile(rig.apply(document["kind"], document["metadata"]["name"], document["spec"], labels=labels))
        )


def plan(*manifests: Manifest, is_denied: bool = False) -> dict[str, Any]:
    documents = [{"apiVersion": f"{SNOWFLAKE_GROUP}/{VERSION}", **document} for document in manifests]
    Path("manifests/all.yaml").write_text(yaml.safe_dump_all(documents))
    result = run("plan --output json")
    assert result.exit_code in ((1,) if is_denied else (0, 2)), result.output
    return dict(orjson.loads(result.stdout))


def test_plan_has_the_deletions_of_the_set_and_no_others(rig: ReconcilerRig) -> None:
    apply_to_set(rig, DATABASE, ROLES[0])
    apply(rig, ROLES[1])
    result = plan(DATABASE)
    assert [(entry["name"], entry["action"]) for entry in result["resources"]] == [("a", "drop")]
    assert [item["name"] for item in result["deletions"]] == ["a"]
    assert [item["name"] for item in result["leftovers"]] == ["g"]
    assert result["withoutManifest"] == []


def test_plan_goes_on_if_the_set_is_not_readable(rig: ReconcilerRig) -> None:
    apply_to_set(rig, DATABASE, ROLES[0])
    forbid(rig, CONFIG_MAPS.plural)
    assert [item["name"] for item in plan(DATABASE)["withoutManifest"]] == ["a"]


def test_renamed_manifests_have_no_statements(rig: ReconcilerRig) -> None:
    apply_to_set(rig, DATABASE, SCHEMA, ROLES[0])
    schema = manifest("Schema", "s2", name="S", databaseRef={"name": "d2"})
    result = plan(manifest("Database", "d2", name="D"), schema, manifest("AccountRole", "a2", name="A"))
    assert [entry for entry in result["resources"] if entry["statements"]] == []
    assert len(result["deletions"]) == 3


@pytest.mark.parametrize(
    ("leftover", "before", "after", "defeated"),
    [
        (MEMBERSHIP, GROUP, {}, 'role "A" for role "G"'),
        (MEMBERSHIP, {**GROUP, **level("Read")}, GROUP, ""),
        (MEMBERSHIP, level("Read"), {}, ""),
        (USAGE, level("Read"), {}, 'USAGE on schema "D"."S" for role "A"'),
        (USAGE, level("Write"), level("Read"), ""),
    ],
)
def test_leftover_defeats_only_the_removal_of_its_access(
    rig: ReconcilerRig, leftover: Manifest, before: dict[str, Any], after: dict[str, Any], defeated: str
) -> None:
    apply_to_set(rig, *BASE, manifest("RoleAccess", "a", roleName="A", **before))
    apply(rig, leftover)
    remaining = [manifest("RoleAccess", "a", roleName="A", **after)] if after else []
    (found,) = plan(*BASE, *remaining)["leftovers"]
    assert found["defeatsRemoval"] == bool(defeated)
    assert found["message"].startswith(f"keeps {defeated}")
    assert f"kubectl -n n delete {leftover['kind'].lower()}.{SNOWFLAKE_GROUP}/old" in found["message"]


def test_inherited_grant_of_a_leftover_is_not_called_a_future_grant(rig: ReconcilerRig) -> None:
    rig.sql("ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'")
    rig.sql("GRANT MANAGE GRANTS ON ACCOUNT TO ROLE R")
    apply_to_set(rig, *BASE)
    schemas = [{"name": "D.S", "level": "Read", "types": ["TABLE"], "inherited": True}]
    apply(rig, manifest("RoleAccess", "old", roleName="A", schemas=schemas))
    (found,) = plan(*BASE)["leftovers"]
    assert 'INHERITED SELECT on each table in "D"."S"' in found["message"]


def access(role: str, *members: str, **spec: Any) -> Manifest:
    if members:
        spec["members"] = {
            "users": [name for name in members if name == "JO"],
            "roles": [name for name in members if name != "JO"],
        }
    return manifest("RoleAccess", role.lower(), roleName=role, **spec)


PEOPLE = [
    *BASE,
    manifest("User", "jo", name="JO"),
    *(manifest("AccountRole", name.lower(), name=name) for name in "BC"),
]
READ = level("Read")
B_FOR_JO = manifest("AccountRoleAssignment", "old", roleName="B", toUser="JO")
B_FOR_GROUP = manifest("AccountRoleAssignment", "old", roleName="B", toRole="G")


@pytest.mark.parametrize(
    ("leftover", "unchanged", "before", "after", "defeat"),
    [
        pytest.param(B_FOR_JO, [], access("A", "JO", **READ), access("A", **READ), '"JO", whose last', id="leaver"),
        pytest.param(B_FOR_GROUP, [], access("A", "G", **READ), access("A", **READ), '"G", whose last', id="group"),
        pytest.param(
            B_FOR_JO,
            [access("C", "JO"), access("B", **READ)],
            access("A", "JO", **READ),
            access("A", **READ),
            "and so ",
            id="same access through another role",
        ),
        pytest.param(
            B_FOR_JO,
            [access("B", **READ)],
            access("A", "JO", **READ),
            access("A", "JO"),
            "and so ",
            id="access removed from the role",
        ),
        pytest.param(
            B_FOR_JO, [access("C", "JO")], access("A", "JO", **READ), access("A", **READ), "", id="other access"
        ),
        pytest.param(
            B_FOR_JO,
            [access("C", "JO", **READ), access("B", **READ)],
            access("A", "JO", **READ),
            access("A", **READ),
            "",
            id="access is still declared",
        ),
        pytest.param(
            B_FOR_GROUP, [access("B", **READ)], access("A", "JO", **READ), access("A", **READ), "", id="another grantee"
        ),
    ],
)
def test_leftover_of_another_role_defeats_a_removal(
    rig: ReconcilerRig, *, leftover: Manifest, unchanged: list[Manifest], before: Manifest, after: Manifest, defeat: str
) -> None:
    apply_to_set(rig, *PEOPLE, *unchanged, before)
    apply(rig, leftover)
    (found,) = plan(*PEOPLE, *unchanged, after)["leftovers"]
    assert found["defeatsRemoval"] == bool(defeat)
    assert found["message"].startswith('keeps role "B" for ')
    assert defeat in found["message"]


@pytest.mark.parametrize("leftover", [MEMBERSHIP, USAGE])
def test_leftover_keeps_nothing_of_a_dropped_role(rig: ReconcilerRig, leftover: Manifest) -> None:
    apply_to_set(rig, *BASE, access("A", "G", **READ))
    apply(rig, leftover)
    (found,) = plan(DATABASE, SCHEMA, ROLES[1])["leftovers"]
    assert not found["defeatsRemoval"]
    assert found["message"].startswith("gives no access after this change. Delete it with `kubectl")


def test_refused_apply_announces_no_revocation(rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shutil, "which", lambda name: name)
    apply_to_set(rig, *BASE, access("A", "G"))
    assert "nevertheless" in str(plan(*BASE, access("A", "MISSPELLED"), is_denied=True))
    result = run("apply --yes")
    assert result.exit_code == 1
    for text in ("deny RoleAccess n/a", '"MISSPELLED" does not exist', "nothing was changed"):
        assert text in result.output
    for text in ("nevertheless", "in part", "take effect"):
        assert text not in result.output
