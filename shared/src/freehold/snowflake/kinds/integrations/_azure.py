"""The tenant field and the consent outputs that integrations with Microsoft Azure share."""

from __future__ import annotations

from typing import Any, Unpack

from freehold.snowflake.model.codecs import CaseInsensitive
from freehold.snowflake.model.fields import Options, described
from freehold.snowflake.model.observation import UNKNOWN, FieldReader, describe_property
from freehold.snowflake.model.property import KEEP


def tenant(**options: Unpack[Options]) -> Any:
    """Declare AZURE_TENANT_ID, which cannot be unset."""
    defaults: Options = {"codec": CaseInsensitive(), "reset": KEEP, "min_length": 1, "max_length": 255}
    return described("AZURE_TENANT_ID", missing=UNKNOWN, **(defaults | options))


CONSENT_OUTPUTS: dict[str, FieldReader] = {
    "azureConsentURL": describe_property("AZURE_CONSENT_URL"),
    "azureMultiTenantAppName": describe_property("AZURE_MULTI_TENANT_APP_NAME"),
}
"""The outputs with which an Azure administrator admits Snowflake's application to the tenant."""
