"""Quote and parse Snowflake identifiers.

An exact name is the unquoted, case-sensitive name in Snowflake's catalog, such as `orders`, `a.b` or `a"b`. See
"Identifier requirements" in the Snowflake SQL reference.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from typing import TypeVar

from freehold.base.text_cache import text_cache

H = TypeVar("H", bound=Hashable)

MAX_LENGTH = 255
"""Maximum length of a name in Snowflake, in code points, excluding quotes."""
_MAX_PARTS = 8
"""Limit on the parts of a dotted name. That of a column has four."""

_UNQUOTED = re.compile(r"[A-Za-z_][A-Za-z0-9_$]*")
_SQL_PART = re.compile(r'"((?:[^"]|"")+)"|([A-Za-z_][A-Za-z0-9_$]*)')
_EXACT_PART = re.compile(r'"((?:[^"]|"")+)"|([^."()]+)')
_EMAIL_ADDRESS = re.compile(r"[\w.%+'#$-]+@[\w-]+(?:\.[\w-]+)*")
_BEFORE_ARGUMENTS = re.compile(r'((?:"[^"]*"|[^"(]|(?!))*+)\(')


class InvalidName(ValueError):
    """The string is not a valid name for a Snowflake object."""


def validate_name(name: str) -> str:
    """Return `name`. Raise InvalidName if it is empty or too long, or contains NUL or a lone surrogate."""
    if not name:
        raise InvalidName("name must not be empty")
    if len(name) > MAX_LENGTH:
        raise InvalidName(f"name must have at most {MAX_LENGTH} characters, but has {len(name)}: {name[:40]!r}…")
    if "\0" in name:
        raise InvalidName(f"name must not contain a NUL character: {name!r}")
    try:
        name.encode()
    except UnicodeEncodeError as error:
        raise InvalidName(f"name must be valid Unicode: {name!r}") from error
    return name


def quote(name: str) -> str:
    """Return an exact name in double quotes, which preserves its case."""
    return '"' + name.replace('"', '""') + '"'


def qualified(parts: Iterable[str]) -> str:
    """Return the fully qualified name for exact name parts, outermost first: `"DB"."SCHEMA"."NAME"`."""
    return ".".join(quote(part) for part in parts)


def qualified_as_needed(parts: Iterable[str]) -> str:
    """Like `qualified`, but quote only the parts that SQL must quote: `DB."schema".NAME`."""
    return ".".join(quote(each) if needs_quotes(each) else each for each in parts)


def is_email_address(name: str) -> bool:
    """Return True for a name such as kim@example.com. Identity providers give such names to the users they create."""
    return _EMAIL_ADDRESS.fullmatch(name) is not None


def display_name(parts: Sequence[str]) -> str:
    """Return a name as a person types it: like `qualified_as_needed`, but an email address has no quotes."""
    return parts[0] if len(parts) == 1 and is_email_address(parts[0]) else qualified_as_needed(parts)


def split_argument(text: str) -> tuple[str, ...]:
    """Split a name on the command line, like `split`. An email address is one name, and keeps its case."""
    return (validate_name(text),) if is_email_address(text) else split(text)


def split(text: str) -> tuple[str, ...]:
    """Split a dotted name in SQL syntax into exact names, or raise InvalidName. Unquoted parts become uppercase.

    Use it for SQL text and Snowflake's output. Use `split_exact` for a field of a spec.
    """
    if parts := _match_parts(text, _SQL_PART.match, str.upper):
        return parts
    raise InvalidName(f"invalid identifier {text!r}")


@text_cache
def split_exact(text: str) -> tuple[str, ...]:
    """Split a dotted name from a spec into exact names, or raise InvalidName. Every part keeps its case."""
    if parts := _match_parts(text, _EXACT_PART.match, str):
        return parts
    raise InvalidName(
        f"invalid identifier {text!r}; separate the parts with dots, and double-quote a part that contains a dot, a "
        "double quote or a parenthesis"
    )


def join_exact(parts: Iterable[str]) -> str:
    """Return the dotted name for a field of a spec, which `split_exact` splits into these exact names."""
    return ".".join(quote(each) if re.search(r'[."()]|^\s|\s$', each) else each for each in parts)


def with_arguments(name: str, arguments: Iterable[str] | None) -> str:
    """Return a name with the argument types of a function or procedure. `arguments` is None for any other object."""
    return name if arguments is None else f"{name}({', '.join(arguments)})"


def _match_parts(
    text: str, match_part: Callable[[str, int], re.Match[str] | None], unquoted: Callable[[str], str]
) -> tuple[str, ...] | None:
    parts: list[str] = []
    position = 0
    while len(parts) < _MAX_PARTS and (match := match_part(text, position)):
        quoted, bare = match.groups()
        parts.append(validate_name(quoted.replace('""', '"') if quoted is not None else unquoted(bare)))
        position = match.end()
        if position == len(text):
            return tuple(parts)
        if text[position] != ".":
            break
        position += 1
    return None


def split_signature(text: str) -> tuple[str, ...]:
    """Like `split`, but ignore the argument types that follow the name of a function or procedure."""
    return split(_without_arguments(text))


def split_exact_signature(text: str) -> tuple[str, ...]:
    """Like `split_exact`, but ignore the argument types that follow the name of a function or procedure."""
    return split_exact(_without_arguments(text))


def _without_arguments(text: str) -> str:
    match = _BEFORE_ARGUMENTS.match(text)
    return match[1].strip() if match else text


def split_in_database(text: str) -> tuple[str, ...]:
    """Split DATABASE.NAME like `split_exact`, or raise InvalidName. A shorter name would depend on the session."""
    return _split_as(text, "two parts, DATABASE.NAME")


def split_in_schema(text: str) -> tuple[str, ...]:
    """Split DATABASE.SCHEMA.NAME like `split_exact`, or raise InvalidName."""
    return _split_as(text, "three parts, DATABASE.SCHEMA.NAME")


def _split_as(text: str, form: str) -> tuple[str, ...]:
    parts = split_exact(text)
    if len(parts) != form.count(".") + 1:
        raise InvalidName(f"must be a fully qualified name with {form}, not {text!r}")
    return parts


def split_name_list(text: str) -> list[str]:
    """Split a comma-separated list of names from Snowflake. Quotes are kept, and quoted commas do not separate."""
    return [name for each in re.findall(r'(?:"[^"]*"|[^,])+', text) if (name := each.strip())]


def unquote(text: str) -> str:
    """Return the exact name from a column value that may or may not be quoted. A qualified name is unchanged."""
    if len(text) > len('""') and text[0] == text[-1] == '"' and '"."' not in text[1:-1].replace('""', ""):
        return text[1:-1].replace('""', '"')
    return text


def printed_forms(*parts: str) -> tuple[str, ...]:
    """Return every form in which Snowflake may print a name. Accounts quote all parts, none, or only as needed."""
    forms = (".".join(parts), qualified(parts), qualified_as_needed(parts))
    return tuple(dict.fromkeys(forms))


def needs_quotes(name: str) -> bool:
    """Return True if an exact name must be quoted in SQL. Unquoted identifiers are converted to uppercase."""
    return not (_UNQUOTED.fullmatch(name) and name == name.upper())


def repeated(items: Iterable[H]) -> Iterator[tuple[int, H]]:
    """Yield (index, item) for each item that equals an earlier one."""
    first: dict[H, int] = {}
    return ((index, each) for index, each in enumerate(items) if first.setdefault(each, index) != index)


def duplicate_names(names: Iterable[str]) -> list[str]:
    """Return the names that occur more than once, in the order of their first occurrence."""
    return [name for name, count in Counter(names).items() if count > 1]
