"""Authentication fields of a ProviderConfig, their CEL rules, and the session parameters that Freehold reserves."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Annotated, Any, Literal

from pydantic import Field, StringConstraints

from freehold.api.common import SecretKeyReference
from freehold.api.model import Model
from freehold.api.resource import Rule
from freehold.api.text import Text

AuthenticationType = Literal[
    "KeyPair", "UsernamePassword", "WorkloadIdentity", "ProgrammaticAccessToken", "OAuthToken",
    "OAuthClientCredentials",
]  # fmt: skip

CloudProvider = Literal["AWS", "GCP", "Azure"]


class Credentials(Model):
    """Credentials for logging in to Snowflake."""

    secret_ref: SecretKeyReference
    """Secret key that holds the private key (PEM, DER, or either in base64), the password or the token."""
    passphrase_key: Annotated[Text, StringConstraints(min_length=1, max_length=253)] | None = None
    """Key in the same Secret that holds the passphrase of an encrypted private key."""


class OAuth(Model):
    """OAuth client credentials."""

    client_id: Annotated[Text, StringConstraints(min_length=1, max_length=1024)]
    """OAuth client ID."""
    client_secret_ref: SecretKeyReference
    """Secret key that holds the OAuth client secret."""
    token_request_url: Annotated[Text, StringConstraints(pattern="^https://", max_length=2048)] = Field(
        alias="tokenRequestURL"
    )
    """URL of the token endpoint. A token is requested for each login. Redirects are not followed. The host must be in
    the installation's allowedHosts.
    """
    scope: Annotated[Text, StringConstraints(min_length=1, max_length=4096)] | None = None
    """OAuth scope to request. Defaults to session:role:<ROLE> for the session role, or to no scope if no role is set.
    """


class WorkloadIdentity(Model):
    """Authentication with a platform-issued token instead of a Secret."""

    provider: Literal["OIDC", "AWS", "GCP", "Azure"] = "OIDC"
    """Source of the identity. OIDC is the service account token. The others use the cloud identity of Freehold's pods,
    and must be the installation's workloadIdentity.cloudProvider.
    """
    impersonation_path: list[Annotated[Text, StringConstraints(min_length=1, max_length=2048)]] | None = Field(
        default=None, min_length=1, max_length=10
    )
    """ARNs of AWS roles, or email addresses of GCP service accounts, that the pod's identity assumes in this order. The
    last one logs in. Each must be in the installation's workloadIdentity.allowedImpersonation.
    """


class Proxy(Model):
    """An HTTP proxy."""

    host: Annotated[Text, StringConstraints(min_length=1, max_length=253)]
    """Host name of the proxy. Must be in the installation's allowedHosts."""
    port: int = Field(ge=1, le=65535)
    """Port of the proxy."""
    protocol: Literal["http", "https"] = "http"
    """Protocol used to connect to the proxy."""
    credentials_ref: SecretKeyReference | None = None
    """Secret key that holds the proxy credentials, in the form USER:PASSWORD."""
    no_proxy: Annotated[Text, StringConstraints(min_length=1, max_length=4096)] | None = None
    """Comma-separated list of hosts, domains and CIDR ranges that bypass the proxy."""


_SECRET_PATHS = (("credentials", "secretRef"), ("oauth", "clientSecretRef"), ("proxy", "credentialsRef"))


def secret_name(spec: Mapping[str, Any]) -> str:
    """Return the name of the Secret that a raw spec references, or an empty string if there is none."""
    references = ((spec.get(field) or {}).get(reference) or {} for field, reference in _SECRET_PATHS)
    return next((str(each["name"]) for each in references if each.get("name")), "")


def _required_for(field: str, types: Sequence[str], remedy: str) -> Rule:
    return Rule(
        f"!(self.authenticationType in {[*types]}) || has(self.{field})",
        f"{field} is required when authenticationType is {' or '.join(types)}; {remedy}",
        field,
    )


def _allowed_only_for(field: str, types: Sequence[str], part: str = "") -> Rule:
    path = f"{field}.{part}" if part else field
    absent = f"!has(self.{field})" + (f" || !has(self.{path})" if part else "")
    return Rule(
        f"self.authenticationType in {[*types]} || {absent}",
        f"{path} may be set only when authenticationType is {' or '.join(types)}",
        field,
    )


def _same_secret_rules() -> Iterator[Rule]:
    """Require all references to name the same Secret, so that it is watched, protected and rotated as a unit."""
    for (field, inner), (other, other_inner) in combinations(_SECRET_PATHS, 2):
        first, second = f"{field}.{inner}", f"{other}.{other_inner}"
        absent = " || ".join(f"!has(self.{each})" for each in (field, first, other, second))
        yield Rule(
            f"{absent} || self.{first}.name == self.{second}.name",
            f"{first} and {second} must name the same Secret",
            other,
        )


_TYPES_WITH_CREDENTIALS = ("KeyPair", "UsernamePassword", "ProgrammaticAccessToken", "OAuthToken")
_TYPES_WITH_USER = ("KeyPair", "UsernamePassword", "ProgrammaticAccessToken")
_TYPES_WITH_OAUTH_CLIENT = ("OAuthClientCredentials",)

AUTHENTICATION_RULES = (
    _required_for("credentials", _TYPES_WITH_CREDENTIALS, "set credentials.secretRef"),
    _allowed_only_for("credentials", _TYPES_WITH_CREDENTIALS),
    _allowed_only_for("credentials", ("KeyPair",), "passphraseKey"),
    _required_for("oauth", _TYPES_WITH_OAUTH_CLIENT, "set clientId, clientSecretRef and tokenRequestURL"),
    _allowed_only_for("oauth", _TYPES_WITH_OAUTH_CLIENT),
    _allowed_only_for("workloadIdentity", ("WorkloadIdentity",)),
    Rule(
        "!has(self.proxy) || !has(self.workloadIdentity) || self.workloadIdentity.provider == 'OIDC'",
        "proxy must not be set unless workloadIdentity.provider is OIDC; it would receive the cloud credentials",
        "proxy",
    ),
    Rule(
        "!has(self.workloadIdentity) || !has(self.workloadIdentity.impersonationPath) || "
        "self.workloadIdentity.provider in ['AWS', 'GCP']",
        "workloadIdentity.impersonationPath requires the provider AWS or GCP",
        "workloadIdentity",
    ),
    _required_for("user", _TYPES_WITH_USER, "set it to the login name"),
    Rule(
        "self.authenticationType != 'WorkloadIdentity' || !has(self.user)",
        "user must not be set when authenticationType is WorkloadIdentity; the token identifies the user",
        "user",
    ),
    *_same_secret_rules(),
)
"""CEL rules that require exactly the fields of the selected authentication type."""


FIXED_PARAMETERS: Mapping[str, object] = {
    "QUOTED_IDENTIFIERS_IGNORE_CASE": False,  # True would uppercase quoted names
    "MULTI_STATEMENT_COUNT": 1,  # 0 would run a statement that follows a SQL body
    "AUTOCOMMIT": True,
    "TIMEZONE": "UTC",
    # Timestamps are sent as ISO 8601 strings, and DESCRIBE prints some as text.
    "DATE_INPUT_FORMAT": "AUTO",
    "TIMESTAMP_INPUT_FORMAT": "AUTO",
    "TIMESTAMP_OUTPUT_FORMAT": "YYYY-MM-DD HH24:MI:SS.FF3 TZHTZM",
    "ABORT_DETACHED_QUERY": True,
    "CLIENT_TELEMETRY_ENABLED": False,
}
"""Parameters that have the same value in every session, whatever the account or the user sets."""

TIMEOUT_PARAMETER = "STATEMENT_TIMEOUT_IN_SECONDS"
QUERY_TAG_PARAMETER = "QUERY_TAG"
ROW_LIMIT_PARAMETER = "ROWS_PER_RESULTSET"

RESERVED_PARAMETERS = FIXED_PARAMETERS.keys() | {
    TIMEOUT_PARAMETER,
    QUERY_TAG_PARAMETER,
    # These hide rows. A missing row would look like a dropped object.
    ROW_LIMIT_PARAMETER,
    "SIMULATED_DATA_SHARING_CONSUMER",
}
"""Parameters that a ProviderConfig must not set, because Freehold sets them or depends on their defaults."""


def find_reserved_parameters(names: Iterable[str]) -> list[str]:
    """Return the reserved names among `names`, sorted. The comparison is case-insensitive."""
    return sorted(name for name in names if name.upper() in RESERVED_PARAMETERS)
