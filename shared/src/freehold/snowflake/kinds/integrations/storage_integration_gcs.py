"""The StorageIntegrationGCS kind.

Sources: CREATE STORAGE INTEGRATION and ALTER STORAGE INTEGRATION in the Snowflake SQL reference.
"""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from freehold.api.text import Text
from freehold.snowflake.kinds.common.integrations import IntegrationSpec
from freehold.snowflake.kinds.integrations import _storage
from freehold.snowflake.model.fields import comment
from freehold.snowflake.model.observation import describe_property

GCSLocation = Annotated[Text, Field(max_length=1024, pattern=r"^(\*|gcs://[A-Za-z0-9][^,]*)$")]


class StorageIntegrationGCSSpec(IntegrationSpec):
    """A Snowflake storage integration for Google Cloud Storage. Give the service account in status.outputs access to
    the buckets.
    """

    storage_allowed_locations: list[GCSLocation] = _storage.allowed_locations()
    """Locations that stages can use, as gcs://bucket/path/. A single * allows all locations."""
    storage_blocked_locations: list[GCSLocation] | None = _storage.blocked_locations()
    """Locations within the allowed locations that stages cannot use."""
    comment: Text | None = comment()
    """Comment on the integration."""


STORAGE_INTEGRATION_GCS = _storage.storage_integration(
    StorageIntegrationGCSSpec,
    provider="GCS",
    cloud="Google Cloud Storage",
    short_name="sigcs",
    outputs={"storageGCPServiceAccount": describe_property("STORAGE_GCP_SERVICE_ACCOUNT")},
)
