"""Runs random lifecycles of every kind until each field has been set, changed and removed."""

from __future__ import annotations

import random
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest

from freehold.kinds.kind import Kind
from freehold.kinds.property import UNSET, Change
from freehold.kinds.registry import KINDS
from freehold.observation import UNKNOWN
from tests.properties import surroundings
from tests.properties.edits import removable
from tests.properties.lives import Record
from tests.properties.schemas import spec_node
from tests.properties.specs import mutable
from tests.properties.world import World

FEWEST_WHOLE, MOST_BEGUN = 2, 100


def _goals(kind: Kind) -> Iterator[tuple[str, str]]:
    """Yield the pairs of action and field that the lifecycles must cover."""
    root = spec_node(kind.name)
    altered = {
        each.name: each.property
        for each in kind.fields
        if each.property.managed
        and each.property.change in (Change.ALTER, Change.CREATE_OR_ALTER)
        and not each.property.recreate_when
    }
    for name in root.fields:
        yield "set", name
        if name not in altered or f"{kind.name}.{name}" in surroundings.ONLY_SET:
            continue
        if name in mutable(kind.name):
            yield "changed", name
        if name in removable(kind.name, root) and not altered[name].reset.keep:
            yield "removed", name


@pytest.mark.parametrize("kind", KINDS.values(), ids=lambda kind: kind.name)
async def test_lifecycles_set_change_and_remove_every_field(world: World, kind: Kind) -> None:
    record, goals = Record(), set(_goals(kind))
    rng = random.Random(kind.name)  # noqa: S311  # not for cryptography
    for number in range(MOST_BEGUN):
        left = sorted({name for _, name in (goals - record.fields or goals)})
        # Sometimes request a single field, because fields can conflict with each other.
        wanted = rng.sample(left, 1 if number % 3 == 2 else len(left))
        await record.live(world, kind, f"{kind.name}/{number}", wanted)
        assert not record.failures, record.failures[0]
        if goals <= record.fields and record.whole >= FEWEST_WHOLE:
            return
    pytest.fail(f"{record.whole} whole lives, none with {sorted(goals - record.fields)}; refused: {record.refused}")


@pytest.mark.parametrize(
    ("mistake", "found"),
    [
        pytest.param({"sql": "AUTO_STOP"}, "invalid property", id="a keyword that Snowflake doesn't know"),
        pytest.param({"observe": lambda seen: seen.row["max_cluster_count"]}, "NotConverging", id="another column"),
        pytest.param({"observe": lambda _seen: UNKNOWN}, "never compared", id="a column that isn't there"),
        pytest.param({"reset": UNSET}, "autoSuspend is 0, in a new object 600", id="a reset to something else"),
    ],
)
async def test_mistake_in_kind_declaration_is_detected(
    world: World, monkeypatch: pytest.MonkeyPatch, mistake: dict[str, Any], found: str
) -> None:
    kind, record = KINDS["Warehouse"], Record()
    fields = (
        replace(each, property=replace(each.property, **mistake)) if each.name == "autoSuspend" else each
        for each in kind.fields
    )
    monkeypatch.setitem(vars(kind), "fields", tuple(fields))
    for number in range(MOST_BEGUN):
        await record.live(world, kind, str(number), ["autoSuspend"])
        if any(found in each for each in record.failures):
            return
    pytest.fail(f"not found in {record}")
