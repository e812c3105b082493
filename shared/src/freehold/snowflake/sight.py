"""Read-only observation of one Snowflake object: its state, its owner, and proof of its absence.

SHOW omits both absent and invisible objects. Absence is proved only if the query is complete, the role can see every
object, or SHOW ... HISTORY records the drop.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime

from freehold import planning
from freehold.claims import Evidence
from freehold.identifiers import InvalidName
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.lifecycle.decision import Absence
from freehold.observation import Depth, Observation, Row
from freehold.snowflake.client import Snowflake
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.history import was_dropped
from freehold.snowflake.query_tag import QueryTag
from freehold.snowflake.settings import ConnectionSettings
from freehold.sql import Sql


@dataclass(frozen=True, slots=True)
class Sight:
    """Reads one object with a fixed login, role and query tag.

    Attributes:
        settings: Connection settings, with the role that runs the queries.
        role: The role that owns and changes the object.
        details: Detail queries to run in a deep observation.
        spec: The object's spec, used to redact error messages. None if there is nothing to redact.
    """

    snowflake: Snowflake
    settings: ConnectionSettings
    role: str
    kind: Kind
    target: Target
    tag: QueryTag
    details: frozenset[str] = frozenset()
    spec: SnowflakeSpec | None = None

    async def look(self, depth: Depth, not_before: float | None = None) -> Observation | None:
        """Observe the object, accepting cached rows read after `not_before`. Return None if it is not visible."""
        try:
            seen = await self.snowflake.observe(
                self.settings, self.kind, self.target, depth, self.tag, details=self.details, not_before=not_before
            )
        except SnowflakeError as error:
            error.withhold(self._redact)
            raise
        if seen is None or not (seen.unreadable or seen.broken):
            return seen
        return replace(seen, unreadable=self._redact(seen.unreadable), broken=self._redact(seen.broken))

    async def view(
        self, depth: Depth, evidence: Evidence | None = None, *, not_before: float | None = None
    ) -> Observation | Absence:
        """Observe the object. If it is not visible, return whether its absence is proved.

        Args:
            proof: Proof of ownership of the expected object instance.
            not_before: Monotonic time. Cached rows read after it are acceptable.
        """
        seen = await self.look(depth, not_before)
        if seen is None and self._told_in_full:
            return Absence.PROVED
        return seen or await self._absence(evidence)

    async def view_anyway(self, evidence: Evidence | None = None) -> Observation | Absence:
        """Like `observe_or_absence`, but tolerate an absent or invisible container."""
        try:
            return await self.view("deep" if self.kind.spared else "shallow", evidence)
        except SnowflakeError as error:
            if error.error_class is not ErrorClass.MISSING:
                raise
        return await self._absence(evidence)

    async def now(self) -> datetime:
        """Return Snowflake's current time, with the same clock and precision as `created_on`."""
        return await self.snowflake.clock(self.settings, self.tag)

    async def query(self, query: Sql) -> tuple[Row, ...]:
        """Run a query and return its rows."""
        return await self.snowflake.query(self.settings, query, self.tag)

    async def sees_all(self) -> bool:
        """Return True if the role can see every object in the account, so that invisible means absent."""
        return await self.snowflake.sees_all(self.settings, self.tag)

    async def holds_on_account(self, privilege: str) -> bool:
        """Return True if the role has the account privilege, directly or by inheritance."""
        return await self.snowflake.holds_on_account(self.settings, frozenset({privilege}), self.tag)

    def _redact(self, message: str) -> str:
        """Remove quoted parts of the spec's confidential values from a Snowflake message."""
        if self.spec is None:
            return message
        # A spec that cannot be rendered was never sent, so there is nothing to redact.
        with suppress(InvalidName):
            return planning.create(self.kind, self.target, self.spec).redact(message)
        return message

    @property
    def _told_in_full(self) -> bool:
        """True if the query returns all rows. SHOW of objects omits those that the role cannot see."""
        filling, slot = self.kind.filling, self.target.slot
        return filling is not None and slot is not None and filling.show(slot).complete

    async def _absence(self, evidence: Evidence | None) -> Absence:
        proved = (self.kind.shown_to_all_seeing and await self.sees_all()) or (
            evidence is not None and await was_dropped(self.query, self.kind, self.target, evidence)
        )
        return Absence.PROVED if proved else Absence.UNPROVED
