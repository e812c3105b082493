"""Import of the grants of an emulated account."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import pytest

from freehold.claims.store import parse_claim
from freehold.snowflake.access.listed_grant import Principal
from freehold.snowflake.grants.grant import parse_row
from freehold_cli.commands.importing.access.filters import GrantFilter
from freehold_cli.commands.importing.access.read import read_access
from freehold_cli.commands.importing.manifests import RenderOptions, render_folder
from freehold_cli.commands.importing.result import ImportResult
from freehold_cli.library.account import grant_listings
from freehold_cli.library.account.inventory import Inventory
from freehold_cli.library.account.reader import Progress
from freehold_cli.library.account.selection import Selection
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.granted_account import account_reader, granted_account
from tests.harness.fakes.grants.used_account import granted_used_account
from tests.harness.importing.kustomization import build_files

pytestmark = pytest.mark.slow

READ_S = {"roleName": "READER", "schemas": [{"name": "D.S", "level": "Read", "types": ["TABLE", "VIEW"]}]}


async def read(estate: Estate, *own: Principal, **selection: Any) -> ImportResult:
    """`own` are Freehold's role and user."""
    async with account_reader(estate) as reader:
        inventory, claims = Inventory(reader, Progress()), map(parse_claim, estate.claims)
        return await read_access(
            reader, Selection(**selection), inventory, Progress(), claims, grant_filter=GrantFilter(own)
        )


def role_access(result: ImportResult) -> dict[str, Mapping[str, Any]]:
    return {".".join(each.name): each.spec for each in result.resources if each.kind == "RoleAccess"}


async def test_access_is_written_as_role_access_where_it_has_a_field() -> None:
    result = await read(granted_account())
    assert role_access(result) == {
        "D.DR": {"databaseRole": "D.DR", "schemas": [{"name": "D.S", "privileges": ["USAGE"]}]},
        "READER": READ_S,
        "TEAM": {
            "roleName": "TEAM",
            "memberOf": ["D.DR", "READER"],
            "members": {"users": ["JANE"], "roles": ["SYSADMIN"]},
            "warehouses": [{"name": "W", "level": "Use"}],
            "databases": [{"name": "SNOWFLAKE", "privileges": ["IMPORTED PRIVILEGES"]}],
        },
        "odd.role": {
            "roleName": "odd.role",
            "members": {"users": ["JOE"]},
            "objects": [
                {"type": "FUNCTION", "name": "D.S.F(NUMBER)", "privileges": ["USAGE"]},
                {"type": "TABLE", "name": "D.S.T1", "level": "Read"},
            ],
        },
    }
    assert {each.reason for each in result.skipped} == {"built-in grant", "ownership is not imported as a grant"}
    assert not result.gaps


@pytest.mark.parametrize(
    "statements",
    [
        (),
        (
            "CREATE SCHEMA D.OTHER",
            "CREATE SCHEMA D.THIRD",
            "CREATE TABLE D.OTHER.T (N INT)",
            "CREATE DYNAMIC TABLE D.S.DYNAMIC TARGET_LAG = '1 hour' WAREHOUSE = W AS SELECT N FROM D.S.T1",
            'CREATE TABLE D.S."*" (N INT)',
            "CREATE STAGE D.S.FILES",
            *(
                f"GRANT {privilege} ON {scope} {objects} IN DATABASE D TO ROLE READER"
                for privilege, objects in (
                    ("USAGE", "SCHEMAS"),
                    ("SELECT", "TABLES"),
                    ("SELECT", "VIEWS"),
                    ("READ", "STAGES"),
                )
                for scope in ("ALL", "FUTURE")
            ),
            "REVOKE SELECT ON TABLE D.S.T2 FROM ROLE READER",
            'GRANT SELECT ON TABLE D.S."*" TO ROLE TEAM',
            "GRANT SELECT ON DYNAMIC TABLE D.S.DYNAMIC TO ROLE TEAM",
            "CREATE DATABASE ROLE D.LOCAL",
            *(f"GRANT SELECT ON {each} VIEWS IN SCHEMA D.S TO DATABASE ROLE D.LOCAL" for each in ("ALL", "FUTURE")),
            "GRANT DATABASE ROLE D.DR TO DATABASE ROLE D.LOCAL",
            "GRANT OWNERSHIP ON FUTURE SCHEMAS IN DATABASE D TO ROLE TEAM",
            "GRANT OWNERSHIP ON FUTURE PIPES IN SCHEMA D.S TO DATABASE ROLE D.LOCAL",
            "ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'",
            "GRANT INHERITED UPDATE ON ALL TABLES IN SCHEMA D.S TO ROLE TEAM",
        ),
    ],
    ids=["regular", "irregular"],
)
async def test_applying_the_output_writes_nothing_and_leaves_nothing_to_import(statements: tuple[str, ...]) -> None:
    estate = granted_used_account(*statements)
    selection = {"roles": ("READER", "TEAM", "odd.role"), "databases": ("D",)}
    folder = render_folder(await read(estate, **selection), RenderOptions())
    assert not folder.result.failures
    assert not [each for each in estate.queries if each.startswith("SHOW GRANTS ON WAREHOUSE")], "read by object"
    for manifest in build_files(folder.files):
        estate.apply(manifest["kind"], manifest["metadata"]["name"], manifest["spec"])
    assert (await estate.settle(), estate.errors) == ([], {})
    rows = [row for role in selection["roles"] for row in estate.sql(f'SHOW GRANTS TO ROLE "{role}"')]
    # No resource can declare a grant on a class, so the rows that IMPORTED PRIVILEGES adds for them need no query.
    assert {row["granted_on"] for row in rows if not parse_row(row)} == {"CLASS"}, "a row needs a query by object"
    assert (await read(estate, **selection)).resources == ()

    estate.sql("GRANT MONITOR ON WAREHOUSE W TO ROLE READER")
    assert list(role_access(await read(estate, **selection))) == ["READER.2"]


async def test_inherited_grants_that_make_up_a_level_become_an_entry() -> None:
    estate = granted_account(
        "ALTER ACCOUNT SET FEATURE_RBAC_INHERITED_GRANTS = 'ENABLED'",
        "CREATE ROLE HEIR",
        "GRANT USAGE ON DATABASE D TO ROLE HEIR",
        "GRANT INHERITED USAGE ON ALL SCHEMAS IN DATABASE D TO ROLE HEIR",
        "GRANT INHERITED SELECT, INSERT ON ALL TABLES IN DATABASE D TO ROLE HEIR",
    )
    result = await read(estate, roles=("HEIR",))
    entry = {"name": "D.*", "level": "Read", "types": ["TABLE"], "inherited": True}
    assert role_access(result) == {"HEIR": {"roleName": "HEIR", "schemas": [entry]}}
    assert [resource.spec["privileges"] for resource in result.resources[1:]] == [["INSERT"]]


async def test_share_and_grant_option_go_to_the_other_kinds() -> None:
    estate = granted_used_account()
    estate.role = "ACCOUNTADMIN"
    specs = [each.spec for each in (await read(estate)).resources]
    assert {"share": "X", "privileges": ["SELECT"], "onTable": "D.S.T2"} in specs
    assert {"databaseRole": "D.DR", "toShare": "X"} in specs
    assert {"roleName": "odd.role", "toRole": "TEAM", "withGrantOption": True} in specs
    assert {"accountRole": "TEAM", "privileges": ["EXECUTE TASK"], "onAccount": True} in specs


async def test_selected_role_lists_the_roles_that_it_is_granted_to() -> None:
    assert role_access(await read(granted_used_account(), roles=("READ*",))) == {
        "READER": {**READ_S, "members": {"roles": ["TEAM"]}}
    }


async def test_grants_of_other_resources_are_skipped() -> None:
    estate = granted_used_account("CREATE ROLE NEW", "GRANT INSERT ON TABLE D.S.T1 TO ROLE NEW")
    for selector in ("all", "future"):
        objects = {selector: {"objectTypePlural": "TABLES" if selector == "all" else "VIEWS", "inSchema": "D.S"}}
        spec = {"accountRole": "NEW", "privileges": ["SELECT"], "onSchemaObject": objects}
        estate.apply("GrantPrivilegesToAccountRole", selector, spec)
    await estate.settle()
    estate.sql("CREATE VIEW D.S.LATER AS SELECT 1 AS N")
    result = await read(estate, roles=("NEW",))
    assert [each.spec["objects"] for each in result.resources] == [
        [{"type": "TABLE", "name": "D.S.T1", "privileges": ["INSERT"]}]
    ]
    assert [each.reason for each in result.skipped] == ["already claimed"] * 6


async def test_future_grant_of_another_role_keeps_a_schema_out_of_a_pattern() -> None:
    estate = granted_used_account(
        "CREATE ROLE NEW",
        "CREATE SCHEMA D.OTHER",
        *(f"GRANT SELECT ON {each} TABLES IN DATABASE D TO ROLE NEW" for each in ("ALL", "FUTURE")),
    )
    objects = role_access(await read(estate, roles=("NEW",)))["NEW"]["objects"]
    assert not [each for each in objects if each["name"] in ("D.S.*", "D.*.*") and "except" not in each]
    assert {"type": "TABLE", "name": "D.S.T4", "level": "Read"} in objects


async def test_role_whose_listing_is_cut_is_left_out_and_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(grant_listings, "SHOW_ROW_LIMIT", 6)
    estate = granted_used_account()
    estate.rewrite_rows = lambda text, rows: rows[:6] if text == 'SHOW GRANTS TO ROLE "READER"' else rows
    result = await read(estate, roles=("READER",))
    assert "READER" not in role_access(result)
    assert [gap.subject for gap in result.gaps] == ["grants to ROLE READER"]


async def test_role_that_sees_only_some_objects_writes_no_pattern() -> None:
    estate = granted_used_account("GRANT ROLE READER TO ROLE R", "REVOKE MANAGE GRANTS ON ACCOUNT FROM ROLE R")
    result = await read(estate, roles=("READER",))
    assert role_access(result)["READER"]["schemas"] == [{"name": "D.S", "privileges": ["USAGE"]}]
    assert "RESOLVE ALL" in str(result.gaps[0])


async def test_grant_that_no_kind_manages_is_a_failure() -> None:
    estate = granted_used_account("GRANT SELECT ON TABLE D.S.T1 TO USER JOE")
    unknown = {"privilege": "USAGE", "granted_on": "DCM_PROJECT", "name": "D.NIGHTLY", "granted_by": "R"}
    estate.rewrite_rows = lambda text, rows: (*rows, unknown) if text == 'SHOW GRANTS TO ROLE "TEAM"' else rows
    assert [each.source for each in (await read(estate)).failures] == [
        "SELECT ON TABLE D.S.T1 TO USER JOE",
        "USAGE ON DCM PROJECT D.NIGHTLY TO ROLE TEAM",
    ]


async def test_grants_on_unknown_types_are_imported() -> None:
    estate = granted_account()
    shown = {"DCM_PROJECT": 'D.S."nightly"', "LISTING": "WEATHER"}
    unknown = [{"privilege": "MONITOR", "granted_on": type_, "name": name} for type_, name in shown.items()]
    estate.rewrite_rows = lambda text, rows: (*rows, *unknown) if text == 'SHOW GRANTS TO ROLE "READER"' else rows
    result = await read(estate, roles=("READER",))
    assert not result.failures
    assert role_access(result)["READER"]["objects"] == [
        {"type": "DCM PROJECT", "name": "D.S.nightly", "privileges": ["MONITOR"]},
        {"type": "LISTING", "name": "WEATHER", "privileges": ["MONITOR"]},
    ]


async def test_each_role_takes_three_statements() -> None:
    counts = []
    for estate in (granted_used_account(), granted_used_account("CREATE ROLE NEW", "GRANT ROLE NEW TO USER JOE")):
        await read(estate)
        counts.append(len(estate.queries))
    assert counts[1] - counts[0] == 3


async def test_access_that_freehold_depends_on_is_skipped() -> None:
    estate = granted_used_account("GRANT ROLE R TO USER JOE")
    async with account_reader(estate) as reader:
        inventory, excluded = Inventory(reader, Progress()), {Principal.role(("R",)): "needed"}
        result = await read_access(reader, Selection(roles=("R",)), inventory, Progress(), (), excluded)
    assert (result.resources, [each.reason for each in result.skipped]) == ((), ["needed"] * 2)


async def test_grants_that_come_with_a_new_account_are_skipped() -> None:
    estate = granted_account(
        "CREATE DATABASE SNOWFLAKE_LEARNING_DB",
        "GRANT SELECT ON FUTURE TABLES IN DATABASE SNOWFLAKE_LEARNING_DB TO ROLE PUBLIC",
        "CREATE WAREHOUSE SYSTEM$NOTEBOOK",
        "GRANT USAGE ON WAREHOUSE SYSTEM$NOTEBOOK TO ROLE PUBLIC",
    )
    assert (await read(estate, roles=("PUBLIC",))).resources == ()


async def test_ownership_of_future_objects_is_imported() -> None:
    result = await read(
        granted_used_account("GRANT OWNERSHIP ON FUTURE TABLES IN SCHEMA D.S TO ROLE TEAM"), roles=("TEAM",)
    )
    assert role_access(result)["TEAM"]["futureOwnership"] == [{"inSchema": "D.S", "types": ["TABLE"]}]
    assert "GrantOwnership" not in {each.kind for each in result.resources}


async def test_users_of_a_privileged_role_are_imported_only_on_request() -> None:
    estate = granted_used_account("GRANT ROLE ACCOUNTADMIN TO USER JOE")
    assert "ACCOUNTADMIN" not in role_access(await read(estate))
    members = role_access(await read(estate, roles=("ACCOUNTADMIN",)))["ACCOUNTADMIN"]["members"]
    assert members == {"users": ["JOE", "MORGAN"]}


async def test_selected_kind_takes_the_place_of_role_access() -> None:
    result = await read(granted_used_account(), roles=("TEAM",), kinds=frozenset({"AccountRoleAssignment"}))
    assert {"roleName": "TEAM", "toUser": "JANE"} in [each.spec for each in result.resources]


async def test_grants_that_need_another_kind_are_counted_as_skipped() -> None:
    result = await read(granted_used_account(), roles=("TEAM",), kinds=frozenset({"RoleAccess"}))
    assert "needs --kind GrantPrivilegesToAccountRole" in [each.reason for each in result.skipped]


async def test_database_roles_that_imported_privileges_imply_are_skipped() -> None:
    estate = granted_used_account()
    row = {"privilege": "USAGE", "granted_on": "DATABASE_ROLE", "name": "SNOWFLAKE.USAGE_VIEWER", "granted_by": "R"}
    listings = ('SHOW GRANTS TO ROLE "TEAM"', 'SHOW GRANTS TO ROLE "READER"')
    estate.rewrite_rows = lambda text, rows: (*rows, row) if text in listings else rows
    specs = role_access(await read(estate))
    assert (specs["TEAM"]["memberOf"], specs["READER"]["memberOf"]) == (["D.DR", "READER"], [row["name"]])


async def test_database_role_of_a_user_is_imported_in_both_forms() -> None:
    estate = granted_used_account("GRANT DATABASE ROLE D.DR TO USER JANE")
    assert role_access(await read(estate))["D.DR"]["members"] == {"users": ["JANE"]}
    assignments = (await read(estate, kinds=frozenset({"DatabaseRoleAssignment"}))).resources
    assert {"databaseRole": "D.DR", "toUser": "JANE"} in [each.spec for each in assignments]


async def test_grant_that_search_optimization_adds_is_skipped_as_built_in() -> None:
    result = await read(granted_account("ALTER TABLE D.S.T3 ADD SEARCH OPTIMIZATION"))
    assert role_access(result)["READER"] == READ_S
    assert {each.reason for each in result.skipped} == {"built-in grant", "ownership is not imported as a grant"}
