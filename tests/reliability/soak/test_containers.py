"""The soak test's judgment of memory growth."""

import pytest

from freehold.kube.objects import Object
from tests.reliability.soak.containers import ContainerRecord

HALF = "this replica owns 32 of 64 shards of freehold-account"
ALL = "this replica owns 64 of 64 shards of freehold-account"
LAPSE = "the Lease could not be renewed in time; pausing until this replica owns shards again"


def record_life(*stages: tuple[str, int, int]) -> ContainerRecord:
    """Return the record of a process. In each stage it logs a line, and then has so many MiB for so many minutes."""
    record, log = ContainerRecord(Object({"metadata": {"name": "account"}})), ""
    for line, mebibytes, minutes in stages:
        log += line
        for _ in range(12 * minutes):
            record.record_bursts(log)
            record.samples.append((5 * len(record.samples), mebibytes))
    return record


@pytest.mark.parametrize("burst", [ALL, LAPSE])
def test_first_burst_in_the_second_half_is_no_growth(burst: str) -> None:
    assert record_life(("", 150, 9), (burst, 180, 5)).growth == 0


@pytest.mark.parametrize(
    "stages",
    [
        pytest.param([("", 150, 9), (HALF, 180, 5)], id="without a burst"),
        pytest.param([("", 150, 6), ("", 180, 3), (ALL, 180, 5)], id="before the first burst"),
        pytest.param([("", 120, 9), (ALL, 150, 4), ("", 180, 2)], id="after the first burst"),
        pytest.param([("", 120, 1), (LAPSE, 150, 8), (LAPSE, 180, 1)], id="at the second burst"),
    ],
)
def test_other_growth_is_a_problem(stages: list[tuple[str, int, int]]) -> None:
    assert list(record_life(*stages).problems()) == ["account grew by 20% to 180 MiB"]


def test_growth_is_unknown_while_both_periods_are_short() -> None:
    assert record_life(("", 150, 4), (ALL, 180, 3)).growth is None
