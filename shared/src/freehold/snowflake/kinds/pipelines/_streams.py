"""The declaration that all stream kinds share: source object, start point, mode and staleness."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Annotated, Any, Literal, TypeVar, Unpack

from pydantic import AwareDatetime, ConfigDict, Field

from freehold.api.common import PartName, ReferenceWithKind
from freehold.api.model import Model
from freehold.api.resource import Domain, Rule, exactly_one, only_when, with_cel_rules
from freehold.api.risks import DATA, KindRisk
from freehold.api.text import Names, Text
from freehold.base import sql
from freehold.base.identifiers import InvalidName, split, split_exact, split_in_schema, validate_name
from freehold.base.sql import Sql
from freehold.snowflake.kinds.risks import PASSES_ON_DATA
from freehold.snowflake.model.capabilities import (
    Adoption,
    Broken,
    Health,
    ImportOptions,
    ObjectType,
    Prerequisite,
    Query,
    StatusOptions,
    VerifyOptions,
    manifest_names,
)
from freehold.snowflake.model.codecs import Codec, ParsedCodec
from freehold.snowflake.model.fields import Options, checked, clause, comment, name_in_schema, prop, ref
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import UNKNOWN, Observation
from freehold.snowflake.model.property import KEEP, Change, ClausePosition, Target, any_change, toggled
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec
from freehold.snowflake.sql.securables import Scope


class TimeTravelPoint(Model):
    """A Time Travel point in the history of the source object."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(exactly_one("timestamp", "offset", "statement", "stream"))
    )

    mode: Literal["AT", "BEFORE"] = "AT"
    """AT excludes changes made at the given point from the stream. BEFORE includes them."""
    timestamp: Annotated[AwareDatetime, Field(json_schema_extra={"maxLength": 64})] | None = None
    """Timestamp with a time zone."""
    offset: int | None = Field(default=None, le=0, ge=-31_536_000)
    """Offset from the current time, in seconds. Must be 0 or negative."""
    statement: Text | None = Field(default=None, min_length=1, max_length=64, pattern="^[0-9A-Za-z-]+$")
    """Query ID of a statement."""
    stream: Annotated[str, Names("STREAM", "use", split_exact)] | None = name_in_schema()
    """Fully qualified name of another stream whose current offset is used."""


def _time_travel_clause(point: TimeTravelPoint) -> Sql:
    if point.timestamp is not None:
        moment = sql.sql("TIMESTAMP => {at}::TIMESTAMP_TZ", at=sql.literal(point.timestamp.isoformat(sep=" ")))
    elif point.offset is not None:
        moment = sql.sql("OFFSET => {seconds}", seconds=sql.number(point.offset))
    elif point.statement is not None:
        moment = sql.sql("STATEMENT => {id}", id=sql.literal(point.statement))
    else:
        name = sql.identifier(*split_in_schema(point.stream or ""))
        moment = sql.sql("STREAM => {name}", name=sql.literal(name.text))
    return sql.sql("{mode} ({moment})", mode=sql.keywords(point.mode), moment=moment)


class _SourceCodec(ParsedCodec):
    """Codec for the exact name parts of the source. A desired part of None matches any value."""

    def matches(self, desired: tuple[str | None, ...], observed: tuple[str, ...]) -> bool:
        return all(
            desired_part in (None, observed_part) for desired_part, observed_part in zip(desired, observed, strict=True)
        )

    def spec_value(self, observed: tuple[str, ...], /) -> object:
        return observed[-1]


def _observe_source(observation: Observation) -> object:
    """Observe the source name. It is UNKNOWN for a dropped or invisible source, where Snowflake prints a message."""
    try:
        parts = split(str(observation.row.get("table_name")))
    except InvalidName:
        return UNKNOWN
    return parts if len(parts) == 3 else UNKNOWN


def source_schema(spec: Any) -> tuple[str | None, ...]:
    """Return the database and schema of a stream's source, which default to those of the stream."""
    return spec.source_database_name or spec.database_name, spec.source_schema_name or spec.schema_name


def source(object_type: str, name: Callable[[Any], str | None]) -> Any:
    """Declare the field for a stream's source. `name` reads its name from a spec, and `source_schema` qualifies it."""

    def parts(spec: Any) -> tuple[str | None, ...] | None:
        if name(spec) is None:
            return None
        return (*source_schema(spec), name(spec))

    return clause(
        f"ON {object_type}",
        clause=lambda value: sql.sql("ON {type} {name}", type=sql.keywords(object_type), name=sql.identifier(*value)),
        change=Change.RECREATE,
        codec=_SourceCodec(),
        observe=_observe_source,
        source="show.table_name",
        position=ClausePosition.AFTER_NAME,
        derived=parts,
    )


def source_ref(kind: str | type[ReferenceWithKind], name_attribute: str) -> Any:
    """Declare the reference to the resource of a stream's source."""
    return ref(kind, resolves_to=name_attribute, container_fields=("source_database_name", "source_schema_name"))


def source_parts(stream: Target, spec: StreamSpec, name: str | None) -> tuple[str, ...]:
    """Return the exact name parts of a stream's source, whose unqualified name is `name`."""
    return spec.source_database_name or stream.parts[0], spec.source_schema_name or stream.parts[1], name or ""


def _point() -> Any:
    """Declare the field for a stream's start point."""
    return prop(
        "AT",
        clause=_time_travel_clause,
        create_only=True,
        reset=KEEP,
        recreate_when=any_change,
        codec=Codec(),
    )


def mode(keyword: str, **options: Unpack[Options]) -> Any:
    """Declare a boolean field for a stream mode. SHOW prints the property's `keyword` in the `mode` column."""

    def observe(observation: Observation) -> object:
        mode = observation.row.get("mode")
        return mode == keyword if mode else UNKNOWN

    options |= Options(change=Change.RECREATE, observe=observe, source="show.mode", server_default=False)
    return clause(keyword, **options)


def initial_rows() -> Any:
    """Declare the showInitialRows field."""
    return prop("SHOW_INITIAL_ROWS", create_only=True, reset=KEEP, recreate_when=toggled)


def _check_health(observation: Observation) -> Broken | None:
    """Return the reason a stream is permanently unusable, or None."""
    row = observation.row
    if str(row.get("stale")).lower() == "true":
        return Broken("the stream is stale because it was not consumed in time or its source was replaced")
    reason = row.get("invalid_reason")
    return Broken(str(reason)) if reason not in (None, "", "N/A") else None


class StreamSpec(InSchemaSpec):
    """Base spec of a stream."""

    source_database_name: PartName | None = checked(validate_name, default=None)
    """Database of the source. Case-sensitive. Defaults to the stream's database."""
    source_schema_name: PartName | None = checked(validate_name, default=None)
    """Schema of the source. Case-sensitive. Defaults to the stream's schema."""
    comment: Text | None = comment(position=ClausePosition.AFTER_PROPERTIES)
    """Comment on the stream."""


class TimeTravelStreamSpec(StreamSpec):
    """Base spec of a stream whose source has a history."""

    at: TimeTravelPoint | None = _point()
    """Point in the Time Travel retention period at which the stream starts. Applies only at creation. Defaults to the
    current time.
    """


S = TypeVar("S", bound=StreamSpec)

_WRITE_ONLY: dict[str, tuple[Callable[[Any], object], object]] = {
    "at": (lambda spec: spec.at, None),
    "showInitialRows": (lambda spec: spec.show_initial_rows, False),
}


def _imported(observation: Observation, values: Mapping[str, Any]) -> Mapping[str, object]:
    """Name the schema of a source that is not in the stream's own."""
    parts = _observe_source(observation)
    if not isinstance(parts, tuple):
        raise ValueError("Snowflake does not return its source")  # noqa: TRY004
    if parts[0] != values["databaseName"]:
        return {"sourceDatabaseName": parts[0], "sourceSchemaName": parts[1]}
    return {"sourceSchemaName": None if parts[1] == values["schemaName"] else parts[1]}


_EVENT_TABLES = Query("event tables", lambda _target: sql.keywords("SHOW EVENT TABLES IN ACCOUNT"))


def _source_type(stream: Observation) -> str:
    """Return the type of the source in uppercase. SHOW STREAMS prints that of an event table as Table."""
    shown = str(stream.row.get("source_type")).upper()
    names = [(row["database_name"], row["schema_name"], row["name"]) for row in _EVENT_TABLES.rows(stream)]
    return "EVENT TABLE" if shown == "TABLE" and _observe_source(stream) in names else shown


def stream_kind(
    spec: type[S],
    *,
    source_field: str,
    source_types: Sequence[str],
    prerequisite: Prerequisite[S] | None = None,
    rules: tuple[Rule, ...] = (),
    short_names: tuple[str, ...] = (),
    verify: VerifyOptions | None = None,
) -> ObjectKind[S]:
    """Declare a stream kind. See `ObjectKind` for the other arguments.

    Args:
        source_field: The manifest name of the source's fields, without `Name` and `Ref`.
        source_types: The values of `source_type` in SHOW STREAMS with which a stream can be adopted.
    """
    name, reference = f"{source_field}Name", f"{source_field}Ref"

    def check_adoption(observation: Observation) -> str | None:
        actual = observation.row.get("source_type")
        accepted = str(actual).upper() in map(str.upper, source_types)
        return None if accepted else f"its source type is {actual}, not {source_types[0]}"

    return ObjectKind(
        spec=spec,
        irrelevant={"source_type", "base_tables", "type", "mode", "stale", "invalid_reason"},
        domain=Domain.SCHEMA,
        type=ObjectType("STREAM", Scope.SCHEMA),
        holds_data=True,
        recreation_cost="its offset is lost, and with it the changes that were not consumed",
        short_names=short_names,
        write_only={path: each for path, each in _WRITE_ONLY.items() if path in manifest_names(spec)},
        prerequisite=prerequisite,
        # The time changes whenever the stream is consumed.
        status=StatusOptions(volatile={"stale_after"}),
        adoption=Adoption(check=check_adoption),
        health=Health("The stream is stale or invalid.", check=_check_health),
        risk=KindRisk(PASSES_ON_DATA, drop=DATA),
        rules=(
            *IN_SCHEMA_RULES,
            exactly_one(reference, name),
            only_when(
                ("sourceDatabaseName", "sourceSchemaName"),
                f"has(self.{name})",
                f"sourceDatabaseName and sourceSchemaName cannot be set with {reference}",
            ),
            only_when(
                ("sourceDatabaseName",), "has(self.sourceSchemaName)", "sourceDatabaseName requires sourceSchemaName"
            ),
            *rules,
        ),
        imports=ImportOptions(
            adjust=_imported,
            on_request=True,
            # They set only the first offset.
            not_needed=lambda _values: ("at", "show_initial_rows"),
            queries=(_EVENT_TABLES,) if "Table" in source_types else (),
            is_preferred=lambda stream: _source_type(stream) == source_types[0].upper(),
        ),
        verify=verify or VerifyOptions(),
    )
