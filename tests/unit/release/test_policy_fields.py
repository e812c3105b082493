"""Tests that the chart's admission policies match the CRDs. CEL treats a misspelled optional field as unset."""

from __future__ import annotations

import re
from typing import Any

import pytest
import yaml

from tests.harness.paths import CRDS, ROOT

POLICIES = (ROOT / "charts/freehold/templates/policies.yaml").read_text()
CLAIMS, PROVIDER_CONFIGS = "freehold.dev_claims.yaml", "snowflake.freehold.dev_providerconfigs.yaml"


def schema(crd: str, part: str) -> Any:
    (version,) = yaml.safe_load((CRDS / crd).read_text())["spec"]["versions"]
    return version["schema"]["openAPIV3Schema"]["properties"][part]


@pytest.mark.parametrize(("crd", "part"), [(CLAIMS, "spec"), (PROVIDER_CONFIGS, "status")])
def test_every_field_in_a_policy_exists(crd: str, part: str) -> None:
    paths = set(re.findall(rf"\.{part}\.([\w.]+)", POLICIES.replace(".?", ".").replace(".orValue", " ")))
    assert paths
    root = schema(crd, part)
    for path in paths:
        node = root
        for name in path.split("."):
            assert name in node["properties"], f"{part}.{path}"
            node = node["properties"][name]


def test_every_claim_field_is_protected_from_the_webhook() -> None:
    # The CRD makes the identity immutable, and the webhook may change the holder.
    fields = set(schema(CLAIMS, "spec")["properties"]) - {"identity", "holder"}
    assert set(re.findall(r"object\.spec\.\?(\w+) == oldObject\.spec\.\?\1\b", POLICIES)) == fields
    assert set(re.findall(r"!has\([\w.]+\.spec\.(\w+)\)", POLICIES)) == fields
