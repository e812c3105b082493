"""Final stages of a soak test: wait for convergence, follow the advice in conditions, and delete everything."""

from __future__ import annotations

import asyncio
import math
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence

from freehold.claims import CLAIM, ClaimSpec
from freehold.kinds.resource import SNOWFLAKE_GROUP, ResourceType
from freehold.kube.objects import NAMESPACES as NAMESPACE_PATH
from freehold.kube.objects import Object
from freehold.lifecycle.reasons import RETRYABLE
from tests.chaos.account import Parts, rows, send
from tests.soak import rules
from tests.soak.installation import Installation
from tests.soak.people import People
from tests.soak.population import NAMESPACES, PREFIX, Place
from tests.soak.postgres import Postgres
from tests.soak.strangers import Strangers

_STANDSTILL_SECONDS = 300.0
"""Maximum time without progress, in addition to one resync.

It allows for a circuit breaker that has just reopened or a claim that awaits garbage collection. There is no overall
deadline, because that would measure the machine's speed.
"""

_LOOK_AGAIN_SECONDS = (2.0, 15.0)
"""Minimum and maximum poll interval. Within this range, polling takes a tenth of the time."""

Wrong = Callable[[], Awaitable[list[str]]]
"""Returns the current problems."""


class End:
    """The final stages, in order. Each returns the remaining problems."""

    def __init__(
        self,
        installation: Installation,
        people: People,
        strangers: Strangers,
        places: Sequence[Place],
        *,
        postgres: Postgres,
        show: Callable[[str], None],
    ) -> None:
        self._installation = installation
        self._people = people
        self._strangers = strangers
        self._places = places
        self._kinds = {place.kind.name: place.kind for place in places}.values()
        self._postgres = postgres
        self._show = show

    async def settle(self) -> list[str]:
        """Wait until each resource matches its spec or reports the expected reason.

        A resource with a non-retryable reason gets one manual retry, because an injected fault may have caused it.
        """
        asked: set[Place] = set()

        async def wrong() -> list[str]:
            found = {each.key: each for kind in self._kinds async for each in self._all(kind.resource.path)}
            left = list(rules.unsettled(self._places, found))
            for each in left:
                if each.place and each.place not in asked and each.reason and each.reason not in RETRYABLE:
                    asked.add(each.place)
                    await self._people.ask_again(each.place)
            return [each.text for each in left]

        return await self._in_time("resources", wrong)

    async def settle_postgres(self) -> list[str]:
        """Wait until all PostgreSQL resources match their specs."""
        return await self._in_time("things of PostgreSQL", self._postgres.wrong)

    async def follow_advice(self) -> list[str]:
        """Recreate missing objects, delete resources whose names foreign objects have taken, and verify the result."""
        for each in self._places:
            if each.spec is not None and each.theirs is not None:
                await self._people.remove(each)
            elif each.spec is not None and each.vanished:
                each.vanished = False
                await self._people.apply(each, **each.spec, vanishedPolicy="Recreate")
        return await self.settle() or await self._judge()

    async def leave(self) -> list[str]:
        """Delete the configured number of projects, and the namespaces if no project remains.

        Foreign objects inside these projects are dropped first, and other foreign objects remain. All PostgreSQL
        databases are deleted, followed by their servers.
        """
        await self._postgres.leave()
        going = self._places[: self._installation.size.deleted]
        for each in going:
            if each.theirs is not None and each.within:
                await self._strangers.leave(each)
        await self._people.leave(going, self._show)
        found = await self.settle() or await self._judge()
        if not found:
            await self._postgres.close()
            found = await self.settle_postgres()
        if len(going) < len(self._places):
            return found
        for namespace in NAMESPACES:
            await self._installation.kube.delete(NAMESPACE_PATH, namespace)
        return found + await self._in_time("namespaces", self._held)

    async def _judge(self) -> list[str]:
        # A recent external change may not be detected until the next resync.
        return [
            *await self._in_time("objects", self._wrong_objects),
            *await self._in_time("claims", self._wrong_claims),
            *await self._in_time("certificates", self._installation.stale_certificates),
            *await self.settle_postgres(),
        ]

    async def _wrong_objects(self) -> list[str]:
        # A dropped database cannot contain leftover objects.
        databases = [each.parts[0] for each in self._places if not each.leaf and not each.within and each.sound]
        shown = {
            (kind.name, parts): row
            for kind in self._kinds
            for parts, row in (await rows(self._installation.endpoint, kind, f"{PREFIX}%", databases)).items()
        }
        return [
            *rules.wrong_objects(self._places, shown, self._strangers.beside),
            *rules.wrong_columns(self._places, await self._columns()),
        ]

    async def _columns(self) -> dict[Parts, list[str]]:
        """Return the column names of all tables, by table name."""
        found: defaultdict[Parts, list[str]] = defaultdict(list)
        for row in await send(self._installation.endpoint, "SHOW COLUMNS IN ACCOUNT"):
            found[row["database_name"], row["schema_name"], row["table_name"]].append(row["column_name"])
        return found

    async def _wrong_claims(self) -> list[str]:
        claims = [ClaimSpec.model_validate(each.spec) async for each in self._all(CLAIM.path)]
        return list(rules.wrong_claims(self._places, (each for each in claims if each.holder.group == SNOWFLAKE_GROUP)))

    async def _held(self) -> list[str]:
        left = {each.name async for each in self._all(NAMESPACE_PATH)}
        return [f"namespace {each} doesn't end" for each in NAMESPACES if each in left]

    async def _all(self, path: ResourceType) -> AsyncIterator[Object]:
        async for page in self._installation.kube.list(path):
            for each in page.objects:
                yield each

    async def _in_time(self, what: str, wrong: Wrong) -> list[str]:
        """Poll until there are no problems or progress stalls. Return the remaining problems."""
        least, most = _LOOK_AGAIN_SECONDS
        fewest = deadline = math.inf
        while True:
            asked = time.monotonic()
            found = await wrong()
            if len(found) < fewest:
                fewest, deadline = len(found), asked + _STANDSTILL_SECONDS + self._installation.size.resync
            if not found or asked > deadline:
                return found
            self._show(f"{len(found)} {what} to wait for, such as: {found[0][:200]}")
            await asyncio.sleep(min(max(9 * (time.monotonic() - asked), least), most))
