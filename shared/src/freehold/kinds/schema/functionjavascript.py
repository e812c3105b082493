"""The FunctionJavascript kind."""

from __future__ import annotations

import re
from collections.abc import Iterator

from freehold.kinds import routines, sources

_LEXEMES = re.compile(
    r"""
      //[^\n]* | /\*.*?\*/ | '(?:\\.|[^'\\])*' | "(?:\\.|[^"\\])*"
    | `(?P<template>(?:\\.|[^`\\])*)`
    | \.\s*[\w$]+
    | (?P<name>[^\W\d][\w$]*|\$[\w$]*)
    """,
    re.VERBOSE | re.DOTALL,
)
_EMBEDDED = re.compile(r"\$\{([^}]*)\}")


class FunctionJavascriptSpec(routines.FunctionSpec):
    """A function whose source is JavaScript."""

    comment: str | None = routines.comment("user-defined function")
    """A note for people."""
    body: str = sources.body()
    """The source, which sees each argument by its exact name: X of an argument X."""


_REFUSED = frozenset({"NUMBER", "TIME", "DECFLOAT"})


def _faults(spec: FunctionJavascriptSpec) -> Iterator[str]:
    yield from routines.faults(spec)
    yield from routines.refused_types(spec, "JavaScript", _REFUSED, "use FLOAT for numbers, VARCHAR for times")


def _names(source: str) -> Iterator[str]:
    """Yield the identifiers in JavaScript source, excluding property names, string literals and comments."""
    for found in _LEXEMES.finditer(source):
        if found["name"]:
            yield found["name"]
        for embedded in _EMBEDDED.findall(found["template"] or ""):
            yield from _names(embedded)


def _advice(spec: FunctionJavascriptSpec) -> Iterator[str]:
    names = set(_names(spec.body))
    for at, each in enumerate(spec.arguments or ()):
        alike = sorted(name for name in names if name.upper() == each.name.upper())
        if alike and each.name not in names:
            yield (
                f"spec.arguments[{at}].name: the body has {alike[0]}, and JavaScript knows the argument as {each.name} "
                "alone: write it so in the body"
            )


FUNCTION_JAVASCRIPT = routines.routine(
    FunctionJavascriptSpec,
    "FUNCTION",
    "JAVASCRIPT",
    words="LANGUAGE JAVASCRIPT",
    short_name="fjs",
    faults=lambda spec: tuple(_faults(spec)),
    advice=lambda spec: tuple(_advice(spec)),
)
