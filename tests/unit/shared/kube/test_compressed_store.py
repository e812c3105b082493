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
