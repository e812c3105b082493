"""Cost of resyncing 10,000 unchanged resources of mixed kinds.

A resync is one reconcile per resource; the initial sync is not counted. Statements are taken from the emulator's
journal, and requests from the API server's metrics. The default rate limit applies. Deep observations are excluded,
because a process starts none in the first tenth of their interval. The `observation` benchmark counts them.
"""

from __future__ import annotations

from functools import partial
from typing import Annotated

import typer

from benchmarks.harness.course import Course
from benchmarks.harness.estate import MIX, Estate, require_untouched
from benchmarks.harness.installation import USER, Installation, reconciled
from benchmarks.harness.report import Goal, Report
from benchmarks.harness.results import Record
from freehold.kinds.resources import RESOURCES
from tests.harness.apiserver import WRITES, requests

_COUNTED = ("events", "secrets", "configmaps", "rolebindings", *(each.path.plural for each in RESOURCES))
"""All resource types that a controller may write, except Leases, whose renewals do not depend on the load."""


def run(
    *,
    resources: int = 10_000,
    interval: Annotated[int, typer.Option(help="Seconds between resyncs.")] = 300,
    resyncs: int = 2,
    record: Record = False,
) -> None:
    """Count the statements, API requests and CPU time of a resync."""
    with Installation.open() as installation:
        endpoint, estate = installation.endpoint, Estate(installation)
        estate.tenant.provider(USER, budget=None, resyncInterval=f"{interval}s")
        estate.seed(resources)
        member = installation.member()
        course = Course(member.pid, partial(reconciled, member), endpoint)
        course.until(estate.size)
        require_untouched(member)
        before = requests(installation.control_plane, _COUNTED)
        begin, sequence = course.now(), endpoint.sequence
        end = course.until(begin.reconciles + resyncs * estate.size, every=2)
        statements = endpoint.statements(since=sequence)
        made = requests(installation.control_plane, _COUNTED) - before

    passes = (end.reconciles - begin.reconciles) / estate.size
    scopes = tuple({item.kind.build_show_all(item.target).text for item in estate.items("any", resources)})
    shared = sum(each.text.startswith(scopes) for each in statements)
    figures = {
        "statements_per_resync": len(statements) / passes,
        "api_writes": sum(made[verb] for verb in WRITES),
        "cpu_seconds": (end.usage.seconds - begin.usage.seconds) / passes,
    }
    title = f"A resync of {resources:,} idle resources of {len(MIX)} kinds in {len(estate.schemas)} schemas"
    report = Report("resync", title, "figure", "value")
    report.row("statements", figures["statements_per_resync"])
    report.row(f"of these, SHOW of one of the {len(scopes)} scopes", shared / passes)
    report.row("of these, others: deep looks and single objects", (len(statements) - shared) / passes)
    report.row("reads from the API server", (made["GET"] + made["LIST"]) / passes)
    report.row("writes to the API server in all resyncs, without Leases", figures["api_writes"])
    report.row("processor seconds of the controller", figures["cpu_seconds"])
    report.row("seconds", (end.seconds - begin.seconds) / passes)
    report.row("MiB resident before", begin.usage.mib)
    report.row("MiB resident after", end.usage.mib)
    panels = report.panels("seconds since the start", "reconciles", "statements", "processor seconds")
    series = zip(*((each.reconciles, each.statements, each.usage.seconds) for each in course.moments), strict=True)
    for panel, values in zip(panels, series, strict=True):
        panel.plot([each.seconds for each in course.moments], values)
        panel.axvspan(0, begin.seconds, color="0.92", label="first pass")
    report.end(figures, Goal("api_writes", most=0), record=record)


if __name__ == "__main__":
    typer.run(run)
