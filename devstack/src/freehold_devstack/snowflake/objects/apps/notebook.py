"""NOTEBOOK: https://docs.snowflake.com/en/sql-reference/sql/create-notebook and related pages."""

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
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.apps.common import (
    FROM,
    LIVE,
    Cells,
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
    Integer,
    ListOf,
    ObjectReference,
    Text,
    choice,
)

_WAREHOUSES = ("QUERY_WAREHOUSE", "WAREHOUSE")
_POOL, _IDLE_TIME, _ENVIRONMENT = "COMPUTE_POOL", "IDLE_AUTO_SHUTDOWN_TIME_SECONDS", "RUNTIME_ENVIRONMENT_VERSION"
_DEFAULT_ENVIRONMENT = "WH-RUNTIME-2.0"
_RUNTIMES = choice("SYSTEM$WAREHOUSE_RUNTIME", "SYSTEM$BASIC_RUNTIME", "SYSTEM$GPU_RUNTIME")
_SYSTEM_POOLS = frozenset({"SYSTEM_COMPUTE_POOL_CPU", "SYSTEM_COMPUTE_POOL_GPU"})

_query_warehouse = warehouse_getter("QUERY_WAREHOUSE")
_code_warehouse = warehouse_getter("WAREHOUSE", "SYSTEM$STREAMLIT_NOTEBOOK_WH")


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    properties = dict(draft.properties)
    if given >= {*_WAREHOUSES} and all(properties[name] is None for name in _WAREHOUSES):
        raise errors.unnumbered("QUERY_WAREHOUSE and WAREHOUSE must be unset in separate statements.")
    if FROM in given:
        if "MAIN_FILE" not in given:
            raise errors.missing_options(["MAIN_FILE"])
        properties[FROM] = resolve_location(context, str(properties[FROM]), FROM)
    draft = draft.with_properties(
        properties | {name: resolve_warehouse(context, properties[name]) for name in _WAREHOUSES}
    )
    return resolve_external_access(context, draft, given)


def _describe_cells(context: Context, notebook: CatalogObject) -> Cells:
    def cells(*names: str) -> Cells:
        return ((name.lower(), property_getter(name)(context, notebook)) for name in names)

    yield from cells("TITLE", "MAIN_FILE")
    yield "query_warehouse", _query_warehouse(context, notebook)
    yield "url_id", url_id(context, notebook)
    yield "default_packages", "python==3.10.*,snowflake-snowpark-python,streamlit"
    yield "user_packages", ""
    yield from cells("RUNTIME_NAME", _POOL)
    yield "owner", context.owner_name(notebook)
    yield "import_urls", "[]"
    yield from external_access_cells(context, notebook)
    yield "code_warehouse", _code_warehouse(context, notebook)
    yield from cells(_IDLE_TIME, _ENVIRONMENT)
    yield "name", notebook.name
    yield from cells("COMMENT")
    yield from version_cells(context, notebook, property_getter(FROM)(context, notebook))


_COLUMNS = (
    *(CREATED_ON, NAME, DATABASE_NAME, SCHEMA_NAME, COMMENT, OWNER),
    ShowColumn(text("query_warehouse"), _query_warehouse),
    ShowColumn(text("url_id"), url_id),
    OWNER_ROLE_TYPE,
    ShowColumn(text("code_warehouse"), _code_warehouse),
)

TYPE = ObjectType(
    kind="NOTEBOOK",
    plural="NOTEBOOKS",
    container="SCHEMA",
    clauses=(CustomClause(FROM, parse_from, defaults={FROM: None, LIVE: False}),),
    properties=(
        ObjectProperty("TITLE", Text(), unset=UNSET_FORBIDDEN, only="CREATE"),
        ObjectProperty("MAIN_FILE", Text(check=bool), default="notebook_app.ipynb", unset=UNSET_FORBIDDEN),
        ObjectProperty("COMMENT", Text()),
        *(ObjectProperty(name, WarehouseName()) for name in _WAREHOUSES),
        ObjectProperty(_IDLE_TIME, Integer(60, 259_200), default=1800, unset=UNSET_FORBIDDEN),
        ObjectProperty("RUNTIME_NAME", _RUNTIMES),
        ObjectProperty(_POOL, ObjectReference("COMPUTE POOL", _SYSTEM_POOLS)),
        ObjectProperty(INTEGRATIONS, ListOf(ObjectReference("INTEGRATION"))),
        ObjectProperty(
            _ENVIRONMENT, choice("WH-RUNTIME-1.0", _DEFAULT_ENVIRONMENT), _DEFAULT_ENVIRONMENT, _DEFAULT_ENVIRONMENT
        ),
        ObjectProperty("DEFAULT_VERSION", choice("FIRST", "LAST", "VERSION$1"), "LAST", UNSET_FORBIDDEN, "CREATE"),
        ObjectProperty(SECRETS, SecretMap()),
    ),
    access=AccessRules(grantable=frozenset({"USAGE"}), describe="USAGE"),
    actions=version_actions("NOTEBOOK"),
    show=ShowGrammar(_COLUMNS, starts_with=True, limit=True),
    describe=describe_from_cells(_describe_cells),
    restorable=True,
    cloning=CloneRules(is_clonable=lambda _notebook: False),
    lifecycle=LifecycleHooks(normalize=_normalize),
)
