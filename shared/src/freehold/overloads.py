from __future__ import annotations

import re

from freehold import datatypes
from freehold.identifiers import quote
from freehold.identity import split_arguments
from freehold.observation import Row

_MARK = re.compile(r"(?:(?:IN|INPUT|OUT|OUTPUT|DEFAULT) )+")
_NAMED = re.compile(r'(?:"(?:[^"]|"")+"|\S+) +(.+)')


def shown(row: Row) -> tuple[str, ...] | None:
    """Return the signature of a SHOW row of a function or procedure, or None if it cannot be parsed.

    The `arguments` column of SHOW USER FUNCTIONS and SHOW PROCEDURES has the form `F(NUMBER, DEFAULT VARCHAR) RETURN
    FLOAT`. Some accounts have included lengths (BCR-1944), so each type is fully parsed.
    """
    found = _listed(row)
    return None if found is None else tuple(_type(each) for each in found)


def optional(row: Row) -> tuple[bool, ...] | None:
    """Return whether each argument has a default, or None if the row cannot be parsed."""
    found = _listed(row)
    return None if found is None else tuple("DEFAULT " in _marks(each) for each in found)


def _listed(row: Row) -> tuple[str, ...] | None:
    name, text = str(row.get("name")), str(row.get("arguments"))
    # Skip the name as a whole, because it may contain parentheses or commas.
    start = next((len(each) for each in (name, quote(name)) if text.startswith(f"{each}(")), None)
    if start is None:
        return None
    depth = 0
    for at in range(start, len(text)):
        depth += (text[at] == "(") - (text[at] == ")")
        if not depth:
            return split_arguments(text[start + 1 : at].strip())
    return None


def _marks(argument: str) -> str:
    found = _MARK.match(argument)
    return found[0] if found else ""


def _type(argument: str) -> str:
    text = argument.removeprefix(_marks(argument))
    found = datatypes.read(text)
    named = None if found.known else _NAMED.fullmatch(text)
    return datatypes.read(named[1]).signature if named else found.signature
