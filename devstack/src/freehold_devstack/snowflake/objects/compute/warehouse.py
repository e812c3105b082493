"""WAREHOUSE: https://docs.snowflake.com/en/sql-reference/sql/create-warehouse and related pages."""

from collections.abc import Callable
from functools import partial

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import (
    UNSET_FORBIDDEN,
    AlterAction,
    Clause,
    CustomClause,
    ObjectProperty,
    PropertyValues,
    unsupported_syntax,
)
from freehold_devstack.snowflake.catalog.object_type import (
    AccessRules,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.compute._warehouse_rules import normalize_warehouse
from freehold_devstack.snowflake.objects.compute._warehouse_states import (
    abort_all_queries,
    resume,
    set_adaptive_state,
    state_of,
    suspend,
)
from freehold_devstack.snowflake.objects.compute._warehouse_tables import (
    attach_tables,
    format_attached_tables,
    parse_tables,
)
from freehold_devstack.snowflake.objects.compute._warehouse_types import (
    ACCELERATION,
    ACTIVE_STATES,
    ADAPTIVE,
    CONSTRAINT_SIZES,
    DEFAULT_PERFORMANCE_LEVEL,
    DEFAULT_THROUGHPUT_MULTIPLIER,
    GENERATIONS,
    INTERACTIVE,
    MANAGE_ATTACHED_TABLES,
    MULTI_CLUSTER,
    PERFORMANCE_LEVEL,
    SNOWPARK,
    STANDARD,
    TABLES,
    THROUGHPUT_MULTIPLIER,
    TIMEOUT,
)
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import ResultColumn, ResultSet, number, text, timestamp
from freehold_devstack.snowflake.sql.tokens import TokenKind
from freehold_devstack.snowflake.sql.values import (
    SIZE_ORDER,
    WAREHOUSE_SIZES,
    Boolean,
    Choice,
    Integer,
    ObjectReference,
    Scalar,
    Text,
    choice,
)
from freehold_devstack.snowflake.statements.session import make_current


def _parse_with(parser: Parser) -> PropertyValues:
    """Accept the optional WITH before the properties."""
    if parser.token.kind is not TokenKind.WORD or parser.at("WITH"):
        raise parser.unexpected()
    return {}


# --- SHOW and DESCRIBE ---


def _boolean_text(name: str) -> Callable[[Context, CatalogObject], Scalar]:
    return lambda _, obj: None if obj.properties[name] is None else str(obj.properties[name]).lower()


def _resource_constraint(_context: Context, warehouse: CatalogObject) -> Scalar:
    """Return `resource_constraint`, which also shows the generation of a standard warehouse."""
    generation = warehouse.properties["GENERATION"]
    constraint = warehouse.properties["RESOURCE_CONSTRAINT"]
    return f"STANDARD_GEN_{generation}" if generation is not None else None if constraint is None else str(constraint)


def _when_started(value: Scalar) -> Callable[[Context, CatalogObject], Scalar]:
    """Return a getter that yields `value` while the warehouse is started, and "" or 0 otherwise."""
    return lambda context, obj: value if state_of(context, obj) == "STARTED" else "" if isinstance(value, str) else 0


def _load_getter(metric: str, high: int) -> Callable[[Context, CatalogObject], Scalar]:
    """Return a getter for a simulated, fluctuating statement count. It is 0 while the warehouse is suspended."""
    return lambda context, obj: (
        context.simulated_metric(obj, metric, high) if state_of(context, obj) in ACTIVE_STATES else 0
    )


def _started_clusters(context: Context, warehouse: CatalogObject) -> Scalar:
    return property_getter("MIN_CLUSTER_COUNT")(context, warehouse) if state_of(context, warehouse) == "STARTED" else 0


def _is_default(context: Context, warehouse: CatalogObject) -> Scalar:
    user = context.session.user
    default = None if user is None else context.catalog[user].properties.get("DEFAULT_WAREHOUSE")
    return "Y" if default == warehouse.name else "N"


def _disabled_reasons(context: Context, warehouse: CatalogObject) -> Scalar:
    return "ALTER WAREHOUSE ... DISABLE" if state_of(context, warehouse) == "DISABLED" else None


def _constant(column: ResultColumn, value: Scalar) -> ShowColumn:
    return ShowColumn(column, lambda *_: value)


_COLUMNS = (
    NAME,
    ShowColumn(text("state"), state_of),
    ShowColumn(text("type"), property_getter("WAREHOUSE_TYPE")),
    ShowColumn(text("size"), property_getter("WAREHOUSE_SIZE")),
    ShowColumn(number("min_cluster_count"), property_getter("MIN_CLUSTER_COUNT"), feature=MULTI_CLUSTER),
    ShowColumn(number("max_cluster_count"), property_getter("MAX_CLUSTER_COUNT"), feature=MULTI_CLUSTER),
    ShowColumn(number("started_clusters"), _started_clusters, feature=MULTI_CLUSTER),
    ShowColumn(number("running"), _load_getter("running", 8)),
    ShowColumn(number("queued"), _load_getter("queued", 3)),
    ShowColumn(text("is_default"), _is_default),
    ShowColumn(text("is_current"), lambda context, obj: "Y" if context.is_current(obj) else "N"),
    ShowColumn(number("auto_suspend"), property_getter("AUTO_SUSPEND")),
    ShowColumn(text("auto_resume"), _boolean_text("AUTO_RESUME")),
    ShowColumn(text("available"), _when_started("100")),
    ShowColumn(text("provisioning"), _when_started("0")),
    ShowColumn(text("quiescing"), _when_started("0")),
    ShowColumn(text("other"), _when_started("0")),
    CREATED_ON,
    ShowColumn(timestamp("resumed_on"), property_getter("RESUMED_ON")),
    ShowColumn(timestamp("updated_on"), property_getter("UPDATED_ON")),
    OWNER,
    COMMENT,
    ShowColumn(text("enable_query_acceleration"), _boolean_text("ENABLE_QUERY_ACCELERATION")),
    ShowColumn(number("query_acceleration_max_scale_factor"), property_getter("QUERY_ACCELERATION_MAX_SCALE_FACTOR")),
    ShowColumn(text("resource_monitor"), lambda _, obj: str(obj.properties["RESOURCE_MONITOR"] or "null")),
    ShowColumn(text("actives"), _when_started("1")),
    _constant(text("pendings"), "0"),
    _constant(text("failed"), "0"),
    ShowColumn(text("suspended"), lambda context, obj: "1" if state_of(context, obj) == "SUSPENDED" else "0"),
    ShowColumn(text("uuid"), property_getter("UUID")),
    ShowColumn(text("scaling_policy"), property_getter("SCALING_POLICY"), feature=MULTI_CLUSTER),
    _constant(text("budget"), None),
    OWNER_ROLE_TYPE,
    ShowColumn(text("resource_constraint"), _resource_constraint),
    ShowColumn(text("generation"), property_getter("GENERATION")),
    ShowColumn(text("max_query_performance_level"), property_getter("MAX_QUERY_PERFORMANCE_LEVEL")),
    ShowColumn(number("query_throughput_multiplier"), property_getter("QUERY_THROUGHPUT_MULTIPLIER")),
    ShowColumn(text("tables"), format_attached_tables),
    ShowColumn(text("disabled_reasons"), _disabled_reasons, feature=ADAPTIVE),
)


def _describe(_context: Context, warehouse: CatalogObject) -> ResultSet:
    columns = (timestamp("created_on"), text("name"), text("kind"))
    return ResultSet(columns, [(warehouse.created_on, warehouse.name, warehouse.kind)])


# --- Type declaration ---

_SIZES_UP_TO_4X = {spelling: size for spelling, size in WAREHOUSE_SIZES.items() if size not in SIZE_ORDER[-2:]}

TYPE = ObjectType(
    kind="WAREHOUSE",
    plural="WAREHOUSES",
    modifiers=tuple(Clause(kind, "WAREHOUSE_TYPE", kind) for kind in (ADAPTIVE, INTERACTIVE)),
    clauses=(CustomClause(TABLES, parse_tables), CustomClause("WITH", _parse_with)),
    properties=(
        ObjectProperty("WAREHOUSE_TYPE", choice(STANDARD, SNOWPARK, ADAPTIVE, INTERACTIVE), STANDARD, unset=STANDARD),
        ObjectProperty("WAREHOUSE_SIZE", Choice(WAREHOUSE_SIZES), unset=UNSET_FORBIDDEN),
        ObjectProperty("WAIT_FOR_COMPLETION", Boolean(), unset=UNSET_FORBIDDEN, only="ALTER"),
        ObjectProperty("MAX_CLUSTER_COUNT", Integer(1, 300), 1, unset=1, feature=MULTI_CLUSTER),
        ObjectProperty("MIN_CLUSTER_COUNT", Integer(1, 300), 1, unset=1, feature=MULTI_CLUSTER),
        ObjectProperty(
            "SCALING_POLICY", choice("STANDARD", "ECONOMY"), "STANDARD", unset="STANDARD", feature=MULTI_CLUSTER
        ),
        # The documentation says UNSET restores 600, but real accounts return 0 (never suspend).
        ObjectProperty("AUTO_SUSPEND", Integer(0, null=True), 600, unset=0),
        ObjectProperty("AUTO_RESUME", Boolean(), True, unset=True),
        ObjectProperty("INITIALLY_SUSPENDED", Boolean(), False, only="CREATE"),
        ObjectProperty(
            "RESOURCE_MONITOR", ObjectReference("RESOURCE MONITOR", privilege=None), only_role="ACCOUNTADMIN"
        ),
        ObjectProperty("COMMENT", Text(), default="", unset=""),
        ObjectProperty("ENABLE_QUERY_ACCELERATION", Boolean(), False, unset=False, feature=ACCELERATION),
        ObjectProperty("QUERY_ACCELERATION_MAX_SCALE_FACTOR", Integer(0, 100), 8, unset=8, feature=ACCELERATION),
        ObjectProperty("RESOURCE_CONSTRAINT", choice(*CONSTRAINT_SIZES, *GENERATIONS)),
        ObjectProperty("GENERATION", Text(check=lambda generation: generation in {"1", "2"})),
        ObjectProperty(PERFORMANCE_LEVEL, Choice(_SIZES_UP_TO_4X), unset=DEFAULT_PERFORMANCE_LEVEL),
        ObjectProperty(THROUGHPUT_MULTIPLIER, Integer(0), unset=DEFAULT_THROUGHPUT_MULTIPLIER),
    ),
    parameters=(
        "MAX_CONCURRENCY_LEVEL",
        "STATEMENT_QUEUED_TIMEOUT_IN_SECONDS",
        TIMEOUT,
        "FALLBACK_WAREHOUSE",
    ),
    access=AccessRules(
        grantable=frozenset({"USAGE", "OPERATE", "MODIFY", "MONITOR", "APPLYBUDGET", MANAGE_ATTACHED_TABLES}),
        alter="MODIFY",
        describe=None,
        implied={
            "MANAGE WAREHOUSES": frozenset({"MODIFY", "MONITOR", "OPERATE", MANAGE_ATTACHED_TABLES}),
            "MODIFY": frozenset({MANAGE_ATTACHED_TABLES}),
        },
        visible_with=("MONITOR USAGE", "MANAGE WAREHOUSES"),
    ),
    actions=(
        AlterAction("SUSPEND", suspend, "OPERATE"),
        AlterAction("RESUME", resume, "OPERATE"),
        AlterAction("ABORT ALL QUERIES", abort_all_queries, "OPERATE"),
        AlterAction("ENABLE", partial(set_adaptive_state, "ENABLED"), "OPERATE"),
        AlterAction("DISABLE", partial(set_adaptive_state, "DISABLED"), "OPERATE"),
        AlterAction("UNSET DCM PROJECT", unsupported_syntax("DCM PROJECT")),
        AlterAction("ADD TABLES", lambda parser: attach_tables(parser, adding=True), MANAGE_ATTACHED_TABLES),
        AlterAction("DROP TABLES", lambda parser: attach_tables(parser, adding=False), MANAGE_ATTACHED_TABLES),
    ),
    or_alter=True,
    show=ShowGrammar(_COLUMNS, truncates=True, privileges=True),
    describe=_describe,
    lifecycle=LifecycleHooks(
        normalize=normalize_warehouse,
        after_create=make_current,
    ),
)
