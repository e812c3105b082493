"""A plan for a terminal: the risks, what is not known, the changes, the denials and a closing line."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from rich.text import Text

from freehold_cli.library import console
from freehold_cli.library.console import escape_unprintable
from freehold_cli.library.planner.review.denials import DenialGroup, group_denials
from freehold_cli.library.planner.review.sections import prerequisite_section, risk_sections, unknown_section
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
    lines = _print_sections(risks)
    lines += _print_sections(section for section in (prerequisite_section(review), unknown) if section.items)
    if shown and (lines or review.denied):
        console.out.print("Changes", style="bold")
    lines += _print_entries(review, shown)
    if risks and shown and console.out.is_terminal and lines >= console.out.height:
        console.out.print()
        _print_sections(risks)
    if review.omission:
        console.out.print(review.omission, style="dim", markup=False)
    if review.denied:
        console.out.print("\nDenied" if shown else "Denied", style="bold")
        for group in group_denials(review.denied):
            _print_denials(group, verbose=review.verbose)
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
        _print_notes(entry)
        count += len(text.plain.splitlines()) + len(entry.notes)
    return count


def _print_denials(group: DenialGroup, *, verbose: bool) -> None:
    symbol, style = _ACTION_SYMBOLS[PlanAction.DENY]
    titles = [Text(f"{symbol} {title}", style) for title in group.titles(verbose=verbose)]
    body = _format_body(group.details(verbose=verbose), group.statements)
    console.out.print(Text("\n").join([*titles, *body]))
    for entry in group.entries:
        _print_notes(entry)


def _format_body(details: Iterable[str], statements: Iterable[str]) -> list[Text]:
    """Return the indented lines below a title."""
    lines = [Text(f"    {escape_unprintable(detail)}") for detail in details]
    lines += (Text(f"    {format_statement(statement, indent=' ' * 8)}", "bold") for statement in statements)
    return lines


def _print_notes(entry: PlanEntry) -> None:
    for note in entry.notes:
        console.warning(f"{entry.resource}: {note}")
