"""Tests that cache transforms keep only the fields that controllers read."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from freehold.kube.objects import Object
from freehold_controllers.runtime import watches

TYPE = {"apiVersion": "v1", "kind": "Thing"}
IDENTIFIERS = {"name": "a", "namespace": "n", "uid": "1", "generation": 2, "resourceVersion": "3"}
LIFECYCLE = {"creationTimestamp": "then", "deletionTimestamp": "now", "finalizers": ["example.com/hold"]}
OURS = {"freehold.dev/x": "y"}
MIXED = {**OURS, "example.com/x": "y"}
VERSION = {"name": "v1", "served": True}
SPEC = {"name": "A", "versions": [{**VERSION, "schema": {}}]}
CONDITIONS = {"conditions": [{"type": "Ready"}]}
STATUS = {**CONDITIONS, "account": "O.A", "showOutput": {"name": "A"}}


@pytest.mark.parametrize(
    ("transform", "metadata", "rest"),
    [
        (watches.trim_metadata, {"labels": OURS, "annotations": OURS}, {"spec": SPEC, "status": STATUS}),
        (
            watches.trim_dependency,
            {"labels": OURS, "annotations": OURS},
            {"spec": SPEC, "status": {**CONDITIONS, "account": "O.A"}},
        ),
        (watches.trim_claim, {}, {"spec": SPEC}),
        (watches.trim_namespace, {"labels": MIXED}, {}),
        (watches.trim_crd, {}, {"spec": {"versions": [VERSION]}, "status": CONDITIONS}),
    ],
)
def test_transform_keeps_only_used_fields(
    transform: Callable[[Object], Object], metadata: dict[str, Any], rest: dict[str, Any]
) -> None:
    full_metadata = {
        **IDENTIFIERS,
        **LIFECYCLE,
        "labels": MIXED,
        "annotations": MIXED,
        "ownerReferences": [{}],
        "managedFields": [{}],
    }
    received = Object({**TYPE, "metadata": full_metadata, "spec": SPEC, "status": STATUS})
    assert transform(received).raw == {**TYPE, "metadata": {**IDENTIFIERS, **LIFECYCLE, **metadata}, **rest}
