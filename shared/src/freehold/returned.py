"""Parsing and comparison of the return types of functions and procedures."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from freehold import datatypes, sql
from freehold.datatypes import DataType, InvalidDataType
from freehold.identifiers import InvalidName, split, unquoted
from freehold.sql import Sql

_TABLE = re.compile(r"\s*TABLE\s*\((.*)\)\s*", re.IGNORECASE | re.DOTALL)
_COLUMN = re.compile(r'\s*("(?:[^"]|"")+"|[A-Za-z_][\w$]*)\s+(.*)', re.DOTALL)
_PIECES = re.compile(r'"(?:[^"]|"")*"|[(),]|[^"(),]+|"')


@dataclass(frozen=True, slots=True)
class Returned:
    """What comes back.

    Attributes:
        type: of the one value; None where rows come back.
        columns: (name, type) of each column of the rows; none where they are found out at each call.
    """

    type: DataType | None
    columns: tuple[tuple[str, DataType], ...] = ()

    def __str__(self) -> str:
        return (
            str(self.type) if self.type else f"TABLE ({', '.join(f'{name} {type_}' for name, type_ in self.columns)})"
        )

    @property
    def ddl(self) -> Sql:
        """The DDL that follows RETURNS."""
        if self.type is not None:
            return sql.words(self.type.ddl)
        columns = (sql.join((sql.identifier(name), sql.words(type_.ddl))) for name, type_ in self.columns)
        return sql.sql("TABLE ({columns})", columns=sql.join(columns, ", "))


def parse(text: str) -> Returned:
    """Parse a user-provided return type. Unquoted column names are converted to uppercase, as in SQL.

    Raises:
        InvalidDataType: The string is neither a data type nor TABLE (<column> <type>, ...) with unique names.
    """
    table = _TABLE.fullmatch(text)
    if table is None:
        return Returned(datatypes.bare(text))
    columns = tuple(_column(each) for each in _listed(table[1]))
    names = [name for name, _ in columns]
    if twice := next((name for at, name in enumerate(names) if name in names[:at]), None):
        raise InvalidDataType(f"a column of TABLE is named {twice!r} twice: {text!r}")
    return Returned(None, columns)


def _column(text: str) -> tuple[str, DataType]:
    found = _COLUMN.fullmatch(text)
    if found is None:
        raise InvalidDataType(f"a column of TABLE has a name and a data type: {text.strip()!r}")
    try:
        (name,) = split(found[1])
    except InvalidName as error:
        raise InvalidDataType(str(error)) from error
    return name, datatypes.bare(found[2])


def read(text: str) -> Returned | None:
    """Parse a return type reported by Snowflake, keeping the case of column names. Return None on failure."""
    table = _TABLE.fullmatch(text)
    if table is None:
        return Returned(datatypes.read(text))
    columns = tuple(_printed(each.strip()) for each in _listed(table[1]))
    known = tuple(each for each in columns if each is not None)
    return Returned(None, known) if len(known) == len(columns) else None


def _printed(text: str) -> tuple[str, DataType] | None:
    """Split a column at the longest suffix that is a known type, because the name may contain unquoted spaces."""
    for at in (each.start() for each in re.finditer(" ", text)):
        found = datatypes.read(text[at:])
        if found.known:
            return unquoted(text[:at]), found
    return None


def matches(desired: Returned, live: Returned) -> bool:
    """Return True if the observed return type satisfies the desired one, allowing for account defaults."""
    if desired.type is not None and live.type is not None:
        return datatypes.matches(desired.type, live.type)
    return (
        (desired.type is live.type)
        and [name for name, _ in desired.columns] == [name for name, _ in live.columns]
        and all(
            datatypes.matches(one, other) for (_, one), (_, other) in zip(desired.columns, live.columns, strict=True)
        )
    )


def _listed(text: str) -> Iterator[str]:
    """Split at commas that are outside quotes and parentheses."""
    item, depth, more = "", 0, False
    for piece in _PIECES.findall(text):
        depth += (piece == "(") - (piece == ")")
        if piece == "," and not depth:
            yield item
            item, more = "", True
        else:
            item += piece
    if more or item.strip():
        yield item
