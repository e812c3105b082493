"""DATABASE ROLE: https://docs.snowflake.com/en/sql-reference/sql/create-database-role and related pages."""

from collections.abc import Mapping
from dataclasses import replace

from freehold_devstack.snowflake.catalog.grammar import ObjectProperty
from freehold_devstack.snowflake.catalog.model import (
    AccessRules,
    CloneRules,
    Context,
    LifecycleHooks,
    ObjectType,
    ShowColumn,
    ShowGrammar,
)
from freehold_devstack.snowflake.catalog.show_columns import COMMENT, CREATED_ON, NAME, OWNER, OWNER_ROLE_TYPE
from freehold_devstack.snowflake.catalog.store import CatalogObject, Grant
from freehold_devstack.snowflake.objects.principals.role import count_grantees, is_inherited
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.results import number, text
from freehold_devstack.snowflake.sql.values import Scalar, Text
from freehold_devstack.snowflake.statements.grants import privileges


def _after_create(context: Context, role: CatalogObject) -> None:
    """Give the new role irrevocable USAGE on its database."""
    if role.parent is not None:
        context.catalog.grant(Grant("USAGE", role.parent, role.id, None, context.now))


def _before_drop(context: Context, role: CatalogObject) -> None:
    """Transfer the role's objects to the session's role and remove its grants. Future grants require MANAGE GRANTS."""
    catalog = context.catalog
    grants = (*catalog.future_grants_to(role.id), *catalog.grants_by(role.id))
    # A future grant in a dropped schema cannot be revoked, so it is assumed not to count.
    has_future_grants = any(grant.future is not None and catalog.is_live(catalog[grant.on]) for grant in grants)
    if has_future_grants and not context.authorizer.has_account_privilege("MANAGE GRANTS"):
        raise errors.unnumbered(
            f"Database role '{context.format_path(role)}' has future grants: dropping it requires MANAGE GRANTS."
        )
    privileges.reassign_owned(context, role)
    privileges.revoke_all(context, role)


def _after_clone(context: Context, role: CatalogObject, copies: Mapping[int, int]) -> CatalogObject:
    """Move the original role's grants and ownership in a cloned database to the cloned role."""
    _after_create(context, role)
    original = next(old for old, new in copies.items() if new == role.id)
    catalog = context.catalog
    for obj in map(catalog.__getitem__, (*copies.values(), *([] if role.parent is None else [role.parent]))):
        for grant in (*catalog.grants_on(obj), *catalog.future_grants(obj)):
            if grant.to == original:
                catalog.revoke(grant)
                catalog.grant(replace(grant, to=role.id))
        if obj.owner == original:
            catalog.update(obj, replace(obj, owner=role.id))
    return catalog[role.id]


def _count_database_roles(context: Context, role: CatalogObject) -> Scalar:
    """Return the number of database roles granted to the role."""
    return len(set(context.catalog.granted_roles(role.id)))


_COLUMNS = (
    CREATED_ON,
    NAME,
    ShowColumn(text("is_default"), lambda *_: "N"),
    ShowColumn(text("is_current"), lambda *_: "N"),
    ShowColumn(text("is_inherited"), is_inherited),
    ShowColumn(number("granted_to_roles"), lambda context, obj: count_grantees(context, obj, "ROLE")),
    ShowColumn(number("granted_to_database_roles"), lambda context, obj: count_grantees(context, obj, "DATABASE ROLE")),
    ShowColumn(number("granted_database_roles"), _count_database_roles),
    OWNER,
    COMMENT,
    OWNER_ROLE_TYPE,
)

TYPE = ObjectType(
    kind="DATABASE ROLE",
    plural="DATABASE ROLES",
    container="DATABASE",
    title="Role",
    qualified=True,
    properties=(ObjectProperty("COMMENT", Text(), default="", unset=""),),
    show=ShowGrammar(_COLUMNS, scope_required=True, limit=True),
    or_alter=True,
    moves=False,
    tagged_at_creation=False,
    cloning=CloneRules(
        clone_privilege="OWNERSHIP",
        after_clone=_after_clone,
    ),
    access=AccessRules(
        # Any privilege on the database is enough to list its roles.
        shown_when=lambda *_: True,
    ),
    lifecycle=LifecycleHooks(
        after_create=_after_create,
        before_drop=_before_drop,
    ),
)
