"""An imported account: its adoption, the removal of the component, and the deletion of manifests before and after."""

from __future__ import annotations

import asyncio
import re
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml
from typer.testing import CliRunner

from freehold.admission.result import Severity
from freehold.catalog.resolve import claim_store
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_cli.library.manifests.explanation import admit_change
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.output import Plan
from freehold_cli.main import app
from freehold_devstack.build import conda
from tests.harness.fakes.estate import Estate
from tests.harness.fakes.grants.effective_access import commit
from tests.harness.fakes.grants.granted_account import run_cli
from tests.harness.importing.kustomization import build_folder
from tests.harness.permissions import limited

pytestmark = pytest.mark.slow

_OBJECTS = """
CREATE DATABASE D; CREATE SCHEMA D."raw"; CREATE TABLE D."raw".T (N INT); CREATE FILE FORMAT D."raw".F TYPE = CSV
CREATE ROLE RAW_OWNER; CREATE ROLE RAW_READ; CREATE ROLE TEAM; CREATE USER JANE; CREATE USER "joe@example.com"
GRANT OWNERSHIP ON FUTURE TABLES IN SCHEMA D."raw" TO ROLE RAW_OWNER; GRANT USAGE ON DATABASE D TO ROLE RAW_READ
GRANT USAGE ON SCHEMA D."raw" TO ROLE RAW_READ; GRANT SELECT ON ALL TABLES IN SCHEMA D."raw" TO ROLE RAW_READ
GRANT SELECT ON FUTURE TABLES IN SCHEMA D."raw" TO ROLE RAW_READ; GRANT ROLE RAW_READ TO USER JANE
GRANT ROLE TEAM TO USER JANE; GRANT ROLE TEAM TO USER "joe@example.com"
"""
JANE, READ, TEAM = Key("User", "n", "jane"), Key("RoleAccess", "n", "raw-read"), Key("RoleAccess", "n", "team")
Specs = dict[Key, Mapping[str, Any]]


@pytest.fixture
def estate(tmp_path: Path) -> Estate:
    """An account that has been imported into `tmp_path`, with its people."""
    privileges = "MANAGE GRANTS, CREATE DATABASE, CREATE ROLE, CREATE USER"
    estate = Estate(["CREATE ROLE R", f"GRANT {privileges} ON ACCOUNT TO ROLE R"])
    estate.apply_provider_config(deletion={})
    for each in re.split(r"; |\n", _OBJECTS.strip()):
        estate.sql(each, "R")
    estate.sql("GRANT ROLE ACCOUNTADMIN TO USER JANE")
    kinds = "--kind=Database,Schema,FileFormat,AccountRole,User,RoleAccess"
    run_cli(estate, "import", f"--out={tmp_path}", kinds, provider_role="R")
    return estate


def specs_of(folder: Path, *without: Key) -> Specs:
    specs = {Key(each["kind"], "n", each["metadata"]["name"]): each["spec"] for each in build_folder(folder)}
    return {key: each for key, each in specs.items() if key not in without}


def remove_component(folder: Path) -> None:
    file = folder / "kustomization.yaml"
    file.write_text(re.sub(r"components:.*\n", "", file.read_text()))


def lines(plan: Plan) -> list[str]:
    return [f"{each.subject} {each.summary}" for each in plan.access if each.risk is None]


def notes(plan: Plan) -> list[str]:
    return [note for each in plan.entries for note in each.notes]


async def test_adoption_and_removal_of_the_component_have_no_warnings(estate: Estate, tmp_path: Path) -> None:
    specs = specs_of(tmp_path)
    plan = await estate.whole_plan(specs)
    # The cluster declares none of the imported access yet, so it counts as a gain.
    assert re.fullmatch(
        f"[^;]+ keep access that is newly declared; {len(specs)} to adopt",
        Review(plan).headline,
    )
    assert notes(plan) == []
    await commit(estate, specs)
    assert {reason for reason, _ in estate.events} == {"Adopted"}
    remove_component(tmp_path)
    plan = await estate.whole_plan(specs_of(tmp_path))
    headline = f"no changes; deletionPolicy Orphan is removed from {len(specs)} resources"
    assert (Review(plan).headline, notes(plan)) == (headline, [])


@pytest.mark.usefixtures("estate")
def test_offline_plan_has_no_warnings_and_comments_on_the_grants_that_it_omits(tmp_path: Path) -> None:
    result = CliRunner().invoke(app, ["plan", "--offline", "-k", str(tmp_path)])
    assert (result.exit_code, result.stderr) == (0, "")
    assert (
        "\n-- a pattern also gets grants on the objects that it matches, which are not known offline\n" in result.stdout
    )


async def test_plan_warns_of_the_name_of_an_object_that_an_adoption_would_create(estate: Estate) -> None:
    plan = await estate.whole_plan({JANE: {"name": "ann", "managementPolicies": {"adoptionPolicy": "adopt"}}})
    assert [each.rpartition(". ")[2] for each in notes(plan)] == ["You probably mean ANN"]


def test_admission_in_the_order_of_kubectl_has_no_warnings(estate: Estate, tmp_path: Path) -> None:
    kubectl = conda.KUBERNETES.ensure() / "bin/kubectl"
    built = subprocess.run([kubectl, "kustomize", tmp_path], check=True, capture_output=True)
    warnings: list[str] = []
    for each in yaml.safe_load_all(built.stdout):
        resource = Object(estate.stored(estate.apply(each["kind"], each["metadata"]["name"], each["spec"])))
        findings = asyncio.run(admit_change(claim_store(estate.kube), KINDS[resource.kind], resource, None, ()))
        warnings += (one.message for one in findings if one.severity is not Severity.OK)
    assert warnings == []


async def test_plan_counts_the_access_that_the_component_retains(estate: Estate, tmp_path: Path) -> None:
    await commit(estate, specs_of(tmp_path))
    # The deleted resources keep the policy that they have in the cluster.
    remove_component(tmp_path)
    plan = await estate.whole_plan(specs_of(tmp_path, JANE, READ), prune=True)
    assert Review(plan).headline.startswith("access is retained for 1 deleted user and 5 grants; no changes; 2 deleted")
    assert lines(plan) == [
        "JANE stays enabled although User n/jane is deleted, with 3 roles: ACCOUNTADMIN, RAW_READ, TEAM",
        "JANE is still named by RoleAccess n/team; remove the user there",
        "RAW_READ keeps 4 grants and 1 member although RoleAccess n/raw-read is deleted",
    ]
    renamed = specs_of(tmp_path, READ) | {Key(READ.kind, "n", "new"): specs_of(tmp_path)[READ]}
    assert lines(await estate.whole_plan(renamed, prune=True)) == []


@pytest.mark.parametrize("is_disabled", [False, True])
async def test_off_boarding_names_the_missed_role_and_the_undeclared_one(
    estate: Estate, tmp_path: Path, is_disabled: bool
) -> None:
    await commit(estate, specs_of(tmp_path))
    remove_component(tmp_path)
    await commit(estate, specs_of(tmp_path))
    estate.sql(f"ALTER USER JANE SET DISABLED = {is_disabled}", "R")
    specs = specs_of(tmp_path, JANE)
    specs[READ] = {name: value for name, value in specs[READ].items() if name != "members"}
    plan = await estate.whole_plan(specs, prune=True)
    assert [each for each in lines(plan) if "RoleAccess" in each] == [
        f"JANE is still named by {TEAM}; remove the user there"
    ]
    assert "access is retained" not in Review(plan).headline
    await commit(estate, specs)
    assert str(estate.sql("SHOW USERS LIKE 'JANE'")[0]["disabled"]).lower() == "true"
    assert {each["role"] for each in estate.sql("SHOW GRANTS TO USER JANE")} == {"ACCOUNTADMIN", "TEAM"}
    (event,) = (message for reason, message in estate.events if reason == "Released")
    assert 'It still has 1 role that no resource declares: "ACCOUNTADMIN".' in event
    assert '"TEAM" only while other resources declare that.' in event


async def test_off_boarding_counts_direct_privileges(estate: Estate) -> None:
    await commit(estate, {JANE: {"name": "JANE", "managementPolicies": {"adoptionPolicy": "adopt"}}})
    estate.sql('GRANT SELECT, INSERT ON TABLE D."raw".T TO USER JANE')
    plan = await estate.whole_plan({TEAM: {"roleName": "TEAM"}}, prune=True)
    assert plan.access[0].summary.endswith("2 direct privileges")
    await commit(estate, {})
    assert estate.events[-1][1].endswith('It still has 2 direct privileges. Run SHOW GRANTS TO USER "JANE".')


async def test_first_member_of_an_empty_role_access_reports_no_removal(estate: Estate) -> None:
    estate.sql("CREATE USER EVE", "R")
    await commit(estate, {TEAM: {"roleName": "TEAM", "members": {"users": []}}})
    await commit(estate, {TEAM: {"roleName": "TEAM", "members": {"users": ["EVE"]}}})
    assert [each["role"] for each in estate.sql("SHOW GRANTS TO USER EVE")] == ["TEAM"]
    assert "Released" not in dict(estate.events)


@pytest.mark.parametrize("options", [(), ("--role=FREEHOLD_REPORT",)])
def test_access_of_the_role_for_reports_is_imported_only_on_request(
    estate: Estate, tmp_path: Path, options: tuple[str, ...]
) -> None:
    estate.sql("CREATE ROLE FREEHOLD_REPORT", "R")
    estate.sql("GRANT MANAGE GRANTS ON ACCOUNT TO ROLE FREEHOLD_REPORT")
    estate.sql("GRANT ROLE FREEHOLD_REPORT TO USER JANE")
    run_cli(estate, "import", f"--out={tmp_path / 'again'}", *options, provider_role="R")
    assert ("FREEHOLD_REPORT" in str(specs_of(tmp_path / "again"))) is bool(options)


async def test_event_only_counts_the_roles_that_the_namespace_may_not_name(estate: Estate) -> None:
    estate.apply_provider_config(deletion={}, allowedObjects=limited(ROLE=["TEAM"]))
    await commit(estate, {JANE: {"name": "JANE", "managementPolicies": {"adoptionPolicy": "adopt"}}})
    await commit(estate, {})
    assert estate.events[-1][1].endswith(
        '3 roles that no resource declares: "TEAM", 2 that this namespace may not name.'
    )
