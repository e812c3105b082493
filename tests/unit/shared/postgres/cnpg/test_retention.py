"""Database deletion: roles to wait for, and retention of child objects."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from freehold.api.annotations import OWNER_UID_LABEL, RETAINED_FROM_ANNOTATION
from freehold.kube.objects import Object
from freehold.postgres.api.children import ChildOwner
from freehold.postgres.api.cluster import ManagedRolesStatus, RoleOwner
from freehold.postgres.api.common import DATABASES
from freehold.postgres.cnpg.ownership import adopt_child_patch, is_owned_by, retain_patch, was_retained_by
from freehold.postgres.sql.statements import roles_owned_by
from tests.harness.fakes.cnpg.objects import patched

OWNER = ChildOwner(DATABASES, "dbs", "app", "d-1")
OTHER_NAMESPACE_OWNER = ChildOwner(DATABASES, "team", "app", "d-2")


def child(kind: str, name: str, *, owner: ChildOwner | None = OWNER) -> Object:
    metadata: dict[str, Any] = {"name": name, "namespace": "dbs", "uid": f"{name}-1", "resourceVersion": "7"}
    if owner is OWNER:
        metadata |= {"ownerReferences": [OWNER.reference]}
    elif owner is not None:
        metadata |= {"labels": {OWNER_UID_LABEL: owner.uid}}
    return Object({"kind": kind, "metadata": metadata})


def _status(**owners: str) -> ManagedRolesStatus:
    return ManagedRolesStatus(
        role_owners={role: RoleOwner(namespace="dbs", name="app", uid=uid) for role, uid in owners.items()}
    )


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        (None, set()),
        (ManagedRolesStatus(), set()),
        (_status(kv_rw="d-1", kv_admin="other", more="d-1"), {"kv_rw"}),
    ],
)
def test_deletion_waits_for_roles_that_cluster_status_assigns_to_us(
    status: ManagedRolesStatus | None, expected: set[str]
) -> None:
    owner = RoleOwner(namespace="dbs", name="app", uid="d-1")
    assert roles_owned_by(owner, ["kv_admin", "kv_rw"], status) == expected


@pytest.mark.parametrize("owner", [OWNER, OTHER_NAMESPACE_OWNER], ids=["same-namespace", "another-namespace"])
def test_retained_object_is_reclaimed_by_resource_of_same_name(owner: ChildOwner) -> None:
    live = child("Database", "app-kv", owner=owner)
    assert is_owned_by(live, owner)
    retained = patched(live, retain_patch(live, owner) or {})
    assert not is_owned_by(retained, owner)
    assert retained.annotations[RETAINED_FROM_ANNOTATION] == f"{owner.namespace}/app"
    recreated = replace(owner, uid="new")
    assert was_retained_by(retained, recreated)
    assert not was_retained_by(retained, replace(recreated, name="other"))
    reclaimed = patched(retained, adopt_child_patch(retained, recreated))
    assert is_owned_by(reclaimed, recreated)
    assert RETAINED_FROM_ANNOTATION not in reclaimed.annotations


def test_object_of_other_owner_is_not_marked_as_retained() -> None:
    assert retain_patch(child("Secret", "x", owner=OTHER_NAMESPACE_OWNER), OWNER) is None
    assert retain_patch(child("Secret", "x", owner=None), OWNER) is None
