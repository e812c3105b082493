"""Warehouse states and the ALTER actions that change them."""

import uuid
from dataclasses import replace

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterHandler
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.compute._warehouse_types import ADAPTIVE, ADAPTIVE_STATES, require_type
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Parser
from freehold_devstack.snowflake.sql.values import Scalar, Value


def with_state(context: Context, properties: dict[str, Value]) -> dict[str, Value]:
    """Add the server-managed properties and remove those that apply to one statement only."""
    suspended = properties.pop("INITIALLY_SUSPENDED", False)
    properties.pop("WAIT_FOR_COMPLETION", None)
    if "UUID" not in properties:
        properties["UUID"] = str(uuid.uuid4())
        properties["STATE"] = "SUSPENDED" if suspended else "STARTED"
        properties["RESUMED_ON"] = context.now
    # An adaptive warehouse is ENABLED or DISABLED instead of STARTED or SUSPENDED.
    if (properties["WAREHOUSE_TYPE"] == ADAPTIVE) != (properties["STATE"] in ADAPTIVE_STATES):
        properties["STATE"] = "ENABLED" if properties["WAREHOUSE_TYPE"] == ADAPTIVE else "STARTED"
        properties["RESUMED_ON"] = context.now
    properties["UPDATED_ON"] = context.now
    return properties


def state_of(context: Context, warehouse: CatalogObject) -> str:
    """Return the current state. Emulated warehouses are always idle, so AUTO_SUSPEND counts from the last resume."""
    state, auto_suspend = str(warehouse.properties["STATE"]), warehouse.properties["AUTO_SUSPEND"]
    started = warehouse.properties["RESUMED_ON"]
    if state == "STARTED" and isinstance(auto_suspend, int) and isinstance(started, int) and auto_suspend:
        return "SUSPENDED" if context.now > started + auto_suspend * 1000 else state
    return state


def _set_state(context: Context, warehouse: CatalogObject, state: str) -> None:
    changed: dict[str, Scalar] = {"STATE": state, "UPDATED_ON": context.now}
    if state == "STARTED":
        changed["RESUMED_ON"] = context.now
    context.catalog.update(warehouse, replace(warehouse, properties={**warehouse.properties, **changed}))


def _reject_adaptive(warehouse: CatalogObject) -> None:
    if warehouse.properties["WAREHOUSE_TYPE"] == ADAPTIVE:
        raise errors.unnumbered("Adaptive warehouses are enabled and disabled instead of resumed and suspended.")


def suspend(_parser: Parser) -> AlterHandler:
    """Parse SUSPEND. The action raises 090064 if the warehouse is already suspended."""

    def act(context: Context, warehouse: CatalogObject) -> None:
        _reject_adaptive(warehouse)
        if state_of(context, warehouse) == "SUSPENDED":
            raise errors.warehouse_state(warehouse.name, "suspended")
        _set_state(context, warehouse, "SUSPENDED")

    return act


def resume(parser: Parser) -> AlterHandler:
    """Parse RESUME [IF SUSPENDED]. Without IF SUSPENDED, the action raises 090063 for a started warehouse."""
    if_suspended = parser.accept("IF", "SUSPENDED")

    def act(context: Context, warehouse: CatalogObject) -> None:
        _reject_adaptive(warehouse)
        if state_of(context, warehouse) == "SUSPENDED":
            _set_state(context, warehouse, "STARTED")
        elif not if_suspended:
            raise errors.warehouse_state(warehouse.name, "resumed")

    return act


def abort_all_queries(_parser: Parser) -> AlterHandler:
    """Parse ABORT ALL QUERIES, which aborts the queries running in the warehouse."""
    return lambda context, warehouse: context.aborted.add(warehouse.id)


def set_adaptive_state(state: str, _parser: Parser) -> AlterHandler:
    """Parse ENABLE or DISABLE, which puts an adaptive warehouse in `state`."""

    def act(context: Context, warehouse: CatalogObject) -> None:
        require_type(warehouse, ADAPTIVE, "ENABLE | DISABLE")
        _set_state(context, warehouse, state)

    return act
