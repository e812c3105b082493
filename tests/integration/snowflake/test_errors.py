"""Tests of every row of the error table through the real driver, for statements and for logins."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Iterator
from dataclasses import dataclass, replace

import pytest

from freehold import planning
from freehold.kinds.registry import KINDS
from freehold.snowflake.client import SnowflakeClient
from freehold.snowflake.credentials import Password
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.error_table.table import KNOWN_ERRORS, SQLSTATES
from freehold.snowflake.errors import (
    OUTCOME_UNKNOWN_NUMBERS,
    CredentialsRefused,
    LoginFailed,
    OutcomeUnknown,
    SnowflakeError,
)
from freehold.snowflake.settings import ConnectionSettings
from freehold.snowflake.sight import Observer
from freehold.sql import literal, sql
from freehold_devstack.snowflake.endpoint import SnowflakeEmulator
from freehold_devstack.snowflake.faults import Fault
from tests.integration.snowflake.conftest import TAG

UNLISTED = 999999
UNLISTED_STATE = "99999"


@dataclass(frozen=True)
class Answer:
    """A server error with its expected class and remedy."""

    number: int
    sqlstate: str
    text: str
    kind: ErrorClass
    advice: str = ""

    def fault(self, match: str) -> Fault:
        return Fault(match=match, action="error", number=self.number, sqlstate=self.sqlstate, message=self.text)


def sample(pattern: str) -> str:
    """Return a message that matches a pattern of the error table."""
    return pattern.replace(".*", "'X'").replace("\\", "")


def answers() -> Iterator[Answer]:
    for kind, rows in KNOWN_ERRORS.items():
        for row in rows:
            for number in row.numbers:
                yield Answer(number, UNLISTED_STATE, "SQL compilation error:\nIt says 'no'.", kind, row.remedy)
            if row.pattern:
                yield Answer(UNLISTED, UNLISTED_STATE, f"It says: {sample(row.pattern)}.", kind, row.remedy)
    for kind, states in SQLSTATES.items():
        for state in states:
            yield Answer(UNLISTED, state.ljust(5, "0"), "It says 'no'.", kind)
    yield Answer(UNLISTED, UNLISTED_STATE, "It says 'no'.", ErrorClass.UNKNOWN)
    yield Answer(-20000, "P0001", "Uncaught exception of type 'MINE'.", ErrorClass.TERMINAL)


async def test_every_statement_error_has_class_number_and_remedy(
    snowflake: SnowflakeClient, settings: ConnectionSettings, endpoint: SnowflakeEmulator
) -> None:
    async def ask(place: int, answer: Answer) -> tuple[Answer, SnowflakeError]:
        # Match each fault by statement text, because the statements share one session.
        endpoint.faults.add(answer.fault(f"'answer {place}'"))
        with pytest.raises(SnowflakeError) as told:
            await snowflake.execute(settings, sql("SELECT {it}", it=literal(f"answer {place}")), TAG)
        return answer, told.value

    asked = list(enumerate(answers()))
    ended = [each for each in asked if each[1].kind is ErrorClass.SESSION]
    found = await asyncio.gather(*(ask(*each) for each in asked if each not in ended))
    found += [await ask(*each) for each in ended]

    for answer, told in found:
        assert (told.error_class, told.number) == (answer.kind, answer.number), answer
        assert isinstance(told, OutcomeUnknown) is (answer.number in OUTCOME_UNKNOWN_NUMBERS), answer
        untold = answer.kind in (ErrorClass.TRANSIENT, ErrorClass.SESSION, ErrorClass.UNKNOWN) or answer.number == 709
        assert told.outcome_known is not untold, answer
        assert answer.advice in str(told)
        if answer.kind is not ErrorClass.SESSION:  # the driver replaces the text of most session errors
            assert " ".join(answer.text.split()).removesuffix(".") in str(told)
    for place, _ in asked:
        assert len(endpoint.journal.statements(f"'answer {place}'")) == 1
    # The first session serves all other errors and the first session error. Each later one needs a login.
    assert sum(entry.kind == "login" for entry in endpoint.journal.since()) == len(ended)


def login_answers() -> list[Answer]:
    listed = (ErrorClass.AUTHENTICATION, ErrorClass.THROTTLED, ErrorClass.TRANSIENT)
    return [each for each in answers() if each.kind in listed and each.sqlstate == UNLISTED_STATE]


async def test_every_login_error_has_class_number_and_remedy(
    settings: ConnectionSettings, endpoint: SnowflakeEmulator
) -> None:
    asked = login_answers()

    for answer in asked:
        endpoint.faults.add(answer.fault("^LOGIN"))
        async with SnowflakeClient("prod") as snowflake:
            with pytest.raises(LoginFailed) as told:
                await snowflake.verify(settings)

        assert (told.value.error_class, told.value.number) == (answer.kind, answer.number), answer
        assert told.value.outcome_known
        assert answer.advice in str(told.value)
        assert "Secret team/snowflake, key private_key.pem" in str(told.value)

    assert sum(entry.kind == "login" for entry in endpoint.journal.since()) == len(asked)


async def test_login_rejected_for_unknown_reason_is_not_retried(
    snowflake: SnowflakeClient, settings: ConnectionSettings, endpoint: SnowflakeEmulator
) -> None:
    endpoint.faults.add(Fault(match="^LOGIN", action="error", number=390999, message="Not today."))

    for _ in range(2):
        with pytest.raises(CredentialsRefused, match=r"390999: .*Not today\.") as refusal:
            await snowflake.execute(settings, sql("SELECT 1"), TAG)

    assert refusal.value.reason == "CredentialsError"
    assert sum(entry.kind == "login" for entry in endpoint.journal.since()) == 1


async def test_error_for_sensitive_statement_does_not_expose_secret(
    snowflake: SnowflakeClient,
    settings: ConnectionSettings,
    endpoint: SnowflakeEmulator,
    caplog: pytest.LogCaptureFixture,
) -> None:
    secret = "canary-9f2c's \\ end"
    statement = sql("ALTER USER U SET PASSWORD = {it}", it=literal(secret, secret=True))
    message = f"syntax error line 1 at position 29 unexpected '{secret}' near {statement.text}, Reason: 'PRIOR_USE'"
    endpoint.faults.add(Fault(match="ALTER USER", action="error", number=1003, message=message))

    with caplog.at_level(logging.DEBUG), pytest.raises(SnowflakeError) as told:
        await snowflake.execute(settings, statement, TAG)

    assert "canary" not in caplog.text
    assert "canary" not in f"{told.value!r} {told.value} {told.value.message} {told.value.trace} {told.value.args}"
    assert "Reason: 'PRIOR_USE'" in str(told.value)


IN_SCHEMA = {"databaseName": "D", "schemaName": "S", "name": "X"}
WRITTEN = "'canary-9f2c' || canary_column"
TEXTS: dict[str, dict[str, object]] = {
    "FunctionSQL": {"returns": "VARCHAR", "body": WRITTEN},
    "FunctionJavascript": {"returns": "VARCHAR", "body": WRITTEN},
    "ProcedureSQL": {"returns": "VARCHAR", "body": f"BEGIN\n  RETURN {WRITTEN};\nEND"},
    "MaskingPolicy": {"signature": [{"name": "V", "type": "VARCHAR"}], "body": WRITTEN},
    "RowAccessPolicy": {"signature": [{"name": "V", "type": "VARCHAR"}], "body": f"V = {WRITTEN}"},
    "Task": {"sqlStatement": f"SELECT {WRITTEN}"},
}
"""Specs with SQL bodies in which users may embed secrets, by kind."""

with_texts = pytest.mark.parametrize("kind", TEXTS)
QUOTING = f"SQL compilation error:\nsyntax error line 1 at position 9 unexpected '{WRITTEN}' near 'canary_column'."


@with_texts
async def test_sql_body_quoted_in_create_error_is_redacted(
    snowflake: SnowflakeClient, settings: ConnectionSettings, endpoint: SnowflakeEmulator, kind: str
) -> None:
    declared = KINDS[kind]
    spec = declared.spec.model_validate({**IN_SCHEMA, **TEXTS[kind]})
    statement = planning.build_create(declared, declared.target(("D", "S", "X")), spec)
    endpoint.faults.add(Fault(match="^CREATE", action="error", number=1003, sqlstate="42000", message=QUOTING))

    with pytest.raises(SnowflakeError) as told:
        await snowflake.execute(settings, statement, TAG)

    assert "canary" in statement.text
    assert "canary" not in f"{told.value!r} {told.value} {told.value.trace} {told.value.args}"
    assert "syntax error line 1 at position 9 unexpected '" in str(told.value)


@with_texts
async def test_sql_body_quoted_in_observe_error_is_redacted(
    snowflake: SnowflakeClient, settings: ConnectionSettings, endpoint: SnowflakeEmulator, kind: str
) -> None:
    declared = KINDS[kind]
    spec = declared.spec.model_validate({**IN_SCHEMA, **TEXTS[kind]})
    target = declared.target(("D", "S", "X"))
    sight = Observer(
        snowflake,
        settings,
        "OPERATOR",
        declared,
        target,
        TAG,
        planning.required_detail_queries(declared, spec, ()),
        spec,
    )
    endpoint.faults.add(Fault(match="^SHOW|^DESCRIBE", action="error", number=1003, sqlstate="42000", message=QUOTING))

    with pytest.raises(SnowflakeError) as told:
        await sight.observe("deep")

    assert "canary" not in f"{told.value!r} {told.value} {told.value.args}"
    assert "syntax error line 1 at position 9 unexpected '" in str(told.value)


async def test_password_quoted_by_server_is_redacted(
    settings: ConnectionSettings, snowflake: SnowflakeClient, endpoint: SnowflakeEmulator
) -> None:
    wrong = replace(settings, credential=Password("Secret team/snowflake, key password", "canary-9f2c"))
    endpoint.faults.add(Fault(match="^LOGIN", action="error", number=390100, message="Not 'canary-9f2c', Anna."))

    with pytest.raises(CredentialsRefused, match=r"Not '\*\*\*', Anna") as told:
        await snowflake.verify(wrong)

    assert "canary" not in f"{told.value!r} {told.value}"
