"""The JSON Schemas of the site accept the samples and reject mistakes."""

from __future__ import annotations

import re
from typing import Any

import pytest
import yaml
from jsonschema import Draft7Validator
from referencing import Registry
from referencing.jsonschema import DRAFT7

from release.schemas import Schema, schemas
from tests.harness.paths import DOCS, SAMPLES
from tests.harness.sample_manifests import load_sample

Schemas = dict[str, Schema]


@pytest.fixture(scope="module")
def published() -> Schemas:
    return schemas()


def errors(published: Schemas, path: str, manifest: object) -> list[str]:
    registry = Registry[Any]().with_resources((name, DRAFT7.create_resource(each)) for name, each in published.items())
    validator: Any = Draft7Validator(published[path], registry=registry)
    return [each.message for each in validator.iter_errors(manifest)]


@pytest.mark.slow
def test_every_sample_passes_at_the_documented_location_and_fails_with_a_misspelled_field(published: Schemas) -> None:
    (location,) = re.findall(r"-schema-location 'schemas/(.*)'", (DOCS / "guides/schemas.md").read_text())
    template = location.replace("{{.", "{").replace("}}", "}")
    samples = [yaml.load(each.read_text(), yaml.CSafeLoader) for each in SAMPLES.glob("*.yaml")]
    assert len(samples) >= len(published) - 2, "every kind but Claim has a sample"
    for sample in samples:
        group, version = sample["apiVersion"].split("/")
        path = template.format(Group=group, ResourceKind=sample["kind"].lower(), ResourceAPIVersion=version)
        assert errors(published, path, sample) == []
        misspelled = sample | {"spec": sample["spec"] | {"coment": "x"}}
        assert errors(published, "all.json", misspelled) == [
            "Additional properties are not allowed ('coment' was unexpected)"
        ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("kind", "spec", "message"),
    [
        ("Table", {"columns": [{"name": "A", "type": "NUMBER", "nulable": True}]}, "'nulable' was unexpected"),
        ("Warehouse", {"warehouseSize": "HUGE"}, "'HUGE' is not one of"),
        ("Warehouse", {"autoSuspend": "60"}, "'60' is not of type 'integer'"),
        ("PostgresCluster", {"storage": True}, "True is not of type 'integer', 'string'"),
    ],
)
def test_invalid_value_fails(published: Schemas, kind: str, spec: dict[str, Any], message: str) -> None:
    sample = load_sample(kind)
    (error,) = errors(published, "all.json", {**sample, "spec": sample["spec"] | spec})
    assert message in error


def test_misspelled_kind_fails_and_kind_of_another_group_passes(published: Schemas) -> None:
    (error,) = errors(published, "all.json", {**load_sample("Warehouse"), "kind": "Warehose"})
    assert "'Warehose' is not one of" in error
    assert errors(published, "all.json", {"apiVersion": "v1", "kind": "Service", "spec": {"ports": []}}) == []


def test_schemas_conform_to_their_draft(published: Schemas) -> None:
    for path in ("all.json", "postgres.freehold.dev/postgresclusterclass_v1alpha1.json"):
        Draft7Validator.check_schema(published[path])
