"""The role script's grants suffice to create and drop every sample, and a read-only role suffices for planning."""

from __future__ import annotations

from collections.abc import Sequence
from copy import deepcopy

import pytest

from freehold.kube.objects import Key
from freehold.snowflake import role_script
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.role_options import AbsenceProof
from freehold_cli.library.planner import session
from freehold_cli.library.planning.output import PlanAction, PlanEntry
from freehold_cli.library.platform.plan_user import PLAN_ROLE
from tests.harness.clients.gate import create_plan_role
from tests.harness.fakes.estate import plan_entries
from tests.harness.fakes.reconciler_rig import ReconcilerRig
from tests.harness.sample_manifests import GATEWAY_INTEGRATION, create_sample_roles, grantable_kinds, load_sample
from tests.harness.tenants.seed import sample_accounts

SAMPLES = deepcopy([load_sample(kind.name) for kind in grantable_kinds()])
# Assign to a role that Freehold's role can see with every `--absence` option.
next(each for each in SAMPLES if each["kind"] == "AccountRoleAssignment")["spec"]["toRole"] = "DATA_STEWARD"
ALL = {"all": {"objectTypePlural": "TABLES", "inSchema": "D.S"}}
READABLE = {"Database", "Table", "Task", "Warehouse"}
ALTERED = {*READABLE, "MaskingPolicy", "Share", "User"}
"""Kinds that the plan alters. Only those in `READABLE` are visible to a read-only role."""


def account(absence: AbsenceProof) -> ReconcilerRig:
    """Return an account in which the role script was run, with the other accounts that some samples depend on."""
    granted = role_script.required_grants(KINDS.values(), "R", absence, warehouse="READING")
    script = [line for line in role_script.render_script(granted, "R", absence) if not line.startswith("--")]
    statements = ["CREATE WAREHOUSE READING", *script, *create_sample_roles()]
    rig = ReconcilerRig([*statements, *GATEWAY_INTEGRATION], *sample_accounts())
    rig.warehouse = "READING"
    return rig


async def unsettled(rig: ReconcilerRig, keys: Sequence[Key]) -> dict[str, str]:
    """Reconcile until no more resources become synced or deleted. Return the problem of each remaining one, by kind."""
    await rig.reconcile(*keys)
    remaining = [key for key in keys if rig.stored(key) and rig.sync_error(key)]
    return (
        await unsettled(rig, remaining)
        if len(remaining) < len(keys)
        else {key.kind: rig.sync_error(key) for key in remaining}
    )


async def apply_samples(rig: ReconcilerRig, **annotations: str) -> list[Key]:
    keys = [
        rig.apply(each["kind"], each["metadata"]["name"], each["spec"], annotations=annotations) for each in SAMPLES
    ]
    assert not await unsettled(rig, keys)
    return keys


@pytest.mark.slow
@pytest.mark.parametrize("absence", AbsenceProof)
async def test_script_suffices_from_first_create_to_last_drop(absence: AbsenceProof) -> None:
    rig = account(absence)
    keys = await apply_samples(rig, **({"freehold.dev/force-destroy": "true"} if absence is AbsenceProof.NONE else {}))
    assert not await rig.reconcile(*keys)
    for is_binding in (True, False):
        assert not await unsettled(rig, [rig.delete(key) for key in keys if KINDS[key.kind].has_bindings is is_binding])
    assert not rig.claims


@pytest.mark.slow
@pytest.mark.parametrize("absence", AbsenceProof)
async def test_each_absence_option_has_documented_limitations(absence: AbsenceProof) -> None:
    rig = account(absence)
    ours = [rig.apply(kind, "x", {"name": "X"}) for kind in ("Database", "Warehouse")]
    grant = {"accountRole": "DATA_STEWARD", "privileges": ["CREATE ROLE"], "onAccount": True}
    assert not await unsettled(rig, ours)
    rig.sql("DROP WAREHOUSE X")
    remaining = await unsettled(rig, [*map(rig.delete, ours), rig.apply("GrantPrivilegesToAccountRole", "x", grant)])
    assert [each.partition(":")[0] for each in remaining.values()] == {
        AbsenceProof.MANAGE_GRANTS: ["GrantNotExecuted"],
        AbsenceProof.RESOLVE_ALL: ["GrantNotExecuted"],
        AbsenceProof.NONE: ["DeleteBlocked", "NotVisible", "GrantNotExecuted"],
    }[absence]


@pytest.mark.slow
@pytest.mark.parametrize("absence", AbsenceProof)
async def test_plan_of_all_samples_in_a_new_account_denies_nothing(
    absence: AbsenceProof, monkeypatch: pytest.MonkeyPatch
) -> None:
    rig = account(absence)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: rig.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "pw")
    manifests = [{**each, "metadata": {**each["metadata"], "namespace": "n"}} for each in SAMPLES]
    for manifest in manifests:
        # The comments of these samples ask for a role.
        if manifest["kind"] in ("Alert", "Notebook", "ProcedurePython", "Service", "Streamlit", "Task"):
            manifest["spec"] = {**manifest["spec"], "useRole": "R"}
    entries = await plan_entries(rig.kube, manifests)
    assert {each.resource.kind: each.reason for each in entries if not each.action.is_change} == {}
    assert len(entries) == len(SAMPLES)


@pytest.fixture
async def rig(monkeypatch: pytest.MonkeyPatch) -> ReconcilerRig:
    """An account with all samples, for planning. Any write fails the test."""
    rig = account(AbsenceProof.RESOLVE_ALL)
    await apply_samples(rig)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: rig.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "pw")
    rig.before_write = pytest.fail
    return rig


@pytest.mark.slow
async def test_read_only_role_plans_same_changes_as_freehold_role(
    rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch
) -> None:
    manifests = [
        {
            **each,
            "metadata": {**each["metadata"], "namespace": "n"},
            "spec": each["spec"] | ({"comment": "changed"} if each["kind"] in ALTERED else {}),
        }
        for each in SAMPLES
    ]

    async def plan() -> dict[str, PlanEntry]:
        entries = await plan_entries(rig.kube, manifests)
        return {each.resource.kind: each for each in entries}

    own = await plan()
    create_plan_role(rig)
    rig.role = PLAN_ROLE
    monkeypatch.setenv("SNOWFLAKE_ROLE", rig.role)
    read_only = await plan()
    for entries in (own, read_only):
        assert {
            kind: each.action for kind, each in entries.items() if each.action is not PlanAction.NONE
        } == dict.fromkeys(ALTERED, PlanAction.ALTER), [each.reason for each in entries.values() if each.reason]
    assert [read_only[kind].statements for kind in READABLE] == [own[kind].statements for kind in READABLE]
    assert {read_only[kind].reason for kind in ALTERED - READABLE} == {"the manifest changes comment"}


@pytest.mark.slow
async def test_plan_lists_grants_on_all_objects_and_all_drop_statements(rig: ReconcilerRig) -> None:
    rig.sql("ALTER TASK SALES.RAW.NIGHTLY_LOAD RESUME", "R")
    on = {"all": {"objectTypePlural": "TABLES", "inDatabase": "SALES"}}
    spec = {"accountRole": "ANALYST", "privileges": ["TRUNCATE"], "onSchemaObject": on}
    manifest = {"kind": "GrantPrivilegesToAccountRole", "metadata": {"name": "all", "namespace": "n"}, "spec": spec}
    entries = await plan_entries(rig.kube, [manifest], prune=True)
    statements = {each.statements for each in entries}
    assert any('GRANT TRUNCATE ON ALL TABLES IN SCHEMA "SALES"."RAW" TO ROLE "ANALYST"' in each for each in statements)
    assert ('ALTER TASK "SALES"."RAW"."NIGHTLY_LOAD" SUSPEND', 'DROP TASK "SALES"."RAW"."NIGHTLY_LOAD"') in statements


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "spec"),
    [
        (
            "GrantPrivilegesToAccountRole",
            {"accountRole": "ANALYST", "privileges": ["TRUNCATE", "INSERT"], "onSchemaObject": ALL},
        ),
        ("GrantOwnership", {"accountRole": "DATA_STEWARD", "currentGrantsBehavior": "COPY", **ALL}),
    ],
)
async def test_plan_of_an_unchanged_grant_on_all_objects_is_empty(
    rig: ReconcilerRig, kind: str, spec: dict[str, object]
) -> None:
    rig.before_write = lambda _text: None
    for each in ("DATABASE D", "SCHEMA D.S", "TABLE D.S.A (N INT)", "TABLE D.S.B (N INT)"):
        rig.sql(f"CREATE {each}", "R")
    assert await rig.reconcile(rig.apply(kind, "all", spec))
    manifest = {"kind": kind, "metadata": {"name": "all", "namespace": "n"}, "spec": spec}
    entries = await plan_entries(rig.kube, [manifest])
    assert {(each.action, each.statements) for each in entries} == {(PlanAction.NONE, ())}
    assert not [note for each in entries for note in each.notes if "will be removed" in note]
