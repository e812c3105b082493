from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from freehold import sql
from freehold.kinds import grants
from freehold.kinds.names import Scope
from freehold.observation import Observation
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.sight import Observer

_NOT_VISIBLE_ERRORS = frozenset({ErrorClass.MISSING, ErrorClass.PERMISSION})

_FUTURE_GRANT_SCOPES = (Scope.SCHEMA, Scope.DATABASE)
"""Innermost first. Future grants in a schema override those in its database for the same object type ("GRANT
<privileges>" and behavior change 1870 in the Snowflake documentation).
"""


async def future_owner(observer: Observer) -> str | None:
    """Return the role that a future OWNERSHIP grant makes the owner of the object, regardless of its creator.

    Return None if there is no such grant or the querying role cannot see it.
    """
    for level in (each for each in _FUTURE_GRANT_SCOPES if each.value <= observer.kind.level.value):
        name = sql.identifier(*observer.target.parts[: level.value - 1])
        query = sql.sql("SHOW FUTURE GRANTS IN {level} {name}", level=sql.keywords(level.name), name=name)
        with suppress(SnowflakeError):
            if rows := [
                row for row in await observer.query(query) if grants.matches_future_type(observer.kind.object_type, row)
            ]:
                return next((str(row["grantee_name"]) for row in rows if row["privilege"] == "OWNERSHIP"), None)
    return None


async def with_owner(observer: Observer, observed: Observation) -> Observation:
    """Add the owner to an observation that lacks it, using SHOW GRANTS.

    SHOW does not return the owner of functions, integrations and network policies. The observation is returned
    unchanged for a binding, or if the role cannot see the grants.

    Raises:
        SnowflakeError: The query failed for another reason.
    """
    if observed.owner is not None or observer.target.binding is not None:
        return observed
    object_type = sql.keywords(observer.kind.securable or observer.kind.object_type)
    try:
        rows = await observer.query(sql.sql("SHOW GRANTS ON {of} {name}", of=object_type, name=observer.target.name))
    except SnowflakeError as error:
        if error.error_class not in _NOT_VISIBLE_ERRORS:
            raise
        return observed
    owners = [row["grantee_name"] for row in rows if row["privilege"] == "OWNERSHIP"]
    return replace(observed, row={**observed.row, "owner": owners[0]}) if owners else observed
