"""The Table kind."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Annotated, Any, Unpack

from freehold.api.common import PartName, Reference
from freehold.api.messages import field_error
from freehold.api.resource import Domain, Rule
from freehold.api.risks import DATA, HARMLESS
from freehold.api.text import Names, Text
from freehold.base.identifiers import split_exact, unquote
from freehold.snowflake.kinds import harms
from freehold.snowflake.kinds.common import column_policies
from freehold.snowflake.kinds.common.column_policies import (
    AggregationPolicyUse,
    JoinPolicyUse,
    RowAccessPolicyUse,
    StorageLifecyclePolicyUse,
)
from freehold.snowflake.kinds.common.inherited_parameters import TRANSIENT_RETENTION, default_collation
from freehold.snowflake.kinds.risks import CLONE, CONTAINER, RETENTION
from freehold.snowflake.kinds.tables import _constraints, column_diff, table_columns
from freehold.snowflake.kinds.tables._constraints import Constraint
from freehold.snowflake.kinds.tables.clustering import (
    ClusteringKey,
    alter_clustering,
    clustering_key,
    suspended_reclustering,
)
from freehold.snowflake.kinds.tables.search_optimization import SEARCH_QUERY, SearchTargets, search_targets
from freehold.snowflake.kinds.tables.table_columns import DESCRIBED_COLUMNS, TableColumn
from freehold.snowflake.model.capabilities import (
    Adoption,
    AlterOptions,
    CreateOptions,
    DropBlocker,
    DropOptions,
    Health,
    ImportOptions,
    ObjectType,
    OutgoingReferences,
    Query,
    ShowOptions,
    StatusOptions,
    VerifyOptions,
)
from freehold.snowflake.model.fields import (
    Options,
    action,
    comment,
    diffed,
    items,
    keyword,
    name_in_schema,
    parameter,
    prop,
    ref,
)
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import UNKNOWN, Observation, Row
from freehold.snowflake.model.property import ClausePosition, DiffFunction, Target
from freehold.snowflake.model.spec import (
    IN_SCHEMA_RULES,
    ClonableSpec,
    CloneSource,
    InSchemaSpec,
    MovableInSchemaSpec,
)
from freehold.snowflake.model.steps import FieldDiff, Step
from freehold.snowflake.sql import lexer
from freehold.snowflake.sql.datatypes import DataType, InvalidDataType
from freehold.snowflake.sql.requirements import ENTERPRISE_ABOVE_ONE, IN_ENTERPRISE
from freehold.snowflake.sql.securables import Scope


def _uncluster_before_rename(
    target: Target, _observation: Observation, diffs: tuple[FieldDiff, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    """Drop a changing clustering key first if it uses a renamed column, because Snowflake rejects that rename."""
    key = next((each.observed for each in diffs if each.name == "clusterBy"), None)
    used = set(map(unquote, lexer.canonical_tokens(key))) if isinstance(key, str) else set()
    renamed = {each.observed for each in diffs for action in each.actions if action.verb == column_diff.RENAME}
    if used.isdisjoint(renamed):
        return steps
    return tuple(dict.fromkeys((*map(Step, alter_clustering(target, None, key)), *steps)))


def _observe_transient(observation: Observation) -> object:
    """Observe TRANSIENT in a row of SHOW TABLES."""
    kind = observation.row.get("kind")
    return kind == "TRANSIENT" if kind in ("TABLE", "TRANSIENT", "TEMPORARY") else UNKNOWN


_DROPPED_COLUMNS_CODEC = table_columns.DroppedColumns()

_column_items = partial(
    items,
    codec=table_columns.ColumnsCodec(),
    # A table has at least one column.
    observe=lambda observation: table_columns.observe_columns(observation) or UNKNOWN,
    source="describe",
    details=(table_columns.DETAIL,),
)


def columns_field(diff: DiffFunction) -> Any:
    """Declare the columns field."""
    return _column_items(
        TableColumn, diff=diff, clause=table_columns.column_definitions, min_length=1, max_length=2000, risk=HARMLESS
    )


def constraints_field(diff: DiffFunction, **options: Unpack[Options]) -> Any:
    """Declare the constraints field. The kind must have the queries of the keys."""
    defaults: Options = {
        "codec": _constraints.ConstraintsCodec(),
        "observe": _constraints.observe_constraints,
        "source": "show primary keys, show unique keys, show imported keys",
        "details": tuple(_constraints.KEY_QUERIES),
        "position": ClausePosition.ELEMENTS,
        "risk": HARMLESS,
        "min_length": 1,
        "max_length": 100,
    }
    return diffed(diff, **(defaults | options))


class BaseTableSpec(MovableInSchemaSpec, InSchemaSpec):
    """The fields that a Table shares with other kinds of tables."""

    transient: bool | None = keyword(
        "TRANSIENT", position=ClausePosition.BEFORE_TYPE, observe=_observe_transient, source="show.kind"
    )
    """Creates a transient table, which has no Fail-safe and at most 1 day of Time Travel."""
    columns: list[TableColumn] = columns_field(column_diff.diff_columns)
    """Columns in creation order. New columns are added at the end. Columns can be added, widened, commented and renamed
    with previousName. A removed column is dropped only if it is also listed in droppedColumns.
    """
    constraints: list[Constraint] | None = constraints_field(
        _constraints.diff_constraints, clause=_constraints.definitions
    )
    """Key and check constraints. They are added, renamed and dropped in place. A key that was never declared here is
    not dropped.
    """
    cluster_by: ClusteringKey | None = clustering_key()
    """Columns or expressions of the clustering key."""
    enable_schema_evolution: bool | None = prop(
        "ENABLE_SCHEMA_EVOLUTION", show="enable_schema_evolution", risk=HARMLESS
    )
    """Allows data loads to add columns and drop NOT NULL constraints. Columns added by loads are not managed."""
    data_retention_time_in_days: Annotated[int | None, ENTERPRISE_ABOVE_ONE] = parameter(
        "DATA_RETENTION_TIME_IN_DAYS", ge=0, le=90, risk=RETENTION
    )
    """Time Travel retention period in days, from 0 to 90. At most 1 on Standard Edition and for transient tables."""
    max_data_extension_time_in_days: int | None = parameter(
        "MAX_DATA_EXTENSION_TIME_IN_DAYS", ge=0, le=90, risk=HARMLESS
    )
    """Maximum number of days by which Snowflake can extend data retention to keep streams from becoming stale."""
    change_tracking: bool | None = prop("CHANGE_TRACKING", show="change_tracking", risk=HARMLESS)
    """Enables change tracking. Creating a stream on the table enables it automatically."""
    default_ddl_collation: Text | None = default_collation()
    """Default collation for new columns. An empty string means no collation and overrides an inherited value."""
    row_access_policy: RowAccessPolicyUse | None = column_policies.ROW_ACCESS.field()
    """Row access policy that controls who can see which rows."""
    aggregation_policy: AggregationPolicyUse | None = column_policies.AGGREGATION.field()
    """Aggregation policy that controls how queries must group rows."""
    join_policy: JoinPolicyUse | None = column_policies.JOIN.field()
    """Join policy that controls when queries must join the table."""
    storage_lifecycle_policy: StorageLifecyclePolicyUse | None = column_policies.STORAGE_LIFECYCLE.field()
    """Storage lifecycle policy that archives or expires rows."""
    search_optimization: Annotated[SearchTargets | None, IN_ENTERPRISE] = search_targets()
    """Search methods to optimize, each as EQUALITY, SUBSTRING, GEO or FULL_TEXT of a column, such as EQUALITY(ID). An
    empty list optimizes the whole table.
    """
    comment: Text | None = comment()
    """Comment on the table."""
    dropped_columns: list[PartName] | None = _column_items(
        str,
        diff=column_diff.diff_dropped_columns,
        codec=_DROPPED_COLUMNS_CODEC,
        default=None,
        min_length=1,
        max_length=2000,
        risk=DATA,
    )
    """Columns that can be dropped, with all their data, once they are no longer listed in columns. Each entry acts only
    once, and never if the spec had it when the table was adopted or restored.
    """


class TableSource(CloneSource):
    """The table to clone."""

    name: Annotated[str, Names("TABLE", "manage", split_exact)] | None = name_in_schema()
    """Name of the table in Snowflake, as DATABASE.SCHEMA.TABLE."""
    ref: Reference | None = ref("Table", resolves_to="name", qualified=True)
    """Reference to a Table. Alternative to name."""


class TableSpec(ClonableSpec, BaseTableSpec):
    """A Snowflake table. A column is dropped only if it is listed in droppedColumns."""

    clone_from: TableSource | None = action(risk=CLONE)
    """Creates the table as a zero-copy clone. The namespace needs the verb manage on the source, and no other
    namespace may own the source, a container of it or an object in it. Ignored after creation.
    """


def table_errors(spec: BaseTableSpec) -> tuple[str, ...]:
    """Return the errors in the columns, constraints and policies."""
    return (
        *column_diff.previous_name_errors(spec.columns),
        *column_policies.masking_errors(spec.columns),
        *_type_errors(spec),
        *_constraint_errors(spec),
    )


def _type_errors(spec: BaseTableSpec) -> Iterator[str]:
    for path, each, data_type in _parsed_types(spec):
        is_integer = data_type.base == "NUMBER" and data_type.arguments[1:] == (0,)
        if each.identity and data_type.known and not is_integer:
            yield field_error(f"{path}.identity", f"requires an integer type, not {data_type}")
        if each.collate is not None and data_type.known and data_type.base != "VARCHAR":
            yield field_error(f"{path}.collate", f"requires a string type, not {data_type}")


def _parsed_types(spec: BaseTableSpec) -> Iterator[tuple[str, TableColumn, DataType]]:
    """Yield the field path, column and parsed type of each column. Invalid types are reported by the field check."""
    for index, each in enumerate(spec.columns):
        with suppress(InvalidDataType):
            yield f"spec.columns[{index}]", each, each.data_type


def table_warnings(spec: BaseTableSpec) -> tuple[str, ...]:
    """Return a warning for each unknown data type."""
    unknown = [(path, data_type) for path, _, data_type in _parsed_types(spec) if not data_type.known]
    return tuple(f'{path}.type: unknown data type "{data_type}"; check the spelling' for path, data_type in unknown)


def _constraint_errors(spec: BaseTableSpec) -> Iterator[str]:
    """Yield errors for keys and policies that name an undeclared column, and for keys that list a column twice."""
    names = {each.name for each in spec.columns}
    column_lists: dict[str, Sequence[str]] = {
        f"constraints[{index}].columns": each.columns or () for index, each in enumerate(spec.constraints or ())
    }
    yield from _constraints.duplicate_errors(spec.constraints or ())
    yield from _constraints.duplicate_column_errors(column_lists)
    yield from _constraints.duplicate_column_errors(
        {
            f"constraints[{index}].foreignKey.columns": each.foreign_key.columns
            for index, each in enumerate(spec.constraints or ())
            if each.foreign_key
        }
    )
    if spec.row_access_policy:
        column_lists["rowAccessPolicy.columns"] = spec.row_access_policy.columns
    if spec.storage_lifecycle_policy:
        column_lists["storageLifecyclePolicy.columns"] = spec.storage_lifecycle_policy.columns
    if spec.aggregation_policy:
        column_lists["aggregationPolicy.entityKey"] = spec.aggregation_policy.entity_key or ()
    for path, listed in column_lists.items():
        if missing := [each for each in listed if each not in names]:
            yield field_error(f"spec.{path}", f"{', '.join(missing)} not found in spec.columns")


_SPECIAL_TABLE_FLAGS: Mapping[str, str] = {
    "is_external": "an external",
    "is_event": "an event",
    "is_hybrid": "a hybrid",
    "is_iceberg": "an Iceberg",
    "is_dynamic": "a dynamic",
    "is_interactive": "an interactive",
}


def _adoption_blocker(observation: Observation) -> str | None:
    for flag, description in _SPECIAL_TABLE_FLAGS.items():
        if observation.row.get(flag) == "Y":
            return f"it is {description} table"
    return None


def _is_from_another_table(row: Row) -> bool:
    parts = ("database", "schema", "table")
    return any(row[f"pk_{part}_name"] != row[f"fk_{part}_name"] for part in parts)


def _omitted(observation: Observation) -> Iterator[str]:
    yield from _constraints.key_properties(observation)
    yield from _constraints.unlisted_properties(observation)
    yield from suspended_reclustering(observation)


TABLE = ObjectKind(
    spec=TableSpec,
    irrelevant={
        *DESCRIBED_COLUMNS,
        *_SPECIAL_TABLE_FLAGS,
        "retention_time",
        "search_optimization",
        "data_metric_schedule",  # a DataMetricFunctionAttachment manages it
    },
    only_expressions=True,
    domain=Domain.SCHEMA,
    type=ObjectType("TABLE", Scope.SCHEMA),
    health=Health.unchecked("It only stores rows, and does not run or expire."),
    risk=CONTAINER,
    reservations=(
        *column_policies.RESERVATIONS,
        *column_policies.QUERY_RESERVATIONS,
        column_policies.STORAGE_LIFECYCLE_RESERVATION,
        _constraints.RESERVATION,
    ),
    holds_data=True,
    recreation_cost="its data is lost, as are the check constraints, keys and key properties that its spec omits",
    harms=harms.TABLE,
    short_names=("tbl",),
    queries=(
        Query(table_columns.DETAIL, table_columns.columns_query, table_columns.LISTING),
        column_policies.QUERY,
        SEARCH_QUERY,
        *_constraints.KEY_QUERIES.values(),
    ),
    show=ShowOptions(history=True, parameters=True),
    status=StatusOptions(
        volatile={"rows", "bytes", "automatic_clustering", "search_optimization_progress", "search_optimization_bytes"}
    ),
    create=CreateOptions(post_create=_constraints.add_foreign_keys),
    alter=AlterOptions(rewrite=_uncluster_before_rename, one_time_entries=column_diff.requested_drops),
    drop=DropOptions(
        blockers=(
            DropBlocker(
                partial(_constraints.show_keys, "EXPORTED KEYS"),
                is_blocking=_is_from_another_table,
                name=lambda row: f"foreign key {row['fk_name']} of table {row['fk_table_name']}",
                remedy="drop these foreign keys first, because DROP TABLE would remove them",
                # RESTRICT protects foreign keys in tables that the role cannot see.
                complete=True,
            ),
        ),
        safe_clause="RESTRICT",
        references=OutgoingReferences(
            query=partial(_constraints.show_keys, "IMPORTED KEYS"), removals=_constraints.drop_foreign_keys
        ),
    ),
    adoption=Adoption(check=_adoption_blocker),
    rules=(
        *IN_SCHEMA_RULES,
        TRANSIENT_RETENTION,
        Rule(
            f"!has(self.constraints) || self.constraints.filter(c, c.type == '{_constraints.PRIMARY}').size() <= 1",
            "a table can have at most one primary key",
            "constraints",
        ),
    ),
    validate=table_errors,
    warnings=table_warnings,
    imports=ImportOptions(omitted=_omitted, queries=_constraints.IMPORT_QUERIES),
    verify=VerifyOptions(
        edits=(
            {"columns+": [{"name": "NOTE", "type": "VARCHAR(100)"}]},
            {"columns+": [{"name": "NOTE", "type": "VARCHAR(200)", "nullable": False, "comment": "from the customer"}]},
            {"columns+": [{"name": "REMARK", "type": "VARCHAR(200)", "previousName": "NOTE"}]},
            {"droppedColumns": ["REMARK"]},
            {"clusterBy": None, "dataRetentionTimeInDays": None, "comment": None},
        )
    ),
)
