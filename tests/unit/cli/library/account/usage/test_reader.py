"""The script of the view, and the reading of use with its role, on the emulator."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from pathlib import Path

import pytest

from freehold.snowflake.client.errors import CredentialsRefused, SnowflakeError
from freehold.snowflake.model.observation import Row
from freehold_cli.commands.verify.account import GuardedAccount
from freehold_cli.commands.verify.probes import ProbeResult
from freehold_cli.commands.verify.safety import Limits
from freehold_cli.commands.verify.view_probes import run_view_probes
from freehold_cli.library.account.usage.credentials import UnusedCredential, UnusedCredentials, read_unused_credentials
from freehold_cli.library.account.usage.query import DATABASE, VERSION, render_script
from freehold_cli.library.account.usage.reader import (
    MISSING_VIEW,
    NO_WAREHOUSE,
    OUTDATED_VIEW,
    TOO_SLOW,
    VIEW_QUERY,
    read_usage,
)
from freehold_cli.library.account.usage.record import NO_RECORDS, SchemaUse, Usage
from freehold_cli.library.options import DEFAULT_REPORT_ROLE
from freehold_cli.library.platform.plan_user import PLAN_ROLE, PLAN_USER
from freehold_devstack.snowflake.sql.errors import SqlError
from tests.harness.clients.gate import Gate
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.granted_account import account_reader, run_cli
from tests.harness.fakes.recorded_use import TODAY, day, queried_account, run_role_script, run_script
from tests.unit.cli.library.planner.test_plan_role import platform

pytestmark = pytest.mark.slow

RAW, MARTS = ("SALES", "RAW"), ("SALES", "MARTS")
USAGE = Usage(
    since=day(100), until=TODAY, uses=(SchemaUse("ANA", MARTS, day(30)), SchemaUse("BEN", RAW, day(2), day(20)))
)


async def read(estate: Estate) -> Usage:
    async with account_reader(estate) as reader:
        return await read_usage(reader)


def fail_with(estate: Estate, error: SnowflakeError) -> None:
    def fail(text: str, rows: Sequence[Row]) -> Sequence[Row]:
        if text == VIEW_QUERY.text or "ACCESS_HISTORY" in text:
            raise error
        return rows

    estate.rewrite_rows = fail


async def test_role_for_reports_reads_the_use_with_one_statement() -> None:
    estate = queried_account()
    run_role_script(estate, "--report", "--usage")  # It is safe to run again.
    assert await read(estate) == USAGE
    assert estate.queries == [VIEW_QUERY.text]
    assert estate.sql(f"SHOW VIEWS IN DATABASE {DATABASE}")[0]["is_secure"] == "true"


@pytest.mark.parametrize(("version", "reason"), [(None, MISSING_VIEW), (VERSION + 1, OUTDATED_VIEW)])
async def test_only_an_administrator_needs_no_current_view(version: int | None, reason: str) -> None:
    estate = queried_account(has_view=False)
    if version:
        script = "\n".join(render_script(DEFAULT_REPORT_ROLE))
        run_script(estate, script.replace(f"{VERSION} AS VERSION", f"{version} AS VERSION"))
    assert await read(estate) == Usage(unknown=reason)
    estate.role = "ACCOUNTADMIN"
    assert await read(estate) == USAGE


async def test_view_whose_owner_may_not_read_the_history_is_outdated() -> None:
    estate = queried_account()
    estate.sql(f"GRANT OWNERSHIP ON ALL VIEWS IN DATABASE {DATABASE} TO ROLE ANALYST COPY CURRENT GRANTS")
    assert await read(estate) == Usage(unknown=OUTDATED_VIEW)


async def test_use_is_not_known_on_standard_edition() -> None:
    assert await read(queried_account(edition="STANDARD")) == Usage(unknown=NO_RECORDS)


async def test_use_is_not_known_without_a_warehouse() -> None:
    estate = queried_account()
    estate.warehouse = ""
    assert await read(estate) == Usage(unknown=NO_WAREHOUSE)
    async with account_reader(estate) as reader:
        assert await read_unused_credentials(reader, TODAY) == UnusedCredentials(unknown=NO_WAREHOUSE)


@pytest.mark.parametrize(
    ("error", "reason"),
    [
        (SnowflakeError("Statement reached its timeout", number=630, sqlstate="57014"), TOO_SLOW),
        (SnowflakeError("Unsupported feature", number=2, sqlstate="0A000"), NO_RECORDS),
        (SnowflakeError("SQL compilation error:\nnew", number=999), "The query has failed: 000999: SQL compilation"),
        (CredentialsRefused("The key is gone", number=390144), "The query has failed: 390144"),
    ],
    ids=["too slow", "edition", "other", "login"],
)
async def test_failure_is_one_line_and_the_query_is_not_run_without_the_view(
    error: SnowflakeError, reason: str
) -> None:
    estate = queried_account()
    fail_with(estate, error)
    (line,) = (await read(estate)).unknown.splitlines()
    assert line.startswith(reason)
    assert set(estate.queries) == {VIEW_QUERY.text}


async def test_view_with_other_rows_is_outdated() -> None:
    estate = queried_account()
    estate.rewrite_rows = lambda _text, rows: [{**row, "last_day": None} for row in rows]
    assert await read(estate) == Usage(unknown=OUTDATED_VIEW)


async def test_renames_make_a_lack_of_use_not_known() -> None:
    estate = queried_account()
    run_script(estate, "ALTER USER ANA RENAME TO ANNA; ALTER SCHEMA SALES.RAW RENAME TO SALES.LANDING", days_ago=1)
    estate.sql_as("SELECT COUNT(*) FROM SALES.LANDING.ORDERS", "ANALYST", "ANNA")
    usage = await read(estate)
    assert "renamed" in usage.why_user_incomplete("ANNA")
    assert usage.new_names == (("SALES", "LANDING"),)


async def test_role_for_reports_finds_unused_tokens_without_the_view() -> None:
    estate = queried_account(has_view=False)
    run_script(estate, "ALTER USER BEN ADD PAT OLD DAYS_TO_EXPIRY = 365; ALTER USER BEN ADD PAT EXPIRED", days_ago=101)
    run_script(estate, "ALTER USER BEN ADD PAT YOUNG DAYS_TO_EXPIRY = 365", days_ago=99)
    async with account_reader(estate) as reader:
        unused = await read_unused_credentials(reader, TODAY)
    assert unused == UnusedCredentials(day(100), (UnusedCredential("BEN", "token", "OLD"),))


def test_neither_the_nightly_role_nor_that_of_the_plan_can_read_the_text_of_a_query(tmp_path: Path) -> None:
    estate = Gate(tmp_path, platform()).estate
    run_script(estate, "CREATE USER BEN; CREATE USER NIGHTLY; CREATE DATABASE HR; CREATE TABLE HR.PUBLIC.T (A TEXT)")
    run_role_script(estate, "--report", "--user=NIGHTLY", "--warehouse=REPORTING")
    run_role_script(estate, "--report", "--usage")
    estate.warehouse = "REPORTING"
    estate.sql_as("INSERT INTO HR.PUBLIC.T VALUES ('a secret')", user="BEN", days_ago=1)
    sources = (
        "SELECT * FROM SNOWFLAKE.ACCOUNT_USAGE.QUERY_HISTORY",
        "SELECT * FROM TABLE(SNOWFLAKE.INFORMATION_SCHEMA.QUERY_HISTORY(RESULT_LIMIT => 10000))",
        VIEW_QUERY.text,
    )

    def outcomes(role: str, user: str) -> list[str]:
        found = []
        for source in sources:
            try:
                found.append("text" if "a secret" in str(estate.sql_as(source, role, user)) else "no text")
            except SqlError as error:
                found.append(error.code)
        return found

    assert outcomes("ACCOUNTADMIN", "BEN") == ["text", "text", "no text"]
    assert outcomes(DEFAULT_REPORT_ROLE, "NIGHTLY") == ["002003", "no text", "no text"]
    assert outcomes(PLAN_ROLE, PLAN_USER) == ["002003", "no text", "003001"]


def test_import_skips_the_database_of_the_view(tmp_path: Path) -> None:
    estate = queried_account()
    estate.role = "ACCOUNTADMIN"
    result = run_cli(estate, "import", "--kind=all", f"--out={tmp_path / 'out'}")
    written = "".join(path.read_text() for path in tmp_path.rglob("*.yaml"))
    assert "SALES" in written, result.output
    assert DATABASE not in written


@pytest.mark.parametrize(
    ("options", "remedy"), [(["--usage"], "add --report"), (["--report", "--usage", "--user=JANE"], "only --role")]
)
def test_script_takes_only_a_role(options: list[str], remedy: str) -> None:
    result = run_cli(Estate([]), "role-script", *options)
    assert (result.exit_code, result.stdout) == (2, "")
    assert remedy in result.stderr


def test_verify_probes_the_columns_of_the_query() -> None:
    estate = queried_account(has_view=False)
    estate.role = "ACCOUNTADMIN"

    async def probe() -> ProbeResult:
        async with account_reader(estate) as reader:
            results = await run_view_probes(GuardedAccount(reader, Limits("RUN")))
        return next(result for result in results if "query of use" in result.question)

    estate.sql_as("SELECT COUNT(*) FROM SALES.RAW.ORDERS", "ANALYST", "BEN")
    assert asyncio.run(probe()).answer == "yes"
    fail_with(estate, SnowflakeError("SQL compilation error: invalid identifier 'USER_NAME'", number=904))
    assert asyncio.run(probe()).failed
