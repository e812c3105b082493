"""The comment of `freehold plan` on a pull request, and its output on the home page."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest
import yaml

from freehold.kube.client import KubeClient
from freehold_cli.library.planner import session
from freehold_cli.main import app
from tests.harness.doc_examples import code_blocks
from tests.harness.fakes.estate import Estate
from tests.harness.paths import DOCS
from tests.unit.cli.cluster import RUNNER

TABLES = ("RAW.ORDERS", "RAW.CUSTOMERS", "PAYROLL.SALARIES", "PAYROLL.BONUSES")
MEMBERS = {"ANALYST": ("JANE", "BOB", "MARIA", "OMAR", "WEI"), "LOADER": ("FIVETRAN",)}
ADOPT = {"managementPolicies": {"adoptionPolicy": "adopt"}}


def manifests(*, readable: str, size: str, loader_warehouses: list[str]) -> list[dict[str, Any]]:
    analyst = {"roleName": "ANALYST", "schemas": [{"name": readable, "level": "Read"}]}
    loader = {"roleName": "LOADER", "warehouses": [{"name": each, "level": "Use"} for each in loader_warehouses]}
    resources: list[tuple[str, str, dict[str, Any]]] = [
        ("Warehouse", "reporting", {"name": "REPORTING", "warehouseSize": size}),
        ("RoleAccess", "analyst", analyst),
        ("RoleAccess", "loader", loader),
    ]
    return [
        {
            "apiVersion": "snowflake.freehold.dev/v1alpha1",
            "kind": kind,
            "metadata": {"name": name},
            "spec": {**spec, **ADOPT},
        }
        for kind, name, spec in resources
    ]


@pytest.fixture
def shop(monkeypatch: pytest.MonkeyPatch) -> Estate:
    """An account whose existing warehouse and grants have been adopted."""
    estate = Estate(["CREATE ROLE R", "GRANT ROLE ACCOUNTADMIN TO ROLE R"])
    statements = ["CREATE DATABASE SHOP", "DROP SCHEMA SHOP.PUBLIC", "CREATE SCHEMA SHOP.RAW"]
    statements += ["CREATE SCHEMA SHOP.PAYROLL", "CREATE WAREHOUSE REPORTING", "CREATE WAREHOUSE LOADING"]
    statements += (f"CREATE TABLE SHOP.{each} (ID INT)" for each in TABLES)
    for role, users in MEMBERS.items():
        statements.append(f"CREATE ROLE {role}")
        for user in users:
            statements += [f"CREATE USER {user}", f"GRANT ROLE {role} TO USER {user}"]
    for statement in statements:
        estate.sql(statement, "R")
    for each in manifests(readable="SHOP.RAW", size="XSMALL", loader_warehouses=["LOADING", "REPORTING"]):
        estate.apply(each["kind"], each["metadata"]["name"], each["spec"])
    asyncio.run(estate.settle())
    assert not estate.errors
    monkeypatch.setattr(KubeClient, "from_environment", lambda _context=None: estate.kube)
    monkeypatch.setattr(session, "SnowflakeClient", lambda *_, **__: estate.client())
    monkeypatch.setenv("SNOWFLAKE_USER", "READER")
    monkeypatch.setenv("SNOWFLAKE_PASSWORD", "password")
    return estate


def plan(changed: list[dict[str, Any]], output: str) -> str:
    arguments = ["plan", "-f", "-", "-n", "n", "-o", output]
    return RUNNER.invoke(app, arguments, input=yaml.safe_dump_all(changed), catch_exceptions=False).stdout


@pytest.mark.slow
@pytest.mark.usefixtures("shop")
def test_comment_shows_a_wider_pattern_a_larger_warehouse_and_a_removed_entry() -> None:
    comment = plan(manifests(readable="SHOP.*", size="X6LARGE", loader_warehouses=["LOADING"]), "markdown")
    heading, visible = comment.partition("\n")[0], comment.partition("<details>")[0]
    assert heading == "### Freehold plan: 5 users gain access, 1 user loses access, cost rises; 3 to alter"
    expected = ("JANE", "reads SHOP.*", "512 times", "alter RoleAccess n/loader")
    assert [text for text in expected if text not in visible] == []


@pytest.mark.slow
@pytest.mark.usefixtures("shop")
def test_home_page_has_the_plan_of_its_manifest() -> None:
    (manifest,) = code_blocks(DOCS / "index.md", "yaml")
    printed = plan([yaml.safe_load(manifest)], "text")
    assert [printed] == code_blocks(DOCS / "index.md", "text"), f"put this into docs/index.md:\n{printed}"
