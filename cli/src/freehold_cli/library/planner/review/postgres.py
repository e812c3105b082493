"""The risks of the PostgreSQL kinds, from their declarations and the changes to CloudNativePG's resources."""

from __future__ import annotations

from collections.abc import Iterator

from freehold.api.risks import HARMLESS
from freehold.catalog.all_kinds import CUSTOM_KINDS
from freehold.postgres.api.risks import changed_fields
from freehold_cli.library.planner.review.findings import Finding, creation_rules, findings
from freehold_cli.library.planning.output import PlanAction, PlanEntry


def find_risks(entry: PlanEntry) -> Iterator[Finding]:
    """Yield the risks of the entry of one child, and those of the spec fields that no child shows."""
    risk = CUSTOM_KINDS[entry.resource.kind].risk
    subject = entry.title_without_action
    resource = str(entry.resource)
    for path, old, new, risks in changed_fields(risk, entry.before or {}, entry.after or {}):
        if entry.before is None:
            yield from findings(creation_rules(risks, new), resource, f"is created with {path}", old, new)
        elif entry.after is not None:
            yield from findings(risks.matching(old, new), resource, f"changes {path}", old, new)
    child = risk.of_value(entry.object.partition(" ")[0]) if entry.object else HARMLESS
    if entry.action is PlanAction.DROP:
        yield from findings(child.matching(entry.object, None), subject, "is dropped")
    elif entry.action is PlanAction.CREATE:
        rules = child.matching(None, entry.object)
        # The first children of a resource have no data yet.
        is_new = entry.before is None
        yield from findings((rule for rule in rules if rule.at_creation or not is_new), subject, "is created")
    for diff in entry.object_differences:
        rules = risk.of_value(diff.name).matching(diff.actual, diff.desired)
        yield from findings(rules, subject, str(diff), diff.actual, diff.desired)
