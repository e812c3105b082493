"""Snowflake logins for read-only commands, with the ProviderConfig's credentials or the user's own."""

from __future__ import annotations

import base64
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from freehold.api.common import SecretKeyReference
from freehold.catalog.resolve import Provider
from freehold.kube.errors import ApiError
from freehold.kube.getter import ResourceGetter
from freehold.kube.objects import SECRETS, Object
from freehold.snowflake.client.credentials import KeyPair
from freehold.snowflake.client.errors import ConfigurationError
from freehold.snowflake.client.settings import ConnectionSettings, build_connection_settings
from freehold.snowflake.model.capabilities import CurrentLogin
from freehold.snowflake.observer.lockout import account_logins
from freehold.snowflake.provider.authentication import Credentials, secret_name
from freehold.snowflake.provider.config import PROVIDER_CONFIG, ProviderConfigSpec
from freehold.snowflake.provider.login_policy import LoginPolicy

USER_VARIABLE, ROLE_VARIABLE = "SNOWFLAKE_USER", "SNOWFLAKE_ROLE"
"""Environment variables that override the user and role. Snowflake CLI uses the same names."""

_CREDENTIAL_VARIABLES = {
    "SNOWFLAKE_PRIVATE_KEY_RAW": "KeyPair",
    "SNOWFLAKE_TOKEN": "ProgrammaticAccessToken",
    "SNOWFLAKE_PASSWORD": "UsernamePassword",
}


@dataclass(frozen=True, slots=True)
class PlanLogin:
    """Connection settings for planning, and the identity that the controllers would use.

    Attributes:
        role: Role that would own created objects.
        user: Exact name of the ProviderConfig's user. Empty before its first login.
        fingerprint: Fingerprint of that user's key. None without a key pair, and empty if unknown.
        logins: The logins of the account's verified ProviderConfigs.
    """

    settings: ConnectionSettings
    role: str
    user: str
    fingerprint: str | None
    logins: tuple[CurrentLogin, ...] = ()

    @property
    def users(self) -> set[str]:
        """Exact names of the users that the controllers log in as."""
        return {self.user, *(each.user for each in self.logins)}


@dataclass(frozen=True, slots=True)
class LoginResolver:
    """Builds the logins for a plan. Variables in `environment` may override the user of the ProviderConfig.

    `configs` are the other ProviderConfigs. A change must not break those of the resource's namespace, of its
    ProviderConfig's namespace and of the platform namespaces.
    """

    get: ResourceGetter
    policy: LoginPolicy
    environment: Mapping[str, str] = field(repr=False)
    configs: Sequence[Object] = ()

    async def resolve(self, provider: Provider, use_role: str | None, resource_namespace: str = "") -> PlanLogin:
        """Return the login for a verified ProviderConfig and a useRole. Raise ConfigurationError if none is usable."""
        namespace, name = provider.namespace, provider.name
        config = await self.get(PROVIDER_CONFIG.path, namespace, name)
        status = config.status if config else {}
        owner_role = use_role or provider.spec.role or str(status.get("role") or "")
        spec, secret = await self.spec_and_secret(provider)
        settings = build_connection_settings(
            spec,
            namespace=namespace,
            name=name,
            secret=secret,
            policy=self.policy,
            account_key=provider.account.key if provider.account else None,
        )
        credential = settings.credential
        fingerprint = credential.fingerprint if isinstance(credential, KeyPair) else None
        protected = (namespace, resource_namespace)
        others = [each for each in self.configs if each.namespace in protected or each.status.get("platform")]
        return PlanLogin(
            settings.with_role(self.environment.get(ROLE_VARIABLE) or owner_role or None),
            owner_role,
            str(status.get("user") or ""),
            "" if USER_VARIABLE in self.environment else fingerprint,
            logins=account_logins(filter(None, [config, *others]), provider.account.key) if provider.account else (),
        )

    async def read_secret(self, namespace: str, name: str) -> Mapping[str, bytes] | None:
        """Return the decoded data of a Secret, or None if it is missing. Raise ConfigurationError if unreadable."""
        try:
            secret = await self.get(SECRETS, namespace, name)
        except ApiError as error:
            raise ConfigurationError(
                f"cannot read Secret {namespace}/{name}: {error.message}. Request access, or log in as yourself by "
                f"setting {USER_VARIABLE} and one of {', '.join(_CREDENTIAL_VARIABLES)}"
            ) from error
        values = secret.raw.get("data") or {} if secret else None
        return None if values is None else {key: base64.b64decode(value) for key, value in values.items()}

    async def spec_and_secret(self, provider: Provider) -> tuple[ProviderConfigSpec, Mapping[str, bytes] | None]:
        """Return the spec and the Secret's data to log in with. The data is None without a Secret."""
        user = self.environment.get(USER_VARIABLE)
        if user is None:
            name = secret_name(provider.spec.model_dump(by_alias=True, exclude_none=True))
            return provider.spec, await self.read_secret(provider.namespace, name) if name else None
        variable = next((each for each in _CREDENTIAL_VARIABLES if self.environment.get(each)), None)
        if variable is None:
            raise ConfigurationError(
                f"{USER_VARIABLE} is set, but {user} has no credential; set one of {', '.join(_CREDENTIAL_VARIABLES)}"
            )
        reference = SecretKeyReference(name="environment", key=variable)
        overrides = {
            "user": user,
            "authentication_type": _CREDENTIAL_VARIABLES[variable],
            "credentials": Credentials(secret_ref=reference),
            "oauth": None,
            "workload_identity": None,
        }
        return provider.spec.model_copy(update=overrides), {variable: self.environment[variable].encode()}
