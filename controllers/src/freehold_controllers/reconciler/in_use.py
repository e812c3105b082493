from __future__ import annotations

import asyncio
from collections.abc import Sequence

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG, ProviderConfigStatus
from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.errors import Forbidden, NotFound
from freehold.kube.objects import ROLE_BINDINGS, SECRETS, Object
from freehold_controllers.reconciler import finalizer, status
from freehold_controllers.reconciler.secret import SECRETS_ROLE_BINDING, CachedSecret, credentials_secret_name


class ProtectionError(Exception):
    """A finalizer cannot be added to or removed from a Secret or RoleBinding. The message is shown to users."""


class CredentialProtector:
    """Manages the in-use finalizers on the Secrets and RoleBindings of all ProviderConfigs.

    Operations are serialized. If two ProviderConfigs are deleted together, the second must see that the first is gone,
    or neither would release a shared Secret. An in-process lock is enough, because all ProviderConfigs of a namespace
    are in one shard.
    """

    def __init__(self, kube: KubeClient, manager: str, installation_namespace: str) -> None:
        """Initialize the protector.

        Args:
            installation_namespace: The RoleBinding in this namespace is never protected. It is uninstalled with the
                chart, when no controller is left to remove a finalizer.
        """
        self._kube = kube
        self._manager = manager
        self._installation_namespace = installation_namespace
        self._lock = asyncio.Lock()

    async def protect(self, config: Object, secret: CachedSecret) -> tuple[Object, CachedSecret]:
        """Protect a ProviderConfig's Secret and RoleBinding, and release the Secret it used before.

        Returns:
            The updated ProviderConfig and Secret.

        Raises:
            ProtectionError: Permissions or the RoleBinding are missing. This matters only if the namespace is deleted.
            ApiError: A request to the API server failed.
        """
        async with self._lock:
            current_name = secret.partial.name if secret.partial else None
            previous_name = provider_config_status(config).held_secret
            if previous_name not in (None, current_name):
                config = await self._release_secret(config, previous_name)
            if secret.partial is None:
                return config, secret
            await self._protect_role_binding(config.namespace)
            # Record the name first, so that a crash cannot leave an untracked finalizer.
            config = await self._record_protected_secret(config, current_name)
            return config, await self._protect_secret(secret, secret.partial)

    async def remove_protection(self, config: Object) -> Object:
        """Release the Secret after protection was turned off, even if other ProviderConfigs use it.

        Returns:
            The updated ProviderConfig.

        Raises:
            ProtectionError: Freehold is not allowed to remove the Secret's finalizer.
            ApiError: A request to the API server failed.
        """
        if not (secret_name := provider_config_status(config).held_secret):
            return config
        try:
            await self._remove_finalizer(SECRETS, secret_name, config.namespace)
        except Forbidden as error:
            raise ProtectionError(
                f"protectSecrets is off, so Freehold may not release Secret {secret_name}, which it held before: remove the "
                f"Secret's finalizer {finalizer.IN_USE} by hand"
            ) from error
        await self._release_role_binding(config.namespace)
        return await self._record_protected_secret(config, None)

    async def finalize(self, config: Object) -> None:
        """Release the Secret and RoleBinding, then the ProviderConfig. In this order, a crash leads to a retry.

        Raises:
            ProtectionError: Freehold is not allowed to release the Secret.
            ApiError: A request to the API server failed.
        """
        async with self._lock:
            if secret_name := provider_config_status(config).held_secret:
                config = await self._release_secret(config, secret_name)
            # Release the RoleBinding after the Secret, because it grants the permission to update the Secret.
            if not any(map(credentials_secret_name, await self._list_other_configs(config))):
                await self._release_role_binding(config.namespace)
            await finalizer.remove(self._kube, PROVIDER_CONFIG.path, config, self._manager)

    async def _protect_role_binding(self, namespace: str) -> None:
        if namespace == self._installation_namespace:
            return
        try:
            binding = await self._kube.get(ROLE_BINDINGS, SECRETS_ROLE_BINDING, namespace)
            if binding.deleting and finalizer.IN_USE not in binding.finalizers:
                raise ProtectionError(f"RoleBinding {SECRETS_ROLE_BINDING} is being deleted")
            await finalizer.add(self._kube, ROLE_BINDINGS, binding, self._manager, finalizer.IN_USE)
        except NotFound as error:
            raise ProtectionError(f"there is no RoleBinding {SECRETS_ROLE_BINDING}") from error
        except Forbidden as error:
            raise ProtectionError(
                f"Freehold may not change RoleBinding {SECRETS_ROLE_BINDING}: {error.message}"
            ) from error

    async def _protect_secret(self, secret: CachedSecret, partial: Object) -> CachedSecret:
        if partial.deleting and finalizer.IN_USE not in partial.finalizers:
            raise ProtectionError(f"Secret {partial.name} is being deleted")
        try:
            patched = await finalizer.add(self._kube, SECRETS, partial, self._manager, finalizer.IN_USE)
        except Forbidden as error:
            raise ProtectionError(f"Freehold may not change Secret {partial.name}: {error.message}") from error
        # The patch changed only the resourceVersion, so the data is still current.
        return CachedSecret(patched.resource_version, secret.data, partial)

    async def _release_secret(self, config: Object, name: str) -> Object:
        if name not in map(credentials_secret_name, await self._list_other_configs(config)):
            try:
                await self._remove_finalizer(SECRETS, name, config.namespace)
            except Forbidden as error:
                raise ProtectionError(
                    f"Freehold may not release Secret {name}: bind ClusterRole {SECRETS_ROLE_BINDING} again by a RoleBinding "
                    f"{SECRETS_ROLE_BINDING}, or remove the Secret's finalizer {finalizer.IN_USE} by hand"
                ) from error
        return await self._record_protected_secret(config, None)

    async def _release_role_binding(self, namespace: str) -> None:
        try:
            await self._remove_finalizer(ROLE_BINDINGS, SECRETS_ROLE_BINDING, namespace)
        except Forbidden:
            # The RoleBinding itself grants this permission, so Forbidden means there is nothing to release.
            return

    async def _remove_finalizer(self, path: ResourceType, name: str, namespace: str) -> None:
        try:
            obj = await self._kube.get(path, name, namespace)
            await finalizer.remove(self._kube, path, obj, self._manager, finalizer.IN_USE)
        except NotFound:
            return

    async def _list_other_configs(self, config: Object) -> Sequence[Object]:
        """List the other ProviderConfigs in the namespace. The read is live, because a wrong release may be final."""
        listed = await self._kube.list_all(PROVIDER_CONFIG.path, config.namespace)
        return [each for each in listed if each.name != config.name]

    async def _record_protected_secret(self, config: Object, name: str | None) -> Object:
        new = provider_config_status(config).model_copy(update={"held_secret": name})
        return await status.write(self._kube, PROVIDER_CONFIG.path, config, new, self._manager)


def provider_config_status(config: Object) -> ProviderConfigStatus:
    """Parse the status of a ProviderConfig. Return an empty status if it is invalid."""
    try:
        return ProviderConfigStatus.model_validate(config.status)
    except ValueError:
        return ProviderConfigStatus()
