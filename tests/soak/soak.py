"""A soak from the first resource to its verdict."""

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
"""Tried in a soak, however long: each costs real servers and their operator seconds of processor time."""

_LONG_MINUTES = 15
"""A soak of so many doesn't end before memory can be judged for a process of each component."""

_LOOKALIKES = 10
"""Places beside which there are objects that may be taken for theirs."""


class Soak:
    """Resources among people, strangers, faults and disruptions."""

    def __init__(self, installation: Installation, report: Report) -> None:
        """
        Args:
            installation: without resources.
            report: is told what goes on and what is wrong.
        """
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
        """Run it as far as it comes; what must never happen is judged also where it is interrupted."""
        try:
            if (
                await self._stage("starting PostgreSQL", self._start_postgres)
                and await self._stage("living", self._live)
                and await self._stage("settling", self._end.settle)
                and await self._stage("following the advice of conditions", self._end.follow_advice)
            ):
                # Now, too: once everything is deleted, each object has a reason for one DROP more.
                await self._stage("judging the life", self._judge)
                if await self._stage("deleting", self._end.leave):
                    with self._report.stage("ending the processes"):
                        await self._installation.stop()
        finally:
            await self._stage("judging the whole", self._judge)

    async def _stage(self, name: str, step: Callable[[], Awaitable[list[str]]]) -> bool:
        """Take a step; answers whether nothing was wrong."""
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
        """Disruptions and deeds in PostgreSQL from the first resource on; other deeds and faults once all are ready."""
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
        """Let something happen again and again while a task runs, so often a second."""
        random = self._random(act.__qualname__)
        while not task.done():
            await act()
            await asyncio.wait([task], timeout=random.expovariate(rate))

    def _random(self, what: str) -> Random:
        return Random(f"{self._report.seed} {what}")  # noqa: S311  # no secret
