"""The first day on the used account, with the roles of the guides, while its CI job runs."""

from __future__ import annotations

import asyncio
import re
from pathlib import Path
from typing import Any

import pytest
from typer.testing import Result

from freehold.kube.objects import Key, Object
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.status.state import state_of
from freehold_devstack.snowflake.engine.seed import Edition, SeedAccount
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.fakes.grants.used_account import EDITIONS
from tests.harness.importing.kustomization import build_folder
from tests.harness.tenants.role_sessions import RoleSessions
from tests.unit.cli.commands.importing.account.test_preflight import statements_of

pytestmark = pytest.mark.slow

INSTALLATION = (
    "CREATE ROLE R",
    "GRANT CREATE DATABASE, CREATE WAREHOUSE, CREATE ROLE, RESOLVE ALL ON ACCOUNT TO ROLE R",
    "GRANT ROLE R TO ROLE ACCOUNTADMIN",
    "CREATE USER U TYPE = SERVICE DEFAULT_ROLE = R",
    "GRANT ROLE R TO USER U",
)
EXCLUSION = "--exclude-database=CI_*"
NOT_IMPORTED = ("ACCOUNTADMIN", "CI_PR_", "CORTEX_USER", "LEARNING", "SAMPLE_DATA", "SYSTEM", "USER$", "AI FUNCTIONS")


def installed(edition: Edition, *statements: str, ci_job: bool = True) -> RoleSessions:
    estate = RoleSessions([*INSTALLATION, *statements], SeedAccount(used=True, edition=edition, ci_job=ci_job))
    estate.user = "U"
    return estate


def run_import(estate: RoleSessions, *arguments: str) -> Result:
    result = run_cli(estate, "import", EXCLUSION, *arguments, provider_role="R", provider_user="U")
    assert result.exit_code == 0, result.output
    assert "warning" not in result.stderr
    return result


def import_specs(estate: RoleSessions, out: Path, *arguments: str) -> dict[Key, dict[str, Any]]:
    """Run the script of the preflight, and import."""
    for statement in statements_of(run_import(estate, "--preflight", *arguments).stdout):
        estate.sql(statement)
    estate.warehouse = estate.sql("SHOW USERS LIKE 'U'")[0]["default_warehouse"] or ""
    run_import(estate, f"--out={out}", *arguments)
    return {
        Key(manifest["kind"], "n", manifest["metadata"]["name"]): manifest["spec"] for manifest in build_folder(out)
    }


@pytest.mark.parametrize("edition", EDITIONS)
def test_import_is_adopted_without_a_write_or_a_warning(edition: Edition, tmp_path: Path) -> None:
    estate = installed(edition)
    specs = import_specs(estate, tmp_path, "--kind=all")
    assert {"ExternalStage", "SemanticView", "RoleAccess"} <= {key.kind for key in specs}
    assert "SNOWFLAKE.USAGE_VIEWER" in str(specs)
    assert [name for name in NOT_IMPORTED if name in str(specs)] == []

    plan = asyncio.run(estate.whole_plan(specs))
    notes = [note for entry in plan.entries for note in entry.notes]
    # The cluster declares none of the imported access yet, so it counts as a gain.
    assert re.fullmatch(
        f"[^;]+ keep access that is newly declared; {len(specs)} to adopt",
        Review(plan).headline,
    )
    assert (notes, list(plan.warnings)) == ([], [])

    for key, spec in specs.items():
        estate.apply(key.kind, key.name, spec)
    assert (asyncio.run(estate.settle()), estate.errors) == ([], {})
    assert asyncio.run(estate.settle()) == []
    symptoms = {str(key): state_of(Object(estate.stored(key))).symptoms for key in specs}
    assert {key: found for key, found in symptoms.items() if found} == {}

    plan = asyncio.run(estate.whole_plan(specs))
    assert [entry for entry in plan.entries if entry.notes or entry.details] == []
    assert (Review(plan).headline, list(plan.warnings)) == ("no changes", [])


def test_exclusion_leaves_out_grants_and_database_roles_but_not_the_choices_of_an_administrator(tmp_path: Path) -> None:
    estate = installed(
        "STANDARD",
        "GRANT USAGE ON DATABASE CI_PR_1 TO ROLE LOGISTICS_READER",
        "GRANT SELECT ON FUTURE TABLES IN DATABASE CI_PR_1 TO ROLE LOGISTICS_READER",
        "CREATE DATABASE ROLE CI_PR_1.READER",
        "GRANT DATABASE ROLE CI_PR_1.READER TO ROLE LOGISTICS_READER",
        "GRANT DATABASE ROLE SNOWFLAKE.SECURITY_VIEWER TO ROLE PUBLIC",
        ci_job=False,
    )
    specs = str(import_specs(estate, tmp_path, "--kind=RoleAccess,DatabaseRole"))
    assert "CI_PR_" not in specs
    assert "SNOWFLAKE.SECURITY_VIEWER" in specs


@pytest.mark.parametrize("edition", EDITIONS)
def test_report_with_the_read_only_role_is_complete(edition: Edition, tmp_path: Path) -> None:
    estate = installed(edition)
    for statement in statements_of(run_cli(estate, "role-script", "--report", "--user=U").stdout):
        estate.sql(statement)
    estate.role = "FREEHOLD_REPORT"
    result = run_cli(estate, "report", "--output=json", f"--out={tmp_path / 'report.json'}", has_cluster=False)
    assert result.exit_code == 0, result.output
    assert not re.search("not known|incomplete|warning|SECURITYADMIN", result.output)
    assert re.search(r"Grants to PUBLIC +0\n", result.stdout), result.stdout
    assert result.stdout.count("granted directly to users") == 1


def test_report_names_the_learning_role_once_it_opens_data_to_public(tmp_path: Path) -> None:
    estate = installed(
        "STANDARD",
        "GRANT MANAGE GRANTS ON ACCOUNT TO ROLE R",
        "GRANT USAGE ON DATABASE LOGISTICS TO ROLE SNOWFLAKE_LEARNING_ROLE",
        ci_job=False,
    )
    result = run_cli(estate, "report", "--output=json", f"--out={tmp_path / 'report.json'}", has_cluster=False)
    assert re.search(r"Grants to PUBLIC +1 \(high\)\n", result.stdout), result.output


def test_agent_is_imported_like_another_service_user(tmp_path: Path) -> None:
    estate = installed(EDITIONS[0], "CREATE USER BOT TYPE = SERVICE_AGENT", "GRANT OWNERSHIP ON USER BOT TO ROLE R")
    specs = import_specs(estate, tmp_path, "--kind=User")
    assert specs[Key("User", "n", "bot")]["type"] == "SERVICE_AGENT"


def test_grants_of_snowflake_to_public_count_only_if_they_are_to_be_revoked() -> None:
    estate = installed("STANDARD", "GRANT MONITOR USAGE ON ACCOUNT TO ROLE PUBLIC", ci_job=False)

    def report(policy: str) -> str:
        undeclared = {"privileges": policy, "gracePeriod": "24h"}
        spec = {"name": "PUBLIC", "managementPolicies": {"adoptionPolicy": "adopt"}, "undeclared": undeclared}
        estate.apply("AccountRole", "public", spec)
        asyncio.run(estate.settle())
        conditions = estate.stored(Key("AccountRole", "n", "public"))["status"]["conditions"]
        return "".join(found["message"] for found in conditions if found["type"] == "UndeclaredGrants")

    assert "has 1 grant that no resource declares: MONITOR USAGE" in report("Report")
    assert "BIND SERVICE ENDPOINT" in report("Revoke")
