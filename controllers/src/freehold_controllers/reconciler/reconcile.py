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
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import AWAITED, OBSERVED, PASSING, Reason
from freehold.observation import Depth
from freehold.snowflake.errors import CircuitOpen, ConfigurationError, SnowflakeError
from freehold_controllers.reconciler.basis import Basis, Outdated
from freehold_controllers.reconciler.freshness import Freshness
from freehold_controllers.reconciler.managed import asked_now, foreign_provider, provider_of, status_of
from freehold_controllers.reconciler.outcome import Stopped, deletion_stop_for, stop_for, undeletable
from freehold_controllers.reconciler.placing import require_placed
from freehold_controllers.reconciler.provider import Intervals
from freehold_controllers.reconciler.rehearsal import Plans
from freehold_controllers.reconciler.run import Run
from freehold_controllers.reconciler.services import Services
from freehold_controllers.reconciler.status import well
from freehold_controllers.runtime.lines import Priority
from freehold_controllers.runtime.work import Done, Forget, Hold, Result, Unfinished

SLOW = timedelta(minutes=30)
"""Minimum resync interval for a resource whose failure needs user intervention."""

DEEP = timedelta(hours=6)
"""Default interval between deep observations, which also read parameters and run detail queries."""


_log = logging.getLogger(__name__)


class Reconciler:
    """Reconciles the resources of Snowflake kinds."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._deep_at: dict[Key, float] = {}
        self._stuck: dict[Key, str] = {}
        self._plans = Plans()
        self._freshness = Freshness()

    async def __call__(self, key: Key, not_before: float = math.inf) -> Result:
        """Reconcile one resource.

        Args:
            not_before: Monotonic time. Shared observations older than this are not used. By default, none are used.

        Raises:
            RetryableError: A retry may succeed. The failure is already reported in the status.
            ApiError: A request to the API server failed.
        """
        services, path = self._services, KINDS[key.kind].resource.path
        if urgency.present().rank == Priority.RESYNC and not services.read_only:
            basis = Basis(services)
            copy = basis.copy(path, key.namespace, key.name)
            if copy is not None and not copy.deleting and self._depth(copy) == "shallow":
                with suppress(Outdated):
                    return await self._pass(copy, basis, "shallow", not_before)
        try:
            # Read live, because the cache may not have the status from the previous reconcile yet.
            found = await services.kube.get(path, key.name, key.namespace)
        except NotFound:
            self.forget(key)
            return Forget()
        return await self._pass(found, Basis(services), self._depth(found), not_before)

    async def _pass(self, found: Object, basis: Basis, depth: Depth, not_before: float) -> Result:
        key = found.key
        # The reconcile registers its dependencies again.
        self._services.following.forget(key)
        require_placed(found)
        run = Run(self._services, found, basis, depth=depth, not_before=not_before, stuck=self._stuck.get(key))
        intervals = self._intervals(found)
        # A deep observation happens only on a resync, so the longer interval applies.
        self._freshness.expect(key, max(intervals.deep or DEEP, intervals.resync or SLOW).total_seconds())
        hold = None
        try:
            await run.delete() if found.deleting else await run.reconcile()
        except Stopped as stopped:
            stop = stopped.stop
        except InvalidName as error:
            stop = Stop(Reason.VALIDATION_FAILED, f"the manifest can't be used: {error}")
        except (SnowflakeError, ConfigurationError) as error:
            _log.debug("%s: %s %s", run.report, error, error.trace if isinstance(error, SnowflakeError) else "")
            stop = (deletion_stop_for if found.deleting else stop_for)(error, run.report, foreign_provider(found))
            hold = Hold(timedelta(seconds=error.retry_in)) if isinstance(error, CircuitOpen) else None
        else:
            self._succeeded(key, run)
            return Done(every=self._intervals(found).resync)
        await basis.confirm()
        if found.deleting:
            stop = undeletable(stop, read_only=self._services.read_only)
        if stop.reason is Reason.NOT_CONVERGING:
            self._stuck[key] = run.report.applied_hash
        if stop.reason in AWAITED:
            self._freshness.forget(key)
        await run.report.stopped(stop)
        self._plans.note(key, stop.plan)
        if hold:
            return hold
        if stop.soon or stop.reason in PASSING:
            raise Unfinished(stop.message, slowly=stop.slowly)
        # The state in Snowflake can change without an event, so such failures keep the normal resync interval.
        return Done(every=self._intervals(found).resync) if stop.reason in OBSERVED else Done(resync=SLOW)

    def _succeeded(self, key: Key, run: Run) -> None:
        self._stuck.pop(key, None)
        self._plans.note(key, ())
        self._freshness.succeeded(key, deep=run.looked_deep)
        if run.looked_deep:
            self._deep_at[key] = time.monotonic()

    def _depth(self, found: Object) -> Depth:
        """Choose the observation depth for an unchanged spec: deep if unhealthy, requested or due, otherwise shallow."""
        place = hash(found.key) % 1000 / 1000
        deep = (self._intervals(found).deep or DEEP).total_seconds()
        # Assume a past deep observation after a restart. The per-key offset and jitter spread the load.
        looked = self._deep_at.setdefault(found.key, time.monotonic() - place * deep)
        due = looked + deep * (0.9 + place / 5)
        asked = asked_now(found) != status_of(found).last_handled_reconcile_now
        return "shallow" if well(found) and not asked and time.monotonic() < due else "deep"

    def _intervals(self, found: Object) -> Intervals:
        return self._services.providers.intervals(*provider_of(found))

    def forget(self, key: Key) -> None:
        """Discard the state of a key that was deleted or has moved to another replica."""
        self._services.following.forget(key)
        self._deep_at.pop(key, None)
        self._stuck.pop(key, None)
        self._plans.note(key, ())
        self._freshness.forget(key)
