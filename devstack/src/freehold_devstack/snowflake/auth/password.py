"""Password authentication, with lockout after repeated failures."""

import hashlib
import hmac
import secrets
from collections import Counter
from dataclasses import replace

from freehold_devstack.snowflake.auth.login import Login, Proof, check_lock, enabled, find_user
from freehold_devstack.snowflake.catalog import Catalog, CatalogObject
from freehold_devstack.snowflake.errors import LoginError

LOCK_AFTER = 5
"""Number of consecutive wrong passwords that locks a user."""
LOCK_SECONDS = 15 * 60

_WITHOUT = frozenset({"SERVICE", "SERVICE_AGENT"})
"""User types that cannot log in with a password, even if one was set earlier."""


def hash_password(password: str, salt: bytes | None = None) -> str:
    """Return `salt$digest` for a password. The salt is random by default."""
    salt = secrets.token_bytes(8) if salt is None else salt
    # Use a low cost: these are test passwords, and every seeded user and every login needs a digest.
    return f"{salt.hex()}${hashlib.scrypt(password.encode(), salt=salt, n=2**4, r=8, p=1).hex()}"


def is_password(stored: str, password: str) -> bool:
    """Return True if the password matches the stored hash."""
    salt, _, _ = stored.partition("$")
    return hmac.compare_digest(stored, hash_password(password, bytes.fromhex(salt)))


class Passwords:
    """Authenticates passwords and counts failed attempts."""

    def __init__(self, catalog: Catalog) -> None:
        self._catalog = catalog
        self._failures: Counter[int] = Counter()

    def authenticate(self, login: Login, now: float) -> Proof:
        """Return the user if the password is correct.

        Raises:
            LoginError: 390100 for a wrong password or user, 390101 for a disabled user, 390102 for a locked user.
        """
        user = find_user(self._catalog, "LOGIN_NAME", login.login_name)
        wrong = LoginError(390100, "Incorrect username or password was specified.")
        if user is None:
            raise wrong
        check_lock(user, now)
        stored = None if user.properties.get("TYPE") in _WITHOUT else user.properties.get("PASSWORD")
        if not stored or not is_password(str(stored), login.password):
            self._count(user, now)
            wrong.keeps_changes = True
            raise wrong
        del self._failures[user.id]
        return Proof(enabled(user))

    def _count(self, user: CatalogObject, now: float) -> None:
        """Count a failed attempt and lock the user at the limit."""
        self._failures[user.id] += 1
        if self._failures[user.id] == LOCK_AFTER:
            del self._failures[user.id]
            until = {"LOCKED_UNTIL": int((now + LOCK_SECONDS) * 1000)}
            self._catalog.update(user, replace(user, properties={**user.properties, **until}))
