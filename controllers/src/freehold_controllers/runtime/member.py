"""Leaderless distribution of a controller's shards among its replicas.

In each round a replica renews its Lease, lists all Leases in one consistent read, and writes the assignment by
compare-and-set, even if it is unchanged. Only a complete round extends the replica's right to act. A takeover from an
apparently expired replica and that replica's return therefore cannot both succeed. The writes also keep the assignment
Lease changing, which locks out overlapping installations and versions without sharding.

A replica that renewed in time does not need to win the write, which a slow replica rarely would. No peer can have
considered it expired, and the winner has already changed the assignment Lease.

Rounds run periodically and on watch events. The watch only reduces latency and is not needed for correctness.
"""

from __future__ import annotations

import asyncio
import logging
import math
import os
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from uuid import uuid4

from freehold import placement, tenure
from freehold.kube import lease
from freehold.kube.backoff import jittered
from freehold.kube.client import Kube
from freehold.kube.errors import ApiError, Conflict
from freehold.kube.lease import NEVER, OUTDATED, Annotations, Lease, monotonic
from freehold.kube.objects import LEASES, Object
from freehold.kube.turns import LABEL as TURN
from freehold.placement import (
    ASSIGNMENT_ANNOTATION,
    CONTROLLER_LABEL,
    FOLLOWS_ANNOTATION,
    LEAVING_ANNOTATION,
    MEMBERS,
    Assignment,
    holder_of,
)
from freehold_controllers.runtime.partitions import NotActive, Partitions
from freehold_controllers.runtime.rivals import Rivals, watched_by
from freehold_controllers.runtime.roster import Roll, Roster, lease_name
from freehold_controllers.runtime.settings import Settings
from freehold_controllers.runtime.standing import Standing

_log = logging.getLogger(__name__)


class Member:
    """Membership of this process among the replicas of its controller.

    Attributes:
        identity: Name of this replica in the assignment.
        shards: Shards that this replica holds.
    """

    def __init__(
        self,
        kube: Kube,
        settings: Settings,
        rivals: Rivals,
        *,
        tells: Annotations = lambda _: {},
        lost: Callable[[], None] = lambda: None,
        clock: Callable[[], float] = monotonic,
        wall_clock: Callable[[], float] = time.time,
        end: Callable[[int], object] = os._exit,
    ) -> None:
        """Create a replica that holds no shards.

        Args:
            lease_annotations: Returns extra annotations for this replica's Lease.
            on_lost: Called when the shards are lost, before their reconciles are aborted.
            clock: Monotonic time in seconds.
            wall_clock: Wall time in seconds. Used only to detect that `clock` was paused.
            exit_process: Terminates the process with an exit code.
        """
        self._stirred = asyncio.Event()
        self.identity = f"{settings.instance}_{uuid4().hex[:8]}"
        self.partitions = Partitions(self._stirred.set)
        self._kube = kube
        self._settings = settings
        self._rivals = rivals
        self._clock = clock
        self._wall_clock = wall_clock
        self._lost = lost
        self._end = end
        self._labels = {CONTROLLER_LABEL: settings.name}
        self._lease = Lease(
            *(kube, settings.namespace, lease_name(settings.name, self.identity), self.identity),
            settings.lease_duration,
            labels=self._labels,
            annotations=lambda mine: {**self._annotations, **tells(mine)},
            clock=clock,
        )
        self._roster = Roster(settings.name, clock)
        self._standing = Standing()
        self._duration = settings.lease_duration.total_seconds()
        self._offset = (-math.inf, math.inf)
        self._valid_until = NEVER
        self._lapse: asyncio.TimerHandle | None = None
        self._follows = ""
        self._epoch = 0
        self._stopping = False

    @property
    def active(self) -> bool:
        """True if no peer can consider this replica expired for at least a third of the Lease duration."""
        self._check_clock()
        return self._clock() < self._valid_until

    def require_active(self) -> None:
        """Check the fence. Call this immediately before sending anything, with no await in between.

        Raises:
            NotActive: Another process may be working on the current task's key.
        """
        held = tenure.present()
        if not self.active or (held is not None and not self.partitions.holds(held)):
            raise NotActive("the Lease was lost or could not be renewed in time; another process takes over")

    def note(self, before: Object | None, after: Object | None) -> tuple[()]:
        """Handle a watch event for a Lease of this controller. No keys are enqueued."""
        if after is not None:
            self._roster.note(after)
        if _news(before) != _news(after):
            self._stirred.set()
        return ()

    def stir(self) -> None:
        """Start the next round immediately."""
        self._stirred.set()

    def leave(self) -> None:
        """Stop starting reconciles, release shards as they drain, and abort the rest after the grace period."""
        self._stopping = True
        self.partitions.drain()
        asyncio.get_running_loop().call_later(self._settings.grace.total_seconds(), self.partitions.abort)
        self._stirred.set()

    async def run(self) -> None:
        """Run rounds until the replica has left."""
        try:
            while not self._stopping or self.partitions.busy:
                self._stirred.clear()
                begun = self._clock()
                await self._attempt()
                if self.partitions.overdue > self._duration:
                    self._give_up("work goes on although the Lease is lost")
                due = min(begun + jittered(timedelta(seconds=self._duration / 5)), self._roster.next_expiry(begun))
                with suppress(TimeoutError):
                    async with asyncio.timeout(due - self._clock()):
                        await self._stirred.wait()
            await self._attempt()
        finally:
            self.partitions.abort()

    @property
    def _leaving(self) -> bool:
        return self._stopping or self._rivals.hindrance is not None

    @property
    def _willing(self) -> bool:
        return not (self._leaving or self._standing.aside)

    @property
    def _annotations(self) -> Mapping[str, str]:
        leaving = {} if self._willing else {LEAVING_ANNOTATION: "true"}
        return {FOLLOWS_ANNOTATION: self._follows, **leaving, **self._rivals.annotations}

    async def _attempt(self) -> None:
        version = self._lease.version
        try:
            async with asyncio.timeout(self._duration / 3):
                if self._rivals.hindrance and not self._stopping:
                    await self._rivals.look()
                if not self._leaving or self._lease.expires > NEVER:
                    await self._round()
        except (ApiError, TimeoutError) as error:
            _log.warning("the Lease could not be renewed: %s", str(error) or "no answer in time")
            if self._lease.version != version and not self.partitions.held:
                self._standing.futile()

    async def _round(self) -> None:
        last = self._leaving and not self.partitions.busy
        if not self._standing.silent:
            await self._lease.renew()
        while True:
            with suppress(*OUTDATED):
                if await self._settle():
                    break
        if self._standing.aside and not self._leaving:
            # Prove that a round also has time for the overlap check, which taking shards requires.
            await self._rivals.look()
            self._stirred.set()
        self._standing.finished(working=bool(self.partitions.held))
        if last:
            self._valid_until = NEVER
            await self._lease.release()

    async def _settle(self) -> bool:
        """Read all Leases and update the assignment. Return False if this must be retried."""
        name, as_of = self._settings.name, self._clock()
        listed = await self._kube.list_all(LEASES, self._settings.namespace, label_selector=f"!{TURN}")
        leases = {each.name: each for each in listed}
        stored = leases.get(name)
        try:
            assignment = Assignment.of(stored) if stored else Assignment()
        except ValueError:
            _log.warning("the annotation %s of Lease %s can't be read: it is made anew", ASSIGNMENT_ANNOTATION, name)
            await lease.remove(self._kube, leases[name])
            return False
        roll = self._roster.call(leases.values(), assignment.members, as_of)
        if roll.excluded or stored is None or stored.uid != self._follows:
            self._lose("the assignment was deleted or taken")
        if not roll.excluded:
            await self._assign(stored, replace(assignment, epoch=max(assignment.epoch, self._epoch)), roll)
            for each in roll.dead:
                await lease.remove(self._kube, each)
        return True

    async def _assign(self, stored: Object | None, before: Assignment, roll: Roll) -> None:
        me, partitions = self.identity, self.partitions
        wanted = placement.wanted(roll.staying | {me})[me] if self._willing else frozenset()
        # The response may be lost, so close shards before releasing them and open them only after taking them.
        partitions.drain(but=wanted)
        may_take = bool(wanted) and stored is not None and await self._may_take(stored, roll)
        after = before.revised(me, alive=roll.alive, keeps=wanted | partitions.busy, takes=wanted if may_take else ())
        try:
            written = await self._write(stored, after, roll)
        except Conflict:
            seated = bool(partitions.held) and partitions.held.items() <= before.held_by(me).items()
            extended = seated and self.active and self._extend()
            if stored is None or not extended or after != before:
                raise
            written = stored
        self._epoch = after.epoch
        may_take = self._extend() and may_take and not self._leaving
        held = {each: epoch for each, epoch in after.held_by(me).items() if may_take or each in partitions.held}
        if held != partitions.held:
            _log.info("this process holds %d of %d partitions", len(held), placement.PARTITIONS)
        partitions.hold(held, wanted if may_take else partitions.open)
        if written.uid != self._follows and not partitions.busy:
            self._follows = written.uid
            self._stirred.set()

    async def _may_take(self, stored: Object, roll: Roll) -> bool:
        """Return True if all replicas that may be active follow this assignment.

        Each replica publishes its assignment UID before it checks the others, so none is missed.
        """
        told = self.active and stored.uid == self._follows and holder_of(stored) == MEMBERS
        return told and roll.follows(stored) and (bool(self.partitions.held) or await self._rivals.look())

    async def _write(self, stored: Object | None, assignment: Assignment, roll: Roll) -> Object:
        leases = roll.alive.values()
        metadata = {
            "name": self._settings.name,
            "namespace": self._settings.namespace,
            "labels": self._labels,
            "annotations": {ASSIGNMENT_ANNOTATION: assignment.text, **watched_by(leases)},
        }
        needed = not self._leaving or assignment.seats or roll.staying - {self.identity}
        seconds = max([round(self._duration), *map(lease.seconds_of, leases)])
        return await lease.write(self._kube, stored, metadata, MEMBERS if needed else "", seconds)

    def _extend(self) -> bool:
        """Extend the right to act after a complete round. Return False if it had already lapsed."""
        late = "the Lease could not be renewed in time"
        if not (in_time := self.active):
            self._lose(late)
            self._stirred.set()
        # The last third is a margin for aborting reconciles, in-flight statements and clock drift.
        self._valid_until = self._lease.expires - self._duration / 3
        if self._lapse is not None:
            self._lapse.cancel()
        self._lapse = asyncio.get_running_loop().call_later(self._valid_until - self._clock(), self._lose, late)
        return in_time

    def _check_clock(self) -> None:
        """Exit if the wall clock jumped. The monotonic clock of a paused machine may not count the pause."""
        # Track the offset as a range, because the process may be descheduled between readings.
        earlier, wall, later = self._clock(), self._wall_clock(), self._clock()
        (least, most), self._offset = self._offset, (wall - later, wall - earlier)
        if (jump := max(wall - later - most, least - wall + earlier)) > self._duration:
            self._give_up(f"the clock has jumped by {jump:.0f} s, so that the Lease may be lost")

    def _lose(self, why: str) -> None:
        if self.partitions.held:
            _log.warning("%s; this process stops working until it has partitions again", why)
            self._lost()
            self.partitions.abort()

    def _give_up(self, why: str) -> None:
        _log.critical("%s; this process ends at once", why)
        self._end(os.EX_SOFTWARE)


def _news(found: Object | None) -> object:
    """Return the parts of a Lease whose change triggers a round."""
    told = (ASSIGNMENT_ANNOTATION, FOLLOWS_ANNOTATION, LEAVING_ANNOTATION)
    return found and (holder_of(found), [found.annotations.get(each) for each in told])
