"""Random faults between the controllers and Snowflake, injected in the emulator."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Mapping
from random import Random
from typing import Any

from tests.harness.processes.emulator import EmulatorProcess

ACCOUNT = "DEVSTACK"

_STATEMENTS = ("^(CREATE|ALTER|DROP)", "^(SHOW|DESC)", "^(?!LOGIN)")
_LOGIN = ("^LOGIN",)

_OUTAGE_SECONDS = 12.0

FAULTS: Mapping[str, tuple[tuple[str, ...], str, Mapping[str, Any]]] = {
    "lost before execution": (_STATEMENTS, "drop-before", {}),
    "lost after execution": (_STATEMENTS, "drop-after", {}),
    "lost, executed late": (_STATEMENTS, "drop-during", {"seconds": 1}),
    "hanging": (_STATEMENTS, "hang", {}),
    "slow": (_STATEMENTS, "delay", {"seconds": 1, "distribution": "exponential"}),
    "throttled": (_STATEMENTS, "http", {"status": 429, "retry_after": 1}),
    "unavailable": (_STATEMENTS, "http", {"status": 503}),
    "token expired": (_STATEMENTS, "expire-token", {}),
    "session ended": (_STATEMENTS, "lose-session", {}),
    "refused": (_STATEMENTS, "error", {"number": 3001, "sqlstate": "42501", "message": "Insufficient privileges."}),
    "internal error": (_STATEMENTS, "error", {"number": 603, "sqlstate": "XX000", "message": "Internal error."}),
    "login lost": (_LOGIN, "drop-before", {}),
    "login unavailable": (_LOGIN, "http", {"status": 503}),
    "login slow": (_LOGIN, "delay", {"seconds": 2}),
}
"""Statement patterns, action and options of each fault, by name."""


class SoakFaults:
    """Injects the faults of a soak test.

    Attributes:
        counts: Number of injected faults, by name.
    """

    def __init__(self, emulator: EmulatorProcess, random: Random) -> None:
        self.counts: Counter[str] = Counter()
        self._emulator = emulator
        self._random = random
        self._lock = asyncio.Lock()

    async def inject(self) -> None:
        """Inject a random fault into the next statements or logins, replacing any fault that has not triggered yet."""
        name = self._random.choice(list(FAULTS))
        patterns, action, options = FAULTS[name]
        times = self._random.randint(1, 2)
        pattern = self._random.choice(patterns)
        # Logins are rare. Their faults would accumulate and then all hit the next client that reconnects.
        async with self._lock:
            await asyncio.to_thread(self._emulator.clear_faults)
            await asyncio.to_thread(lambda: self._emulator.fault(pattern, action, times=times, **options))
        self.counts[name] += 1

    async def outage(self) -> None:
        """Freeze the account for long enough that all controllers notice."""
        async with self._lock:  # clearing faults would end the outage
            await asyncio.to_thread(self._emulator.control.freeze, ACCOUNT)
            await asyncio.sleep(_OUTAGE_SECONDS)
            await asyncio.to_thread(self._emulator.control.thaw, ACCOUNT)

    async def clear(self) -> None:
        """Clear all faults."""
        await asyncio.to_thread(self._emulator.clear_faults)
