"""Tests that the finalizers on a ProviderConfig's Secret and RoleBinding survive crashes consistently."""

from __future__ import annotations

import itertools
from contextlib import suppress
from typing import Any

import pytest

from freehold.api.annotations import FINALIZER, IN_USE
from freehold.kube.objects import ROLE_BINDINGS, SECRETS, Object
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_controllers.common.secrets import CachedSecret
from freehold_controllers.snowflake.custom.provider_config import CredentialProtector
from tests.harness.fakes.reconciler import CrashingKube, CrashPoint, ProcessCrashed

CREDENTIALS = {"credentials": {"secretRef": {"name": "s", "key": "password"}}}
PROTECTED = (("secrets", "n", "s"), ("rolebindings", "n", "freehold-secrets"))


class ProtectionEnv:
    """A ProviderConfig with its Secret and RoleBinding, on an API server that injects a crash."""

    def __init__(self, crash_point: CrashPoint) -> None:
        self.kube = CrashingKube(crash_point)
        self.kube.put(PROVIDER_CONFIG.path, "p", "n", spec=CREDENTIALS, status={}, metadata={"finalizers": [FINALIZER]})
        self.kube.put(SECRETS, "s", "n")
        self.kube.put(ROLE_BINDINGS, "freehold-secrets", "n")

    @property
    def config(self) -> Object | None:
        body = self.kube.objects.get((PROVIDER_CONFIG.path.plural, "n", "p"))
        return Object(body) if body else None

    def finalizers(self) -> list[list[str]]:
        return [self.kube.objects[each]["metadata"].get("finalizers", []) for each in PROTECTED]

    async def protect(self) -> None:
        assert self.config is not None
        head = Object(self.kube.objects[PROTECTED[0]])
        await CredentialProtector(self.kube, "m", "freehold").protect(
            self.config, CachedSecret(head.resource_version, {}, head)
        )

    async def finalize(self) -> None:
        if self.config is not None:
            self.kube.objects[PROVIDER_CONFIG.path.plural, "n", "p"]["metadata"]["deletionTimestamp"] = "now"
            await CredentialProtector(self.kube, "m", "freehold").finalize(self.config)


async def retry_after_crash(work: Any) -> None:
    """Retry `work` until it completes without a crash."""
    while True:
        try:
            await work()
        except ProcessCrashed:
            continue
        return


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_crash_leaves_no_finalizer_after_deletion(done: bool) -> None:
    for at in itertools.count(1):
        crash_point = CrashPoint(at, done)
        env = ProtectionEnv(crash_point)
        await retry_after_crash(env.protect)
        assert env.finalizers() == [[IN_USE], [IN_USE]]
        await retry_after_crash(env.finalize)
        assert env.finalizers() == [[], []]
        assert env.config is None
        if not crash_point.reached:
            break
    assert at > 8


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_interrupted_protection_is_removed_on_deletion(done: bool) -> None:
    for at in range(1, 5):
        env = ProtectionEnv(CrashPoint(at, done))
        with suppress(ProcessCrashed):
            await env.protect()
        await retry_after_crash(env.finalize)
        assert env.finalizers() == [[], []]


async def test_existing_protection_is_not_written_again() -> None:
    env = ProtectionEnv(CrashPoint(0, done=False))
    await env.protect()
    before = {key: body["metadata"]["resourceVersion"] for key, body in env.kube.objects.items()}
    await env.protect()
    assert before == {key: body["metadata"]["resourceVersion"] for key, body in env.kube.objects.items()}


async def test_disabling_protection_removes_finalizers() -> None:
    env = ProtectionEnv(CrashPoint(0, done=False))
    await env.protect()
    assert env.config is not None
    config = await CredentialProtector(env.kube, "m", "freehold").remove_protection(env.config)
    assert env.finalizers() == [[], []]
    assert "heldSecret" not in config.status
