"""The role of `role-script --tenant` suffices for a team's manifests, and reaches nothing of another team."""

from __future__ import annotations

from typing import Any

import pytest
from typer.testing import CliRunner

from freehold.api.annotations import FORCE_DESTROY
from freehold_cli.main import app
from freehold_devstack.snowflake.sql.errors import SqlError
from tests.harness.fakes.reconciler_rig import ReconcilerRig

COMMAND = ["role-script", "--tenant", "--role=R", "--database=SALES", "--schema=COMMON.SALES", "--warehouse=SALES_WH"]
PLATFORM = [
    *(f"CREATE DATABASE {each}" for each in ("SALES", "COMMON", "FINANCE")),
    *(f"CREATE SCHEMA {each}" for each in ("COMMON.SALES", "COMMON.FINANCE")),
    *(f"CREATE WAREHOUSE {each}" for each in ("SALES_WH", "FINANCE_WH")),
    "CREATE TABLE COMMON.SALES.THEIRS (A VARCHAR)",
    "CREATE TABLE FINANCE.PUBLIC.PAY (A VARCHAR)",
    "CREATE ROLE FINANCE_READER",
    "CREATE USER CFO",
    "CREATE NETWORK POLICY OFFICE ALLOWED_IP_LIST = ('0.0.0.0/0')",
]
RAW = {"databaseName": "SALES", "schemaName": "RAW"}
COLUMNS = {"columns": [{"name": "A", "type": "NUMBER"}]}


def grant(privilege: str, **target: Any) -> tuple[str, dict[str, Any]]:
    return "GrantPrivilegesToAccountRole", {"accountRole": "SALES_READER", "privileges": [privilege], **target}


MANIFESTS: list[tuple[str, dict[str, Any]]] = [
    ("Schema", {"databaseName": "SALES", "name": "RAW"}),
    ("Table", {**RAW, "name": "ORDERS", **COLUMNS}),
    ("Table", {"databaseName": "COMMON", "schemaName": "SALES", "name": "TOTALS", **COLUMNS}),
    ("View", {**RAW, "name": "RECENT", "statement": "SELECT A FROM SALES.RAW.ORDERS"}),
    (
        "Task",
        {
            **RAW,
            "name": "LOAD",
            "warehouseName": "SALES_WH",
            "schedule": "5 MINUTES",
            "sqlStatement": "SELECT 1",
            "suspend": False,
        },
    ),
    ("DatabaseRole", {"databaseName": "SALES", "name": "READER"}),
    ("AccountRole", {"name": "SALES_READER"}),
    ("AccountRole", {"name": "SALES_ANALYST"}),
    ("AccountRoleAssignment", {"roleName": "SALES_READER", "toRole": "SALES_ANALYST"}),
    grant("USAGE", onAccountObject={"objectType": "DATABASE", "objectName": "SALES"}),
    grant("USAGE", onAccountObject={"objectType": "WAREHOUSE", "objectName": "SALES_WH"}),
    grant("USAGE", onSchema={"schemaName": "SALES.RAW"}),
    grant("SELECT", onSchemaObject={"objectType": "TABLE", "objectName": "SALES.RAW.ORDERS"}),
]


def account() -> ReconcilerRig:
    result = CliRunner().invoke(app, COMMAND)
    assert result.exit_code == 0, result.output
    rig = ReconcilerRig([*PLATFORM, *(line for line in result.output.splitlines() if not line.startswith("--"))])
    rig.warehouse = "SALES_WH"
    return rig


@pytest.mark.slow
async def test_team_creates_and_deletes_its_objects() -> None:
    rig = account()
    keys = [rig.apply(kind, f"r{index}", spec) for index, (kind, spec) in enumerate(MANIFESTS)]
    await rig.reconcile(*keys)
    assert {key: rig.sync_error(key) for key in keys} == dict.fromkeys(keys, "")
    assert await rig.reconcile(*keys) == []
    await rig.reconcile(*map(rig.delete, reversed(keys)))
    (schema,) = filter(rig.stored, keys)
    # Without RESOLVE ALL, the schema could contain hidden objects.
    assert "cannot verify that schema" in rig.sync_error(schema)
    rig.stored(schema)["metadata"]["annotations"] = {FORCE_DESTROY: "true"}
    await rig.reconcile(schema)
    assert not rig.claims


@pytest.fixture(scope="module")
def rig() -> ReconcilerRig:
    rig = account()
    for each in (
        "CREATE ROLE MINE",
        "CREATE TAG COMMON.SALES.LABEL",
        "CREATE PASSWORD POLICY COMMON.SALES.WEAK",
        "CREATE MASKING POLICY COMMON.SALES.CLEAR AS (V VARCHAR) RETURNS VARCHAR -> V",
    ):
        rig.sql(each, role="R")
    return rig


@pytest.mark.parametrize(
    "statement",
    [
        "CREATE DATABASE OTHER",
        "CREATE WAREHOUSE OTHER",
        "CREATE USER OTHER",
        "CREATE SHARE OTHER",
        "CREATE NETWORK POLICY OTHER",
        "CREATE NOTIFICATION INTEGRATION OTHER TYPE = EMAIL ENABLED = TRUE",
        "CREATE SCHEMA COMMON.OTHER",
        "CREATE TABLE COMMON.FINANCE.OTHER (A NUMBER)",
        "DESCRIBE TABLE FINANCE.PUBLIC.PAY",
        "DROP DATABASE SALES",
        "ALTER WAREHOUSE SALES_WH SET WAREHOUSE_SIZE = XLARGE",
        "ALTER ACCOUNT SET NETWORK_POLICY = OFFICE",
        "ALTER ACCOUNT SET PASSWORD POLICY COMMON.SALES.WEAK",
        "ALTER USER CFO SET PASSWORD POLICY COMMON.SALES.WEAK",
        "ALTER TABLE COMMON.SALES.THEIRS MODIFY COLUMN A SET MASKING POLICY COMMON.SALES.CLEAR",
        "ALTER TABLE COMMON.SALES.THEIRS SET TAG COMMON.SALES.LABEL = 'x'",
        "GRANT SELECT ON TABLE COMMON.SALES.THEIRS TO ROLE MINE",
        "GRANT USAGE ON WAREHOUSE FINANCE_WH TO ROLE MINE",
        "GRANT OWNERSHIP ON USER CFO TO ROLE MINE",
        "GRANT ROLE FINANCE_READER TO ROLE MINE",
        "GRANT ROLE SYSADMIN TO ROLE MINE",
        "GRANT ROLE R TO ROLE MINE",
        "GRANT MANAGE GRANTS ON ACCOUNT TO ROLE MINE",
        "GRANT SELECT ON FUTURE TABLES IN DATABASE SALES TO ROLE MINE",
    ],
)
def test_snowflake_refuses_statement_beyond_the_team(rig: ReconcilerRig, statement: str) -> None:
    with pytest.raises(SqlError, match=r"(?i)insufficient privileges|not authorized"):
        rig.sql(statement, role="R")


def test_objects_of_other_teams_are_not_listed(rig: ReconcilerRig) -> None:
    assert "FINANCE" not in {each["name"] for each in rig.sql("SHOW DATABASES", role="R")}


def test_account_privileges_reach_no_object_of_another_role(rig: ReconcilerRig) -> None:
    held = {each["privilege"] for each in rig.sql("SHOW GRANTS TO ROLE R") if each["granted_on"] == "ACCOUNT"}
    assert held == {"CREATE ROLE", "EXECUTE ALERT", "EXECUTE TASK"}


async def test_team_creates_its_own_database_and_user() -> None:
    result = CliRunner().invoke(app, ["role-script", "--tenant", "--role=R", "--create=database", "--create=user"])
    assert result.exit_code == 0, result.output
    assert "- create warehouses, integrations" in result.output
    rig = ReconcilerRig([line for line in result.output.splitlines() if not line.startswith("--")])
    keys = [rig.apply(kind, "own", {"name": "OWN"}) for kind in ("Database", "User", "Warehouse")]
    await rig.reconcile(*keys)
    assert [bool(rig.sync_error(key)) for key in keys] == [False, False, True]


@pytest.mark.parametrize(
    "options",
    [
        ["--create=database"],
        ["--tenant", "--role=R", "--create=user"],
        ["--tenant", "--database=D"],
        ["--tenant", "--role=R"],
        ["--tenant", "--role=R", "--database=D", "--absence=manage-grants"],
        ["--warehouse=A", "--warehouse=B"],
    ],
)
def test_invalid_options_exit_with_usage_error(options: list[str]) -> None:
    assert CliRunner().invoke(app, ["role-script", *options]).exit_code == 2
