"""STREAMLIT: https://docs.snowflake.com/en/sql-reference/sql/create-streamlit and related pages."""

from collections.abc import Iterator
from dataclasses import replace

from freehold_devstack.snowflake.catalog.grammar import (
    UNSET_FORBIDDEN,
    CustomClause,
    ObjectProperty,
)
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
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.apps.common import (
    FROM,
    LIVE,
    WarehouseName,
    describe_from_cells,
    external_access_cells,
    parse_from,
    resolve_location,
    resolve_warehouse,
    url_id,
    version_actions,
    version_cells,
    warehouse_getter,
)
from freehold_devstack.snowflake.objects.integrations.external_access import (
    INTEGRATIONS,
    SECRETS,
    SecretMap,
    resolve_external_access,
)
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.results import text
from freehold_devstack.snowflake.sql.values import (
    ListOf,
    ObjectReference,
    Scalar,
    Text,
    choice,
)

_ROOT_LOCATION, _MAIN_FILE, _WAREHOUSE = "ROOT_LOCATION", "MAIN_FILE", "QUERY_WAREHOUSE"
_RUNTIME, _POOL, _IMPORTS = "RUNTIME_NAME", "COMPUTE_POOL", "IMPORTS"

_WAREHOUSE_RUNTIME, _CONTAINER_RUNTIME = "SYSTEM$WAREHOUSE_RUNTIME", "SYSTEM$ST_CONTAINER_RUNTIME_PY3_11"
_DEFAULT_POOL = "SYSTEM_COMPUTE_POOL_CPU"
_NON_LEGACY_PROPERTIES = frozenset({FROM, _RUNTIME, _POOL, SECRETS})
"""Properties that cannot be combined with ROOT_LOCATION."""


# --- Validation ---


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
        properties[_ROOT_LOCATION] = resolve_location(context, str(properties[_ROOT_LOCATION]), _ROOT_LOCATION)
    if FROM in given:
        properties[FROM] = resolve_location(context, str(properties[FROM]), FROM)
    if _IMPORTS in given:
        properties[_IMPORTS] = tuple(
            resolve_location(context, each, _IMPORTS) for each in as_strings(properties[_IMPORTS])
        )
    uses_container = properties[_RUNTIME] == _CONTAINER_RUNTIME
    if uses_container and properties[_POOL] is None:
        properties[_POOL] = _default_pool(old)
    if not (legacy or uses_container) and "/" in str(properties[_MAIN_FILE]):
        raise errors.invalid_property_value(str(properties[_MAIN_FILE]), _MAIN_FILE)
    draft = replace(draft, properties={**properties, _WAREHOUSE: resolve_warehouse(context, properties[_WAREHOUSE])})
    return resolve_external_access(context, draft, given)


def _default_pool(old: CatalogObject | None) -> str:
    """Return the default compute pool. Only CREATE has a default."""
    if old is not None:
        raise errors.unnumbered(f"A container runtime needs {_POOL}.")
    return _DEFAULT_POOL


# --- SHOW and DESCRIBE ---


def _describe_cells(context: Context, app: CatalogObject) -> Iterator[tuple[str, Scalar]]:
    properties, legacy = app.properties, app.properties[_ROOT_LOCATION] is not None
    yield "title", property_getter("TITLE")(context, app)
    if legacy:
        yield "root_location", property_getter(_ROOT_LOCATION)(context, app)
    yield "main_file", property_getter(_MAIN_FILE)(context, app)
    yield "query_warehouse", warehouse_getter(_WAREHOUSE)(context, app)
    if not legacy:
        yield "runtime_name", property_getter(_RUNTIME)(context, app)
        yield "compute_pool", property_getter(_POOL)(context, app)
    yield "url_id", url_id(context, app)
    yield "default_packages", "python==3.11.*,snowflake-snowpark-python,streamlit"
    yield "user_packages", ""
    yield "import_urls", f"[{','.join(as_strings(properties[_IMPORTS]))}]"
    yield from external_access_cells(context, app)
    yield "name", app.name
    if not legacy:
        yield "comment", property_getter("COMMENT")(context, app)
        yield from version_cells(context, app)


_COLUMNS = (
    CREATED_ON,
    NAME,
    DATABASE_NAME,
    SCHEMA_NAME,
    ShowColumn(text("title"), property_getter("TITLE")),
    OWNER,
    COMMENT,
    ShowColumn(text("query_warehouse"), warehouse_getter(_WAREHOUSE)),
    ShowColumn(text("url_id"), url_id),
    OWNER_ROLE_TYPE,
)
_TERSE_COLUMNS = (
    *_COLUMNS[:2],
    ShowColumn(text("kind"), lambda *_: "STREAMLIT"),
    *_COLUMNS[2:5],
    ShowColumn(text("url_id"), url_id),
)

# --- Type declaration ---

TYPE = ObjectType(
    kind="STREAMLIT",
    plural="STREAMLITS",
    container="SCHEMA",
    clauses=(CustomClause(FROM, parse_from, defaults={FROM: None, LIVE: False}),),
    properties=(
        ObjectProperty(_ROOT_LOCATION, Text(check=bool), unset=UNSET_FORBIDDEN),
        ObjectProperty(_MAIN_FILE, Text(check=bool), default="streamlit_app.py", unset=UNSET_FORBIDDEN),
        ObjectProperty(_WAREHOUSE, WarehouseName()),
        ObjectProperty(
            _RUNTIME, choice(_WAREHOUSE_RUNTIME, _CONTAINER_RUNTIME), default=_WAREHOUSE_RUNTIME, unset=UNSET_FORBIDDEN
        ),
        ObjectProperty(_POOL, ObjectReference("COMPUTE POOL", frozenset({_DEFAULT_POOL})), unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text()),
        ObjectProperty("TITLE", Text()),
        ObjectProperty(_IMPORTS, ListOf(Text()), unset=UNSET_FORBIDDEN),
        ObjectProperty(INTEGRATIONS, ListOf(ObjectReference("INTEGRATION"))),
        ObjectProperty(SECRETS, SecretMap()),
    ),
    access=AccessRules(
        grantable=frozenset({"USAGE", "EMBED"}),
        describe="USAGE",
    ),
    actions=version_actions("STREAMLIT"),
    show=ShowGrammar(_COLUMNS, terse=_TERSE_COLUMNS, limit=True),
    describe=describe_from_cells(_describe_cells),
    restorable=True,
    taggable=False,
    cloning=CloneRules(
        is_clonable=lambda _app: False,
    ),
    lifecycle=LifecycleHooks(
        normalize=_normalize,
    ),
)
