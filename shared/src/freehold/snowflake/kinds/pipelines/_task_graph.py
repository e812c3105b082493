"""Task graphs: the predecessor, finalizer and suspend fields, and the order in which a graph is changed.

The root task is suspended first and resumed last. Source: "Create a sequence of tasks with a task graph" in the
Snowflake documentation.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Annotated, Any

import orjson
from pydantic import ConfigDict

from freehold.api.common import Name, Reference
from freehold.api.model import Model
from freehold.api.resource import exactly_one, with_cel_rules
from freehold.api.text import Names
from freehold.base import sql
from freehold.base.identifiers import InvalidName, split
from freehold.base.sql import Sql
from freehold.snowflake.model.capabilities import Query
from freehold.snowflake.model.codecs import ParsedCodec
from freehold.snowflake.model.fields import custom, ref
from freehold.snowflake.model.observation import PARSE_ERRORS, UNKNOWN, Observation, Row, UnrecognizedRow
from freehold.snowflake.model.property import Target
from freehold.snowflake.model.spec import own_schema
from freehold.snowflake.model.steps import FieldDiff, Step
from freehold.snowflake.model.suspension import AnyChangeExcept, Graph, Suspension
from freehold.snowflake.sql.securables import Scope

TaskName = tuple[str, ...]
"""Exact name parts of a task."""


GRAPH_QUERY = Query(
    "graph", lambda task: sql.sql("SHOW TASKS IN SCHEMA {schema}", schema=sql.identifier(*task.parts[:-1]))
)
"""Lists all tasks in a task's schema, which contains its entire graph."""


def parse_task_names(raw: object) -> tuple[TaskName, ...]:
    """Parse a JSON list of qualified task names from SHOW TASKS. Raises ValueError for any other form."""
    names = orjson.loads(str(raw)) if raw else []
    if not isinstance(names, list):
        raise UnrecognizedRow("the column predecessors is not a list")
    return tuple(sorted(split(str(each)) for each in names))


def finalized_root_of(row: Row) -> TaskName | None:
    """Return the root task that a finalizer task belongs to, or None. Raises one of `PARSE_ERRORS`."""
    relations = row.get("task_relations")
    root = orjson.loads(relations).get("FinalizedRootTask") if isinstance(relations, str) and relations else None
    return split(str(root)) if root else None


@dataclass(frozen=True, slots=True)
class _TaskGraph:
    """The SHOW TASKS rows of a schema, by task name."""

    rows: Mapping[str, Row]

    def roots(self, names: Iterable[str]) -> Iterator[str]:
        """Yield the roots of the given tasks' graphs. During a change, a graph can have several roots or cycles."""
        pending, seen = list(names), set[str]()
        while pending:
            name = pending.pop()
            if name in seen or name not in self.rows:
                continue
            seen.add(name)
            upstream = self._upstream(self.rows[name])
            pending += upstream
            if not upstream:
                yield name

    def started_roots(self, names: Iterable[str]) -> list[str]:
        return sorted(filter(self.is_started, self.roots(names)))

    def is_started(self, name: str) -> bool:
        return self.rows.get(name, {}).get("state") == "started"

    def is_linked(self, name: str) -> bool:
        """Return whether a task has a predecessor, successor or finalizer relation."""
        return any(name in (task, upstream) for task, row in self.rows.items() for upstream in self._upstream(row))

    def _upstream(self, row: Row) -> list[str]:
        """Return the recognized predecessors and finalized root. Snowflake rejects a change if a root is missed."""
        names: list[str] = []
        with suppress(*PARSE_ERRORS):
            names += [root[-1]] if (root := finalized_root_of(row)) else []
        try:
            return [*names, *(path[-1] for path in parse_task_names(row.get("predecessors")))]
        except PARSE_ERRORS:
            # Older releases of Snowflake print the name of one task instead of a list.
            with suppress(InvalidName):
                names += {split(str(row["predecessors"]))[-1]} & self.rows.keys()
        return names


def _build_graph(rows: Iterable[Row]) -> _TaskGraph:
    return _TaskGraph({str(row.get("name")): row for row in rows})


_CLAUSE_ORDER = (
    "SUSPEND", "UNSET", "REMOVE WHEN", "MODIFY WHEN", "MODIFY AS", "SET EXECUTE", "ADD AFTER", "REMOVE AFTER",
    "SET FINALIZE", "SET", "RESUME",
)  # fmt: skip
"""Order of the ALTER clauses for one task.

A task that keeps a predecessor is never without one in between. A schedule or FINALIZE is set only once the task has no
predecessors.
"""


def order_steps(
    target: Target, _observation: Observation, diffs: tuple[FieldDiff, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    """Sort the steps into an order that Snowflake accepts."""
    prefix = f"ALTER TASK {target.name} "
    ordered = sorted(steps, key=lambda step: _clause_rank(step.statement.text.removeprefix(prefix)))
    if any(_joined_tasks(diffs)) and any(each.name == "overlapPolicy" for each in diffs):
        # The policy is reset with SET, which Snowflake accepts only while the task is a root.
        last = tuple(prefix + each for each in ("ADD AFTER", "SET FINALIZE", "RESUME"))
        ordered.sort(key=lambda step: step.statement.text.startswith(last))
    return tuple(ordered)


def _started_roots(target: Target, rows: Sequence[Row], diffs: Sequence[FieldDiff]) -> list[Target]:
    """Return the started roots of the graphs that a task is in or is joining, and the task if it leaves its graph.

    Snowflake suspends a child or finalizer that becomes a root, even between two statements. See CHILD_BECAME_ROOT in
    the reference of SHOW TASKS. If Freehold did not resume it, that would look like a lock-out.
    """
    own_name = target.parts[-1]
    graph = _build_graph(rows)
    names = graph.started_roots([own_name, *_joined_tasks(diffs)])
    if _leaves_graph(diffs) and graph.is_started(own_name):
        names.append(own_name)
    return [Target(target.object_type, (*target.parts[:-1], name)) for name in names]


def _leaves_graph(diffs: Iterable[FieldDiff]) -> bool:
    """Return True if the diffs remove all predecessors of a task, or the root that it finalizes."""
    return any(
        diff.field.attribute in ("after", "finalize_name") and diff.observed and not diff.desired for diff in diffs
    )


def _is_started_root(observation: Observation) -> bool:
    return bool(_build_graph([observation.row]).started_roots([str(observation.row["name"])]))


def _owner_privileges(observation: Observation) -> tuple[str, ...]:
    serverless = observation.row.get("warehouse") in (None, "", "null")
    return ("EXECUTE TASK", "EXECUTE MANAGED TASK") if serverless else ("EXECUTE TASK",)


def _new_owner_blocker(target: Target, rows: Sequence[Row]) -> str | None:
    """Return the reason ownership cannot be transferred, or None. A transfer removes the task from its graph."""
    if not _build_graph(rows).is_linked(target.parts[-1]):
        return None
    return (
        "is part of a task graph, which the transfer would break. Remove it from the graph first, or suspend the root "
        f"task and run GRANT OWNERSHIP ON ALL TASKS IN SCHEMA {sql.identifier(*target.parts[:-1])}, which keeps "
        "graphs intact"
    )


def _clause_rank(clause: str) -> int:
    return next((index for index, verb in enumerate(_CLAUSE_ORDER) if clause.startswith(verb)), len(_CLAUSE_ORDER))


def _joined_tasks(differences: Iterable[FieldDiff]) -> Iterator[str]:
    """Yield the desired predecessors and finalized root, whose graphs the task is joining."""
    for each in differences:
        if each.field.attribute == "after":
            yield from (path[-1] for path in each.desired or ())
        elif each.field.attribute == "finalize_name" and each.desired:
            yield each.desired[-1]


SUSPENSION = Suspension(
    is_running=_is_started_root,
    declared=lambda spec: spec.suspend is True,
    needed_for=AnyChangeExcept(),
    around_ownership_grant=True,
    owner_privileges=_owner_privileges,
    graph=Graph(query=GRAPH_QUERY, running_roots=_started_roots, new_owner_blocker=_new_owner_blocker),
)


# --- Graph fields ---


GraphTask = Annotated[Name, Names("TASK", "attachTo", within=own_schema)]
"""Name of a task in the same schema, whose graph this task joins."""


class Predecessor(Model):
    """A predecessor of a task."""

    model_config = ConfigDict(json_schema_extra=with_cel_rules(exactly_one("ref", "name")))

    ref: Reference | None = ref("Task", resolves_to="name", same_schema=True)
    """Reference to a Task resource. Alternative to name."""
    name: GraphTask | None = None
    """Name of the task in Snowflake. Case-sensitive. It must be in the same schema."""


class _TaskNameCodec(ParsedCodec):
    def spec_value(self, observed: Any, /) -> object:
        return observed[-1]


class _TaskSetCodec(_TaskNameCodec):
    def canonical(self, value: Any) -> tuple[TaskName, ...]:
        return tuple(sorted(set(value)))

    def spec_value(self, observed: Any, /) -> object:
        return [{"name": each[-1]} for each in observed]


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
    return custom(
        alter=lambda *args: tuple(_alter_predecessors(*args)),
        incremental=True,
        observe=_observe_predecessors,
        source="show.predecessors",
        codec=_TaskSetCodec(),
        derived=_desired_predecessors,
        min_length=1,
        max_length=100,
    )


def finalize_field() -> Any:
    """Declare the field for the root task that a finalizer task belongs to."""
    return custom(
        alter=_alter_finalize,
        observe=lambda observation: (
            finalized_root_of(observation.row) if "task_relations" in observation.row else UNKNOWN
        ),
        source="show.task_relations",
        codec=_TaskNameCodec(),
        derived=lambda spec: _in_same_schema(spec, spec.finalize_name),
    )
