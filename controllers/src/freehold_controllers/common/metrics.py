"""Resource metrics for alerts: counts by Ready condition, drift, and time since the last successful reconcile."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from freehold.api.reasons import Reason
from freehold.kube.objects import Key, Object
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS, DATABASES
from freehold.telemetry.metrics import CallbackGauge, GaugeSamples
from freehold_controllers.common.status import DRIFT_DETECTED, READY

_RESOURCES = CallbackGauge(
    "freehold_resources",
    "Resources by kind, and by status and reason of their condition Ready (empty: not reconciled yet).",
    ["kind", "ready", "reason"],
)
_DRIFTED = CallbackGauge(
    "freehold_drifted_resources", "Resources whose condition DriftDetected holds, by kind.", ["kind"]
)

_KNOWN_REASONS = frozenset(Reason)

_POSTGRES_KINDS = frozenset(path.kind for path in (CLUSTER_CLASSES, CLUSTERS, DATABASES))
"""Kinds whose condition reasons are not members of `Reason`."""

_LabelValues = tuple[str, ...]


class ResourceMetrics:
    """Counts resources from watch events. Every replica reports the same values."""

    def __init__(self, covers: Callable[[str], bool] = lambda _: True) -> None:
        """Count only resources in namespaces for which `covers` returns True."""
        self._covers = covers
        self._counts: Counter[_LabelValues] = Counter()
        self._drifted: Counter[_LabelValues] = Counter()
        _RESOURCES.set_callback(self._counts.items)
        _DRIFTED.set_callback(self._drifted.items)

    def on_change(self, before: Object | None, after: Object | None) -> None:
        """Update the counts from a resource watch event."""
        for resource, delta in (before, -1), (after, 1):
            if resource is not None and self._covers(resource.namespace):
                # Use the raw status. This runs for every watch event, so parsing would be too slow.
                conditions = {each["type"]: each for each in resource.status.get("conditions") or ()}
                _adjust_count(self._counts, _ready_labels(resource.kind, conditions.get(READY)), delta)
                if conditions.get(DRIFT_DETECTED, {}).get("status") == "True":
                    _adjust_count(self._drifted, (resource.kind,), delta)


def _adjust_count(counts: Counter[_LabelValues], labels: _LabelValues, delta: int) -> None:
    counts[labels] += delta
    if not counts[labels]:
        del counts[labels]


def _ready_labels(kind: str, ready: Mapping[str, str] | None) -> _LabelValues:
    # Unknown reasons come from other writers and would make the label cardinality unbounded.
    if ready and (ready["reason"] in _KNOWN_REASONS or kind in _POSTGRES_KINDS):
        return kind, ready["status"], ready["reason"]
    return kind, "", ""


_LAST_SUCCESS_AGE = CallbackGauge(
    "freehold_last_success_age_seconds",
    "Longest time that a resource of this process has gone without a successful reconcile, by kind; at most since the "
    "process took it on. Resources that wait on purpose, such as paused ones, don't count.",
    ["kind"],
)
_DEEP_OBSERVATIONS_OVERDUE = CallbackGauge(
    "freehold_deep_observations_overdue",
    "Resources of this process without a successful deep observation for twice its interval, by kind.",
    ["kind"],
)


@dataclass(slots=True)
class _SuccessTimes:
    """Monotonic times of a resource's last success and last deep observation, and the deep interval, in seconds."""

    success: float
    deep: float
    interval: float


class LastSuccessMetrics:
    """Exports the time since the last successful reconcile of this process's resources.

    The status cannot provide this, because it has no timestamp that changes on every reconcile.
    """

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._times: dict[Key, _SuccessTimes] = {}
        _LAST_SUCCESS_AGE.set_callback(self._ages)
        _DEEP_OBSERVATIONS_OVERDUE.set_callback(self._overdue)

    def track(self, key: Key, interval: float) -> None:
        """Start tracking a resource if it is new, and set the seconds between its deep observations."""
        now = self._clock()
        self._times.setdefault(key, _SuccessTimes(now, now, interval)).interval = interval

    def record_success(self, key: Key, *, deep: bool) -> None:
        """Record a successful reconcile. `deep` is True if it included a deep observation."""
        if times := self._times.get(key):
            times.success = self._clock()
            if deep:
                times.deep = times.success

    def forget(self, key: Key) -> None:
        """Stop tracking a resource."""
        self._times.pop(key, None)

    def _ages(self) -> GaugeSamples:
        now, ages = self._clock(), dict[tuple[str], float]()
        for key, times in self._times.items():
            ages[key.kind,] = max(ages.get((key.kind,), 0), now - times.success)
        return ages.items()

    def _overdue(self) -> GaugeSamples:
        now, overdue = self._clock(), Counter[tuple[str]]()
        for key, times in self._times.items():
            overdue[key.kind,] += now - times.deep > 2 * times.interval
        return overdue.items()
