"""Validation of a task's properties, alone and against its graph."""

import json
import uuid
from dataclasses import replace

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import PropertyValues
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.pipelines import _task_graph
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.schedules import check_schedule, is_completion_interval
from freehold_devstack.snowflake.sql.values import SIZE_ORDER, WAREHOUSE_SIZES, Value

ALLOW_OVERLAPPING = "ALLOW_OVERLAPPING_EXECUTION"
OVERLAP_POLICY = "OVERLAP_POLICY"
NO_OVERLAP, CHILD_OVERLAP = "NO_OVERLAP", "ALLOW_CHILD_OVERLAP"
COMPLETION_INTERVAL = "TARGET_COMPLETION_INTERVAL"
_INITIAL_SIZE = "USER_TASK_MANAGED_INITIAL_WAREHOUSE_SIZE"
_MIN_SIZE, _MAX_SIZE = "SERVERLESS_TASK_MIN_STATEMENT_SIZE", "SERVERLESS_TASK_MAX_STATEMENT_SIZE"
SIZE_PARAMETERS = (_INITIAL_SIZE, _MAX_SIZE, _MIN_SIZE)
_MAX_INITIAL_SIZE = "2X-Large"
RETRIES = "TASK_AUTO_RETRY_ATTEMPTS"
EXECUTE_AS_USER = "EXECUTE AS USER"


def initial_properties() -> PropertyValues:
    """Return a new ID and the initial state, which a task never copies from another."""
    return {"ID": str(uuid.uuid4()), **_task_graph.INITIAL_STATE}


def normalize_task(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Validate a new or changed task, resolve its references and link it into its graph."""
    old = context.catalog.get(draft.id)
    if old is not None:
        _task_graph.check_changeable(context, old)
    _check_values(draft)
    properties = {
        **draft.properties,
        "WAREHOUSE": _resolve_warehouse(context, draft.properties["WAREHOUSE"]),
        EXECUTE_AS_USER: _resolve_user(context, draft.properties[EXECUTE_AS_USER]),
        **_resolve_overlap_policy(draft, given),
    }
    if old is None:
        properties |= initial_properties()
    task = replace(draft, properties=properties)
    _check_serverless(task, given)
    task = _task_graph.link(context, task)
    _check_root_settings(context, task, given)
    if old is None:
        check_triggered(context, task)
    elif _task_graph.is_root(context, task) and not _task_graph.is_root(context, old):
        reason = "CHILD_BECAME_ROOT" if old.properties["FINALIZE"] is None else "FINALIZER_BECAME_ROOT"
        task = _task_graph.as_suspended(context, task, reason)
    return task


def _check_values(task: CatalogObject) -> None:
    schedule, config, interval = (task.properties[name] for name in ("SCHEDULE", "CONFIG", COMPLETION_INTERVAL))
    if schedule is not None:
        check_schedule(str(schedule))
    if config is not None and not _is_json_object(str(config)):
        raise errors.unnumbered("Invalid config. Must be a string representation of a valid JSON Object.", prefix="")
    if interval is not None and not is_completion_interval(str(interval)):
        raise errors.invalid_parameter_value(str(interval), COMPLETION_INTERVAL)
    if task.parameters.get("AUTOCOMMIT") is False:
        raise errors.unnumbered(
            "The parameter AUTOCOMMIT = false is not supported with Tasks. Remove the parameter and try again.",
            prefix="",
        )


def _is_json_object(config: str) -> bool:
    try:
        return isinstance(json.loads(config), dict)
    except ValueError:
        return False


def _resolve_warehouse(context: Context, value: Value) -> Value:
    """Resolve a warehouse name to its ID and require USAGE."""
    if value is None or isinstance(value, int):
        return value
    name = tuple(map(str, value)) if isinstance(value, tuple) else (str(value),)
    warehouse = context.catalog.find("WAREHOUSE", name[0])
    if len(name) > 1 or warehouse is None or not context.can_see(warehouse):
        raise errors.task_warehouse(".".join(name))
    context.require("USAGE", warehouse, primary_only=True)
    return warehouse.id


def _resolve_user(context: Context, value: Value) -> Value:
    """Resolve a user name to its ID. Any user but the session's own requires IMPERSONATE."""
    if not isinstance(value, str):
        return value
    user = context.catalog.find("USER", value)
    if user is None:
        raise context.missing("USER", value)
    if user.id != context.session.user:
        context.require("IMPERSONATE", user)
    return user.id


def _resolve_overlap_policy(task: CatalogObject, given: frozenset[str]) -> PropertyValues:
    """Translate the older ALLOW_OVERLAPPING_EXECUTION to the equivalent OVERLAP_POLICY."""
    allow_overlap, policy = task.properties[ALLOW_OVERLAPPING], task.properties[OVERLAP_POLICY]
    if ALLOW_OVERLAPPING not in given:
        return {OVERLAP_POLICY: policy}
    implied = CHILD_OVERLAP if allow_overlap else NO_OVERLAP
    if OVERLAP_POLICY in given and policy != implied:
        raise errors.unnumbered(
            f"Cannot specify {ALLOW_OVERLAPPING} and {OVERLAP_POLICY} to different values in the same command.",
            prefix="",
        )
    return {OVERLAP_POLICY: implied, ALLOW_OVERLAPPING: None}


def _check_serverless(task: CatalogObject, given: frozenset[str]) -> None:
    sizes = [name for name in SIZE_PARAMETERS if name in task.parameters]
    if task.properties["WAREHOUSE"] is not None:
        for name in sizes:
            if name in given:
                raise errors.unnumbered(f"Cannot set {name} on a non-serverless task.", prefix="")
        if task.properties[COMPLETION_INTERVAL] is not None:
            raise errors.not_serverless(COMPLETION_INTERVAL)
        for name in sizes:
            raise errors.unnumbered(f"Cannot set {name} on a non-serverless task.", prefix="")
    ranks = {
        name: SIZE_ORDER.index(WAREHOUSE_SIZES.get(str(task.parameters[name]), str(task.parameters[name])))
        for name in sizes
    }
    if ranks.get(_INITIAL_SIZE, 0) > SIZE_ORDER.index(_MAX_INITIAL_SIZE):
        raise errors.invalid_parameter_value(str(task.parameters[_INITIAL_SIZE]), _INITIAL_SIZE)
    for small, large, template in (
        (_MIN_SIZE, _MAX_SIZE, "{0} cannot be greater than {1}."),
        (_MIN_SIZE, _INITIAL_SIZE, "{1} cannot be less than {0}."),
        (_INITIAL_SIZE, _MAX_SIZE, "{1} cannot be less than {0}."),
    ):
        if small in ranks and large in ranks and ranks[small] > ranks[large]:
            labels = [f"{name} ({task.parameters[name]})" for name in (small, large)]
            raise errors.unnumbered(template.format(*labels), prefix="")


def _check_root_settings(context: Context, task: CatalogObject, given: frozenset[str]) -> None:
    """Reject root-only settings on a child or finalizer task."""
    if _task_graph.is_root(context, task):
        return
    name, path = task.name, context.format_path(task)
    predecessors, policy = task.properties["AFTER"], task.properties[OVERLAP_POLICY]
    if task.properties["SCHEDULE"] is not None:
        conflict = "both a schedule and a predecessor" if predecessors else "a schedule and be a finalizer task"
        raise errors.unnumbered(f"Task {name} cannot have {conflict}.", prefix="")
    if task.properties["CONFIG"] is not None:
        raise errors.unnumbered(f"Task {path} cannot both be a non-root task and have a config.", prefix="")
    if OVERLAP_POLICY in given or policy != NO_OVERLAP:
        setting = "allow_overlapping_execution" if ALLOW_OVERLAPPING in given else "overlap policy"
        raise errors.unnumbered(f"Cannot set {setting} on non-root task {path}.", prefix="")
    if RETRIES in task.parameters:
        raise errors.unnumbered(
            f"Cannot set parameter {RETRIES} on non-root task {name}. Non-root tasks use the parameter setting from "
            "their root task. Please set this on the root task for this task instead.",
            prefix="",
        )


def check_triggered(context: Context, task: CatalogObject) -> None:
    """Require TARGET_COMPLETION_INTERVAL on a serverless task that is triggered by a stream."""
    properties = task.properties
    triggered = "SYSTEM$STREAM_HAS_DATA" in str(properties["WHEN"]).upper() and properties["SCHEDULE"] is None
    serverless = properties["WAREHOUSE"] is None and properties[COMPLETION_INTERVAL] is None
    if triggered and serverless and _task_graph.is_root(context, task):
        raise errors.unnumbered(f"{COMPLETION_INTERVAL} is required for serverless triggered tasks.", prefix="")
