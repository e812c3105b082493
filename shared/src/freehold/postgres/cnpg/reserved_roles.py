"""Keep the name of a tenant's removed role from other namespaces while the poolers may still have its clients.

An idle client stays logged in to PgBouncer after its role is dropped. PgBouncer assigns server connections by the names
of the database and the role, so the client would get the sessions of a new role with the same name. Only a new Pooler
proves that no such client is left.
"""

from __future__ import annotations

from collections.abc import Mapping

from freehold.kube.objects import Key
from freehold.postgres.api.cluster import PostgresClusterStatus, ReservedRoles, RoleOwner
from freehold.postgres.api.common import ClusterNames

MAX_RESERVED_IN_NAMESPACE, MAX_RESERVED_IN_CLUSTER = 500, 5000
"""Numbers of reserved names at which one tenant, or every tenant, gets no new names. They bound the status."""


def reserve(status: PostgresClusterStatus, cluster: Key, removed: Mapping[str, RoleOwner]) -> ReservedRoles | None:
    """Return the reservations that are in force, with those for the `removed` roles added. None means no reservation.

    The cluster's own namespace has the superuser's password, so its names are not reserved.
    """
    added = {role: each.namespace for role, each in removed.items() if each.namespace != cluster.namespace}
    poolers = _pooler_uids(status)
    if added and poolers:
        return ReservedRoles(namespaces={**_reserved_namespaces(status), **added}, pooler_uids=poolers)
    return status.reserved_roles if _reserved_namespaces(status) else None


def reservation_denial(status: PostgresClusterStatus, cluster: Key, namespace: str, role: str) -> str | None:
    """Return the reason why a namespace may not create this role, with the remedy, or None if it may."""
    reserved = _reserved_namespaces(status)
    names = ClusterNames(cluster.namespace, cluster.name)
    remedy = (
        f"ask the owner of {cluster} to recreate its poolers: kubectl delete pooler -n {cluster.namespace} "
        f"--ignore-not-found {names.pooler('rw')} {names.pooler('ro')}"
    )
    if reserved.get(role, namespace) != namespace:
        problem = "belonged to another namespace, whose clients may still be logged in to a pooler"
        return f"{role} {problem}; choose another name, or {remedy}"
    own = sum(each == namespace for each in reserved.values())
    is_full = own >= MAX_RESERVED_IN_NAMESPACE or len(reserved) >= MAX_RESERVED_IN_CLUSTER
    if is_full and role not in reserved and namespace != cluster.namespace:
        return f"{role} cannot be created, because too many names of removed roles are reserved; {remedy}"
    return None


def _pooler_uids(status: PostgresClusterStatus) -> list[str]:
    return (status.connection_pooler_status and status.connection_pooler_status.uids) or []


def _reserved_namespaces(status: PostgresClusterStatus) -> Mapping[str, str]:
    reserved = status.reserved_roles
    return reserved.namespaces if reserved and not set(reserved.pooler_uids).isdisjoint(_pooler_uids(status)) else {}
