"""Tests of the argument names in the output of DESCRIBE."""

from __future__ import annotations

import pytest

from freehold.snowflake.kinds.common.argument_names import described_arguments, described_types


@pytest.mark.parametrize(
    ("signature", "name"), [("( A DATE)", "A"), ("(\tA DATE)", "\tA"), ("(\u2028 DATE)", "\u2028")]
)
def test_leading_white_space_may_belong_to_the_first_name(signature: str, name: str) -> None:
    assert described_types(signature, [name]) == ["DATE"]


@pytest.mark.parametrize(("length", "quotes"), [(253, '"'), (254, ""), (255, "")])
def test_a_name_is_quoted_only_if_it_then_fits_in_a_spec(length: int, quotes: str) -> None:
    name = "é" * length
    assert described_arguments(f"({name} DATE)") == [{"name": f"{quotes}{name}{quotes}", "type": "DATE"}]


def test_trailing_space_belongs_to_the_name() -> None:
    assert described_arguments("(A  DATE)") == [{"name": '"A "', "type": "DATE"}]
