"""Per-account rate limits, and their division among replicas.

The limits come from the ProviderConfigs verified for each account, and changes apply immediately. Each replica
publishes its demand when it renews its Lease and reads its peers' demand from the Lease cache. A Lease is renewed early
only when a replica is waiting for capacity.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping

from pydantic import ValidationError

from freehold.kinds.account.providerconfig import Budget
from freehold.kube.objects import Key, Object
from freehold.snowflake.budget import USUAL, Budgets, Limits, strictest


class AccountLimits:
    """Applies the strictest rate limits among the ProviderConfigs of each account."""

    def __init__(self, budgets: Budgets, default: Limits = USUAL) -> None:
        """`default` provides the limits that none of an account's ProviderConfigs sets."""
        self._budgets = budgets
        self._default = default
        self._given: defaultdict[str, dict[Key, Budget | None]] = defaultdict(dict)

    def note(self, before: Object | None, after: Object | None) -> None:
        """Update the limits from a ProviderConfig watch event."""
        was, now = _account(before), _account(after)
        if before is not None and was is not None:
            self._given[was].pop(before.key, None)
        if after is not None and now is not None:
            self._given[now][after.key] = _budget(after)
        # Apply after both changes. An account that briefly had no ProviderConfig would lose its queue and start a
        # second one.
        for account in filter(None, {was, now}):
            self._tell(account)

    def _tell(self, account: str) -> None:
        given = self._given[account]
        self._budgets.limit(account, strictest(given.values(), self._default) if given else None)
        if not given:
            del self._given[account]


def _account(config: Object | None) -> str | None:
    """Return the key of the account that a ProviderConfig was verified for, or None."""
    proven: Mapping[str, str] = (config.status.get("account") if config is not None else None) or {}
    return proven.get("key")


def _budget(config: Object) -> Budget | None:
    """Return a ProviderConfig's rate limits, or None if they are invalid. Such a ProviderConfig is never used."""
    try:
        return Budget.model_validate(config.spec.get("budget") or {})
    except ValidationError:
        return None
