from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Any

from pydantic import ConfigDict, Field

from freehold import sql
from freehold.kinds.common import Name, Reference
from freehold.kinds.fields import ref
from freehold.kinds.model import Model
from freehold.kinds.names import Scope
from freehold.kinds.property import KEEP, AlterAction, Change, ItemDiff, Property, Target
from freehold.kinds.resource import exactly_one, with_cel_rules
from freehold.kinds.task_graphs import TaskName, finalized_root_of, parse_task_names
from freehold.kinds.values import Codec
from freehold.observation import UNKNOWN, Observation
from freehold.sql import Sql

SUSPENDED_DUE_TO_ERRORS = "SUSPENDED_DUE_TO_ERRORS"
"""The last_suspended_reason of a task that Snowflake suspended after failed runs."""


# --- Graph fields ---


class Predecessor(Model):
    """A task that another one runs after."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("ref", "name")))

    ref: Reference | None = ref("Task", resolves_to="name", same_schema=True)
    """The Task, in place of its name."""
    name: Name | None = None
    """Its stored name. It lies in the same schema."""


class _TaskNameCodec(Codec):
    """Codec for the name parts of a task."""

    def read(self, raw: object) -> object:
        return raw


class _TaskSetCodec(_TaskNameCodec):
    """Codec for a set of tasks."""

    def canonical(self, value: Any) -> tuple[TaskName, ...]:
        return tuple(sorted(set(value)))


def _in_same_schema(spec: Any, name: str | None) -> TaskName | None:
    """Return the name parts of a task in the spec's schema, or None while any part is unresolved."""
    parts = tuple(each for each in (spec.database_name, spec.schema_name, name) if each)
    return parts if len(parts) == Scope.SCHEMA.value else None


def _desired_predecessors(spec: Any) -> tuple[TaskName, ...] | None:
    names = [_in_same_schema(spec, each.name) for each in spec.after or ()]
    return tuple(each for each in names if each) if names and all(names) else None


def _alter_predecessors(target: Target, desired: Sequence[TaskName] | None, observed: object) -> Iterator[Sql]:
    """Add new predecessors before removing old ones, so that the task never becomes a root in between."""
    current = set(observed) if isinstance(observed, tuple) else set()
    desired_set = set(desired or ())
    for verb, tasks in (("ADD AFTER", desired_set - current), ("REMOVE AFTER", current - desired_set)):
        if tasks:
            names = sql.join((sql.identifier(*each) for each in sorted(tasks)), ", ")
            yield target.alter(sql.sql("{verb} {names}", verb=sql.keywords(verb), names=names))


def _alter_finalize(target: Target, desired: TaskName | None, _observed: object) -> Sequence[Sql]:
    if desired is None:
        return (target.alter(sql.keywords("UNSET FINALIZE")),)
    return (target.alter(sql.sql("SET FINALIZE = {root}", root=sql.identifier(*desired))),)


def _observe_predecessors(observation: Observation) -> object:
    return parse_task_names(observation.row["predecessors"]) if "predecessors" in observation.row else UNKNOWN


# Both fields are set right after creation. Setting them in CREATE would require suspending the graph before Freehold
# owns the task.


def predecessors_field() -> Any:
    """Declare the field for a task's predecessors."""
    return Field(
        default=None,
        json_schema_extra=Property(
            alter=lambda *args: tuple(_alter_predecessors(*args)),
            observe=_observe_predecessors,
            source="show.predecessors",
            codec=_TaskSetCodec(),
            create=False,
            separate_statement=True,
            derived=_desired_predecessors,
        ),
        min_length=1,
        max_length=100,
    )


def finalize_field() -> Any:
    """Declare the field for the root task that a finalizer task belongs to."""
    return Field(
        default=None,
        json_schema_extra=Property(
            alter=_alter_finalize,
            observe=lambda observation: finalized_root_of(observation.row),
            source="show.task_relations",
            codec=_TaskNameCodec(),
            create=False,
            separate_statement=True,
            derived=lambda spec: _in_same_schema(spec, spec.finalize_name),
        ),
    )


# --- State field ---


class _StateCodec(Codec):
    """Codec that converts the suspend flag to the state that SHOW prints."""

    def canonical(self, value: Any) -> str:
        return {True: "suspended", False: "started"}.get(value, str(value).lower())


def _observe_state(observation: Observation) -> object:
    state = str(observation.row.get("state") or "")
    failed = state.lower() == "suspended" and observation.row.get("last_suspended_reason") == SUSPENDED_DUE_TO_ERRORS
    return SUSPENDED_DUE_TO_ERRORS if failed else state or UNKNOWN


_RESUME_TRIGGER_FIELDS = (
    "sqlStatement", "warehouseName", "when", "schedule", "config", "userTaskTimeoutMs", "suspendTaskAfterNumFailures",
    "userTaskManagedInitialWarehouseSize", "executeAsUser",
)  # fmt: skip
"""Fields whose change may fix a failing task."""


def _state_action(verb: str) -> AlterAction:
    return AlterAction(verb, sql.keywords(""), statement=lambda target: target.alter(sql.keywords(verb)))


_SUSPEND, _RESUME = _state_action("SUSPEND"), _state_action("RESUME")


def _diff_suspend(spec: Any, observed: str, _tracked: Collection[str]) -> Iterator[ItemDiff]:
    if spec.suspend is None:
        return
    desired = "suspended" if spec.suspend else "started"
    failed = observed == SUSPENDED_DUE_TO_ERRORS.lower()
    if observed == desired or (failed and spec.suspend):
        return
    yield ItemDiff(
        path="",
        desired=desired,
        observed=observed,
        # Resume a failed task only after a spec change. Otherwise it would keep failing.
        change=Change.CONFIRMED_DESTRUCTIVE if failed else Change.ALTER,
        actions=(_SUSPEND if spec.suspend else _RESUME,),
        message="is false, and Snowflake has suspended the task since its runs failed" if failed else "",
        remedy="mend what fails; a change of the spec, or ALTER TASK ... RESUME, lets it run again" if failed else "",
        causes=_RESUME_TRIGGER_FIELDS,
    )


def suspend_field() -> Any:
    """Declare the suspend field."""
    return Field(
        default=None,
        json_schema_extra=Property(
            codec=_StateCodec(),
            observe=_observe_state,
            source="show.state",
            create=False,
            diff=_diff_suspend,
            reset=KEEP,
        ),
    )
