"""The parts that the storage integrations of all clouds share.

Sources: CREATE STORAGE INTEGRATION, ALTER STORAGE INTEGRATION and DESCRIBE INTEGRATION in the Snowflake SQL reference.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from typing import Any, TypeVar

from freehold.api.access import Operation
from freehold.api.resource import Rule
from freehold.snowflake.kinds import harms
from freehold.snowflake.kinds.common.integrations import (
    INTEGRATION_COLUMNS,
    IntegrationKind,
    IntegrationSpec,
    adopts_only,
    integration_type,
)
from freehold.snowflake.kinds.common.unverified import NEEDS_CLOUD_ACCOUNT
from freehold.snowflake.kinds.risks import ALLOWED_URLS, BLOCKED_URLS
from freehold.snowflake.model.capabilities import (
    DESCRIBE,
    AlterOptions,
    CreateOptions,
    Health,
    ImportOptions,
    StatusOptions,
)
from freehold.snowflake.model.codecs import Boolean, StringSet
from freehold.snowflake.model.fields import described
from freehold.snowflake.model.kind import ObjectKind
from freehold.snowflake.model.observation import FieldReader, describe_property
from freehold.snowflake.model.property import KEEP, set_to

S = TypeVar("S", bound=IntegrationSpec)


def allowed_locations() -> Any:
    """Declare storageAllowedLocations. A location must not contain a comma, which DESCRIBE uses as the separator."""
    return described(
        "STORAGE_ALLOWED_LOCATIONS",
        codec=StringSet(),
        reset=KEEP,
        required=True,
        min_length=1,
        max_length=200,
        risk=ALLOWED_URLS,
    )


def blocked_locations() -> Any:
    """Declare storageBlockedLocations."""
    return described("STORAGE_BLOCKED_LOCATIONS", codec=StringSet(), max_length=200, risk=BLOCKED_URLS)


def private_link() -> Any:
    """Declare usePrivatelinkEndpoint, for which Snowflake rejects UNSET."""
    return described("USE_PRIVATELINK_ENDPOINT", codec=Boolean(), reset=set_to(False))


_WILDCARD_RULES = (
    Rule(
        "!('*' in self.storageAllowedLocations) || size(self.storageAllowedLocations) == 1",
        "* must be the only allowed location; use storageBlockedLocations for exceptions",
        "storageAllowedLocations",
    ),
    Rule(
        "!has(self.storageBlockedLocations) || !('*' in self.storageBlockedLocations)",
        "* cannot be a blocked location; set enabled to false instead",
        "storageBlockedLocations",
    ),
)


def storage_integration(
    spec: type[S],
    *,
    provider: str,
    cloud: str,
    short_name: str,
    outputs: Mapping[str, FieldReader],
    set_together: Mapping[str, tuple[str, ...]] | None = None,
    rules: tuple[Rule, ...] = (),
    warnings: Callable[[S], Iterable[str]] = lambda _spec: (),
) -> ObjectKind[S]:
    """Declare the kind for one cloud.

    Args:
        provider: Its STORAGE_PROVIDER. If the spec has that field, the prefix of all its values.
        cloud: The name of the storage service in messages.
    """
    fixed_provider = "" if "storage_provider" in spec.model_fields else f" STORAGE_PROVIDER = '{provider}'"
    return IntegrationKind(
        spec=spec,
        irrelevant={*INTEGRATION_COLUMNS, "storage_provider"},
        operation=Operation.MANAGE_EXTERNAL_ACCESS,
        type=integration_type("STORAGE"),
        health=Health.unchecked(
            "Snowflake keeps no state for it. A failure of the cloud storage shows only in the statement that uses it."
        ),
        orphan_by_default=True,
        harms=harms.STORAGE_INTEGRATION,
        recreation_cost="its grants are lost, and the cloud provider may have to trust it again",
        short_names=(short_name,),
        status=StatusOptions(outputs=outputs),
        create=CreateOptions(after_name=f"TYPE = EXTERNAL_STAGE{fixed_provider}"),
        alter=AlterOptions(separator=" ", set_together=set_together or {}),
        adoption=adopts_only(
            describe_property("STORAGE_PROVIDER"), lambda each: each.startswith(provider), cloud, queries=(DESCRIBE,)
        ),
        rules=(*rules, *_WILDCARD_RULES),
        warnings=warnings,
        imports=ImportOptions(listed_as="EXTERNAL_STAGE"),
        verify=NEEDS_CLOUD_ACCOUNT,
    )
