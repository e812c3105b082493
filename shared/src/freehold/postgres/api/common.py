"""Types, validation rules and naming conventions shared by the PostgreSQL kinds."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, Literal

from pydantic import ConfigDict, Field, StringConstraints
from pydantic.config import JsonDict

from freehold.api.common import ObjectName, Status
from freehold.api.model import Model
from freehold.api.resource import AGE, VERSION, PrinterColumn, ResourceType, Rule
from freehold.api.text import Content, Text
from freehold.base.identity import digest

POSTGRES_GROUP = "postgres.freehold.dev"

CLUSTER_CLASSES = ResourceType(
    POSTGRES_GROUP, VERSION, "postgresclusterclasses", "PostgresClusterClass", namespaced=False
)
CLUSTERS = ResourceType(POSTGRES_GROUP, VERSION, "postgresclusters", "PostgresCluster")
DATABASES = ResourceType(POSTGRES_GROUP, VERSION, "postgresdatabases", "PostgresDatabase")

ShortString = Annotated[str, StringConstraints(min_length=1, max_length=1024)]
ShortText = Annotated[ShortString, Content.TEXT]
StringMap = Annotated[dict[Text, Annotated[Text, StringConstraints(max_length=4096)]], Field(max_length=500)]


class LocalReference(Model):
    """Reference to an object in the same namespace."""

    name: ObjectName
    """Name of the object."""


class KeySelector(LocalReference):
    """Reference to a key of a Secret or ConfigMap in the same namespace."""

    key: Annotated[Text, StringConstraints(min_length=1, max_length=253)]
    """Key in the object's data."""


class AtomicStatus(Model):
    """Base class for status objects that are applied atomically.

    Otherwise a server-side apply that removes the last field of the object would store null in its place.
    """

    model_config = ConfigDict(json_schema_extra={"x-kubernetes-map-type": "atomic"})


class ObjectReference(AtomicStatus):
    """Reference to an object that Freehold created."""

    api_version: str
    """API version of the object."""
    kind: str
    """Kind of the object."""
    name: str
    """Name of the object."""
    uid: str
    """UID of the object, which identifies it as managed by this resource."""


class PhasedStatus(Status):
    """Status fields shared by the PostgreSQL kinds."""

    phase: str | None = None
    """One-word summary of the resource's state."""
    converged_generation: int | None = None
    """Most recent generation of the spec that was fully applied."""


PHASE = PrinterColumn("PHASE", ".status.phase")
READY_REASON = PrinterColumn("REASON", '.status.conditions[?(@.type=="Ready")].reason')
READY_MESSAGE = PrinterColumn("MESSAGE", '.status.conditions[?(@.type=="Ready")].message', priority=1)
LAST_COLUMNS = (READY_REASON, READY_MESSAGE, AGE)

CATEGORIES = ("freehold", "postgres")


def list_map_keys(*names: str) -> JsonDict:
    """Return the schema extensions for a list whose items are identified by the given fields."""
    return {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": [*names]}


def grow_only_rule(field: str) -> Rule:
    """Return a CEL rule that forbids removing or decreasing a quantity."""
    value = "quantity(string({}))"
    new, old = value.format(f"self.{field}"), value.format(f"oldSelf.{field}")
    return Rule(
        f"!has(oldSelf.{field}) || has(self.{field}) && {new}.compareTo({old}) >= 0",
        f"{field} cannot be reduced or removed, because volumes cannot shrink; keep or increase it",
        field,
    )


def positive_quantity_rule(field: str) -> Rule:
    """Return a CEL rule that requires a quantity to be greater than zero."""
    return Rule(
        f"!has(self.{field}) || quantity(string(self.{field})).isGreaterThan(quantity('0'))",
        f"{field} must be greater than 0, for example 50Gi",
        field,
    )


MAX_NAME_LENGTH = 50
"""Maximum length of a resource name. This is CloudNativePG's limit, and child names add suffixes."""

_MAX_SCHEDULE_NAME_LENGTH = 63 - len("-20260930021500")
"""CloudNativePG names a Backup after its schedule plus a timestamp, and uses both names as label values."""

NAME_PATTERN = r"^[a-z]([-a-z0-9]*[a-z0-9])?$"
"""Resource names must be RFC 1035 labels, because Services are named after them."""

NAME_RULES = (
    Rule(
        f"size(self.metadata.name) <= {MAX_NAME_LENGTH} && self.metadata.name.matches('{NAME_PATTERN}')",
        (
            f"metadata.name must have at most {MAX_NAME_LENGTH} characters, start with a lowercase letter, and "
            "contain only lowercase letters, digits and hyphens, because child objects are named after it"
        ),
    ),
)

_RESERVED_ROLES = frozenset({"postgres", "streaming_replica", "public", "none"})
_RESERVED_PREFIXES = ("pg_", "cnpg_")
_RESERVED_DATABASES = frozenset({"postgres", "template0", "template1"})
_RESERVED_SCHEMAS = frozenset({"public", "information_schema"})


def role_name_error(name: str) -> str | None:
    """Return an error if the role name is reserved, or None. One such name makes CloudNativePG reject all roles."""
    if name in _RESERVED_ROLES:
        return f"role name {name} is reserved by PostgreSQL or CloudNativePG; choose another name"
    prefix = next((each for each in _RESERVED_PREFIXES if name.startswith(each)), None)
    return f"role name {name} starts with the reserved prefix {prefix}; choose another name" if prefix else None


def database_name_error(name: str) -> str | None:
    """Return an error if the database name is reserved, otherwise None."""
    return (
        f"database name {name} is reserved by PostgreSQL; choose another name" if name in _RESERVED_DATABASES else None
    )


def schema_name_error(name: str) -> str | None:
    """Return an error if the schema name is reserved, otherwise None."""
    if name in _RESERVED_SCHEMAS or name.startswith("pg_"):
        return f"{name} is a built-in schema of PostgreSQL; remove it"
    return None


SERVICE_DOMAIN = "svc.cluster.local"

AccessMode = Literal["rw", "ro"]
"""Target of an endpoint: the primary (`rw`) or only the standbys (`ro`)."""

RoleType = Literal["admin", "rw", "ro"]
"""The roles of a database: owner, read-write and read-only."""


@dataclass(frozen=True, slots=True)
class ClusterNames:
    """Names of a cluster's child objects, all in its namespace. The CloudNativePG Cluster is named `cluster` too."""

    namespace: str
    cluster: str

    def pooler(self, access: AccessMode) -> str:
        """Return the name of a Pooler and its Service."""
        return f"{self.cluster}-pooler-{access}"

    def service(self, access: AccessMode | Literal["r"]) -> str:
        """Return the name of a Service that CloudNativePG creates. `r` targets any instance."""
        return f"{self.cluster}-{access}"

    def host(self, service: str) -> str:
        """Return the DNS name of a Service."""
        return f"{service}.{self.namespace}.{SERVICE_DOMAIN}"

    @property
    def snapshot_backup(self) -> str:
        """Name of the ScheduledBackup for volume snapshots."""
        return self._schedule_name("backup")

    @property
    def archive_backup(self) -> str:
        """Name of the ScheduledBackup for object storage."""
        return self._schedule_name("backup-objectstore")

    def _schedule_name(self, suffix: str) -> str:
        name = f"{self.cluster}-{suffix}"
        if len(name) <= _MAX_SCHEDULE_NAME_LENGTH:
            return name
        end = f"-{digest(self.cluster)[:6]}-{suffix}"
        return self.cluster[: _MAX_SCHEDULE_NAME_LENGTH - len(end)] + end

    @property
    def object_store(self) -> str:
        """Name of the Barman Cloud ObjectStore."""
        return f"{self.cluster}-object-store"

    @property
    def superuser_secret(self) -> str:
        """Name of the Secret with the generated superuser password."""
        return f"{self.cluster}-secret"

    @property
    def config_map(self) -> str:
        """Name of the ConfigMap with the endpoints."""
        return f"{self.cluster}-configmap"


@dataclass(frozen=True, slots=True)
class DatabaseNames:
    """Names of the child objects of one database of the PostgresDatabase `namespace`/`resource`.

    CloudNativePG requires the Database and its role Secrets to be in the Cluster's namespace. For a PostgresDatabase in
    another namespace, their names include a hash of that namespace to avoid collisions.
    """

    namespace: str
    resource: str
    database: str
    cluster_namespace: str

    @property
    def cross_namespace(self) -> bool:
        """True if the cluster is in another namespace, where owner references to the PostgresDatabase do not work."""
        return self.namespace != self.cluster_namespace

    @property
    def cnpg_database(self) -> str:
        """Name of the CloudNativePG Database, in the cluster's namespace."""
        base = f"{self.resource}-{self.database}"
        return f"{base}-{digest(self.namespace)[:8]}" if self.cross_namespace else base

    def role_secret(self, role_type: RoleType) -> str:
        """Return the name of the password Secret that CloudNativePG reads, in the cluster's namespace."""
        return f"{self.cnpg_database}-{role_type}"

    def application_secret(self, role_type: RoleType) -> str:
        """Return the name of the Secret that applications read, in the PostgresDatabase's namespace.

        This is the role Secret itself, or a synchronized copy if the namespaces differ.
        """
        return f"{self.resource}-{self.database}-{role_type}"

    @property
    def config_map(self) -> str:
        """Name of the ConfigMap that applications read, in the PostgresDatabase's namespace."""
        return f"{self.resource}-{self.database}-config"


SUPERUSER = "postgres"
