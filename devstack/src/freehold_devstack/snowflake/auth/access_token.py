"""Authentication with programmatic access tokens, which may be restricted to one role."""

import hashlib
import hmac
from collections.abc import Iterator, Mapping

from freehold_devstack.snowflake.auth.login import Login, Proof, RoleLimit, enabled
from freehold_devstack.snowflake.catalog import Catalog, CatalogObject, Value, mapped
from freehold_devstack.snowflake.errors import LoginError

TOKENS = "PROGRAMMATIC_ACCESS_TOKENS"
"""User property that maps token names to tokens."""


def hash_secret(secret: str) -> str:
    """Return the digest that is stored instead of a token's secret."""
    return hashlib.sha256(secret.encode()).hexdigest()


class AccessTokens:
    """Authenticates programmatic access tokens for one account."""

    def __init__(self, catalog: Catalog) -> None:
        self._catalog = catalog

    def authenticate(self, login: Login, now: float) -> Proof:
        """Return the token's user and role restriction.

        Raises:
            LoginError: 394400 for any token problem, with details in `cause`. 390101 for a disabled user.
        """
        user, token = self._find(login.token)
        if str(user.properties["LOGIN_NAME"]) != login.login_name.upper():
            raise _invalid(f"it is a token of {user.name}")
        if token["DISABLED"]:
            raise _invalid("it is disabled")
        expires = token["EXPIRES_AT"]
        if isinstance(expires, int) and expires <= now * 1000:
            raise _invalid("it has expired")
        role = token["ROLE_RESTRICTION"]
        if role is None:
            return Proof(enabled(user))
        return Proof(enabled(user), RoleLimit(frozenset({str(role)}), _wrong_role, str(role)))

    def _find(self, secret: str) -> tuple[CatalogObject, Mapping[str, Value]]:
        hashed = hash_secret(secret)
        for user, token in self._tokens():
            if hmac.compare_digest(str(token["SECRET"]), hashed):
                return user, token
        raise _invalid("no user has this token")

    def _tokens(self) -> Iterator[tuple[CatalogObject, Mapping[str, Value]]]:
        for user in self._catalog.members("USER"):
            for token in mapped(user.properties.get(TOKENS)).values():
                yield user, mapped(token)


def _invalid(cause: str) -> LoginError:
    return LoginError(394400, "Programmatic access token is invalid.", cause=cause)


def _wrong_role(role: str) -> LoginError:
    return LoginError(
        390186,
        f"Role '{role}' specified in the connect string is not granted to this user, or is not permitted for the "
        "credentials being used. Contact your local system administrator, or attempt to login with another role, e.g. "
        "PUBLIC.",
    )
