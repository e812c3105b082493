"""The PostgresRole kind: a login apart from any one database, such as a person, a BI tool or a loader."""

from __future__ import annotations

from typing import Annotated

from pydantic import AwareDatetime, Field

from freehold.api.markers import immutable
from freehold.api.messages import field_error
from freehold.api.model import Model
from freehold.api.resource import READY, Domain, PrinterColumn, Resource
from freehold.api.text import Content, Names
from freehold.base.identity import Identity, Name
from freehold.custom_kind import AccountReference, CustomKind
from freehold.kube.objects import SECRETS, Key, Object
from freehold.postgres.api import common
from freehold.postgres.api.cluster import PostgresClusterSpec, PrivilegedRole, allows_namespace
from freehold.postgres.api.common import CLUSTERS, ROLES, AtomicStatus, DependentStatus, Identifier, LocalReference
from freehold.postgres.api.database import (
    ROLE_CLASS,
    DependentSpec,
    Level,
    RoleSecret,
    SecretBinding,
    describe_identity,
    referenced_cluster,
)
from freehold.postgres.api.risks import ROLE_RISK
from freehold.postgres.api.secrets import SecretSettings, secret_errors

MIN_MAJOR_VERSION = 16
"""The first version with GRANT ... WITH SET FALSE. Before, a member could change the password of a database's role."""


class DatabaseEntry(Model):
    """The access of a role to one database."""

    name: Annotated[Identifier, Names("DATABASE", "use")]
    """Name of a database of a PostgresDatabase on the cluster. One in another namespace must list this namespace in
    allowedAccess.
    """
    level: Level
    """Read gives the privileges of the database's read-only role, and needs its readOnlyRole. Write gives those of its
    read-write role.
    """
    until: AwareDatetime | None = Field(default=None, json_schema_extra={"maxLength": 64})
    """Time at which the access and its sessions end, such as 2027-02-01T17:00:00Z. It needs a running controller."""


class PostgresRoleSpec(DependentSpec):
    """A login on a PostgresCluster with access to any of its databases, and a Secret in this namespace. The cluster
    must allow additionalRoles. Deleting the resource drops the role.
    """

    name: Annotated[Identifier, Content.OWN_NAME] = immutable(required=True)
    """Name of the role, up to 63 ASCII characters. Case-sensitive. An existing role is not adopted."""
    databases: Annotated[list[DatabaseEntry], Field(max_length=100)] | None = Field(
        default=None, json_schema_extra=common.list_map_keys("name")
    )
    """Databases that the role can use, from PostgreSQL 16. The Secret has the connection details of the first. Removing
    an entry ends the role's sessions in that database.
    """
    disabled: bool = False
    """Takes LOGIN from the role and ends its sessions."""
    connection_limit: int | None = Field(default=None, ge=1, le=2**31 - 1)
    """Maximum number of concurrent connections of the role to each instance. By default there is no limit."""
    replication: bool = False
    """Allows the role to use replication connections and slots (REPLICATION). The cluster must allow it in
    privilegedRoles, and each of the databases in allowedAccess.
    """
    monitor: bool = False
    """Gives the role the privileges of pg_monitor. The cluster must allow it in privilegedRoles."""
    password_secret_ref: LocalReference | None = None
    """Secret with the password. It must have the keys username (set to the role name) and password, and the label
    cnpg.io/reload=true. By default the password is generated.
    """
    secret: SecretSettings | None = None
    """Name, labels and additional keys of the Secret that clients read. Its default name is that of the resource,
    followed by -login.
    """
    paused: bool = False
    """Pauses reconciliation. Access still ends while this is true, but none is given."""

    @property
    def role_secret(self) -> RoleSecret:
        """The declaration of the role's Secrets."""
        return RoleSecret("login", self.name, self.password_secret_ref, self.secret or SecretSettings(), "secret")


class EntryStatus(AtomicStatus):
    """Observed state of the access to one database."""

    name: str
    """Name of the database."""
    level: str | None = None
    """Level that the role has. Unset if it has none."""
    message: str | None = None
    """Reason why the role lacks the declared level."""


class PostgresRoleStatus(DependentStatus):
    """Observed state of the role."""

    databases: list[EntryStatus] | None = Field(default=None, json_schema_extra=common.list_map_keys("name"))
    """Status of each entry."""
    binding: SecretBinding | None = None
    """Secret with the credentials and connection details, also for ServiceBindings (servicebinding.io)."""
    password_version: str | None = None
    """The resourceVersion of the password Secret that was last applied."""
    last_rotation: str | None = None
    """Hash of the last value of the annotation freehold.dev/rotate-passwords that was applied."""


def readable_role(resource: Object) -> PostgresRoleSpec | None:
    """Return the spec of a PostgresRole without its invalid parts, or None if its name or its cluster is invalid.

    An entry with an invalid `until` is left out, because it would otherwise never end.
    """
    spec = next(iter(common.readable_items(PostgresRoleSpec, [resource.spec])), None)
    if spec is None:
        return None
    expiring = {entry.get("name") for entry in resource.spec.get("databases") or () if entry.get("until")}
    entries = [entry for entry in spec.databases or () if entry.until or entry.name not in expiring]
    return spec.model_copy(update={"databases": entries})


def allows_roles(cluster: PostgresClusterSpec, cluster_namespace: str, namespace: str) -> bool:
    """Return True if the PostgresRoles of a namespace may log in to a cluster."""
    is_allowed = "additionalRoles" in (cluster.allowed_role_options or ())
    return is_allowed and allows_namespace(cluster, cluster_namespace, namespace)


def allowed_privileges(cluster: PostgresClusterSpec, namespace: str, spec: PostgresRoleSpec) -> PrivilegedRole:
    """Return the privileges on the whole server that a role both declares and may have."""
    allowed = [role for role in cluster.privileged_roles or () if (role.namespace, role.name) == (namespace, spec.name)]
    return PrivilegedRole.model_construct(
        namespace=namespace,
        name=spec.name,
        replication=spec.replication and any(role.replication for role in allowed),
        monitor=spec.monitor and any(role.monitor for role in allowed),
    )


def role_denial(cluster: PostgresClusterSpec, key: Key, namespace: str, spec: PostgresRoleSpec) -> str | None:
    """Return the reason why the cluster `key` does not allow a role or one of its privileges, or None."""
    if "additionalRoles" not in (cluster.allowed_role_options or ()):
        remedy = "ask its owner to add it to spec.allowedRoleOptions"
        return field_error("spec.clusterRef", f"{key} does not allow additionalRoles; {remedy}")
    allowed = allowed_privileges(cluster, namespace, spec)
    for field in ("replication", "monitor"):
        if getattr(spec, field) and not getattr(allowed, field):
            remedy = "remove it, or ask the cluster's owner to allow it in spec.privilegedRoles"
            problem = f"{key} does not allow it for role {spec.name} of namespace {namespace}"
            return field_error(f"spec.{field}", f"{problem}; {remedy}")
    return None


def version_denial(major: int | None, key: Key, spec: PostgresRoleSpec) -> str | None:
    """Return the reason why a role can have no access on a cluster of this major version, or None."""
    if major is None or major >= MIN_MAJOR_VERSION or not (spec.databases or spec.monitor):
        return None
    return field_error(
        "spec.databases" if spec.databases else "spec.monitor",
        f"needs PostgreSQL {MIN_MAJOR_VERSION}, but {key} runs {major}; upgrade it, or add the role to the roles of a "
        "PostgresDatabase",
    )


def _identities(spec: PostgresRoleSpec, _resource: Key, account: str) -> tuple[Identity, ...]:
    return (Identity(account, ROLE_CLASS, Name((spec.name,))),)


def _validate(spec: PostgresRoleSpec) -> tuple[str, ...]:
    declared = spec.role_secret
    errors = list(secret_errors(declared.settings, "spec.secret"))
    if error := common.role_name_error(spec.name):
        errors.append(field_error("spec.name", error))
    for index, entry in enumerate(spec.databases or ()):
        if error := common.database_name_error(entry.name):
            errors.append(field_error(f"spec.databases[{index}].name", error))
    if declared.external and declared.external.name == declared.settings.name:
        problem = f"{declared.external.name} is also the passwordSecretRef; choose another name"
        errors.append(field_error("spec.secret.name", problem))
    return tuple(errors)


ROLE = CustomKind(
    resource=Resource(
        path=ROLES,
        spec=PostgresRoleSpec,
        status=PostgresRoleStatus,
        short_names=("pgrole",),
        columns=(
            READY,
            PrinterColumn("CLUSTER", ".spec.clusterRef.name"),
            PrinterColumn("ROLE", ".spec.name"),
            common.PHASE,
            *common.LAST_COLUMNS,
        ),
        root_rules=common.NAME_RULES,
        categories=common.CATEGORIES,
        selectable=(".spec.clusterRef.name", ".spec.clusterRef.namespace"),
        labels=(("servicebinding.io/provisioned-service", "true"),),
    ),
    domain=Domain.POSTGRES,
    risk=ROLE_RISK,
    account=AccountReference(CLUSTERS, referenced_cluster),
    identities=_identities,
    validate=_validate,
    format_identity=describe_identity,
    child_types=(SECRETS,),
)
