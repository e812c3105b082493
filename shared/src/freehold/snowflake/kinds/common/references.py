"""References to objects of a type that several kinds manage."""

from __future__ import annotations

from typing import Literal

from freehold.api.common import ReferenceWithKind


class StorageIntegrationReference(ReferenceWithKind):
    """Reference to a storage integration resource."""

    kind: Literal["StorageIntegrationAWS", "StorageIntegrationAzure", "StorageIntegrationGCS"] = "StorageIntegrationAWS"
    """Kind of the resource."""


class StageReference(ReferenceWithKind):
    """Reference to a stage resource."""

    kind: Literal["InternalStage", "ExternalStage"] = "InternalStage"
    """Kind of the resource."""


class SecretReference(ReferenceWithKind):
    """Reference to a resource that manages a Snowflake secret."""

    kind: Literal[
        "SecretWithGenericString",
        "SecretWithBasicAuthentication",
        "SecretWithClientCredentials",
        "SecretWithAuthorizationCodeGrant",
    ] = "SecretWithGenericString"
    """Kind of the resource."""


class APIAuthenticationReference(ReferenceWithKind):
    """Reference to a resource that manages a security integration for API authentication."""

    kind: Literal[
        "APIAuthenticationIntegrationWithClientCredentials",
        "APIAuthenticationIntegrationWithAuthorizationCodeGrant",
        "APIAuthenticationIntegrationWithJWTBearer",
    ] = "APIAuthenticationIntegrationWithClientCredentials"
    """Kind of the resource."""
