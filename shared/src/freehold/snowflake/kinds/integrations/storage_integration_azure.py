"""The StorageIntegrationAzure kind.

Sources: CREATE STORAGE INTEGRATION and ALTER STORAGE INTEGRATION in the Snowflake SQL reference.
"""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from freehold.api.text import Text
from freehold.snowflake.kinds.common.integrations import IntegrationSpec
from freehold.snowflake.kinds.integrations import _azure, _storage
from freehold.snowflake.model.fields import comment

AzureLocation = Annotated[Text, Field(max_length=1024, pattern=r"^(\*|azure://[a-z0-9][a-z0-9.-]*/[^/,][^,]*)$")]


class StorageIntegrationAzureSpec(IntegrationSpec):
    """A Snowflake storage integration for Azure Storage. It lets stages access containers without credentials."""

    azure_tenant_id: Text = _azure.tenant(alias="azureTenantID", required=True)
    """ID of the tenant that owns the storage accounts. Its administrator must open the consent URL in status.outputs,
    and give the application that is named there a role on the containers.
    """
    use_privatelink_endpoint: bool | None = _storage.private_link()
    """Accesses the containers through private connectivity. Requires a Snowflake account on Azure."""
    storage_allowed_locations: list[AzureLocation] = _storage.allowed_locations()
    """Locations that stages can use, as azure://account.blob.core.windows.net/container/path/. A single * allows all
    locations.
    """
    storage_blocked_locations: list[AzureLocation] | None = _storage.blocked_locations()
    """Locations within the allowed locations that stages cannot use."""
    comment: Text | None = comment()
    """Comment on the integration."""


STORAGE_INTEGRATION_AZURE = _storage.storage_integration(
    StorageIntegrationAzureSpec,
    provider="AZURE",
    cloud="Azure Storage",
    short_name="siazure",
    outputs=_azure.CONSENT_OUTPUTS,
    # The documented SET has the tenant in every change of the Azure properties.
    set_together={"usePrivatelinkEndpoint": ("azureTenantID",)},
)
