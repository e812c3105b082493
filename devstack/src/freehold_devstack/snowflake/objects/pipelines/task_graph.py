"""Task graphs: links between tasks, the restrictions they impose, and unlinking."""

import json
from collections import defaultdict, deque
from collections.abc import Iterator, Mapping, Sequence
from graphlib import CycleError, TopologicalSorter

from freehold_devstack.snowflake.catalog.grammar import PropertyValues
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.parser import Name, format_name
from freehold_devstack.snowflake.sql.values import Scalar, Value

STARTED, _SUSPENDED = "started", "suspended"

INITIAL_STATE: PropertyValues = {
    "STATE": _SUSPENDED,
    "LAST_COMMITTED_ON": None,
    "LAST_SUSPENDED_ON": None,
    "LAST_SUSPENDED_REASON": None,
}

ALTER_WHILE_STARTED_BUNDLE = "2026_06"
"""From this bundle on, a standalone task can be altered without being suspended."""

_MAX_DIRECT_LINKS = 100
_MAX_TASKS = 1000

# --- Traversal ---


def _find_peer(context: Context, task: CatalogObject, name: str) -> CatalogObject | None:
    """Return the task with this name that has the same schema and owner as `task`, or None."""
    peer = context.catalog.find("TASK", name, task.parent)
    return peer if peer is not None and peer.owner == task.owner else None


def _peers(context: Context, task: CatalogObject) -> list[CatalogObject]:
    members = context.catalog.members("TASK", task.parent)
    return [member for member in members if member.owner == task.owner and member.id != task.id]


def _predecessor_names(task: CatalogObject) -> Sequence[Value]:
    """Return the stored predecessor names. Unresolved ones are still tuples of name parts."""
    names = task.properties["AFTER"]
    return names if isinstance(names, Sequence) else ()


def predecessors(context: Context, task: CatalogObject) -> list[CatalogObject]:
    """Return the task's predecessors, ordered by name."""
    candidates = (_find_peer(context, task, str(name)) for name in _predecessor_names(task))
    return [each for each in candidates if each is not None]


def finalized_root(context: Context, task: CatalogObject) -> CatalogObject | None:
    """Return the root task that this task finalizes, or None."""
    name = task.properties["FINALIZE"]
    return _find_peer(context, task, name) if isinstance(name, str) else None


def is_root(context: Context, task: CatalogObject) -> bool:
    """Return True if the task has no predecessors and is not a finalizer."""
    return finalized_root(context, task) is None and not predecessors(context, task)


def _children_by_name(context: Context, task: CatalogObject) -> Mapping[str, Sequence[CatalogObject]]:
    """Map task names to their direct children among the peers of `task`."""
    children: defaultdict[str, list[CatalogObject]] = defaultdict(list)
    for peer in _peers(context, task):
        for name in _predecessor_names(peer):
            children[str(name)].append(peer)
    return children


def _children(context: Context, task: CatalogObject) -> Sequence[CatalogObject]:
    return _children_by_name(context, task).get(task.name, ())


def _finalizer(context: Context, root: CatalogObject) -> CatalogObject | None:
    return next((other for other in _peers(context, root) if other.properties["FINALIZE"] == root.name), None)


def dependents(context: Context, task: CatalogObject) -> list[CatalogObject]:
    """Return the task's descendants in breadth-first order, followed by its finalizer."""
    children = _children_by_name(context, task)
    descendants: dict[int, CatalogObject] = {}
    pending = deque([task])
    while pending:
        for child in children.get(pending.popleft().name, ()):
            if child.id not in descendants:
                descendants[child.id] = child
                pending.append(child)
    finalizer = _finalizer(context, task)
    return [*descendants.values(), *([] if finalizer is None else [finalizer])]


def _roots(context: Context, *tasks: CatalogObject) -> list[CatalogObject]:
    """Return the roots of the tasks' graphs. A task has several roots, or none, only if its graph cannot run."""
    pending = [finalized_root(context, task) or task for task in tasks]
    seen = {task.id: task for task in pending}
    while pending:
        for node in predecessors(context, pending.pop()):
            if node.id not in seen:
                seen[node.id] = node
                pending.append(node)
    return [node for node in seen.values() if is_root(context, node)]


def is_standalone(context: Context, task: CatalogObject) -> bool:
    return is_root(context, task) and not dependents(context, task)


def show_predecessors(context: Context, task: CatalogObject) -> Scalar:
    return json.dumps([context.format_path(each) for each in predecessors(context, task)], indent=2, ensure_ascii=False)


def show_relations(context: Context, task: CatalogObject) -> Scalar:
    root, finalizer = finalized_root(context, task), _finalizer(context, task)
    relations: dict[str, object] = {} if root is None else {"FinalizedRootTask": context.format_path(root)}
    relations["Predecessors"] = [context.format_path(each) for each in predecessors(context, task)]
    if finalizer is not None:
        relations["FinalizerTask"] = context.format_path(finalizer)
    return json.dumps(relations, separators=(",", ":"), ensure_ascii=False)


# --- Change checks ---


def check_suspended(context: Context, task: CatalogObject) -> None:
    """Raise 091421 if the root of the task's graph is started."""
    for root in _roots(context, task):
        if root.properties["STATE"] == STARTED:
            raise errors.graph_running(context.format_path(root))


def check_changeable(context: Context, task: CatalogObject) -> None:
    """Like `check_suspended`, but allow altering a started standalone task if the bundle is enabled."""
    if not (context.bundle_enabled(ALTER_WHILE_STARTED_BUNDLE) and is_standalone(context, task)):
        check_suspended(context, task)


# --- Linking ---


def link(context: Context, task: CatalogObject) -> CatalogObject:
    """Return the task with the names in AFTER and FINALIZE resolved. Unresolved names are tuples of parts.

    Raises:
        SqlError: 091085 for an invalid predecessor, 091421 if the graph is running, 999999 for an invalid graph.
    """
    after = tuple(sorted({each.name for each in _resolve_predecessors(context, task)}))
    linked = task.with_properties({"AFTER": after})
    root = _resolve_finalized(context, linked)
    return linked.with_properties({"FINALIZE": None if root is None else root.name})


def _resolve_predecessors(context: Context, task: CatalogObject) -> Iterator[CatalogObject]:
    unresolved = [name for name in _predecessor_names(task) if not isinstance(name, str)]
    new = [_resolve_predecessor(context, task, name) for name in unresolved]
    if new and _finalizer(context, task) is not None:
        raise _has_finalizer_error(context, task)
    existing = predecessors(context, task)
    for predecessor in (*existing, *new):
        if predecessor.properties["FINALIZE"] is not None:
            raise _finalizer_children_error(context, predecessor)
        if predecessor not in existing or context.catalog.get(task.id) is None:
            check_suspended(context, predecessor)
            _check_limits(context, predecessor)
        yield predecessor
    if len({predecessor.id for predecessor in (*existing, *new)}) > _MAX_DIRECT_LINKS:
        raise errors.unnumbered(f"Task {task.name} cannot have more than {_MAX_DIRECT_LINKS} predecessors.", prefix="")


def _has_finalizer_error(context: Context, task: CatalogObject) -> SqlError:
    if context.catalog.get(task.id) is None:
        path = context.format_path(task)
        text = f"Cannot replace task {path} with a non-root task because it has a finalizer task."
        return errors.unnumbered(f"{text} Please remove the finalizer task first.", prefix="")
    text = "This task has a finalizer and cannot be made a child task."
    return errors.unnumbered(f"{text} Please remove the finalizer before adding a predecessor.", prefix="")


def _resolve_predecessor(context: Context, task: CatalogObject, name: Value) -> CatalogObject:
    """Resolve a name in AFTER. It must be another task with the same schema and owner."""
    parts = _name_parts(name)
    if _is_itself(context, task, parts):
        raise errors.unnumbered(f"Task {task.name} cannot use itself as its predecessor.", prefix="")
    predecessor = _find_task(context, task, parts)
    if predecessor is None or predecessor.parent != task.parent or predecessor.owner != task.owner:
        raise errors.invalid_predecessor(format_name(parts))
    return predecessor


def _resolve_finalized(context: Context, task: CatalogObject) -> CatalogObject | None:
    name = task.properties["FINALIZE"]
    root = (
        finalized_root(context, task)
        if isinstance(name, str) or name is None
        else _resolve_root_name(context, task, name)
    )
    if root is None:
        return None
    path = context.format_path(task)
    if not is_root(context, root):
        raise errors.unnumbered(f"Task {path} cannot finalize a non-root task {context.format_path(root)}.", prefix="")
    if task.properties["AFTER"]:
        raise errors.unnumbered(f"Task {path} cannot have predecessors as a finalizer task.", prefix="")
    if _children(context, task):
        raise _finalizer_children_error(context, task)
    other = _finalizer(context, root)
    if other is not None and other.id != task.id:
        raise errors.unnumbered(f"Finalize target {root.name} already have finalizer.", prefix="")
    check_suspended(context, root)
    return root


def _resolve_root_name(context: Context, task: CatalogObject, name: Value) -> CatalogObject:
    parts = _name_parts(name)
    if _is_itself(context, task, parts):
        if task.properties["AFTER"]:
            path = context.format_path(task)
            raise errors.unnumbered(f"Task {path} cannot finalize a non-root task {path}.", prefix="")
        raise errors.unnumbered(f"Task {task.name} cannot finalize itself.", prefix="")
    root = _find_task(context, task, parts)
    if root is None or root.owner != task.owner:
        raise errors.unnumbered(f"Invalid finalized root task {format_name(parts)} was specified.", prefix="")
    if root.parent != task.parent:
        raise errors.unnumbered(f"Cannot finalize graph {format_name(parts)} in a different schema.", prefix="")
    return root


def _finalizer_children_error(context: Context, finalizer: CatalogObject) -> SqlError:
    path = context.format_path(finalizer)
    return errors.unnumbered(f"Task {path} cannot have children as a finalizer task.", prefix="")


def _check_limits(context: Context, predecessor: CatalogObject) -> None:
    if len(_children(context, predecessor)) >= _MAX_DIRECT_LINKS:
        raise errors.unnumbered(
            f"Task {predecessor.name} cannot have more than {_MAX_DIRECT_LINKS} children.", prefix=""
        )
    for root in _roots(context, predecessor):
        if len(dependents(context, root)) + 1 >= _MAX_TASKS:
            raise errors.unnumbered(f"A task graph cannot have more than {_MAX_TASKS} tasks.", prefix="")


def _name_parts(name: Value) -> Name:
    return tuple(map(str, name)) if isinstance(name, Sequence) and not isinstance(name, str) else (str(name),)


def _is_itself(context: Context, task: CatalogObject, parts: Name) -> bool:
    path = context.catalog.path(task)
    return path[len(path) - len(parts) :] == parts


def _find_task(context: Context, task: CatalogObject, parts: Name) -> CatalogObject | None:
    """Return the visible task with this name, or None. An unqualified name resolves in the schema of `task`."""
    path = parts if len(parts) > 1 else (*context.catalog.path(task)[:-1], *parts)
    try:
        return context.resolve(context.types["TASK"], path, "ALTER")
    except SqlError:
        return None


def remaining_predecessors(context: Context, task: CatalogObject, names: Sequence[Name]) -> tuple[str, ...]:
    """Return the predecessor names that remain after removing `names`.

    Raises:
        SqlError: 999999 for a task that is not a predecessor, 091085 for an unknown task.
    """
    resolved = {parts: _find_task(context, task, parts) for parts in names}
    remaining = {predecessor.id: predecessor.name for predecessor in predecessors(context, task)}
    for predecessor in resolved.values():
        if predecessor is not None and remaining.pop(predecessor.id, None) is None:
            raise errors.unnumbered(f"Task {task.name} does not have predecessor {predecessor.name}.", prefix="")
    for parts, predecessor in resolved.items():
        if predecessor is None:
            raise errors.invalid_predecessor(format_name(parts))
    return tuple(remaining.values())


# --- States ---


def as_suspended(context: Context, task: CatalogObject, reason: str, *, always: bool = False) -> CatalogObject:
    """Return the task in the suspended state. An already suspended task is unchanged unless `always` is set."""
    if task.properties["STATE"] != STARTED and not always:
        return task
    state: PropertyValues = {"STATE": _SUSPENDED, "LAST_SUSPENDED_ON": context.now, "LAST_SUSPENDED_REASON": reason}
    return task.with_properties(state)


def unlink(context: Context, task: CatalogObject, *, remove_links: bool) -> None:
    """Detach a task's children and finalizer, and suspend those that become roots.

    Args:
        remove_links: Delete the links. If False, they remain but are ignored while the task has another owner.
    """
    for child in _children(context, task):
        remaining = tuple(each.name for each in predecessors(context, child) if each.id != task.id)
        detached = child.with_properties({"AFTER": remaining}) if remove_links else child
        context.catalog.update(child, detached if remaining else as_suspended(context, detached, "CHILD_BECAME_ROOT"))
    if (finalizer := _finalizer(context, task)) is not None:
        detached = finalizer.with_properties({"FINALIZE": None}) if remove_links else finalizer
        context.catalog.update(finalizer, as_suspended(context, detached, "FINALIZER_BECAME_ROOT"))


def commit(context: Context, root: CatalogObject) -> None:
    """Validate the root's graph and commit a new version of it.

    Raises:
        SqlError: 999999 for a cycle or a second root.
    """
    graph = dependents(context, root)
    if _roots(context, *graph) not in ([], [root]):
        raise errors.unnumbered("The graph has more than one root task (one without predecessors).", prefix="")
    _check_acyclic(context, graph)
    for task in (root, *graph):
        context.catalog.set_properties(task, {"LAST_COMMITTED_ON": context.now})


def _check_acyclic(context: Context, tasks: Sequence[CatalogObject]) -> None:
    predecessor_ids = {task.id: [each.id for each in predecessors(context, task)] for task in tasks}
    try:
        TopologicalSorter(predecessor_ids).prepare()
    except CycleError as error:
        in_cycle = next(task for task in tasks if task.id in error.args[1])
        path = context.format_path(in_cycle)
        raise errors.unnumbered(f"Graph has at least one cycle containing task {path}.", prefix="") from None
