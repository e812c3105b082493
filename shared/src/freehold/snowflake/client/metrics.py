"""Metrics and traces of the Snowflake client.

Only gauges have a provider label (`<namespace>/<name>`). They are computed at scrape time, so a deleted ProviderConfig
leaves no stale series. Labels never contain resource names, SQL or messages.
"""

from __future__ import annotations

import asyncio
import time
from collections.abc import Iterator
from contextlib import contextmanager

from prometheus_client import Counter, Histogram

from freehold.base.sql import Sql
from freehold.snowflake.client.errors import LoginFailed, SnowflakeError
from freehold.snowflake.sql.query_tag import QueryTag
from freehold.telemetry import tracing
from freehold.telemetry.metrics import REGISTRY, CallbackGauge

_STATEMENTS = Counter(
    "freehold_snowflake_statements",
    "Statements by kind of the resource that they serve (empty: none), their first word, and result (ok, cancelled, "
    "failed, or the class of the server's error). What sets up a session belongs to its log-in.",
    ["kind", "verb", "result"],
    registry=REGISTRY,
)
_STATEMENT_DURATION = Histogram(
    "freehold_snowflake_statement_duration_seconds",
    "Time from sending a statement to its last row, by its first word.",
    ["verb"],
    buckets=(0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60),
    registry=REGISTRY,
)
_LOGINS = Counter(
    "freehold_snowflake_logins",
    "Log-ins by result (ok, cancelled, failed, or the reason that the ProviderConfig's condition gives).",
    ["result"],
    registry=REGISTRY,
)
_LOGIN_DURATION = Histogram(
    "freehold_snowflake_login_duration_seconds",
    "Duration of a log-in with all that sets its session up.",
    buckets=(0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60),
    registry=REGISTRY,
)
SUPPRESSED_LOGINS = Counter(
    "freehold_snowflake_logins_suppressed",
    "Log-ins that weren't tried since the same was refused before.",
    registry=REGISTRY,
)
SESSIONS = CallbackGauge(
    "freehold_snowflake_sessions", "Sessions by provider and state (opening, used, idle).", ["provider", "state"]
)
BREAKER_STATE = CallbackGauge(
    "freehold_snowflake_breaker_state",
    "Circuit breaker of a provider: 0 closed, 1 open (nothing is sent), 2 half-open (one statement is).",
    ["provider"],
)
RATE_LIMIT_DEMAND = CallbackGauge(
    "freehold_snowflake_rate_limit_demand",
    "Part of an account's budget that this process has wanted lately.",
    ["account"],
)
RATE_LIMIT_SHARE = CallbackGauge(
    "freehold_snowflake_rate_limit_share", "Part of an account's budget that this process may use.", ["account"]
)
RATE_LIMIT_WAIT = Histogram(
    "freehold_snowflake_rate_limit_wait_seconds",
    "Time that a statement has waited for its turn in the budget of its account.",
    buckets=(0.01, 0.1, 0.5, 1, 5, 10, 30, 60, 300),
    registry=REGISTRY,
)
SHOW_CACHE_REQUESTS = Counter(
    "freehold_snowflake_show_cache_requests",
    "Looks at objects that a snapshot would do for: hit (there was one), joined (it was being read), read (it was read "
    "for this one) or single (the object was asked for alone, since few had asked for its scope, or Snowflake can't "
    "tell that as a whole).",
    ["result"],
    registry=REGISTRY,
)
SHOW_CACHE_AGE = Histogram(
    "freehold_snowflake_show_cache_age_seconds",
    "Age of a snapshot that was there when it was asked for.",
    buckets=(1, 5, 15, 30, 60, 150, 300, 600, 900),
    registry=REGISTRY,
)
SHOW_CACHE_ROWS = CallbackGauge("freehold_snowflake_show_cache_rows", "Rows that snapshots keep in memory.", [])


@contextmanager
def track_statement(statement: Sql, tag: QueryTag | None) -> Iterator[None]:
    """Count, time and trace a statement. `tag` is None if the statement belongs to no resource."""
    verb, kind = statement.redacted.split(maxsplit=1)[0], tag.kind if tag else ""
    attributes = {"db.system.name": "snowflake", "db.operation.name": verb, "freehold.kind": kind}
    result, started = "failed", time.monotonic()
    with tracing.span(verb, attributes) as span:
        try:
            yield
            result = "ok"
        except SnowflakeError as error:
            result = error.error_class.value
            if error.number is not None:
                span.set_attribute("db.response.status_code", f"{error.number:06d}")
            raise
        except asyncio.CancelledError:
            result = "cancelled"
            raise
        finally:
            span.set_attribute("freehold.result", result)
            _STATEMENTS.labels(kind, verb, result).inc()
            _STATEMENT_DURATION.labels(verb).observe(time.monotonic() - started)


@contextmanager
def track_login() -> Iterator[None]:
    """Count, time and trace a login."""
    result = "failed"
    with tracing.span("log-in", {"db.system.name": "snowflake"}) as span, _LOGIN_DURATION.time():
        try:
            yield
            result = "ok"
        except LoginFailed as error:
            result = error.reason
            raise
        except asyncio.CancelledError:
            result = "cancelled"
            raise
        finally:
            span.set_attribute("freehold.result", result)
            _LOGINS.labels(result).inc()
