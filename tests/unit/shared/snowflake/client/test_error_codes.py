"""The table of Snowflake error codes. Unlisted codes are classified by message, then by SQLSTATE."""

from __future__ import annotations

import inspect
import re
from collections import Counter

import pytest

from freehold.snowflake.client import errors
from freehold.snowflake.client.error_codes import KNOWN_ERRORS, SQLSTATES, ErrorClass, classify, find_known_error
from freehold_devstack.snowflake.sql import errors as endpoint_errors

ROWS = [row for rows in KNOWN_ERRORS.values() for row in rows]


def test_no_code_pattern_or_sqlstate_is_listed_twice() -> None:
    listed = Counter(each for row in ROWS for each in (*row.numbers, *filter(None, [row.pattern])))
    listed.update(state for states in SQLSTATES.values() for state in states)

    assert [each for each, times in listed.items() if times > 1] == []


def test_every_class_except_unknown_has_rows() -> None:
    assert set(KNOWN_ERRORS) == set(ErrorClass) - {ErrorClass.UNKNOWN}


def test_row_has_either_codes_or_pattern_and_a_description() -> None:
    for row in ROWS:
        assert bool(row.numbers) != bool(row.pattern)
        assert row.description
        assert re.compile(row.pattern)


def test_remedy_is_a_sentence() -> None:
    assert [row.remedy for row in ROWS if row.remedy and not re.fullmatch(r"[A-Z].*\.", row.remedy)] == []


@pytest.mark.parametrize(
    ("numbers", "error_class"),
    [(errors.OUTCOME_UNKNOWN_NUMBERS, ErrorClass.TRANSIENT), (errors.NAME_TAKEN_NUMBERS, ErrorClass.EXISTS)],
)
def test_codes_with_special_handling_have_expected_class(numbers: frozenset[int], error_class: ErrorClass) -> None:
    assert {classify(number) for number in numbers} == {error_class}


def test_every_emulator_error_code_has_a_row() -> None:
    """The emulator's codes were collected independently from known Snowflake responses."""
    source = inspect.getsource(endpoint_errors)
    emulator_codes = {int(number) for number in re.findall(r"(?:SqlError|LoginError)\(\s*(\d+)", source)}

    assert len(emulator_codes) > 90
    assert sorted(number for number in emulator_codes if find_known_error(number) is None) == []


@pytest.mark.parametrize("number", [260009, 90101, 2032, 3022])
def test_codes_invented_by_other_programs_are_unknown(number: int) -> None:
    assert classify(number) is ErrorClass.UNKNOWN


_LOCKOUT_MESSAGE = (
    "SQL compilation error:\nNetwork policy NP cannot be activated. Requestor IP address/Token, 127.0.0.1, must be "
    "included in the allowed_ip_list or allowed network rules."
)


@pytest.mark.parametrize(
    ("number", "sqlstate", "message", "error_class"),
    [
        (2003, "42S02", "", ErrorClass.MISSING),
        (2043, None, "", ErrorClass.MISSING),
        (100072, "22000", "", ErrorClass.TERMINAL),
        (-20000, "P0001", "Uncaught exception of type 'MINE' on line 2 at position 1", ErrorClass.TERMINAL),
        (3639, "01P01", "USER is deprecated, please use PERSON instead.", ErrorClass.TERMINAL),
        (999999, "42501", "", ErrorClass.PERMISSION),
        (999999, "57014", "", ErrorClass.TRANSIENT),
        (999999, "28000", "", ErrorClass.AUTHENTICATION),
        (999999, "08006", "", ErrorClass.TRANSIENT),
        (999999, "99999", "", ErrorClass.UNKNOWN),
        (999999, "99999", "Object found is of type 'VIEW', not specified type 'TABLE'.", ErrorClass.EXISTS),
        (999999, "99999", _LOCKOUT_MESSAGE, ErrorClass.TERMINAL),
        (None, None, _LOCKOUT_MESSAGE, ErrorClass.TERMINAL),
        (2003, "02000", "Object found is of type 'VIEW', not specified type 'TABLE'.", ErrorClass.MISSING),
        (
            999999,
            "99999",
            "Cannot drop Network rule A as it is associated with some network policies.",
            ErrorClass.CONFLICT,
        ),
        (None, None, "", ErrorClass.UNKNOWN),
    ],
)
def test_error_is_classified_by_code_then_message_then_sqlstate(
    number: int | None, sqlstate: str | None, message: str, error_class: ErrorClass
) -> None:
    assert classify(number, sqlstate, message) is error_class


@pytest.mark.parametrize(
    "message",
    [
        "Cannot grant future grants to a database role that is granted to a share.",
        "Cannot share a database role with future grants to it.",
    ],
)
def test_future_grant_to_shared_database_role_is_terminal(message: str) -> None:
    assert classify(None, message=message) is ErrorClass.TERMINAL


def test_drop_of_a_database_role_with_future_grants_is_a_permission_error() -> None:
    message = "Database role 'D.R' has future grants: dropping it requires MANAGE GRANTS."
    assert classify(None, message=message) is ErrorClass.PERMISSION
