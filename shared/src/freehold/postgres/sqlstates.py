"""Classify PostgreSQL errors by SQLSTATE (see "PostgreSQL Error Codes").

Server messages can quote names and values, so users see our own messages instead.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum


class Remedy(Enum):
    """What helps."""

    RETRY = "trying again, with back-off"
    CREDENTIALS = "waiting until CloudNativePG has applied the password; trying again"
    PEOPLE = "a change by people; trying again at the next check"


@dataclass(frozen=True, slots=True)
class Failure:
    """A classified error. The message contains no text from the server."""

    remedy: Remedy
    message: str


_STATES: Mapping[str, tuple[Remedy, str]] = {
    "08001": (Remedy.RETRY, "the server can't prove by TLS that it is the cluster's: nothing was sent to it"),
    "2BP01": (Remedy.PEOPLE, "other objects depend on it: take them away, or set deletionPolicy to Retain"),
    "3D000": (Remedy.RETRY, "the database isn't there yet"),
    "3F000": (Remedy.RETRY, "a schema isn't there yet"),
    "42501": (Remedy.PEOPLE, "the superuser's rights don't suffice: give postgres back its own"),
    "42704": (Remedy.RETRY, "a role isn't there yet"),
    "55000": (Remedy.PEOPLE, "the database takes no connections: set allowConnections to true"),
    "55006": (Remedy.RETRY, "the database is still in use"),
    "57P03": (Remedy.RETRY, "the server is starting up or shutting down"),
    "25006": (Remedy.RETRY, "the server is a standby: the primary is changing"),
}
_CLASSES: Mapping[str, tuple[Remedy, str]] = {
    "08": (Remedy.RETRY, "the connection failed"),
    "28": (Remedy.PEOPLE, "the superuser can't log in: see to the password in its Secret, and to pgHBA"),
    "40": (Remedy.RETRY, "another transaction was in the way"),
    "42": (Remedy.PEOPLE, "the server doesn't take the statement: it may be of a version that isn't supported"),
    "53": (Remedy.RETRY, "the server is out of connections, memory or disk"),
    "55": (Remedy.RETRY, "what is to be changed is in use"),
    "57": (Remedy.RETRY, "the server was told to stop"),
    "58": (Remedy.RETRY, "the server's system failed"),
    "XX": (Remedy.PEOPLE, "the server is damaged: see its log"),
}
"""Fallback by SQLSTATE class, the first two characters of the code."""

_CONNECTING: Mapping[str, str] = {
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

_OTHER = (Remedy.RETRY, "the server refused")
_APPLYING = "the superuser's password is being applied"
_NO_ANSWER = "no server answered"


def of_connecting(message: str) -> str | None:
    """Infer the SQLSTATE from libpq's connection error. None means that the server did not respond."""
    return next((sqlstate for words, sqlstate in _CONNECTING.items() if words in message), None)


def failure(sqlstate: str | None, *, applying: bool) -> Failure:
    """Return the remedy and message for an error.

    Args:
        sqlstate: The error code, or None if there was no response, as after a timeout.
        password_pending: True if a new password may not have reached the server or the cluster has not settled. A
            failed login is then retried.
    """
    if not sqlstate:
        return Failure(Remedy.RETRY, _NO_ANSWER)
    if applying and sqlstate.startswith("28"):
        return Failure(Remedy.CREDENTIALS, f"{_APPLYING} (SQLSTATE {sqlstate})")
    remedy, message = _STATES.get(sqlstate) or _CLASSES.get(sqlstate[:2]) or _OTHER
    return Failure(remedy, f"{message} (SQLSTATE {sqlstate})")
