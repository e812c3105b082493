from __future__ import annotations

from collections.abc import Iterator

from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.error_table.row import Row
from freehold.snowflake.error_table.table import SQLSTATES, TABLE

_PREFACE = """# Snowflake errors

Conditions show the number, SQLSTATE and text of a Snowflake error. Freehold classifies an error by its number, or
failing that by its text or SQLSTATE. Snowflake publishes no list of errors, so this one is based on its documentation
and its own clients. Numbers with an asterisk are known only from third parties.
"""


def page() -> str:
    """Return the Snowflake error reference in Markdown."""
    return "\n".join([_PREFACE, *(line for kind in ErrorClass for line in _section(kind))])


def _section(kind: ErrorClass) -> Iterator[str]:
    yield f"## {kind.value.capitalize()}"
    yield ""
    yield f"What Freehold does: {kind.action}."
    yield ""
    if states := SQLSTATES.get(kind):
        yield f"SQLSTATE of unknown numbers: {', '.join(f'`{state}`' for state in states)}."
        yield ""
    if rows := TABLE.get(kind):
        yield "| Number or text | What is the matter | What helps |"
        yield "| --- | --- | --- |"
        # Errors that are matched by message sort last.
        for row in sorted(rows, key=lambda row: row.numbers or (10**6,)):
            yield f"| {_sign(row)} | {row.about} | {row.advice} |"
        yield ""


def _sign(row: Row) -> str:
    """Format the error numbers or message patterns that identify an error."""
    if row.pattern:
        texts = row.pattern.replace(".*", "…").replace("\\", "").split("|")
        return " or ".join(f"“{text}”" for text in texts)
    return ", ".join(f"{number:06d}{'*' if row.reported else ''}" for number in row.numbers)
