"""Resuming and suspending tasks."""

from collections.abc import Sequence
from dataclasses import replace

from freehold_devstack.snowflake.catalog.access import OWNERSHIP, Authorizer
from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterHandler
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.pipelines import _task_graph
from freehold_devstack.snowflake.objects.pipelines._task_rules import check_triggered
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.results import Cell
from freehold_devstack.snowflake.sql.tokens import tokenize


def suspend(_parser: Parser) -> AlterHandler:
    def act(context: Context, task: CatalogObject) -> None:
        if not _task_graph.is_root(context, task):
            _task_graph.check_suspended(context, task)
        context.catalog.update(task, _task_graph.as_suspended(context, task, "USER_SUSPENDED"))

    return act


def resume(_parser: Parser) -> AlterHandler:
    def act(context: Context, task: CatalogObject) -> None:
        _start(context, task)

    return act


def _start(context: Context, task: CatalogObject) -> None:
    """Resume a task. Fails if its owner lacks privileges, or if its graph is running or invalid."""
    is_root = _task_graph.is_root(context, task)
    if not is_root:
        _task_graph.check_suspended(context, task)
    _check_owner(context, task)
    check_triggered(context, task)
    started = context.catalog.update(task, replace(task, properties={**task.properties, "STATE": _task_graph.STARTED}))
    if is_root:
        _task_graph.commit(context, started)


def enable_dependents(context: Context, arguments: Sequence[Cell]) -> Cell:
    """SYSTEM$TASK_DEPENDENTS_ENABLE: resume all dependents of a task, then the task itself."""
    parser = Parser(tokenize(str(arguments[0])), source=str(arguments[0]))
    name = parser.name(parts=3)
    parser.expect_end()
    task = context.resolve(context.types["TASK"], name, "ALTER")
    for dependent in reversed([task, *_task_graph.dependents(context, task)]):
        context.require(OWNERSHIP, dependent)
        _start(context, context.catalog[dependent.id])
    return "true"


def _check_owner(context: Context, task: CatalogObject) -> None:
    """Check that the owner has the privileges to run the task."""
    owner = Authorizer(context.catalog, context.session.role if task.owner is None else task.owner)
    warehouse = task.properties["WAREHOUSE"]
    for privilege in ("EXECUTE TASK", *(["EXECUTE MANAGED TASK"] if warehouse is None else [])):
        if not owner.has_account_privilege(privilege):
            raise errors.task_privilege(privilege)
    if isinstance(warehouse, int):
        warehouse_obj = context.catalog[warehouse]
        if not (context.catalog.is_live(warehouse_obj) and owner.has_privilege("USAGE", warehouse_obj)):
            raise errors.task_warehouse(warehouse_obj.name)
