"""Privileges that were removed from a spec, in a reconcile that has failed.

Their removal depends only on the claims and the list of privileges, so no other failure may delay or hide it.
"""

from __future__ import annotations

from freehold.base.identity import is_entry
from freehold.claims.model import CLAIM, Claim, Holder
from freehold.kube.objects import Object
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.planner.scope_grants import is_withdrawn
from freehold_controllers.snowflake.managed.context import Dependencies


async def find_removed(deps: Dependencies, resource: Object) -> list[Claim]:
    """Return the live claims on privileges and entries that are no longer in the spec and may still be granted."""
    kind = KINDS[resource.kind]
    holder = Holder.of(kind.resource.path, resource)
    cached = list(deps.claim_index.identities_of(holder)) if kind.is_grant else []
    if not kind.is_grant or not ("privileges" in resource.spec or any(is_entry(each.name) for each in cached)):
        return []
    if deps.reflectors[CLAIM.kind].complete and not any(is_withdrawn(resource, each.name) for each in cached):
        return []
    held = await deps.store.list_by_holder(holder)
    return [
        each
        for each in held
        if each.spec.may_own_object and is_withdrawn(resource, each.spec.identity.identity.name, each.spec.moved_from)
    ]
