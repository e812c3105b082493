"""The access that each edited resource loses, and the removed roles that another resource still gives."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from freehold.base.clock import utc_now
from freehold.kube.objects import Key, Object
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold_cli.library.dry_run.later_access import DeclaredAccess, EarlierAccess, read_declared
from freehold_cli.library.dry_run.reconciler import DryRun
from freehold_cli.library.manifests.locations import locate_value
from freehold_cli.library.planner.leftovers import find_dropped, format_access, in_effect
from freehold_cli.library.planner.removals import Membership, membership_of
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planning.cluster import PlanApi, changed_fields
from freehold_cli.library.planning.output import PlanEntry

_POLICY_FIELDS = frozenset(field.alias for field in SnowflakeSpec.model_fields.values())


class Edit(NamedTuple):
    """The access that a resource declares before and after a change."""

    before: Sequence[DeclaredAccess]
    after: Sequence[DeclaredAccess]

    @property
    def only_revokes(self) -> bool:
        """True if the access becomes less. A removed `except` or a later `until` is a gain."""
        earlier = EarlierAccess(self.before, ())
        now = utc_now()
        gains = (any(earlier.find_new_grants(access)) or earlier.is_exceeded_by(access, now) for access in self.after)
        return set(self.before) != set(self.after) and not any(gains)


async def read_edits(api: PlanApi, run: DryRun, before: Mapping[Key, Sequence[DeclaredAccess]]) -> dict[Key, Edit]:
    """Return the edit of each new, changed and deleted resource. Call it after the dry run."""
    edits = {}
    for key, declared in before.items():
        resource = await api.find(key) if declared else None
        edits[key] = Edit(declared, await read_declared(run.deps, resource) if resource else [])
    return edits


def with_only_revokes(entries: Iterable[PlanEntry], edits: Mapping[Key, Edit]) -> Iterator[PlanEntry]:
    """Yield the entries, with `only_revokes` on the old denials that have such an edit."""
    for entry in entries:
        edit = edits.get(entry.resource)
        if entry.is_old_denial and edit and edit.only_revokes and not _changes_policies(entry):
            yield replace(entry, only_revokes=True)
        else:
            yield entry


def _changes_policies(entry: PlanEntry) -> bool:
    """Return True if an edit changes a field such as `useRole` or `deletionPolicy`."""
    before, after = (Object({"kind": entry.resource.kind, "spec": spec}) for spec in (entry.before, entry.after))
    return not _POLICY_FIELDS.isdisjoint(changed_fields(before, after))


async def describe_kept_roles(
    api: PlanApi, run: DryRun, request: PlanRequest, entries: Sequence[PlanEntry], edits: Mapping[Key, Edit]
) -> list[str]:
    """Return a sentence for each role that the change takes from someone, and that another resource has also given.

    A person who leaves the platform file keeps the role if a manifest beside it has them too, and no statement shows
    that. A member who moves to another manifest in this change is no such case.
    """
    removed = {
        membership for edit in edits.values() for membership in _memberships(edit.before) - _memberships(edit.after)
    }
    if not removed:
        return []
    kept: list[tuple[Key, DeclaredAccess]] = []
    for resource in await _list_grant_resources(api, request):
        edit = edits.get(resource.key)
        earlier = removed & _memberships(edit.before) if edit else removed
        declared = edit.after if edit else await read_declared(run.deps, resource)
        kept += ((resource.key, access) for access in declared if membership_of(access) in earlier)
    dropped = await find_dropped(run, entries) if kept else set()
    return sorted({_describe(key, access, request) for key, access in kept if in_effect([access], dropped)})


def _memberships(declared: Iterable[DeclaredAccess]) -> set[Membership]:
    return {membership for access in declared if (membership := membership_of(access))}


async def _list_grant_resources(api: PlanApi, request: PlanRequest) -> list[Object]:
    """Return the grant resources of the manifests, and those of other applications in the namespace."""
    resources = [await api.find(key) for key in request.declared if _is_grant_rule(key)]
    if inventory := request.inventory:
        others = (ref for ref in inventory.stored if ref not in inventory.manifests and inventory.other_owners(ref))
        resources += (inventory.stored[ref] for ref in others if ref.is_freehold and _is_grant_rule(ref.key))
    return [resource for resource in resources if resource]


def _is_grant_rule(key: Key) -> bool:
    return key.kind in KINDS and KINDS[key.kind].is_grant_rule


def _describe(key: Key, access: DeclaredAccess, request: PlanRequest) -> str:
    problem = f"{key} still declares {format_access([access])}, which this change removes from another resource"
    if key not in request.declared:
        return f"{problem}. To end the access, remove it in the repository of that resource too"
    place = locate_value(request.declared[key], access.grantee.parts[-1])
    return f"{place}: {problem}. To end the access, remove it here too".removeprefix(": ")
