"""Execution of one shard of the scenarios in parallel lanes."""

from __future__ import annotations

import asyncio
import itertools
import math
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from random import Random

from freehold.kinds.kind import Domain
from tests.chaos.case import Case
from tests.chaos.course import Death
from tests.chaos.lane import Lane
from tests.chaos.round import SIZE, Round
from tests.chaos.run import Run
from tests.chaos.story import Recording, Story, Variant
from tests.chaos.world import World


@dataclass
class Tally:
    """Results of all runs of one scenario.

    Attributes:
        crashes: The selected crash points of the baseline run.
        runs: Number of completed crash runs.
        missed: Number of runs that never sent the request of their crash point. Reads, for example, are optional.
        violations: Pairs of crash point and message.
    """

    story: Story
    recording: Recording | None = None
    deaths: Sequence[Death] = ()
    runs: int = 0
    missed: int = 0
    violations: list[tuple[Death | None, str]] = field(default_factory=list)


Job = tuple[Tally, Death | None]

Wanted = Callable[[Story, Death], bool]
"""Selects the crash points to run."""

Report = Callable[[Tally, Death | None, str | None], None]
"""Called after each run with the updated result, the crash point and the violation, if any."""


class Shard:
    """Runs a list of scenarios.

    Attributes:
        results: One result per scenario, in order.
    """

    def __init__(self, told: Iterable[Story], wanted: Wanted, report: Report) -> None:
        self.tallies = [Tally(story) for story in told]
        self._wanted = wanted
        self._report = report
        self._numbers = itertools.count()

    async def run(self, lanes: int) -> None:
        """Run the baselines and then all selected crash points, using the given number of lanes."""
        kinds = {each.story.specimen.kind.name: each.story.specimen.kind for each in self.tallies}
        async with World(lanes, tuple(kinds.values())) as world:
            await self._tell(world, [(tally, None) for tally in self.tallies])
            await self._tell(world, [(tally, death) for tally in self.tallies for death in tally.deaths])

    async def _tell(self, world: World, jobs: list[Job]) -> None:
        # Shuffle so that an interrupted test has sampled every scenario and no round contains only transfers.
        Random(0).shuffle(jobs)  # noqa: S311  # not for cryptography
        rounds = _rounds(jobs)

        async def work(lane: Lane) -> None:
            for together in rounds:
                runs = [self._run(world, lane, *job) for job in together]
                await Round(world, lane, runs).play()
                for (tally, _), run in zip(together, runs, strict=True):
                    self._count(tally, run)

        async with asyncio.TaskGroup() as working:
            for lane in world.lanes:
                working.create_task(work(lane))

    def _run(self, world: World, lane: Lane, tally: Tally, death: Death | None) -> Run:
        story = tally.story
        case = Case(world, lane, story.specimen, next(self._numbers), story.variant is Variant.BLIND)
        return Run(story, case, death, tally.recording)

    def _count(self, tally: Tally, run: Run) -> None:
        story, death, violation = tally.story, run.course.death, None
        if death is not None:
            tally.runs += 1
            tally.missed += not run.course.cut
        if run.violations:
            violation = "\n".join([*run.violations, *run.case.lane.last_lines(run.case.token.lower())])
            tally.violations.append((death, violation))
        elif death is None and run.found:
            tally.recording = run.found
            tally.deaths = [each for each in story.deaths(run.found) if self._wanted(story, each)]
        self._report(tally, death, violation)


def _rounds(jobs: Sequence[Job]) -> Iterator[Sequence[Job]]:
    """Group jobs into rounds, ordered by domain so that a lane rarely switches controllers."""
    for domain in Domain:
        of_domain = [job for job in jobs if job[0].story.specimen.kind.domain is domain]
        yield from ([job] for job in of_domain if job[0].story.operation.fresh)
        together = [job for job in of_domain if not job[0].story.operation.fresh]
        count = math.ceil(len(together) / SIZE)
        yield from (together[at::count] for at in range(count))
