"""`python -m release.compatibility`: fail if the checkout breaks a program that follows the newest release's docs."""

import re
import tempfile
from pathlib import Path

import typer

from release import REPOSITORY, checkout, interfaces
from release.changelog import BREAKING, STEP, form_errors, upgrade_entries
from release.narrowing import Break
from release.releases import Release, read_releases

ALL_KINDS = "all kinds"
"""Replaces the names of the kinds in an entry about a field that many of them have."""


def check(root: Path, release: Release) -> str:
    """Compare a checkout with a release, and return the result as a message.

    Raises:
        SystemExit: The release cannot be read, a level has changed, or the changelog lacks a break, a step or its form.
    """
    with tempfile.TemporaryDirectory() as folder:
        try:
            released = checkout.export(release, Path(folder), *interfaces.PATHS, repository=root)
        except checkout.MissingHistory as error:
            raise SystemExit(str(error)) from error
        changed_levels = list(interfaces.level_changes(released, root))
        breaks = list(interfaces.breaks(released, root))
    changelog = (root / "CHANGELOG.md").read_text()
    entries = upgrade_entries(changelog, release.version)
    unnamed = [change for change in breaks if not any(is_named(change, entry) for entry in entries)]
    problems = []
    if changed_levels:
        problems += changed_levels
        problems.append("An upgrade would grant or revoke these privileges. Use a new level or a new field instead.")
    if unnamed:
        problems += (f"{change} (name {_format_names(change)})" for change in unnamed)
        problems.append(
            f"These changes can break users of {release.version} ({release.short_commit}). Undo them, or give each an "
            f"entry under {BREAKING!r} in CHANGELOG.md with those names, followed by {STEP!r} and the step."
        )
    problems += form_errors(changelog)
    if problems:
        raise SystemExit("\n".join(problems))
    return f"Compatible with {release.version} ({release.short_commit}). Breaks named in CHANGELOG.md: {len(breaks)}."


def is_named(change: Break, entry: str) -> bool:
    """Return True if an entry has the kind of a change, and its other names as code."""
    code = " ".join(re.findall(r"`([^`]*)`", entry))
    has_kind = not change.kind or _has_word(entry, change.kind) or (bool(change.names) and ALL_KINDS in entry)
    return has_kind and all(_has_word(code, name) for name in change.names)


def _has_word(text: str, word: str) -> bool:
    return bool(re.search(rf"(?<![\w-]){re.escape(word)}(?![\w-])", text))


def _format_names(change: Break) -> str:
    return ", ".join(filter(None, (change.kind, *(f"`{name}`" for name in change.names))))


if __name__ == "__main__":
    typer.echo(check(REPOSITORY, read_releases()[-1]))
