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

from freehold.catalog.registry import DECLARED_KINDS
from freehold.claims.acquire import garbage_collect
from freehold.claims.model import CLAIM
from freehold.kube.errors import ApiError
from freehold.kube.objects import Object
from freehold.snowflake.model.kind import Kind
from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.common.claim_index import ClaimIndex
from freehold_controllers.snowflake.managed.context import Dependencies

MIN_CHECK_INTERVAL = timedelta(seconds=0.2)
"""Minimum time between two claim checks. Each check costs a few live reads."""

_UNCLAIMED_RESOURCES = Gauge(
    "freehold_unclaimed_resources",
    "Resources that hold no claim, although they ask for an object, by kind.",
    ["kind"],
    registry=REGISTRY,
)
_ORPHANED_CLAIMS = Gauge(
    "freehold_claims_without_holder",
    "Claims that stay without their resource, since they tell whose an object is, by kind.",
    ["kind"],
    registry=REGISTRY,
)

_KINDS_WITH_CLAIMS = tuple(name for name, each in DECLARED_KINDS.items() if isinstance(each, Kind) or each.identities)

_log = logging.getLogger(__name__)


def _all_namespaces(_namespace: str) -> bool:
    return True


@dataclass(frozen=True, slots=True)
class ClaimStats:
    """Claim statistics computed from the informer cache.

    Attributes:
        unclaimed: Number of resources that hold no claim, by kind.
        orphaned: Number of claims that may own an object and whose holder does not exist, by kind.
        candidates: Names of the claims that own no object and may therefore be stale.
    """

    unclaimed: Mapping[str, int]
    orphaned: Mapping[str, int]
    candidates: Sequence[str]


def compute_claim_stats(
    claim_index: ClaimIndex,
    resources: Mapping[str, Collection[Object]],
    covers: Callable[[str], bool] = _all_namespaces,
) -> ClaimStats:
    """Count.

    Args:
        claim_index: the claims.
        resources: all resources by kind; kinds of which not all are known yet aren't counted.
        covers: whether a namespace is ours to work in; what is in others, and whose claims, doesn't count.
    """
    unclaimed, orphaned = Counter(dict.fromkeys(resources, 0)), Counter(dict.fromkeys(resources, 0))
    holders = {holder: claims for holder, claims in claim_index.holders.items() if covers(holder[2])}
    existing = set()
    for kind, kind_resources in resources.items():
        group = DECLARED_KINDS[kind].resource.path.group
        for resource in filter(lambda resource: covers(resource.namespace), kind_resources):
            key = (group, kind, resource.namespace, resource.name)
            existing.add(key)
            unclaimed[kind] += key not in holders and _needs_claim(resource)
    for holder, claims in holders.items():
        if holder[1] in resources and holder not in existing:
            orphaned[holder[1]] += sum(claims.values())
    candidates = [name for claims in holders.values() for name, may_own_object in claims.items() if not may_own_object]
    return ClaimStats(unclaimed, orphaned, candidates)


def _needs_claim(resource: Object) -> bool:
    """Return True if the resource is expected to hold a claim."""
    policies: Mapping[str, object] = resource.spec.get("managementPolicies") or {}
    return not resource.deleting and not policies.get("observeOnly")


async def run_claim_gc(
    deps: Dependencies,
    interval: timedelta,
    covers: Callable[[str], bool] = _all_namespaces,
    min_check_interval: timedelta = MIN_CHECK_INTERVAL,
) -> None:
    """Garbage-collect claims until canceled.

    Args:
        interval: Time over which the checks of one round are spread.
        covers: Returns True for namespaces that this installation manages.
        min_check_interval: Minimum time between two checks. With many claims, a round takes longer than `interval`.
    """
    try:
        while True:
            await collect_once(deps, interval, covers, min_check_interval)
    finally:
        # A process that no longer collects must not keep exporting stale values.
        _UNCLAIMED_RESOURCES.clear()
        _ORPHANED_CLAIMS.clear()


async def collect_once(
    deps: Dependencies,
    interval: timedelta,
    covers: Callable[[str], bool] = _all_namespaces,
    min_check_interval: timedelta = MIN_CHECK_INTERVAL,
) -> None:
    """Update the metrics, then check each candidate. Takes the same arguments as `run_claim_gc`."""
    reflectors = deps.reflectors
    candidates: Sequence[str] = ()
    if reflectors[CLAIM.kind].synced.is_set():
        watched = (kind for kind in _KINDS_WITH_CLAIMS if kind not in deps.disabled)
        resources = {kind: reflectors[kind].store.values() for kind in watched if reflectors[kind].synced.is_set()}
        stats = compute_claim_stats(deps.claim_index, resources, covers)
        for kind in resources:
            _UNCLAIMED_RESOURCES.labels(kind).set(stats.unclaimed[kind])
            _ORPHANED_CLAIMS.labels(kind).set(stats.orphaned[kind])
        candidates = stats.candidates
    pause = max(min_check_interval, interval / (len(candidates) + 1)).total_seconds()
    for name in candidates:
        await asyncio.sleep(pause)
        await _collect_claim(deps, name)
    await asyncio.sleep(pause)


async def _collect_claim(deps: Dependencies, name: str) -> None:
    try:
        if await garbage_collect(deps.store, name):
            _log.info("claim %s bound nobody, and told of no object: it was removed", name)
    except (ApiError, ValueError) as error:
        _log.info("claim %s can't be looked at now: %s", name, error)
