"""Tests that the root of a running task graph is suspended for a change and always resumed."""

from __future__ import annotations

import itertools
from contextlib import suppress

import pytest

from freehold.snowflake.driver import StatementResult
from freehold.snowflake.errors import SnowflakeError
from freehold.sql import Sql
from freehold_controllers.reconciler.reconcile import ManagedReconciler
from freehold_controllers.runtime.work import RetryableError
from tests.harness.rig import Rig
from tests.model.account import OURS, InProcess, Wire
from tests.model.statements import Client
from tests.unit.reconciler.world import Died, Fuse, World, services

CHILD = {"databaseName": "D", "schemaName": "PUBLIC", "sqlStatement": "SELECT 2", "after": [{"name": "ROOT"}]}


class Graph(World):
    """A managed task that runs after an unmanaged root, in the emulator's engine.

    Attributes:
        rejected_prefixes: Statements that start with one of these fail.
    """

    def __init__(self) -> None:
        super().__init__(Fuse(0, done=False), "Task", CHILD)
        self.refused: tuple[str, ...] = ()
        self._engine = InProcess()
        self._engine.sql(f"GRANT EXECUTE TASK, EXECUTE MANAGED TASK ON ACCOUNT TO ROLE {OURS}")
        self._engine.sql("CREATE DATABASE D", OURS)
        self._engine.sql("CREATE TASK D.PUBLIC.ROOT SCHEDULE = '5 MINUTE' AS SELECT 1", OURS)

    def process(self) -> ManagedReconciler:
        born = self.fuse.count

        async def execute(wire: Wire, statement: Sql, tag: str) -> StatementResult:
            # A crashed process cannot run its cleanup statements.
            if born < self.fuse.at <= self.fuse.count:
                raise Died
            self.fuse.before()
            if statement.text.startswith(self.refused):
                raise SnowflakeError("Insufficient privileges", number=3001, sqlstate="42501")
            result = await wire.execute(statement, tag)
            self.fuse.after()
            return result

        client = Client(self._engine, execute, lambda: self.monotonic)
        return ManagedReconciler(services(self.kube, client, lambda: self.monotonic, self.events))

    @property
    def states(self) -> dict[str, str]:
        return {row["name"]: row["state"] for row in self._engine.sql("SHOW TASKS IN DATABASE D")}

    async def doomed(self, root: str = "RESUME") -> Graph:
        """Create the task, RESUME or SUSPEND the root, and delete the resource."""
        await self.settle()
        self._engine.sql(f"ALTER TASK D.PUBLIC.ROOT {root}", OURS)
        assert self.states.keys() == {"ROOT", "W"}, self.message
        self.delete()
        return self

    async def refusing(self, beginning: str) -> None:
        """Reconcile once while statements with this prefix fail."""
        self.refused = (beginning,)
        with suppress(RetryableError):
            await self.process()(self.key)
        self.refused = ()


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_root_is_resumed_after_crash_at_any_point(done: bool) -> None:
    for at in itertools.count(1):
        graph = await Graph().doomed()
        graph.fuse.at, graph.fuse.done = graph.fuse.count + at, done
        await graph.settle()
        assert graph.states == {"ROOT": "started"}
        assert not graph.claims
        if not graph.fuse.blown:
            break
    assert at > 10


async def test_externally_suspended_root_stays_suspended() -> None:
    graph = await Graph().doomed("SUSPEND")
    await graph.settle()
    assert graph.states == {"ROOT": "suspended"}


async def test_root_is_resumed_after_rejected_drop() -> None:
    graph = await Graph().doomed()
    await graph.refusing("DROP")
    assert graph.states == {"ROOT": "started", "W": "suspended"}


async def test_resource_is_kept_until_root_is_resumed() -> None:
    graph = await Graph().doomed()
    await graph.refusing('ALTER TASK "D"."PUBLIC"."ROOT" RESUME')
    assert graph.alive
    await graph.settle()
    assert graph.states == {"ROOT": "started"}
    assert not graph.alive


async def test_concurrent_changes_to_one_graph_are_serialized() -> None:
    rig = Rig(["CREATE ROLE R", "GRANT CREATE DATABASE, EXECUTE TASK, EXECUTE MANAGED TASK ON ACCOUNT TO ROLE R"])
    rig.sql("CREATE DATABASE D", OURS)
    specs: list[dict[str, object]] = [{"name": "ROOT", "after": None, "schedule": "5 MINUTE"}]
    specs += [{"name": each} for each in "ABCDE"]
    keys = [rig.apply("Task", f"t{at}", {**CHILD, "suspend": False, **each}) for at, each in enumerate(specs)]
    await rig.work(*keys)
    for key in keys:
        rig.stored(key)["spec"]["sqlStatement"] = "SELECT 3"
    sent = await rig.work(*keys, together=True)
    assert [each.split()[3] for each in sent] == ["SUSPEND", "MODIFY", "RESUME"] * len(keys)
    assert {row["state"] for row in rig.sql("SHOW TASKS IN DATABASE D", OURS)} == {"started"}
