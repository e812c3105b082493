"""Stage property names and accessors."""

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, as_mapping
from freehold_devstack.snowflake.objects.integrations import locations
from freehold_devstack.snowflake.sql.values import Scalar

URL, ENDPOINT, ACCESS_POINT = "URL", "ENDPOINT", "AWS_ACCESS_POINT_ARN"
INTEGRATION, CREDENTIALS, ENCRYPTION = "STORAGE_INTEGRATION", "CREDENTIALS", "ENCRYPTION"
PRIVATELINK, DIRECTORY, FORMAT, LAST_REFRESHED_ON = (
    "USE_PRIVATELINK_ENDPOINT",
    "DIRECTORY",
    "FILE_FORMAT",
    "LAST_REFRESHED_ON",
)
EXTERNAL_ONLY = frozenset({URL, ENDPOINT, ACCESS_POINT, INTEGRATION, CREDENTIALS, PRIVATELINK})
"""Properties that only external stages have."""

INTERNAL_ENCRYPTIONS = ("SNOWFLAKE_FULL", "SNOWFLAKE_SSE")
STORAGE_INTEGRATION = "STORAGE INTEGRATION"


def has_directory(stage: CatalogObject) -> bool:
    """Return True if the stage's directory table is enabled."""
    return bool(as_mapping(stage.properties[DIRECTORY]).get("ENABLE"))


def is_external(stage: CatalogObject) -> bool:
    return bool(stage.properties[URL])


def storage_of(stage: CatalogObject) -> locations.StorageService:
    """Return the storage provider of an external stage."""
    return locations.storage_for_url(str(stage.properties[URL]))


def integration_name(context: Context, stage: CatalogObject) -> Scalar:
    """Return the name of the stage's integration, even if it was dropped, or None."""
    integration = stage.properties[INTEGRATION]
    return context.catalog[integration].name if isinstance(integration, int) else None
