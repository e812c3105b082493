"""Resource metrics for alerts: readiness, root causes, drift, lock-outs, undeclared access and the age of pauses.

Only the series of problems have a namespace, so healthy namespaces add none.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Container, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Any, NamedTuple

from freehold.api.common import NOT_FOUND, UNDECLARED_COLUMN, UNDECLARED_MEMBERS_COLUMN, UNDECLARED_ROLES_COLUMN
from freehold.api.notices import UNDECLARED_ACCESS
from freehold.api.reasons import Reason
from freehold.kube.objects import Key, Object
from freehold.telemetry.metrics import RESOURCE_NAMESPACE, CallbackGauge
from freehold_controllers.common.status import (
    DRIFT_DETECTED,
    READY,
    SYNCED,
    UNDECLARED_CREDENTIALS,
    UNDECLARED_OWNER,
    UNDECLARED_SETTINGS,
)

_RESOURCES = CallbackGauge(
    "freehold_resources",
    "Resources by kind, and by status and reason of the Ready condition. Both are empty before the first reconcile.",
    ["kind", "ready", "reason"],
)
_BLOCKED = CallbackGauge(
    "freehold_blocked_resources",
    "Resources that are not Ready or not Synced, by the namespace and reason of the root cause. One that waits for "
    "another blocked resource counts for that one. A missing ProviderConfig has the reason ProviderConfigNotFound.",
    [RESOURCE_NAMESPACE, "reason"],
)
_PAUSED_SINCE = CallbackGauge(
    "freehold_oldest_pause_timestamp_seconds",
    "Unix time at which the oldest pause began, by kind. A paused ProviderConfig counts, and its resources do not.",
    [RESOURCE_NAMESPACE, "kind"],
)


class _Status(NamedTuple):
    """The raw status of a resource, with its conditions by type. Parsing it for each watch event would be too slow."""

    raw: Mapping[str, Any]
    conditions: Mapping[str, Mapping[str, str]]

    def condition(self, type_: str) -> Mapping[str, str]:
        """Return a condition, which is empty if it is not set."""
        return self.conditions.get(type_, {})

    def number(self, column: str) -> int:
        """Return a number in `showOutput`, or 0 if it is absent or another writer has stored other text."""
        text = (self.raw.get("showOutput") or {}).get(column, "")
        return int(text) if text.isdecimal() else 0


class _Sum(NamedTuple):
    """A gauge by namespace and kind, and the function that returns what one resource adds to it."""

    gauge: CallbackGauge
    read: Callable[[_Status], int]


def _sum_by_kind(name: str, documentation: str, read: Callable[[_Status], int]) -> _Sum:
    return _Sum(CallbackGauge(name, documentation, [RESOURCE_NAMESPACE, "kind"]), read)


_SUMS = (
    _sum_by_kind(
        "freehold_drifted_resources",
        "Resources whose DriftDetected condition is True, by kind.",
        lambda status: status.condition(DRIFT_DETECTED).get("status") == "True",
    ),
    _sum_by_kind(
        "freehold_resources_with_lockouts",
        "Resources that keep a lock-out which was made outside Freehold, by kind.",
        lambda status: bool(status.raw.get("lockouts")),
    ),
    _sum_by_kind(
        "freehold_resources_changed_externally",
        "Resources with a change outside Freehold that may protect less, also if they are paused or fail, by kind.",
        lambda status: status.condition(DRIFT_DETECTED).get("reason") == Reason.CHANGED_EXTERNALLY,
    ),
    _sum_by_kind(
        "freehold_undeclared_members",
        "Members of Snowflake roles that no resource declares, by the kind of the resource that reports them.",
        lambda status: status.number(UNDECLARED_MEMBERS_COLUMN),
    ),
    _sum_by_kind(
        "freehold_undeclared_privileges",
        "Undeclared privileges and roles of Snowflake roles, shares and service users, by the reporting kind.",
        lambda status: max(status.number(UNDECLARED_COLUMN) - status.number(UNDECLARED_MEMBERS_COLUMN), 0),
    ),
    _sum_by_kind(
        "freehold_undeclared_roles",
        "Roles that are granted to Snowflake roles and that no resource declares, by the reporting kind.",
        lambda status: status.number(UNDECLARED_ROLES_COLUMN),
    ),
    _sum_by_kind(
        "freehold_resources_with_undeclared_credentials",
        "Service users that have a password, key, token or workload identity that no resource declares, by kind.",
        lambda status: status.condition(UNDECLARED_CREDENTIALS).get("reason") == Reason.CREDENTIAL_NOT_DECLARED,
    ),
    _sum_by_kind(
        "freehold_resources_with_undeclared_settings",
        "Resources with an unset field that gives more access or protects less than its default, by kind.",
        lambda status: UNDECLARED_SETTINGS in status.conditions,
    ),
    _sum_by_kind(
        "freehold_resources_with_undeclared_logins",
        "PostgresDatabases in which a login can do more than is declared or accepted.",
        lambda status: any(notice["reason"] == UNDECLARED_ACCESS for notice in status.raw.get("notices") or ()),
    ),
    _sum_by_kind(
        "freehold_resources_with_undeclared_owner",
        "Resources whose object was transferred to another owner outside Freehold, by kind.",
        lambda status: UNDECLARED_OWNER in status.conditions,
    ),
)

_KNOWN_REASONS = frozenset(Reason)

_EXPOSING_REASONS = frozenset({Reason.PROTECTION_UNVERIFIED, Reason.CHANGED_EXTERNALLY})
"""Reasons that always count as a root cause, so that a less urgent one cannot hide them."""

_LabelValues = tuple[str, ...]


@dataclass(frozen=True, slots=True)
class _Blocker:
    """The reason why a resource is blocked, and the resource that it waits for, if any."""

    reason: str
    awaited: Key | None = None


class ResourceMetrics:
    """Counts resources from watch events. Every replica reports the same values."""

    def __init__(self, covers: Callable[[str], bool] = lambda _: True, other_reasons: Container[str] = ()) -> None:
        """Count the namespaces that `covers` accepts. Kinds in `other_reasons` use reasons outside `Reason`."""
        self._other_reasons = other_reasons
        self._covers = covers
        self._counts: Counter[_LabelValues] = Counter()
        self._sums = {summed: Counter[_LabelValues]() for summed in _SUMS}
        self._paused_since: dict[Key, float] = {}
        self._blockers: dict[Key, _Blocker] = {}
        _BLOCKED.set_callback(self._root_causes)
        _PAUSED_SINCE.set_callback(self._oldest_pauses)
        _RESOURCES.set_callback(self._counts.items)
        for summed, counts in self._sums.items():
            summed.gauge.set_callback(counts.items)

    def on_change(self, before: Object | None, after: Object | None) -> None:
        """Update the counts from a resource watch event."""
        if before is not None:
            self._count(before, delta=-1)
            self._paused_since.pop(before.key, None)
            self._blockers.pop(before.key, None)
        if after is not None:
            self._count(after, delta=1)
            self._record_pause(after)
            if self._covers(after.namespace) and (blocker := self._find_blocker(after)):
                self._blockers[after.key] = blocker

    def _find_blocker(self, resource: Object) -> _Blocker | None:
        """Return the cause in Ready, or else in Synced: in an outage, a resource stays Ready."""
        failed = {
            condition["type"]: condition["reason"]
            for condition in resource.status.get("conditions") or ()
            if condition["status"] == "False"
        }
        reason = failed.get(READY) or failed.get(SYNCED)
        # An object that is only observed may be missing. That is a problem only for the resources that need it.
        if reason is None or reason == Reason.OBSERVE_ONLY or not self._is_known(resource.kind, reason):
            return None
        awaited = resource.status.get("waitingFor") or {}
        if reason in _EXPOSING_REASONS or "name" not in awaited:
            return _Blocker(reason)
        if awaited["kind"] == "ProviderConfig" and awaited.get("reason") == NOT_FOUND:
            return _Blocker("ProviderConfigNotFound")
        return _Blocker(reason, Key(awaited["kind"], awaited.get("namespace", ""), awaited["name"]))

    def _root_causes(self) -> Iterable[tuple[_LabelValues, float]]:
        """Count each blocked resource for the last blocked resource in its chain of dependencies."""
        blockers = self._blockers.copy()
        roots: dict[Key, Key] = {}
        for key in blockers:
            last, chain = key, {key}
            while last not in roots and (awaited := blockers[last].awaited) in blockers and awaited not in chain:
                last = awaited
                chain.add(last)
            roots |= dict.fromkeys(chain, roots.get(last, last))
        return Counter((root.namespace, blockers[root].reason) for root in roots.values()).items()

    def _record_pause(self, resource: Object) -> None:
        if "pausedSince" in resource.status and self._covers(resource.namespace):
            # Another writer can store a time that Python does not have, such as the year 0.
            with suppress(ValueError):
                self._paused_since[resource.key] = datetime.fromisoformat(resource.status["pausedSince"]).timestamp()

    def _oldest_pauses(self) -> Iterable[tuple[_LabelValues, float]]:
        oldest: dict[_LabelValues, float] = {}
        for key, since in list(self._paused_since.items()):
            labels = (key.namespace, key.kind)
            oldest[labels] = min(since, oldest.get(labels, since))
        return oldest.items()

    def _count(self, resource: Object, *, delta: int) -> None:
        """Add one version of a resource to the counts (`delta` is 1), or subtract it (-1)."""
        if not self._covers(resource.namespace):
            return
        conditions = {condition["type"]: condition for condition in resource.status.get("conditions") or ()}
        _adjust_count(self._counts, self._ready_labels(resource.kind, conditions.get(READY)), delta)
        status = _Status(resource.status, conditions)
        for summed, counts in self._sums.items():
            if value := summed.read(status):
                _adjust_count(counts, (resource.namespace, resource.kind), delta * value)

    def _ready_labels(self, kind: str, ready: Mapping[str, str] | None) -> _LabelValues:
        """Return the labels kind, ready and reason. The last two are empty without a known Ready reason."""
        if ready and self._is_known(kind, ready["reason"]):
            return kind, ready["status"], ready["reason"]
        return kind, "", ""

    def _is_known(self, kind: str, reason: str) -> bool:
        """Return False for the reason of another writer, which would make the number of series unbounded."""
        return reason in _KNOWN_REASONS or kind in self._other_reasons


def _adjust_count(counts: Counter[_LabelValues], labels: _LabelValues, delta: int) -> None:
    """Add `delta` to a count. A count of zero is removed, so that its series is no longer exported."""
    counts[labels] += delta
    if not counts[labels]:
        del counts[labels]
