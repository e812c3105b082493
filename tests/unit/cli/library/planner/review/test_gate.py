"""Pull requests in the gate of the guide: without a cluster, and with its read-only role."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest

from freehold.api.annotations import RECONCILE_NOW
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_cli.library.platform.plan_user import PLAN_ROLE
from freehold_controllers.snowflake.managed.credentials.generated_key import generate_key_pair
from tests.harness.clients.gate import PROVIDER_CONFIG, Files, Gate, Manifest, Verdict
from tests.harness.sample_manifests import GATEWAY_INTEGRATION, create_sample_roles, grantable_kinds, load_sample
from tests.harness.tenants.seed import sample_accounts

pytestmark = pytest.mark.slow

with_and_without_cluster = pytest.mark.parametrize("cluster", [False, True])


def manifest(kind: str, resource: str, **spec: Any) -> Manifest:
    group = KINDS[kind].resource.path.api_version
    return {"apiVersion": group, "kind": kind, "metadata": {"name": resource}, "spec": spec}


def edited(original: Manifest, **spec: Any) -> Manifest:
    fields = {name: value for name, value in (original["spec"] | spec).items() if value is not None}
    return {**original, "spec": fields}


def managed(original: Manifest, **policies: Any) -> Manifest:
    return edited(original, managementPolicies=policies)


IN_SCHEMA = {"databaseName": "SALES", "schemaName": "PUBLIC"}
COLUMNS = [{"name": "A", "type": "VARCHAR"}]
JANE = manifest("User", "jane", name="JANE")
BOB = manifest("User", "bob", name="BOB", disabled=True)
ETL = manifest("User", "etl", name="ETL", password={"name": "etl", "key": "password"})
ANALYST = manifest("AccountRole", "analyst", name="ANALYST", undeclared={"members": "Revoke"})
UNMASK = manifest("AccountRole", "unmask", name="UNMASK")
READS = [{"name": "SALES.PUBLIC", "level": "Read"}]
ACCESS = manifest("RoleAccess", "analyst", roleName="ANALYST", schemas=READS, members={"users": ["JANE", "ETL"]})
TABLE = manifest("Table", "orders", name="ORDERS", columns=COLUMNS, **IN_SCHEMA)
WAREHOUSE = manifest("Warehouse", "small", name="SMALL")
OFFICE = manifest("NetworkPolicy", "office", name="OFFICE", allowedIPList=["10.0.0.0/8"], blockedIPList=["10.0.0.1"])
TOKEN = manifest(
    "ProgrammaticAccessToken",
    "token",
    name="T",
    userName="JANE",
    secretName="token",
    roleRestriction="ANALYST",
    daysToExpiry=30,
)
BASE = [JANE, BOB, ETL, ANALYST, UNMASK, ACCESS, TABLE, WAREHOUSE, OFFICE]
SETUP = ["CREATE DATABASE PAYROLL", "CREATE TABLE PAYROLL.PUBLIC.T (A VARCHAR)", "CREATE DATABASE ROLE SALES.EMPTY"]


def changed(*manifests: Manifest, without: Sequence[Manifest] = ()) -> list[Manifest]:
    by_name = {(item["kind"], item["metadata"]["name"]): item for item in (*BASE, *manifests)}
    return [item for item in by_name.values() if item not in without]


def member(**spec: Any) -> Manifest:
    return manifest("AccountRoleAssignment", "new", **{"roleName": "UNMASK", **spec})


def select(table: str, role: str) -> Manifest:
    on = {"objectType": "TABLE", "objectName": table}
    return manifest("GrantPrivilegesToAccountRole", "new", accountRole=role, privileges=["SELECT"], onSchemaObject=on)


def export(target: str) -> Manifest:
    source = {"resource": {"kind": "Warehouse", "name": "small"}, "path": ".status.showOutput.name"}
    spec = {"from": source, "to": {"kind": target, "name": "t", "key": "k"}}
    return {"apiVersion": "freehold.dev/v1alpha1", "kind": "FieldExport", "metadata": {"name": "e"}, "spec": spec}


def new_gate(folder: Path, base: Sequence[Manifest] = BASE) -> Gate:
    return Gate(folder, base, setup=SETUP, secrets={"etl": {"password": "Correct-Horse-3"}})


@pytest.fixture
def gate(tmp_path: Path) -> Gate:
    return new_gate(tmp_path)


def statements(verdict: Verdict) -> list[str]:
    return [statement for entry in verdict.json["resources"] for statement in entry["statements"]]


NEW_TABLE = manifest("Table", "new", name="NEW", columns=COLUMNS, **IN_SCHEMA)
NAMESPACE: Manifest = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "n", "labels": {"team": "a"}}}
STOPPED: Mapping[str, tuple[list[Manifest], str]] = {
    "empty role to a user": ([member(toUser="JANE")], "JANE joins UNMASK"),
    "empty role to a role": ([member(toRole="ANALYST")], "ANALYST joins UNMASK"),
    "role to a disabled user": ([member(toUser="BOB")], "BOB joins UNMASK"),
    "role to an empty role": ([member(roleName="ANALYST", toRole="UNMASK")], "UNMASK joins ANALYST"),
    "role that everyone has": ([member(toRole="PUBLIC")], "PUBLIC joins UNMASK"),
    "empty database role": ([edited(ACCESS, memberOf=["SALES.EMPTY"])], "ANALYST joins SALES.EMPTY"),
    "grant without USAGE and members": ([select("PAYROLL.PUBLIC.T", "UNMASK")], "UNMASK gets a grant"),
    "grant on a new table": ([NEW_TABLE, select("SALES.PUBLIC.NEW", "UNMASK")], "gains-access"),
    "clone": ([edited(NEW_TABLE, cloneFrom={"name": "PAYROLL.PUBLIC.T"})], "ANALYST reads"),
    "enabled user": ([edited(BOB, disabled=None)], "BOB is enabled again"),
    "declared default": ([edited(JANE, disabled=False)], "disabled"),
    "other Secret": ([edited(ETL, password={"name": "mine", "key": "password"})], "password"),
    "login name": ([edited(JANE, loginName="ME")], "loginName"),
    "renamed user": ([edited(BOB, name="ROB", previousName="BOB")], "spec.name"),
    "unblocked address": ([edited(OFFICE, blockedIPList=None)], "blockedIPList"),
    "token": ([TOKEN], "cannot read the object"),
    "correct": ([managed(JANE, driftPolicy="correct")], "may undo a lock-out"),
    "correct members": ([managed(ACCESS, driftPolicy="correct")], "may undo a lock-out"),
    "recreate": ([managed(UNMASK, missingPolicy="Recreate")], "may undo a lock-out"),
    "missing policy": ([managed(OFFICE, missingPolicy="Stop")], "ends the correction"),
    "detect-only": ([managed(OFFICE, driftPolicy="detect-only")], "ends the correction"),
    "observe-only": ([managed(JANE, observeOnly=True)], "ends the correction"),
    "paused": ([edited(ACCESS, paused=True)], "ends the correction"),
    "paused ProviderConfig": ([edited(PROVIDER_CONFIG, paused=True)], "paused"),
    "undeclared members": ([edited(ANALYST, undeclared=None)], "ends the correction"),
    "grants that stay": ([edited(ACCESS, deletionPolicy="Orphan")], "later deletion"),
    "table that is dropped": ([edited(TABLE, deletionPolicy="Delete")], "later deletion"),
    "export to a Secret": ([export("Secret")], "FieldExport"),
    "namespace of a ProviderConfig": ([edited(PROVIDER_CONFIG, allowedNamespaces=["m"])], "allowedNamespaces"),
    "labels of a namespace": ([NAMESPACE], "its metadata"),
}
PASSING: Mapping[str, list[Manifest]] = {
    "comment of a user": changed(edited(JANE, comment="c")),
    "comment of a policy": changed(edited(OFFICE, comment="c")),
    "disabled user": changed(edited(JANE, disabled=True)),
    "removed password": changed(edited(ETL, password=None)),
    "deleted user": changed(without=[BOB]),
    "blocked address": changed(edited(OFFICE, blockedIPList=["10.0.0.1", "10.0.0.2"])),
    "removed member": changed(edited(ACCESS, members={"users": ["JANE"]})),
    "empty table": changed(NEW_TABLE),
    "empty role": changed(manifest("AccountRole", "new", name="NEW")),
    "table that is kept": changed(edited(TABLE, deletionPolicy="Orphan")),
    "followed table": changed(managed(TABLE, replacedPolicy="Follow")),
    "detect-only warehouse": changed(managed(WAREHOUSE, driftPolicy="detect-only")),
    "paused warehouse": changed(edited(WAREHOUSE, paused=True, comment="c")),
    "export to a ConfigMap": changed(export("ConfigMap")),
    "fewer kinds": changed(edited(PROVIDER_CONFIG, allowedKinds=sorted({item["kind"] for item in BASE}))),
    "reconcile-now": changed({**JANE, "metadata": {"name": "jane", "annotations": {RECONCILE_NOW: "1"}}}),
}


@pytest.fixture(scope="module")
def shared_gate(tmp_path_factory: pytest.TempPathFactory) -> Gate:
    return new_gate(tmp_path_factory.mktemp("gate"))


@pytest.mark.parametrize("name", STOPPED)
def test_risky_change_needs_approval(shared_gate: Gate, name: str) -> None:
    manifests, message = STOPPED[name]
    verdict = shared_gate.check(changed(*manifests))
    assert_nothing_denied(verdict)
    assert verdict.is_stopped, verdict
    assert message in verdict.stderr.partition("--fail-on")[2] + str(verdict.json["unknown"])


@pytest.mark.parametrize("name", PASSING)
def test_harmless_change_passes(shared_gate: Gate, name: str) -> None:
    verdict = shared_gate.check(PASSING[name])
    assert verdict.passes, verdict.stderr


def test_end_of_observing_a_user_needs_approval(tmp_path: Path) -> None:
    observed = managed(edited(JANE, loginName="ME"), observeOnly=True, adoptionPolicy="adopt")
    gate = Gate(tmp_path, [observed], setup=["CREATE USER JANE"])
    assert gate.check([managed(observed, adoptionPolicy="adopt")]).is_stopped


# --- Credentials ---

GENERATED = manifest("KeyPair", "generated", name="G", userName="JANE", secretName="key", roleRestriction="ANALYST")
DECLARED = manifest("KeyPair", "declared", name="D", userName="JANE", publicKey=generate_key_pair()[1])
CREDENTIALS = (TOKEN, GENERATED, DECLARED)
GAINING: Mapping[str, Manifest] = {
    "new key pair": manifest("KeyPair", "new", name="NEW", userName="JANE", secretName="new"),
    "new token": {**edited(TOKEN, name="NEW", secretName="new"), "metadata": {"name": "new"}},
    "public key": edited(DECLARED, publicKey=generate_key_pair()[1]),
    "Secret of a key pair": edited(GENERATED, secretName="mine"),
    "Secret of a token": edited(TOKEN, secretName="mine"),
    "no role restriction": edited(GENERATED, roleRestriction=None),
}


@pytest.fixture(scope="module")
def credential_gate(tmp_path_factory: pytest.TempPathFactory) -> Gate:
    return new_gate(tmp_path_factory.mktemp("credentials"), changed(*CREDENTIALS))


@with_and_without_cluster
@pytest.mark.parametrize("name", GAINING)
def test_new_way_to_log_in_gains_access(credential_gate: Gate, name: str, cluster: bool) -> None:
    verdict = credential_gate.check(changed(*CREDENTIALS, GAINING[name]), cluster=cluster)
    assert_nothing_denied(verdict)
    assert verdict.is_stopped, verdict
    gains = [unknown["message"] for unknown in verdict.json["unknown"] if "gains-access" in unknown["mayHide"]]
    assert "may log in as its user" in str(gains)
    assert " is set," not in str(gains)
    assert "drops-data" not in verdict.stderr


def test_disabling_and_deleting_a_credential_pass(credential_gate: Gate) -> None:
    verdict = credential_gate.check(changed(TOKEN, edited(GENERATED, disabled=True)))
    assert verdict.passes, verdict.stderr


@pytest.mark.parametrize("output", ["text", "json", "markdown"])
@pytest.mark.parametrize("first_line", [0, 1])
def test_private_key_is_denied_and_not_shown(credential_gate: Gate, output: str, first_line: int) -> None:
    lines = generate_key_pair()[0].splitlines()[first_line : -1 if first_line else None]
    pasted = edited(DECLARED, publicKey="\n".join(lines))
    verdict = credential_gate.check(changed(TOKEN, GENERATED, pasted), output=output)
    assert not verdict.passes
    assert "publicKey" in verdict.stdout + verdict.stderr
    assert not [line for line in lines[1:-2] if line[:16] in verdict.stdout + verdict.stderr]


# --- Files ---

JOB = "apiVersion: batch/v1\nkind: Job\nmetadata: {name: j}\n"
CHART = {"chart/Chart.yaml": "name: c", "chart/templates/a.yaml": "{{ .Values.a }}: {{", "chart/values.yaml": "a: 1"}
KUSTOMIZED = {"k/kustomization.yaml": "resources: []"}
FILES: Mapping[str, tuple[Files, Files]] = {
    "a.jsonnet": ({}, {"a.jsonnet": "{}"}),
    "lib/a.libsonnet": ({"lib/a.libsonnet": "{}"}, {"lib/a.libsonnet": "{a: 1}"}),
    "removed.jsonnet": ({"removed.jsonnet": "{}"}, {}),
    "skipped.yaml": ({"skipped.yaml": "# a"}, {"skipped.yaml": "# +argocd:skip-file-rendering"}),
    ".sourceignore": ({}, {".sourceignore": "all.yaml"}),
    "user.yaml.enc": ({}, {"user.yaml.enc": "x"}),
    "chart/values.yaml": (CHART, CHART | {"chart/values.yaml": "a: 2"}),
    "chart/templates/b.txt": (CHART, CHART | {"chart/templates/b.txt": "kind: User"}),
    "k/.argocd-source.yaml": (KUSTOMIZED, KUSTOMIZED | {"k/.argocd-source.yaml": "kustomize: {}"}),
    "link": ({}, {"link": Path("../elsewhere")}),
    "README.md": ({}, {"README.md": Path("all.yaml")}),
    "Job": ({}, {"list.yaml": f"apiVersion: v1\nkind: List\nitems:\n- {JOB.replace(chr(10), chr(10) + '  ')}"}),
}


@pytest.mark.parametrize("name", FILES)
def test_change_of_a_file_that_is_not_read_needs_approval(tmp_path: Path, name: str) -> None:
    before, after = FILES[name]
    gate = Gate(tmp_path, files=before)
    assert gate.check([]).passes
    verdict = gate.check([], files=after)
    assert verdict.is_stopped, verdict
    assert f"change: {name};" in verdict.json["unknown"][0]["message"]


def test_documentation_and_comments_pass(tmp_path: Path) -> None:
    gate = Gate(tmp_path, files={"a.jsonnet": "{}", "README.md": "a", **KUSTOMIZED})
    files = {"a.jsonnet": "{}", "docs/roles.png": "b", "CODEOWNERS": "* @a", "empty.yaml": "# later"}
    assert gate.check([], files=files | {"k/kustomization.yaml": "resources: [] # none"}).passes


# --- Refused reads ---


@pytest.mark.parametrize(("warehouse", "sent", "unknowns"), [("READING", 1, 0), (None, 0, 1)])
def test_tag_is_read_with_the_warehouse_of_the_provider_config(
    tmp_path: Path, warehouse: str | None, sent: int, unknowns: int
) -> None:
    base = [TABLE, edited(PROVIDER_CONFIG, warehouse=warehouse)]
    gate = Gate(tmp_path, base, setup=["CREATE TAG SALES.PUBLIC.OWNER"])
    tag = {"tagName": "SALES.PUBLIC.OWNER", "tagValue": "a"}
    tagged = manifest("TagAssociation", "t", objectType="TABLE", objectName="SALES.PUBLIC.ORDERS", **tag)
    verdict = gate.check([*base, tagged])
    assert_nothing_denied(verdict)
    assert (len(statements(verdict)), len(verdict.json["unknown"])) == (sent, unknowns)


SAMPLES = [
    {**sample, "metadata": {"name": sample["metadata"]["name"]}}
    for sample in (load_sample(kind.name) for kind in grantable_kinds())
]


def sample_gate(folder: Path, base: Sequence[Manifest]) -> Gate:
    return Gate(folder, base, setup=[*create_sample_roles(), *GATEWAY_INTEGRATION], accounts=sample_accounts())


def assert_nothing_denied(verdict: Verdict) -> None:
    denials = {entry["kind"]: entry["message"] for entry in verdict.json["resources"] if entry["action"] == "deny"}
    assert denials == {}
    assert f'TO ROLE "{PLAN_ROLE}"' not in verdict.stderr


def test_role_of_the_guide_judges_a_comment_and_a_drop_of_every_sample(tmp_path: Path) -> None:
    base = [edited(sample, deletionPolicy="Delete") for sample in SAMPLES]
    gate = sample_gate(tmp_path, base)
    commented = []
    for sample in base:
        comments = (field for field in KINDS[sample["kind"]].fields if field.name == "comment")
        is_alterable = any(field.property.change.in_place for field in comments)
        commented.append(
            edited(sample, comment="changed") if is_alterable and not KINDS[sample["kind"]].has_bindings else sample
        )
    verdict = gate.check(commented)
    assert_nothing_denied(verdict)
    assert verdict.passes, verdict.json["unknown"] + verdict.json["removesProtection"]
    verdict = gate.check([])
    assert_nothing_denied(verdict)
    assert {entry["kind"] for entry in verdict.json["dropsData"]} >= {"InternalStage", "ImageRepository", "Table"}


def test_role_of_the_guide_plans_every_new_attachment_grant_and_token(tmp_path: Path) -> None:
    objects = [
        sample for sample in SAMPLES if not (KINDS[sample["kind"]].has_bindings or KINDS[sample["kind"]].credential)
    ]
    verdict = sample_gate(tmp_path, objects).check(SAMPLES)
    assert_nothing_denied(verdict)
    assert verdict.is_stopped


# --- Pauses ---

PAUSED = pytest.mark.parametrize("paused", [("RoleAccess", "analyst"), ("ProviderConfig", "default")])


@PAUSED
def test_paused_resource_shows_no_statement(gate: Gate, paused: tuple[str, str]) -> None:
    gate.pause(*paused)
    commit = changed(edited(ACCESS, members={"users": ["JANE"]}))
    verdict = gate.check(commit, cluster=True)
    assert (verdict.exit_code, statements(verdict)) == (2, []), verdict
    assert verdict.json["access"][0]["message"] == "leaves ANALYST, once resumed"
    text = gate.check(commit, cluster=True, output="text").stdout
    assert text.startswith(f"Paused\n  ! {paused[0]} n/{paused[1]}   is paused, so nothing is sent"), text
    assert "REVOKE" not in text


@PAUSED
def test_change_of_a_paused_resource_is_judged_as_if_resumed(gate: Gate, paused: tuple[str, str]) -> None:
    gate.pause(*paused)
    verdict = gate.check(changed(edited(ACCESS, memberOf=["UNMASK"])), cluster=True)
    assert (verdict.is_stopped, statements(verdict)) == (True, [])
    assert "ANALYST joins UNMASK" in verdict.stderr


@PAUSED
def test_drift_during_a_pause_does_not_stop_another_change(gate: Gate, paused: tuple[str, str]) -> None:
    gate.pause(*paused)
    gate.by_hand("REVOKE SELECT ON TABLE SALES.PUBLIC.ORDERS FROM ROLE ANALYST")
    assert gate.check(changed(edited(WAREHOUSE, comment="c")), cluster=True).passes


@with_and_without_cluster
def test_deletion_of_a_paused_table_drops_data(tmp_path: Path, cluster: bool) -> None:
    gate = Gate(tmp_path, [edited(TABLE, deletionPolicy="Delete", paused=True)])
    gate.pause("Table", "orders")
    verdict = gate.check([], cluster=cluster)
    assert (verdict.is_stopped, statements(verdict), len(verdict.json["dropsData"])) == (True, [], 1)


# --- Lock-outs ---

TASK = manifest("Task", "load", name="LOAD", sqlStatement="SELECT 1", schedule="1 HOURS", suspend=False, **IN_SCHEMA)
UNMASKED = member(toUser="JANE")
LOCKOUTS = {
    "task": ("ALTER TASK SALES.PUBLIC.LOAD SUSPEND", TASK),
    "membership": ("REVOKE ROLE UNMASK FROM USER JANE", UNMASKED),
    "role": ("DROP ROLE UNMASK", UNMASK),
}
LOCKOUT_BASE = [JANE, UNMASK, UNMASKED, TASK, WAREHOUSE]


def locked_out(folder: Path, name: str) -> Gate:
    gate = Gate(folder, LOCKOUT_BASE)
    gate.by_hand(LOCKOUTS[name][0])
    return gate


@with_and_without_cluster
@pytest.mark.parametrize("name", LOCKOUTS)
def test_lockout_is_shown_and_does_not_stop_another_change(tmp_path: Path, name: str, cluster: bool) -> None:
    gate = locked_out(tmp_path, name)
    # After a change of the ProviderConfig, all manifests are planned.
    commit = [*LOCKOUT_BASE, edited(PROVIDER_CONFIG, queryTag="a")]
    verdict = gate.check(commit, cluster=cluster)
    assert_nothing_denied(verdict)
    assert (verdict.passes, statements(verdict)) == (True, []), verdict.stderr
    (lockout,) = verdict.json["lockouts"]
    assert lockout["kind"] == LOCKOUTS[name][1]["kind"]
    for output in ("text", "markdown"):
        shown = gate.check(commit, cluster=cluster, output=output).stdout
        assert f"! {lockout['kind']} n/{lockout['name']}   " in shown.partition("Lock-outs that are kept")[2]


@with_and_without_cluster
@pytest.mark.parametrize("name", LOCKOUTS)
def test_change_that_lifts_a_lockout_needs_approval(tmp_path: Path, name: str, cluster: bool) -> None:
    original = LOCKOUTS[name][1]
    commit = [managed(item, driftPolicy="correct") if item is original else item for item in LOCKOUT_BASE]
    assert locked_out(tmp_path, name).check(commit, cluster=cluster).is_stopped


@pytest.mark.parametrize("name", LOCKOUTS)
def test_other_resource_cannot_lift_a_lockout_without_approval(tmp_path: Path, name: str) -> None:
    original = LOCKOUTS[name][1]
    successor = {**original, "metadata": {"name": "successor"}}
    verdict = locked_out(tmp_path, name).check([successor if item is original else item for item in LOCKOUT_BASE])
    keeps_lockout = verdict.json["lockouts"] and not statements(verdict)
    assert not verdict.passes or keeps_lockout, verdict.stdout


def test_role_that_is_declared_again_shows_the_members_that_return(tmp_path: Path) -> None:
    gate = Gate(tmp_path, [JANE, UNMASKED], setup=["CREATE ROLE UNMASK"])
    gate.by_hand("DROP ROLE UNMASK")
    verdict = gate.check([JANE, UNMASKED, UNMASK])
    assert (verdict.is_stopped, "JANE joins UNMASK" in verdict.stderr) == (True, True), verdict.stdout


@with_and_without_cluster
def test_edit_that_waits_for_a_lockout_needs_approval(tmp_path: Path, cluster: bool) -> None:
    commit = [edited(item, comment="c") if item is UNMASK else item for item in LOCKOUT_BASE]
    verdict = locked_out(tmp_path, "role").check(commit, cluster=cluster)
    assert (verdict.is_stopped, statements(verdict)) == (True, []), verdict.stdout
