"""The samples of all kinds live and go with what the script of the role grants, and are planned for with less."""

from __future__ import annotations

import re
from collections.abc import Sequence
from copy import deepcopy
from pathlib import Path

import pytest

from freehold import role_script
from freehold.cli.plan import session
from freehold.cli.plan.entries import PlanAction, PlanEntry
from freehold.hosts import SNOWFLAKE_HOSTS
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Key
from freehold.login_policy import LoginPolicy
from freehold.role_script import AbsenceProof
from freehold_devstack.snowflake.seed import Seed, SeedAccount
from tests.chaos.samples import sample
from tests.harness.rig import Rig
from tests.integration.controllers.conftest import SEED

SAMPLES = deepcopy([sample(kind.name) for kind in KINDS.values() if not kind.created_by])
# To a role that ours sees with each of the choices.
next(each for each in SAMPLES if each["kind"] == "AccountRoleAssignment")["spec"]["toRole"] = "DATA_STEWARD"
READ = {"Database", "Table", "Task", "Warehouse"}
ALTERED = {*READ, "MaskingPolicy", "Share", "User"}
"""What a plan is to alter: kinds that a role which only reads is shown, and others."""


def account(absence: AbsenceProof) -> Rig:
    """An account in which the script was run, beside those that offer what some samples are made from."""
    granted = role_script.required_grants(KINDS.values(), "R", absence, warehouse="READING")
    script = [line for line in role_script.render_script(granted, "R", absence) if not line.startswith("--")]
    statements = ["CREATE WAREHOUSE READING", *script, "CREATE ROLE DATA_STEWARD", "GRANT ROLE DATA_STEWARD TO ROLE R"]
    rig = Rig(statements, SeedAccount(), *Seed.model_validate(SEED).accounts[1:])
    rig.warehouse = "READING"
    return rig


async def stuck(rig: Rig, keys: Sequence[Key]) -> dict[str, str]:
    """Work on resources for as long as that gets some of them in sync, or gone; what keeps the others, by kind."""
    await rig.work(*keys)
    left = [key for key in keys if rig.stored(key) and rig.trouble(key)]
    return await stuck(rig, left) if len(left) < len(keys) else {key.kind: rig.trouble(key) for key in left}


async def furnish(rig: Rig, **annotations: str) -> list[Key]:
    keys = [
        rig.apply(each["kind"], each["metadata"]["name"], each["spec"], annotations=annotations) for each in SAMPLES
    ]
    assert not await stuck(rig, keys)
    return keys


@pytest.mark.parametrize("absence", AbsenceProof)
async def test_the_script_suffices_from_the_first_create_to_the_last_drop(absence: AbsenceProof) -> None:
    rig = account(absence)
    keys = await furnish(rig, **({"freehold.dev/force-destroy": "true"} if absence is AbsenceProof.NONE else {}))
    assert not await rig.work(*keys)
    for slots in (True, False):
        assert not await stuck(rig, [rig.delete(key) for key in keys if bool(KINDS[key.kind].slots) is slots])
    assert not rig.claims


@pytest.mark.parametrize("absence", AbsenceProof)
async def test_each_choice_costs_what_the_script_says(absence: AbsenceProof) -> None:
    rig = account(absence)
    ours = [rig.apply(kind, "x", {"name": "X"}) for kind in ("Database", "Warehouse")]
    grant = {"accountRole": "DATA_STEWARD", "privileges": ["CREATE ROLE"], "onAccount": True}
    assert not await stuck(rig, ours)
    rig.sql("DROP WAREHOUSE X")
    left = await stuck(rig, [*map(rig.delete, ours), rig.apply("GrantPrivilegesToAccountRole", "x", grant)])
    assert [each.partition(":")[0] for each in left.values()] == {
        AbsenceProof.MANAGE_GRANTS: [],
        AbsenceProof.RESOLVE_ALL: ["GrantNotExecuted"],
        AbsenceProof.NONE: ["DeleteBlocked", "NotVisible", "GrantNotExecuted"],
    }[absence]


@pytest.fixture
async def rig(monkeypatch: pytest.MonkeyPatch) -> Rig:
    """An account with the samples, which plans look at, and nobody may write to."""
    rig = account(AbsenceProof.RESOLVE_ALL)
    await furnish(rig)
    monkeypatch.setattr(session, "SnowflakeClient", lambda _: rig.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "pw")
    rig.before = pytest.fail
    return rig


async def test_a_role_that_only_reads_plans_as_freeholds_own_does(rig: Rig, monkeypatch: pytest.MonkeyPatch) -> None:
    manifests = [
        {
            **each,
            "metadata": {**each["metadata"], "namespace": "n"},
            "spec": each["spec"] | ({"comment": "changed"} if each["kind"] in ALTERED else {}),
        }
        for each in SAMPLES
    ]

    async def plan() -> dict[str, PlanEntry]:
        entries = await session.plan_snowflake(
            rig.kube, manifests, LoginPolicy(SNOWFLAKE_HOSTS), prune=False, selector=None
        )
        return {each.resource.kind: each for each in entries}

    own = await plan()
    page = (Path(__file__).parents[2] / "docs/guides/plan.md").read_text()
    for statement in re.findall(r"^((?:CREATE ROLE|GRANT .*) PLAN_READER);", page, re.MULTILINE):
        rig.sql(statement)
    rig.role = "PLAN_READER"
    monkeypatch.setenv("SNOWFLAKE_ROLE", rig.role)
    read = await plan()
    for entries in (own, read):
        assert {
            kind: each.action for kind, each in entries.items() if each.action is not PlanAction.NONE
        } == dict.fromkeys(ALTERED, PlanAction.ALTER), [each.reason for each in entries.values() if each.reason]
    assert [read[kind].statements for kind in READ] == [own[kind].statements for kind in READ]
    assert {read[kind].reason for kind in ALTERED - READ} == {"the manifest changes comment"}


async def test_a_plan_tells_each_grant_on_all_objects_and_all_statements_of_a_drop(rig: Rig) -> None:
    rig.sql("ALTER TASK SALES.RAW.NIGHTLY_LOAD RESUME", "R")
    on = {"all": {"objectTypePlural": "TABLES", "inDatabase": "SALES"}}
    spec = {"accountRole": "ANALYST", "privileges": ["TRUNCATE"], "onSchemaObject": on}
    manifest = {"kind": "GrantPrivilegesToAccountRole", "metadata": {"name": "all", "namespace": "n"}, "spec": spec}
    entries = await session.plan_snowflake(
        rig.kube, [manifest], LoginPolicy(SNOWFLAKE_HOSTS), prune=True, selector=None
    )
    told = {each.statements for each in entries}
    assert ('GRANT TRUNCATE ON TABLE "SALES"."RAW"."ORDERS" TO ROLE "ANALYST"',) in told
    assert ('ALTER TASK "SALES"."RAW"."NIGHTLY_LOAD" SUSPEND', 'DROP TASK "SALES"."RAW"."NIGHTLY_LOAD"') in told
