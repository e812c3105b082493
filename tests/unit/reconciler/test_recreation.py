"""Tests for recreation with `freehold.dev/force-new`, including drop safeguards and crashes."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

import pytest

from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import OutcomeUnknown, SnowflakeError
from freehold_controllers.runtime.work import RetryableError
from tests.unit.reconciler.world import Died, Fuse, World, each_death


async def ordered(world: World) -> str:
    """Create a permanent database, make it transient with force-new, and return the hash."""
    await world.settle()
    order = world.edit(transient=True)
    world.annotate(force_new=order)
    return order


@pytest.fixture
def world() -> World:
    return World(Fuse(0, done=False), "Database")


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_crash_during_recreation_ends_with_one_new_object(done: bool) -> None:
    async def story(world: World) -> None:
        order = await ordered(world)
        await world.settle()
        assert world.reason == "Available"
        assert world.snowflake.rows["W"]["options"] == "TRANSIENT"
        assert world.answers("DROP").count("ok") == 1
        assert world.answers("CREATE").count("ok") == 2
        (claim,) = world.claims
        assert claim["evidence"]["forceNew"] == order
        assert "intent" not in claim

    assert await each_death(story, done=done, kind="Database") > 20


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_force_new_withdrawn_midway_still_leaves_an_object(done: bool) -> None:
    async def story(world: World) -> None:
        await ordered(world)
        with suppress(Died):
            await world.process()(world.key)
        world.annotate()
        world.edit(transient=False)
        with suppress(RetryableError, Died):
            await world.settle()
        assert "W" in world.snowflake.rows
        (claim,) = world.claims
        assert "intent" not in claim

    assert await each_death(story, done=done, kind="Database") > 20


async def test_immutable_change_without_force_new_reports_hash(world: World) -> None:
    await world.settle()
    order = world.edit(transient=True)
    await world.settle()
    assert world.reason == "ImmutableField"
    assert not world.answers("DROP")
    assert f"freehold.dev/force-new: {order}" in world.message


async def test_create_waits_for_drop_with_lost_response(world: World) -> None:
    await ordered(world)
    lost = iter([True])

    def lose(text: str) -> None:
        if text.startswith("DROP") and next(lost, False):
            raise OutcomeUnknown("no answer", error_class=ErrorClass.TRANSIENT)

    world.snowflake.before = lose
    process = world.process()
    with suppress(RetryableError):
        await process(world.key)
    # The DROP takes effect while the reconciler waits.
    with pytest.raises(RetryableError, match="a DROP of"):
        await process(world.key)
    del world.snowflake.rows["W"]
    with pytest.raises(RetryableError, match="a DROP of"):
        await process(world.key)
    assert world.answers("CREATE") == ["ok"]
    await world.settle()
    assert world.answers("CREATE") == ["ok", "ok"]
    assert world.reason == "Available"


async def test_rejected_drop_clears_intent(world: World) -> None:
    await ordered(world)
    world.snowflake.refuse("DROP", SnowflakeError("insufficient privileges", number=3001, sqlstate="42501"))
    with suppress(RetryableError):
        await world.process()(world.key)
    assert "intent" not in world.claims[0]
    assert world.snowflake.rows["W"]["options"] == ""


@pytest.mark.parametrize("at", ["before the intent is written", "right before the DROP"])
async def test_externally_dropped_object_is_still_recreated(world: World, at: str) -> None:
    await ordered(world)
    rows = world.snowflake.rows

    def gone(verb: str, plural: str, _name: str) -> None:
        if (verb, plural) == ("replace", "claims") and "intent" not in world.claims[0]:
            rows.pop("W", None)

    def gone_now(text: str) -> None:
        if text.startswith("DROP"):
            rows.pop("W", None)

    if at == "right before the DROP":
        world.snowflake.before = gone_now
    else:
        world.kube.before = gone
    process = world.process()
    await process(world.key)
    assert world.reason == "Available"
    assert rows["W"]["options"] == "TRANSIENT"
    assert "intent" not in world.claims[0]


async def test_not_found_error_on_visible_object_is_reported_without_resending(world: World) -> None:
    await ordered(world)
    asked: list[str] = []

    def refuse(text: str) -> None:
        if text.startswith("DROP"):
            asked.append(text)
            raise SnowflakeError("does not exist or not authorized", number=2003, sqlstate="02000")

    world.snowflake.before = refuse
    with suppress(RetryableError):
        await world.process()(world.key)
    assert len(asked) == 1
    assert "not authorized" in world.message
    assert "intent" not in world.claims[0]


async def test_rejected_create_after_drop_is_reported_and_retried(world: World) -> None:
    await ordered(world)
    world.snowflake.refuse("CREATE", SnowflakeError("insufficient privileges", number=3001, sqlstate="42501"))
    process = world.process()
    for _ in range(2):
        with suppress(RetryableError):
            await process(world.key)
        assert "insufficient privileges" in world.message
    world.snowflake.before = lambda _text: None
    await process(world.key)
    assert world.reason == "Available"


async def test_unmanaged_contents_block_recreation(world: World) -> None:
    await ordered(world)
    world.snowflake.content = ({"name": "S"},)
    with suppress(RetryableError):
        await world.process()(world.key)
    assert world.reason == "DeleteBlocked"
    assert "not dropped and created anew yet" in world.message
    assert not world.answers("DROP")


@pytest.mark.parametrize(
    "wish", [{"deletion": {"default": "Orphan"}}, {"annotations": {"freehold.dev/abandon-dependents": "true"}}]
)
async def test_provider_retention_settings_block_recreation(world: World, wish: dict[str, Any]) -> None:
    await ordered(world)
    process = world.process()
    world.provide(**wish)
    with suppress(RetryableError):
        await process(world.key)
    assert world.reason == "DeleteBlocked"
    assert "stays: " in world.message
    assert not world.answers("DROP")


async def test_terminating_crd_blocks_recreation(world: World) -> None:
    await ordered(world)
    (definition,) = (body for place, body in world.kube.objects.items() if place[0] == "customresourcedefinitions")
    definition["metadata"]["deletionTimestamp"] = "2026-11-30T13:00:00Z"
    with suppress(RetryableError):
        await world.process()(world.key)
    assert not world.answers("DROP")


async def test_used_force_new_does_not_recreate_on_drift(world: World) -> None:
    await ordered(world)
    await world.settle()
    world.snowflake.rows["W"]["options"] = ""
    await world.settle()
    assert world.answers("DROP") == ["ok"]
    assert world.conditions["DriftDetected"]["status"] == "True"
    assert "transient is false, should be true" in world.conditions["DriftDetected"]["message"]


async def test_used_force_new_does_not_recreate_adopted_replacement(world: World) -> None:
    await ordered(world)
    await world.settle()
    world.snowflake.make("W", "theirs")
    spec = world.kube.objects[world.place]["spec"]
    spec |= {"deletionPolicy": "Delete", "managementPolicies": {"adoptionPolicy": "adopt"}}
    await world.settle()
    assert world.claims[0]["evidence"]["how"] == "adopted"
    assert world.answers("DROP") == ["ok"]
    assert world.reason == "ImmutableField"
    assert "has had its effect" in world.message
