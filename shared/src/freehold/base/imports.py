"""Helpers that reduce the CPU time of imports at the start of a process."""

from __future__ import annotations

import gc
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

_COLLECTION_THRESHOLD = 2_000_000
"""Number of new objects that starts a garbage collection. Imports and a plan of average size create fewer."""


@contextmanager
def rare_collections() -> Iterator[None]:
    """Collect garbage rarely within the context, and exclude all surviving objects from later collections.

    Imports create many objects and free almost none. By default the collector scans them repeatedly, and again at exit.
    Use this once in a process, in its entry point. The collector stays enabled, so a whole CLI command can run in it.
    """
    thresholds = gc.get_threshold()
    gc.set_threshold(_COLLECTION_THRESHOLD)
    try:
        yield
    finally:
        gc.freeze()
        gc.set_threshold(*thresholds)


@contextmanager
def hidden_modules(*names: str) -> Iterator[None]:
    """Make imports of these modules raise ImportError within the context, unless they are already imported.

    Use it around the import of a library that loads its optional dependencies whenever they are installed.
    """
    hidden = [name for name in names if name not in sys.modules]
    modules: dict[str, Any] = sys.modules
    modules.update(dict.fromkeys(hidden))
    try:
        yield
    finally:
        for name in hidden:
            del modules[name]
