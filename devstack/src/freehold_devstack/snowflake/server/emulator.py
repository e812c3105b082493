"""The assembled emulator, used by tests as an async context manager and by the command line."""

import asyncio
import secrets
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from types import TracebackType
from typing import Self

from aiohttp import web

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.issuer import ISSUER_PATH, Issuer
from freehold_devstack.snowflake.auth.trusted_keys import TrustedIssuers
from freehold_devstack.snowflake.catalog.metering import Usage
from freehold_devstack.snowflake.catalog.sessions import Session, SessionStore
from freehold_devstack.snowflake.engine.engine import Engine
from freehold_devstack.snowflake.engine.faults import FaultInjector
from freehold_devstack.snowflake.engine.journal import Journal, JournalEntry
from freehold_devstack.snowflake.engine.seed import Seed, SeedAccount
from freehold_devstack.snowflake.engine.state import StateFile
from freehold_devstack.snowflake.server.control import ControlApi
from freehold_devstack.snowflake.server.http import DriverApi
from freehold_devstack.snowflake.server.storage import ResultStorage
from freehold_devstack.snowflake.server.tls import Certificate
from freehold_devstack.snowflake.sql.results import ResultSet

MAX_BODY_BYTES = 16 * 1024**2
DETACHED_CHECK_SECONDS = 0.25
"""Interval between checks for detached queries."""


class SkewedClock:
    """The emulator's clock, with an adjustable skew.

    Attributes:
        skew: Seconds by which the clock is ahead. Negative if it is behind.
    """

    def __init__(self, clock: Callable[[], float]) -> None:
        self.skew: float = 0
        self._clock = clock

    def __call__(self) -> float:
        return self._clock() + self.skew


class SnowflakeEmulator:
    """A Snowflake emulator that serves requests while its context is entered.

    Args:
        seed: The accounts and their initial contents.
        certificate: The TLS server certificate.
        host, port: The listen address. Port 0 selects a free port.
        storage_host: Host name from which clients download large results. See `ResultStorage`.
        state: File that persists the state across restarts. A non-empty file takes precedence over the seed.
        control_token: Bearer token for /devstack. Random by default.
        clock: Returns seconds since the Unix epoch.
        session_validity: Lifetime of a session token, in seconds.
        master_validity: Idle timeout of a session, in seconds.
        answer_within: Seconds after which a running statement gets an "in progress" response.
        detached_after: Seconds after which a detached query is aborted, if ABORT_DETACHED_QUERY is set.

    Raises:
        ValueError: Two seed accounts share a name, a seed statement failed, or the state file is invalid.

    Attributes:
        clock: The emulator's clock, which can be skewed.
        issuer: The built-in test issuer, or None if the seed defines none.
    """

    def __init__(
        self,
        seed: Seed,
        certificate: Certificate,
        *,
        host: str = "127.0.0.1",
        port: int = 0,
        storage_host: str | None = None,
        state: Path | None = None,
        control_token: str | None = None,
        clock: Callable[[], float] = time.time,
        session_validity: float = 3600,
        master_validity: float = 14400,
        answer_within: float = 45,
        detached_after: float = 300,
    ) -> None:
        self.host = host
        self.certificate = certificate
        self.control_token = control_token or secrets.token_urlsafe(32)
        self.clock = SkewedClock(clock)
        self._port = port
        self._state = None if state is None else StateFile(state)
        issuers = TrustedIssuers({url: map(jws.read_jwk, key_set.keys) for url, key_set in seed.issuers.items()})
        self.issuer = None if seed.issuer is None else Issuer(seed.issuer.url, seed.issuer.clients_by_id(), clock=clock)
        if self.issuer is not None:
            issuers.trust(self.issuer.url, self.issuer.public_key)
        issuers.aws_credentials |= seed.aws_access_keys
        self._engine = Engine(clock=self.clock, issuers=issuers, state=self._state, detached_after=detached_after)
        try:
            self._engine.add_accounts(*seed.accounts)
        except ValueError:
            if self._state is not None:
                self._state.close()
            raise
        self._sessions = SessionStore(self.clock, validity=session_validity, master_validity=master_validity)
        storage = ResultStorage(storage_host, certificate.dns_names())
        server = DriverApi(self._engine, self._sessions, storage, clock=self.clock, answer_within=answer_within)
        control = ControlApi(self._engine, self.clock, self.control_token)
        app = web.Application(client_max_size=MAX_BODY_BYTES)
        app.add_routes([*server.routes(), *storage.routes(), *control.routes()])
        app.add_routes(self.issuer.routes(ISSUER_PATH) if self.issuer else ())
        # Cancel a handler when its connection closes, so that detached queries can be detected.
        self._runner = web.AppRunner(app, access_log=None, shutdown_timeout=1, handler_cancellation=True)
        self._abort_task: asyncio.Task[None] | None = None

    @property
    def port(self) -> int:
        """The listening port. Available only while the context is entered."""
        address: tuple[str, int] = self._runner.addresses[0]
        return address[1]

    @property
    def journal(self) -> Journal:
        return self._engine.journal

    @property
    def faults(self) -> FaultInjector:
        return self._engine.faults

    def effects(self, entry: JournalEntry) -> list[str]:
        """Return the changes that a statement made. See `freehold_devstack.snowflake.catalog.effects`."""
        return self._engine.effects(entry)

    def sql(self, sql: str, *, role: str, user: str | None = None, account: str | None = None) -> ResultSet:
        """Run a statement as an external user. See `Engine.run_as`."""
        return self._engine.run_as(sql, role=role, user=user, account=account)

    def add_account(self, account: SeedAccount) -> None:
        """Add an account.

        Raises:
            ValueError: An account with this name already exists.
        """
        self._engine.add_accounts(account)

    def usage(self, account: str | None = None) -> Usage:
        """Return the consumption of an account, by default of the first."""
        return self._engine.usage(account)

    def run_ci_job(self, account: str) -> None:
        """Replace the oldest database of a used account's CI job."""
        self._engine.run_ci_job(account)

    def session(self, session_id: int) -> Session:
        """Return a server-side session. Tests can change its role, secondary roles and parameters.

        Raises:
            KeyError: The session does not exist or has ended.
        """
        return self._sessions.by_id(session_id)

    async def _abort_detached_loop(self) -> None:
        while True:
            await asyncio.sleep(DETACHED_CHECK_SECONDS)
            self._engine.abort_detached()

    async def __aenter__(self) -> Self:
        await self._runner.setup()
        site = web.TCPSite(self._runner, self.host, self._port, ssl_context=self.certificate.server_context())
        try:
            await site.start()
        except OSError:
            await self.__aexit__(None, None, None)
            raise
        self._abort_task = asyncio.create_task(self._abort_detached_loop())
        return self

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        if self._abort_task is not None:
            self._abort_task.cancel()
            with suppress(asyncio.CancelledError):
                await self._abort_task
        await self._engine.close()
        await self._close_connections()
        if self._state is not None:
            self._state.close()

    async def _close_connections(self) -> None:
        """Abort all connections. A graceful close would wait for the clients, and could outlast the event loop."""
        connections = () if self._runner.server is None else self._runner.server.connections
        transports = [connection.transport for connection in connections if connection.transport is not None]
        await self._runner.cleanup()
        for transport in transports:
            # Python 3.11.2 (Debian 12) raises this if a TLS transport is closed twice. Later versions do not.
            with suppress(AttributeError):
                transport.abort()
        await asyncio.sleep(0)
