"""STREAMLIT: https://docs.snowflake.com/en/sql-reference/sql/create-streamlit and related pages."""

import hashlib
import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.grammar import (
    UNSET_FORBIDDEN,
    CustomClause,
    ObjectProperty,
    PropertyValues,
    unsupported_syntax,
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
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping, as_strings
from freehold_devstack.snowflake.objects.loading.stage import is_external
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import (
    STAGE_PATTERN,
    Literal,
    Parser,
    format_identifier,
    format_name,
    name_from_string,
    parser_for,
)
from freehold_devstack.snowflake.sql.results import ResultSet, text
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import (
    ListOf,
    LiteralTypeError,
    ObjectReference,
    Scalar,
    Text,
    Value,
    choice,
)

_FROM, _ROOT_LOCATION, _MAIN_FILE, _WAREHOUSE = "FROM", "ROOT_LOCATION", "MAIN_FILE", "QUERY_WAREHOUSE"
_RUNTIME, _POOL, _IMPORTS = "RUNTIME_NAME", "COMPUTE_POOL", "IMPORTS"
_INTEGRATIONS, _SECRETS = "EXTERNAL_ACCESS_INTEGRATIONS", "SECRETS"
_LIVE = "LIVE"
"""Property that records whether a live version exists. Without one, only the owner can open the app."""

_WAREHOUSE_RUNTIME, _CONTAINER_RUNTIME = "SYSTEM$WAREHOUSE_RUNTIME", "SYSTEM$ST_CONTAINER_RUNTIME_PY3_11"
_DEFAULT_POOL = "SYSTEM_COMPUTE_POOL_CPU"
_NON_LEGACY_PROPERTIES = frozenset({_FROM, _RUNTIME, _POOL, _SECRETS})
"""Properties that cannot be combined with ROOT_LOCATION."""


# --- Value types ---


@dataclass(frozen=True)
class _WarehouseName:
    """A warehouse name. Snowflake was observed to uppercase a double-quoted name, unless it is inside a string."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Scalar:
        if literal.kind is TokenKind.STRING:
            return name_from_string(literal.value, parts=1)[0]
        if len(literal.name) != 1:
            raise LiteralTypeError
        return literal.value.upper()


@dataclass(frozen=True)
class _SecretMap:
    """`('<variable>' = <secret> [, …])`."""

    sql_name: str = "STRING"

    def read(self, literal: Literal) -> Value:
        group = literal.group or ()
        if literal.kind is not TokenKind.OPERATOR or literal.items:
            raise LiteralTypeError
        if not all(name.startswith("'") and secret.name for name, secret in group):
            raise LiteralTypeError
        return {parser_for(name).string(): secret.name for name, secret in group}


def _parse_from(parser: Parser) -> PropertyValues:
    if parser.token.kind is not TokenKind.STRING:
        raise errors.unsupported("FROM with a location that is not a string")
    return {_FROM: parser.string()}


# --- Validation ---

_STAGE_LOCATION_PATTERN = re.compile(rf"@{STAGE_PATTERN}(?:/(?P<path>.*))?")


def _resolve_location(context: Context, location: str, name: str) -> str:
    """Check that the location is on a readable internal stage, and return it as DESCRIBE prints it."""
    match = _STAGE_LOCATION_PATTERN.fullmatch(location)
    if match is None:
        raise errors.invalid_property_value(location, name)
    stage = context.resolve_reference("STAGE", name_from_string(match["stage"], parts=3), "CREATE")
    if is_external(stage):
        raise errors.unnumbered(f"Stage {stage.name} is external, but {name} requires an internal stage.")
    context.require("READ", stage, primary_only=True)
    path = (match["path"] or "").strip("/")
    return f"@{format_name(context.catalog.path(stage))}" + (f"/{path}" if path else "")


def _resolve_warehouse(context: Context, value: Value) -> Value:
    if value is None or isinstance(value, int):
        return value
    warehouse = context.visible_warehouse(str(value))
    if warehouse is None:
        raise SqlError(91083, "42601", f"The specified warehouse {value} does not exist.")
    context.require("USAGE", warehouse, primary_only=True)
    return warehouse.id


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    properties, old = dict(draft.properties), context.catalog.get(draft.id)
    legacy = properties[_ROOT_LOCATION] is not None
    if legacy and (conflicting := sorted(given & _NON_LEGACY_PROPERTIES)):
        raise errors.unnumbered(f"{conflicting[0]} can't be used with {_ROOT_LOCATION}.")
    if old is not None and legacy != (old.properties[_ROOT_LOCATION] is not None):
        raise errors.unnumbered(
            f"{_ROOT_LOCATION} of Streamlit {draft.name}, which has files of its own, can't be set."
        )
    if legacy and old is None and _MAIN_FILE not in given:
        raise errors.missing_options([_MAIN_FILE])
    if _ROOT_LOCATION in given:
        context.require("CREATE STAGE", context.catalog[draft.parent or 0])
        properties[_ROOT_LOCATION] = _resolve_location(context, str(properties[_ROOT_LOCATION]), _ROOT_LOCATION)
    if _FROM in given:
        properties[_FROM] = _resolve_location(context, str(properties[_FROM]), _FROM)
    if _IMPORTS in given:
        properties[_IMPORTS] = tuple(
            _resolve_location(context, each, _IMPORTS) for each in as_strings(properties[_IMPORTS])
        )
    uses_container = properties[_RUNTIME] == _CONTAINER_RUNTIME
    if uses_container and properties[_POOL] is None:
        properties[_POOL] = _default_pool(old)
    if not (legacy or uses_container) and "/" in str(properties[_MAIN_FILE]):
        raise errors.invalid_property_value(str(properties[_MAIN_FILE]), _MAIN_FILE)
    for integration in as_strings(properties[_INTEGRATIONS]):
        context.require_provided("INTEGRATION", (integration,))
    for secret in as_mapping(properties[_SECRETS]).values():
        context.require_provided("SECRET", as_strings(secret))
    return replace(draft, properties={**properties, _WAREHOUSE: _resolve_warehouse(context, properties[_WAREHOUSE])})


def _default_pool(old: CatalogObject | None) -> str:
    """Return the default compute pool. Only CREATE has a default."""
    if old is not None:
        raise errors.unnumbered(f"A container runtime needs {_POOL}.")
    return _DEFAULT_POOL


def _parse_live_version_change(parser: Parser, *, live: bool) -> AlterHandler:
    parser.expect_end()

    def act(context: Context, app: CatalogObject) -> None:
        if app.properties[_ROOT_LOCATION] is not None:
            raise errors.unnumbered(f"Streamlit {app.name} has a {_ROOT_LOCATION}, and no versions.")
        if live and app.properties[_LIVE]:
            raise SqlError(99106, "42710", "There is already a live version")
        context.catalog.set_properties(app, {_LIVE: live})

    return act


# --- SHOW and DESCRIBE ---


def _warehouse_name(context: Context, app: CatalogObject) -> Scalar:
    warehouse_id = app.properties[_WAREHOUSE]
    return context.catalog[warehouse_id].name if isinstance(warehouse_id, int) else None


def _url_id(_context: Context, app: CatalogObject) -> Scalar:
    return hashlib.sha256(f"{app.created_on} {app.id}".encode()).hexdigest()[:20]


def _describe_cells(context: Context, app: CatalogObject) -> Iterator[tuple[str, Scalar]]:
    properties, legacy = app.properties, app.properties[_ROOT_LOCATION] is not None
    secrets = {
        variable: format_name(as_strings(secret)) for variable, secret in as_mapping(properties[_SECRETS]).items()
    }
    yield "title", property_getter("TITLE")(context, app)
    if legacy:
        yield "root_location", property_getter(_ROOT_LOCATION)(context, app)
    yield "main_file", property_getter(_MAIN_FILE)(context, app)
    yield "query_warehouse", _warehouse_name(context, app)
    if not legacy:
        yield "runtime_name", property_getter(_RUNTIME)(context, app)
        yield "compute_pool", property_getter(_POOL)(context, app)
    yield "url_id", _url_id(context, app)
    yield "default_packages", "python==3.11.*,snowflake-snowpark-python,streamlit"
    yield "user_packages", ""
    yield "import_urls", f"[{','.join(as_strings(properties[_IMPORTS]))}]"
    yield "external_access_integrations", f"[{','.join(map(format_identifier, as_strings(properties[_INTEGRATIONS])))}]"
    yield "external_access_secrets", json.dumps(secrets)
    yield "name", app.name
    if not legacy:
        yield "comment", property_getter("COMMENT")(context, app)
        yield from _version_cells(context, app)


def _version_cells(context: Context, app: CatalogObject) -> Iterator[tuple[str, Scalar]]:
    files = f"snow://streamlit/{format_name(context.catalog.path(app))}/versions"
    yield "default_version", "LAST"
    for version in ("default_version", "last_version"):
        yield f"{version}_name", "VERSION$1"
        yield f"{version}_alias", None
        yield f"{version}_location_uri", f"{files}/version$1/"
        yield f"{version}_source_location_uri", None
        yield f"{version}_git_commit_hash", None
    yield "live_version_location_uri", f"{files}/live/" if app.properties[_LIVE] else None


def _describe(context: Context, app: CatalogObject) -> ResultSet:
    row = dict(_describe_cells(context, app))
    return ResultSet(tuple(map(text, row)), [tuple(row.values())])


_COLUMNS = (
    CREATED_ON,
    NAME,
    DATABASE_NAME,
    SCHEMA_NAME,
    ShowColumn(text("title"), property_getter("TITLE")),
    OWNER,
    COMMENT,
    ShowColumn(text("query_warehouse"), _warehouse_name),
    ShowColumn(text("url_id"), _url_id),
    OWNER_ROLE_TYPE,
)
_TERSE_COLUMNS = (
    *_COLUMNS[:2],
    ShowColumn(text("kind"), lambda *_: "STREAMLIT"),
    *_COLUMNS[2:5],
    ShowColumn(text("url_id"), _url_id),
)

# --- Type declaration ---

TYPE = ObjectType(
    kind="STREAMLIT",
    plural="STREAMLITS",
    container="SCHEMA",
    clauses=(CustomClause(_FROM, _parse_from, defaults={_FROM: None, _LIVE: False}),),
    properties=(
        ObjectProperty(_ROOT_LOCATION, Text(check=bool), unset=UNSET_FORBIDDEN),
        ObjectProperty(_MAIN_FILE, Text(check=bool), default="streamlit_app.py", unset=UNSET_FORBIDDEN),
        ObjectProperty(_WAREHOUSE, _WarehouseName()),
        ObjectProperty(
            _RUNTIME, choice(_WAREHOUSE_RUNTIME, _CONTAINER_RUNTIME), default=_WAREHOUSE_RUNTIME, unset=UNSET_FORBIDDEN
        ),
        ObjectProperty(_POOL, ObjectReference("COMPUTE POOL", frozenset({_DEFAULT_POOL})), unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text()),
        ObjectProperty("TITLE", Text()),
        ObjectProperty(_IMPORTS, ListOf(Text()), unset=UNSET_FORBIDDEN),
        ObjectProperty(_INTEGRATIONS, ListOf(ObjectReference("INTEGRATION"))),
        ObjectProperty(_SECRETS, _SecretMap()),
    ),
    access=AccessRules(
        grantable=frozenset({"USAGE", "EMBED"}),
        describe="USAGE",
    ),
    actions=(
        AlterAction("ADD LIVE VERSION FROM LAST", lambda parser: _parse_live_version_change(parser, live=True)),
        AlterAction("ABORT", lambda parser: _parse_live_version_change(parser, live=False)),
        *(AlterAction(words, unsupported_syntax(f"STREAMLIT {words}")) for words in ("COMMIT", "PUSH", "PULL")),
    ),
    show=ShowGrammar(_COLUMNS, terse=_TERSE_COLUMNS, limit=True),
    describe=_describe,
    restorable=True,
    taggable=False,
    cloning=CloneRules(
        is_clonable=lambda _app: False,
    ),
    lifecycle=LifecycleHooks(
        normalize=_normalize,
    ),
)
