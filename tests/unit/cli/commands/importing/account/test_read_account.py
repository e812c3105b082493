"""Import of an emulated account. The round trip of each kind is in `tests/reliability/properties`."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from freehold.base.identity import Identity, Name
from freehold.claims.store import parse_claim
from freehold.snowflake.client.errors import LoginFailed, OutcomeUnknown, SnowflakeError
from freehold.snowflake.client.reads import show_cache
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.observation import Row
from freehold.snowflake.model.unknown_properties import HarmlessValues
from freehold.snowflake.registry.markers import marker_name
from freehold_cli.commands.importing.access.resources import GRANT_KINDS
from freehold_cli.commands.importing.account.claimed import read_claimed
from freehold_cli.commands.importing.account.read import NothingSelected, read_account
from freehold_cli.commands.importing.account.scope import ImportScope
from freehold_cli.commands.importing.result import ImportResult, PropertyNote
from freehold_cli.library.account import inventory as inventory_module
from freehold_cli.library.account.inventory import Inventory
from freehold_cli.library.account.reader import AccountReader, Progress
from freehold_cli.library.account.selection import Selection
from tests.harness.fakes.emulated_account import ACCOUNT_FACTS
from tests.harness.fakes.reconciler import SETTINGS
from tests.harness.fakes.reconciler_rig import ReconcilerRig

pytestmark = pytest.mark.slow

SETUP = ("CREATE ROLE R", "CREATE WAREHOUSE W", "CREATE DATABASE D", "CREATE SCHEMA D.S")
NEW_USER = {"name": "U", "loginName": "U", "disabled": False, "type": "PERSON"}
NEW_WAREHOUSE = {
    "name": "W", "warehouseType": "STANDARD", "warehouseSize": "XSMALL", "maxClusterCount": 1, "minClusterCount": 1,
    "scalingPolicy": "STANDARD", "autoSuspend": 600, "autoResume": True, "enableQueryAcceleration": True,
    "queryAccelerationMaxScaleFactor": 8, "generation": "2",
}  # fmt: skip
MASKED_TABLE = (
    "CREATE MASKING POLICY D.S.M AS (V VARCHAR) RETURNS VARCHAR -> V",
    "CREATE TABLE D.S.T (A VARCHAR MASKING POLICY D.S.M, PRIMARY KEY (A))",
)


def account(*statements: str) -> ReconcilerRig:
    rig = ReconcilerRig((*SETUP, *statements))
    rig.role, rig.warehouse = "ACCOUNTADMIN", "W"
    return rig


async def read(
    rig: ReconcilerRig, provider_role: str = "ACCOUNTADMIN", ignored: Sequence[str] = (), **options: Any
) -> ImportResult:
    async with rig.client() as client:
        session = replace(ACCOUNT_FACTS, role=rig.role)
        reader = AccountReader(client, SETTINGS.with_role(rig.role), session)
        inventory = Inventory(reader, Progress())
        claimed = await read_claimed(reader, inventory, list(map(parse_claim, rig.claims)), None)
        selection = Selection.parse(**options, known_kinds=KINDS)
        scope = ImportScope(reader, selection, inventory, Progress(), claimed, provider_role)
        return await read_account(replace(scope, harmless=HarmlessValues(ignored)))


def specs(result: ImportResult) -> dict[str, Mapping[str, Any]]:
    return {
        f"{each.kind} {'.'.join(each.name)}": each.spec for each in result.resources if each.kind not in GRANT_KINDS
    }


def reasons(result: ImportResult) -> dict[str, str]:
    return {each.source: each.reason for each in result.skipped}


async def test_new_objects_have_only_their_names_and_what_decides_cost_or_login() -> None:
    result = await read(account("CREATE USER U"))
    assert specs(result) == {
        "AccountRole R": {"name": "R"},
        "Database D": {"name": "D"},
        "Schema D.S": {"databaseName": "D", "name": "S"},
        "Warehouse W": NEW_WAREHOUSE,
    }
    assert {reasons(result)[each] for each in ("role SYSADMIN", "database SNOWFLAKE", "schema D.PUBLIC")} == {
        "system object"
    }
    assert (result.failures, result.gaps, result.types_without_kind) == ((), (), ())


async def test_parameter_is_written_only_where_it_is_set() -> None:
    rig = account(
        "ALTER ACCOUNT SET DATA_RETENTION_TIME_IN_DAYS = 7", "ALTER SCHEMA D.S SET DATA_RETENTION_TIME_IN_DAYS = 1"
    )
    found = specs(await read(rig))
    assert found["AccountParameter DATA_RETENTION_TIME_IN_DAYS"]["value"] == "7"
    assert [found[each].get("dataRetentionTimeInDays") for each in ("Database D", "Schema D.S")] == [None, 1]


async def test_owner_becomes_use_role_and_can_be_selected() -> None:
    rig = account(
        "CREATE NETWORK POLICY P ALLOWED_IP_LIST = ('192.0.2.1')",
        "GRANT USAGE ON DATABASE D TO ROLE R",
        "GRANT ROLE R TO ROLE ACCOUNTADMIN",
        *(f"GRANT OWNERSHIP ON {each} TO ROLE R" for each in ("SCHEMA D.S", "NETWORK POLICY P")),
    )
    found = specs(await read(rig, owners=["r"]))
    assert {name: each["useRole"] for name, each in found.items()} == {"NetworkPolicy P": "R", "Schema D.S": "R"}


async def test_unreadable_network_policy_is_not_written_as_one_that_allows_nothing() -> None:
    rig = account(
        "CREATE NETWORK POLICY P ALLOWED_IP_LIST = ('192.0.2.1')", "GRANT OWNERSHIP ON NETWORK POLICY P TO ROLE R"
    )
    result = await read(rig, kinds=["NetworkPolicy"])
    assert (specs(result), len(result.gaps)) == ({}, 1)


async def test_scim_user_is_skipped_and_password_is_only_noted() -> None:
    rig = account(
        "CREATE ROLE OKTA_PROVISIONER",
        "CREATE USER SYNCED",
        "GRANT OWNERSHIP ON USER SYNCED TO ROLE OKTA_PROVISIONER",
        "CREATE USER U PASSWORD = 'Correct-Horse-9'",
    )
    result = await read(rig, kinds=["User"])
    assert specs(result) == {"User U": NEW_USER}
    assert result.resources[0].notes[0].startswith("password is set in Snowflake and is not managed")
    assert "identity provider" in reasons(result)["user SYNCED"]


async def test_table_is_imported_on_request_and_its_policies_stay_separate() -> None:
    rig = account(*MASKED_TABLE)
    result = await read(rig, schemas=["D.S"])
    assert reasons(result)["table D.S.T"] == "tables and views need --kind"
    assert [each.kind for each in result.resources] == ["MaskingPolicy", "Schema"]
    assert len(result.undeclared_attachments) == 1
    found = specs(await read(rig, schemas=["D.S"], kinds=["all"]))
    assert list(found) == ["MaskingPolicy D.S.M", "Schema D.S", "Table D.S.T", "MaskingPolicyApplication D.S.T.A"]
    assert found["Table D.S.T"]["columns"] == [{"name": "A", "type": "VARCHAR"}]


@pytest.mark.parametrize(
    ("kind", "definition"),
    [
        ("Table", "TABLE D.S.X (A VARCHAR {column}, B VARCHAR) {policies}"),
        ("View", "VIEW D.S.X (A {column}, B) {policies} AS SELECT 'a' AS A, 'b' AS B"),
    ],
)
async def test_every_policy_of_a_requested_table_or_view_gets_a_resource(kind: str, definition: str) -> None:
    column = "WITH MASKING POLICY D.S.M WITH PROJECTION POLICY D.S.P"
    policies = "WITH ROW ACCESS POLICY D.S.R ON (B) WITH AGGREGATION POLICY D.S.G WITH JOIN POLICY D.S.J"
    rig = account(
        *MASKED_TABLE,
        "DROP TABLE D.S.T",
        "CREATE ROW ACCESS POLICY D.S.R AS (V VARCHAR) RETURNS BOOLEAN -> FALSE",
        "CREATE AGGREGATION POLICY D.S.G AS () RETURNS AGGREGATION_CONSTRAINT -> NO_AGGREGATION_CONSTRAINT()",
        "CREATE JOIN POLICY D.S.J AS () RETURNS JOIN_CONSTRAINT -> JOIN_CONSTRAINT(JOIN_REQUIRED => TRUE)",
        "CREATE PROJECTION POLICY D.S.P AS () RETURNS PROJECTION_CONSTRAINT -> PROJECTION_CONSTRAINT(ALLOW => FALSE)",
        f"CREATE {definition.format(column=column, policies=policies)}",
    )
    result = await read(rig, schemas=["D.S"], kinds=[kind])
    relation, *attachments = result.resources
    assert (relation.kind, result.failures) == (kind, ())
    assert "Policy" not in str(relation.spec)
    assert sorted(attachment.spec["policyName"] for attachment in attachments) == [f"D.S.{name}" for name in "GJMPR"]


async def test_policy_of_a_table_is_imported_although_the_role_cannot_list_it() -> None:
    rig = account(*MASKED_TABLE, "CREATE MASKING POLICY D.S.LISTED AS (V VARCHAR) RETURNS VARCHAR -> '*'")
    rig.rewrite_rows = lambda _statement, rows: (row for row in rows if row.get("name") != "M")
    result = await read(rig, schemas=["D.S"], kinds=["Table"])
    assert [resource.kind for resource in result.resources] == ["Table", "MaskingPolicyApplication"]


async def test_claimed_objects_and_policies_are_skipped() -> None:
    rig, adopt = account(*MASKED_TABLE), {"managementPolicies": {"adoptionPolicy": "adopt"}}
    application = {"policyName": "D.S.M", "tableName": "D.S.T", "columnName": "A", **adopt}
    await rig.reconcile(
        rig.apply("Database", "d", {"name": "D", **adopt}), rig.apply("MaskingPolicyApplication", "m", application)
    )
    result = await read(rig, databases=["D"], kinds=["all"])
    assert reasons(result)["database D"] == "already claimed"
    assert list(specs(result)) == ["MaskingPolicy D.S.M", "Schema D.S", "Table D.S.T"]
    assert specs(result)["Table D.S.T"]["columns"] == [{"name": "A", "type": "VARCHAR"}]


async def test_registry_and_its_marked_objects_are_skipped() -> None:
    marker = marker_name(Identity(ACCOUNT_FACTS.key, "WAREHOUSE", Name(("W",))).hash)
    rig = account(
        f'CREATE VIEW D.S."{marker}" AS SELECT 1 AS ID', "GRANT OWNERSHIP ON ALL VIEWS IN SCHEMA D.S TO ROLE R"
    )
    result = await read(rig, kinds=["all"])
    assert specs(result) == {}
    assert reasons(result)["warehouse W"] == "already claimed, according to the registry"


async def test_types_without_a_kind_and_hidden_objects_are_reported() -> None:
    rig = account("CREATE DBT PROJECT D.S.E", "CREATE SECURE VIEW D.S.V AS SELECT 1 AS A", "CREATE USER U")
    assert (await read(rig)).types_without_kind == ("DBT PROJECT",)
    for each in ("USAGE ON WAREHOUSE W", "USAGE ON DATABASE D", "USAGE ON SCHEMA D.S", "SELECT ON VIEW D.S.V"):
        rig.sql(f"GRANT {each} TO ROLE R")
    rig.role = "R"
    result = await read(rig, kinds=["View", "User"])
    assert (result.resources, result.failures) == ((), ())
    assert [gap.subject[:28] for gap in result.gaps] == [
        "user U",
        "view D.S.V",
        "objects on which role R has ",
    ]


async def test_columns_of_an_attachment_are_printed_as_in_sql() -> None:
    add = "ALTER TABLE D.S.T ADD DATA METRIC FUNCTION SNOWFLAKE.CORE.NULL_COUNT ON (ID)"
    result = await read(account("CREATE TABLE D.S.T (ID INT)", add), kinds=["DataMetricFunctionAttachment"])
    (attachment,) = result.resources
    assert " (ID)" in attachment.source


async def test_tags_of_system_objects_are_not_read() -> None:
    rig = account("CREATE TAG D.S.T", "ALTER WAREHOUSE W SET TAG D.S.T = 'v'")
    assert list(specs(await read(rig, kinds=["TagAssociation"]))) == ["TagAssociation D.S.T.W"]
    assert not [each for each in rig.queries if '"SNOWFLAKE"' in each and "TAG_REFERENCES" in each]


async def test_pattern_without_a_match_is_an_error() -> None:
    with pytest.raises(NothingSelected, match=r"--schema: no schema .* matches D\.TYPO"):
        await read(account(), schemas=["D.TYPO"])


@pytest.mark.parametrize("is_error", [False, True])
async def test_list_at_the_row_limit_is_read_by_container_and_in_pages(
    monkeypatch: pytest.MonkeyPatch, is_error: bool
) -> None:
    limit, names = 5, [f"T{number}" for number in range(7)]
    monkeypatch.setattr(inventory_module, "SHOW_ROW_LIMIT", limit)
    monkeypatch.setattr(show_cache, "PAGE_SIZE", 2)
    rig = account(*(f"CREATE TABLE D.S.{each} (A INT)" for each in names))

    def cut(text: str, rows: Sequence[Row]) -> Sequence[Row]:
        if is_error and len(rows) > limit and text.startswith("SHOW TABLES"):
            raise SnowflakeError("SQL compilation error: the result exceeds the limit", number=90153)
        return rows[:limit] if text.startswith("SHOW TABLES") else rows

    rig.rewrite_rows = cut
    assert list(specs(await read(rig, kinds=["Table"]))) == [f"Table D.S.{each}" for each in names]


async def test_statements_grow_only_with_the_objects_that_have_details() -> None:
    async def count(*statements: str, **options: Any) -> int:
        await read(rig := account(*statements), **options)
        return len(rig.queries)

    tables = [f"CREATE TABLE D.S.T{number} (A INT)" for number in range(2)]
    assert await count("CREATE SCHEMA D.OTHER", *tables) - await count() == 1
    assert await count(*tables, kinds=["Table"]) - await count(tables[0], kinds=["Table"]) == 2


KEYED = "CREATE TABLE D.S.P (A INT PRIMARY KEY)"


@pytest.mark.parametrize(
    ("statements", "source", "name"),
    [
        ((KEYED, "CREATE TABLE D.PUBLIC.P (A INT CHECK (A > 0))"), "table D.PUBLIC.P", "constraints.check"),
        (
            (
                KEYED,
                "CREATE TABLE D.S.T (A INT REFERENCES D.S.P MATCH SIMPLE)",
                "CREATE TABLE D.S.U (A INT REFERENCES D.S.P)",
            ),
            "table D.S.T",
            "constraints.match",
        ),
        (("SELECT SYSTEM$ENABLE_BEHAVIOR_CHANGE_BUNDLE('2026_08')",), "the account", "bundle_2026_08"),
    ],
)
async def test_value_that_is_not_written_is_a_failure_unless_it_is_ignored(
    statements: Sequence[str], source: str, name: str
) -> None:
    rig = account(*statements)
    (failure,) = (await read(rig, kinds=["all"])).failures
    assert failure.source == source
    assert name in failure.reason
    assert not (await read(rig, ignored=[name], kinds=["all"])).failures


@pytest.mark.parametrize(
    ("statements", "source", "name"),
    [
        (("CREATE SHARE E", "CREATE SHARE H", "GRANT USAGE ON DATABASE D TO SHARE H"), "share H", "reference_usage"),
        (("CREATE TAG D.S.G", "CREATE SHARE E"), "share E", "tags"),
        (("CREATE STAGE D.S.X URL = 's3://b/'",), "stage D.S.X", "encryption"),
        (
            (KEYED, "CREATE SEMANTIC VIEW D.S.X TABLES (D.S.P) DIMENSIONS (P.A AS A)"),
            "semantic view D.S.X",
            "max_staleness",
        ),
    ],
)
async def test_value_that_snowflake_never_shows_is_only_noted(
    statements: Sequence[str], source: str, name: str
) -> None:
    result = await read(account(*statements), kinds=["all"])
    assert (result.not_shown, result.failures, result.gaps) == ((PropertyNote(source, name),), (), ())


async def test_key_without_its_table_reports_its_properties() -> None:
    rig = account(KEYED, "CREATE TABLE D.S.T (A INT REFERENCES D.S.P MATCH SIMPLE DEFERRABLE)")
    (failure,) = (await read(rig, kinds=["TableConstraint"])).failures
    assert "cannot write deferrability, match." in failure.reason


async def test_constraints_and_policy_arguments_cost_no_statement_for_each_object() -> None:
    rig = account(
        *(f"CREATE TABLE D.S.T{each} (A INT)" for each in range(3)),
        *(f"CREATE ROW ACCESS POLICY D.S.P{each} AS (A NUMBER(9, {each})) RETURNS BOOLEAN -> TRUE" for each in (1, 2)),
    )
    found = specs(await read(rig, kinds=["Table", "RowAccessPolicy"]))
    for each in (1, 2):
        assert found[f"RowAccessPolicy D.S.P{each}"]["signature"] == [{"name": "A", "type": f"NUMBER(9,{each})"}]
    for word in ("GET_DDL", "CHECK_CONSTRAINTS", "REFERENTIAL_CONSTRAINTS"):
        assert sum(word in each for each in rig.queries) == 1


async def test_outage_fails_the_import() -> None:
    def fail(text: str, rows: Sequence[Row]) -> Sequence[Row]:
        if text.startswith(("SHOW PARAMETERS", "SELECT 1")):
            raise OutcomeUnknown("no response")
        return rows

    (rig := account()).rewrite_rows = fail
    with pytest.raises(LoginFailed):
        await read(rig)


@pytest.mark.parametrize("assume_applied", [False, True])
async def test_adoption_sends_a_secret_unless_it_is_assumed_to_be_applied(assume_applied: bool) -> None:
    rig = account("CREATE SECRET D.S.K TYPE = GENERIC_STRING SECRET_STRING = 'old'")
    spec = {"databaseName": "D", "schemaName": "S", "name": "K", "secretString": {"name": "s", "key": "k"}}
    policies = {"adoptionPolicy": "adopt", "assumeApplied": assume_applied, "driftPolicy": "correct"}
    key, rig.secrets["s"] = (
        rig.apply("SecretWithGenericString", "k", {**spec, "managementPolicies": policies}),
        ("1", {"k": "a"}),
    )
    assert len(await rig.reconcile(key)) == (not assume_applied)
    # As after a kill between the proof of ownership and the status.
    del rig.stored(key)["status"]
    assert len(await rig.reconcile(key)) == (not assume_applied)
    rig.secrets["s"] = "1", {"k": "b"}
    assert len(await rig.reconcile(key)) == 1


SCIM = (
    'CREATE ROLE "idp"',
    'GRANT ROLE "idp" TO ROLE ACCOUNTADMIN',
    "CREATE SECURITY INTEGRATION I TYPE = SCIM SCIM_CLIENT = 'GENERIC' RUN_AS_ROLE = '\"idp\"' ENABLED = TRUE",
    'GRANT CREATE USER, CREATE ROLE ON ACCOUNT TO ROLE "idp"',
)


async def test_users_groups_and_members_of_a_custom_scim_role_are_skipped() -> None:
    rig = account(*SCIM, "CREATE USER U")
    for each in ("CREATE USER SYNCED", "CREATE ROLE G", "GRANT ROLE G TO USER SYNCED", "GRANT ROLE G TO ROLE SYSADMIN"):
        rig.sql(each, "idp")
    result = await read(rig, kinds=["User", "AccountRole", "RoleAccess"])
    assert set(specs(result)) == {"User U", "AccountRole R", "AccountRole idp"}
    assert reasons(result)["user SYNCED"] == "managed by an identity provider through role idp"
    assert reasons(result)["ROLE G TO USER SYNCED"] == "role granted by SCIM"
    assert reasons(result)["ROLE G TO ROLE SYSADMIN"] == "member of a group of SCIM"
    assert list(specs(await read(rig, kinds=["User"], owners=['"idp"']))) == ["User SYNCED"]


async def test_organization_users_their_groups_and_their_memberships_are_skipped() -> None:
    origins = {"SYNCED": True, "HIDDEN": None, "U": False}
    rig = account("CREATE ROLE G", "GRANT ROLE G TO ROLE SYSADMIN")
    for user in origins:
        rig.sql(f"CREATE USER {user}")
        rig.sql(f"GRANT ROLE G TO USER {user}")
    rig.sql("GRANT ROLE R TO USER SYNCED")

    def with_origin(text: str, rows: Sequence[Row]) -> Sequence[Row]:
        if text.startswith("SHOW USERS"):
            return [{**row, "is_from_organization_user": origins.get(str(row["name"]), False)} for row in rows]
        if text.startswith("SHOW ROLES"):
            return [{**row, "is_from_organization_user_group": "Y" if row["name"] == "G" else "N"} for row in rows]
        return rows

    rig.rewrite_rows = with_origin
    result = await read(rig, kinds=["User", "AccountRole", "RoleAccess"])
    assert (set(specs(result)), result.failures, result.unknown) == ({"User U", "User HIDDEN", "AccountRole R"}, (), ())
    assert reasons(result)["user SYNCED"] == reasons(result)["role G"] == "managed by the organization"
    assert reasons(result)["ROLE G TO USER SYNCED"] == "role granted by the organization"
    assert [resource.spec for resource in result.resources if resource.kind == "RoleAccess"] == [
        {"roleName": "G", "members": {"roles": ["SYSADMIN"], "users": ["U"]}},
        {"roleName": "R", "members": {"users": ["SYNCED"]}},
    ]


async def test_unreadable_scim_role_is_found_by_its_people() -> None:
    rig = account(*SCIM, "CREATE USER KIM", 'GRANT OWNERSHIP ON USER KIM TO ROLE "idp"')
    rig.rewrite_rows = lambda text, rows: () if text.startswith("DESCRIBE SECURITY INTEGRATION") else rows
    result = await read(rig, kinds=["User"])
    assert result.gaps == ()
    assert reasons(result)["user KIM"] == "managed by an identity provider through role idp"


async def test_iceberg_tables_have_the_type_of_their_catalog() -> None:
    arn = "'arn:aws:iam::123456789012:role/r'"
    rig = account(
        "CREATE EXTERNAL VOLUME V STORAGE_LOCATIONS = "
        f"((NAME = 'a' STORAGE_PROVIDER = 'S3' STORAGE_BASE_URL = 's3://b/' STORAGE_AWS_ROLE_ARN = {arn}))",
        f"CREATE CATALOG INTEGRATION C CATALOG_SOURCE = GLUE TABLE_FORMAT = ICEBERG GLUE_AWS_ROLE_ARN = {arn} "
        "GLUE_CATALOG_ID = '123456789012' CATALOG_NAMESPACE = 'n' ENABLED = TRUE",
        *(f"CREATE ICEBERG TABLE D.S.{t} EXTERNAL_VOLUME = 'V' CATALOG = 'C' CATALOG_TABLE_NAME = '{t}'" for t in "AB"),
    )
    assert [each["catalogType"] for each in specs(await read(rig, kinds=["IcebergTable"])).values()] == ["GLUE"] * 2
    assert rig.queries.count('DESCRIBE CATALOG INTEGRATION "C"') == 1


@pytest.mark.parametrize(
    "header",
    [
        'FUNCTION "F"("A" NUMBER(38,0), "B" VARCHAR DEFAULT null)',
        'FUNCTION D.S.F("A" NUMBER(38,0), "B" VARCHAR(16777216) DEFAULT null)',
        '"F"(A NUMBER, B VARCHAR DEFAULT null)',
        'FUNCTION "F"("A" INTEGER, "B" STRING DEFAULT null)',
    ],
    ids=["usual", "qualified", "as in the SQL reference", "ENABLE_GET_DDL_USE_DATA_TYPE_ALIAS"],
)
async def test_default_of_an_argument_is_read_from_each_form_of_get_ddl(header: str) -> None:
    rig = account("CREATE FUNCTION D.S.F(A INT, B STRING DEFAULT NULL) RETURNS INT AS 'A'")
    ddl = f"CREATE OR REPLACE {header}\nRETURNS NUMBER(38,0)\nAS 'A';"
    rig.rewrite_rows = lambda text, rows: [{"ddl": ddl}] if "GET_DDL" in text else rows
    (spec,) = specs(await read(rig, kinds=["FunctionSQL"])).values()
    assert [(each["name"], each.get("defaultValue")) for each in spec["arguments"]] == [("A", None), ("B", "null")]


def test_importer_has_no_name_of_a_kind() -> None:
    cli = Path(inventory_module.__file__).parents[2]
    modules = [*cli.glob("library/account/*.py"), *cli.glob("commands/importing/**/*.py")]
    # The resource types of other tools can only be mapped by name.
    files = (each for each in modules if each.parent.name not in ("terraform", "permifrost"))
    words = {(each.name, word) for each in files for word in re.findall(r'"(\w+)"', each.read_text())}
    assert not [each for each in words if each[1] in KINDS]


def test_every_binding_kind_declares_how_it_is_imported() -> None:
    # The adoption of a credential would rotate it.
    bindings = (each for each in KINDS.values() if each.has_bindings and not each.credential)
    assert {each.name for each in bindings if not each.imports.searches} == set(GRANT_KINDS)


@pytest.mark.parametrize(
    ("source", "cells", "reason"),
    [
        ("user NEW", {"type": "ROBOT"}, "its type is ROBOT, which Freehold does not support"),
        ("warehouse NEW", {"type": "QUANTUM"}, "its type is QUANTUM, which Freehold does not support"),
        ("database NEW", {"kind": "LAKE"}, "no kind manages this type of database"),
        ("task D.S.NEW", {"state": "idle"}, "suspend is left out, because its value in Snowflake is not recognized"),
    ],
)
async def test_new_type_or_state_is_noted(source: str, cells: dict[str, str], reason: str) -> None:
    rig = account(f"CREATE {source}{' AS SELECT 1' if source.startswith('task') else ''}")
    rig.rewrite_rows = lambda _, rows: [{**row, **cells} if row.get("name") == "NEW" else row for row in rows]
    result = await read(rig, kinds=["Task", "Warehouse"] if source.startswith("task") else [])
    assert (reasons(result)[source], result.failures, result.gaps) == (reason, (), ())
    assert specs(result)["Warehouse W"] == NEW_WAREHOUSE


async def test_interactive_table_is_named_as_skipped() -> None:
    result = await read(account("CREATE INTERACTIVE TABLE D.S.T (A INT) CLUSTER BY (A)"), kinds=["all"])
    assert reasons(result)["table D.S.T"] == "no kind manages this type of table"
    assert result.types_without_kind == ("INTERACTIVE TABLE",)
