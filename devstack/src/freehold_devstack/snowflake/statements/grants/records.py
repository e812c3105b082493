"""Adding grants to the catalog and removing them with their dependent grants."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from freehold_devstack.snowflake.catalog.context import Context
from freehold_devstack.snowflake.catalog.store import CatalogObject, Grant, GrantKey
from freehold_devstack.snowflake.statements.grants.privileges import managed_schema


def add_grant(context: Context, grant: Grant) -> None:
    """Store a grant. An existing one is unchanged, except that it may gain the grant option."""
    existing = context.catalog.get_grant(grant.key)
    if existing is None:
        context.catalog.grant(grant)
    elif grant.grant_option and not existing.grant_option:
        context.catalog.grant(replace(existing, grant_option=True))


@dataclass
class RevokeCounts:
    """Counts of grants that a REVOKE removed or downgraded, and of grants it skipped because others depend on them."""

    revoked: int = 0
    skipped: int = 0


def revoke_grants(
    context: Context, obj: CatalogObject, grants: Iterable[Grant], *, option_only: bool, cascade: bool
) -> RevokeCounts:
    """Revoke grants, or only their grant option.

    Args:
        cascade: Also revoke dependent grants. If False, a grant with dependents is kept and counted as skipped.
    """
    counts = RevokeCounts()
    for grant in grants:
        if context.catalog.get_grant(grant.key) is None or (option_only and not grant.grant_option):
            continue
        dependents = _dependent_grants(context, obj, grant)
        if dependents and not cascade:
            counts.skipped += 1
            continue
        _revoke_cascade(context, obj, dependents, frozenset({grant.key}))
        if option_only:
            context.catalog.grant(replace(grant, grant_option=False))
        else:
            context.catalog.revoke(grant)
        counts.revoked += 1
    return counts


def _revoke_cascade(
    context: Context, obj: CatalogObject, grants: Iterable[Grant], visited: frozenset[GrantKey]
) -> None:
    """Revoke grants and their dependents. `visited` breaks cycles, since roles may grant to each other."""
    for grant in grants:
        if grant.key not in visited and context.catalog.get_grant(grant.key) is not None:
            _revoke_cascade(context, obj, _dependent_grants(context, obj, grant), visited | {grant.key})
            context.catalog.revoke(grant)


def _dependent_grants(context: Context, obj: CatalogObject, grant: Grant) -> list[Grant]:
    """Return the grants that the grantee made using only this grant's option.

    There are none if the grantee controls the object as an owner or has the grant option from another grant.
    """
    schema = managed_schema(context, obj)
    if not grant.grant_option or grant.to == (obj if schema is None else schema).owner:
        return []
    same_privilege = [other for other in context.catalog.grants_on(obj) if other.privilege == grant.privilege]
    if any(other.to == grant.to and other.grant_option and other.key != grant.key for other in same_privilege):
        return []
    return [other for other in same_privilege if other.by == grant.to]


def revoke_all(context: Context, principal: CatalogObject) -> None:
    """Revoke all grants to, on and by a role, user or share, including future grants."""
    catalog = context.catalog
    received = (*catalog.grants_to(principal.id), *catalog.future_grants_to(principal.id))
    for grant in {*received, *catalog.grants_on(principal), *catalog.grants_by(principal.id)}:
        catalog.revoke(grant)


def reassign_owned(context: Context, role: CatalogObject) -> None:
    """Transfer a role's objects to the session's role, as DROP ROLE does."""
    for owned in context.catalog.owned_by(role.id):
        context.catalog.update(owned, replace(owned, owner=context.session.role))
