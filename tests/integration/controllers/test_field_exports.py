"""Tests of FieldExports against a real API server, whose managed fields record the owner of each key."""

from __future__ import annotations

import base64
import json
import random
from typing import Any

import pytest

from freehold_devstack.processes import until
from tests.integration.controllers.tenant import DEADLINE, Tenant
from tests.properties.texts import hostile

API = "freehold.dev/v1alpha1"


@pytest.fixture
def home(tenant: Tenant, name: str) -> Tenant:
    """Set up a tenant with a Warehouse `wh` and the RoleBinding for exports."""
    tenant.let_exports_be_written()
    tenant.apply("Warehouse", "wh", spec={"name": name, "comment": "one"})
    tenant.ready("Warehouse", "wh")
    return tenant


def export(tenant: Tenant, name: str, path: str, *, to: str = "ConfigMap", key: str = "k", target: str = "t") -> None:
    source = {"resource": {"kind": "Warehouse", "name": "wh"}, "path": path}
    place = {"kind": to, "name": target, "key": key}
    tenant.apply("FieldExport", name, api=API, spec={"from": source, "to": place, "refreshInterval": "10s"})


def data(tenant: Tenant, kind: str = "ConfigMap", target: str = "t") -> dict[str, str]:
    found: dict[str, Any] = tenant.get(kind, target) or {}
    return found.get("data") or {}


def holds(tenant: Tenant, wanted: dict[str, str], kind: str = "ConfigMap") -> None:
    until(lambda: data(tenant, kind) == wanted, DEADLINE, f"the {kind} to hold {wanted}", tenant.describe)


def test_value_is_exported_updated_and_removed_with_export(home: Tenant) -> None:
    export(home, "comment", ".status.showOutput.comment")
    export(home, "all", ".status.showOutput", key="show.json")
    export(home, "secret", ".status.account", to="Secret")
    for each in ("comment", "all", "secret"):
        home.ready("FieldExport", each)
    assert data(home)["k"] == "one"
    assert json.loads(data(home)["show.json"])["comment"] == "one"
    assert base64.b64decode(data(home, "Secret")["k"]).decode() == "FREEHOLD.DEVSTACK"
    found = home.get("ConfigMap", "t") or {}
    assert any("FieldExport" in note for note in found["metadata"]["annotations"].values())
    home.patch("warehouse", "wh", spec={"comment": "two"})
    until(lambda: data(home).get("k") == "two", DEADLINE, "the new value", home.describe)
    home.delete("FieldExport", "all")
    home.gone("FieldExport", "all")
    holds(home, {"k": "two"})
    home.delete("FieldExport", "comment", "secret")
    home.gone("FieldExport", "comment", "secret")
    assert home.get("ConfigMap", "t") is None
    assert home.get("Secret", "t") is None


def test_arbitrary_strings_are_exported_unchanged(home: Tenant) -> None:
    rng = random.Random(0)  # noqa: S311  # seeded for reproducibility
    export(home, "plain", ".status.showOutput.comment", key="-a.b_")
    export(home, "secret", ".status.showOutput.comment", to="Secret")
    for _ in range(3):
        text = "".join(hostile(rng, longest=20) for _ in range(25))
        home.patch("warehouse", "wh", spec={"comment": text})
        holds(home, {"-a.b_": text})
        holds(home, {"k": base64.b64encode(text.encode()).decode()}, "Secret")


def test_foreign_keys_are_not_overwritten_or_removed(home: Tenant) -> None:
    home.kubectl("create", "configmap", "t", "--from-literal=k=theirs", "--from-literal=other=stays")
    export(home, "x", ".status.showOutput.comment")
    (message,) = home.reaches("FieldExport", "x", "ConflictDetected")
    assert "key k of ConfigMap" in message
    assert data(home) == {"k": "theirs", "other": "stays"}
    home.delete("FieldExport", "x")
    home.gone("FieldExport", "x")
    assert data(home) == {"k": "theirs", "other": "stays"}
    # Once the conflicting key is removed, the export adds it to the foreign ConfigMap and later removes it.
    home.patch("configmap", "t", data={"k": None})
    export(home, "x", ".status.showOutput.comment")
    home.ready("FieldExport", "x")
    assert data(home) == {"k": "one", "other": "stays"}
    home.delete("FieldExport", "x")
    home.gone("FieldExport", "x")
    assert data(home) == {"other": "stays"}


def test_deleted_target_is_restored_and_last_value_outlives_source(home: Tenant) -> None:
    export(home, "x", ".status.showOutput.comment")
    export(home, "later", ".status.showOutput.nothing", key="later")
    home.ready("FieldExport", "x")
    home.reaches("FieldExport", "later", "DependencyNotReady", saying="has no .status.showOutput.nothing yet")
    home.delete("ConfigMap", "t")
    holds(home, {"k": "one"})
    home.delete("Warehouse", "wh")
    home.gone("Warehouse", "wh")
    home.reaches("FieldExport", "x", "DependencyNotReady", "Synced")
    holds(home, {"k": "one"})


def test_missing_role_binding_is_reported(tenant: Tenant, name: str) -> None:
    tenant.apply("Warehouse", "wh", spec={"name": name})
    tenant.ready("Warehouse", "wh")
    export(tenant, "x", ".status.fullyQualifiedName")
    (message,) = tenant.reaches("FieldExport", "x", "TerminalError")
    assert "by a RoleBinding freehold-exports" in message
    # An export that has written nothing can be deleted without the RoleBinding.
    tenant.delete("FieldExport", "x")
    tenant.gone("FieldExport", "x")
