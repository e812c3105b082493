"""Per-account rate limits, and their division among replicas.

The limits come from the ProviderConfigs verified for each account, and changes apply immediately. Each replica
publishes its demand when it renews its Lease and reads its peers' demand from the Lease cache. A Lease is renewed early
only when a replica is waiting for capacity.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

from pydantic import ValidationError

from freehold.kinds.account.providerconfig import RateLimitSettings
from freehold.kube.objects import Key, Object
from freehold.snowflake.budget import DEFAULT_RATE_LIMITS, RateLimiter, RateLimits, strictest_limits


class AccountRateLimits:
    """Applies the strictest rate limits among the ProviderConfigs of each account."""

    def __init__(self, rate_limiter: RateLimiter, default: RateLimits = DEFAULT_RATE_LIMITS) -> None:
        """`default` provides the limits that none of an account's ProviderConfigs sets."""
        self._rate_limiter = rate_limiter
        self._default = default
        self._configured: defaultdict[str, dict[Key, RateLimitSettings | None]] = defaultdict(dict)

    def on_change(self, before: Object | None, after: Object | None) -> None:
        """Update the limits from a ProviderConfig watch event."""
        old_account, new_account = _account_key(before), _account_key(after)
        if before is not None and old_account is not None:
            self._configured[old_account].pop(before.key, None)
        if after is not None and new_account is not None:
            self._configured[new_account][after.key] = _parse_rate_limit(after)
        # Apply after both changes. An account that briefly had no ProviderConfig would lose its queue and start a
        # second one.
        for account in filter(None, {old_account, new_account}):
            self._apply(account)

    def _apply(self, account: str) -> None:
        configured = self._configured[account]
        self._rate_limiter.set_limits(
            account, strictest_limits(configured.values(), self._default) if configured else None
        )
        if not configured:
            del self._configured[account]


def _account_key(config: Object | None) -> str | None:
    """Return the key of the account that a ProviderConfig was verified for, or None."""
    account: Mapping[str, str] = (config.status.get("account") if config is not None else None) or {}
    return account.get("key")


def _parse_rate_limit(config: Object) -> RateLimitSettings | None:
    """Return a ProviderConfig's rate limits, or None if they are invalid. Such a ProviderConfig is never used."""
    try:
        return RateLimitSettings.model_validate(config.spec.get("budget") or {})
    except ValidationError:
        return None
