"""WAREHOUSE: https://docs.snowflake.com/en/sql-reference/sql/create-warehouse and related pages."""

import uuid
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial

from freehold_devstack.snowflake.catalog.grammar import (
    UNSET_FORBIDDEN,
    Clause,
    CustomClause,
    ObjectProperty,
    PropertyValues,
    unsupported_syntax,
)
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    AlterAction,
    AlterHandler,
    Context,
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
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings, as_tuple
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_name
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
    Value,
    choice,
)
from freehold_devstack.snowflake.statements.ddl import parse_names
from freehold_devstack.snowflake.statements.session import make_current

STANDARD, SNOWPARK, ADAPTIVE, INTERACTIVE = "STANDARD", "SNOWPARK-OPTIMIZED", "ADAPTIVE", "INTERACTIVE"

ADAPTIVE_STATES = ("ENABLED", "DISABLED")
ACTIVE_STATES = ("STARTED", "ENABLED")
"""States in which a warehouse accepts statements."""

GENERATIONS = ("STANDARD_GEN_1", "STANDARD_GEN_2")
TIMEOUT = "STATEMENT_TIMEOUT_IN_SECONDS"

MANAGE_ATTACHED_TABLES = "MANAGE ATTACHED TABLES"

MULTI_CLUSTER = "MULTI_CLUSTER_WAREHOUSES"
ACCELERATION = "QUERY_ACCELERATION"

_NON_ADAPTIVE_SETTINGS = ("WAREHOUSE_SIZE", "MAX_CLUSTER_COUNT", "MIN_CLUSTER_COUNT", "AUTO_SUSPEND", "AUTO_RESUME")
TABLES = "TABLES"
_STANDARD_ONLY = ("SCALING_POLICY", "ENABLE_QUERY_ACCELERATION", "QUERY_ACCELERATION_MAX_SCALE_FACTOR")
_ADAPTIVE_ONLY = ("MAX_QUERY_PERFORMANCE_LEVEL", "QUERY_THROUGHPUT_MULTIPLIER")
_INTERACTIVE_ONLY = ("FALLBACK_WAREHOUSE", TABLES)

UNSUPPORTED_SETTINGS: Mapping[str, frozenset[str]] = {
    STANDARD: frozenset({"RESOURCE_CONSTRAINT", *_ADAPTIVE_ONLY, *_INTERACTIVE_ONLY}),
    SNOWPARK: frozenset({"GENERATION", "ENABLE_QUERY_ACCELERATION", *_ADAPTIVE_ONLY, *_INTERACTIVE_ONLY}),
    ADAPTIVE: frozenset(
        {*_NON_ADAPTIVE_SETTINGS, *_STANDARD_ONLY, "INITIALLY_SUSPENDED", "RESOURCE_CONSTRAINT", "GENERATION"}
        | {"MAX_CONCURRENCY_LEVEL", *_INTERACTIVE_ONLY}
    ),
    INTERACTIVE: frozenset({*_STANDARD_ONLY, "RESOURCE_CONSTRAINT", "GENERATION", *_ADAPTIVE_ONLY}),
}
"""Settings that each warehouse type does not support."""

CONSTRAINT_SIZES: Mapping[str, tuple[str, str]] = {
    "MEMORY_1X": ("X-Small", "4X-Large"),
    "MEMORY_1X_x86": ("X-Small", "4X-Large"),
    "MEMORY_16X": ("Medium", "6X-Large"),
    "MEMORY_16X_x86": ("Medium", "4X-Large"),
    "MEMORY_64X": ("Large", "4X-Large"),
    "MEMORY_64X_x86": ("Large", "4X-Large"),
}
"""Minimum and maximum size for each resource constraint."""

MAX_CLUSTERS: Mapping[str, int] = {
    **dict.fromkeys(("X-Small", "Small", "Medium"), 300),
    "Large": 160,
    "X-Large": 80,
    "2X-Large": 40,
    "3X-Large": 20,
    **dict.fromkeys(("4X-Large", "5X-Large", "6X-Large"), 10),
}
"""Maximum cluster count by size: https://docs.snowflake.com/en/user-guide/warehouses-multicluster"""

# https://docs.snowflake.com/en/sql-reference/sql/create-interactive-warehouse
INTERACTIVE_MAX_CLUSTERS = 10
INTERACTIVE_MIN_AUTO_SUSPEND_SECONDS = 3600
"""Also the default: https://docs.snowflake.com/en/release-notes/bcr-bundles/un-bundled/bcr-2473"""
INTERACTIVE_MAX_TIMEOUT_SECONDS = 5
INTERACTIVE_DEFAULTS: Mapping[str, Scalar] = {
    "AUTO_SUSPEND": INTERACTIVE_MIN_AUTO_SUSPEND_SECONDS,
    "AUTO_RESUME": False,
}

# https://docs.snowflake.com/en/user-guide/warehouses-adaptive
PERFORMANCE_LEVEL, THROUGHPUT_MULTIPLIER = "MAX_QUERY_PERFORMANCE_LEVEL", "QUERY_THROUGHPUT_MULTIPLIER"
DEFAULT_PERFORMANCE_LEVEL, DEFAULT_THROUGHPUT_MULTIPLIER = "X-Large", 2

STANDARD_DEFAULTS: Mapping[str, Scalar] = {
    "MAX_CLUSTER_COUNT": 1,
    "MIN_CLUSTER_COUNT": 1,
    "SCALING_POLICY": "STANDARD",
    "AUTO_SUSPEND": 600,
    "AUTO_RESUME": True,
    "ENABLE_QUERY_ACCELERATION": False,
    "QUERY_ACCELERATION_MAX_SCALE_FACTOR": 8,
}
"""Defaults restored when an adaptive warehouse becomes a standard one."""

UNSUPPORTED_VALUES: Mapping[str, Scalar] = {
    "AUTO_SUSPEND": None,
    "AUTO_RESUME": None,
    "QUERY_ACCELERATION_MAX_SCALE_FACTOR": 8,
    "WAREHOUSE_SIZE": None,
    "MAX_CLUSTER_COUNT": None,
    "MIN_CLUSTER_COUNT": None,
    "SCALING_POLICY": None,
    "ENABLE_QUERY_ACCELERATION": False,
    "RESOURCE_CONSTRAINT": None,
    "GENERATION": None,
    "MAX_QUERY_PERFORMANCE_LEVEL": None,
    "QUERY_THROUGHPUT_MULTIPLIER": None,
}
"""Value of each property on a warehouse type that does not support it."""


def require_type(warehouse: CatalogObject, kind: str, clause: str) -> None:
    """Raise 999999 if the clause is used on a warehouse of another type."""
    if warehouse.properties["WAREHOUSE_TYPE"] != kind:
        raise errors.unnumbered(f"{clause} applies to {kind.lower()} warehouses only.")


def with_state(context: Context, properties: dict[str, Value]) -> dict[str, Value]:
    """Add the server-managed properties and remove those that apply to one statement only."""
    suspended = properties.pop("INITIALLY_SUSPENDED", False)
    properties.pop("WAIT_FOR_COMPLETION", None)
    if "UUID" not in properties:
        properties["UUID"] = str(uuid.uuid4())
        properties["STATE"] = "SUSPENDED" if suspended else "STARTED"
        properties["RESUMED_ON"] = context.now
    # An adaptive warehouse is ENABLED or DISABLED instead of STARTED or SUSPENDED.
    if (properties["WAREHOUSE_TYPE"] == ADAPTIVE) != (properties["STATE"] in ADAPTIVE_STATES):
        properties["STATE"] = "ENABLED" if properties["WAREHOUSE_TYPE"] == ADAPTIVE else "STARTED"
        properties["RESUMED_ON"] = context.now
    properties["UPDATED_ON"] = context.now
    return properties


def state_of(context: Context, warehouse: CatalogObject) -> str:
    return context.meter.state(warehouse, context.now)


def _set_state(context: Context, warehouse: CatalogObject, state: str) -> None:
    changed: dict[str, Scalar] = {"STATE": state, "UPDATED_ON": context.now}
    if state == "STARTED":
        changed["RESUMED_ON"] = context.now
        context.meter.resume(warehouse, context.now)
    else:
        context.meter.suspend(warehouse, context.now)
    context.catalog.set_properties(warehouse, changed)


def _after_create(context: Context, warehouse: CatalogObject) -> None:
    if warehouse.properties["STATE"] == "STARTED":
        context.meter.resume(warehouse, context.now)
    make_current(context, warehouse)


def _reject_adaptive(warehouse: CatalogObject) -> None:
    if warehouse.properties["WAREHOUSE_TYPE"] == ADAPTIVE:
        raise errors.unnumbered("Adaptive warehouses are enabled and disabled instead of resumed and suspended.")


def suspend(_parser: Parser) -> AlterHandler:
    """Parse SUSPEND. The action raises 090064 if the warehouse is already suspended."""

    def act(context: Context, warehouse: CatalogObject) -> None:
        _reject_adaptive(warehouse)
        if state_of(context, warehouse) == "SUSPENDED":
            raise errors.warehouse_state(warehouse.name, "suspended")
        _set_state(context, warehouse, "SUSPENDED")

    return act


def resume(parser: Parser) -> AlterHandler:
    """Parse RESUME [IF SUSPENDED]. Without IF SUSPENDED, the action raises 090063 for a started warehouse."""
    if_suspended = parser.accept("IF", "SUSPENDED")

    def act(context: Context, warehouse: CatalogObject) -> None:
        _reject_adaptive(warehouse)
        if state_of(context, warehouse) == "SUSPENDED":
            _set_state(context, warehouse, "STARTED")
        elif not if_suspended:
            raise errors.warehouse_state(warehouse.name, "resumed")

    return act


def abort_all_queries(_parser: Parser) -> AlterHandler:
    """Parse ABORT ALL QUERIES, which aborts the queries running in the warehouse."""
    return lambda context, warehouse: context.aborted.add(warehouse.id)


def set_adaptive_state(state: str, _parser: Parser) -> AlterHandler:
    """Parse ENABLE or DISABLE, which puts an adaptive warehouse in `state`."""

    def act(context: Context, warehouse: CatalogObject) -> None:
        require_type(warehouse, ADAPTIVE, "ENABLE | DISABLE")
        _set_state(context, warehouse, state)

    return act


_MAX_TABLES = 100


def check_tables(context: Context, tables: Value, verb: str) -> None:
    """Reject too many tables, and any table that is not a seeded interactive table."""
    names = list(map(as_strings, as_tuple(tables)))
    if len(names) > _MAX_TABLES:
        raise errors.unnumbered(f"At most {_MAX_TABLES} tables can be attached to a warehouse.")
    for name in (each for each in names if ("INTERACTIVE TABLE", each) not in context.identity.provided):
        table = context.resolve_reference("TABLE", name, verb)
        raise errors.unnumbered(f"Table '{context.format_path(table)}' is not an interactive table.")


def parse_tables(parser: Parser) -> PropertyValues:
    """Parse `(<table> [, …])`."""
    parser.expect("(")
    tables = tuple(parse_names(parser))
    parser.expect(")")
    return {TABLES: tables}


def attach_tables(parser: Parser, *, adding: bool) -> AlterHandler:
    """Parse the rest of ADD TABLES or DROP TABLES."""
    tables = parse_tables(parser)[TABLES]

    def act(context: Context, warehouse: CatalogObject) -> None:
        require_type(warehouse, INTERACTIVE, "{ ADD | DROP } TABLES")
        check_tables(context, tables, "ALTER")
        requested, current = set(map(as_strings, as_tuple(tables))), _attached_tables(warehouse)
        updated = tuple(sorted(current | requested if adding else current - requested))
        check_tables(context, updated, "ALTER")
        context.catalog.set_properties(warehouse, {TABLES: updated})

    return act


def format_attached_tables(_context: Context, warehouse: CatalogObject) -> str | None:
    """Return the `tables` column of SHOW WAREHOUSES."""
    return ",".join(sorted(map(format_name, _attached_tables(warehouse)))) or None


def _attached_tables(warehouse: CatalogObject) -> set[Name]:
    return set(map(as_strings, as_tuple(warehouse.properties.get(TABLES, ()))))


def normalize_warehouse(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Apply the defaults of the warehouse's type and reject invalid combinations."""
    properties = dict(draft.properties)
    if draft.properties["WAREHOUSE_TYPE"] is None:
        properties["WAREHOUSE_TYPE"] = context.identity.default_warehouse_type
        # CREATE then ignores a size and auto-suspend, which it refuses beside an explicit ADAPTIVE.
        if context.identity.default_warehouse_type == ADAPTIVE:
            given -= UNSUPPORTED_SETTINGS[ADAPTIVE]
    kind = str(properties["WAREHOUSE_TYPE"])
    old = context.catalog.get(draft.id)
    if old is not None:
        _check_conversion(old, kind)
        properties["STATE"] = state_of(context, old)
    if kind == ADAPTIVE and not context.has_feature(ADAPTIVE):
        raise errors.unsupported("ADAPTIVE WAREHOUSE")
    # Standard Edition accepts FALSE: https://github.com/snowflakedb/terraform-provider-snowflake/pull/1866
    if properties["ENABLE_QUERY_ACCELERATION"] and not context.has_feature(ACCELERATION):
        raise errors.feature_not_enabled("ENABLE_QUERY_ACCELERATION", ACCELERATION)
    if "WAIT_FOR_COMPLETION" in given and "WAREHOUSE_SIZE" not in given:
        raise errors.unnumbered("WAIT_FOR_COMPLETION can only be given together with WAREHOUSE_SIZE.")
    if str(properties["RESOURCE_CONSTRAINT"]) in GENERATIONS:
        raise errors.generation_as_constraint(str(properties["RESOURCE_CONSTRAINT"]))
    disabled = {"ENABLE_QUERY_ACCELERATION"} if kind == SNOWPARK and not properties["ENABLE_QUERY_ACCELERATION"] else ()
    for name in sorted((given & UNSUPPORTED_SETTINGS[kind]).difference(disabled)):
        raise errors.invalid_combination(("WAREHOUSE_TYPE", kind), (name, {**properties, **draft.parameters}.get(name)))
    check_tables(context, properties.get(TABLES, ()), "CREATE")
    properties = _apply_defaults(context, kind, properties, old, given)
    _check_combinations(kind, properties)
    draft = replace(draft, properties=with_state(context, properties), parameters=_cap_timeout(kind, draft.parameters))
    if draft.properties["STATE"] == "STARTED":
        context.meter.reschedule(draft, context.now)
    else:
        context.meter.suspend(draft, context.now)
    return draft


def _check_conversion(old: CatalogObject, kind: str) -> None:
    """Reject unsupported changes of the warehouse type."""
    pair = {str(old.properties["WAREHOUSE_TYPE"]), kind}
    too_large = old.properties["WAREHOUSE_SIZE"] in SIZE_ORDER[-2:] and pair == {STANDARD, ADAPTIVE}
    if len(pair) > 1 and (INTERACTIVE in pair or pair == {SNOWPARK, ADAPTIVE} or too_large):
        raise errors.invalid_property_value(kind, "WAREHOUSE_TYPE")


def _apply_defaults(
    context: Context, kind: str, properties: dict[str, Value], old: CatalogObject | None, given: frozenset[str]
) -> dict[str, Value]:
    """Return the properties with the type's defaults filled in."""
    before = dict(properties)
    properties |= {
        name: None if kind == ADAPTIVE else UNSUPPORTED_VALUES[name]
        for name in UNSUPPORTED_SETTINGS[kind] & UNSUPPORTED_VALUES.keys()
    }
    if kind == ADAPTIVE:
        return properties | _adaptive_properties(properties, before if old is not None else {})
    if old is not None and old.properties["WAREHOUSE_TYPE"] == ADAPTIVE:
        properties |= {name: value for name, value in STANDARD_DEFAULTS.items() if name not in given}
    if kind == INTERACTIVE:
        if old is None:
            properties |= {name: value for name, value in INTERACTIVE_DEFAULTS.items() if name not in given}
        auto_suspend = properties["AUTO_SUSPEND"] or None  # 0 and NULL both mean never
        if isinstance(auto_suspend, int) and auto_suspend < INTERACTIVE_MIN_AUTO_SUSPEND_SECONDS:
            raise errors.invalid_property_value(str(auto_suspend), "AUTO_SUSPEND")
        properties["AUTO_SUSPEND"] = auto_suspend
    if kind == SNOWPARK and properties["RESOURCE_CONSTRAINT"] is None:
        properties["RESOURCE_CONSTRAINT"] = "MEMORY_16X"
    if properties["WAREHOUSE_SIZE"] is None:
        properties["WAREHOUSE_SIZE"] = "Medium" if kind == SNOWPARK else "X-Small"
    return properties | _standard_defaults(context, properties) if kind == STANDARD else properties


def _adaptive_properties(properties: Mapping[str, Value], before: Mapping[str, Value]) -> dict[str, Value]:
    """Return an adaptive warehouse's level and multiplier, by default derived from its earlier size and clusters."""
    size, clusters = before.get("WAREHOUSE_SIZE"), before.get("MAX_CLUSTER_COUNT")
    level = properties[PERFORMANCE_LEVEL] or size or DEFAULT_PERFORMANCE_LEVEL
    derived = (
        max(clusters, DEFAULT_THROUGHPUT_MULTIPLIER) if isinstance(clusters, int) else DEFAULT_THROUGHPUT_MULTIPLIER
    )
    multiplier = derived if properties[THROUGHPUT_MULTIPLIER] is None else properties[THROUGHPUT_MULTIPLIER]
    if multiplier == 1:
        raise errors.invalid_property_value("1", THROUGHPUT_MULTIPLIER)
    return {PERFORMANCE_LEVEL: level, THROUGHPUT_MULTIPLIER: multiplier}


def _standard_defaults(context: Context, properties: Mapping[str, Value]) -> dict[str, Value]:
    """Return generation 2 and query acceleration, where they are available and the property is omitted or unset.

    Source: Snowflake's behavior changes 2250 and 2373.
    """
    defaults: dict[str, Value] = {
        "GENERATION": "1" if properties["WAREHOUSE_SIZE"] in SIZE_ORDER[-2:] else "2",
        "ENABLE_QUERY_ACCELERATION": context.has_feature(ACCELERATION),
    }
    return {name: value for name, value in defaults.items() if properties[name] is None}


def _cap_timeout(kind: str, parameters: Mapping[str, Scalar]) -> Mapping[str, Scalar]:
    """Return the parameters with the statement timeout capped for an interactive warehouse."""
    limit = parameters.get(TIMEOUT)
    if kind != INTERACTIVE or not isinstance(limit, int):
        return parameters
    return {**parameters, TIMEOUT: min(limit or INTERACTIVE_MAX_TIMEOUT_SECONDS, INTERACTIVE_MAX_TIMEOUT_SECONDS)}


def _check_combinations(kind: str, properties: Mapping[str, Value]) -> None:
    size, constraint = properties["WAREHOUSE_SIZE"], properties["RESOURCE_CONSTRAINT"]
    low, high = properties["MIN_CLUSTER_COUNT"], properties["MAX_CLUSTER_COUNT"]
    if isinstance(low, int) and isinstance(high, int):
        if low > high:
            raise errors.invalid_combination(("MAX_CLUSTER_COUNT", high), ("MIN_CLUSTER_COUNT", low))
        if high > (INTERACTIVE_MAX_CLUSTERS if kind == INTERACTIVE else MAX_CLUSTERS[str(size)]):
            raise errors.invalid_combination(("MAX_CLUSTER_COUNT", high), ("WAREHOUSE_SIZE", size))
    if size in SIZE_ORDER[-2:] and (properties["GENERATION"] == "2" or kind == INTERACTIVE):
        limiting = "WAREHOUSE_TYPE" if kind == INTERACTIVE else "GENERATION"
        raise errors.invalid_combination((limiting, properties[limiting]), ("WAREHOUSE_SIZE", size))
    if kind == SNOWPARK and size is not None:
        smallest, largest = (SIZE_ORDER.index(bound) for bound in CONSTRAINT_SIZES[str(constraint)])
        if not smallest <= SIZE_ORDER.index(str(size)) <= largest:
            raise errors.invalid_combination(("RESOURCE_CONSTRAINT", constraint), ("WAREHOUSE_SIZE", size))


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
    OWNER_ROLE_TYPE,
    ShowColumn(text("resource_constraint"), _resource_constraint),
    ShowColumn(text("generation"), property_getter("GENERATION")),
    ShowColumn(number("query_throughput_multiplier"), property_getter("QUERY_THROUGHPUT_MULTIPLIER")),
    ShowColumn(text("max_query_performance_level"), property_getter("MAX_QUERY_PERFORMANCE_LEVEL")),
    ShowColumn(text("disabled_reasons"), _disabled_reasons, feature=ADAPTIVE),
    ShowColumn(text("tables"), format_attached_tables),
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
        ObjectProperty("WAREHOUSE_TYPE", choice(STANDARD, SNOWPARK, ADAPTIVE, INTERACTIVE)),
        ObjectProperty("WAREHOUSE_SIZE", Choice(WAREHOUSE_SIZES), unset=UNSET_FORBIDDEN),
        ObjectProperty("WAIT_FOR_COMPLETION", Boolean(), unset=UNSET_FORBIDDEN, only="ALTER"),
        ObjectProperty("MAX_CLUSTER_COUNT", Integer(1, 300), 1, unset=1, feature=MULTI_CLUSTER),
        ObjectProperty("MIN_CLUSTER_COUNT", Integer(1, 300), 1, unset=1, feature=MULTI_CLUSTER),
        ObjectProperty(
            "SCALING_POLICY", choice("STANDARD", "ECONOMY"), "STANDARD", unset="STANDARD", feature=MULTI_CLUSTER
        ),
        # The documentation says UNSET restores 600, but real accounts return NULL (never suspend).
        ObjectProperty("AUTO_SUSPEND", Integer(0, null=True), 600, unset=None),
        ObjectProperty("AUTO_RESUME", Boolean(), True, unset=True),
        ObjectProperty("INITIALLY_SUSPENDED", Boolean(), False, only="CREATE"),
        ObjectProperty(
            "RESOURCE_MONITOR", ObjectReference("RESOURCE MONITOR", privilege=None), only_role="ACCOUNTADMIN"
        ),
        ObjectProperty("COMMENT", Text(), default="", unset=""),
        ObjectProperty("ENABLE_QUERY_ACCELERATION", Boolean()),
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
    comma_separated=None,
    or_alter=True,
    show=ShowGrammar(_COLUMNS, limit=True, truncates=True, privileges=True, in_account=True),
    describe=_describe,
    lifecycle=LifecycleHooks(
        normalize=normalize_warehouse,
        after_create=_after_create,
        before_drop=lambda context, warehouse: context.meter.suspend(warehouse, context.now),
    ),
)
