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
from collections.abc import Awaitable, Callable, Sequence
from contextlib import aclosing, closing
from dataclasses import dataclass

import typer

from benchmarks.harness.estate import NAMESPACE, Estate, Item
from benchmarks.harness.installation import USER, Installation, reconciled, total, wait
from benchmarks.harness.report import Goal, Report
from benchmarks.harness.results import Record
from freehold.kube.client import KubeClient
from freehold.kube.objects import Object
from freehold_controllers.reconciler.status import is_healthy
from freehold_devstack.pki import Authority
from tests.harness.chart import register_webhook
from tests.harness.controllers import Controller
from tests.integration.controllers.tenant import AMPLE
from tests.integration.webhook.harness import Site, eventually

HEAD_START = 5
"""Time that a load runs before the measurement starts."""
PAUSE = 0.3
"""Pause between applies, so that samples cover different phases of the load."""
MOST = 1000
"""Maximum number of resources that are applied and edited during one load."""


@dataclass(frozen=True)
class Sample:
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
class Times:
    """Latencies under one load, in seconds, by operation (`new` or `edit`).

    Attributes:
        first_statement: Time until the first statement for the resource.
        ready: Time until the resource was Ready.
        background_rate: Reconciles per second of other resources.
        queue_depth: Keys in the controller's queue at the end.
    """

    acted: dict[str, Sequence[float]]
    ready: dict[str, Sequence[float]]
    others: float
    waiting: float


async def _sample(kube: KubeClient, item: Item, request: Awaitable[Object]) -> Sample:
    """Send a request, and wait until the resource is Ready at the resulting generation."""
    await asyncio.sleep(PAUSE)
    sent, applied = time.time(), await request
    path, selector = item.kind.resource.path, f"metadata.name={item.name}"
    events = kube.watch(path, NAMESPACE, resource_version=applied.resource_version, field_selector=selector)
    async with aclosing(events):
        async for event in events:
            if is_healthy(event.object) and event.object.status["observedGeneration"] == applied.generation:
                return Sample(item.name, sent, time.time() - sent)
    raise TimeoutError(f"{item.kind.name} {item.name} did not get Ready")


async def _times(
    estate: Estate, member: Controller, items: Sequence[Item], over: Callable[[], bool] = lambda: False
) -> Times:
    await asyncio.sleep(HEAD_START)
    endpoint, new, edits = estate.tenant.endpoint, [], []
    sequence, before = endpoint.sequence, reconciled(member)
    async with KubeClient.from_kubeconfig(estate.tenant.control_plane.kubeconfig) as kube:
        for item in items:
            path, edit = item.kind.resource.path, {"spec": {"comment": "edited"}}
            new.append(await _sample(kube, item, kube.create(path, item.manifest(), NAMESPACE)))
            edits.append(await _sample(kube, item, kube.patch(path, item.name, NAMESPACE, edit)))
            if over():
                break
    others = max(0, reconciled(member) - before - len(new) - len(edits)) / (time.time() - new[0].sent)
    waiting = total(member.metrics, "freehold_queue_ready")
    statements = endpoint.statements(since=sequence)

    def acted(sample: Sample) -> float:
        own = (each.time / 1000 - sample.sent for each in statements if f'"{sample.name}"' in each.query_tag)
        return next(seconds for seconds in own if seconds > 0)

    samples = {"new": new, "edit": edits}.items()
    return Times(
        {what: [acted(each) for each in taken] for what, taken in samples},
        {what: [each.ready for each in taken] for what, taken in samples},
        others,
        waiting,
    )


async def _measure(
    installation: Installation, estate: Estate, resources: int, flood: int, samples: int
) -> dict[str, Times]:
    neighbour = installation.tenant("neighbour")
    site = Site(installation.control_plane, "freehold", Authority(), installation.folder)
    site.prepare()
    with closing(site):
        webhook, member = site.replica(), installation.member()
        register_webhook(installation.control_plane, webhook.url, site.authority.pair.certificate)
        await eventually(webhook.ready, "the webhook to be ready")
        wait(lambda: reconciled(member) >= estate.size, "the first pass")
        times = {"idle": await _times(estate, member, estate.items("idle", samples))}
        member.stop()

        estate.seed(resources)
        member = installation.member("--resync-interval=10")
        wait(lambda: member.why_not() is None, "the lists")
        times["resync"] = await _times(estate, member, estate.items("resync", samples))
        member.stop()

        estate.forget("synced")
        member = installation.member()
        wait(lambda: member.why_not() is None, "the lists")
        for load, prefix, budget in (("flood_within_budget", "slow", None), ("flood", "fast", AMPLE)):
            # The default rate limit applies only if no ProviderConfig of the account sets one.
            for tenant in (estate.tenant, neighbour):
                tenant.provider(USER, budget=budget)
                tenant.ready("ProviderConfig", "default")
            many = estate.items(f"many{prefix}", flood // 2)
            async with asyncio.TaskGroup() as tasks:
                applying = tasks.create_task(estate.declaring(many, neighbour.namespace))
                times[load] = await _times(estate, member, estate.items(prefix, MOST), applying.done)
    return times


def run(*, resources: int = 10_000, flood: int = 5_000, samples: int = 20, record: Record = False) -> None:
    """Measure the time from apply to Ready. A flood is sampled for as long as it is being applied."""
    with Installation.open() as installation:
        times = asyncio.run(_measure(installation, Estate(installation), resources, flood, samples))

    columns = ("load", "applies", "others/s", "queued", "acted p50", "acted max", "Ready p50", "Ready max")
    report = Report("latency", "Seconds from apply to the first statement and to Ready", *columns)
    panels = report.panels("load", "seconds to the first statement", "seconds to Ready")
    figures: dict[str, float] = {}
    names = [load.replace("_", " ") for load in times]
    for place, (load, each) in enumerate(times.items()):
        for what, style, aside in (("new", "C0o", -0.1), ("edit", "C1o", 0.1)):
            series = each.acted[what], each.ready[what]
            summaries = [summary(values) for values in series for summary in (statistics.median, max)]
            report.row(f"{names[place]}: {what}", len(series[0]), each.others, each.waiting, *summaries)
            for panel, values in zip(panels, series, strict=True):
                panel.plot([place + aside] * len(values), values, style, alpha=0.4, label=None if place else what)
                panel.set_xticks(range(len(names)), names)
        figures |= {
            f"p50_seconds_{load}": statistics.median(each.ready["new"]),
            f"max_seconds_{load}": max(each.ready["new"]),
            f"max_seconds_to_act_on_edit_{load}": max(each.acted["edit"]),
        }
    panels[0].axhline(1, color="k", linestyle=":", label="goal")
    report.end(figures, *(Goal(f"max_seconds_to_act_on_edit_{load}", most=1) for load in times), record=record)


if __name__ == "__main__":
    typer.run(run)
