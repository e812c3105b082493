"""Settings and a stub connection for the tests of the Snowflake client."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass, field, replace

from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.provider.config import RateLimit

SETTINGS = ConnectionSettings("team/default", "ACME-MAIN", "h", 443, "U", "R", None, Password("Secret", "one"))


@dataclass
class StubConnection:
    """The part of a connection that the pool uses: `lost` and `close`."""

    lost: bool = False
    closed: asyncio.Event = field(default_factory=asyncio.Event)

    async def close(self) -> None:
        self.closed.set()


ACCOUNT_KEY = "AWS_EU_CENTRAL_1.XY12345"
VERIFIED_SETTINGS = replace(SETTINGS, account_key=ACCOUNT_KEY)
HIGH_LIMIT = RateLimit(rate=10_000, burst=10_000)
