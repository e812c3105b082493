"""Tests that a new resource with the previous name of an object renames it back only with `previousName`."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta
from typing import Any

import pytest

from freehold.kube.objects import Key
from tests.harness.fakes.estate import Estate

REPLACES = {"freehold.dev/replaces": "*"}
TYPES = {"AccountRole": "ROLE", "Database": "DATABASE", "Warehouse": "WAREHOUSE"}
PRIVILEGES = "CREATE DATABASE, CREATE ROLE, CREATE USER, CREATE WAREHOUSE, MANAGE GRANTS"
ORDERS = ("delete first", "apply first", "deleted resource is reconciled late")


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
    estate = Estate(["CREATE ROLE R", f"GRANT {PRIVILEGES} ON ACCOUNT TO ROLE R"])
    estate.apply_provider_config(deletion={"gracePeriod": "15s"})
    estate.cached_kinds = (kind,)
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
    return [f'CREATE {TYPES[kind]} "OLD"' + (" WAREHOUSE_TYPE = 'STANDARD'" if kind == "Warehouse" else "")]


async def replace(estate: Estate, old: Key, spec: dict[str, Any], order: str, annotations: dict[str, str]) -> list[str]:
    """Sync a commit that deletes a resource and adds the resource `added` of the same kind. Return the statements."""
    if order == "delete first":
        sent = await estate.reconcile(delete(estate, old))
        added = estate.apply(old.kind, "added", spec, annotations=annotations)
        return sent + await sync(estate, [added])
    added = estate.apply(old.kind, "added", spec, annotations=annotations)
    sent = await estate.reconcile(added) if order == "apply first" else []
    delete(estate, old)
    if order == "deleted resource is reconciled late":
        wait(estate, hours=1)
    return sent + await sync(estate, [old])


async def user_renamed_a_year_ago(**changes: str) -> Estate:
    """Return an estate in which the user OLD has the role ANALYST, and was renamed to NEW."""
    estate = await created("User")
    estate.sql("CREATE ROLE ANALYST")
    estate.sql("GRANT ROLE ANALYST TO USER OLD")
    estate.edit("first", name="NEW", previousName="OLD", **changes)
    await sync(estate)
    wait(estate, days=365)
    return estate


def disabled_by_user(estate: Estate) -> dict[str, str]:
    return {row["name"]: row["disabled"] for row in estate.sql("SHOW USERS") if row["name"] in ("OLD", "NEW")}


@pytest.mark.parametrize("annotations", [{}, REPLACES])
@pytest.mark.parametrize("order", ORDERS)
async def test_new_user_does_not_get_the_user_who_once_had_the_name(order: str, annotations: dict[str, str]) -> None:
    estate = await user_renamed_a_year_ago(loginName="NEW")
    await replace(estate, estate.key("first"), {"name": "OLD"}, order, annotations)
    assert (disabled_by_user(estate), estate.errors) == ({"NEW": "true", "OLD": "false"}, {})
    assert [row["grantee_name"] for row in estate.sql("SHOW GRANTS OF ROLE ANALYST")] == ["NEW"]


async def test_renamed_user_is_disabled_if_its_login_name_blocks_the_new_user() -> None:
    estate = await user_renamed_a_year_ago()
    await replace(estate, estate.key("first"), {"name": "OLD"}, "delete first", {})
    assert disabled_by_user(estate) == {"NEW": "true"}
    assert "another user has its login name" in estate.errors["added"]


@pytest.mark.parametrize("is_edit", [False, True], ids=["create", "alter"])
async def test_login_name_in_use_is_reported_without_its_user_and_set_once_it_is_free(is_edit: bool) -> None:
    estate = await created("User")
    if is_edit:
        estate.apply("User", "added", {"name": "SECOND"})
        await estate.settle()
        estate.edit("added", loginName="old")
    else:
        estate.apply("User", "added", {"name": "SECOND", "loginName": "old"})
    await estate.settle()
    assert "another user has its login name" in estate.errors["added"]
    assert "OLD" not in estate.errors["added"]
    estate.edit("first", loginName="OTHER")
    await sync(estate)
    assert estate.errors == {}
    assert [row["name"] for row in estate.sql("SHOW USERS") if row["login_name"] == "OLD"] == ["SECOND"]


@pytest.mark.parametrize("kind", TYPES)
class TestNewResourceWithThePreviousName:
    @pytest.mark.slow
    @pytest.mark.parametrize("order", ORDERS)
    async def test_creates_if_the_same_commit_deletes_the_holder(self, kind: str, order: str) -> None:
        estate = await renamed(kind)
        sent = await replace(estate, estate.key("second"), {"name": "OLD"}, order, REPLACES)
        dropped = [] if kind == "Database" else [f'DROP {TYPES[kind]} "NEW"']
        assert (sorted(sent), estate.errors) == (create(kind) + dropped, {})

    @pytest.mark.slow
    async def test_is_planned_as_a_new_object(self, kind: str) -> None:
        estate = await renamed(kind)
        await estate.reconcile(delete(estate, estate.key("second")))
        entries = await estate.plan({Key(kind, "n", "added"): {"name": "OLD"}})
        assert list(entries[0].statements) == create(kind)

    @pytest.mark.slow
    @pytest.mark.parametrize("order", ORDERS)
    async def test_renames_back_with_previous_name(self, kind: str, order: str) -> None:
        estate = await renamed(kind)
        sent = await replace(estate, estate.key("second"), {"name": "OLD", "previousName": "NEW"}, order, REPLACES)
        assert (sent, estate.errors, len(estate.claims)) == (rename_back(kind), {}, 1)

    @pytest.mark.slow
    async def test_creates_if_the_holder_stays(self, kind: str) -> None:
        estate = await renamed(kind)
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
async def test_prefix_and_nested_renames_are_reverted_with_previous_names() -> None:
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
    sent = await commit("", {"name": "OLD", "previousName": "NEW"}, {"name": "S", "previousName": "Z"})
    assert (sent, estate.errors) == ([*rename_back("Database"), 'ALTER SCHEMA "OLD"."Z" RENAME TO "OLD"."S"'], {})
