"""Releases in one cluster: where the namespaces of two overlap, one works, and the other says why it doesn't."""

from __future__ import annotations

from typing import Any

import pytest

from freehold.kube.objects import LEASES
from freehold_controllers.runtime.rivals import WATCH_NAMESPACES_ANNOTATION, OverlappingInstallations
from tests.harness.memory import MemoryKube

NAME = "freehold-account"


def leased(namespace: str = "other", watches: str | None = "", **spec: Any) -> MemoryKube:
    """A cluster with the Lease of one other release."""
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
async def test_a_release_whose_namespaces_overlap_is_named(kube: MemoryKube, ours: set[str], where: str) -> None:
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
async def test_whoever_works_elsewhere_or_not_at_all_is_no_rival(kube: MemoryKube, ours: set[str]) -> None:
    assert await OverlappingInstallations(kube, "freehold", NAME, ours).find_overlap() is None


async def test_a_release_that_has_ceased_to_renew_is_no_rival_any_more() -> None:
    kube = leased(leaseDurationSeconds=0)
    rivals = OverlappingInstallations(kube, "freehold", NAME, set())
    assert await rivals.find_overlap()  # seen for the first time
    assert await rivals.find_overlap() is None
    kube.put(LEASES, NAME, "other", spec={"holderIdentity": "them", "leaseDurationSeconds": 0})
    assert await rivals.find_overlap()
