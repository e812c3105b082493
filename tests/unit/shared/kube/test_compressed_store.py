"""Compressed storage of cached objects."""

from __future__ import annotations

import tracemalloc

import orjson

from freehold.kube.informer import CompressedStore
from freehold.kube.objects import Object

TABLE = Object({"spec": {"columns": [{"name": f"COLUMN_{number}", "type": "NUMBER"} for number in range(30)]}})


def test_object_round_trips_and_uses_less_memory_than_its_json() -> None:
    store, keys = CompressedStore(), [("n", str(number)) for number in range(1000)]
    tracemalloc.start()
    try:
        store.update(dict.fromkeys(keys, TABLE))
        allocated, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert list(store.values()) == [TABLE] * len(keys)
    assert allocated / len(keys) < len(orjson.dumps(TABLE.raw))


def test_content_that_objects_share_is_stored_once() -> None:
    store, spec = CompressedStore(), {f"field{number}": str(7**number) for number in range(60)}
    for name in ("first", "second"):
        store["team", name] = Object({"metadata": {"name": name}, "spec": spec})
    del store["team", "first"]
    assert store["team", "second"].raw == {"metadata": {"name": "second"}, "spec": spec}
    assert len(store._compressed["team", "second"]) < 200
