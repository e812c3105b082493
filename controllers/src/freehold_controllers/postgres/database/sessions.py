"""End sessions on the primary and on every standby.

A standby accepts a login until it has replayed the statement that ended it, and a connection pool reconnects at once.
The roles, or the databases in which a role loses CONNECT, are therefore recorded in the status of the PostgresCluster
for each standby. That precedes the change, after which nothing on the primary would show that a standby has sessions.
They are ended after the other work of each reconcile, until the standby has caught up. A standby that is down holds
nothing back.
"""

from __future__ import annotations

from collections.abc import Collection

from freehold.audit.write_tag import WriteCause, WriteTag
from freehold.postgres.api.cluster import StandbySessions
from freehold.postgres.api.database import DATABASE_CLASS, ROLE_CLASS
from freehold.postgres.sql import statements
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres.database.cluster_context import ReachableServer


def with_members(server: ReachableServer, roles: set[str], candidates: Collection[str]) -> set[str]:
    """Return the roles, and those of the existing `candidates` that are their direct or indirect members."""
    members = {role for role in candidates if not roles.isdisjoint(server.observed[ROLE_CLASS, role].in_roles)}
    return roles if members <= roles else with_members(server, roles | members, candidates)


async def end_sessions(server: ReachableServer, roles: Collection[str], tag: WriteTag) -> None:
    """Terminate the sessions of existing roles in all databases."""
    await record_for_standbys(server, roles=roles)
    await server.primary.execute([statements.terminate_sessions_statement(roles)], tag)


async def end_sessions_in_databases(server: ReachableServer, pairs: Collection[str], tag: WriteTag) -> None:
    """Terminate the sessions of roles in single databases. `pairs` are as in `terminate_by_oid_statement`."""
    if pairs:
        await record_for_standbys(server, pairs=pairs)
        await server.primary.execute([statements.terminate_by_oid_statement(pairs=sorted(pairs))], tag)


async def disable_active_roles(server: ReachableServer, roles: Collection[str], tag: WriteTag) -> None:
    """Disable those of the existing roles that have LOGIN or a session."""
    if active := [role for role in sorted(roles) if server.observed[ROLE_CLASS, role].is_active]:
        await disable_roles(server, active, tag)


async def disable_roles(server: ReachableServer, roles: Collection[str], tag: WriteTag) -> None:
    """Take LOGIN from existing roles and terminate their sessions in all databases."""
    await record_for_standbys(server, roles=roles)
    terminate = statements.terminate_sessions_statement(roles)
    logins = [statements.login_statement(role, allowed=False) for role in roles]
    # A session can block ALTER ROLE by changing its own password in an open transaction.
    await server.primary.execute([terminate, *logins], tag)
    await server.primary.execute([terminate], tag)


async def record_for_standbys(
    server: ReachableServer,
    *,
    roles: Collection[str] = (),
    databases: Collection[str] = (),
    pairs: Collection[str] = (),
) -> None:
    """Have the standbys end all sessions of `roles`, and the sessions in `databases` whose role lacks CONNECT.

    A role that loses CONNECT keeps its other sessions. Otherwise a tenant could end those of a neighbor with a GRANT.
    `pairs` are as in `terminate_by_oid_statement`.
    """
    standbys = server.cnpg.instance_addresses.keys() - {server.cnpg.primary_instance}
    if not standbys or not (roles or databases or pairs):
        return
    pending = dict(server.status.current.standby_sessions or {})
    role_oids = {server.observed[ROLE_CLASS, role].oid for role in roles}
    database_oids = {server.observed[DATABASE_CLASS, database].oid for database in databases}
    for instance in sorted(standbys):
        earlier = pending.get(instance) or StandbySessions(role_oids=[])
        fields = {
            "role_oids": sorted(role_oids.union(earlier.role_oids)),
            "database_oids": sorted(database_oids.union(earlier.database_oids or ())) or None,
            "role_database_oids": sorted({*pairs, *(earlier.role_database_oids or ())}) or None,
            "wal_position": None,
        }
        pending[instance] = earlier.model_copy(update=fields)
    server.status.update(standby_sessions=pending)
    await server.status.checkpoint()


async def end_standby_sessions(server: ReachableServer) -> bool:
    """Terminate the recorded sessions on the standbys. Return False if that has to be repeated.

    Raises:
        ReconcileError: The primary is unavailable.
    """
    pending = server.status.current.standby_sessions
    if not pending:
        return True
    [(current_position,)] = await server.primary.query(statements.WAL_POSITION_QUERY)
    remaining = {}
    for instance, sessions in pending.items():
        position = sessions.wal_position or current_position
        if not await _end_on_instance(server, instance, sessions, position):
            remaining[instance] = sessions.model_copy(update={"wal_position": position})
    server.status.update(standby_sessions=remaining or None)
    await server.status.checkpoint()
    return not remaining


async def _end_on_instance(server: ReachableServer, instance: str, sessions: StandbySessions, position: str) -> bool:
    """Terminate the sessions, and return True if no new one can start with an earlier login."""
    address = server.cnpg.instance_addresses.get(instance)
    if address is None:
        # The sessions have ended with the pod.
        return True
    client = server.primary.for_instance(address)
    try:
        [(has_replayed,)] = await client.query(statements.build_replayed_query(position))
        # Also before the replay, which a query of these sessions can hold up.
        terminate = statements.terminate_by_oid_statement(
            sessions.role_oids, sessions.database_oids or (), sessions.role_database_oids or ()
        )
        await client.execute([terminate], server.write_tag(WriteCause.SPEC_CHANGE))
    except ReconcileError as error:
        message = (
            f"cannot end the sessions of removed or rotated logins on {instance}: {error}; check that the instance "
            "runs, and that NetworkPolicies and pgHBA let the controller log in to its pod"
        )
        server.status.record_event("StandbyUnreachable", message, type_="Warning")
        return False
    return bool(has_replayed)
