"""How much faster replicas make a domain, and how much of an account's budget they use together.

A backlog of new resources is worked off by one, two and three members of the schema domain. A statement takes 500 ms on
average and a member has few in flight, so that the machine's processors are not the limit. Then a budget is set that is
less than the three want, while the account domain wants a little of it, too.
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
"""Seconds for a new member's log-in and first looks."""
SHARING = 20
"""Seconds for shares of a budget to follow demand: some renewals of the Leases."""


@dataclass(frozen=True)
class Window:
    """What the endpoint has received in a stretch of time.

    Attributes:
        creates: a second; `statements` likewise.
        busy: part of the time of all the machine's processors.
    """

    creates: float
    statements: float
    busy: float


def _ticks() -> tuple[int, int]:
    """Idle and all time of the machine's processors (proc_stat(5))."""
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
    """Give the account domain a role to create every other second."""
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
    """Measure creates a second by the number of replicas, and the use of a budget."""
    budget = math.ceil(2 * workers / STATEMENT_SECONDS)
    with Installation.open(f"--workers={workers}") as installation:
        endpoint, estate = installation.endpoint, Estate(installation)
        estate.seed(0, schemas)
        estate.declare(estate.items("new", backlog, [SEQUENCE]))
        # Spread, or the workers would move in step, and a window would catch a whole round more or less.
        endpoint.fault(".*", "delay", times=None, seconds=STATEMENT_SECONDS, distribution="uniform", spread=0.2)
        members, windows, held = [], [], []
        for _ in REPLICAS:
            members.append(installation.member())
            held.append("/".join(map(str, settled(members))))
            windows.append(_window(endpoint, seconds, after=WARM_UP))
        # With a burst of one second's worth, next to nothing that was saved before counts for the window.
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
