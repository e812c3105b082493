from __future__ import annotations

from datetime import datetime
from typing import Literal

from freehold.postgres.common import AtomicStatus, KeySelector, LocalReference, ObjectReference, PhasedStatus
from freehold.postgres.recovery import RecoveryTarget


class PoolerStatus(AtomicStatus):
    """Status of the connection poolers."""

    enabled: bool
    """Whether there are any."""
    read_write_enabled: bool = False
    """Whether there is one to the primary."""
    read_only_enabled: bool = False
    """Whether there is one to the standbys; there is none without standbys."""


class RoleOwner(AtomicStatus):
    """The PostgresDatabase that a role belongs to."""

    namespace: str
    """Its namespace."""
    name: str
    """Its name."""
    uid: str
    """Its uid."""


class RoleConflict(AtomicStatus):
    """A role that another PostgresDatabase has already."""

    role: str
    """The role."""
    claimed_by: RoleOwner
    """Whose it is."""
    attempted_by: RoleOwner
    """Who asks for it."""


class ManagedRolesStatus(AtomicStatus):
    """Status of the roles of all PostgresDatabases on the cluster."""

    reconciled: list[str] | None = None
    """Roles that are as declared."""
    pending: list[str] | None = None
    """Roles that are being made or dropped."""
    failed: dict[str, str] | None = None
    """Roles that can't be, with the reason. They concern their own PostgresDatabase alone."""
    role_owners: dict[str, RoleOwner] | None = None
    """Whose role is whose."""
    conflicts: list[RoleConflict] | None = None
    """Roles that more than one asks for."""


class ClusterResources(AtomicStatus):
    """What applications need to connect."""

    config_map_ref: LocalReference | None = None
    """ConfigMap with the endpoints."""
    super_user_secret_ref: KeySelector | None = None
    """Secret with the superuser's password."""


class ScheduleStatus(AtomicStatus):
    """Status of a backup schedule."""

    enabled: bool
    """Whether they are taken."""
    last_schedule_time: datetime | None = None
    """When the last one was due."""
    next_schedule_time: datetime | None = None
    """When the next one is due."""


class BackupStatus(AtomicStatus):
    """Backups."""

    volume_snapshot: ScheduleStatus | None = None
    """Snapshots of volumes."""
    object_store: ScheduleStatus | None = None
    """Backups in object storage."""


class RestoreSource(AtomicStatus):
    """Source of a restored cluster."""

    volume_snapshot: str | None = None
    """The VolumeSnapshot of the data."""
    object_storage: str | None = None
    """The server whose archive was read."""
    cluster: str | None = None
    """The PostgresCluster that was copied."""
    requested_recovery_target: RecoveryTarget | None = None
    """Where recovery was to stop."""


class CredentialSweep(AtomicStatus):
    """Progress of removing the passwords of restored roles."""

    completed: bool = False
    """Whether all have."""
    cluster_uid: str | None = None
    """uid of the CloudNativePG Cluster that was swept."""


class RestoreStatus(AtomicStatus):
    """Status of a cluster that was restored from a backup or cloned."""

    source: RestoreSource
    """What it was made from."""
    credential_sweep: CredentialSweep = CredentialSweep()
    """How far its old roles have lost their passwords."""


class ProvisionerWrite(AtomicStatus):
    """The last change to the CloudNativePG Cluster."""

    generation: int
    """Generation of the CloudNativePG Cluster since."""
    time: datetime
    """When it was made."""
    answered: bool = False
    """Whether CloudNativePG has been seen at work since."""
    settled: bool = False
    """Whether it has been seen to be through with it."""
    digest: str = ""
    """Of what is asked for, roles apart."""
    phase: str = ""
    """What CloudNativePG was doing when it was made."""


class MajorUpgradeStatus(AtomicStatus):
    """An upgrade to another major version."""

    phase: Literal["Held", "Upgrading", "Completed", "Failed"]
    """How far it is."""
    source_pg_version: str
    """Major version that it began with."""
    target_pg_version: str
    """Major version that it leads to."""
    started_at: datetime | None = None
    """When it began."""
    completed_at: datetime | None = None
    """When it was done."""


class PostgresClusterStatus(PhasedStatus):
    """What is known of the cluster.

    Its conditions beside Ready: Available (the database can be used, as CloudNativePG says) and Converged (it is as
    declared).
    """

    last_transition_time: datetime | None = None
    """When it last began to be made ready."""
    provisioner_ref: ObjectReference | None = None
    """The CloudNativePG Cluster."""
    provisioner_write: ProvisionerWrite | None = None
    """The last change of what it is asked for: whether it is healthy since can't be told at once."""
    connection_pooler_status: PoolerStatus | None = None
    """Connection poolers."""
    managed_roles_status: ManagedRolesStatus | None = None
    """Roles."""
    resources: ClusterResources | None = None
    """What applications need to connect."""
    backup_status: BackupStatus | None = None
    """Backups."""
    restore: RestoreStatus | None = None
    """What it was made from."""
    instances: int | None = None
    """Servers that there are."""
    ready_instances: int | None = None
    """Servers that are ready."""
    current_primary: str | None = None
    """Pod of the primary."""
    current_pg_version: str | None = None
    """Major version that the data has."""
    postgres_major_upgrade_status: list[MajorUpgradeStatus] | None = None
    """Upgrades to other major versions."""
