"""Cost of resyncing 10,000 unchanged resources of mixed kinds.

A resync compares every resource with its recorded inputs; the initial sync is not counted. Statements are taken from
the emulator's journal, and requests from the API server's metrics. The default rate limit applies. Deep observations
are excluded, because a process starts none in the first tenth of their interval. The `observation` benchmark counts
them.
"""

from __future__ import annotations

from functools import partial
from typing import Annotated

import typer

from benchmarks.harness.dataset import SEEDED_KINDS, Dataset, require_no_writes
from benchmarks.harness.installation import USER, Installation, reconcile_count
from benchmarks.harness.report import BenchmarkReport, Goal
from benchmarks.harness.results import RecordOption
from benchmarks.harness.timeline import Timeline
from freehold.catalog.registry import RESOURCES
from tests.harness.processes.apiserver import WRITE_VERBS, count_requests

_COUNTED = ("events", "secrets", "configmaps", "rolebindings", *(each.path.plural for each in RESOURCES))
"""All resource types that a controller may write, except Leases, whose renewals do not depend on the load."""


def run(
    *,
    resources: int = 10_000,
    interval: Annotated[int, typer.Option(help="Seconds between resyncs.")] = 300,
    resyncs: int = 2,
    record: RecordOption = False,
) -> None:
    """Count the statements, API requests and CPU time of a resync."""
    with Installation.open() as installation:
        emulator, dataset = installation.emulator, Dataset(installation)
        dataset.tenant.apply_provider(USER, rateLimit=None, resyncInterval=f"{interval}s")
        dataset.seed(resources)
        dataset.settle()
        replica = installation.start_replica()
        timeline = Timeline(replica.pid, partial(reconcile_count, replica), emulator)
        timeline.wait_for_reconciles(dataset.size)
        require_no_writes(replica)
        before = count_requests(installation.control_plane, _COUNTED)
        begin, sequence = timeline.sample(), emulator.sequence
        end = timeline.wait_for_reconciles(begin.reconciles + resyncs * dataset.size, interval=2)
        statements = emulator.statements(since=sequence)
        request_counts = count_requests(installation.control_plane, _COUNTED) - before

    measured_resyncs = (end.reconciles - begin.reconciles) / dataset.size
    scopes = tuple({item.kind.list_query(item.target).query.text for item in dataset.items("any", resources)})
    scope_queries = sum(each.text.startswith(scopes) for each in statements)
    metrics = {
        "statements_per_resync": len(statements) / measured_resyncs,
        "api_writes": sum(request_counts[verb] for verb in WRITE_VERBS),
        "cpu_seconds": (end.usage.cpu_seconds - begin.usage.cpu_seconds) / measured_resyncs,
    }
    title = f"A resync of {resources:,} idle resources of {len(SEEDED_KINDS)} kinds in {len(dataset.schemas)} schemas"
    report = BenchmarkReport("resync", title, "metric", "value")
    report.add_row("statements", metrics["statements_per_resync"])
    report.add_row(f"of these, SHOW queries for the {len(scopes)} scopes", scope_queries / measured_resyncs)
    report.add_row("of these, detail and single-object queries", (len(statements) - scope_queries) / measured_resyncs)
    report.add_row("reads from the API server", (request_counts["GET"] + request_counts["LIST"]) / measured_resyncs)
    report.add_row("writes to the API server in all resyncs, without Leases", metrics["api_writes"])
    report.add_row("CPU seconds of the controller", metrics["cpu_seconds"])
    report.add_row("seconds", (end.seconds - begin.seconds) / measured_resyncs)
    report.add_row("MiB resident before", begin.usage.mib)
    report.add_row("MiB resident after", end.usage.mib)
    panels = report.add_panels("seconds since the start", "reconciles", "statements", "CPU seconds")
    series = zip(*((each.reconciles, each.statements, each.usage.cpu_seconds) for each in timeline.points), strict=True)
    for panel, values in zip(panels, series, strict=True):
        panel.plot([each.seconds for each in timeline.points], values)
        panel.axvspan(0, begin.seconds, color="0.92", label="initial reconcile")
    report.finish(metrics, Goal("api_writes", maximum=0), record=record)


if __name__ == "__main__":
    typer.run(run)
