"""Wrapper around the Snowflake connector. No other module imports `snowflake.connector`.

Observed with snowflake-connector-python 5.2, a thin Python layer over a Rust core:

- It cannot be used in a forked child process.
- `execute(timeout=...)` has no effect.
- Canceling the task that awaits a statement aborts the statement on the server.
- A cursor that is shared by two tasks loses results.
- A dead session still reports itself as open and valid.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import os
import re
import tempfile
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, Self

# Stop the core from querying cloud metadata services. It reads this variable at import time.
os.environ.setdefault("SNOWFLAKE_DISABLE_PLATFORM_DETECTION", "true")

from snowflake.connector import aio, errors

from freehold import redaction, session_parameters
from freehold.observation import Row
from freehold.snowflake import authentication, route
from freehold.snowflake.credentials import KeyPair
from freehold.snowflake.error_class import ErrorClass
from freehold.snowflake.error_table.table import classify
from freehold.snowflake.errors import (
    OUTCOME_UNKNOWN,
    CredentialsRefused,
    LoginFailed,
    OutcomeUnknown,
    RoleNotGranted,
    SnowflakeError,
    TlsFailed,
    Unreachable,
)
from freehold.snowflake.settings import ConnectionSettings
from freehold.sql import Sql

# The core logs every request, proxy variable and login response, which may include secrets. Relevant failures are
# raised as exceptions anyway.
logging.getLogger("snowflake.connector").setLevel(logging.CRITICAL)

STATEMENT_TIMEOUT = timedelta(seconds=60)
"""Default server-side time limit of a statement."""
BACKSTOP_SECONDS = 10
"""Extra time before the client aborts a statement, so that the server-side timeout normally fires first."""
LOGIN_TIMEOUT = timedelta(seconds=60)
"""Default time limit of a login. A shorter one would hide the cause of a failure."""
CLOSE_SECONDS = 5
"""Time limit of a logout, which is best effort."""

_CONNECTION_LOST = frozenset({250001, 250002})
"""Driver error numbers for a lost connection. The server never sends them."""

_LOGIN_ERRORS: Mapping[int, type[LoginFailed]] = {
    390186: RoleNotGranted,
    390189: RoleNotGranted,
    390317: RoleNotGranted,
    390420: LoginFailed,
    390422: LoginFailed,
    390913: LoginFailed,
}
"""Exception types for login errors that are not caused by the credential, by error number."""

_WRAPPING = re.compile(
    r"(?:Failed to login: )?(?:(?P<answered>Login error: )|HTTP request failed after retries: \w+ request\. )?"
    r"(?P<cause>.*?)(?:, code: \d+)?",
    re.DOTALL,
)
"""Matches the text that the driver wraps around the cause of an error."""
_TLS_TEXTS = ("certificate", "TLS client creation failed", "fatal alert", "corrupt message")


@dataclass(frozen=True, slots=True)
class Result:
    """The result of one statement.

    Attributes:
        rows: Rows keyed by lowercase column name. Timestamps are timezone-aware UTC with millisecond precision.
        query_id: ID in Snowflake's query history.
    """

    rows: tuple[Row, ...]
    query_id: str | None


class Connection:
    """A logged-in connection. Multiple tasks may send statements concurrently.

    Attributes:
        lost: True once the session has ended. Nothing more can be sent.
    """

    def __init__(self, connection: aio.Connection, patience: float, secrets: frozenset[str]) -> None:
        self._connection = connection
        self._patience = patience
        self._secrets = secrets
        self.lost = False

    @classmethod
    async def open(cls, settings: ConnectionSettings, query_tag: str, statement_timeout: timedelta) -> Self:
        """Log in with a single attempt. Driver retries are disabled.

        The warehouse and role are set later with USE, which takes exact names. Only role-scoped credentials set the
        role at login.

        Args:
            query_tag: Default tag for statements.
            statement_timeout: Time limit of a statement, in whole seconds.

        Raises:
            LoginFailed: The login failed. The subclass indicates the cause.
        """
        limit = int(statement_timeout.total_seconds())
        ours: dict[str, object] = {
            **session_parameters.FIXED,
            session_parameters.TIMEOUT: limit,
            session_parameters.TAG: query_tag,
        }
        if settings.context.most_rows:
            ours[session_parameters.ROWS] = settings.context.most_rows
        patience = int((settings.login_timeout or LOGIN_TIMEOUT).total_seconds())
        proof = await authentication.options(settings, patience)
        secrets = frozenset({*redaction.secrets_of(settings), str(proof.get("token", ""))} - {""})
        with _root_store(settings.ca_bundle) as root_store:
            try:
                connection = await aio.connect(
                    account=settings.account,
                    host=settings.host,
                    port=settings.port,
                    protocol="https",
                    user=settings.user or "",
                    application="Freehold",
                    session_parameters={**dict(settings.parameters), **ours},
                    login_timeout=patience,
                    retry_max_attempts=1,
                    client_store_temporary_credential=False,
                    enable_server_session_keep_alive_auto_detection=False,  # Warns on each connect if unset.
                    custom_root_store_path=root_store,
                    **route.options(settings),
                    **proof,
                )
            except errors.Error as error:
                raise _login_error(error, settings, secrets) from None
        # The driver would check telemetry with its core on every call, a third of our cost per statement.
        connection.telemetry_enabled = False
        return cls(connection, limit + BACKSTOP_SECONDS, secrets)

    async def execute(self, statement: Sql, query_tag: str | None = None, limit: timedelta | None = None) -> Result:
        """Send one statement and fetch all rows.

        Cancellation aborts the statement. As with `OutcomeUnknown`, it may have run anyway.

        Args:
            query_tag: Overrides the connection's tag.
            timeout: Overrides the connection's statement timeout, in whole seconds.

        Raises:
            OutcomeUnknown: There was no response, or it does not show whether the statement ran.
            SnowflakeError: The server rejected the statement.
        """
        parameters: dict[str, object] = {} if query_tag is None else {session_parameters.TAG: query_tag}
        patience = self._patience
        if limit is not None:
            seconds = int(limit.total_seconds())
            parameters[session_parameters.TIMEOUT], patience = seconds, seconds + BACKSTOP_SECONDS
        cursor = self._connection.cursor()
        try:
            async with asyncio.timeout(patience):
                await cursor.execute(statement.text, _statement_params=parameters or None)
                names = [column.name.lower() for column in cursor.description or ()]
                rows = await cursor.fetchall()
        except TimeoutError:
            raise OutcomeUnknown(
                f"no answer within {patience:g} seconds, the statement was aborted",
                error_class=ErrorClass.TRANSIENT,
            ) from None
        except errors.Error as error:
            self.lost = self.lost or _ends_session(error)
            raise _statement_error(error, statement, self._secrets) from None
        finally:
            # The driver accumulates all errors until the connection is closed.
            del self._connection.messages[:]
            cursor.close()
        return Result(tuple(_row(names, values) for values in rows), cursor.sfqid)

    async def close(self) -> None:
        """Log out, ignoring failures. The server eventually ends an abandoned session."""
        with contextlib.suppress(errors.Error, TimeoutError):
            async with asyncio.timeout(CLOSE_SECONDS):
                await self._connection.close(retry=False)


@contextlib.contextmanager
def _root_store(pem: str | None) -> Iterator[str | None]:
    """Write the CA bundle to a private temporary file. The driver reads it only during login."""
    if pem is None:
        yield None
        return
    with tempfile.TemporaryDirectory(prefix="freehold-") as folder:
        path = Path(folder, "ca.pem")
        path.write_text(pem)
        yield str(path)


def _row(names: list[str], values: tuple[Any, ...]) -> Row:
    return {name: _value(value) for name, value in zip(names, values, strict=True)}


def _value(value: object) -> object:
    """Convert timestamps to UTC and truncate them to milliseconds, so they are comparable with created_on."""
    if isinstance(value, datetime):
        aware = value if value.tzinfo else value.replace(tzinfo=UTC)
        return aware.astimezone(UTC).replace(microsecond=aware.microsecond // 1000 * 1000)
    return value


def _ends_session(error: errors.Error) -> bool:
    return _session_ended(error) or error.errno in _CONNECTION_LOST


def _session_ended(error: errors.Error) -> bool:
    # The driver raises ReauthenticationRequest for 390112 and may not preserve the number.
    return isinstance(error, errors.ReauthenticationRequest) or classify(error.errno) is ErrorClass.SESSION


def _cause(error: errors.Error) -> str:
    match = _WRAPPING.fullmatch(error.raw_msg)
    return match["cause"] if match else error.raw_msg


def _is_refusal(error: errors.Error) -> bool:
    """Return True if the server responded to the login with an error, whether or not its number is known."""
    match = _WRAPPING.fullmatch(error.raw_msg)
    return bool(match and match["answered"]) or _session_ended(error)


def _statement_error(error: errors.Error, statement: Sql, secrets: frozenset[str]) -> SnowflakeError:
    """Translate a driver error for a statement.

    Only ProgrammingError and IntegrityError carry server error numbers. Other types use the driver's own codes.
    """
    cause = statement.redact(redaction.without(_cause(error), secrets))
    if _session_ended(error):
        return SnowflakeError(cause, number=error.errno, sqlstate=error.sqlstate, error_class=ErrorClass.SESSION)
    if not isinstance(error, errors.ProgrammingError | errors.IntegrityError):
        return OutcomeUnknown(cause, query_id=error.sfqid, error_class=ErrorClass.TRANSIENT)
    answer = OutcomeUnknown if error.errno in OUTCOME_UNKNOWN else SnowflakeError
    return answer(cause, number=error.errno, sqlstate=error.sqlstate, query_id=error.sfqid)


def _login_error(error: errors.Error, settings: ConnectionSettings, secrets: frozenset[str]) -> LoginFailed:
    """Translate a driver error for a login, with a hint about what to check."""
    cause = redaction.without(_cause(error), secrets)
    if _is_refusal(error):
        return _refusal(error, cause, settings)
    place = f"{settings.host}:{settings.port}"
    if any(text in cause for text in _TLS_TEXTS):
        return TlsFailed(
            f"TLS with {place} failed: {cause}. If the host's certificate comes from a private authority, put its root "
            "into spec.caBundle",
            error_class=ErrorClass.TRANSIENT,
        )
    return Unreachable(
        f"no log-in to {place}: {cause}. Check spec.account or spec.host, name resolution, and whether this cluster "
        "may reach that address",
        error_class=ErrorClass.TRANSIENT,
    )


def _refusal(error: errors.Error, cause: str, settings: ConnectionSettings) -> LoginFailed:
    """Translate a rejected login. Unknown errors count as bad credentials, because retrying could lock the user."""
    credential = settings.credential
    fingerprint = f" (fingerprint {credential.fingerprint})" if isinstance(credential, KeyPair) else ""
    # Ignore SQLSTATE, which the driver generates for logins.
    kind = classify(error.errno, message=cause)
    if kind is ErrorClass.SESSION:
        # The token has expired. There is no session to reopen yet.
        kind = ErrorClass.AUTHENTICATION
    refused = kind in (ErrorClass.AUTHENTICATION, ErrorClass.UNKNOWN)
    failure = _LOGIN_ERRORS.get(error.errno, CredentialsRefused if refused else LoginFailed)
    who = f" of user {settings.user}" if settings.user else ""
    return failure(
        f"Snowflake refused the log-in{who} to account {settings.account} with "
        f"{credential.source}{fingerprint}: {cause}",
        number=error.errno,
        error_class=kind,
    )
