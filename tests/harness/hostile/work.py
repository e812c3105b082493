"""Work as the number of calls of each function, including built-in ones. Unlike time, it is the same on any machine."""

from __future__ import annotations

import cProfile
from collections import Counter
from collections.abc import Awaitable, Callable

FACTORS = (1, 4)
"""The sizes of the two inputs that `superlinear` compares."""


async def superlinear(run: Callable[[int], Awaitable[None]]) -> list[str]:
    """Return the functions whose calls grow faster than the input when `run` gets the factor 4 instead of 1.

    Build the inputs beforehand. All work in `run` counts, also work that is only done once.
    """

    async def work(factor: int) -> Counter[object]:
        with cProfile.Profile() as profile:
            await run(factor)
        return Counter({each.code: each.callcount for each in profile.getstats()})

    small, large = [await work(factor) for factor in FACTORS]
    # Sorting grows about 7 times, and quadratic work 16 times. A function that only one size reaches is ignored.
    grown = (code for code in small if large[code] > 9 * small[code] + 50)
    return [f"{getattr(code, 'co_qualname', code)}: {small[code]} calls, then {large[code]}" for code in grown]
