from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from freehold.claims import Holder
from freehold.kinds.property import Target
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Object
from freehold.lifecycle.reasons import Reason
from freehold_controllers.reconciler.managed import ManagedResource
from freehold_controllers.reconciler.services import Dependencies


def warn_dangling_references(deps: Dependencies, managed: ManagedResource, dropped: Target) -> None:
    """Record a warning Event on each cached resource that still references a dropped object."""
    message = f"{dropped} was dropped, but this manifest names it: what needs it fails until you name another one"
    for resource in _referencing_resources(deps, managed, dropped):
        deps.record_event(resource, Reason.STILL_NAMED, message, type_="Warning")


def _referencing_resources(deps: Dependencies, managed: ManagedResource, dropped: Target) -> Iterator[Object]:
    account = managed.object.status.get("account")
    for kind in KINDS.values():
        referenced_names = kind.needs.get(managed.kind.name)
        if referenced_names is None or kind.name in deps.disabled:
            continue
        for resource in deps.reflectors[kind.name].store.values():
            # Skip invalid specs, which their own reconcile reports.
            with suppress(ValueError):
                active_in_account = not resource.deleting and resource.status.get("account") == account
                if active_in_account and dropped.parts in referenced_names(kind.spec.model_validate(resource.spec)):
                    yield resource


def warn_owner_mismatch(deps: Dependencies, managed: ManagedResource, description: str, holder: Holder) -> None:
    """Record a warning Event if ownership is transferred to a role other than the one that manages the object.

    Args:
        managed: The resource that transfers ownership.
        description: Names the object and its resource in the message.
        holder: The resource that manages the object.
    """
    reflector = deps.reflectors.get(holder.kind)
    resource = reflector.store.get((holder.namespace, holder.name)) if reflector else None
    role = resource.spec.get("useRole") if resource else None
    if role and role not in managed.kind.recipients(managed.spec):
        message = (
            f"{description}, whose useRole isn't the new owner: name the same role, or grant the new owner to that one"
        )
        deps.record_event(managed.object, Reason.OWNERS_DISAGREE, message, type_="Warning")
