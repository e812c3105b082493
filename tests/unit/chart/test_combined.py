"""Tests of the manifests with `controllers.combined`."""

from __future__ import annotations

import re
from typing import Any

import pytest

from freehold.api.resource import Domain
from freehold.kube.objects import Object
from freehold_cli.library.cluster.installation import Installation
from tests.harness.chart.manifests import containers, of_kind
from tests.harness.fakes.memory_kube import MemoryKube
from tests.harness.processes.helm_release import WITHOUT_CRDS, render, render_manifests

COMBINED = "controllers.combined=true"


@pytest.fixture(scope="module")
def manifests() -> list[dict[str, Any]]:
    enabled = ("networkPolicy", "monitoring.prometheusRule", "fieldExports", "sqlStatements")
    same_in_both = "account.nodeSelector.a=b,schema.nodeSelector.a=b"
    return render_manifests(COMBINED, same_in_both, "account.replicas=2", *(f"{each}.enabled=true" for each in enabled))


def test_schema_component_has_no_objects_bindings_or_alert(manifests: list[dict[str, Any]]) -> None:
    named = [each for manifest in manifests for each in (manifest["metadata"], *manifest.get("subjects", ()))]
    assert "freehold-schema" not in {each["name"] for each in named}
    (alerts,) = of_kind(manifests, "PrometheusRule")
    down = alerts["spec"]["groups"][-1]["rules"][-1]
    assert re.findall(r'container="(\w+)"', down["expr"]) == ["webhook", "account"]


def test_account_component_has_the_options_of_both_controllers(manifests: list[dict[str, Any]]) -> None:
    assert {"--combined", "--field-exports", "--sql-statements"} <= set(containers(manifests)["account"]["args"])


def test_doctor_finds_both_domains(manifests: list[dict[str, Any]]) -> None:
    deployments = {each.name.removeprefix("freehold-"): each for each in map(Object, of_kind(manifests, "Deployment"))}
    installation = Installation(MemoryKube(), "freehold", "freehold", deployments)
    assert installation.domains == {Domain.ACCOUNT: "account", Domain.SCHEMA: "account"}
    assert {"Database", "Schema"} <= {each.name for each in installation.enabled_kinds}


@pytest.mark.parametrize(
    ("value", "message"),
    [
        ("schema.enabled=false", "controllers.combined requires account.enabled and schema.enabled"),
        ("schema.replicas=0", "set account.replicas instead"),
        ("schema.resources.limits.memory=2Gi", "schema.resources has no effect with controllers.combined"),
    ],
)
def test_contradictory_value_is_rejected(value: str, message: str) -> None:
    assert message in render(WITHOUT_CRDS, COMBINED, value, check=False).stderr
