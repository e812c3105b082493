"""File format options: the options of each format type, their defaults, and their output format.

File formats have them as properties, and stages inside FILE_FORMAT = (...). See
https://docs.snowflake.com/en/sql-reference/sql/create-file-format
"""

import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Literal
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import (
    Boolean,
    Choice,
    Integer,
    InvalidValueError,
    ListOf,
    LiteralTypeError,
    QualifiedName,
    Scalar,
    Text,
    Value,
    ValueType,
    choice,
    read_value,
)

TYPE, FORMAT_NAME = "TYPE", "FORMAT_NAME"

# --- Values ---

_BYTES = re.compile(r"0x((?:[0-9A-Fa-f]{2})+)|((?:\\x[0-9A-Fa-f]{2})+)|\\([0-3][0-7]{2})")
_MAX_DELIMITER_LENGTH = 20


def _decode_characters(text: str) -> str:
    """Decode a string that is an escape sequence or a hexadecimal or octal byte value. Return others unchanged."""
    if text in {r"\n", r"\r", r"\t", r"\r\n"}:
        return text.replace(r"\n", "\n").replace(r"\r", "\r").replace(r"\t", "\t")
    match = _BYTES.fullmatch(text)
    if match is None:
        return text
    plain, escaped, octal = match.groups()
    if octal:
        return chr(int(octal, 8))
    try:
        return bytes.fromhex(plain or escaped.replace(r"\x", "")).decode()
    except UnicodeDecodeError:
        raise InvalidValueError from None


@dataclass(frozen=True)
class _StringOrKeyword:
    """A string option that also accepts one keyword, such as NONE or AUTO.

    Attributes:
        allowed: The accepted strings. Empty accepts any string.
    """

    keyword: str
    max_length: int
    allowed: frozenset[str] = frozenset()
    sql_name: str = "String"

    def read(self, literal: Literal) -> Scalar:
        if literal.kind is TokenKind.WORD and literal.value == self.keyword:
            return self.keyword
        if literal.kind is not TokenKind.STRING:
            raise InvalidValueError
        characters = _decode_characters(literal.value)
        if not 0 < len(characters) <= self.max_length or (self.allowed and characters not in self.allowed):
            raise InvalidValueError
        return characters


_DELIMITER = _StringOrKeyword("NONE", _MAX_DELIMITER_LENGTH)
_ESCAPE = _StringOrKeyword("NONE", 1)
_ENCLOSURE = _StringOrKeyword("NONE", 1, frozenset({"'", '"'}))
_TIME_FORMAT = _StringOrKeyword("AUTO", 256)
_STRING, _BOOLEAN = Text(sql_name="String"), Boolean(sql_name="Boolean")
_INTEGER, _STRINGS = Integer(0, sql_name="Integer"), ListOf(Text(), sql_name="List")


def _choice_of(words: str) -> Choice:
    return Choice({word: word for word in words.split()}, sql_name="String")


_COMPRESSIONS = "AUTO GZIP BROTLI ZSTD DEFLATE RAW_DEFLATE NONE"
_TEXT_COMPRESSION = _choice_of(f"{_COMPRESSIONS} BZ2")
_ENCODING = _choice_of(
    "BIG5 EUCJP EUCKR GB18030 IBM420 IBM424 IBM949 ISO2022CN ISO2022JP ISO2022KR ISO88591 ISO88592 ISO88595 ISO88596 "
    "ISO88597 ISO88598 ISO88599 ISO885915 KOI8R SHIFTJIS UTF8 UTF16 UTF16BE UTF16LE UTF32 UTF32BE UTF32LE WINDOWS1250 "
    "WINDOWS1251 WINDOWS1252 WINDOWS1253 WINDOWS1254 WINDOWS1255 WINDOWS1256"
)


@dataclass(frozen=True)
class OptionValue:
    """The value type of an option. Every invalid value is reported as a literal of the wrong type."""

    type: ValueType

    @property
    def sql_name(self) -> str:
        return self.type.sql_name

    def read(self, literal: Literal) -> Value:
        try:
            return self.type.read(literal)
        except InvalidValueError:
            raise LiteralTypeError from None


# --- Options ---


@dataclass(frozen=True)
class FormatOption:
    """An option of one format type.

    Attributes:
        hidden: Whether SHOW and DESCRIBE omit the option.
        read_only: Whether the option is shown but cannot be set.
    """

    name: str
    type: ValueType
    default: Value
    hidden: bool = False
    read_only: bool = False


def _flag(name: str, default: bool = False) -> FormatOption:
    return FormatOption(name, _BOOLEAN, default)


_TIMES = tuple(FormatOption(name, _TIME_FORMAT, "AUTO") for name in ("DATE_FORMAT", "TIME_FORMAT", "TIMESTAMP_FORMAT"))
_BINARY = FormatOption("BINARY_FORMAT", _choice_of("HEX BASE64 UTF8"), "HEX")
_EXTENSION = FormatOption("FILE_EXTENSION", _STRING, None)
_TRIM, _REPLACE = _flag("TRIM_SPACE"), _flag("REPLACE_INVALID_CHARACTERS")
_IGNORE, _SKIP_BOM = _flag("IGNORE_UTF8_ERRORS"), _flag("SKIP_BYTE_ORDER_MARK", True)
_NULLS = FormatOption("NULL_IF", _STRINGS, ())


def _compression(type_: ValueType) -> FormatOption:
    return FormatOption("COMPRESSION", type_, "AUTO")


_CSV = (
    FormatOption("RECORD_DELIMITER", _DELIMITER, "\n"),
    FormatOption("FIELD_DELIMITER", _DELIMITER, ","),
    _EXTENSION,
    FormatOption("SKIP_HEADER", _INTEGER, 0),
    _flag("PARSE_HEADER"),
    *_TIMES,
    _BINARY,
    FormatOption("ESCAPE", _ESCAPE, "NONE"),
    FormatOption("ESCAPE_UNENCLOSED_FIELD", _ESCAPE, "\\"),
    _TRIM,
    FormatOption("FIELD_OPTIONALLY_ENCLOSED_BY", _ENCLOSURE, "NONE"),
    FormatOption("NULL_IF", _STRINGS, (r"\N",)),
    _compression(_TEXT_COMPRESSION),
    _flag("ERROR_ON_COLUMN_COUNT_MISMATCH", True),
    FormatOption("VALIDATE_UTF8", _BOOLEAN, True, read_only=True),
    _flag("SKIP_BLANK_LINES"),
    _REPLACE,
    _flag("EMPTY_FIELD_AS_NULL", True),
    _SKIP_BOM,
    FormatOption("ENCODING", _ENCODING, "UTF8"),
    _flag("MULTI_LINE", True),
)
_JSON = (
    _EXTENSION,
    *_TIMES,
    _BINARY,
    _TRIM,
    _NULLS,
    _compression(_TEXT_COMPRESSION),
    *map(_flag, ("ENABLE_OCTAL", "ALLOW_DUPLICATE", "STRIP_OUTER_ARRAY", "STRIP_NULL_VALUES")),
    _IGNORE,
    _REPLACE,
    _SKIP_BOM,
    _flag("MULTI_LINE", True),
)
_PARQUET = (
    _TRIM,
    _NULLS,
    _compression(_choice_of("AUTO LZO SNAPPY NONE")),
    FormatOption("SNAPPY_COMPRESSION", _BOOLEAN, None, hidden=True),
    _flag("BINARY_AS_TEXT", True),
    _flag("USE_LOGICAL_TYPE"),
    _flag("USE_VECTORIZED_SCANNER"),
    _REPLACE,
)
_XML = (
    _compression(_TEXT_COMPRESSION),
    _IGNORE,
    *map(_flag, ("PRESERVE_SPACE", "STRIP_OUTER_ELEMENT", "DISABLE_SNOWFLAKE_DATA", "DISABLE_AUTO_CONVERT")),
    _REPLACE,
    _SKIP_BOM,
)

FORMATS: Mapping[str, tuple[FormatOption, ...]] = {
    "CSV": _CSV,
    "JSON": _JSON,
    "AVRO": (_TRIM, _NULLS, _compression(_choice_of(_COMPRESSIONS)), _REPLACE),
    "ORC": (_TRIM, _NULLS, _REPLACE),
    "PARQUET": _PARQUET,
    "XML": _XML,
}
"""The options of each format type, in the order that DESCRIBE prints them."""

TYPES = OptionValue(choice(*FORMATS))


def all_options() -> tuple[FormatOption, ...]:
    """Return the union of the options of all format types. An option has a default only if the types agree on it."""
    options_by_name: dict[str, FormatOption] = {}
    for option in (option for options in FORMATS.values() for option in options if not option.read_only):
        options_by_name.setdefault(option.name, option)
    compressions = {word: word for word in (*_COMPRESSIONS.split(), "BZ2", "LZO", "SNAPPY")}
    options_by_name["COMPRESSION"] = FormatOption("COMPRESSION", Choice(compressions, sql_name="String"), None)
    options_by_name["NULL_IF"] = FormatOption("NULL_IF", _STRINGS, None)
    return tuple(options_by_name.values())


# --- Validation ---


def resolve_options(format_type: str, values: Mapping[str, Value], specified: Iterable[str]) -> dict[str, Value]:
    """Validate the values for a format type, and return all of its options with defaults filled in.

    Args:
        values: Values by option name, with None for the default. Options of other format types are ignored.
        specified: Names of the options that the statement sets.

    Raises:
        SqlError: 001420 if the statement sets an option of another type, 001008 for an invalid value, 999999 for
            conflicting options.
    """
    options = {option.name: option for option in FORMATS[format_type] if not option.read_only}
    specified_names = frozenset(specified)
    for name in sorted(specified_names - options.keys()):
        raise errors.invalid_property(name, f"{format_type} FILE FORMAT")
    complete = {name: _or_default(values.get(name), option.default) for name, option in options.items()}
    _check_compression(options, complete)
    if complete.get("SKIP_HEADER") and complete.get("PARSE_HEADER"):
        raise errors.unnumbered("SKIP_HEADER can't be given together with PARSE_HEADER = TRUE.")
    if complete.get("IGNORE_UTF8_ERRORS") and complete.get("REPLACE_INVALID_CHARACTERS"):
        raise errors.unnumbered("IGNORE_UTF8_ERRORS and REPLACE_INVALID_CHARACTERS can't both be TRUE.")
    if {"COMPRESSION", "SNAPPY_COMPRESSION"} <= specified_names:
        raise errors.unnumbered("COMPRESSION and SNAPPY_COMPRESSION can't be given together.")
    _check_delimiters(complete)
    return complete


def _or_default(value: Value, default: Value) -> Value:
    return default if value is None else value


def _check_compression(options: Mapping[str, FormatOption], values: Mapping[str, Value]) -> None:
    compression = options.get("COMPRESSION")
    if compression is not None and isinstance(compression.type, Choice):
        value = str(values["COMPRESSION"])
        if value not in compression.type.spellings:
            raise errors.invalid_parameter_value(value, "COMPRESSION")


def _check_delimiters(values: Mapping[str, Value]) -> None:
    field, record = (str(values.get(name, "NONE")) for name in ("FIELD_DELIMITER", "RECORD_DELIMITER"))
    if "NONE" not in {field, record} and (field in record or record in field):
        raise errors.unnumbered("FIELD_DELIMITER and RECORD_DELIMITER can't be contained in one another.")


@dataclass(frozen=True)
class FileFormatValue:
    """FILE_FORMAT of a stage: the name of a file format, or a format type with all of its options.

    A name is stored as {"FORMAT_NAME": parts}, and options as {"TYPE": type, <option>: value, ...}.
    """

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        if literal.group is None:
            return {FORMAT_NAME: QualifiedName().read(literal)}
        literals = dict(literal.group)
        if FORMAT_NAME in literals:
            if len(literals) > 1:
                raise errors.unnumbered("FORMAT_NAME can't be given together with a TYPE and its options.")
            return {FORMAT_NAME: QualifiedName().read(literals[FORMAT_NAME])}
        format_type = str(read_value(TYPE, TYPES, literals.pop(TYPE))) if TYPE in literals else "CSV"
        options_by_name = {option.name: option for option in FORMATS[format_type] if not option.read_only}
        values = {
            name: read_value(name, OptionValue(options_by_name[name].type), value)
            for name, value in literals.items()
            if name in options_by_name
        }
        return {TYPE: format_type, **resolve_options(format_type, values, literals)}


# --- Output ---

OptionRow = tuple[str, str, str, str]
"""Name, type, value and default of an option."""


def describe_rows(format_type: str, values: Mapping[str, Value]) -> list[OptionRow]:
    """Return the DESCRIBE rows of a format. For an option that CSV also has, the CSV default is shown."""
    rows = [(TYPE, "String", format_type, "CSV")]
    csv = {option.name: option.default for option in _CSV}
    for option in FORMATS[format_type]:
        if not option.hidden:
            value = values.get(option.name, option.default)
            default = csv.get(option.name, option.default)
            rows.append((option.name, option.type.sql_name, format_option_value(value), format_option_value(default)))
    return rows


def as_json(format_type: str, values: Mapping[str, Value]) -> str:
    """Return the format_options column of SHOW FILE FORMATS."""
    shown = {
        option.name: values.get(option.name, option.default) for option in FORMATS[format_type] if not option.hidden
    }
    return json.dumps({TYPE: format_type, **shown}, separators=(",", ":"), ensure_ascii=False)


def format_option_value(value: Value) -> str:
    """Format a value as DESCRIBE does, with strings escaped and lists in square brackets."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, str):
        return json.dumps(value, ensure_ascii=False)[1:-1]
    if isinstance(value, Sequence):
        return "[" + ", ".join(map(format_option_value, value)) + "]"
    return str(value)
