"""The reasons not to apply a plan. Pure.

Only the change itself is judged. A fault in an unchanged resource refuses nothing, so it never delays an off-boarding.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from freehold.base.text import format_names
from freehold.kube.objects import NAMESPACES, Key, Object
from freehold_cli.library.manifests.migration import with_settings
from freehold_cli.library.planner.pauses import keeps_pause
from freehold_cli.library.planning.apply_set import Inventory, Owner, Ref, keeps_access_on_deletion
from freehold_cli.library.planning.cluster import contains, is_stored
from freehold_cli.library.planning.output import Plan, PlanAction, Risk


def find_changed(inventory: Inventory) -> set[Ref]:
    """Return the manifests whose resources are new or differ."""
    manifests = inventory.manifests.items()
    return {ref for ref, manifest in manifests if not _is_unchanged(ref, manifest, inventory.stored.get(ref))}


def _is_unchanged(ref: Ref, manifest: Mapping[str, Any], stored: Object | None) -> bool:
    if stored is None:
        return False
    if not ref.is_freehold:
        return contains(stored.raw, manifest)
    if isinstance(manifest.get("spec"), dict) and keeps_pause(stored, manifest):
        return is_stored({**manifest, "spec": {**manifest["spec"], "paused": True}}, stored)
    return is_stored(manifest, stored)


def find_denied(plan: Plan) -> set[Key]:
    """Return the resources that a plan denies, whether the change touches them or not."""
    return {entry.resource for entry in plan.entries if entry.action is PlanAction.DENY}


def find_refusals(plan: Plan, inventory: Inventory, *, allow_mass_deletion: bool) -> Iterator[str]:
    """Yield each reason with its remedy."""
    # A deletion that has begun cannot be refused any more.
    deletions = [ref for ref in inventory.deletions if not inventory.stored[ref].deleting]
    touched = {ref.key for ref in (*find_changed(inventory), *deletions)}
    if denied := find_denied(plan) & touched:
        yield f"the plan denies {format_names(sorted(denied))}; correct the causes that it shows"
    yield from _find_rule_failures(plan)
    yield from _find_foreign(inventory, deletions)

    removed = [ref for ref in deletions if ref.key not in plan.replaced.values()]
    if imported := [ref for ref in removed if _has_orphan_of_import(ref, inventory.stored[ref])]:
        yield (
            f"the deletion of {format_names(imported)} would keep the access, because of the import's deletionPolicy "
            "Orphan. Restore the manifests, take over (remove the component migration, and apply), and then remove them"
        )
    namespace = inventory.apply_set.namespace
    if Ref("", Key(NAMESPACES.kind, "", namespace)) in removed:
        yield f"the Namespace {namespace} would be deleted with all its resources; restore its manifest"
    members = sum(not inventory.stored[ref].deleting for ref in inventory.members)
    if 2 * len(removed) > members and not allow_mass_deletion:
        yield (
            f"this would delete {len(removed)} of the {members} resources of the apply set {inventory.apply_set.name}. "
            "If they belong to another repository, set another applySet in platform.yaml. To delete them, add "
            "--allow-mass-deletion"
        )


def _find_rule_failures(plan: Plan) -> Iterator[str]:
    """Yield the broken rules. Rules that cannot be checked stop only a change that may give access."""
    if broken := sorted({failure.rule for failure in plan.rule_failures if failure.rule}):
        yield f"a gain of this change breaks a rule: {format_names(broken)}; remove the gain, or change rules.yaml"
    elif plan.rule_failures and any(change.risk is Risk.GAINS_ACCESS for change in plan.access):
        yield f"this change gives access, and the rules cannot be checked: {plan.rule_failures[0].message}"


def _find_foreign(inventory: Inventory, deletions: list[Ref]) -> Iterator[str]:
    """Yield the resources of other applications. Two tools would undo each other's changes, and each prune them."""
    by_owner = defaultdict[Owner, list[Ref]](list)
    for ref in (*sorted(inventory.manifests.keys() & inventory.stored.keys()), *deletions):
        for owner in inventory.other_owners(ref):
            by_owner[owner].append(ref)
    for owner, refs in by_owner.items():
        unmark = refs[0].command("label" if owner.mark_type == "label" else "annotate", f"{owner.mark}-")
        yield (
            f"{owner.tool} {owner.name} has {format_names(refs)}; make the change there. If it no longer applies "
            f"them, remove the {owner.mark_type} from each, as in {unmark}"
        )


def _has_orphan_of_import(ref: Ref, resource: Object) -> bool:
    """Return True for access with both settings of the component. `Orphan` alone is the user's own decision."""
    return ref.is_freehold and keeps_access_on_deletion(resource) and with_settings(resource.spec) == resource.spec
