"""Parsing and comparison of the return types of functions and procedures."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass

from freehold.base import sql
from freehold.base.identifiers import MAX_LENGTH, InvalidName, repeated, split, unquote
from freehold.base.sql import Sql
from freehold.snowflake.sql import datatypes
from freehold.snowflake.sql.datatypes import DataType, InvalidDataType

_TABLE = re.compile(r"\s*TABLE\s*\((.*)\)\s*", re.IGNORECASE | re.DOTALL)
_COLUMN = re.compile(r'\s*("(?:[^"]|"")+"|[A-Za-z_][\w$]*)\s+(.*)', re.DOTALL)
_LIST_TOKEN = re.compile(r'"[^"]*"|[(),]|[^"(),]+|"')
_MAX_QUOTED_LENGTH = 2 * MAX_LENGTH + 2


@dataclass(frozen=True, slots=True)
class ReturnType:
    """A scalar `type`, or a table if that is None. `columns` is empty if they are determined at call time."""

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
            return sql.keywords(self.type.ddl)
        columns = (sql.join((sql.identifier(name), sql.keywords(type_.ddl))) for name, type_ in self.columns)
        return sql.sql("TABLE ({columns})", columns=sql.join(columns, ", "))


def parse(text: str) -> ReturnType:
    """Parse a user-provided return type, or raise InvalidDataType. Unquoted column names become uppercase."""
    table = _TABLE.fullmatch(text)
    if table is None:
        return ReturnType(datatypes.parse_without_collation(text))
    columns = tuple(_parse_column(each) for each in _split_list(table[1]))
    for _, duplicate in repeated(name for name, _ in columns):
        raise InvalidDataType(f"duplicate column {duplicate!r} in {text!r}")
    return ReturnType(None, columns)


def _parse_column(text: str) -> tuple[str, DataType]:
    matched = _COLUMN.fullmatch(text)
    if matched is None:
        raise InvalidDataType(f"a TABLE column must have a name and a data type: {text.strip()!r}")
    try:
        (name,) = split(matched[1])
    except InvalidName as error:
        raise InvalidDataType(str(error)) from error
    return name, datatypes.parse_without_collation(matched[2])


def parse_observed(text: str) -> ReturnType | None:
    """Parse a return type reported by Snowflake, keeping the case of column names. Return None on failure."""
    table = _TABLE.fullmatch(text)
    if table is None:
        return ReturnType(datatypes.parse_observed(text))
    columns = tuple(_parse_observed_column(each.strip()) for each in _split_list(table[1]))
    known = tuple(each for each in columns if each is not None)
    return ReturnType(None, known) if len(known) == len(columns) else None


def _parse_observed_column(text: str) -> tuple[str, DataType] | None:
    """Split a column at the longest suffix that is a known type, because the name may contain unquoted spaces."""
    for index in (each.start() for each in re.finditer(" ", text[: _MAX_QUOTED_LENGTH + 1])):
        data_type = datatypes.parse_observed(text[index:])
        if data_type.known:
            return unquote(text[:index]), data_type
    return None


def matches(desired: ReturnType, observed: ReturnType) -> bool:
    """Return True if the observed return type satisfies the desired one, allowing for account defaults."""
    if desired.type is not None and observed.type is not None:
        return datatypes.matches(desired.type, observed.type)
    return (
        (desired.type is observed.type)
        and [name for name, _ in desired.columns] == [name for name, _ in observed.columns]
        and all(
            datatypes.matches(desired_type, observed_type)
            for (_, desired_type), (_, observed_type) in zip(desired.columns, observed.columns, strict=True)
        )
    )


def _split_list(text: str) -> Iterator[str]:
    """Split at commas that are outside quotes and parentheses."""
    start, depth = 0, 0
    for part in _LIST_TOKEN.finditer(text):
        depth += (part[0] == "(") - (part[0] == ")")
        if part[0] == "," and not depth:
            yield text[start : part.start()]
            start = part.end()
    if start or text.strip():
        yield text[start:]
