"""Admission latency as the number of objects and claims grows, compared with listing by label.

The baseline, `admission_go`, works like a controller-runtime webhook that finds owners by label: each admission is one
consistent list of unstructured objects. It runs as an administrator, so neither the client nor the API server throttles
it.

One client sends reviews of new warehouses to both webhooks in alternating runs, against the same API server. Reviews
are sent one at a time (metrics named `alone`) and CONCURRENT_APPLIES at a time, as with several users or GitOps
controllers. The concurrent case is the main result. On an idle cluster, Freehold's latency is mostly that of two API
requests, whereas a full list occupies a core of the API server and delays other requests.

The warehouses use a ProviderConfig of another namespace, whose allow-lists have patterns for 30 teams.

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
from benchmarks.harness.admission_environment import AdmissionEnvironment, WebhookClient
from benchmarks.harness.usage import ProcessUsage
from freehold_devstack.base.ports import free_ports
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.webhook import WebhookProcess, eventually

CONCURRENT_APPLIES = 8
"""Number of reviews in flight in the concurrent measurement."""
IN_FLIGHT = 32
"""Number of reviews in flight that saturates the webhook's CPU."""


@dataclass(frozen=True)
class RunSize:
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


FULL = RunSize(sizes=(1_000, 10_000, 50_000), runs=5, reviews=64, updates=10_000, starts=3)
QUICK = RunSize(sizes=(1_000, 10_000), runs=2, reviews=32, updates=4_000, starts=1)


@dataclass(frozen=True)
class Latency:
    """Latency percentiles, in seconds."""

    p50: float
    p99: float

    @classmethod
    def from_samples(cls, times: Sequence[float]) -> Latency:
        return cls(statistics.median(times), statistics.quantiles(times, n=100)[98])


@dataclass(frozen=True)
class LatencyComparison:
    """Latencies of Freehold's webhook and of the listing baseline for the same reviews."""

    freehold: Latency
    baseline: Latency

    @property
    def p50_ratio(self) -> float:
        return self.baseline.p50 / self.freehold.p50

    @property
    def p99_ratio(self) -> float:
        return self.baseline.p99 / self.freehold.p99


@dataclass(frozen=True)
class AdmissionCost:
    """Cost of admitting a new object.

    Attributes:
        calls: API requests that Freehold's webhook sends per admission.
        sequential: Latencies with one review at a time.
        concurrent: Latencies with CONCURRENT_APPLIES reviews at a time.
    """

    calls: float
    sequential: LatencyComparison
    concurrent: LatencyComparison


@dataclass(frozen=True)
class AdmissionResults:
    """Results of the benchmark.

    Attributes:
        admissions: Cost by number of objects, ascending.
        growth: Median sequential latency at the largest size, divided by that at the smallest.
        decisions: Reviews that need no claim, per CPU second.
        mib: Peak resident memory of the webhook.
        start: Seconds from process start to readiness.
    """

    admissions: Mapping[int, AdmissionCost]
    growth: float
    decisions: float
    mib: float
    start: float

    def json(self) -> dict[str, float]:
        min_size, *_, max_size = self.admissions
        largest = self.admissions[max_size]
        return {
            "api_calls_per_create": max(each.calls for each in self.admissions.values()),
            f"p50_ratio_{max_size}_to_{min_size}": round(self.growth, 2),
            "decisions_per_second_core": round(self.decisions),
            f"p50_go_over_ours_{max_size}": round(largest.concurrent.p50_ratio, 1),
            f"p99_go_over_ours_{max_size}": round(largest.concurrent.p99_ratio, 1),
            f"p50_go_over_ours_{max_size}_sequential": round(largest.sequential.p50_ratio, 1),
            f"p99_go_over_ours_{max_size}_sequential": round(largest.sequential.p99_ratio, 1),
            "memory_mib": round(self.mib),
            "start_seconds": round(self.start, 2),
        }


async def _measure_admission(
    environment: AdmissionEnvironment, baseline: WebhookClient, run_size: RunSize
) -> AdmissionCost:
    for handler in (environment.client, baseline):
        if await handler.admits(environment.conflicting_review()):
            raise RuntimeError("a handler admitted a second owner")
    async with environment.create_reviews(run_size.reviews) as reviews:
        before = environment.request_count()
        await environment.client.measure_latencies(reviews)
        calls = (environment.request_count() - before) / run_size.reviews
    sequential, concurrent = [
        await _compare(environment, baseline, run_size, concurrency) for concurrency in (1, CONCURRENT_APPLIES)
    ]
    return AdmissionCost(calls, sequential, concurrent)


async def _compare(
    environment: AdmissionEnvironment, baseline: WebhookClient, run_size: RunSize, concurrency: int
) -> LatencyComparison:
    """Measure both webhooks in alternating runs, so that Freehold's writes do not slow the baseline's lists."""
    times: dict[WebhookClient, list[float]] = {environment.client: [], baseline: []}
    for _ in range(run_size.runs):
        for handler, samples in times.items():
            async with environment.create_reviews(run_size.reviews) as reviews:
                samples.extend(await handler.measure_latencies(reviews, concurrency=concurrency))
    return LatencyComparison(Latency.from_samples(times[environment.client]), Latency.from_samples(times[baseline]))


async def _measure_growth(small: AdmissionEnvironment, large: AdmissionEnvironment, run_size: RunSize) -> float:
    """Return the ratio of the median latencies of `large` and `small`, as the median over all runs."""
    ratios = []
    for _ in range(run_size.runs):
        times: tuple[list[float], list[float]] = [], []
        async with (
            small.create_reviews(run_size.reviews) as small_reviews,
            large.create_reviews(run_size.reviews) as large_reviews,
        ):
            for pair in zip(small_reviews, large_reviews, strict=True):
                for environment, review, samples in zip((small, large), pair, times, strict=True):
                    samples.extend(await environment.client.measure_latencies([review]))
        small_median, large_median = map(statistics.median, times)
        ratios.append(large_median / small_median)
    return statistics.median(ratios)


async def _measure_decision_rate(environment: AdmissionEnvironment, updates: int) -> float:
    """Return the number of reviews that need no claim, per CPU second of the webhook."""
    reviews = itertools.repeat(await environment.update_review(), updates)
    before = ProcessUsage.read(environment.webhook.process.pid).cpu_seconds
    await environment.client.measure_latencies(reviews, concurrency=IN_FLIGHT)
    return updates / (ProcessUsage.read(environment.webhook.process.pid).cpu_seconds - before)


async def _measure_startup(webhook: WebhookProcess) -> float:
    """Return the seconds that a new replica takes to become ready."""
    replica = replace(webhook)
    started = time.monotonic()
    replica.start()
    try:
        await eventually(replica.ready, "another replica to be ready")
        return time.monotonic() - started
    finally:
        replica.process.kill()
        replica.process.wait()


def _peak_rss_mib(pid: int) -> float:
    """Return the peak resident memory of a process."""
    status = Path(f"/proc/{pid}/status").read_text()
    match = re.search(r"VmHWM:\s+(\d+) kB", status)
    return int(match[1]) / 1024 if match else 0.0


async def _measure(
    control_planes: tuple[ControlPlane, ControlPlane], program: Path, run_size: RunSize, progress: Progress
) -> AdmissionResults:
    async with AsyncExitStack() as stack:
        small, large = [
            await stack.enter_async_context(
                AdmissionEnvironment.open(each, Path(stack.enter_context(tempfile.TemporaryDirectory())))
            )
            for each in control_planes
        ]
        await small.grow(run_size.sizes[0], progress)
        baseline = await _start_baseline(large, program)
        admissions = {}
        for size in run_size.sizes:
            await large.grow(size, progress)
            admissions[size] = await _measure_admission(large, baseline, run_size)
        return AdmissionResults(
            admissions,
            await _measure_growth(small, large, run_size),
            await _measure_decision_rate(large, run_size.updates),
            _peak_rss_mib(large.webhook.process.pid),
            statistics.median([await _measure_startup(large.webhook) for _ in range(run_size.starts)]),
        )


async def _start_baseline(environment: AdmissionEnvironment, program: Path) -> WebhookClient:
    """Start the baseline webhook as an administrator, whom the API server never throttles."""
    (port,) = free_ports(1)
    environment.control_plane.spawn(
        [str(program), f"--port={port}", f"--certificate-dir={environment.webhook.folder}"],
        env={"KUBECONFIG": str(environment.control_plane.kubeconfig)},
        log=environment.webhook.folder / "listing.log",
    )
    handler = WebhookClient(environment.http, f"https://127.0.0.1:{port}/validate")
    await eventually(handler.is_listening, "the Go webhook to listen")
    return handler


def _print(metrics: AdmissionResults, console: Console) -> None:
    columns = ("objects", "concurrency", "calls", "Freehold p50", "p99", "list p50", "p99", "x p50", "x p99")
    table = Table(
        *columns, title="Admission latency of a new object in ms, and the ratio of a listing webhook to Freehold"
    )
    for size, cost in metrics.admissions.items():
        for concurrency, comparison in ((1, cost.sequential), (CONCURRENT_APPLIES, cost.concurrent)):
            times = (comparison.freehold.p50, comparison.freehold.p99, comparison.baseline.p50, comparison.baseline.p99)
            ratios = (comparison.p50_ratio, comparison.p99_ratio)
            row = (*(f"{1000 * value:.1f}" for value in times), *(f"{value:.1f}" for value in ratios))
            table.add_row(f"{size:,}", str(concurrency), f"{cost.calls:g}", *row)
    console.print(table)
    min_size, *_, max_size = metrics.admissions
    console.print(
        f"p50 at {max_size:,} by p50 at {min_size:,}: {metrics.growth:.2f}; target 1.2\n"
        f"decisions without a claim by CPU second: {metrics.decisions:,.0f}\n"
        f"memory: {metrics.mib:.0f} MiB; target 120\n"
        f"ready after {metrics.start:.2f} s; target 2",
        highlight=False,
    )


def run(
    *,
    quick: Annotated[
        bool, typer.Option("--quick", help="Use fewer objects and runs. Takes about two minutes.")
    ] = False,
    record: results.RecordOption = False,
) -> None:
    """Run the benchmark, and print a table and a final line of JSON. Takes about ten minutes."""
    console = Console()
    program = go.build_program("admission_go")
    with ExitStack() as stack:
        control_planes = (
            stack.enter_context(ControlPlane(from_source=True)),
            stack.enter_context(ControlPlane(from_source=True)),
        )
        progress = stack.enter_context(Progress(console=console, transient=True))
        run_size = QUICK if quick else FULL
        metrics = asyncio.run(_measure(control_planes, program, run_size, progress))
    _print(metrics, console)
    if record:
        results.record("admission", metrics.json())
    print(orjson.dumps(metrics.json()).decode())


if __name__ == "__main__":
    typer.run(run)
