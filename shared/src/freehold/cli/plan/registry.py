"""The markers and fences that affect a plan."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field

from freehold.api.reasons import Blocked
from freehold.base.identity import Identity
from freehold.catalog.resolve import Provider
from freehold.cli.plan.login import LoginResolver
from freehold.cli.registry import open_registry
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.errors import ConfigurationError, SnowflakeError
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.registry.declaration import Declaration, find_registry
from freehold.snowflake.registry.markers import RegistryState


@dataclass(frozen=True, slots=True)
class RegistryView:
    """The registry of an account. `state` is None if there is none, or if `note` or `blocked` explains why."""

    state: RegistryState | None = None
    note: str = ""
    blocked: Blocked | None = None

    def refusal(self, identities: Sequence[Identity]) -> Blocked | None:
        """Return the first reason that the controllers would not write to these objects or bindings, or None."""
        return self.blocked or (next(filter(None, map(self.state.refusal, identities)), None) if self.state else None)


@dataclass(slots=True)
class PlanRegistries:
    """Lists each registry once."""

    _views: dict[str, RegistryView] = field(default_factory=dict)
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def view(self, snowflake: SnowflakeClient, logins: LoginResolver, provider: Provider) -> RegistryView:
        """Return the registry that applies to a ProviderConfig."""
        # A user who may not list all ProviderConfigs can still read this one.
        configs = logins.configs or [await logins.get(PROVIDER_CONFIG.path, provider.namespace, provider.name)]
        found = provider.account and find_registry(list(filter(None, configs)), None, provider.account.key)
        if not isinstance(found, Declaration):
            return RegistryView(blocked=found)
        async with self._lock:
            if found.account not in self._views:
                try:
                    view = RegistryView(await (await open_registry(snowflake, logins, found)).read_all())
                except (ConfigurationError, SnowflakeError) as error:
                    view = RegistryView(note=f"the registry is not checked for other installations: {error}")
                self._views[found.account] = view
        return self._views[found.account]
