from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

import typer
import yaml
from rich.text import Text

from freehold.cli import console
from freehold.cli.console import printable
from freehold.cli.plan.entries import Action, Entry

_SIGNS = {
    Action.CREATE: ("+", "green"),
    Action.ALTER: ("~", "yellow"),
    Action.ADOPT: ("&", "cyan"),
    Action.RECREATE: ("±", "red"),
    Action.DROP: ("-", "red"),
    Action.NONE: ("=", "dim"),
    Action.REFUSE: ("!", "red"),
}
"""Symbol and style of each action."""


def summary(entries: Sequence[Entry]) -> str:
    """Summarize a plan in one line."""
    counts = Counter(each.action for each in entries)
    changes = ", ".join(f"{counts[each]} to {each.value}" for each in Action if counts[each] and each.changes)
    refused = f"; {counts[Action.REFUSE]} refused" if counts[Action.REFUSE] else ""
    return f"{changes or 'nothing to do'}{refused}"


def show(entries: Sequence[Entry]) -> None:
    """Print a plan for a terminal."""
    for each in entries:
        sign, style = _SIGNS[each.action]
        console.out.print(Text(f"{sign} {_title(each)}", style))
        for line in _details(each):
            console.out.print(Text(f"    {printable(line)}"))
        for statement in each.statements:
            console.out.print(Text(f"    {printable(statement)};", "bold"))
        for line in _manifest(each).splitlines():
            console.out.print(Text(f"    {printable(line)}", "bold"))
        for note in each.notes:
            console.warning(f"{each.resource}: {note}")
    console.out.print(f"Plan: {summary(entries)}.", markup=False)


def markdown(entries: Sequence[Entry]) -> None:
    """Print a plan as Markdown for a pull request comment."""
    typer.echo(f"### Freehold plan: {summary(entries)}\n")
    told = [each for each in entries if each.action is not Action.NONE or each.why or each.notes]
    if told:
        typer.echo("| | resource | object | why |\n| --- | --- | --- | --- |")
    for each in told:
        cells = (each.action.value, str(each.resource), each.object, "; ".join([*_details(each), *each.notes]))
        typer.echo(f"| {' | '.join(map(_cell, cells))} |")
    if manifests := [_manifest(each) for each in entries if each.manifest is not None]:
        _folded("Objects", "yaml", "---\n".join(manifests).splitlines())
    if statements := [f"{statement};" for each in entries for statement in each.statements]:
        _folded("SQL", "sql", statements)


def _folded(summary: str, language: str, blocks: Sequence[str]) -> None:
    # Comments can contain backticks, so the fence must be longer than any run of them.
    fence = "`" * (1 + max(3, *(_longest_run(each) for each in blocks)))
    opening = f"\n<details><summary>{summary}</summary>\n"
    typer.echo("\n".join([opening, f"{fence}{language}", *map(_lines, blocks), fence]))
    typer.echo("\n</details>")


def _manifest(entry: Entry) -> str:
    """Return the object to create as YAML, or an empty string if there is none."""
    return "" if entry.manifest is None else yaml.safe_dump(entry.manifest, sort_keys=False, width=120)


def _title(entry: Entry) -> str:
    of = f": {entry.object}" if entry.object else ""
    return printable(f"{entry.action.value} {entry.resource}{of}")


def _details(entry: Entry) -> list[str]:
    return [*map(str, entry.differences), *([entry.why] if entry.why else [])]


def _cell(text: str) -> str:
    return printable(text).replace("\\", "\\\\").replace("|", "\\|").replace("<", "&lt;").replace("@", "&#64;")


def _lines(statement: str) -> str:
    return "\n".join(map(printable, statement.split("\n")))


def _longest_run(text: str) -> int:
    return max((len(run) for run in "".join(each if each == "`" else " " for each in text).split()), default=0)
