"""The denials of a plan, grouped by cause. One disallowed host denies every resource, and has one remedy."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from freehold.base.text import format_names
from freehold.kube.objects import Key
from freehold_cli.library.console import escape_unprintable
from freehold_cli.library.planning.output import PlanEntry

_LISTED_RESOURCES = 5
"""Number of resources that are named for one cause, without `--verbose`."""


@dataclass(frozen=True, slots=True)
class DenialGroup:
    """The denials with one cause.

    Attributes:
        causes: The entries that have the cause themselves. Their messages and statements are equal.
        dependents: The entries that are denied only because they need one of those, directly or not.
    """

    causes: list[PlanEntry] = field(default_factory=list)
    dependents: list[PlanEntry] = field(default_factory=list)

    @property
    def entries(self) -> list[PlanEntry]:
        return [*self.causes, *self.dependents]

    @property
    def statements(self) -> Sequence[str]:
        """The statements that take effect although the resource fails."""
        return self.causes[0].statements

    def titles(self, *, verbose: bool) -> list[str]:
        """Return a line for each of the first resources, and one that counts the rest."""
        if len(self.causes) == 1:
            return [self.causes[0].title]
        listed = self.causes if verbose else self.causes[:_LISTED_RESOURCES]
        titles = [_title_with_locations(entry) for entry in listed]
        if rest := len(self.causes) - len(listed):
            titles.append(f"and {rest:,} more, which `--verbose` lists")
        return titles

    def details(self, *, verbose: bool) -> list[str]:
        """Return the lines between the titles and the statements. They are not escaped."""
        first = self.causes[0]
        lines = first.details if len(self.causes) == 1 else _messages(first)
        if self.dependents:
            keys = [entry.resource for entry in self.dependents]
            names = format_names(keys, None if verbose else _LISTED_RESOURCES)
            lines.append(f"denied as a result: {names}")
        if self.statements:
            lines.append("only these statements take effect:")
        return lines


def group_denials(denied: Sequence[PlanEntry]) -> list[DenialGroup]:
    """Return the groups in the order of their first entries. Each entry is in one of them."""
    by_resource = {entry.resource: entry for entry in denied}
    groups: dict[tuple[str, ...], DenialGroup] = {}
    for entry in denied:
        cause = _find_cause(entry, by_resource)
        group = groups.setdefault((*_messages(cause), *cause.statements), DenialGroup())
        if cause is entry:
            group.causes.append(entry)
        else:
            group.dependents.append(entry)
    return list(groups.values())


def _find_cause(entry: PlanEntry, denied: Mapping[Key, PlanEntry]) -> PlanEntry:
    """Follow the denied dependencies of an entry to the first with a cause of its own.

    An entry with statements is its own cause, so that they are shown. So is one whose dependencies form a cycle.
    """
    cause = entry
    visited = {entry.resource}
    while cause.denied_dependency and cause.denied_dependency in denied and not cause.statements:
        if cause.denied_dependency in visited:
            return entry
        visited.add(cause.denied_dependency)
        cause = denied[cause.denied_dependency]
    return cause


def _messages(entry: PlanEntry) -> list[str]:
    """Return the details of an entry without files and lines, which differ between resources with one cause."""
    reasons = [error.message for error in entry.errors] or [entry.reason]
    return [*map(str, entry.differences), *filter(None, reasons)]


def _title_with_locations(entry: PlanEntry) -> str:
    locations = dict.fromkeys(error.location for error in entry.errors if error.location)
    if not locations:
        return entry.title
    return f"{entry.title} ({escape_unprintable(', '.join(locations))})"
