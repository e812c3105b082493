"""Access to the registry from the CLI, and the markers and fences that affect a plan."""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field

from freehold.api.reasons import Blocked
from freehold.base.identity import Identity
from freehold.catalog.resolve import Provider
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.errors import ConfigurationError, SnowflakeError
from freehold.snowflake.observer.registry import RegistryClient
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.registry.declaration import Declaration, find_registry
from freehold.snowflake.registry.markers import Installation, RegistryState
from freehold_cli.login.provider import LoginResolver


async def open_registry(snowflake: SnowflakeClient, logins: LoginResolver, declared: Declaration) -> RegistryClient:
    """Return a client that acts as the cluster's installation. Raise `ConfigurationError` without a usable login."""
    if (reported := declared.installation) is None:
        raise ConfigurationError(f"ProviderConfig {declared.provider} is not verified with its registry yet")
    login = await logins.resolve(Provider.from_object(declared.config), None)
    return RegistryClient(snowflake, declared, login.settings, Installation(id=reported.id, name=reported.name))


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
        own = None if logins.configs else await logins.get(PROVIDER_CONFIG.path, provider.namespace, provider.name)
        configs = [own] if own else logins.configs
        found = find_registry(configs, None, provider.account.key) if provider.account else None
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
