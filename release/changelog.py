"""The form of a release's section in `CHANGELOG.md`.

It opens with the few changes that act by themselves, so that a user who reads nothing else loses no access or data.
"""

import re
from collections.abc import Iterator

BEFORE_UPGRADE, BREAKING = "Before you upgrade", "Breaking changes"
STEP = "Upgrade step:"
"""Starts the upgrade step in an entry."""
MAX_BEFORE_UPGRADE = 10
_FREE_FORM = "0.1.0"
"""The only version whose section has another form."""

_COMMAND = re.compile(r"(?:`|```\w* )(?:freehold|kubectl|helm|git|grep|psql|SHOW|SELECT|DESCRIBE) \S")
"""Code that starts with a program or a query. The name of a field is code too, but shows nothing."""


def form_errors(changelog: str) -> Iterator[str]:
    """Yield a message for each violation of the form."""
    for version, section in _sections(changelog, "##"):
        if version.split()[0] != _FREE_FORM:
            yield from (f"CHANGELOG.md, {version}: {error}" for error in _section_errors(section))


def _section_errors(section: str) -> Iterator[str]:
    headings = [heading for heading, _ in _sections(section, "###")]
    if headings[:1] != [BEFORE_UPGRADE]:
        yield f"the first heading must be '### {BEFORE_UPGRADE}', even if it has no items."
    items = _entries_under(section, BEFORE_UPGRADE)
    if len(items) > MAX_BEFORE_UPGRADE:
        yield (
            f"{BEFORE_UPGRADE!r} has {len(items)} items, and may have {MAX_BEFORE_UPGRADE}. Keep only what changes "
            f"access, data or availability by itself, and move a break that only gives an error to {BREAKING!r}."
        )
    for item in items:
        if not _COMMAND.search(item):
            yield f"{item[:60]!r} has no command that shows whether it applies. Add one, such as `freehold plan --all`."
    for entry in _entries_under(section, BREAKING):
        if not _has_step(entry):
            yield f"{entry[:60]!r} has no step. Add {STEP!r} and one sentence."


def upgrade_entries(changelog: str, released: str) -> list[str]:
    """Return the entries with an upgrade step that are newer than a released version, and under a heading for steps.

    An older entry does not count: a field that was restricted once must be named again if it is removed.
    """
    later = re.split(rf"^## {re.escape(released)}(?!\S)", changelog, flags=re.MULTILINE)[0]
    sections = [section for _, section in _sections(later, "##")]
    entries = (entry for section in sections for entry in _entries_under(section, BEFORE_UPGRADE, BREAKING))
    return [entry for entry in entries if _has_step(entry)]


def _has_step(entry: str) -> bool:
    return bool(entry.partition(STEP)[2].strip())


def _sections(text: str, level: str) -> list[tuple[str, str]]:
    """Return each heading of a level, such as `##`, with the text up to the next one."""
    _, *parts = re.split(rf"^{level} +(.*\S) *$", text, flags=re.MULTILINE)
    return list(zip(parts[::2], parts[1::2], strict=True))


def _entries_under(section: str, *headings: str) -> list[str]:
    """Return the list items under some headings, each as one line. A nested item counts as one of its own."""
    marker = r" *(?:[-*]|\d+\.) "
    text = "\n".join(body for heading, body in _sections(section, "###") if heading in headings)
    entries = re.findall(rf"^{marker}(.*(?:\n+(?!{marker}) +.*)*)", text, re.MULTILINE)
    return [" ".join(entry.split()) for entry in entries]
