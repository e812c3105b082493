"""External changes in the Snowflake account.

They target only objects with no statement in flight, because neither side can prevent such a race.
"""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from random import Random

from freehold.snowflake.model.kind import Kind
from freehold_devstack.snowflake.server.control_client import ControlApiError
from tests.harness import sample_manifests
from tests.harness.processes.emulator import EmulatorProcess
from tests.reliability.chaos.account import FOREIGN_ROLE, ROLE, Parts, Row, execute_sql, show_objects
from tests.reliability.soak.actions import SoakAction
from tests.reliability.soak.population import SoakResource
from tests.reliability.soak.users import SoakUsers

QUIET_PERIOD_SECONDS = 10.0
"""Time after an action by which even a delayed statement has arrived."""


class ExternalUsers:
    """The other users of the account.

    Attributes:
        lookalikes: Foreign objects with names similar to ours, by kind and name. They must never change.
    """

    def __init__(self, emulator: EmulatorProcess, users: SoakUsers, random: Random) -> None:
        self.lookalikes: dict[tuple[str, Parts], Row] = {}
        self._emulator = emulator
        self._users = users
        self._random = random

    @property
    def actions(self) -> tuple[SoakAction, ...]:
        return (
            SoakAction("change", 10, lambda resource: resource.is_managed, self.change),
            SoakAction("drop", 3, lambda resource: resource.is_leaf and resource.is_managed, self.drop),
            SoakAction("undrop", 2, lambda resource: resource.missing, self.undrop),
            SoakAction("replace", 1, lambda resource: resource.is_leaf and resource.is_managed, self.replace),
            SoakAction(
                "take name",
                1,
                lambda resource: (
                    resource.is_leaf
                    and resource.spec is None
                    and resource.foreign_row is None
                    and resource.containers_declared
                ),
                self.take_name,
            ),
        )

    async def create_lookalikes(self, resource: SoakResource) -> None:
        """Create two foreign objects: one differs only in case, and one matches the same LIKE pattern."""
        *container, name = resource.parts
        for each in ((*container, name.lower()), (*container, name.replace("_", "X"))):
            await execute_sql(self._emulator, sample_manifests.create_statement(resource.kind, each))
            self.lookalikes[resource.kind.name, each] = await self._row(resource.kind, each)

    async def change(self, resource: SoakResource) -> bool:
        comment = f"theirs {self._random.randrange(10**6)}"
        return await self._is_quiet_and_ready(resource) and await self._try_execute(
            f"ALTER {resource.sql_object} SET COMMENT = '{comment}'"
        )

    async def drop(self, resource: SoakResource) -> bool:
        if not await self._is_quiet_and_ready(resource) or not await self._try_execute(f"DROP {resource.sql_object}"):
            return False
        resource.external_drops += 1
        resource.missing = resource.kind.holds_data
        return True

    async def undrop(self, resource: SoakResource) -> bool:
        if not await self._try_execute(f"UNDROP {resource.sql_object}"):
            return False
        resource.missing = False
        return True

    async def replace(self, resource: SoakResource) -> bool:
        return await self._is_quiet_and_ready(resource) and await self._create(resource, "CREATE OR REPLACE")

    async def take_name(self, resource: SoakResource) -> bool:
        """Create a foreign object before its resource is declared."""
        return (
            self._is_quiet(resource)
            and await self._users.get(resource) is None
            and await self._create(resource, "CREATE")
        )

    async def drop_foreign(self, resource: SoakResource) -> None:
        """Drop the foreign object that has a resource's name."""
        await self._try_execute(f"DROP {resource.sql_object}")
        resource.foreign_row = None

    async def _create(self, resource: SoakResource, verb: str) -> bool:
        create = sample_manifests.create_statement(resource.kind, resource.parts).replace("CREATE", verb, 1)
        if not await self._try_execute(create, self._random.choice((FOREIGN_ROLE, ROLE))):
            return False
        resource.foreign_row = await self._row(resource.kind, resource.parts)
        return True

    async def _try_execute(self, statement: str, role: str = FOREIGN_ROLE) -> bool:
        try:
            await execute_sql(self._emulator, statement, role)
        except ControlApiError:
            return False
        return True

    async def _is_quiet_and_ready(self, resource: SoakResource) -> bool:
        return self._is_quiet(resource) and await self._users.is_ready(resource)

    @staticmethod
    def _is_quiet(resource: SoakResource) -> bool:
        return asyncio.get_running_loop().time() - resource.last_action_at > QUIET_PERIOD_SECONDS

    async def _row(self, kind: Kind, parts: Parts) -> Row:
        by_name: Mapping[Parts, Row] = await show_objects(self._emulator, kind, parts[-1])
        return by_name[parts]
