"""A round is a batch of concurrent runs in one lane that a single SIGKILL ends, each at its own crash point.

The process that recovers is the one killed in the next round.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence

from freehold.claims import CLAIM
from freehold.kube.errors import ApiError
from freehold.kube.objects import Object
from freehold_devstack.snowflake.control_client import ControlApiError
from tests.chaos.gate import COMMON
from tests.chaos.lane import PROVIDERS, Lane
from tests.chaos.run import Run
from tests.chaos.waiting import TimedOut, until
from tests.chaos.world import World

SIZE = 20 * PROVIDERS
"""Maximum runs per round. Each crashed run blocks a worker, or two in a transfer, and the other runs still need one."""


class Round:
    """Runs of one domain, either all baseline runs or all crash runs. A cold-start run has its own round."""

    def __init__(self, world: World, lane: Lane, runs: Sequence[Run]) -> None:
        self._world = world
        self._lane = lane
        self._runs = runs
        self._domain = runs[0].story.specimen.kind.domain

    async def play(self) -> None:
        """Execute all runs, verify them and clean up."""
        since = self._world.endpoint.sequence
        try:
            await self._until_the_death()
            if self._runs[0].course.death:
                await self._after_the_death()
            await self._rest()
        except TimedOut as late:
            for run in self._runs:
                run.violations += [str(late), *self._lane.last_lines()]
        if any(run.violations for run in self._runs):
            # The controller may still be working on the objects that are about to be removed.
            await self._lane.bury()
        self._lane.gate.courses, self._lane.gate.armed = {}, False
        await self._judge(since)

    async def _until_the_death(self) -> None:
        lane, fresh = self._lane, self._runs[0].story.operation.fresh
        await (lane.bury() if fresh else lane.start(self._domain))
        await self._each(Run.prepare)
        await self._rest()
        courses = {run.case.token: run.course for run in self._runs}
        lane.gate.courses = {**courses, COMMON: self._runs[0].course} if fresh else courses
        lane.gate.armed = True
        await self._each(Run.act)
        await lane.start(self._domain)
        await self._each(Run.halt)
        await until(lambda: lane.gate.quiet, "the last requests to be answered")

    async def _after_the_death(self) -> None:
        await self._lane.bury()
        await self._each(Run.interfere)
        await self._lane.start(self._domain)
        self._lane.gate.armed = False
        # The killed process may have written the status, so the new process must reconcile it too.
        await self._rest()
        await self._each(Run.end)

    async def _rest(self) -> None:
        if any(run.case.standing() for run in self._runs):
            await self._lane.rest()

    async def _each(self, step: Callable[[Run], Awaitable[None]]) -> None:
        """Execute a step concurrently in all runs that have not failed."""
        await asyncio.gather(*(_attempt(run, step(run)) for run in self._runs if not run.violations))

    async def _judge(self, since: int) -> None:
        claims = await self._world.kube.list_all(CLAIM.path)
        entries = await asyncio.to_thread(self._world.endpoint.since, since)
        sent = [each for each in entries if each.kind == "statement" and not each.is_read_only]

        async def close(run: Run) -> None:
            token = run.case.token.lower()
            held = [each for each in claims if token in each.spec["holder"]["name"]]
            await run.judge(held, [each for each in sent if token in each.query_tag])
            await self._clear(run, held)

        await asyncio.gather(*(_attempt(run, close(run)) for run in self._runs))

    async def _clear(self, run: Run, claims: Sequence[Object]) -> None:
        await run.case.discard()
        for claim in claims:
            await self._world.kube.delete(CLAIM.path, claim.name)
        await run.case.send(map(run.story.specimen.remove, run.rows))


async def _attempt(run: Run, step: Awaitable[None]) -> None:
    try:
        await step
    except (TimedOut, ApiError, ControlApiError) as error:
        run.violations.append(f"{error!r}; its resources say {[run.case.ready(each) for each in run.case.standing()]}")
