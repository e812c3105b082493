"""Per-account rate limits, and their division among replicas.

The limits come from the verified ProviderConfigs of each namespace, and changes apply immediately. Each replica
publishes its demand when it renews its Lease and reads its peers' demand from the Lease cache. A Lease is renewed early
only when a replica is waiting for capacity.
"""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from typing import NoReturn

from pydantic import ValidationError

from freehold.api.annotations import SHARES_ANNOTATION
from freehold.base.clock import uptime
from freehold.kube.lease import NEVER, Lease, LeaseObserver
from freehold.kube.objects import LEASES, Key, Object
from freehold.snowflake.client.rate_limiter import (
    DEFAULT_RATE_LIMITS,
    RateLimiter,
    RateLimits,
    namespace_key,
    strictest_limits,
)
from freehold.snowflake.client.rate_shares import DemandReport, RateShares, is_increase_waiting, is_peer_waiting
from freehold.snowflake.provider.config import RateLimitSettings
from freehold.snowflake.registry.declaration import account_key
from freehold_controllers.runtime.watches import ReconcileRequest


class AccountRateLimits:
    """Applies the strictest rate limits among the ProviderConfigs that one namespace has for an account.

    The namespaces that set none share the default limits of the account.
    """

    def __init__(self, rate_limiter: RateLimiter, default: RateLimits = DEFAULT_RATE_LIMITS) -> None:
        """`default` provides the limits that a namespace does not set."""
        self._rate_limiter = rate_limiter
        self._default = default
        self._configured: defaultdict[str, dict[Key, RateLimitSettings | None]] = defaultdict(dict)

    def on_change(self, before: Object | None, after: Object | None) -> None:
        """Update the limits from a ProviderConfig watch event."""
        old, new = _limits_by_key(before), _limits_by_key(after)
        if before is not None:
            for key in old:
                self._configured[key].pop(before.key, None)
        if after is not None:
            for key, limits in new.items():
                self._configured[key][after.key] = limits
        # Apply after both changes. An account that briefly had no ProviderConfig would lose its queue and start a
        # second one.
        for key in old | new:
            self._apply(key)

    def _apply(self, key: str) -> None:
        configured = self._configured[key]
        self._rate_limiter.set_limits(key, strictest_limits(configured.values(), self._default) if configured else None)
        if not configured:
            del self._configured[key]


def _limits_by_key(config: Object | None) -> dict[str, RateLimitSettings | None]:
    """Return the keys of the rate limiter that a verified ProviderConfig uses, each with the limits that it sets."""
    if config is None or not (account := account_key(config)):
        return {}
    limits = _parse_rate_limit(config)
    if limits is None or not (limits.per_account or limits.per_controller):
        return {account: None}
    return {account: None, namespace_key(account, config.namespace): limits}


def _parse_rate_limit(config: Object) -> RateLimitSettings | None:
    """Return a ProviderConfig's rate limits, or None if they are invalid. Such a ProviderConfig is never used."""
    try:
        return RateLimitSettings.model_validate(config.spec.get("rateLimit") or {})
    except ValidationError:
        return None


_MIN_RENEWAL_INTERVAL_SECONDS = 0.2


class RateLimitSharing:
    """Shares account rate limits between this process and the replicas of all domains.

    A peer's Lease expires by the local clock, like any Lease. The cache may lag, so expiry is evaluated as of this
    process's latest renewal that the cache shows. All earlier writes are visible by then.
    """

    def __init__(self, *, clock: Callable[[], float] = uptime) -> None:
        """`clock` must be the clock that the Leases use."""
        self._shares = RateShares()
        self._renewal_needed = asyncio.Event()
        self.rate_limiter = RateLimiter(self._shares.usable_share, on_shortage=self._renewal_needed.set, clock=clock)
        self._demands: Mapping[str, int] = {}
        self._own_lease: Lease | None = None
        self._reports: dict[Key, tuple[Object, DemandReport]] = {}
        self._peer_changes: list[tuple[DemandReport | None, DemandReport]] = []
        self._published = DemandReport()
        self._lease_observer = LeaseObserver(clock)
        self._as_of = NEVER
        self._update_scheduled = False

    def on_lease_change(self, _before: Object | None, after: Object | None) -> Iterable[ReconcileRequest]:
        """Process a Lease watch event. A deleted Lease counts until it expires, as its holder may still be active."""
        if after is not None and (report := _parse_demand_report(after)):
            if self._own_lease is not None and after.key != _lease_key(self._own_lease):
                _, previous = self._reports.get(after.key, (None, None))
                self._peer_changes.append((previous, report))
            self._reports[after.key] = after, report
            if not self._update_scheduled:
                self._update_scheduled = True
                # A list delivers Leases one by one. Defer the update, so that they are evaluated together.
                asyncio.get_running_loop().call_soon(self._update_shares)
        return ()

    def lease_annotations(self, lease: Lease) -> Mapping[str, str]:
        """Return the annotations to publish with the next renewal of this process's Lease."""
        self._own_lease = lease
        if lease.expires < lease.clock():
            self._shares.start_term()
        self._demands = self.rate_limiter.demands()
        self._update_shares()
        self._published = self._shares.report
        return {SHARES_ANNOTATION: self._published.model_dump_json()}

    async def run_early_renewals(self, renew: Callable[[], None]) -> NoReturn:
        """Renew the Lease early when this process needs more capacity or a peer waits for its spare capacity."""
        while True:
            await self._renewal_needed.wait()
            self._renewal_needed.clear()
            renew()
            await asyncio.sleep(_MIN_RENEWAL_INTERVAL_SECONDS)

    def _update_shares(self) -> None:
        self._update_scheduled = False
        if self._own_lease is not None:
            self._shares.update_peers(
                self._visible_revision(self._own_lease), self._demands, self._peer_reports(self._own_lease)
            )
            self.rate_limiter.resize()
            published, pending = self._published, self._shares.report
            if any(
                is_peer_waiting(published, pending, *each) or is_increase_waiting(published, pending)
                for each in self._peer_changes
            ):
                self._renewal_needed.set()
            self._peer_changes.clear()

    def _visible_revision(self, own_lease: Lease) -> int | None:
        """Return the revision of this process's report that is visible to its peers, or None."""
        lease, report = self._reports.get(_lease_key(own_lease), (None, None))
        if lease is None or report is None or lease.spec.get("holderIdentity") != own_lease.identity:
            return None
        if lease.resource_version == own_lease.renewed_version:
            self._as_of = own_lease.expires - own_lease.duration.total_seconds()
        return report.revision

    def _peer_reports(self, own_lease: Lease) -> list[DemandReport]:
        for lease, _ in list(self._reports.values()):
            gone = not lease.spec.get("holderIdentity") or self._lease_observer.expired(lease, as_of=self._as_of)
            if gone and lease.key != _lease_key(own_lease):
                del self._reports[lease.key]
                self._lease_observer.forget(lease)
        return [report for lease, report in self._reports.values() if lease.key != _lease_key(own_lease)]


def _lease_key(own_lease: Lease) -> Key:
    return Key(LEASES.kind, own_lease.namespace, own_lease.name)


def _parse_demand_report(lease: Object) -> DemandReport | None:
    try:
        return DemandReport.model_validate_json(lease.annotations.get(SHARES_ANNOTATION, ""))
    except ValidationError:
        return None
