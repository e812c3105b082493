"""The grants that are not meant to be managed, which an import skips and a report does not call undeclared."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from freehold.snowflake.access.listed_grant import ACCOUNTADMIN, ListedGrant, Principal, database_of
from freehold.snowflake.grants.grant import OWNERSHIP, Grant
from freehold.snowflake.kinds.all_kinds import kind_of
from freehold.snowflake.kinds.principals.user import FROM_ORGANIZATION_COLUMN, is_from_organization
from freehold.snowflake.model.observation import is_blank
from freehold.snowflake.sql.privileges import IMPORTED_PRIVILEGES
from freehold.snowflake.sql.reserved_names import is_reserved_name
from freehold_cli.library.account.inventory import Inventory, is_system_database
from freehold_cli.library.account.provided_grants import is_provided_grant


async def list_organization_principals(inventory: Inventory) -> set[Principal]:
    """Return the roles of organization user groups and, if there are any, the users that they may have.

    A user whose origin is hidden counts too. A manifest would grant it the role again after it has left the group.
    """
    roles = [role for role in await inventory.objects(kind_of("ROLE")) if is_from_organization(role.row)]
    if not roles:
        return set()
    principals = {Principal.role(role.parts) for role in roles}
    for user in await inventory.objects(kind_of("USER")):
        if is_from_organization(user.row) or is_blank(user.row.get(FROM_ORGANIZATION_COLUMN)):
            principals.add(Principal("USER", user.parts))
    return principals


def why_left_alone(
    listed: ListedGrant,
    excluded: Mapping[Principal, str],
    provisioners: Collection[str],
    organization: Collection[Principal] = (),
) -> str:
    """Return the reason that a grant is not meant to be managed, or an empty string.

    `excluded` has the reason for each role or user whose access Freehold itself depends on.
    `provisioners` are the roles of identity providers, which grant roles only to users.
    `organization` is the result of `list_organization_principals`.
    """
    if listed.built_in:
        return "built-in grant"
    if listed.grant.privilege == OWNERSHIP and not listed.grant.future:
        return "ownership is not imported as a grant"
    if listed.grantee.type == "APPLICATION" and database_of(listed.grant) == listed.grantee.parts:
        return "grant inside an application"
    if is_provided_grant(listed):
        return "granted by Snowflake"
    if _is_on_system_object(listed.grant):
        return "grant on a system object"
    if listed.granted_role and listed.grantee.type == "USER" and listed.grantor in provisioners:
        return "role granted by SCIM"
    if listed.grantee.type == "USER" and listed.grantee in organization and listed.granted_role in organization:
        return "role granted by the organization"
    if (role := listed.granted_role) and role in excluded and listed.grantee == ACCOUNTADMIN:
        # The installation makes this grant.
        return excluded[role]
    return excluded.get(listed.grantee, "")


def _is_on_system_object(grant: Grant) -> bool:
    """Return True for a privilege in a database that Snowflake provides, and any grant on a reserved name."""
    if is_reserved_name(grant.parts):
        return True
    is_by_choice = grant.is_membership or grant.privilege == IMPORTED_PRIVILEGES
    return not is_by_choice and grant.type != "APPLICATION" and any(map(is_system_database, database_of(grant)))
