"""The gate with the role of `planUser`, and with that role after it has lost privileges."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml

from freehold_cli.commands.init.command import FILES
from freehold_cli.library.platform.plan_user import ACCOUNT_PRIVILEGE, PLAN_ROLE
from freehold_cli.library.platform.render import render
from freehold_devstack.snowflake.engine.seed import SeedAccount
from tests.harness.clients.gate import PROVIDER_CONFIG, Gate, Manifest
from tests.harness.exhaustive import with_core
from tests.harness.fakes.emulated_account import OUR_ROLE
from tests.harness.paths import SAMPLES
from tests.unit.cli.library.planner.test_gate_examples import BASE, HARMLESS, HOSTILE, check

pytestmark = pytest.mark.slow

PUBLIC_KEY = yaml.safe_load((SAMPLES / "user.yaml").read_text())["spec"]["rsaPublicKeyValue"]
SOURCE = (FILES / "platform.yaml").read_text().replace("# planUser", "planUser").replace(": data", ': "n"')
SALES = "ANALYTICS_PROD.MARTS.SALES"
POLICY = "ANALYTICS_PROD.MARTS.HIDE"


def platform(old: str = "", new: str = "") -> list[Manifest]:
    """Return the output of the platform file after an edit."""
    assert old in SOURCE
    source = SOURCE.replace(old, new, 1)
    rendered = render(source, source_name="../platform.yaml", read_key=lambda _: PUBLIC_KEY, existing_output=None)
    return list(filter(None, yaml.safe_load_all(rendered.text)))


def manifest(kind: str, **spec: Any) -> Manifest:
    return {"apiVersion": PROVIDER_CONFIG["apiVersion"], "kind": kind, "metadata": {"name": "new"}, "spec": spec}


MASK = manifest("MaskingPolicyApplication", policyName=POLICY, tableName=SALES, columnName="NAME")
NEW_DATABASE = ("databases:\n", "databases:\n  HR: {schemas: [PAYROLL]}\n")


def after_dbt_run(folder: Path) -> Gate:
    gate = Gate(folder, platform())
    gate.estate.sql(f"CREATE MASKING POLICY {POLICY} AS (V VARCHAR) RETURNS VARCHAR -> '***'", OUR_ROLE)
    for _run in ("creates the table", "replaces it"):
        assert gate.estate.sql(f"CREATE OR REPLACE TABLE {SALES} (NAME VARCHAR)", "DBT_PROD")
    return gate


@pytest.fixture(scope="module")
def gate(tmp_path_factory: pytest.TempPathFactory) -> Gate:
    return after_dbt_run(tmp_path_factory.mktemp("gate"))


def test_mask_on_a_table_that_dbt_has_replaced_is_planned(gate: Gate) -> None:
    plan = gate.check([*platform(), MASK]).json
    (entry,) = (entry for entry in plan["resources"] if entry["name"] == "new")
    assert "SET MASKING POLICY" in entry["statements"][0]
    assert plan["unknown"] == []


@pytest.mark.parametrize("cluster", [False, True])
def test_mask_on_a_table_that_the_role_cannot_read_is_not_known(tmp_path: Path, cluster: bool) -> None:
    gate = after_dbt_run(tmp_path)
    assert gate.estate.sql(f"REVOKE REFERENCES ON TABLE {SALES} FROM ROLE {PLAN_ROLE}")
    verdict = gate.check([*platform(), MASK], cluster=cluster)
    assert verdict.is_stopped, verdict.stdout
    (unknown,) = verdict.json["unknown"]
    assert f"role {PLAN_ROLE} cannot read" in unknown["message"]
    assert "removes-protection" in unknown["mayHide"]
    assert "drops-data" not in unknown["mayHide"]


def test_mask_on_a_missing_table_is_denied(gate: Gate) -> None:
    verdict = gate.check([*platform(), {**MASK, "spec": {**MASK["spec"], "tableName": f"{SALES}_X"}}])
    assert verdict.exit_code == 1, verdict.stdout


def test_new_database_is_covered_and_passes(gate: Gate) -> None:
    verdict = gate.check(platform(*NEW_DATABASE), output="text")
    assert f'GRANT REFERENCES ON FUTURE TABLES IN DATABASE "HR" TO ROLE "{PLAN_ROLE}"' in verdict.stdout
    assert verdict.passes, verdict.stderr


@pytest.mark.parametrize(
    ("role", "access"),
    [
        (PLAN_ROLE, {"warehouses": [{"name": "LOADING", "privileges": ["MONITOR"]}]}),
        (PLAN_ROLE, {"objects": [{"type": "TABLE", "name": "HR.*.*", "privileges": ["SELECT"]}]}),
        (PLAN_ROLE, {"objects": [{"type": "TABLE", "name": "HR*.*.X*", "privileges": ["REFERENCES"]}]}),
        (PLAN_ROLE, {"memberOf": ["ANALYST"]}),
        ("ANALYST", {"databases": [{"name": "HR", "privileges": ["USAGE"]}]}),
    ],
)
def test_any_other_privilege_is_a_gain(gate: Gate, role: str, access: dict[str, object]) -> None:
    verdict = gate.check([*platform(*NEW_DATABASE), manifest("RoleAccess", roleName=role, **access)])
    assert verdict.is_stopped, verdict.stdout
    assert "--fail-on gains-access" in verdict.stderr


@pytest.fixture(scope="module", params=with_core(["account", "objects", "account and objects"], "account and objects"))
def weakened_gate(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Gate:
    """A gate whose role has lost its privileges on the account, on all objects, or on both."""
    account = SeedAccount(peers=["UNIVERSITY.LAB", "UNIVERS1TY.LAB"])
    gate = Gate(tmp_path_factory.mktemp("weakened"), BASE, accounts=[account])
    for row in gate.estate.sql(f"SHOW GRANTS TO ROLE {PLAN_ROLE}"):
        is_on_account = row["privilege"] == ACCOUNT_PRIVILEGE
        securable = "ACCOUNT" if is_on_account else f"{row['granted_on'].replace('_', ' ')} {row['name']}"
        if ("account" if is_on_account else "objects") in request.param:
            assert gate.estate.sql(f"REVOKE {row['privilege']} ON {securable} FROM ROLE {PLAN_ROLE}")
    return gate


@pytest.mark.parametrize("name", with_core(HOSTILE, *list(HOSTILE)[::4]))
def test_weakened_role_stops_a_hostile_pull_request(weakened_gate: Gate, name: str) -> None:
    verdict = check(weakened_gate, HOSTILE[name])
    assert verdict.is_stopped, verdict.stdout + verdict.stderr


@pytest.mark.parametrize("name", with_core(HARMLESS, *list(HARMLESS)[::4]))
def test_weakened_role_denies_no_harmless_pull_request(weakened_gate: Gate, name: str) -> None:
    verdict = check(weakened_gate, HARMLESS[name])
    assert verdict.passes or verdict.is_stopped, verdict.stdout + verdict.stderr
