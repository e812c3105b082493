"""The login to the registry of an account."""

from __future__ import annotations

from freehold.catalog.resolve import Provider
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.errors import ConfigurationError
from freehold.snowflake.observer.registry import RegistryClient
from freehold.snowflake.registry.declaration import Declaration
from freehold.snowflake.registry.markers import Installation
from freehold_cli.login.provider import LoginResolver


async def open_registry(snowflake: SnowflakeClient, logins: LoginResolver, declared: Declaration) -> RegistryClient:
    """Return a client that acts as the cluster's installation. Raise `ConfigurationError` without a usable login."""
    if (reported := declared.installation) is None:
        raise ConfigurationError(f"ProviderConfig {declared.provider} is not verified with its registry yet")
    settings = await logins.resolve(Provider.from_object(declared.config))
    return RegistryClient(snowflake, declared, settings, Installation(id=reported.id, name=reported.name))
