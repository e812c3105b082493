"""Tests that a new resource with the previous name of an object renames it back only if it reverts a commit."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta
from typing import Any

import pytest

from freehold.kube.objects import Key
from tests.harness.fakes.estate import Estate

REPLACES = {"freehold.dev/replaces": "*"}
TYPES = {"AccountRole": "ROLE", "Database": "DATABASE"}


def wait(estate: Estate, **time: float) -> None:
    estate.kube.clock += timedelta(**time)


def delete(estate: Estate, key: Key) -> Key:
    estate.stored(key)["metadata"]["deletionTimestamp"] = estate.kube.clock.isoformat()
    return key


async def sync(estate: Estate, first: Iterable[Key] = ()) -> list[str]:
    """Reconcile until all grace periods have ended."""
    sent = await estate.reconcile(*first)
    for seconds in (4, 20, 20):
        wait(estate, seconds=seconds)
        sent += await estate.settle()
    return sent


async def created(kind: str) -> Estate:
    estate = Estate(["CREATE ROLE R", "GRANT CREATE DATABASE, CREATE ROLE, MANAGE GRANTS ON ACCOUNT TO ROLE R"])
    estate.apply_provider_config(deletion={"gracePeriod": "15s"})
    estate.cached_kinds = tuple(TYPES)
    estate.apply(kind, "first", {"name": "OLD"})
    await estate.settle()
    return estate


async def renamed(kind: str) -> Estate:
    """Return an estate in which one commit has replaced the manifest `first` by `second` and renamed OLD to NEW."""
    estate = await created(kind)
    estate.apply(kind, "second", {"name": "NEW", "previousName": "OLD"}, annotations=REPLACES)
    delete(estate, estate.key("first"))
    assert await sync(estate) == [f'ALTER {TYPES[kind]} "OLD" RENAME TO "NEW"']
    wait(estate, days=1)
    return estate


def rename_back(kind: str) -> list[str]:
    return [f'ALTER {TYPES[kind]} "NEW" RENAME TO "OLD"']


def create(kind: str) -> list[str]:
    return [f'CREATE {TYPES[kind]} "OLD"']


@pytest.mark.parametrize("kind", TYPES)
class TestNewResourceWithThePreviousName:
    @pytest.mark.slow
    async def test_renames_back_if_the_holder_is_deleted_first(self, kind: str) -> None:
        estate = await renamed(kind)
        await estate.reconcile(delete(estate, estate.key("second")))
        key = Key(kind, "n", "first")
        assert list((await estate.plan({key: {"name": "OLD"}}))[0].statements) == rename_back(kind)
        estate.apply(kind, "first", {"name": "OLD"})
        assert (await sync(estate, [key]), estate.errors, len(estate.claims)) == (rename_back(kind), {}, 1)

    @pytest.mark.slow
    @pytest.mark.parametrize(("annotations", "seconds"), [({}, 5), (REPLACES, 3600)])
    async def test_renames_back_if_it_is_applied_first(
        self, kind: str, annotations: dict[str, str], seconds: int
    ) -> None:
        estate = await renamed(kind)
        key = estate.apply(kind, "first", {"name": "OLD"}, annotations=annotations)
        wait(estate, seconds=seconds)
        assert await estate.reconcile(key) == []
        assert "is the previous name of" in estate.sync_error(key)
        delete(estate, estate.key("second"))
        assert (await sync(estate), estate.errors) == (rename_back(kind), {})

    async def test_renames_back_if_it_is_not_reconciled_within_the_grace_period(self, kind: str) -> None:
        estate = await renamed(kind)
        estate.apply(kind, "first", {"name": "OLD"})
        holder = delete(estate, estate.key("second"))
        wait(estate, hours=1)
        assert (await sync(estate, [holder]), estate.errors) == (rename_back(kind), {})

    @pytest.mark.slow
    async def test_creates_if_the_holder_stays(self, kind: str) -> None:
        estate = await renamed(kind)
        estate.apply(kind, "first", {"name": "OLD"})
        assert (await sync(estate), estate.errors) == (create(kind), {})

    async def test_creates_if_the_object_was_kept_weeks_ago(self, kind: str) -> None:
        estate = await renamed(kind)
        await estate.reconcile(delete(estate, estate.edit("second", deletionPolicy="Orphan")))
        wait(estate, weeks=3)
        assert await estate.reconcile(estate.apply(kind, "first", {"name": "OLD"})) == create(kind)

    @pytest.mark.parametrize("annotations", [{}, REPLACES])
    async def test_creates_if_the_same_commit_renames_the_object(self, kind: str, annotations: dict[str, str]) -> None:
        estate = await created(kind)
        estate.apply(kind, "added", {"name": "OLD"}, annotations=annotations)
        estate.edit("first", name="NEW", previousName="OLD")
        assert ((await estate.settle())[1:], estate.errors) == (create(kind), {})

    @pytest.mark.slow
    @pytest.mark.parametrize("first", ["added", "second", "third"])
    async def test_creates_if_a_successor_keeps_the_new_name(self, kind: str, first: str) -> None:
        estate = await renamed(kind)
        estate.apply(kind, "added", {"name": "OLD"}, annotations=REPLACES)
        estate.apply(kind, "third", {"name": "NEW"}, annotations=REPLACES)
        delete(estate, estate.key("second"))
        wait(estate, seconds=20)
        assert (await sync(estate, [estate.key(first)]), estate.errors) == (create(kind), {})


@pytest.mark.slow
async def test_unready_owner_of_the_previous_name_does_not_prevent_the_drop() -> None:
    estate = await renamed("AccountRole")
    estate.apply("AccountRole", "first", {"name": "OLD"})
    await sync(estate)
    estate.edit("first", paused=True)
    delete(estate, estate.key("second"))
    assert await sync(estate) == ['DROP ROLE "NEW"']


@pytest.mark.slow
async def test_prefix_and_nested_renames_are_reverted() -> None:
    estate = await created("Database")

    async def commit(prefix: str, database: dict[str, Any], schema: dict[str, Any]) -> list[str]:
        wait(estate, days=1)
        await estate.reconcile(*(delete(estate, each) for each in estate.keys))
        parent = {"databaseRef": {"name": f"{prefix}db"}}
        keys = [
            estate.apply("Database", f"{prefix}db", database),
            estate.apply("Schema", f"{prefix}schema", schema | parent),
            estate.apply("DatabaseRole", f"{prefix}role", {"name": "READER", **parent}),
        ]
        wait(estate, seconds=4)
        return await sync(estate, keys)

    await commit("", {"name": "OLD"}, {"name": "S"})
    assert len(await commit("p-", {"name": "NEW", "previousName": "OLD"}, {"name": "Z", "previousName": "S"})) == 2
    sent = await commit("", {"name": "OLD"}, {"name": "S"})
    assert (sent, estate.errors) == ([*rename_back("Database"), 'ALTER SCHEMA "OLD"."Z" RENAME TO "OLD"."S"'], {})
