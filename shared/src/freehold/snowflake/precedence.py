from __future__ import annotations

from freehold import slots, sql
from freehold.identifiers import qualified
from freehold.kinds import grants
from freehold.observation import Row
from freehold.snowflake.errors import NOT_VISIBLE_NUMBERS, SnowflakeError
from freehold.snowflake.sight import Observer
from freehold.sql import Sql


async def overriding_schemas(observer: Observer) -> tuple[str, ...]:
    """Return the quoted names of the visible schemas in which a database-level future grant has no effect.

    Any schema-level future grant on the same object type takes precedence, regardless of privilege and role (future
    grants, "Considerations", in the Snowflake documentation). Other targets are not queried.

    Raises:
        SnowflakeError: A query failed for a reason other than missing privileges.
    """
    future = slots.parse_database_future_grant(observer.target.binding) if observer.target.binding else None
    if future is None or future[0] == "SCHEMAS":
        return ()
    plural, database = future
    schemas = await _query_if_visible(
        observer, sql.sql("SHOW SCHEMAS IN DATABASE {name}", name=sql.identifier(database))
    )
    names = []
    for schema in sorted({str(row["name"]) for row in schemas} - {"INFORMATION_SCHEMA"}):
        securable = slots.future_in(plural, slots.object_part("SCHEMA", database, schema))
        if any(
            grants.matches_securable(securable, row)
            for row in await _query_if_visible(observer, grants.show_grants_on(securable))
        ):
            names.append(qualified((database, schema)))
    return tuple(names)


async def _query_if_visible(observer: Observer, query: Sql) -> tuple[Row, ...]:
    try:
        return await observer.query(query)
    except SnowflakeError as error:
        if error.number not in NOT_VISIBLE_NUMBERS:
            raise
    return ()
