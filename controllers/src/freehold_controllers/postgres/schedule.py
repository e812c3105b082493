"""Decide which PostgresDatabases a reconcile of their cluster includes.

The cluster is the only reconcile key, so its role list has one writer. A PostgresDatabase is skipped until its inputs
change, an object that it tracks changes, or a retry or the resync is due. This state only decides what to skip. It is
never the basis of a write, and a new process skips nothing. A PostgresRole is treated like a PostgresDatabase.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from freehold.kube.objects import Key, Object
from freehold.postgres.api.common import DATABASES, ROLES
from freehold_controllers.common.dependencies import DependencyTracker
from freehold_controllers.runtime.watches import ReconcileRequest

RETRY_INTERVAL = timedelta(seconds=10)
"""Delay before a PostgresDatabase with a retryable error is reconciled again."""

_EARLY_FRACTION = 0.15
"""Fraction of an interval by which work may start early. It exceeds the jitter of the work queue."""

_MIN_DELAY = timedelta(seconds=1)


@dataclass(slots=True)
class _LastReconcile:
    """The last reconcile of a PostgresDatabase. `inputs` is None unless it finished."""

    cluster: Key
    inputs: object = None
    retry_at: datetime | None = None
    dependency_changed: bool = False


@dataclass(slots=True)
class _ClusterSchedule:
    resync_at: datetime
    databases: set[Key] = field(default_factory=set)
    retained_roles_inputs: object = None
    access_changes_at: datetime | None = None


class DatabaseSchedule(DependencyTracker):
    """A tracker that also accepts PostgresDatabases as dependents, and enqueues their cluster for them."""

    def __init__(self, resync: timedelta) -> None:
        super().__init__()
        self._resync = resync
        self._clusters: dict[Key, _ClusterSchedule] = {}
        self._last: dict[Key, _LastReconcile] = {}

    def start_cluster(self, cluster: Key, databases: Collection[Key], now: datetime) -> None:
        """Record the current PostgresDatabases of a cluster. If its resync is due, all of them become due."""
        schedule = self._clusters.get(cluster)
        if schedule is None or _is_near(schedule.resync_at, now, self._resync):
            self.forget_cluster_databases(cluster)
            schedule = self._clusters[cluster] = _ClusterSchedule(now + self._resync)
        self._forget_databases(cluster, schedule.databases.difference(databases))
        schedule.databases = set(databases)

    def is_due(self, database: Key, inputs: object, now: datetime) -> bool:
        """Return True if a PostgresDatabase with these current inputs must be reconciled."""
        last = self._last.get(database)
        if last is None or last.dependency_changed or last.inputs != inputs:
            return True
        return last.retry_at is not None and _is_near(last.retry_at, now, RETRY_INTERVAL)

    def start(self, database: Key, cluster: Key) -> None:
        """Record the start of a reconcile, before its first read. The resource stays due until `finish`."""
        self.forget(database)
        self._last[database] = _LastReconcile(cluster)

    def finish(self, database: Key, inputs: object, now: datetime, *, retry: bool) -> None:
        """Record the inputs of a finished reconcile."""
        if last := self._last.get(database):
            last.inputs, last.retry_at = inputs, now + RETRY_INTERVAL if retry else None

    def has_checked_retained_roles(self, cluster: Key, inputs: object) -> bool:
        """Return True if the retained roles of a cluster were checked with these inputs since its last resync."""
        return cluster in self._clusters and self._clusters[cluster].retained_roles_inputs == inputs

    def finish_retained_roles(self, cluster: Key, inputs: object) -> None:
        """Record the inputs of a check that found no retained role to disable."""
        if schedule := self._clusters.get(cluster):
            schedule.retained_roles_inputs = inputs

    def retry_delay(self, cluster: Key, now: datetime) -> timedelta | None:
        """Return the time until the next retry of a PostgresDatabase on the cluster, or None if there is none."""
        times = [last.retry_at for last in self._reconciled(cluster) if last.retry_at]
        return max(min(times) - now, _MIN_DELAY) if times else None

    def expect_access_change(self, cluster: Key, time: datetime | None) -> None:
        """Record the next time at which the access of a PostgresRole on the cluster changes without an event."""
        if schedule := self._clusters.get(cluster):
            schedule.access_changes_at = time

    def access_delay(self, cluster: Key, now: datetime) -> timedelta | None:
        """Return a delay that the jitter of the work queue does not extend beyond that time, or None without one."""
        time = self._clusters[cluster].access_changes_at if cluster in self._clusters else None
        return max((time - now) * (1 - _EARLY_FRACTION), _MIN_DELAY) if time else None

    def resync_delay(self, cluster: Key, now: datetime) -> timedelta:
        """Return the time until the next resync. Reconciles of single PostgresDatabases do not postpone it."""
        schedule = self._clusters.get(cluster)
        return max(schedule.resync_at - now, _MIN_DELAY) if schedule else self._resync

    def forget_cluster_databases(self, cluster: Key) -> None:
        """Drop the state of all PostgresDatabases on a cluster."""
        if schedule := self._clusters.pop(cluster, None):
            self._forget_databases(cluster, schedule.databases)

    def forget_moved(self, key: Key) -> None:
        """Drop all state of a key that has moved to another replica."""
        self.forget(key)
        self.forget_cluster_databases(key)

    def keys_to_enqueue(self, before: Object | None, after: Object | None) -> Iterable[ReconcileRequest]:
        """Return the keys to enqueue for a watch event, and make the dependent PostgresDatabases due."""
        requests: list[ReconcileRequest] = []
        for key, priority in super().keys_to_enqueue(before, after):
            if key.kind not in (DATABASES.kind, ROLES.kind):
                requests.append((key, priority))
            elif last := self._last.get(key):
                last.dependency_changed = True
                requests.append((last.cluster, priority))
        return requests

    def _reconciled(self, cluster: Key) -> Iterator[_LastReconcile]:
        schedule = self._clusters.get(cluster)
        return (self._last[key] for key in (schedule.databases if schedule else ()) if key in self._last)

    def _forget_databases(self, cluster: Key, databases: Iterable[Key]) -> None:
        for key in databases:
            # A resource that was recreated with the same name may be on another cluster now.
            if (last := self._last.get(key)) and last.cluster == cluster:
                self.forget(key)
                del self._last[key]


def _is_near(due: datetime, now: datetime, interval: timedelta) -> bool:
    return due - now <= interval * _EARLY_FRACTION
