from __future__ import annotations

from collections.abc import Iterator

from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.error_table.row import KnownError
from freehold.snowflake.error_table.table import KNOWN_ERRORS, SQLSTATES

_ERRORS_PREFACE = """# Snowflake errors

Conditions show the number, SQLSTATE and text of a Snowflake error. Freehold classifies an error by its number, or
failing that by its text or SQLSTATE. Snowflake publishes no list of errors, so this one is based on its documentation
and its own clients. Numbers with an asterisk are known only from third parties.
"""


def errors_page() -> str:
    """Return the Snowflake error reference in Markdown."""
    return "\n".join([_ERRORS_PREFACE, *(line for error_class in ErrorClass for line in _error_section(error_class))])


def _error_section(error_class: ErrorClass) -> Iterator[str]:
    yield f"## {error_class.value.capitalize()}"
    yield ""
    yield f"What Freehold does: {error_class.action}."
    yield ""
    if states := SQLSTATES.get(error_class):
        yield f"SQLSTATE of unknown numbers: {', '.join(f'`{state}`' for state in states)}."
        yield ""
    if rows := KNOWN_ERRORS.get(error_class):
        yield "| Number or text | What is the matter | What helps |"
        yield "| --- | --- | --- |"
        # Errors that are matched by message sort last.
        for row in sorted(rows, key=lambda row: row.numbers or (10**6,)):
            yield f"| {_format_error_key(row)} | {row.description} | {row.remedy} |"
        yield ""


def _format_error_key(row: KnownError) -> str:
    """Format the error numbers or message patterns that identify an error."""
    if row.pattern:
        patterns = row.pattern.replace(".*", "…").replace("\\", "").split("|")
        return " or ".join(f"“{text}”" for text in patterns)
    return ", ".join(f"{number:06d}{'*' if row.unconfirmed else ''}" for number in row.numbers)
