"""Runs the stages of a soak test, from the first resource to the final verification."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from random import Random

from tests.harness import shard_ownership
from tests.reliability.soak import invariants
from tests.reliability.soak.actions import ActionRunner
from tests.reliability.soak.disruptions import Disruptions
from tests.reliability.soak.external_changes import ExternalUsers
from tests.reliability.soak.faults import SoakFaults
from tests.reliability.soak.final_stages import FinalStages
from tests.reliability.soak.installation import COMPONENTS, SoakInstallation
from tests.reliability.soak.population import build_population
from tests.reliability.soak.postgres import PostgresWorkload
from tests.reliability.soak.report import SoakReport
from tests.reliability.soak.users import SoakUsers

_ACTIONS_PER_SECOND, _FAULTS_PER_SECOND, _SAMPLES_PER_SECOND = 4.0, 0.5, 0.2

_POSTGRES_ACTIONS = 120
"""Attempted actions per test, regardless of duration. Each costs the servers and their operator seconds of CPU time."""

_LONG_MINUTES = 15
"""A test of at least this duration continues until memory growth is known for one process of each component."""

_LOOKALIKES = 10
"""Number of resources that get foreign objects with similar names."""


class SoakRunner:
    """Runs resources under user actions, external changes, faults and disruptions."""

    def __init__(self, installation: SoakInstallation, report: SoakReport) -> None:
        """Prepare a test on an installation that has no resources yet."""
        self._installation = installation
        self._report = report
        self._resources = resources = build_population(installation.size.resources)
        self._users = users = SoakUsers(installation.kube, resources, self._random("users"))
        self._external = external = ExternalUsers(installation.emulator, users, self._random("external"))
        self._actions = ActionRunner([*users.actions, *external.actions], resources, self._random("actions"))
        self._faults = SoakFaults(installation.emulator, self._random("faults"))
        self._disruptions = Disruptions(installation, self._faults, self._random("disruptions"), report.log)
        self._postgres = PostgresWorkload(installation.kube, self._random("postgres"))
        self._final_stages = FinalStages(
            installation, users, external, resources, postgres=self._postgres, show=report.show_progress
        )
        report.counts = {
            "actions": self._actions.counts,
            "postgresActions": self._postgres.counts,
            "faults": self._faults.counts,
            "disruptions": self._disruptions.counts,
        }
        report.containers = installation.processes.containers.values()

    async def run(self) -> None:
        """Run the stages until one fails. The invariants are checked even if the test is interrupted."""
        try:
            if (
                await self._stage("starting PostgreSQL", self._start_postgres)
                and await self._stage("running the workload", self._run_workload)
                and await self._stage("waiting for convergence", self._final_stages.settle)
                and await self._stage("applying the remedies from conditions", self._final_stages.apply_remedies)
            ):
                # Check before the deletion too, which permits one more DROP per object.
                await self._stage("checking invariants", self._check_invariants)
                if await self._stage("deleting", self._final_stages.delete_all):
                    with self._report.stage("stopping the processes"):
                        await self._installation.stop()
        finally:
            await self._stage("checking final invariants", self._check_invariants)

    async def _stage(self, name: str, step: Callable[[], Awaitable[list[str]]]) -> bool:
        """Run a stage and return True if it found no problems."""
        with self._report.stage(name):
            problems = await step()
            self._report.add_violations(problems)
        return not problems

    async def _start_postgres(self) -> list[str]:
        await self._postgres.create_servers()
        if not (problems := await self._final_stages.settle_postgres()):
            await self._postgres.create_applications()
        return problems

    async def _run_workload(self) -> list[str]:
        """Run the main stage.

        Disruptions and PostgreSQL actions start with the first resource. Other actions and faults start once all
        resources are ready.
        """
        minutes = self._installation.size.minutes
        seconds, started, declared = minutes * 60, time.monotonic(), asyncio.Event()

        def over() -> bool:
            measured = {each.component for each in self._report.containers if each.growth is not None}
            return time.monotonic() - started >= seconds and (
                minutes < _LONG_MINUTES or measured.issuperset(COMPONENTS)
            )

        async with asyncio.TaskGroup() as group:
            disrupting = group.create_task(self._disruptions.run(declared=declared.is_set, over=over))
            group.create_task(
                self._repeat_while(disrupting, _POSTGRES_ACTIONS / seconds, self._postgres.perform_action)
            )
            with self._report.stage("applying the resources"):
                problems = await self._declare()
            if problems:
                disrupting.cancel()
                return problems
            declared.set()
            for rate, act in (
                (_ACTIONS_PER_SECOND, self._perform_action),
                (_FAULTS_PER_SECOND, self._faults.inject),
                (_SAMPLES_PER_SECOND, self._installation.processes.sample_memory),
            ):
                group.create_task(self._repeat_while(disrupting, rate, act))
        await self._faults.clear()
        return []

    async def _declare(self) -> list[str]:
        top_level = [resource for resource in self._resources if not resource.containers]
        for resource in self._random("lookalikes").sample(top_level, min(_LOOKALIKES, len(top_level))):
            await self._external.create_lookalikes(resource)
        await self._users.create_all(self._report.show_progress)
        return await self._final_stages.settle()

    async def _perform_action(self) -> None:
        await self._actions.perform_one()
        self._report.show_progress(", ".join(f"{each.total()} {name}" for name, each in self._report.counts.items()))

    async def _check_invariants(self) -> list[str]:
        sent = self._report.journal = await self._installation.journal_entries()
        misplaced = shard_ownership.violations(sent, self._installation.leases)
        return [
            *(f"statement #{number}, {reason}" for number, reason in misplaced.items()),
            *self._installation.processes.problems(),
            *self._users.false_denials,
            *self._postgres.false_denials,
            *invariants.unexpected_statements(self._resources, sent),
        ]

    async def _repeat_while(self, task: asyncio.Task[None], rate: float, act: Callable[[], Awaitable[None]]) -> None:
        """Repeat an action about `rate` times per second until the task is done."""
        random = self._random(act.__qualname__)
        while not task.done():
            await act()
            await asyncio.wait([task], timeout=random.expovariate(rate))

    def _random(self, purpose: str) -> Random:
        return Random(f"{self._report.seed} {purpose}")  # noqa: S311  # not for cryptography
