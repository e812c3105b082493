"""Runs the dry run of `freehold plan` for a stored resource, with the logins and Secrets of a test's controller."""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from datetime import timedelta

from freehold.kube.memory import MemoryApi, deep_copy
from freehold.kube.objects import Key
from freehold_cli.library.cluster.standalone import Caches
from freehold_cli.library.dry_run.reconciler import DryRunGuard
from freehold_cli.library.planner.snowflake.order import Scheduler
from freehold_cli.library.planning.cluster import PlanApi
from freehold_cli.library.planning.dry_run import NothingInFlight, PlanRun
from freehold_controllers.snowflake.managed.base.context import Dependencies


@dataclass(frozen=True)
class DryRunResult:
    """The result of a dry run for one resource.

    Attributes:
        statements: The redacted statements that a reconcile would send.
        error: The reason and message if it would be blocked, or "".
        events: The messages of its Events. They are not compared.
    """

    statements: list[str]
    error: str = ""
    events: list[str] = field(default_factory=list, compare=False)


async def dry_run(kube: MemoryApi, dependencies: Dependencies, key: Key) -> DryRunResult:
    """Reconcile a resource in a copy of the cluster until it is done or blocked. The cluster must not change."""
    stored_before = deep_copy(list(kube.objects.values()))
    api = PlanApi(kube)
    caches = Caches(api)
    await api.load((body["kind"], None) for body in stored_before)
    dependencies = replace(
        dependencies,
        reflectors=caches.reflectors,
        claim_index=caches.claims,
        unready=caches.unready,
        in_flight=NothingInFlight(timedelta()),
    )
    run = PlanRun(dependencies, api, DryRunGuard.replacing(dependencies.registry, api))
    scheduler = Scheduler(api, run, lambda resource, not_before: run.run(resource.key, not_before))
    await scheduler.run([key])
    assert list(kube.objects.values()) == stored_before, "the dry run has written to the cluster"
    statements = [statement.redacted for statement in run.recorded(scheduler.resources[key]).statements]
    outcome = scheduler.outcomes[key]
    error = f"{outcome.blocked.reason}: {outcome.problem}" if outcome.blocked else ""
    return DryRunResult(statements, error, [event.message for event in run.events.by_key[key]])
