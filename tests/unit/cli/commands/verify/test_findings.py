"""`freehold verify` fails for accounts that behave in a way that Freehold does not handle."""

from __future__ import annotations

import asyncio
import base64
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from freehold.base import sql
from freehold.base.sql import Sql
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.model.observation import Row
from freehold_cli.commands.verify import lifecycle
from freehold_cli.commands.verify.account import GuardedAccount
from freehold_cli.commands.verify.listings import time_listings
from freehold_cli.commands.verify.probes import PROBES, _public_key, run_probe
from freehold_cli.commands.verify.recording import Recorder
from freehold_cli.commands.verify.run import Report, Run
from freehold_cli.commands.verify.safety import Limits, Refused
from freehold_cli.commands.verify.view_probes import run_view_probes
from freehold_cli.library.account.reader import AccountReader, Progress
from tests.harness.fakes.emulated_account import ACCOUNT_FACTS, DirectConnection
from tests.recordings.replay import new_engine, reader_on, role_statements

LIMITS = Limits("RUN")

Rewrite = Callable[[list[str], Row], Row]
"""Receives the statements so far and a row of the last one, and returns the row that Freehold gets."""


class RewritingConnection(DirectConnection):
    def __init__(self, rewrite: Rewrite, user: str | None = None, **seed: Any) -> None:
        super().__init__(new_engine(ACCOUNT_FACTS, **seed), user=user)
        self.sent: list[str] = []
        self._rewrite = rewrite

    async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:
        self.sent.append(statement.text)
        result = await super().execute(statement, query_tag)
        return replace(result, rows=tuple(self._rewrite(self.sent, each) for each in result.rows))


@pytest.fixture(autouse=True)
def retry_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lifecycle, "RETRY_SECONDS", (0,))


async def verify(kind: str, rewrite: Rewrite = lambda _sent, row: row, **seed: Any) -> Report:
    run = Run(LIMITS, [kind])
    async with reader_on(RewritingConnection(rewrite, **seed), ACCOUNT_FACTS) as reader:
        account = GuardedAccount(reader, LIMITS)
        await run.execute(account, Progress())
        assert await account.clean_up() == []
        assert await account.find_prefixed() == []
    return run.report


def failure(report: Report) -> tuple[str, str]:
    """Return the step that has failed, and the message."""
    (result,) = report.kinds
    assert (result.outcome, report.passed) == ("failed", False)
    return list(result.steps)[-1], result.detail


@pytest.mark.slow
async def test_created_on_that_changes_with_alter_fails_the_kind_and_the_assumption() -> None:
    def renew(sent: list[str], row: Row) -> Row:
        altered = any(each.startswith("ALTER TABLE") and f'"{row.get("name")}"' in each for each in sent)
        if altered and isinstance(created_on := row.get("created_on"), datetime):
            return {**row, "created_on": created_on + timedelta(seconds=1)}
        return row

    report = await verify("Table", renew)
    step, message = failure(report)
    assert (step, message.partition(":")[0]) == ("change", "Replaced")
    failed = {each.question for each in report.probes if each.failed}
    assert {"created_on after ALTER", "Kept by a table that moves to another schema"} <= failed


@pytest.mark.slow
async def test_created_on_that_survives_a_replacement_fails_the_run_although_the_kind_passes() -> None:
    first: dict[object, object] = {}

    def keep(_sent: list[str], row: Row) -> Row:
        is_probe = str(row.get("name")).startswith("PROBE") and "created_on" in row
        return {**row, "created_on": first.setdefault(row["name"], row["created_on"])} if is_probe else row

    report = await verify("Schema", keep)
    assert [each.outcome for each in report.kinds] == ["ok"]
    assert "created_on after CREATE OR REPLACE" in [each.question for each in report.probes if each.failed]
    assert not report.passed


@pytest.mark.slow
async def test_packages_in_an_unknown_property_do_not_converge() -> None:
    def move(_sent: list[str], row: Row) -> Row:
        return {**row, "property": "wheels"} if row.get("property") == "artifact_repository_packages" else row

    report = await verify("FunctionPython", move)
    assert "packages" in failure(report)[1]
    assert any(each.answer.startswith("wheels") for each in report.probes)


@pytest.mark.slow
async def test_field_without_a_column_cannot_be_observed() -> None:
    report = await verify("Sequence", lambda _sent, row: {key: row[key] for key in row if key != "interval"})
    assert failure(report) == ("idle", "cannot observe increment")


@pytest.mark.slow
async def test_feature_that_the_edition_lacks_is_skipped() -> None:
    role = ["CREATE ROLE R", "GRANT CREATE DATABASE, CREATE WAREHOUSE, CREATE ROLE, MANAGE GRANTS ON ACCOUNT TO ROLE R"]
    report = await verify("MaskingPolicyApplication", edition="STANDARD", statements=role)
    assert [each.outcome for each in report.kinds] == ["skipped"]
    assert report.passed


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "outcome"), [("ExternalAccessIntegration", "skipped"), ("ProcedurePython", "ok")])
async def test_trial_account_passes_without_external_access(
    monkeypatch: pytest.MonkeyPatch, kind: str, outcome: str
) -> None:
    execute = DirectConnection.execute

    async def as_trial(self: DirectConnection, statement: Sql, query_tag: str | None = None) -> StatementResult:
        if statement.text.startswith("CREATE EXTERNAL ACCESS INTEGRATION"):
            message = "SQL compilation error: External access is not supported for trial accounts."
            raise SnowflakeError(message, number=509009, sqlstate="0A000")
        return await execute(self, statement, query_tag)

    monkeypatch.setattr(DirectConnection, "execute", as_trial)
    report = await verify(kind)
    assert [each.outcome for each in report.kinds] == [outcome]
    assert report.passed


@pytest.mark.slow
async def test_preview_features_that_the_account_lacks_are_answers() -> None:
    class OlderConnection(RewritingConnection):
        async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:
            if " UNTIL " in statement.text or statement.text.endswith("INCLUDE HIERARCHY"):
                raise SnowflakeError("SQL compilation error: syntax error", number=1003)
            return await super().execute(statement, query_tag)

    run = Run(LIMITS, [])
    async with reader_on(OlderConnection(lambda _sent, row: row), ACCOUNT_FACTS) as reader:
        account = GuardedAccount(reader, LIMITS)
        await run.execute(account, Progress())
        memberships = await account.execute(sql.keywords('SHOW GRANTS OF ROLE "RUN_ANALYST"'))
    probes = [probe for probe in run.report.probes if "expires_on" in probe.question or "HIERARCHY" in probe.question]
    assert {probe.answer for probe in probes} == {"error 001003"}
    assert (run.report.passed, memberships) == (True, ())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("listing", "change", "problems"),
    [
        ("SHOW TABLES IN", {"name": "OTHER"}, {"report": "it lacks table", "import": "it lacks table"}),
        ("SHOW TABLES IN", {"comment": ""}, {"import": "the imported Table lacks comment"}),
        ("SHOW TABLES IN", {"comment": "Other"}, {"import": "the imported Table differs from its object"}),
        ('SHOW GRANTS TO ROLE "RUN_ANALYST"', {}, {"report": "it lacks USAGE", "import": "it lacks USAGE"}),
    ],
    ids=["object", "field", "value", "grant"],
)
async def test_report_and_import_that_differ_from_the_manifests_fail(
    monkeypatch: pytest.MonkeyPatch, listing: str, change: Row, problems: dict[str, str]
) -> None:
    query = AccountReader.query

    async def misread(self: AccountReader, statement: Sql) -> tuple[Row, ...]:
        rows = await query(self, statement)
        if not statement.text.startswith(listing):
            return rows
        return tuple({**row, **change} for row in rows) if change else ()

    monkeypatch.setattr("freehold_cli.commands.verify.run.PROBES", ())
    monkeypatch.setattr(AccountReader, "query", misread)
    run = Run(LIMITS, ["Table", "RoleAccess"] if "GRANTS" in listing else ["Table"])
    async with reader_on(DirectConnection(new_engine(ACCOUNT_FACTS)), ACCOUNT_FACTS) as reader:
        await run.execute(GuardedAccount(reader, LIMITS), Progress())
        await run.check_commands()
    found = {command.name: command.problem for command in run.report.commands if command.problem}
    assert {name: problem[: len(problems.get(name, problem))] for name, problem in found.items()} == problems, found
    assert not run.report.passed


async def test_write_ends_before_a_repeated_cancellation_takes_effect() -> None:
    started, may_end = asyncio.Event(), asyncio.Event()

    class SlowConnection(RewritingConnection):
        async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:
            started.set()
            await may_end.wait()
            return await super().execute(statement, query_tag)

    connection, create = SlowConnection(lambda _sent, row: row), f"CREATE ROLE \"RUN_A\" COMMENT = '{LIMITS.marker}'"
    async with reader_on(connection, ACCOUNT_FACTS) as reader:
        task = asyncio.create_task(GuardedAccount(reader, LIMITS).execute(sql.keywords(create)))
        await started.wait()
        for _ in range(2):
            task.cancel()
            await asyncio.sleep(0)
        may_end.set()
        with pytest.raises(asyncio.CancelledError):
            await task
    assert connection.sent == [create]


async def test_object_of_another_user_is_not_adopted_in_place_of_a_failed_sample() -> None:
    class ContestedConnection(RewritingConnection):
        async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:
            if statement.text.startswith('ALTER DATABASE "RUN_SALES" RENAME'):
                await super().execute(sql.keywords("CREATE OR REPLACE DATABASE RUN_SALES COMMENT = 'Theirs'"))
                raise SnowflakeError("No renames.", number=1003)
            return await super().execute(statement, query_tag)

    connection = ContestedConnection(lambda _sent, row: row)
    async with reader_on(connection, ACCOUNT_FACTS) as reader:
        account = GuardedAccount(reader, LIMITS)
        await Run(LIMITS, ["Database"]).execute(account, Progress())
        await account.clean_up()
        rows = await account.execute(sql.keywords("SHOW DATABASES LIKE 'RUN_SALES'"))
    assert [each["comment"] for each in rows] == ["Theirs"]


async def test_refused_statement_is_not_sent() -> None:
    connection = RewritingConnection(lambda _sent, row: row)
    async with reader_on(connection, ACCOUNT_FACTS) as reader:
        with pytest.raises(Refused):
            await GuardedAccount(reader, LIMITS).execute(sql.keywords('CREATE DATABASE "SALES"'))
    assert connection.sent == []


@pytest.mark.slow
async def test_tokens_and_instance_roles_are_probed_and_no_token_is_recorded() -> None:
    tokens = []

    def collect(_sent: list[str], row: Row) -> Row:
        if "token_secret" in row:
            tokens.append(str(row["token_secret"]))
        return row

    run = Run(LIMITS, [])
    async with reader_on(RewritingConnection(collect), ACCOUNT_FACTS) as reader:
        recorder = Recorder(LIMITS, ())
        recorder.set_login(reader)
        await run.execute(GuardedAccount(reader, LIMITS, recorder.add), Progress())
    probes = [each for each in run.report.probes if "token" in each.question or "instance role" in each.question]
    assert [each.answer for each in probes] == ["yes", "same", "no"], probes
    recording = "".join(recorder.lines(run.report))
    assert [each in recording for each in tokens] == [False] * 4


@pytest.mark.slow
async def test_probes_notice_that_rotated_key_pairs_are_not_marked() -> None:
    def differ(_sent: list[str], row: Row) -> Row:
        return {**row, "rotated_to": None} if "fingerprint" in row else row

    report = await verify("Schema", differ)
    failed = [each.question for each in report.probes if each.failed]
    assert failed[0] == "rotated_to and status of a rotated key pair"


@pytest.mark.slow
async def test_probes_notice_other_answers_about_policies_tables_and_grants() -> None:
    def differ(sent: list[str], row: Row) -> Row:
        others = {"set_on": "", "cluster_by": "", "text": "CREATE DYNAMIC TABLE X AS SELECT A FROM Y"}
        if any(" SWAP " in each or "UNDROP" in each for each in sent[-2:]):
            others["privilege"] = "OWNERSHIP"
        return {key: others.get(key, value) for key, value in row.items()}

    report = await verify("Schema", differ)
    assert [each.question for each in report.probes if each.failed] == [
        "Grants follow a table through SWAP",
        "Grants return with UNDROP",
        "set_on of a user's password policy",
        "set_on of a user's session policy",
        "Query in the text of a dynamic table after CREATE OR ALTER",
        "SHOW TABLES has the clustering key of an Iceberg table",
    ]


async def test_largest_listings_are_timed_and_not_recorded() -> None:
    connection = DirectConnection(new_engine(ACCOUNT_FACTS))
    for each in (
        "DATABASE A",
        "DATABASE B",
        *(f"TABLE {name} (C INT)" for name in ("A.PUBLIC.T", "B.PUBLIC.T", "B.PUBLIC.U")),
    ):
        await connection.execute(sql.keywords(f"CREATE {each}"))
    async with reader_on(connection, ACCOUNT_FACTS) as reader:
        timed = await time_listings(GuardedAccount(reader, LIMITS, lambda statement, _: pytest.fail(statement.text)))
    results = {each.statement: each.result for each in timed}
    assert results['SHOW COLUMNS IN SCHEMA "B"."PUBLIC"'] == "2"
    assert 'SHOW GRANTS TO ROLE "R"' in results
    assert all(map(str.isdigit, results.values()))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("statements", "answer", "assumed"),
    [
        ([], "error 002003", None),
        (["GRANT DATABASE ROLE SNOWFLAKE.OBJECT_VIEWER TO ROLE PUBLIC"], "accepted", "accepted"),
    ],
)
async def test_columns_of_the_view_dependencies_are_probed_if_the_role_can_read_them(
    statements: list[str], answer: str, assumed: str | None
) -> None:
    report = await verify("Schema", statements=[*role_statements(ACCOUNT_FACTS.role), *statements])
    (probe,) = (each for each in report.probes if "OBJECT_DEPENDENCIES" in each.question)
    assert (probe.answer, probe.assumed) == (answer, assumed), probe.detail
    assert report.passed


@pytest.mark.parametrize(
    ("failing", "number", "answer", "failed"),
    [
        ("DROP JOIN POLICY", None, "accepted", True),
        ("DROP JOIN POLICY", 3531, "refused", False),
        ("DROP JOIN POLICY", 3001, "error 003001", False),
        ("DROP JOIN POLICY", 1003, "error 001003", False),
        ("ALTER TABLE", 3531, "error 003531", False),
    ],
)
async def test_only_a_refusal_of_the_last_statement_confirms_a_safeguard(
    failing: str, number: int | None, answer: str, *, failed: bool
) -> None:
    class Answering(DirectConnection):
        async def execute(self, statement: Sql, query_tag: str | None = None) -> StatementResult:
            if not statement.text.startswith(failing):
                return await super().execute(statement, query_tag)
            if number:
                raise SnowflakeError("SQL compilation error: no.", number=number)
            return await super().execute(sql.keywords("SELECT 1"), query_tag)

    connection = Answering(new_engine(ACCOUNT_FACTS))
    await connection.execute(sql.keywords("CREATE DATABASE RUN_D"))
    (probe,) = (each for each in PROBES if each.question == "DROP of an attached join policy")
    async with reader_on(connection, ACCOUNT_FACTS) as reader:
        result = await run_probe(
            GuardedAccount(reader, LIMITS), probe, ("RUN_D", "PUBLIC"), {"role": "R", "user": "U", "warehouse": "W"}
        )
    assert (result.answer, result.failed) == (answer, failed)


_LONG_AGO = datetime(2020, 1, 1, tzinfo=UTC)


@pytest.mark.parametrize(
    ("has_examples", "changes", "answers"),
    [
        (False, {}, ["no example"] * 3),
        (True, {}, ["yes", "yes", "none"]),
        (True, {"type": "TOTP"}, ["no example", "yes", "none"]),
        (True, {"type": "TOTP", "created_on": _LONG_AGO}, ["no", "yes", "none"]),
        (True, {"last_altered_by": None}, ["yes", "no", "none"]),
        (True, {"last_altered": _LONG_AGO}, ["yes", "no", "none"]),
        (True, {"referencing_object_domain": "NEW_VIEW"}, ["yes", "yes", "NEW VIEW"]),
    ],
)
async def test_views_are_probed_with_the_rows_of_the_account_and_not_recorded(
    *, has_examples: bool, changes: Row, answers: list[str]
) -> None:
    first, second, third = (base64.b64encode(_public_key(number)).decode() for number in (1, 2, 3))
    examples = [
        f"CREATE USER KIM RSA_PUBLIC_KEY = '{first}'",
        f"ALTER USER KIM ADD KEY PAIR K PUBLIC_KEY = '{second}'",
        f"ALTER USER KIM ROTATE KEY PAIR K PUBLIC_KEY = '{third}'",
        "CREATE DATABASE D",
        "CREATE TABLE D.PUBLIC.T (A INT)",
        "CREATE VIEW D.PUBLIC.V AS SELECT A FROM D.PUBLIC.T",
    ]
    viewers = [f"GRANT DATABASE ROLE SNOWFLAKE.{name}_VIEWER TO ROLE PUBLIC" for name in ("OBJECT", "SECURITY")]
    connection = RewritingConnection(
        lambda _sent, row: {column: changes.get(column, value) for column, value in row.items()},
        user="ROBIN",
        statements=["CREATE USER ROBIN", *role_statements(ACCOUNT_FACTS.role, "ROBIN"), *viewers],
    )
    for text in ("CREATE WAREHOUSE W", *(examples if has_examples else ())):
        await connection.execute(sql.keywords(text))
    async with reader_on(connection, ACCOUNT_FACTS) as reader:
        results = await run_view_probes(GuardedAccount(reader, LIMITS, lambda sent, _: pytest.fail(sent.text)))
    expected = [*answers, "yes", "error 002003", "no example"]  # The role may read the grants, but not the history.
    assert [result.answer for result in results] == expected
    assert [result.failed for result in results] == [answer in ("no", "NEW VIEW") for answer in expected]
