"""Tests for the patterns of SHOW ... LIKE."""

import pytest

from freehold_devstack.snowflake.statements.listing import compile_like


@pytest.mark.parametrize(
    ("pattern", "matching", "not_matching"),
    [
        ("A_C", ("ABC", "a_c"), ("AC", "ABBC")),
        ("A%", ("A", "AB", "a%"), ("BA",)),
        ("%B%C", ("ABC", "BC", "BCBC"), ("BCB", "CB")),
        ("%AB%AB", ("ABAB", "xABxABAB"), ("AB", "xABA")),
        ("A\\%", ("A%",), ("AB",)),
        ("%_%", ("A", "AB"), ("",)),
    ],
)
def test_pattern_matches_whole_names_case_insensitively(
    pattern: str, matching: tuple[str, ...], not_matching: tuple[str, ...]
) -> None:
    matcher = compile_like(pattern)
    assert [each for each in (*matching, *not_matching) if matcher.fullmatch(each)] == list(matching)


def test_many_wildcards_do_not_cause_exponential_backtracking() -> None:
    matcher = compile_like("%_" * 100 + "x")
    assert not matcher.fullmatch("%_" * 100)
    assert matcher.fullmatch("%_" * 100 + "x")
