"""Prevent user lockouts by serializing logins per user and not retrying rejected credentials.

Repeated login failures lock a Snowflake user for all clients. A credential is identified by the versions of its
ProviderConfig and Secret. Nothing derived from the secret leaves the process, because a password hash could be used to
guess the password. Any update to the Secret therefore counts as a change, which lets users force a retry.

Each namespace has its own locks and rejections, so it cannot delay or suppress the logins of another. It could still
lock another namespace's user by editing its Secret, so its wrong passwords for such a user are limited. Only a
namespace's own failures count against it, and it does not matter who logged in first.
"""

from __future__ import annotations

import asyncio
import base64
import hashlib
import json
from collections.abc import AsyncIterator, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial

from pydantic import TypeAdapter, ValidationError

from freehold.base.locks import AnnotationCheck, HeldLock, LocalLocks, Locks
from freehold.snowflake.client import metrics
from freehold.snowflake.client.credentials import KeyPair, Password, ProgrammaticAccessToken
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import CredentialsRefused, LoginAttemptsSpent, LoginNotAttempted
from freehold.snowflake.client.settings import ConnectionSettings

RETRY_INTERVAL = timedelta(minutes=30)
"""Time before rejected credentials are retried. They may have been fixed in Snowflake, which we cannot observe."""

LOCK_TIMEOUT = timedelta(minutes=2)
"""Maximum wait for other logins of the same user."""

MAX_WRONG_PASSWORDS = 3
"""Wrong passwords or tokens that one namespace may send for another namespace's user within `WRONG_PASSWORD_PERIOD`.

By default, Snowflake locks a user after five consecutive failures (PASSWORD_MAX_RETRIES in CREATE PASSWORD POLICY).
"""

WRONG_PASSWORD_PERIOD = timedelta(hours=24)

_USER_LOCKED = 390102
"""Error number of a login to a locked user. Someone else may have caused it, so it is not a wrong password."""

_MAX_REJECTIONS = 50
"""Rejections kept per user, across the ProviderConfigs of a namespace and all attempts within `RETRY_INTERVAL`."""


@dataclass(frozen=True, slots=True)
class LoginRejection:
    """A rejected login, serialized for other processes. `revision` and `address` are those of its settings."""

    revision: str
    at: datetime
    message: str
    number: int | None
    error_class: ErrorClass
    address: str = ""

    @property
    def error(self) -> CredentialsRefused:
        return CredentialsRefused(self.message, number=self.number, error_class=self.error_class)


_REJECTIONS_ADAPTER = TypeAdapter(tuple[LoginRejection, ...])


class LoginGuard:
    """Allows one login at a time per user and suppresses logins that are known to fail."""

    def __init__(self, locks: Locks | None = None, is_limited: Callable[[str, str], bool] = lambda *_: False) -> None:
        """`locks` are shared by all processes that log in as the same users. The default covers only this process.

        `is_limited` takes a namespace and a login name, and returns True if `MAX_WRONG_PASSWORDS` applies.
        """
        self._is_limited = is_limited
        self._locks = locks or LocalLocks()
        # Local copy, in case the lock annotation could not be written or was deleted.
        self._rejections: dict[str, tuple[LoginRejection, ...]] = {}

    @asynccontextmanager
    async def attempt(self, settings: ConnectionSettings) -> AsyncIterator[None]:
        """Hold the user's login lock for the duration of the context, and record a rejected login.

        Raises:
            CredentialsRefused: The same settings were rejected recently, or the namespace has no attempts left.
            LoginNotAttempted: Waiting for the lock timed out.
        """
        name = _lock_name(settings)
        check_annotation = partial(self._raise_if_rejected, name, settings)
        check_annotation("")
        async with self._lock(name, settings, check_annotation) as lock, self._count_wrong_passwords(settings):
            try:
                yield
            except CredentialsRefused as error:
                lock.annotation = self._record_rejection(name, settings, error)
                raise

    @asynccontextmanager
    async def _count_wrong_passwords(self, settings: ConnectionSettings) -> AsyncIterator[None]:
        """Limit the wrong passwords of a namespace for a login name, however the account and its host are spelled."""
        can_lock = isinstance(settings.credential, Password | ProgrammaticAccessToken)
        if not (can_lock and settings.user and self._is_limited(settings.namespace, settings.user)):
            yield
            return
        name = _hashed_name("passwords", settings.namespace, settings.user.upper())
        async with self._lock(name, settings, lambda _annotation: None) as lock:
            now = self._locks.now
            wrong = tuple(each for each in _parse_rejections(lock.annotation) if now - each.at < WRONG_PASSWORD_PERIOD)
            # Retries of unchanged settings must not use up the attempts that a corrected password needs.
            if len(wrong) >= MAX_WRONG_PASSWORDS or any(each.revision == settings.revision for each in wrong):
                metrics.SUPPRESSED_LOGINS.inc()
                raise _attempts_spent(settings, wrong)
            try:
                yield
            except CredentialsRefused as error:
                if error.number != _USER_LOCKED:
                    lock.annotation = _format_rejections((*wrong, self._rejection(settings, error)))
                raise
            # A login to another account with the same login name does not reset Snowflake's count.
            lock.annotation = _format_rejections(tuple(each for each in wrong if each.address != _address(settings)))

    @asynccontextmanager
    async def _lock(self, name: str, settings: ConnectionSettings, check: AnnotationCheck) -> AsyncIterator[HeldLock]:
        async with AsyncExitStack() as stack:
            try:
                async with asyncio.timeout(LOCK_TIMEOUT.total_seconds()):
                    lock = await stack.enter_async_context(self._locks.lock(name, check))
            except TimeoutError:
                raise LoginNotAttempted(
                    f"timed out waiting for other logins of the same user to account {settings.account}",
                    error_class=ErrorClass.TRANSIENT,
                ) from None
            yield lock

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
        rejection = self._rejection(settings, error)
        self._rejections[name] = (*self._rejections.get(name, ()), rejection)[-_MAX_REJECTIONS:]
        return _format_rejections(self._rejections[name])

    def _rejection(self, settings: ConnectionSettings, error: CredentialsRefused) -> LoginRejection:
        now = self._locks.now
        return LoginRejection(
            settings.revision, now, error.message, error.number, error.error_class, _address(settings)
        )


class CommandLoginGuard(LoginGuard):
    """The guard of a short command. Once a key pair is accepted, its other roles log in at the same time."""

    def __init__(self) -> None:
        super().__init__()
        self._accepted: set[tuple[str, str]] = set()

    @asynccontextmanager
    async def attempt(self, settings: ConnectionSettings) -> AsyncIterator[None]:
        """See `LoginGuard.attempt`. After a rejection, logins are serialized again."""
        key = _lock_name(settings), settings.revision
        async with AsyncExitStack() as lock:
            await lock.enter_async_context(super().attempt(settings))
            if key in self._accepted:
                await lock.aclose()
            try:
                yield
            except CredentialsRefused:
                self._accepted.discard(key)
                raise
            if isinstance(settings.credential, KeyPair):
                self._accepted.add(key)


def _attempts_spent(settings: ConnectionSettings, wrong: tuple[LoginRejection, ...]) -> LoginAttemptsSpent:
    last = wrong[-1]
    remedy = "Correct the Secret"
    if len(wrong) >= MAX_WRONG_PASSWORDS:
        remedy = f"Wait until {wrong[0].at + WRONG_PASSWORD_PERIOD:%Y-%m-%d %H:%M} UTC"
    message = (
        f"{last.message.removesuffix('.')}. To avoid locking user {settings.user}, a namespace may send "
        f"{MAX_WRONG_PASSWORDS} wrong passwords a day, each once. {remedy}, use a key pair, or ask your Freehold "
        f"administrator to add namespace {settings.namespace} to the chart value platformNamespaces"
    )
    return LoginAttemptsSpent(message, number=last.number, error_class=last.error_class)


def _address(settings: ConnectionSettings) -> str:
    return f"{settings.account.upper()}@{settings.host.lower()}"


def _lock_name(settings: ConnectionSettings) -> str:
    """Return the lock name for a namespace and a user. If no user is set, the ProviderConfig takes its place."""
    principal = settings.user.upper() if settings.user else settings.provider
    return _hashed_name(settings.namespace, _address(settings), principal)


def _hashed_name(*parts: str) -> str:
    digest = hashlib.sha256(json.dumps(parts).encode()).digest()
    return "login-" + base64.b32encode(digest).decode().lower().rstrip("=")


def _format_rejections(rejections: tuple[LoginRejection, ...]) -> str:
    return _REJECTIONS_ADAPTER.dump_json(rejections).decode() if rejections else ""


def _parse_rejections(annotation: str) -> tuple[LoginRejection, ...]:
    """Parse a lock annotation. An unknown format, written by another version, yields no rejections."""
    try:
        return _REJECTIONS_ADAPTER.validate_json(annotation) if annotation else ()
    except ValidationError:
        return ()
