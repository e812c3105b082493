"""A default run of `freehold verify`, in a new account and in the used account."""

from __future__ import annotations

import asyncio
import json
import re
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner, Result

from freehold.base import sql
from freehold.base.sql import Sql
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.client.errors import LoginFailed, SnowflakeError
from freehold.snowflake.client.session import SessionInfo
from freehold.snowflake.sql.privileges import SYSTEM_ROLES
from freehold_cli.commands.verify.samples import MOST_USED
from freehold_cli.library.account.login import session
from freehold_cli.main import app
from freehold_devstack.snowflake.engine.engine import Engine
from tests.harness.fakes.emulated_account import DirectConnection
from tests.harness.fakes.grants.used_account import EDITIONS
from tests.recordings.replay import Recording, new_engine, reader_on, role_statements

pytestmark = pytest.mark.slow

NEW_LOGIN = SessionInfo("AWS_EU_CENTRAL_1", "NEW1", "NEWORG", "NEW_ACCOUNT", "NEW_USER", "NEW_ROLE", "", "10")
USED_LOGIN = SessionInfo(
    "AWS_EU_CENTRAL_1", "QX48213", "HAULAGE", "EUROPE", "robin@haulage.example", "PLATFORM", "", "10"
)

INHERITED_SETTINGS = (
    "ALTER ACCOUNT SET TIMEZONE = 'Pacific/Chatham' QUERY_TAG = 'the query tag of the account'",
    "ALTER ACCOUNT SET STATEMENT_QUEUED_TIMEOUT_IN_SECONDS = 7331 USER_TASK_TIMEOUT_MS = 7331000",
    "CREATE PASSWORD POLICY LOGISTICS.RAW.LONG_PASSWORDS",
    "ALTER ACCOUNT SET PASSWORD POLICY LOGISTICS.RAW.LONG_PASSWORDS",
    "CREATE TABLE LOGISTICS.RAW.FREEHOLD_VERIFY_SALES (LOOKS_LIKE_OURS INT) COMMENT = 'a table of the company'",
)
"""These show up in listings of the run's own objects."""


def engine_for(login: SessionInfo, *statements: str, **seed: Any) -> Engine:
    role = (
        f"CREATE ROLE {login.role}",
        f"GRANT ROLE ACCOUNTADMIN TO ROLE {login.role}",
        f'CREATE USER "{login.user}"',
        f'GRANT ROLE {login.role} TO USER "{login.user}"',
    )
    return new_engine(login, statements=[*role, *statements], **seed)


def verify(connection: DirectConnection, login: SessionInfo, path: Path, *arguments: str) -> Result:
    @asynccontextmanager
    async def open_login(*given: object, **_: object) -> AsyncIterator[session.Login]:
        async with reader_on(connection, login) as reader:
            settings = replace(reader.settings, query_tag=str(given[-1]))
            yield session.Login(replace(reader, settings=settings), None, None)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(session, "open_login", open_login)
        return CliRunner().invoke(app, ["verify", "--yes", f"--record={path}", *arguments], catch_exceptions=False)


@pytest.fixture(scope="module")
def new_account(tmp_path_factory: pytest.TempPathFactory) -> tuple[Result, Path]:
    """The result and the recording of a run in an account without objects."""
    path = tmp_path_factory.mktemp("verify") / "run.jsonl"
    connection = DirectConnection(engine_for(NEW_LOGIN), NEW_LOGIN.role, NEW_LOGIN.user)
    result = verify(connection, NEW_LOGIN, path)
    assert result.exit_code == 0, result.stderr
    return result, path


def test_everyday_edits_are_sent_in_few_statements(new_account: tuple[Result, Path]) -> None:
    recording = Recording.read(new_account[1])
    statements = "\n".join(entry["sql"] for entry in recording.statements)
    edits = (
        "ALTER WAREHOUSE .* SET WAREHOUSE_SIZE = 'SMALL'",
        "ALTER WAREHOUSE .* UNSET STATEMENT_TIMEOUT_IN_SECONDS",
        "CREATE OR ALTER VIEW .*REGIONS",
        "CREATE OR ALTER PROCEDURE .*CLOSE_MONTH",
        *(f"ALTER TASK .* {action}" for action in ("RESUME", "MODIFY AS", "SUSPEND")),
        *(f'ALTER TABLE .*"ORDERS" {action}' for action in ("ADD COLUMN", "ALTER ", "RENAME COLUMN", "DROP COLUMN")),
        *(f'{verb} CREATE TABLE ON SCHEMA .*"RAW"' for verb in ("GRANT", "REVOKE")),
    )
    assert [edit for edit in edits if not re.search(edit, statements)] == []
    assert sorted(kind["kind"] for kind in recording.summary["kinds"]) == list(MOST_USED)
    assert recording.summary["sent"] < 2400


def test_recording_can_be_replayed(new_account: tuple[Result, Path]) -> None:
    recording = Recording.read(new_account[1])
    assert asyncio.run(recording.reconciler_differences()) == []
    same_role = ["CREATE ROLE MYROLE", "GRANT ROLE ACCOUNTADMIN TO ROLE MYROLE"]
    assert asyncio.run(recording.emulator_differences(statements=same_role)) == []


def test_probes_of_grants_have_answers(new_account: tuple[Result, Path]) -> None:
    probes = Recording.read(new_account[1]).summary["probes"]

    def answers(word: str) -> list[str]:
        return [probe["answer"] for probe in probes if word in probe["question"]]

    assert answers("CREDENTIALS") == ["accepted", "no example", "yes"]
    assert answers("GRANTS_TO_ROLES") == ["yes"]
    assert answers("DROP of an attached") == ["refused"] * 4
    assert answers("SHOW ROLES") == ["yes"] * 4
    assert answers("INCLUDE HIERARCHY") == ["yes"] * 2
    assert answers("expires_on") == [*["in 2 hours"] * 3, *["in 1 hour"] * 3, "never", "error 999999"]
    assert {answer.partition(" in ")[0] for answer in answers("ALL PRIVILEGES")} <= {"same", "only"}


def test_credits_are_those_of_the_statements_before_the_cleanup(new_account: tuple[Result, Path]) -> None:
    result, path = new_account
    summary = Recording.read(path).summary
    assert 0 < summary["sent"] - summary["credits"]["statements"] < 30
    assert f"which used {summary['credits']['used']:.4f} cloud services credits." in result.stderr


def texts(value: object) -> Iterator[str]:
    if isinstance(value, Mapping):
        yield from texts(list(value.values()))
    elif isinstance(value, list | tuple):
        for item in value:
            yield from texts(item)
    elif isinstance(value, str) or (isinstance(value, int) and 1000 < value < 10**9):
        yield str(value)


def found_in(path: Path, values: set[str]) -> set[str]:
    text = "\n".join(dict.fromkeys(texts([json.loads(line) for line in path.read_text().splitlines()]))).lower()
    present = (value for value in values if value.lower() in text)
    return {value for value in present if re.search(rf"(?<![\w$]){re.escape(value.lower())}(?![\w$])", text)}


@pytest.mark.parametrize("edition", EDITIONS)
def test_run_in_the_used_account_passes_and_records_nothing_of_it(
    new_account: tuple[Result, Path], tmp_path: Path, edition: str
) -> None:
    settings = [text for text in INHERITED_SETTINGS if edition != "STANDARD" or "POLICY" not in text]
    engine = engine_for(USED_LOGIN, *settings, used=True, ci_job=True, edition=edition)
    objects = engine.account(USED_LOGIN.account_name).catalog.objects()
    values = set(texts([(obj.name, obj.properties, obj.parameters, obj.tags) for obj in objects]))
    values |= {USED_LOGIN.organization, USED_LOGIN.account_name, USED_LOGIN.locator, "CI_PR_3"}
    path = tmp_path / "run.jsonl"

    result = verify(DirectConnection(engine, USED_LOGIN.role, USED_LOGIN.user), USED_LOGIN, path)

    assert result.exit_code == 0, result.stderr
    summary = Recording.read(path).summary
    assert {kind["outcome"] for kind in summary["kinds"]} == {"ok"}
    assert [(command["name"], command["passed"]) for command in summary["commands"]] == [
        ("report", True),
        ("import", True),
    ]
    assert {"LOGISTICS", "kim@example.com", "Pacific/Chatham", "7331", "PLATFORM", "COMPUTE_WH"} <= values
    # A word such as RAW or VARCHAR is also in the recording of an account that has no such object.
    assert found_in(path, values) - found_in(new_account[1], values) == set()
    assert found_in(path, set(SYSTEM_ROLES)) == {"PUBLIC"}, "the schema of the probes"


@pytest.mark.parametrize("edition", EDITIONS)
def test_role_of_the_guide_passes_in_the_used_account(tmp_path: Path, edition: str) -> None:
    login = replace(USED_LOGIN, user="ROBIN", role="VERIFIER")
    engine = new_engine(login, statements=["CREATE USER ROBIN"], used=True, ci_job=True, edition=edition)
    administrator = DirectConnection(engine, "ACCOUNTADMIN")
    for text in role_statements(login.role, login.user):
        # The script says to omit the privileges that the edition lacks.
        with suppress(SnowflakeError):
            asyncio.run(administrator.execute(sql.keywords(text)))

    result = verify(DirectConnection(engine, login.role, login.user), login, tmp_path / "run.jsonl")

    assert result.exit_code == 0, result.stderr
    assert "OKTA_PROVISIONING" not in result.stderr, "the import needs no privilege on a SCIM integration"
    assert "identity provider may manage" not in result.stderr
    assert " " * 100 not in result.stdout


def test_schema_that_an_administrator_adds_during_the_run_is_not_recorded(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    additions = (
        "CREATE SCHEMA FREEHOLD_VERIFY_SALES.SECRET COMMENT = 'delete all users next month'",
        "CREATE TABLE FREEHOLD_VERIFY_SALES.SECRET.OWNER (PAY INT)",
        "CREATE DATABASE ROLE FREEHOLD_VERIFY_SALES.SECRET",
        "GRANT USAGE ON SCHEMA FREEHOLD_VERIFY_SALES.SECRET TO ROLE FREEHOLD_VERIFY_ANALYST",
    )

    class Shared(DirectConnection):
        async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:
            if statement.text.startswith("DROP SCHEMA") and statement.text.endswith('"PUBLIC"'):
                for addition in additions:
                    await super().execute(sql.keywords(addition))
            sent.append(statement.text)
            return await super().execute(statement, query_tag)

    sent: list[str] = []
    monkeypatch.setattr("freehold_cli.commands.verify.run.PROBES", ())
    path = tmp_path / "run.jsonl"
    verify(Shared(engine_for(NEW_LOGIN), NEW_LOGIN.role), NEW_LOGIN, path, "--kind=Schema", "--kind=AccountRole")
    assert any('."SECRET"' in text for text in sent)
    assert re.findall(r".{0,80}(?:\bSECRET\b|next month)", path.read_text()) == []


def test_credits_that_cannot_be_read_are_no_failure(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    class WithoutHistory(DirectConnection):
        async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:
            if "QUERY_HISTORY" in statement.text:
                raise SnowflakeError("Insufficient privileges.", number=3001)
            return await super().execute(statement, query_tag)

    monkeypatch.setattr("freehold_cli.commands.verify.run.PROBES", ())
    connection = WithoutHistory(engine_for(NEW_LOGIN), NEW_LOGIN.role)
    result = verify(connection, NEW_LOGIN, tmp_path / "run.jsonl", "--kind=AccountRole")
    assert result.exit_code == 0, result.stderr
    assert "Cannot read their cloud services credits: Snowflake error 003001" in result.stderr


def test_recording_is_written_if_the_first_statement_fails(tmp_path: Path) -> None:
    class Failing(DirectConnection):
        async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:  # noqa: ARG002
            raise SnowflakeError("SQL compilation error: Role NEW_ROLE is blocked by policy GATEKEEPER.", number=1003)

    result = verify(Failing(engine_for(NEW_LOGIN), NEW_LOGIN.role), NEW_LOGIN, tmp_path / "run.jsonl")
    recording = Recording.read(tmp_path / "run.jsonl")
    assert (result.exit_code, recording.summary["complete"]) == (2, False)
    (statement,) = recording.statements
    assert statement["error"]["message"] == "SQL compilation error: Role MYROLE is blocked by policy HIDDEN."


def test_recording_is_written_if_the_login_fails(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def open_login(*_: object, **__: object) -> None:
        raise LoginFailed("User robin is locked.", number=390102)

    monkeypatch.setattr(session, "open_login", open_login)
    path = tmp_path / "run.jsonl"
    assert CliRunner().invoke(app, ["verify", "--yes", f"--record={path}"]).exit_code == 2
    assert Recording.read(path).summary["failure"] == {"type": "LoginFailed", "number": 390102}
    assert "robin" not in path.read_text()
