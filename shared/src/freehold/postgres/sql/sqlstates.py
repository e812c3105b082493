"""Classify PostgreSQL errors by SQLSTATE (see "PostgreSQL Error Codes").

Server messages can quote names and values, so users see our own messages instead.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import Enum


class SqlRemedy(Enum):
    """Action that resolves an error."""

    RETRY = "retry"
    CREDENTIALS = "credentials"
    USER_ACTION = "user action"


@dataclass(frozen=True, slots=True)
class SqlFailure:
    """A classified error. The message contains no text from the server."""

    remedy: SqlRemedy
    message: str


UNTRUSTED_SERVER, RESPONSE_LIMIT_EXCEEDED, CONFLICT, INVALID_ENCODING = "08001", "54000", "40001", "22021"
"""Codes that the client also assigns itself."""

MAX_RESPONSE_BYTES, MAX_RESPONSE_MESSAGES, MAX_SCRAM_ITERATIONS = 4 * 2**20, 50_000, 100_000
"""Limits for one connection. Each row is a message. A database or role takes one row of 100 to 200 bytes."""

OWNS_SUBSCRIPTION = "FH100"
"""SQLSTATE that the transfer of a copy's contents raises if it would also transfer a subscription."""

_BY_SQLSTATE: Mapping[str, tuple[SqlRemedy, str]] = {
    RESPONSE_LIMIT_EXCEEDED: (
        SqlRemedy.USER_ACTION,
        (
            f"the response exceeds {MAX_RESPONSE_MESSAGES:,} rows, {MAX_RESPONSE_BYTES // 2**20} MiB or "
            f"{MAX_SCRAM_ITERATIONS:,} SCRAM iterations; remove unused roles and grants, undo changes to pg_catalog, "
            "or lower scram_iterations"
        ),
    ),
    UNTRUSTED_SERVER: (SqlRemedy.RETRY, "the server's TLS certificate does not match the cluster, so nothing was sent"),
    OWNS_SUBSCRIPTION: (
        SqlRemedy.USER_ACTION,
        "a role owns both copied objects and a subscription; give the subscription another owner",
    ),
    INVALID_ENCODING: (
        SqlRemedy.USER_ACTION,
        "a name or a role's parameter in the catalog is not valid UTF-8; rename the object, or reset the parameter",
    ),
    "2BP01": (SqlRemedy.USER_ACTION, "other objects depend on it; drop them, or set deletionPolicy to Retain"),
    "3D000": (SqlRemedy.RETRY, "the database does not exist yet"),
    "3F000": (SqlRemedy.RETRY, "a schema does not exist yet"),
    "42501": (SqlRemedy.USER_ACTION, "the superuser lacks a privilege; restore the attributes of the role postgres"),
    "42704": (SqlRemedy.RETRY, "a role does not exist yet"),
    "55000": (SqlRemedy.USER_ACTION, "the database does not accept connections; set allowConnections to true"),
    "55006": (SqlRemedy.RETRY, "the database is still in use"),
    "57P03": (SqlRemedy.RETRY, "the server is starting up or shutting down"),
    "25006": (SqlRemedy.RETRY, "the server is a standby, because the primary is changing"),
}
_BY_CLASS: Mapping[str, tuple[SqlRemedy, str]] = {
    "08": (SqlRemedy.RETRY, "the connection failed"),
    "28": (SqlRemedy.USER_ACTION, "the superuser cannot log in; check the password in its Secret, and pgHBA"),
    "40": (SqlRemedy.RETRY, "the transaction conflicted with another one"),
    "42": (SqlRemedy.USER_ACTION, "the server rejected the statement; its version may be unsupported"),
    "53": (SqlRemedy.RETRY, "the server is out of connections, memory or disk"),
    "55": (SqlRemedy.RETRY, "the object is in use"),
    "57": (SqlRemedy.RETRY, "the server was stopped by an operator"),
    "58": (SqlRemedy.RETRY, "the server had a system error"),
    "XX": (SqlRemedy.USER_ACTION, "the server had an internal error; see its log"),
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
}
"""SQLSTATE by message fragment. libpq reports no code for a failed connection."""

_DEFAULT = (SqlRemedy.RETRY, "the server returned an error")
_CREDENTIALS_PENDING_MESSAGE = "the superuser's password is being applied"
_NO_RESPONSE_MESSAGE = "the server did not respond"


def infer_sqlstate(message: str) -> str | None:
    """Infer the SQLSTATE from libpq's connection error. None means that the server did not respond."""
    return next((sqlstate for fragment, sqlstate in _CONNECTION_SQLSTATES.items() if fragment in message), None)


_CONFLICT_MESSAGES = ("tuple concurrently ", "cache lookup failed for ", "could not open relation with OID ")
"""Internal errors of a GRANT that meets concurrent DDL, because it does not lock its objects. Never translated."""


def refine_sqlstate(sqlstate: str, message: str) -> str:
    """Return `CONFLICT` for an internal error that a concurrent transaction causes, and otherwise `sqlstate`."""
    return CONFLICT if sqlstate == "XX000" and message.startswith(_CONFLICT_MESSAGES) else sqlstate


def is_conflict(sqlstate: str | None) -> bool:
    """Return True if the transaction was rolled back because of another one, and can be repeated at once."""
    return sqlstate in (CONFLICT, "40P01")


def classify_sqlstate(sqlstate: str | None, *, password_pending: bool) -> SqlFailure:
    """Return the remedy and message for an error code, which is None if there was no response.

    A failed login is retried if `password_pending`, because a new password may not have reached the server yet or the
    cluster has not settled.
    """
    if not sqlstate:
        return SqlFailure(SqlRemedy.RETRY, _NO_RESPONSE_MESSAGE)
    if password_pending and sqlstate.startswith("28"):
        return SqlFailure(SqlRemedy.CREDENTIALS, f"{_CREDENTIALS_PENDING_MESSAGE} (SQLSTATE {sqlstate})")
    remedy, message = _BY_SQLSTATE.get(sqlstate) or _BY_CLASS.get(sqlstate[:2]) or _DEFAULT
    return SqlFailure(remedy, f"{message} (SQLSTATE {sqlstate})")
