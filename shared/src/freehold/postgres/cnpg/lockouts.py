"""Recognize the access that was taken from a role with SQL, and keep CloudNativePG from restoring it.

A lock-out is the loss of something that Freehold saw applied on the same timeline, and that the role list still has.
So a restore, a failover, an adoption and a change of the list cause none. Before Freehold takes access away with SQL,
it forgets that it saw it.
"""

from __future__ import annotations

import base64
import hashlib
import hmac
import re
import stringprep
import unicodedata
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum

from freehold.claims.confirmation import Token, restore_hash
from freehold.claims.model import PostgresLockout
from freehold.postgres.api.common import ACCESS_ROLE_PREFIX, AppliedAccess, KeptLockout
from freehold.postgres.api.database import ROLE_CLASS
from freehold.postgres.sql.catalog import CatalogObject, CatalogObjects
from freehold.postgres.sql.sqlstates import MAX_SCRAM_ITERATIONS


class Change(StrEnum):
    """A change with SQL that takes access away. The values are stored in claims."""

    NO_LOGIN = "NoLogin"
    CONNECTION_LIMIT = "ConnectionLimit"
    VALID_UNTIL = "ValidUntil"
    CONNECT = "Connect"
    MEMBERSHIP = "Membership"
    PASSWORD_REMOVED = "PasswordRemoved"  # noqa: S105
    PASSWORD_CHANGED = "PasswordChanged"  # noqa: S105
    DROPPED = "Dropped"
    ALLOW_CONNECTIONS = "AllowConnections"


_DESCRIPTIONS: Mapping[str, str] = {
    Change.NO_LOGIN: "got NOLOGIN",
    Change.CONNECTION_LIMIT: "got a connection limit of 0",
    Change.VALID_UNTIL: "got a VALID UNTIL that has passed",
    Change.CONNECT: "lost CONNECT on database {target}",
    Change.MEMBERSHIP: "lost its membership in {target}",
    Change.PASSWORD_REMOVED: "lost its password",
    Change.PASSWORD_CHANGED: "got another password, which Freehold has removed",
    Change.DROPPED: "was dropped",
    Change.ALLOW_CONNECTIONS: "got ALLOW_CONNECTIONS false",
}

PASSWORD_CHANGES = frozenset({Change.PASSWORD_REMOVED, Change.PASSWORD_CHANGED, Change.DROPPED})
"""The lock-outs that end only once the Secret has another value, so that a leaked password never returns."""

Loss = tuple[Change, str | None]
"""A change, and the database or role that it concerns."""


@dataclass(frozen=True, slots=True)
class RoleLimits:
    """The parts of its declaration that a role does not get, because of its lock-outs or `disabled`.

    CloudNativePG omits a connection limit of 0 when it rewrites a Cluster, so the list has NOLOGIN instead.
    """

    may_log_in: bool = True
    may_replicate: bool = True
    has_password: bool = True
    dropped: bool = False
    memberships: frozenset[str] = frozenset()
    databases: frozenset[str] = frozenset()

    @classmethod
    def of(cls, lockouts: Collection[PostgresLockout | KeptLockout], *, disabled: bool = False) -> RoleLimits:
        """Return the limits that keep the lock-outs. A change that only a later version knows takes LOGIN."""
        changes = {lockout.change for lockout in lockouts}
        keeping_login = {Change.CONNECT, Change.MEMBERSHIP, Change.PASSWORD_REMOVED, Change.PASSWORD_CHANGED}
        return cls(
            may_log_in=not disabled and changes <= keeping_login,
            has_password=changes.isdisjoint(PASSWORD_CHANGES),
            dropped=Change.DROPPED in changes,
            memberships=_targets(lockouts, Change.MEMBERSHIP),
            databases=_targets(lockouts, Change.CONNECT),
        )


def _targets(lockouts: Iterable[PostgresLockout | KeptLockout], change: Change) -> frozenset[str]:
    return frozenset(lockout.target for lockout in lockouts if lockout.change == change and lockout.target)


def closing_changes(observed: CatalogObject) -> Iterator[Change]:
    """Yield each reason why a role cannot log in, or why a database accepts no connections."""
    if not observed.can_connect:
        yield Change.ALLOW_CONNECTIONS if observed.owner else Change.NO_LOGIN
    if observed.connection_limit == 0:
        yield Change.CONNECTION_LIMIT
    if observed.expired:
        yield Change.VALID_UNTIL


def connect_id(database: CatalogObject) -> str:
    """Return the value of `AppliedAccess.connect`. It has the owner, because a new owner changes the grants too."""
    return f"{database.oid}/{database.owner}"


def lost_memberships(applied: AppliedAccess, held: Collection[str], observed: CatalogObjects) -> Iterator[str]:
    """Yield the roles whose member a role no longer is.

    A membership also ends when Freehold drops a database's role. It never drops an access role before its member.
    """
    for parent, oid in (applied.in_roles or {}).items():
        exists = (ROLE_CLASS, parent) in observed and observed[ROLE_CLASS, parent].oid == oid
        if parent not in held and (exists or parent.startswith(ACCESS_ROLE_PREFIX)):
            yield parent


def confirmation(lockouts: Collection[PostgresLockout]) -> Token | None:
    """Return the token that lifts the lock-outs of one role or database, or None if they need none."""
    confirmable = [lockout for lockout in lockouts if lockout.change != Change.PASSWORD_CHANGED]
    if not confirmable:
        return None
    hashes = frozenset(restore_hash(lockout.id) for lockout in confirmable)
    return Token(max(lockout.time for lockout in confirmable), hashes)


def is_confirmed(lockout: PostgresLockout | KeptLockout, token: Token | None) -> bool:
    """Return True if a lock-out needs no confirmation, or the token names it."""
    return lockout.change == Change.PASSWORD_CHANGED or (token is not None and restore_hash(lockout.id) in token.hashes)


def describe(lockout: PostgresLockout) -> str:
    """Return the change as a predicate, such as `got NOLOGIN`."""
    return _DESCRIPTIONS.get(lockout.change, lockout.change).format(target=lockout.target)


_HASH_ITERATIONS, _HASH_BYTES = 100_000, 4


def password_hash(password: str, lockout_id: str) -> str:
    """Return the hash by which a lock-out recognizes a password. It is slow and short, as others can read claims."""
    return hashlib.pbkdf2_hmac("sha256", password.encode(), lockout_id.encode(), _HASH_ITERATIONS, _HASH_BYTES).hex()


_BASE64 = "((?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?)"
_SCRAM = re.compile(rf"SCRAM-SHA-256\$([1-9][0-9]{{0,8}}):{_BASE64}\${_BASE64}:{_BASE64}")


def is_password_of(verifier: str, role: str, password: str) -> bool:
    """Return True if `verifier`, from pg_authid, is the hash of the password (RFC 5802). A Secret may hold the hash."""
    md5 = hashlib.md5((password + role).encode(), usedforsecurity=False).hexdigest()
    if verifier in (password, f"md5{md5}"):
        return True
    scram = _SCRAM.fullmatch(verifier)
    if scram is None or int(scram[1]) > MAX_SCRAM_ITERATIONS:
        return False
    salt, stored_key, server_key = (base64.b64decode(part) for part in scram.groups()[1:])
    # PostgreSQL uses the password as it is if SASLprep rejects it.
    for candidate in {password, _saslprep(password)}:
        salted = hashlib.pbkdf2_hmac("sha256", candidate.encode(), salt, int(scram[1]))
        client_key = hmac.digest(salted, b"Client Key", "sha256")
        if (hashlib.sha256(client_key).digest(), hmac.digest(salted, b"Server Key", "sha256")) == (
            stored_key,
            server_key,
        ):
            return True
    return False


def _saslprep(password: str) -> str:
    """Apply the mapping and the normalization of RFC 4013."""
    spaced = (" " if stringprep.in_table_c12(character) else character for character in password)
    return unicodedata.normalize("NFKC", "".join(kept for kept in spaced if not stringprep.in_table_b1(kept)))
