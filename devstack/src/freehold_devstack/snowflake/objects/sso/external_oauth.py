"""TYPE = EXTERNAL_OAUTH: https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-oauth-external.

`auth/oauth.py` uses these integrations for logins.
"""

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_strings
from freehold_devstack.snowflake.objects.integrations.common import COMMENT_ROW, Row, Variant
from freehold_devstack.snowflake.objects.sso import forms
from freehold_devstack.snowflake.objects.sso.forms import ROLES, Form
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.values import ListOf, Text, choice

_SERVERS = ("OKTA", "AZURE", "PING_FEDERATE", "CUSTOM")
_SERVER, _ISSUER, _AUDIENCES = "EXTERNAL_OAUTH_TYPE", "EXTERNAL_OAUTH_ISSUER", "EXTERNAL_OAUTH_AUDIENCE_LIST"
_CLAIMS, _ATTRIBUTE = "EXTERNAL_OAUTH_TOKEN_USER_MAPPING_CLAIM", "EXTERNAL_OAUTH_SNOWFLAKE_USER_MAPPING_ATTRIBUTE"
_URLS, _KEY, _KEY_2 = "EXTERNAL_OAUTH_JWS_KEYS_URL", "EXTERNAL_OAUTH_RSA_PUBLIC_KEY", "EXTERNAL_OAUTH_RSA_PUBLIC_KEY_2"
_ALLOWED, _BLOCKED = "EXTERNAL_OAUTH_ALLOWED_ROLES_LIST", "EXTERNAL_OAUTH_BLOCKED_ROLES_LIST"
_DELIMITER, _SCOPE_CLAIM = "EXTERNAL_OAUTH_SCOPE_DELIMITER", "EXTERNAL_OAUTH_SCOPE_MAPPING_ATTRIBUTE"
_ANY_ROLE = "EXTERNAL_OAUTH_ANY_ROLE_MODE"

PROPERTIES = (
    ObjectProperty(_SERVER, choice(*_SERVERS)),
    ObjectProperty(_ISSUER, Text(check=bool)),
    ObjectProperty(_CLAIMS, ListOf(Text(check=bool), low=1, single=True)),
    ObjectProperty(_ATTRIBUTE, choice("LOGIN_NAME", "EMAIL_ADDRESS")),
    ObjectProperty(_URLS, ListOf(Text(check=lambda url: url.startswith("https://")), low=1, high=3, single=True)),
    ObjectProperty(_BLOCKED, ROLES),
    ObjectProperty(_ALLOWED, ROLES),
    ObjectProperty(_KEY, Text(check=forms.is_public_key)),
    ObjectProperty(_KEY_2, Text(check=forms.is_public_key)),
    ObjectProperty(_AUDIENCES, ListOf(Text(check=bool), single=True)),
    ObjectProperty(_ANY_ROLE, choice("DISABLE", "ENABLE", "ENABLE_FOR_PRIVILEGE")),
    ObjectProperty(_DELIMITER, Text(max_length=1, check=bool)),
    ObjectProperty(_SCOPE_CLAIM, choice("scp", "scope")),
    forms.NETWORK_POLICY,
)


def _check(context: Context, draft: CatalogObject, _given: frozenset[str]) -> None:
    properties = draft.properties
    forms.check_unique_issuer(context, draft, _ISSUER)
    if not (properties[_URLS] or properties[_KEY]):
        raise errors.missing_options([f"{_URLS} or {_KEY}"])
    for first, second in ((_URLS, _KEY), (_URLS, _KEY_2), (_ALLOWED, _BLOCKED)):
        if properties[first] and properties[second]:
            raise errors.unnumbered(f"{first} and {second} cannot both be set.")
    for name, server in ((_URLS, "AZURE"), (_AUDIENCES, "CUSTOM")):
        if len(as_strings(properties[name])) > 1 and properties[_SERVER] != server:
            raise errors.unnumbered(f"{name} can have several values only if {_SERVER} is {server}.")


def _claims(_context: Context, integration: CatalogObject) -> str:
    return "[" + ", ".join(f"'{claim}'" for claim in as_strings(integration.properties[_CLAIMS])) + "]"


_ROWS = (
    forms.ENABLED_ROW,
    Row(_ISSUER),
    Row(_URLS, "Object"),
    Row(_ANY_ROLE),
    Row(_SCOPE_CLAIM, default="scp"),
    Row(_KEY),
    Row(_KEY_2),
    forms.blocked_roles_row(_BLOCKED, "EXTERNAL_OAUTH_ADD_PRIVILEGED_ROLES_TO_BLOCKED_LIST"),
    forms.object_row(_ALLOWED, "List", "[]"),
    Row(_AUDIENCES, "List", "[]"),
    Row(_CLAIMS, "Object", value=_claims),
    Row(_ATTRIBUTE),
    Row(_DELIMITER, default=","),
    forms.object_row("NETWORK_POLICY"),
    COMMENT_ROW,
)

FORMS = {
    shown: Form(
        Variant(_ROWS, forms.names(PROPERTIES), ("ENABLED", _ISSUER, _CLAIMS, _ATTRIBUTE), shown),
        unsettable=frozenset({"ENABLED", _AUDIENCES}),
        defaults={_ANY_ROLE: "DISABLE", _DELIMITER: ",", _SCOPE_CLAIM: "scp"},
        check=_check,
    )
    for shown in (f"EXTERNAL_OAUTH - {server}" for server in _SERVERS)
}
