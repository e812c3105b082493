"""Tests that an account's rate limits follow its verified ProviderConfigs."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from dataclasses import replace

import pytest

from freehold.kube.objects import Object
from freehold.snowflake.client.rate_limiter import RateLimiter, RateLimits, namespace_key
from freehold.snowflake.client.rate_shares import FULL_SHARE
from freehold.snowflake.provider.config import (
    DEFAULT_ACCOUNT_RATE_LIMIT,
    PROVIDER_CONFIG,
    RateLimit,
)
from freehold_controllers.snowflake.rate_limits import AccountRateLimits
from tests.harness.fakes.snowflake_client import SETTINGS

ACCOUNT_A = "AWS_EU_CENTRAL_1.XY12345"
ACCOUNT_B = "AWS_EU_CENTRAL_1.XY99999"
DEFAULT_LIMITS = RateLimits(None, DEFAULT_ACCOUNT_RATE_LIMIT)


def config(name: str, account: str | None, rate: int | None = None) -> Object:
    rate_limit = {"perController": {"rate": rate, "burst": rate}} if rate is not None else None
    return Object(
        {
            "apiVersion": PROVIDER_CONFIG.path.api_version,
            "kind": PROVIDER_CONFIG.kind,
            "metadata": {"name": name, "namespace": "team"},
            "spec": {"rateLimit": rate_limit} if rate_limit else {},
            "status": {"account": {"key": account}} if account else {},
        }
    )


def limits_with_rate(rate: int) -> RateLimits:
    return RateLimits(RateLimit(rate=rate, burst=rate), DEFAULT_ACCOUNT_RATE_LIMIT)


@pytest.mark.parametrize(
    ("changes", "limits"),
    [
        ([(None, config("a", None, 5))], {}),
        ([(None, config("a", ACCOUNT_A, 5))], {ACCOUNT_A: limits_with_rate(5)}),
        ([(None, config("a", ACCOUNT_A, 5)), (None, config("b", ACCOUNT_A, 3))], {ACCOUNT_A: limits_with_rate(3)}),
        (
            [(None, config("a", ACCOUNT_A, 5)), (config("a", ACCOUNT_A, 5), config("a", ACCOUNT_A, 7))],
            {ACCOUNT_A: limits_with_rate(7)},
        ),
        (
            [(None, config("a", ACCOUNT_A, 5)), (config("a", ACCOUNT_A, 5), config("a", ACCOUNT_B, 5))],
            {ACCOUNT_B: limits_with_rate(5)},
        ),
        ([(None, config("a", ACCOUNT_A, 5)), (config("a", ACCOUNT_A, 5), None)], {}),
        (
            [(None, config("a", ACCOUNT_A, 5)), (None, config("b", ACCOUNT_A, 3)), (config("b", ACCOUNT_A, 3), None)],
            {ACCOUNT_A: limits_with_rate(5)},
        ),
        ([(None, config("a", ACCOUNT_A, 0))], {}),
    ],
    ids=["not verified", "one", "smaller of two", "changed", "moved", "gone", "one of two deleted", "unreadable"],
)
def test_account_limits_follow_provider_configs(
    changes: list[tuple[Object | None, Object | None]], limits: Mapping[str, RateLimits]
) -> None:
    limiter = RateLimiter()
    account_limits = AccountRateLimits(limiter)
    for before, after in changes:
        account_limits.on_change(before, after)
    assert {account: limiter.limits(namespace_key(account, "team")) for account in (ACCOUNT_A, ACCOUNT_B)} == {
        ACCOUNT_A: DEFAULT_LIMITS,
        ACCOUNT_B: DEFAULT_LIMITS,
        **limits,
    }


async def test_waiter_proceeds_after_only_provider_config_changes() -> None:
    share = 0
    limiter = RateLimiter(lambda _: share)
    account_limits = AccountRateLimits(limiter)
    account_limits.on_change(None, config("a", ACCOUNT_A, 5))
    waiting = asyncio.create_task(limiter.take(replace(SETTINGS, account_key=ACCOUNT_A)))
    await asyncio.sleep(0)
    account_limits.on_change(config("a", ACCOUNT_A, 5), config("a", ACCOUNT_A, 7))
    share = FULL_SHARE
    limiter.resize()
    await asyncio.wait_for(waiting, 10)


def test_installation_default_applies_to_unset_limits() -> None:
    limiter, default = RateLimiter(), RateLimits(RateLimit(rate=1, burst=2), RateLimit(rate=3, burst=4))
    account_limits = AccountRateLimits(limiter, default)
    account_limits.on_change(None, config("a", ACCOUNT_A, 5))
    account_limits.on_change(None, config("b", ACCOUNT_B))
    assert limiter.limits(namespace_key(ACCOUNT_A, "team")) == RateLimits(
        RateLimit(rate=5, burst=5), default.per_account
    )
    assert limiter.limits(ACCOUNT_B) == default


async def test_rate_limit_of_a_tenant_applies_only_to_its_own_namespace() -> None:
    now = 0.0
    limiter = RateLimiter(clock=lambda: now)
    AccountRateLimits(limiter).on_change(None, config("a", ACCOUNT_A, 1))
    providers = ("team/a", "team/b", *["platform/a"] * 5)
    takes = [
        asyncio.create_task(limiter.take(replace(SETTINGS, provider=each, account_key=ACCOUNT_A))) for each in providers
    ]
    await asyncio.sleep(0)
    now = 1.0
    limiter.resize()
    await asyncio.wait_for(asyncio.gather(takes[0], *takes[2:]), 3)
    assert not takes[1].done()
    takes[1].cancel()
