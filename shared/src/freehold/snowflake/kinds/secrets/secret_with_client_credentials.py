"""The SecretWithClientCredentials kind. See CREATE SECRET and ALTER SECRET in the Snowflake SQL reference."""

from __future__ import annotations

from typing import Annotated

from pydantic import StringConstraints

from freehold.api.text import Text
from freehold.snowflake.kinds.common.references import APIAuthenticationReference
from freehold.snowflake.kinds.common.security_integrations import PrintedList
from freehold.snowflake.kinds.secrets._secrets import (
    CLIENT_CREDENTIALS,
    OAUTH_RULES,
    AuthenticationIntegration,
    api_authentication,
    secret_comment,
    secret_kind,
)
from freehold.snowflake.model.fields import prop, ref
from freehold.snowflake.model.property import set_to
from freehold.snowflake.model.spec import InSchemaSpec

Scope = Annotated[Text, StringConstraints(min_length=1, max_length=1024, pattern=r"^[^,\s]+$")]


class SecretWithClientCredentialsSpec(InSchemaSpec):
    """A Snowflake secret for the OAuth client credentials flow. Its security integration holds the credentials."""

    api_authentication: AuthenticationIntegration | None = api_authentication()
    """Name of the security integration. Case-sensitive."""
    api_authentication_ref: APIAuthenticationReference | None = ref(
        APIAuthenticationReference, resolves_to="api_authentication"
    )
    """Reference to the security integration. Alternative to apiAuthentication."""
    oauth_scopes: list[Scope] | None = prop(
        "OAUTH_SCOPES", show="oauth_scopes", codec=PrintedList(bracketed=True), reset=set_to(()), max_length=100
    )
    """Scopes to request, which the integration must allow. Defaults to all scopes of the integration."""
    comment: Text | None = secret_comment()
    """Comment on the secret."""


SECRET_WITH_CLIENT_CREDENTIALS = secret_kind(SecretWithClientCredentialsSpec, CLIENT_CREDENTIALS, rules=OAUTH_RULES)
