"""The PostgresCluster kind: a PostgreSQL primary with its standbys, poolers and backups."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field

from freehold.identity import Identity, Name
from freehold.kinds.common import ObjectName
from freehold.kinds.fields import immutable, unsupported
from freehold.kinds.kind import Domain
from freehold.kinds.model import Model
from freehold.kinds.resource import READY, PrinterColumn, Resource, Rule
from freehold.kinds.utility.declaration import KUBERNETES_ACCOUNT_KEY, CustomKind
from freehold.kube.objects import Key
from freehold.postgres import recovery, setting_faults
from freehold.postgres.cluster_status import PostgresClusterStatus
from freehold.postgres.common import (
    CATEGORIES,
    CLUSTERS,
    LAST_COLUMNS,
    PHASE,
    KeySelector,
    LocalReference,
    Opaque,
    Text,
    grow_only_rule,
)
from freehold.postgres.database import Extension, RoleName
from freehold.postgres.names import NAME_RULES
from freehold.postgres.objects import BACKUPS, CNPG_CLUSTERS, OBJECT_STORES, POOLERS, SCHEDULED_BACKUPS
from freehold.postgres.recovery import BootstrapFrom
from freehold.postgres.settings import SETTINGS_RULES, ClusterSettings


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
    databases: Annotated[list[Text], Field(max_length=100)] | None = None
    """Databases, with all their data."""
    roles: Annotated[list[RoleName], Field(max_length=300)] | None = None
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
    allowed_extensions: Annotated[list[Extension], Field(max_length=100)] | None = None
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
    return (*setting_faults.settings_errors(spec, "spec"), *bootstrap_errors)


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
