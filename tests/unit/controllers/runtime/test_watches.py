"""Tests for the priority with which a change enqueues the changed resource."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.catalog.crd import build_crd
from freehold.kube.objects import Object
from freehold.snowflake.kinds.tables.table import TABLE
from freehold_controllers.runtime.fair_queue import Priority
from freehold_controllers.runtime.watches import change_priority
from freehold_controllers.snowflake.main import EAGER_KINDS


def thing(status: dict[str, Any] | None = None, **metadata: Any) -> Object:
    base = {"name": "a", "namespace": "n", "uid": "1", "generation": 1}
    return Object({"kind": "Thing", "metadata": {**base, **metadata}, "status": status or {}})


BEING_DELETED: dict[str, Any] = {"deletionTimestamp": "2030-01-01T00:00:00Z", "generation": 2}
OBSERVED = {"observedGeneration": 1}
RECONCILE_NOW = {"freehold.dev/reconcile-now": "1"}


def reconciled(**spec: Any) -> Object:
    return Object({**thing(OBSERVED).raw, "spec": spec})


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        pytest.param(None, thing(), Priority.CREATION, id="new"),
        pytest.param(
            None,
            thing({**OBSERVED, "conditions": [{"type": "Ready", "status": "False"}]}),
            Priority.RETRY,
            id="not ready at startup",
        ),
        pytest.param(
            None,
            thing(
                {**OBSERVED, "conditions": [{"type": "Ready", "status": "True"}, {"type": "Synced", "status": "False"}]}
            ),
            Priority.RETRY,
            id="ready but waiting at startup",
        ),
        pytest.param(
            None, thing(OBSERVED, annotations=RECONCILE_NOW), Priority.RETRY, id="reconcile requested before startup"
        ),
        pytest.param(
            None,
            thing({**OBSERVED, "lastHandledReconcileNow": "1"}, annotations=RECONCILE_NOW),
            Priority.RESYNC,
            id="answered",
        ),
        pytest.param(
            None,
            Object({**thing(OBSERVED).raw, "kind": "ProviderConfig"}),
            Priority.RETRY,
            id="needed by all resources",
        ),
        pytest.param(
            None, Object({**thing(OBSERVED).raw, "kind": "FieldExport"}), Priority.RETRY, id="exports a value"
        ),
        pytest.param(None, reconciled(password={"name": "s", "key": "k"}), Priority.RETRY, id="references a Secret"),
        pytest.param(
            None,
            reconciled(a=[{"b": {"name": "s", "key": "k"}}]),
            Priority.RETRY,
            id="references a Secret in a nested field",
        ),
        pytest.param(None, reconciled(databaseRef={"name": "d"}), Priority.RESYNC, id="references a resource"),
        pytest.param(None, thing(OBSERVED), Priority.RESYNC, id="known at startup"),
        pytest.param(None, thing(OBSERVED, generation=2), Priority.CHANGE, id="changed while disconnected"),
        pytest.param(None, thing(OBSERVED, **BEING_DELETED), Priority.DELETION, id="deleted while disconnected"),
        pytest.param(thing(), thing(generation=2), Priority.CHANGE, id="spec"),
        pytest.param(thing(), thing(OBSERVED), None, id="status"),
        pytest.param(thing(), thing(finalizers=["freehold.dev/claim"]), None, id="finalizer"),
        pytest.param(thing(), thing(labels={"team": "x"}), None, id="label"),
        pytest.param(thing(), thing(annotations={"other.dev/x": "y"}), None, id="foreign annotation"),
        pytest.param(thing(), thing(annotations={"freehold.dev/x": "y"}), Priority.CHANGE, id="Freehold annotation"),
        pytest.param(thing(), thing(**BEING_DELETED), Priority.DELETION, id="deletion"),
        pytest.param(
            thing(**BEING_DELETED),
            thing(**BEING_DELETED, annotations={"freehold.dev/abandon-on-delete": "true"}),
            Priority.DELETION,
            id="annotation while being deleted",
        ),
        pytest.param(
            thing(OBSERVED), thing(OBSERVED, uid="2"), Priority.RESYNC, id="recreated and its status restored"
        ),
        pytest.param(thing(OBSERVED), thing(uid="2"), Priority.CREATION, id="recreated"),
    ],
)
def test_priority_of_change(before: Object | None, after: Object, expected: Priority | None) -> None:
    assert change_priority(before, after, EAGER_KINDS) is expected


def test_resource_with_default_status_has_creation_priority() -> None:
    (version,) = build_crd(TABLE.resource)["spec"]["versions"]
    status = version["schema"]["openAPIV3Schema"]["properties"]["status"]["default"]
    assert change_priority(None, thing(status)) is Priority.CREATION
