"""The JavaScript language, for functions and procedures."""

from __future__ import annotations

import re
from collections.abc import Iterator

from freehold.api.text import SqlText
from freehold.snowflake.kinds.common.argument_names import with_exact_names
from freehold.snowflake.kinds.routines import _common

_TOKENS = re.compile(
    r"""
      //[^\n]* | /\*.*?\*/ | '(?:\\.|[^'\\])*' | "(?:\\.|[^"\\])*"
    | `(?P<template>(?:\\.|[^`\\])*)`
    | \.\s*[\w$]+
    | (?P<name>[^\W\d][\w$]*|\$[\w$]*)
    """,
    re.VERBOSE | re.DOTALL,
)
_TEMPLATE_EXPRESSION = re.compile(r"\$\{([^}]*)\}")


class JavascriptSpec(_common.RoutineSpec):
    """Fields of a routine written in JavaScript."""

    body: SqlText = _common.body_field(required=True)
    """JavaScript source code. It must refer to each argument by its declared name, or by that name in uppercase."""

    @staticmethod
    def uses_exactly(body: str, name: str) -> bool:
        """Return True unless the body uses the uppercase name. `name` can then be a local variable."""
        names = set(_identifiers(body))
        return name in names and name.upper() not in names


def _identifiers(source: str) -> Iterator[str]:
    """Yield the identifiers in JavaScript source, excluding property names, string literals and comments."""
    for match in _TOKENS.finditer(source):
        if match["name"]:
            yield match["name"]
        for embedded in _TEMPLATE_EXPRESSION.findall(match["template"] or ""):
            yield from _identifiers(embedded)


def _warnings(spec: JavascriptSpec) -> Iterator[str]:
    names = set(_identifiers(spec.body))
    for index, argument in enumerate(with_exact_names(spec.arguments, spec.body, spec.uses_exactly) or ()):
        case_variants = sorted(name for name in names if name.upper() == argument.name.upper())
        if case_variants and argument.name not in names:
            yield (
                f"spec.arguments[{index}].name: the body uses {case_variants[0]}, but JavaScript is case-sensitive; "
                f"use {argument.name} in the body"
            )


JAVASCRIPT = _common.Language[JavascriptSpec](
    name="JavaScript", unsupported_types={"NUMBER": "FLOAT", "DECFLOAT": "FLOAT", "TIME": "VARCHAR"}, warnings=_warnings
)
