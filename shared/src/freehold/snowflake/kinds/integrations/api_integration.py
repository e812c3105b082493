"""The APIIntegration kind.

Sources: CREATE API INTEGRATION and ALTER API INTEGRATION in the Snowflake SQL reference, and "MCP Connectors" in the
user guide. The Terraform provider shows which statements accept an integration for MCP, and that accounts reject
the documented OAUTH_DISCOVERY_URL.
"""

from __future__ import annotations

import operator
from collections.abc import Collection, Iterator, Mapping
from functools import partial
from typing import Annotated, Any, Literal, get_args

from pydantic import ConfigDict, Field

from freehold.api.access import Operation
from freehold.api.common import SecretKeyReference
from freehold.api.model import Model
from freehold.api.resource import at_most_one, only_when, required_exactly_when, with_cel_rules
from freehold.api.risks import ACCESS, GAINS_ITEM, UNSET_VALUE, all_covers, gains_item
from freehold.api.text import Names, Text
from freehold.base import sql
from freehold.base.identifiers import split_exact, split_in_schema
from freehold.base.sql import Sql
from freehold.snowflake.kinds import harms
from freehold.snowflake.kinds.common import arns
from freehold.snowflake.kinds.common.allowed_secrets import (
    AllowedSecretsCodec,
    SecretName,
    parse_secret,
    validate_allowed_secrets,
)
from freehold.snowflake.kinds.common.integrations import (
    INTEGRATION_COLUMNS,
    IntegrationKind,
    IntegrationSpec,
    adopts_only,
    integration_type,
    parse_map,
    required_text,
)
from freehold.snowflake.kinds.common.references import SecretReference
from freehold.snowflake.kinds.integrations import _azure
from freehold.snowflake.kinds.risks import ALLOWED_URLS, ALLOWS, BLOCKED_URLS, STORED_CREDENTIAL
from freehold.snowflake.model.capabilities import (
    DESCRIBE,
    AlterOptions,
    CreateOptions,
    Health,
    ImportOptions,
    StatusOptions,
)
from freehold.snowflake.model.codecs import Choice, QualifiedNameSet, StringSet
from freehold.snowflake.model.composite_fields import PropertyGroup
from freehold.snowflake.model.fields import comment, described, diffed, prop, ref
from freehold.snowflake.model.observation import DESCRIBE_QUERY, UNKNOWN, Observation, describe_property
from freehold.snowflake.model.property import KEEP, AlterAction, Change, ClausePosition, ItemDiff, set_to, spec_fields
from freehold.snowflake.model.secrets import SecretInput, secret

Provider = Literal[
    "aws_api_gateway",
    "aws_private_api_gateway",
    "aws_gov_api_gateway",
    "aws_gov_private_api_gateway",
    "azure_api_management",
    "google_api_gateway",
    "git_https_api",
    "external_mcp",
]
# DESCRIBE separates the values below with commas.
Url = Annotated[Text, Field(max_length=2048, pattern=r"^https://[^,\s]+$")]
Word = Annotated[Text, Field(max_length=1024, pattern=r"^[^,]+$")]
Certificate = Annotated[
    str, Field(min_length=1, max_length=1024), Names("SECRET", "use", split_exact, privilege="USAGE")
]


# --- Authentication of users ---

_OAUTH2 = "self.type == 'OAUTH2'"


class UserAuthentication(Model):
    """The way in which each user signs in to the Git service."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            *(
                required_exactly_when(field, _OAUTH2, "type OAUTH2")
                for field in ("authorizationEndpoint", "tokenEndpoint", "clientId", "clientSecret")
            ),
            only_when(
                ("accessTokenValidity", "refreshTokenValidity", "allowedScopes", "username"),
                _OAUTH2,
                "accessTokenValidity, refreshTokenValidity, allowedScopes and username require type OAUTH2",
            ),
        )
    )

    type: Literal["SNOWFLAKE_GITHUB_APP", "OAUTH2"] = prop("TYPE", codec=Choice(quoted=False), required=True)
    """Snowflake's GitHub App, or an OAuth application of your own."""
    authorization_endpoint: Url | None = prop("OAUTH_AUTHORIZATION_ENDPOINT")
    """URL at which users authorize the application."""
    token_endpoint: Url | None = prop("OAUTH_TOKEN_ENDPOINT")
    """URL that issues tokens."""
    client_id: Word | None = prop("OAUTH_CLIENT_ID")
    """Client ID of the application."""
    client_secret: SecretKeyReference | None = secret("OAUTH_CLIENT_SECRET")
    """Secret key that contains the client secret. ALTER API INTEGRATION cannot change it. After the Secret changes, the
    resource reports ImmutableField until the recreation of the integration is confirmed.
    """
    access_token_validity: int | None = prop("OAUTH_ACCESS_TOKEN_VALIDITY", ge=1, le=2**31 - 1)
    """Lifetime of an access token, in seconds."""
    refresh_token_validity: int | None = prop("OAUTH_REFRESH_TOKEN_VALIDITY", ge=1, le=2**31 - 1)
    """Lifetime of a refresh token, in seconds."""
    allowed_scopes: list[Literal["read_api", "read_repository", "write_repository"]] | None = prop(
        "OAUTH_ALLOWED_SCOPES", codec=StringSet(), min_length=1, max_length=3
    )
    """Scopes to request."""
    username: Word | None = prop("OAUTH_USERNAME")
    """User name that is sent to Git with the token."""


class MCPAuthentication(Model):
    """The way in which each user signs in to an external MCP server."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            *(
                required_exactly_when(field, _OAUTH2, "type OAUTH2")
                for field in ("authorizationEndpoint", "tokenEndpoint", "clientId")
            ),
            required_exactly_when(
                "clientSecret",
                f"{_OAUTH2} && !(has(self.clientAuthMethod) && self.clientAuthMethod == 'NONE')",
                "type OAUTH2 without clientAuthMethod NONE",
            ),
            required_exactly_when("resourceUrl", "self.type != 'OAUTH2'", "type OAUTH_DYNAMIC_CLIENT"),
            only_when(
                ("clientAuthMethod", "refreshTokenValidity", "allowedScopes", "resource"),
                _OAUTH2,
                "clientAuthMethod, refreshTokenValidity, allowedScopes and resource require type OAUTH2",
            ),
        )
    )

    type: Literal["OAUTH2", "OAUTH_DYNAMIC_CLIENT"] = prop(
        "TYPE", codec=Choice(quoted=False), change=Change.RECREATE, required=True
    )
    """An OAuth client of your own, or one that Snowflake registers with the server."""
    resource_url: Url | None = prop("OAUTH_RESOURCE_URL", change=Change.RECREATE)
    """URL of the server with which Snowflake registers a client."""
    client_id: Word | None = prop("OAUTH_CLIENT_ID")
    """ID of the client."""
    client_secret: SecretKeyReference | None = secret("OAUTH_CLIENT_SECRET")
    """Secret key that contains the client secret. It is sent again when it changes."""
    token_endpoint: Url | None = prop("OAUTH_TOKEN_ENDPOINT")
    """URL that issues tokens."""
    authorization_endpoint: Url | None = prop("OAUTH_AUTHORIZATION_ENDPOINT")
    """URL at which users authorize the client."""
    client_auth_method: Literal["CLIENT_SECRET_BASIC", "CLIENT_SECRET_POST", "NONE"] | None = prop(
        "OAUTH_CLIENT_AUTH_METHOD", codec=Choice(quoted=False), initial="CLIENT_SECRET_BASIC"
    )
    """Method of sending the client secret, or NONE for a public client. Defaults to CLIENT_SECRET_BASIC."""
    refresh_token_validity: int | None = prop("OAUTH_REFRESH_TOKEN_VALIDITY", ge=3600, le=2**31 - 1)
    """Lifetime of a refresh token, in seconds. By default, it does not expire."""
    allowed_scopes: list[Annotated[Text, Field(max_length=1024, pattern=r"^[^,=\[\]\s]+$")]] | None = prop(
        "OAUTH_ALLOWED_SCOPES", codec=StringSet(), min_length=1, max_length=100
    )
    """Scopes to request."""
    resource: Word | None = prop("OAUTH_RESOURCE")
    """URI that is sent as the resource indicator. Snowflake may not report it, and drift is then not detected."""


def _provider(observation: Observation) -> str:
    return str(describe_property("API_PROVIDER")(observation)).lower()


def _observe_user_authentication(observation: Observation, *, mcp: bool = False) -> object:
    printed = describe_property("API_USER_AUTHENTICATION")(observation)
    if printed is UNKNOWN or not printed:
        return printed if printed is UNKNOWN else None
    if mcp != (_provider(observation) == "external_mcp"):
        return None
    shown = parse_map(str(printed))
    values: dict[str, object] = {key: None if value == "null" else value for key, value in shown.items()}
    if values.get("OAUTH_ALLOWED_SCOPES"):
        values["OAUTH_ALLOWED_SCOPES"] = shown["OAUTH_ALLOWED_SCOPES"].strip("[]")
    return values | {"OAUTH_CLIENT_SECRET": UNKNOWN} if values else None


class _UserAuthenticationCodec(PropertyGroup):
    def spec_value(self, observed: Any, /) -> object:
        values = super().spec_value(observed)
        if not isinstance(values, dict):
            return values
        if values.get("type") == "OAUTH_DYNAMIC_CLIENT":
            # All other values come from the registration.
            return {key: values[key] for key in ("type", "resourceUrl")}
        if values.get("type") == "OAUTH2" and values.get("clientAuthMethod") != "NONE":
            return {**values, "clientSecret": {}}
        return values

    def canonical(self, value: Any) -> Mapping[str, Any]:
        return super().canonical(value) if value else {}


_MCP_CODEC = _UserAuthenticationCodec(MCPAuthentication)


def _mcp_clause(value: MCPAuthentication) -> Sql:
    return sql.sql("API_USER_AUTHENTICATION = {group}", group=_MCP_CODEC.render(value))


def _diff_mcp(spec: APIIntegrationSpec, observed: Any, tracked: Collection[str]) -> Iterator[ItemDiff]:
    """Compare the group. SET sends all its keys, including the secret, but cannot remove one."""
    # It comes and goes only with a change of apiProvider.
    if not (value := spec.mcp_authentication) or not observed:
        return
    desired = _MCP_CODEC.canonical(value)
    shown = {key: each for key, each in desired.items() if key != "OAUTH_CLIENT_SECRET"}
    difference = partial(ItemDiff, "", shown, _MCP_CODEC.relevant_part(shown, observed))
    actions = (AlterAction("SET", _mcp_clause(value), separate_statement=True),)
    removed = [
        each.name
        for each in spec_fields(MCPAuthentication)
        if f"mcpAuthentication.{each.name}" in tracked
        and each.value(value) is None
        and observed.get(each.property.sql) not in (None, "0", UNKNOWN)
    ]
    if removed:
        yield difference(change=Change.RECREATE, message=f"has {', '.join(removed)}, which Snowflake cannot unset")
    elif _MCP_CODEC.requires_recreate(observed, desired):
        yield difference(change=Change.RECREATE)
    elif not _MCP_CODEC.matches(desired, observed):
        yield difference(actions=actions)
    elif value.client_secret is not None or (value.resource is not None and not observed.get("OAUTH_RESOURCE")):
        # Snowflake does not show the secret, and may not show the resource.
        yield difference(actions=actions, message="has changed in the spec or in its Secret", on_change=True)


def _client_secret_version(spec: APIIntegrationSpec) -> str | None:
    value = spec.api_user_authentication and spec.api_user_authentication.client_secret
    return value.version if isinstance(value, SecretInput) else None


# --- The kind ---


def _observe_key(observation: Observation) -> object:
    """Return None if there is no API key. DESCRIBE prints a fixed mask for every key."""
    takes_none = _provider(observation) in ("google_api_gateway", "git_https_api", "external_mcp")
    return None if takes_none or describe_property("API_KEY")(observation) == "" else UNKNOWN


class _ProviderCodec(Choice):
    def spec_value(self, observed: str, /) -> object:
        return observed.lower()


class APIIntegrationSpec(IntegrationSpec):
    """A Snowflake API integration. It lets external functions call an API gateway, Git repositories reach their
    origin, or agents use an external MCP server. Give the identity in status.outputs access to the gateway.
    """

    api_provider: Provider = described(
        "API_PROVIDER",
        codec=_ProviderCodec(quoted=False),
        change=Change.RECREATE,
        reset=KEEP,
        position=ClausePosition.AFTER_NAME,
        required=True,
    )
    """Type of the gateway, git_https_api for Git, or external_mcp for an MCP server."""
    api_aws_role_arn: Text | None = required_text("API_AWS_ROLE_ARN", pattern=arns.ROLE)
    """ARN of the IAM role that can invoke the Amazon API Gateway."""
    azure_tenant_id: Text | None = _azure.tenant()
    """ID of the Azure tenant that owns the API Management service."""
    azure_ad_application_id: Text | None = required_text("AZURE_AD_APPLICATION_ID")
    """Application (client) ID of the Azure function app."""
    google_audience: Text | None = required_text("GOOGLE_AUDIENCE")
    """Audience claim of the tokens that are sent to the Google API Gateway."""
    api_key: SecretKeyReference | None = secret(
        "API_KEY", observe=_observe_key, details=(DESCRIBE_QUERY,), risk=STORED_CREDENTIAL
    )
    """Secret key that contains the API key or subscription key of a gateway on AWS or Azure."""
    # DESCRIBE prints an empty value. UNSET would allow all secrets.
    allowed_authentication_secrets: list[SecretName] | None = prop(
        "ALLOWED_AUTHENTICATION_SECRETS",
        codec=AllowedSecretsCodec(),
        check=parse_secret,
        reset=set_to(()),
        max_length=100,
        risk=ALLOWS.when(gains_item(all_covers), lockout=True) | ALLOWS.when(UNSET_VALUE, "which allows all secrets"),
    )
    """Snowflake secrets that Git repositories can use, each as DATABASE.SCHEMA.NAME, [ALL], or [] for none. A new
    integration allows all. Removing the field allows none. Snowflake does not report it, so drift is not detected.
    """
    allowed_authentication_secret_refs: list[SecretReference] | None = ref(
        SecretReference, resolves_to="allowed_authentication_secrets", qualified=True, min_length=1, max_length=100
    )
    """References to secret resources. Alternative to allowedAuthenticationSecrets."""
    api_user_authentication: UserAuthentication | None = described(
        "API_USER_AUTHENTICATION",
        codec=_UserAuthenticationCodec(UserAuthentication),
        observe=_observe_user_authentication,
        recreate_when=operator.ne,
    )
    """Lets each user sign in to the Git service, instead of using a secret."""
    mcp_authentication: MCPAuthentication | None = diffed(
        _diff_mcp,
        clause=_mcp_clause,
        codec=_MCP_CODEC,
        observe=partial(_observe_user_authentication, mcp=True),
        source="describe.API_USER_AUTHENTICATION",
        details=(DESCRIBE_QUERY,),
    )
    """Lets each user sign in to the MCP server. Removing one of its fields requires a recreation."""
    use_privatelink_endpoint: bool | None = described("USE_PRIVATELINK_ENDPOINT")
    """Reaches the Git server through private connectivity."""
    tls_trusted_certificates: list[Certificate] | None = described(
        "TLS_TRUSTED_CERTIFICATES",
        codec=QualifiedNameSet(),
        check=split_in_schema,
        min_length=1,
        max_length=100,
        risk=ACCESS.when(GAINS_ITEM, lockout=True),
    )
    """Snowflake secrets with the self-signed certificates of the Git server, each as DATABASE.SCHEMA.NAME."""
    api_allowed_prefixes: list[Url] = described(
        "API_ALLOWED_PREFIXES",
        codec=StringSet(),
        reset=KEEP,
        required=True,
        min_length=1,
        max_length=200,
        risk=ALLOWED_URLS,
    )
    """Prefixes of the URLs that can be used."""
    api_blocked_prefixes: list[Url] | None = described(
        "API_BLOCKED_PREFIXES", codec=StringSet(), min_length=1, max_length=200, risk=BLOCKED_URLS
    )
    """Prefixes of URLs that cannot be used, although they are allowed."""
    comment: Text | None = comment()
    """Comment on the integration."""


def _warnings(spec: APIIntegrationSpec) -> Iterator[str]:
    chosen = spec.allowed_authentication_secrets is not None or spec.allowed_authentication_secret_refs
    if spec.api_provider == "git_https_api" and not (chosen or spec.api_user_authentication):
        yield (
            "allowedAuthenticationSecrets is not set, so a new integration allows all secrets; list the secrets, or "
            "set it to [ALL] or []"
        )


_AWS = "self.apiProvider.startsWith('aws_')"
_AZURE = "self.apiProvider == 'azure_api_management'"
_GIT = "self.apiProvider == 'git_https_api'"
_SECRET_FIELDS = ("allowedAuthenticationSecrets", "allowedAuthenticationSecretRefs")


def _not_shown(observation: Observation) -> Iterator[str]:
    if _provider(observation) == "git_https_api":
        yield "allowed_authentication_secrets"


API_INTEGRATION = IntegrationKind(
    spec=APIIntegrationSpec,
    # No statement sets the grant type of the OAuth client.
    irrelevant={*INTEGRATION_COLUMNS, "api_user_authentication.oauth_grant"},
    operation=Operation.MANAGE_EXTERNAL_ACCESS,
    type=integration_type("API"),
    health=Health.unchecked(
        "Snowflake keeps no state for it. A failure of the remote service shows only in the statement that uses it."
    ),
    orphan_by_default=True,
    harms=harms.API_INTEGRATION,
    recreation_cost="its external functions stop working, users sign in again, and it gets a new AWS external ID",
    short_names=("apii",),
    write_only={"apiUserAuthentication.clientSecret": (_client_secret_version, None)},
    status=StatusOptions(
        outputs={
            "apiAWSIAMUserARN": describe_property("API_AWS_IAM_USER_ARN"),
            "apiAWSExternalID": describe_property("API_AWS_EXTERNAL_ID"),
            "apiGCPServiceAccount": describe_property("API_GCP_SERVICE_ACCOUNT"),
            **_azure.CONSENT_OUTPUTS,
        }
    ),
    create=CreateOptions(or_replace=lambda spec: spec.api_provider != "external_mcp"),
    alter=AlterOptions(separator=" "),
    adoption=adopts_only(
        describe_property("API_PROVIDER"),
        lambda each: each.lower() in get_args(Provider),
        "a value of apiProvider",
        queries=(DESCRIBE,),
    ),
    rules=(
        required_exactly_when("apiAwsRoleArn", _AWS, "the AWS providers"),
        required_exactly_when("azureTenantId", _AZURE, "azure_api_management"),
        required_exactly_when("azureAdApplicationId", _AZURE, "azure_api_management"),
        required_exactly_when("googleAudience", "self.apiProvider == 'google_api_gateway'", "google_api_gateway"),
        required_exactly_when("mcpAuthentication", "self.apiProvider == 'external_mcp'", "external_mcp"),
        only_when(("apiKey",), f"{_AWS} || {_AZURE}", "apiKey requires an AWS provider or azure_api_management"),
        only_when(("apiUserAuthentication",), _GIT, "apiUserAuthentication requires git_https_api"),
        only_when(
            (*_SECRET_FIELDS, "usePrivatelinkEndpoint", "tlsTrustedCertificates"),
            f"{_GIT} && !has(self.apiUserAuthentication)",
            "allowed secrets, usePrivatelinkEndpoint and tlsTrustedCertificates require git_https_api without "
            "apiUserAuthentication",
        ),
        at_most_one(*_SECRET_FIELDS),
    ),
    validate=validate_allowed_secrets,
    warnings=_warnings,
    imports=ImportOptions(
        not_shown=_not_shown, not_needed=lambda _values: ("allowed_authentication_secrets",), listed_as="EXTERNAL_API"
    ),
)
