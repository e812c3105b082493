"""The PostgresCluster kind: a PostgreSQL primary with its standbys, poolers and backups."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Annotated, Literal

from pydantic import Field

from freehold.api.common import ObjectName
from freehold.api.markers import immutable, unsupported
from freehold.api.model import Model
from freehold.api.resource import READY, Domain, PrinterColumn, Resource, Rule
from freehold.api.text import Content
from freehold.base.identity import Identity, Name
from freehold.custom_kind import KUBERNETES_ACCOUNT_KEY, CustomKind
from freehold.kube.objects import Key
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
    Opaque,
    PhasedStatus,
    ShortText,
    grow_only_rule,
)
from freehold.postgres.api.database import DATABASE_CLASS, Extension, RoleName
from freehold.postgres.api.recovery import BootstrapFrom, RecoveryTarget
from freehold.postgres.api.settings import SETTINGS_RULES, ClusterSettings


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


class ClusterMonitoring(Model):
    """Prometheus scraping for a cluster. Unset fields are inherited from the class."""

    postgresql_metrics: bool | None = None
    """Whether the servers are."""
    connection_pooler_metrics: bool | None = None
    """Whether the connection poolers are."""
    custom_queries_config_map: Annotated[list[KeySelector], Field(max_length=100)] | None = None
    """Keys of ConfigMaps with further queries for metrics, as CloudNativePG reads them."""


class ClusterPasswordConfig(Model):
    """Reference to a user-provided superuser password."""

    superuser_external_secret_ref: LocalReference
    """Secret with the keys username (postgres) and password, and the label cnpg.io/reload=true."""


class MajorUpgrade(Model):
    """Upgrades to another major version."""

    allow: bool = False
    """Whether a postgresVersion with the next major version is acted upon. All servers stop meanwhile."""
    strategy: Literal["pgUpgrade"] = "pgUpgrade"
    """How it is done: by pg_upgrade, in place."""


class AllowedAdoption(Model):
    """What PostgresDatabases of another namespace may adopt."""

    namespace: ObjectName
    """The namespace."""
    databases: Annotated[list[ShortText], Field(max_length=100)] | None = None
    """Databases, with all their data."""
    roles: Annotated[list[Annotated[RoleName, Content.TEXT]], Field(max_length=300)] | None = None
    """Roles, with all that they own or were granted, in whichever database."""


class PostgresClusterSpec(ClusterSettings):
    """A PostgreSQL cluster. What it doesn't set is its class's to say; an empty list or map means that there is none,
    whatever the class has."""

    class_: ObjectName = immutable(required=True, alias="class")
    """PostgresClusterClass that it belongs to."""
    cluster_deletion_policy: Literal["Delete", "Retain"] = "Retain"
    """What becomes of the servers and their data when the resource is deleted."""
    adoption_policy: Literal["adopt", "fail-if-exists"] = "fail-if-exists"
    """What to do with a CloudNativePG Cluster of the same name that isn't ours: take it over, or leave it alone and say
    so. One that this resource has left behind comes back by itself, unless bootstrapFrom is set."""
    monitoring: ClusterMonitoring | None = None
    """What is scraped by Prometheus."""
    bootstrap_from: BootstrapFrom | None = immutable()
    """What the cluster is made from, in place of nothing."""
    password_config: ClusterPasswordConfig | None = immutable()
    """A password for the superuser in place of a generated one."""
    postgres_major_upgrade_config: MajorUpgrade | None = None
    """Upgrades to another major version."""
    allowed_namespaces: Annotated[list[ObjectName], Field(max_length=1000)] | None = None
    """Namespaces beside its own whose PostgresDatabases may use it. "*" means all."""
    allowed_extensions: Annotated[list[Annotated[Extension, Content.TEXT]], Field(max_length=100)] | None = None
    """Extensions that PostgresDatabases may have the superuser install, beside PostgreSQL's own trusted ones and
    pg_stat_statements."""
    allowed_adoptions: Annotated[list[AllowedAdoption], Field(max_length=100)] | None = None
    """What PostgresDatabases of other namespaces may adopt. By default nothing."""
    hibernated: bool = False
    """Whether the servers are stopped. Their volumes stay."""
    paused: bool = False
    """Change nothing until this is false again."""
    tls: Opaque | None = unsupported("certificates are CloudNativePG's own, and renewed by it; leave tls out")
    """Further names in the server's certificate."""
    blue_green: Opaque | None = unsupported("upgrades are done in place: set postgresMajorUpgradeConfig.allow")
    """Upgrades by way of a second cluster."""


def allows_namespace(spec: PostgresClusterSpec, cluster_namespace: str, namespace: str) -> bool:
    """Return True if PostgresDatabases in `namespace` may use the cluster."""
    return namespace == cluster_namespace or not {namespace, "*"}.isdisjoint(spec.allowed_namespaces or ())


def namespace_denial(spec: PostgresClusterSpec, cluster: Key, namespace: str) -> str | None:
    """Return the reason PostgresDatabases in `namespace` may not use the cluster, or None."""
    if allows_namespace(spec, cluster.namespace, namespace):
        return None
    return (
        f"spec.clusterRef: {cluster} isn't open to namespace {namespace}: name another one, or ask who runs it to list "
        "that in its spec.allowedNamespaces"
    )


def cluster_identity(namespace: str, name: str) -> Identity:
    """Return the identity that a PostgresCluster claims: the CloudNativePG Cluster with the same name.

    No other resource claims this identity. The Cluster's UID is the proof of ownership.
    """
    return Identity(KUBERNETES_ACCOUNT_KEY, "POSTGRESCLUSTER", Name((namespace, name)))


def _identities(_spec: PostgresClusterSpec, resource: Key, _account: str) -> tuple[Identity, ...]:
    return (cluster_identity(resource.namespace, resource.name),)


def _validate(spec: PostgresClusterSpec) -> tuple[str, ...]:
    bootstrap_errors = recovery.bootstrap_source_errors(spec.bootstrap_from) if spec.bootstrap_from else ()
    return (*validation.settings_errors(spec, "spec"), *bootstrap_errors)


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
            PrinterColumn("VERSION", ".status.currentPgVersion", priority=1),
            *LAST_COLUMNS,
        ),
        rules=(
            *SETTINGS_RULES,
            grow_only_rule("storage"),
            grow_only_rule("walStorage"),
            Rule(
                "!has(oldSelf.postgresVersion) || has(self.postgresVersion) && "
                "int(self.postgresVersion.split('.')[0]) >= int(oldSelf.postgresVersion.split('.')[0])",
                "postgresVersion can't go back to an older major version, and can't be taken out again: set it to what "
                "it was, or a newer one",
                "postgresVersion",
            ),
        ),
        name_rules=NAME_RULES,
        categories=CATEGORIES,
        selectable=(".spec.class",),
    ),
    domain=Domain.POSTGRES,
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


def extension_denial(spec: PostgresClusterSpec, cluster: Key, extensions: Iterable[str] | None) -> str | None:
    """Return the reason the cluster does not allow these extensions, or None."""
    denied = sorted(set(extensions or ()).difference(ALWAYS_ALLOWED_EXTENSIONS, spec.allowed_extensions or ()))
    remedy = "take that out, or ask who runs the cluster to list it in its spec.allowedExtensions"
    return f"extensions: {cluster} doesn't allow {', '.join(denied)}: {remedy}" if denied else None


def adoption_denial(
    spec: PostgresClusterSpec, cluster: Key, namespace: str, keys: Iterable[tuple[str, str]]
) -> str | None:
    """Return the reason a PostgresDatabase may not adopt these databases and roles, or None.

    Args:
        namespace: Namespace of the PostgresDatabase. The cluster's own namespace needs no permission, because it has
            the superuser password.
        keys: (namespace class, name) of each database or role.
    """
    allowed = [each for each in spec.allowed_adoptions or () if each.namespace == namespace]
    denied = [
        f"{class_.lower()} {name}"
        for class_, name in keys
        if not any(name in ((each.databases if class_ == DATABASE_CLASS else each.roles) or ()) for each in allowed)
    ]
    if namespace == cluster.namespace or not denied:
        return None
    remedy = "choose other names, or ask who runs the cluster to list these in its spec.allowedAdoptions"
    return f"adoptionPolicy: {cluster} doesn't let namespace {namespace} adopt {', '.join(denied)}: {remedy}"
