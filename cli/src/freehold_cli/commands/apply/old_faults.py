"""The denied edits that are applied nevertheless, because they only remove. Pure.

If a role inherits another team's role without consent, its resource is denied. A leaver must still lose that role.
"""

from __future__ import annotations

from freehold.kube.objects import Key, Object
from freehold.snowflake.model.steps import FieldDiff
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.cluster import changed_fields
from freehold_cli.library.planning.output import Plan, PlanEntry, Risk


def find_removals(plan: Plan) -> set[Key]:
    """Return the resources whose stored version has the same denial, and whose edit only removes."""
    denials = (entry for entry in plan.entries if entry.is_old_denial)
    return {entry.resource for entry in denials if entry.only_revokes or _only_restricts(entry)}


def _only_restricts(entry: PlanEntry) -> bool:
    """Return True if an object is disabled or loses values, the plan has the statements, and they have no risk.

    The removal of a blocked address or of a column has one.
    """
    if not (entry.before and entry.after):
        return False
    before, after = (Object({"kind": entry.resource.kind, "spec": spec}) for spec in (entry.before, entry.after))
    sent = {difference.field.name for difference in entry.differences if isinstance(difference, FieldDiff)}
    fields = changed_fields(before, after)
    if not (fields and sent.issuperset(fields) and all(_is_less(name, before, after) for name in fields)):
        return False
    review = Review(Plan([entry]))
    return not (review.unknowns or any(map(review.risky, Risk)))


def _is_less(name: str, before: Object, after: Object) -> bool:
    old = before.spec.get(name)
    new = after.spec.get(name)
    if name == "disabled":
        return new is True
    if isinstance(old, list) and isinstance(new, list):
        return all(item in old for item in new)
    return new is None
