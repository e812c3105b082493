"""A replica that only sends statements to an account, at a fixed rate or as fast as the rate limit allows.

Its only argument is its settings as JSON. On SIGTERM it prints the longest event loop stall in milliseconds.
"""

from __future__ import annotations

import asyncio
import sys
import time
from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import NoReturn

from pydantic import BaseModel

from freehold.base import sql
from freehold.kube.client import KubeClient
from freehold.kube.objects import LEASES
from freehold.kube.probes import Endpoints
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.rate_limiter import RateLimits
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.provider.config import RateLimit
from freehold.snowflake.sql.query_tag import QueryTag
from freehold_controllers.runtime.manager import Manager
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.watches import Watch
from freehold_controllers.runtime.worker import Forget
from freehold_controllers.snowflake.rate_limits import RateLimitSharing

IN_FLIGHT = 16
"""Concurrent statements of a sender without a fixed rate."""

_UNLIMITED = RateLimit(rate=10_000, burst=10_000)
_QUERY = sql.keywords("SHOW WAREHOUSES")


class SenderConfig(BaseModel, frozen=True):
    """Settings of a sender.

    Attributes:
        name: Name of its Lease. Also part of every query tag.
        namespace: Namespace of the Lease.
        host: Host of the emulator. `port`, `ca`, `account`, `user` and `password` also refer to the emulator.
        rate_limit: Rate limit of the account, used as both statements per second and burst.
        rate: Statements per second, or None for as many as the rate limit allows.
    """

    name: str
    namespace: str
    kubeconfig: Path
    host: str
    port: int
    ca: str
    account: str
    user: str
    password: str
    rate_limit: int
    rate: int | None
    health_port: int

    @property
    def tag(self) -> QueryTag:
        return QueryTag("Warehouse", "bench", self.name, "")

    @property
    def settings(self) -> ConnectionSettings:
        return ConnectionSettings(
            provider=f"bench/{self.name}",
            account=self.account,
            host=self.host,
            port=self.port,
            user=self.user,
            role=None,
            warehouse=None,
            credential=Password("the benchmark", self.password),
            ca_bundle=self.ca,
        )


class StallMonitor:
    """Measures event loop stalls in CPU time, so that other load on the machine does not count.

    Attributes:
        longest: The longest stall, in seconds.
    """

    def __init__(self) -> None:
        self.longest = 0.0

    async def watch(self, tick: float = 0.01) -> NoReturn:
        while True:
            started, cpu_before = time.monotonic(), time.thread_time()
            await asyncio.sleep(tick)
            delay = time.monotonic() - started - tick
            self.longest = max(self.longest, min(delay, time.thread_time() - cpu_before))


async def _send(send: Callable[[], Awaitable[object]], rate: int | None) -> None:
    async with asyncio.TaskGroup() as tasks:
        if rate is None:
            for _ in range(IN_FLIGHT):
                tasks.create_task(_send_forever(send))
        while rate is not None:
            tasks.create_task(_send_once(send))
            await asyncio.sleep(1 / rate)


async def _send_forever(send: Callable[[], Awaitable[object]]) -> NoReturn:
    while True:
        await send()


async def _send_once(send: Callable[[], Awaitable[object]]) -> None:
    await send()


async def _reconcile_nothing(*_: object) -> Forget:
    return Forget()


async def main(sender: SenderConfig) -> None:
    """Send statements until SIGTERM."""
    sharing, stalls = RateLimitSharing(), StallMonitor()
    process_settings = ManagerSettings(
        name=sender.name,
        namespace=sender.namespace,
        instance=sender.name,
        endpoints=Endpoints(sender.health_port),
    )
    kube, snowflake = (
        KubeClient.from_kubeconfig(sender.kubeconfig),
        SnowflakeClient("bench", rate_limiter=sharing.rate_limiter),
    )
    async with kube, snowflake:
        account_info = await snowflake.verify(sender.settings)
        settings = replace(sender.settings, account_key=account_info.key)
        account = RateLimit(rate=sender.rate_limit, burst=sender.rate_limit)
        sharing.rate_limiter.set_limits(account_info.key, RateLimits(_UNLIMITED, account))
        watches = [Watch(LEASES, namespace=sender.namespace, map_change=sharing.on_lease_change)]
        process = Manager(kube, process_settings, watches, lease_annotations=sharing.lease_annotations)
        send = partial(snowflake.query, settings, _QUERY, sender.tag)
        await process.run(
            _reconcile_nothing,
            partial(_send, send, sender.rate),
            partial(sharing.run_early_renewals, process.replicas[process_settings.name].trigger_rebalance),
            stalls.watch,
        )
    print(1000 * stalls.longest)


if __name__ == "__main__":
    asyncio.run(main(SenderConfig.model_validate_json(sys.argv[1])))
