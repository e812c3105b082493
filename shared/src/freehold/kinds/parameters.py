from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, ClassVar

from pydantic import Field

from freehold import sql
from freehold.kinds.observers import object_level_parameter
from freehold.kinds.property import Property
from freehold.kinds.resource import Rule
from freehold.kinds.values import Boolean, Choice, Codec, Number
from freehold.sql import Sql

MAX_PARAMETER_LENGTH = 4096
"""Maximum length of a parameter value, in characters."""


class _NumberParameter(Number):
    """An integer parameter, given as a string in the manifest."""

    def read(self, raw: object) -> Any:
        return None if raw is None else super().read(raw)

    def canonical(self, value: Any) -> int:
        try:
            return int(value)
        except ValueError:
            raise ValueError(f"{value!r} is no whole number") from None


class _BooleanParameter(Boolean):
    """A boolean parameter, given as a string in the manifest."""

    _VALUES: ClassVar = {"true": True, "false": False}

    def read(self, raw: object) -> Any:
        return None if raw is None else super().read(raw)

    def canonical(self, value: Any) -> bool:
        try:
            return self._VALUES[str(value).lower()]
        except KeyError:
            raise ValueError(f"{value!r} is neither true nor false") from None

    def render(self, value: Any) -> Sql:
        return super().render(self.canonical(value))


class _ChoiceParameter(Choice):
    """An enumerated parameter."""

    def read(self, raw: object) -> Any:
        return None if raw is None else super().read(raw)


_BOOLEAN_PARAMETERS = (
    "ABORT_DETACHED_QUERY", "AUTOCOMMIT", "CLIENT_METADATA_REQUEST_USE_CONNECTION_CTX",
    "CLIENT_RESULT_COLUMN_CASE_INSENSITIVE", "CLIENT_SESSION_KEEP_ALIVE", "ENABLE_UNLOAD_PHYSICAL_TYPE_OPTIMIZATION",
    "ERROR_ON_NONDETERMINISTIC_MERGE", "ERROR_ON_NONDETERMINISTIC_UPDATE", "JDBC_TREAT_DECIMAL_AS_INT",
    "JDBC_TREAT_TIMESTAMP_NTZ_AS_UTC", "JDBC_USE_SESSION_TIMEZONE", "NOORDER_SEQUENCE_AS_DEFAULT",
    "ODBC_TREAT_DECIMAL_AS_INT", "QUOTED_IDENTIFIERS_IGNORE_CASE", "STRICT_JSON_OUTPUT",
    "TIMESTAMP_DAY_IS_ALWAYS_24H", "TRANSACTION_ABORT_ON_ERROR", "USE_CACHED_RESULT",
)  # fmt: skip
_NUMBER_PARAMETERS = (
    "CLIENT_MEMORY_LIMIT", "CLIENT_PREFETCH_THREADS", "CLIENT_RESULT_CHUNK_SIZE",
    "CLIENT_SESSION_KEEP_ALIVE_HEARTBEAT_FREQUENCY", "JSON_INDENT", "LOCK_TIMEOUT", "MULTI_STATEMENT_COUNT",
    "ROWS_PER_RESULTSET", "STATEMENT_QUEUED_TIMEOUT_IN_SECONDS", "STATEMENT_TIMEOUT_IN_SECONDS",
    "TWO_DIGIT_CENTURY_START", "WEEK_OF_YEAR_POLICY", "WEEK_START",
)  # fmt: skip
_CHOICE_PARAMETERS = (
    "BINARY_INPUT_FORMAT", "BINARY_OUTPUT_FORMAT", "CLIENT_TIMESTAMP_TYPE_MAPPING", "GEOGRAPHY_OUTPUT_FORMAT",
    "GEOMETRY_OUTPUT_FORMAT", "LOG_LEVEL", "TIMESTAMP_TYPE_MAPPING", "TRACE_LEVEL",
    "TRANSACTION_DEFAULT_ISOLATION_LEVEL", "UNSUPPORTED_DDL_ACTION",
)  # fmt: skip
_STRING_PARAMETERS = (
    "DATE_INPUT_FORMAT", "DATE_OUTPUT_FORMAT", "QUERY_TAG", "S3_STAGE_VPCE_DNS_NAME", "SEARCH_PATH",
    "SIMULATED_DATA_SHARING_CONSUMER", "TIMESTAMP_INPUT_FORMAT", "TIMESTAMP_LTZ_OUTPUT_FORMAT",
    "TIMESTAMP_NTZ_OUTPUT_FORMAT", "TIMESTAMP_OUTPUT_FORMAT", "TIMESTAMP_TZ_OUTPUT_FORMAT", "TIMEZONE",
    "TIME_INPUT_FORMAT", "TIME_OUTPUT_FORMAT",
)  # fmt: skip

BOOLEAN, NUMBER, STRING = _BooleanParameter(), _NumberParameter(), Codec()
CHOICE = _ChoiceParameter(case={"GEOJSON": "GeoJSON"})
"""Codecs for the parameter types."""

SESSION_PARAMETERS: Mapping[str, Codec] = {
    **dict.fromkeys(_BOOLEAN_PARAMETERS, BOOLEAN),
    **dict.fromkeys(_NUMBER_PARAMETERS, NUMBER),
    **dict.fromkeys(_CHOICE_PARAMETERS, CHOICE),
    **dict.fromkeys(_STRING_PARAMETERS, STRING),
}
"""Codecs of the session parameters. Source: "Parameters" in the Snowflake documentation."""


def parameters(codecs: Mapping[str, Codec], *, level: str, separator: str = " ") -> Any:
    """Declare a `dict[str, str]` field of parameters that are set on the object itself.

    Each parameter is compared separately with SHOW PARAMETERS at the object's level. An inherited value counts as
    unset. A parameter that is removed from the map is UNSET.

    Args:
        codecs: The allowed parameters and their codecs.
        level: The object type, as it appears in the `level` column of SHOW PARAMETERS.
        separator: Separator between parameters in CREATE.
    """
    members = {
        key: Property(sql=key, codec=codec, observe=object_level_parameter(key, level)) for key, codec in codecs.items()
    }

    def clause(values: Mapping[str, str]) -> Sql:
        return sql.join((members[key].assignment(value) for key, value in values.items()), separator)

    def check(values: Mapping[str, str]) -> None:
        for key, value in values.items():
            if key not in members:
                raise ValueError(f"{key!r} is no parameter that can be set here; names are in upper case")
            try:
                codecs[key].canonical(value)
            except ValueError as error:
                raise ValueError(f"{key}: {error}") from None

    metadata = Property(source="parameters", clause=clause, check=check, members=members)
    return Field(default=None, json_schema_extra=metadata)


def known_parameters_rule(field: str, codecs: Iterable[str]) -> Rule:
    """Return a CEL rule that restricts the map `field` (its manifest name) to the given parameter names."""
    return Rule(
        f"!has(self.{field}) || self.{field}.all(key, key in {sorted(codecs)})",
        f"{field} holds what is no parameter that can be set here; names are in upper case",
        field,
    )
