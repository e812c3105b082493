"""Tests for detecting another installation that watches the same namespaces."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kube.objects import LEASES
from freehold_controllers.runtime.rivals import WATCH_NAMESPACES_ANNOTATION, OverlappingInstallations
from tests.harness.memory import MemoryKube

NAME = "freehold-account"


def leased(namespace: str = "other", watches: str | None = "", **spec: Any) -> MemoryKube:
    """Return a cluster with the Lease of one other installation."""
    kube = MemoryKube()
    annotations = {} if watches is None else {WATCH_NAMESPACES_ANNOTATION: watches}
    held = {"holderIdentity": "them", "leaseDurationSeconds": 15, **spec}
    kube.put(LEASES, NAME, namespace, metadata={"annotations": annotations}, spec=held)
    return kube


@pytest.mark.parametrize(
    ("kube", "ours", "where"),
    [
        (leased(watches="a,b"), {"b", "c"}, "works in namespace b:"),
        (leased(watches="a,b"), {"b", "a"}, "works in namespaces a, b:"),
        (leased(watches="a"), set(), "works in the same namespaces:"),
        (leased(watches=""), {"a"}, "works in the same namespaces:"),
        (leased(watches=None), {"a"}, "works in the same namespaces:"),
        (leased(watches=""), set(), "works in the same namespaces:"),
    ],
)
async def test_overlapping_installation_is_reported(kube: MemoryKube, ours: set[str], where: str) -> None:
    why = await OverlappingInstallations(kube, "freehold", NAME, ours).find_overlap()
    assert why is not None
    assert f"the release in namespace other {where}" in why


@pytest.mark.parametrize(
    ("kube", "ours"),
    [
        (MemoryKube(), set()),
        (leased(watches="a,b"), {"c"}),
        (leased(watches="", holderIdentity=""), set()),
        (leased("freehold"), set()),
    ],
    ids=["nobody", "elsewhere", "given up", "our own"],
)
async def test_disjoint_or_inactive_installation_is_ignored(kube: MemoryKube, ours: set[str]) -> None:
    assert await OverlappingInstallations(kube, "freehold", NAME, ours).find_overlap() is None


async def test_installation_with_expired_lease_is_ignored() -> None:
    kube = leased(leaseDurationSeconds=0)
    rivals = OverlappingInstallations(kube, "freehold", NAME, set())
    assert await rivals.find_overlap()  # first observation of the Lease
    assert await rivals.find_overlap() is None
    kube.put(LEASES, NAME, "other", spec={"holderIdentity": "them", "leaseDurationSeconds": 0})
    assert await rivals.find_overlap()
