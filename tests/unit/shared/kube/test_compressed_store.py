"""Compressed storage of cached objects."""

from __future__ import annotations

import hashlib
import tracemalloc
from pathlib import Path

import orjson
import pytest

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
    stored = store._compressed["team", "second"]
    assert isinstance(stored, bytes)
    assert len(stored) < 200


def test_only_a_small_unchanged_object_is_shared_between_reads() -> None:
    store, large = CompressedStore(), Object({"spec": {"statement": "x" * 10_000}})
    store["n", "a"] = TABLE
    assert store["n", "a"] is store["n", "a"]
    store["n", "a"] = large
    assert store["n", "a"] == large
    assert store["n", "a"] is not store["n", "a"]


def _incompressible(number: int) -> Object:
    return Object({"spec": {"statement": hashlib.shake_128(bytes(number)).hexdigest(20_000 + number)}})


def test_large_objects_take_no_memory() -> None:
    store = CompressedStore()
    store["n", "0"] = _incompressible(0)
    tracemalloc.start()
    try:
        for number in range(20):
            store["n", str(number)] = _incompressible(number)
        allocated, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert allocated < 20 * 1024
    assert list(store.values()) == [_incompressible(number) for number in range(20)]


def test_file_space_of_changed_and_deleted_objects_is_reused() -> None:
    store = CompressedStore()
    store["n", "kept"] = _incompressible(0)
    for number in range(1, 9):
        store["n", "changed"] = store["n", "deleted"] = _incompressible(number)
        del store["n", "deleted"]
    assert list(store.values()) == [_incompressible(0), _incompressible(8)]
    assert store._file._end == 3 * 32 * 1024


def test_object_is_cached_without_a_temporary_directory(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path / "missing"))
    store = CompressedStore()
    store["n", "a"] = _incompressible(0)
    assert store["n", "a"] == _incompressible(0)
