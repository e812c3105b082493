"""External changes in the Snowflake account.

They target only objects with no statement in flight, because neither side can prevent such a race.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from random import Random

from freehold.kinds.kind import Kind
from freehold_devstack.snowflake.control_client import ControlApiError
from tests.chaos import samples
from tests.chaos.account import ROLE, STRANGER, Parts, Row, rows, send
from tests.harness.endpoint import Endpoint
from tests.soak.deeds import Deed
from tests.soak.people import People
from tests.soak.population import Place

CALM_SECONDS = 10.0
"""Time after an action by which even a delayed statement has arrived."""


class Strangers:
    """The other users of the account.

    Attributes:
        lookalikes: Foreign objects with names similar to ours, by kind and name. They must never change.
    """

    def __init__(self, endpoint: Endpoint, people: People, random: Random) -> None:
        self.beside: dict[tuple[str, Parts], Row] = {}
        self._endpoint = endpoint
        self._people = people
        self._random = random

    @property
    def deeds(self) -> tuple[Deed, ...]:
        return (
            Deed("change", 10, lambda it: it.sound, self.change),
            Deed("drop", 3, lambda it: it.leaf and it.sound, self.drop),
            Deed("undrop", 2, lambda it: it.vanished, self.undrop),
            Deed("replace", 1, lambda it: it.leaf and it.sound, self.replace),
            Deed("squat", 1, lambda it: it.leaf and it.spec is None and it.theirs is None and it.roomy, self.squat),
        )

    async def look_alike(self, place: Place) -> None:
        """Create two foreign objects: one whose name differs only in case, and one that matches the same LIKE pattern."""
        *container, name = place.parts
        for each in ((*container, name.lower()), (*container, name.replace("_", "X"))):
            await send(self._endpoint, samples.create(place.kind, each))
            self.beside[place.kind.name, each] = await self._row(place.kind, each)

    async def change(self, place: Place) -> bool:
        note = f"theirs {self._random.randrange(10**6)}"
        return await self._is_calm(place) and await self._can(f"ALTER {place.object} SET COMMENT = '{note}'")

    async def drop(self, place: Place) -> bool:
        if not await self._is_calm(place) or not await self._can(f"DROP {place.object}"):
            return False
        place.lost += 1
        place.vanished = place.kind.holds_data
        return True

    async def undrop(self, place: Place) -> bool:
        if not await self._can(f"UNDROP {place.object}"):
            return False
        place.vanished = False
        return True

    async def replace(self, place: Place) -> bool:
        return await self._is_calm(place) and await self._make(place, "CREATE OR REPLACE")

    async def squat(self, place: Place) -> bool:
        """Create a foreign object before its resource is declared."""
        return self._is_old(place) and await self._people.get(place) is None and await self._make(place, "CREATE")

    async def leave(self, place: Place) -> None:
        """Drop the foreign object that has a resource's name."""
        await self._can(f"DROP {place.object}")
        place.theirs = None

    async def _make(self, place: Place, verb: str) -> bool:
        create = samples.create(place.kind, place.parts).replace("CREATE", verb, 1)
        if not await self._can(create, self._random.choice((STRANGER, ROLE))):
            return False
        place.theirs = await self._row(place.kind, place.parts)
        return True

    async def _can(self, statement: str, role: str = STRANGER) -> bool:
        try:
            await send(self._endpoint, statement, role)
        except ControlApiError:
            return False
        return True

    async def _is_calm(self, place: Place) -> bool:
        return self._is_old(place) and await self._people.is_ready(place)

    @staticmethod
    def _is_old(place: Place) -> bool:
        return asyncio.get_running_loop().time() - place.touched > CALM_SECONDS

    async def _row(self, kind: Kind, parts: Parts) -> Row:
        found: Mapping[Parts, Row] = await rows(self._endpoint, kind, parts[-1])
        return found[parts]
