"""Resource metrics for alerts: counts by Ready condition, drift, and time since the last successful reconcile."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping

from freehold.kube.objects import Object
from freehold.lifecycle.reasons import Reason
from freehold.metrics import LiveGauge
from freehold.postgres.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from freehold_controllers.reconciler.status import DRIFT_DETECTED, READY

_RESOURCES = LiveGauge(
    "freehold_resources",
    "Resources by kind, and by status and reason of their condition Ready (empty: not reconciled yet).",
    ["kind", "ready", "reason"],
)
_DRIFTED = LiveGauge("freehold_drifted_resources", "Resources whose condition DriftDetected holds, by kind.", ["kind"])

_REASONS = frozenset(Reason)

_OWN_REASONS = frozenset(path.kind for path in (CLUSTER_CLASSES, CLUSTERS, DATABASES))
"""Kinds whose condition reasons are not members of `Reason`."""

_Series = tuple[str, ...]


class Tally:
    """Counts resources from watch events. Every replica reports the same values."""

    def __init__(self, covers: Callable[[str], bool] = lambda _: True) -> None:
        """Count only resources in namespaces for which `covers` returns True."""
        self._covers = covers
        self._counts: Counter[_Series] = Counter()
        self._drifted: Counter[_Series] = Counter()
        _RESOURCES.read_from(self._counts.items)
        _DRIFTED.read_from(self._drifted.items)

    def note(self, before: Object | None, after: Object | None) -> None:
        """Update the counts from a resource watch event."""
        for resource, step in (before, -1), (after, 1):
            if resource is not None and self._covers(resource.namespace):
                # Use the raw status. This runs for every watch event, so parsing would be too slow.
                told = {each["type"]: each for each in resource.status.get("conditions") or ()}
                _count(self._counts, _series(resource.kind, told.get(READY)), step)
                if told.get(DRIFT_DETECTED, {}).get("status") == "True":
                    _count(self._drifted, (resource.kind,), step)


def _count(counts: Counter[_Series], series: _Series, step: int) -> None:
    counts[series] += step
    if not counts[series]:
        del counts[series]


def _series(kind: str, ready: Mapping[str, str] | None) -> _Series:
    # Unknown reasons come from other writers and would make the label cardinality unbounded.
    if ready and (ready["reason"] in _REASONS or kind in _OWN_REASONS):
        return kind, ready["status"], ready["reason"]
    return kind, "", ""
