"""Tables attached to interactive warehouses. Interactive tables exist only in the seed."""

from dataclasses import replace

from freehold_devstack.snowflake import errors
from freehold_devstack.snowflake.catalog import CatalogObject, Value, listed, texts
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.ddl import parse_names
from freehold_devstack.snowflake.grammar import Act, Given
from freehold_devstack.snowflake.parser import Name, Parser, print_name
from freehold_devstack.snowflake.warehouses.kinds import INTERACTIVE, TABLES, require_type

_MAX_TABLES = 100


def check_tables(context: Context, tables: Value, verb: str) -> None:
    """Reject too many tables, and any table that is not a seeded interactive table."""
    names = list(map(texts, listed(tables)))
    if len(names) > _MAX_TABLES:
        raise errors.unnumbered(f"At most {_MAX_TABLES} tables can be attached to a warehouse.")
    for name in (each for each in names if ("INTERACTIVE TABLE", each) not in context.identity.provided):
        table = context.resolve_reference("TABLE", name, verb)
        raise errors.unnumbered(f"Table '{context.print_path(table)}' is not an interactive table.")


def parse_tables(parser: Parser) -> Given:
    """Parse `(<table> [, …])`."""
    parser.expect("(")
    tables = tuple(parse_names(parser))
    parser.expect(")")
    return {TABLES: tables}


def attach_tables(parser: Parser, *, adding: bool) -> Act:
    """Parse the rest of ADD TABLES or DROP TABLES."""
    tables = parse_tables(parser)[TABLES]

    def act(context: Context, warehouse: CatalogObject) -> None:
        require_type(warehouse, INTERACTIVE, "{ ADD | DROP } TABLES")
        check_tables(context, tables, "ALTER")
        named, there = set(map(texts, listed(tables))), _attached(warehouse)
        kept = tuple(sorted(there | named if adding else there - named))
        check_tables(context, kept, "ALTER")
        context.catalog.update(warehouse, replace(warehouse, properties={**warehouse.properties, TABLES: kept}))

    return act


def shown_tables(_context: Context, warehouse: CatalogObject) -> str | None:
    """Return the `tables` column of SHOW WAREHOUSES."""
    return ",".join(sorted(map(print_name, _attached(warehouse)))) or None


def _attached(warehouse: CatalogObject) -> set[Name]:
    return set(map(texts, listed(warehouse.properties.get(TABLES, ()))))
