"""Decides when to look at a resource again, and how deeply. `reconciler.py` has the steps of each reconcile."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from freehold.api.blocked import Blocked
from freehold.api.reasons import CAUSED_BY_ACCOUNT, POLLED, Reason
from freehold.base.clock import monotonic, unix_time
from freehold.base.context import current_priority
from freehold.kube.conditions import is_current
from freehold.kube.objects import Key, Object
from freehold.snowflake.client.reads import warehouse_use
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold_controllers.common.status import SYNCED
from freehold_controllers.runtime.fair_queue import Priority
from freehold_controllers.runtime.worker import ReconcileOutcome, Result, RetryAfter
from freehold_controllers.snowflake.managed.base import warehouse_queries
from freehold_controllers.snowflake.managed.base.context import (
    Dependencies,
    provider_ref,
    recording_reads,
)
from freehold_controllers.snowflake.managed.base.handler import (
    ReconcileContext,
    WarehouseCheck,
)
from freehold_controllers.snowflake.managed.base.shard_key import check_shard
from freehold_controllers.snowflake.managed.base.status import ManagedStatusWriter
from freehold_controllers.snowflake.managed.reconciler import ResourceReconciler, handler_for
from freehold_controllers.snowflake.managed.resync import grant_monitor
from freehold_controllers.snowflake.managed.resync.history import ReconcileHistory
from freehold_controllers.snowflake.managed.resync.scheduler import ResyncScheduler
from freehold_controllers.snowflake.managed.resync.warehouse_schedule import WarehouseSchedule, until_next_multiple

_DELAY_WHILE_BUSY = timedelta(seconds=2)
"""Time between the reconciles of a resource that waits for another, while those of its namespace become Ready."""


class ManagedReconciler(ResourceReconciler):
    """Entry point of a controller for the resources of Snowflake kinds. It also schedules their resyncs."""

    def __init__(self, deps: Dependencies) -> None:
        super().__init__(deps)
        self._warehouse_schedule = WarehouseSchedule(deps)
        self._history = ReconcileHistory(deps.connector, self._warehouse_schedule)
        self.resync = ResyncScheduler(deps, self._history, handler_for)

    async def reconcile(self, ctx: ReconcileContext) -> Result:
        """Reconcile a resource, and return when to look at it again."""
        started = monotonic()
        await self.reconcile_steps(ctx)
        self._await_other_resource(ctx, started)
        self._record_warehouse_use(ctx)
        if ctx.warehouse.is_skipped:
            result = self._history.record_skipped(ctx.writer.resource)
        else:
            # Some objects have no deeper observation than their listings.
            was_deep = ctx.observed_deep or ctx.depth == "deep"
            result = self._history.record_success(ctx.writer.resource, deep=was_deep)
        is_monitored = self._monitor_grants(ctx, has_failed=False)
        # A settled resource is checked together with its scope, so it needs no resync of its own.
        is_in_scope = is_monitored or ctx.writer.resync.record is not None
        if ctx.timers:
            next_timer = max(min(ctx.timers), timedelta(seconds=1))
            if not is_in_scope or next_timer <= self.resync.lead_time(result.interval):
                return Result(interval=result.interval, timer=next_timer)
            ctx.writer.resync.timer_ends_at = self._deps.now + next_timer
        return replace(result, resync=not is_in_scope)

    def _await_other_resource(self, ctx: ReconcileContext, started: float) -> None:
        """Look again when another resource becomes Ready, if a difference waits for one.

        A new share accepts its consumers only after the grant of its database, which in turn waits for the share.
        """
        is_waiting = any(diff.awaits_resource for diffs in ctx.writer.drift.values() for diff in diffs)
        if is_waiting and not self._track_if_quiet(ctx.writer.resource, started):
            ctx.timers.append(_DELAY_WHILE_BUSY)

    def _monitor_grants(self, ctx: ReconcileContext, *, has_failed: bool) -> bool:
        """Let the scope of a grant, a role or a credential check it, and return True. Return False for other kinds.

        A lock-out or a missing table may last for months. Reading the grants at each resync would be a waste. A
        credential that has failed keeps its own resync, because its rotation may be overdue.
        """
        resource = ctx.writer.resource
        kind = KINDS[resource.kind]
        if resource.deleting or not grant_monitor.is_monitored(kind) or (has_failed and kind.credential):
            return False
        state = ctx.writer.resync
        state.is_monitored = True
        state.has_failed = has_failed
        state.has_updated = ctx.writer.updated
        state.has_changed_grants = None in self._deps.work.of(resource).attempts.values()
        return True

    async def finalize(self, ctx: ReconcileContext) -> Result:
        """Finalize a resource that is being deleted, and record the success in its history."""
        await super().finalize(ctx)
        return self._history.record_success(ctx.writer.resource, deep=False)

    def begin(self, resource: Object, not_before: float) -> ReconcileContext:
        """Return the state of a new reconcile. The history of the resource decides how deeply it is observed."""
        check_shard(resource)
        self._history.record_start(resource)
        is_periodic = current_priority().rank >= Priority.RETRY
        return ReconcileContext(
            self._deps,
            ManagedStatusWriter(self._deps, resource),
            depth=self._history.choose_depth(resource),
            not_before=not_before,
            non_converging_hash=self._history.non_converging_hash(resource.key),
            may_skip_privileges=self._deps.member_checks.start(resource),
            warehouse=WarehouseCheck(is_periodic=is_periodic, is_due=self._is_warehouse_due(resource)),
        )

    def keeps_dependencies(self, ctx: ReconcileContext) -> bool:
        """Return True if only the members may be checked. The dependencies of the privileges are not read then."""
        return ctx.may_skip_privileges

    def _is_warehouse_due(self, resource: Object) -> bool:
        """Return True if the deep check of a resource is due, or if it has failed and another one may have helped.

        A TagAssociation that names its tag may fail until the Tag is Ready, or until a grant lets its role apply it.
        """
        schedule = self._warehouse_schedule
        checked_at = schedule.checked_at(resource.key)
        if checked_at is None:
            return False
        seconds_since_ready = monotonic() - self._deps.tracker.last_ready(resource.namespace)
        may_succeed_now = not is_current(resource, SYNCED) and seconds_since_ready < unix_time() - checked_at
        return may_succeed_now or schedule.is_due(resource.key, provider_ref(resource))

    async def report_blocked(self, ctx: ReconcileContext, blocked: Blocked) -> None:
        self._history.record_blocked(ctx.writer.resource.key, blocked, ctx.writer.applied_hash)
        if blocked.lacks_dependency and ctx.writer.applied_hash:
            # The backoff for a missing table grows to 20 minutes. Neither it nor the other tables may wait that long.
            self._monitor_grants(ctx, has_failed=True)
        await super().report_blocked(ctx, warehouse_queries.record_failure(ctx, blocked))
        self._record_warehouse_use(ctx)

    def _record_warehouse_use(self, ctx: ReconcileContext) -> None:
        """Update the warehouse schedule. Call it after the status write, so that an aborted check stays due."""
        if ctx.warehouse.use.queries:
            self._warehouse_schedule.record_check(ctx.writer.resource.key, ctx.warehouse.started_at)
        self._warehouse_schedule.track(ctx.writer.resource)

    def _schedule_retry(
        self, resource: Object, ctx: ReconcileContext, blocked: Blocked, started: float
    ) -> ReconcileOutcome:
        """Schedule the next attempt. If it needs a warehouse and cannot be skipped, its delay keeps doubling.

        The DROP of a policy that is still attached is such a case. The delay ends at the next deep check at the latest.
        """
        cannot_be_skipped = ctx.warehouse.use.queries and ctx.warehouse.hash_inputs is None
        failing_for = warehouse_queries.failing_for(ctx)
        has_lasted = failing_for >= warehouse_queries.RETRY_PERIOD and not warehouse_queries.is_temporary(blocked)
        if cannot_be_skipped and has_lasted:
            interval = self._warehouse_schedule.interval(provider_ref(resource))
            return RetryAfter(min(failing_for, until_next_multiple(interval)))
        # While other resources are becoming Ready, the usual retry is kept, because no event would enqueue this one.
        if has_lasted and _is_waiting_attachment(ctx, blocked) and self._track_if_quiet(resource, started):
            return self._history.next_resync(resource)
        return super()._schedule_retry(resource, ctx, blocked, started)

    async def _run(self, resource: Object, ctx: ReconcileContext) -> ReconcileOutcome:
        """Run a reconcile, and record its reads and its result for the resyncs that follow."""
        with (
            self.resync.reconciling(resource, ctx.writer.resync, lambda: ctx.writer.resource),
            recording_reads(ctx.reads),
            warehouse_use.recording(ctx.warehouse.use),
        ):
            return await super()._run(resource, ctx)

    def requeue_stalled(self, ctx: ReconcileContext, blocked: Blocked) -> Result:
        """Return when to look again at a resource that needs a user's intervention.

        The state in Snowflake can change without an event, so such failures keep the normal resync interval.
        """
        # The other entries of a grant that waits for a confirmation proceed, and the old owner may take its name back.
        is_waiting_grant = blocked.reason == Reason.CONFIRMATION_REQUIRED and KINDS[ctx.writer.resource.kind].is_grant
        if blocked.reason in POLLED or is_waiting_grant or _is_waiting_attachment(ctx, blocked):
            is_caused_by_account = blocked.reason in CAUSED_BY_ACCOUNT or is_waiting_grant
            is_monitored = is_caused_by_account and self._monitor_grants(ctx, has_failed=True)
            return replace(self._history.next_resync(ctx.writer.resource), resync=not is_monitored)
        return super().requeue_stalled(ctx, blocked)

    def forget(self, key: Key) -> None:
        """Discard the history, the resync state and the unfinished work of a resource."""
        super().forget(key)
        self._history.forget(key)
        self.resync.forget(key)
        self._deps.work.forget(key)
        self._deps.member_checks.forget(key)


def _is_waiting_attachment(ctx: ReconcileContext, blocked: Blocked) -> bool:
    """Return True if an attachment may lack an object or a column, and its retry needs no warehouse until that changes.

    It is retried at each resync. With a backoff, a table that dbt drops and creates later would stay without its mask
    for up to 20 minutes.
    """
    writer = ctx.writer
    if not KINDS[writer.resource.kind].is_checked_by_object or writer.resource.deleting or not writer.applied_hash:
        return False
    may_lack_object = blocked.reason is Reason.DEPENDENCY_NOT_READY or blocked.caused_by_others
    return may_lack_object and not warehouse_queries.retry_needs_warehouse(ctx)
