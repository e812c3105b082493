"""Checks that a statement parses as intended: as a single statement with exactly the names and strings of the spec."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache

from freehold.identifiers import InvalidName, split
from freehold.kinds.file_formats import decode_escapes
from freehold.sql import Sql
from freehold_devstack.snowflake.errors import SqlError
from freehold_devstack.snowflake.objects import load
from freehold_devstack.snowflake.statements import parse
from freehold_devstack.snowflake.tokens import Token, TokenKind, tokenize
from tests.properties.specs import MARK

TYPES = load()
_OF_OTHERS = {
    2: "the endpoint doesn't have that yet",
    904: "SQL that people wrote names a column that isn't there",
    2025: "a list names a column twice, which Snowflake alone refuses so far",
    2263: "SQL that people wrote is no default",
    11201: "SQL that people wrote has another value each time",
    11202: "SQL that people wrote has a subquery",
    2023: "SQL that people wrote has another type",
}
"""Error numbers that do not indicate a defect in Freehold, with the reason."""
_OF_PEOPLE = ("Invalid expression [", "Invalid WHEN condition [", "Invalid collation specification")
"""Message fragments of errors caused by user-written SQL."""
_TEXTS = frozenset({TokenKind.QUOTED, TokenKind.STRING})
_TAME = re.compile(rf"{MARK}(?:A|R[0-9A-F]{{8}}N)\d{{4}}Z+", re.IGNORECASE)
_tame_tokens = lru_cache(maxsize=256)(tokenize)


def _named(text: str) -> str:
    """Parse a string as an SQL identifier. Unquoted identifiers are converted to uppercase."""
    try:
        return split(text)[0]
    except InvalidName:
        return text.upper()


_FORMS: tuple[Callable[[str], str], ...] = (
    str,
    str.upper,  # a login name
    lambda text: text.replace('"', '""'),  # a name inside a string that is parsed as SQL again
    lambda text: text.replace("\\", "_"),  # a SHOW ... LIKE pattern
    _named,  # a user-written SQL identifier
    lambda text: _named(text).replace('"', '""'),  # such an identifier inside such a string
    decode_escapes,  # a file format option, which may be an escape sequence
)
"""Forms that a string may take in a literal or quoted name. Case-insensitive values also appear in lowercase."""


class Misread(AssertionError):
    """A statement does not parse as intended."""


def check(statement: Sql) -> None:
    """Assert that the emulator can parse a statement.

    Raises:
        MisparsedError: Parsing failed for a reason other than the ignored ones.
    """
    try:
        parse(statement.text, TYPES)
    except SqlError as error:
        if error.number in _OF_OTHERS or any(each in error.message for each in _OF_PEOPLE):
            return
        raise Misread(f"{error.code} {error.message}\n{statement.text!r}") from error


def compare(tame: Sql, hostile: Sql, texts: Mapping[str, str]) -> None:
    """Assert that a statement with hostile strings has the same tokens as its version with placeholders.

    Args:
        strings: The hostile string for each placeholder.

    Raises:
        MisparsedError: The statements differ in anything other than these strings.
    """
    check(hostile)
    meant, read = _tame_tokens(tame.text), tokenize(hostile.text)
    if [each.kind for each in meant] != [each.kind for each in read]:
        raise Misread(f"it has other parts than {tame.text!r}\n{hostile.text!r}")
    pairs = zip(meant, read, strict=True)
    unlike = [(one, other) for one, other in pairs if one.value != other.value or MARK in one.value]
    # Ignore the order, because lists may be sorted.
    left = Counter((each.kind, each.value) for _, each in unlike)
    for each, _ in unlike:
        found = next((value for value in _replaced(each, texts) if left[each.kind, value]), None)
        if found is None:
            raise Misread(f"nothing in it is {each.text!r} of {tame.text!r}\n{hostile.text!r}")
        left[each.kind, found] -= 1


def _replaced(token: Token, texts: Mapping[str, str]) -> Iterator[str]:
    """Yield the possible values of a token after its placeholders are replaced by hostile strings."""
    value = token.value
    if token.kind in _TEXTS and (marks := _TAME.findall(value)):
        held = [(each.upper(), texts[each.upper()]) for each in marks]
        for form in _FORMS:
            found = value
            for tame, hostile in held:
                found = found.replace(tame, form(hostile)).replace(tame.lower(), form(hostile).lower())
            yield found
    else:
        yield value
