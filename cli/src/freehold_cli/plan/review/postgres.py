"""The risks of the PostgreSQL kinds, from the changes to CloudNativePG's resources."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from freehold.api.quantity import parse_quantity
from freehold.postgres.api.children import CNPG_CLUSTERS, OBJECT_STORES, SCHEDULED_BACKUPS
from freehold_cli.plan.output import PlanAction, PlanEntry, Risk, RiskyChange
from freehold_cli.plan.review.rules import FieldRule, falls, limit, loses_value, rises


def _quantity(value: Any) -> float | None:
    with suppress(ValueError):
        return float(parse_quantity(str(value or 0)))
    return None


def _days(retention: Any) -> float | None:
    return limit(retention and _quantity(str(retention).removesuffix("d")))


_AMOUNTS = (
    "spec.instances",
    "spec.storage.size",
    "spec.walStorage.size",
    "spec.resources.requests.cpu",
    "spec.resources.requests.memory",
)
_RULES = (
    FieldRule(Risk.RAISES_COST, _AMOUNTS, rises(_quantity)),
    FieldRule(Risk.DROPS_DATA, ("spec.retentionPolicy",), falls(_days)),
    FieldRule(Risk.REMOVES_PROTECTION, ("spec.backup", "spec.backup.volumeSnapshot", "spec.plugins"), loses_value),
    FieldRule(Risk.REMOVES_PROTECTION, ("spec.databaseReclaimPolicy",), lambda _old, new: new == "delete"),
)
_RISKS_BY_ACTION = {
    (PlanAction.CREATE, CNPG_CLUSTERS.kind): (Risk.RAISES_COST, "is created with its instances and volumes"),
    (PlanAction.DROP, CNPG_CLUSTERS.kind): (Risk.DROPS_DATA, "is dropped with all its databases"),
    (PlanAction.DROP, "database"): (Risk.DROPS_DATA, "is dropped"),
    (PlanAction.DROP, SCHEDULED_BACKUPS.kind): (Risk.REMOVES_PROTECTION, "is dropped, so its backups end"),
    (PlanAction.DROP, OBJECT_STORES.kind): (Risk.REMOVES_PROTECTION, "is dropped, so WAL archiving ends"),
}


def find_risks(entry: PlanEntry) -> Iterator[RiskyChange]:
    """Yield the changes of an entry that drop data, remove protection or raise cost."""
    if found := _RISKS_BY_ACTION.get((entry.action, entry.object.partition(" ")[0])):
        yield RiskyChange(found[0], entry.resource, entry.title_without_action, found[1])
    for diff in entry.object_differences:
        for rule in _RULES:
            if diff.name in rule.names and rule.matches(diff.actual, diff.desired):
                yield RiskyChange(rule.risk, entry.resource, entry.title_without_action, str(diff))
