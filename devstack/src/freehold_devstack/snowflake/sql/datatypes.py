"""Data types: accepted synonyms, canonical names, and the type changes allowed for a column.

https://docs.snowflake.com/en/sql-reference/intro-summary-data-types
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.tokens import TokenKind, tokenize

# --- Types ---


@dataclass(frozen=True, slots=True)
class TypeElement:
    """A component of a structured type: an OBJECT field, the ARRAY element, or the MAP key or value.

    Attributes:
        name: The OBJECT key as written. Empty for other components.
    """

    type: "DataType"
    name: str = ""
    nullable: bool = True

    def __str__(self) -> str:
        return f"{self.name} {self.type}".lstrip() + ("" if self.nullable else " NOT NULL")


@dataclass(frozen=True, slots=True)
class DataType:
    """A data type. `str()` returns the form that DESCRIBE TABLE prints.

    Attributes:
        base: The canonical name shared by all synonyms.
        elements: The components of a structured type, or the element type of a VECTOR.
        arguments: Precision and scale, length, or dimension.
        explicit: False if the statement omitted the arguments and the defaults were used.
    """

    base: str
    arguments: tuple[int, ...] = ()
    elements: tuple[TypeElement, ...] = ()
    explicit: bool = field(default=True, compare=False)

    def __str__(self) -> str:
        separator = "," if self.base == "NUMBER" else ", "
        inside = separator.join(map(str, (*self.elements, *self.arguments)))
        return self.base + (f"({inside})" if inside else "")

    @property
    def bare(self) -> str:
        """The type without arguments, as SHOW FUNCTIONS prints it. VECTOR keeps its arguments."""
        return str(self) if self.base == "VECTOR" else self.base

    @property
    def is_text(self) -> bool:
        return self.base == "VARCHAR"

    @property
    def is_numeric(self) -> bool:
        """Whether a column of this type can be an identity column."""
        return self.base in {"NUMBER", "FLOAT"}

    @property
    def is_structured(self) -> bool:
        return self.base != "VECTOR" and bool(self.elements)


@dataclass(frozen=True, slots=True)
class _ArgumentRange:
    """The range and default of one numeric type argument."""

    name: str
    low: int
    high: int
    default: int

    def parse(self, parser: Parser) -> int:
        value = parser.integer()
        if not self.low <= value <= self.high:
            raise errors.unnumbered(f"invalid {self.name}: {value:,}. Must be between {self.low:,} and {self.high:,}.")
        return value


_PRECISION = _ArgumentRange("number precision", 1, 38, 38)
_SCALE = _ArgumentRange("number scale", 0, 37, 0)
_FRACTION = _ArgumentRange("time precision", 0, 9, 9)
_CHARACTERS = _ArgumentRange("character length", 1, 134_217_728, 16_777_216)
_CHARACTER = _ArgumentRange("character length", 1, 134_217_728, 1)
_BYTES = _ArgumentRange("binary length", 1, 67_108_864, 8_388_608)
_DECIMAL_FLOAT = _ArgumentRange("decfloat precision", 38, 38, 38)


@dataclass(frozen=True, slots=True)
class _TypeName:
    """The definition of one type name.

    Attributes:
        ranges: The arguments accepted in parentheses. Empty if the name takes none.
        fixed: The implied arguments of a name that takes none.
    """

    base: str
    ranges: tuple[_ArgumentRange, ...] = ()
    fixed: tuple[int, ...] = ()


def _build_type_names() -> Mapping[str, _TypeName]:
    type_names = {
        word: _TypeName(word) for word in ("BOOLEAN", "DATE", "FILE", "GEOGRAPHY", "GEOMETRY", "UUID", "VARIANT")
    }
    type_names |= {"OBJECT": _TypeName("OBJECT"), "ARRAY": _TypeName("ARRAY"), "TIME": _TypeName("TIME", (_FRACTION,))}
    type_names["DECFLOAT"] = _TypeName("DECFLOAT", (_DECIMAL_FLOAT,))
    for words, type_name in (
        ("NUMBER, DECIMAL, DEC, NUMERIC", _TypeName("NUMBER", (_PRECISION, _SCALE))),
        ("INT, INTEGER, BIGINT, SMALLINT, TINYINT, BYTEINT", _TypeName("NUMBER", fixed=(38, 0))),
        ("FLOAT, FLOAT4, FLOAT8, DOUBLE, DOUBLE PRECISION, REAL", _TypeName("FLOAT")),
        ("VARCHAR, STRING, TEXT, NVARCHAR, NVARCHAR2", _TypeName("VARCHAR", (_CHARACTERS,))),
        ("CHAR VARYING, NCHAR VARYING", _TypeName("VARCHAR", (_CHARACTERS,))),
        ("CHAR, CHARACTER, NCHAR", _TypeName("VARCHAR", (_CHARACTER,))),
        ("BINARY, VARBINARY", _TypeName("BINARY", (_BYTES,))),
        # In Snowflake, TIMESTAMP follows TIMESTAMP_TYPE_MAPPING. Emulator sessions cannot set that parameter.
        ("TIMESTAMP, DATETIME, TIMESTAMP_NTZ, TIMESTAMPNTZ", _TypeName("TIMESTAMP_NTZ", (_FRACTION,))),
        ("TIMESTAMP_LTZ, TIMESTAMPLTZ", _TypeName("TIMESTAMP_LTZ", (_FRACTION,))),
        ("TIMESTAMP_TZ, TIMESTAMPTZ", _TypeName("TIMESTAMP_TZ", (_FRACTION,))),
    ):
        type_names |= dict.fromkeys(words.split(", "), type_name)
    return type_names


_TYPE_NAMES = _build_type_names()
_MICROSECONDS = (_ArgumentRange("time precision", 0, 9, 6),)
_LONGEST_STRING = (_ArgumentRange("character length", 1, 134_217_728, 134_217_728),)
_ICEBERG_TYPE_NAMES = {
    **_TYPE_NAMES,
    **{word: _TypeName(each.base, _MICROSECONDS) for word, each in _TYPE_NAMES.items() if each.base.startswith("TIME")},
    **{word: _TypeName(each.base, _LONGEST_STRING) for word, each in _TYPE_NAMES.items() if _CHARACTERS in each.ranges},
    **dict.fromkeys(("INT", "INTEGER"), _TypeName("NUMBER", fixed=(10, 0))),
    **dict.fromkeys(("LONG", "BIGINT"), _TypeName("NUMBER", fixed=(19, 0))),
}
"""https://docs.snowflake.com/en/user-guide/tables-iceberg-data-types"""
_SECOND_WORDS = {"CHAR": "VARYING", "DOUBLE": "PRECISION", "NCHAR": "VARYING"}
_TIME_ZONES = {
    "WITHOUT TIME ZONE": "TIMESTAMP_NTZ",
    "WITH LOCAL TIME ZONE": "TIMESTAMP_LTZ",
    "WITH TIME ZONE": "TIMESTAMP_TZ",
}
_VECTOR_ELEMENTS = {"INT": "INT", "INTEGER": "INT", "FLOAT": "FLOAT", "FLOAT4": "FLOAT", "FLOAT8": "FLOAT"}
_DIMENSION = _ArgumentRange("vector dimension", 1, 4096, 1)


# --- Parsing ---


def parse_data_type(parser: Parser) -> DataType:
    """Parse a data type, accepting all synonyms.

    Raises:
        SqlError: 002040 for an unknown type, 001003 for unexpected or missing parentheses, 999999 for an argument out
            of range.
    """
    if parser.token.kind is not TokenKind.WORD:
        raise parser.unexpected()
    if parser.accept("VECTOR"):
        return _parse_vector(parser)
    if parser.accept("MAP"):
        return _parse_map(parser)
    if parser.at("OBJECT", "(") or parser.at("ARRAY", "("):
        return _parse_structured(parser, parser.word())
    return _parse_plain(parser)


@cache
def data_type(text: str) -> DataType:
    """Parse a string that holds exactly one data type.

    Raises:
        SqlError: An error of `parse_data_type`, or 001003 for trailing input.
    """
    parser = Parser(tokenize(text), source=text)
    parsed = parse_data_type(parser)
    parser.expect_end()
    return parsed


def _parse_plain(parser: Parser) -> DataType:
    words = parser.word()
    if words in _SECOND_WORDS and parser.accept(_SECOND_WORDS[words]):
        words = f"{words} {_SECOND_WORDS[words]}"
    type_names = _ICEBERG_TYPE_NAMES if parser.iceberg else _TYPE_NAMES
    if words not in type_names:
        raise errors.unsupported_data_type(words)
    type_name = type_names[words]
    explicit = bool(type_name.ranges) and parser.accept("(")
    arguments = _parse_numbers(parser, type_name.ranges) if explicit else _default_arguments(type_name)
    base = type_name.base
    if words == "TIMESTAMP":
        base = next((zone for phrase, zone in _TIME_ZONES.items() if parser.accept_phrase(phrase)), base)
    return DataType(base, arguments, explicit=explicit or not type_name.ranges)


def _default_arguments(type_name: _TypeName) -> tuple[int, ...]:
    return type_name.fixed or tuple(number.default for number in type_name.ranges)


def _parse_numbers(parser: Parser, ranges: tuple[_ArgumentRange, ...]) -> tuple[int, ...]:
    first, *others = ranges
    numbers = first.parse(parser), *(other.parse(parser) if parser.accept(",") else other.default for other in others)
    parser.expect(")")
    if others and numbers[1] > numbers[0]:
        raise errors.unnumbered(f"invalid number scale: {numbers[1]}. Must be between 0 and {numbers[0]}.")
    return numbers


def _parse_vector(parser: Parser) -> DataType:
    parser.expect("(")
    word = parser.word()
    if word not in _VECTOR_ELEMENTS:
        raise errors.unnumbered(f"Unsupported vector element type '{word}'.")
    parser.expect(",")
    dimension = _DIMENSION.parse(parser)
    parser.expect(")")
    return DataType("VECTOR", (dimension,), (TypeElement(DataType(_VECTOR_ELEMENTS[word])),))


def _parse_map(parser: Parser) -> DataType:
    parser.expect("(")
    key = TypeElement(parse_data_type(parser))
    if not (key.type.is_text or (key.type.base == "NUMBER" and key.type.arguments[1] == 0)):
        raise errors.unnumbered(f"Unsupported map key type '{key.type}'.")
    parser.expect(",")
    value = _parse_element(parser)
    parser.expect(")")
    return DataType("MAP", elements=(key, value))


def _parse_structured(parser: Parser, base: str) -> DataType:
    parser.expect("(")
    parts: list[TypeElement] = []
    while not parts or (base == "OBJECT" and parser.accept(",")):
        name = parser.token.text if base == "OBJECT" else ""
        if base == "OBJECT":
            parser.identifier()
        if name in {part.name for part in parts} - {""}:
            raise errors.duplicate_column(name)
        parts.append(_parse_element(parser, name))
    parser.expect(")")
    return DataType(base, elements=tuple(parts))


def _parse_element(parser: Parser, name: str = "") -> TypeElement:
    return TypeElement(parse_data_type(parser), name, nullable=not parser.accept("NOT", "NULL"))


# --- Type changes ---


def can_evolve(old: DataType, new: DataType) -> bool:
    """Return whether an Iceberg column accepts the new type. Keys can be added, dropped and reordered.

    https://docs.snowflake.com/en/sql-reference/sql/alter-iceberg-table-alter-column-set-data-type
    """
    if old.base == new.base == "NUMBER":
        return old.arguments[0] <= new.arguments[0] and old.arguments[1] == new.arguments[1]
    if old.base != new.base or not (old.is_structured and new.is_structured):
        return old == new
    existing = {each.name or position: each for position, each in enumerate(old.elements)}
    for position, element in enumerate(new.elements):
        before = existing.get(element.name or position, TypeElement(element.type))
        if before.nullable != element.nullable or not can_evolve(before.type, element.type):
            return False
    return True


def check_type_change(column: str, old: DataType, new: DataType) -> None:
    """Validate ALTER COLUMN ... SET DATA TYPE, which can only lengthen a VARCHAR or change a NUMBER's precision.

    Raises:
        SqlError: 040050 for a shorter VARCHAR, 040052 for a different scale, 002108 for a different type, otherwise
            999999.
    """
    if old == new:
        return
    if old.base != new.base or old.is_structured or new.is_structured:
        raise errors.type_change(column, str(old), str(new))
    if old.is_text:
        if old.arguments > new.arguments:
            raise errors.type_narrowed(column, str(old), str(new))
    elif old.base != "NUMBER":
        raise errors.unnumbered(f"cannot change column {column} from type {old} to {new}")
    elif old.arguments[1] != new.arguments[1]:
        raise errors.scale_change(column, str(old), str(new))
