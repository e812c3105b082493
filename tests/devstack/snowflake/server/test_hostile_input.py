"""Tests that malformed or hostile input causes an ordinary error and has no side effects."""

import asyncio
import gzip
from collections.abc import AsyncIterator, Iterator
from typing import Any
from unittest.mock import Mock

import aiohttp
import pytest

from freehold_devstack.snowflake.catalog.sessions import Session, SessionStore
from freehold_devstack.snowflake.engine import queries
from freehold_devstack.snowflake.engine.dispatch import MAX_REQUEST_LENGTH
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.faults import Fault
from freehold_devstack.snowflake.engine.queries import QueryRequest
from freehold_devstack.snowflake.engine.seed import Seed
from freehold_devstack.snowflake.server.emulator import SnowflakeEmulator
from freehold_devstack.snowflake.sql.errors import SqlError
from tests.devstack.snowflake.helpers import http_client, log_in
from tests.harness.fakes.clock import ManualClock
from tests.harness.polling import eventually

MASTER_VALIDITY = 14400
PYTHON = "CREATE FUNCTION f() RETURNS INT LANGUAGE PYTHON RUNTIME_VERSION = '3.11' HANDLER = 'f'"


# --- Requests ---


@pytest.fixture
async def http(emulator: SnowflakeEmulator) -> AsyncIterator[aiohttp.ClientSession]:
    """A logged-in raw HTTP client."""
    async with http_client(emulator) as client:
        client.headers["Authorization"] = f'Snowflake Token="{(await log_in(client))["token"]}"'
        yield client


async def post_body(http: aiohttp.ClientSession, path: str, body: bytes, **headers: str) -> tuple[int, str | None]:
    """Post a body and return the HTTP status and the Snowflake error code."""
    async with http.post(path, data=body, headers=headers) as response:
        return response.status, (await response.json())["code"]


MALFORMED_BODIES = (b"", b"{", b"null", b"[]", b'"text"', b"{}", b"\xff", b'{"a":' * 10_000)


@pytest.mark.parametrize(
    ("path", "bodies"),
    [
        (
            "/session/v1/login-request",
            [b'{"data":null}', b'{"data":[]}', b'{"data":{"LOGIN_NAME":1}}', b'{"data":{"SESSION_PARAMETERS":[]}}'],
        ),
        (
            "/queries/v1/query-request",
            [b'{"sqlText":null}', b'{"sqlText":"\\ud800"}', b'{"sqlText":"","parameters":{"QUERY_TAG":{}}}'],
        ),
        ("/queries/v1/abort-request", [b'{"requestId":1}']),
    ],
)
async def test_malformed_request_body_is_rejected(http: aiohttp.ClientSession, path: str, bodies: list[bytes]) -> None:
    for body in (*MALFORMED_BODIES, *bodies):
        assert await post_body(http, path, body) == (200, "390142"), body[:40]


async def test_body_with_wrong_content_encoding_is_rejected(http: aiohttp.ClientSession) -> None:
    path, body = "/queries/v1/query-request", b'{"sqlText":"SELECT 1"}'
    assert await post_body(http, path, gzip.compress(body), **{"Content-Encoding": "gzip"}) == (200, None)
    assert await post_body(http, path, body, **{"Content-Encoding": "gzip"}) == (200, "390142")


@pytest.mark.parametrize("part", ["W10", "e30", "bnVsbA", "W1tb" * 30_000])
async def test_malformed_jwt_is_rejected(http: aiohttp.ClientSession, part: str) -> None:
    data = {"ACCOUNT_NAME": "FREEHOLD-DEVSTACK", "LOGIN_NAME": "OPERATOR", "AUTHENTICATOR": "SNOWFLAKE_JWT"}
    login = {"data": {**data, "TOKEN": f"{part}.{part}.{part}"}}
    async with http.post("/session/v1/login-request", json=login) as response:
        assert (await response.json())["code"] == "390144"


# --- Statements ---


@pytest.fixture
def engine(seed: Seed, clock: ManualClock[float]) -> Engine:
    engine = Engine(clock=clock)
    engine.add_accounts(*seed.accounts)
    return engine


@pytest.fixture
def session(engine: Engine) -> Session:
    session = engine.session_as(role="SYSADMIN")
    for sql in ("CREATE DATABASE d", "CREATE TABLE d.public.t (a NUMBER)", "CREATE WAREHOUSE w"):
        engine.run(session, sql)
    return session


def error_code(engine: Engine, session: Session, sql: str) -> str:
    """Execute a statement that must fail and return its error code."""
    with pytest.raises(SqlError) as caught:
        engine.run(session, sql)
    return caught.value.code


@pytest.mark.parametrize(
    ("sql", "opening", "inner", "closing"),
    [
        ("CREATE STAGE s FILE_FORMAT = {}", "(", "1", ")"),
        ("CREATE STAGE s FILE_FORMAT = {}", "(A = ", "1", ")"),
        ("CREATE VIEW v AS SELECT {} AS b", "(", "1", ")"),
        ("CREATE VIEW v AS SELECT {} AS b", "NOT ", "TRUE", ""),
        ("CREATE VIEW v AS {}", "SELECT * FROM (", "SELECT 1 AS b", ")"),
        ("CREATE MASKING POLICY p AS (v VARCHAR) RETURNS VARCHAR -> {}", "(", "v", ")"),
        ("CREATE TABLE u (a {})", "ARRAY(", "NUMBER", ")"),
        ("CREATE TASK k SCHEDULE = '1 MINUTE' WHEN {} AS SELECT 1", "(", "TRUE", ")"),
    ],
)
def test_deeply_nested_statement_is_rejected_without_side_effects(
    engine: Engine, session: Session, sql: str, opening: str, inner: str, closing: str
) -> None:
    before = engine.context(session).catalog.next_id
    nested = sql.format(opening * 3000 + inner + closing * 3000)
    assert error_code(engine, session, nested) in {"999999", "000002", "001003"}
    assert engine.context(session).catalog.next_id == before
    assert engine.journal.since()[-1].outcome is not None


def test_statement_over_one_megabyte_is_rejected(engine: Engine, session: Session) -> None:
    longest = "CREATE SCHEMA s COMMENT = ''"
    assert error_code(engine, session, longest.replace("''", f"'{'x' * MAX_REQUEST_LENGTH}'")) == "999999"
    engine.run(session, longest.replace("''", f"'{'x' * (MAX_REQUEST_LENGTH - len(longest))}'"))


def test_integer_beyond_64_bits_is_rejected(engine: Engine, session: Session) -> None:
    assert error_code(engine, session, f"ALTER WAREHOUSE w SET AUTO_SUSPEND = {2**63}") == "001422"
    engine.run(session, f"ALTER WAREHOUSE w SET AUTO_SUSPEND = {2**63 - 1}")


@pytest.mark.parametrize(
    "sql",
    [
        "SHOW TABLES LIMIT {}",
        "ALTER TABLE t ADD COLUMN b VARCHAR({})",
        "ALTER SCHEMA public SET MAX_DATA_EXTENSION_TIME_IN_DAYS = {}",
        "CREATE SEQUENCE s START = {}",
        "CREATE STREAM s ON TABLE t AT (OFFSET => -{})",
        "CREATE TASK k SCHEDULE = '{} MINUTE' AS SELECT 1",
        "CREATE TASK k SCHEDULE = 'USING CRON {} * * * * UTC' AS SELECT 1",
        "CREATE TASK k SCHEDULE = 'USING CRON */{} * * * * UTC' AS SELECT 1",
        """CREATE TASK k SCHEDULE = '1 MINUTE' CONFIG = '{{"a": {}}}' AS SELECT 1""",
        PYTHON + " PACKAGES = ('numpy=={}') AS 'def f(): pass'",
    ],
)
def test_number_with_thousands_of_digits_is_rejected(engine: Engine, session: Session, sql: str) -> None:
    assert error_code(engine, session, sql.format("9" * 5000)) in {"001003", "391525", "999999"}


def test_query_with_too_many_tokens_is_rejected(engine: Engine, session: Session) -> None:
    view = "CREATE VIEW v AS SELECT a FROM t WHERE " + "a = 1 AND " * 3000 + "a = 2"
    assert error_code(engine, session, view) == "999999"


def test_deeply_nested_python_body_is_rejected(engine: Engine, session: Session) -> None:
    assert error_code(engine, session, f"{PYTHON} AS 'def f(): return {'-' * 200_000}1'") == "100357"


def test_unpaired_surrogate_is_rejected(engine: Engine, session: Session) -> None:
    assert error_code(engine, session, r"CREATE SCHEMA s COMMENT = '\ud83d'") == "999999"
    engine.run(session, r"CREATE SCHEMA s COMMENT = '\ud83d\ude00'")
    [schema] = engine.run(session, "SHOW SCHEMAS LIKE 's'").records()
    assert schema["comment"] == "\N{GRINNING FACE}"


def test_internal_error_fails_the_query_and_is_logged(
    engine: Engine, session: Session, monkeypatch: pytest.MonkeyPatch, caplog: pytest.LogCaptureFixture
) -> None:
    def raise_error(*_args: object) -> None:
        raise ZeroDivisionError

    monkeypatch.setattr("freehold_devstack.snowflake.engine.engine.parse_in_session", raise_error)
    assert error_code(engine, session, "SELECT 1") == "000603"
    assert engine.journal.since()[-1].outcome == "000603"
    assert "ZeroDivisionError" in caplog.text


# --- Roles ---


def test_role_that_owns_itself_can_be_dropped(engine: Engine) -> None:
    admin = engine.session_as(role="ACCOUNTADMIN")
    engine.run(admin, "GRANT OWNERSHIP ON ROLE other TO ROLE other")
    engine.run(admin, "GRANT ROLE other TO ROLE ACCOUNTADMIN")
    engine.run(admin, "DROP ROLE other")
    assert engine.run(admin, "SHOW ROLES LIKE 'other'").rows == []


def test_role_dropped_while_active_has_no_privileges(engine: Engine) -> None:
    admin = engine.session_as(role="ACCOUNTADMIN")
    engine.run(admin, "GRANT CREATE DATABASE ON ACCOUNT TO ROLE PUBLIC")
    active = engine.session_as(role="OTHER")
    engine.run(active, "CREATE DATABASE mine")
    engine.run(admin, "DROP ROLE other")
    assert error_code(engine, active, "CREATE DATABASE another") == "003001"
    assert error_code(engine, active, "DROP DATABASE mine") == "002003"
    assert [row["name"] for row in engine.run(active, "SHOW DATABASES").records()] == []


def test_cascading_revoke_removes_circular_grants(engine: Engine, session: Session) -> None:
    engine.run(session, "GRANT USAGE ON DATABASE d TO ROLE other WITH GRANT OPTION")
    grant_template = "GRANT USAGE ON DATABASE d TO ROLE {} WITH GRANT OPTION"
    engine.run(engine.session_as(role="OTHER"), grant_template.format("operator"))
    engine.run(engine.session_as(role="OPERATOR"), grant_template.format("other"))
    engine.run(session, "REVOKE USAGE ON DATABASE d FROM ROLE other CASCADE")
    grants = engine.run(session, "SHOW GRANTS ON DATABASE d").records()
    assert [grant["privilege"] for grant in grants] == ["OWNERSHIP"]


# --- Memory limits ---


def test_old_results_are_evicted_above_row_limit(
    engine: Engine, session: Session, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(queries, "_MAX_ROWS", 1)
    first, second = (engine.submit(session, QueryRequest("SHOW SCHEMAS", id=each)) for each in ("one", "two"))
    assert engine.queries.get(session, second.id) is second
    with pytest.raises(SqlError, match=first.id):
        engine.queries.get(session, first.id)
    assert engine.queries.find_by_request(session, "one") is None


def open_sessions(store: SessionStore) -> Iterator[tuple[Session, str]]:
    """Yield new sessions with their master tokens."""
    while True:
        session = Session(id=store.next_id(), account="DEVSTACK", user=1, role=1)
        yield session, store.open(session).master


def test_abandoned_session_is_eventually_removed(clock: ManualClock[float]) -> None:
    store = SessionStore(clock, master_validity=MASTER_VALIDITY)
    sessions = open_sessions(store)
    (gone, gone_master), (kept, _) = next(sessions), next(sessions)
    clock.now += MASTER_VALIDITY + 1
    with pytest.raises(SqlError, match="expired"):
        store.renew(gone_master)
    clock.now += MASTER_VALIDITY
    next(sessions)
    for session in (gone, kept):
        with pytest.raises(KeyError):
            store.by_id(session.id)
    with pytest.raises(SqlError, match="not found"):
        store.renew(gone_master)


# --- Faults ---


async def test_session_closed_while_account_is_frozen_runs_no_statement(
    emulator: SnowflakeEmulator, http: aiohttp.ClientSession, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def close() -> Any:
        async with http.post("/session", params={"delete": "true"}) as response:
            return (await response.json())["code"]

    async def are_waiting(requests: int) -> bool:
        return waiting.call_count == requests

    emulator.faults.freeze("DEVSTACK")
    waiting = Mock(wraps=emulator.faults.wait_until_thawed)
    monkeypatch.setattr(type(emulator.faults), "wait_until_thawed", waiting)
    closes = [asyncio.create_task(close()) for _ in range(2)]
    # Requests on separate connections may arrive in any order.
    await eventually(lambda: are_waiting(2), 30, "both closes to wait")
    statement = asyncio.create_task(post_body(http, "/queries/v1/query-request", b'{"sqlText":"SELECT 1"}'))
    await eventually(lambda: are_waiting(3), 30, "the statement to wait")
    done, _ = await asyncio.wait({*closes, statement}, timeout=0.1)
    assert not done
    emulator.faults.thaw("DEVSTACK")
    assert sorted(map(str, await asyncio.gather(*closes))) == ["390111", "None"]
    assert await statement == (200, "390111")


async def test_combined_faults_do_not_keep_session_alive(
    emulator: SnowflakeEmulator, http: aiohttp.ClientSession
) -> None:
    emulator.faults.add(Fault(match="SELECT", action="lose-session"))
    emulator.faults.add(Fault(match="SELECT", action="expire-token"))
    responses = [await post_body(http, "/queries/v1/query-request", b'{"sqlText":"SELECT 1"}') for _ in range(2)]
    assert responses == [(200, "390111"), (200, "390111")]
