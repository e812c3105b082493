from __future__ import annotations

from freehold import slots, sql
from freehold.identifiers import qualified
from freehold.kinds import grants
from freehold.observation import Row
from freehold.snowflake.errors import INVISIBLE, SnowflakeError
from freehold.snowflake.sight import Sight
from freehold.sql import Sql


async def uncovered(sight: Sight) -> tuple[str, ...]:
    """Return the quoted names of the visible schemas in which a database-level future grant has no effect.

    Any schema-level future grant on the same object type takes precedence, regardless of privilege and role (future
    grants, "Considerations", in the Snowflake documentation). Other targets are not queried.

    Raises:
        SnowflakeError: A query failed for a reason other than missing privileges.
    """
    found = slots.future_in_database(sight.target.slot) if sight.target.slot else None
    if found is None or found[0] == "SCHEMAS":
        return ()
    plural, database = found
    schemas = await _visible(sight, sql.sql("SHOW SCHEMAS IN DATABASE {name}", name=sql.identifier(database)))
    names = []
    for schema in sorted({str(row["name"]) for row in schemas} - {"INFORMATION_SCHEMA"}):
        own = slots.future_in(plural, slots.of("SCHEMA", database, schema))
        if any(grants.is_on(own, row) for row in await _visible(sight, grants.listing(own))):
            names.append(qualified((database, schema)))
    return tuple(names)


async def _visible(sight: Sight, query: Sql) -> tuple[Row, ...]:
    try:
        return await sight.query(query)
    except SnowflakeError as error:
        if error.number not in INVISIBLE:
            raise
    return ()
