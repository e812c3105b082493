"""Task graphs: the predecessor, finalizer and suspend fields, and the order in which a graph is changed.

The root task is suspended first and resumed last. Source: "Create a sequence of tasks with a task graph" in the
Snowflake documentation.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass

import orjson

from freehold import sql
from freehold.identifiers import InvalidName, split
from freehold.kinds.property import Target
from freehold.kinds.steps import Difference, Step
from freehold.observation import Observation, Row
from freehold.sql import Sql

GRAPH = "graph"
"""Key of the graph query among a task's detail queries."""

Path = tuple[str, ...]
"""Exact name parts of a task."""


def neighbours(target: Target) -> Sql:
    """Build the query for all tasks in a task's schema, which contains its entire graph."""
    return sql.sql("SHOW TASKS IN SCHEMA {schema}", schema=sql.identifier(*target.parts[:-1]))


def paths(printed: object) -> tuple[Path, ...]:
    """Parse a JSON list of qualified task names from SHOW TASKS."""
    found = orjson.loads(printed) if isinstance(printed, str) and printed else ()
    return tuple(sorted(path for each in found if (path := _path(each))))


def finalized(row: Row) -> Path | None:
    """Return the root task that a finalizer task belongs to, or None."""
    relations = row.get("task_relations")
    named = orjson.loads(relations).get("FinalizedRootTask") if isinstance(relations, str) and relations else None
    return _path(named) if named else None


def _path(printed: object) -> Path | None:
    try:
        return split(str(printed))
    except InvalidName:
        return None


@dataclass(frozen=True, slots=True)
class _Graph:
    """The SHOW TASKS rows of a schema, by task name."""

    rows: Mapping[str, Row]

    def roots(self, names: Iterable[str]) -> Iterator[str]:
        """Yield the roots of the given tasks' graphs. During a change, a graph can have several roots or cycles."""
        waiting, seen = list(names), set[str]()
        while waiting:
            name = waiting.pop()
            if name in seen or name not in self.rows:
                continue
            seen.add(name)
            before = self._before(self.rows[name])
            waiting += before
            if not before:
                yield name

    def started(self, names: Iterable[str]) -> list[str]:
        """Return the started roots of the given tasks' graphs."""
        return sorted(name for name in self.roots(names) if self.rows[name].get("state") == "started")

    def is_linked(self, name: str) -> bool:
        """Return whether a task has a predecessor, successor or finalizer relation."""
        return any(name in (task, before) for task, row in self.rows.items() for before in self._before(row))

    def _before(self, row: Row) -> list[str]:
        root = finalized(row)
        return [path[-1] for path in (*paths(row.get("predecessors")), *((root,) if root else ()))]


def _of(rows: Iterable[Row]) -> _Graph:
    return _Graph({str(row["name"]): row for row in rows})


_ORDER = (
    "SUSPEND", "UNSET", "REMOVE WHEN", "MODIFY WHEN", "MODIFY AS", "SET EXECUTE", "ADD AFTER", "REMOVE AFTER",
    "SET FINALIZE", "SET", "RESUME",
)  # fmt: skip
"""Order of the ALTER clauses for one task.

A task that keeps a predecessor is never without one in between. A schedule or FINALIZE is set only once the task has no
predecessors.
"""


def around_alter(
    target: Target, observation: Observation, differences: tuple[Difference, ...], steps: tuple[Step, ...]
) -> tuple[Step, ...]:
    """Sort the steps into an order that Snowflake accepts, and suspend the started root tasks around them."""
    head = f"ALTER TASK {target.name} "
    said = [step.statement.text.removeprefix(head) for step in steps]
    ordered = tuple(step for _, step in sorted(zip(map(_rank, said), steps, strict=True), key=lambda each: each[0]))
    graph = _of((observation.details or {}).get(GRAPH) or (observation.row,))
    started = graph.started([target.parts[-1], *_joined(differences)])
    if target.parts[-1] in started and "SUSPEND" in said:
        started.remove(target.parts[-1])
    return (*_suspended(target, started), *ordered, *_resumed(target, started))


def around_drop(target: Target, rows: tuple[Row, ...]) -> tuple[Step, ...]:
    """Return the steps that suspend root tasks before a drop and resume them afterward.

    DROP detaches the task's successors and suspends those without another predecessor.
    """
    started = _of(rows).started([target.parts[-1]])
    others = [name for name in started if name != target.parts[-1]]
    return (*_suspended(target, started), *_resumed(target, others))


def runs_with(target: Target, rows: tuple[Row, ...]) -> tuple[str, ...]:
    """Return the privileges that the owner of a started root task needs. Other tasks need none."""
    graph, name = _of(rows), target.parts[-1]
    if graph.started([name]) != [name]:
        return ()
    serverless = graph.rows[name].get("warehouse") in (None, "", "null")
    return ("EXECUTE TASK", "EXECUTE MANAGED TASK") if serverless else ("EXECUTE TASK",)


def tied(target: Target, rows: tuple[Row, ...]) -> str:
    """Return the reason a task's ownership cannot be transferred, or an empty string.

    A transfer removes the task from its graph, which would change other tasks.
    """
    if not _of(rows).is_linked(target.parts[-1]):
        return ""
    return (
        "is part of a graph, which its transfer would cut apart: take it out first, or suspend the root and run GRANT "
        f"OWNERSHIP ON ALL TASKS IN SCHEMA {sql.identifier(*target.parts[:-1])}, which keeps graphs whole"
    )


def _rank(said: str) -> int:
    return next((at for at, verb in enumerate(_ORDER) if said.startswith(verb)), len(_ORDER))


def _joined(differences: Iterable[Difference]) -> Iterator[str]:
    """Yield the desired predecessors and finalized root, whose graphs the task is joining."""
    for each in differences:
        if each.field.attribute == "after":
            yield from (path[-1] for path in each.desired or ())
        elif each.field.attribute == "finalize_name" and each.desired:
            yield each.desired[-1]


def _suspended(target: Target, names: Collection[str]) -> Iterator[Step]:
    return (Step(_task(target, name).alter(sql.words("SUSPEND"))) for name in names)


def _resumed(target: Target, names: Collection[str]) -> Iterator[Step]:
    """Resume the target task first, because no task in a graph can be resumed while its root is started."""
    own_first = sorted(names, key=lambda name: name != target.parts[-1])
    return (Step(resume(task), resumes=task) for task in (_task(target, name) for name in own_first))


def resume(task: Target) -> Sql:
    """Build the statement that resumes a task. It has no effect on a started task."""
    return task.alter(sql.words("RESUME"))


def _task(target: Target, name: str) -> Target:
    return Target(target.object_type, (*target.parts[:-1], name))
