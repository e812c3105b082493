"""Prevent user lockouts by serializing logins per user and not retrying rejected credentials.

Repeated login failures lock a Snowflake user for all clients. A credential is identified by the versions of its
ProviderConfig and Secret. Nothing derived from the secret leaves the process, because a password hash could be used to
guess the password. Any update to the Secret therefore counts as a change, which lets users force a retry.
"""

from __future__ import annotations

import asyncio
import base64
import hashlib
import json
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial

from pydantic import TypeAdapter, ValidationError

from freehold.snowflake import metrics
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.errors import CredentialsRefused, NotTried
from freehold.snowflake.settings import ConnectionSettings
from freehold.turns import LocalTurns, Turns

QUIET = timedelta(minutes=30)
"""Time before rejected credentials are retried. They may have been fixed in Snowflake, which we cannot observe."""

PATIENCE = timedelta(minutes=2)
"""Maximum wait for other logins of the same user."""

_KEPT = 50
"""Rejections kept per user, across all ProviderConfigs and all attempts within `RETRY_INTERVAL`."""


@dataclass(frozen=True, slots=True)
class Refusal:
    """A rejected login, serialized to share it with other processes.

    Attributes:
        revision: Revision of the connection settings that were rejected.
        at: Time of the rejection.
        number: Snowflake error number.
    """

    revision: str
    at: datetime
    message: str
    number: int | None
    error_class: ErrorClass

    @property
    def error(self) -> CredentialsRefused:
        return CredentialsRefused(self.message, number=self.number, error_class=self.error_class)


_NOTE = TypeAdapter(tuple[Refusal, ...])


class Guard:
    """Allows one login at a time per user and suppresses logins that are known to fail."""

    def __init__(self, turns: Turns | None = None) -> None:
        """`locks` are shared by all processes that log in as the same users. The default covers only this process."""
        self._turns = turns or LocalTurns()
        # Local copy, in case the lock annotation could not be written or was deleted.
        self._refused: dict[str, tuple[Refusal, ...]] = {}

    @asynccontextmanager
    async def attempt(self, settings: ConnectionSettings) -> AsyncIterator[None]:
        """Hold the user's login lock for the duration of the context, and record a rejected login.

        Raises:
            CredentialsRefused: The same settings were rejected recently.
            LoginNotAttempted: Waiting for the lock timed out.
        """
        name = _name(settings)
        heed = partial(self._heed, name, settings)
        heed("")
        async with AsyncExitStack() as stack:
            try:
                async with asyncio.timeout(PATIENCE.total_seconds()):
                    turn = await stack.enter_async_context(self._turns.turn(name, heed))
            except TimeoutError:
                raise NotTried(
                    f"other log-ins to account {settings.account} as the same user take too long: this one waits for "
                    "its turn",
                    error_class=ErrorClass.TRANSIENT,
                ) from None
            try:
                yield
            except CredentialsRefused as error:
                turn.note = self._remember(name, settings, error)
                raise

    async def check(self, settings: ConnectionSettings) -> None:
        """Check that no process has recently had these settings rejected.

        Raises:
            CredentialsRefused: The settings were rejected and must not be retried yet.
        """
        name = _name(settings)
        self._heed(name, settings, await self._turns.note(name))

    def _heed(self, name: str, settings: ConnectionSettings, note: str) -> None:
        known = dict.fromkeys((*self._refused.pop(name, ()), *_refusals(note)))
        recent = tuple(each for each in known if self._turns.now - each.at < QUIET)
        if recent:
            self._refused[name] = recent
        for each in recent:
            if each.revision == settings.revision:
                metrics.WITHHELD_LOGINS.inc()
                raise each.error

    def _remember(self, name: str, settings: ConnectionSettings, error: CredentialsRefused) -> str:
        """Record a rejection and return the lock annotation that shares it with other processes."""
        new = Refusal(settings.revision, self._turns.now, error.message, error.number, error.error_class)
        self._refused[name] = (*self._refused.get(name, ()), new)[-_KEPT:]
        return _NOTE.dump_json(self._refused[name]).decode()


def _name(settings: ConnectionSettings) -> str:
    """Return the lock name for a user of an account. If no user is set, the ProviderConfig takes its place."""
    who = settings.user.upper() if settings.user else settings.provider
    user = json.dumps([settings.host.lower(), settings.account.upper(), who]).encode()
    return "login-" + base64.b32encode(hashlib.sha256(user).digest()).decode().lower().rstrip("=")


def _refusals(note: str) -> tuple[Refusal, ...]:
    """Parse a lock annotation. An unknown format, written by another version, yields no rejections."""
    try:
        return _NOTE.validate_json(note) if note else ()
    except ValidationError:
        return ()
