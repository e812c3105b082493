"""ROW ACCESS POLICY: https://docs.snowflake.com/en/sql-reference/sql/create-row-access-policy and related pages."""

from freehold_devstack.snowflake.catalog.model import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.objects.governance.policies import RETURNS, normalize_policy, policy_type
from freehold_devstack.snowflake.sql import errors


def _normalize(context: Context, draft: CatalogObject, given: frozenset[str]) -> CatalogObject:
    """Check that the policy returns BOOLEAN."""
    returns = draft.properties[RETURNS]
    if returns != "BOOLEAN":
        raise errors.unnumbered(f"Row access policy return type '{returns}' is not BOOLEAN.")
    return normalize_policy(context, draft, given)


TYPE = policy_type("ROW ACCESS POLICY", normalize=_normalize)
