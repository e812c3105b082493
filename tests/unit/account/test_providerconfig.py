"""Tests for the ProviderConfig reconciler: login failures, events and ReadOnly mode."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

import pytest

from freehold.kinds.account.providerconfig import CONFIRMED_UNTIL, PROVIDER_CONFIG
from freehold.kube.conditions import get_conditions
from freehold.kube.objects import ROLE_BINDINGS, SECRETS, Key, Object
from freehold.snowflake.client import SnowflakeClient
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import (
    AccountChanged,
    CredentialsRefused,
    LoginNotAttempted,
    OutcomeUnknown,
    RoleNotGranted,
    SnowflakeError,
    TlsFailed,
    Unreachable,
)
from freehold.snowflake.session import SessionInfo
from freehold.snowflake.settings import ConnectionSettings
from freehold_controllers.account.providerconfig import ProviderConfigReconciler
from freehold_controllers.reconciler import finalizer
from freehold_controllers.reconciler.secret import CachedSecret
from freehold_controllers.runtime.work import RetryableError
from tests.unit.reconciler.world import ACCOUNT, SETTINGS, Access, Api, Fuse, services

KEY = Key(PROVIDER_CONFIG.kind, "n", "default")
FACTS = SessionInfo("R", "A", "O", "A", "U", "R", "", "9")


class Site(SnowflakeClient):
    """A ProviderConfig with its Secret and RoleBinding, and a fake account to log in to.

    Attributes:
        failure: Error that the next login raises, or None for success.
        events: Recorded events as (reason, message).
    """

    def __init__(self, *, read_only: bool = False) -> None:
        super().__init__("test")
        self.failure: SnowflakeError | None = None
        self.events: list[tuple[str, str]] = []
        self.kube = Api(Fuse(0, done=False))
        spec = {"account": "O-A", "credentials": {"secretRef": {"name": "s", "key": "password"}}}
        self.kube.put(PROVIDER_CONFIG.path, "default", "n", spec=spec, status={}, metadata={"generation": 1})
        self.kube.put(SECRETS, "s", "n")
        self.kube.put(ROLE_BINDINGS, "freehold-secrets", "n")
        site = self

        class Reading(Access):
            async def settings(self, *_: Any) -> tuple[CachedSecret, ConnectionSettings]:
                head = Object(site.kube.objects["secrets", "n", "s"])
                return CachedSecret(head.resource_version, {}, head), SETTINGS

        self.outside = outside = services(self.kube, self, lambda: 0.0, self.events, read_only=read_only)
        object.__setattr__(outside, "providers", Reading(ACCOUNT))
        self.configs = ProviderConfigReconciler(outside)

    async def verify(self, _settings: ConnectionSettings) -> SessionInfo:
        if self.failure:
            raise self.failure
        return FACTS

    async def look(self, failure: SnowflakeError | None = None) -> dict[str, tuple[str, str]]:
        """Reconcile the ProviderConfig and return (status, reason) by condition type."""
        self.failure = failure
        with suppress(RetryableError):
            await self.configs(KEY, 0.0)
        return {each.type: (each.status, each.reason) for each in get_conditions(self.config)}

    @property
    def config(self) -> Object:
        return Object(self.kube.objects[PROVIDER_CONFIG.path.plural, "n", "default"])

    def change(self) -> None:
        """Simulate a spec change by incrementing the generation."""
        self.kube.objects[PROVIDER_CONFIG.path.plural, "n", "default"]["metadata"]["generation"] += 1

    def touch(self) -> None:
        """Simulate a Secret change by replacing its resourceVersion."""
        self.kube.objects["secrets", "n", "s"]["metadata"]["resourceVersion"] = "changed"


READY, WELL = {"Ready": ("True", "Available")}, {"Ready": ("True", "Available"), "Synced": ("True", "Available")}


@pytest.fixture
async def site() -> Site:
    site = Site()
    assert await site.look() == WELL
    return site


@pytest.mark.parametrize(
    "failure",
    [
        Unreachable("503", error_class=ErrorClass.TRANSIENT),
        TlsFailed("cut", error_class=ErrorClass.TRANSIENT),
        LoginNotAttempted("others are at it", error_class=ErrorClass.TRANSIENT),
        OutcomeUnknown("no answer", error_class=ErrorClass.TRANSIENT),
        SnowflakeError("too many", number=390701),
    ],
)
async def test_transient_login_failure_keeps_provider_ready(site: Site, failure: SnowflakeError) -> None:
    since = site.config.status["account"]
    assert await site.look(failure) == {**READY, "Synced": ("False", "PingFailed")}
    told = len(site.events)
    assert site.events[-1][0] == "PingFailed"
    await site.look(failure)
    assert len(site.events) == told
    assert await site.look() == WELL
    assert site.config.status["account"] == since
    assert len(site.events) == told


@pytest.mark.parametrize(
    ("failure", "reason"),
    [
        (CredentialsRefused("no", number=390100), "CredentialsError"),
        (RoleNotGranted("no", number=3013), "InvalidConfig"),
        (AccountChanged("elsewhere"), "AccountChanged"),
    ],
)
async def test_permanent_login_failure_makes_provider_not_ready(
    site: Site, failure: SnowflakeError, reason: str
) -> None:
    told = await site.look(failure)
    assert (told["Ready"], told["Synced"]) == (("False", reason), ("False", reason))


@pytest.mark.parametrize("change", [Site.change, Site.touch])
async def test_changed_spec_or_secret_is_not_ready_until_verified(site: Site, change: Any) -> None:
    change(site)
    told = await site.look(Unreachable("503", error_class=ErrorClass.TRANSIENT))
    assert told == {"Ready": ("False", "PingFailed"), "Synced": ("False", "PingFailed")}


async def test_conditions_with_same_reason_record_one_event() -> None:
    site = Site()
    await site.look(CredentialsRefused("no", number=390100))
    assert [reason for reason, _ in site.events] == ["CredentialsError"]


@pytest.mark.parametrize("read_only", [True, False])
async def test_finalizer_is_not_removed_in_read_only_mode(read_only: bool) -> None:
    site = Site(read_only=read_only)
    metadata = site.kube.objects[PROVIDER_CONFIG.path.plural, "n", "default"]["metadata"]
    metadata |= {"deletionTimestamp": "2026-11-30T12:00:00Z", "finalizers": [finalizer.FINALIZER]}
    if not read_only:
        await site.configs(KEY, 0.0)
        assert (PROVIDER_CONFIG.path.plural, "n", "default") not in site.kube.objects
        return
    assert await site.look() == {"InUse": ("True", "InUse")}
    assert site.config.finalizers == (finalizer.FINALIZER,)
    assert "finalizers" not in site.kube.objects["secrets", "n", "s"]["metadata"]


async def test_invalid_confirmation_records_one_event_per_value(site: Site) -> None:
    def told() -> list[str]:
        return [note for reason, note in site.events if reason == "ValidationFailed"]

    metadata = site.kube.objects[PROVIDER_CONFIG.path.plural, "n", "default"]["metadata"]
    for value, count in (("tomorrow", 1), ("tomorrow", 1), ("2026-12-01T08:00:00Z", 1), ("2026-12-01T08:00:00", 2)):
        metadata["annotations"] = {CONFIRMED_UNTIL: value}
        await site.look()
        assert len(told()) == count
    assert told()[0].startswith(f"annotation {CONFIRMED_UNTIL} is 'tomorrow', which is no time")
    assert told()[0].endswith("write it as 2006-01-02T15:04:05Z")
