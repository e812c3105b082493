"""External OAuth authentication. Security integrations map access tokens to users and roles."""

import uuid
from collections.abc import Iterable
from dataclasses import dataclass

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.jws import ExpiredTokenError, InvalidTokenError
from freehold_devstack.snowflake.auth.login import AuthResult, LoginAttempt, RoleRestriction, find_user, require_enabled
from freehold_devstack.snowflake.auth.trusted_keys import TrustedIssuers
from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject, as_strings
from freehold_devstack.snowflake.sql.errors import LoginError

_ROLE_SCOPE_PREFIX = "session:role:"
_ANY_ROLE_SCOPE = "session:role-any"

PRIVILEGED_ROLES = ("ACCOUNTADMIN", "ORGADMIN", "SECURITYADMIN")
"""Roles that OAuth integrations block by default."""


def named_objects(catalog: Catalog, integration: CatalogObject, name: str) -> list[str]:
    """Return the current names of the existing objects whose IDs a property of a security integration holds."""
    objects = (catalog[int(each)] for each in as_strings(integration.properties.get(name)))
    return [each.name for each in objects if catalog.is_live(each)]


@dataclass(frozen=True)
class ExternalOAuth:
    """A security integration of type EXTERNAL_OAUTH.

    Attributes:
        user_claims: Claims that may identify the user. The first one present is used.
        user_attribute: User attribute that the claim is compared with.
        audiences: Accepted `aud` values. The account's own URL is not included.
        any_role: Whether the scope `session:role-any` allows all of the user's roles.
        blocked_roles: Roles that no token may use.
        restricts_session: Whether sessions cannot change their roles, as with Snowflake OAuth.
        allowed_roles: The only roles that a token may use. Empty allows all.
    """

    issuer: str
    audiences: frozenset[str]
    user_claims: tuple[str, ...]
    user_attribute: str
    any_role: bool
    blocked_roles: frozenset[str]
    scope_claim: str
    scope_delimiter: str
    restricts_session: bool = False
    allowed_roles: frozenset[str] = frozenset()

    @classmethod
    def from_catalog(cls, catalog: Catalog, integration: CatalogObject) -> "ExternalOAuth":
        """Return the settings of an integration that was created with SQL."""
        values = {name.removeprefix("EXTERNAL_OAUTH_"): value for name, value in integration.properties.items()}
        blocked = named_objects(catalog, integration, "EXTERNAL_OAUTH_BLOCKED_ROLES_LIST")
        return cls(
            issuer=str(values["ISSUER"]),
            audiences=frozenset(as_strings(values["AUDIENCE_LIST"])),
            user_claims=as_strings(values["TOKEN_USER_MAPPING_CLAIM"]),
            user_attribute="LOGIN_NAME" if values["SNOWFLAKE_USER_MAPPING_ATTRIBUTE"] == "LOGIN_NAME" else "EMAIL",
            any_role=values["ANY_ROLE_MODE"] == "ENABLE",
            blocked_roles=frozenset({*PRIVILEGED_ROLES, *blocked}),
            scope_claim=str(values["SCOPE_MAPPING_ATTRIBUTE"]),
            scope_delimiter=str(values["SCOPE_DELIMITER"]),
            allowed_roles=frozenset(named_objects(catalog, integration, "EXTERNAL_OAUTH_ALLOWED_ROLES_LIST")),
        )

    def role_restriction(self, token: jws.Jwt, user_roles: Iterable[str]) -> RoleRestriction:
        """Return the roles that the token's scopes allow. `session:role-any` expands to `user_roles`."""
        claim = token.claims.get(self.scope_claim, ())
        scopes = claim.split(self.scope_delimiter) if isinstance(claim, str) else [str(each) for each in claim]
        roles = {
            scope.removeprefix(_ROLE_SCOPE_PREFIX).upper() for scope in scopes if scope.startswith(_ROLE_SCOPE_PREFIX)
        }
        if self.any_role and _ANY_ROLE_SCOPE in scopes:
            roles.update(user_roles)
        if self.allowed_roles:
            roles &= self.allowed_roles
        return RoleRestriction(
            frozenset(roles - self.blocked_roles), _role_denied_error, restricts_session=self.restricts_session
        )


class OAuthAuthenticator:
    """Authenticates OAuth access tokens against one account's security integrations."""

    def __init__(self, catalog: Catalog, integrations: Iterable[ExternalOAuth], issuers: TrustedIssuers) -> None:
        self._catalog = catalog
        self._integrations = {integration.issuer: integration for integration in integrations}
        self._issuers = issuers

    def authenticate(self, login: LoginAttempt, now: float) -> AuthResult:
        """Return the user that the token maps to.

        Raises:
            LoginError: 390303 for an invalid token, 390318 for an expired token, 390304 if no user matches, 390309 for
                another user's token, 390101 for a disabled user.
        """
        try:
            integration, token = self._verify_token(login.token, now)
        except ExpiredTokenError as error:
            raise LoginError(390318, f"OAuth access token expired. [{uuid.uuid4()}]", cause=str(error)) from None
        except InvalidTokenError as error:
            raise LoginError(390303, f"Invalid OAuth access token. [{uuid.uuid4()}]", cause=str(error)) from None
        user = self._map_user(integration, token)
        if login.login_name and login.login_name.upper() != user.properties["LOGIN_NAME"]:
            raise LoginError(
                390309,
                "The user you were trying to authenticate as differs from the user tied to the access token.",
                cause=f"the token is mapped to {user.name}",
            )
        user_roles = (self._catalog[role].name for role in self._catalog.inherited_roles(user.id))
        return AuthResult(require_enabled(user), integration.role_restriction(token, user_roles))

    def _verify_token(self, text: str, now: float) -> tuple[ExternalOAuth, jws.Jwt]:
        token = jws.Jwt.parse(text)
        integration = self._find_integration(self._issuers.verify(token))
        if integration is None:
            raise InvalidTokenError(f"no security integration has the issuer {token.claims['iss']}")
        token.check_times(now)
        if integration.audiences.isdisjoint(token.audiences):
            raise InvalidTokenError(f"aud {sorted(token.audiences)} is not in {sorted(integration.audiences)}")
        return integration, token

    def _find_integration(self, issuer: str) -> ExternalOAuth | None:
        """Return the enabled integration of an issuer. One in the catalog overrides a seeded one."""
        for each in self._catalog.members("SECURITY INTEGRATION"):
            if each.properties.get("EXTERNAL_OAUTH_ISSUER") == issuer:
                return ExternalOAuth.from_catalog(self._catalog, each) if each.properties["ENABLED"] else None
        return self._integrations.get(issuer)

    def _map_user(self, integration: ExternalOAuth, token: jws.Jwt) -> CatalogObject:
        claim = next((str(token.claims[name]) for name in integration.user_claims if name in token.claims), None)
        user = None if claim is None else find_user(self._catalog, integration.user_attribute, claim)
        if user is None:
            cause = f"no user has {claim!r} as {integration.user_attribute}"
            raise LoginError(390304, "The user mapping of the access token failed.", cause=cause)
        return user


def _role_denied_error(role: str) -> LoginError:
    return LoginError(390317, f"The role {role} is not listed in the Access Token or was filtered.")
