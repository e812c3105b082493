"""The time for which the warehouses of an account run, and Snowflake's bill for it.

A query takes no time in the emulator, so a warehouse runs from its resumption until AUTO_SUSPEND after its last query.
The meter is not in the catalog, because a query that only reads must change no record.

https://docs.snowflake.com/en/user-guide/cost-understanding-compute
"""

import math
from dataclasses import dataclass

from freehold_devstack.snowflake.catalog.store import CatalogObject

MINIMUM_BILLED_SECONDS = 60
"""Snowflake bills this time for each resumption, and by the second after it."""


@dataclass(frozen=True)
class Usage:
    """The consumption of an account since the emulator started.

    Attributes:
        statements, rows: The statements that clients sent, and the rows of their results.
        resumptions: The starts of warehouses, including the creation of one that is not initially suspended.
        billed_seconds: The billed time of all warehouses, regardless of their size and their clusters.
    """

    statements: int
    rows: int
    resumptions: int
    billed_seconds: int


@dataclass
class _Run:
    """The time from a resumption to the suspension, in milliseconds since the Unix epoch."""

    start: int
    end: float

    def billed_seconds(self, now: int) -> int:
        return max(MINIMUM_BILLED_SECONDS, math.ceil((min(self.end, now) - self.start) / 1000))


def _suspension_time(warehouse: CatalogObject, idle_since: int) -> float:
    seconds = warehouse.properties["AUTO_SUSPEND"]
    return idle_since + seconds * 1000 if isinstance(seconds, int) and seconds else math.inf


class WarehouseMeter:
    """The runs of an account's warehouses. Times are milliseconds since the Unix epoch."""

    def __init__(self) -> None:
        self._runs: list[_Run] = []
        self._latest_run: dict[int, _Run] = {}
        self._last_query: dict[int, int] = {}

    @property
    def resumptions(self) -> int:
        return len(self._runs)

    def billed_seconds(self, now: int) -> int:
        return sum(run.billed_seconds(now) for run in self._runs)

    def state(self, warehouse: CatalogObject, now: int) -> str:
        """Return the state of a warehouse. It differs from the stored one after AUTO_RESUME or AUTO_SUSPEND."""
        stored = str(warehouse.properties["STATE"])
        resumed_by_query = stored == "SUSPENDED" and warehouse.id in self._last_query
        if stored != "STARTED" and not resumed_by_query:
            return stored
        return "SUSPENDED" if now > self._end_of_run(warehouse) else "STARTED"

    def resume(self, warehouse: CatalogObject, now: int) -> None:
        """Start a run."""
        self.suspend(warehouse, now)
        run = _Run(now, _suspension_time(warehouse, now))
        self._runs.append(run)
        self._latest_run[warehouse.id] = run

    def suspend(self, warehouse: CatalogObject, now: int) -> None:
        """End the current run, if there is one."""
        self._last_query.pop(warehouse.id, None)
        if run := self._latest_run.pop(warehouse.id, None):
            run.end = min(run.end, now)

    def query(self, warehouse: CatalogObject, now: int) -> None:
        """Record a query. It resumes a suspended warehouse, and postpones the suspension of a started one."""
        if self.state(warehouse, now) == "SUSPENDED":
            self.resume(warehouse, now)
        self._last_query[warehouse.id] = now
        self.reschedule(warehouse, now)

    def reschedule(self, warehouse: CatalogObject, now: int) -> None:
        """Apply the warehouse's AUTO_SUSPEND to its current run, if there is one."""
        run = self._latest_run.get(warehouse.id)
        if run is not None and run.end >= now:
            run.end = max(now, self._end_of_run(warehouse))

    def _end_of_run(self, warehouse: CatalogObject) -> float:
        resumed_on = int(str(warehouse.properties["RESUMED_ON"]))
        return _suspension_time(warehouse, max(resumed_on, self._last_query.get(warehouse.id, 0)))
