"""Admission latency as the number of objects and claims grows, compared with listing by label.

The baseline, `admission_go`, works like a controller-runtime webhook that finds owners by label: each admission is one
consistent list of unstructured objects. It runs as an administrator, so neither the client nor the API server throttles
it.

One client sends reviews of new warehouses to both webhooks in alternating runs, against the same API server. Reviews
are sent one at a time (metrics named `alone`) and CONCURRENT_APPLIES at a time, as with several users or GitOps
controllers. The concurrent case is the main result. On an idle cluster, Freehold's latency is mostly that of two API
requests, whereas a full list occupies a core of the API server and delays other requests.

A second API server keeps the smallest number of objects. Both extremes are measured alternately, which cancels out
other load on the machine.
"""

from __future__ import annotations

import asyncio
import itertools
import re
import statistics
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import AsyncExitStack, ExitStack
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Annotated

import orjson
import typer
from rich.console import Console
from rich.progress import Progress
from rich.table import Table

from benchmarks.harness import go, results
from benchmarks.harness.place import Handler, Place
from benchmarks.harness.usage import Usage
from freehold_devstack.controlplane import ControlPlane
from freehold_devstack.ports import free_ports
from tests.integration.webhook.harness import WebhookProcess, eventually

APPLIES = 8
"""Number of reviews in flight in the concurrent measurement."""
IN_FLIGHT = 32
"""Number of reviews in flight that saturates the webhook's CPU."""


@dataclass(frozen=True)
class Extent:
    """Size of a benchmark run.

    Attributes:
        sizes: Numbers of objects, ascending. Each object has one claim.
        runs: Repetitions of each alternating measurement.
        reviews: Reviews per run and webhook.
        updates: Number of reviews that need no claim.
        starts: Number of times an extra replica is started.
    """

    sizes: tuple[int, ...]
    runs: int
    reviews: int
    updates: int
    starts: int


FULL = Extent(sizes=(1_000, 10_000, 50_000), runs=5, reviews=64, updates=10_000, starts=3)
QUICK = Extent(sizes=(1_000, 10_000), runs=2, reviews=32, updates=4_000, starts=1)


@dataclass(frozen=True)
class Latency:
    """Latency percentiles, in seconds."""

    p50: float
    p99: float

    @classmethod
    def of(cls, times: Sequence[float]) -> Latency:
        return cls(statistics.median(times), statistics.quantiles(times, n=100)[98])


@dataclass(frozen=True)
class Comparison:
    """Latencies of Freehold's webhook and of the listing baseline for the same reviews."""

    ours: Latency
    listing: Latency

    @property
    def p50_ratio(self) -> float:
        return self.listing.p50 / self.ours.p50

    @property
    def p99_ratio(self) -> float:
        return self.listing.p99 / self.ours.p99


@dataclass(frozen=True)
class Admission:
    """Cost of admitting a new object.

    Attributes:
        calls: API requests that Freehold's webhook sends per admission.
        sequential: Latencies with one review at a time.
        concurrent: Latencies with CONCURRENT_APPLIES reviews at a time.
    """

    calls: float
    alone: Comparison
    together: Comparison


@dataclass(frozen=True)
class Figures:
    """Results of the benchmark.

    Attributes:
        admissions: Cost by number of objects, ascending.
        growth: Median sequential latency at the largest size, divided by that at the smallest.
        decisions: Reviews that need no claim, per CPU second.
        mib: Peak resident memory of the webhook.
        start: Seconds from process start to readiness.
    """

    admissions: Mapping[int, Admission]
    growth: float
    decisions: float
    mib: float
    start: float

    def json(self) -> dict[str, float]:
        fewest, *_, most = self.admissions
        largest = self.admissions[most]
        return {
            "api_calls_per_create": max(each.calls for each in self.admissions.values()),
            f"p50_ratio_{most}_to_{fewest}": round(self.growth, 2),
            "decisions_per_second_core": round(self.decisions),
            f"p50_go_over_ours_{most}": round(largest.together.p50_ratio, 1),
            f"p99_go_over_ours_{most}": round(largest.together.p99_ratio, 1),
            f"p50_go_over_ours_{most}_alone": round(largest.alone.p50_ratio, 1),
            f"p99_go_over_ours_{most}_alone": round(largest.alone.p99_ratio, 1),
            "memory_mib": round(self.mib),
            "start_seconds": round(self.start, 2),
        }


async def _admission(place: Place, listing: Handler, extent: Extent) -> Admission:
    for handler in (place.ours, listing):
        if await handler.admits(place.taken()):
            raise RuntimeError("a handler admits a second owner")
    async with place.created(extent.reviews) as reviews:
        before = place.requests()
        await place.ours.seconds(reviews)
        calls = (place.requests() - before) / extent.reviews
    alone, together = [await _compare(place, listing, extent, at_once) for at_once in (1, APPLIES)]
    return Admission(calls, alone, together)


async def _compare(place: Place, listing: Handler, extent: Extent, at_once: int) -> Comparison:
    """Measure both webhooks in alternating runs, so that Freehold's writes do not slow the baseline's lists."""
    times: dict[Handler, list[float]] = {place.ours: [], listing: []}
    for _ in range(extent.runs):
        for handler, had in times.items():
            async with place.created(extent.reviews) as reviews:
                had.extend(await handler.seconds(reviews, at_once=at_once))
    return Comparison(Latency.of(times[place.ours]), Latency.of(times[listing]))


async def _growth(small: Place, large: Place, extent: Extent) -> float:
    """Return the ratio of the median latencies of `large` and `small`, as the median over all runs."""
    ratios = []
    for _ in range(extent.runs):
        times: tuple[list[float], list[float]] = [], []
        async with small.created(extent.reviews) as here, large.created(extent.reviews) as there:
            for pair in zip(here, there, strict=True):
                for place, review, had in zip((small, large), pair, times, strict=True):
                    had.extend(await place.ours.seconds([review]))
        few, many = map(statistics.median, times)
        ratios.append(many / few)
    return statistics.median(ratios)


async def _decisions(place: Place, updates: int) -> float:
    """Return the number of reviews that need no claim, per CPU second of the webhook."""
    reviews = itertools.repeat(await place.updated(), updates)
    before = Usage.of(place.webhook.process.pid).seconds
    await place.ours.seconds(reviews, at_once=IN_FLIGHT)
    return updates / (Usage.of(place.webhook.process.pid).seconds - before)


async def _start(webhook: WebhookProcess) -> float:
    """Return the seconds that a new replica takes to become ready."""
    another = replace(webhook)
    started = time.monotonic()
    another.start()
    try:
        await eventually(another.ready, "another replica to be ready")
        return time.monotonic() - started
    finally:
        another.process.kill()
        another.process.wait()


def _most_mib(pid: int) -> float:
    """Return the peak resident memory of a process."""
    status = Path(f"/proc/{pid}/status").read_text()
    found = re.search(r"VmHWM:\s+(\d+) kB", status)
    return int(found[1]) / 1024 if found else 0.0


async def _measure(
    control_planes: tuple[ControlPlane, ControlPlane], program: Path, extent: Extent, progress: Progress
) -> Figures:
    async with AsyncExitStack() as stack:
        small, large = [
            await stack.enter_async_context(Place.open(each, Path(stack.enter_context(tempfile.TemporaryDirectory()))))
            for each in control_planes
        ]
        await small.grow(extent.sizes[0], progress)
        listing = await _listing(large, program)
        admissions = {}
        for size in extent.sizes:
            await large.grow(size, progress)
            admissions[size] = await _admission(large, listing, extent)
        return Figures(
            admissions,
            await _growth(small, large, extent),
            await _decisions(large, extent.updates),
            _most_mib(large.webhook.process.pid),
            statistics.median([await _start(large.webhook) for _ in range(extent.starts)]),
        )


async def _listing(place: Place, program: Path) -> Handler:
    """Start the baseline webhook as an administrator, whom the API server never throttles."""
    (port,) = free_ports(1)
    place.control_plane.spawn(
        [str(program), f"--port={port}", f"--certificate-dir={place.webhook.folder}"],
        env={"KUBECONFIG": str(place.control_plane.kubeconfig)},
        log=place.webhook.folder / "listing.log",
    )
    handler = Handler(place.http, f"https://127.0.0.1:{port}/validate")
    await eventually(handler.answers, "the comparison to listen")
    return handler


def _print(figures: Figures, console: Console) -> None:
    columns = ("objects", "at once", "calls", "ours p50", "p99", "list p50", "p99", "x p50", "x p99")
    table = Table(*columns, title="Admission of a new object; milliseconds, and how many times ours listing takes")
    for size, each in figures.admissions.items():
        for at_once, found in ((1, each.alone), (APPLIES, each.together)):
            times = (found.ours.p50, found.ours.p99, found.listing.p50, found.listing.p99)
            ratios = (found.p50_ratio, found.p99_ratio)
            row = (*(f"{1000 * value:.1f}" for value in times), *(f"{value:.1f}" for value in ratios))
            table.add_row(f"{size:,}", str(at_once), f"{each.calls:g}", *row)
    console.print(table)
    fewest, *_, most = figures.admissions
    console.print(
        f"p50 at {most:,} by p50 at {fewest:,}: {figures.growth:.2f}; target 1.2\n"
        f"decisions without a claim by CPU second: {figures.decisions:,.0f}; target 2,000\n"
        f"memory: {figures.mib:.0f} MiB; target 120\n"
        f"ready after {figures.start:.2f} s; target 2",
        highlight=False,
    )


def run(
    *,
    quick: Annotated[bool, typer.Option("--quick", help="Fewer objects and runs: some two minutes.")] = False,
    record: results.Record = False,
) -> None:
    """Run the benchmark, and print a table and a final line of JSON. Takes about ten minutes."""
    console = Console()
    program = go.built("admission_go")
    with ExitStack() as stack:
        control_planes = (
            stack.enter_context(ControlPlane(from_source=True)),
            stack.enter_context(ControlPlane(from_source=True)),
        )
        progress = stack.enter_context(Progress(console=console, transient=True))
        extent = QUICK if quick else FULL
        figures = asyncio.run(_measure(control_planes, program, extent, progress))
    _print(figures, console)
    if record:
        results.record("admission", figures.json())
    print(orjson.dumps(figures.json()).decode())


if __name__ == "__main__":
    typer.run(run)
