from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kube.errors import Conflict, NotFound
from freehold.kube.objects import Object
from freehold.lifecycle.decision import Blocked
from freehold.lifecycle.drop_cap import check_drop_limit, hourly_drop_limit, recent_drops
from freehold.lifecycle.reasons import Reason
from freehold_controllers.reconciler.managed import ManagedResource
from freehold_controllers.reconciler.outcome import ReconcileError
from freehold_controllers.reconciler.services import Dependencies

_MAX_STATUS_WRITE_ATTEMPTS = 10
"""Maximum number of tries to write a ProviderConfig's status when updates conflict."""


def drop_cap_blocker(deps: Dependencies, managed: ManagedResource) -> Blocked | None:
    """Check the drop cap against the cached ProviderConfig. Return None if the drop is allowed or not capped."""
    config = deps.reflectors[PROVIDER_CONFIG.kind].store.get(managed.provider)
    return check_drop_limit(config, deps.now) if managed.kind.holds_data and config else None


async def reserve_drop(deps: Dependencies, managed: ManagedResource) -> datetime | None:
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
    now = deps.now
    for _ in range(_MAX_STATUS_WRITE_ATTEMPTS):
        try:
            config = await deps.kube.get(PROVIDER_CONFIG.path, name, namespace)
        except NotFound:
            return None
        if hourly_drop_limit(config) is None:
            return None
        if blocked := check_drop_limit(config, now):
            raise ReconcileError(blocked)
        try:
            await _write_recent_drops(deps, config, [*recent_drops(config, now), now])
        except Conflict:
            continue
        return now
    raise ReconcileError(Blocked(Reason.DELETING, f"ProviderConfig {namespace}/{name} keeps changing", retryable=True))


async def cancel_drop_reservation(deps: Dependencies, managed: ManagedResource, reserved_at: datetime | None) -> None:
    """Remove the entry that `reserve_drop` returned, after the DROP is known to have had no effect."""
    if reserved_at is None:
        return
    namespace, name = managed.provider
    for _ in range(_MAX_STATUS_WRITE_ATTEMPTS):
        config = await deps.kube.get(PROVIDER_CONFIG.path, name, namespace)
        try:
            await _write_recent_drops(
                deps, config, [each for each in recent_drops(config, deps.now) if each != reserved_at]
            )
        except Conflict:
            continue
        return


async def _write_recent_drops(deps: Dependencies, config: Object, drops: Sequence[datetime]) -> None:
    # Keep at most as many entries as the cap, because a confirmation allows any number of drops.
    kept = drops[len(drops) - min(len(drops), hourly_drop_limit(config) or 0) :]
    body = {
        "metadata": {"resourceVersion": config.resource_version},
        "status": {"recentDrops": [each.isoformat().replace("+00:00", "Z") for each in kept] or None},
    }
    path, manager = PROVIDER_CONFIG.path, deps.manager
    await deps.kube.patch(path, config.name, config.namespace, body, subresource="status", field_manager=manager)
