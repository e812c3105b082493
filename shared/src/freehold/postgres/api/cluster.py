"""The PostgresCluster kind: a PostgreSQL primary with its standbys, poolers and backups."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from freehold.api.common import ObjectName
from freehold.api.markers import immutable
from freehold.api.messages import field_error
from freehold.api.model import Model
from freehold.api.resource import READY, Domain, PrinterColumn, Resource, Rule
from freehold.api.text import Content
from freehold.base.identity import Identity, Name
from freehold.custom_kind import KUBERNETES_ACCOUNT_KEY, CustomKind
from freehold.kube.objects import Key, Object
from freehold.postgres.api import recovery, validation
from freehold.postgres.api.children import BACKUPS, CNPG_CLUSTERS, OBJECT_STORES, POOLERS, SCHEDULED_BACKUPS
from freehold.postgres.api.common import (
    CATEGORIES,
    CLUSTERS,
    LAST_COLUMNS,
    NAME_RULES,
    PHASE,
    AtomicStatus,
    KeySelector,
    LocalReference,
    ObjectReference,
    PhasedStatus,
    ShortText,
    list_map_keys,
)
from freehold.postgres.api.database import DATABASE_CLASS, DatabaseDefinition, Extension, RoleName
from freehold.postgres.api.recovery import BootstrapFrom, RecoveryTarget
from freehold.postgres.api.risks import CLUSTER_RISK
from freehold.postgres.api.roles import SERVER_WIDE_OPTIONS, RoleOption
from freehold.postgres.api.settings import SETTINGS_RULES, BackupSchedule, ClusterSettings


class PoolerStatus(AtomicStatus):
    """Status of the connection poolers."""

    enabled: bool
    """Whether any pooler is enabled."""
    read_write_enabled: bool = False
    """Whether the pooler for the primary is enabled."""
    read_only_enabled: bool = False
    """Whether the pooler for the standbys is enabled. Always false without standbys."""
    uids: list[str] | None = None
    """UIDs of the CloudNativePG Poolers."""


class ReservedRoles(AtomicStatus):
    """Names of removed roles whose clients may still be logged in to a pooler."""

    namespaces: dict[str, str]
    """The only namespace that can create each role again, keyed by role name."""
    pooler_uids: list[str]
    """UIDs of the CloudNativePG Poolers. The names are free once all of these are deleted."""


class StandbySessions(AtomicStatus):
    """Sessions on a standby that have to end."""

    role_oids: list[int]
    """OIDs of their roles. A session outlasts the name of a dropped role."""
    database_oids: list[int] | None = None
    """OIDs of the databases in which the sessions of roles without CONNECT end too."""
    role_database_oids: list[str] | None = None
    """The OIDs of a role and a database, as ROLE/DATABASE, for each role whose sessions end only in that database."""
    wal_position: str | None = None
    """Position in the WAL up to which the standby accepts the earlier logins. Unset until it is known."""


class RoleOwner(AtomicStatus):
    """The PostgresDatabase or PostgresRole that owns a role."""

    kind: str | None = None
    """Kind of the resource. Unset for a PostgresDatabase."""
    namespace: str
    """Namespace of the resource."""
    name: str
    """Name of the resource."""
    uid: str
    """UID of the resource."""


class RoleConflict(AtomicStatus):
    """A request for a role that another PostgresDatabase owns."""

    role: str
    """Name of the role."""
    claimed_by: RoleOwner
    """The PostgresDatabase that owns the role."""
    attempted_by: RoleOwner
    """The PostgresDatabase that requested the role."""


class ManagedRolesStatus(AtomicStatus):
    """Status of the roles of all PostgresDatabases on the cluster."""

    reconciled: list[str] | None = None
    """Roles that match their declaration."""
    pending: list[str] | None = None
    """Roles that are being created or dropped."""
    failed: dict[str, str] | None = None
    """Error message for each role that failed to reconcile. A failure affects only the role's own PostgresDatabase."""
    role_owners: dict[str, RoleOwner] | None = None
    """The PostgresDatabase that owns each role, keyed by role name."""
    conflicts: list[RoleConflict] | None = None
    """Roles requested by more than one PostgresDatabase."""


class ClusterResources(AtomicStatus):
    """References to the connection details of the cluster."""

    config_map_ref: LocalReference | None = None
    """ConfigMap with the cluster's endpoints."""
    super_user_secret_ref: KeySelector | None = None
    """Secret key with the superuser password."""


class RecoveryWindow(AtomicStatus):
    """Times of the backups in one destination."""

    first_recoverability_point: datetime | None = None
    """Earliest time that can be restored. This is the end of the oldest backup."""
    last_successful_backup_time: datetime | None = None
    """Time at which the last successful backup ended."""
    last_failed_backup_time: datetime | None = None
    """Time at which a backup last failed."""


class BackupMethodStatus(RecoveryWindow):
    """Schedule and results of one backup method."""

    enabled: bool
    """Whether the schedule is active."""
    server_name: str | None = None
    """Name of the archive in object storage. To restore from it, use this value in bootstrapFrom."""
    last_schedule_time: datetime | None = None
    """Time at which the last backup was scheduled."""
    next_schedule_time: datetime | None = None
    """Time at which the next backup is scheduled."""


class BackupStatus(AtomicStatus):
    """Backups of the current data. Those from before a major upgrade do not count."""

    last_successful_backup_time: datetime | None = None
    """Time at which the last successful backup of any method ended."""
    first_recoverability_point: datetime | None = None
    """Earliest time that any method can restore."""
    volume_snapshot: BackupMethodStatus | None = None
    """Volume snapshot backups."""
    object_store: BackupMethodStatus | None = None
    """Backups to object storage."""
    earlier_archives: dict[str, RecoveryWindow] | None = None
    """The last 10 archives that the cluster no longer writes to, keyed by server name. They are never deleted."""


class RestoreSource(AtomicStatus):
    """Source of a restored cluster."""

    volume_snapshot: str | None = None
    """Name of the VolumeSnapshot of the data volume."""
    object_storage: str | None = None
    """Name of the server whose archive was restored."""
    cluster: str | None = None
    """Name of the PostgresCluster that was cloned."""
    requested_recovery_target: RecoveryTarget | None = None
    """Point at which recovery was requested to stop."""


class CredentialSweep(AtomicStatus):
    """Progress of removing the passwords of restored roles."""

    completed: bool = False
    """Whether the passwords of all restored roles have been removed."""
    cluster_uid: str | None = None
    """UID of the CloudNativePG Cluster in which the passwords were removed."""


class RestoreStatus(AtomicStatus):
    """Status of a cluster that was restored from a backup or cloned."""

    source: RestoreSource
    """Source of the restored data."""
    credential_sweep: CredentialSweep = CredentialSweep()
    """Progress of removing the passwords of restored roles."""


class ClusterData(AtomicStatus):
    """The data of a cluster, and the backup that would restore it."""

    id: str | None = None
    """Identifier of the data. It is kept when a lost cluster is restored. Unset if it is unknown."""
    system_id: str | None = None
    """PostgreSQL's system identifier."""
    cluster_uid: str | None = None
    """UID of the CloudNativePG Cluster that last reported this system identifier."""
    archive: str | None = None
    """Name of the latest archive that has a backup."""
    earlier_archives: list[str] | None = None
    """Names of the last 10 earlier archives of this data. The claims stay valid after a restore from one of them."""
    volume_snapshot: str | None = None
    """Name of the latest VolumeSnapshot of the data volume. Set only without an archive."""
    backup_time: datetime | None = None
    """Time at which that backup ended."""

    def is_replaced_in(self, live: Object) -> bool:
        """Return True if a copy of the Cluster runs another database system. An upgrade does so in the original."""
        reported = live.status.get("systemID")
        return bool(reported and self.system_id) and reported != self.system_id and live.uid != self.cluster_uid


class ProvisionerWrite(AtomicStatus):
    """The last change to the CloudNativePG Cluster."""

    generation: int
    """Generation of the CloudNativePG Cluster after the change."""
    time: datetime
    """Time of the change."""
    answered: bool = False
    """Whether CloudNativePG has been observed acting on the change."""
    settled: bool = False
    """Whether CloudNativePG has been observed to finish applying the change."""
    settled_image: str | None = None
    """Image that all instances last ran. Changed parameters wait while another image is rolled out."""
    digest: str = ""
    """Hash of the requested configuration, excluding roles."""
    phase: str = ""
    """Phase of the CloudNativePG Cluster at the time of the change."""


class MajorUpgradeStatus(AtomicStatus):
    """Status of a major version upgrade."""

    phase: Literal["Blocked", "Upgrading", "Completed", "Failed"]
    """Phase of the upgrade."""
    source_pg_version: str
    """Major version before the upgrade."""
    target_pg_version: str
    """Major version after the upgrade."""
    started_at: datetime | None = None
    """Time at which the upgrade started."""
    completed_at: datetime | None = None
    """Time at which the upgrade completed."""


class PostgresClusterStatus(PhasedStatus):
    """Observed state of the cluster.

    In addition to Ready, the conditions include Available (CloudNativePG reports a healthy primary) and Converged (the
    cluster matches the spec).
    """

    last_transition_time: datetime | None = None
    """Time at which the cluster last started provisioning or left the Ready phase."""
    provisioner_ref: ObjectReference | None = None
    """Reference to the CloudNativePG Cluster."""
    data: ClusterData | None = None
    """The data of the cluster. Once this is set, a missing CloudNativePG Cluster is created only after a confirmation.
    """
    provisioner_write: ProvisionerWrite | None = None
    """The last change to the CloudNativePG Cluster. It is tracked because CloudNativePG reports the effect of a change
    with a delay.
    """
    connection_pooler_status: PoolerStatus | None = None
    """Status of the connection poolers."""
    managed_roles_status: ManagedRolesStatus | None = None
    """Status of the roles of all PostgresDatabases on the cluster."""
    reserved_roles: ReservedRoles | None = None
    """Names of the removed roles of other namespaces. They are reserved until the poolers are recreated."""
    standby_sessions: dict[str, StandbySessions] | None = None
    """Sessions that have yet to be ended, keyed by instance. An entry stays while its standby is unreachable or lags.
    """
    resources: ClusterResources | None = None
    """References to the connection details of the cluster."""
    backup_status: BackupStatus | None = None
    """Schedules and results of the backups. Unset if backups are disabled."""
    restore: RestoreStatus | None = None
    """Restore status. Set only if the cluster was created with bootstrapFrom, or restored after it was lost."""
    instances: int | None = None
    """Current number of instances."""
    ready_instances: int | None = None
    """Number of ready instances."""
    current_primary: str | None = None
    """Name of the primary's pod."""
    current_pg_version: str | None = None
    """PostgreSQL major version of the data."""
    postgres_major_upgrade_status: list[MajorUpgradeStatus] | None = None
    """History of the last 10 major version upgrades, oldest first."""

    @property
    def role_owners(self) -> dict[str, RoleOwner]:
        """The PostgresDatabase of each managed role."""
        return (self.managed_roles_status.role_owners if self.managed_roles_status else None) or {}

    def roles_of_other_namespaces(self, namespace: str) -> set[str]:
        """Return the managed roles whose PostgresDatabase is not in `namespace`."""
        return {role for role, owner in self.role_owners.items() if owner.namespace != namespace}


class ClusterMonitoring(Model):
    """Prometheus scraping for a cluster. Unset fields are inherited from the class."""

    postgresql_metrics: bool | None = None
    """Whether Prometheus scrapes the PostgreSQL instances. Defaults to the value in the class."""
    connection_pooler_metrics: bool | None = None
    """Whether Prometheus scrapes the connection poolers. Defaults to the value in the class."""
    custom_queries_config_map: Annotated[list[KeySelector], Field(max_length=100)] | None = None
    """ConfigMap keys that contain additional metrics queries in CloudNativePG format."""


class ClusterPasswordConfig(Model):
    """Reference to a user-provided superuser password."""

    superuser_external_secret_ref: LocalReference
    """Secret with the superuser password. It must have the keys username (set to postgres) and password, and the label
    cnpg.io/reload=true.
    """


class ClusterBackup(BackupSchedule):
    """Backup settings of a cluster. Unset fields are inherited from the class."""

    object_store_name: ObjectName | None = None
    """Existing Barman Cloud ObjectStore in this namespace, which is used for backups and restores instead of the object
    storage of the class. Freehold never changes or deletes it. After a change, the cluster starts a new archive.
    """


class MajorUpgrade(Model):
    """Settings for major version upgrades."""

    allow: bool = False
    """Allows an upgrade when postgresVersion is set to a later major version. All instances are stopped during the
    upgrade. Defaults to false.
    """
    strategy: Literal["pgUpgrade"] = "pgUpgrade"
    """Upgrade method. The only value is pgUpgrade, which runs pg_upgrade in place."""


class AllowedAdoption(Model):
    """Databases and roles that PostgresDatabases in another namespace may adopt."""

    namespace: ObjectName
    """Namespace of the PostgresDatabases."""
    databases: Annotated[list[ShortText], Field(max_length=100)] | None = None
    """Databases that may be adopted, including all their data."""
    roles: Annotated[list[Annotated[RoleName, Content.TEXT]], Field(max_length=300)] | None = None
    """Roles that may be adopted, including their objects and privileges in every database."""


class PrivilegedRole(Model):
    """A PostgresRole that may have privileges on the whole server."""

    namespace: ObjectName
    """Namespace of the PostgresRole."""
    name: Annotated[RoleName, Content.TEXT]
    """Name of its role in PostgreSQL."""
    replication: bool = False
    """Allows REPLICATION. The role can then keep WAL with a slot until the disk is full."""
    monitor: bool = False
    """Allows the membership in pg_monitor. The role can then read the queries of all tenants."""


class PostgresClusterSpec(ClusterSettings):
    """A PostgreSQL cluster. Unset fields are inherited from the class. Maps are merged by key, and the items of a list
    follow those of the class.
    """

    class_: ObjectName = Field(alias="class")
    """Name of the PostgresClusterClass. A cluster can move to another class that keeps its storage classes, the
    distribution of its image and its archive.
    """
    cluster_deletion_policy: Literal["Delete", "Retain"] = "Retain"
    """Whether the instances and their data are deleted or retained when the resource is deleted. Defaults to Retain."""
    adoption_policy: Literal["adopt", "fail-if-exists"] = "fail-if-exists"
    """Action when an unmanaged CloudNativePG Cluster with the same name exists: adopt takes it over, and fail-if-exists
    (the default) reports an error. A Cluster is adopted only if this resource and its class match it. One that this
    resource retained earlier is reclaimed automatically, unless bootstrapFrom is set.
    """
    backup: ClusterBackup | None = None
    """Backup schedule. The class defines the backup destinations, unless objectStoreName is set."""
    monitoring: ClusterMonitoring | None = None
    """Prometheus scraping. Unset fields are inherited from the class."""
    bootstrap_from: BootstrapFrom | None = immutable()
    """Source of the cluster's initial data. By default the cluster starts empty."""
    password_config: ClusterPasswordConfig | None = None
    """User-provided superuser password. By default a password is generated. Immutable once the cluster exists."""
    postgres_major_upgrade_config: MajorUpgrade | None = None
    """Settings for major version upgrades."""
    allowed_namespaces: Annotated[list[ObjectName], Field(max_length=1000)] | None = None
    """Other namespaces whose PostgresDatabases and PostgresRoles may use this cluster. "*" allows all namespaces.
    Removing a namespace disables its logins, also those of retained databases, and retains its databases even if they
    are deleted.
    """
    allowed_extensions: Annotated[list[Annotated[Extension, Content.TEXT]], Field(max_length=100)] | None = None
    """Additional extensions that PostgresDatabases may request. They are installed by the superuser. PostgreSQL's
    trusted extensions and pg_stat_statements are always allowed. A second entry such as vector@0.8.0 lets them request
    that version.
    """
    allowed_adoptions: Annotated[list[AllowedAdoption], Field(max_length=100)] | None = None
    """Databases and roles that PostgresDatabases in other namespaces may adopt. By default they may adopt nothing."""
    allowed_role_options: Annotated[list[RoleOption], Field(max_length=4)] | None = None
    """Features that PostgresDatabases may use in roles. createdb and replication apply only to this namespace. Removing
    an entry revokes the attribute or the memberships, but keeps existing additional roles. PostgresRoles need
    additionalRoles, and lose their access without it. By default none is allowed.
    """
    privileged_roles: Annotated[list[PrivilegedRole], Field(max_length=100)] | None = Field(
        default=None, json_schema_extra=list_map_keys("namespace", "name")
    )
    """The PostgresRoles that may have replication or monitor. Removing an entry revokes them."""
    accepted_roles: Annotated[list[Annotated[RoleName, Content.TEXT]], Field(max_length=100)] | None = None
    """Roles that you manage yourself, such as that of the DBAs. Each database reports the access of these roles and
    their members as AcceptedAccess, which has no alert.
    """
    hibernated: bool = False
    """Stops all instances and keeps their volumes. Defaults to false."""
    paused: bool = False
    """Pauses reconciliation. No changes are made while this is true."""


def allows_namespace(spec: PostgresClusterSpec, cluster_namespace: str, namespace: str) -> bool:
    """Return True if PostgresDatabases in `namespace` may use the cluster."""
    return namespace == cluster_namespace or not {namespace, "*"}.isdisjoint(spec.allowed_namespaces or ())


def namespace_denial(spec: PostgresClusterSpec | None, cluster: Key, namespace: str) -> str | None:
    """Return the reason PostgresDatabases in `namespace` may not use the cluster, or None.

    `spec` is None for a missing cluster. Another namespace gets the same reason, so that it cannot find clusters.
    """
    if namespace == cluster.namespace or (spec and allows_namespace(spec, cluster.namespace, namespace)):
        return None
    return field_error(
        "spec.clusterRef",
        f"{cluster} does not allow namespace {namespace}, or does not exist; use another cluster, or ask its owner "
        "to add the namespace to spec.allowedNamespaces",
    )


def cluster_identity(namespace: str, name: str) -> Identity:
    """Return the identity of the CloudNativePG Cluster that only this PostgresCluster claims. Its UID is the proof."""
    return Identity(KUBERNETES_ACCOUNT_KEY, "POSTGRESCLUSTER", Name((namespace, name)))


def _identities(_spec: PostgresClusterSpec, resource: Key, _account: str) -> tuple[Identity, ...]:
    return (cluster_identity(resource.namespace, resource.name),)


def _validate(spec: PostgresClusterSpec) -> tuple[str, ...]:
    bootstrap_errors = recovery.bootstrap_source_errors(spec.bootstrap_from) if spec.bootstrap_from else ()
    return (*validation.settings_errors(spec, "spec"), *bootstrap_errors)


_NO_DOWNGRADE = Rule(
    "!has(oldSelf.spec.postgresVersion) || has(self.spec.postgresVersion) && ("
    "int(self.spec.postgresVersion.split('.')[0]) >= int(oldSelf.spec.postgresVersion.split('.')[0]) || "
    "has(oldSelf.status) && has(oldSelf.status.currentPgVersion) && "
    "self.spec.postgresVersion.split('.')[0] == oldSelf.status.currentPgVersion)",
    "postgresVersion cannot be removed or set to an older major version, except to status.currentPgVersion to cancel "
    "an upgrade",
    "spec.postgresVersion",
)

_SAME_PASSWORD_CONFIG = Rule(
    "has(self.spec.passwordConfig) == has(oldSelf.spec.passwordConfig) && "
    "(!has(self.spec.passwordConfig) || self.spec.passwordConfig == oldSelf.spec.passwordConfig)",
    "passwordConfig is immutable and cannot be added or removed once the cluster exists; to change the password, "
    "change it in the Secret",
    "spec.passwordConfig",
)


def _grow_only_rule(field: str) -> Rule:
    """Return a CEL rule that forbids removing or decreasing the size of a volume."""
    new = f"quantity(string(self.spec.{field}))"
    old = f"quantity(string(oldSelf.spec.{field}))"
    return Rule(
        f"!has(oldSelf.spec.{field}) || has(self.spec.{field}) && {new}.compareTo({old}) >= 0",
        f"{field} cannot be reduced or removed, because volumes cannot shrink; keep or increase it",
        f"spec.{field}",
    )


def _once_provisioned(*rules: Rule) -> tuple[Rule, ...]:
    """Limit update rules to a resource that has had a Cluster.

    A resource whose adoption is refused must be able to take any value of the Cluster, such as a smaller volume.
    """
    not_provisioned = "!has(oldSelf.status) || !has(oldSelf.status.data)"
    return tuple(replace(rule, cel=f"{not_provisioned} || {rule.cel}") for rule in rules)


CLUSTER = CustomKind(
    resource=Resource(
        path=CLUSTERS,
        spec=PostgresClusterSpec,
        status=PostgresClusterStatus,
        short_names=("pgc",),
        columns=(
            READY,
            PrinterColumn("CLASS", ".spec.class"),
            PHASE,
            PrinterColumn("INSTANCES", ".status.instances", "integer"),
            PrinterColumn("UP", ".status.readyInstances", "integer"),
            PrinterColumn("PRIMARY", ".status.currentPrimary"),
            PrinterColumn("LAST-BACKUP", ".status.backupStatus.lastSuccessfulBackupTime", "date"),
            PrinterColumn("VERSION", ".status.currentPgVersion", priority=1),
            *LAST_COLUMNS,
        ),
        rules=SETTINGS_RULES,
        root_rules=(
            *NAME_RULES,
            *_once_provisioned(
                _NO_DOWNGRADE, _SAME_PASSWORD_CONFIG, _grow_only_rule("storage"), _grow_only_rule("walStorage")
            ),
        ),
        categories=CATEGORIES,
        selectable=(".spec.class",),
    ),
    domain=Domain.POSTGRES,
    risk=CLUSTER_RISK,
    identities=_identities,
    validate=_validate,
    child_types=(CNPG_CLUSTERS, POOLERS, SCHEDULED_BACKUPS, BACKUPS, OBJECT_STORES),
)


ALWAYS_ALLOWED_EXTENSIONS = frozenset(
    {
        *("btree_gin", "btree_gist", "citext", "cube", "dict_int", "fuzzystrmatch", "hstore", "intarray", "isn", "lo"),
        *("ltree", "pg_trgm", "pgcrypto", "plpgsql", "seg", "tablefunc", "tcn", "tsm_system_rows", "tsm_system_time"),
        *("unaccent", "uuid-ossp", "pg_stat_statements"),
    }
)
"""Extensions that every cluster allows.

All but pg_stat_statements are trusted, so a database owner could install them anyway (see "Additional Supplied Modules
and Extensions"). pg_stat_statements does not reveal one role's queries to another.
"""


def extension_denial(spec: PostgresClusterSpec, cluster: Key, entry: DatabaseDefinition) -> str | None:
    """Return the reason the cluster does not allow the extensions of a database, or None.

    A version needs its own permission, because the superuser would run old scripts that may have known vulnerabilities.
    """
    restricted = [each for each in entry.declared_extensions if each.name not in ALWAYS_ALLOWED_EXTENSIONS]
    needed = {each.name for each in restricted} | {f"{each.name}@{each.version}" for each in restricted if each.version}
    denied = sorted(needed.difference(spec.allowed_extensions or ()))
    remedy = "remove it, or ask the cluster's owner to add it to spec.allowedExtensions"
    return f"extensions: {cluster} does not allow {', '.join(denied)}; {remedy}" if denied else None


def allowed_role_options(spec: PostgresClusterSpec, cluster: Key, namespace: str) -> frozenset[RoleOption]:
    """Return the role options that PostgresDatabases in `namespace` may use."""
    allowed = frozenset(spec.allowed_role_options or ())
    return allowed if namespace == cluster.namespace else allowed - SERVER_WIDE_OPTIONS


def role_option_denial(
    spec: PostgresClusterSpec, cluster: Key, namespace: str, entry: DatabaseDefinition
) -> str | None:
    """Return the reason the cluster does not allow the roles of a database in `namespace`, or None."""
    allowed = allowed_role_options(spec, cluster, namespace)
    for index, role in enumerate(entry.roles or ()):
        needed = set(role.attributes.options)
        if role.name not in entry.standard_roles.values():
            needed.add("additionalRoles")
        denied = needed - allowed
        if namespace != cluster.namespace and (server_wide := sorted(denied & SERVER_WIDE_OPTIONS)):
            return (
                f"roles[{index}]: {role.name} cannot have {' or '.join(server_wide)}, because {cluster} is in another "
                "namespace; remove it, or use a cluster in this namespace"
            )
        if denied:
            return (
                f"roles[{index}]: {cluster} does not allow {', '.join(sorted(denied))}, which role {role.name} needs; "
                "change or remove the role, or ask the cluster's owner to extend spec.allowedRoleOptions"
            )
    return None


def adoption_denial(
    spec: PostgresClusterSpec, cluster: Key, namespace: str, keys: Iterable[tuple[str, str]]
) -> str | None:
    """Return the reason `namespace` may not adopt these (namespace class, name) keys, or None.

    The cluster's own namespace needs no permission, because it has the superuser password.
    """
    allowed = [each for each in spec.allowed_adoptions or () if each.namespace == namespace]
    denied = [
        f"{class_.lower()} {name}"
        for class_, name in keys
        if not any(name in ((each.databases if class_ == DATABASE_CLASS else each.roles) or ()) for each in allowed)
    ]
    if namespace == cluster.namespace or not denied:
        return None
    remedy = "choose other names, or ask the cluster's owner to add them to spec.allowedAdoptions"
    return f"adoptionPolicy: {cluster} does not allow namespace {namespace} to adopt {', '.join(denied)}; {remedy}"
