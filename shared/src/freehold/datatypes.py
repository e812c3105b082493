"""Parsing, normalization and comparison of Snowflake data types, and validation of collations.

Sources: "Summary of data types" in the Snowflake SQL reference, and the output of DESCRIBE TABLE.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

_TOKEN = re.compile(r"""\s*(?:(?P<word>[A-Za-z_][A-Za-z0-9_$]*|"(?:[^"]|"")+"|'[^']*'|[0-9]+)|(?P<mark>[(),]))""")
_WORD = re.compile(r"[A-Z_][A-Z0-9_$]*")
_KEY = re.compile(r'[A-Za-z_"]')


class InvalidDataType(ValueError):
    """The string is not a Snowflake data type, or is ambiguous."""


@dataclass(frozen=True, slots=True)
class Element:
    """An element of a structured type: an OBJECT field, the ARRAY element, or the MAP key or value.

    Attributes:
        key: Case-sensitive name of an OBJECT field. Empty for other elements.
    """

    type: DataType
    key: str = ""
    nullable: bool = True

    def __str__(self) -> str:
        return self._text(str(self.type))

    @property
    def ddl(self) -> str:
        """The element as DDL. See `DataType.ddl`."""
        return self._text(self.type.ddl)

    def _text(self, type_: str) -> str:
        return f"{self.key} {type_}".lstrip() + ("" if self.nullable else " NOT NULL")


@dataclass(frozen=True, slots=True)
class DataType:
    """A data type. Its string form matches DESCRIBE TABLE, without the collation.

    Attributes:
        base: Canonical type name. For a type that cannot be parsed, the whole string in uppercase.
        arguments: Precision and scale, length, or dimension, with defaults applied.
        elements: Elements of a structured type, or the element type of VECTOR.
        explicit: The arguments were specified instead of defaulted.
        collation: The COLLATE specification, or None. It is ignored in comparisons.
        known: This release recognizes the type.
    """

    base: str
    arguments: tuple[int, ...] = ()
    elements: tuple[Element, ...] = ()
    written: bool = field(default=False, compare=False)
    collation: str | None = field(default=None, compare=False)
    known: bool = field(default=True, compare=False)

    def __str__(self) -> str:
        separator = "," if self.base == "NUMBER" else ", "
        inside = separator.join(map(str, (*self.elements, *self.arguments)))
        return f"{self.base}({inside})" if inside else self.base

    @property
    def ddl(self) -> str:
        """The type as DDL. An unspecified length is left to the account's default."""
        if self.left_open:
            return self.base
        if self.base in ("OBJECT", "ARRAY", "MAP") and self.elements:
            return f"{self.base}({', '.join(each.ddl for each in self.elements)})"
        return str(self)

    @property
    def left_open(self) -> bool:
        """True if the length is unspecified and depends on the account."""
        return not self.written and self.arguments in _FILLED_IN.get(self.base, ())

    @property
    def signature(self) -> str:
        """The type as used to distinguish overloads, without length, precision, scale and elements (except for VECTOR)."""
        return str(self) if self.base == "VECTOR" else self.base


@dataclass(frozen=True, slots=True)
class _Family:
    """A group of synonymous type names.

    Attributes:
        base: Canonical type name.
        bounds: (minimum, maximum) of each allowed argument, in order.
        defaults: Arguments to use if none are specified.
    """

    base: str
    bounds: tuple[tuple[int, int], ...] = ()
    defaults: tuple[int, ...] = ()


_VARCHAR = _Family("VARCHAR", ((1, 134_217_728),), (16_777_216,))
_BINARY = _Family("BINARY", ((1, 67_108_864),), (8_388_608,))
_NUMBER = _Family("NUMBER", ((1, 38), (0, 37)), (38, 0))
_FRACTION = ((0, 9),)

_SPELLINGS: Mapping[_Family, Sequence[str]] = {
    _NUMBER: ("NUMBER", "DECIMAL", "DEC", "NUMERIC"),
    _Family("NUMBER", (), (38, 0)): ("INT", "INTEGER", "BIGINT", "SMALLINT", "TINYINT", "BYTEINT"),
    _Family("FLOAT"): ("FLOAT", "FLOAT4", "FLOAT8", "DOUBLE", "DOUBLE PRECISION", "REAL"),
    _Family("DECFLOAT", ((38, 38),), (38,)): ("DECFLOAT",),
    _VARCHAR: ("VARCHAR", "STRING", "TEXT", "NVARCHAR", "NVARCHAR2", "CHAR VARYING", "NCHAR VARYING"),
    _Family("VARCHAR", _VARCHAR.bounds, (1,)): ("CHAR", "CHARACTER", "NCHAR"),
    _BINARY: ("BINARY", "VARBINARY"),
    _Family("TIME", _FRACTION, (9,)): ("TIME",),
    _Family("TIMESTAMP_NTZ", _FRACTION, (9,)): (
        "TIMESTAMP_NTZ", "TIMESTAMPNTZ", "DATETIME", "TIMESTAMP WITHOUT TIME ZONE",
    ),
    _Family("TIMESTAMP_LTZ", _FRACTION, (9,)): (
        "TIMESTAMP_LTZ", "TIMESTAMPLTZ", "TIMESTAMP WITH LOCAL TIME ZONE",
    ),
    _Family("TIMESTAMP_TZ", _FRACTION, (9,)): ("TIMESTAMP_TZ", "TIMESTAMPTZ", "TIMESTAMP WITH TIME ZONE"),
    **{_Family(word): (word,) for word in ("BOOLEAN", "DATE", "VARIANT", "GEOGRAPHY", "GEOMETRY", "UUID", "FILE")},
}  # fmt: skip
_FAMILIES = {spelling: family for family, spellings in _SPELLINGS.items() for spelling in spellings}

_FILLED_IN = {"VARCHAR": (_VARCHAR.defaults, (134_217_728,)), "BINARY": (_BINARY.defaults, (67_108_864,))}
"""Default lengths that an account may apply, oldest first."""

_VECTOR_ELEMENTS = {"INT": "INT", "INTEGER": "INT", "FLOAT": "FLOAT", "FLOAT4": "FLOAT", "FLOAT8": "FLOAT"}
_MOST_DIMENSIONS = 4096
_MOST_WORDS = max(len(spelling.split()) for spelling in _FAMILIES)
_DEEPEST = 50
"""Maximum nesting depth of structured types. It is far above any realistic declaration."""

_REFUSED = {
    "TIMESTAMP": "TIMESTAMP depends on TIMESTAMP_TYPE_MAPPING: write TIMESTAMP_NTZ, TIMESTAMP_LTZ or TIMESTAMP_TZ",
    **{word: f"Snowflake has no type {word}" for word in ("BLOB", "CLOB", "ENUM")},
}


def parse(text: str) -> DataType:
    """Parse a user-provided data type.

    An unrecognized type name may be newer than this release. It is accepted, with `known` set to False.

    Raises:
        InvalidDataType: The string is not a data type.
    """
    return _Reader(text).whole()


def read(text: str) -> DataType:
    """Parse a data type returned by Snowflake. A string that cannot be parsed yields an unknown type."""
    try:
        return parse(text)
    except InvalidDataType:
        return DataType(" ".join(text.upper().split()), known=False)


def matches(desired: DataType, live: DataType) -> bool:
    """Return True if the observed type satisfies the desired one. An unspecified length matches the account defaults."""
    if desired == live:
        return True
    if desired.base != live.base or len(desired.elements) != len(live.elements):
        return False
    left_open = desired.left_open and live.arguments in _FILLED_IN[desired.base]
    return (desired.arguments == live.arguments or left_open) and all(
        (one.key, one.nullable) == (other.key, other.nullable) and matches(one.type, other.type)
        for one, other in zip(desired.elements, live.elements, strict=True)
    )


def widens(live: DataType, desired: DataType) -> bool:
    """Return True if ALTER TABLE can convert the type without checking rows.

    This applies to a longer string or binary, and to a number with higher precision and the same scale ("ALTER TABLE
    ... ALTER COLUMN").
    """
    if live.base != desired.base or live.base not in ("VARCHAR", "BINARY", "NUMBER"):
        return False
    return live.arguments[0] < desired.arguments[0] and live.arguments[1:] == desired.arguments[1:]


def signature(types: Sequence[str]) -> tuple[str, ...]:
    """Return the normalized argument types that distinguish a function or procedure from its overloads.

    Raises:
        InvalidDataType: One of the strings is not a data type.
    """
    return tuple(parse(each).signature for each in types)


def bare(text: str) -> DataType:
    """Parse a data type that must not have a collation at any depth.

    Raises:
        InvalidDataType: The string is not a data type or has a collation.
    """
    found = parse(text)
    if _collated(found):
        raise InvalidDataType(f"no collation can be given here, leave COLLATE out: {text!r}")
    return found


def _collated(found: DataType) -> bool:
    return found.collation is not None or any(_collated(each.type) for each in found.elements)


class _Reader:
    """Recursive descent parser for one data type."""

    def __init__(self, text: str) -> None:
        self._text = text
        self._tokens = list(_tokens(text))
        self._at = self._depth = 0

    def whole(self) -> DataType:
        """Parse the whole input as one type."""
        found = self._type()
        if self._at != len(self._tokens):
            raise self._invalid()
        return found

    def _type(self) -> DataType:
        if self._next() == "VECTOR":
            return self._vector()
        if self._next() in ("OBJECT", "ARRAY", "MAP"):
            return self._structured(self._take().upper())
        word = self._keyword()
        if word in _REFUSED:
            raise InvalidDataType(f"{_REFUSED[word]}: {self._text!r}")
        written = self._numbers()
        family = _FAMILIES.get(word)
        if family is None:
            return DataType(word, written or (), written=written is not None, known=False)
        arguments = self._filled(word, family, written)
        collation = self._collation() if family.base == "VARCHAR" else None
        return DataType(family.base, arguments, written=written is not None, collation=collation)

    def _collation(self) -> str | None:
        if not self._skip("COLLATE"):
            return None
        text = self._take()
        if not text.startswith("'"):
            raise self._invalid()
        return text[1:-1]

    def _keyword(self) -> str:
        """Consume the longest type name that the next tokens form."""
        rest = [token.upper() for token in self._tokens[self._at : self._at + _MOST_WORDS]]
        longest = max((n for n in range(1, len(rest) + 1) if " ".join(rest[:n]) in _FAMILIES), default=1)
        if not rest or not _WORD.fullmatch(rest[0]):
            raise self._invalid()
        self._at += longest
        return " ".join(rest[:longest])

    def _numbers(self) -> tuple[int, ...] | None:
        """Consume a parenthesized list of numbers. Return None if there is none."""
        if not self._skip("("):
            return None
        numbers: list[int] = []
        while not numbers or self._skip(","):
            numbers.append(self._number())
        self._expect(")")
        return tuple(numbers)

    def _number(self) -> int:
        token = self._take()
        if not re.fullmatch(r"[0-9]{1,9}", token):
            raise self._invalid()
        return int(token)

    def _filled(self, word: str, family: _Family, written: tuple[int, ...] | None) -> tuple[int, ...]:
        if written is None:
            return family.defaults
        within = len(written) <= len(family.bounds) and all(
            low <= number <= high for number, (low, high) in zip(written, family.bounds, strict=False)
        )
        arguments = (*written, *family.defaults[len(written) :])
        if not within or (family is _NUMBER and arguments[1] > arguments[0]):
            raise InvalidDataType(f"{word} doesn't take these arguments: {self._text!r}")
        return arguments

    def _structured(self, base: str) -> DataType:
        if not self._skip("("):
            if base == "MAP":
                raise self._invalid()
            return DataType(base)
        elements: list[Element] = []
        self._depth += 1
        while not elements or self._skip(","):
            elements.append(self._element(keyed=base == "OBJECT"))
        self._depth -= 1
        self._expect(")")
        if len(elements) != {"ARRAY": 1, "MAP": 2}.get(base, len(elements)):
            raise self._invalid()
        return DataType(base, elements=tuple(elements), written=True)

    def _element(self, *, keyed: bool) -> Element:
        if self._depth > _DEEPEST:
            raise InvalidDataType(f"a data type nested more than {_DEEPEST} deep: {self._text[:40]!r}…")
        key = self._take() if keyed else ""
        if key and not _KEY.match(key):
            raise self._invalid()
        found = self._type()
        nullable = not self._skip("NOT")
        if not nullable:
            self._expect("NULL")
        return Element(found, key, nullable)

    def _vector(self) -> DataType:
        self._expect("VECTOR")
        self._expect("(")
        element = _VECTOR_ELEMENTS.get(self._take().upper())
        self._expect(",")
        dimension = self._number()
        self._expect(")")
        if element is None or not 1 <= dimension <= _MOST_DIMENSIONS:
            raise self._invalid()
        return DataType("VECTOR", (dimension,), (Element(DataType(element)),), written=True)

    def _next(self) -> str:
        return self._tokens[self._at].upper() if self._at < len(self._tokens) else ""

    def _take(self) -> str:
        """Consume the next token and return it in its original case."""
        if self._at == len(self._tokens):
            raise self._invalid()
        self._at += 1
        return self._tokens[self._at - 1]

    def _skip(self, token: str) -> bool:
        found = self._next() == token
        self._at += found
        return found

    def _expect(self, token: str) -> None:
        if not self._skip(token):
            raise self._invalid()

    def _invalid(self) -> InvalidDataType:
        return InvalidDataType(f"not a data type: {self._text!r}")


def _tokens(text: str) -> Iterator[str]:
    position, end = 0, len(text.rstrip())
    while position < end:
        match = _TOKEN.match(text, position)
        if match is None:
            raise InvalidDataType(f"not a data type: {text!r}")
        yield match["word"] or match["mark"]
        position = match.end()
