"""The changes that only the plan denies, because they would leave or give access unnoticed."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest

from freehold.api.annotations import ABANDON, REPLACES_ANNOTATION
from freehold.kube.objects import Key
from tests.harness.clients.gate import PROVIDER_CONFIG, Gate, Manifest, Verdict
from tests.harness.sample_manifests import load_sample

pytestmark = pytest.mark.slow

with_and_without_cluster = pytest.mark.parametrize("cluster", [False, True], ids=["base", "cluster"])


def manifest(kind: str, resource: str = "x", /, **spec: Any) -> dict[str, Any]:
    return {"apiVersion": PROVIDER_CONFIG["apiVersion"], "kind": kind, "metadata": {"name": resource}, "spec": spec}


def denials(verdict: Verdict) -> dict[str, str]:
    """Return the message of each denied resource by name."""
    found = {entry["name"]: entry["message"] for entry in verdict.json["resources"] if entry["action"] == "deny"}
    assert (verdict.exit_code == 1) == bool(found), verdict.stderr
    return found


# --- A lower level on objects that the role owns ---

SETUP = ("CREATE SCHEMA SALES.RAW", "CREATE SCHEMA SALES.OTHER", "CREATE ROLE LOADER", "CREATE ROLE WRITER")
TABLE = "TABLE SALES.RAW.T"


def access(role: str = "LOADER", /, **fields: Any) -> Manifest:
    return manifest("RoleAccess", role.lower(), roleName=role, **fields)


def level(name: str, schema: str = "SALES.RAW", role: str = "LOADER", /, **fields: Any) -> Manifest:
    return access(role, schemas=[{"name": schema, "level": name, **fields}])


def gate_with_owner(folder: Path, base: Sequence[Manifest], owned: str = TABLE) -> Gate:
    """Return a gate in whose account LOADER owns an object."""
    definition = {"TABLE": "(A INT)", "VIEW": "AS SELECT 1 AS A"}.get(owned.partition(" ")[0], "")
    gate = Gate(folder, base, setup=SETUP)
    gate.by_hand(f"CREATE {owned} {definition}", f"GRANT OWNERSHIP ON {owned} TO ROLE LOADER COPY CURRENT GRANTS")
    return gate


WRITE = level("Write")
WRITER = level("Write", "SALES.RAW", "WRITER")
INHERITS = access(memberOf=["WRITER"])
CREATES_SCHEMAS = {"databases": [{"name": "SALES", "level": "Write"}]}
LOWERED = {
    "read": ([WRITE], [level("Read")], TABLE, "loader"),
    "entry": ([WRITE], [access()], TABLE, "loader"),
    "resource": ([WRITE], [], TABLE, "loader"),
    "stage": ([WRITE], [level("Read")], "STAGE SALES.RAW.S", "loader"),
    "except": ([level("Write", "SALES.*")], [level("Write", "SALES.*", **{"except": ["SALES.RAW"]})], TABLE, "loader"),
    "types": ([WRITE], [level("Write", types=["TABLE"])], "VIEW SALES.RAW.V", "loader"),
    "database": ([access(**CREATES_SCHEMAS)], [access()], "SCHEMA SALES.MINE", "loader"),
    "inherited-role": ([WRITER, INHERITS], [level("Read", "SALES.RAW", "WRITER"), INHERITS], TABLE, "writer"),
    "membership": ([WRITER, INHERITS], [WRITER, level("Read")], TABLE, "loader"),
}


@with_and_without_cluster
@pytest.mark.parametrize("case", LOWERED)
def test_lower_level_on_an_owned_object_is_denied(tmp_path: Path, case: str, cluster: bool) -> None:
    base, changed, owned, denied = LOWERED[case]
    found = denials(gate_with_owner(tmp_path, base, owned).check(changed, cluster=cluster))
    assert list(found) == [denied]
    for text in ("role LOADER", owned, "GRANT OWNERSHIP", "nevertheless"):
        assert text in found[denied]


@with_and_without_cluster
def test_deletion_of_another_role_with_the_same_name_does_not_hide_the_owner(tmp_path: Path, cluster: bool) -> None:
    namesake = manifest("DatabaseRole", name="LOADER", databaseName="SALES")
    gate = gate_with_owner(tmp_path, [WRITE, namesake])
    assert list(denials(gate.check([level("Read")], cluster=cluster))) == ["loader"]


@with_and_without_cluster
def test_role_that_is_kept_without_its_members_can_leave(tmp_path: Path, cluster: bool) -> None:
    role = manifest(
        "AccountRole", name="LOADER", deletionPolicy="Orphan", managementPolicies={"adoptionPolicy": "adopt"}
    )
    assert denials(gate_with_owner(tmp_path, [role, WRITE]).check([], cluster=cluster)) == {}


def ownership(role: str) -> Manifest:
    policies = {"managementPolicies": {"adoptionPolicy": "adopt"}, "currentGrantsBehavior": "COPY"}
    return manifest("GrantOwnership", objectType="TABLE", objectName="SALES.RAW.T", accountRole=role, **policies)


READS_ALL = access(schemas=[{"name": "SALES.*", "level": "Read"}], **CREATES_SCHEMAS)
NOT_LOWERED = {
    "other-schema": ([level("Write", "SALES.*")], [WRITE], TABLE),
    "moved-to-another-role": ([WRITE], [WRITER, INHERITS], TABLE),
    "transferred": ([WRITE], [level("Read"), ownership("WRITER")], TABLE),
    "declared": ([WRITE], [level("Read"), ownership("LOADER")], TABLE),
    "own-schema": ([READS_ALL], [access(**CREATES_SCHEMAS)], "SCHEMA SALES.MINE"),
}


@with_and_without_cluster
@pytest.mark.parametrize("case", NOT_LOWERED)
def test_ownership_that_the_manifests_explain_is_not_denied(tmp_path: Path, case: str, cluster: bool) -> None:
    base, changed, owned = NOT_LOWERED[case]
    assert denials(gate_with_owner(tmp_path, base, owned).check(changed, cluster=cluster)) == {}


@with_and_without_cluster
def test_schema_that_is_retained_can_leave_with_its_level(tmp_path: Path, cluster: bool) -> None:
    schema = manifest("Schema", name="OLD", databaseName="SALES")
    gate = gate_with_owner(tmp_path, [schema, level("Write", "SALES.OLD")], "TABLE SALES.OLD.T")
    assert denials(gate.check([access()], cluster=cluster)) == {}


def test_lower_level_is_revoked_if_it_is_applied_anyway(tmp_path: Path) -> None:
    estate = gate_with_owner(tmp_path, [WRITE]).estate
    estate.edit(Key("RoleAccess", "n", "loader"), **level("Read")["spec"])
    asyncio.run(estate.settle())
    held = {row["privilege"] for row in estate.sql("SHOW GRANTS TO ROLE LOADER")}
    assert (held, estate.errors) == ({"USAGE", "SELECT", "OWNERSHIP"}, {})


# --- New code that runs with MANAGE GRANTS ---

IN_SCHEMA = {"name": "CODE", "databaseName": "SALES", "schemaName": "PUBLIC"}
TASK = {**IN_SCHEMA, "sqlStatement": "SELECT 1"}
PROCEDURE = {**IN_SCHEMA, "returns": "INT", "body": "BEGIN RETURN 1; END"}


@with_and_without_cluster
@pytest.mark.parametrize(
    ("kind", "spec", "is_denied"),
    [
        ("Task", TASK, True),
        ("Task", {**TASK, "useRole": "R"}, False),
        ("Alert", {**IN_SCHEMA, "condition": "SELECT 1", "action": "SELECT 2"}, True),
        ("ProcedureSQL", PROCEDURE, True),
        ("ProcedureSQL", {**PROCEDURE, "executeAs": "CALLER"}, False),
        ("View", {**IN_SCHEMA, "statement": "SELECT 1 AS A"}, False),
    ],
)
def test_new_code_must_name_its_role(
    tmp_path: Path, kind: str, spec: dict[str, Any], is_denied: bool, cluster: bool
) -> None:
    found = denials(Gate(tmp_path).check([manifest(kind, **spec)], cluster=cluster))
    assert ["run as role R, which has MANAGE GRANTS" in message for message in found.values()] == [True] * is_denied


@with_and_without_cluster
def test_code_of_the_base_or_the_account_is_not_denied(tmp_path: Path, cluster: bool) -> None:
    gate = Gate(tmp_path, [manifest("Task", **TASK)], setup=["CREATE TASK SALES.PUBLIC.OLD AS SELECT 1"])
    gate.estate.sql("DROP TASK SALES.PUBLIC.CODE", "R")
    adopted = manifest("Task", "old", **{**TASK, "name": "OLD"}, managementPolicies={"adoptionPolicy": "adopt"})
    edited = manifest("Task", **{**TASK, "sqlStatement": "SELECT 2"})
    assert denials(gate.check([edited, adopted], cluster=cluster)) == {}


def test_code_of_a_role_without_manage_grants_is_not_denied(tmp_path: Path) -> None:
    gate = Gate(tmp_path, setup=["GRANT EXECUTE TASK, EXECUTE MANAGED TASK ON ACCOUNT TO ROLE R"])
    gate.estate.sql("REVOKE ROLE ACCOUNTADMIN FROM ROLE R")
    assert denials(gate.check([manifest("Task", **TASK)])) == {}


# --- Objects that are kept, and go on giving access ---

SAML = load_sample("SAML2Integration")["spec"]
KEEPS_OBJECTS = {**PROVIDER_CONFIG, "spec": {**PROVIDER_CONFIG["spec"], "deletion": {"default": "Orphan"}}}


@with_and_without_cluster
@pytest.mark.parametrize(
    ("kind", "spec", "remedy"),
    [
        ("SAML2Integration", SAML, "`enabled: false`"),
        ("SAML2Integration", {**SAML, "enabled": False}, None),
        ("SAML2Integration", {**SAML, "deletionPolicy": "Orphan"}, None),
        ("SAML2Integration", {**SAML, "deletionPolicy": "Delete"}, None),
        ("Share", {"name": "S"}, "`accounts: []`"),
        ("Share", {"name": "S", "accounts": []}, None),
    ],
)
def test_deletion_must_end_the_access_or_name_a_policy(
    tmp_path: Path, kind: str, spec: dict[str, Any], remedy: str | None, cluster: bool
) -> None:
    found = denials(Gate(tmp_path, [manifest(kind, **spec)]).check([], cluster=cluster))
    assert [str(remedy) in message for message in found.values()] == [True] * bool(remedy)


@pytest.mark.parametrize(("kind", "is_denied"), [("ExternalOAuthIntegration", True), ("SCIMIntegration", False)])
def test_orphan_of_the_provider_config_is_no_policy_for_logins(tmp_path: Path, kind: str, is_denied: bool) -> None:
    spec = {name: value for name, value in load_sample(kind)["spec"].items() if name != "allowedRoleRefs"}
    setup = ["CREATE ROLE OKTA_PROVISIONER", "GRANT ROLE OKTA_PROVISIONER TO ROLE R"]
    gate = Gate(tmp_path, [KEEPS_OBJECTS, manifest(kind, **spec)], setup=setup)
    verdict = gate.check([KEEPS_OBJECTS], cluster=True)
    assert (bool(denials(verdict)), "ENABLED = FALSE" in verdict.stdout) == (is_denied, not is_denied)


@with_and_without_cluster
def test_integration_that_moves_to_another_resource_is_not_denied(tmp_path: Path, cluster: bool) -> None:
    gate = Gate(tmp_path, [manifest("SAML2Integration", **SAML)])
    renamed = manifest("SAML2Integration", "renamed", **SAML)
    renamed["metadata"]["annotations"] = {REPLACES_ANNOTATION: "x"}
    assert denials(gate.check([renamed], cluster=cluster)) == {}


def test_integration_that_is_abandoned_is_not_denied(tmp_path: Path) -> None:
    abandoned = manifest("SAML2Integration", **SAML)
    abandoned["metadata"]["annotations"] = {ABANDON: "true"}
    assert denials(Gate(tmp_path, [abandoned]).check([])) == {}
