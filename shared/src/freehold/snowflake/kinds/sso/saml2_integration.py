"""The SAML2Integration kind. See CREATE and ALTER SECURITY INTEGRATION (SAML2) in the SQL reference."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Literal

from freehold.api.access import Operation
from freehold.api.risks import ACCESS, EMPTIED, HARMLESS, TURNED_ON
from freehold.api.text import Text
from freehold.snowflake.kinds.common.integrations import (
    INTEGRATION_COLUMNS,
    IntegrationKind,
    IntegrationSpec,
    adopts_only,
)
from freehold.snowflake.kinds.common.public_keys import check_certificate
from freehold.snowflake.kinds.common.security_integrations import (
    SECURITY_INTEGRATION,
    PrintedList,
    Url,
    Value,
    irremovable,
    mandatory,
)
from freehold.snowflake.kinds.common.unverified import ADDS_LOGIN
from freehold.snowflake.kinds.risks import ALLOWED_ITEMS, ALLOWS, CREDENTIAL, SAFEGUARD
from freehold.snowflake.kinds.sso._fields import STAYS_ENABLED, OptionalPem, flag
from freehold.snowflake.model.capabilities import DESCRIBE, CreateOptions, Health, ImportOptions, StatusOptions
from freehold.snowflake.model.codecs import Choice, OptionalString
from freehold.snowflake.model.fields import comment, described
from freehold.snowflake.model.observation import Observation, describe_property

NameIDFormat = Literal[
    "urn:oasis:names:tc:SAML:1.1:nameid-format:unspecified",
    "urn:oasis:names:tc:SAML:1.1:nameid-format:emailAddress",
    "urn:oasis:names:tc:SAML:1.1:nameid-format:X509SubjectName",
    "urn:oasis:names:tc:SAML:1.1:nameid-format:WindowsDomainQualifiedName",
    "urn:oasis:names:tc:SAML:2.0:nameid-format:kerberos",
    "urn:oasis:names:tc:SAML:2.0:nameid-format:persistent",
    "urn:oasis:names:tc:SAML:2.0:nameid-format:transient",
]

_ACS_PATH = "/fed/login"


class SAML2IntegrationSpec(IntegrationSpec):
    """A Snowflake security integration for single sign-on with a SAML 2.0 identity provider. The values that the
    identity provider needs appear in status.outputs.
    """

    issuer: Value = mandatory("SAML2_ISSUER")
    """Entity ID of the identity provider. Only one integration of the account can use it."""
    sso_url: Url = mandatory("SAML2_SSO_URL", alias="ssoURL")
    """URL of the identity provider to which Snowflake redirects users."""
    provider: Literal["OKTA", "ADFS", "CUSTOM"] = mandatory("SAML2_PROVIDER", codec=Choice())
    """Type of the identity provider."""
    x509_cert: Text = mandatory(
        "SAML2_X509_CERT", codec=OptionalPem(), check=check_certificate, max_length=16_384, risk=CREDENTIAL
    )
    """Signing certificate of the identity provider, as PEM or base64."""
    allowed_user_domains: list[Value] | None = irremovable(
        "ALLOWED_USER_DOMAINS",
        codec=PrintedList(bracketed=True),
        min_length=1,
        max_length=100,
        risk=ALLOWED_ITEMS | ALLOWS.when(EMPTIED),
    )
    """Email domains that can use the integration. Needs the account parameter ENABLE_IDENTIFIER_FIRST_LOGIN."""
    allowed_email_patterns: list[Value] | None = irremovable(
        "ALLOWED_EMAIL_PATTERNS",
        codec=PrintedList(bracketed=True),
        min_length=1,
        max_length=100,
        risk=ALLOWED_ITEMS | ALLOWS.when(EMPTIED),
    )
    """Regular expressions for the email addresses that can use it. Needs ENABLE_IDENTIFIER_FIRST_LOGIN."""
    sp_initiated_login_page_label: Value | None = irremovable("SAML2_SP_INITIATED_LOGIN_PAGE_LABEL", risk=HARMLESS)
    """Label of the button on the login page."""
    enable_sp_initiated: bool | None = flag(
        "SAML2_ENABLE_SP_INITIATED", alias="enableSPInitiated", risk=ACCESS.when(TURNED_ON, lockout=True)
    )
    """Shows a button for the identity provider on the login page. Defaults to false."""
    sign_request: bool | None = flag("SAML2_SIGN_REQUEST", risk=SAFEGUARD)
    """Signs SAML requests. Defaults to false."""
    requested_name_id_format: NameIDFormat | None = described(
        "SAML2_REQUESTED_NAMEID_FORMAT",
        alias="requestedNameIDFormat",
        codec=OptionalString(),
        initial="urn:oasis:names:tc:SAML:1.1:nameid-format:emailAddress",
    )
    """Format of the user's identifier in an assertion. Defaults to emailAddress."""
    post_logout_redirect_url: Url | None = described(
        "SAML2_POST_LOGOUT_REDIRECT_URL", alias="postLogoutRedirectURL", codec=OptionalString()
    )
    """URL to which users are redirected after they log out."""
    force_authn: bool | None = described("SAML2_FORCE_AUTHN", decides="login", risk=SAFEGUARD)
    """Makes users authenticate again even if they have a session at the identity provider. Defaults to false."""
    snowflake_issuer_url: Url | None = irremovable("SAML2_SNOWFLAKE_ISSUER_URL", alias="snowflakeIssuerURL")
    """Entity ID of Snowflake, which must be a URL of the account. By default, Snowflake chooses one."""
    snowflake_acs_url: Url | None = irremovable("SAML2_SNOWFLAKE_ACS_URL", alias="snowflakeACSURL")
    """URL of the assertion consumer service: snowflakeIssuerURL followed by /fed/login."""
    comment: Text | None = comment()
    """Comment on the integration."""


def _configured_type(observation: Observation) -> object:
    # The metadata URL excludes the four required fields.
    has_url = describe_property("METADATA_URL", missing="")(observation)
    return f"{observation.row.get('type')}{' with METADATA_URL' if has_url else ''}"


def _warnings(spec: SAML2IntegrationSpec) -> Iterator[str]:
    if spec.sp_initiated_login_page_label and not spec.enable_sp_initiated:
        yield "spInitiatedLoginPageLabel is shown only if enableSPInitiated is true"
    issuer, acs = spec.snowflake_issuer_url, spec.snowflake_acs_url
    if issuer and acs and acs.lower() != f"{issuer.lower().rstrip('/')}{_ACS_PATH}":
        yield f"snowflakeACSURL is {acs}, but it should be snowflakeIssuerURL followed by {_ACS_PATH}"


SAML2_INTEGRATION = IntegrationKind(
    spec=SAML2IntegrationSpec,
    irrelevant={*INTEGRATION_COLUMNS, "saml2_digest_methods_used", "saml2_signature_methods_used"},
    type=SECURITY_INTEGRATION,
    health=Health.unchecked("Snowflake keeps no state for it. An expired certificate shows only in LOGIN_HISTORY."),
    # It also stays enabled, because a retained authentication policy may allow no other way to log in.
    orphan_by_default=True,
    recreation_cost="Snowflake generates a new certificate, which the identity provider must be given",
    operation=Operation.MANAGE_SECURITY_INTEGRATIONS,
    status=StatusOptions(
        outputs={
            "snowflakeIssuerURL": describe_property("SAML2_SNOWFLAKE_ISSUER_URL"),
            "snowflakeACSURL": describe_property("SAML2_SNOWFLAKE_ACS_URL"),
            "snowflakeMetadata": describe_property("SAML2_SNOWFLAKE_METADATA"),
            "snowflakeX509Cert": describe_property("SAML2_SNOWFLAKE_X509_CERT"),
        }
    ),
    create=CreateOptions(after_name="TYPE = SAML2", unique_fields=("issuer",)),
    drop=STAYS_ENABLED,
    adoption=adopts_only(_configured_type, lambda type_: type_ == "SAML2", "SAML2", queries=(DESCRIBE,)),
    warnings=_warnings,
    imports=ImportOptions(listed_as="SAML2"),
    sql_reference="sql/create-security-integration-saml2",
    verify=ADDS_LOGIN,
)
