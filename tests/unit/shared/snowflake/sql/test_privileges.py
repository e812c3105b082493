"""Privileges that can be granted on each object type."""

from __future__ import annotations

import pytest

from freehold.snowflake.sql.privileges import InvalidPrivilege, check_privilege, privilege_warnings

GRANTABLE = [
    ("SELECT", "TABLE"), ("select", "table"), ("INSERT", "VIEW"), ("SELECT", "DYNAMIC TABLE"), ("READ", "STAGE"),
    ("USAGE", "WAREHOUSE"), ("OPERATE", "TASK"), ("MANAGE GRANTS", "ACCOUNT"), ("MANAGE  GRANTS", "SCHEMA"),
    ("CREATE TABLE", "SCHEMA"), ("CREATE SCHEMA", "DATABASE"), ("CREATE DATABASE", "ACCOUNT"), ("APPLY", "TAG"),
    ("CREATE SNOWFLAKE.ML.FORECAST", "SCHEMA"), ("ALL PRIVILEGES", "SHARE"), ("ALL", "TABLE"),
    ("APPLY", "ROW ACCESS POLICY"), ("APPLY MASKING POLICY", "ACCOUNT"), ("USAGE", "PROCEDURE"),
    ("CREATE SPACESHIP", "SCHEMA"), ("CREATE AGENT", "SCHEMA"), ("USAGE", "MCP SERVER"), ("CREATE", "GATEWAY"),
    ("EXECUTE AUTO CLASSIFICATION", "ACCOUNT"), ("SEE", "MODEL MONITOR"),
    ("REFERENCE_USAGE", "DATABASE"), ("TELEPORT", "TABLE"), ("SELECT", "SPACESHIP"),
]  # fmt: skip
NOT_GRANTABLE = [
    ("SELECT", "WAREHOUSE"), ("USAGE", "TABLE"), ("SELECT", "SCHEMA"), ("INSERT", "STREAM"), ("OPERATE", "DATABASE"),
    ("CREATE TABLE", "TABLE"), ("MONITOR USAGE", "WAREHOUSE"), ("APPLY MASKING POLICY", "MASKING POLICY"),
    ("CREATE DATABASE", "SCHEMA"), ("CREATE TABLE", "DATABASE"), ("CREATE SCHEMA", "ACCOUNT"),
    ("CREATE ROLE", "SCHEMA"), ("CREATE SNOWFLAKE.ML.FORECAST", "ACCOUNT"), ("CREATE SPACESHIP", "TABLE"),
    ("CREATE", "TABLE"),
    ("USAGE", "SHARE"), ("WRITE", "FILE FORMAT"), ("OWNERSHIP", "TABLE"), ("ownership", "SPACESHIP"),
]  # fmt: skip


@pytest.mark.parametrize(("privilege", "object_type"), GRANTABLE)
def test_grantable_privilege_is_accepted(privilege: str, object_type: str) -> None:
    check_privilege(privilege, object_type)


@pytest.mark.parametrize(("privilege", "object_type"), NOT_GRANTABLE)
def test_privilege_of_other_object_type_is_rejected(privilege: str, object_type: str) -> None:
    with pytest.raises(InvalidPrivilege):
        check_privilege(privilege, object_type)


def test_error_lists_grantable_privileges() -> None:
    with pytest.raises(InvalidPrivilege, match=r"SELECT cannot be granted on TASK; .* APPLYBUDGET, MONITOR, OPERATE"):
        check_privilege("SELECT", "TASK")


def test_error_for_create_privilege_names_correct_container() -> None:
    with pytest.raises(InvalidPrivilege, match="CREATE DATABASE must be granted on the account, not on SCHEMA"):
        check_privilege("CREATE DATABASE", "SCHEMA")


@pytest.mark.parametrize(
    ("privilege", "object_type", "intended"),
    [
        ("SELCT", "TABLE", "SELECT"),
        ("USGAE", "WAREHOUSE", "USAGE"),
        ("CREATE TABLES", "SCHEMA", "CREATE TABLE"),
        ("MANAGE_GRANTS", "ACCOUNT", "MANAGE GRANTS"),
    ],
)
def test_privilege_with_a_typing_error_is_rejected(privilege: str, object_type: str, intended: str) -> None:
    with pytest.raises(InvalidPrivilege, match=rf"unknown privilege {privilege} .*; did you mean {intended}\?"):
        check_privilege(privilege, object_type)


def test_only_unknown_privileges_produce_warning() -> None:
    assert "TELEPORT on TABLE" in privilege_warnings("teleport", "table")[0]
    assert not any(privilege_warnings(privilege, "SCHEMA") for privilege in ("USAGE", "CREATE SPACESHIP", "ALL"))
