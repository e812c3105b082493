"""Ownership checks, adoption and release of a cluster's child objects."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from freehold.api.annotations import OWNER_UID_LABEL, RETAINED_FROM_ANNOTATION
from freehold.kube.objects import Object
from freehold.postgres.cnpg.ownership import (
    Ownership,
    adopt_child_patch,
    check_child_ownership,
    check_cluster_ownership,
    is_owned_by,
    repair_owner_patch,
    retain_patch,
)
from tests.harness.fakes.cnpg.objects import OWNER, patched

PLAIN = {"adopt": False}
ADOPTS = {"adopt": True}
RESTORES = {"adopt": False, "restore_pending": True}
OTHER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "x", "uid": "x-1"}


def cluster_owned_by(*references: dict[str, Any]) -> Object:
    metadata = {"name": "orders", "namespace": "dbs", "uid": "c-1", "resourceVersion": "7"}
    return Object({"kind": "Cluster", "metadata": {**metadata, "ownerReferences": list(references)}})


@pytest.mark.parametrize(
    ("live", "options", "proven_uid", "ownership", "message"),
    [
        (cluster_owned_by(OWNER.reference), PLAIN, None, Ownership.OWNED, ""),
        (cluster_owned_by(OWNER.reference), RESTORES, "c-1", Ownership.OWNED, ""),
        (cluster_owned_by(OTHER), PLAIN, "c-1", Ownership.RETAINED, ""),
        (cluster_owned_by(), PLAIN, "c-0", Ownership.FOREIGN, "not managed by this resource"),
        (cluster_owned_by(), PLAIN, None, Ownership.FOREIGN, "not managed by this resource"),
        (cluster_owned_by(), ADOPTS, None, Ownership.ADOPTABLE, ""),
        (
            cluster_owned_by({**OWNER.reference, "uid": "u-0"}),
            ADOPTS,
            "c-1",
            Ownership.FOREIGN,
            "is owned by PostgresCluster orders",
        ),
        (cluster_owned_by({**OTHER, "controller": True}), ADOPTS, "c-1", Ownership.FOREIGN, "is owned by ConfigMap x"),
    ],
)
def test_object_is_taken_over_only_with_proof_or_adoption(
    live: Object, options: dict[str, bool], proven_uid: str | None, ownership: Ownership, message: str
) -> None:
    check = check_cluster_ownership(live, OWNER, proven_uid, **options)
    assert check.ownership is ownership
    assert message in check.message
    assert bool(check.message) is (ownership is Ownership.FOREIGN)


@pytest.mark.parametrize("adopt", [True, False])
def test_existing_data_is_never_used_instead_of_restore(adopt: bool) -> None:
    check = check_cluster_ownership(cluster_owned_by(), OWNER, "c-1", adopt=adopt, restore_pending=True)
    assert check.ownership is Ownership.FOREIGN
    assert "spec.bootstrapFrom would not replace" in check.message


def test_released_object_keeps_other_owners_and_can_be_reclaimed() -> None:
    ours = cluster_owned_by(OTHER, OWNER.reference)
    patch = retain_patch(ours, OWNER)
    assert patch is not None
    assert [patch["metadata"][each] for each in ("uid", "resourceVersion", "ownerReferences")] == ["c-1", "7", [OTHER]]
    unowned = patched(ours, patch)
    assert retain_patch(unowned, OWNER) is None
    assert patched(unowned, adopt_child_patch(unowned, OWNER)).metadata["ownerReferences"] == [OTHER, OWNER.reference]


CHILD: dict[str, Any] = {"kind": "Pooler", "metadata": {"name": "orders-pooler-rw", "namespace": "dbs", "uid": "p-1"}}


@pytest.mark.parametrize(
    ("metadata", "ownership"),
    [
        ({"ownerReferences": [OWNER.reference]}, Ownership.OWNED),
        ({"annotations": {RETAINED_FROM_ANNOTATION: "dbs/orders"}}, Ownership.RETAINED),
        ({"annotations": {RETAINED_FROM_ANNOTATION: "dbs/other"}}, Ownership.FOREIGN),
        ({}, Ownership.FOREIGN),
        ({"ownerReferences": [{**OTHER, "controller": True}]}, Ownership.FOREIGN),
        ({"labels": {OWNER_UID_LABEL: "u-9"}}, Ownership.FOREIGN),
    ],
)
def test_child_is_ours_by_owner_or_retention_annotation(metadata: dict[str, Any], ownership: Ownership) -> None:
    live = Object({**CHILD, "metadata": {**CHILD["metadata"], **metadata}})
    check = check_child_ownership(live, OWNER)
    assert check.ownership is ownership
    assert bool(check.message) is (ownership is Ownership.FOREIGN)


NAMESPACE = {"apiVersion": "v1", "kind": "Namespace", "name": "dbs", "uid": "n-1"}
HOLDER = replace(OWNER, namespace_uid="n-1")


def test_namespace_is_second_owner_to_prevent_garbage_collection() -> None:
    assert repair_owner_patch(cluster_owned_by(OWNER.reference), OWNER) is None
    ours = cluster_owned_by(OTHER, OWNER.reference)
    patch = repair_owner_patch(ours, HOLDER)
    assert patch is not None
    both = patched(ours, patch)
    assert both.metadata["ownerReferences"] == [OTHER, OWNER.reference, NAMESPACE]
    assert repair_owner_patch(both, HOLDER) is None
    release_patch = retain_patch(both, HOLDER)
    assert release_patch is not None
    assert patched(both, release_patch).metadata["ownerReferences"] == [OTHER]


def test_annotated_object_owned_only_by_its_namespace_regains_owner_reference() -> None:
    annotate = {"metadata": {"annotations": HOLDER.annotations}}
    live = patched(cluster_owned_by(NAMESPACE), annotate)
    assert is_owned_by(live, HOLDER)
    assert not is_owned_by(live, replace(HOLDER, uid="u-2"))
    assert not is_owned_by(cluster_owned_by(NAMESPACE), HOLDER)
    assert not is_owned_by(patched(cluster_owned_by(), annotate), HOLDER)
    assert not is_owned_by(patched(cluster_owned_by(NAMESPACE, {**OTHER, "controller": True}), annotate), HOLDER)
    patch = repair_owner_patch(live, HOLDER)
    assert patch is not None
    assert patched(live, patch).metadata["ownerReferences"] == [OWNER.reference, NAMESPACE]
    release_patch = retain_patch(live, HOLDER)
    assert release_patch is not None
    assert release_patch["metadata"]["ownerReferences"] == []
