"""A cache for parsers, because the checks and the plan of one resource parse each of its values many times."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import TypeVar

T = TypeVar("T")

_MAX_LENGTH = 320 * 1024
"""Total length of the cached texts, in characters. Both versions of a spec that the webhook checks in full fit."""
_ENTRY_LENGTH = 24
"""Length that is added for each text, to limit the number of short ones."""

_CLEAR_FUNCTIONS: list[Callable[[], None]] = []


def clear_text_caches() -> None:
    """Release the memory of all caches, when the resource that filled them is no longer needed."""
    for clear in _CLEAR_FUNCTIONS:
        clear()


def text_cache(parse: Callable[[str], T]) -> Callable[[str], T]:
    """Cache the immutable results of a pure function. Unlike with `lru_cache`, the limit is the length of the texts.

    A full cache is emptied, and one text above the limit is cached by itself. Threads may share the cache.
    """
    results: dict[str, T] = {}
    length = 0

    def clear() -> None:
        nonlocal length
        results.clear()
        length = 0

    _CLEAR_FUNCTIONS.append(clear)

    @wraps(parse)
    def cached(text: str) -> T:
        nonlocal length
        if (result := results.get(text)) is not None:
            return result
        if length + len(text) > _MAX_LENGTH:
            clear()
        results[text] = result = parse(text)
        length += len(text) + _ENTRY_LENGTH
        return result

    return cached
