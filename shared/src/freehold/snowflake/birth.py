from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from freehold import sql
from freehold.kinds import grants
from freehold.kinds.names import Level
from freehold.observation import Observation
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.sight import Sight

_TELLS_NOTHING = frozenset({ErrorClass.MISSING, ErrorClass.PERMISSION})

_CONTAINERS = (Level.SCHEMA, Level.DATABASE)
"""Innermost first. Future grants in a schema override those in its database for the same object type ("GRANT
<privileges>" and behavior change 1870 in the Snowflake documentation).
"""


async def owner_at_birth(sight: Sight) -> str | None:
    """Return the role that a future OWNERSHIP grant makes the owner of the object, regardless of its creator.

    Return None if there is no such grant or the querying role cannot see it.
    """
    for level in (each for each in _CONTAINERS if each.value <= sight.kind.level.value):
        name = sql.identifier(*sight.target.parts[: level.value - 1])
        query = sql.sql("SHOW FUTURE GRANTS IN {level} {name}", level=sql.words(level.name), name=name)
        with suppress(SnowflakeError):
            if rows := [row for row in await sight.query(query) if grants.is_of(sight.kind.object_type, row)]:
                return next((str(row["grantee_name"]) for row in rows if row["privilege"] == "OWNERSHIP"), None)
    return None


async def owned(sight: Sight, seen: Observation) -> Observation:
    """Add the owner to an observation that lacks it, using SHOW GRANTS.

    SHOW does not return the owner of functions, integrations and network policies. The observation is returned
    unchanged for a binding, or if the role cannot see the grants.

    Raises:
        SnowflakeError: The query failed for another reason.
    """
    if seen.owner is not None or sight.target.slot is not None:
        return seen
    of = sql.words(sight.kind.securable or sight.kind.object_type)
    try:
        rows = await sight.query(sql.sql("SHOW GRANTS ON {of} {name}", of=of, name=sight.target.name))
    except SnowflakeError as error:
        if error.error_class not in _TELLS_NOTHING:
            raise
        return seen
    owners = [row["grantee_name"] for row in rows if row["privilege"] == "OWNERSHIP"]
    return replace(seen, row={**seen.row, "owner": owners[0]}) if owners else seen
