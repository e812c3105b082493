"""Work on large inputs."""

from __future__ import annotations

import sys

from freehold.base.large_inputs import MAX_SMALL_KIB, without_blocking


async def test_switch_interval_is_short_only_during_work_on_a_large_input() -> None:
    before = sys.getswitchinterval()
    assert await without_blocking(sys.getswitchinterval, "x" * MAX_SMALL_KIB * 1024) < before
    assert await without_blocking(sys.getswitchinterval, "x") == before
