"""Tests of the manifests that the chart renders for the emulator."""

from __future__ import annotations

from typing import Any

import pytest

from tests.harness.chart.emulator import ENABLED, HOST, VALUES
from tests.harness.chart.manifests import containers, of_kind
from tests.harness.processes.helm_release import render, render_manifests


@pytest.fixture(scope="module")
def manifests() -> list[dict[str, Any]]:
    return render_manifests(*VALUES)


def test_emulator_is_disabled_by_default() -> None:
    assert "emulator" not in render("crds.enabled=false").stdout


def test_rendering_is_deterministic_without_secret_values_or_hooks(manifests: list[dict[str, Any]]) -> None:
    assert render_manifests(*VALUES) == manifests
    assert [each.keys() & {"data", "stringData"} for each in of_kind(manifests, "Secret")] == [set()]
    assert not {each["kind"] for each in manifests} & {"Job", "ProviderConfig"}


def test_emulator_objects_are_labeled_not_for_production(manifests: list[dict[str, Any]]) -> None:
    labels = [each["metadata"]["labels"] for each in manifests if each["metadata"]["name"] == "freehold-emulator"]
    assert {each["freehold.dev/emulator"] for each in labels} == {"not-for-production"}


def test_emulator_host_is_added_to_allowed_hosts(manifests: list[dict[str, Any]]) -> None:
    for component in ("webhook", "account", "schema"):
        allowed = f"--allowed-hosts=.snowflakecomputing.com,.snowflakecomputing.cn,{HOST}:8443"
        assert allowed in containers(manifests)[component]["args"]


def test_controllers_read_only_the_emulator_secret_in_release_namespace() -> None:
    rendered = render_manifests(*ENABLED)
    [role] = (each for each in of_kind(rendered, "Role") if each["metadata"]["name"] == "freehold-credentials")
    assert role["rules"][0]["resourceNames"] == ["snowflake", "freehold-emulator"]
    assert "freehold-secrets" not in {each["metadata"]["name"] for each in of_kind(rendered, "RoleBinding")}


def test_network_policies_only_allow_controllers(manifests: list[dict[str, Any]]) -> None:
    policies = {each["metadata"]["name"]: each["spec"] for each in of_kind(manifests, "NetworkPolicy")}
    controllers = [policies[f"freehold-{each}"] for each in ("account", "schema")]
    [rule] = (each for each in policies["freehold-emulator"]["ingress"] if {"port": 8443} in each["ports"])
    assert rule["from"] == [{"podSelector": each["podSelector"]} for each in controllers]
    for each in controllers:
        assert {"port": 8443, "protocol": "TCP"} in each["egress"][0]["ports"]


def test_namespace_is_not_rendered_without_cluster_access(manifests: list[dict[str, Any]]) -> None:
    assert not of_kind(manifests, "Namespace")


@pytest.mark.parametrize(
    ("values", "message"),
    [
        (
            "account.enabled=false,schema.enabled=false,postgres.enabled=true",
            "emulator.enabled requires account.enabled",
        ),
        ("account.replicas=0", "account.replicas above 0"),
        ("watchNamespaces={team}", "set emulator.providerConfig.namespace to one of watchNamespaces"),
        ("emulator.providerConfig.namespace=Data", "/emulator/providerConfig/namespace"),
    ],
)
def test_invalid_values_are_rejected(values: str, message: str) -> None:
    assert message in render(*ENABLED, values, check=False).stderr
