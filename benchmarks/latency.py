"""Latency from apply to the first statement and to Ready, through the webhook, idle and under load.

Resources of mixed kinds are applied and then edited one at a time, and a watch detects when each is Ready. The emulator
has no latency, so Snowflake would add its own time per statement.

The loads are a continuous resync of 10,000 resources, and another tenant that applies 5,000. The first half of these
run under the default rate limit and queue up. The second half are not limited and saturate the CPUs.
"""

from __future__ import annotations

import asyncio
import statistics
import time
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import aclosing, closing
from dataclasses import dataclass

import typer
from matplotlib.axes import Axes

from benchmarks.harness.dataset import NAMESPACE, Dataset, DatasetItem
from benchmarks.harness.installation import USER, Installation, metric_sum, poll_until, reconcile_count
from benchmarks.harness.report import BenchmarkReport, Goal
from benchmarks.harness.results import RecordOption
from freehold.kube.client import KubeClient
from freehold.kube.objects import Object
from freehold_controllers.common.status import is_healthy
from freehold_devstack.pki import LocalCA
from tests.harness.processes.chart import register_webhook
from tests.harness.processes.controllers import BIN, ControllerProcess
from tests.harness.processes.webhook import WebhookDeployment, eventually
from tests.harness.tenants.tenant import HIGH_RATE_LIMIT

WARM_UP_SECONDS = 5
"""Time that a load runs before the measurement starts."""
PAUSE_SECONDS = 0.3
"""Pause between applies, so that samples cover different phases of the load."""
MAX_SAMPLES = 1000
"""Maximum number of resources that are applied and edited during one load."""


@dataclass(frozen=True)
class ApplySample:
    """Timing of one apply.

    Attributes:
        name: Name of the resource.
        sent: Unix time at which the request was sent.
        ready: Seconds from the request until the resource was Ready.
    """

    name: str
    sent: float
    ready: float


@dataclass(frozen=True)
class LoadLatencies:
    """Latencies under one load, in seconds, by operation (`new` or `edit`).

    Attributes:
        first_statement: Time until the first statement for the resource.
        ready: Time until the resource was Ready.
        background_rate: Reconciles per second of other resources.
        queue_depth: Keys in the controller's queue at the end.
    """

    first_statement: dict[str, Sequence[float]]
    ready: dict[str, Sequence[float]]
    background_rate: float
    queue_depth: float


async def _time_apply(kube: KubeClient, item: DatasetItem, request: Awaitable[Object]) -> ApplySample:
    """Send a request, and wait until the resource is Ready at the resulting generation."""
    await asyncio.sleep(PAUSE_SECONDS)
    sent, applied = time.time(), await request
    path, selector = item.kind.resource.path, f"metadata.name={item.name}"
    events = kube.watch(path, NAMESPACE, resource_version=applied.resource_version, field_selector=selector)
    async with aclosing(events):
        async for event in events:
            if is_healthy(event.object) and event.object.status["observedGeneration"] == applied.generation:
                return ApplySample(item.name, sent, time.time() - sent)
    raise TimeoutError(f"{item.kind.name} {item.name} did not become Ready")


async def _measure_load(
    dataset: Dataset,
    replica: ControllerProcess,
    items: Sequence[DatasetItem],
    is_done: Callable[[], bool] = lambda: False,
) -> LoadLatencies:
    await asyncio.sleep(WARM_UP_SECONDS)
    emulator, new, edits = dataset.tenant.emulator, [], []
    sequence, before = emulator.sequence, reconcile_count(replica)
    async with KubeClient.from_kubeconfig(dataset.tenant.control_plane.kubeconfig) as kube:
        for item in items:
            path, edit = item.kind.resource.path, {"spec": {"comment": "edited"}}
            new.append(await _time_apply(kube, item, kube.create(path, item.manifest(), NAMESPACE)))
            edits.append(await _time_apply(kube, item, kube.patch(path, item.name, NAMESPACE, edit)))
            if is_done():
                break
    background_rate = max(0, reconcile_count(replica) - before - len(new) - len(edits)) / (time.time() - new[0].sent)
    queue_depth = metric_sum(replica.metrics, "freehold_workqueue_depth")
    statements = emulator.statements(since=sequence)

    def time_to_first_statement(sample: ApplySample) -> float:
        delays = (each.time / 1000 - sample.sent for each in statements if f'"{sample.name}"' in each.query_tag)
        return next(seconds for seconds in delays if seconds > 0)

    samples = {"new": new, "edit": edits}.items()
    return LoadLatencies(
        {operation: [time_to_first_statement(each) for each in group] for operation, group in samples},
        {operation: [each.ready for each in group] for operation, group in samples},
        background_rate,
        queue_depth,
    )


async def _measure(
    installation: Installation, dataset: Dataset, resources: int, flood: int, samples: int
) -> dict[str, LoadLatencies]:
    neighbor = installation.create_tenant("neighbour")
    site = WebhookDeployment(installation.control_plane, "freehold", LocalCA(), installation.folder, BIN)
    site.prepare()
    with closing(site):
        webhook, replica = site.start_replica(), installation.start_replica()
        register_webhook(installation.control_plane, webhook.url, site.authority.pair.certificate)
        await eventually(webhook.ready, "the webhook to be ready")
        poll_until(lambda: reconcile_count(replica) >= dataset.size, "the initial reconcile")
        times = {"idle": await _measure_load(dataset, replica, dataset.items("idle", samples))}
        replica.stop()

        dataset.seed(resources)
        dataset.settle()
        replica = installation.start_replica("--resync-interval=10")
        poll_until(lambda: replica.unready_reason() is None, "the initial lists")
        times["resync"] = await _measure_load(dataset, replica, dataset.items("resync", samples))
        replica.stop()

        dataset.remove_from_etcd("synced")
        replica = installation.start_replica()
        poll_until(lambda: replica.unready_reason() is None, "the initial lists")
        for load, prefix, rate_limit in (("flood_rate_limited", "slow", None), ("flood", "fast", HIGH_RATE_LIMIT)):
            # The default rate limit applies only if no ProviderConfig of the account sets one.
            for tenant in (dataset.tenant, neighbor):
                tenant.apply_provider(USER, rateLimit=rate_limit)
                tenant.wait_ready("ProviderConfig", "default")
            flood_items = dataset.items(f"many{prefix}", flood // 2)
            async with asyncio.TaskGroup() as tasks:
                applying = tasks.create_task(dataset.create_async(flood_items, neighbor.namespace))
                times[load] = await _measure_load(dataset, replica, dataset.items(prefix, MAX_SAMPLES), applying.done)
    return times


def _plot(panel: Axes, by_load: Mapping[str, Mapping[str, Sequence[float]]]) -> None:
    """Draw each median as a point, with a line up to the maximum. The recorded table has the same figures."""
    for operation, offset in (("new", -0.1), ("edit", 0.1)):
        positions = [position + offset for position in range(len(by_load))]
        medians = [statistics.median(seconds[operation]) for seconds in by_load.values()]
        maximums = [max(seconds[operation]) for seconds in by_load.values()]
        (points,) = panel.plot(positions, medians, "o", label=f"{operation}: median")
        panel.plot(positions, maximums, "_", color=points.get_color(), label=f"{operation}: maximum")
        panel.vlines(positions, medians, maximums, color=points.get_color(), linewidth=1)
    panel.set_xticks(range(len(by_load)), [load.replace("_", " ") for load in by_load])


def run(*, resources: int = 10_000, flood: int = 5_000, samples: int = 20, record: RecordOption = False) -> None:
    """Measure the time from apply to Ready. A flood is sampled for as long as it is being applied."""
    with Installation.open() as installation:
        times = asyncio.run(_measure(installation, Dataset(installation), resources, flood, samples))

    columns = ("load", "applies", "others/s", "queued", "statement p50", "statement max", "Ready p50", "Ready max")
    report = BenchmarkReport("latency", "Seconds from apply to the first statement and to Ready", *columns)
    metrics: dict[str, float] = {}
    for load, latencies in times.items():
        for operation in ("new", "edit"):
            series = latencies.first_statement[operation], latencies.ready[operation]
            summaries = [summary(values) for values in series for summary in (statistics.median, max)]
            report.add_row(
                f"{load.replace('_', ' ')}: {operation}",
                len(series[0]),
                latencies.background_rate,
                latencies.queue_depth,
                *summaries,
            )
        metrics |= {
            f"p50_seconds_{load}": statistics.median(latencies.ready["new"]),
            f"max_seconds_{load}": max(latencies.ready["new"]),
            f"max_seconds_to_act_on_edit_{load}": max(latencies.first_statement["edit"]),
        }
    statement_panel, ready_panel = report.add_panels("load", "seconds to the first statement", "seconds to Ready")
    _plot(statement_panel, {load: latencies.first_statement for load, latencies in times.items()})
    _plot(ready_panel, {load: latencies.ready for load, latencies in times.items()})
    report.finish(metrics, Goal("max_seconds_to_act_on_edit_idle", maximum=1), record=record)


if __name__ == "__main__":
    typer.run(run)
