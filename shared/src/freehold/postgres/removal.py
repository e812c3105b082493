"""Rules and statements for dropping databases and roles, and for the credential sweep after a restore.

Freehold drops databases itself. CloudNativePG would drop any database with a matching name when its Database object is
deleted, and cannot drop one with open sessions, which poolers keep.

A restored cluster has roles whose passwords are known to users of the source. The sweep removes their passwords and
LOGIN once, before any roles are requested. Declared roles then regain both from their own Secrets. The sweep marker is
stored in the status before the Cluster is created, so a crash cannot skip the sweep. Clusters that Freehold did not
restore are never swept.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from freehold import sql
from freehold.claims import OwnershipProof, Retention
from freehold.postgres.cluster_status import ManagedRolesStatus, RoleOwner
from freehold.sql import Sql, identifier


def should_retain(policy: str | None, proof: OwnershipProof | None) -> bool:
    """Return True if a database is retained. An adopted database is dropped only with an explicit Delete policy."""
    return policy == "Retain" or (policy is None and proof is not None and proof.how == "adopted")


def roles_owned_by(owner: RoleOwner, roles: Collection[str], status: ManagedRolesStatus | None) -> frozenset[str]:
    """Return the roles that the cluster's status still assigns to the owner. Unlisted roles count as released."""
    owners: Mapping[str, RoleOwner] = (status.role_owners if status else None) or {}
    return frozenset(role for role in roles if role in owners and owners[role].uid == owner.uid)


def unlisted_retention(last: Retention | None, uid: str, generation: int) -> Retention:
    """Return the retention record for a database that the spec no longer lists.

    The policy is Retain if a generation was missed, because it may have set Retain. It is also Retain if this resource
    was never observed to list the database.

    Args:
        last: The record in the claim, if any.
        uid: UID of the resource.
        generation: Current generation of the spec.
    """
    if last is None or last.uid != uid or last.generation not in (None, generation - 1):
        return Retention(uid=uid, deletion_policy="Retain")
    return Retention(uid=uid, deletion_policy=last.deletion_policy)


def drop_database_statements(database: str, *, template: bool) -> Iterator[Sql]:
    """Yield the statements that drop a database and terminate its sessions.

    Run each one separately, from another database.

    Args:
        template: True if the database is a template. PostgreSQL does not drop templates.
    """
    name = identifier(database)
    if template:
        yield sql.sql("ALTER DATABASE {name} WITH IS_TEMPLATE false", name=name)
    yield sql.sql("DROP DATABASE {name} WITH (FORCE)", name=name)


def drop_role_statement(role: str) -> Sql:
    """Return the DROP ROLE statement. It fails while any object depends on the role."""
    return sql.sql("DROP ROLE {role}", role=identifier(role))
