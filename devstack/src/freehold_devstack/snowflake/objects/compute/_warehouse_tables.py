"""Tables attached to interactive warehouses. Interactive tables exist only in the seed."""

from dataclasses import replace

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.grammar import AlterHandler, PropertyValues
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings, as_tuple
from freehold_devstack.snowflake.objects.compute._warehouse_types import INTERACTIVE, TABLES, require_type
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import Name, Parser, format_name
from freehold_devstack.snowflake.sql.values import Value
from freehold_devstack.snowflake.statements.ddl import parse_names

_MAX_TABLES = 100


def check_tables(context: Context, tables: Value, verb: str) -> None:
    """Reject too many tables, and any table that is not a seeded interactive table."""
    names = list(map(as_strings, as_tuple(tables)))
    if len(names) > _MAX_TABLES:
        raise errors.unnumbered(f"At most {_MAX_TABLES} tables can be attached to a warehouse.")
    for name in (each for each in names if ("INTERACTIVE TABLE", each) not in context.identity.provided):
        table = context.resolve_reference("TABLE", name, verb)
        raise errors.unnumbered(f"Table '{context.format_path(table)}' is not an interactive table.")


def parse_tables(parser: Parser) -> PropertyValues:
    """Parse `(<table> [, …])`."""
    parser.expect("(")
    tables = tuple(parse_names(parser))
    parser.expect(")")
    return {TABLES: tables}


def attach_tables(parser: Parser, *, adding: bool) -> AlterHandler:
    """Parse the rest of ADD TABLES or DROP TABLES."""
    tables = parse_tables(parser)[TABLES]

    def act(context: Context, warehouse: CatalogObject) -> None:
        require_type(warehouse, INTERACTIVE, "{ ADD | DROP } TABLES")
        check_tables(context, tables, "ALTER")
        requested, current = set(map(as_strings, as_tuple(tables))), _attached_tables(warehouse)
        updated = tuple(sorted(current | requested if adding else current - requested))
        check_tables(context, updated, "ALTER")
        context.catalog.update(warehouse, replace(warehouse, properties={**warehouse.properties, TABLES: updated}))

    return act


def format_attached_tables(_context: Context, warehouse: CatalogObject) -> str | None:
    """Return the `tables` column of SHOW WAREHOUSES."""
    return ",".join(sorted(map(format_name, _attached_tables(warehouse)))) or None


def _attached_tables(warehouse: CatalogObject) -> set[Name]:
    return set(map(as_strings, as_tuple(warehouse.properties.get(TABLES, ()))))
