"""Tests that each privilege is granted and revoked separately, and revoked only if owned."""

from __future__ import annotations

import itertools
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta

import pytest

from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import OutcomeUnknown, SnowflakeError
from freehold_controllers.runtime.worker import RetryableError
from freehold_controllers.snowflake.managed.reconciler import ManagedReconciler
from tests.harness.fakes.grants.stage_grants import StageGrantsAccount
from tests.harness.fakes.reconciler import IN_FLIGHT_SECONDS, CrashPoint, ReconcilerEnv

ADOPT = {"managementPolicies": {"adoptionPolicy": "adopt"}}


@dataclass
class GrantEnv(ReconcilerEnv):
    """A reconciler environment with a resource that grants `privileges` on a stage."""

    kind: str = "GrantPrivilegesToAccountRole"
    privileges: tuple[str, ...] = ("READ",)

    def __post_init__(self) -> None:
        super().__post_init__()
        self.stage = self.snowflake = StageGrantsAccount(self.crash_point)

    def apply_resource(self) -> None:
        on_stage = {"objectType": "STAGE", "objectName": "D.S.X"}
        spec = {"accountRole": "READER", "privileges": list(self.privileges), "onSchemaObject": on_stage, **self.spec}
        self.kube.put(self.path, "x", "n", metadata={"generation": 1}, spec=spec)

    def new_reconciler(self) -> ManagedReconciler:
        reconciler = super().new_reconciler()
        self.sync_claim_index()
        return reconciler

    async def delete_and_settle(self) -> None:
        """Delete the resource and reconcile until it is gone or the retries are exhausted."""
        self.delete()
        with suppress(AssertionError):
            await self.settle()


def grant_env(*privileges: str, adopt: bool = False, read_only: bool = False) -> GrantEnv:
    return GrantEnv(CrashPoint(0, done=False), privileges=privileges, spec=ADOPT if adopt else {}, read_only=read_only)


async def test_concurrent_foreign_grant_is_not_owned() -> None:
    env = grant_env("READ")
    env.stage.before_grant = lambda: env.stage.grant("READ", "OTHER")
    await env.settle()
    assert env.reason == "ResourceAlreadyExists"
    await env.delete_and_settle()
    assert not env.exists
    assert env.stage.sent == []
    assert "READ" in env.stage.granted


@pytest.fixture(params=["missing object", "lost response"])
async def after_failed_read(request: pytest.FixtureRequest) -> GrantEnv:
    """A grant whose last read before the GRANT has failed. A shared listing does not fail for a missing object."""
    errors = {
        "missing object": SnowflakeError("does not exist", number=2003, error_class=ErrorClass.MISSING),
        "lost response": OutcomeUnknown("timed out", error_class=ErrorClass.TRANSIENT),
    }
    env = grant_env("READ")
    env.stage.before_grant = lambda: env.stage.read_errors.append(errors[request.param])
    with pytest.raises(RetryableError):
        await env.new_reconciler()(env.key)
    env.stage.before_grant = lambda: None
    assert env.stage.sent == []
    return env


async def test_foreign_grant_after_a_failed_read_is_not_owned(after_failed_read: GrantEnv) -> None:
    env = after_failed_read
    env.stage.grant("READ", "R")
    await env.settle()
    assert env.reason == "ResourceAlreadyExists"
    await env.delete_and_settle()
    assert env.stage.sent == []


async def test_deletion_after_a_failed_read_does_not_wait_for_an_unsent_grant(after_failed_read: GrantEnv) -> None:
    env = after_failed_read
    await env.settle()
    await env.delete_and_settle()
    assert not env.exists, env.message
    assert env.stage.sent == [("GRANT READ", "ok"), ("REVOKE READ", "ok")]


async def test_ineffective_revoke_is_reported_and_not_repeated() -> None:
    """Snowflake reports success although the grant of another grantor remains."""
    env = grant_env("READ", adopt=True)
    env.stage.grant("READ", "OTHER")
    await env.settle()
    await env.delete_and_settle()
    assert env.exists
    assert env.reason == "DeleteBlocked"
    assert "granted by OTHER" in env.message
    assert env.stage.sent == [("REVOKE READ", "ok")]


@pytest.mark.parametrize("order", [("READ", "WRITE"), ("WRITE", "READ")])
async def test_dependent_privileges_are_granted_and_revoked(order: tuple[str, str]) -> None:
    env = grant_env("READ", "WRITE")
    env.stage.order = order
    await env.settle()
    assert env.stage.granted.keys() == {"READ", "WRITE"}
    await env.delete_and_settle()
    assert not env.exists
    assert env.stage.granted == {}


async def test_read_only_mode_plans_all_grants() -> None:
    env = grant_env("READ", "WRITE", read_only=True)
    await env.settle()
    assert env.reason == "ReadOnly"
    assert sorted(each.split(" ON ")[0] for each in env.status["plan"]) == ["GRANT READ", "GRANT WRITE"]
    assert env.stage.sent == []


@pytest.mark.slow
@pytest.mark.parametrize("done", [False, True])
async def test_only_removed_privileges_are_revoked_despite_crash(done: bool) -> None:
    for at in itertools.count(1):
        env = GrantEnv(CrashPoint(at, done), privileges=("READ",))
        env.stage.order = ("", "")
        env.stage.grant("USAGE", "OTHER")
        await env.settle()
        env.edit(privileges=["WRITE"])
        await env.settle()
        assert env.stage.granted.keys() == {"USAGE", "WRITE"}
        env.delete()
        await env.settle()
        assert env.stage.granted.keys() == {"USAGE"}
        # The claim stays while a GRANT from before the crash may still be running.
        env.kube.advance(timedelta(seconds=IN_FLIGHT_SECONDS))
        await env.settle()
        assert not env.exists
        assert env.claims == []
        if not env.crash_point.reached:
            break
    assert at > 20


async def test_deletion_succeeds_when_grants_are_already_gone() -> None:
    env = grant_env("READ", "WRITE")
    await env.settle()
    env.stage.granted.clear()
    await env.delete_and_settle()
    assert not env.exists
    assert [verb for verb, _ in env.stage.sent if verb.startswith("REVOKE")] == []
