"""Tests of conditions, their messages and timestamps."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold.base.text import micro_time, truncate_middle
from freehold.kube.conditions import MAX_MESSAGE_BYTES, build_condition, get_conditions, has_condition
from freehold.kube.objects import Object

NOON = datetime(2030, 1, 1, 12, 0, 0, 5, tzinfo=UTC)
LATER = NOON + timedelta(hours=1)


def test_transition_time_changes_only_with_status() -> None:
    first = build_condition("Ready", "True", "Available", "made", generation=1, previous=(), now=NOON)
    same = build_condition("Ready", "True", "Adopted", "other", generation=2, previous=(first,), now=LATER)
    changed = build_condition("Ready", "False", "Drift", "", generation=2, previous=(first,), now=LATER)
    assert first.last_transition_time == NOON.replace(microsecond=0)
    assert same.last_transition_time == first.last_transition_time
    assert changed.last_transition_time == LATER.replace(microsecond=0)


def test_conditions_round_trip_through_json() -> None:
    ready = build_condition("Ready", "True", "Available", "made", generation=1, previous=(), now=NOON)
    raw = ready.model_dump(mode="json", by_alias=True)
    assert raw["lastTransitionTime"] == "2030-01-01T12:00:00Z"
    assert get_conditions(Object({"status": {"conditions": [raw, {"type": "Forged"}]}})) == (ready,)


def test_long_message_keeps_prefix_and_query_id() -> None:
    text = "SQL compilation error: " + "x" * 40_000 + " (query 01b2-3)"
    message = build_condition("Ready", "False", "Error", text, generation=1, previous=(), now=NOON).message
    assert len(message.encode()) <= MAX_MESSAGE_BYTES
    assert message.startswith("SQL compilation error: ")
    assert message.endswith("(query 01b2-3)")


@pytest.mark.parametrize("text", ["short", "x" * 40_000])
def test_has_condition_matches_truncated_message(text: str) -> None:
    ready = build_condition("Ready", "False", "Error", text, generation=1, previous=(), now=NOON)
    resource = Object({"status": {"conditions": [ready.model_dump(mode="json", by_alias=True)]}})
    assert has_condition(resource, text, reason="Error")
    assert not has_condition(resource, text, reason="Other")
    assert not has_condition(resource, text + "y", reason="Error")


def test_truncated_string_fits_a_small_limit() -> None:
    assert truncate_middle("a" * 500 + "z" * 500, 100) == "a" * 45 + " ... " + "z" * 50


@pytest.mark.slow
@given(st.text(max_size=2000), st.integers(512, 1024))
def test_truncated_string_fits_byte_limit(text: str, limit: int) -> None:
    assert len(truncate_middle(text, limit).encode()) <= limit
    if len(text.encode()) <= limit:
        assert truncate_middle(text, limit) == text


def test_micro_time_has_six_digits_in_utc() -> None:
    assert micro_time(NOON) == "2030-01-01T12:00:00.000005Z"
