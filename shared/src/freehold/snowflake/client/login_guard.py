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

from freehold.base.locks import LocalLocks, Locks
from freehold.snowflake.client import metrics
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import CredentialsRefused, LoginNotAttempted
from freehold.snowflake.client.settings import ConnectionSettings

RETRY_INTERVAL = timedelta(minutes=30)
"""Time before rejected credentials are retried. They may have been fixed in Snowflake, which we cannot observe."""

LOCK_TIMEOUT = timedelta(minutes=2)
"""Maximum wait for other logins of the same user."""

_MAX_REJECTIONS = 50
"""Rejections kept per user, across all ProviderConfigs and all attempts within `RETRY_INTERVAL`."""


@dataclass(frozen=True, slots=True)
class LoginRejection:
    """A rejected login, serialized for other processes. `revision` is that of the rejected settings."""

    revision: str
    at: datetime
    message: str
    number: int | None
    error_class: ErrorClass

    @property
    def error(self) -> CredentialsRefused:
        return CredentialsRefused(self.message, number=self.number, error_class=self.error_class)


_REJECTIONS_ADAPTER = TypeAdapter(tuple[LoginRejection, ...])


class LoginGuard:
    """Allows one login at a time per user and suppresses logins that are known to fail."""

    def __init__(self, locks: Locks | None = None) -> None:
        """`locks` are shared by all processes that log in as the same users. The default covers only this process."""
        self._locks = locks or LocalLocks()
        # Local copy, in case the lock annotation could not be written or was deleted.
        self._rejections: dict[str, tuple[LoginRejection, ...]] = {}

    @asynccontextmanager
    async def attempt(self, settings: ConnectionSettings) -> AsyncIterator[None]:
        """Hold the user's login lock for the duration of the context, and record a rejected login.

        Raises:
            CredentialsRefused: The same settings were rejected recently.
            LoginNotAttempted: Waiting for the lock timed out.
        """
        name = _lock_name(settings)
        check_annotation = partial(self._raise_if_rejected, name, settings)
        check_annotation("")
        async with AsyncExitStack() as stack:
            try:
                async with asyncio.timeout(LOCK_TIMEOUT.total_seconds()):
                    lock = await stack.enter_async_context(self._locks.lock(name, check_annotation))
            except TimeoutError:
                raise LoginNotAttempted(
                    f"timed out waiting for other logins of the same user to account {settings.account}",
                    error_class=ErrorClass.TRANSIENT,
                ) from None
            try:
                yield
            except CredentialsRefused as error:
                lock.annotation = self._record_rejection(name, settings, error)
                raise

    async def check(self, settings: ConnectionSettings) -> None:
        """Raise CredentialsRefused if these settings were recently rejected in any process."""
        name = _lock_name(settings)
        self._raise_if_rejected(name, settings, await self._locks.read_annotation(name))

    def _raise_if_rejected(self, name: str, settings: ConnectionSettings, annotation: str) -> None:
        known = dict.fromkeys((*self._rejections.pop(name, ()), *_parse_rejections(annotation)))
        recent = tuple(each for each in known if self._locks.now - each.at < RETRY_INTERVAL)
        if recent:
            self._rejections[name] = recent
        for each in recent:
            if each.revision == settings.revision:
                metrics.SUPPRESSED_LOGINS.inc()
                raise each.error

    def _record_rejection(self, name: str, settings: ConnectionSettings, error: CredentialsRefused) -> str:
        """Record a rejection and return the lock annotation that shares it with other processes."""
        rejection = LoginRejection(settings.revision, self._locks.now, error.message, error.number, error.error_class)
        self._rejections[name] = (*self._rejections.get(name, ()), rejection)[-_MAX_REJECTIONS:]
        return _REJECTIONS_ADAPTER.dump_json(self._rejections[name]).decode()


def _lock_name(settings: ConnectionSettings) -> str:
    """Return the lock name for a user of an account. If no user is set, the ProviderConfig takes its place."""
    principal = settings.user.upper() if settings.user else settings.provider
    user = json.dumps([settings.host.lower(), settings.account.upper(), principal]).encode()
    return "login-" + base64.b32encode(hashlib.sha256(user).digest()).decode().lower().rstrip("=")


def _parse_rejections(annotation: str) -> tuple[LoginRejection, ...]:
    """Parse a lock annotation. An unknown format, written by another version, yields no rejections."""
    try:
        return _REJECTIONS_ADAPTER.validate_json(annotation) if annotation else ()
    except ValidationError:
        return ()
