"""Classify PostgreSQL errors by SQLSTATE (see "PostgreSQL Error Codes").

Server messages can quote names and values, so users see our own messages instead.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum


class SqlRemedy(Enum):
    """Action that resolves an error."""

    RETRY = "trying again, with back-off"
    CREDENTIALS = "waiting until CloudNativePG has applied the password; trying again"
    USER_ACTION = "a change by people; trying again at the next check"


@dataclass(frozen=True, slots=True)
class SqlFailure:
    """A classified error. The message contains no text from the server."""

    remedy: SqlRemedy
    message: str


_BY_SQLSTATE: Mapping[str, tuple[SqlRemedy, str]] = {
    "08001": (SqlRemedy.RETRY, "the server can't prove by TLS that it is the cluster's: nothing was sent to it"),
    "2BP01": (SqlRemedy.USER_ACTION, "other objects depend on it: take them away, or set deletionPolicy to Retain"),
    "3D000": (SqlRemedy.RETRY, "the database isn't there yet"),
    "3F000": (SqlRemedy.RETRY, "a schema isn't there yet"),
    "42501": (SqlRemedy.USER_ACTION, "the superuser's rights don't suffice: give postgres back its own"),
    "42704": (SqlRemedy.RETRY, "a role isn't there yet"),
    "55000": (SqlRemedy.USER_ACTION, "the database takes no connections: set allowConnections to true"),
    "55006": (SqlRemedy.RETRY, "the database is still in use"),
    "57P03": (SqlRemedy.RETRY, "the server is starting up or shutting down"),
    "25006": (SqlRemedy.RETRY, "the server is a standby: the primary is changing"),
}
_BY_CLASS: Mapping[str, tuple[SqlRemedy, str]] = {
    "08": (SqlRemedy.RETRY, "the connection failed"),
    "28": (SqlRemedy.USER_ACTION, "the superuser can't log in: see to the password in its Secret, and to pgHBA"),
    "40": (SqlRemedy.RETRY, "another transaction was in the way"),
    "42": (SqlRemedy.USER_ACTION, "the server doesn't take the statement: it may be of a version that isn't supported"),
    "53": (SqlRemedy.RETRY, "the server is out of connections, memory or disk"),
    "55": (SqlRemedy.RETRY, "what is to be changed is in use"),
    "57": (SqlRemedy.RETRY, "the server was told to stop"),
    "58": (SqlRemedy.RETRY, "the server's system failed"),
    "XX": (SqlRemedy.USER_ACTION, "the server is damaged: see its log"),
}
"""Fallback by SQLSTATE class, the first two characters of the code."""

_CONNECTION_SQLSTATES: Mapping[str, str] = {
    "authentication failed": "28P01",
    "pg_hba.conf": "28000",
    "not permitted to log in": "28000",
    "not currently accepting connections": "55000",
    "the database system is": "57P03",
    "too many clients": "53300",
    "hot standby": "25006",
    "does not exist": "3D000",
    "certificate": "08001",
    "does not support SSL": "08001",
}
"""SQLSTATE by message fragment. libpq reports no code for a failed connection."""

_DEFAULT = (SqlRemedy.RETRY, "the server refused")
_CREDENTIALS_PENDING_MESSAGE = "the superuser's password is being applied"
_NO_RESPONSE_MESSAGE = "no server answered"


def infer_sqlstate(message: str) -> str | None:
    """Infer the SQLSTATE from libpq's connection error. None means that the server did not respond."""
    return next((sqlstate for fragment, sqlstate in _CONNECTION_SQLSTATES.items() if fragment in message), None)


def classify_sqlstate(sqlstate: str | None, *, password_pending: bool) -> SqlFailure:
    """Return the remedy and message for an error.

    Args:
        sqlstate: The error code, or None if there was no response, as after a timeout.
        password_pending: True if a new password may not have reached the server or the cluster has not settled. A
            failed login is then retried.
    """
    if not sqlstate:
        return SqlFailure(SqlRemedy.RETRY, _NO_RESPONSE_MESSAGE)
    if password_pending and sqlstate.startswith("28"):
        return SqlFailure(SqlRemedy.CREDENTIALS, f"{_CREDENTIALS_PENDING_MESSAGE} (SQLSTATE {sqlstate})")
    remedy, message = _BY_SQLSTATE.get(sqlstate) or _BY_CLASS.get(sqlstate[:2]) or _DEFAULT
    return SqlFailure(remedy, f"{message} (SQLSTATE {sqlstate})")
