"""Leaderless distribution of a controller's shards among its replicas.

In each round a replica renews its Lease, lists all Leases in one consistent read, and writes the assignment by
compare-and-set, even if it is unchanged. Only a complete round extends the replica's right to act. A takeover from an
apparently expired replica and that replica's return therefore cannot both succeed. The writes also keep the assignment
Lease changing, which locks out overlapping installations.

A replica that renewed in time does not need to win the write, which a slow replica rarely would. No peer can have
considered it expired, and the winner has already changed the assignment Lease.

Rounds run periodically and on watch events. The watch only reduces latency and is not needed for correctness.

A replica whose container has terminated cannot return, so its shards are taken before its Lease expires. Such a shard
passes directly to a replica that has seen the proof. That replica delays its writes and keeps the shard meanwhile.
"""

from __future__ import annotations

import asyncio
import logging
import math
import os
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from uuid import uuid4

from freehold.api.annotations import (
    ASSIGNMENT_ANNOTATION,
    ASSIGNMENT_UID_ANNOTATION,
    CONTROLLER_LABEL,
    DRAINING_ANNOTATION,
)
from freehold.api.annotations import LOCK_LABEL as TURN
from freehold.base import context
from freehold.base.backoff import jittered
from freehold.base.clock import unix_time, uptime
from freehold.kube import lease, sharding
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, Conflict
from freehold.kube.lease import NEVER, STALE_WRITE_ERRORS, Lease, LeaseAnnotations
from freehold.kube.objects import LEASES, Object
from freehold.kube.sharding import SHARED_HOLDER, ShardAssignment, lease_holder
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.sharding.owned_shards import NotActive, OwnedShards
from freehold_controllers.runtime.sharding.peers import (
    OverlappingInstallations,
    PeerSnapshot,
    PeerTracker,
    merge_watch_namespaces,
    replica_lease_name,
)
from freehold_controllers.runtime.sharding.termination import terminated_replicas

_MAX_FAILED_ROUNDS = 3

_LEASE_LOST = "the Lease was lost or not renewed in time; another replica will take over"


class ReplicaHealth:
    """Tracks failed rounds since a replica last held a shard.

    A replica that renews its Lease but never completes a round would keep shards from its peers without doing any work.
    It therefore first yields, by marking its Lease as accepting no shards. If that round also fails, it stops renewing,
    and so either releases its shards or expires. Each completed round undoes one step, with no delay in between. An
    outage does not count, because no renewal succeeds during one.
    """

    def __init__(self) -> None:
        self._failures = 0

    @property
    def yielding(self) -> bool:
        """True if the replica accepts no shards."""
        return self._failures >= _MAX_FAILED_ROUNDS

    @property
    def not_renewing(self) -> bool:
        """True if the replica has also stopped renewing its Lease."""
        return self._failures > _MAX_FAILED_ROUNDS

    def record_failure(self) -> None:
        """Count a round that renewed the Lease and then failed while the replica held no shards."""
        self._failures += 1

    def record_success(self, *, holds_shards: bool) -> None:
        """Count a completed round."""
        if self.not_renewing:
            self._failures = _MAX_FAILED_ROUNDS
        elif self.yielding or holds_shards:
            self._failures = 0


_log = logging.getLogger(__name__)


def new_identity(instance: str) -> str:
    """Return a name for one run of an instance, such as a Pod."""
    return f"{instance}_{uuid4().hex[:8]}"


class Replica:
    """Membership of this process among the replicas of one `controller`."""

    def __init__(
        self,
        kube: KubeClient,
        settings: ManagerSettings,
        overlaps: OverlappingInstallations,
        *,
        identity: str = "",
        lease_annotations: LeaseAnnotations = lambda _: {},
        on_lost: Callable[[], None] = lambda: None,
        is_process_busy: Callable[[], bool] = lambda: False,
        clock: Callable[[], float] = uptime,
        wall_clock: Callable[[], float] = unix_time,
        exit_process: Callable[[int], object] = os._exit,
    ) -> None:
        """Create a replica that holds no shards.

        Args:
            identity: Name in the assignment. Defaults to a new one.
            lease_annotations: Returns extra annotations for this replica's Lease.
            on_lost: Called when the shards are lost, before their reconciles are aborted.
            is_process_busy: Returns True while a leaving replica must keep its Lease for another controller's work.
            clock: Monotonic time in seconds.
            wall_clock: Wall time in seconds. Used only to detect that `clock` was paused.
            exit_process: Terminates the process with an exit code.
        """
        self._rebalance_requested = asyncio.Event()
        self.controller = settings.name
        self.identity = identity or new_identity(settings.instance)
        self.shards = OwnedShards(settings.name, self._rebalance_requested.set)
        self._kube = kube
        self._settings = settings
        self._overlaps = overlaps
        self._clock = clock
        self._wall_clock = wall_clock
        self._on_lost = on_lost
        self._is_process_busy = is_process_busy
        self._exit_process = exit_process
        self._labels = {CONTROLLER_LABEL: settings.name}
        self._lease = Lease(
            *(kube, settings.namespace, replica_lease_name(settings.name, self.identity), self.identity),
            settings.lease_duration,
            labels=self._labels,
            annotations=lambda own_lease: {**self._annotations, **lease_annotations(own_lease)},
            clock=clock,
        )
        self._peers = PeerTracker(settings.name, clock)
        self._health = ReplicaHealth()
        self._duration = settings.lease_duration.total_seconds()
        self._clock_offset = (-math.inf, math.inf)
        self._valid_until = NEVER
        self._expiry_timer: asyncio.TimerHandle | None = None
        self._assignment_uid = ""
        self._epoch = 0
        self._stopping = False

    @property
    def active(self) -> bool:
        """True if no peer can consider this replica expired for at least a third of the Lease duration."""
        self._check_clock()
        return self._clock() < self._valid_until

    def require_lease(self) -> None:
        """Raise `NotActive` unless the replica is `active`."""
        if not self.active:
            raise NotActive(_LEASE_LOST)

    def require_active(self) -> None:
        """Raise `NotActive` if another process may be working on the current task's key.

        Call this fence immediately before sending anything, with no await in between.
        """
        self.require_lease()
        token = context.current_fencing_token()
        if token is not None and not self.shards.holds(token):
            raise NotActive(_LEASE_LOST)

    def on_lease_change(self, before: Object | None, after: Object | None) -> tuple[()]:
        """Handle a watch event for a Lease of this controller. No keys are enqueued."""
        if after is not None:
            self._peers.observe(after)
        if _rebalance_triggers(before) != _rebalance_triggers(after):
            self._rebalance_requested.set()
        return ()

    def on_pod_change(self, before: Object | None, after: Object | None) -> tuple[()]:
        """Handle a watch event for a Pod in the namespace of the release. No keys are enqueued."""
        for replica in terminated_replicas(after) - terminated_replicas(before) - {self.identity}:
            self._peers.record_termination(replica)
            self._rebalance_requested.set()
        return ()

    def trigger_rebalance(self) -> None:
        """Start the next round immediately."""
        self._rebalance_requested.set()

    def leave(self) -> None:
        """Stop starting reconciles, release shards as they drain, and abort the rest after the grace period."""
        self._stopping = True
        self.shards.drain()
        asyncio.get_running_loop().call_later(self._settings.grace.total_seconds(), self.shards.abort)
        self._rebalance_requested.set()

    async def run(self) -> None:
        """Run rounds until the replica has left."""
        try:
            while not self._stopping or self._needs_lease:
                self._rebalance_requested.clear()
                started = self._clock()
                await self._try_round()
                if self.shards.abort_overrun > self._duration:
                    self._terminate("reconciles are still running after the Lease was lost")
                due = min(started + jittered(timedelta(seconds=self._duration / 5)), self._peers.next_expiry(started))
                with suppress(TimeoutError):
                    async with asyncio.timeout(due - self._clock()):
                        await self._rebalance_requested.wait()
            await self._try_round()
        finally:
            self.shards.abort()

    @property
    def _needs_lease(self) -> bool:
        return bool(self.shards.retained) or self._is_process_busy()

    @property
    def _leaving(self) -> bool:
        return self._stopping or self._overlaps.blocker is not None

    @property
    def _accepts_shards(self) -> bool:
        return not (self._leaving or self._health.yielding)

    @property
    def _annotations(self) -> Mapping[str, str]:
        leaving = {} if self._accepts_shards else {DRAINING_ANNOTATION: "true"}
        return {ASSIGNMENT_UID_ANNOTATION: self._assignment_uid, **leaving, **self._overlaps.annotations}

    async def _try_round(self) -> None:
        version = self._lease.version
        try:
            async with asyncio.timeout(self._duration / 3):
                if self._overlaps.blocker and not self._stopping:
                    await self._overlaps.check()
                if not self._leaving or self._lease.expires > NEVER:
                    await self._run_round()
        except (ApiError, TimeoutError) as error:
            _log.warning("cannot renew the Lease: %s", str(error) or "timed out")
            if self._lease.version != version and not self.shards.held:
                self._health.record_failure()

    async def _run_round(self) -> None:
        last = self._leaving and not self._needs_lease
        if not self._health.not_renewing:
            await self._lease.renew()
        while True:
            with suppress(*STALE_WRITE_ERRORS):
                if await self._sync_assignment():
                    break
        if self._health.yielding and not self._leaving:
            # Prove that a round also has time for the overlap check, which taking shards requires.
            await self._overlaps.check()
            self._rebalance_requested.set()
        self._health.record_success(holds_shards=bool(self.shards.held))
        if last:
            self._valid_until = NEVER
            await self._lease.release()

    async def _sync_assignment(self) -> bool:
        """Read all Leases and update the assignment. Return False if this must be retried."""
        name, as_of = self._settings.name, self._clock()
        listed = await self._kube.list_all(LEASES, self._settings.namespace, label_selector=f"!{TURN}")
        leases = {each.name: each for each in listed}
        stored = leases.get(name)
        try:
            assignment = ShardAssignment.from_lease(stored) if stored else ShardAssignment()
        except ValueError:
            _log.warning("invalid annotation %s on Lease %s; recreating the Lease", ASSIGNMENT_ANNOTATION, name)
            await lease.delete_lease(self._kube, leases[name])
            return False
        peers = self._peers.snapshot(leases.values(), assignment.replicas, as_of)
        if stored is None or stored.uid != self._assignment_uid:
            self._drop_shards("the shard assignment was deleted")
        await self._rebalance(stored, replace(assignment, epoch=max(assignment.epoch, self._epoch)), peers)
        for each in peers.dead:
            await lease.delete_lease(self._kube, each)
        return True

    async def _rebalance(self, stored: Object | None, before: ShardAssignment, peers: PeerSnapshot) -> None:
        me, shards = self.identity, self.shards
        desired = sharding.desired_shards(peers.accepting | {me})[me] if self._accepts_shards else frozenset()
        # The response may be lost, so close shards before releasing them and open them only after taking them.
        shards.drain(keep=desired)
        may_take = bool(desired) and stored is not None and await self._may_take(stored, peers)
        takes = desired if may_take else frozenset()
        inherited = {each: at for peer, at in peers.terminated.items() for each in takes & before.held_by(peer).keys()}
        for shard, expires in inherited.items():
            shards.delay_writes(shard, expires - self._clock())
        after = before.without(inherited).rebalance(me, alive=peers.alive, keeps=desired | shards.retained, takes=takes)
        try:
            written = await self._write_assignment(stored, after, peers)
        except Conflict:
            still_assigned = bool(shards.held) and shards.held.items() <= before.held_by(me).items()
            extended = still_assigned and self.active and self._extend_validity()
            if stored is None or not extended or after != before:
                raise
            written = stored
        self._epoch = after.epoch
        may_take = self._extend_validity() and may_take and not self._leaving
        held = {each: epoch for each, epoch in after.held_by(me).items() if may_take or each in shards.held}
        if held != shards.held:
            _log.info("this replica owns %d of %d shards of %s", len(held), sharding.SHARD_COUNT, self.controller)
        shards.update(held, desired if may_take else shards.open)
        if written.uid != self._assignment_uid and not shards.busy:
            self._assignment_uid = written.uid
            self._rebalance_requested.set()

    async def _may_take(self, stored: Object, peers: PeerSnapshot) -> bool:
        """Return True if all replicas that may be active follow this assignment.

        Each replica publishes its assignment UID before it checks the others, so none is missed.
        """
        published = self.active and stored.uid == self._assignment_uid and lease_holder(stored) == SHARED_HOLDER
        return published and peers.all_follow(stored) and (bool(self.shards.held) or await self._overlaps.check())

    async def _write_assignment(
        self, stored: Object | None, assignment: ShardAssignment, peers: PeerSnapshot
    ) -> Object:
        leases = peers.alive.values()
        metadata = {
            "name": self._settings.name,
            "namespace": self._settings.namespace,
            "labels": self._labels,
            "annotations": {ASSIGNMENT_ANNOTATION: assignment.annotation_value, **merge_watch_namespaces(leases)},
        }
        needed = not self._leaving or assignment.owners or peers.accepting - {self.identity}
        seconds = max([round(self._duration), *map(lease.lease_duration_seconds, leases)])
        return await lease.write_lease(self._kube, stored, metadata, SHARED_HOLDER if needed else "", seconds)

    def _extend_validity(self) -> bool:
        """Extend the right to act after a complete round. Return False if it had already lapsed."""
        reason = "the Lease could not be renewed in time"
        if not (in_time := self.active):
            self._drop_shards(reason)
            self._rebalance_requested.set()
        # The last third is a margin for aborting reconciles, in-flight statements and clock drift.
        self._valid_until = self._lease.expires - self._duration / 3
        if self._expiry_timer is not None:
            self._expiry_timer.cancel()
        self._expiry_timer = asyncio.get_running_loop().call_later(
            self._valid_until - self._clock(), self._drop_shards, reason
        )
        return in_time

    def _check_clock(self) -> None:
        """Exit if the wall clock jumped. The monotonic clock of a paused machine may not count the pause."""
        # Track the offset as a range, because the process may be descheduled between readings.
        earlier, wall, later = self._clock(), self._wall_clock(), self._clock()
        (min_offset, max_offset), self._clock_offset = self._clock_offset, (wall - later, wall - earlier)
        if (jump := max(wall - later - max_offset, min_offset - wall + earlier)) > self._duration:
            self._terminate(f"the clock jumped by {jump:.0f} s, so the Lease may have expired")

    def _drop_shards(self, reason: str) -> None:
        if self.shards.held:
            _log.warning("%s; pausing until this replica owns shards again", reason)
            self._on_lost()
            self.shards.abort()

    def _terminate(self, reason: str) -> None:
        _log.critical("%s; exiting immediately", reason)
        self._exit_process(os.EX_SOFTWARE)


def _rebalance_triggers(lease_object: Object | None) -> object:
    keys = (ASSIGNMENT_ANNOTATION, ASSIGNMENT_UID_ANNOTATION, DRAINING_ANNOTATION)
    return lease_object and (lease_holder(lease_object), [lease_object.annotations.get(each) for each in keys])
