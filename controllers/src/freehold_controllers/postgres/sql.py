"""SQL to PostgreSQL: the two things that steps ask of a server, and psycopg doing them over verified TLS."""

from __future__ import annotations

import asyncio
import os
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any, Protocol

import psycopg

from freehold.postgres import sqlstates
from freehold.postgres.connection import PORT
from freehold.postgres.credentials import SUPERUSER
from freehold.sql import Sql

_CONNECTING, _SILENCE = 5, 10
"""Seconds that a server has to let us in, and after which a connection whose packets are lost counts as dead."""

_SETTINGS = {
    # Whoever owns a database can preset these for all its sessions, and so have the superuser run code of theirs.
    "search_path": "pg_catalog,pg_temp",
    "role": "none",
    "default_transaction_read_only": "off",
    # No tenant's open transaction holds up the others for long.
    "lock_timeout": "2s",
    "statement_timeout": "60s",
}

_LONGEST = 90
"""Seconds that a connection lasts at most: a commit that waits for standbys knows no statement_timeout."""


@dataclass(frozen=True, slots=True)
class Login:
    """How the superuser reaches a primary.

    Attributes:
        host: DNS name, which the server's certificate has to hold.
        password: the superuser's.
        ca: PEM certificate of the authority that has signed the server's.
        port: TCP port.
    """

    host: str
    password: str = field(repr=False)
    ca: str = field(repr=False)
    port: int = PORT


class SqlError(Exception):
    """A server refused, or didn't answer. It holds no word of the server's: these quote names and values.

    Attributes:
        sqlstate: why; None where there was no answer.
    """

    def __init__(self, sqlstate: str | None) -> None:
        super().__init__(sqlstate)
        self.sqlstate = sqlstate


class Servers(Protocol):
    """PostgreSQL's servers. Both methods raise `SqlError`."""

    async def rows(self, login: Login, database: str, query: Sql) -> Sequence[Sequence[Any]]:
        """What a query answers with in a database."""

    async def run(self, login: Login, database: str, statements: Sequence[Sql]) -> None:
        """Run statements in a database, all or none. A single one may be such as can't run in a transaction block."""


class Psycopg:
    """`Servers` by psycopg. Each call has a connection of its own, so that none leads to a former primary."""

    def __init__(self, fence: Callable[[], None]) -> None:
        """
        Args:
            fence: called once connected, right before anything is sent; raises when it must not be.
        """
        self._fence = fence

    async def rows(self, login: Login, database: str, query: Sql) -> Sequence[Sequence[Any]]:
        """See `Servers`."""
        async with _connected(login, database) as connection:
            self._fence()
            return await (await connection.execute(query.text.encode())).fetchall()

    async def run(self, login: Login, database: str, statements: Sequence[Sql]) -> None:
        """See `Servers`."""
        async with _connected(login, database) as connection:
            self._fence()
            # What is sent at once is one transaction ("Multiple Statements in a Simple Query").
            await connection.execute(";\n".join(each.text for each in statements).encode())


@asynccontextmanager
async def _connected(login: Login, database: str) -> AsyncIterator[psycopg.AsyncConnection]:
    try:
        async with asyncio.timeout(_LONGEST), await _connect(login, database) as connection:
            yield connection
    except psycopg.Error as error:
        raise SqlError(error.sqlstate or sqlstates.of_connecting(str(error))) from None
    except TimeoutError:
        raise SqlError(None) from None


async def _connect(login: Login, database: str) -> psycopg.AsyncConnection:
    # libpq takes the authority from a file alone, and our file system is read-only.
    with os.fdopen(os.memfd_create("ca.crt"), "wb", buffering=0) as authority:
        authority.write(login.ca.encode())
        return await psycopg.AsyncConnection.connect(
            host=login.host,
            port=login.port,
            dbname=database,
            user=SUPERUSER,
            password=login.password,
            sslmode="verify-full",
            sslrootcert=f"/proc/self/fd/{authority.fileno()}",
            gssencmode="disable",
            # A standby's catalogue may be behind, and would have a database missing that is there.
            target_session_attrs="primary",
            connect_timeout=_CONNECTING,
            keepalives_idle=_CONNECTING,
            keepalives_interval=1,
            tcp_user_timeout=_SILENCE * 1000,
            application_name="freehold",
            client_encoding="UTF8",
            options=" ".join(f"-c {name}={value}" for name, value in _SETTINGS.items()),
            autocommit=True,
        )
