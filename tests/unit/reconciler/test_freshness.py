"""Tests for the last-success and drift-correction metrics."""

from __future__ import annotations

from freehold.kube.objects import Key
from freehold.metrics import REGISTRY
from freehold_controllers.reconciler.freshness import LastSuccessMetrics
from tests.unit.reconciler.test_updates import made

AGE, OVERDUE = "freehold_last_success_age_seconds", "freehold_deep_observations_overdue"


def told(metric: str, kind: str = "Table") -> float | None:
    return REGISTRY.get_sample_value(metric, {"kind": kind})


def test_age_uses_oldest_success_and_only_deep_success_clears_overdue() -> None:
    now = 0
    freshness, sound, failing = (
        LastSuccessMetrics(lambda: now),
        Key("Table", "n", "sound"),
        Key("Table", "n", "failing"),
    )
    for now, expected in (0, (0, 0)), (200, (200, 0)), (201, (201, 2)):
        freshness.track(sound, 100)
        freshness.track(failing, 100)
        freshness.record_success(sound, deep=False)
        assert (told(AGE), told(OVERDUE)) == expected, now
    freshness.record_success(sound, deep=True)
    assert told(OVERDUE) == 1
    freshness.forget(failing)
    assert (told(AGE), told(OVERDUE)) == (0, 0)


async def test_paused_and_deleted_resources_are_not_counted() -> None:
    world = made()
    process = world.process()
    for paused in False, True, False:
        world.edit(paused=paused)
        await process(world.key)
        assert (told(AGE, world.kind) is None) == paused
    world.kube.remove(world.path, "x", "n")
    await process(world.key)
    assert told(AGE, world.kind) is None


async def test_drift_correction_is_counted_but_spec_change_is_not() -> None:
    world, metric = made(), "freehold_drift_corrections_total"
    await world.settle()
    before = told(metric, world.kind)
    assert before is not None
    world.edit(comment="edited")
    await world.settle()
    world.snowflake.rows["W"]["comment"] = "theirs"
    await world.settle()
    assert told(metric, world.kind) == before + 1
