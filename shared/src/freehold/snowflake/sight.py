"""Read-only observation of one Snowflake object: its state, its owner, and proof of its absence.

SHOW omits both absent and invisible objects. Absence is proved only if the query is complete, the role can see every
object, or SHOW ... HISTORY records the drop.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import datetime

from freehold import planning
from freehold.claims import OwnershipProof
from freehold.identifiers import InvalidName
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.lifecycle.decision import Absence
from freehold.observation import Depth, Observation, Row
from freehold.snowflake.client import SnowflakeClient
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import SnowflakeError
from freehold.snowflake.history import was_dropped
from freehold.snowflake.query_tag import QueryTag
from freehold.snowflake.settings import ConnectionSettings
from freehold.sql import Sql


@dataclass(frozen=True, slots=True)
class Observer:
    """Reads one object with a fixed login, role and query tag.

    Attributes:
        settings: Connection settings, with the role that runs the queries.
        role: The role that owns and changes the object.
        details: Detail queries to run in a deep observation.
        spec: The object's spec, used to redact error messages. None if there is nothing to redact.
    """

    snowflake: SnowflakeClient
    settings: ConnectionSettings
    role: str
    kind: Kind
    target: Target
    tag: QueryTag
    details: frozenset[str] = frozenset()
    spec: SnowflakeSpec | None = None

    async def observe(self, depth: Depth, not_before: float | None = None) -> Observation | None:
        """Observe the object, accepting cached rows read after `not_before`. Return None if it is not visible."""
        try:
            observed = await self.snowflake.observe(
                self.settings, self.kind, self.target, depth, self.tag, details=self.details, not_before=not_before
            )
        except SnowflakeError as error:
            error.redact_message(self._redact)
            raise
        if observed is None or not (observed.unreadable or observed.broken):
            return observed
        return replace(observed, unreadable=self._redact(observed.unreadable), broken=self._redact(observed.broken))

    async def observe_or_absence(
        self, depth: Depth, proof: OwnershipProof | None = None, *, not_before: float | None = None
    ) -> Observation | Absence:
        """Observe the object. If it is not visible, return whether its absence is proved.

        Args:
            proof: Proof of ownership of the expected object instance.
            not_before: Monotonic time. Cached rows read after it are acceptable.
        """
        observed = await self.observe(depth, not_before)
        if observed is None and self._query_is_complete:
            return Absence.PROVED
        return observed or await self._classify_absence(proof)

    async def observe_ignoring_parent(self, proof: OwnershipProof | None = None) -> Observation | Absence:
        """Like `observe_or_absence`, but tolerate an absent or invisible container."""
        try:
            return await self.observe_or_absence("deep" if self.kind.spared else "shallow", proof)
        except SnowflakeError as error:
            if error.error_class is not ErrorClass.MISSING:
                raise
        return await self._classify_absence(proof)

    async def now(self) -> datetime:
        """Return Snowflake's current time, with the same clock and precision as `created_on`."""
        return await self.snowflake.current_time(self.settings, self.tag)

    async def query(self, query: Sql) -> tuple[Row, ...]:
        """Run a query and return its rows."""
        return await self.snowflake.query(self.settings, query, self.tag)

    async def can_see_all(self) -> bool:
        """Return True if the role can see every object in the account, so that invisible means absent."""
        return await self.snowflake.can_see_all_objects(self.settings, self.tag)

    async def has_account_privilege(self, privilege: str) -> bool:
        """Return True if the role has the account privilege, directly or by inheritance."""
        return await self.snowflake.has_account_privilege(self.settings, frozenset({privilege}), self.tag)

    def _redact(self, message: str) -> str:
        """Remove quoted parts of the spec's confidential values from a Snowflake message."""
        if self.spec is None:
            return message
        # A spec that cannot be rendered was never sent, so there is nothing to redact.
        with suppress(InvalidName):
            return planning.build_create(self.kind, self.target, self.spec).redact(message)
        return message

    @property
    def _query_is_complete(self) -> bool:
        """True if the query returns all rows. SHOW of objects omits those that the role cannot see."""
        statements, binding = self.kind.filling, self.target.binding
        return statements is not None and binding is not None and statements.show(binding).complete

    async def _classify_absence(self, proof: OwnershipProof | None) -> Absence:
        proved = (self.kind.shown_to_all_seeing and await self.can_see_all()) or (
            proof is not None and await was_dropped(self.query, self.kind, self.target, proof)
        )
        return Absence.PROVED if proved else Absence.UNPROVED
