"""The paused resources of a plan. No statement is sent for them now, but their changes are judged as if resumed.

A change that is merged during a pause takes effect at `freehold resume`, which nobody reviews. A plan with such a
change is therefore made twice: as the cluster is, and with the resource resumed.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Any

from freehold.kube.objects import Key, Object
from freehold_cli.library.manifests.loader import applied_names, manifest_key
from freehold_cli.library.manifests.locations import Manifest
from freehold_cli.library.planner.request import PlanRequest
from freehold_cli.library.planning.cluster import PlanApi
from freehold_cli.library.planning.output import Plan, PlanAction, Unknown


def with_kept_pauses(request: PlanRequest, stored: Mapping[Key, Object | None]) -> PlanRequest:
    """Pause the manifests of the resources that `freehold pause` has paused. An apply leaves that field as it is."""
    kept = set[Key]()
    for key, resource in stored.items():
        if resource and keeps_pause(resource, request.declared[key], request.declared_before.get(key, {})):
            kept.add(key)
    return _with_paused(request, kept, paused=True)


def keeps_pause(resource: Object, *manifests: Mapping[str, Any]) -> bool:
    """Return True for a paused resource whose `spec.paused` neither these manifests nor an earlier apply has set."""
    if not resource.spec.get("paused") or any("paused" in _spec_of(manifest) for manifest in manifests):
        return False
    return "paused" not in applied_names(resource.metadata, "spec")


def find_pauses_to_end(plan: Plan) -> set[Key]:
    """Return the resources that must be resumed for the edits of a plan to take effect."""
    return {key for entry in plan.entries if entry.edited for key in entry.paused_by}


async def resume(api: PlanApi, request: PlanRequest, plan: Plan) -> PlanRequest:
    """End the pauses that the edits of a plan wait for, in a new copy of the cluster and in the returned request.

    The other resources of a paused ProviderConfig stay paused. Their drift is no effect of these edits.
    """
    resumed = find_pauses_to_end(plan)
    for key in resumed:
        if resource := await api.find(key):
            api.store(resource, spec={**resource.spec, "paused": False})
    unrelated = {entry.resource for entry in plan.entries if entry.paused_by and not entry.edited}
    return _with_paused(_with_paused(request, unrelated, paused=True), resumed, paused=False)


def with_later_effects(plan: Plan, resumed: Plan) -> Plan:
    """Return a plan with the risks of the one in which its edited resources are resumed."""
    waiting = {entry.resource for entry in plan.entries if entry.edited and entry.paused_by}
    later = [entry for entry in resumed.entries if entry.resource in waiting]
    unknowns = [*plan.unknowns, *resumed.unknowns]
    denied = (entry for entry in later if entry.action is PlanAction.DENY)
    unknowns += (Unknown(f"{entry.resource} will be denied once it is resumed: {entry.reason}") for entry in denied)
    later_access = [change for change in resumed.access if change not in plan.access]
    access = [*plan.access, *(replace(change, summary=f"{change.summary}, once resumed") for change in later_access)]
    # A rule may already name a role that is only created once its resource is resumed.
    broken_now = (failure for failure in plan.rule_failures if failure.rule)
    rule_failures = list(dict.fromkeys((*broken_now, *resumed.rule_failures)))
    limits = list(dict.fromkeys((*plan.rule_limits, *resumed.rule_limits)))
    unchecked = list(dict.fromkeys((*plan.unchecked_views, *resumed.unchecked_views)))
    plan = replace(plan, rule_failures=rule_failures, rule_limits=limits, unchecked_views=unchecked)
    return replace(plan, unknowns=unknowns, access=access, once_resumed=later)


def _with_paused(request: PlanRequest, keys: Collection[Key], *, paused: bool) -> PlanRequest:
    """Set `spec.paused` in some manifests and in their base, so that it is no difference between the two."""

    def edit(manifests: Sequence[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
        edited = []
        for manifest in manifests:
            if manifest_key(manifest) not in keys:
                edited.append(manifest)
                continue
            fields = {**manifest, "spec": {**_spec_of(manifest), "paused": paused}}
            edited.append(Manifest(fields, manifest.source) if isinstance(manifest, Manifest) else fields)
        return edited

    if not keys:
        return request
    return replace(request, manifests=edit(request.manifests), base=request.base and edit(request.base))


def _spec_of(manifest: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the spec of a manifest that has not been validated yet."""
    spec = manifest.get("spec")
    return spec if isinstance(spec, dict) else {}
