"""Decides when the grants of a grant resource or of a role are read: hourly, or when its signals have changed.

*Signals* come from a few shared listings (`signal_reader.py`). The grants take several statements for each role.
A credential takes one for each user, so it follows the same schedule.

The signals of a resource are stored before its grants are read, so a later change differs from them. They are kept only
in memory. A resource that has none, as after a restart, a move of its shard or a failure, has its grants read.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from functools import partial

from freehold.api.resource import SNOWFLAKE_GROUP
from freehold.base.concurrency import run_concurrently
from freehold.base.identity import Binding, Name
from freehold.claims.model import CLAIM
from freehold.kube.objects import Key
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.provider.config import GRANT_RESYNC_INTERVAL
from freehold_controllers.snowflake.managed.base.context import Dependencies
from freehold_controllers.snowflake.managed.base.handler import ScopeReads
from freehold_controllers.snowflake.managed.base.resync_inputs import ResyncState
from freehold_controllers.snowflake.managed.resync.signal_reader import SignalReader, Signals


def is_monitored(kind: Kind) -> bool:
    """Return True for the kinds whose drift only SHOW GRANTS, or a listing for one user, shows."""
    return kind.is_grant or kind.is_role or kind.credential is not None


@dataclass(slots=True)
class _Monitored:
    """The state of one resource.

    Attributes:
        signals: As of the last resync, or None if unknown.
        grants_read_at: Monotonic time of the last resync that has had its grants read.
        fingerprint: The hash of its grants when they were last read, if it is settled.
        is_settled: Its last reconcile has left nothing to do or to report again, such as a lock-out.
        unclaimed, has_failed: As in `ResyncState`.
    """

    signals: Signals | None = None
    grants_read_at: float = -math.inf
    fingerprint: str | None = None
    is_settled: bool = True
    unclaimed: Sequence[Name | Binding] = ()
    has_failed: bool = False


@dataclass(slots=True)
class SignalResult:
    """The resources of a scope whose grants a resync need not read.

    Attributes:
        changed: They need a reconcile.
        changed_members: They need a reconcile of `spec.members`. Unless they are `skipped`, their grants are due too.
        fingerprints: The earlier ones of the settled resources. Their inputs in the cluster must still be compared,
            because no event reports that another namespace has adopted their database, for example.
        skipped: They have nothing to compare.
    """

    changed: set[Key] = field(default_factory=set)
    changed_members: set[Key] = field(default_factory=set)
    fingerprints: dict[Key, str] = field(default_factory=dict)
    skipped: set[Key] = field(default_factory=set)

    def to_compare(self, keys: Iterable[Key]) -> list[Key]:
        """Return the resources that the resync must still compare, or else reconcile."""
        return [key for key in keys if key not in self.skipped and key not in self.changed]


@dataclass(frozen=True, slots=True)
class _Comparison:
    """Fills in the result for one scope. Grants are due unless they were read since the monotonic time `last_round`."""

    reader: SignalReader
    last_round: float
    result: SignalResult

    async def add(self, key: Key, state: _Monitored, current: Signals | None) -> None:
        """Compare the current signals of a resource with its stored ones. If either is unknown, its grants are due."""
        result = self.result
        before = state.signals
        if before is None or current is None:
            state.grants_read_at = -math.inf
            return
        if current.objects != before.objects:
            result.changed.add(key)
            return
        roles = [role for role, members in current.members.items() if members != before.members.get(role)]
        may_be_in_sync = state.is_settled and before.member_owners in ("", current.member_owners)
        if roles and not (may_be_in_sync and await self.reader.are_members_in_sync(key, roles)):
            if not self.reader.concerns_only_members(key, roles):
                result.changed.add(key)
                return
            result.changed_members.add(key)
        if state.grants_read_at < self.last_round:
            return
        if state.fingerprint and key not in result.changed_members:
            result.fingerprints[key] = state.fingerprint
        else:
            result.skipped.add(key)


class GrantMonitor:
    """Remembers the signals of the grant resources and roles of a process, and when their grants were read."""

    def __init__(self, deps: Dependencies) -> None:
        self._deps = deps
        self._monitored: dict[Key, _Monitored] = {}
        self._last_rounds: dict[tuple[str, str], float] = {}

    def record_reconcile(self, key: Key, state: ResyncState) -> None:
        """Record the result of a reconcile after which a resource stays in its scope.

        If Freehold grants a role and somebody revokes it before the next resync, the counter is as before. The signals
        that a statement may have changed are therefore discarded.
        """
        monitored = self._monitored.setdefault(key, _Monitored())
        monitored.is_settled = state.record is not None
        monitored.fingerprint = state.fingerprint if state.record else None
        monitored.unclaimed = state.unclaimed
        monitored.has_failed = state.has_failed
        if state.has_updated:
            monitored.signals = None
        elif state.has_changed_grants and monitored.signals:
            monitored.signals = replace(monitored.signals, members={}, member_owners="")

    def record_grants_read(self, keys: Iterable[Key], since: float) -> None:
        """Record that the resync of the monotonic time `since` has compared or enqueued some resources."""
        for key in keys:
            if monitored := self._monitored.get(key):
                monitored.grants_read_at = since

    def record_fingerprints(self, fingerprints: Mapping[Key, str]) -> None:
        """Record the fingerprints with which a resync has found some resources unchanged."""
        for key, fingerprint in fingerprints.items():
            if monitored := self._monitored.get(key):
                monitored.fingerprint = fingerprint

    def forget(self, key: Key) -> None:
        """Discard the state of a resource."""
        self._monitored.pop(key, None)

    def needs_reconcile(self, key: Key) -> bool:
        """Return True if only a reconcile can check the grants of a resource, because it is not settled."""
        return key in self._monitored and not self._monitored[key].is_settled

    def has_failed(self, key: Key) -> bool:
        """Return True if the last reconcile of a resource has failed, for example because its table is missing."""
        return key in self._monitored and self._monitored[key].has_failed

    async def check(
        self, reads: ScopeReads, provider: tuple[str, str], keys: Collection[Key], resync_seconds: float
    ) -> SignalResult:
        """Compare and store the signals of some resources. Raise if Snowflake is unavailable.

        The caller must enqueue the changed ones. `resync_seconds` is the time until the next call.
        """
        result = SignalResult()
        grant_seconds = self._grant_interval(provider).total_seconds()
        if grant_seconds <= resync_seconds or not self._deps.reflectors[CLAIM.kind].complete:
            return result
        last_round = self._last_round(provider, reads.started, grant_seconds - resync_seconds)
        monitored = {key: self._monitored.setdefault(key, _Monitored()) for key in keys}
        reader = SignalReader(reads)
        signals = await reader.read({key: monitored[key].unclaimed or self._claimed_names(key) for key in keys})
        comparison = _Comparison(reader, last_round, result)
        await run_concurrently([partial(comparison.add, key, monitored[key], signals.get(key)) for key in keys])
        # After an error above, the next resync must find the same changes.
        for key, state in monitored.items():
            state.signals = signals.get(key)
        self.record_grants_read(result.changed, reads.started)
        return result

    def _grant_interval(self, provider: tuple[str, str]) -> timedelta:
        configured = self._deps.connector.intervals(*provider).grants
        return GRANT_RESYNC_INTERVAL if configured is None else configured

    def _last_round(self, provider: tuple[str, str], now: float, min_gap: float) -> float:
        """Return the monotonic time of the last resync in which all grants of a ProviderConfig became due.

        It is the same for all resources, because a role and its RoleAccess share their listings. A round begins at the
        last resync before the interval ends, which is the first one `min_gap` seconds after the previous round.
        """
        if now - self._last_rounds.get(provider, -math.inf) > min_gap:
            self._last_rounds[provider] = now
        return self._last_rounds[provider]

    def _claimed_names(self, key: Key) -> list[Name | Binding]:
        """Return the names of a resource's cached claims, including a grant that still waits for its table."""
        index = self._deps.claim_index
        claims = index.holders.get((SNOWFLAKE_GROUP, key.kind, key.namespace, key.name), ())
        return [identity.name for identity in index.identities(claims)]
