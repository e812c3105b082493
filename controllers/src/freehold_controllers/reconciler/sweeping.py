"""Garbage collection of stale claims, and metrics for orphaned claims and unclaimed resources.

Only claims that cannot own an object are deleted. One process per installation runs the collector.
"""

from __future__ import annotations

import asyncio
import logging
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta

from prometheus_client import Gauge

from freehold.claim_liveness import sweep
from freehold.claims import CLAIM
from freehold.kinds.kind import Kind
from freehold.kinds.resources import DECLARED
from freehold.kube.errors import ApiError
from freehold.kube.objects import Object
from freehold.metrics import REGISTRY
from freehold_controllers.reconciler.inventory import Inventory
from freehold_controllers.reconciler.services import Services

PACE = timedelta(seconds=0.2)
"""Minimum time between two claim checks. Each check costs a few live reads."""

_UNCLAIMED = Gauge(
    "freehold_unclaimed_resources",
    "Resources that hold no claim, although they ask for an object, by kind.",
    ["kind"],
    registry=REGISTRY,
)
_WITHOUT_HOLDER = Gauge(
    "freehold_claims_without_holder",
    "Claims that stay without their resource, since they tell whose an object is, by kind.",
    ["kind"],
    registry=REGISTRY,
)

_CLAIMING = tuple(name for name, each in DECLARED.items() if isinstance(each, Kind) or each.identities)

_log = logging.getLogger(__name__)


def _everywhere(_namespace: str) -> bool:
    return True


@dataclass(frozen=True, slots=True)
class Census:
    """Claim statistics computed from the informer cache.

    Attributes:
        unclaimed: Number of resources that hold no claim, by kind.
        orphaned: Number of claims that may own an object and whose holder does not exist, by kind.
        candidates: Names of the claims that own no object and may therefore be stale.
    """

    unclaimed: Mapping[str, int]
    without_holder: Mapping[str, int]
    suspects: Sequence[str]


def census(
    inventory: Inventory, resources: Mapping[str, Collection[Object]], covers: Callable[[str], bool] = _everywhere
) -> Census:
    """Count.

    Args:
        inventory: the claims.
        resources: all resources by kind; kinds of which not all are known yet aren't counted.
        covers: whether a namespace is ours to work in; what is in others, and whose claims, doesn't count.
    """
    unclaimed, without_holder = Counter(dict.fromkeys(resources, 0)), Counter(dict.fromkeys(resources, 0))
    holders = {holder: claims for holder, claims in inventory.holders.items() if covers(holder[2])}
    there = set()
    for kind, of_kind in resources.items():
        group = DECLARED[kind].resource.path.group
        for each in filter(lambda resource: covers(resource.namespace), of_kind):
            key = (group, kind, each.namespace, each.name)
            there.add(key)
            unclaimed[kind] += key not in holders and _asks(each)
    for holder, claims in holders.items():
        if holder[1] in resources and holder not in there:
            without_holder[holder[1]] += sum(claims.values())
    suspects = [name for claims in holders.values() for name, telling in claims.items() if not telling]
    return Census(unclaimed, without_holder, suspects)


def _asks(resource: Object) -> bool:
    """Return True if the resource is expected to hold a claim."""
    policies: Mapping[str, object] = resource.spec.get("managementPolicies") or {}
    return not resource.deleting and not policies.get("observeOnly")


async def sweeping(
    services: Services, interval: timedelta, covers: Callable[[str], bool] = _everywhere, pace: timedelta = PACE
) -> None:
    """Garbage-collect claims until canceled.

    Args:
        interval: Time over which the checks of one round are spread.
        covers: Returns True for namespaces that this installation manages.
        min_check_interval: Minimum time between two checks. With many claims, a round takes longer than `interval`.
    """
    try:
        while True:
            await go_round(services, interval, covers, pace)
    finally:
        # A process that no longer collects must not keep exporting stale values.
        _UNCLAIMED.clear()
        _WITHOUT_HOLDER.clear()


async def go_round(
    services: Services, interval: timedelta, covers: Callable[[str], bool] = _everywhere, pace: timedelta = PACE
) -> None:
    """Update the metrics, then check each candidate. Takes the same arguments as `run_claim_gc`."""
    reflectors = services.reflectors
    suspects: Sequence[str] = ()
    if reflectors[CLAIM.kind].synced.is_set():
        watched = (kind for kind in _CLAIMING if kind not in services.disabled)
        listed = {kind: reflectors[kind].store.values() for kind in watched if reflectors[kind].synced.is_set()}
        found = census(services.inventory, listed, covers)
        for kind in listed:
            _UNCLAIMED.labels(kind).set(found.unclaimed[kind])
            _WITHOUT_HOLDER.labels(kind).set(found.without_holder[kind])
        suspects = found.suspects
    pause = max(pace, interval / (len(suspects) + 1)).total_seconds()
    for name in suspects:
        await asyncio.sleep(pause)
        await _sweep(services, name)
    await asyncio.sleep(pause)


async def _sweep(services: Services, name: str) -> None:
    try:
        if await sweep(services.store, name):
            _log.info("claim %s bound nobody, and told of no object: it was removed", name)
    except (ApiError, ValueError) as error:
        _log.info("claim %s can't be looked at now: %s", name, error)
