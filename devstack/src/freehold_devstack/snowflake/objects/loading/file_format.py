"""FILE FORMAT: https://docs.snowflake.com/en/sql-reference/sql/create-file-format and related pages."""

from dataclasses import replace

from freehold_devstack.snowflake.catalog.grammar import UNSET_FORBIDDEN, Clause, ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    CloneRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.loading import format_options
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.results import ResultSet, text
from freehold_devstack.snowflake.sql.values import Scalar, Text
from freehold_devstack.snowflake.statements.create import TEMPORARY

_OPTIONS = format_options.all_options()
_OPTION_NAMES = frozenset(option.name for option in _OPTIONS)
_COMMON_PROPERTIES = frozenset({"TYPE", "COMMENT", "TRANSIENT"})


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Store every option of the format's type and discard the others."""
    format_type = str(draft.properties["TYPE"])
    old = context.catalog.get(draft.id)
    if old is not None and old.properties["TYPE"] != format_type:
        raise errors.unsupported("CREATE OR ALTER FILE FORMAT TYPE")
    options = format_options.resolve_options(format_type, draft.properties, given & _OPTION_NAMES)
    common = {name: value for name, value in draft.properties.items() if name in _COMMON_PROPERTIES}
    return replace(draft, properties={**common, **options})


def _check_unused(context: Context, file_format: CatalogObject) -> None:
    for table in context.catalog.of_kind("EXTERNAL TABLE"):
        if table.properties.get("FORMAT") == file_format.id:
            raise errors.unnumbered(f"Cannot drop file format {file_format.name}: external table {table.name} uses it.")


def _describe(_context: Context, file_format: CatalogObject) -> ResultSet:
    columns = tuple(map(text, ("property", "property_type", "property_value", "property_default")))
    return ResultSet(
        columns, list(format_options.describe_rows(str(file_format.properties["TYPE"]), file_format.properties))
    )


def _format_options(_context: Context, file_format: CatalogObject) -> Scalar:
    return format_options.as_json(str(file_format.properties["TYPE"]), file_format.properties)


_COLUMNS = (
    CREATED_ON,
    NAME,
    DATABASE_NAME,
    SCHEMA_NAME,
    ShowColumn(text("type"), property_getter("TYPE")),
    OWNER,
    COMMENT,
    ShowColumn(text("format_options"), _format_options),
    OWNER_ROLE_TYPE,
)

TYPE = ObjectType(
    kind="FILE FORMAT",
    plural="FILE FORMATS",
    container="SCHEMA",
    modifiers=tuple(Clause(word, "TRANSIENT", TEMPORARY) for word in ("TEMP", "TEMPORARY", "VOLATILE")),
    properties=(
        ObjectProperty("TYPE", format_options.TYPES, "CSV", only="CREATE"),
        *(
            ObjectProperty(option.name, format_options.OptionValue(option.type), option.default, unset=UNSET_FORBIDDEN)
            for option in _OPTIONS
        ),
        ObjectProperty("COMMENT", Text(), default="", unset=UNSET_FORBIDDEN),
    ),
    access=AccessRules(
        grantable=frozenset({"USAGE"}),
        describe="USAGE",
    ),
    or_alter=True,
    cloning=CloneRules(
        clone_privilege="USAGE",
    ),
    taggable=False,
    show=ShowGrammar(_COLUMNS, truncates=True),
    describe=_describe,
    lifecycle=LifecycleHooks(
        normalize=_normalize,
        before_drop=_check_unused,
    ),
)
