"""Read SHOW REPLICATION DATABASES to determine whether a database is a primary or a replica.

The output covers all participating accounts, and a replica usually has the same name as its primary. The local row is
therefore identified by region and account locator.
"""

from __future__ import annotations

from freehold.base import sql
from freehold.snowflake.model.capabilities import Query
from freehold.snowflake.model.observation import UNKNOWN, Observation, Row, Unknown, region_without_group

_REPLICATION, _ACCOUNT = "replication", "account"

REPLICATION_QUERIES = (
    Query(
        _REPLICATION, lambda target: sql.sql("SHOW REPLICATION DATABASES LIKE {name}", name=sql.like(target.parts[-1]))
    ),
    Query(_ACCOUNT, lambda _target: sql.keywords("SELECT CURRENT_REGION() AS REGION, CURRENT_ACCOUNT() AS LOCATOR")),
)
"""Detail queries that `find_local_row` requires."""


def find_local_row(observation: Observation) -> Row | Unknown | None:
    """Return the row of the observed database, None if it is not replicated, or UNKNOWN if that is not known."""
    details = observation.details or {}
    if not details.keys() >= {_REPLICATION, _ACCOUNT}:
        return UNKNOWN
    if not details[_REPLICATION]:
        return None
    account = next(iter(details[_ACCOUNT]), {})
    if not (account.get("region") and account.get("locator")):
        return UNKNOWN
    local = region_without_group(str(account["region"])).upper(), str(account["locator"]).upper()
    for row in details[_REPLICATION]:
        location = (
            region_without_group(str(row.get("snowflake_region"))).upper(),
            str(row.get("account_locator")).upper(),
        )
        if row.get("name") == observation.row["name"] and location == local:
            return row
    return None


def is_primary(row: Row) -> bool:
    """Return whether the row describes a primary database."""
    return str(row.get("is_primary")).lower() == "true"
