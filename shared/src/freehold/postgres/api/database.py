"""The PostgresDatabase kind: databases on a PostgresCluster, each with roles, Secrets and a ConfigMap."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from typing import Annotated, Literal

from pydantic import ConfigDict, Field, StringConstraints

from freehold.api.common import Reference, ResourceRef
from freehold.api.markers import immutable, unsupported
from freehold.api.model import Model
from freehold.api.resource import READY, Domain, PrinterColumn, Resource, Rule, with_cel_rules
from freehold.api.text import Content, Names
from freehold.base.identity import Identity, Name
from freehold.claims.model import ClaimedIdentity
from freehold.custom_kind import AccountReference, CustomKind
from freehold.kube.objects import Key
from freehold.postgres.api import common
from freehold.postgres.api.children import CNPG_DATABASES
from freehold.postgres.api.common import (
    CATEGORIES,
    CLUSTERS,
    DATABASES,
    LAST_COLUMNS,
    NAME_RULES,
    PHASE,
    AtomicStatus,
    KeySelector,
    LocalReference,
    ObjectReference,
    PhasedStatus,
    ShortString,
    ShortText,
    list_map_keys,
)


class RoleStatus(AtomicStatus):
    """A role that the cluster is asked for."""

    name: str
    """The role."""
    secret_ref: LocalReference | None = None
    """Secret with its password."""
    exists: bool
    """Whether it is wanted, or to be dropped."""


class DatabaseStatus(AtomicStatus):
    """What is known of a database."""

    name: str
    """The database."""
    ready: bool
    """Whether it is as declared."""
    message: str | None = None
    """What it lacks, for people."""
    deletion_policy: Literal["Delete", "Retain"] | None = None
    """Its deletionPolicy, for people. Once the spec no longer lists it, the one in its claim counts."""
    database_ref: ObjectReference | None = None
    """The CloudNativePG Database whose privileges have been given."""
    admin_user_secret_ref: KeySelector | None = None
    """Secret with the owner's password."""
    rw_user_secret_ref: KeySelector | None = None
    """Secret with the password of the role for applications."""
    ro_user_secret_ref: KeySelector | None = None
    """Secret with the password of the role that only reads."""
    config_map_ref: LocalReference | None = None
    """ConfigMap with what applications need to connect."""
    roles: list[RoleStatus] | None = None
    """Roles that the cluster is asked for."""


class PostgresDatabaseStatus(PhasedStatus):
    """What is known of the databases."""

    last_transition_time: datetime | None = None
    """When they last began to be made ready."""
    databases: list[DatabaseStatus] | None = Field(default=None, json_schema_extra=list_map_keys("name"))
    """Each of them."""


DATABASE_CLASS, ROLE_CLASS = "DATABASE", "ROLE"
"""Namespace classes within a cluster. Databases and roles have separate name spaces."""

RoleName = Annotated[str, StringConstraints(pattern=r"^[A-Za-z_][A-Za-z0-9_$]{0,62}$", max_length=63)]
SchemaName = Annotated[str, StringConstraints(pattern=r"^[a-z_][a-z0-9_]{0,62}$", max_length=63)]
Extension = Annotated[str, StringConstraints(pattern=r"^[A-Za-z0-9_][A-Za-z0-9_.@-]*$", max_length=63)]


class DatabasePasswordConfig(Model):
    """Secrets with user-provided passwords.

    Each must have the keys username (set to the role name) and password, and the label cnpg.io/reload=true.
    """

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            Rule(
                "self.externalAdminSecretRef.name != self.externalRWSecretRef.name && "
                "(!has(self.externalROSecretRef) || "
                "self.externalROSecretRef.name != self.externalAdminSecretRef.name && "
                "self.externalROSecretRef.name != self.externalRWSecretRef.name)",
                "each role needs a Secret of its own: name different ones",
            ),
        )
    )

    external_admin_secret_ref: LocalReference
    """Secret of the owner."""
    external_rw_secret_ref: LocalReference = Field(alias="externalRWSecretRef")
    """Secret of the role for applications."""
    external_ro_secret_ref: LocalReference | None = Field(default=None, alias="externalROSecretRef")
    """Secret of the role that only reads, where there is one; by default its password is generated."""


class DatabaseMonitoring(Model):
    """Metrics settings for a database."""

    custom_queries_config_map: list[KeySelector] | None = unsupported(
        "list them in monitoring.customQueriesConfigMap of the PostgresCluster, with target_databases naming this one",
        max_length=100,
    )
    """Keys of ConfigMaps with further queries for metrics."""


def _locale_provider_rule(field: str, provider: str) -> Rule:
    return Rule(
        f"!has(self.{field}) || has(self.localeProvider) && self.localeProvider == '{provider}'",
        f"{field} needs localeProvider {provider}",
        field,
    )


class DatabaseDefinition(Model):
    """A database."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            _locale_provider_rule("icuLocale", "icu"),
            _locale_provider_rule("icuRules", "icu"),
            _locale_provider_rule("builtinLocale", "builtin"),
            Rule(
                "!has(self.allowConnections) || self.allowConnections || "
                "(!has(self.extensions) || size(self.extensions) == 0) && "
                "(!has(self.schemas) || size(self.schemas) == 0)",
                "allowConnections: false leaves no way to see to extensions and schemas: take these out, or set it to "
                "true",
                "allowConnections",
            ),
            Rule(
                "!has(self.roRoleName) || self.readOnlyRole",
                "roRoleName needs readOnlyRole: true",
                "roRoleName",
            ),
            Rule(
                "!has(self.passwordConfig) || !has(self.passwordConfig.externalROSecretRef) || self.readOnlyRole",
                "passwordConfig.externalROSecretRef needs readOnlyRole: true",
                "passwordConfig",
            ),
        )
    )

    name: Annotated[str, StringConstraints(pattern="^[a-z][a-z0-9]*$", min_length=1, max_length=30), Content.OWN_NAME]
    """Name of the database. Objects are named after it, too: it has small letters and digits alone."""
    deletion_policy: Literal["Delete", "Retain"] | None = None
    """What becomes of the database and its roles when the resource is deleted, or no longer lists it. By default
    Delete, but Retain for a database that was adopted."""
    adoption_policy: Literal["adopt", "fail-if-exists"] = "fail-if-exists"
    """What to do with a database or role of the same name that isn't ours: take it over, or leave it alone and say
    so. A cluster in another namespace must list it in allowedAdoptions."""
    admin_role_name: Annotated[RoleName, Content.OWN_NAME] | None = None
    """Role that owns the database; by default the database's name with _admin."""
    rw_role_name: Annotated[RoleName, Content.OWN_NAME] | None = None
    """Role for applications, which reads and writes; by default the database's name with _rw."""
    read_only_role: bool = False
    """Whether there is a role that only reads."""
    ro_role_name: Annotated[RoleName, Content.OWN_NAME] | None = None
    """Its name; by default the database's name with _ro."""
    schemas: Annotated[list[Annotated[SchemaName, Content.OWN_NAME]], Field(max_length=50)] | None = None
    """Schemas beside public that the roles may use. One that is taken out stays in the database."""
    extensions: Annotated[list[Annotated[Extension, Names("EXTENSION", "use")]], Field(max_length=100)] | None = None
    """Extensions: PostgreSQL's own trusted ones, pg_stat_statements, and the cluster's allowedExtensions.
    One that is taken out is dropped."""
    template: Annotated[ShortString, Names("DATABASE", "use")] | None = immutable()
    """Database that it is made from: one with isTemplate, or another of this resource's; by default template0."""
    encoding: ShortText | None = immutable()
    """Encoding of its characters."""
    locale: ShortText | None = immutable()
    """Locale of its texts."""
    locale_provider: ShortText | None = immutable()
    """What provides the locale: libc, icu or builtin."""
    locale_collate: ShortText | None = immutable()
    """Order of its texts (LC_COLLATE)."""
    locale_c_type: ShortText | None = immutable()
    """Classes of its characters (LC_CTYPE)."""
    icu_locale: ShortText | None = immutable()
    """Locale with localeProvider icu."""
    icu_rules: ShortText | None = immutable()
    """Further rules of order with localeProvider icu."""
    builtin_locale: ShortText | None = immutable()
    """Locale with localeProvider builtin."""
    collation_version: ShortText | None = immutable()
    """Version of the order that is written into the database."""
    is_template: bool | None = None
    """Whether everybody who may create databases may copy it."""
    allow_connections: bool | None = None
    """Whether anybody may connect. A new database is closed once its privileges are given."""
    connection_limit: int | None = Field(default=None, ge=-1)
    """Most connections at once; -1 for any number."""
    tablespace: Annotated[ShortString, Names("TABLESPACE", "use")] | None = None
    """Tablespace of its tables."""
    password_config: DatabasePasswordConfig | None = immutable()
    """Passwords in place of generated ones."""
    monitoring: DatabaseMonitoring | None = None
    """What is measured of it."""

    @property
    def admin_role(self) -> str:
        """The role that owns it."""
        return self.admin_role_name or f"{self.name}_admin"

    @property
    def rw_role(self) -> str:
        """The role for applications."""
        return self.rw_role_name or f"{self.name}_rw"

    @property
    def ro_role(self) -> str | None:
        """Name of the read-only role, or None if it is disabled."""
        return (self.ro_role_name or f"{self.name}_ro") if self.read_only_role else None

    @property
    def role_fields(self) -> dict[str, str]:
        """Names of all roles, keyed by manifest field."""
        roles = {"adminRoleName": self.admin_role, "rwRoleName": self.rw_role, "roRoleName": self.ro_role}
        return {field: role for field, role in roles.items() if role}


class PostgresDatabaseSpec(Model):
    """Databases on a PostgresCluster, each with a role that owns it, one for applications, and what these need to
    connect."""

    cluster_ref: Reference = immutable(required=True)
    """The PostgresCluster. One in another namespace must allow this one."""
    databases: Annotated[list[DatabaseDefinition], Field(min_length=1, max_length=10)] = Field(
        json_schema_extra=list_map_keys("name")
    )
    """The databases."""
    paused: bool = False
    """Change nothing until this is false again."""


def referenced_cluster(spec: PostgresDatabaseSpec, namespace: str) -> ResourceRef:
    """Return the referenced PostgresCluster. `namespace` is that of the PostgresDatabase."""
    reference = spec.cluster_ref
    return ResourceRef(CLUSTERS.kind, reference.namespace or namespace, reference.name, "clusterRef")


def _identities(spec: PostgresDatabaseSpec, _resource: Key, account: str) -> tuple[Identity, ...]:
    """Return the identities of all databases and roles. They are unique per cluster, across namespaces."""
    databases = {Identity(account, DATABASE_CLASS, Name((each.name,))) for each in spec.databases}
    roles = {
        Identity(account, ROLE_CLASS, Name((role,))) for each in spec.databases for role in each.role_fields.values()
    }
    return tuple(sorted(databases | roles))


def _describe_identity(claimed: ClaimedIdentity) -> str:
    return f"{claimed.namespace_class.lower()} {claimed.fqn} on PostgresCluster {claimed.account.name}"


def _validate(spec: PostgresDatabaseSpec) -> tuple[str, ...]:
    return (*_reserved_name_errors(spec), *_duplicate_role_errors(spec))


def _reserved_name_errors(spec: PostgresDatabaseSpec) -> Iterator[str]:
    for index, entry in enumerate(spec.databases):
        field_path = f"spec.databases[{index}]"
        if error := common.database_name_error(entry.name):
            yield f"{field_path}.name: {error}"
        for field, role in entry.role_fields.items():
            if error := common.role_name_error(role):
                yield f"{field_path}.{field}: {error}"
        for schema_index, schema in enumerate(entry.schemas or ()):
            if error := common.schema_name_error(schema):
                yield f"{field_path}.schemas[{schema_index}]: {error}"


def _duplicate_role_errors(spec: PostgresDatabaseSpec) -> Iterator[str]:
    """Yield an error for each role that is named more than once, because its privileges would be ambiguous."""
    seen: dict[str, str] = {}
    for index, entry in enumerate(spec.databases):
        for field, role in entry.role_fields.items():
            field_path = f"spec.databases[{index}].{field}"
            if role in seen:
                yield f"{field_path}: {role} is {seen[role]}, too: name another role"
            seen.setdefault(role, field_path)


DATABASE = CustomKind(
    resource=Resource(
        path=DATABASES,
        spec=PostgresDatabaseSpec,
        status=PostgresDatabaseStatus,
        short_names=("pgdb",),
        columns=(
            READY,
            PrinterColumn("CLUSTER", ".spec.clusterRef.name"),
            PrinterColumn("DATABASES", ".spec.databases[*].name", priority=1),
            PHASE,
            *LAST_COLUMNS,
        ),
        name_rules=NAME_RULES,
        categories=CATEGORIES,
        selectable=(".spec.clusterRef.name", ".spec.clusterRef.namespace"),
    ),
    domain=Domain.POSTGRES,
    account=AccountReference(CLUSTERS, referenced_cluster),
    identities=_identities,
    validate=_validate,
    format_identity=_describe_identity,
    child_types=(CNPG_DATABASES,),
)
