"""Print every statement, status and claim of fixed life cycles of all kinds, to compare two versions of the code."""

from __future__ import annotations

import asyncio
import json
import random
import re
from typing import Any

from freehold.base.sql import Sql
from freehold.kube.objects import Key
from freehold.snowflake.client.driver import StatementResult
from freehold.snowflake.kinds.registry import KINDS
from tests.harness.fakes.emulated_account import SqlConnection
from tests.reliability.properties.environment import PropertyEnvironment
from tests.reliability.properties.generators.prerequisites import SpecTree
from tests.reliability.properties.generators.schemas import spec_node
from tests.reliability.properties.lifecycles import LifecycleRunner

_TIME = re.compile(r"\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d[\d.]*|\w{8}-\w{4}-\w{4}-\w{4}-\w{12}")


class _Printing(PropertyEnvironment):
    async def _execute(self, wire: SqlConnection, statement: Sql, query_tag: str) -> StatementResult:
        print("SQL", json.dumps(statement.text))  # noqa: T201
        return await super()._execute(wire, statement, query_tag)

    async def apply(self, key: Key, tree: SpecTree, **metadata: Any) -> str:
        problem = await super().apply(key, tree, **metadata)
        stored = self.get(key)
        state = [stored and stored.status, [(each.name, each.labels, each.spec) for each in self._claims()]]
        print("STATE", _TIME.sub("TIME", json.dumps(state, sort_keys=True, default=dict)))  # noqa: T201
        return problem


async def _main() -> None:
    world = _Printing()
    await world.create_prerequisites()
    for name in sorted(KINDS):
        record, fields = LifecycleRunner(), sorted(spec_node(name).fields)
        for number in range(15 if name in ("Table", "View") else 5):
            wanted = random.Random(number).sample(fields, len(fields))  # noqa: S311
            await record.run(world, KINDS[name], f"{name}/{number}", wanted)
        print("KIND", name, record.completed, len(record.failures))  # noqa: T201


if __name__ == "__main__":
    asyncio.run(_main())
