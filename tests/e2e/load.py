"""Background load for tests."""

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import TypeVar

T = TypeVar("T")

PAUSE_SECONDS = 0.2
"""Pause between requests, about the duration of one kubectl run on a busy machine."""


@contextmanager
def background_requests(request: Callable[[int], T]) -> Iterator[list[T]]:
    """Send numbered requests sequentially until the body exits. Yields the list that collects their results."""
    results: list[T] = []
    stop = threading.Event()

    def repeat() -> None:
        while not stop.is_set():
            results.append(request(len(results)))
            stop.wait(PAUSE_SECONDS)

    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(repeat)
        try:
            yield results
        finally:
            stop.set()
        running.result()
