"""Codecs compare values according to Snowflake's normalization."""

from __future__ import annotations

import pytest

from freehold.snowflake.kinds.common.sizes import SIZE
from freehold.snowflake.model.codecs import (
    Boolean,
    Choice,
    Comment,
    Identifier,
    IdentifierLiteral,
    Number,
    ScheduleCodec,
    TargetLag,
)
from freehold.snowflake.model.observation import UNKNOWN


@pytest.mark.parametrize(
    ("canonical", "spellings"),
    [
        ("XSMALL", ["xsmall", "X-Small", "X-SMALL"]),
        ("SMALL", ["Small"]),
        ("MEDIUM", ["Medium"]),
        ("LARGE", ["Large"]),
        ("XLARGE", ["X-Large", "X-LARGE"]),
        ("XXLARGE", ["2X-Large", "X2LARGE", "2XLARGE"]),
        ("XXXLARGE", ["3X-Large", "X3LARGE", "3XLARGE"]),
        ("X4LARGE", ["4X-Large", "4XLARGE"]),
        ("X5LARGE", ["5X-Large", "5XLARGE"]),
        ("X6LARGE", ["6X-Large", "6XLARGE"]),
    ],
)
def test_size_spellings_have_one_canonical_form(canonical: str, spellings: list[str]) -> None:
    assert {SIZE.canonical(each) for each in [canonical, *spellings]} == {canonical}
    assert SIZE.read(spellings[-1]) == canonical


@pytest.mark.parametrize("raw", [None, "", "null"])
def test_absent_identifier_reads_as_none(raw: str | None) -> None:
    assert Identifier(absent="null").read(raw) is None


@pytest.mark.parametrize(("raw", "name"), [("vol", "vol"), ('"vol"', "vol"), ('"a""b"', 'a"b'), ("a.b", "a.b")])
def test_identifier_reads_same_with_and_without_quotes(raw: str, name: str) -> None:
    assert Identifier().read(raw) == name


def test_identifier_in_literal_is_quoted_twice() -> None:
    assert IdentifierLiteral().render("it's").text == "'\"it''s\"'"


def test_number_is_parsed_from_string_and_handles_missing_value() -> None:
    assert Number().read("7") == 7
    assert Number().read("") is UNKNOWN
    assert Number(absent=0).read(None) == 0


@pytest.mark.parametrize(("raw", "value"), [("true", True), ("FALSE", False), ("Y", True), (False, False)])
def test_boolean_is_parsed_in_any_spelling(raw: object, value: bool) -> None:
    assert Boolean().read(raw) is value


def test_null_boolean_is_unknown() -> None:
    assert Boolean().read(None) is UNKNOWN


def test_null_comment_equals_empty_comment() -> None:
    assert Comment().read(None) == Comment().read("") == ""


def test_keywords_are_case_insensitive_and_keep_snowflake_case() -> None:
    word = Choice(case={"MEMORY_1X_X86": "MEMORY_1X_x86"})
    assert word.read("memory_1x_X86") == "MEMORY_1X_x86"
    assert word.render("MEMORY_1X_x86").text == "'MEMORY_1X_x86'"


@pytest.mark.parametrize("codec", [TargetLag(), ScheduleCodec()], ids=["lag", "schedule"])
@pytest.mark.parametrize(
    ("shown", "written"),
    [
        ("1 minute, 30 seconds", "90 seconds"),
        ("1 Day 1 Hour and 1 Minute", "1501 minutes"),
        ("1h30m", "90 minutes"),
        ("1 week", "10080 minutes"),
        ("2 hours", "2 hours"),
    ],
)
def test_duration_is_imported_in_one_unit(codec: TargetLag | ScheduleCodec, shown: str, written: str) -> None:
    assert codec.spec_value(codec.read(shown)) == written
    assert codec.matches(written, codec.read(shown))
    assert not codec.matches("5 minutes", codec.read(shown))
