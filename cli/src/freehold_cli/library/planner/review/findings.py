"""A declared risk that a planned change has. `summary.py` assigns the findings to the classes of `--fail-on`."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from freehold.api.risks import AtRisk, RiskRule, Risks
from freehold_cli.library.planning.output import PlanEntry


class Finding(NamedTuple):
    """A risk of a change. `message` continues a sentence that starts with the object `subject`."""

    at_risk: AtRisk
    subject: str
    message: str
    needs_policy: bool = False


def findings(
    rules: Iterable[RiskRule], subject: str, change: str, old: object = None, new: object = None
) -> Iterator[Finding]:
    """Yield a finding for each rule. `change` describes the change, and the rule adds its remark."""
    for rule in rules:
        remark = rule.remark if isinstance(rule.remark, str) else rule.remark(old, new)
        yield Finding(rule.at_risk, subject, f"{change}, {remark}" if remark else change, rule.needs_policy)


def creation_rules(risks: Risks, value: object) -> list[RiskRule]:
    """Return the risks of a field that a new object or list item sets to this value."""
    return [rule for rule in risks.matching(None, value) if rule.at_creation]


def manifest_findings(entry: PlanEntry, name: str, risks: Risks) -> Iterator[Finding]:
    """Yield the risks of a spec field that is compared between the manifests, because no statement shows it."""
    old = (entry.before or {}).get(name)
    new = (entry.after or {}).get(name)
    if entry.after is None or old == new:
        return
    subject = str(entry.resource) if entry.is_child or not entry.object else entry.object
    if entry.before is None:
        yield from findings(creation_rules(risks, new), subject, f"is created with {name}", old, new)
    else:
        yield from findings(risks.matching(old, new), subject, f"changes {name}", old, new)
