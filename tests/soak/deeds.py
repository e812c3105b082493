"""Weighted random actions, each applied to a resource that is eligible for it."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from random import Random

from tests.soak.population import Place


@dataclass(frozen=True)
class Deed:
    """An action by a Kubernetes user or an external Snowflake user.

    Attributes:
        weight: Relative frequency.
        applies_to: True for the resources that are eligible.
        act: Performs the action. Returns False if the resource turned out to be ineligible.
    """

    name: str
    weight: int
    fits: Callable[[Place], bool]
    act: Callable[[Place], Awaitable[bool]]


class Deeds:
    """Performs random actions.

    Attributes:
        counts: Number of performed actions, by name.
    """

    def __init__(self, deeds: Sequence[Deed], places: Sequence[Place], random: Random) -> None:
        self.counts: Counter[str] = Counter()
        self._deeds = deeds
        self._places = places
        self._random = random

    async def next(self) -> None:
        """Perform one random action on a random eligible resource, if there is one."""
        (deed,) = self._random.choices(self._deeds, [each.weight for each in self._deeds])
        fitting = [each for each in self._places if deed.fits(each)]
        if not fitting:
            return
        place = self._random.choice(fitting)
        if await deed.act(place):
            place.touched = asyncio.get_running_loop().time()
            self.counts[deed.name] += 1
