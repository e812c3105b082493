"""Tests for converting Terraform state to manifests. An integration test covers the adoption itself."""

from __future__ import annotations

import re
from typing import Any

import pytest
import yaml
from typer.testing import CliRunner

from freehold.cli.import_terraform import KINDS_BY_TERRAFORM_TYPE
from freehold.cli.main import app
from tests.harness.paths import ROOT
from tests.harness.terraform import RESOURCES, run_import

ADOPTS = {"deletionPolicy": "Orphan", "managementPolicies": {"adoptionPolicy": "adopt"}}
IN_RAW = {"databaseName": "tf", "schemaName": "raw"}


@pytest.mark.parametrize(
    ("address", "spec"),
    [
        ("snowflake_database.main", {"name": "tf", "comment": "default"}),
        ("snowflake_warehouse.main", {"name": "TF", "warehouseSize": "SMALL", "autoSuspend": 60, "autoResume": False}),
        ("snowflake_sequence.down", IN_RAW | {"name": "DOWN", "increment": -1, "ordering": "ORDER"}),
        (
            'module.layer["raw"].snowflake_schema.this',
            {
                "databaseName": "tf",
                "name": "raw",
                "managedAccess": True,
                "dataRetentionTimeInDays": 0,
                "pipeExecutionPaused": False,
            },
        ),
    ],
)
def test_only_explicitly_set_attributes_are_imported(address: str, spec: dict[str, Any]) -> None:
    assert yaml.safe_load(run_import({address: RESOURCES[address]}).stdout)["spec"] == spec | ADOPTS


def test_a_password_is_reported_as_unmanaged_and_never_printed() -> None:
    result = run_import(RESOURCES)
    assert "snowflake_user.this: attributes left unmanaged: password\n" in result.stderr
    assert "Never-Printed" not in result.output


def test_resource_names_are_unique() -> None:
    manifests = list(yaml.safe_load_all(run_import(RESOURCES, "-n", "data").stdout))
    assert len({(each["kind"], each["metadata"]["name"]) for each in manifests}) == len(RESOURCES)
    assert manifests[-1]["metadata"] == {"name": "layer-raw-this", "namespace": "data"}


def test_dotted_names_keep_their_case_and_argument_types() -> None:
    values = {"to_share": "S", "privileges": ["USAGE"], "on_function": 'db."a.(b".f(NUMBER, VARCHAR)'}
    result = run_import({"snowflake_grant_privileges_to_share.f": {"values": values}})
    assert yaml.safe_load(result.stdout)["spec"]["onFunction"] == '"db"."a.(b"."f"(NUMBER, VARCHAR)'


@pytest.mark.parametrize(
    ("address", "values", "message"),
    [
        ("snowflake_account.a", {}, "snowflake_account is not supported"),
        ("snowflake_warehouse.a", {"name": "A", "warehouse_size": "HUGE"}, "spec.warehouseSize"),
        ("snowflake_grant_account_role.a", {"role_name": "A", "user_name": "B", "until": "x"}, "no field for until"),
    ],
)
def test_skipped_resources_are_reported_and_omitted_from_addresses(
    address: str, values: dict[str, Any], message: str
) -> None:
    others = {each: {"values": {"name": "A"}} for each in ("snowflake_share.a", "data.snowflake_share.a", "aws_vpc.a")}
    result = run_import({address: {"values": values}, **others}, "--addresses")
    assert (result.exit_code, result.stdout) == (1, "snowflake_share.a\n")
    assert message in result.stderr
    assert "skipped 1 of 2" in result.stderr


@pytest.mark.parametrize("text", ["", "[]", '{"version": 4, "resources": []}'])
def test_invalid_input_suggests_terraform_show(text: str) -> None:
    result = CliRunner().invoke(app, ["import-terraform", "-"], input=text)
    assert result.exit_code == 2
    assert "terraform show -json" in result.stderr


def test_every_supported_type_is_tested_and_documented() -> None:
    guide = (ROOT / "docs/migration/terraform.md").read_text()
    assert set(re.findall(r"snowflake_\w+", " ".join(RESOURCES))) == KINDS_BY_TERRAFORM_TYPE.keys()
    assert set(re.findall(r"`(snowflake_\w+)`", guide)) == KINDS_BY_TERRAFORM_TYPE.keys()
