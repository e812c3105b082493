"""The denied edits that are applied nevertheless, because they only remove. Pure.

If a role inherits another team's role without consent, its resource is denied. A leaver must still lose that role.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from freehold.kube.objects import Key, Object
from freehold.snowflake.model.steps import FieldDiff
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.cluster import changed_fields
from freehold_cli.library.planning.output import Plan, PlanEntry, Risk


def find_removals(plan: Plan) -> set[Key]:
    """Return the resources whose stored version has the same denial, and whose edit only removes."""
    denials = (entry for entry in plan.entries if entry.is_old_denial)
    return {entry.resource for entry in denials if entry.only_revokes or _only_restricts(entry)}


def _only_loses_members(before: Object, after: Object) -> bool:
    """Return True if only members are removed. That is known even if the fault hides the name of their role."""
    if changed_fields(before, after) != ["members"]:
        return False
    old = before.spec.get("members") or {}
    new = after.spec.get("members") or {}
    return all(value == old.get(name) or _is_less(name, old, new) for name, value in new.items())


def _only_restricts(entry: PlanEntry) -> bool:
    """Return True if an object is disabled or loses values, the plan has the statements, and they have no risk.

    The removal of a blocked address or of a column has one.
    """
    if not (entry.before and entry.after):
        return False
    before, after = (Object({"kind": entry.resource.kind, "spec": spec}) for spec in (entry.before, entry.after))
    if _only_loses_members(before, after):
        return True
    sent = {difference.field.name for difference in entry.differences if isinstance(difference, FieldDiff)}
    fields = changed_fields(before, after)
    if not (fields and sent.issuperset(fields) and all(_is_less(name, before.spec, after.spec) for name in fields)):
        return False
    review = Review(Plan([entry]))
    return not (review.unknowns or any(map(review.risky, Risk)))


def _is_less(name: str, before: Mapping[str, Any], after: Mapping[str, Any]) -> bool:
    old = before.get(name)
    new = after.get(name)
    if name == "disabled":
        return new is True
    if isinstance(old, list) and isinstance(new, list):
        return all(item in old for item in new)
    return new is None
