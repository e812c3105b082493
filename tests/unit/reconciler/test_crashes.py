"""Tests that the reconciler reaches the same result after a crash before or after any request."""

from __future__ import annotations

import copy
import itertools
from contextlib import suppress
from datetime import datetime

import pytest

from freehold.claim_store import ClaimStore
from freehold.claims import CLAIM, Holder, new_claim
from freehold.identity import Identity, Name
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kube.objects import Object
from freehold.snowflake.errors import SnowflakeError
from freehold_controllers.runtime.work import Forget, RetryableError
from tests.unit.reconciler.world import KEY, LONGEST, Died, Fuse, World, deleted_with_a_lost_answer, each_death


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_crash_during_create_leaves_one_owned_object(done: bool) -> None:
    async def story(world: World) -> None:
        await world.settle()
        assert world.reason == "Available"
        assert world.answers("CREATE").count("ok") == 1
        assert set(world.answers("CREATE")) <= {"ok", "002002"}
        assert world.snowflake.rows["W"]["comment"] == "ours"
        (claim,) = world.claims
        created_on = world.snowflake.rows["W"]["created_on"]
        assert claim["evidence"]["how"] == "created"
        assert datetime.fromisoformat(claim["evidence"]["createdOn"]) == created_on
        assert claim["mark"]["outcome"] == "done"

    assert await each_death(story, done=done) > 10


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_crash_during_create_or_delete_leaves_nothing_behind(done: bool) -> None:
    async def story(world: World) -> None:
        await world.settle()
        world.delete()
        await world.settle()
        assert not world.snowflake.rows
        assert not world.claims
        assert not world.alive
        assert world.answers("DROP").count("ok") == 1

    assert await each_death(story, done=done) > 15


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_crash_never_takes_ownership_of_foreign_object(done: bool) -> None:
    async def story(world: World) -> None:
        world.snowflake.make("W", "theirs")
        await world.settle()
        assert world.reason == "ResourceAlreadyExists"
        world.delete()
        await world.settle()
        assert world.snowflake.rows["W"]["comment"] == "theirs"
        assert set(world.snowflake.sent) <= {("CREATE", "002002")}
        assert not world.alive

    assert await each_death(story, done=done) > 10


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_ownership_survives_crd_reinstall(done: bool) -> None:
    async def story(world: World) -> None:
        await world.settle()
        world.define(deletionTimestamp="2026-11-30T12:30:00Z")
        world.delete()
        await world.settle()
        assert not world.alive
        world.define()
        world.declare()
        await world.settle()
        assert world.reason == "Available"
        assert world.answers("CREATE").count("ok") == 1
        assert not world.answers("DROP")

    assert await each_death(story, done=done) > 10


@pytest.mark.parametrize("done", [False, True], ids=["before", "after"])
async def test_deletion_after_interrupted_create_leaves_nothing_behind(done: bool) -> None:
    async def story(world: World) -> None:
        with suppress(Died):
            await world.process()(KEY)
        world.delete()
        await world.settle()
        assert not world.snowflake.rows
        assert not [claim for claim in world.claims if "evidence" in claim or "mark" in claim]

    assert await each_death(story, done=done) > 10


async def test_object_given_to_another_role_on_create_is_not_created_again() -> None:
    world = World(Fuse(0, done=False))
    world.snowflake.owner = "OTHER"
    process = world.process()
    await process(world.key)
    claim = copy.deepcopy(world.claims)
    await process(world.key)
    assert world.reason == "OwnedByOther"
    assert world.answers("CREATE") == ["ok"]
    assert world.claims == claim


async def test_rejected_create_does_not_prove_ownership_of_later_object() -> None:
    world = World(Fuse(0, done=False))
    world.snowflake.make("W", "theirs")
    await world.settle()
    world.snowflake.make("W", "made anew by the same role")
    await world.settle()
    assert world.reason == "ResourceAlreadyExists"
    assert "evidence" not in world.claims[0]


async def test_non_converging_value_is_sent_three_times() -> None:
    world = World(Fuse(0, done=False))
    await world.settle()
    world.snowflake.make("W", "theirs")
    world.snowflake.rows["W"]["created_on"] = datetime.fromisoformat(world.claims[0]["evidence"]["createdOn"])

    class Stubborn(dict[str, object]):
        def __setitem__(self, key: str, value: object) -> None:
            pass

    world.snowflake.rows["W"] = Stubborn(world.snowflake.rows["W"])
    reconcile = world.process()
    for _ in range(3):
        await reconcile(KEY)
    assert world.reason == "NotConverging"
    assert world.answers("ALTER") == ["ok"] * 3


async def test_public_schema_is_claimed_while_it_is_dropped() -> None:
    world = World(Fuse(0, done=False), "Database", {"dropPublicSchemaOnCreation": True})
    claimed: list[str] = []
    world.snowflake.before = lambda text: claimed.extend(
        each["identity"]["fqn"] for each in world.claims if text.startswith("DROP SCHEMA")
    )
    await world.settle()
    assert claimed == ['"W"', '"W"."PUBLIC"']
    assert [claim["identity"]["fqn"] for claim in world.claims] == ['"W"']


async def test_public_schema_claimed_by_another_resource_is_not_dropped() -> None:
    world = World(Fuse(0, done=False), "Database", {"dropPublicSchemaOnCreation": True})
    other = Holder(group="snowflake.freehold.dev", kind="Schema", namespace="m", name="public", uid="u")
    store = ClaimStore(world.kube)
    await store.create(new_claim(Identity("R.A", "SCHEMA", Name(("W", "PUBLIC"))), "O.A", other))
    await world.settle()
    assert not world.answers('DROP SCHEMA "W"."PUBLIC"')
    assert {claim["holder"]["name"] for claim in world.claims} == {"x", "public"}


@pytest.mark.parametrize("unlisted", ["Claim", "Schema"])
async def test_database_is_not_dropped_until_caches_are_synced(unlisted: str) -> None:
    world = World(Fuse(0, done=False), "Database")
    await world.settle()
    world.kube.objects[world.place]["metadata"]["annotations"] = {"freehold.dev/force-destroy": "true"}
    world.delete()
    process = world.process()
    world.reflectors[unlisted].synced.clear()
    with pytest.raises(RetryableError, match="isn't known yet"):
        await process(world.key)
    assert not world.answers("DROP")
    world.reflectors[unlisted].synced.set()
    await process(world.key)
    assert world.answers("DROP") == ["ok"]


@pytest.mark.parametrize("number", [709, 695, 390112, 999999])
async def test_object_is_owned_after_ambiguous_create_error(number: int) -> None:
    world = World(Fuse(0, done=False))

    def answer(text: str) -> None:
        if text.startswith("CREATE") and not world.snowflake.rows:
            world.snowflake.make("W", "ours")
            raise SnowflakeError("vague", number=number)

    world.snowflake.before = answer
    with suppress(RetryableError):
        await world.process()(world.key)
    assert world.claims[0]["mark"]["outcome"] == "sent"
    await world.settle()
    assert world.reason == "Available"
    assert world.claims[0]["evidence"]["how"] == "created"


@pytest.mark.parametrize("successor", [None, "theirs"])
async def test_object_replaced_just_before_drop_is_not_dropped(successor: str | None) -> None:
    world = World(Fuse(0, done=False))
    await world.settle()
    world.delete()
    rows = world.snowflake.rows

    def replaced(verb: str, plural: str, _name: str) -> None:
        if (verb, plural) == ("replace", "claims"):
            rows.pop("W", None)
            if successor:
                world.snowflake.make("W", successor)

    world.kube.before = replaced
    await world.settle()
    assert not world.answers("DROP")
    assert [row["comment"] for row in rows.values()] == ([successor] if successor else [])
    assert not world.alive
    assert not world.claims


async def test_drop_blocker_is_reported_without_visibility_check() -> None:
    world = World(Fuse(0, done=False), "Database")
    await world.settle()
    world.snowflake.content = ({"name": "S"},)
    world.delete()
    asked = world.snowflake.asked_what_it_sees
    with suppress(RetryableError):
        await world.process()(world.key)
    assert world.reason == "DeleteBlocked"
    assert world.snowflake.asked_what_it_sees == asked


async def test_drop_is_not_resent_while_earlier_drop_may_be_in_flight() -> None:
    world = await deleted_with_a_lost_answer()
    process = world.process()
    for _ in range(2):
        with pytest.raises(RetryableError, match="a DROP of"):
            await process(world.key)
    world.monotonic += LONGEST
    await process(world.key)
    assert world.answers("DROP") == ["ok"]
    assert not world.alive


async def test_claim_is_not_released_while_drop_may_be_in_flight() -> None:
    world = await deleted_with_a_lost_answer()
    world.snowflake.rows.clear()
    process = world.process()
    with pytest.raises(RetryableError, match="a DROP of"):
        await process(world.key)
    assert world.claims
    world.monotonic += LONGEST
    await process(world.key)
    assert not world.claims


async def test_rejected_drop_is_retried_immediately() -> None:
    world = World(Fuse(0, done=False))
    await world.settle()
    world.delete()
    refusals = iter([SnowflakeError("insufficient privileges", number=3001, sqlstate="42501")])

    def refuse(text: str) -> None:
        if text.startswith("DROP") and (error := next(refusals, None)):
            raise error

    world.snowflake.before = refuse
    process = world.process()
    with suppress(RetryableError):
        await process(world.key)
    assert world.reason == "DeleteBlocked"
    await process(world.key)
    assert not world.alive


async def test_state_of_deleted_resource_is_discarded() -> None:
    world = World(Fuse(0, done=False))
    process = world.process()
    await process(world.key)
    world.kube.remove(world.path, "x", "n")
    assert await process(world.key) == Forget()
    assert not process._last_deep_observation
    assert not process._deps.tracker._by_dependent


async def test_repeated_error_with_new_query_id_is_written_once() -> None:
    world = World(Fuse(0, done=False))
    numbers = itertools.count()

    def refuse(text: str) -> None:
        if text.startswith("CREATE"):
            raise SnowflakeError("no privileges", number=3001, sqlstate="42501", query_id=f"01b2-{next(numbers)}")

    world.snowflake.before = refuse
    process = world.process()
    versions = set()
    for _ in range(3):
        with suppress(RetryableError):
            await process(world.key)
        versions.add(str(world.kube.objects[world.place]["status"]))
    (status,) = versions
    assert "01b2" not in status
    assert [reason for reason, _ in world.events] == ["ReconcileError"]


async def test_claims_are_listed_only_while_claim_cache_is_not_synced() -> None:
    world = World(Fuse(0, done=False))
    lists: list[str] = []
    world.kube.before = lambda verb, plural, _name: lists.append(plural) if verb == "list" else None
    process = world.process()
    await process(world.key)
    assert not lists
    world.kube.objects = {place: each for place, each in world.kube.objects.items() if place[0] != "claims"}
    world.reflectors["Claim"].synced.clear()
    await process(world.key)
    assert lists == ["claims"]


async def test_renamed_resource_creates_no_second_object() -> None:
    world = World(Fuse(0, done=False))
    process = world.process()
    await process(world.key)
    world.kube.objects[world.place]["spec"]["name"] = "OTHER"
    (stored,) = await world.kube.list_all(CLAIM.path)
    world.inventory.on_change(None, stored)
    await process(world.key)
    assert world.reason == "IdentityChanged"
    assert set(world.snowflake.rows) == {"W"}


async def test_namespace_labels_are_read_from_cache() -> None:
    world = World(Fuse(0, done=False))
    spec = {"account": "O-A", "authenticationType": "KeyPair", "allowedNamespaces": ["other"]}
    selector = {"allowedNamespaceSelector": {"matchLabels": {"team": "a"}}}
    account = {"key": "R.A", "name": "O.A"}
    world.kube.put(PROVIDER_CONFIG.path, "default", "n", spec={**spec, **selector}, status={"account": account})
    process = world.process()
    asked: list[str] = []
    world.kube.before = lambda _verb, plural, _name: asked.append(plural)
    world.reflectors["Namespace"]._put(
        Object({"kind": "Namespace", "metadata": {"name": "n", "labels": {"team": "a"}}})
    )
    await process(world.key)
    assert world.reason == "Available"
    assert "namespaces" not in asked
