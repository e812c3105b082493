"""A copy of the cluster and the account, on which a commit is applied without faults."""

from __future__ import annotations

import asyncio
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from typing import Any

from freehold.api.annotations import CONFIRM
from freehold.api.reasons import Reason
from freehold.kube.conditions import is_current
from freehold.kube.objects import Key, Object
from tests.harness.claim_records import without_create_attempt
from tests.harness.fakes.clock import virtual_time
from tests.reliability.model.environment import ModelEnvironment
from tests.reliability.model.estate.account import EstateAccount
from tests.reliability.model.estate.resources import is_ready, ready_condition
from tests.reliability.model.users import PREFIX

Manifests = Mapping[Key, Mapping[str, Any]]

_MAX_ROUNDS = 30
_WAITS = (15, 100, 600)
"""Seconds that pass when nothing changes: the grace period, the time in flight, and the longest wait."""


class Replica:
    """The state of a run with a newly started controller. The statements that were in flight never arrive."""

    def __init__(self, env: ModelEnvironment, account: EstateAccount) -> None:
        self.env, self.account = env, account

    @classmethod
    @contextmanager
    def of(cls, env: ModelEnvironment, account: EstateAccount) -> Iterator[Replica]:
        """Yield a copy that has its own clock, so that the run continues as it would without it."""
        with virtual_time(), closing(asyncio.new_event_loop()) as loop:
            copy = account.copy()
            yield cls(ModelEnvironment(copy, loop, env), copy)

    def apply(self, manifests: Manifests) -> set[Key]:
        """Apply a commit through the webhook, and then prune. Return the resources whose manifests are denied."""
        users, denied = self.env.users, list(manifests)
        # A manifest may be denied only because it came before another one.
        while (left := [key for key in denied if not self._admit(key, manifests[key])]) != denied:
            denied = left
        for each in users.resources:
            if each.key not in manifests and not each.deleting:
                users.delete(each.key)
        return set(denied)

    def _admit(self, key: Key, manifest: Mapping[str, Any]) -> bool:
        stored, declared = self.env.users.get(key), dict(manifest["metadata"]["annotations"])
        # The token was set by hand, so an apply keeps it.
        if stored and CONFIRM in stored.annotations:
            declared[CONFIRM] = stored.annotations[CONFIRM]
        annotations = {name.removeprefix(PREFIX): value for name, value in declared.items()}
        return self.env.users.apply(key, manifest["spec"], webhook=True, annotations=annotations)

    def settle(self, order: Sequence[Key]) -> set[Key]:
        """Reconcile resources in an order until time changes nothing. Return those that end blocked."""
        state = self._reconcile(order)
        waits = list(_WAITS)
        while waits and (waiting := [each.key for each in self.env.users.resources if _may_wait(each)]):
            self.env.advance_time(waits.pop(0))
            self._run([each for each in order if each in waiting])
            if self._state() != state:
                state, waits = self._reconcile(order), list(_WAITS)
        return {each.key for each in self.env.users.resources if _is_blocked(each)}

    def _reconcile(self, order: Sequence[Key]) -> object:
        """Reconcile in rounds until one changes nothing, and return the state."""
        for _ in range(_MAX_ROUNDS):
            state = self._state()
            self._run(order)
            if self._state() == state:
                return state
        raise AssertionError("the apply does not converge")

    def _run(self, keys: Sequence[Key]) -> None:
        for key in keys:
            self.env.reconcile(key)
        self.env.run_tasks([self.env.follow_pointers_task()])

    def _state(self) -> object:
        """Return all that one reconcile can change for another."""
        users = self.env.users
        claims = {each.name: without_create_attempt(each.spec) for each in users.claims}
        reasons = {each.key: (ready := ready_condition(each)) and ready.reason for each in users.resources}
        return claims, reasons, sum(bool(each.changes) for each in self.account.journal.since())


def _is_blocked(resource: Object) -> bool:
    """Return True unless a resource is in sync, or waits for a later commit to remove the one that it replaces."""
    ready = ready_condition(resource)
    is_postponed = ready is not None and ready.reason == Reason.TRANSFER_PENDING
    return resource.deleting or not (is_postponed or is_current(resource, "Synced"))


def _may_wait(resource: Object) -> bool:
    return not (is_ready(resource) and is_current(resource, "Synced")) or "undeclared" in resource.spec
