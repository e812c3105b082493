"""The order in which a plan reconciles resources. The controllers have none, and retry until each one succeeds."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import suppress
from functools import partial
from graphlib import CycleError, TopologicalSorter
from itertools import chain
from typing import NamedTuple

from freehold.api.reasons import OBJECT_LOST, Reason
from freehold.base.clock import monotonic
from freehold.base.concurrency import run_concurrently
from freehold.claims.model import CLAIM
from freehold.kube.conditions import is_applied
from freehold.kube.errors import Forbidden
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.references import find_references
from freehold_cli.library.dry_run.reconciler import MAX_WAITS, DryRun, Outcome, time_to_skip
from freehold_cli.library.planning.cluster import PlanApi
from freehold_controllers.common.claim_moves import PointerFollower
from freehold_controllers.common.dependencies import holder_key
from freehold_controllers.snowflake.managed.grants.affected_rules import find_woken

MAX_CONCURRENT_RESOURCES = 32
"""A resource mostly sends one query at a time. This many are enough to use the default rate limit."""

_MAX_RETRIES = 200
"""Number of times that a blocked resource is retried because others have made progress."""

_MAX_WAKES = 20
"""Number of those retries that a changed claim or dependency can cause. Blocked resources may wake one another."""

Reconcile = Callable[[Object, float], Awaitable[Outcome]]
"""Reconciles a resource once, with listings that were read after a monotonic time."""


class Rank(NamedTuple):
    """The position of a resource: objects from the outside in, then bindings, then deletions in the reverse order.

    A database is created before its schemas and their grants, and dropped after them.
    """

    is_deletion: bool
    is_second_phase: bool
    depth: int

    @classmethod
    def of(cls, kind_name: str, *, deleting: bool) -> Rank:
        """Return the position of the resources of a kind that are applied, or of those that are being deleted."""
        kind = KINDS[kind_name]
        if deleting:
            return cls(is_deletion=True, is_second_phase=not kind.has_bindings, depth=-kind.scope.value)
        return cls(is_deletion=False, is_second_phase=kind.has_bindings, depth=kind.scope.value)


class _Progress(NamedTuple):
    """Counts that change whenever something has happened that a blocked resource may wait for."""

    account_changes: int
    finished_resources: int
    pointers: int


class Scheduler:
    """Reconciles resources, and those that they affect, until nothing changes any more.

    Attributes:
        resources: Each resource as it was before its first reconcile, in the order of these.
        outcomes: The result of the last reconcile of each.
        unreadable: The affected resources that the user may not read.
    """

    def __init__(self, api: PlanApi, run: DryRun, reconcile: Reconcile) -> None:
        self.resources: dict[Key, Object] = {}
        self.outcomes: dict[Key, Outcome] = {}
        self.unreadable: set[Key] = set()
        self._api = api
        self._run = run
        self._reconcile = reconcile
        self._queue: set[Key] = set()
        self._finished: set[Key] = set()
        # A resource is woken by a change of a claim or resource that it depends on, as by a watch event.
        self._woken: set[Key] = set()
        # These are reconciled even if they have succeeded, or the plan does not change them.
        self._affected: set[Key] = set()
        self._wakes = Counter[Key]()
        self._retries = Counter[Key]()
        self._progress_at_last_attempt: dict[Key, _Progress] = {}
        # Listings are read again only after the dry run has changed the account.
        self._listings_not_before = monotonic()
        self._changes_in_listings = 0
        self._update_caches = api.watcher or (lambda _before, _after: None)
        api.watcher = self._on_change

    async def start(self, keys: Iterable[Key]) -> None:
        """Reconcile without letting time pass, so that no wait ends before the other resources have had their turn."""
        self._queue.update(keys)
        await self._drain()

    async def run(self, keys: Iterable[Key]) -> None:
        """Reconcile until each resource has succeeded, or is blocked whatever time passes.

        If a resource waits, for example for the grace period before a drop, the clock of the copy skips that time.
        """
        self._queue.update(keys)
        self._retry_after_progress()
        fruitless_waits = 0
        while fruitless_waits < MAX_WAITS:
            progress_before = self._progress
            await self._drain()
            fruitless_waits = fruitless_waits + 1 if self._progress == progress_before else 0
            waits = {key: outcome.wait for key, outcome in self.outcomes.items() if outcome.wait is not None}
            if not waits:
                return
            self._api.skip(time_to_skip(min(waits.values()), fruitless_waits))
            self._queue.update(waits)

    @property
    def _progress(self) -> _Progress:
        return _Progress(
            account_changes=self._run.snowflake.count,
            finished_resources=len(self._finished),
            pointers=len(self._run.deps.claim_index.renames),
        )

    async def _drain(self) -> None:
        """Reconcile the queue batch by batch until it is empty, and no blocked resource has a reason to try again."""
        deps = self._run.deps
        follower = PointerFollower(deps.store, deps.claim_index, KINDS, {}, index_may_lag=False)
        while self._queue:
            batch = await self._pop_batch()
            if self._changes_in_listings != self._run.snowflake.count:
                self._listings_not_before = monotonic()
                self._changes_in_listings = self._run.snowflake.count
            await self._reconcile_batch(batch)
            await _follow_pointers(follower)
            self._wakes.update(self._woken)
            woken = [key for key in self._woken if self._wakes[key] <= _MAX_WAKES]
            self._retry_blocked(woken)
            self._queue.update(filter(self._has_passed_with_lost_object, woken))
            self._woken.clear()
            self._queue |= self._affected
            self._affected.clear()
            if not self._queue:
                self._retry_after_progress()

    async def _reconcile_batch(self, batch: Sequence[Object]) -> None:
        """Reconcile the resources of one rank in the order of their references.

        If all are applied already, a chain of foreign keys does not wait for the queries of unrelated views.
        """
        layers = _split_by_references(batch)
        if not (any(layers[1:]) and all(is_applied(resource) and not resource.deleting for resource in batch)):
            await self._reconcile_layers(layers)
            return
        first, *later = layers
        referenced = {key for resource in chain.from_iterable(later) for key in referenced_keys(resource)}
        related = [[resource for resource in first if resource.key in referenced], *later]
        unrelated = [[resource for resource in first if resource.key not in referenced]]
        await run_concurrently([partial(self._reconcile_layers, related), partial(self._reconcile_layers, unrelated)])

    async def _reconcile_layers(self, layers: Iterable[Sequence[Object]]) -> None:
        for layer in layers:
            reconciles = [partial(self._reconcile_and_enqueue_related, resource) for resource in layer]
            await run_concurrently(reconciles, limit=MAX_CONCURRENT_RESOURCES)

    async def _pop_batch(self) -> list[Object]:
        """Remove the resources of the first rank from the queue, and return them. Discard those that are gone."""
        queued: list[Object] = []
        for key in sorted(self._queue):
            try:
                resource = await self._api.find(key)
            except Forbidden:
                self.unreadable.add(key)
                continue
            if resource:
                queued.append(resource)
        ranks = {resource.key: Rank.of(resource.kind, deleting=resource.deleting) for resource in queued}
        first_rank = min(ranks.values(), default=None)
        self._queue = {key for key, rank in ranks.items() if rank != first_rank}
        return [resource for resource in queued if resource.key not in self._queue]

    async def _reconcile_and_enqueue_related(self, resource: Object) -> None:
        """Reconcile a resource. Enqueue those that its statements affect, and those that it waits for."""
        key = resource.key
        recorded = self._run.recorded(resource)
        self.resources.setdefault(key, resource)
        earlier_effects = len(recorded.effects)
        self._progress_at_last_attempt[key] = self._progress
        outcome = await self._reconcile(resource, self._listings_not_before)
        self.outcomes[key] = outcome
        while outcome.blocked and outcome.blocked.reason is Reason.IN_PROGRESS:
            # Its work is split over several reconciles. Each must see the statements of the one before.
            outcome = await self._reconcile(resource, math.inf)
            self.outcomes[key] = outcome
        # A blocked resource may acquire and release some of its claims each time, which must not wake it.
        self._woken.discard(key)
        self._queue.update(self._run.find_affected(resource, recorded.effects[earlier_effects:]) - {key})
        if outcome.blocked is None:
            self._finished.add(key)
        else:
            await self._enqueue_dependencies(key)

    async def _enqueue_dependencies(self, blocked: Key) -> None:
        """Enqueue the resources that a blocked one may wait for, if the plan has not reconciled them yet."""
        claims = self._run.deps.reflectors[CLAIM.kind].store
        for tracked in self._run.deps.tracker.dependencies_of(blocked):
            dependency = tracked
            if tracked.kind == CLAIM.kind and (claim := claims.get(("", tracked.name))):
                dependency = holder_key(claim)
            if dependency.kind in KINDS and dependency not in self.resources:
                await self._enqueue_unless_ready(dependency)

    async def _enqueue_unless_ready(self, key: Key) -> None:
        """Enqueue a resource for which the controllers still have work: it is terminating, or not applied yet."""
        with suppress(Forbidden):
            dependency = await self._api.find(key)
            if dependency and (dependency.deleting or not is_applied(dependency)):
                self._queue.add(key)

    def _on_change(self, before: Object | None, after: Object | None) -> None:
        """Handle a write to the copy of the cluster as a watch event: update the caches, and wake the dependents."""
        self._update_caches(before, after)
        self._woken.update(key for key, _priority in self._run.deps.tracker.keys_to_enqueue(before, after))
        self._affected |= find_woken(self._run.deps.claim_index, before, after)

    def _has_passed_with_lost_object(self, key: Key) -> bool:
        """Return True if a resource has succeeded, and refers to one that has found its object missing or replaced.

        The rename of a role comes first, and brings its grants before the table that someone has swapped.
        """
        if key not in self.outcomes or self.outcomes[key].blocked:
            return False
        referenced = (self.outcomes.get(other) for other in referenced_keys(self.resources[key]))
        return any(outcome and outcome.blocked and outcome.blocked.reason in OBJECT_LOST for outcome in referenced)

    def _retry_after_progress(self) -> None:
        """Enqueue the blocked resources for which something has happened since their last attempt."""
        progress = self._progress
        self._retry_blocked(key for key, earlier in self._progress_at_last_attempt.items() if earlier != progress)

    def _retry_blocked(self, keys: Iterable[Key]) -> None:
        """Enqueue those of some resources that are blocked, and have retries left."""
        for key in keys:
            if key in self.outcomes and self.outcomes[key].blocked and self._retries[key] < _MAX_RETRIES:
                self._retries[key] += 1
                self._queue.add(key)


async def _follow_pointers(follower: PointerFollower) -> None:
    """Move the claims inside renamed objects to their new names, and delete the pointers that they followed.

    One pointer may wait for another, so this repeats while their number falls.
    """
    await follower.follow_once()
    pointers_before = math.inf
    while len(follower.index.renames) < pointers_before:
        pointers_before = len(follower.index.renames)
        await follower.follow_once()


def _split_by_references(resources: Sequence[Object]) -> list[list[Object]]:
    """Split resources of one rank into groups that refer only to earlier groups, except in cycles.

    Otherwise each table in a chain of foreign keys would be retried once for every table before it. Deletions get the
    reverse order.
    """
    pending = {resource.key: resource for resource in resources}
    sorter = TopologicalSorter({key: pending.keys() & referenced_keys(resource) for key, resource in pending.items()})
    # After this error, the sorter still returns all that does not depend on a cycle.
    with suppress(CycleError):
        sorter.prepare()
    layers: list[list[Object]] = []
    while ready := sorter.get_ready():
        layers.append([pending.pop(key) for key in sorted(ready)])
        sorter.done(*ready)
    layers.append(list(pending.values()))
    if resources and resources[0].deleting:
        layers.reverse()
    return layers


def referenced_keys(resource: Object) -> list[Key]:
    """Return the resources that a resource refers to. An invalid spec refers to none."""
    keys = list[Key]()
    with suppress(ValueError):
        references = find_references(resource.parsed(KINDS[resource.kind].spec), resource.namespace)
        keys += (Key(reference.kind, reference.namespace, reference.name) for reference in references)
    return keys
