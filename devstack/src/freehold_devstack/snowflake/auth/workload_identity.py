"""OIDC workload identity authentication. The token's issuer and subject identify the user."""

from collections.abc import Mapping

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.jws import InvalidTokenError
from freehold_devstack.snowflake.auth.login import AuthResult, LoginAttempt, require_enabled
from freehold_devstack.snowflake.auth.trusted_keys import TrustedIssuers
from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject
from freehold_devstack.snowflake.sql.errors import UNKNOWN_NUMBER, LoginError
from freehold_devstack.snowflake.sql.values import Value

PROPERTY = "WORKLOAD_IDENTITY"
DEFAULT_AUDIENCE = "snowflakecomputing.com"
"""Required `aud` value for a user without an audience list."""


class WorkloadIdentityAuthenticator:
    """Authenticates workload identity tokens for one account."""

    def __init__(self, catalog: Catalog, issuers: TrustedIssuers) -> None:
        self._catalog = catalog
        self._issuers = issuers

    def authenticate(self, login: LoginAttempt, now: float) -> AuthResult:
        """Return the user that has the token's workload identity.

        Raises:
            LoginError: For any token problem, with details in `cause` (Snowflake's error number is unknown). 390101 for
                a disabled user.
        """
        try:
            return AuthResult(require_enabled(self._verify_token(login, now)))
        except InvalidTokenError as error:
            raise LoginError(UNKNOWN_NUMBER, "The workload identity is not accepted.", cause=str(error)) from None

    def _verify_token(self, login: LoginAttempt, now: float) -> CatalogObject:
        if login.provider != "OIDC":
            raise InvalidTokenError(
                f"the emulator cannot verify attestations of {login.provider or 'an unnamed provider'}"
            )
        token = jws.Jwt.parse(login.token)
        issuer, subject = self._issuers.verify(token), token.claim("sub", str)
        token.check_times(now)
        for user in self._catalog.members("USER"):
            workload = user.properties.get(PROPERTY)
            if isinstance(workload, Mapping) and _matches_identity(workload, issuer, subject):
                if token.audiences.isdisjoint(_audiences(workload)):
                    raise InvalidTokenError(f"aud {sorted(token.audiences)} is not accepted for {user.name}")
                return user
        raise InvalidTokenError(f"no user has the issuer {issuer} and the subject {subject}")


def _matches_identity(workload: Mapping[str, Value], issuer: str, subject: str) -> bool:
    return (workload.get("TYPE"), workload.get("ISSUER"), workload.get("SUBJECT")) == ("OIDC", issuer, subject)


def _audiences(workload: Mapping[str, Value]) -> frozenset[str]:
    listed = workload.get("OIDC_AUDIENCE_LIST")
    return frozenset(map(str, listed)) if isinstance(listed, list | tuple) and listed else frozenset({DEFAULT_AUDIENCE})
