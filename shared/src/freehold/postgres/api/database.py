"""The PostgresDatabase kind: databases on a PostgresCluster, each with roles, Secrets and a ConfigMap."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import combinations
from typing import Annotated, Literal

from pydantic import ConfigDict, Field, StringConstraints

from freehold.api.common import ObjectName, Reference, ResourceRef
from freehold.api.markers import immutable
from freehold.api.messages import field_error
from freehold.api.model import Model
from freehold.api.resource import READY, Domain, PatternMessage, PrinterColumn, Resource, Rule, with_cel_rules
from freehold.api.text import Content, Names, Text
from freehold.base.identity import Identity, Name
from freehold.claims.model import ClaimedIdentity
from freehold.custom_kind import AccountReference, CustomKind
from freehold.kube.objects import Key, Object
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
    DependentStatus,
    Identifier,
    KeySelector,
    LocalReference,
    ObjectReference,
    ShortString,
    ShortText,
    list_map_keys,
    readable_items,
)
from freehold.postgres.api.risks import DATABASE_RISK
from freehold.postgres.api.roles import (
    ROLE_PARAMETER,
    SERVER_WIDE_OPTIONS,
    Parameters,
    RoleAttributes,
    RoleDefinition,
    role_errors,
    session_parameter_errors,
)
from freehold.postgres.api.secrets import DatabaseSecrets, SecretSettings, secret_errors


class RoleStatus(AtomicStatus):
    """A role requested from the cluster."""

    name: str
    """Name of the role."""
    secret_ref: LocalReference | None = None
    """Secret with the role's password."""
    exists: bool
    """True if the role should exist, false if it should be dropped."""
    additional: bool | None = None
    """True for an additional role. A former standard role becomes one after its privileges have been revoked."""
    former_owner: bool | None = None
    """True if the role has owned the database. Only such a role leaves its views and functions to the owner role."""
    disabled: bool | None = None
    """True if the spec disabled the role when it last declared it."""


class DatabaseStatus(AtomicStatus):
    """Observed state of one database."""

    name: str
    """Name of the database."""
    ready: bool
    """Whether the database matches the spec."""
    message: str | None = None
    """Reason the database is not ready."""
    deletion_policy: Literal["Delete", "Retain"] | None = None
    """The database's deletionPolicy, for information only. After the database is removed from the spec, the policy
    recorded in its claim applies.
    """
    database_ref: ObjectReference | None = None
    """Reference to the CloudNativePG Database. Set once the privileges have been granted."""
    admin_user_secret_ref: KeySelector | None = None
    """Secret key with the password of the owner role."""
    rw_user_secret_ref: KeySelector | None = None
    """Secret key with the password of the read-write role."""
    ro_user_secret_ref: KeySelector | None = None
    """Secret key with the password of the read-only role."""
    config_map_ref: LocalReference | None = None
    """ConfigMap with the connection details."""
    roles: list[RoleStatus] | None = None
    """Roles requested from the cluster."""
    password_versions: dict[str, str] | None = None
    """For each role, the resourceVersion of the password Secret that was last applied."""
    last_rotation: str | None = None
    """Hash of the last value of the annotation freehold.dev/rotate-passwords that was applied."""
    revoking: list[str] | None = None
    """Roles that are losing an attribute or a membership. Their sessions are ended afterward."""
    levels: dict[str, str] | None = None
    """The role that has the privileges of the level Read or Write. PostgresRoles get a level only once it is listed."""
    members: list[str] | None = None
    """The memberships in the database's roles, as the OIDs of the member and the role. When one ends, so do the
    member's sessions in the database.
    """
    parameters: dict[str, list[str]] | None = None
    """Names of the parameters that Freehold manages, by role. Only these are reset when the spec omits them."""


class SecretBinding(AtomicStatus):
    """Reference to the Secret that a ServiceBinding projects into a workload."""

    name: str
    """Name of the Secret."""


class PostgresDatabaseStatus(DependentStatus):
    """Observed state of the databases."""

    databases: list[DatabaseStatus] | None = Field(default=None, json_schema_extra=list_map_keys("name"))
    """Status of each database."""
    binding: SecretBinding | None = None
    """Secret of the read-write role of the first database, for ServiceBindings (servicebinding.io)."""


DATABASE_CLASS, ROLE_CLASS = "DATABASE", "ROLE"
"""Namespace classes within a cluster. Databases and roles have separate name spaces."""

RoleName = Identifier
Extension = Annotated[
    str,
    StringConstraints(pattern=r"^[A-Za-z0-9_][A-Za-z0-9_.@-]*$", max_length=63),
    PatternMessage("must be the name of an extension, such as pgcrypto or uuid-ossp"),
]

PASSWORD_FIELDS = {"admin": "externalAdminSecretRef", "rw": "externalRWSecretRef", "ro": "externalROSecretRef"}
"""The field of `passwordConfig` for each standard role, by `RoleSecret.key`."""


class DatabasePasswordConfig(Model):
    """Secrets with user-provided passwords. A role without a Secret here gets a generated password.

    Each must have the keys username (set to the role name) and password, and the label cnpg.io/reload=true.
    """

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            Rule(
                " && ".join(
                    f"(!has(self.{first}) || !has(self.{second}) || self.{first}.name != self.{second}.name)"
                    for first, second in combinations(PASSWORD_FIELDS.values(), 2)
                ),
                "each role must have a different Secret",
            ),
        )
    )

    external_admin_secret_ref: LocalReference | None = None
    """Secret with the password of the owner role."""
    external_rw_secret_ref: LocalReference | None = Field(default=None, alias="externalRWSecretRef")
    """Secret with the password of the read-write role."""
    external_ro_secret_ref: LocalReference | None = Field(default=None, alias="externalROSecretRef")
    """Secret with the password of the read-only role. Requires readOnlyRole."""


def _locale_provider_rule(field: str, provider: str) -> Rule:
    return Rule(
        f"!has(self.{field}) || has(self.localeProvider) && self.localeProvider == '{provider}'",
        f"{field} requires localeProvider {provider}",
        field,
    )


@dataclass(frozen=True, slots=True)
class RoleSecret:
    """The declaration of a role's Secrets.

    Attributes:
        key: Last part of their names, unique in the database and without hyphens. See `DatabaseNames`.
        external: The user-provided Secret with the password, or None if the password is generated.
        settings: Settings of the Secret that applications read.
        field: Path of `settings` in the database's spec entry.
    """

    key: str
    role: str
    external: LocalReference | None
    settings: SecretSettings
    field: str


class ExtensionOptions(Model):
    """The schema and version of an extension."""

    name: Annotated[Extension, Content.TEXT]
    """Name of the extension, which must be listed in extensions."""
    schema_: Annotated[Identifier, Content.TEXT] | None = Field(default=None, alias="schema")
    """Schema of the extension's objects: public or one of the database's schemas. A change moves a relocatable
    extension. If unset, a new extension uses its default schema, and an existing one is not moved.
    """
    version: (
        Annotated[
            Text,
            StringConstraints(pattern=r"^[A-Za-z0-9][A-Za-z0-9_.-]*$", max_length=30),
            PatternMessage("must be the version of an extension, such as 1.4"),
        ]
        | None
    ) = None
    """Version to install or update to. For an extension from the cluster's allowedExtensions, that list must also have
    name@version. If unset, a new extension gets its default version, and an existing one is not updated.
    """


Level = Literal["Read", "Write"]
"""The privileges of a database's read-only role, or of its read-write role."""


class AllowedAccess(Model):
    """The access to a database that the PostgresRoles of one namespace may have."""

    namespace: ObjectName
    """Namespace of the PostgresRoles."""
    level: Level
    """Highest level that they may have. Write includes Read."""
    replication: bool = False
    """Also admits those with replication, which can read hidden tables and columns."""


class DatabaseDefinition(Model):
    """A database and its roles."""

    model_config = ConfigDict(
        json_schema_extra=with_cel_rules(
            _locale_provider_rule("icuLocale", "icu"),
            _locale_provider_rule("icuRules", "icu"),
            _locale_provider_rule("builtinLocale", "builtin"),
            Rule(
                "!has(self.allowConnections) || self.allowConnections || "
                "(!has(self.extensions) || size(self.extensions) == 0) && "
                "(!has(self.schemas) || size(self.schemas) == 0)",
                "extensions and schemas require allowConnections; remove them or set it to true",
                "allowConnections",
            ),
            Rule(
                "!has(self.roRoleName) || has(self.readOnlyRole) && self.readOnlyRole",
                "roRoleName requires readOnlyRole: true",
                "roRoleName",
            ),
            Rule(
                "!has(self.passwordConfig) || !has(self.passwordConfig.externalROSecretRef) "
                "|| has(self.readOnlyRole) && self.readOnlyRole",
                "passwordConfig.externalROSecretRef requires readOnlyRole: true",
                "passwordConfig",
            ),
        )
    )

    name: Annotated[Identifier, Content.OWN_NAME]
    """Name of the database, up to 63 ASCII characters. Case-sensitive. It must not contain spaces or backslashes, or
    start with an apostrophe.
    """
    deletion_policy: Literal["Delete", "Retain"] | None = None
    """Whether the database and its roles are dropped or retained when the resource is deleted or no longer lists the
    database. Defaults to Retain.
    """
    adoption_policy: Literal["adopt", "fail-if-exists"] = "fail-if-exists"
    """Action when an unmanaged database or role with the same name exists: adopt takes it over, and fail-if-exists
    reports an error. A cluster in another namespace must list the database or role in allowedAdoptions. Nothing is
    adopted while that would replace a password with a generated one, take CONNECT from a role that may use the
    database, or move a role's objects to the owner.
    """
    admin_role_name: Annotated[RoleName, Content.OWN_NAME] | None = None
    """Name of the role that owns the database. Defaults to the database name followed by _admin."""
    rw_role_name: Annotated[RoleName, Content.OWN_NAME] | None = None
    """Name of the read-write role for applications. Defaults to the database name followed by _rw."""
    read_only_role: bool = False
    """Creates a read-only role."""
    ro_role_name: Annotated[RoleName, Content.OWN_NAME] | None = None
    """Name of the read-only role. Defaults to the database name followed by _ro."""
    schemas: Annotated[list[Annotated[Identifier, Content.OWN_NAME]], Field(max_length=50)] | None = None
    """Schemas to create. Those of migrations need not be listed, and removing one from the list changes nothing. At an
    adoption, the read-write and read-only roles get only the existing tables of public and these schemas.
    """
    extensions: Annotated[list[Annotated[Extension, Names("EXTENSION", "use")]], Field(max_length=100)] | None = None
    """Extensions to install. Allowed are PostgreSQL's trusted extensions, pg_stat_statements and the cluster's
    allowedExtensions. Removing an extension from the list drops it.
    """
    extension_options: Annotated[list[ExtensionOptions], Field(max_length=100)] | None = Field(
        default=None, json_schema_extra=list_map_keys("name")
    )
    """Schemas and versions of extensions."""
    template: Annotated[ShortString, Names("DATABASE", "use")] | None = immutable()
    """Database to copy on creation. Defaults to template0. It must belong to this resource, or have isTemplate set
    and belong to this namespace, the cluster's namespace or an administrator's role.
    """
    encoding: ShortText | None = immutable()
    """Character set encoding (ENCODING). An encoding other than UTF8 also needs a locale that suits it, such as C."""
    locale: ShortText | None = immutable()
    """Default locale for collation and character classification (LOCALE)."""
    locale_provider: ShortText | None = immutable()
    """Locale provider: libc, icu or builtin."""
    locale_collate: ShortText | None = immutable()
    """Collation order (LC_COLLATE)."""
    locale_c_type: ShortText | None = immutable()
    """Character classification (LC_CTYPE)."""
    icu_locale: ShortText | None = immutable()
    """ICU locale. Requires localeProvider icu."""
    icu_rules: ShortText | None = immutable()
    """Additional ICU collation rules. Requires localeProvider icu."""
    builtin_locale: ShortText | None = immutable()
    """Locale of the builtin provider. Requires localeProvider builtin."""
    collation_version: ShortText | None = immutable()
    """Collation version stored with the database (COLLATION_VERSION)."""
    is_template: bool | None = None
    """Whether this database can be copied by other resources of this namespace, and by any role with CREATEDB. In the
    cluster's namespace, it can be copied by every namespace. Defaults to false.
    """
    allow_connections: bool | None = None
    """Whether the database accepts connections. If false, a new database accepts connections until its privileges are
    granted.
    """
    connection_limit: int | None = Field(default=None, ge=-1)
    """Maximum number of concurrent connections. -1 means no limit."""
    tablespace: Annotated[ShortString, Names("TABLESPACE", "use")] | None = None
    """Default tablespace of the database."""
    password_config: DatabasePasswordConfig | None = None
    """User-provided passwords for the roles. By default passwords are generated. Removing a reference gives its role a
    new, generated password.
    """
    sessions_on_rotation: Literal["Keep", "Terminate"] | None = None
    """Action on a role's open sessions after its password Secret changes: Keep or Terminate. If unset, only the
    annotation freehold.dev/rotate-passwords terminates them. That also refuses the role's logins for a few seconds. It
    does not end idle clients of a pooler in transaction mode. After a leak, also run
    `kubectl delete pooler CLUSTER-pooler-rw` (and `-ro`) in the cluster's namespace.
    """
    secrets: DatabaseSecrets | None = None
    """Names, labels and additional keys of the Secrets that applications read."""
    roles: Annotated[list[RoleDefinition], Field(max_length=10)] | None = Field(
        default=None, json_schema_extra=list_map_keys("name")
    )
    """Attributes, memberships and parameters of the owner, read-write and read-only roles, and additional roles."""
    allowed_access: Annotated[list[AllowedAccess], Field(max_length=100)] | None = Field(
        default=None, json_schema_extra=list_map_keys("namespace")
    )
    """Namespaces whose PostgresRoles may use the database. Those of this namespace need an entry only for replication.
    Removing an entry ends their access and their sessions, also while this resource is paused.
    """
    parameters: Parameters | None = None
    """Session defaults of all the database's roles, such as statement_timeout. Allowed are the parameters that a role
    can set for itself. Removing a parameter resets it.
    """

    @property
    def declared_extensions(self) -> tuple[ExtensionOptions, ...]:
        """All extensions, each with its options."""
        options = {each.name: each for each in self.extension_options or ()}
        return tuple(options.get(name) or ExtensionOptions(name=name) for name in self.extensions or ())

    @property
    def admin_role(self) -> str:
        """Name of the owner role."""
        return self.admin_role_name or f"{self.name}_admin"

    @property
    def rw_role(self) -> str:
        """Name of the read-write role."""
        return self.rw_role_name or f"{self.name}_rw"

    @property
    def ro_role(self) -> str | None:
        """Name of the read-only role, or None if it is disabled."""
        return (self.ro_role_name or f"{self.name}_ro") if self.read_only_role else None

    @property
    def standard_roles(self) -> dict[str, str]:
        """Names of the owner, read-write and read-only roles, keyed by manifest field."""
        roles = {"adminRoleName": self.admin_role, "rwRoleName": self.rw_role, "roRoleName": self.ro_role}
        return {field: role for field, role in roles.items() if role}

    @property
    def level_roles(self) -> dict[Level, str]:
        """The role whose privileges each level gives."""
        return {"Write": self.rw_role, "Read": self.ro_role} if self.ro_role else {"Write": self.rw_role}

    @property
    def additional_roles(self) -> dict[str, RoleDefinition]:
        """The roles other than the standard roles, keyed by manifest field."""
        standard = self.standard_roles.values()
        return {f"roles[{index}]": each for index, each in enumerate(self.roles or ()) if each.name not in standard}

    @property
    def role_fields(self) -> dict[str, str]:
        """Names of all roles, keyed by manifest field."""
        return self.standard_roles | {f"{field}.name": each.name for field, each in self.additional_roles.items()}

    def role_attributes(self, role: str) -> RoleAttributes:
        """Return the declared attributes of a role, which are the defaults if `roles` does not list it."""
        return next((each.attributes for each in self.roles or () if each.name == role), RoleAttributes())

    def role_parameters(self, role: str) -> dict[str, str]:
        """Return the database's parameters merged with those of a role, with names in lower case.

        A member of the owner role acts as the owner by default. Otherwise it would own the tables of its migrations,
        and the owner could neither read nor dump them. SET ROLE would disable the member's CREATEDB or REPLICATION, so
        a role with one of these has no such default.
        """
        acts_as_owner = self._is_owner_member(role) and not self.role_attributes(role).options & SERVER_WIDE_OPTIONS
        defaults = {ROLE_PARAMETER: self.admin_role} if acts_as_owner else {}
        own = next((each.parameters for each in self.roles or () if each.name == role), None)
        layers = (defaults, self.parameters, own)
        return {name.lower(): value for layer in layers for name, value in (layer or {}).items()}

    @property
    def roles_acting_as_owner(self) -> list[str]:
        """The roles whose sessions start as the owner role, and thus cannot use objects of their own."""
        roles = (role.name for role in self.roles or ())
        return [role for role in roles if self.role_parameters(role).get(ROLE_PARAMETER) == self.admin_role]

    def _is_owner_member(self, role: str) -> bool:
        """Return True if a role is a direct or indirect member of the owner role."""
        parents = self.role_attributes(role).in_roles
        # No chain of memberships is longer than the list. A spec that is not validated yet can have a cycle.
        for _role in self.roles or ():
            parents = parents.union(*(self.role_attributes(parent).in_roles for parent in parents))
        return self.admin_role in parents

    @property
    def role_secrets(self) -> tuple[RoleSecret, ...]:
        """The Secrets of all roles."""
        config = self.password_config or DatabasePasswordConfig()
        settings = self.secrets or DatabaseSecrets()
        roles = (
            ("admin", self.admin_role, config.external_admin_secret_ref, settings.admin),
            ("rw", self.rw_role, config.external_rw_secret_ref, settings.rw),
            ("ro", self.ro_role, config.external_ro_secret_ref, settings.ro),
        )
        standard = (
            RoleSecret(key, role, external, each or SecretSettings(), f"secrets.{key}")
            for key, role, external, each in roles
            if role
        )
        additional = (
            RoleSecret(
                f"role.{common.name_part(each.name)}",
                each.name,
                None,
                each.secret or SecretSettings(),
                f"{field}.secret",
            )
            for field, each in self.additional_roles.items()
        )
        return (*standard, *additional)


class DependentSpec(Model):
    """Base class of the specs that have roles on a PostgresCluster."""

    cluster_ref: Reference = immutable(required=True)
    """The PostgresCluster. One in another namespace must list this namespace in allowedNamespaces."""


class PostgresDatabaseSpec(DependentSpec):
    """Databases on a PostgresCluster. Each has an owner role, a read-write role for applications, password Secrets and
    a ConfigMap with connection details.
    """

    databases: Annotated[list[DatabaseDefinition], Field(min_length=1, max_length=10)] = Field(
        json_schema_extra=list_map_keys("name")
    )
    """Databases to manage, from 1 to 10."""
    paused: bool = False
    """Pauses reconciliation. No changes are made while this is true."""


def referenced_cluster(spec: DependentSpec, namespace: str) -> ResourceRef:
    """Return the referenced PostgresCluster. `namespace` is that of the resource."""
    reference = spec.cluster_ref
    return ResourceRef(CLUSTERS.kind, reference.namespace or namespace, reference.name, "clusterRef")


def readable_databases(resource: Object) -> list[DatabaseDefinition]:
    """Return the entries of a PostgresDatabase without their invalid parts."""
    return readable_items(DatabaseDefinition, resource.spec.get("databases"))


def _identities(spec: PostgresDatabaseSpec, _resource: Key, account: str) -> tuple[Identity, ...]:
    """Return the identities of all databases and roles. They are unique per cluster, across namespaces."""
    databases = {Identity(account, DATABASE_CLASS, Name((each.name,))) for each in spec.databases}
    roles = {
        Identity(account, ROLE_CLASS, Name((role,))) for each in spec.databases for role in each.role_fields.values()
    }
    return tuple(sorted(databases | roles))


def describe_identity(claimed: ClaimedIdentity) -> str:
    """Return the name of a database or role for a message."""
    return f"{claimed.namespace_class.lower()} {claimed.fqn} on PostgresCluster {claimed.account.name}"


def _validate(spec: PostgresDatabaseSpec) -> tuple[str, ...]:
    return (
        *_reserved_name_errors(spec),
        *_duplicate_role_errors(spec),
        *_role_errors(spec),
        *_secret_errors(spec),
        *_extension_errors(spec),
    )


def _reserved_name_errors(spec: PostgresDatabaseSpec) -> Iterator[str]:
    for index, entry in enumerate(spec.databases):
        field_path = f"spec.databases[{index}]"
        if error := common.database_name_error(entry.name):
            yield field_error(f"{field_path}.name", f"{error}")
        for field, role in entry.role_fields.items():
            if error := common.role_name_error(role):
                yield field_error(f"{field_path}.{field}", f"{error}")
        for schema_index, schema in enumerate(entry.schemas or ()):
            if error := common.schema_name_error(schema):
                yield field_error(f"{field_path}.schemas[{schema_index}]", f"{error}")


def _extension_errors(spec: PostgresDatabaseSpec) -> Iterator[str]:
    for index, entry in enumerate(spec.databases):
        for position, each in enumerate(entry.extension_options or ()):
            field_path = f"spec.databases[{index}].extensionOptions[{position}]"
            if each.name not in (entry.extensions or ()):
                yield field_error(
                    f"{field_path}.name", f"{each.name} is not listed in extensions; add it there, or remove this item"
                )
            # The superuser installs extensions, and could write to any schema, including pg_catalog.
            if each.schema_ not in (None, "public", *(entry.schemas or ())):
                yield field_error(
                    f"{field_path}.schema", f"{each.schema_} is not listed in schemas; add it there, or use public"
                )


def _duplicate_role_errors(spec: PostgresDatabaseSpec) -> Iterator[str]:
    """Yield an error for each role that is named more than once, because its privileges would be ambiguous."""
    seen: dict[str, str] = {}
    for index, entry in enumerate(spec.databases):
        for field, role in entry.role_fields.items():
            field_path = f"spec.databases[{index}].{field}"
            if role in seen:
                yield field_error(field_path, f"{role} is already used as {seen[role]}; choose another name")
            seen.setdefault(role, field_path)


def _role_errors(spec: PostgresDatabaseSpec) -> Iterator[str]:
    for index, entry in enumerate(spec.databases):
        yield from role_errors(entry.roles or (), entry.standard_roles.values(), f"spec.databases[{index}].roles")
        yield from session_parameter_errors(entry.parameters, f"spec.databases[{index}].parameters")


def _secret_errors(spec: PostgresDatabaseSpec) -> Iterator[str]:
    declared = [(index, each) for index, entry in enumerate(spec.databases) for each in entry.role_secrets]
    taken = {each.external.name for _, each in declared if each.external}
    for index, each in declared:
        field_path, name = f"spec.databases[{index}].{each.field}", each.settings.name
        yield from secret_errors(each.settings, field_path)
        if name in taken:
            yield field_error(
                f"{field_path}.name", f"{name} is already used for another Secret of this resource; choose another name"
            )
        elif name:
            taken.add(name)


DATABASE = CustomKind(
    resource=Resource(
        path=DATABASES,
        spec=PostgresDatabaseSpec,
        status=PostgresDatabaseStatus,
        short_names=("pgdb",),
        columns=(
            READY,
            PrinterColumn("CLUSTER", ".spec.clusterRef.name"),
            PHASE,
            *LAST_COLUMNS,
        ),
        root_rules=NAME_RULES,
        categories=CATEGORIES,
        selectable=(".spec.clusterRef.name", ".spec.clusterRef.namespace"),
        labels=(("servicebinding.io/provisioned-service", "true"),),
    ),
    domain=Domain.POSTGRES,
    risk=DATABASE_RISK,
    account=AccountReference(CLUSTERS, referenced_cluster),
    identities=_identities,
    validate=_validate,
    format_identity=describe_identity,
    child_types=(CNPG_DATABASES,),
)
