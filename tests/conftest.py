"""What all tests have in common."""

from __future__ import annotations

import gc

import hypothesis

# The machines that run the tests are shared: how long an example takes tells of their other users.
hypothesis.settings.register_profile("freehold", deadline=None)
hypothesis.settings.load_profile("freehold")

# With the default of 700 allocations, a tenth of the CPU time goes to garbage collection.
gc.set_threshold(50_000)


def pytest_collection_finish() -> None:
    """Exclude the imported modules and the collected tests from garbage collection."""
    gc.freeze()
