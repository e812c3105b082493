"""Tests for detecting another installation that watches the same namespaces."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.api.annotations import WATCH_NAMESPACES_ANNOTATION
from freehold.kube.objects import LEASES
from freehold_controllers.runtime.sharding.peers import OverlappingInstallations
from tests.harness.fakes.memory_kube import MemoryKube

NAME = "freehold-account"


def cluster_with_lease(namespace: str = "other", watches: str | None = "", **spec: Any) -> MemoryKube:
    """Return a cluster with the Lease of one other installation."""
    kube = MemoryKube()
    annotations = {} if watches is None else {WATCH_NAMESPACES_ANNOTATION: watches}
    held = {"holderIdentity": "them", "leaseDurationSeconds": 15, **spec}
    kube.put(LEASES, NAME, namespace, metadata={"annotations": annotations}, spec=held)
    return kube


@pytest.mark.parametrize(
    ("kube", "namespaces", "expected"),
    [
        (cluster_with_lease(watches="a,b"), {"b", "c"}, "already watches namespace b."),
        (cluster_with_lease(watches="a,b"), {"b", "a"}, "already watches namespaces a, b."),
        (cluster_with_lease(watches="a"), set(), "already watches the same namespaces."),
        (cluster_with_lease(watches=""), {"a"}, "already watches the same namespaces."),
        (cluster_with_lease(watches=None), {"a"}, "already watches the same namespaces."),
        (cluster_with_lease(watches=""), set(), "already watches the same namespaces."),
    ],
)
async def test_overlapping_installation_is_reported(kube: MemoryKube, namespaces: set[str], expected: str) -> None:
    message = await OverlappingInstallations(kube, "freehold", NAME, namespaces).find_overlap()
    assert message is not None
    assert f"the release in namespace other {expected}" in message


@pytest.mark.parametrize(
    ("kube", "namespaces"),
    [
        (MemoryKube(), set()),
        (cluster_with_lease(watches="a,b"), {"c"}),
        (cluster_with_lease(watches="", holderIdentity=""), set()),
        (cluster_with_lease("freehold"), set()),
    ],
    ids=["nobody", "elsewhere", "released", "same release"],
)
async def test_disjoint_or_inactive_installation_is_ignored(kube: MemoryKube, namespaces: set[str]) -> None:
    assert await OverlappingInstallations(kube, "freehold", NAME, namespaces).find_overlap() is None


async def test_installation_with_expired_lease_is_ignored() -> None:
    kube = cluster_with_lease(leaseDurationSeconds=0)
    overlaps = OverlappingInstallations(kube, "freehold", NAME, set())
    assert await overlaps.find_overlap()  # first observation of the Lease
    assert await overlaps.find_overlap() is None
    kube.put(LEASES, NAME, "other", spec={"holderIdentity": "them", "leaseDurationSeconds": 0})
    assert await overlaps.find_overlap()
