"""The Warehouse kind and the rules for valid combinations of type, size and dependent fields.

Sources: "CREATE WAREHOUSE", "CREATE ADAPTIVE WAREHOUSE", "CREATE INTERACTIVE WAREHOUSE", "Multi-cluster warehouses" and
"Snowpark-optimized warehouses" in the Snowflake documentation, and its behavior changes 2250, 2373 and 2473.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import Annotated, Any, Literal, get_args

from pydantic import Field

from freehold.api.common import Name, OwnName, Reference
from freehold.api.resource import Domain, Rule, at_most_one, not_greater_than, only_when
from freehold.api.risks import COST, HARMLESS, PROTECTION, REPLACED, RISES, TURNED_ON, Direction, KindRisk, is_not
from freehold.api.text import Names, Text
from freehold.base import sql
from freehold.base.identifiers import split_exact, split_in_schema
from freehold.base.sql import Sql
from freehold.snowflake.kinds.common.sizes import ORDER, SIZE, SIZE_RISK, Size, rank
from freehold.snowflake.kinds.compute.resource_monitor import reached_limit
from freehold.snowflake.kinds.risks import COST_LIMIT, IDLE_TIME, SERVERLESS
from freehold.snowflake.model.capabilities import (
    Adoption,
    AlterOptions,
    CreateOptions,
    Health,
    ImportOptions,
    ObjectType,
    RunState,
    ShowOptions,
    StateQuery,
    StatusOptions,
    VerifyOptions,
)
from freehold.snowflake.model.codecs import Choice, Identifier, Number, QualifiedNameSet
from freehold.snowflake.model.fields import comment, custom, object_name, parameter, prop, ref
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import UNKNOWN, Observation, Row, column
from freehold.snowflake.model.property import (
    KEEP,
    AlterAction,
    IgnoredError,
    ListChange,
    Reset,
    Target,
    list_actions,
    set_to,
)
from freehold.snowflake.model.spec import ObjectSpec, RenamableSpec
from freehold.snowflake.model.steps import FieldDiff
from freehold.snowflake.model.suspension import Command, Suspension
from freehold.snowflake.sql.requirements import BY_ACCOUNTADMIN, ENTERPRISE_ABOVE_ONE, IN_ENTERPRISE
from freehold.snowflake.sql.securables import Scope

ADAPTIVE = "ADAPTIVE"
INTERACTIVE = "INTERACTIVE"
SNOWPARK = "SNOWPARK-OPTIMIZED"

MAX_CLUSTERS = 300
_MAX_CLUSTERS_BY_SIZE: Mapping[str, int] = {
    "LARGE": 160,
    "XLARGE": 80,
    "XXLARGE": 40,
    "XXXLARGE": 20,
    "X4LARGE": 10,
    "X5LARGE": 10,
    "X6LARGE": 10,
}
"""Maximum cluster count of the sizes that allow fewer than `MAX_CLUSTERS`."""

DEFAULT_CONSTRAINT = "MEMORY_16X"
MIN_SIZE_BY_CONSTRAINT: Mapping[str, str] = {
    "MEMORY_1X": "XSMALL",
    "MEMORY_1X_x86": "XSMALL",
    "MEMORY_16X": "MEDIUM",
    "MEMORY_16X_x86": "MEDIUM",
    "MEMORY_64X": "LARGE",
    "MEMORY_64X_x86": "LARGE",
}
"""Smallest size that each resource constraint supports."""
_MAX_SIZE_BY_CONSTRAINT: Mapping[str, str] = {
    **dict.fromkeys(MIN_SIZE_BY_CONSTRAINT, "X4LARGE"),
    "MEMORY_16X": "X6LARGE",
}

_INTERACTIVE_MAX_CLUSTERS = 10
_INTERACTIVE_MAX_TIMEOUT_SECONDS = 5
_INTERACTIVE_MIN_AUTO_SUSPEND = 3600
_DEFAULT_SCALE_FACTOR = 8
_DEFAULT_AUTO_SUSPEND = 600
_LARGEST_SIZES = ("X5LARGE", "X6LARGE")

_NOT_ADAPTIVE = (
    "warehouseSize",
    "maxClusterCount",
    "minClusterCount",
    "scalingPolicy",
    "autoSuspend",
    "autoResume",
    "initiallySuspended",
    "enableQueryAcceleration",
    "queryAccelerationMaxScaleFactor",
    "resourceConstraint",
    "generation",
    "maxConcurrencyLevel",
)
_NOT_INTERACTIVE = (
    "scalingPolicy",
    "enableQueryAcceleration",
    "queryAccelerationMaxScaleFactor",
    "resourceConstraint",
    "generation",
)
_ENTERPRISE_ONLY = (
    "maxClusterCount",
    "minClusterCount",
    "scalingPolicy",
    "enableQueryAcceleration",
    "queryAccelerationMaxScaleFactor",
)
_ADAPTIVE_ONLY = ("maxQueryPerformanceLevel", "queryThroughputMultiplier")
INAPPLICABLE_FIELDS: Mapping[str, tuple[str, ...]] = {
    "STANDARD": (*_ADAPTIVE_ONLY, "resourceConstraint"),
    SNOWPARK: (*_ADAPTIVE_ONLY, "generation", "enableQueryAcceleration"),
    ADAPTIVE: _NOT_ADAPTIVE,
}
"""Fields that no longer apply once a warehouse changes to each type."""


def _type_is(*types: str) -> str:
    return " || ".join(f"(has(self.warehouseType) && self.warehouseType == '{each}')" for each in types)


def _forbidden_for_type(type_: str, *fields: str) -> Rule:
    return only_when(fields, f"!({_type_is(type_)})", f"warehouseType {type_} does not support {', '.join(fields)}")


def _interactive_rule(field: str, condition: str, message: str) -> Rule:
    return Rule(f"!({_type_is(INTERACTIVE)}) || !has(self.{field}) || {condition}", message, field)


def _size_rules() -> Iterator[Rule]:
    size_unset_or = "!has(self.warehouseSize) || "
    for size, limit in _MAX_CLUSTERS_BY_SIZE.items():
        yield Rule(
            f"!has(self.maxClusterCount) || self.maxClusterCount <= {limit} || "
            f"{size_unset_or}self.warehouseSize != '{size}'",
            f"maxClusterCount must be at most {limit} for warehouseSize {size}",
            "maxClusterCount",
        )
    for constraint, smallest in MIN_SIZE_BY_CONSTRAINT.items():
        largest = _MAX_SIZE_BY_CONSTRAINT[constraint]
        sizes = ORDER[ORDER.index(smallest) : ORDER.index(largest) + 1]
        yield Rule(
            f"!has(self.resourceConstraint) || self.resourceConstraint != '{constraint}' || "
            f"{size_unset_or}self.warehouseSize in {list(sizes)}",
            f"resourceConstraint {constraint} requires a warehouseSize from {smallest} to {largest}",
            "warehouseSize",
        )
    yield Rule(
        f"{size_unset_or}!(self.warehouseSize in {list(_LARGEST_SIZES)}) || "
        f"!(has(self.generation) && self.generation == '2') && !({_type_is(INTERACTIVE)})",
        f"sizes {' and '.join(_LARGEST_SIZES)} do not support generation 2 or warehouseType {INTERACTIVE}",
        "warehouseSize",
    )


RULES = (
    not_greater_than("minClusterCount", "maxClusterCount"),
    Rule(
        "!has(self.minClusterCount) || self.minClusterCount == 1 || has(self.maxClusterCount)",
        "minClusterCount above 1 requires maxClusterCount, which defaults to 1",
        "minClusterCount",
    ),
    at_most_one("generation", "resourceConstraint"),
    at_most_one("resourceMonitor", "resourceMonitorRef"),
    at_most_one("fallbackWarehouse", "fallbackWarehouseRef"),
    only_when(
        ("generation",),
        f"!has(self.warehouseType) || {_type_is('STANDARD')}",
        "generation requires warehouseType STANDARD",
    ),
    only_when(("resourceConstraint",), _type_is(SNOWPARK), f"resourceConstraint requires warehouseType {SNOWPARK}"),
    only_when(
        _ADAPTIVE_ONLY,
        _type_is(ADAPTIVE),
        "maxQueryPerformanceLevel and queryThroughputMultiplier require warehouseType ADAPTIVE",
    ),
    only_when(
        ("tables", "fallbackWarehouse", "fallbackWarehouseRef"),
        _type_is(INTERACTIVE),
        "tables and fallbackWarehouse require warehouseType INTERACTIVE",
    ),
    _forbidden_for_type(ADAPTIVE, *_NOT_ADAPTIVE),
    _forbidden_for_type(INTERACTIVE, *_NOT_INTERACTIVE),
    Rule(
        f"!({_type_is(SNOWPARK)}) || !has(self.enableQueryAcceleration) || !self.enableQueryAcceleration",
        f"warehouseType {SNOWPARK} does not support enableQueryAcceleration: true; set it to false or remove it",
        "enableQueryAcceleration",
    ),
    *_size_rules(),
    Rule(
        "!has(self.queryThroughputMultiplier) || self.queryThroughputMultiplier != 1",
        "queryThroughputMultiplier must be at least 2, or 0 for no limit",
        "queryThroughputMultiplier",
    ),
    _interactive_rule(
        "autoSuspend",
        f"self.autoSuspend == 0 || self.autoSuspend >= {_INTERACTIVE_MIN_AUTO_SUSPEND}",
        f"autoSuspend must be 0 or at least {_INTERACTIVE_MIN_AUTO_SUSPEND} for an interactive warehouse",
    ),
    # Snowflake silently adjusts a timeout that is out of range.
    _interactive_rule(
        "statementTimeoutInSeconds",
        "(self.statementTimeoutInSeconds >= 1 && "
        f"self.statementTimeoutInSeconds <= {_INTERACTIVE_MAX_TIMEOUT_SECONDS})",
        f"statementTimeoutInSeconds must be from 1 to {_INTERACTIVE_MAX_TIMEOUT_SECONDS} for an interactive warehouse",
    ),
    _interactive_rule(
        "maxClusterCount",
        f"self.maxClusterCount <= {_INTERACTIVE_MAX_CLUSTERS}",
        f"maxClusterCount must be at most {_INTERACTIVE_MAX_CLUSTERS} for an interactive warehouse",
    ),
)


ALREADY_SUSPENDED = 90064
"""Snowflake error code for suspending a warehouse that is already suspended."""


def _tables_clause(names: Sequence[str]) -> Sql | None:
    if not names:
        return None
    return sql.sql("TABLES {names}", names=QualifiedNameSet().render(names))


def _change_tables(verb: str, names: Sequence[str]) -> Sql:
    return sql.sql("{verb} TABLES {tables}", verb=sql.keywords(verb), tables=QualifiedNameSet().render(names))


def _alter_tables(_target: Target, desired: Sequence[str] | None, observed: object) -> Sequence[AlterAction]:
    desired_tables = QualifiedNameSet().canonical(desired or ())
    current = observed if isinstance(observed, frozenset) else frozenset[str]()
    return (
        *list_actions(ListChange.ADDITION, sorted(desired_tables - current), partial(_change_tables, "ADD")),
        *list_actions(ListChange.REMOVAL, sorted(current - desired_tables), partial(_change_tables, "DROP")),
    )


def _observe_constraint(observation: Observation) -> object:
    """Observe a Snowpark-optimized warehouse's constraint. Other types use the column for the generation."""
    row = observation.row
    return row.get("resource_constraint", UNKNOWN) if row.get("type") == SNOWPARK else UNKNOWN


# Snowflake validates field combinations after each statement. A removed field that limits a field still in the spec is
# therefore reset in the same SET statement. Otherwise it is reset with UNSET.
_RESET_CLUSTER_COUNT = Reset(
    from_spec=lambda spec: 1 if spec.warehouse_size or spec.min_cluster_count or spec.max_cluster_count else None
)
_RESET_AUTO_SUSPEND = Reset(
    _DEFAULT_AUTO_SUSPEND,
    from_spec=lambda spec: (
        _INTERACTIVE_MIN_AUTO_SUSPEND if spec.warehouse_type == INTERACTIVE else _DEFAULT_AUTO_SUSPEND
    ),
)


_cluster_count = partial(
    prop, missing=1, reset=_RESET_CLUSTER_COUNT, ge=1, le=MAX_CLUSTERS, initial=1, decides="cost", risk=COST.when(RISES)
)


WarehouseType = Literal["STANDARD", "SNOWPARK-OPTIMIZED", "ADAPTIVE", "INTERACTIVE"]


class WarehouseSpec(RenamableSpec, ObjectSpec):
    """A Snowflake virtual warehouse: a cluster of compute resources that runs queries."""

    name: OwnName = object_name()
    """Name of the warehouse in Snowflake. Case-sensitive."""
    warehouse_type: WarehouseType | None = prop(
        "WAREHOUSE_TYPE",
        show="type",
        reset=set_to("STANDARD"),
        # An interactive warehouse uses CREATE INTERACTIVE WAREHOUSE instead.
        clause=lambda value: None if value == INTERACTIVE else sql.sql("WAREHOUSE_TYPE = {v}", v=sql.literal(value)),
        recreate_when=lambda old, new: (old == INTERACTIVE) != (new == INTERACTIVE),
        decides="cost",
        risk=COST.when(is_not("STANDARD"), "which has another price"),
    )
    """Type of the warehouse. Without it, a new warehouse is STANDARD in every account, and an existing one keeps its
    type. Changing it briefly suspends the warehouse. It cannot be changed in place to or from INTERACTIVE.
    """
    warehouse_size: Size | None = prop(
        "WAREHOUSE_SIZE", show="size", codec=SIZE, reset=KEEP, decides="cost", risk=SIZE_RISK
    )
    """Size of the warehouse. Removing the field keeps the current size. To resize a standard warehouse to X5LARGE or
    X6LARGE, also set generation to "1".
    """
    max_cluster_count: Annotated[int | None, ENTERPRISE_ABOVE_ONE] = _cluster_count(
        "MAX_CLUSTER_COUNT", show="max_cluster_count"
    )
    """Maximum number of clusters. Larger sizes allow fewer clusters. Requires Enterprise Edition."""
    min_cluster_count: Annotated[int | None, ENTERPRISE_ABOVE_ONE] = _cluster_count(
        "MIN_CLUSTER_COUNT", show="min_cluster_count"
    )
    """Minimum number of clusters while the warehouse is running. Requires Enterprise Edition."""
    scaling_policy: Literal["STANDARD", "ECONOMY"] | None = prop(
        "SCALING_POLICY",
        show="scaling_policy",
        reset=KEEP,
        initial="STANDARD",
        decides="cost",
        risk=COST.when(is_not("ECONOMY"), "so clusters start earlier"),
    )
    """Policy for starting clusters. STANDARD minimizes queuing, and ECONOMY keeps clusters fully loaded."""
    auto_suspend: int | None = prop(
        "AUTO_SUSPEND",
        show="auto_suspend",
        codec=Number(absent=0),
        reset=_RESET_AUTO_SUSPEND,
        ge=0,
        decides="cost",
        risk=IDLE_TIME,
    )
    """Seconds of inactivity after which the warehouse is suspended. 0 means never. An interactive warehouse requires 0
    or at least 3600.
    """
    auto_resume: bool | None = prop(
        "AUTO_RESUME", show="auto_resume", reset=KEEP, initial=True, decides="cost", risk=COST.when(TURNED_ON)
    )
    """Resumes a suspended warehouse when a query is submitted."""
    initially_suspended: bool | None = prop("INITIALLY_SUSPENDED", create_only=True)
    """Creates the warehouse in the suspended state. Otherwise it starts, and is billed for at least a minute. Has no
    effect after creation.
    """
    resource_monitor: Annotated[Annotated[Name, Names("RESOURCE MONITOR", "use")] | None, BY_ACCOUNTADMIN] = prop(
        "RESOURCE_MONITOR",
        show="resource_monitor",
        codec=Identifier(absent="null"),
        separate_statement=True,
        risk=PROTECTION.when(REPLACED),
    )
    """Resource monitor assigned to the warehouse. Setting it requires ACCOUNTADMIN. If you omit the field, a monitor
    that an administrator assigns is kept.
    """
    resource_monitor_ref: Annotated[Reference | None, BY_ACCOUNTADMIN] = ref(
        "ResourceMonitor", resolves_to="resource_monitor"
    )
    """Reference to a ResourceMonitor resource. Alternative to resourceMonitor."""
    comment: Text | None = comment()
    """Comment on the warehouse."""
    enable_query_acceleration: Annotated[bool | None, IN_ENTERPRISE] = prop(
        "ENABLE_QUERY_ACCELERATION",
        show="enable_query_acceleration",
        reset=KEEP,
        initial=True,
        decides="cost",
        risk=SERVERLESS,
    )
    """Enables the query acceleration service, which runs parts of queries on shared compute and uses serverless
    credits. In Enterprise Edition, it is on by default for a new standard warehouse.
    """
    query_acceleration_max_scale_factor: int | None = prop(
        "QUERY_ACCELERATION_MAX_SCALE_FACTOR",
        show="query_acceleration_max_scale_factor",
        reset=KEEP,
        ge=0,
        le=100,
        initial=_DEFAULT_SCALE_FACTOR,
        decides="cost",
        risk=COST_LIMIT,
    )
    """Maximum compute for query acceleration, as a multiple of the warehouse size. 0 means no limit."""
    resource_constraint: (
        Literal["MEMORY_1X", "MEMORY_1X_x86", "MEMORY_16X", "MEMORY_16X_x86", "MEMORY_64X", "MEMORY_64X_x86"] | None
    ) = prop(
        "RESOURCE_CONSTRAINT",
        show="resource_constraint",
        observe=_observe_constraint,
        reset=KEEP,
        codec=Choice(case={f"MEMORY_{n}X_X86": f"MEMORY_{n}X_x86" for n in (1, 16, 64)}),
        initial=DEFAULT_CONSTRAINT,
        decides="cost",
        risk=COST.when(is_not("STANDARD"), "which has another price"),
    )
    """Memory and CPU architecture of a Snowpark-optimized warehouse. Each value supports only certain sizes."""
    generation: Literal["1", "2"] | None = prop(
        "GENERATION",
        show="generation",
        reset=KEEP,
        initial="2",
        decides="cost",
        risk=COST.when(is_not("1"), "which has a higher price"),
    )
    """Hardware generation of a standard warehouse. Generation 2 has a higher price, and is the default where the region
    and the size support it.
    """
    max_concurrency_level: int | None = parameter("MAX_CONCURRENCY_LEVEL", ge=1, risk=HARMLESS)
    """Number of statements that a cluster runs concurrently before it queues further statements."""
    statement_queued_timeout_in_seconds: int | None = parameter(
        "STATEMENT_QUEUED_TIMEOUT_IN_SECONDS", ge=0, risk=HARMLESS
    )
    """Maximum time that a statement can be queued, in seconds. 0 means no limit."""
    statement_timeout_in_seconds: int | None = parameter(
        "STATEMENT_TIMEOUT_IN_SECONDS", ge=0, le=604_800, risk=COST_LIMIT
    )
    """Maximum time that a statement can run, in seconds. At most 5 for an interactive warehouse."""
    max_query_performance_level: (
        Literal["XSMALL", "SMALL", "MEDIUM", "LARGE", "XLARGE", "XXLARGE", "XXXLARGE", "X4LARGE"] | None
    ) = prop("MAX_QUERY_PERFORMANCE_LEVEL", show="max_query_performance_level", reset=KEEP, codec=SIZE, risk=SIZE_RISK)
    """Maximum compute for a single query in an adaptive warehouse."""
    query_throughput_multiplier: int | None = prop(
        "QUERY_THROUGHPUT_MULTIPLIER",
        show="query_throughput_multiplier",
        reset=KEEP,
        ge=0,
        decides="cost",
        risk=COST_LIMIT,
    )
    """Throughput multiplier of an adaptive warehouse. Must be at least 2, or 0 for no limit."""
    tables: list[Annotated[str, Field(max_length=1024), Names("TABLE", "use", split_exact)]] | None = custom(
        alter=_alter_tables,
        incremental=True,
        observe=column("tables"),
        source="show.tables",
        codec=QualifiedNameSet(),
        clause=_tables_clause,
        check=split_in_schema,
        max_length=1000,
    )
    """Fully qualified names of the tables that an interactive warehouse serves."""
    fallback_warehouse: Annotated[Name, Names("WAREHOUSE", "use")] | None = parameter(
        "FALLBACK_WAREHOUSE", codec=Identifier()
    )
    """Warehouse that runs the queries that an interactive warehouse cannot serve."""
    fallback_warehouse_ref: Reference | None = ref("Warehouse", resolves_to="fallback_warehouse")
    """Reference to a Warehouse resource. Alternative to fallbackWarehouse."""


def _changes_type(diffs: Sequence[FieldDiff]) -> bool:
    """Return True for a type change, which older accounts reject on a running warehouse."""
    changes = (each for each in diffs if each.name == "warehouseType")
    old, new = next(((each.observed, each.desired or "STANDARD") for each in changes), (None, None))
    # An adaptive warehouse is enabled or disabled instead. It supports neither SUSPEND nor RESUME.
    return old != new and ADAPTIVE not in (old, new)


def _with_type(spec: WarehouseSpec) -> WarehouseSpec:
    """Return the spec with a type. An account that defaults to ADAPTIVE would ignore the size and the auto-suspend."""
    return spec if spec.warehouse_type else spec.model_copy(update={"warehouse_type": "STANDARD"})


def _type_conflict(observation: Observation, diffs: Sequence[FieldDiff]) -> tuple[str, str] | None:
    """Return the cause and remedy if the warehouse keeps a type that lacks a field to set, as ADAPTIVE lacks a size."""
    type_ = str(observation.row.get("type"))
    declared = {each.name for each in diffs if not each.reset}
    unsupported = ", ".join(f"spec.{name}" for name in _unsupported_fields(type_) if name in declared)
    if not unsupported or any(each.name == "warehouseType" for each in diffs):
        return None
    conversion = "" if type_ == INTERACTIVE else " To convert it, set spec.warehouseType to STANDARD."
    return (
        f"has the type {type_}, which does not support {unsupported}.",
        f"To keep it, set spec.warehouseType to {type_} and remove those fields.{conversion}",
    )


def _unsupported_fields(type_: str) -> tuple[str, ...]:
    return _NOT_INTERACTIVE if type_ == INTERACTIVE else INAPPLICABLE_FIELDS.get(type_, ())


def _warnings(spec: WarehouseSpec) -> Iterator[str]:
    size, constraint = spec.warehouse_size or "MEDIUM", spec.resource_constraint or DEFAULT_CONSTRAINT
    if spec.warehouse_type == SNOWPARK and rank(size) < rank(MIN_SIZE_BY_CONSTRAINT[constraint]):
        yield (
            f"resourceConstraint {constraint} requires warehouseSize {MIN_SIZE_BY_CONSTRAINT[constraint]} or larger, "
            f"but a new warehouse would be {size}; set both fields"
        )


def _is_accelerated(spec: WarehouseSpec) -> bool:
    """Return True if a new warehouse has query acceleration, which is the default for a standard one."""
    return spec.warehouse_type in (None, "STANDARD") and spec.enable_query_acceleration is not False


def _describe_cost(_old: object, spec: WarehouseSpec) -> str:
    """Return the cost of a new warehouse. It is the same whether the spec has Snowflake's defaults or omits them."""
    cost = "and can use credits"
    supports_generation_2 = spec.warehouse_type in (None, "STANDARD") and spec.warehouse_size not in _LARGEST_SIZES
    if supports_generation_2 and spec.generation != "1":
        cost += " at the higher price of generation 2"
    if _is_accelerated(spec):
        factor = spec.query_acceleration_max_scale_factor
        limit = "without a limit" if factor == 0 else f"up to {factor or _DEFAULT_SCALE_FACTOR} times its size"
        cost += f", and for query acceleration {limit} unless enableQueryAcceleration is false"
    return cost


def _is_costly(_old: object, spec: WarehouseSpec) -> bool:
    """Return False for a modest new warehouse. A warning about every one would teach reviewers to ignore the costly."""
    return (
        rank(spec.warehouse_size or "XSMALL") > rank("MEDIUM")
        or spec.warehouse_type not in (None, "STANDARD")
        or (spec.max_cluster_count or 1) > 1
        or _is_accelerated(spec)
        or spec.auto_suspend == 0
        or (spec.auto_suspend or 0) > _DEFAULT_AUTO_SUSPEND
    )


_IS_COSTLY = Direction(
    "is larger than MEDIUM, is not STANDARD, has several clusters, does not turn query acceleration off, or stays "
    f"idle for more than {_DEFAULT_AUTO_SUSPEND} seconds",
    _is_costly,
)


def _imported(observation: Observation, values: Mapping[str, Any]) -> Mapping[str, object]:
    omitted = _unsupported_fields(values.get("warehouseType", "STANDARD"))
    if "max_cluster_count" not in observation.row:  # Standard Edition
        omitted += _ENTERPRISE_ONLY
    return dict.fromkeys(omitted)


def _is_system(row: Row) -> bool:
    return str(row["name"]).startswith("SYSTEM$") or row["name"] == "SNOWFLAKE_LEARNING_WH"


def _monitor_name(warehouse: Row) -> object:
    return Identifier(absent="null").read(warehouse.get("resource_monitor"))


def _select_monitor(_position: int, warehouse: Row, monitors: Sequence[Row]) -> Row:
    return next((each for each in monitors if each["name"] == _monitor_name(warehouse)), {})


_MONITORS = StateQuery(
    build=lambda _warehouses: sql.keywords("SHOW RESOURCE MONITORS"),
    select=_select_monitor,
    needed_for=lambda row: bool(_monitor_name(row)),
)


def _stopped(run: RunState) -> str | None:
    if (limit := reached_limit(run.state, run.now)) is None:
        return None
    name = sql.identifier(str(run.state["name"]))
    return f"is suspended by resource monitor {name}, which has reached {limit}. Raise that limit."


def _adoption_blocker(observation: Observation) -> str | None:
    type_ = str(observation.row.get("type") or "STANDARD").upper()
    return None if type_ in get_args(WarehouseType) else f"its type is {type_}, which Freehold does not support"


WAREHOUSE = ObjectKind(
    spec=WarehouseSpec,
    irrelevant={"uuid", "disabled_reasons"},
    domain=Domain.ACCOUNT,
    type=ObjectType("WAREHOUSE", Scope.ACCOUNT),
    health=Health(
        "Its resource monitor has suspended the warehouse. The role needs MONITOR on the monitor to see this. The "
        "account's monitor is reported only by its ResourceMonitor.",
        stopped=_stopped,
        state=_MONITORS,
    ),
    risk=KindRisk(COST, create=COST.when(_IS_COSTLY, _describe_cost), drop=HARMLESS, rename=HARMLESS),
    holds_data=False,
    short_names=("wh",),
    show=ShowOptions(paginated=False, parameters=True),
    status=StatusOptions(
        volatile={
            "state",
            "started_clusters",
            "running",
            "queued",
            "available",
            "provisioning",
            "quiescing",
            "other",
            "resumed_on",
            "updated_on",
            "actives",
            "pendings",
            "failed",
            "suspended",
        }
    ),
    create=CreateOptions(
        modifier=lambda spec: sql.keywords(INTERACTIVE) if spec.warehouse_type == INTERACTIVE else None,
        completed=_with_type,
    ),
    alter=AlterOptions(
        separator=" ",
        create_or_alter=True,
        # A type change resets size and constraint to new defaults. A larger size may allow fewer clusters.
        set_together={"warehouseType": ("warehouseSize", "resourceConstraint"), "warehouseSize": ("maxClusterCount",)},
        inapplicable=lambda spec: INAPPLICABLE_FIELDS.get(spec.warehouse_type or "STANDARD", ()),
        conflict=_type_conflict,
    ),
    suspension=Suspension(
        is_running=lambda observation: observation.row.get("state") != "SUSPENDED",
        needed_for=_changes_type,
        suspend=Command("SUSPEND", ignored_error=IgnoredError(ALREADY_SUSPENDED), wait_for=("state", "SUSPENDED")),
        resume=Command("RESUME IF SUSPENDED"),
    ),
    adoption=Adoption(check=_adoption_blocker),
    rules=RULES,
    warnings=_warnings,
    imports=ImportOptions(adjust=_imported, is_system=_is_system),
    # The warehouse must suspend itself, even after a run was killed.
    verify=VerifyOptions(
        overrides={"warehouseSize": "XSMALL", "autoSuspend": 60, "initiallySuspended": True},
        edits=(
            {"warehouseSize": "SMALL"},
            {"autoSuspend": 120, "statementTimeoutInSeconds": 600},
        ),
    ),
)
