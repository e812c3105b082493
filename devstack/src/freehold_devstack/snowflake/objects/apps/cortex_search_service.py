"""CORTEX SEARCH SERVICE: https://docs.snowflake.com/en/sql-reference/sql/create-cortex-search and related pages."""

import re
from collections.abc import Iterator
from typing import Any

from freehold_devstack.snowflake.catalog.grammar import (
    UNSET_FORBIDDEN,
    CustomClause,
    ObjectProperty,
    PropertyValues,
)
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    AlterHandler,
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
    SCHEMA_NAME,
    describe_from_show,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.apps.common import (
    STARTED,
    account_label,
    constant,
    is_starting,
    resolve_warehouse,
    stored,
    warehouse_getter,
)
from freehold_devstack.snowflake.objects.relations.columns import columns_of, to_output_columns
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies import parse_query
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import (
    UNQUOTED_NAME,
    Parser,
    qualify,
)
from freehold_devstack.snowflake.sql.results import number, text, timestamp
from freehold_devstack.snowflake.sql.values import (
    Boolean,
    Integer,
    ObjectReference,
    Scalar,
    Text,
    Value,
    choice,
)

_KEY, _ATTRIBUTES, _INTERVAL = "PRIMARY KEY", "ATTRIBUTES", "FULL_INDEX_BUILD_INTERVAL_DAYS"
_LAYERS = ("INDEXING", "SERVING")
"""Properties that are true while that part of the service is suspended."""
_DEFAULT_MODEL = "snowflake-arctic-embed-m-v1.5"
_MODELS = choice(
    _DEFAULT_MODEL, "snowflake-arctic-embed-l-v2.0", "snowflake-arctic-embed-l-v2.0-8k", "voyage-multilingual-2"
)
_MIN_LAG_SECONDS = 60


def _is_lag(value: str) -> bool:
    match = re.fullmatch(r"\s*(\d{1,9})\s*(second|minute|hour|day)s?\s*", value.lower())
    return match is not None and int(match[1]) >= (_MIN_LAG_SECONDS if match[2] == "second" else 1)


def _parse_search_column(parser: Parser) -> PropertyValues:
    parser.expect("ON")
    return {"SEARCH_COLUMN": parser.identifier(), **dict.fromkeys(_LAYERS, False)}


def _parse_query(parser: Parser) -> PropertyValues:
    return {"DEFINITION": parse_query(parser.rest()).text}


def _resolve_query(context: Context, draft: CatalogObject) -> PropertyValues:
    """Return the columns of the query and the IDs of its sources."""
    query = parse_query(str(draft.properties["DEFINITION"]))
    schema = context.catalog.path(context.catalog[draft.parent or 0])
    sources = {
        path: context.resolve_relation(path, "SELECT") for path in (qualify(each, schema) for each in query.tables)
    }
    for source in sources.values():
        context.require("SELECT", source, primary_only=True)
    relations = {path: to_output_columns(columns_of(source)) for path, source in sources.items()}
    columns = tuple(each.name for each in query.outputs(relations, schema))
    for name in columns:
        if not UNQUOTED_NAME.fullmatch(name):
            text = f'Invalid source query: quoted identifier or reserved word "{name}" not allowed.'
            raise SqlError(399115, "42601", text)
    return {"COLUMNS": columns, "SOURCES": tuple(each.id for each in sources.values()), STARTED: context.now}


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    if missing := [name for name in ("WAREHOUSE", "TARGET_LAG") if draft.properties[name] is None]:
        raise errors.missing_options(missing)
    if "DEFINITION" in given:
        draft = draft.with_properties(_resolve_query(context, draft))
    properties = draft.properties
    search_column, attributes = str(properties["SEARCH_COLUMN"]), as_strings(properties[_ATTRIBUTES])
    for name in (search_column, *attributes, *as_strings(properties[_KEY])):
        if name not in as_strings(properties["COLUMNS"]):
            raise errors.invalid_identifier(name)
    if search_column in attributes:
        raise errors.unnumbered(f"The search column {search_column} cannot be an attribute.")
    return draft.with_properties({"WAREHOUSE": resolve_warehouse(context, properties["WAREHOUSE"])})


def _column_actions(name: str, *before_list: str) -> Iterator[AlterAction]:
    def change(columns: Value) -> AlterHandler:
        def act(context: Context, service: CatalogObject) -> None:
            context.catalog.update(service, _normalize(context, service.with_properties({name: columns}), frozenset()))

        return act

    def parse(parser: Parser) -> AlterHandler:
        parser.expect(*before_list)
        return change(tuple(parser.parenthesized_list_of(parser.identifier)))

    yield AlterAction(f"SET {name}", parse)
    yield AlterAction(f"UNSET {name}", lambda _: change(None))


def _state_action(words: str) -> AlterAction:
    def parse(parser: Parser) -> AlterHandler:
        layers = _LAYERS if parser.at_end() else (parser.expect_one_of(*_LAYERS),)

        def act(context: Context, service: CatalogObject) -> None:
            context.catalog.set_properties(service, dict.fromkeys(layers, words == "SUSPEND"))

        return act

    return AlterAction(words, parse, "OPERATE")


def _state(layer: str) -> ShowColumn:
    def value(context: Context, service: CatalogObject) -> Scalar:
        if service.properties[layer]:
            return "SUSPENDED"
        return "INITIALIZING" if layer == "SERVING" and is_starting(context, service) else "ACTIVE"

    return ShowColumn(text(f"{layer.lower()}_state"), value)


def _indexing_error(context: Context, service: CatalogObject) -> Scalar:
    ids: Any = service.properties["SOURCES"]
    dropped = any((source := context.catalog.get(each)) is None or not context.catalog.is_live(source) for each in ids)
    return "A base table of the service was dropped or replaced." if dropped else ""


def _query_url(context: Context, service: CatalogObject) -> Scalar:
    database, schema, name = context.catalog.path(service)
    path = f"databases/{database}/schemas/{schema}/cortex-search-services/{name}:query"
    return f"https://{account_label(context)}.snowflakecomputing.com/api/v2/{path}"


def _build_interval(context: Context, service: CatalogObject) -> Scalar:
    days = property_getter(_INTERVAL)(context, service)
    return 1 if days is None and service.properties[_KEY] else days


def _list(column: str, name: str) -> ShowColumn:
    return ShowColumn(text(column), lambda _, service: ",".join(as_strings(service.properties[name])) or None)


_DEFINITION = (
    *(CREATED_ON, NAME, DATABASE_NAME, SCHEMA_NAME),
    ShowColumn(text("warehouse"), warehouse_getter("WAREHOUSE")),
    *(stored(text(name)) for name in ("target_lag", "definition", "search_column")),
    _list("attribute_columns", _ATTRIBUTES),
    _list("columns", "COLUMNS"),
    _list("primary_key_columns", _KEY),
    constant(number("scoring_profile_count"), 0),
)
_DETAILS = (
    ShowColumn(text("comment"), lambda context, service: COMMENT.value(context, service) or None),
    ShowColumn(text("service_query_url"), _query_url),
    stored(timestamp("data_timestamp"), STARTED),
    constant(number("source_data_num_rows"), 0),
    *map(_state, _LAYERS),
    ShowColumn(text("indexing_error"), _indexing_error),
    stored(text("embedding_model")),
    ShowColumn(number("full_index_build_interval_days"), _build_interval),
)

TYPE = ObjectType(
    kind="CORTEX SEARCH SERVICE",
    plural="CORTEX SEARCH SERVICES",
    container="SCHEMA",
    signature=_parse_search_column,
    clauses=(
        CustomClause(_KEY, lambda parser: {_KEY: tuple(parser.parenthesized_list_of(parser.identifier))}, {_KEY: None}),
        CustomClause(
            _ATTRIBUTES, lambda parser: {_ATTRIBUTES: tuple(parser.list_of(parser.identifier))}, {_ATTRIBUTES: None}
        ),
        CustomClause("AS", _parse_query),
    ),
    required=("DEFINITION",),
    properties=(
        ObjectProperty("WAREHOUSE", ObjectReference(""), unset=UNSET_FORBIDDEN),
        ObjectProperty("TARGET_LAG", Text(check=_is_lag), unset=UNSET_FORBIDDEN),
        ObjectProperty("EMBEDDING_MODEL", _MODELS, _DEFAULT_MODEL, UNSET_FORBIDDEN, "CREATE"),
        ObjectProperty("REFRESH_MODE", choice("FULL", "INCREMENTAL"), "INCREMENTAL", UNSET_FORBIDDEN, "CREATE"),
        ObjectProperty("INITIALIZE", choice("ON_CREATE", "ON_SCHEDULE"), "ON_CREATE", UNSET_FORBIDDEN, "CREATE"),
        ObjectProperty(_INTERVAL, Integer(), unset=UNSET_FORBIDDEN),
        ObjectProperty("REQUEST_LOGGING", Boolean(), default=False, unset=UNSET_FORBIDDEN),
        ObjectProperty("AUTO_SUSPEND", Integer(null=True), unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text(), default="", unset=UNSET_FORBIDDEN),
    ),
    access=AccessRules(grantable=frozenset({"MONITOR", "OPERATE", "USAGE"}), describe=None),
    actions=(
        *map(_state_action, ("SUSPEND", "RESUME")),
        AlterAction("REFRESH", lambda _: lambda _context, _service: None, "OPERATE"),
        *_column_actions(_KEY, "="),
        *_column_actions(_ATTRIBUTES),
    ),
    show=ShowGrammar((*_DEFINITION, COMMENT), starts_with=True, limit=True, names_missing_scope=True),
    describe=describe_from_show((*_DEFINITION, *_DETAILS)),
    renames=False,
    tagged_at_creation=False,
    cloning=CloneRules(is_clonable=lambda _service: False),
    lifecycle=LifecycleHooks(normalize=_normalize),
)
