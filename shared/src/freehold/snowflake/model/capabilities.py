"""Optional capabilities that a kind can declare."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from freehold.base.identifiers import qualified
from freehold.base.sql import Sql
from freehold.snowflake.model.observation import Row
from freehold.snowflake.model.property import Target


def _qualified_name(row: Row) -> str:
    """Return the display name of a SHOW row, qualified with its schema if it has one."""
    return qualified(str(row[column]) for column in ("schema_name", "name") if row.get(column))


@dataclass(frozen=True)
class DropBlocker:
    """A check for objects that a DROP would destroy or break.

    Attributes:
        query: Lists the candidates.
        is_blocking: Returns True if a row must block the DROP.
        name: Returns the display name of a row.
        remedy: Message that explains the risk and what to do before the DROP.
        enforced_by_snowflake: Snowflake itself rejects the DROP. The query then runs only to explain that error.
        complete: The query returns every row, regardless of the role's privileges.
        forceable: The `freehold.dev/force-destroy` annotation overrides the check.
    """

    query: Callable[[Target], Sql]
    is_blocking: Callable[[Row], bool] = lambda _row: True
    name: Callable[[Row], str] = _qualified_name
    remedy: str = "nobody declares it, so move it away"
    enforced_by_snowflake: bool = False
    complete: bool = False
    forceable: bool = True
