"""Background load for tests."""

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import TypeVar

T = TypeVar("T")

PAUSE = 0.2
"""Pause between requests, about the duration of one kubectl run on a busy machine."""


@contextmanager
def meanwhile(request: Callable[[int], T]) -> Iterator[list[T]]:
    """Send numbered requests sequentially until the body exits. Yields the list that collects their results."""
    answers: list[T] = []
    stop = threading.Event()

    def repeat() -> None:
        while not stop.is_set():
            answers.append(request(len(answers)))
            stop.wait(PAUSE)

    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(repeat)
        try:
            yield answers
        finally:
            stop.set()
        running.result()
