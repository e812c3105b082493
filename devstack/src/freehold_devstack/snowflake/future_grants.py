"""Applying future grants to new objects."""

from dataclasses import replace

from freehold_devstack.snowflake.access import OWNERSHIP
from freehold_devstack.snowflake.catalog import CatalogObject, Grant
from freehold_devstack.snowflake.context import Context
from freehold_devstack.snowflake.grants.privileges import grantable_privileges, managed_schema


def apply(context: Context, obj: CatalogObject) -> CatalogObject:
    """Apply the effective future grants, including OWNERSHIP, to a new object and return its updated record.

    https://docs.snowflake.com/en/sql-reference/sql/grant-privilege#future-grants-on-database-or-schema-objects
    """
    grants = _effective_future_grants(context, obj)
    owner = next((grant.to for grant in grants if grant.privilege == OWNERSHIP), obj.owner)
    if owner != obj.owner:
        obj = context.catalog.update(obj, replace(obj, owner=owner))
    for grant in grants:
        if grant.privilege != OWNERSHIP and grant.privilege in grantable_privileges(context, obj):
            context.catalog.grant(
                Grant(grant.privilege, obj.id, grant.to, obj.owner, context.now, grant_option=grant.grant_option)
            )
    return obj


def _effective_future_grants(context: Context, obj: CatalogObject) -> list[Grant]:
    """Return the future grants of the nearest container that has any for the kind. Schema overrides database."""
    for container in list(context.catalog.lineage(obj))[1:]:
        grants = [grant for grant in context.catalog.future_grants(container) if grant.future == obj.kind]
        if container.id != obj.parent and managed_schema(context, obj) is not None:
            grants = [grant for grant in grants if grant.privilege != OWNERSHIP]
        if grants:
            return grants
    return []
