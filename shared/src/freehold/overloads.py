from __future__ import annotations

import re

from freehold import datatypes
from freehold.identifiers import quote
from freehold.identity import split_arguments
from freehold.observation import Row

_ARGUMENT_MODIFIERS = re.compile(r"(?:(?:IN|INPUT|OUT|OUTPUT|DEFAULT) )+")
_NAMED_ARGUMENT = re.compile(r'(?:"(?:[^"]|"")+"|\S+) +(.+)')


def parse_argument_types(row: Row) -> tuple[str, ...] | None:
    """Return the signature of a SHOW row of a function or procedure, or None if it cannot be parsed.

    The `arguments` column of SHOW USER FUNCTIONS and SHOW PROCEDURES has the form `F(NUMBER, DEFAULT VARCHAR) RETURN
    FLOAT`. Some accounts have included lengths (BCR-1944), so each type is fully parsed.
    """
    arguments = _parse_argument_list(row)
    return None if arguments is None else tuple(_parse_argument_type(each) for each in arguments)


def parse_optional_flags(row: Row) -> tuple[bool, ...] | None:
    """Return whether each argument has a default, or None if the row cannot be parsed."""
    arguments = _parse_argument_list(row)
    return None if arguments is None else tuple("DEFAULT " in _argument_modifiers(each) for each in arguments)


def _parse_argument_list(row: Row) -> tuple[str, ...] | None:
    name, text = str(row.get("name")), str(row.get("arguments"))
    # Skip the name as a whole, because it may contain parentheses or commas.
    start = next((len(each) for each in (name, quote(name)) if text.startswith(f"{each}(")), None)
    if start is None:
        return None
    depth = 0
    for index in range(start, len(text)):
        depth += (text[index] == "(") - (text[index] == ")")
        if not depth:
            return split_arguments(text[start + 1 : index].strip())
    return None


def _argument_modifiers(argument: str) -> str:
    matched = _ARGUMENT_MODIFIERS.match(argument)
    return matched[0] if matched else ""


def _parse_argument_type(argument: str) -> str:
    text = argument.removeprefix(_argument_modifiers(argument))
    data_type = datatypes.parse_observed(text)
    named = None if data_type.known else _NAMED_ARGUMENT.fullmatch(text)
    return datatypes.parse_observed(named[1]).signature if named else data_type.signature
