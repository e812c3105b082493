"""Tests that an account's rate limits follow its verified ProviderConfigs."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from dataclasses import replace

import pytest

from freehold.kinds.account.providerconfig import (
    DEFAULT_ACCOUNT_RATE_LIMIT,
    DEFAULT_CONTROLLER_RATE_LIMIT,
    PROVIDER_CONFIG,
    RateLimit,
)
from freehold.kube.objects import Object
from freehold.snowflake.budget import RateLimiter, RateLimits
from freehold.snowflake.shares import FULL_SHARE
from freehold_controllers.limits import AccountRateLimits
from tests.unit.snowflake.test_pool import SETTINGS

OURS = "AWS_EU_CENTRAL_1.XY12345"
THEIRS = "AWS_EU_CENTRAL_1.XY99999"
USUAL = RateLimits(DEFAULT_CONTROLLER_RATE_LIMIT, DEFAULT_ACCOUNT_RATE_LIMIT)


def config(name: str, account: str | None, rate: int | None = None) -> Object:
    budget = {"perController": {"rate": rate, "burst": rate}} if rate is not None else None
    return Object(
        {
            "apiVersion": PROVIDER_CONFIG.path.api_version,
            "kind": PROVIDER_CONFIG.kind,
            "metadata": {"name": name, "namespace": "team"},
            "spec": {"budget": budget} if budget else {},
            "status": {"account": {"key": account}} if account else {},
        }
    )


def own(rate: int) -> RateLimits:
    return RateLimits(RateLimit(rate=rate, burst=rate), DEFAULT_ACCOUNT_RATE_LIMIT)


@pytest.mark.parametrize(
    ("changes", "limits"),
    [
        ([(None, config("a", None, 5))], {}),
        ([(None, config("a", OURS, 5))], {OURS: own(5)}),
        ([(None, config("a", OURS, 5)), (None, config("b", OURS, 3))], {OURS: own(3)}),
        ([(None, config("a", OURS, 5)), (config("a", OURS, 5), config("a", OURS, 7))], {OURS: own(7)}),
        ([(None, config("a", OURS, 5)), (config("a", OURS, 5), config("a", THEIRS, 5))], {THEIRS: own(5)}),
        ([(None, config("a", OURS, 5)), (config("a", OURS, 5), None)], {}),
        ([(None, config("a", OURS, 5)), (None, config("b", OURS, 3)), (config("b", OURS, 3), None)], {OURS: own(5)}),
        ([(None, config("a", OURS, 0))], {}),
    ],
    ids=["not verified", "one", "the smallest of two", "changed", "moved", "gone", "one of two gone", "unreadable"],
)
def test_account_limits_follow_provider_configs(
    changes: list[tuple[Object | None, Object | None]], limits: Mapping[str, RateLimits]
) -> None:
    budgets = RateLimiter()
    noted = AccountRateLimits(budgets)
    for before, after in changes:
        noted.on_change(before, after)
    assert {account: budgets.limits(account) for account in (OURS, THEIRS)} == {OURS: USUAL, THEIRS: USUAL, **limits}


async def test_waiter_proceeds_after_only_provider_config_changes() -> None:
    share = 0
    budgets = RateLimiter(lambda _: share)
    noted = AccountRateLimits(budgets)
    noted.on_change(None, config("a", OURS, 5))
    waiting = asyncio.create_task(budgets.take(replace(SETTINGS, account_key=OURS)))
    await asyncio.sleep(0)
    noted.on_change(config("a", OURS, 5), config("a", OURS, 7))
    share = FULL_SHARE
    budgets.resize()
    await asyncio.wait_for(waiting, 10)


def test_installation_default_applies_to_unset_limits() -> None:
    budgets, default = RateLimiter(), RateLimits(RateLimit(rate=1, burst=2), RateLimit(rate=3, burst=4))
    noted = AccountRateLimits(budgets, default)
    noted.on_change(None, config("a", OURS, 5))
    noted.on_change(None, config("b", THEIRS))
    assert budgets.limits(OURS) == RateLimits(RateLimit(rate=5, burst=5), default.per_account)
    assert budgets.limits(THEIRS) == default
