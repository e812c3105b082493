"""End the sessions of the former members of a database's roles.

A session that has run SET ROLE keeps that role after the membership is revoked, by whomever. The status therefore lists
the members. Only their sessions in this database end, because before PostgreSQL 15 a tenant can make any role a member.
"""

from __future__ import annotations

from collections import defaultdict

from freehold.postgres.api.common import ACCESS_ROLE_PREFIX
from freehold.postgres.api.database import ROLE_CLASS
from freehold.postgres.sql.catalog import OwnershipState
from freehold_controllers.postgres.database.context import DatabaseContext
from freehold_controllers.postgres.database.sessions import end_sessions_in_databases


async def track_members(database: DatabaseContext) -> None:
    """Record the members of the database's roles, and end the sessions of those that have lost a membership.

    While the resource is paused, members are only added to the record.
    """
    server = database.cluster.server()
    if database.claims.ownership_state(database.key) is not OwnershipState.OWNED:
        return
    current = _memberships(database)
    ended = set(database.status.members or ()) - current
    if database.parent.paused:
        current |= ended
    else:
        existing = {str(role.oid) for (class_, _name), role in server.observed.items() if class_ == ROLE_CLASS}
        members = {membership.partition("/")[0] for membership in ended} & existing
        pairs = [f"{member}/{server.observed[database.key].oid}" for member in members]
        await end_sessions_in_databases(server, pairs, database.write_tag)
    database.update_status(members=sorted(current) or None)


def _memberships(database: DatabaseContext) -> set[str]:
    """Return the direct and indirect memberships as MEMBER/ROLE. No SET ROLE leads through an access role."""
    observed = database.cluster.server().observed
    members: defaultdict[str, list[str]] = defaultdict(list)
    for (_class, name), role in observed.items():
        for parent in () if name.startswith(ACCESS_ROLE_PREFIX) else role.in_roles:
            members[parent].append(name)
    memberships = set()
    for parent in filter(database.owns_role, database.roles):
        pending = list(members[parent])
        while pending:
            member = pending.pop()
            membership = f"{observed[ROLE_CLASS, member].oid}/{observed[ROLE_CLASS, parent].oid}"
            if membership not in memberships:
                memberships.add(membership)
                pending += members[member]
    return memberships
