from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kube.errors import Conflict, NotFound
from freehold.kube.objects import Object
from freehold.lifecycle.decision import Stop
from freehold.lifecycle.drop_cap import cap_of, recent, refusal
from freehold.lifecycle.reasons import Reason
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.outcome import Stopped
from freehold_controllers.reconciler.services import Services

_ATTEMPTS = 10
"""Maximum number of tries to write a ProviderConfig's status when updates conflict."""


def hindrance(services: Services, managed: Managed) -> Stop | None:
    """Check the drop cap against the cached ProviderConfig. Return None if the drop is allowed or not capped."""
    config = services.reflectors[PROVIDER_CONFIG.kind].store.get(managed.provider)
    return refusal(config, services.now) if managed.kind.holds_data and config else None


async def spend(services: Services, managed: Managed) -> datetime | None:
    """Count a DROP against the cap before it is sent. The read is live, because the cap may have just been set.

    Returns:
        The recorded time, or None if no cap applies.

    Raises:
        ReconcileError: The cap is reached.
        ApiError: A request to the API server failed.
    """
    namespace, name = managed.provider
    if not managed.kind.holds_data:
        return None
    now = services.now
    for _ in range(_ATTEMPTS):
        try:
            config = await services.kube.get(PROVIDER_CONFIG.path, name, namespace)
        except NotFound:
            return None
        if cap_of(config) is None:
            return None
        if stop := refusal(config, now):
            raise Stopped(stop)
        try:
            await _write(services, config, [*recent(config, now), now])
        except Conflict:
            continue
        return now
    raise Stopped(Stop(Reason.DELETING, f"ProviderConfig {namespace}/{name} keeps changing", soon=True))


async def give_back(services: Services, managed: Managed, counted: datetime | None) -> None:
    """Remove the entry that `reserve_drop` returned, after the DROP is known to have had no effect."""
    if counted is None:
        return
    namespace, name = managed.provider
    for _ in range(_ATTEMPTS):
        config = await services.kube.get(PROVIDER_CONFIG.path, name, namespace)
        try:
            await _write(services, config, [each for each in recent(config, services.now) if each != counted])
        except Conflict:
            continue
        return


async def _write(services: Services, config: Object, drops: Sequence[datetime]) -> None:
    # Keep at most as many entries as the cap, because a confirmation allows any number of drops.
    kept = drops[len(drops) - min(len(drops), cap_of(config) or 0) :]
    body = {
        "metadata": {"resourceVersion": config.resource_version},
        "status": {"recentDrops": [each.isoformat().replace("+00:00", "Z") for each in kept] or None},
    }
    path, manager = PROVIDER_CONFIG.path, services.manager
    await services.kube.patch(path, config.name, config.namespace, body, subresource="status", field_manager=manager)
