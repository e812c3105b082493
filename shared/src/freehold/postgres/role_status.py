from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from freehold.kube.objects import Object
from freehold.postgres.cluster_status import ManagedRolesStatus, RoleConflict, RoleOwner
from freehold.postgres.managed_roles import MergedRoles

WAITING_FOR_CNPG = "WaitingForCNPG"
"""Condition reason while CloudNativePG is applying a change."""


def build_roles_status(merged: MergedRoles, live: Object) -> ManagedRolesStatus:
    """Build the status of the merged roles from the Cluster's status. Entries for unlisted roles are stale and ignored."""
    reported = live.status.get("managedRolesStatus") or {}
    applied = (reported.get("byStatus") or {}).get("reconciled") or ()
    errors: Mapping[str, Sequence[str]] = reported.get("cannotReconcile") or {}
    requested = {str(each["name"]) for each in merged.items} & merged.owners.keys()
    failed = {role: _join_messages(errors[role]) for role in requested if errors.get(role)} | dict(merged.rejected)
    reconciled = {role for role in requested if role in applied and role not in failed}
    return ManagedRolesStatus(
        reconciled=sorted(reconciled) or None,
        pending=sorted(requested - reconciled - failed.keys()) or None,
        failed=dict(sorted(failed.items())) or None,
        role_owners=dict(sorted(merged.owners.items())) or None,
        conflicts=list(merged.conflicts) or None,
    )


@dataclass(frozen=True, slots=True)
class RoleReadiness:
    """Readiness of one PostgresDatabase's roles, with a condition reason and message."""

    ready: bool
    reason: str
    message: str


def role_readiness(owner: RoleOwner, roles: Collection[str], status: ManagedRolesStatus | None) -> RoleReadiness:
    """Return the readiness of a PostgresDatabase's roles. Roles of other resources are ignored.

    Args:
        status: The cluster's role status, or None if it has none yet.
    """
    reported = status or ManagedRolesStatus()
    conflicts = [
        _format_conflict(each)
        for each in reported.conflicts or ()
        if each.attempted_by.uid == owner.uid and each.role in roles
    ]
    if conflicts:
        return RoleReadiness(ready=False, reason="RoleConflict", message="; ".join(conflicts))
    failed = [f"{role}: {message}" for role, message in sorted((reported.failed or {}).items()) if role in roles]
    if failed:
        return RoleReadiness(ready=False, reason="RoleReconcileFailed", message="; ".join(failed))
    waiting = sorted(_pending_roles(owner, roles, reported))
    if waiting:
        return RoleReadiness(ready=False, reason=WAITING_FOR_CNPG, message=f"CloudNativePG makes {', '.join(waiting)}")
    return RoleReadiness(ready=True, reason="RolesAvailable", message="all roles are as declared")


def _pending_roles(owner: RoleOwner, roles: Collection[str], reported: ManagedRolesStatus) -> Iterator[str]:
    owners = reported.role_owners or {}
    for role in roles:
        if role not in owners or owners[role].uid != owner.uid or role not in (reported.reconciled or ()):
            yield role


def _format_conflict(conflict: RoleConflict) -> str:
    owner = f"{conflict.claimed_by.namespace}/{conflict.claimed_by.name}"
    return f"role {conflict.role} belongs to PostgresDatabase {owner}: choose another name"


def _join_messages(messages: Sequence[str]) -> str:
    return "; ".join(" ".join(each.split()) for each in messages)
