"""Tests that CREATE is not repeated while a foreign object has the name."""

from __future__ import annotations

import pytest

from freehold.snowflake.errors import SnowflakeError
from freehold_controllers.reconciler.taken import NAME_TAKEN_TTL, NameTakenCache
from tests.unit.reconciler.world import Fuse, World


@pytest.fixture
def world() -> World:
    return World(Fuse(0, done=False))


async def test_create_is_not_repeated_while_foreign_object_is_visible(world: World) -> None:
    world.snowflake.make("W", "theirs")
    process = world.process()
    await process(world.key)
    claims = world.claims
    await process(world.key)
    assert world.reason == "ResourceAlreadyExists"
    assert world.answers("CREATE") == ["002002"]
    assert world.claims == claims

    del world.snowflake.rows["W"]
    await process(world.key)
    assert world.reason == "Available"


async def test_create_is_not_repeated_while_invisible_object_is_cached(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def sees_nothing(*_: object) -> bool:
        return False

    monkeypatch.setattr(world.snowflake, "sees_all", sees_nothing)
    world.snowflake.refuse("CREATE", SnowflakeError("exists, invisible", number=3041, sqlstate="42710"))
    sent, refuse = list[str](), world.snowflake.before

    def count(text: str) -> None:
        sent.append(text)
        refuse(text)

    world.snowflake.before = count
    process = world.process()
    await process(world.key)
    claims, told = world.claims, world.status
    await process(world.key)
    assert world.reason == "ResourceAlreadyExists"
    assert len(sent) == 1
    assert (world.claims, world.status) == (claims, told)

    world.annotate(reconcile_now="please")
    await process(world.key)
    assert len(sent) == 2

    world.snowflake.before = lambda _text: None
    await process(world.key)
    assert world.reason == "ResourceAlreadyExists"
    world.edit(comment="another")
    await process(world.key)
    assert world.reason == "Available"


def test_cache_entry_matches_same_request_until_it_expires() -> None:
    now = 0.0
    taken = NameTakenCache(lambda: now)
    assert not taken.contains("claim", "asked")
    taken.add("claim", "asked")
    assert taken.contains("claim", "asked")
    assert not taken.contains("claim", "asked otherwise")
    assert not taken.contains("another", "asked")
    now = NAME_TAKEN_TTL.total_seconds()
    assert not taken.contains("claim", "asked")
