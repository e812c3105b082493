"""TYPE = API_AUTHENTICATION: https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-api-auth."""

import re

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.integrations.common import COMMENT_ROW, Row, Variant
from freehold_devstack.snowflake.objects.sso import forms
from freehold_devstack.snowflake.objects.sso.forms import URL, Form
from freehold_devstack.snowflake.objects.sso.oauth import REFRESH_VALIDITY
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.values import Integer, ListOf, Text, choice

SECRET = "OAUTH_CLIENT_SECRET"  # noqa: S105 - the name of a property
"""The property whose value is stored only as a hash."""

_ISSUER, _METHOD = "OAUTH_ASSERTION_ISSUER", "OAUTH_CLIENT_AUTH_METHOD"
_KEY_FORMAT = re.compile(r"\s*(-----BEGIN [A-Z ]+-----)?\s*M[A-Za-z0-9+/=\s]+(-----END [A-Z ]+-----)?\s*")
"""A DER sequence in base64, with or without the PEM header and footer."""

PROPERTIES = (
    ObjectProperty("AUTH_TYPE", choice("OAUTH2"), only="CREATE"),
    ObjectProperty(_ISSUER, Text(check=bool)),
    ObjectProperty("OAUTH_AUTHORIZATION_ENDPOINT", URL),
    ObjectProperty("OAUTH_TOKEN_ENDPOINT", URL),
    ObjectProperty(_METHOD, choice("CLIENT_SECRET_BASIC", "CLIENT_SECRET_POST")),
    ObjectProperty("OAUTH_CLIENT_ID", Text(check=bool)),
    ObjectProperty(SECRET, Text(check=bool)),
    ObjectProperty("OAUTH_GRANT", choice("CLIENT_CREDENTIALS", "AUTHORIZATION_CODE", "JWT_BEARER")),
    ObjectProperty("OAUTH_ACCESS_TOKEN_VALIDITY", Integer()),
    REFRESH_VALIDITY,
    ObjectProperty("OAUTH_ALLOWED_SCOPES", ListOf(Text(check=bool), low=1)),
)


def _check(_context: Context, draft: CatalogObject, given: frozenset[str]) -> None:
    properties = draft.properties
    if properties["OAUTH_GRANT"] != "JWT_BEARER":
        if _ISSUER in given:
            raise errors.invalid_property(_ISSUER, "INTEGRATION")
    elif not properties[_ISSUER]:
        raise errors.missing_options([_ISSUER])
    elif SECRET in given and not _KEY_FORMAT.fullmatch(str(properties[SECRET])):
        raise errors.unnumbered(f"Invalid value specified for property '{SECRET}'")


_ROWS = (
    forms.ENABLED_ROW,
    Row("OAUTH_ACCESS_TOKEN_VALIDITY", "Long"),
    Row(REFRESH_VALIDITY.name, "Long", "7776000"),
    Row("OAUTH_CLIENT_ID"),
    Row(_METHOD, default="CLIENT_SECRET_BASIC"),
    Row("OAUTH_AUTHORIZATION_ENDPOINT"),
    Row("OAUTH_TOKEN_ENDPOINT"),
    forms.bracketed_row("OAUTH_ALLOWED_SCOPES"),
    Row("OAUTH_GRANT"),
    Row("PARENT_INTEGRATION"),
    Row("AUTH_TYPE"),
    Row(_ISSUER),
    COMMENT_ROW,
)

FORMS = {
    "API_AUTHENTICATION": Form(
        Variant(_ROWS, forms.names(PROPERTIES), ("AUTH_TYPE", "ENABLED", "OAUTH_CLIENT_ID", SECRET)),
        unsettable=frozenset({"ENABLED", "COMMENT"}),
        defaults={"OAUTH_ACCESS_TOKEN_VALIDITY": 0, REFRESH_VALIDITY.name: 7_776_000, _METHOD: "CLIENT_SECRET_BASIC"},
        check=_check,
    )
}
