"""A plan for a terminal: the risks, what is not known, the changes, the denials and a closing line."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence

from rich.text import Text

from freehold.base.text import format_names
from freehold.kube.objects import Key
from freehold_cli.library import console
from freehold_cli.library.console import escape_unprintable
from freehold_cli.library.planner.review.denials import DenialGroup, group_denials
from freehold_cli.library.planner.review.sections import (
    other_writes_section,
    prerequisite_section,
    risk_sections,
    unknown_section,
)
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.output import PlanAction, PlanEntry, format_statement
from freehold_cli.library.planning.sections import Section, format_sections

_ACTION_SYMBOLS = {
    PlanAction.CREATE: ("+", "green"),
    PlanAction.ALTER: ("~", "yellow"),
    PlanAction.RENAME: (">", "yellow"),
    PlanAction.ADOPT: ("&", "cyan"),
    PlanAction.RECREATE: ("±", "red"),
    PlanAction.DROP: ("-", "red"),
    PlanAction.NONE: ("=", "dim"),
    PlanAction.DENY: ("!", "red"),
}


def print_text(review: Review) -> None:
    """Print a plan. Notes go to standard error. A terminal shows the risks again if they have left the screen."""
    risks = risk_sections(review)
    unknown = unknown_section(review)
    shown = review.shown
    if review.plan.declared_account:
        console.out.print(f"Account {escape_unprintable(review.plan.declared_account)}\n", style="bold", markup=False)
    lines = _print_sections(risks)
    others = (other_writes_section(review), prerequisite_section(review), unknown)
    lines += _print_sections(section for section in others if section.items)
    if shown and (lines or review.denied):
        console.out.print("Changes", style="bold")
    adoptions = [] if review.verbose else [entry for entry in shown if _is_plain_adoption(entry)]
    lines += _print_adoptions(adoptions)
    lines += _print_entries(review, [entry for entry in shown if review.verbose or not _is_plain_adoption(entry)])
    lines += _print_notes(review, shown)
    if risks and shown and console.out.is_terminal and lines >= console.out.height:
        console.out.print()
        _print_sections(risks)
    if review.omission:
        console.out.print(review.omission, style="dim", markup=False)
    if review.denied:
        console.out.print("\nDenied" if shown else "Denied", style="bold")
        for group in group_denials(review.denied):
            _print_denials(group, verbose=review.verbose)
            _print_notes(review, group.entries)
        console.out.print()
    sentences = [f"Plan: {review.headline}.", review.skipped]
    closing = " ".join(sentences)
    for line in sentences if len(closing) > console.PROSE_WIDTH else [closing]:
        if line:
            console.out.print(console.wrap(line), markup=False)


def _print_sections(sections: Iterable[Section]) -> int:
    """Print sections, and return the number of lines."""
    text = format_sections(sections)
    console.out.print(text, end="")
    return text.plain.count("\n")


def _is_plain_adoption(entry: PlanEntry) -> bool:
    """Return True for an adoption that has nothing to show but, for a grant resource, the number of its grants."""
    if entry.action is not PlanAction.ADOPT or entry.differences or entry.statements or entry.manifest:
        return False
    return not entry.reason or entry.adopts_grants


def _print_adoptions(entries: Sequence[PlanEntry]) -> int:
    """Print a line for each kind, and return the number of lines. An import adopts hundreds of objects."""
    symbol, style = _ACTION_SYMBOLS[PlanAction.ADOPT]
    by_kind = defaultdict[str, list[PlanEntry]](list)
    for entry in entries:
        by_kind[entry.resource.kind].append(entry)
    lines = []
    for kind, adopted in by_kind.items():
        names = format_names([f"{entry.resource.namespace}/{entry.resource.name}" for entry in adopted])
        title = f"adopt {len(adopted):,} {kind} resources: {names}" if adopted[1:] else adopted[0].title
        lines.append(Text(f"{symbol} {title}", style))
    if any(entry.adopts_grants for entry in entries):
        lines.append(Text("    existing grants are adopted, which a removal from the manifest would revoke"))
    if lines:
        console.out.print(Text("\n").join(lines))
    return len(lines)


def _print_entries(review: Review, entries: Sequence[PlanEntry]) -> int:
    """Print entries, and return the number of lines."""
    count = 0
    for entry in entries:
        symbol, style = _ACTION_SYMBOLS[entry.action]
        lines = [
            Text(f"{symbol} {entry.title}", "red" if review.is_destructive(entry) else style),
            *_format_body(map(str, entry.differences), ()),
            *([Text(console.wrap(entry.reason, indent="    "))] if entry.reason else []),
            *_format_body((), entry.statements),
            *(Text(f"    {escape_unprintable(each)}", "bold") for each in entry.manifest_lines),
        ]
        console.out.print(text := Text("\n").join(lines))
        count += len(text.plain.splitlines())
    return count


def _print_denials(group: DenialGroup, *, verbose: bool) -> None:
    symbol, style = _ACTION_SYMBOLS[PlanAction.DENY]
    titles = [Text(f"{symbol} {title}", style) for title in group.titles(verbose=verbose)]
    body = _format_body(group.details(verbose=verbose), group.statements)
    console.out.print(Text("\n").join([*titles, *body]))


def _format_body(details: Iterable[str], statements: Iterable[str]) -> list[Text]:
    """Return the indented lines below a title."""
    lines = [Text(f"    {escape_unprintable(detail)}") for detail in details]
    lines += (Text(f"    {format_statement(statement, indent=' ' * 8)}", "bold") for statement in statements)
    return lines


def _print_notes(review: Review, entries: Iterable[PlanEntry]) -> int:
    """Print each note once, after the resources that have it. Return the number of notes."""
    resources = defaultdict[str, dict[Key, None]](dict)
    for entry in entries:
        for note in entry.notes:
            resources[note][entry.resource] = None
    for note, keys in resources.items():
        console.warning(f"{review.format_names(list(keys))}: {note}")
    return len(resources)
