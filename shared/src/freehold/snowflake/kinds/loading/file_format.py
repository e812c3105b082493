"""The FileFormat kind."""

from __future__ import annotations

from freehold.api.resource import Domain
from freehold.api.risks import HARMLESS, KindRisk
from freehold.api.text import Text
from freehold.snowflake.kinds import harms
from freehold.snowflake.kinds.loading._format_options import (
    FORMAT_RULES,
    FormatOptions,
    delimiter_errors,
    inapplicable_options,
)
from freehold.snowflake.model.capabilities import (
    AlterOptions,
    Health,
    ImportOptions,
    ObjectType,
    ShowOptions,
    VerifyOptions,
)
from freehold.snowflake.model.fields import comment
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.property import Target, set_to
from freehold.snowflake.model.spec import IN_SCHEMA_RULES, InSchemaSpec, RenamableSpec
from freehold.snowflake.model.steps import FieldDiff, Step
from freehold.snowflake.sql.securables import Scope


class FileFormatSpec(FormatOptions, RenamableSpec, InSchemaSpec):
    """A Snowflake file format: the type and options used to load and unload files."""

    comment: Text | None = comment(reset=set_to(""))
    """Comment on the file format."""


def _order_parse_header(
    _target: Target, _observation: Observation, differences: tuple[FieldDiff, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    """Turn PARSE_HEADER on last and off first, so that it is never active together with SKIP_HEADER."""
    turned_off = any(each.field.attribute == "parse_header" and not each.desired for each in differences)
    return steps[::-1] if turned_off else steps


FILE_FORMAT = ObjectKind(
    spec=FileFormatSpec,
    irrelevant={"format_options.type", "format_options.validate_utf8"},
    domain=Domain.SCHEMA,
    type=ObjectType("FILE FORMAT", Scope.SCHEMA),
    health=Health.unchecked("It is a definition that neither runs nor expires."),
    risk=KindRisk(HARMLESS),
    holds_data=False,
    harms=harms.FILE_FORMAT,
    short_names=("ff",),
    show=ShowOptions(paginated=False, json_columns=("format_options",)),
    alter=AlterOptions(separator=" ", create_or_alter=True, rewrite=_order_parse_header),
    rules=(*IN_SCHEMA_RULES, *FORMAT_RULES),
    validate=delimiter_errors,
    imports=ImportOptions(adjust=lambda _observation, values: inapplicable_options(values)),
    verify=VerifyOptions(
        edits=(
            {"fieldDelimiter": ",", "trimSpace": True},
            {"skipHeader": None, "nullIf": None},
        )
    ),
)
