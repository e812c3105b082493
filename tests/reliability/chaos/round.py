"""A round is a batch of concurrent runs in one lane that a single SIGKILL ends, each at its own crash point.

The process that recovers is the one killed in the next round.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence

from freehold.claims.model import CLAIM
from freehold.kube.errors import ApiError
from freehold_devstack.snowflake.server.control_client import ControlApiError
from tests.harness.polling import WaitTimeout, until
from tests.reliability.chaos.environment import ChaosEnvironment
from tests.reliability.chaos.lane import Lane
from tests.reliability.chaos.operations.operation import RegistryUse
from tests.reliability.chaos.proxy import SHARED_TOKEN
from tests.reliability.chaos.run import CrashRun

MAX_ROUND_RESOURCES = 90
"""Maximum number of resources in a round. A larger round shares a process start among more runs."""


class Round:
    """Baseline runs or crash runs that need the same controllers. A run that restarts them has its own round."""

    def __init__(self, env: ChaosEnvironment, lane: Lane, runs: Sequence[CrashRun]) -> None:
        self._env = env
        self._lane = lane
        self._runs = runs
        self._domains = runs[0].scenario.domains
        self._operation = runs[0].scenario.operation

    async def execute(self) -> None:
        """Execute all runs, verify them and clean up."""
        since = self._env.emulator.sequence
        try:
            await self._run_until_crash()
            if self._runs[0].log.crash:
                await self._recover()
            await self._step_all(CrashRun.wait_for_markers)
            await self._wait_until_idle()
        except WaitTimeout as error:
            for run in self._runs:
                run.violations += [str(error), *self._lane.last_lines()]
        if any(run.violations for run in self._runs):
            # The controller may still be working on the objects that are about to be removed.
            await self._lane.kill_and_expire_leases()
        self._lane.proxy.logs, self._lane.proxy.armed = {}, False
        await self._verify(since)

    async def _run_until_crash(self) -> None:
        lane, operation, cold_start = self._lane, self._operation, self._operation.cold_start
        registry = operation.uses_registry and operation.registry is not RegistryUse.TURNED_ON
        if not cold_start:
            await lane.start(self._domains, registry=registry)
        await self._step_all(CrashRun.prepare)
        await self._wait_until_idle()
        if operation.restarts:
            await lane.kill_and_expire_leases()
        logs = {run.case.token: run.log for run in self._runs}
        lane.proxy.logs = {**logs, SHARED_TOKEN: self._runs[0].log} if cold_start else logs
        lane.proxy.armed = True
        await self._step_all(CrashRun.act)
        await lane.start(self._domains, registry=operation.uses_registry)
        await self._step_all(CrashRun.wait_for_crash)
        await until(lambda: lane.proxy.is_idle, "the pending requests to complete")

    async def _recover(self) -> None:
        await self._lane.kill_and_expire_leases()
        await self._step_all(CrashRun.interfere)
        await self._lane.start(self._domains, registry=self._operation.uses_registry)
        self._lane.proxy.armed = False
        # The killed process may have written the status, so the new process must check it too.
        await self._wait_until_idle()
        await self._step_all(CrashRun.wait_for_recovery)

    async def _wait_until_idle(self) -> None:
        domains = {run.case.applied[each].kind.domain for run in self._runs for each in run.case.existing()}
        await self._lane.wait_until_idle(domains)

    async def _step_all(self, step: Callable[[CrashRun], Awaitable[None]]) -> None:
        """Execute a step concurrently in all runs that have not failed."""
        await asyncio.gather(*(_record_errors(run, step(run)) for run in self._runs if not run.violations))

    async def _verify(self, since: int) -> None:
        listed = await self._env.kube.list_all(CLAIM.path)
        claims = [each for each in listed if each.spec["holder"]["namespace"] == self._lane.name]
        entries = await asyncio.to_thread(self._env.emulator.since, since)
        sent = [each for each in entries if each.kind == "statement" and not each.is_read_only]

        async def verify(run: CrashRun) -> None:
            token = run.case.token.lower()
            run_claims = [each for each in claims if token in each.spec["holder"]["name"]]
            await run.verify(run_claims, [each for each in sent if token in each.query_tag])
            await run.verify_markers(run_claims, sent)

        await asyncio.gather(*(_record_errors(run, verify(run)) for run in self._runs))
        await self._env.clear(self._lane, claims)
        await asyncio.gather(*(_record_errors(run, run.drop_objects()) for run in self._runs))


async def _record_errors(run: CrashRun, step: Awaitable[None]) -> None:
    try:
        await step
    except (WaitTimeout, ApiError, ControlApiError) as error:
        run.violations.append(
            f"{error!r}; Ready conditions: {[run.case.ready_condition(each) for each in run.case.existing()]}"
        )
