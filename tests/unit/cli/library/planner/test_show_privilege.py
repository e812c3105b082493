"""`freehold plan` predicts the same result as a real reconcile."""

from __future__ import annotations

import pytest

from freehold_cli.library.planner import session
from freehold_cli.library.planning.output import PlanAction, PlanEntry
from tests.harness.fakes.estate import plan_entries
from tests.harness.fakes.reconciler_rig import ReconcilerRig

SPEC = {"name": "S"}
REMEDY = 'GRANT IMPORT SHARE ON ACCOUNT TO ROLE "R"'


def account(privileges: str) -> ReconcilerRig:
    return ReconcilerRig(["CREATE ROLE R", "CREATE ROLE READER", f"GRANT {privileges} ON ACCOUNT TO ROLE R"])


async def plan_share(rig: ReconcilerRig, monkeypatch: pytest.MonkeyPatch) -> PlanEntry:
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: rig.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "pw")
    manifest = {"kind": "Share", "metadata": {"name": "s", "namespace": "n"}, "spec": SPEC}
    (entry,) = await plan_entries(rig.kube, [manifest])
    return entry


async def test_controller_reports_missing_show_privilege() -> None:
    rig = account("CREATE SHARE")
    key = rig.apply("Share", "s", SPEC)
    assert REMEDY in (await rig.dry_run(key)).error
    assert not await rig.reconcile(key)
    assert REMEDY in rig.sync_error(key)


async def test_plan_reports_missing_show_privilege(monkeypatch: pytest.MonkeyPatch) -> None:
    entry = await plan_share(account("CREATE SHARE"), monkeypatch)
    assert entry.action is PlanAction.DENY
    assert REMEDY in entry.reason


@pytest.mark.parametrize("role", ["R", "READER"])
async def test_plan_does_not_require_show_privilege_of_its_own_role(monkeypatch: pytest.MonkeyPatch, role: str) -> None:
    rig = account("CREATE SHARE, IMPORT SHARE")
    rig.role = role
    monkeypatch.setenv("SNOWFLAKE_ROLE", role)
    entry = await plan_share(rig, monkeypatch)
    assert (entry.action, entry.statements) == (PlanAction.CREATE, ('CREATE SHARE "S"',))
