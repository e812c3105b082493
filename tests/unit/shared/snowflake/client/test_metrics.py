"""Statement and login metrics, and removal of stale series."""

from __future__ import annotations

import asyncio
from contextlib import suppress

import pytest

from freehold.base.sql import sql
from freehold.snowflake.client import metrics
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import CredentialsRefused, OutcomeUnknown, SnowflakeError
from freehold.snowflake.sql.query_tag import QueryTag
from freehold.telemetry.metrics import REGISTRY, CallbackGauge

TAG = QueryTag("Warehouse", "team", "wh", "0b5e")


def sample_value(name: str, **labels: str) -> float:
    return REGISTRY.get_sample_value(name, labels) or 0.0


@pytest.mark.parametrize(
    ("error", "result"),
    [
        (None, "ok"),
        (SnowflakeError("no", number=3001), "permission"),
        (OutcomeUnknown("lost", error_class=ErrorClass.TRANSIENT), "transient"),
        (asyncio.CancelledError(), "cancelled"),
        (TypeError("a fault of ours"), "failed"),
    ],
)
def test_statement_is_counted_by_result(error: BaseException | None, result: str) -> None:
    labels = {"kind": "Warehouse", "verb": "ALTER", "result": result}
    before = sample_value("freehold_snowflake_statements_total", **labels)
    durations = sample_value("freehold_snowflake_statement_duration_seconds_count", verb="ALTER")
    with suppress(*[type(error)] if error else []), metrics.track_statement(sql("ALTER WAREHOUSE W RESUME"), TAG):
        if error:
            raise error
    assert sample_value("freehold_snowflake_statements_total", **labels) == before + 1
    assert sample_value("freehold_snowflake_statement_duration_seconds_count", verb="ALTER") == durations + 1


def test_statement_without_resource_has_empty_kind() -> None:
    before = sample_value("freehold_snowflake_statements_total", kind="", verb="SHOW", result="ok")
    with metrics.track_statement(sql("SHOW TABLES"), None):
        pass
    assert sample_value("freehold_snowflake_statements_total", kind="", verb="SHOW", result="ok") == before + 1


def test_rejected_login_is_counted_by_condition_reason() -> None:
    before = sample_value("freehold_snowflake_logins_total", result="CredentialsError")
    with pytest.raises(CredentialsRefused), metrics.track_login():
        raise CredentialsRefused("no")
    assert sample_value("freehold_snowflake_logins_total", result="CredentialsError") == before + 1


def test_removed_entry_leaves_no_series() -> None:
    sessions = {("team/a", "idle"): 1.0, ("team/b", "used"): 2.0}
    gauge = CallbackGauge("freehold_test_sessions", "For this test.", ["provider", "state"])
    try:
        gauge.set_callback(sessions.items)
        assert sample_value("freehold_test_sessions", provider="team/b", state="used") == 2.0
        del sessions["team/b", "used"]
        [family] = gauge.collect()
        assert [sample.labels for sample in family.samples] == [{"provider": "team/a", "state": "idle"}]
    finally:
        REGISTRY.unregister(gauge)
