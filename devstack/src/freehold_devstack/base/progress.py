"""Progress output for long tasks: a spinner on a terminal, plain lines otherwise."""

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from rich.console import Console
from rich.progress import Progress, SpinnerColumn, TextColumn, TimeElapsedColumn

console = Console(stderr=True, highlight=False)

LINE_INTERVAL_SECONDS = 20.0
"""Without a terminal, a long task prints a line this often."""


@contextmanager
def task(title: str) -> Iterator[Callable[[str], None]]:
    """Show a task's title and elapsed time. Yields a function that sets the detail text."""
    started = time.monotonic()
    with _spinner(title) if console.is_terminal else _lines(title, started) as show:
        yield show
    console.print(f"{title}: {time.monotonic() - started:.1f} s")


@contextmanager
def _spinner(title: str) -> Iterator[Callable[[str], None]]:
    columns = (
        SpinnerColumn(),
        TextColumn("{task.description}"),
        TimeElapsedColumn(),
        TextColumn("{task.fields[detail]}"),
    )
    with Progress(*columns, console=console, transient=True) as progress:
        row = progress.add_task(title, total=None, detail="")
        yield lambda detail: progress.update(row, detail=detail)


@contextmanager
def _lines(title: str, started: float) -> Iterator[Callable[[str], None]]:
    printed = 0.0

    def show(detail: str) -> None:
        nonlocal printed
        elapsed = time.monotonic() - started
        if elapsed - printed >= LINE_INTERVAL_SECONDS:
            printed = elapsed
            console.print(f"{title}: {detail} ({elapsed:.0f} s)")

    yield show
