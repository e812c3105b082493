"""The PostgresClusterClass kind: defaults, placement and backup storage that a platform team defines."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field, StringConstraints

from freehold.api.common import ObjectName
from freehold.api.markers import immutable, unsupported
from freehold.api.model import Model
from freehold.api.resource import Domain, PrinterColumn, Resource, Rule, only_when
from freehold.api.text import Content, Text
from freehold.base.quantity import Quantity
from freehold.custom_kind import CustomKind
from freehold.postgres.api import validation
from freehold.postgres.api.children import CNPG_GROUP
from freehold.postgres.api.common import (
    CATEGORIES,
    CLUSTER_CLASSES,
    LAST_COLUMNS,
    PHASE,
    KeySelector,
    Opaque,
    PhasedStatus,
    ShortText,
    StringMap,
)
from freehold.postgres.api.settings import Affinity, ClusterSettings, TopologySpread, Version, settings_model_config


class VolumeSnapshotConfig(Model):
    """Settings for volume snapshot backups."""

    class_name: ObjectName | None = None
    """VolumeSnapshotClass of the data; by default the storage driver's own."""
    wal_class_name: ObjectName | None = None
    """VolumeSnapshotClass of the volumes for the write-ahead log; by default that of the data."""
    snapshot_owner_reference: Literal["none", "cluster"] = "none"
    """Whether snapshots go with the cluster, or outlive it."""
    online: bool = True
    """Whether snapshots are taken while the server runs."""
    labels: StringMap | None = None
    """Labels of the snapshots."""
    annotations: StringMap | None = None
    """Annotations of the snapshots."""


class S3Credentials(Model):
    """Credentials for S3-compatible object storage."""

    access_key_id: KeySelector
    """The access key's id."""
    secret_access_key: KeySelector
    """The access key itself."""


class WalArchive(Model):
    """How the write-ahead log is stored."""

    compression: Literal["gzip", "bzip2", "snappy"] | None = None
    """How it is compressed. By default not."""
    encryption: Literal["AES256", "aws:kms"] | None = None
    """How the storage encrypts it. By default as the bucket says."""


class BarmanObjectStore(Model):
    """S3-compatible object storage, accessed through CloudNativePG's Barman Cloud plugin."""

    destination_path: ShortText
    """Where backups lie, as s3://bucket/path. Each cluster has the folder namespace/name below it."""
    endpoint_url: ShortText | None = Field(default=None, alias="endpointURL")
    """URL of the storage; by default that of AWS."""
    s3_credentials: S3Credentials
    """Keys for it, from Secrets in each cluster's own namespace."""
    wal: WalArchive | None = None
    """How the write-ahead log is stored."""
    retention_policy: Annotated[Text, StringConstraints(pattern=r"^[1-9][0-9]*d$", max_length=8)] | None = None
    """How long backups are kept, as `30d`. By default for ever."""


class BackupStorage(Model):
    """Backup destinations. If both are set, each run takes two backups."""

    target: Literal["primary", "prefer-standby"] = "prefer-standby"
    """Which server backups are taken from."""
    volume_snapshot: VolumeSnapshotConfig | None = None
    """Snapshots of volumes: fast, but without the log nothing between two of them can be had back."""
    barman_object_store: BarmanObjectStore | None = None
    """Object storage: any moment since the first backup can be had back."""


class MetricsConfig(Model):
    """Prometheus scrape annotations on pods."""

    enabled: bool = False
    """Whether there are."""


class ClassMonitoring(Model):
    """What is scraped by Prometheus."""

    postgresql_metrics: MetricsConfig | None = None
    """The servers, at port 9187."""
    connection_pooler_metrics: MetricsConfig | None = None
    """The connection poolers, at port 9127."""


class ClassConfig(ClusterSettings):
    """Settings that clusters may override."""

    model_config = settings_model_config(
        Rule(
            "!has(self.backup) || !has(self.backup.enabled) || !self.backup.enabled || has(self.backup.schedule)",
            "backup.schedule is needed while backup.enabled is true: write when, as in 0 2 * * *",
            "backup",
        ),
        Rule(
            "!has(self.monitoring) || !has(self.monitoring.connectionPoolerMetrics) || "
            "!self.monitoring.connectionPoolerMetrics.enabled || "
            "has(self.connectionPooler) && has(self.connectionPooler.enabled) && self.connectionPooler.enabled",
            "monitoring.connectionPoolerMetrics needs connectionPooler.enabled: there is nothing to scrape without",
            "monitoring",
        ),
    )

    instances: int = Field(default=1, ge=1, le=10)
    """Number of servers: one primary, the others its standbys."""
    storage: Annotated[Quantity, Content.TEXT] = "50Gi"
    """Size of each server's volume."""
    postgres_version: Version = "18"
    """Version of PostgreSQL: `17` for its latest minor release, or `17.6`. Clusters can't have an older one."""
    monitoring: ClassMonitoring | None = None
    """What is scraped by Prometheus."""


class PoolerConfig(Model):
    """Configuration of the PgBouncer connection poolers."""

    instances: int = Field(default=3, ge=1, le=10)
    """Number of poolers of each sort."""
    mode: Literal["session", "transaction"] = "transaction"
    """How long a client keeps its connection to the server. CloudNativePG has no mode statement."""
    config: StringMap | None = None
    """Parameters of PgBouncer, of those that CloudNativePG takes."""


class CnpgConfig(Model):
    """CloudNativePG settings. Clusters cannot override them, and changes apply to all clusters of the class."""

    primary_update_method: Literal["restart", "switchover"] = "restart"
    """How the primary is updated: restarted, or after a standby has taken over, which needs one."""
    connection_pooler: PoolerConfig | None = None
    """How connection poolers are set up. Needed by clusters that have any."""
    backup: BackupStorage | None = None
    """Where backups go. Needed by clusters that take any."""
    storage_class: ObjectName | None = None
    """StorageClass of the volumes; by default the installation's default."""
    wal_storage_class: ObjectName | None = None
    """StorageClass of the volumes for the write-ahead log; by default the installation's default."""
    affinity: Affinity | None = None
    """Nodes for the servers, and how far these keep from one another."""
    topology_spread_constraints: Annotated[list[TopologySpread], Field(max_length=20)] | None = None
    """How evenly servers are spread."""


class PostgresClusterClassSpec(Model):
    """What clusters of this class are like, as long as they don't say otherwise, and how they are run."""

    provisioner: Literal["postgresql.cnpg.io"] = immutable(required=True)
    """What runs the clusters: postgresql.cnpg.io, which is CloudNativePG."""
    config: ClassConfig = immutable(default=ClassConfig())
    """Settings that clusters may override. Clusters rely on them; make another class for others."""
    cnpg: CnpgConfig | None = None
    """How CloudNativePG runs the clusters."""
    tls: Opaque | None = unsupported("certificates are CloudNativePG's own, and renewed by it; leave tls out")
    """Where certificates come from."""


class PostgresClusterClassStatus(PhasedStatus):
    """Whether the class can be used, and whether it is."""

    clusters: int | None = None
    """How many PostgresClusters are of this class. It isn't let go before there are none."""


def _validate(spec: PostgresClusterClassSpec) -> tuple[str, ...]:
    pooler = spec.cnpg.connection_pooler if spec.cnpg else None
    pooler_parameters = pooler.config or {} if pooler else {}
    return (
        *validation.settings_errors(spec.config, "spec.config"),
        *validation.pgbouncer_errors(pooler_parameters, "spec.cnpg.connectionPooler.config"),
    )


_POOLER_ENABLED = (
    "has(self.config.connectionPooler) && has(self.config.connectionPooler.enabled) && "
    "self.config.connectionPooler.enabled"
)
_BACKUP_ENABLED = "has(self.config.backup) && has(self.config.backup.enabled) && self.config.backup.enabled"

CLUSTER_CLASS = CustomKind(
    resource=Resource(
        path=CLUSTER_CLASSES,
        spec=PostgresClusterClassSpec,
        status=PostgresClusterClassStatus,
        short_names=("pgclass",),
        columns=(
            PrinterColumn("PROVISIONER", ".spec.provisioner"),
            PrinterColumn("INSTANCES", ".spec.config.instances", "integer"),
            PrinterColumn("STORAGE", ".spec.config.storage"),
            PrinterColumn("VERSION", ".spec.config.postgresVersion"),
            PHASE,
            PrinterColumn("CLUSTERS", ".status.clusters", "integer"),
            *LAST_COLUMNS,
        ),
        rules=(
            only_when(("cnpg",), f"self.provisioner == '{CNPG_GROUP}'", f"cnpg needs provisioner {CNPG_GROUP}"),
            Rule(
                f"self.provisioner != '{CNPG_GROUP}' || has(self.cnpg)",
                f"provisioner {CNPG_GROUP} needs cnpg: write cnpg: {{}}",
            ),
            Rule(
                f"!({_POOLER_ENABLED}) || has(self.cnpg) && has(self.cnpg.connectionPooler)",
                "config.connectionPooler.enabled needs cnpg.connectionPooler: write how poolers are set up, {} will do",
                "config",
            ),
            Rule(
                f"!({_BACKUP_ENABLED}) || has(self.cnpg) && has(self.cnpg.backup) && "
                "(has(self.cnpg.backup.volumeSnapshot) || has(self.cnpg.backup.barmanObjectStore))",
                "config.backup.enabled needs cnpg.backup.volumeSnapshot or cnpg.backup.barmanObjectStore: write where "
                "backups go",
                "config",
            ),
        ),
        categories=CATEGORIES,
    ),
    domain=Domain.POSTGRES,
    validate=_validate,
    privileged=True,
)
