"""Logins for ProviderConfigs from manifests, whose author must not choose who receives the credentials of others.

Allowing Snowflake's domain is no protection, because anyone can open an account in it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from pydantic import ValidationError

from freehold.catalog.resolve import Provider
from freehold.kube.objects import SECRETS, Key, Object
from freehold.snowflake.client.errors import ConfigurationError
from freehold.snowflake.provider.authentication import secret_name
from freehold.snowflake.provider.config import PROVIDER_CONFIG, ProviderConfigSpec
from freehold.snowflake.provider.login_policy import account_address, account_name, check_login
from freehold_cli.login.provider import USER_VARIABLE, LoginResolver, PlanLogin


@dataclass(frozen=True, slots=True)
class ManifestLogins(LoginResolver):
    """Sends credentials only to the endpoints of a stored ProviderConfig, or to hosts that are allowed by full name.

    Attributes:
        declared: The ProviderConfigs of the manifests, and the Secrets whose values the manifests contain.
        stored: The stored versions of those ProviderConfigs, for a user who may not list all `configs`.
    """

    declared: Collection[Key] = ()
    stored: Sequence[Object] = ()

    async def resolve(self, provider: Provider, use_role: str | None, resource_namespace: str = "") -> PlanLogin:
        """See `LoginResolver.resolve`."""
        return await (await self.for_provider(provider)).resolve(provider, use_role, resource_namespace)

    async def for_provider(self, provider: Provider) -> LoginResolver:
        """Return a resolver with the credentials that a ProviderConfig may receive, or raise ConfigurationError."""
        resolver = LoginResolver(self.get, self.policy, self.environment, self.configs)
        key, spec = Key(PROVIDER_CONFIG.kind, provider.namespace, provider.name), provider.spec
        if key not in self.declared:
            return resolver
        is_overridden = USER_VARIABLE in self.environment
        known = (each for each in (*self.stored, *self.configs) if is_overridden or each.namespace == key.namespace)
        if _endpoints(spec, is_overridden) in (_endpoints(each, is_overridden) for each in _specs(known)):
            return resolver
        secret = secret_name(spec.model_dump(by_alias=True, exclude_none=True))
        source = f"the credential of {USER_VARIABLE}" if is_overridden else f"Secret {key.namespace}/{secret}"
        by_full_name = replace(
            self.policy,
            allowed_hosts=tuple(each for each in self.policy.allowed_hosts if not each.strip().startswith(".")),
            host_denial=f"to receive {source}, because no ProviderConfig in the "
            f"{'cluster' if is_overridden else 'namespace'} has the account and connection settings of {key}; if you "
            "trust the host and the manifest, add it to --allowed-hosts with its full name",
        )
        used, values = await self.spec_and_secret(provider)
        # The resolver reports a missing Secret.
        if values is None or (denial := check_login(by_full_name, key.namespace, used)) is None:
            return resolver
        if Key(SECRETS.kind, key.namespace, secret) in self.declared:
            return replace(resolver, environment={}) if is_overridden else resolver
        raise ConfigurationError(denial.message)


def _endpoints(spec: ProviderConfigSpec, is_overridden: bool) -> tuple[object, ...]:
    """Return the settings that decide who can read a credential. An overriding user needs no OAuth token."""
    token_url = spec.oauth.token_request_url if spec.oauth and not is_overridden else None
    return account_name(spec).upper(), account_address(spec), spec.proxy, spec.ca_bundle, token_url


def _specs(configs: Iterable[Object]) -> Iterator[ProviderConfigSpec]:
    for each in configs:
        with suppress(ValidationError):
            yield each.parsed(ProviderConfigSpec)
