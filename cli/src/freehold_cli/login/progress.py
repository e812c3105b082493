"""Progress of reading an account, on standard error."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from rich import progress as rich

from freehold_cli import console
from freehold_cli.importers.reader import Progress


class _Bars(Progress):
    """One bar for each step. Without a terminal, a line when a step starts."""

    def __init__(self, bars: rich.Progress) -> None:
        self._bars = bars
        self._tasks: dict[str, rich.TaskID] = {}
        self._totals: dict[str, int] = {}

    def add(self, step: str, count: int) -> None:
        if not count:
            return
        if step not in self._tasks:
            self._tasks[step] = self._bars.add_task(step)
            if not console.err.is_terminal:
                console.err.print(f"{step}...")
        self._totals[step] = self._totals.get(step, 0) + count
        self._bars.update(self._tasks[step], total=self._totals[step])

    def advance(self, step: str) -> None:
        self._bars.advance(self._tasks[step])


@contextmanager
def show_progress() -> Iterator[Progress]:
    """Show the progress that is reported within the context."""
    columns = rich.TextColumn("{task.description}"), rich.BarColumn(), rich.MofNCompleteColumn()
    with rich.Progress(*columns, console=console.err, disable=not console.err.is_terminal) as bars:
        yield _Bars(bars)
