from __future__ import annotations

import ast
import inspect
from itertools import pairwise

from freehold.lifecycle.reasons import RETRYABLE, WAITING, Reason

_REASONS_PREFACE = """# Reasons: Snowflake

Every reason that a [condition](conditions.md) or event of a Snowflake resource can have. The condition's message names
the field, object or privilege concerned. See also [Troubleshooting](../operations/troubleshooting.md),
[Snowflake errors](errors.md) and the [reasons of PostgreSQL resources](postgresql-reasons.md).
"""
_ACTION_REQUIRED, _RETRIED, _WAITING, _NORMAL = (
    "Action required",
    "Retried automatically",
    "Waiting",
    "Normal operation",
)


def reasons_page() -> str:
    """Return the reference of condition reasons in Markdown, built from the docstrings of the `Reason` members.

    Raises:
        KeyError: A reason has no docstring.
    """
    docstrings = _reason_docstrings()
    tables: dict[str, list[str]] = {title: [] for title in (_ACTION_REQUIRED, _RETRIED, _WAITING, _NORMAL)}
    for reason in sorted(Reason):
        meaning, _, remedy = docstrings[reason].partition(" Remedy: ")
        cells = filter(None, (f"`{reason}`", meaning, remedy))
        tables[_reason_section(reason) if remedy else _NORMAL].append(f"| {' | '.join(cells)} |")
    lines = [_REASONS_PREFACE]
    for title, rows in tables.items():
        headings = ["Reason", "Meaning", *(() if title == _NORMAL else ("What to do",))]
        lines += [f"## {title}", "", f"| {' | '.join(headings)} |", "| --- " * len(headings) + "|", *rows, ""]
    return "\n".join(lines)


def _reason_section(reason: Reason) -> str:
    return _RETRIED if reason in RETRYABLE else _WAITING if reason in WAITING | {Reason.IN_USE} else _ACTION_REQUIRED


def _reason_docstrings() -> dict[object, str]:
    # Parse the source, because Python does not keep attribute docstrings.
    [declaration] = ast.parse(inspect.getsource(Reason)).body
    docstrings: dict[object, str] = {}
    for pair in pairwise(ast.iter_child_nodes(declaration)):
        match pair:
            case ast.Assign(value=ast.Constant(value=reason)), ast.Expr(value=ast.Constant(value=str(text))):
                docstrings[reason] = " ".join(text.split())
    return docstrings
