"""Fields shared by internal and external stages: the directory table and the file format.

Source: "CREATE STAGE", "ALTER STAGE" and "DESCRIBE STAGE" in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import Any

from pydantic import ConfigDict

from freehold import sql
from freehold.identifiers import InvalidName, split, split_in_schema
from freehold.kinds import file_formats
from freehold.kinds.common import Reference
from freehold.kinds.fields import checked, custom, prop, ref
from freehold.kinds.file_formats import FORMAT_RULES, FormatOptions, unprinted
from freehold.kinds.groups import Group, described
from freehold.kinds.in_schema import IN_SCHEMA_RULES
from freehold.kinds.kind import Domain, Kind
from freehold.kinds.model import Model
from freehold.kinds.names import Level
from freehold.kinds.property import Reset, Target
from freehold.kinds.resource import Rule, exactly_one, ruled
from freehold.observation import UNKNOWN, Observation
from freehold.sql import Sql

DETAIL = "describe"
"""Key of the DESCRIBE query among a stage's detail queries. Each row has a parent, a property and a value."""


# --- File format ---


class InlineFormat(FormatOptions):
    """A file format type and options that are declared on the stage."""

    model_config = ConfigDict(json_schema_extra=ruled(*FORMAT_RULES))


class FileFormatUse(Model):
    """The file format of a stage, named or inline."""

    model_config = ConfigDict(json_schema_extra=ruled(exactly_one("formatName", "formatRef", "options")))

    format_name: str | None = checked(split_in_schema, default=None, min_length=1, max_length=1024)
    """Fully-qualified name of a file format as SQL reads it: DATABASE.SCHEMA.NAME, with parts quoted where they must
    be."""
    format_ref: Reference | None = ref("FileFormat", instead_of="format_name", qualified=True)
    """The FileFormat, in place of its name."""
    options: InlineFormat | None = None
    """A type with its options, which belong to the stage alone. Options that are left out have their defaults."""


_NAME = "FORMAT_NAME"


class _Format(Group):
    """Codec for a named or inline file format."""

    def __init__(self) -> None:
        super().__init__(InlineFormat)

    def canonical(self, value: FileFormatUse) -> Mapping[str, Any]:
        if value.format_name:
            return {_NAME: split(value.format_name)}
        return super().canonical(value.options) if value.options else {}

    def render(self, value: Any) -> Sql:
        given = self.canonical(value) if isinstance(value, FileFormatUse) else value
        if _NAME in given:
            return sql.sql("(FORMAT_NAME = {name})", name=sql.identifier(*given[_NAME]))
        return super().render(given)

    def matches(self, desired: Mapping[str, Any], observed: Mapping[str, object] | None) -> bool:
        if observed is not None and (_NAME in desired or observed.get(_NAME)):
            return _parts(observed) in (desired.get(_NAME), UNKNOWN)
        return super().matches(desired, observed)

    def parts(self, value: FileFormatUse, /) -> Iterable[tuple[str, Any]]:
        return ((f"options.{name}", part) for name, part in super().parts(value.options)) if value.options else ()


def _parts(observed: Mapping[str, object]) -> object:
    """Return the name parts of the format in DESCRIBE output, None if it has no name, or UNKNOWN if unparsable."""
    text = str(observed.get(_NAME) or "")
    try:
        return split(text) if text else None
    except InvalidName:
        return UNKNOWN


_FORMAT = _Format()


def _described_format(observation: Observation) -> object:
    found = described(DETAIL, "STAGE_FILE_FORMAT")(observation)
    if not isinstance(found, Mapping):
        return UNKNOWN
    return {name: unprinted(value) if isinstance(value, str) else value for name, value in found.items()}


def _format_clause(use: FileFormatUse) -> Sql | None:
    # There is no clause while the reference is unresolved.
    return sql.sql("FILE_FORMAT = {use}", use=_FORMAT.render(use)) if use.format_name or use.options else None


def file_format() -> Any:
    """Declare the fileFormat field."""
    return prop(
        "FILE_FORMAT",
        observe=_described_format,
        codec=_FORMAT,
        clause=_format_clause,
        # There is no UNSET, so reset to the default of a new stage.
        reset=Reset(of=lambda _spec: {"TYPE": "CSV"}),
        details=(DETAIL,),
    )


def format_faults(spec: Any) -> tuple[str, ...]:
    """Return the validation errors of an inline file format that CEL cannot check."""
    use: FileFormatUse | None = spec.file_format
    found = file_formats.faults(use.options) if use and use.options else ()
    return tuple(f"spec.fileFormat.options: {each}" for each in found)


# --- Directory table ---


class Directory(Model):
    """Settings of the directory table, which lists the files on a stage."""

    enable: bool = prop("ENABLE", required=True)
    """Whether there is one. Streams on a stage without one fail."""


def _enabled(observation: Observation) -> object:
    found = described(DETAIL, "DIRECTORY")(observation)
    if found is not UNKNOWN:
        return found
    shown = observation.row.get("directory_enabled")
    return UNKNOWN if shown is None else {"ENABLE": shown}


def _set_directory(target: Target, desired: Directory | None, _observed: object) -> Sequence[Sql]:
    """Build SET DIRECTORY. It accepts only ENABLE and resets the other options to their defaults."""
    enable = sql.boolean(desired.enable if desired else False)
    return (target.alter(sql.sql("SET DIRECTORY = (ENABLE = {enable})", enable=enable)),)


def directory(model: type[Directory]) -> Any:
    """Declare the directory field with the options of `model`."""
    group = Group(model)
    return custom(
        alter=_set_directory,
        observe=_enabled,
        source="describe.DIRECTORY",
        codec=group,
        clause=lambda value: sql.sql("DIRECTORY = {group}", group=group.render(value)),
        details=(DETAIL,),
        recreate_when=group.beyond,
    )


def directory_rule(*options: str) -> Rule:
    """Return a rule that allows the given options only if the directory table is enabled."""
    unset = " && ".join(f"!has(self.{each})" for each in options)
    return Rule(f"self.enable || ({unset})", f"{', '.join(options)}: set enable to true, or leave them out", "enable")


def adoptable(word: str, other: str) -> Callable[[Observation], str | None]:
    """Return an adoption check that accepts only permanent stages of one type.

    Args:
        type_prefix: Prefix of the `type` column in SHOW STAGES.
        other_kind: Kind to suggest for a stage of another type.
    """

    def check(observation: Observation) -> str | None:
        shown = str(observation.row.get("type"))
        if shown.startswith(word) and "TEMPORARY" not in shown:
            return None
        return f"it is a stage of type {shown}: use another name, or declare an {other}"

    return check


stage = partial(
    Kind,
    domain=Domain.SCHEMA,
    object_type="STAGE",
    level=Level.SCHEMA,
    shown_in_pages=False,
    create_or_alter=True,
    separator=" ",
    details={DETAIL: Target.describe},
    rules=IN_SCHEMA_RULES,
    faults=format_faults,
)
"""Declare a stage kind. Internal and external stages share one namespace."""
