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

from benchmarks.harness.estate import Estate
from benchmarks.harness.installation import USER, Installation, settled
from benchmarks.harness.report import Goal, Report
from benchmarks.harness.results import Record
from freehold.kinds.schema.sequence import SEQUENCE
from tests.harness.endpoint import Endpoint
from tests.integration.controllers.tenant import AMPLE, Tenant

STATEMENT_SECONDS = 0.5
REPLICAS = (1, 2, 3)
WARM_UP = 5
"""Time for a new replica's login and first observations."""
SHARING = 20
"""Time for rate shares to adjust to demand, which takes several Lease renewals."""


@dataclass(frozen=True)
class Window:
    """Rates measured over one time window.

    Attributes:
        creates: CREATE statements per second.
        statements: All statements per second.
        cpu_utilization: Busy fraction of all the machine's CPUs.
    """

    creates: float
    statements: float
    busy: float


def _ticks() -> tuple[int, int]:
    """Return the idle and total ticks of all CPUs (proc_stat(5))."""
    ticks = [int(each) for each in Path("/proc/stat").read_text().split()[1:9]]
    return ticks[3] + ticks[4], sum(ticks)


def _window(endpoint: Endpoint, seconds: float, *, after: float) -> Window:
    time.sleep(after)
    sequence, begun, before = endpoint.sequence, time.time(), _ticks()
    time.sleep(seconds)
    idle, spent = (now - then for now, then in zip(_ticks(), before, strict=True))
    sent = [each for each in endpoint.statements(since=sequence) if 0 <= each.time / 1000 - begun < seconds]
    return Window(sum(each.is_a("CREATE") for each in sent) / seconds, len(sent) / seconds, 1 - idle / spent)


def _trickle(tenant: Tenant, ended: Event) -> None:
    """Apply a new role every two seconds, as a light load for the account controller."""
    for number in itertools.count():
        tenant.apply("AccountRole", f"r{number}", spec={"name": f"R{number}"})
        if ended.wait(2):
            return


def run(
    *,
    seconds: Annotated[int, typer.Option(help="Length of each of the four measurements.")] = 30,
    workers: Annotated[int, typer.Option(help="Resources that a member works on at a time.")] = 8,
    backlog: int = 1_500,
    schemas: int = 256,
    record: Record = False,
) -> None:
    """Measure creates per second by number of replicas, and the utilization of a rate limit."""
    budget = math.ceil(2 * workers / STATEMENT_SECONDS)
    with Installation.open(f"--workers={workers}") as installation:
        endpoint, estate = installation.endpoint, Estate(installation)
        estate.seed(0, schemas)
        estate.declare(estate.items("new", backlog, [SEQUENCE]))
        # Without jitter the workers run in lockstep, and a window may gain or lose a whole batch.
        endpoint.fault(".*", "delay", times=None, seconds=STATEMENT_SECONDS, distribution="uniform", spread=0.2)
        members, windows, held = [], [], []
        for _ in REPLICAS:
            members.append(installation.member())
            held.append("/".join(map(str, settled(members))))
            windows.append(_window(endpoint, seconds, after=WARM_UP))
        # A burst of one second keeps previously saved tokens from distorting the window.
        estate.tenant.provider(USER, budget=AMPLE | {"perAccount": {"rate": budget, "burst": budget}})
        ended = Event()
        with ThreadPoolExecutor() as threads:
            trickle = threads.submit(_trickle, estate.tenant, ended)
            try:
                limited = _window(endpoint, seconds, after=SHARING)
            finally:
                ended.set()
            trickle.result()

    title = f"Replicas of {workers} workers, statements of {1000 * STATEMENT_SECONDS:g} ms"
    columns = ("replicas", "partitions", "budget", "creates/s", "speed-up", "statements/s", "CPU share")
    report = Report("scale", title, *columns)
    one = windows[0].creates
    for replicas, partitions, each in zip(REPLICAS, held, windows, strict=True):
        report.row(replicas, partitions, "none", each.creates, each.creates / one, each.statements, f"{each.busy:.0%}")
    report.row("3 + account", held[-1], budget, limited.creates, "", limited.statements, f"{limited.busy:.0%}")
    creates, statements = report.panels("replicas", "creates a second", "statements a second")
    names = [str(each) for each in REPLICAS]
    creates.bar_label(creates.bar(names, [each.creates for each in windows]), fmt="%.1f")
    creates.plot(names, [one * each for each in REPLICAS], "k:", label="in proportion")
    statements.bar([*names, "3, with budget"], [each.statements for each in (*windows, limited)])
    statements.hlines(budget, len(names) - 0.5, len(names) + 0.5, "k", ":", label="budget")
    figures = {"speedup_3": windows[-1].creates / one, "share_of_budget": limited.statements / budget}
    report.end(figures, Goal("speedup_3", least=2.7), Goal("share_of_budget", least=0.95), record=record)


if __name__ == "__main__":
    typer.run(run)
