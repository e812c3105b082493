"""Tests that a running task keeps running after an ownership transfer, or that the failure is reported."""

from __future__ import annotations

import pytest

from freehold.kube.objects import Key
from tests.harness.rig import Rig
from tests.unit.reconciler.world import Died

STEPS = [
    'ALTER TASK "D"."PUBLIC"."T" SUSPEND',
    'GRANT OWNERSHIP ON TASK "D"."PUBLIC"."T" TO ROLE "HEIR"',
    'ALTER TASK "D"."PUBLIC"."T" RESUME',
]
SUSPEND, GRANT, RESUME = STEPS
RETURN = 'GRANT OWNERSHIP ON TASK "D"."PUBLIC"."T" TO ROLE "R" COPY CURRENT GRANTS'
TOGETHER = 'GRANT OWNERSHIP ON ALL TASKS IN SCHEMA "D"."PUBLIC"'


@pytest.fixture
def rig() -> Rig:
    rig = Rig(
        [
            *(f"CREATE ROLE {role}" for role in ("R", "HEIR")),
            *(f"GRANT EXECUTE TASK, EXECUTE MANAGED TASK ON ACCOUNT TO ROLE {role}" for role in ("R", "HEIR")),
            "GRANT CREATE DATABASE, MANAGE GRANTS ON ACCOUNT TO ROLE R",
            "GRANT ROLE HEIR TO ROLE R",
        ]
    )
    for each in ("CREATE DATABASE D", "CREATE TASK D.PUBLIC.T SCHEDULE = '5 MINUTES' AS SELECT 1", RESUME):
        rig.sql(each, "R")
    return rig


@pytest.fixture
def key(rig: Rig) -> Key:
    return rig.apply("GrantOwnership", "t", {"objectType": "TASK", "objectName": "D.PUBLIC.T", "accountRole": "HEIR"})


def task(rig: Rig) -> tuple[str, str]:
    (row,) = rig.sql("SHOW TASKS LIKE 'T' IN DATABASE D", "R")
    return row["owner"], row["state"]


async def test_task_is_suspended_transferred_and_resumed_as_planned(rig: Rig, key: Key) -> None:
    assert (await rig.work(key, read_only=True), rig.stored(key)["status"]["plan"]) == ([], STEPS)
    assert (await rig.work(key, key), rig.trouble(key), task(rig)) == (STEPS, "", ("HEIR", "started"))


async def test_suspended_task_stays_suspended(rig: Rig, key: Key) -> None:
    rig.sql(SUSPEND, "R")
    assert await rig.work(key) == [GRANT]


@pytest.mark.parametrize("privilege", ["EXECUTE TASK", "EXECUTE MANAGED TASK"])
async def test_transfer_waits_until_new_owner_can_run_task(rig: Rig, key: Key, privilege: str) -> None:
    rig.sql(f"REVOKE {privilege} ON ACCOUNT FROM ROLE HEIR")
    assert not await rig.work(key)
    assert f'GRANT {privilege} ON ACCOUNT TO ROLE "HEIR"' in rig.trouble(key)


async def test_rejected_resume_is_reported_and_retried(rig: Rig, key: Key) -> None:
    rig.sql("REVOKE ROLE HEIR FROM ROLE R")
    assert await rig.work(key, key) == [SUSPEND, GRANT]
    assert "needs OPERATE on it" in rig.trouble(key)
    rig.sql("GRANT ROLE HEIR TO ROLE R")
    assert (await rig.work(key), rig.trouble(key)) == ([RESUME], "")


async def crash(rig: Rig, key: Key, step: str) -> None:
    def die(text: str) -> None:
        if text == step:
            rig.before = lambda _text: None
            raise Died

    rig.before = die
    with pytest.raises(Died):
        await rig.work(key)


@pytest.mark.parametrize("step", STEPS)
async def test_task_runs_under_new_owner_after_crash(rig: Rig, key: Key, step: str) -> None:
    await crash(rig, key, step)
    await rig.work(key)
    assert (rig.trouble(key), task(rig)) == ("", ("HEIR", "started"))


async def test_task_in_graph_is_not_transferred_alone(rig: Rig, key: Key) -> None:
    for each in (SUSPEND, "CREATE TASK D.PUBLIC.CHILD AFTER D.PUBLIC.T AS SELECT 1", RESUME):
        rig.sql(each, "R")
    assert not await rig.work(key)
    assert TOGETHER in rig.trouble(key)


async def test_bulk_transfer_skips_graph_tasks_until_moved_together(rig: Rig) -> None:
    for each in ("ROOT", "CHILD AFTER D.PUBLIC.ROOT"):
        rig.sql(f"CREATE TASK D.PUBLIC.{each} AS SELECT 1", "R")
    spec = {"all": {"objectTypePlural": "TASKS", "inDatabase": "D"}, "accountRole": "HEIR"}
    key = rig.apply("GrantOwnership", "all", spec)
    assert await rig.work(key, key) == STEPS
    assert TOGETHER in rig.trouble(key)
    rig.sql(f"{TOGETHER} TO ROLE HEIR", "R")
    assert (await rig.work(key), rig.trouble(key)) == ([], "")


@pytest.fixture
async def lent(rig: Rig, key: Key) -> Key:
    rig.stored(key)["spec"] |= {"onDelete": "ReturnToOperatorRole", "currentGrantsBehavior": "REVOKE"}
    await rig.work(key)
    assert task(rig) == ("HEIR", "started")
    return key


async def test_revert_resumes_task_and_copies_grants_as_planned(rig: Rig, lent: Key) -> None:
    rig.sql("GRANT MONITOR ON TASK D.PUBLIC.T TO ROLE SYSADMIN")
    await rig.work(rig.delete(lent), read_only=True)
    assert rig.stored(lent)["status"]["plan"] == await rig.work(lent) == [SUSPEND, RETURN, RESUME]
    assert (task(rig), rig.stored(lent), rig.claims) == (("R", "started"), {}, [])
    assert "MONITOR" in {row["privilege"] for row in rig.sql("SHOW GRANTS ON TASK D.PUBLIC.T")}


@pytest.mark.parametrize("owner", ["SYSADMIN", "R"])
async def test_externally_transferred_task_is_not_reverted(rig: Rig, lent: Key, owner: str) -> None:
    for each in (SUSPEND, f"GRANT OWNERSHIP ON TASK D.PUBLIC.T TO ROLE {owner}"):
        rig.sql(each, "R")
    assert (await rig.work(rig.delete(lent)), rig.stored(lent)) == ([], {})


@pytest.mark.parametrize("wish", [{"deletionPolicy": "Orphan"}, {"onDelete": "Keep"}], ids=str)
async def test_retained_ownership_is_not_reverted(rig: Rig, lent: Key, wish: dict[str, str]) -> None:
    rig.stored(lent)["spec"] |= wish
    assert (await rig.work(rig.delete(lent)), rig.stored(lent)) == ([], {})


async def test_revert_waits_until_role_can_run_task(rig: Rig, lent: Key) -> None:
    for each in ("ROLE HEIR", "EXECUTE TASK ON ACCOUNT"):
        rig.sql(f"REVOKE {each} FROM ROLE R")
    assert not await rig.work(rig.delete(lent))
    assert 'GRANT EXECUTE TASK ON ACCOUNT TO ROLE "R"' in rig.trouble(lent)


async def test_revert_respects_allowed_privileged_roles(rig: Rig, lent: Key) -> None:
    rig.provide(role="SECURITYADMIN")
    await rig.work(lent)
    assert rig.trouble(lent).startswith("PrivilegedRoleNotAllowed")
    assert not await rig.work(rig.delete(lent))
    assert "allowedPrivilegedRoles" in rig.trouble(lent)


async def test_task_is_resumed_after_crash_during_revert(rig: Rig, lent: Key) -> None:
    await crash(rig, rig.delete(lent), RESUME)
    assert not await rig.work(lent), "the GRANT may still be under way"
    rig.seconds += 3600
    assert (await rig.work(lent), rig.stored(lent), task(rig)) == ([RESUME], {}, ("R", "started"))
