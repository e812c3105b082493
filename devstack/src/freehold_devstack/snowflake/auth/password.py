"""Password authentication, with lockout after repeated failures."""

import hashlib
import hmac
import secrets
from collections import Counter

from freehold_devstack.snowflake.auth.login import AuthResult, LoginAttempt, check_lock, find_user, require_enabled
from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject
from freehold_devstack.snowflake.sql.errors import LoginError

MAX_FAILED_ATTEMPTS = 5
"""Number of consecutive wrong passwords that locks a user."""
LOCK_SECONDS = 15 * 60

_PASSWORDLESS_USER_TYPES = frozenset({"SERVICE", "SERVICE_AGENT"})
"""User types that cannot log in with a password, even if one was set earlier."""


def hash_password(password: str, salt: bytes | None = None) -> str:
    """Return `salt$digest` for a password. The salt is random by default."""
    salt = secrets.token_bytes(8) if salt is None else salt
    # Use a low cost: these are test passwords, and every seeded user and every login needs a digest.
    return f"{salt.hex()}${hashlib.scrypt(password.encode(), salt=salt, n=2**4, r=8, p=1).hex()}"


def verify_password(stored: str, password: str) -> bool:
    """Return True if the password matches the stored hash."""
    salt, _, _ = stored.partition("$")
    return hmac.compare_digest(stored, hash_password(password, bytes.fromhex(salt)))


class PasswordAuthenticator:
    """Authenticates passwords and counts failed attempts."""

    def __init__(self, catalog: Catalog) -> None:
        self._catalog = catalog
        self._failures: Counter[int] = Counter()

    def authenticate(self, login: LoginAttempt, now: float) -> AuthResult:
        """Return the user if the password is correct.

        Raises:
            LoginError: 390100 for a wrong password or user, 390101 for a disabled user, 390102 for a locked user.
        """
        user = find_user(self._catalog, "LOGIN_NAME", login.login_name)
        error = LoginError(390100, "Incorrect username or password was specified.")
        if user is None:
            raise error
        check_lock(user, now)
        stored = None if user.properties.get("TYPE") in _PASSWORDLESS_USER_TYPES else user.properties.get("PASSWORD")
        if not stored or not verify_password(str(stored), login.password):
            self._record_failure(user, now)
            error.keeps_changes = True
            raise error
        del self._failures[user.id]
        return AuthResult(require_enabled(user))

    def _record_failure(self, user: CatalogObject, now: float) -> None:
        """Count a failed attempt and lock the user at the limit."""
        self._failures[user.id] += 1
        if self._failures[user.id] == MAX_FAILED_ATTEMPTS:
            del self._failures[user.id]
            lock = {"LOCKED_UNTIL": int((now + LOCK_SECONDS) * 1000)}
            self._catalog.set_properties(user, lock)
