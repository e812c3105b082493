"""Requests that go on while something else is done."""

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import TypeVar

T = TypeVar("T")

PAUSE = 0.2
"""Seconds between two requests, about as long as one run of kubectl takes beside a busy cluster."""


@contextmanager
def meanwhile(request: Callable[[int], T]) -> Iterator[list[T]]:
    """Make numbered requests, one after the other, until the body ends; yields the list that their answers go to."""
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
