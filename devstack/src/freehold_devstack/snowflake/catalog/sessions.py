"""Sessions and their tokens."""

import itertools
import secrets
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Literal

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import LoginError
from freehold_devstack.snowflake.sql.values import Scalar

SecondaryRoles = Literal["ALL", "NONE"] | tuple[int, ...]
"""The active secondary roles: ALL (resolved for each statement), NONE, or specific role IDs."""


@dataclass
class Session:
    """The state of a session.

    Attributes:
        user: ID of the user, or None for an external statement that runs without one.
        role: ID of the primary role.
        roles: IDs of the only roles that the credentials allow, or None if they are unrestricted.
        restricted: Whether USE ROLE and USE SECONDARY ROLES are rejected.
        database, schema, warehouse: IDs of the current objects.
        parameters: Only the parameters set on the session.
        variables: The value of each session variable, as an SQL constant.
        active_at: Time of the last client activity, in seconds since the Unix epoch.
        address: The client's IP address.
        authenticator: The driver's name for the authentication method.
        endpoints: (type, host, port) of each row of SYSTEM$ALLOWLIST(), as this client reaches them.
    """

    id: int
    account: str
    user: int | None
    role: int
    secondary: SecondaryRoles = "ALL"
    roles: frozenset[int] | None = None
    restricted: bool = False
    database: int | None = None
    schema: int | None = None
    warehouse: int | None = None
    parameters: dict[str, Scalar] = field(default_factory=dict)
    variables: dict[str, str] = field(default_factory=dict)
    active_at: float = 0
    address: str = "127.0.0.1"
    authenticator: str = ""
    endpoints: tuple[tuple[str, str, int], ...] = ()


@dataclass
class TokenPair:
    """A session token and a master token. `expires_at` applies to the session token, in seconds since the epoch."""

    session: Session
    token: str
    expires_at: float
    master: str


class SessionStore:
    """Issues, renews and validates session tokens. Sessions are not persisted.

    Args:
        clock: Returns seconds since the Unix epoch.
        validity: Lifetime of a session token, in seconds.
        master_validity: Idle timeout of a master token, in seconds.
    """

    _PREFIX = "ver:1-hint:"

    def __init__(self, clock: Callable[[], float], *, validity: float = 3600, master_validity: float = 14400) -> None:
        self._clock = clock
        self.validity = validity
        self.master_validity = master_validity
        self._ids = itertools.count(secrets.randbelow(1_000_000) * 1000 + 1)
        self._by_token: dict[str, TokenPair] = {}
        self._by_master: dict[str, TokenPair] = {}
        self._by_id: OrderedDict[int, list[TokenPair]] = OrderedDict()

    def next_id(self) -> int:
        return next(self._ids)

    def open(self, session: Session) -> TokenPair:
        """Issue new tokens for a session."""
        pair = TokenPair(session, self._new_token(session), self._clock() + self.validity, self._new_token(session))
        self._by_token[pair.token] = self._by_master[pair.master] = pair
        self._by_id.setdefault(session.id, []).append(pair)
        self._touch(session)
        self._evict_idle()
        return pair

    def session(self, token: str) -> Session:
        """Return the session of a token, and record the activity.

        Raises:
            LoginError: 390104 for a malformed token, 390111 if the session has ended, 390112 if the token has expired.
        """
        pair = self._by_token.get(token)
        if pair is None:
            if token.startswith(self._PREFIX):
                raise errors.session_lost()
            raise LoginError(390104, "User must login again to access the service.")
        now = self._clock()
        if pair.expires_at <= now or self._is_idle(pair, now):
            raise errors.session_expired()
        self._touch(pair.session)
        return pair.session

    def by_id(self, session_id: int) -> Session:
        """Return the session with this ID.

        Raises:
            KeyError: The session does not exist or has ended.
        """
        return self._by_id[session_id][-1].session

    def renew(self, master: str) -> TokenPair:
        """Exchange a master token for new tokens of the same session. The old tokens expire immediately.

        Raises:
            LoginError: 390113 if the master token is unknown, 390114 if it has expired.
        """
        pair = self._by_master.get(master)
        if pair is None:
            raise LoginError(390113, "Master token not found.")
        if self._is_idle(pair, self._clock()):
            raise LoginError(390114, "Authentication token has expired. The user must authenticate again.")
        pair.expires_at = self._clock()
        del self._by_master[master]
        return self.open(pair.session)

    def expire(self, session: Session) -> None:
        """Expire a session's token early. It can still be renewed."""
        for pair in self._by_id.get(session.id, []):
            pair.expires_at = self._clock()

    def end(self, session: Session) -> None:
        """End a session and invalidate all of its tokens. Do nothing if it has already ended."""
        for pair in self._by_id.pop(session.id, []):
            self._by_token.pop(pair.token)
            self._by_master.pop(pair.master, None)

    def _touch(self, session: Session) -> None:
        """Record client activity, and keep the sessions ordered from least to most recently active."""
        session.active_at = self._clock()
        self._by_id.move_to_end(session.id)

    def _evict_idle(self) -> None:
        """End the sessions that have been idle for twice the idle timeout."""
        cutoff = self._clock() - 2 * self.master_validity
        while (session := next(iter(self._by_id.values()))[0].session).active_at < cutoff:
            self.end(session)

    def _is_idle(self, pair: TokenPair, now: float) -> bool:
        return pair.session.active_at + self.master_validity <= now

    def _new_token(self, session: Session) -> str:
        return f"{self._PREFIX}{session.id}-{secrets.token_urlsafe(48)}"
