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
    without_calls = re.sub(r"\.\w+\(", " ", POLICIES.replace(".?", "."))
    paths = set(re.findall(rf"\.{part}\.([\w.]+)", without_calls))
    assert paths
    root = schema(crd, part)
    for path in paths:
        node = root
        for name in path.split("."):
            assert name in node["properties"], f"{part}.{path}"
            node = node["properties"][name]


def test_webhook_may_write_only_fields_that_the_policy_names() -> None:
    # The policy protects all other fields, so a new one needs no rule. The integration tests try each of them.
    (listed,) = re.findall(r"claim\.spec\)\.all\(field, field in \[(.*?)\]", POLICIES)
    assert set(re.findall(r"\w+", listed)) == {"identity", "holder", "reservation"}
    (allowed,) = re.findall(r"map\(part, part\) in (\[\[.*?\]\])", POLICIES)
    (paths,) = re.findall(r"(\[\[.*?\]\])\.all\(path,", POLICIES)
    carried_over = yaml.safe_load(paths)
    assert {each for (each,) in yaml.safe_load(allowed)} == {field for _, field in carried_over}
    for record, field in carried_over:
        assert field in schema(CLAIMS, "spec")["properties"][record]["properties"]
