"""The hosts from which the connector gets the pod's identity on AWS, GCP and Azure.

The connector sends these requests through the proxy of the connection. They must bypass the proxy that blocks
redirects, and no proxy may see the credentials that a metadata server returns over plain HTTP.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from urllib.parse import urlsplit

from freehold.snowflake.provider.authentication import CloudProvider

_INSTANCE_METADATA = "169.254.169.254"

METADATA_HOSTS: Mapping[CloudProvider, tuple[str, ...]] = {
    "AWS": (_INSTANCE_METADATA, "fd00:ec2::254"),
    "GCP": ("metadata.google.internal",),
    "Azure": (_INSTANCE_METADATA,),
}
_ENDPOINT_VARIABLES: Mapping[CloudProvider, tuple[str, ...]] = {
    "AWS": ("AWS_CONTAINER_CREDENTIALS_FULL_URI", "AWS_EC2_METADATA_SERVICE_ENDPOINT", "AWS_ENDPOINT_URL_STS"),
    "Azure": ("IDENTITY_ENDPOINT", "MSI_ENDPOINT"),
}
"""Environment variables with the URL of another endpoint, such as the agent of EKS Pod Identity."""


def metadata_hosts(provider: CloudProvider, environment: Mapping[str, str]) -> Iterator[str]:
    """Yield the hosts that are always reached directly."""
    yield from METADATA_HOSTS[provider]
    for variable in _ENDPOINT_VARIABLES.get(provider, ()):
        if host := urlsplit(environment.get(variable, "")).hostname:
            yield host


def token_hosts(provider: CloudProvider, environment: Mapping[str, str]) -> Iterator[str]:
    """Yield the public hosts that issue a cloud identity for a token or for another identity, over HTTPS."""
    if provider == "Azure":
        yield "login.microsoftonline.com"
    elif provider == "GCP":
        yield "iamcredentials.googleapis.com"
    elif provider == "AWS":
        yield "sts.amazonaws.com"
        if region := environment.get("AWS_REGION") or environment.get("AWS_DEFAULT_REGION"):
            yield f"sts.{region}.amazonaws.com{'.cn' if region.startswith('cn-') else ''}"
