"""Pull requests that the guide's gate stops or passes because of the risks that the kinds declare."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.harness.clients.gate import Gate
from tests.harness.paths import ROOT

pytestmark = pytest.mark.slow

Spec = dict[str, Any]
KEY = yaml.safe_load((ROOT / "docs/samples/user.yaml").read_text())["spec"]["rsaPublicKeyValue"]
HERE = {"databaseName": "SALES", "schemaName": "PUBLIC"}
PLAIN = {"name": "A", "type": "VARCHAR"}
MASK = {"signature": [{"name": "V", "type": "VARCHAR"}], "returnDataType": "VARCHAR", "body": "V"}
REQUIRED: Mapping[str, Spec] = {
    "AccountParameter": {"name": None},
    "AuthenticationPolicy": HERE,
    "MaskingPolicy": HERE | MASK,
    "MaskingPolicyApplication": {"name": None, "tableName": "SALES.PUBLIC.T", "columnName": "A"},
    "NetworkPolicy": {"allowedIPList": ["10.0.0.0/8"]},
    "PasswordPolicy": HERE,
    "Schema": {"databaseName": "SALES"},
    "Table": {**HERE, "columns": [PLAIN]},
    "TagAssociation": {"name": None, "tagName": "SALES.PUBLIC.G", "tagValue": "public"},
    "Task": {**HERE, "sqlStatement": "SELECT 1", "schedule": "1 HOURS"},
    "User": {"type": "SERVICE"},
    "View": {**HERE, "statement": "SELECT 1 AS A"},
}
SETUP = (
    "CREATE SCHEMA SALES.OTHER",
    "CREATE TABLE SALES.PUBLIC.T (A VARCHAR)",
    "CREATE TAG SALES.PUBLIC.G",
    "CREATE MASKING POLICY SALES.PUBLIC.M AS (V VARCHAR) RETURNS VARCHAR -> V",
)

PullRequest = tuple[str, Spec | None, Spec]
"""A kind, and its spec before and after. None means that the resource is new."""

STOPPED: Mapping[str, PullRequest] = {
    "mask that may override a tag": ("MaskingPolicyApplication", None, {"policyName": "SALES.PUBLIC.M"}),
    "mask in a table": ("Table", {}, {"columns": [{**PLAIN, "maskingPolicy": {"policy": "SALES.PUBLIC.M"}}]}),
    "new policy that reads a table": ("MaskingPolicy", None, {"body": "(SELECT MAX(A) FROM SALES.PUBLIC.T)"}),
    "tag on a table": ("TagAssociation", None, {"objectType": "TABLE", "objectName": "SALES.PUBLIC.T"}),
    "new user with a key": ("User", None, {"rsaPublicKeyValue": KEY}),
    "new user with a key in a Secret": ("User", None, {"rsaPublicKey": {"name": "s", "key": "k"}}),
    "new user with a password": ("User", None, {"type": "PERSON", "password": {"name": "s", "key": "k"}}),
    "new user with a workload": ("User", None, {"workloadIdentity": {"type": "GCP", "subject": "1"}}),
    "second key": ("User", {}, {"rsaPublicKey2Value": KEY}),
    "user's parameter": ("User", {"parameters": {"PREVENT_UNLOAD_TO_INTERNAL_STAGES": "true"}}, {}),
    "enabled user": ("User", {"disabled": True}, {}),
    "wider range": ("NetworkPolicy", {}, {"allowedIPList": ["0.0.0.0/0"]}),
    "unblocked address": ("NetworkPolicy", {"blockedIPList": ["10.0.0.1"]}, {}),
    "more methods": ("AuthenticationPolicy", {"authenticationMethods": ["SAML"]}, {}),
    "shorter passwords": ("PasswordPolicy", {}, {"passwordMinLength": 8}),
    "new view": ("View", None, {}),
    "clone": ("Table", None, {"cloneFrom": {"name": "SALES.PUBLIC.T"}}),
    "virtual column": ("Table", {}, {"columns": [PLAIN, {"name": "B", "type": "VARCHAR", "expression": "UPPER(A)"}]}),
    "move": ("Table", {}, {"schemaName": "OTHER", "previousSchemaName": "PUBLIC"}),
    "renamed role": ("AccountRole", {}, {"name": "UNMASKED", "previousName": "X"}),
    "tolerated grants": ("AccountRole", {"undeclared": {"members": "Revoke"}}, {}),
    "new share with a consumer": ("Share", None, {"accounts": ["O.OTHER"]}),
    "resumed task": ("Task", {"suspend": True}, {"suspend": False}),
    "undeclared parameter": ("AccountParameter", None, {"key": "CORTEX_ENABLED_CROSS_REGION", "value": "ANY_REGION"}),
}

PASSED: Mapping[str, PullRequest] = {
    "disabled user": ("User", {"rsaPublicKeyValue": KEY}, {"rsaPublicKeyValue": KEY, "disabled": True}),
    "removed key": ("User", {"rsaPublicKeyValue": KEY}, {}),
    "user's defaults": ("User", {}, {"defaultWarehouse": "READING", "parameters": {"TIMEZONE": "UTC"}}),
    "new user without a credential": ("User", None, {}),
    "blocked address": ("NetworkPolicy", {}, {"blockedIPList": ["10.0.0.1"]}),
    "narrower range": ("NetworkPolicy", {}, {"allowedIPList": ["10.1.0.0/16"]}),
    "fewer methods": ("AuthenticationPolicy", {}, {"authenticationMethods": ["SAML"]}),
    "longer passwords": ("PasswordPolicy", {}, {"passwordMinLength": 20}),
    "new policy": ("MaskingPolicy", None, {}),
    "comment on a policy": ("MaskingPolicy", {}, {"comment": "new"}),
    "suspended task": ("Task", {"suspend": False}, {"suspend": True}),
    "other schedule": ("Task", {}, {"schedule": "5 MINUTES"}),
    "new table": ("Table", None, {}),
    "new column": ("Table", {}, {"columns": [PLAIN, {"name": "B", "type": "DATE"}]}),
    "renamed table": ("Table", {}, {"name": "Y", "previousName": "X"}),
    "longer retention": ("Table", {}, {"dataRetentionTimeInDays": 30}),
    "secure view": ("View", {}, {"secure": True, "comment": "new"}),
    "larger warehouse": ("Warehouse", {"warehouseSize": "SMALL"}, {"warehouseSize": "LARGE"}),
    "tag on a warehouse": ("TagAssociation", None, {"objectType": "WAREHOUSE", "objectName": "READING"}),
    "new role": ("AccountRole", None, {}),
    "new schema": ("Schema", None, {}),
    "new database": ("Database", None, {}),
    "new share": ("Share", None, {}),
    "time zone": ("AccountParameter", None, {"key": "TIMEZONE", "value": "UTC"}),
}


def manifests(kind: str, fields: Spec | None) -> list[Spec]:
    if fields is None:
        return []
    spec = {
        name: value for name, value in {"name": "X", **REQUIRED.get(kind, {}), **fields}.items() if value is not None
    }
    return [{"apiVersion": "snowflake.freehold.dev/v1alpha1", "kind": kind, "metadata": {"name": "x"}, "spec": spec}]


@pytest.mark.parametrize("name", [*STOPPED, *PASSED])
def test_gate_stops_only_risky_changes(tmp_path: Path, name: str) -> None:
    kind, before, after = STOPPED.get(name) or PASSED[name]
    base = manifests(kind, before)
    verdict = Gate(tmp_path, base, setup=SETUP).check(manifests(kind, after))
    assert (verdict.is_stopped, verdict.passes) == (name in STOPPED, name in PASSED), verdict.stdout + verdict.stderr
