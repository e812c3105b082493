"""A plan as a pull request comment: the risks, what is not known, the changes by kind, and the denials.

Text from manifests, the cluster and the account appears only inside code blocks, where GitHub renders no link, image,
HTML or mention. A comment that would be too long loses details first, then the entries that matter least. The
risks are shortened last.
"""

from __future__ import annotations

import re
import textwrap
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import chain

from freehold_cli.library.console import escape_unprintable
from freehold_cli.library.planner.review.denials import DenialGroup, group_denials
from freehold_cli.library.planner.review.sections import prerequisite_section, risk_sections, unknown_section
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planning.output import PlanAction, PlanEntry, format_statement
from freehold_cli.library.planning.sections import WIDTH, Section, list_section

MAX_COMMENT_SIZE = 65_000
"""Size limit in UTF-8 bytes. GitHub allows 65,536 characters, which leaves room for a marker and a link."""

_FENCE = "````"
_SHORT_LINE, _LONG_ENTRY = 300, 4_000
"""Characters that remain of a line and of an entry if the comment would be too long."""
_RESERVED_ITEMS = 10
"""Number of items of a section of risks, denials or warnings that no other section displaces."""
_NOTICE_SIZE = 120
"""Size that is reserved for each line which counts omissions."""
_CATEGORIES = ("Rename", "Alter", "Create", "Adopt", "Notes on unchanged")
"""The collapsed changes, most important first."""


@dataclass(slots=True)
class _Item:
    """The text for `count` entries in three lengths. `shown` is the one in the comment, and empty for none."""

    brief: str
    medium: str
    full: str
    count: int = 1
    shown: str = ""


@dataclass(frozen=True, slots=True)
class _Section:
    """A code block with a title that contains no user input."""

    title: str
    items: Sequence[_Item]
    collapsed: bool = False
    language: str = "sql"

    def render(self) -> str:
        title = f"{self.title} ({sum(each.count for each in self.items):,})"
        shown = "".join(each.shown for each in self.items)
        parts = [f"{_FENCE}{self.language}\n{shown}{_FENCE}"] if shown else []
        if omitted := sum(each.count for each in self.items if not each.shown):
            parts.append(f"**{omitted:,} of these did not fit in this comment.**")
        if self.collapsed:
            return "\n\n".join([f"<details><summary>{title}</summary>", *parts, "</details>"])
        return "\n\n".join([f"#### {title}", *parts])


def format_markdown(review: Review) -> str:
    """Return a comment of at most `MAX_COMMENT_SIZE` bytes."""
    opening = [
        *map(_text_section, risk_sections(review)),
        _text_section(prerequisite_section(review)),
        _text_section(unknown_section(review)),
        _text_section(list_section("Warnings", "!", review.plan.warnings)),
    ]
    denials = [_denial_item(group, verbose=review.verbose) for group in group_denials(review.denied)]
    denied = _Section("Denied", denials)
    # A drop of a whole object usually matters more than that of a grant.
    destructive = sorted(filter(review.is_destructive, review.shown), key=_only_revokes)
    first = _Section("Destructive changes", [*map(_entry_item, destructive)])
    others = [each for each in review.shown if not review.is_destructive(each)]
    categories = [_collapsed_sections(name, others) for name in _CATEGORIES]
    sections = [each for each in (*opening, first, *chain(*categories), denied) if each.items]
    account = re.sub(r"[^\w.-]", "", review.plan.declared_account)
    head = f"### Freehold plan{f' for `{account}`' if account else ''}: {review.headline}"
    closing = [_count_table(review.plan.entries), review.omission, review.skipped]

    def render(*tail: str) -> str:
        return "\n\n".join(filter(None, [head, *(each.render() for each in sections), *closing, *tail]))

    items = [item for each in sections for item in each.items]
    for each in items:
        each.shown = each.full
    if _size(whole := render()) < MAX_COMMENT_SIZE:
        return whole
    for each in items:
        each.shown = ""
    notice = "**This comment is shortened.** Run `freehold plan` without `--output markdown` for the complete plan."
    room = MAX_COMMENT_SIZE - _size(render(notice)) - len(sections) * len(f"{_FENCE}diff\n{_FENCE}\n\n") - _NOTICE_SIZE
    essential = [*opening, denied]
    groups = [
        [item for section in essential for item in section.items[:_RESERVED_ITEMS]],
        *sorted((section.items for section in essential), key=len),
        first.items,
        *([item for each in category for item in each.items] for category in categories),
    ]
    room = _fill(((each, each.brief) for each in groups[0]), room)
    for group in groups[1:]:
        room = _fill(((each, each.brief) for each in group if not each.shown), room)
        room = _fill(((each, each.medium) for each in group if each.shown), room)
    _fill(((each, each.full) for each in items if each.shown), room)
    return render(notice)


def _fill(candidates: Iterable[tuple[_Item, str]], room: int) -> int:
    """Show each text that fits into `room` bytes, and return the remaining room."""
    for item, text in candidates:
        if (growth := _size(text) - _size(item.shown)) <= room:
            item.shown, room = text, room - growth
    return room


def _size(text: str) -> int:
    return len(text.encode())


def _only_revokes(entry: PlanEntry) -> bool:
    return bool(entry.statements) and all(each.startswith("REVOKE") for each in entry.statements)


def _count_table(entries: Sequence[PlanEntry]) -> str:
    """Return the number of entries for each kind and action, or an empty string if nothing changes."""
    counts = Counter[tuple[str, PlanAction]](
        (each.resource.kind, each.action) for each in entries if each.action is not PlanAction.NONE
    )
    actions = [each for each in PlanAction if any(action is each for _, action in counts)]
    rows = [
        ["Kind", *(each.value.capitalize() for each in actions)],
        ["---", *["--:"] * len(actions)],
        *([kind, *(str(counts[kind, each] or "") for each in actions)] for kind in sorted({k for k, _ in counts})),
    ]
    return "\n".join(f"| {' | '.join(row)} |" for row in rows) if counts else ""


def _collapsed_sections(category: str, entries: Iterable[PlanEntry]) -> list[_Section]:
    """Return one section for each kind that has entries of the category."""
    kinds: dict[str, list[_Item]] = {}
    for each in (each for each in entries if _category(each) == category):
        kinds.setdefault(each.resource.kind, []).append(_entry_item(each))
    # Small sections come first, so that thousands of grants do not displace one warehouse.
    ordered = sorted(kinds, key=lambda kind: (len(kinds[kind]), kind))
    return [_Section(f"{category} {kind}", kinds[kind], collapsed=True) for kind in ordered]


def _category(entry: PlanEntry) -> str:
    if entry.action is PlanAction.NONE:
        return "Notes on unchanged"
    return entry.action.capitalize()


def _text_section(section: Section) -> _Section:
    return _Section(section.title, [_item(each, each) for each in section.items], language="diff")


def _item(brief: str, full: str) -> _Item:
    return _Item(f"{_shorten(brief, _SHORT_LINE)}\n", f"{_shorten(full, _LONG_ENTRY)}\n", f"{full}\n")


def _entry_item(entry: PlanEntry) -> _Item:
    title = f"-- {entry.title}"
    lines = [title, *_comments(entry.details), *_comments(f"note: {each}" for each in entry.notes)]
    lines += (format_statement(each, indent="    ") for each in entry.statements)
    lines += (f"    {escape_unprintable(each)}" for each in entry.manifest_lines)
    return _item(title, "\n".join(lines))


def _denial_item(group: DenialGroup, *, verbose: bool) -> _Item:
    """Return the item of one cause. Its shortest form has the first resource and the start of the reason."""
    titles = [f"-- {title}" for title in group.titles(verbose=verbose)]
    lines = list(_comments(group.details(verbose=verbose)))
    lines += (format_statement(statement, indent="    ") for statement in group.statements)
    lines += _comments(dict.fromkeys(f"note: {note}" for entry in group.entries for note in entry.notes))
    explanation = "\n".join(lines)

    def shorten(listed: Sequence[str], length: int) -> str:
        return "\n".join([*(_shorten(title, _SHORT_LINE) for title in listed), _shorten(explanation, length), ""])

    others = [f"-- and {len(group.causes) - 1:,} more"] if group.causes[1:] else []
    brief = shorten([titles[0], *others], _SHORT_LINE)
    medium = shorten([f"-- {title}" for title in group.titles(verbose=False)], _LONG_ENTRY)
    return _Item(brief, medium, "\n".join([*titles, explanation, ""]), len(group.entries))


def _comments(texts: Iterable[str]) -> Iterator[str]:
    """Yield the lines of SQL comments. A code block does not wrap long lines."""
    for each in texts:
        yield from textwrap.wrap(
            escape_unprintable(each),
            WIDTH,
            initial_indent="--   ",
            subsequent_indent="--     ",
            break_long_words=False,
            break_on_hyphens=False,
        )


def _shorten(text: str, length: int) -> str:
    return text if len(text) <= length else f"{text[:length]} [{len(text) - length:,} more characters]"
