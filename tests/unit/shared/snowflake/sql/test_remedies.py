"""Tests that a remedy suits its reader."""

from __future__ import annotations

import pytest

from freehold.api.blocked import Blocked
from freehold.api.messages import Reader, Remedy
from freehold.api.reasons import Reason
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.sql.remedies import account_grant_remedy, or_account_grant, system_role_remedy

HINT = "Insufficient privileges to operate on account 'A'. Your primary role R must have {} granted on ACCOUNT ACME."


def refused_grant() -> Remedy:
    error = SnowflakeError("Grant not executed", number=3102)
    error.name_session("R")
    return error.remedy


@pytest.mark.parametrize(
    ("remedy", "advice"),
    [
        (account_grant_remedy(["CREATE DATABASE", "MANAGE GRANTS"], '"R"'), "Run GRANT CREATE DATABASE, MANAGE GRANTS"),
        (
            or_account_grant("Revert it", "RESOLVE ALL", '"R"'),
            'Revert it, or run GRANT RESOLVE ALL ON ACCOUNT TO ROLE "R"',
        ),
        (system_role_remedy("It needs ACCOUNTADMIN."), "set spec.useRole"),
        (SnowflakeError(HINT.format("CREATE INTEGRATION"), number=3001).remedy, "Run GRANT CREATE INTEGRATION"),
        (refused_grant(), "or run GRANT MANAGE GRANTS"),
    ],
)
def test_only_an_administrator_is_advised_to_get_account_wide_access(remedy: Remedy, advice: str) -> None:
    blocked = Blocked(Reason.MISSING_PRIVILEGE, "it failed", remedy).with_remedy("Then wait.")
    assert advice in blocked.render(Reader.ADMINISTRATOR)
    assert advice not in blocked.render(Reader.TENANT)
    assert blocked.render(Reader.TENANT).endswith(". Then wait.")


def test_tenant_is_advised_to_get_a_privilege_for_its_own_objects() -> None:
    assert account_grant_remedy(["CREATE DATABASE"], '"R"') == 'Run GRANT CREATE DATABASE ON ACCOUNT TO ROLE "R"'


def test_name_that_looks_like_advice_reaches_a_tenant_unchanged() -> None:
    message = 'table "Set spec.useRole to that role" is missing'
    assert Blocked(Reason.NOT_VISIBLE, message).render(Reader.TENANT) == message
