"""Types, validation rules and naming conventions shared by the PostgreSQL kinds."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from copy import deepcopy
from dataclasses import dataclass
from datetime import datetime
from typing import Annotated, Any, Literal, TypeVar

from pydantic import ConfigDict, Field, StringConstraints, ValidationError
from pydantic.config import JsonDict

from freehold.api.common import ATOMIC_MAP, ObjectName, Status
from freehold.api.model import Model
from freehold.api.notices import Notice
from freehold.api.resource import AGE, VERSION, PatternMessage, PrinterColumn, ResourceType, Rule
from freehold.api.stored import Stored, remove_value
from freehold.api.text import Content, Text
from freehold.base.identifiers import quote
from freehold.base.identity import digest

M = TypeVar("M", bound=Model)

POSTGRES_GROUP = "postgres.freehold.dev"

CLUSTER_CLASSES = ResourceType(
    POSTGRES_GROUP, VERSION, "postgresclusterclasses", "PostgresClusterClass", namespaced=False
)
CLUSTERS = ResourceType(POSTGRES_GROUP, VERSION, "postgresclusters", "PostgresCluster")
DATABASES = ResourceType(POSTGRES_GROUP, VERSION, "postgresdatabases", "PostgresDatabase")
ROLES = ResourceType(POSTGRES_GROUP, VERSION, "postgresroles", "PostgresRole")

ShortString = Annotated[str, StringConstraints(min_length=1, max_length=1024)]
ShortText = Annotated[ShortString, Content.TEXT]
StringMap = Annotated[
    dict[Text, Annotated[Text, StringConstraints(max_length=4096)]], Field(max_length=500, json_schema_extra=ATOMIC_MAP)
]


class LocalReference(Model):
    """Reference to an object in the same namespace."""

    name: ObjectName
    """Name of the object."""


class KeySelector(LocalReference):
    """Reference to a key of a Secret or ConfigMap in the same namespace."""

    key: Annotated[Text, StringConstraints(min_length=1, max_length=253)]
    """Key in the object's data."""


class AtomicStatus(Stored):
    """Base class for status objects that are applied atomically.

    Otherwise a server-side apply that removes the last field of the object would store null in its place.
    """

    model_config = ConfigDict(json_schema_extra=ATOMIC_MAP)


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


class AppliedAccess(AtomicStatus):
    """The access of a role or database as Freehold last saw it applied. The loss of a part of it is a lock-out."""

    timeline: str
    """Identifies the server and its timeline. A restore, a failover or a major upgrade changes it."""
    oid: int
    """OID of the role or database."""
    open: bool | None = None
    """True if the role could log in, or the database accepted connections."""
    password_version: str | None = None
    """The resourceVersion of the Secret whose password the role had."""
    in_roles: dict[str, int] | None = None
    """The OID of each role whose member it was."""
    connect: str | None = None
    """The OID and the owner of the database on which it had CONNECT."""


class KeptLockout(AtomicStatus):
    """A copy of a lock-out in a claim, for those who cannot read claims."""

    object: str
    """The role or database, as ROLE/name or DATABASE/name."""
    change: str
    """The change that was made with SQL, such as NoLogin."""
    target: str | None = None
    """The database of a revoked CONNECT, or the role of a revoked membership."""
    id: str
    """The value by which a token names the lock-out."""


class DependentStatus(PhasedStatus):
    """Status fields shared by the kinds that have roles on a PostgresCluster."""

    last_transition_time: datetime | None = None
    """Time at which the resource last started provisioning or left the Ready phase."""
    notices: list[Notice] | None = None
    """Facts that do not affect the readiness of the resource. The Notice condition repeats them."""
    lockouts: list[str] | None = None
    """The roles and databases with a lock-out that is kept. The notice LockoutKept has the details."""
    kept_lockouts: list[KeptLockout] | None = None
    """Each of those lock-outs."""
    applied: dict[str, AppliedAccess] | None = Field(default=None, json_schema_extra=ATOMIC_MAP)
    """The access of each role and database as it was last seen applied, from which lock-outs are recognized."""


PHASE = PrinterColumn("PHASE", ".status.phase")
READY_REASON = PrinterColumn("REASON", '.status.conditions[?(@.type=="Ready")].reason')
READY_MESSAGE = PrinterColumn("MESSAGE", '.status.conditions[?(@.type=="Ready")].message', priority=1)
LAST_COLUMNS = (READY_REASON, READY_MESSAGE, AGE)

CATEGORIES = ("freehold", "postgres")


def readable_items(model: type[M], items: Iterable[Mapping[str, Any]] | None) -> list[M]:
    """Parse the items of a list without their invalid or unknown fields. Omit an item that lacks a required one.

    A resource can be stored with a value that this version rejects. That must not hide its `disabled` or `until`.
    """
    parsed = (_readable_item(model, deepcopy(dict(item))) for item in items or ())
    return [item for item in parsed if item is not None]


def _readable_item(model: type[M], item: dict[str, Any]) -> M | None:
    while True:
        try:
            return model.model_validate(item)
        except ValidationError as error:
            location = error.errors()[0]["loc"]
            if not location or location[0] not in item:
                return None
            remove_value(item, location)


def list_first(items: Collection[str], limit: int = 5) -> str:
    """Return the first few items in alphabetical order, for a message of bounded size."""
    listed = ", ".join(sorted(items)[:limit])
    return f"{listed} and others" if len(items) > limit else listed


def list_map_keys(*names: str) -> JsonDict:
    """Return the schema extensions for a list whose items are identified by the given fields."""
    return {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": [*names]}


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

# CloudNativePG makes the user pgbouncer the administrator of its poolers.
_RESERVED_ROLES = frozenset({"postgres", "streaming_replica", "pgbouncer", "public", "none"})
ACCESS_ROLE_PREFIX = "freehold:"
"""Start of the name of an access role, through which the login of a PostgresRole has its privileges."""
_RESERVED_PREFIXES = ("pg_", "cnpg_", ACCESS_ROLE_PREFIX)
_RESERVED_DATABASES = frozenset({"postgres", "template0", "template1"})
_RESERVED_SCHEMAS = frozenset({"public", "information_schema"})


MAX_IDENTIFIER_BYTES = 63
"""PostgreSQL truncates longer names without an error, so that two names could refer to one object."""

Identifier = Annotated[
    str,
    StringConstraints(pattern="^[ -~]+$", max_length=MAX_IDENTIFIER_BYTES),
    PatternMessage("must have 1 to 63 printable ASCII characters"),
]
"""The exact name of a database, role or schema, in printable ASCII. It is always quoted in SQL.

Only ASCII has the same bytes in every encoding. A session converts other characters to the encoding of its database,
but roles and databases are shared and looked up by their bytes. The result could be the name of another tenant's role.
"""


def role_name_error(name: str) -> str | None:
    """Return an error if the role name is reserved or too long, or None.

    One reserved name makes CloudNativePG reject all roles.
    """
    if len(name) > MAX_IDENTIFIER_BYTES:
        problem = f"has {len(name)} characters, but PostgreSQL allows {MAX_IDENTIFIER_BYTES}"
        return f"role name {name} {problem}; set a shorter name"
    if name in _RESERVED_ROLES:
        return f"role name {name} is reserved by PostgreSQL or CloudNativePG; choose another name"
    prefix = next((each for each in _RESERVED_PREFIXES if name.startswith(each)), None)
    return f"role name {name} starts with the reserved prefix {prefix}; choose another name" if prefix else None


def database_name_error(name: str) -> str | None:
    """Return an error if the database name is reserved or unsafe, otherwise None.

    CloudNativePG 1.30 appends the name to the superuser's connection string without quoting (`ConnectionPool.GetDsn`).
    A name such as `a dbname=b` would make it work in another database.
    """
    if name in _RESERVED_DATABASES:
        return f"database name {name} is reserved by PostgreSQL; choose another name"
    if re.search(r"^'|[\s\\]", name):
        return (
            f"CloudNativePG cannot connect to database {quote(name)}, because the name has a space or a backslash, or "
            "starts with an apostrophe; choose another name, or rename an existing database with ALTER DATABASE"
        )
    return None


def schema_name_error(name: str) -> str | None:
    """Return an error if the schema name is reserved, otherwise None."""
    if name in _RESERVED_SCHEMAS or name.startswith("pg_"):
        return f"{name} is a built-in schema of PostgreSQL; remove it"
    return None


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
        """Return the DNS name of a Service. It resolves in any cluster domain, and the server certificate has it."""
        return f"{service}.{self.namespace}.svc"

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


_MAX_PART_LENGTH, _HASH_LENGTH = 48, 12
_ORDINARY_NAME = re.compile(r"[a-z0-9]+(_[a-z0-9]+)*")
_HASH_WORD = re.compile(rf"0[a-z2-7]{{{_HASH_LENGTH}}}")


def name_part(name: str) -> str:
    """Return the form of a PostgreSQL name that is used in Kubernetes names. Different names have different forms.

    The result has at most 48 characters and no hyphens. In an ordinary name, underscores become dots:
    `app_production` is `app.production`. Any other name ends with a hash, which no ordinary name does.
    """
    words = re.findall("[a-z0-9]+", name.lower())
    if len(name) <= _MAX_PART_LENGTH and _ORDINARY_NAME.fullmatch(name) and not _HASH_WORD.fullmatch(words[-1]):
        return ".".join(words)
    start = ".".join(words)[: _MAX_PART_LENGTH - _HASH_LENGTH - len(".0")].rstrip(".")
    return f"{start}.0{digest(name)[:_HASH_LENGTH]}".lstrip(".")


PASSWORD_PREFIX = "password."  # noqa: S105
"""Start of the last part of the name of a Secret that CloudNativePG reads."""


@dataclass(frozen=True, slots=True)
class DatabaseNames:
    """Names of the child objects of one database of the PostgresDatabase `namespace`/`resource`.

    A name is `<resource>-<database>-<suffix>`. Only the resource can have hyphens, so names never collide. The `key`
    of a role is its suffix, such as `rw`.

    CloudNativePG requires the Database and its role Secrets to be in the Cluster's namespace. For a PostgresDatabase in
    another namespace, their names start with that namespace and a dot, which no resource name has.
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
    def _base(self) -> str:
        return f"{self.resource}-{name_part(self.database)}"

    @property
    def cnpg_database(self) -> str:
        """Name of the CloudNativePG Database, in the cluster's namespace."""
        return f"{self.namespace}.{self._base}" if self.cross_namespace else self._base

    def role_secret(self, key: str) -> str:
        """Return the name of the password Secret that CloudNativePG reads, in the cluster's namespace."""
        return f"{self.cnpg_database}-{PASSWORD_PREFIX}{key}"

    def application_secret(self, key: str) -> str:
        """Return the default name of the Secret that applications read, in the PostgresDatabase's namespace."""
        return f"{self._base}-{key}"

    @property
    def config_map(self) -> str:
        """Name of the ConfigMap that applications read, in the PostgresDatabase's namespace."""
        return f"{self._base}-config"

    @property
    def label(self) -> str:
        """Value of `DATABASE_LABEL` on the Secrets of the database."""
        return digest(f"{self.namespace}/{self._base}")


class RoleNames(DatabaseNames):
    """Names of the Secrets of the PostgresRole `namespace`/`resource`, whose connection details name `database`.

    They end with `login`, which is the key of no role of a database.
    """

    __slots__ = ()

    @property
    def _base(self) -> str:
        return self.resource


def access_role_name(role: str) -> str:
    """Return the name of the access role of a PostgresRole's login. A long name is shortened, and ends with a hash."""
    name = ACCESS_ROLE_PREFIX + role
    if len(name) < MAX_IDENTIFIER_BYTES:
        return name
    return name[: MAX_IDENTIFIER_BYTES - _HASH_LENGTH] + digest(role)[:_HASH_LENGTH]


SUPERUSER = "postgres"
