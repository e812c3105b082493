"""The soak test's judgment of memory growth."""

import pytest

from freehold.kube.objects import Object
from tests.reliability.soak.containers import ContainerRecord


def record_minutes(minutes: list[tuple[int, int]]) -> ContainerRecord:
    """Return the record of a process that had these shards and MiB in successive minutes."""
    record = ContainerRecord(Object({"metadata": {"name": "account"}}))
    for minute, (shards, mebibytes) in enumerate(minutes):
        for second in range(0, 60, 5):
            record.record_shards(shards)
            record.samples.append((60 * minute + second, mebibytes))
    return record


def test_first_takeover_in_the_second_half_is_no_growth() -> None:
    assert record_minutes([(21, 150)] * 9 + [(64, 180)] + [(21, 180)] * 4).growth == 0


@pytest.mark.parametrize(
    "minutes",
    [
        pytest.param([(21, 150)] * 9 + [(32, 180)] * 5, id="without a takeover"),
        pytest.param([(21, 150)] * 6 + [(21, 180)] * 3 + [(64, 180)] * 5, id="before the first takeover"),
        pytest.param([(21, 120)] * 9 + [(64, 150)] * 4 + [(21, 180)] * 2, id="after the first takeover"),
        pytest.param([(21, 120), (64, 150)] + [(21, 150)] * 7 + [(64, 180)], id="at the second takeover"),
    ],
)
def test_other_growth_is_a_problem(minutes: list[tuple[int, int]]) -> None:
    assert list(record_minutes(minutes).problems()) == ["account grew by 20% to 180 MiB"]


def test_growth_is_unknown_while_both_periods_are_short() -> None:
    assert record_minutes([(21, 150)] * 4 + [(64, 180)] * 3).growth is None
