"""Tests for the cache through which the grant rules and roles of a process share listings."""

from __future__ import annotations

from functools import partial

from freehold.snowflake.observer.object_listings import SharedReads


async def test_large_results_do_not_evict_the_many_small_ones() -> None:
    cache, sent = SharedReads[int](lambda size: size, capacity=100), list[str]()
    sizes = {**{f"small {number}": 1 for number in range(20)}, "large 1": 70, "large 2": 60, "last": 1}

    async def read(key: str) -> int:
        sent.append(key)
        return sizes[key]

    for key in sizes:
        await cache.get(key, 0, partial(read, key))
    sent.clear()
    for key in sizes:
        await cache.get(key, 0, partial(read, key))
    assert sent == ["large 1"]
