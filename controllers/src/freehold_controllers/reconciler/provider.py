"""Resolution of a ProviderConfig and its Secret to a login that the account controller has verified.

A ProviderConfig is usable only with the generation and Secret values that were verified. A wrong password is therefore
tried once, by the account controller, however many resources depend on it.
"""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import timedelta

from pydantic import ValidationError

from freehold.claims import Account
from freehold.kinds.account.providerconfig import (
    PROVIDER_CONFIG,
    ProviderConfigSpec,
    ProviderConfigStatus,
    interval,
)
from freehold.kube.conditions import conditions_of
from freehold.kube.objects import Key, Object
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.reasons import Reason
from freehold.login_policy import LoginPolicy
from freehold.resolve import describe
from freehold.snowflake.errors import ConfigurationError
from freehold.snowflake.settings import ConnectionSettings, settings_from
from freehold_controllers.reconciler.following import Following
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.secret import Secret, Secrets, secret_of


@dataclass(frozen=True, slots=True)
class Login:
    """A login that worked when it was last verified.

    Attributes:
        account: The verified account.
        user: Exact name of the Snowflake user.
    """

    settings: ConnectionSettings
    role: str
    account: Account
    user: str = ""

    def acting_as(self, role: str | None) -> Login:
        """Return this login with another role. None keeps the current role."""
        return self if role is None else replace(self, settings=self.settings.acting_as(role), role=role)


@dataclass(frozen=True, slots=True)
class Intervals:
    """Resync intervals set by a ProviderConfig. None means the default.

    Attributes:
        resync: Time between shallow observations.
        deep: Time between deep observations.
    """

    resync: timedelta | None = None
    deep: timedelta | None = None


class Providers:
    """Provides logins and settings from the cached ProviderConfigs."""

    def __init__(
        self,
        configs: Mapping[tuple[str, str], Object],
        secrets: Secrets,
        following: Following,
        policy: LoginPolicy,
    ) -> None:
        """Initialize the connector.

        Args:
            configs: Informer cache of ProviderConfigs, by namespace and name.
            policy: Hosts and identities that the installation allows for logins.
        """
        self._configs = configs
        self._secrets = secrets
        self._following = following
        self._policy = policy
        self._used: dict[str, Login] = {}

    async def login(self, asker: Key, namespace: str, name: str, *, winding_up: bool = True) -> Login:
        """Return the verified login of a ProviderConfig, and enqueue `dependent` when it changes.

        Args:
            deleting: True if `dependent` is being deleted. Only then can it use a ProviderConfig that is being deleted.

        Raises:
            ReconcileError: The ProviderConfig is missing, being deleted, not ready or not yet verified.
        """
        self._following.follow(asker, Key(PROVIDER_CONFIG.kind, namespace, name))
        config = self._configs.get((namespace, name))
        if config is None:
            raise _wait(f"ProviderConfig {namespace}/{name} doesn't exist: apply it, or correct spec.providerRef")
        if config.deleting and not winding_up:
            raise _wait(f"ProviderConfig {namespace}/{name} is being deleted: use another one in spec.providerRef")
        if config.deleting and config.uid in self._used:
            # Use the cached login. In a namespace deletion, the Secret can disappear before the last resource.
            return self._used[config.uid]
        status = _verified(config, asker)
        secret, settings = await self.settings(asker, config)
        if status.account is None:
            raise _unverified(config)
        account = Account(key=status.account.key, name=status.account.name)
        role = settings.role or status.role or ""
        # Always activate the role by name, because the user's default role can change.
        login = Login(settings.acting_as(role or None), role, account, status.user or "")
        # A Secret that was rewritten with the same values needs no new verification.
        if secret.version != status.secret_resource_version and self._used.get(config.uid) != login:
            raise _unverified(config, " with its present Secret")
        self._remember(config, login)
        return login

    def intervals(self, namespace: str, name: str) -> Intervals:
        """Return the resync intervals of a ProviderConfig. They are unset if it does not exist."""
        config = self._configs.get((namespace, name))
        given = [config and config.spec.get(field) for field in ("resyncInterval", "deepResyncInterval")]
        return Intervals(*(interval(each) if each else None for each in given))

    def _remember(self, config: Object, login: Login) -> None:
        if config.uid not in self._used:
            for gone in self._used.keys() - {each.uid for each in self._configs.values()}:
                del self._used[gone]
        self._used[config.uid] = login

    async def settings(self, asker: Key, config: Object) -> tuple[Secret, ConnectionSettings]:
        """Return the Secret and connection settings of a ProviderConfig, whether or not it is verified.

        Raises:
            ConfigurationError: The spec or the Secret is unusable.
            ApiError: The Secret cannot be read at the moment.
        """
        try:
            spec = config.parsed(ProviderConfigSpec)
        except ValidationError as error:
            raise ConfigurationError(f"the manifest can't be used: {describe(error)}") from error
        secret = Secret(None, None)
        if name := secret_of(config):
            secret = await self._secrets.read(asker, config.namespace, name)
        account = config.status.get("account") or {}
        settings = settings_from(
            spec,
            namespace=config.namespace,
            name=config.name,
            secret=secret.data,
            policy=self._policy,
            account_key=account.get("key"),
            revision=revision(config, secret),
            as_of=time.monotonic(),
        )
        return secret, settings


def revision(config: Object, secret: Secret) -> str:
    """Return a string that changes whenever the ProviderConfig's spec or its Secret changes."""
    uid = secret.head.uid if secret.head else ""
    return f"{config.uid}/{config.generation}/{uid}/{secret.version or ''}"


def _verified(config: Object, asker: Key) -> ProviderConfigStatus:
    """Return the status of a ProviderConfig. Raise unless it is Ready for its current generation."""
    ready = next((each for each in conditions_of(config) if each.type == "Ready"), None)
    # A deletion request increments the generation without changing the spec.
    current = ready is not None and (ready.observed_generation == config.generation or config.deleting)
    if ready is not None and current and ready.status == "True":
        return ProviderConfigStatus.model_validate(config.status)
    if ready is None or not current:
        raise _unverified(config)
    # Do not reveal the details to other namespaces.
    told = f"{ready.reason}: {ready.message}" if config.namespace == asker.namespace else ready.reason
    raise _wait(f"ProviderConfig {config.namespace}/{config.name} isn't ready: {told}")


def _unverified(config: Object, what: str = "") -> Stopped:
    """Return the error for a ProviderConfig that the account controller has yet to verify."""
    return _wait(f"ProviderConfig {config.namespace}/{config.name} isn't verified yet{what}", brief=True)


def _wait(message: str, *, brief: bool = False) -> Stopped:
    return Stopped(Stop(Reason.DEPENDENCY_NOT_READY, message, passing=True, brief=brief))
