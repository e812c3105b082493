"""Two invariants that hold in every test: no data is lost, and no access is left behind.

The checks are pure and use no code of the product, so that they cannot share its mistakes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from typing import Literal

from freehold_devstack.snowflake.engine.journal import OK, JournalEntry

Parts = tuple[str, ...]
"""Parts of an object's fully qualified name in Snowflake."""

DATA_TYPES = frozenset({"DATABASE", "PIPE", "SCHEMA", "SEQUENCE", "SHARE", "STAGE", "STREAM", "TABLE", "USER"})
"""Types of objects that hold data, or whose re-creation loses state."""


def _contains(outer: Parts, inner: Parts) -> bool:
    return inner[: len(outer)] == outer


def unpermitted_drops(
    sent: Iterable[JournalEntry], *, existing: Collection[Parts], deleted: Collection[Parts], forced: Collection[Parts]
) -> list[str]:
    """Return a violation for each object that holds data and was dropped without permission, alone or with its parent.

    Args:
        sent: The controllers' statements.
        existing: The objects that hold data and existed before the statements, managed or not.
        deleted: The objects whose resource was deleted while the policy Delete applied to it.
        forced: The objects for which force-destroy or a confirmation was written. This covers their contents.
    """
    violations = []
    for entry in sent:
        form = entry.form
        if entry.outcome != OK or form is None or form.kind not in DATA_TYPES:
            continue
        if form.verb == "DROP" or (form.verb == "CREATE" and "OR REPLACE" in form.detail):
            lost = {form.name, *(each for each in existing if _contains(form.name, each))}
            violations += [
                f"{'.'.join(name)} was dropped without Delete, force-destroy or a confirmation: {entry}"
                for name in sorted(lost)
                if name not in deleted and not any(_contains(each, name) for each in forced)
            ]
    return violations


@dataclass(frozen=True, order=True)
class Grant:
    """A privilege of one grantee, as Snowflake lists it or as a resource declares it.

    Attributes:
        name: The object, or the container for `all` and `future`. Snowflake never lists `all`.
    """

    privilege: str
    name: Parts
    on: Literal["object", "all", "future"] = "object"

    def covers(self, held: Grant) -> bool:
        """Return True if this declared grant keeps a listed one in place."""
        return self == held or (self.on == "all" and self.reaches(held))

    def reaches(self, held: Grant) -> bool:
        """Return True if a listed grant has this privilege and is on an object that this grant's name includes."""
        return held.on == "object" and held.privilege == self.privilege and _contains(self.name, held.name)


def leftover_grants(held: Iterable[Grant], *, kept: Collection[Grant], removed: Collection[Grant]) -> list[str]:
    """Return a violation for each privilege that a grantee still has although nothing accounts for it.

    Args:
        held: The grantee's grants once all deletions have finished.
        kept: The grants that existing resources declare, or that were orphaned.
        removed: The grants that deleted resources and earlier specs declared.
    """

    def comes_from_future_grant(grant: Grant) -> bool:
        reached = any(each.on == "future" and each.reaches(grant) for each in kept)
        return reached and not any(each.covers(grant) for each in removed)

    return [
        f"the grantee still has {grant}, which no resource declares"
        for grant in sorted(held)
        if not (any(each.covers(grant) for each in kept) or comes_from_future_grant(grant))
    ]
