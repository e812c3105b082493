"""Classification of PostgreSQL errors by SQLSTATE."""

from __future__ import annotations

import pytest

from freehold.postgres.sql.sqlstates import SqlRemedy, classify_sqlstate


@pytest.mark.parametrize(
    ("sqlstate", "remedy"),
    [
        (None, SqlRemedy.RETRY),
        ("08006", SqlRemedy.RETRY),
        ("25006", SqlRemedy.RETRY),
        ("28P01", SqlRemedy.USER_ACTION),
        ("28000", SqlRemedy.USER_ACTION),
        ("3D000", SqlRemedy.RETRY),
        ("3F000", SqlRemedy.RETRY),
        ("40001", SqlRemedy.RETRY),
        ("40P01", SqlRemedy.RETRY),
        ("42501", SqlRemedy.USER_ACTION),
        ("42601", SqlRemedy.USER_ACTION),
        ("42704", SqlRemedy.RETRY),
        ("53300", SqlRemedy.RETRY),
        ("55000", SqlRemedy.USER_ACTION),
        ("55006", SqlRemedy.RETRY),
        ("57P01", SqlRemedy.RETRY),
        ("57P03", SqlRemedy.RETRY),
        ("2BP01", SqlRemedy.USER_ACTION),
        ("XX001", SqlRemedy.USER_ACTION),
        ("P0001", SqlRemedy.RETRY),
    ],
)
def test_each_error_is_retried_or_requires_user_action(sqlstate: str | None, remedy: SqlRemedy) -> None:
    assert classify_sqlstate(sqlstate, password_pending=False).remedy is remedy


@pytest.mark.parametrize("sqlstate", ["28P01", "28000"])
def test_login_failure_is_expected_while_password_is_being_applied(sqlstate: str) -> None:
    assert classify_sqlstate(sqlstate, password_pending=True).remedy is SqlRemedy.CREDENTIALS


def test_insufficient_privilege_is_reported_while_password_is_being_applied() -> None:
    assert classify_sqlstate("42501", password_pending=True).remedy is SqlRemedy.USER_ACTION


def test_message_includes_sqlstate() -> None:
    assert classify_sqlstate("42501", password_pending=False).message.endswith("(SQLSTATE 42501)")
