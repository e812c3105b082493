"""TYPE = SAML2: https://docs.snowflake.com/en/sql-reference/sql/create-security-integration-saml2."""

import base64

from cryptography import x509

from freehold_devstack.snowflake.auth.key_pair import decode_key
from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.integrations.common import COMMENT_ROW, Row, Variant, digest
from freehold_devstack.snowflake.objects.sso import forms
from freehold_devstack.snowflake.objects.sso.forms import URL, Form
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.values import Boolean, ListOf, Text, choice

PRIVATE_KEY = "SAML2_SNOWFLAKE_PRIVATE_KEY"
"""The word after REFRESH."""

_ISSUER_URL, _ACS_URL = "SAML2_SNOWFLAKE_ISSUER_URL", "SAML2_SNOWFLAKE_ACS_URL"
_NAME_ID, _OWN_CERTIFICATE = "SAML2_REQUESTED_NAMEID_FORMAT", "SAML2_SNOWFLAKE_X509_CERT"
_ACS_PATH = "/fed/login"
_NAME_ID_FORMATS = tuple(
    f"urn:oasis:names:tc:SAML:{version}:nameid-format:{name}"
    for version, names in (
        ("1.1", ("emailAddress", "unspecified", "X509SubjectName", "WindowsDomainQualifiedName")),
        ("2.0", ("kerberos", "persistent", "transient")),
    )
    for name in names
)


def _is_certificate(text: str) -> bool:
    try:
        x509.load_der_x509_certificate(decode_key(text))
    except ValueError:
        return False
    return True


PROPERTIES = (
    ObjectProperty("SAML2_ISSUER", Text(check=bool)),
    ObjectProperty("SAML2_SSO_URL", URL),
    ObjectProperty("SAML2_PROVIDER", choice("OKTA", "ADFS", "CUSTOM")),
    ObjectProperty("SAML2_X509_CERT", Text(check=_is_certificate)),
    ObjectProperty("ALLOWED_USER_DOMAINS", ListOf(Text(check=bool), low=1)),
    ObjectProperty("ALLOWED_EMAIL_PATTERNS", ListOf(Text(check=bool), low=1)),
    ObjectProperty("SAML2_SP_INITIATED_LOGIN_PAGE_LABEL", Text(check=bool)),
    ObjectProperty("SAML2_ENABLE_SP_INITIATED", Boolean()),
    ObjectProperty(_OWN_CERTIFICATE, Text(check=_is_certificate)),
    ObjectProperty("SAML2_SIGN_REQUEST", Boolean()),
    ObjectProperty(_NAME_ID, choice(*_NAME_ID_FORMATS)),
    ObjectProperty("SAML2_POST_LOGOUT_REDIRECT_URL", URL),
    ObjectProperty("SAML2_FORCE_AUTHN", Boolean()),
    ObjectProperty(_ISSUER_URL, URL),
    ObjectProperty(_ACS_URL, URL),
)


def _check(context: Context, draft: CatalogObject, given: frozenset[str]) -> None:
    forms.check_unique_issuer(context, draft, "SAML2_ISSUER")
    for name, path in ((_ISSUER_URL, ""), (_ACS_URL, _ACS_PATH)):
        url = str(draft.properties[name])
        if name in given and url.lower() not in (f"{each}{path}" for each in forms.account_urls(context)):
            raise errors.invalid_property_value(url, name)


def _issuer_url(context: Context, integration: CatalogObject) -> str:
    return str(integration.properties[_ISSUER_URL] or forms.account_urls(context)[-1])


def _acs_url(context: Context, integration: CatalogObject) -> str:
    return str(integration.properties[_ACS_URL] or f"{forms.account_urls(context)[-1]}{_ACS_PATH}")


def _certificate(_context: Context, integration: CatalogObject) -> str:
    """Return the configured certificate, or base64 text that changes with the private key and is not a certificate."""
    seed = digest(integration.id, integration.created_on, integration.properties.get(f"{PRIVATE_KEY}_REFRESHES"))
    return str(integration.properties[_OWN_CERTIFICATE] or f"MIIC{base64.b64encode(seed[:48].encode()).decode()}")


def _metadata(context: Context, integration: CatalogObject) -> str:
    return (
        '<md:EntityDescriptor xmlns:md="urn:oasis:names:tc:SAML:2.0:metadata" '
        f'xmlns:ds="http://www.w3.org/2000/09/xmldsig#" entityID="{_issuer_url(context, integration)}">'
        '<md:SPSSODescriptor protocolSupportEnumeration="urn:oasis:names:tc:SAML:2.0:protocol">'
        '<md:KeyDescriptor use="signing"><ds:KeyInfo><ds:X509Data>'
        f"<ds:X509Certificate>{_certificate(context, integration)}</ds:X509Certificate>"
        "</ds:X509Data></ds:KeyInfo></md:KeyDescriptor>"
        '<md:AssertionConsumerService index="0" Binding="urn:oasis:names:tc:SAML:2.0:bindings:HTTP-POST" '
        f'Location="{_acs_url(context, integration)}"/></md:SPSSODescriptor></md:EntityDescriptor>'
    )


_ROWS = (
    Row("SAML2_X509_CERT"),
    Row("SAML2_PROVIDER"),
    Row("SAML2_ENABLE_SP_INITIATED", "Boolean", "false"),
    Row("SAML2_SP_INITIATED_LOGIN_PAGE_LABEL"),
    Row("SAML2_SSO_URL"),
    Row("SAML2_ISSUER"),
    Row(_OWN_CERTIFICATE, value=_certificate),
    Row(_NAME_ID, default=_NAME_ID_FORMATS[0]),
    Row("SAML2_FORCE_AUTHN", "Boolean", "false"),
    Row("SAML2_POST_LOGOUT_REDIRECT_URL"),
    Row("SAML2_SIGN_REQUEST", "Boolean", "false"),
    Row(_ACS_URL, value=_acs_url),
    Row(_ISSUER_URL, value=_issuer_url),
    Row("SAML2_SNOWFLAKE_METADATA", value=_metadata),
    Row("SAML2_DIGEST_METHODS_USED", value=lambda *_: "http://www.w3.org/2001/04/xmlenc#sha256"),
    Row("SAML2_SIGNATURE_METHODS_USED", value=lambda *_: "http://www.w3.org/2001/04/xmldsig-more#rsa-sha256"),
    forms.bracketed_row("ALLOWED_USER_DOMAINS"),
    forms.bracketed_row("ALLOWED_EMAIL_PATTERNS"),
    COMMENT_ROW,
)

FORMS = {
    "SAML2": Form(
        Variant(_ROWS, forms.names(PROPERTIES), ("SAML2_ISSUER", "SAML2_SSO_URL", "SAML2_PROVIDER", "SAML2_X509_CERT")),
        unsettable=frozenset({"SAML2_FORCE_AUTHN", _NAME_ID, "SAML2_POST_LOGOUT_REDIRECT_URL", "COMMENT"}),
        defaults={_NAME_ID: _NAME_ID_FORMATS[0]},
        check=_check,
    )
}
