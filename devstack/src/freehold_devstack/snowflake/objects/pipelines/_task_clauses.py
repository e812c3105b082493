"""Task-specific clauses of CREATE and ALTER."""

from collections.abc import Callable
from dataclasses import replace

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterHandler, PropertyValues
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.pipelines import _task_graph
from freehold_devstack.snowflake.objects.pipelines._task_rules import EXECUTE_AS_USER, normalize_task
from freehold_devstack.snowflake.sql.parser import Name, Parser
from freehold_devstack.snowflake.sql.scripting import parse_body, parse_condition
from freehold_devstack.snowflake.sql.values import Value


def _parse_tasks(parser: Parser) -> tuple[Name, ...]:
    """Parse `<task> [, …]`. Other clauses may follow."""
    return tuple(parser.names(parts=3))


_TRAILING_CLAUSES: dict[str, Callable[[Parser], Value]] = {
    "AFTER": _parse_tasks,
    EXECUTE_AS_USER: lambda parser: parser.identifier(),
    "WHEN": parse_condition,
    "AS": parse_body,
}
"""Clauses that follow the properties, in their required order, with their parsers."""


def parse_trailing_clauses(keyword: str, parser: Parser) -> PropertyValues:
    """Parse the rest of one trailing clause and all later ones, through the body."""
    following = [*_TRAILING_CLAUSES][[*_TRAILING_CLAUSES].index(keyword) + 1 :]
    given = {keyword: _TRAILING_CLAUSES[keyword](parser)}
    while keyword != "AS":
        keyword = next((keyword for keyword in following if parser.accept_phrase(keyword)), "")
        if not keyword:
            raise parser.unexpected()
        given[keyword] = _TRAILING_CLAUSES[keyword](parser)
        following = following[following.index(keyword) + 1 :]
    return given


def parse_set_clause(keyword: str, parser: Parser) -> AlterHandler:
    """Parse an ALTER action that replaces one trailing clause."""
    return _update_action({keyword: _TRAILING_CLAUSES[keyword](parser)})


def parse_remove_clause(keyword: str, _parser: Parser) -> AlterHandler:
    return _update_action({keyword: None})


def _update_action(given: PropertyValues) -> AlterHandler:
    def act(context: Context, task: CatalogObject) -> None:
        _store(context, task, given)

    return act


def add_after(parser: Parser) -> AlterHandler:
    names = _parse_tasks(parser)

    def act(context: Context, task: CatalogObject) -> None:
        existing = (each.name for each in _task_graph.predecessors(context, task))
        _store(context, task, {"AFTER": (*existing, *names)})

    return act


def remove_after(parser: Parser) -> AlterHandler:
    names = _parse_tasks(parser)

    def act(context: Context, task: CatalogObject) -> None:
        _store(context, task, {"AFTER": _task_graph.remaining_predecessors(context, task, names)})

    return act


def _store(context: Context, task: CatalogObject, given: PropertyValues) -> None:
    changed = replace(task, properties={**task.properties, **given})
    context.catalog.update(task, normalize_task(context, changed, frozenset(given)))
