"""Merging of managed roles: which PostgresDatabase owns each role, and how roles are released."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import UTC, datetime, timedelta
from itertools import permutations
from typing import Any

import pytest

from freehold.kube.objects import Object
from freehold.postgres.api.cluster import RoleOwner
from freehold.postgres.cnpg.roles import (
    MergedRoles,
    RoleIntent,
    RoleRequester,
    RoleState,
    build_roles_status,
    merge_roles,
    role_readiness,
)
from tests.harness.fakes.cnpg.objects import patched

START = datetime(2026, 1, 1, tzinfo=UTC)


def owner(name: str, uid: str | None = None) -> RoleOwner:
    return RoleOwner(namespace="dbs", name=name, uid=uid or f"{name}-1")


def claimant(name: str, *intents: RoleIntent | str, age: int = 0, uid: str | None = None) -> RoleRequester:
    """Return a PostgresDatabase that requests roles with its own Secrets. `age` is in days."""
    resolved = [each if isinstance(each, RoleIntent) else wants(name, each) for each in intents]
    return RoleRequester(owner(name, uid), START - timedelta(days=age), tuple(resolved))


def wants(name: str, role: str, *, exists: bool = True, adopts: bool = False) -> RoleIntent:
    return RoleIntent(role, f"{name}-{role}", exists=exists, owned=adopts)


def drops(name: str, role: str) -> RoleIntent:
    return wants(name, role, exists=False)


def item(name: str, role: str) -> dict[str, Any]:
    return {"name": role, "ensure": "present", "login": True, "passwordSecret": {"name": f"{name}-{role}"}}


def absent(role: str) -> dict[str, Any]:
    return {"name": role, "ensure": "absent"}


def cluster(items: Iterable[Mapping[str, Any]] = (), **roles: Any) -> Object:
    """Return a Cluster with managed roles, including the schema defaults."""
    listed = [{"connectionLimit": -1, "inherit": True, **each} for each in items]
    return Object(
        {
            "kind": "Cluster",
            "metadata": {"name": "orders", "resourceVersion": "7"},
            "spec": {"managed": {"roles": listed}} if listed else {},
            "status": {"managedRolesStatus": roles} if roles else {},
        }
    )


def owners(result: MergedRoles) -> dict[str, str]:
    return {role: each.name for role, each in result.owners.items()}


A, B = owner("a"), owner("b")


def test_requested_role_is_listed_and_owned_by_requester() -> None:
    result = merge_roles([claimant("a", "x", "w")], RoleState({}))
    assert result.items == (item("a", "w"), item("a", "x"))
    assert owners(result) == {"w": "a", "x": "a"}


def test_oldest_requester_wins_regardless_of_order() -> None:
    claimants = [claimant("young", "x"), claimant("old", "x", age=2), claimant("mid", "x", age=1)]
    results = {str(merge_roles(each, RoleState({}))) for each in permutations(claimants)}
    assert len(results) == 1
    result = merge_roles(claimants, RoleState({}))
    assert owners(result) == {"x": "old"}
    assert [(each.claimed_by.name, each.attempted_by.name) for each in result.conflicts] == [
        ("old", "mid"),
        ("old", "young"),
    ]


def test_smaller_uid_wins_between_requesters_of_same_age() -> None:
    claimants = [claimant("b", "x", uid="1"), claimant("a", "x", uid="2")]
    assert (
        owners(merge_roles(claimants, RoleState({})))
        == owners(merge_roles(claimants[::-1], RoleState({})))
        == {"x": "b"}
    )


def test_owner_keeps_role_against_older_resource() -> None:
    result = merge_roles([claimant("a", "x"), claimant("b", "x", age=9)], RoleState({"x": A}, [item("a", "x")]))
    assert owners(result) == {"x": "a"}
    assert result.items == (item("a", "x"),)


def test_recreated_resource_does_not_inherit_roles() -> None:
    result = merge_roles([claimant("a", "x", uid="a-2")], RoleState({"x": A}, [item("a", "x")]))
    assert result.owners == {"x": A}
    assert [each.attempted_by.uid for each in result.conflicts] == ["a-2"]


@pytest.mark.parametrize("cached", [[], [claimant("b", "y")]], ids=["empty", "partial"])
def test_owner_missing_from_cache_keeps_roles(cached: list[RoleRequester]) -> None:
    result = merge_roles(cached, RoleState({"x": A}, [item("a", "x")]))
    assert owners(result)["x"] == "a"
    assert item("a", "x") in result.items


def test_owner_without_intents_yet_keeps_roles() -> None:
    without_intents = RoleRequester(A, START, None)
    result = merge_roles([without_intents], RoleState({"x": A}, [item("a", "x")]))
    assert (owners(result), result.items) == ({"x": "a"}, (item("a", "x"),))


def test_roles_of_deleted_resource_are_unlisted_but_not_dropped() -> None:
    result = merge_roles([], RoleState({"x": A}, [item("a", "x")], deleted_uids={"a-1"}))
    assert (result.items, result.owners) == ((), {})


def test_role_no_longer_requested_is_released_but_not_dropped() -> None:
    result = merge_roles([claimant("a", "y")], RoleState({"x": A, "y": A}, [item("a", "x"), item("a", "y")]))
    assert (result.items, owners(result)) == ((item("a", "y"),), {"y": "a"})


def test_released_role_is_not_taken_over_without_adoption() -> None:
    claimants = claimant("b", "x")
    result = merge_roles([claimants], RoleState({"x": A}, [item("a", "x")], deleted_uids={"a-1"}))
    assert (result.items, result.owners) == ((), {})
    assert "adoptionPolicy" in result.rejected["x"]
    later = merge_roles([claimants], RoleState({}, existing={"x"}))
    assert later.rejected == result.rejected


def test_existing_role_is_taken_over_only_with_adoption() -> None:
    known = RoleState({}, existing={"x"})
    assert merge_roles([claimant("a", "x")], known).owners == {}
    assert owners(merge_roles([claimant("a", wants("a", "x", adopts=True))], known)) == {"x": "a"}
    both = [claimant("old", "x", age=1), claimant("new", wants("new", "x", adopts=True))]
    assert owners(merge_roles(both, known)) == {"x": "new"}


def test_foreign_role_entry_is_preserved() -> None:
    foreign = {"name": "auditor", "ensure": "present", "superuser": True}
    result = merge_roles([claimant("a", "auditor", "x")], RoleState({}, [foreign]))
    assert result.items == (foreign, item("a", "x"))
    assert "not managed by this resource" in result.rejected["auditor"]


def test_lost_status_is_rebuilt_from_role_list() -> None:
    result = merge_roles(
        [claimant("b", "x", age=5), claimant("a", "x")], RoleState({}, [item("a", "x")], existing={"x"})
    )
    assert owners(result) == {"x": "a"}


def test_drop_continues_after_status_is_lost() -> None:
    result = merge_roles([claimant("a", drops("a", "x"))], RoleState({}, [item("a", "x")], existing={"x"}))
    assert (result.items, owners(result)) == ((absent("x"),), {"x": "a"})


def test_only_owner_can_drop_role() -> None:
    assert merge_roles([claimant("b", drops("b", "x"))], RoleState({}, existing={"x"})).items == ()
    result = merge_roles([claimant("b", drops("b", "x")), claimant("a", "x")], RoleState({"x": A}, [item("a", "x")]))
    assert (result.items, result.conflicts) == ((item("a", "x"),), ())


@pytest.mark.parametrize(
    ("listed", "missing", "still_listed"),
    [
        ([item("a", "x")], set(), True),
        ([item("a", "x")], {"x"}, True),
        ([absent("x")], set(), True),
        ([absent("x")], {"x"}, False),
        ([], {"x"}, False),
        ([], set(), True),
    ],
)
def test_role_is_listed_as_absent_until_observed_missing(
    listed: list[Any], missing: set[str], *, still_listed: bool
) -> None:
    result = merge_roles([claimant("a", drops("a", "x"))], RoleState({"x": A}, listed, missing=missing))
    assert result.items == ((absent("x"),) if still_listed else ())
    assert owners(result) == ({"x": "a"} if still_listed else {})


def test_role_moved_between_databases_of_one_resource_is_not_dropped() -> None:
    moving = claimant("a", drops("a", "x"), RoleIntent("x", "a-other-x"))
    result = merge_roles([moving], RoleState({"x": A}, [item("a", "x")]))
    assert [each["ensure"] for each in result.items] == ["present"]


@pytest.mark.parametrize("role", ["postgres", "pg_admin", "cnpg_admin", "streaming_replica", "pgbouncer"])
def test_reserved_role_name_does_not_block_other_roles(role: str) -> None:
    result = merge_roles([claimant("a", role), claimant("b", "y")], RoleState({}))
    assert result.items == (item("b", "y"),)
    assert "reserved" in result.rejected[role] or "own" in result.rejected[role]


def test_role_list_is_patched_with_resource_version_only_if_changed() -> None:
    result = merge_roles([claimant("a", "x")], RoleState({}))
    live = cluster()
    patch = result.build_patch(live)
    assert patch is not None
    assert patch["metadata"] == {"resourceVersion": "7"}
    assert result.build_patch(patched(live, patch)) is None
    assert result.build_patch(cluster([item("a", "x")])) is None
    assert merge_roles([], RoleState({})).build_patch(live) is None


def test_last_role_is_removed_from_list() -> None:
    live = cluster([item("a", "x")])
    result = merge_roles([], RoleState({"x": A}, live.spec["managed"]["roles"], deleted_uids={"a-1"}))
    patch = result.build_patch(live)
    assert patch is not None
    assert patch["spec"] == {"managed": {"roles": []}}


def test_status_omits_roles_that_are_no_longer_listed() -> None:
    result = merge_roles([claimant("a", "x", "y", "z")], RoleState({}))
    live = cluster(byStatus={"reconciled": ["x", "old"]}, cannotReconcile={"y": ["no\n Secret"], "older": ["!"]})
    status = build_roles_status(result, live)
    assert (status.reconciled, status.pending, status.failed) == (["x"], ["z"], {"y": "no Secret"})


def test_failing_role_degrades_only_its_owner() -> None:
    claimants = [claimant("a", "x"), claimant("b", "y"), claimant("c", "z"), claimant("d", "x")]
    live = cluster(byStatus={"reconciled": ["x"]}, cannotReconcile={"y": ["owns objects"]})
    status = build_roles_status(merge_roles(claimants, RoleState({"x": A})), live)
    reasons = {
        each.owner.name: role_readiness(each.owner, [i.role for i in each.intents or ()], status) for each in claimants
    }
    assert {name: (each.ready, each.reason) for name, each in reasons.items()} == {
        "a": (True, "RolesAvailable"),
        "b": (False, "RoleReconcileFailed"),
        "c": (False, "WaitingForCNPG"),
        "d": (False, "RoleConflict"),
    }
    assert reasons["b"].message == "y: owns objects"
    assert reasons["d"].message == "role x is owned by PostgresDatabase dbs/a; choose another name"


def test_role_without_status_is_not_ready() -> None:
    assert role_readiness(A, ["x"], None).reason == "WaitingForCNPG"
    assert (
        role_readiness(
            A, ["x"], build_roles_status(merge_roles([claimant("b", "x")], RoleState({"x": B})), cluster())
        ).ready
        is False
    )


def test_memberships_are_limited_to_roles_of_the_same_owner_even_if_its_requests_are_unknown() -> None:
    listed = [{**item("a", "x"), "inRoles": ["pg_monitor", "w", "y"]}, item("a", "w"), item("b", "y")]
    foreign = {"name": "z", "inRoles": ["pg_monitor"], "replication": True}
    unknown = [RoleRequester(each, START, None) for each in (A, B)]
    state = RoleState({"x": A, "w": A, "y": B}, [*listed, foreign], allowed_options=lambda _: {"inRoles"})
    assert merge_roles(unknown, state).items == (listed[1], {**listed[0], "inRoles": ["w"]}, listed[2], foreign)
