"""A crash at any write or SQL statement of a database reconcile does not change the final state."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

import pytest

from freehold.claim_rules import TRANSFER_ANNOTATION
from freehold.postgres.role_secrets import ROTATE_ANNOTATION
from tests.unit.postgres.scenarios.application import SOON, Application
from tests.unit.postgres.scenarios.instance import Database, Role
from tests.unit.postgres.scenarios.world import Died, World


async def created(app: Application) -> None:
    app.declare()


async def adopted(app: Application) -> None:
    app.world.instance().databases["kv"] = Database(1, "postgres")
    app.world.instance().roles["kv_rw"] = Role(2)
    app.world.declare(allowedAdoptions=[{"namespace": "team", "databases": ["kv"], "roles": ["kv_rw"]}])
    app.declare(adoptionPolicy="adopt")


async def changed(app: Application) -> None:
    await app.have(readOnlyRole=True)
    app.annotate(ROTATE_ANNOTATION, "1")
    app.declare(adminRoleName="kv_boss")


async def unlisted(app: Application) -> None:
    await app.have("kv", "shop")
    app.declare("shop")


async def deleted(app: Application) -> None:
    await app.have()
    app.delete()


async def retained(app: Application) -> None:
    await adopted(app)
    await app.world.run(SOON)
    app.delete()


async def handed_over(app: Application) -> None:
    await app.have()
    app.annotate(TRANSFER_ANNOTATION, "team/heir")
    app.delete()
    app.name = "heir"
    app.declare()


async def restored(app: Application) -> None:
    app.world.instance().roles["kv_rw"] = Role(1, password="known")
    app.world.declare("copy", bootstrapFrom={"cluster": {"name": "orders"}})
    app.cluster = "copy"


Story = Callable[[Application], Awaitable[None]]


async def _end(story: Story, death: int | None) -> tuple[int, object]:
    """Run a scenario and return its write count and final state. CloudNativePG keeps running during the crash."""
    world = World()
    world.provide()
    world.declare(allowedNamespaces=["team"])
    await world.run(6)
    app = Application(world, namespace="team")
    await story(app)
    world.forget()
    if death is not None:
        world.api.fail(death, Died())
    await world.run(10)
    logins = {name: each.login for name, each in world.instance(app.cluster).roles.items()}
    drops = [each for each in world.api.writes if "DROP DATABASE" in each[2]]
    return len(world.api.writes), (app.found and app.says(), app.logs_in(), app.traces(), logins, drops)


@pytest.mark.parametrize("story", [created, adopted, changed, unlisted, deleted, retained, handed_over, restored])
async def test_crash_between_any_two_writes_does_not_change_final_state(story: Story) -> None:
    writes, expected = await _end(story, None)
    assert writes
    for death in range(writes):
        assert (await _end(story, death))[1] == expected, f"died before write {death}"
