from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from freehold.claims import Holder
from freehold.kinds.property import Target
from freehold.kinds.registry import KINDS
from freehold.kube.objects import Object
from freehold.lifecycle.reasons import Reason
from freehold_controllers.reconciler.managed import Managed
from freehold_controllers.reconciler.services import Services


def still_named(services: Services, managed: Managed, dropped: Target) -> None:
    """Record a warning Event on each cached resource that still references a dropped object."""
    note = f"{dropped} was dropped, but this manifest names it: what needs it fails until you name another one"
    for each in _needing(services, managed, dropped):
        services.tell(each, Reason.STILL_NAMED, note, type_="Warning")


def _needing(services: Services, managed: Managed, dropped: Target) -> Iterator[Object]:
    account = managed.object.status.get("account")
    for kind in KINDS.values():
        needs = kind.needs.get(managed.kind.name)
        if needs is None or kind.name in services.disabled:
            continue
        for each in services.reflectors[kind.name].store.values():
            # Skip invalid specs, which their own reconcile reports.
            with suppress(ValueError):
                beside = not each.deleting and each.status.get("account") == account
                if beside and dropped.parts in needs(kind.spec.model_validate(each.spec)):
                    yield each


def owners_disagree(services: Services, managed: Managed, what: str, holder: Holder) -> None:
    """Record a warning Event if ownership is transferred to a role other than the one that manages the object.

    Args:
        managed: The resource that transfers ownership.
        description: Names the object and its resource in the message.
        holder: The resource that manages the object.
    """
    copies = services.reflectors.get(holder.kind)
    found = copies.store.get((holder.namespace, holder.name)) if copies else None
    role = found.spec.get("useRole") if found else None
    if role and role not in managed.kind.recipients(managed.spec):
        note = f"{what}, whose useRole isn't the new owner: name the same role, or grant the new owner to that one"
        services.tell(managed.object, Reason.OWNERS_DISAGREE, note, type_="Warning")
