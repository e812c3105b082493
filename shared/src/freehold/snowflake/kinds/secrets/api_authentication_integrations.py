"""The three APIAuthenticationIntegrationWith... kinds, which differ in their OAuth grant.

See CREATE and ALTER SECURITY INTEGRATION (External API Authentication) in the SQL reference.
"""

from __future__ import annotations

from typing import Any, Literal, TypeVar

from freehold.api.access import Operation
from freehold.api.common import SecretKeyReference
from freehold.api.text import Text
from freehold.snowflake.kinds.common.integrations import (
    INTEGRATION_COLUMNS,
    IntegrationKind,
    IntegrationSpec,
    adopts_only,
)
from freehold.snowflake.kinds.common.security_integrations import (
    SECURITY_INTEGRATION,
    PrintedList,
    Url,
    Value,
    irremovable,
    mandatory,
)
from freehold.snowflake.kinds.risks import STORED_CREDENTIAL
from freehold.snowflake.model.capabilities import DESCRIBE, CreateOptions, Health, ImportOptions
from freehold.snowflake.model.codecs import Choice, Number
from freehold.snowflake.model.fields import comment, described
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import Observation, describe_property
from freehold.snowflake.model.property import KEEP, set_to
from freehold.snowflake.model.secrets import secret

_TYPE = "API_AUTHENTICATION"


def _authorization_endpoint() -> Any:
    return irremovable("OAUTH_AUTHORIZATION_ENDPOINT")


def _allowed_scopes() -> Any:
    return irremovable("OAUTH_ALLOWED_SCOPES", codec=PrintedList(bracketed=True), min_length=1, max_length=100)


class _APIAuthenticationSpec(IntegrationSpec):
    oauth_token_endpoint: Url | None = irremovable("OAUTH_TOKEN_ENDPOINT")
    """URL at which Snowflake obtains access tokens."""
    oauth_client_auth_method: Literal["CLIENT_SECRET_BASIC", "CLIENT_SECRET_POST"] | None = described(
        "OAUTH_CLIENT_AUTH_METHOD", codec=Choice(quoted=False), reset=set_to("CLIENT_SECRET_BASIC")
    )
    """Sends the client's credentials in a header or in the body. Defaults to CLIENT_SECRET_BASIC."""
    oauth_client_id: Value = mandatory("OAUTH_CLIENT_ID")
    """ID of the client at the external service."""
    oauth_client_secret_ref: SecretKeyReference = secret(
        "OAUTH_CLIENT_SECRET", reset=KEEP, required=True, risk=STORED_CREDENTIAL
    )
    """Secret key with the client secret, or with the private key for a JWT bearer. It is set again when it changes."""
    oauth_access_token_validity: int | None = described(
        "OAUTH_ACCESS_TOKEN_VALIDITY", codec=Number(absent=0), reset=set_to(0), ge=0, le=2**31 - 1
    )
    """Validity of an access token in seconds, if the service does not state it."""
    oauth_refresh_token_validity: int | None = described(
        "OAUTH_REFRESH_TOKEN_VALIDITY", reset=set_to(7_776_000), ge=0, le=2**31 - 1
    )
    """Validity of a refresh token in seconds. Defaults to 90 days."""
    comment: Text | None = comment()
    """Comment on the integration."""


class APIAuthenticationIntegrationWithClientCredentialsSpec(_APIAuthenticationSpec):
    """A Snowflake security integration that obtains tokens for an external API with the client credentials grant."""

    oauth_allowed_scopes: list[Value] | None = _allowed_scopes()
    """Scopes that secrets can request."""


class APIAuthenticationIntegrationWithAuthorizationCodeGrantSpec(_APIAuthenticationSpec):
    """A Snowflake security integration that obtains tokens for an external API with the authorization code grant."""

    oauth_authorization_endpoint: Url | None = _authorization_endpoint()
    """URL at which a user authorizes the client."""
    oauth_allowed_scopes: list[Value] | None = _allowed_scopes()
    """Scopes that secrets can request."""


class APIAuthenticationIntegrationWithJWTBearerSpec(_APIAuthenticationSpec):
    """A Snowflake security integration that obtains tokens for an external API with a signed JSON Web Token."""

    oauth_assertion_issuer: Value = mandatory("OAUTH_ASSERTION_ISSUER")
    """The iss claim of the assertion."""
    oauth_authorization_endpoint: Url | None = _authorization_endpoint()
    """URL of the service's authorization endpoint."""


def _type_and_grant(observation: Observation) -> object:
    shown = observation.row.get("type")
    if shown != _TYPE:
        return shown
    return f"{_TYPE} with OAUTH_GRANT {describe_property('OAUTH_GRANT')(observation) or 'unset'}"


def _likely_grant(observation: Observation) -> str:
    """Return the flow of an integration without OAUTH_GRANT. Only one of the two has an authorization endpoint."""
    endpoint = describe_property("OAUTH_AUTHORIZATION_ENDPOINT", missing="")(observation)
    return "AUTHORIZATION_CODE" if endpoint else "CLIENT_CREDENTIALS"


S = TypeVar("S", bound=_APIAuthenticationSpec)


def _declare(spec: type[S], grant: str) -> ObjectKind[S]:
    expected = f"{_TYPE} with OAUTH_GRANT {grant}"
    # OAUTH_GRANT is optional, except for a JWT bearer. Without it, each secret determines the flow.
    accepted = {expected} if grant == "JWT_BEARER" else {expected, f"{_TYPE} with OAUTH_GRANT unset"}
    return IntegrationKind(
        spec=spec,
        irrelevant={*INTEGRATION_COLUMNS, "auth_type", "oauth_grant"},
        operation=Operation.MANAGE_SECURITY_INTEGRATIONS,
        type=SECURITY_INTEGRATION,
        health=Health.unchecked(
            "Snowflake keeps no state for it. A failure of the authorization server shows only in the statement that "
            "uses it."
        ),
        create=CreateOptions(after_name=f"TYPE = {_TYPE} AUTH_TYPE = OAUTH2 OAUTH_GRANT = {grant}"),
        adoption=adopts_only(_type_and_grant, accepted.__contains__, expected, queries=(DESCRIBE,)),
        imports=ImportOptions(is_preferred=lambda observation: _likely_grant(observation) == grant, listed_as=_TYPE),
        sql_reference="sql/create-security-integration-api-auth",
    )


WITH_AUTHORIZATION_CODE_GRANT = _declare(
    APIAuthenticationIntegrationWithAuthorizationCodeGrantSpec, "AUTHORIZATION_CODE"
)
WITH_CLIENT_CREDENTIALS = _declare(APIAuthenticationIntegrationWithClientCredentialsSpec, "CLIENT_CREDENTIALS")
WITH_JWT_BEARER = _declare(APIAuthenticationIntegrationWithJWTBearerSpec, "JWT_BEARER")
