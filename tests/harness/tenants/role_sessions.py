"""An estate whose sessions have the role that their settings name, for tests of useRole."""

from __future__ import annotations

import itertools
from contextlib import suppress

from freehold.base import sql
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.client.session import Session
from freehold.snowflake.client.settings import ConnectionSettings
from tests.harness.fakes.emulated_account import DirectConnection, InterceptedClient, SqlConnection
from tests.harness.fakes.estate import Estate


class _Client(InterceptedClient):
    estate: Estate

    async def _open_session(self, settings: ConnectionSettings) -> Session:
        usual = self.estate.role
        self.estate.role = settings.role or usual
        try:
            return await super()._open_session(settings)
        finally:
            self.estate.role = usual


class RoleSessions(Estate):
    """As in Snowflake, a session has no warehouse if its role may not use it."""

    user: str | None = None

    async def connect(self) -> SqlConnection:
        connection = DirectConnection(self._engine, self.role, self.user)
        if self.warehouse:
            with suppress(SnowflakeError):
                await connection.execute(sql.sql("USE WAREHOUSE {name}", name=sql.identifier(self.warehouse)))
        return connection

    def client(self) -> InterceptedClient:
        client = _Client(self, self._execute, itertools.count(0.0, 0.001).__next__)
        client.estate = self
        return client
