"""Runs the stages of a soak test, from the first resource to the final verification."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from random import Random

from tests.harness import placement
from tests.soak import rules
from tests.soak.deeds import Deeds
from tests.soak.disruptions import Disruptions
from tests.soak.end import End
from tests.soak.faults import Faults
from tests.soak.installation import COMPONENTS, Installation
from tests.soak.people import People
from tests.soak.population import population
from tests.soak.postgres import Postgres
from tests.soak.report import Report
from tests.soak.strangers import Strangers

_DEEDS_A_SECOND, _FAULTS_A_SECOND, _SAMPLES_A_SECOND = 4.0, 0.5, 0.2

_POSTGRES_DEEDS = 120
"""Attempted actions per test, regardless of duration. Each costs the servers and their operator seconds of CPU time."""

_LONG_MINUTES = 15
"""A test of at least this duration continues until memory growth is known for one process of each component."""

_LOOKALIKES = 10
"""Number of resources that get foreign objects with similar names."""


class Soak:
    """Runs resources under user actions, external changes, faults and disruptions."""

    def __init__(self, installation: Installation, report: Report) -> None:
        """Prepare a test on an installation that has no resources yet."""
        self._installation = installation
        self._report = report
        self._places = places = population(installation.size.resources)
        self._people = people = People(installation.kube, places, self._random("people"))
        self._strangers = strangers = Strangers(installation.endpoint, people, self._random("strangers"))
        self._deeds = Deeds([*people.deeds, *strangers.deeds], places, self._random("deeds"))
        self._faults = Faults(installation.endpoint, self._random("faults"))
        self._disruptions = Disruptions(installation, self._faults, self._random("disruptions"), report.say)
        self._postgres = Postgres(installation.kube, self._random("postgres"))
        self._end = End(installation, people, strangers, places, postgres=self._postgres, show=report.show)
        report.counts = {
            "deeds": self._deeds.counts,
            "postgresDeeds": self._postgres.counts,
            "faults": self._faults.counts,
            "disruptions": self._disruptions.counts,
        }
        report.lives = installation.processes.lives.values()

    async def run(self) -> None:
        """Run the stages until one fails. The invariants are checked even if the test is interrupted."""
        try:
            if (
                await self._stage("starting PostgreSQL", self._start_postgres)
                and await self._stage("living", self._live)
                and await self._stage("settling", self._end.settle)
                and await self._stage("following the advice of conditions", self._end.follow_advice)
            ):
                # Check before the deletion too, which permits one more DROP per object.
                await self._stage("judging the life", self._judge)
                if await self._stage("deleting", self._end.leave):
                    with self._report.stage("ending the processes"):
                        await self._installation.stop()
        finally:
            await self._stage("judging the whole", self._judge)

    async def _stage(self, name: str, step: Callable[[], Awaitable[list[str]]]) -> bool:
        """Run a stage and return True if it found no problems."""
        with self._report.stage(name):
            found = await step()
            self._report.blame(found)
        return not found

    async def _start_postgres(self) -> list[str]:
        await self._postgres.open()
        if not (found := await self._end.settle_postgres()):
            await self._postgres.begin()
        return found

    async def _live(self) -> list[str]:
        """Run the main stage.

        Disruptions and PostgreSQL actions start with the first resource. Other actions and faults start once all
        resources are ready.
        """
        minutes = self._installation.size.minutes
        seconds, begun, declared = minutes * 60, time.monotonic(), asyncio.Event()

        def over() -> bool:
            judged = {each.component for each in self._report.lives if each.growth is not None}
            return time.monotonic() - begun >= seconds and (minutes < _LONG_MINUTES or judged.issuperset(COMPONENTS))

        async with asyncio.TaskGroup() as group:
            disrupting = group.create_task(self._disruptions.run(declared=declared.is_set, over=over))
            group.create_task(self._throughout(disrupting, _POSTGRES_DEEDS / seconds, self._postgres.deed))
            with self._report.stage("declaring"):
                found = await self._declare()
            if found:
                disrupting.cancel()
                return found
            declared.set()
            for rate, act in (
                (_DEEDS_A_SECOND, self._deed),
                (_FAULTS_A_SECOND, self._faults.strike),
                (_SAMPLES_A_SECOND, self._installation.processes.weigh),
            ):
                group.create_task(self._throughout(disrupting, rate, act))
        await self._faults.end()
        return []

    async def _declare(self) -> list[str]:
        alone = [place for place in self._places if not place.within]
        for place in self._random("lookalikes").sample(alone, min(_LOOKALIKES, len(alone))):
            await self._strangers.look_alike(place)
        await self._people.begin(self._report.show)
        return await self._end.settle()

    async def _deed(self) -> None:
        await self._deeds.next()
        self._report.show(", ".join(f"{each.total()} {name}" for name, each in self._report.counts.items()))

    async def _judge(self) -> list[str]:
        sent = self._report.journal = await self._installation.sent()
        misplaced = placement.violations(sent, self._installation.leases)
        return [
            *(f"statement #{number}, {why}" for number, why in misplaced.items()),
            *self._installation.processes.wrong(),
            *self._people.wronged,
            *self._postgres.wronged,
            *rules.uncalled_for(self._places, sent),
        ]

    async def _throughout(self, task: asyncio.Task[None], rate: float, act: Callable[[], Awaitable[None]]) -> None:
        """Repeat an action about `rate` times per second until the task is done."""
        random = self._random(act.__qualname__)
        while not task.done():
            await act()
            await asyncio.wait([task], timeout=random.expovariate(rate))

    def _random(self, what: str) -> Random:
        return Random(f"{self._report.seed} {what}")  # noqa: S311  # not for cryptography
