"""Reconciler for all Snowflake kinds.

The steps are ordered so that a crash between any two is safe. The next reconcile recovers from the claim, the finalizer
and the state in Snowflake. Losing in-memory state costs only a few extra statements.
"""

from __future__ import annotations

import logging
import math
import time
from contextlib import suppress
from datetime import timedelta

from freehold import urgency
from freehold.identifiers import InvalidName
from freehold.kinds.registry import KINDS
from freehold.kube.errors import NotFound
from freehold.kube.objects import Key, Object
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.reasons import POLLED, RETRYABLE, WAITING, Reason
from freehold.observation import Depth
from freehold.snowflake.errors import CircuitOpen, ConfigurationError, SnowflakeError
from freehold_controllers.reconciler.basis import CachedRead, StaleCache
from freehold_controllers.reconciler.freshness import LastSuccessMetrics
from freehold_controllers.reconciler.managed import (
    cross_namespace_provider,
    parse_status,
    provider_ref,
    reconcile_request,
)
from freehold_controllers.reconciler.outcome import (
    ReconcileError,
    blocked_by_error,
    deletion_blocked,
    deletion_blocked_by_error,
)
from freehold_controllers.reconciler.placing import check_shard
from freehold_controllers.reconciler.provider import ResyncIntervals
from freehold_controllers.reconciler.rehearsal import PlanMetrics
from freehold_controllers.reconciler.run import ReconcileRun
from freehold_controllers.reconciler.services import Dependencies
from freehold_controllers.reconciler.status import is_healthy
from freehold_controllers.runtime.lines import Priority
from freehold_controllers.runtime.work import Forget, PauseGroup, ReconcileOutcome, Result, RetryableError

STALLED_RESYNC_INTERVAL = timedelta(minutes=30)
"""Minimum resync interval for a resource whose failure needs user intervention."""

DEEP_RESYNC_INTERVAL = timedelta(hours=6)
"""Default interval between deep observations, which also read parameters and run detail queries."""


_log = logging.getLogger(__name__)


class ManagedReconciler:
    """Reconciles the resources of Snowflake kinds."""

    def __init__(self, deps: Dependencies) -> None:
        self._deps = deps
        self._last_deep_observation: dict[Key, float] = {}
        self._non_converging: dict[Key, str] = {}
        self._plan_metrics = PlanMetrics()
        self._success_metrics = LastSuccessMetrics()

    async def __call__(self, key: Key, not_before: float = math.inf) -> ReconcileOutcome:
        """Reconcile one resource.

        Args:
            not_before: Monotonic time. Shared observations older than this are not used. By default, none are used.

        Raises:
            RetryableError: A retry may succeed. The failure is already reported in the status.
            ApiError: A request to the API server failed.
        """
        deps, path = self._deps, KINDS[key.kind].resource.path
        if urgency.current_priority().rank == Priority.RESYNC and not deps.read_only:
            cached = CachedRead(deps)
            cached_resource = cached.get(path, key.namespace, key.name)
            if (
                cached_resource is not None
                and not cached_resource.deleting
                and self._choose_depth(cached_resource) == "shallow"
            ):
                with suppress(StaleCache):
                    return await self._reconcile(cached_resource, cached, "shallow", not_before)
        try:
            # Read live, because the cache may not have the status from the previous reconcile yet.
            resource = await deps.kube.get(path, key.name, key.namespace)
        except NotFound:
            self.forget(key)
            return Forget()
        return await self._reconcile(resource, CachedRead(deps), self._choose_depth(resource), not_before)

    async def _reconcile(
        self, resource: Object, cached: CachedRead, depth: Depth, not_before: float
    ) -> ReconcileOutcome:
        key = resource.key
        # The reconcile registers its dependencies again.
        self._deps.tracker.forget(key)
        check_shard(resource)
        run = ReconcileRun(
            self._deps,
            resource,
            cached,
            depth=depth,
            not_before=not_before,
            non_converging_hash=self._non_converging.get(key),
        )
        intervals = self._intervals(resource)
        # A deep observation happens only on a resync, so the longer interval applies.
        self._success_metrics.track(
            key,
            max(intervals.deep or DEEP_RESYNC_INTERVAL, intervals.resync or STALLED_RESYNC_INTERVAL).total_seconds(),
        )
        pause = None
        try:
            await run.delete() if resource.deleting else await run.reconcile()
        except ReconcileError as failure:
            blocked = failure.blocked
        except InvalidName as error:
            blocked = Blocked(Reason.VALIDATION_FAILED, f"the manifest can't be used: {error}")
        except (SnowflakeError, ConfigurationError) as error:
            _log.debug("%s: %s %s", run.status_writer, error, error.trace if isinstance(error, SnowflakeError) else "")
            blocked = (deletion_blocked_by_error if resource.deleting else blocked_by_error)(
                error, run.status_writer, cross_namespace_provider(resource)
            )
            pause = PauseGroup(timedelta(seconds=error.retry_in)) if isinstance(error, CircuitOpen) else None
        else:
            self._record_success(key, run)
            return Result(interval=self._intervals(resource).resync)
        await cached.confirm()
        if resource.deleting:
            blocked = deletion_blocked(blocked, read_only=self._deps.read_only)
        if blocked.reason is Reason.NOT_CONVERGING:
            self._non_converging[key] = run.status_writer.applied_hash
        if blocked.reason in WAITING:
            self._success_metrics.forget(key)
        await run.status_writer.report_blocked(blocked)
        self._plan_metrics.set_plan(key, blocked.plan)
        if pause:
            return pause
        if blocked.retryable or blocked.reason in RETRYABLE:
            raise RetryableError(blocked.message, delay_first_retry=blocked.delay_first_retry)
        # The state in Snowflake can change without an event, so such failures keep the normal resync interval.
        return (
            Result(interval=self._intervals(resource).resync)
            if blocked.reason in POLLED
            else Result(requeue_after=STALLED_RESYNC_INTERVAL)
        )

    def _record_success(self, key: Key, run: ReconcileRun) -> None:
        self._non_converging.pop(key, None)
        self._plan_metrics.set_plan(key, ())
        self._success_metrics.record_success(key, deep=run.observed_deep)
        if run.observed_deep:
            self._last_deep_observation[key] = time.monotonic()

    def _choose_depth(self, resource: Object) -> Depth:
        """Choose the observation depth for an unchanged spec: deep if unhealthy, requested or due, otherwise shallow."""
        offset = hash(resource.key) % 1000 / 1000
        deep = (self._intervals(resource).deep or DEEP_RESYNC_INTERVAL).total_seconds()
        # Assume a past deep observation after a restart. The per-key offset and jitter spread the load.
        last_deep = self._last_deep_observation.setdefault(resource.key, time.monotonic() - offset * deep)
        due = last_deep + deep * (0.9 + offset / 5)
        requested = reconcile_request(resource) != parse_status(resource).last_handled_reconcile_now
        return "shallow" if is_healthy(resource) and not requested and time.monotonic() < due else "deep"

    def _intervals(self, resource: Object) -> ResyncIntervals:
        return self._deps.connector.intervals(*provider_ref(resource))

    def forget(self, key: Key) -> None:
        """Discard the state of a key that was deleted or has moved to another replica."""
        self._deps.tracker.forget(key)
        self._last_deep_observation.pop(key, None)
        self._non_converging.pop(key, None)
        self._plan_metrics.set_plan(key, ())
        self._success_metrics.forget(key)
