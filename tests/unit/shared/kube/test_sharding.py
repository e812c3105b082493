"""Shard assignment, and the checker that other tests use to detect ownership violations."""

from __future__ import annotations

import pytest

from freehold.api.annotations import ASSIGNMENT_ANNOTATION, CONTROLLER_LABEL
from freehold.base import context
from freehold.kube.objects import Object
from freehold.kube.sharding import SHARD_COUNT, ShardAssignment, ShardOwner, desired_shards
from freehold.snowflake.sql.query_tag import QueryTag
from freehold_devstack.snowflake.engine.journal import JournalEntry
from tests.harness.shard_ownership import violations

NAME = "freehold-schema"


def replicas(count: int) -> frozenset[str]:
    return frozenset(f"pod-{number}" for number in range(count))


@pytest.mark.parametrize("count", [1, 2, 3, 9, 64, 70])
def test_each_shard_has_one_replica_and_distribution_is_even(count: int) -> None:
    shares = desired_shards(replicas(count)).values()
    assert sorted(each for share in shares for each in share) == list(range(SHARD_COUNT))
    assert max(map(len, shares)) - min(map(len, shares)) <= 1


@pytest.mark.parametrize("count", [2, 3, 7])
def test_adding_replica_moves_few_shards_between_existing_replicas(count: int) -> None:
    before, after = desired_shards(replicas(count)), desired_shards(replicas(count + 1))
    assert sum(len(after[each] - before[each]) for each in before) <= SHARD_COUNT / 8


def test_only_free_shards_and_those_of_dead_replicas_are_taken_with_new_epoch() -> None:
    before = ShardAssignment(
        7, {0: ShardOwner("me", 1), 1: ShardOwner("me", 1), 2: ShardOwner("alive", 2), 3: ShardOwner("dead", 7)}
    )
    after = before.rebalance("me", alive={"alive"}, keeps={0}, takes={0, 2, 3, 4})
    assert after == ShardAssignment(
        8, {0: ShardOwner("me", 1), 2: ShardOwner("alive", 2), 3: ShardOwner("me", 8), 4: ShardOwner("me", 8)}
    )
    assert after.annotation_value == '{"epoch":8,"members":{"alive":{"2":2},"me":{"0":1,"3":8,"4":8}}}'


def assignment_lease(replica: str, epoch: int) -> Object:
    annotations = {ASSIGNMENT_ANNOTATION: ShardAssignment(epoch, {0: ShardOwner(replica, epoch)}).annotation_value}
    metadata = {"name": NAME, "labels": {CONTROLLER_LABEL: NAME}, "annotations": annotations}
    return Object({"metadata": metadata, "spec": {"leaseDurationSeconds": 15}})


def statement(second: int, epoch: int) -> JournalEntry:
    with context.use_fencing_token(context.FencingToken(0, epoch)):
        tag = QueryTag("Table", "team", "t", "uid").render("test")
    return JournalEntry(second, "statement", 1000 * second, "A", 1, "U", "R", tag, "", "", "ALTER")


@pytest.mark.parametrize(
    ("taken_at", "journal", "expected"),
    [
        (30, [(14, 1), (31, 2)], []),
        (30, [(20, 1)], [20]),
        (5, [(10, 1)], [10]),
        (5, [(6, 2), (7, 1)], [7]),
        (5, [(6, 3)], [6]),
    ],
    ids=["in time", "after the Lease", "after the release", "after the next holder", "no holder"],
)
def test_checker_reports_statements_sent_without_shard_ownership(
    taken_at: int, journal: list[tuple[int, int]], expected: list[int]
) -> None:
    history = [(0, assignment_lease("a", 1)), (taken_at, assignment_lease("b", 2))]
    assert list(violations([statement(*each) for each in journal], history, window=3)) == expected
