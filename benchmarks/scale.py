"""Speedup from controller replicas, and their combined use of an account's rate limit.

One, two and three replicas of the schema controller work through a backlog of new resources. Statements take 500 ms on
average and each replica has few in flight, so CPU is not the limit. Then the rate limit is set below the demand of the
three, while the account controller also uses a little of it.
"""

from __future__ import annotations

import itertools
import math
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from threading import Event
from typing import Annotated

import typer

from benchmarks.harness.dataset import Dataset
from benchmarks.harness.installation import USER, Installation, wait_for_rebalance
from benchmarks.harness.report import BenchmarkReport, Goal
from benchmarks.harness.results import RecordOption
from freehold.snowflake.kinds.tables.sequence import SEQUENCE
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.tenant import HIGH_RATE_LIMIT, Tenant

STATEMENT_SECONDS = 0.5
REPLICAS = (1, 2, 3)
WARM_UP_SECONDS = 5
"""Time for a new replica's login and first observations."""
SETTLE_SECONDS = 20
"""Time for rate shares to adjust to demand, which takes several Lease renewals."""


@dataclass(frozen=True)
class WindowRates:
    """Rates measured over one time window.

    Attributes:
        creates: CREATE statements per second.
        statements: All statements per second.
        cpu_utilization: Busy fraction of all the machine's CPUs.
    """

    creates: float
    statements: float
    cpu_utilization: float


def _cpu_ticks() -> tuple[int, int]:
    """Return the idle and total ticks of all CPUs (proc_stat(5))."""
    ticks = [int(each) for each in Path("/proc/stat").read_text().split()[1:9]]
    return ticks[3] + ticks[4], sum(ticks)


def _measure_window(emulator: EmulatorProcess, seconds: float, *, after: float) -> WindowRates:
    time.sleep(after)
    sequence, started, before = emulator.sequence, time.time(), _cpu_ticks()
    time.sleep(seconds)
    idle, total = (now - then for now, then in zip(_cpu_ticks(), before, strict=True))
    sent = [each for each in emulator.statements(since=sequence) if 0 <= each.time / 1000 - started < seconds]
    return WindowRates(sum(each.is_a("CREATE") for each in sent) / seconds, len(sent) / seconds, 1 - idle / total)


def _apply_roles_slowly(tenant: Tenant, stop: Event) -> None:
    """Apply a new role every two seconds, as a light load for the account controller."""
    for number in itertools.count():
        tenant.apply("AccountRole", f"r{number}", spec={"name": f"R{number}"})
        if stop.wait(2):
            return


def run(
    *,
    seconds: Annotated[int, typer.Option(help="Duration of each of the four measurements.")] = 30,
    workers: Annotated[int, typer.Option(help="Workers per replica. With many, one replica saturates a core.")] = 2,
    backlog: int = 1_500,
    schemas: int = 256,
    record: RecordOption = False,
) -> None:
    """Measure creates per second by number of replicas, and the utilization of a rate limit."""
    rate_limit = math.ceil(2 * workers / STATEMENT_SECONDS)
    with Installation.open(f"--workers={workers}") as installation:
        emulator, dataset = installation.emulator, Dataset(installation)
        dataset.seed(0, schemas)
        dataset.create(dataset.items("new", backlog, [SEQUENCE]))
        # Without jitter the workers run in lockstep, and a window may gain or lose a whole batch.
        emulator.fault(".*", "delay", times=None, seconds=STATEMENT_SECONDS, distribution="uniform", spread=0.2)
        controllers, windows, shard_counts = [], [], []
        for _ in REPLICAS:
            controllers.append(installation.start_replica())
            shard_counts.append("/".join(map(str, wait_for_rebalance(controllers))))
            windows.append(_measure_window(emulator, seconds, after=WARM_UP_SECONDS))
        # A burst of one second keeps previously saved tokens from distorting the window.
        dataset.tenant.apply_provider(
            USER, rateLimit=HIGH_RATE_LIMIT | {"perAccount": {"rate": rate_limit, "burst": rate_limit}}
        )
        stop = Event()
        with ThreadPoolExecutor() as threads:
            trickle = threads.submit(_apply_roles_slowly, dataset.tenant, stop)
            try:
                limited = _measure_window(emulator, seconds, after=SETTLE_SECONDS)
            finally:
                stop.set()
            trickle.result()
        if len(emulator.statements('^CREATE SEQUENCE .*"NEW')) >= backlog:
            raise RuntimeError(f"all {backlog:,} resources were created before the last measurement; raise --backlog")

    title = f"Replicas with {workers} workers each, statement latency {1000 * STATEMENT_SECONDS:g} ms"
    columns = ("replicas", "shards", "rate limit", "creates/s", "speed-up", "statements/s", "CPU share")
    report = BenchmarkReport("scale", title, *columns)
    baseline = windows[0].creates
    for replicas, shards, each in zip(REPLICAS, shard_counts, windows, strict=True):
        report.add_row(
            replicas,
            shards,
            "none",
            each.creates,
            each.creates / baseline,
            each.statements,
            f"{each.cpu_utilization:.0%}",
        )
    report.add_row(
        "3 + account",
        shard_counts[-1],
        rate_limit,
        limited.creates,
        "",
        limited.statements,
        f"{limited.cpu_utilization:.0%}",
    )
    creates, statements = report.add_panels("replicas", "creates per second", "statements per second")
    names = [str(each) for each in REPLICAS]
    creates.bar_label(creates.bar(names, [each.creates for each in windows]), fmt="%.1f")
    creates.plot(names, [baseline * each for each in REPLICAS], "k:", label="linear scaling")
    statements.bar([*names, "3, rate limited"], [each.statements for each in (*windows, limited)])
    statements.hlines(rate_limit, len(names) - 0.5, len(names) + 0.5, "k", ":", label="rate limit")
    metrics = {"speedup_3": windows[-1].creates / baseline, "fraction_of_rate_limit": limited.statements / rate_limit}
    report.finish(metrics, Goal("speedup_3", minimum=2.7), Goal("fraction_of_rate_limit", minimum=0.95), record=record)


if __name__ == "__main__":
    typer.run(run)
