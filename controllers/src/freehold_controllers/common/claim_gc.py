"""Garbage collection of stale claims, and metrics for orphaned claims and unclaimed resources.

Only claims that cannot own an object are deleted. One process per installation runs the collector.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta

from prometheus_client import Gauge

from freehold.api.resource import ResourceType
from freehold.claims.acquire import garbage_collect
from freehold.claims.store import ClaimStore
from freehold.kube.errors import ApiError
from freehold.kube.informer import Reflector
from freehold.kube.objects import Object
from freehold.telemetry.metrics import REGISTRY
from freehold_controllers.common.claim_index import ClaimIndex

MIN_CHECK_INTERVAL = timedelta(seconds=0.2)
"""Minimum time between two claim checks. Each check costs a few live reads."""

_UNCLAIMED_RESOURCES = Gauge(
    "freehold_unclaimed_resources",
    "Resources that declare an object but do not hold its claim, by kind.",
    ["kind"],
    registry=REGISTRY,
)
_ORPHANED_CLAIMS = Gauge(
    "freehold_orphaned_claims",
    "Claims whose resource no longer exists and that are kept because they record ownership, by kind.",
    ["kind"],
    registry=REGISTRY,
)


_log = logging.getLogger(__name__)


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


@dataclass(frozen=True, slots=True)
class ClaimCollector:
    """Garbage-collects claims and exports their metrics.

    Attributes:
        claims: Informer cache of the claims, which feeds `claim_index`.
        holders: Informer caches of the enabled kinds that hold claims. The claims of other kinds are ignored.
        interval: Time over which the checks of one round are spread.
        covers: Returns True for namespaces that this installation manages. All others are ignored.
        min_check_interval: Minimum time between two checks. With many claims, a round takes longer than `interval`.
    """

    store: ClaimStore
    claim_index: ClaimIndex
    claims: Reflector
    holders: Sequence[Reflector]
    interval: timedelta
    covers: Callable[[str], bool] = lambda _: True
    min_check_interval: timedelta = MIN_CHECK_INTERVAL

    async def run(self) -> None:
        """Garbage-collect claims until canceled."""
        try:
            while True:
                await self.collect_once()
        finally:
            # A process that no longer collects must not keep exporting stale values.
            _UNCLAIMED_RESOURCES.clear()
            _ORPHANED_CLAIMS.clear()

    async def collect_once(self) -> None:
        """Update the metrics, then check each candidate."""
        candidates: Sequence[str] = ()
        if self.claims.synced.is_set():
            stats = self.compute_stats(
                {each.path: each.store.values() for each in self.holders if each.synced.is_set()}
            )
            for kind in stats.unclaimed:
                _UNCLAIMED_RESOURCES.labels(kind).set(stats.unclaimed[kind])
                _ORPHANED_CLAIMS.labels(kind).set(stats.orphaned[kind])
            candidates = stats.candidates
        pause = max(self.min_check_interval, self.interval / (len(candidates) + 1)).total_seconds()
        for name in candidates:
            await asyncio.sleep(pause)
            try:
                if await garbage_collect(self.store, name):
                    _log.info("deleted unused claim %s", name)
            except (ApiError, ValueError) as error:
                _log.info("cannot check claim %s: %s", name, error)
        await asyncio.sleep(pause)

    def compute_stats(self, resources: Mapping[ResourceType, Collection[Object]]) -> ClaimStats:
        """Return the statistics for the given kinds. `resources` must list all resources of each."""
        unclaimed = {path.kind: 0 for path in resources}
        orphaned = unclaimed.copy()

        def is_checked(holder: tuple[str, str, str, str]) -> bool:
            return holder[1] in unclaimed and self.covers(holder[2])

        holders = {holder: claims for holder, claims in self.claim_index.holders.items() if is_checked(holder)}
        existing = set()
        for path, kind_resources in resources.items():
            for resource in filter(lambda resource: self.covers(resource.namespace), kind_resources):
                key = (path.group, path.kind, resource.namespace, resource.name)
                existing.add(key)
                unclaimed[path.kind] += key not in holders and _needs_claim(resource)
        for holder, claims in holders.items():
            if holder not in existing:
                orphaned[holder[1]] += sum(claims.values())
        candidates = [name for claims in holders.values() for name, may_own in claims.items() if not may_own]
        # A resource that exists releases its own reservations.
        for holder, names in self.claim_index.reservations.items():
            if is_checked(holder) and holder not in existing:
                candidates += names
        return ClaimStats(unclaimed, orphaned, candidates)


def _needs_claim(resource: Object) -> bool:
    policies: Mapping[str, object] = resource.spec.get("managementPolicies") or {}
    return not resource.deleting and not policies.get("observeOnly")
