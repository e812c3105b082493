"""Parts that all integration kinds share. Integrations of all categories have one namespace per account."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from freehold.api.common import OwnName
from freehold.snowflake.model.capabilities import Adoption, ObjectType, Query, ShowOptions
from freehold.snowflake.model.fields import described, object_name, prop
from freehold.snowflake.model.observation import UNKNOWN, FieldReader, Observation
from freehold.snowflake.model.property import KEEP
from freehold.snowflake.model.references import Scope
from freehold.snowflake.model.spec import SnowflakeSpec

INTEGRATION_SHOW = ShowOptions(paginated=False)


class IntegrationSpec(SnowflakeSpec):
    """Fields of every integration."""

    name: OwnName = object_name()
    """Name of the integration in Snowflake. Case-sensitive."""
    enabled: bool = prop("ENABLED", show="enabled", default=True)
    """Enables the integration. While it is false, objects that use the integration do not work."""


required_text = partial(described, missing=UNKNOWN, reset=KEEP, min_length=1, max_length=2048)
"""Declare a string that a form of the integration requires, so that it cannot be unset."""


def integration_type(category: str) -> ObjectType:
    """Return the object type of a category, such as `STORAGE`."""
    return ObjectType(f"{category} INTEGRATION", Scope.ACCOUNT, namespace="INTEGRATION", securable="INTEGRATION")


def adopts_only(
    read: FieldReader, accepts: Callable[[str], bool], description: str, *, queries: tuple[Query, ...] = ()
) -> Adoption:
    """Return adoption rules for a kind that manages one subtype of its object type.

    Args:
        read: Reads the subtype from the SHOW row or from `queries`.
        description: Names the accepted subtype in the message, such as "Amazon S3".
    """

    def check(observation: Observation) -> str | None:
        subtype = str(read(observation))
        return None if accepts(subtype) else f"its type is {subtype}, not {description}"

    return Adoption(check=check, queries=queries)
