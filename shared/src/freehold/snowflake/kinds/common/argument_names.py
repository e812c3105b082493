"""The argument names of policies and routines: their case, and their form in the output of DESCRIBE.

A name follows the rules of SQL: it is converted to uppercase unless it needs quotes or is written in double quotes. It
also keeps its case if the body refers to it in that case-sensitive spelling, so that every body finds its arguments.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Iterable, Sequence
from typing import Any

from freehold.base.identifiers import MAX_LENGTH, needs_quotes, quote, unquote
from freehold.snowflake.sql import datatypes, lexer

ExactNames = Callable[[str], Collection[str]]
"""Returns the names that a body refers to in their case-sensitive spelling."""

_DDL_HEADER = re.compile(r'(?:"[^"]*+"|[^"(]|(?!))*+\(')
_DDL_ARGUMENT = re.compile(r'((?:"(?:[^"]|"")++"|[^" ]++) (?:(?! DEFAULT ).|(?!))++)(?: DEFAULT (.+))?', re.DOTALL)
_TYPE_DELIMITER = re.compile(r'"[^"]*"|[(),]')


def quoted_names(body: str) -> Collection[str]:
    """Return the quoted identifiers of a SQL body. If it is not valid SQL, return all text between double quotes."""
    if '"' not in body:
        return ()
    try:
        return {unquote(each) for each in set(lexer.tokenize(body).texts) if each.startswith('"')}
    except lexer.InvalidBody:
        return set(body.split('"')[1:-1])


def with_exact_names(arguments: Sequence[Any] | None, body: str, exact_names: ExactNames = quoted_names) -> Any:
    """Return the arguments with the names that they have in Snowflake, or None if `arguments` is None."""
    used = exact_names(body) if any(each.name != each.name.upper() for each in arguments or ()) else ()

    def exact(name: str) -> str:
        if len(name) > len('""') and quote(unquote(name)) == name:
            return unquote(name)
        return name if not name.isascii() or name in used or needs_quotes(name.upper()) else name.upper()

    return arguments and [each.model_copy(update={"name": exact(each.name)}) for each in arguments]


def described_types(signature: str, names: Iterable[str]) -> list[str] | None:
    """Return the types in a signature such as `(A NUMBER(9, 2), B DATE)`, or None if it has other argument names.

    Snowflake may print a name with any punctuation and without quotes, so only the expected name shows where it ends.
    """
    signature = signature.strip()
    if not (signature.startswith("(") and signature.endswith(")")):
        return None
    expected, arguments = list(names), signature[1:-1]
    # White space after the parenthesis may be the start of the first name.
    if not (expected and arguments.startswith(f"{expected[0]} ")):
        arguments = arguments.lstrip()
    # With a separator before each argument, the first one needs no special case.
    text, position, types = f", {arguments}", 0, list[str]()
    for name in expected:
        printed = next((each for each in (f", {quote(name)} ", f", {name} ") if text.startswith(each, position)), None)
        if printed is None:
            return None
        start = position + len(printed)
        position = _end_of_type(text, start)
        types.append(text[start:position].strip())
    return types if position == len(text) else None


def written_name(name: str) -> str:
    """Return the exact name of an argument as a spec writes it."""
    # Quotes count towards the limit of the field. Without them, `with_exact_names` decides the case.
    return quote(name) if needs_quotes(name) and len(quote(name)) <= MAX_LENGTH else name


def described_arguments(signature: str) -> list[dict[str, str]]:
    """Return the arguments in a described signature as a spec lists them. Raise ValueError if it is not recognized.

    A name may be printed without quotes, so it ends at the first space that a known type follows.
    """
    text, start, arguments = signature.strip()[1:-1], 0, []
    for space in (each.start() for each in re.finditer(" (?! )", text)):
        end = _end_of_type(text, space) if space > start else space
        if space > start and (type_ := datatypes.parse_observed(text[space:end])).known:
            arguments.append({"name": written_name(unquote(text[start:space])), "type": type_.short})
            start = end + len(", ")
    if start < len(text):
        raise ValueError("the signature is not recognized")
    return arguments


def declared_arguments(ddl: str) -> list[dict[str, str]]:
    """Like `described_arguments` for a result of GET_DDL, which also has the full types and the default values.

    The examples of GET_DDL in the Snowflake SQL reference have argument names both with and without quotes.
    """
    header, arguments = _DDL_HEADER.match(ddl), []
    parts = [_DDL_ARGUMENT.fullmatch(each) for each in lexer.split_list(ddl[header.end() :])] if header else [None]
    for each in parts:
        if each is None:
            raise ValueError("the signature is not recognized")
        (argument,) = described_arguments(f"({each[1]})")
        arguments.append(argument | ({"defaultValue": each[2]} if each[2] else {}))
    return arguments


def _end_of_type(text: str, start: int) -> int:
    """Return the offset of the next comma outside quotes and parentheses, or the length of the text."""
    depth = 0
    for delimiter in _TYPE_DELIMITER.finditer(text, start):
        depth += (delimiter[0] == "(") - (delimiter[0] == ")")
        if delimiter[0] == "," and not depth:
            return delimiter.start()
    return len(text)
