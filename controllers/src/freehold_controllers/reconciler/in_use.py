from __future__ import annotations

import asyncio
from collections.abc import Sequence

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG, ProviderConfigStatus
from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube
from freehold.kube.errors import Forbidden, NotFound
from freehold.kube.objects import ROLE_BINDINGS, SECRETS, Object
from freehold_controllers.reconciler import finalizer, status
from freehold_controllers.reconciler.secret import BINDING, Secret, secret_of


class NotHeld(Exception):
    """A finalizer cannot be added to or removed from a Secret or RoleBinding. The message is shown to users."""


class InUse:
    """Manages the in-use finalizers on the Secrets and RoleBindings of all ProviderConfigs.

    Operations are serialized. If two ProviderConfigs are deleted together, the second must see that the first is gone,
    or neither would release a shared Secret. An in-process lock is enough, because all ProviderConfigs of a namespace
    are in one shard.
    """

    def __init__(self, kube: Kube, manager: str, installation: str) -> None:
        """Initialize the protector.

        Args:
            installation_namespace: The RoleBinding in this namespace is never protected. It is uninstalled with the
                chart, when no controller is left to remove a finalizer.
        """
        self._kube = kube
        self._manager = manager
        self._installation = installation
        self._one_at_a_time = asyncio.Lock()

    async def hold(self, config: Object, secret: Secret) -> tuple[Object, Secret]:
        """Protect a ProviderConfig's Secret and RoleBinding, and release the Secret it used before.

        Returns:
            The updated ProviderConfig and Secret.

        Raises:
            ProtectionError: Permissions or the RoleBinding are missing. This matters only if the namespace is deleted.
            ApiError: A request to the API server failed.
        """
        async with self._one_at_a_time:
            wanted = secret.head.name if secret.head else None
            before = status_of(config).held_secret
            if before not in (None, wanted):
                config = await self._release_secret(config, before)
            if secret.head is None:
                return config, secret
            await self._hold_binding(config.namespace)
            # Record the name first, so that a crash cannot leave an untracked finalizer.
            config = await self._remember(config, wanted)
            return config, await self._hold_secret(secret, secret.head)

    async def unhold(self, config: Object) -> Object:
        """Release the Secret after protection was turned off, even if other ProviderConfigs use it.

        Returns:
            The updated ProviderConfig.

        Raises:
            ProtectionError: Freehold is not allowed to remove the Secret's finalizer.
            ApiError: A request to the API server failed.
        """
        if not (held := status_of(config).held_secret):
            return config
        try:
            await self._release(SECRETS, held, config.namespace)
        except Forbidden as error:
            raise NotHeld(
                f"protectSecrets is off, so Freehold may not release Secret {held}, which it held before: remove the "
                f"Secret's finalizer {finalizer.IN_USE} by hand"
            ) from error
        await self._release_binding(config.namespace)
        return await self._remember(config, None)

    async def let_go(self, config: Object) -> None:
        """Release the Secret and RoleBinding, then the ProviderConfig. In this order, a crash leads to a retry.

        Raises:
            ProtectionError: Freehold is not allowed to release the Secret.
            ApiError: A request to the API server failed.
        """
        async with self._one_at_a_time:
            if held := status_of(config).held_secret:
                config = await self._release_secret(config, held)
            # Release the RoleBinding after the Secret, because it grants the permission to update the Secret.
            if not any(map(secret_of, await self._others(config))):
                await self._release_binding(config.namespace)
            await finalizer.remove(self._kube, PROVIDER_CONFIG.path, config, self._manager)

    async def _hold_binding(self, namespace: str) -> None:
        if namespace == self._installation:
            return
        try:
            binding = await self._kube.get(ROLE_BINDINGS, BINDING, namespace)
            if binding.deleting and finalizer.IN_USE not in binding.finalizers:
                raise NotHeld(f"RoleBinding {BINDING} is being deleted")
            await finalizer.add(self._kube, ROLE_BINDINGS, binding, self._manager, finalizer.IN_USE)
        except NotFound as error:
            raise NotHeld(f"there is no RoleBinding {BINDING}") from error
        except Forbidden as error:
            raise NotHeld(f"Freehold may not change RoleBinding {BINDING}: {error.message}") from error

    async def _hold_secret(self, secret: Secret, head: Object) -> Secret:
        if head.deleting and finalizer.IN_USE not in head.finalizers:
            raise NotHeld(f"Secret {head.name} is being deleted")
        try:
            held = await finalizer.add(self._kube, SECRETS, head, self._manager, finalizer.IN_USE)
        except Forbidden as error:
            raise NotHeld(f"Freehold may not change Secret {head.name}: {error.message}") from error
        # The patch changed only the resourceVersion, so the data is still current.
        return Secret(held.resource_version, secret.data, head)

    async def _release_secret(self, config: Object, name: str) -> Object:
        if name not in map(secret_of, await self._others(config)):
            try:
                await self._release(SECRETS, name, config.namespace)
            except Forbidden as error:
                raise NotHeld(
                    f"Freehold may not release Secret {name}: bind ClusterRole {BINDING} again by a RoleBinding "
                    f"{BINDING}, or remove the Secret's finalizer {finalizer.IN_USE} by hand"
                ) from error
        return await self._remember(config, None)

    async def _release_binding(self, namespace: str) -> None:
        try:
            await self._release(ROLE_BINDINGS, BINDING, namespace)
        except Forbidden:
            # The RoleBinding itself grants this permission, so Forbidden means there is nothing to release.
            return

    async def _release(self, path: GroupResource, name: str, namespace: str) -> None:
        try:
            found = await self._kube.get(path, name, namespace)
            await finalizer.remove(self._kube, path, found, self._manager, finalizer.IN_USE)
        except NotFound:
            return

    async def _others(self, config: Object) -> Sequence[Object]:
        """List the other ProviderConfigs in the namespace. The read is live, because a wrong release may be final."""
        listed = await self._kube.list_all(PROVIDER_CONFIG.path, config.namespace)
        return [each for each in listed if each.name != config.name]

    async def _remember(self, config: Object, name: str | None) -> Object:
        new = status_of(config).model_copy(update={"held_secret": name})
        return await status.write(self._kube, PROVIDER_CONFIG.path, config, new, self._manager)


def status_of(config: Object) -> ProviderConfigStatus:
    """Parse the status of a ProviderConfig. Return an empty status if it is invalid."""
    try:
        return ProviderConfigStatus.model_validate(config.status)
    except ValueError:
        return ProviderConfigStatus()
