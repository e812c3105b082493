"""The requests and statements for a change to one PostgresDatabase do not depend on its neighbors."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import Any

import pytest

from freehold.api.resource import ResourceType
from freehold.kube.objects import CONFIG_MAPS, SECRETS, Object
from freehold.postgres.api.children import CNPG_DATABASES
from freehold.postgres.api.common import DATABASES
from tests.harness.fakes.cnpg.world import RESYNC, PostgresWorld
from tests.unit.controllers.postgres.scenarios.application import SETTLE_SECONDS, Application

pytestmark = pytest.mark.slow

Cost = Counter[tuple[str, str]]

CHANGES: dict[str, Callable[[Application], object]] = {
    "create": lambda app: app.declare(),
    "edit": lambda app: app.declare("kv", "second"),
    "Secret": lambda app: app.world.delete(SECRETS, "app-kv-rw"),
    "ConfigMap": lambda app: app.world.delete(CONFIG_MAPS, app.world.api.all(CONFIG_MAPS)[-1].name),
    "CloudNativePG Database": lambda app: app.world.delete(CNPG_DATABASES, app.world.api.all(CNPG_DATABASES)[-1].name),
    "delete": lambda app: app.delete(),
}


async def start(neighbors: int, **fields: Any) -> tuple[PostgresWorld, Cost]:
    """Return a cluster with other PostgresDatabases, and a counter of its later requests and statements."""
    world, cost = PostgresWorld(), Cost()
    world.declare_class()
    world.declare()
    await world.run(15)
    for index in range(neighbors):
        Application(world, f"other{index}").declare(f"other{index}", **fields)
    await world.run(SETTLE_SECONDS)
    world.api.before_request = lambda verb, plural, _: cost.update([(verb, plural)])
    query = world.sql.query

    async def counted(*args: Any) -> Any:
        cost["sql", "query"] += 1
        return await query(*args)

    world.sql.query = counted  # type: ignore[method-assign, assignment]
    return world, cost


@pytest.mark.parametrize("fields", [{}, {"template": "postgres"}], ids=["ready", "failed"])
async def test_change_costs_the_same_beside_one_and_beside_many(fields: dict[str, Any]) -> None:
    costs: dict[int, dict[str, Cost]] = {1: {}, 5: {}}
    for neighbors, by_change in costs.items():
        world, cost = await start(neighbors, **fields)
        app = Application(world)
        for name, change in CHANGES.items():
            cost.clear()
            change(app)
            await world.run(SETTLE_SECONDS)
            assert app.resource is None if name == "delete" else app.ready
            by_change[name] = cost.copy()
    assert costs[5] == costs[1]
    # One list has the claims of the resource, and one the Released claims.
    assert costs[5]["create"]["list", "claims"] == 2


async def test_four_times_the_databases_cost_four_times_as_much() -> None:
    totals = []
    for count in (2, 8):
        world, cost = await start(0)
        apps = [Application(world, f"app{index}") for index in range(count)]
        for app in apps:
            await app.provision(app.name)
        totals.append(cost.total())
    assert totals[1] <= 4 * totals[0]


async def test_resync_is_linear_and_lists_no_claims() -> None:
    totals = []
    for neighbors in (1, 2, 4):
        world, cost = await start(neighbors)
        world.start()
        await world.run(0)
        assert not cost["list", "claims"]
        totals.append(cost.total())
    assert totals[2] - totals[1] == 2 * (totals[1] - totals[0]) > 0


async def test_changes_to_a_neighbor_do_not_delay_the_resync(app: Application) -> None:
    world, other = app.world, Application(app.world, "other")
    await other.provision("other")
    grants = set(world.instance().databases["kv"].grants)
    world.instance().databases["kv"].grants = {grant for grant in grants if grant[0] == "DATABASE"}
    await world.run(RESYNC // 2)
    other.annotate("freehold.dev/reconcile-now", "changed")
    await world.run(RESYNC // 2)
    assert world.instance().databases["kv"].grants == grants


async def test_annotation_reconciles_an_unchanged_resource(app: Application) -> None:
    database = app.world.instance().databases["kv"]
    database.grants.clear()
    app.world.edit(DATABASES, app.name, metadata={"annotations": {"freehold.dev/reconcile-now": "changed"}})
    await app.world.run(0)
    assert database.grants


async def test_write_that_is_undone_before_the_next_reconcile_is_repeated(app: Application) -> None:
    world, deliver = app.world, app.world.api.on_change
    (original,) = world.api.all(CNPG_DATABASES)
    world.api.remove(CNPG_DATABASES, original.name, original.namespace)

    def undo_creation(path: ResourceType, before: Object | None, after: Object | None) -> None:
        deliver(path, before, after)
        if path == CNPG_DATABASES and after:
            world.api.on_change = deliver
            world.api.remove(path, after.name, after.namespace)

    world.api.on_change = undo_creation
    deliver(CNPG_DATABASES, original, None)
    await world.run(SETTLE_SECONDS)
    assert world.api.all(CNPG_DATABASES)


async def test_databases_that_are_applied_together_share_their_lists() -> None:
    lists = []
    for count in (2, 8):
        world, cost = await start(0)
        apps = [Application(world, f"app{index}") for index in range(count)]
        for app in apps:
            app.declare(app.name)
        await world.run(SETTLE_SECONDS)
        assert all(app.ready for app in apps)
        lists.append(cost["list", DATABASES.plural] + cost["list", CNPG_DATABASES.plural])
    assert lists[1] == lists[0] > 0
