"""TYPE = OAUTH: https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-oauth-snowflake."""

import base64
from functools import partial

from freehold_devstack.snowflake.auth import jws
from freehold_devstack.snowflake.auth.key_pair import decode_key
from freehold_devstack.snowflake.auth.oauth import PRIVILEGED_ROLES, named_objects
from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.integrations.common import COMMENT_ROW, Row, Variant, digest
from freehold_devstack.snowflake.objects.sso import forms
from freehold_devstack.snowflake.objects.sso.forms import ROLES, Form
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.values import Boolean, Integer, Text, choice

CLIENT_SECRETS = ("OAUTH_CLIENT_SECRET", "OAUTH_CLIENT_SECRET_2")
"""The words after REFRESH."""
REFRESH_VALIDITY = ObjectProperty("OAUTH_REFRESH_TOKEN_VALIDITY", Integer())

_REDIRECT, _NON_TLS = "OAUTH_REDIRECT_URI", "OAUTH_ALLOW_NON_TLS_REDIRECT_URI"
_SECONDARY_ROLES, _PRE_AUTHORIZED = "OAUTH_USE_SECONDARY_ROLES", "PRE_AUTHORIZED_ROLES_LIST"
_KEYS = ("OAUTH_CLIENT_RSA_PUBLIC_KEY", "OAUTH_CLIENT_RSA_PUBLIC_KEY_2")
_VALIDITY_BOUNDS = {
    "CUSTOM": (3600, 7_776_000),
    "LOOKER": (3600, 7_776_000),
    "TABLEAU_DESKTOP": (60, 36_000),
    "TABLEAU_SERVER": (60, 7_776_000),
}
"""Bounds of the refresh token's validity in seconds, by client. The upper bound is the default."""

_COMMON = (
    ObjectProperty("OAUTH_CLIENT", choice(*_VALIDITY_BOUNDS), only="CREATE"),
    ObjectProperty(_REDIRECT, Text(check=lambda uri: "://" in uri)),
    ObjectProperty("OAUTH_ISSUE_REFRESH_TOKENS", Boolean()),
    REFRESH_VALIDITY,
    ObjectProperty(_SECONDARY_ROLES, choice("IMPLICIT", "NONE")),
    ObjectProperty("ALLOWED_ROLES_LIST", ROLES),
    ObjectProperty("BLOCKED_ROLES_LIST", ROLES),
    forms.NETWORK_POLICY,
)
PROPERTIES = (
    *_COMMON,
    ObjectProperty("OAUTH_CLIENT_TYPE", choice("CONFIDENTIAL", "PUBLIC"), only="CREATE"),
    ObjectProperty(_NON_TLS, Boolean()),
    ObjectProperty("OAUTH_ENFORCE_PKCE", Boolean()),
    ObjectProperty(_PRE_AUTHORIZED, ROLES),
    *(ObjectProperty(name, Text(check=forms.is_public_key)) for name in _KEYS),
)


def _check(context: Context, draft: CatalogObject, _given: frozenset[str]) -> None:
    properties = draft.properties
    client = str(properties["OAUTH_CLIENT"])
    low, high = _VALIDITY_BOUNDS[client]
    if not low <= (validity := int(str(properties[REFRESH_VALIDITY.name]))) <= high:
        raise errors.invalid_property_value(f"{validity:,}", REFRESH_VALIDITY.name)
    if properties["ALLOWED_ROLES_LIST"] and properties[_SECONDARY_ROLES] != "NONE":
        raise errors.unnumbered(f"ALLOWED_ROLES_LIST requires {_SECONDARY_ROLES} = NONE.")
    if client != "CUSTOM":
        if any(each.properties.get("OAUTH_CLIENT") == client for each in forms.others(context, draft)):
            raise SqlError(390950, errors.UNKNOWN_SQLSTATE, "Integration of this type already exists in the account.")
        return
    if str(properties[_REDIRECT]).startswith("http://") and not properties[_NON_TLS]:
        raise errors.invalid_property_value(str(properties[_REDIRECT]), _REDIRECT)
    for role in named_objects(context.catalog, draft, _PRE_AUTHORIZED):
        if role in PRIVILEGED_ROLES:
            raise errors.invalid_parameter_value(role, _PRE_AUTHORIZED)


def _generated(integration: CatalogObject, name: str, size_bytes: int) -> str:
    seed = digest(name, integration.id, integration.created_on, integration.properties.get(f"{name}_REFRESHES"))
    return base64.b64encode(bytes.fromhex(seed)[:size_bytes]).decode()


def client_id(_context: Context, integration: CatalogObject) -> str:
    return _generated(integration, "OAUTH_CLIENT_ID", 20)


def client_secrets(integration: CatalogObject) -> dict[str, str]:
    """Return both client secrets by name. Each is stable until it is refreshed."""
    return {name: _generated(integration, name, 32) for name in CLIENT_SECRETS}


def _fingerprint(name: str, _context: Context, integration: CatalogObject) -> str:
    key = integration.properties[name]
    return jws.fingerprint(decode_key(str(key))) if key else ""


def _endpoint_rows(name: str, path: str) -> tuple[Row, Row]:
    def urls(context: Context) -> list[str]:
        return [f"{each}/oauth/{path}" for each in forms.account_urls(context)]

    return (
        Row(f"OAUTH_{name}_ENDPOINT", value=lambda context, _: urls(context)[-1]),
        Row(f"OAUTH_ALLOWED_{name}_ENDPOINTS", "List", "[]", lambda context, _: ",".join(urls(context))),
    )


def _form(client: str) -> Form:
    is_custom, validity = client == "CUSTOM", _VALIDITY_BOUNDS[client][1]
    client_type = "PUBLIC" if client == "TABLEAU_DESKTOP" else "CONFIDENTIAL"
    rows = (
        forms.ENABLED_ROW,
        Row(_REDIRECT, optional=True),
        Row("OAUTH_CLIENT_TYPE", default="CONFIDENTIAL", value=None if is_custom else lambda *_: client_type),
        Row("OAUTH_ISSUE_REFRESH_TOKENS", "Boolean", "true"),
        Row(REFRESH_VALIDITY.name, "Long", str(validity)),
        Row("OAUTH_ENFORCE_PKCE", "Boolean", "false"),
        Row(_SECONDARY_ROLES, default="NONE"),
        Row("OAUTH_CLIENT_ID", value=client_id),
        *_endpoint_rows("AUTHORIZATION", "authorize"),
        *_endpoint_rows("TOKEN", "token-request"),
        forms.object_row(_PRE_AUTHORIZED, "List", "[]"),
        forms.object_row("ALLOWED_ROLES_LIST", "List", "[]"),
        forms.blocked_roles_row("BLOCKED_ROLES_LIST", "OAUTH_ADD_PRIVILEGED_ROLES_TO_BLOCKED_LIST"),
        *([Row(_NON_TLS, "Boolean", "false")] if is_custom else ()),
        *(Row(f"{name}_FP", value=partial(_fingerprint, name)) for name in _KEYS if is_custom),
        forms.object_row("NETWORK_POLICY"),
        COMMENT_ROW,
    )
    required = {"CUSTOM": ("OAUTH_CLIENT_TYPE", _REDIRECT), "LOOKER": (_REDIRECT,)}.get(client, ())
    return Form(
        Variant(rows, forms.names(PROPERTIES if is_custom else _COMMON), required, f"OAUTH - {client}"),
        unsettable=frozenset(
            {"ENABLED", "COMMENT", _SECONDARY_ROLES, *(("NETWORK_POLICY", *_KEYS) if is_custom else ())}
        ),
        defaults={"OAUTH_ISSUE_REFRESH_TOKENS": True, REFRESH_VALIDITY.name: validity, _SECONDARY_ROLES: "NONE"},
        check=_check,
    )


LOCAL_APPLICATION = "LOCAL_APPLICATION"
"""The client of the built-in integration. No statement can create one."""

FORMS = {f"OAUTH - {client}": _form(client) for client in _VALIDITY_BOUNDS}
FORMS[f"OAUTH - {LOCAL_APPLICATION}"] = Form(
    Variant((forms.ENABLED_ROW, COMMENT_ROW), shown_type=f"OAUTH - {LOCAL_APPLICATION}"), unsettable=frozenset()
)
