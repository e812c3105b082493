"""SQL building: names and values cannot break out of their quotes, and secrets are redacted."""

from __future__ import annotations

import re

import pytest
from hypothesis import given
from hypothesis import strategies as st

from freehold.base import sql
from freehold.base.identifiers import split

names = st.text(st.characters(exclude_categories=["Cs"], exclude_characters="\0"), min_size=1, max_size=255)


@pytest.mark.slow
@given(st.lists(names, min_size=1, max_size=3))
def test_identifiers_round_trip(parts: list[str]) -> None:
    assert split(sql.identifier(*parts).text) == tuple(parts)


@given(st.text())
def test_literal_is_well_formed_and_round_trips(value: str) -> None:
    text = sql.literal(value).text
    # A single-quoted string in which every quote and backslash is escaped.
    assert re.fullmatch(r"'(?:[^'\\]|''|\\.)*'", text, re.DOTALL)
    assert text[1:-1].replace("''", "'").replace("\\\\", "\\") == value


def test_secrets_are_redacted_in_str_and_repr() -> None:
    statement = sql.sql(
        "ALTER USER {name} SET PASSWORD = {password}",
        name=sql.identifier("U"),
        password=sql.literal("pw'", secret=True),
    )
    assert statement.text == "ALTER USER \"U\" SET PASSWORD = 'pw'''"
    assert str(statement) == "ALTER USER \"U\" SET PASSWORD = '***'"
    assert "pw" not in repr(statement)


@given(st.text())
def test_braces_in_values_are_not_interpolated(value: str) -> None:
    assert sql.sql("X {a}", a=sql.literal(value)).text == "X " + sql.literal(value).text


SECRET = "canary-9f2c's \\ end"
SET_PASSWORD = sql.join(
    [
        sql.sql("ALTER USER {name}", name=sql.identifier("U")),
        sql.keywords("SET PASSWORD ="),
        sql.literal(SECRET, secret=True),
    ]
)


@pytest.mark.parametrize(
    ("message", "expected"),
    [
        (f"unexpected '{SECRET}'.", "unexpected '***'."),
        (f"near {SET_PASSWORD.text}", "near ALTER USER \"U\" SET PASSWORD = '***'"),
        ("unexpected 'canary-9f2c'.", "unexpected '***'."),
        ("unexpected 'canary...'", "unexpected '***'"),
        ("unexpected 'canary-9f", "unexpected '***"),
        ("Password rejected. Reason: 'PRIOR_USE'", "Password rejected. Reason: 'PRIOR_USE'"),
    ],
)
def test_secret_quoted_in_server_message_is_redacted(message: str, expected: str) -> None:
    assert SET_PASSWORD.redact(message) == expected


def test_message_is_unchanged_if_statement_has_no_secret() -> None:
    assert sql.literal(SECRET).redact(f"unexpected '{SECRET}'") == f"unexpected '{SECRET}'"


@pytest.mark.slow
@given(st.text("abcdef0123456789", min_size=4, max_size=40), st.data())
def test_secret_fragment_of_four_or_more_characters_is_redacted(secret: str, data: st.DataObject) -> None:
    begin = data.draw(st.integers(0, len(secret) - 4))
    end = data.draw(st.integers(begin + 4, len(secret)))
    statement = sql.sql("X {a} {b}", a=sql.literal(secret, secret=True), b=sql.literal("plain"))

    assert statement.redact(f"NO, '{secret[begin:end]}'") == "NO, '***'"
