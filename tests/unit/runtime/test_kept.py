"""Tests that cache transforms keep only the fields that controllers read."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from freehold.kube.objects import Object
from freehold_controllers.runtime import kept

TYPE = {"apiVersion": "v1", "kind": "Thing"}
NAMED = {"name": "a", "namespace": "n", "uid": "1", "generation": 2, "resourceVersion": "3"}
LIFE = {"creationTimestamp": "then", "deletionTimestamp": "now", "finalizers": ["example.com/hold"]}
OURS = {"freehold.dev/x": "y"}
MIXED = {**OURS, "example.com/x": "y"}
VERSION = {"name": "v1", "served": True}
SPEC = {"name": "A", "versions": [{**VERSION, "schema": {}}]}
TOLD = {"conditions": [{"type": "Ready"}]}
STATUS = {**TOLD, "account": "O.A", "showOutput": {"name": "A"}}


@pytest.mark.parametrize(
    ("keep", "metadata", "rest"),
    [
        (kept.trim_metadata, {"labels": OURS, "annotations": OURS}, {"spec": SPEC, "status": STATUS}),
        (
            kept.trim_dependency,
            {"labels": OURS, "annotations": OURS},
            {"spec": SPEC, "status": {**TOLD, "account": "O.A"}},
        ),
        (kept.trim_claim, {}, {"spec": SPEC}),
        (kept.trim_namespace, {"labels": MIXED}, {}),
        (kept.trim_crd, {}, {"spec": {"versions": [VERSION]}, "status": TOLD}),
    ],
)
def test_transform_keeps_only_used_fields(
    keep: Callable[[Object], Object], metadata: dict[str, Any], rest: dict[str, Any]
) -> None:
    whole = {**NAMED, **LIFE, "labels": MIXED, "annotations": MIXED, "ownerReferences": [{}], "managedFields": [{}]}
    received = Object({**TYPE, "metadata": whole, "spec": SPEC, "status": STATUS})
    assert keep(received).raw == {**TYPE, "metadata": {**NAMED, **LIFE, **metadata}, **rest}
