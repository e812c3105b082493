"""TASK: https://docs.snowflake.com/en/sql-reference/sql/create-task and related pages."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterAction, CustomClause, ObjectProperty, unsupported_syntax
from freehold_devstack.snowflake.catalog.object_type import (
    AccessRules,
    CloneRules,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.parameters import SESSION_PARAMETERS, STORED_SESSION_PARAMETERS
from freehold_devstack.snowflake.catalog.show_columns import (
    COMMENT,
    CREATED_ON,
    DATABASE_NAME,
    NAME,
    OWNER,
    OWNER_ROLE_TYPE,
    SCHEMA_NAME,
    describe_from_show,
    property_getter,
)
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.pipelines import _task_graph
from freehold_devstack.snowflake.objects.pipelines._task_clauses import (
    add_after,
    parse_remove_clause,
    parse_set_clause,
    parse_trailing_clauses,
    remove_after,
)
from freehold_devstack.snowflake.objects.pipelines._task_rules import (
    ALLOW_OVERLAPPING,
    CHILD_OVERLAP,
    COMPLETION_INTERVAL,
    EXECUTE_AS_USER,
    NO_OVERLAP,
    OVERLAP_POLICY,
    RETRIES,
    SIZE_PARAMETERS,
    initial_properties,
    normalize_task,
)
from freehold_devstack.snowflake.objects.pipelines._task_states import enable_dependents, resume, suspend
from freehold_devstack.snowflake.sql.datatypes import data_type
from freehold_devstack.snowflake.sql.results import ResultSet, text, timestamp
from freehold_devstack.snowflake.sql.values import Boolean, ObjectReference, QualifiedName, Scalar, Text, choice
from freehold_devstack.snowflake.statements.functions import ScalarFunction, register

# --- Lifecycle ---


def _after_clone(_context: Context, task: CatalogObject, _copies: Mapping[int, int]) -> CatalogObject:
    return replace(task, properties={**task.properties, **initial_properties()})


def _before_owner_change(context: Context, task: CatalogObject) -> CatalogObject:
    _task_graph.check_suspended(context, task)
    _task_graph.unlink(context, task, remove_links=False)
    return _task_graph.as_suspended(context, context.catalog[task.id], "GRANT_OWNERSHIP", always=True)


def _before_replace(context: Context, task: CatalogObject) -> None:
    if not _task_graph.is_standalone(context, task):
        _task_graph.check_suspended(context, task)


def _before_drop(context: Context, task: CatalogObject) -> None:
    _before_replace(context, task)
    _task_graph.unlink(context, task, remove_links=True)


# --- SHOW and DESCRIBE ---


def _reference_getter(name: str, default: Scalar = None) -> Callable[[Context, CatalogObject], Scalar]:
    """Return a getter for the name of the object whose ID a property holds."""

    def value(context: Context, task: CatalogObject) -> Scalar:
        object_id = task.properties[name]
        return context.catalog[object_id].name if isinstance(object_id, int) else default

    return value


def _root_only(value: Callable[[CatalogObject], Scalar], default: Scalar) -> Callable[[Context, CatalogObject], Scalar]:
    return lambda context, task: value(task) if _task_graph.is_root(context, task) else default


def _integration_getter(name: str) -> Callable[[Context, CatalogObject], Scalar]:
    return lambda _, task: str(task.properties[name] or "null")


def _scheduling_mode(_context: Context, task: CatalogObject) -> Scalar:
    if task.properties["WAREHOUSE"] is not None:
        return None
    return "FIXED" if task.properties[COMPLETION_INTERVAL] is None else "FLEXIBLE"


def _describe(context: Context, task: CatalogObject) -> ResultSet:
    if not context.is_listed(task):
        raise context.insufficient("MONITOR", task)
    return describe_from_show(_COLUMNS)(context, task)


_COLUMNS = (
    CREATED_ON,
    NAME,
    ShowColumn(text("id"), property_getter("ID")),
    DATABASE_NAME,
    SCHEMA_NAME,
    OWNER,
    COMMENT,
    ShowColumn(text("warehouse"), _reference_getter("WAREHOUSE")),
    ShowColumn(text("schedule"), property_getter("SCHEDULE")),
    ShowColumn(text("predecessors"), _task_graph.show_predecessors),
    ShowColumn(text("state"), property_getter("STATE")),
    ShowColumn(text("definition"), property_getter("AS")),
    ShowColumn(text("condition"), property_getter("WHEN")),
    ShowColumn(
        text("allow_overlapping_execution"),
        _root_only(lambda task: str(task.properties[OVERLAP_POLICY] == CHILD_OVERLAP).lower(), "null"),
    ),
    ShowColumn(text("error_integration"), _integration_getter("ERROR_INTEGRATION")),
    ShowColumn(timestamp("last_committed_on"), property_getter("LAST_COMMITTED_ON")),
    ShowColumn(timestamp("last_suspended_on"), property_getter("LAST_SUSPENDED_ON")),
    OWNER_ROLE_TYPE,
    ShowColumn(text("config"), property_getter("CONFIG")),
    ShowColumn(text("budget"), lambda *_: None),
    ShowColumn(text("task_relations"), _task_graph.show_relations),
    ShowColumn(text("last_suspended_reason"), property_getter("LAST_SUSPENDED_REASON")),
    ShowColumn(text("success_integration"), _integration_getter("SUCCESS_INTEGRATION")),
    ShowColumn(text("scheduling_mode"), _scheduling_mode),
    ShowColumn(text("target_completion_interval"), property_getter(COMPLETION_INTERVAL)),
    ShowColumn(text("execute_as_user"), _reference_getter(EXECUTE_AS_USER)),
    ShowColumn(text("overlap_policy"), _root_only(lambda task: str(task.properties[OVERLAP_POLICY]), None)),
)
_TERSE_COLUMNS = (
    *_COLUMNS[:2],
    ShowColumn(text("kind"), lambda *_: None),
    *_COLUMNS[3:5],
    ShowColumn(text("schedule"), property_getter("SCHEDULE")),
)

# --- Type declaration ---

TYPE = ObjectType(
    kind="TASK",
    plural="TASKS",
    container="SCHEMA",
    clauses=(
        CustomClause("AFTER", partial(parse_trailing_clauses, "AFTER"), defaults={"AFTER": ()}),
        CustomClause(
            EXECUTE_AS_USER, partial(parse_trailing_clauses, EXECUTE_AS_USER), defaults={EXECUTE_AS_USER: None}
        ),
        CustomClause("WHEN", partial(parse_trailing_clauses, "WHEN"), defaults={"WHEN": None}),
        CustomClause("AS", partial(parse_trailing_clauses, "AS")),
        CustomClause("WITH CONTACT", unsupported_syntax("TASK CONTACT")),
    ),
    required=("AS",),
    properties=(
        ObjectProperty("WAREHOUSE", QualifiedName()),
        ObjectProperty("SCHEDULE", Text()),
        ObjectProperty("CONFIG", Text()),
        ObjectProperty(ALLOW_OVERLAPPING, Boolean()),
        ObjectProperty(
            OVERLAP_POLICY, choice(NO_OVERLAP, CHILD_OVERLAP, "ALLOW_ALL_OVERLAP"), NO_OVERLAP, unset=NO_OVERLAP
        ),
        ObjectProperty("ERROR_INTEGRATION", ObjectReference("INTEGRATION")),
        ObjectProperty("SUCCESS_INTEGRATION", ObjectReference("INTEGRATION")),
        ObjectProperty("COMMENT", Text(), default="", unset=""),
        ObjectProperty("FINALIZE", QualifiedName()),
        ObjectProperty(COMPLETION_INTERVAL, Text()),
    ),
    parameters=(
        *SESSION_PARAMETERS,
        *STORED_SESSION_PARAMETERS,
        *SIZE_PARAMETERS,
        "LOG_EVENT_LEVEL",
        "SUSPEND_TASK_AFTER_NUM_FAILURES",
        RETRIES,
        "USER_TASK_MINIMUM_TRIGGER_INTERVAL_IN_SECONDS",
        "USER_TASK_TIMEOUT_MS",
    ),
    comma_separated=frozenset({*SESSION_PARAMETERS, *STORED_SESSION_PARAMETERS}),
    access=AccessRules(
        grantable=frozenset({"MONITOR", "OPERATE", "APPLYBUDGET"}),
        describe=None,
        visible_with=("MONITOR EXECUTION",),
        shown_to=frozenset({"MONITOR", "OPERATE"}),
    ),
    actions=(
        AlterAction("RESUME", resume, "OPERATE"),
        AlterAction("SUSPEND", suspend, "OPERATE"),
        AlterAction("ADD AFTER", add_after),
        AlterAction("REMOVE AFTER", remove_after),
        AlterAction("MODIFY AS", partial(parse_set_clause, "AS")),
        AlterAction("MODIFY WHEN", partial(parse_set_clause, "WHEN")),
        AlterAction("REMOVE WHEN", partial(parse_remove_clause, "WHEN")),
        AlterAction(f"SET {EXECUTE_AS_USER}", partial(parse_set_clause, EXECUTE_AS_USER)),
        AlterAction(f"UNSET {EXECUTE_AS_USER}", partial(parse_remove_clause, EXECUTE_AS_USER)),
        AlterAction("SET CONTACT", unsupported_syntax("TASK CONTACT")),
        AlterAction("UNSET CONTACT", unsupported_syntax("TASK CONTACT")),
        AlterAction("UNSET DCM PROJECT", unsupported_syntax("TASK DCM PROJECT")),
    ),
    show=ShowGrammar(
        _COLUMNS,
        terse=_TERSE_COLUMNS,
        starts_with=True,
        limit=True,
        names_missing_scope=True,
        options=(("ROOT ONLY", lambda context, task: not _task_graph.predecessors(context, task)),),
    ),
    describe=_describe,
    or_alter=True,
    renames=False,
    cloning=CloneRules(
        clone_privilege=OWNERSHIP,
        after_clone=_after_clone,
    ),
    lifecycle=LifecycleHooks(
        normalize=normalize_task,
        before_drop=_before_drop,
        before_replace=_before_replace,
        before_owner_change=_before_owner_change,
    ),
)

register(
    ScalarFunction(
        "SYSTEM$TASK_DEPENDENTS_ENABLE",
        data_type("VARCHAR"),
        enable_dependents,
        min_args=1,
        max_args=1,
        has_side_effects=True,
    )
)
