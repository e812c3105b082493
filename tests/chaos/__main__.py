"""Entry point of `make chaos`. Runs the scenarios of one shard and ends with a one-line JSON summary."""

from __future__ import annotations

import asyncio
import json
import shlex
import sys
import time
from collections.abc import Sequence
from typing import Annotated

import typer
from rich.console import Console
from rich.table import Table

from freehold_devstack.progress import console, task
from tests.chaos.course import Death
from tests.chaos.operations import OPERATIONS
from tests.chaos.shard import Shard, Tally
from tests.chaos.story import Story, stories
from tests.harness.ending import end_on_sigterm


def main(
    shard: Annotated[str, typer.Option(help="Which of how many parts, as in 2/4.")] = "1/1",
    lanes: Annotated[int, typer.Option(help="Controllers side by side.")] = 3,
    only: Annotated[list[str] | None, typer.Option(help="Only the runs whose name begins so; may be repeated.")] = None,
) -> None:
    """Kill a controller before and after each of its requests, and check that its successor recovers."""
    end_on_sigterm()
    number, count = map(int, shard.split("/"))
    begun, whole = time.monotonic(), True
    asked = tuple(only or [""])

    def wanted(story: Story, death: Death) -> bool:
        return name(story, death).startswith(asked)

    # A scenario whose name matches no requested prefix needs no baseline run.
    beginnings = tuple(each.partition(":")[0] for each in asked)
    told = [each for each in stories()[number - 1 :: count] if str(each).startswith(beginnings)]
    with task(f"crash test {shard}") as show:

        def report(tally: Tally, death: Death | None, violation: str | None) -> None:
            show(_progress(run.tallies))
            if violation is not None:
                _tell(name(tally.story, death), violation)

        run = Shard(told, wanted, report)
        try:
            asyncio.run(run.run(lanes))
        except KeyboardInterrupt:
            whole = False
            console.print("interrupted: what follows is what came of it until then")
    Console(stderr=True, width=120).print(_table(run.tallies))  # the default of 80 columns truncates kind names
    typer.echo(json.dumps(_summary(run.tallies, time.monotonic() - begun)))
    sys.exit(not whole or any(tally.violations for tally in run.tallies))


def name(story: Story, death: Death | None) -> str:
    """Return the name of a run, as accepted by `--only`."""
    return f"{story}: {death or 'undisturbed'}"


def _tell(run: str, violation: str) -> None:
    console.print(f"{run}\n{violation}", style="red", markup=False, soft_wrap=True)
    console.print(f"to repeat it: python -m tests.chaos --only {shlex.quote(run)}", markup=False, soft_wrap=True)


def _kinds(tallies: Sequence[Tally]) -> list[str]:
    return sorted({each.story.specimen.kind.name for each in tallies})


def _progress(tallies: Sequence[Tally]) -> str:
    runs, violations = sum(each.runs for each in tallies), sum(len(each.violations) for each in tallies)
    planned = sum(len(each.deaths) for each in tallies)
    recorded = sum(each.recording is not None for each in tallies)
    return f"{runs} of {planned} runs, {recorded} of {len(tallies)} stories recorded, {violations} violations"


def _table(tallies: Sequence[Tally]) -> Table:
    """Build a table of run counts by kind and operation, summed over all variants."""
    table = Table(
        "kind",
        *(each.name for each in OPERATIONS),
        "violations",
        title="runs with a death",
        box=None,
        pad_edge=False,
        padding=(0, 1, 0, 0),
    )
    for kind in _kinds(tallies):
        of_kind = [each for each in tallies if each.story.specimen.kind.name == kind]
        runs = [sum(each.runs for each in of_kind if each.story.operation is operation) for operation in OPERATIONS]
        table.add_row(kind, *map(str, runs), str(sum(len(each.violations) for each in of_kind)))
    return table


def _summary(tallies: Sequence[Tally], seconds: float) -> dict[str, object]:
    return {
        "kinds": _kinds(tallies),
        "stories": len(tallies),
        "killPoints": sum(len({death.request for death in each.deaths}) for each in tallies),
        "runs": sum(each.runs for each in tallies),
        "missed": sum(each.missed for each in tallies),
        "violations": sum(len(each.violations) for each in tallies),
        "seconds": round(seconds),
    }


if __name__ == "__main__":
    typer.run(main)
