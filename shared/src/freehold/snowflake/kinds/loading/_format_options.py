"""File format options, used as properties of a file format and inside a stage's FILE_FORMAT clause.

Source: "CREATE FILE FORMAT" in the Snowflake SQL reference.
"""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Annotated, Any, Literal

import orjson
from pydantic import Field

from freehold.api.model import Model
from freehold.api.resource import Rule
from freehold.api.text import Text
from freehold.base import sql
from freehold.base.sql import Sql
from freehold.snowflake.model.codecs import Choice, Codec, Comment
from freehold.snowflake.model.fields import prop
from freehold.snowflake.model.observation import UNKNOWN, FieldReader, Observation
from freehold.snowflake.model.property import INFERRED, KEEP, Property, Reset, SpecField, set_to, spec_fields

_ESCAPED = re.compile(
    r"""
      (?P<bytes>0x(?:[0-9A-Fa-f]{2})+ | (?:\\x[0-9A-Fa-f]{2})+)
    | \\(?: (?P<octal>[0-3][0-7]{2}) | u(?P<unicode>(?![Dd][89A-Fa-f])[0-9A-Fa-f]{4}) | (?P<sign>[nrtbf\\'"]) )
    """,
    re.VERBOSE,
)
_DESCRIBE_ESCAPE = re.compile(r"\\(?:u(?P<unicode>(?![Dd][89A-Fa-f])[0-9A-Fa-f]{4})|(?P<sign>.))", re.DOTALL)
_ESCAPE_CHARS = {"n": "\n", "r": "\r", "t": "\t", "b": "\b", "f": "\f"}

MAX_DELIMITER_LENGTH = 20
"""Maximum length of a delimiter, in characters."""


def decode_escapes(text: str) -> str:
    """Decode the escape sequences and hex or octal values in an option value."""
    return _ESCAPED.sub(_decode_match, text)


def _decode_match(match: re.Match[str]) -> str:
    if match["bytes"]:
        raw = bytes.fromhex(match["bytes"].removeprefix("0x").replace(r"\x", ""))
        return raw.decode(errors="replace")
    return chr(int(match["octal"], 8)) if match["octal"] else _decode_simple_escape(match)


def _decode_simple_escape(match: re.Match[str]) -> str:
    return chr(int(match["unicode"], 16)) if match["unicode"] else _ESCAPE_CHARS.get(match["sign"], match["sign"])


def unescape_described(text: str) -> str:
    """Decode the escapes that DESCRIBE prints for quotes, backslashes and control characters."""
    return _DESCRIBE_ESCAPE.sub(_decode_simple_escape, text)


@dataclass(frozen=True)
class CharactersCodec(Codec):
    """Codec for a string that may contain escapes, or for a keyword such as NONE, which is a literal if quoted."""

    keyword: str

    def canonical(self, value: Any) -> str:
        text = str(value)
        return self.keyword if text.upper() == self.keyword else decode_escapes(text)

    def read(self, raw: object) -> str:
        text = str(raw)
        return self.keyword if text.upper() == self.keyword else text

    def render(self, value: Any) -> Sql:
        text = self.canonical(value)
        return sql.keywords(self.keyword) if text == self.keyword else sql.single_line_literal(text)


class _EncodingCodec(Choice):
    def canonical(self, value: Any) -> Any:
        return super().canonical(str(value).replace("-", ""))


class _NullIfCodec(Codec):
    """Codec for the ordered NULL_IF strings. SHOW prints a list, but DESCRIBE prints an ambiguous joined string."""

    def render(self, value: Sequence[str]) -> Sql:
        return sql.sql("({all})", all=sql.join(map(sql.single_line_literal, value), ", "))

    def canonical(self, value: Sequence[str]) -> tuple[str, ...]:
        return tuple(value)

    def read(self, raw: object) -> Any:
        return tuple(map(str, raw)) if isinstance(raw, list) else str(raw or "[]")

    def matches(self, desired: Any, observed: Any) -> bool:
        return bool(observed == (f"[{', '.join(desired)}]" if isinstance(observed, str) else desired))

    def spec_value(self, observed: str | tuple[str, ...], /) -> object:
        if not isinstance(observed, str):
            return list(observed)
        # An empty string is a valid item. DESCRIBE prints a list of only that item like an empty list.
        return [] if observed == "[]" else observed[1:-1].split(", ")


@dataclass(frozen=True)
class FormatOption(Property):
    """The property of a file format option, with the format types that support it."""

    types: tuple[str, ...] = ()


@lru_cache(maxsize=64)
def _parse_json(text: str) -> Any:
    return orjson.loads(text)


def _option_observer(keyword: str) -> FieldReader:
    """Return a reader of an option in the format_options column, which has only the options of the format type."""

    def read(observation: Observation) -> object:
        text = observation.row.get("format_options")
        return _parse_json(text).get(keyword, UNKNOWN) if isinstance(text, str) and text else UNKNOWN

    return read


def _option(
    keyword: str,
    types: str,
    default: str | int | Callable[[Any], Any],
    *,
    codec: Codec = INFERRED,
    check: Callable[[Any], object] | None = None,
    separate_statement: bool = False,
    **constraints: Any,
) -> Any:
    """Declare an option of the space-separated format `types`. Other arguments are as for `fields.prop`.

    There is no UNSET, so the option is reset to `default`, which is a value or a function of the spec.
    """
    option = FormatOption(
        sql=keyword,
        types=tuple(types.split()),
        codec=codec,
        observe=_option_observer(keyword),
        source=f"show.format_options.{keyword}",
        reset=Reset(from_spec=default) if callable(default) else set_to(default),
        # `inapplicable_options` removes a default that depends on the type.
        initial=UNKNOWN if callable(default) else None,
        separate_statement=separate_statement,
        check=check,
    )
    return Field(default=None, json_schema_extra=option, **constraints)


def _check_unambiguous(text: str) -> None:
    """Reject a value that decodes to another escape sequence, because Snowflake could read it either way."""
    decoded = decode_escapes(text)
    if decode_escapes(decoded) != decoded:
        raise ValueError(f"the value decodes to {decoded!r}, which is also an escape sequence; use literal characters")


def _check_delimiter(text: str) -> None:
    _check_unambiguous(text)
    if len(decode_escapes(text)) > MAX_DELIMITER_LENGTH:
        raise ValueError(f"{text!r} must be at most {MAX_DELIMITER_LENGTH} characters")


def _check_single_character(text: str) -> None:
    if text.upper() != "NONE" and len(decode_escapes(text)) != 1:
        raise ValueError(f"{text!r} must be a single character, an escape sequence or NONE")


def _check_quote(text: str) -> None:
    if text.upper() != "NONE" and decode_escapes(text) not in ("'", '"'):
        raise ValueError(f"{text!r} must be a single quote, a double quote or NONE")


_ALL_TYPES = "CSV JSON AVRO ORC PARQUET XML"
_CHARS_OR_NONE, _CHARS_OR_AUTO = CharactersCodec("NONE"), CharactersCodec("AUTO")


class FormatOptions(Model):
    """A file format type and its options."""

    type: Literal["CSV", "JSON", "AVRO", "ORC", "PARQUET", "XML"] = prop(
        "TYPE", show="type", codec=Choice(quoted=False), reset=KEEP, recreate_when=operator.ne, required=True
    )
    """Type of the files."""
    compression: (
        Literal["AUTO", "GZIP", "BZ2", "BROTLI", "ZSTD", "DEFLATE", "RAW_DEFLATE", "NONE", "LZO", "SNAPPY"] | None
    ) = _option("COMPRESSION", "CSV JSON AVRO PARQUET XML", "AUTO", codec=Choice(quoted=False))
    """Compression algorithm. AUTO detects it from the file, and means SNAPPY for PARQUET."""
    record_delimiter: Text | None = _option(
        "RECORD_DELIMITER", "CSV", "\n", codec=_CHARS_OR_NONE, check=_check_delimiter, min_length=1, max_length=256
    )
    r"""Record delimiter: literal characters, escape sequences (\n), hex (\xC2\xA2) or octal values, or NONE."""
    field_delimiter: Text | None = _option(
        "FIELD_DELIMITER", "CSV", ",", codec=_CHARS_OR_NONE, check=_check_delimiter, min_length=1, max_length=256
    )
    """Field delimiter, in the same syntax as recordDelimiter."""
    multi_line: bool | None = _option("MULTI_LINE", "CSV JSON", True)
    """Allows a record to span multiple lines."""
    file_extension: Text | None = _option("FILE_EXTENSION", "CSV JSON", "", codec=Comment(), max_length=256)
    """Extension of unloaded files. By default, it is derived from the type and compression."""
    parse_header: bool | None = _option("PARSE_HEADER", "CSV", False, separate_statement=True)
    """Reads column names from the first row."""
    skip_header: int | None = _option("SKIP_HEADER", "CSV", 0, ge=0)
    """Number of lines to skip at the start of a file."""
    skip_blank_lines: bool | None = _option("SKIP_BLANK_LINES", "CSV", False)
    """Skips blank lines. Otherwise they cause an error."""
    date_format: Text | None = _option(
        "DATE_FORMAT", "CSV JSON", "AUTO", codec=_CHARS_OR_AUTO, check=_check_unambiguous, min_length=1, max_length=256
    )
    """Format of date values, or AUTO."""
    time_format: Text | None = _option(
        "TIME_FORMAT", "CSV JSON", "AUTO", codec=_CHARS_OR_AUTO, check=_check_unambiguous, min_length=1, max_length=256
    )
    """Format of time values, or AUTO."""
    timestamp_format: Text | None = _option(
        "TIMESTAMP_FORMAT",
        "CSV JSON",
        "AUTO",
        codec=_CHARS_OR_AUTO,
        check=_check_unambiguous,
        min_length=1,
        max_length=256,
    )
    """Format of timestamp values, or AUTO."""
    binary_format: Literal["HEX", "BASE64", "UTF8"] | None = _option(
        "BINARY_FORMAT", "CSV JSON", "HEX", codec=Choice(quoted=False)
    )
    """Encoding of binary values."""
    escape: Text | None = _option(
        "ESCAPE", "CSV", "NONE", codec=_CHARS_OR_NONE, check=_check_single_character, min_length=1, max_length=16
    )
    """Escape character for all fields, or NONE."""
    escape_unenclosed_field: Text | None = _option(
        "ESCAPE_UNENCLOSED_FIELD",
        "CSV",
        "\\",
        codec=_CHARS_OR_NONE,
        check=_check_single_character,
        min_length=1,
        max_length=16,
    )
    """Escape character for unenclosed fields, or NONE. Defaults to a backslash."""
    trim_space: bool | None = _option("TRIM_SPACE", "CSV JSON AVRO ORC PARQUET", False)
    """Removes leading and trailing whitespace from values."""
    field_optionally_enclosed_by: Text | None = _option(
        "FIELD_OPTIONALLY_ENCLOSED_BY",
        "CSV",
        "NONE",
        codec=_CHARS_OR_NONE,
        check=_check_quote,
        min_length=1,
        max_length=16,
    )
    """Character that encloses strings: a single quote, a double quote, or NONE."""
    null_if: list[Annotated[Text, Field(max_length=1024)]] | None = _option(
        "NULL_IF",
        "CSV JSON AVRO ORC PARQUET",
        lambda options: (r"\N",) if options.type == "CSV" else (),
        codec=_NullIfCodec(),
        max_length=100,
    )
    r"""Strings that represent NULL, exactly as they appear in the file. Defaults to \N for CSV and to an empty list for
    other types.
    """
    error_on_column_count_mismatch: bool | None = _option("ERROR_ON_COLUMN_COUNT_MISMATCH", "CSV", True)
    """Raises an error if the number of fields differs from the number of table columns."""
    replace_invalid_characters: bool | None = _option("REPLACE_INVALID_CHARACTERS", _ALL_TYPES, False)
    """Replaces invalid UTF-8 characters."""
    empty_field_as_null: bool | None = _option("EMPTY_FIELD_AS_NULL", "CSV", True)
    """Loads empty fields as NULL."""
    skip_byte_order_mark: bool | None = _option("SKIP_BYTE_ORDER_MARK", "CSV JSON XML", True)
    """Skips a byte order mark."""
    encoding: (
        Literal[
            "BIG5", "EUCJP", "EUCKR", "GB18030", "IBM420", "IBM424", "IBM949", "ISO2022CN", "ISO2022JP", "ISO2022KR",
            "ISO88591", "ISO88592", "ISO88595", "ISO88596", "ISO88597", "ISO88598", "ISO88599", "ISO885915", "KOI8R",
            "SHIFTJIS", "UTF8", "UTF16", "UTF16BE", "UTF16LE", "UTF32", "UTF32BE", "UTF32LE", "WINDOWS1250",
            "WINDOWS1251", "WINDOWS1252", "WINDOWS1253", "WINDOWS1254", "WINDOWS1255", "WINDOWS1256",
        ]
        | None
    ) = _option("ENCODING", "CSV", "UTF8", codec=_EncodingCodec(quoted=False))  # fmt: skip
    """Character set of the files."""
    enable_octal: bool | None = _option("ENABLE_OCTAL", "JSON", False)
    """Enables parsing of octal numbers."""
    allow_duplicate: bool | None = _option("ALLOW_DUPLICATE", "JSON", False)
    """Allows duplicate field names in an object. The last value is kept."""
    strip_outer_array: bool | None = _option("STRIP_OUTER_ARRAY", "JSON", False)
    """Removes the outer array, so that each element becomes a record."""
    strip_null_values: bool | None = _option("STRIP_NULL_VALUES", "JSON", False)
    """Removes object fields and array elements that are null."""
    ignore_utf8_errors: bool | None = _option("IGNORE_UTF8_ERRORS", "JSON XML", False)
    """Replaces invalid UTF-8 characters. Legacy name of replaceInvalidCharacters."""
    snappy_compression: bool | None = _option("SNAPPY_COMPRESSION", "PARQUET", True)
    """Compresses unloaded files with Snappy. Snowflake does not report this option."""
    binary_as_text: bool | None = _option("BINARY_AS_TEXT", "PARQUET", True)
    """Reads columns without a logical type as UTF-8 text."""
    use_logical_type: bool | None = _option("USE_LOGICAL_TYPE", "PARQUET", False)
    """Uses the logical types in the files."""
    use_vectorized_scanner: bool | None = _option("USE_VECTORIZED_SCANNER", "PARQUET", False)
    """Uses the faster vectorized scanner."""
    preserve_space: bool | None = _option("PRESERVE_SPACE", "XML", False)
    """Preserves leading and trailing whitespace in element content."""
    strip_outer_element: bool | None = _option("STRIP_OUTER_ELEMENT", "XML", False)
    """Removes the outer element, so that each child element becomes a record."""
    disable_snowflake_data: bool | None = _option("DISABLE_SNOWFLAKE_DATA", "XML", False)
    """Disables recognition of Snowflake semi-structured data tags."""
    disable_auto_convert: bool | None = _option("DISABLE_AUTO_CONVERT", "XML", False)
    """Keeps numbers and Booleans as strings instead of converting them."""


def option_fields(model: type[Model]) -> tuple[SpecField, ...]:
    """Return the fields of a model that are file format options. TYPE is not included."""
    return tuple(each for each in spec_fields(model) if isinstance(each.property, FormatOption))


def _rules() -> Iterator[Rule]:
    for each in option_fields(FormatOptions):
        types = each.property.types  # type: ignore[attr-defined]  # always a FormatOption
        if set(types) != set(_ALL_TYPES.split()):
            type_list = " or ".join((", ".join(types[:-1]), types[-1])) if types[1:] else types[0]
            yield Rule(
                f"!has(self.{each.name}) || self.type in {list(types)}",
                f"{each.name} requires type {type_list}",
                each.name,
            )
    yield Rule(
        "!has(self.compression) || (self.type == 'PARQUET' ? self.compression in ['AUTO', 'LZO', 'SNAPPY', 'NONE'] : "
        "!(self.compression in ['LZO', 'SNAPPY']) && !(self.type == 'AVRO' && self.compression == 'BZ2'))",
        "PARQUET supports only AUTO, LZO, SNAPPY and NONE; LZO and SNAPPY require PARQUET; AVRO does not support BZ2",
        "compression",
    )
    yield Rule(
        "!(has(self.compression) && has(self.snappyCompression))",
        "at most one of compression and snappyCompression may be set",
        "snappyCompression",
    )
    yield Rule(
        "!has(self.skipHeader) || self.skipHeader == 0 || !has(self.parseHeader) || !self.parseHeader",
        "skipHeader must be 0 when parseHeader is true",
        "skipHeader",
    )
    yield Rule(
        "!has(self.ignoreUtf8Errors) || !self.ignoreUtf8Errors || !has(self.replaceInvalidCharacters) || "
        "!self.replaceInvalidCharacters",
        "ignoreUtf8Errors and replaceInvalidCharacters are equivalent; set only one of them",
        "ignoreUtf8Errors",
    )


FORMAT_RULES = tuple(_rules())
"""Validation rules for combinations of options."""


def delimiter_errors(options: FormatOptions) -> tuple[str, ...]:
    """Return a validation error if one delimiter contains the other, which CEL cannot check."""
    field, record = (
        _CHARS_OR_NONE.canonical(each) for each in (options.field_delimiter or ",", options.record_delimiter or "\n")
    )
    if "NONE" in (field, record) or not (field in record or record in field):
        return ()
    return (f"fieldDelimiter {field!r} and recordDelimiter {record!r} must not contain each other",)


def inapplicable_options(values: Mapping[str, Any]) -> dict[str, None]:
    """Return None for each imported option that the type lacks, or whose default depends on the type and is set."""
    type_ = values.get("type")
    names = [each.name for each in option_fields(FormatOptions) if type_ not in getattr(each.property, "types", ())]
    null_if, default = values.get("nullIf", []), [r"\N"] if type_ == "CSV" else []
    return {**dict.fromkeys(names), **({"nullIf": None} if null_if == default else {})}
