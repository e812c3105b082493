"""Weighted random actions, each applied to a resource that is eligible for it."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from random import Random

from tests.reliability.soak.population import SoakResource


@dataclass(frozen=True)
class SoakAction:
    """An action by a Kubernetes user or an external Snowflake user.

    Attributes:
        weight: Relative frequency.
        applies_to: True for the resources that are eligible.
        act: Performs the action. Returns False if the resource turned out to be ineligible.
    """

    name: str
    weight: int
    applies_to: Callable[[SoakResource], bool]
    act: Callable[[SoakResource], Awaitable[bool]]


class ActionRunner:
    """Performs random actions.

    Attributes:
        counts: Number of performed actions, by name.
    """

    def __init__(self, actions: Sequence[SoakAction], resources: Sequence[SoakResource], random: Random) -> None:
        self.counts: Counter[str] = Counter()
        self._actions = actions
        self._resources = resources
        self._random = random

    async def perform_one(self) -> None:
        """Perform one random action on a random eligible resource, if there is one."""
        (action,) = self._random.choices(self._actions, [each.weight for each in self._actions])
        eligible = [each for each in self._resources if action.applies_to(each)]
        if not eligible:
            return
        resource = self._random.choice(eligible)
        if await action.act(resource):
            resource.last_action_at = asyncio.get_running_loop().time()
            self.counts[action.name] += 1
