"""Tests that a wait lasts while an instance logs new messages, and ends when it only repeats itself."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from string import ascii_lowercase

import pytest

from freehold_devstack.base import processes, waiting
from freehold_devstack.base.errors import StartError
from freehold_devstack.base.waiting import STALL_SECONDS, wait_with_progress


@dataclass
class Clock:
    """Replaces the module `time`. Each sleep lasts a third of the time that a wait allows without progress."""

    now: float = 0.0

    def monotonic(self) -> float:
        return self.now

    def sleep(self, _seconds: float) -> None:
        self.now += STALL_SECONDS / 3


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    clock = Clock()
    for module in (processes, waiting):
        monkeypatch.setattr(module, "time", clock)
    return clock


def wait_for_last_line(instance: Path, log: str, lines: list[str]) -> None:
    """Log one line for each poll, and wait until all are logged."""
    path = instance / log
    path.parent.mkdir(parents=True)

    def log_line() -> bool:
        with path.open("a") as file:
            file.write(lines.pop(0))
        return not lines

    wait_with_progress(instance, log_line, "the last line")


@pytest.mark.parametrize("log", ["logs/etcd.log", "node1/kubelet.log", "node2/logs/data_orders-1_uid/postgres/0.log"])
def test_wait_lasts_while_new_messages_are_logged(clock: Clock, tmp_path: Path, log: str) -> None:
    wait_for_last_line(tmp_path, log, [f"12:00:00 started {letter}\n" for letter in ascii_lowercase])
    assert clock.now > 8 * STALL_SECONDS


@pytest.mark.parametrize(
    "line",
    [
        "",
        "I1229 12:00:{0:02}.123 renewed Lease freehold-schema-5d8f{0}-{1}{1}{1} at version {0}\n",
        '{{"message": "retry {0} failed", "id": "{1}f3a-{0}"}}\n',
        "starting\nTraceback (most recent call last):\nexit code 1\n",
    ],
    ids=["silence", "renewal", "retry", "crash loop"],
)
def test_wait_ends_if_messages_only_repeat(clock: Clock, tmp_path: Path, line: str) -> None:
    lines = [line.format(number, letter) for number, letter in enumerate(ascii_lowercase)]
    with pytest.raises(StartError, match=f"no progress for 300 s while waiting for the last line\nsee .*{tmp_path}"):
        wait_for_last_line(tmp_path, "logs/pod.log", lines)
    assert STALL_SECONDS <= clock.now < 2 * STALL_SECONDS
