"""Declaration of a Snowflake kind, from which its CRD, documentation, RBAC, SQL and drift detection are derived.

Declare an `ObjectKind` for an object that has CREATE, SHOW and DROP, a `BindingKind` for an attachment or ownership,
and a `GrantKind` for privileges and roles. All other code uses only `Kind`. The optional parts are in `capabilities`
and `suspension`.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, field, fields, replace
from datetime import timedelta
from functools import cached_property, lru_cache, partial
from typing import Any, ClassVar, Generic, Literal, NoReturn, TypeVar

from freehold.api.access import Operation
from freehold.api.messages import Remedy, field_error, join_remedies
from freehold.api.reasons import Reason
from freehold.api.resource import (
    AGE,
    DRIFT,
    LOCKOUT,
    MESSAGE,
    PROVIDER,
    READY,
    REASON,
    SNOWFLAKE_GROUP,
    SYNCED,
    VERSION,
    Domain,
    PrinterColumn,
    Resource,
    ResourceType,
    Rule,
    plural,
)
from freehold.api.risks import ACCESS, HARMLESS, KindRisk
from freehold.api.text import Verb
from freehold.base import sql
from freehold.base.identifiers import InvalidName, quote, validate_name
from freehold.base.identity import Binding, Identity, Name
from freehold.base.sql import Sql
from freehold.base.text import truncate_middle
from freehold.snowflake.model.capabilities import (
    AccountCheck,
    Adoption,
    AlterOptions,
    BindingStatements,
    CreateOptions,
    Credential,
    Declared,
    DropOptions,
    Failover,
    Harm,
    Health,
    ImportOptions,
    ListQuery,
    NeededIf,
    ObjectType,
    OwnershipGrant,
    Part,
    Prerequisite,
    Query,
    Reservation,
    SelfLockout,
    ShowOptions,
    StatusOptions,
    VerifyOptions,
    manifest_names,
    query_names,
)
from freehold.snowflake.model.observation import (
    NO_TIMESTAMP,
    PARSE_ERRORS,
    UNKNOWN,
    NamedReader,
    Observation,
    Row,
    UnrecognizedRow,
    parse_argument_types,
    property_name,
    select_rows,
)
from freehold.snowflake.model.property import (
    KEEP,
    Change,
    ClausePosition,
    SpecField,
    Target,
    map_entries,
    spec_fields,
)
from freehold.snowflake.model.references import (
    BindingsResolver,
    NamedKind,
    NamePartsResolver,
    NamesResolver,
    resolve_container,
)
from freehold.snowflake.model.spec import (
    CLONE_RULE,
    ClonableSpec,
    CloneSource,
    MovableSpec,
    RenamableSpec,
    RoleSpec,
    SnowflakeSpec,
    SnowflakeStatus,
    clone_source,
)
from freehold.snowflake.model.steps import Step
from freehold.snowflake.model.suspension import Suspension
from freehold.snowflake.sql.datatypes import InvalidDataType, signature
from freehold.snowflake.sql.remedies import account_grant_remedy, system_role_remedy, unless_system_role
from freehold.snowflake.sql.securables import Scope

MAX_STATUS_VALUE_BYTES = 1024
"""Maximum size of a SHOW value in the status, in bytes. A long comment is already in the spec."""

SESSION_COLUMNS = frozenset({"is_default", "is_current"})
"""Columns that describe the querying session instead of the object."""

_ALWAYS_IRRELEVANT = SESSION_COLUMNS | {
    "name", "database_name", "schema_name", "owner", "owner_role_type", "created_on", "updated_on", "dropped_on",
    "budget", "reserved",
}  # fmt: skip

GRANT_RISK = KindRisk(ACCESS, drop=HARMLESS)
"""The risk of the kinds that grant. A plan judges it by the change in effective access."""

S = TypeVar("S", bound=SnowflakeSpec)


class InvalidKind(TypeError):
    """The declaration of a kind is inconsistent."""


@dataclass(frozen=True, kw_only=True, eq=False)
class Kind(ABC):
    """A Snowflake resource kind.

    Attributes:
        spec: The spec model. It is named `<Kind>Spec`, and its docstring describes the kind.
        domain: The controller that reconciles the kind.
        health: Detects an object that has stopped working, or gives the reason that there is no check.
        risk: What a change, a new object and a drop put at risk. The fields inherit it.
        short_names: Short names for kubectl.
        columns: Printer columns that replace those with the object's name.
        rules: CEL rules that involve several fields.
        privileges: Account privileges needed in addition to the one to create the object. Each names the fields that
            need it if they are set, such as `logLevel, parameters.LOG_LEVEL`. It is empty if it is always needed.
        validate: Returns the validation errors that no single field can detect.
        account_check: Finds the validation errors that only the account can show.
        warnings: Returns warnings about a spec that is valid but probably unintended.
        queries: The detail queries. Each runs only while a field or a part needs it.
        write_only: Values that CREATE sets and no query returns, by manifest path. Each has a function that reads its
            canonical form from the spec, and the default for None. A change requires recreation.
        prerequisite: Checks the object that a new one is built on.
        reservations: Policies and keys in the spec that another resource could also manage.
        self_lockout: Blocks statements that would lock Freehold out.
        operation: The entry of allowedOperations that another namespace needs for the kind. A kind with SQL in its
            spec needs RunSQL without declaring it. Declare it for code in other places, such as on a stage.
        operation_if: Returns False for a spec that does not need `operation`.
        only_expressions: The SQL in the spec consists of expressions on the object's own columns, so it needs RunSQL
            only if it can read something else.
        orphan_by_default: An unset deletionPolicy means Orphan, although the kind holds no data. Set it if recreation
            loses state, such as a generated identity, or if a binding protects something.
        imports: The exceptions for `freehold import`.
        verify: The exceptions for `freehold verify`.
        sql_reference: The kind's page in Snowflake's SQL reference, such as `sql/grant-role`. The default is the page
            of CREATE for the object, or for the object that is bound.

    Raises:
        InvalidKind: A member names an unknown field or query, or requires another member.
    """

    spec: type[SnowflakeSpec]
    domain: Domain
    health: Health
    risk: KindRisk
    short_names: tuple[str, ...] = ()
    columns: tuple[PrinterColumn, ...] = ()
    rules: tuple[Rule, ...] = ()
    privileges: Mapping[str, str | NeededIf] = field(default_factory=dict)
    validate: Callable[[Any], Iterable[str]]
    warnings: Callable[[Any], Iterable[str]]
    queries: tuple[Query, ...] = ()
    write_only: Mapping[str, tuple[Callable[[Any], object], object]]
    prerequisite: Prerequisite[Any] | None
    reservations: tuple[Reservation, ...] = ()
    account_check: AccountCheck | None = None
    self_lockout: SelfLockout | None = None
    operation: Operation | None = None
    operation_if: Callable[[Any], bool] | None = None
    only_expressions: bool = False
    orphan_by_default: bool = False
    imports: ImportOptions = field(default_factory=ImportOptions)
    verify: VerifyOptions = field(default_factory=VerifyOptions)
    sql_reference: str = ""

    has_bindings: ClassVar[bool] = False
    """True if a resource manages bindings instead of one object."""
    is_grant_rule: ClassVar[bool] = False
    """True if each binding is a grant rule. The grant engine then builds the statements and reads the rows."""

    # Only one of the subclasses accepts each of these. The other keeps the default, so callers need no type test.
    holds_data: bool = field(default=False, init=False)
    recreation_cost: str = field(default="", init=False)
    harms: tuple[Harm, ...] = field(default=(), init=False)
    irrelevant: AbstractSet[str] = field(default=frozenset(), init=False)
    signature: Callable[[Any], Sequence[str]] | None = field(default=None, init=False)
    statement_timeout: timedelta | None = field(default=None, init=False)
    show: ShowOptions = field(default=ShowOptions(like=False, paginated=False, database_column=""), init=False)
    status: StatusOptions = field(default_factory=StatusOptions, init=False)
    create: CreateOptions[Any] = field(default_factory=CreateOptions, init=False)
    alter: AlterOptions[Any] = field(default_factory=AlterOptions, init=False)
    drop: DropOptions = field(default_factory=DropOptions, init=False)
    adoption: Adoption = field(default_factory=Adoption, init=False)
    suspension: Suspension | None = field(default=None, init=False)
    failover: Failover | None = field(default=None, init=False)
    credential: Credential[Any] | None = field(default=None, init=False)
    revocable_verbs: tuple[Verb, ...] = field(default=(), init=False)
    ownership_grant: OwnershipGrant[Any] | None = field(default=None, init=False)
    inherited_from_account: str = field(default="", init=False)
    is_checked_by_object: bool = field(default=False, init=False)
    listed_by: tuple[str, ...] = field(default=(), init=False)

    def __post_init__(self) -> None:
        declared = Declared(manifest_names(self.spec), self.queries)
        if errors := list(self._errors(declared)):
            raise InvalidKind("\n".join(f"kind {self.name}: {error}." for error in errors))

    def _errors(self, declared: Declared) -> Iterator[str]:
        for member in fields(self):
            if isinstance(part := getattr(self, member.name), Part):
                yield from (f"{member.name}.{error}" for error in part.errors(declared))
        yield from declared.check_fields("write_only", (path.partition(".")[0] for path in self.write_only))
        if len(self.query_names) != len(self.queries):
            yield "queries: two queries have the same name. Rename one"
        for each in (
            each
            for outer in self.fields
            for each in (outer, *(outer.property.items.attributes if outer.property.items else ()))
        ):
            for name in sorted(set(each.property.details) - self.query_names):
                yield f"queries: field {each.name} needs the query {name!r}. Add it"

    # --- Names ---

    @property
    def name(self) -> str:
        """The CamelCase kind name, derived from the name of the spec model."""
        return self.spec.__name__.removesuffix("Spec")

    @property
    @abstractmethod
    def object_type(self) -> str:
        """The type in SQL, or the namespace of a binding."""

    @property
    def object_class(self) -> str:
        """The namespace class used in this kind's identities."""
        return self.object_type

    @property
    def securable(self) -> str:
        """The type in GRANT."""
        return self.object_type

    @property
    def scope(self) -> Scope:
        """The container of the objects. Bindings belong to the account."""
        return Scope.ACCOUNT

    def target(self, parts: tuple[str, ...]) -> Target:
        """Return the target for an object that has no argument types."""
        return Target(self.object_type, parts)

    def target_for(self, name: Name | Binding) -> Target:
        """Return the target for the name or binding of an identity."""
        if isinstance(name, Binding):
            return Target(self.object_type, (), binding=name)
        return Target(self.object_type, name.parts, name.arguments)

    @abstractmethod
    def resolve_names(self, spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, Kind]) -> NamesResolver:
        """Resolve the object name, or the bindings, that a resource manages. Raises InvalidName."""

    def resolve_name_parts(
        self, spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, NamedKind]
    ) -> NamePartsResolver:
        """Resolve the object's name parts, even if referenced resources are not ready. Raises InvalidName."""
        name = validate_name(str(spec.name))  # type: ignore[attr-defined]  # every object kind has a name
        container = yield from resolve_container(spec, namespace, kinds, depth=self.scope.value - 1)
        return (*container, name)

    def created_with(self, identity: Identity) -> Identity | None:
        """Return the database that Snowflake creates an object with, or None unless it has a built-in name."""
        if self.adoption.builtin_names.isdisjoint(identity.parts[-1:]):
            return None
        return Identity(identity.account, "DATABASE", Name(identity.parts[:1]))

    @property
    def removal_verb(self) -> str:
        """The word for a removal in messages: `revoked` or `dropped`."""
        return "revoked" if self.is_grant else "dropped"

    @property
    def renamable(self) -> bool:
        """True if Snowflake can rename the objects. The spec then has `previousName`."""
        return issubclass(self.spec, RenamableSpec)

    @property
    def movable(self) -> bool:
        """True if a rename can also move the objects to another container."""
        return issubclass(self.spec, MovableSpec)

    @property
    def is_role(self) -> bool:
        """True if the objects have privileges and members. The spec then has `undeclared`."""
        return issubclass(self.spec, RoleSpec)

    @property
    def is_user(self) -> bool:
        """True if the objects have credentials and roles."""
        return bool(self.adoption.credentials)

    @property
    def is_share(self) -> bool:
        """True if the objects have privileges, which other accounts use."""
        return self.object_class == "SHARE"

    @property
    def can_follow(self) -> bool:
        """True if `replacedPolicy` may be Follow. Another user or role of the same name gives access to others."""
        return not (self.is_user or self.is_role)

    @property
    def omitted_policies(self) -> tuple[str, ...]:
        """The fields of `managementPolicies` that have no effect on the kind.

        Those that Snowplane has on every kind, such as `createOrAlter`, are never omitted, so its manifests stay valid.
        """
        if self.is_grant_rule:
            # A grant has no value that Snowflake hides, and is made on whatever has the name.
            return ("assumeApplied", "replacedPolicy")
        if not self.can_follow and self.scope is Scope.ACCOUNT:
            # Only Stop would be allowed, and there is no container from which the kind could inherit Follow.
            return ("replacedPolicy",)
        return ()

    @property
    def unchanged_adoption(self) -> dict[str, object]:
        """The `managementPolicies` that adopt an object without sending the values that Snowflake does not return."""
        policies: dict[str, object] = {"adoptionPolicy": "adopt", "assumeApplied": True}
        return {name: value for name, value in policies.items() if name not in self.omitted_policies}

    @cached_property
    def lockout_fields(self) -> tuple[SpecField, ...]:
        """The fields in which a lock-out can be made. See `planner/lockouts.py`."""
        found = []
        for spec_field in (part for whole in self.fields for part in map_entries(whole) or (whole,)):
            prop = spec_field.property
            is_mutable = prop.managed and prop.change.in_place and not (prop.immutable or prop.always_recreates)
            if is_mutable and not prop.shared and any(rule.lockout for rule in self.risk.or_inherited(prop.risk)):
                found.append(spec_field)
        return tuple(found)

    @property
    def can_have_lockouts(self) -> bool:
        """True if a resource of the kind may report a lock-out."""
        has_keyed_lockout = any(rule.lockout for risks in self.risk.values.values() for rule in risks)
        return self.risk.absence_is_lockout or bool(self.lockout_fields) or has_keyed_lockout

    # --- The Kubernetes resource ---

    @property
    def _lockout_columns(self) -> tuple[PrinterColumn, ...]:
        return (LOCKOUT,) if self.can_have_lockouts else ()

    @cached_property
    def resource(self) -> Resource:
        """The Kubernetes resource definition."""
        database_column = self.show.database_column
        names = (
            PrinterColumn("SNOWFLAKE-NAME", ".spec.name" if database_column else ".status.fullyQualifiedName"),
            PrinterColumn("DATABASE", f".status.showOutput.{database_column}"),
            PrinterColumn("SCHEMA", ".status.showOutput.schema_name"),
        )[: self.scope.value if database_column else 1]
        if self.is_role:
            names += (PrinterColumn("UNDECLARED", ".status.showOutput.undeclared"),)
        return Resource(
            path=ResourceType(SNOWFLAKE_GROUP, VERSION, plural(self.name).lower(), self.name),
            spec=self.spec,
            status=SnowflakeStatus,
            short_names=self.short_names,
            columns=(READY, SYNCED, *(self.columns or names), *self._lockout_columns, PROVIDER, REASON, MESSAGE, AGE),
            rules=(*self.rules, CLONE_RULE) if issubclass(self.spec, ClonableSpec) else self.rules,
            categories=("freehold", "snowflake"),
            field_notes=(("deletionPolicy", self._deletion_policy_note),),
            omitted_policies=self.omitted_policies,
        )

    @property
    def _deletion_policy_note(self) -> str:
        exception = "A deletion.default of Orphan does not apply. " if self.ends_access_by_default else ""
        return f"{exception}The default of this kind is {self.default_deletion_policy}."

    @property
    def default_deletion_policy(self) -> Literal["Delete", "Orphan"]:
        """The deletion policy if neither the resource nor its ProviderConfig sets one."""
        return "Orphan" if self.holds_data or self.orphan_by_default else "Delete"

    @cached_property
    def fields(self) -> tuple[SpecField, ...]:
        """The declared fields, with those outside `alter.only` marked as requiring recreation."""
        only = self.alter.only
        return tuple(each if only is None or each.name in only else _recreated(each) for each in spec_fields(self.spec))

    @property
    def deletion_spec(self) -> type[SnowflakeSpec]:
        """The part of the spec that is parsed while the resource is being deleted."""
        if self.is_role:
            return RoleSpec
        part = self.ownership_grant or self.failover
        return part.deletion_spec if part else SnowflakeSpec

    def role_conflict(self, spec: SnowflakeSpec, observation: Observation) -> str | None:
        """Return a message if a failover has left the object in another role than the spec declares, or None."""
        return self.failover.conflict(spec, observation) if self.failover else None

    def drop_veto(self, spec: SnowflakeSpec, observation: Observation) -> str | None:
        """Return the reason an owned object must not be dropped, even by force, or None."""
        return self.role_conflict(spec, observation) or (self.drop.veto(observation) if self.drop.veto else None)

    def digests(self, columns: Mapping[str, str]) -> dict[str, str]:
        """Return the value of each `Property.digest` column in the SHOW columns of a status, by field name."""
        return {each.name: columns[each.property.digest] for each in self.fields if each.property.digest in columns}

    @cached_property
    def ignored_columns(self) -> frozenset[str]:
        """The SHOW columns that affect neither a decision nor the status."""
        return SESSION_COLUMNS.union(self.status.volatile).difference(self.status.compared)

    @cached_property
    def _known_names(self) -> frozenset[str]:
        managed = (name for each in self.fields for name in each.property.observed_names)
        outputs = (each.name for each in self.status.outputs.values() if isinstance(each, NamedReader))
        columns = (*self.status.volatile, *self.show.json_columns, self.show.database_column)
        return frozenset(map(property_name, (*managed, *outputs, *columns, *self.irrelevant, *_ALWAYS_IRRELEVANT)))

    def knows(self, name: str) -> bool:
        """Return True if a `property_name` is managed by a field or irrelevant. A binding has no other columns."""
        return self.has_bindings or name in self._known_names

    def status_columns(self, row: Row) -> dict[str, str]:
        """Return the SHOW columns for the status. An unknown one is omitted, because it may be volatile or secret."""
        return {
            key: truncate_middle(str(value), MAX_STATUS_VALUE_BYTES)
            for key, value in sorted(row.items())
            if self.knows(key)
            and key not in self.status.volatile
            and key not in SESSION_COLUMNS
            and value not in (None, "", NO_TIMESTAMP)
        }

    # --- Observation ---

    @abstractmethod
    def build_show(self, target: Target, *, history: bool = False) -> Sql:
        """Build a query whose rows include the target. Use `find_row` to select it. `history` adds dropped objects."""

    @abstractmethod
    def list_query(self, target: Target) -> ListQuery:
        """Return the query that lists the target together with its neighbors, such as all tables of its schema."""

    @abstractmethod
    def matches_row(self, target: Target, row: Row) -> bool:
        """Return True if the row has exactly the name of this object or binding."""

    @abstractmethod
    def find_row(self, target: Target, rows: Iterable[Row], account: str = "") -> Row | None:
        """Return the row of exactly this object or binding, or None. `account` is passed to `show.row_filter`.

        Raises:
            UnrecognizedRow: A row in an unexpected form may describe the target.
        """

    def build_show_parameters(self, target: Target) -> Sql:
        """Build the SHOW PARAMETERS statement for one object."""
        return sql.sql("SHOW PARAMETERS IN {type} {name}", type=sql.keywords(self.parameter_level), name=target.name)

    @property
    def parameter_level(self) -> str:
        """The type in SHOW PARAMETERS, and in its `level` column for a parameter that is set on the object."""
        return self.show.parameters if isinstance(self.show.parameters, str) else self.object_type

    def unreadable_reason(self, row: Row) -> str:
        """Return a message if the row is blank because the role cannot read the object, or an empty string."""
        blank = any(row.get(column) in (None, "") for column in self.show.required_columns)
        return f"SHOW returned no value for {' and '.join(sorted(self.show.required_columns))}" if blank else ""

    @cached_property
    def query_names(self) -> frozenset[str]:
        return query_names(self.queries)

    @cached_property
    def describe_queries(self) -> tuple[Query, ...]:
        """The queries that run DESCRIBE on the object itself. A binding has none."""
        if self.has_bindings:
            return ()
        target = self.target(("NAME",) * self.scope.value)
        return tuple(each for each in self.queries if each.build(target).text.startswith(target.describe().text))

    def build_query(self, name: str, target: Target) -> Sql:
        """Build the detail query with the given name."""
        return next(query for query in self.queries if query.name == name).build(target)

    @cached_property
    def update_queries(self) -> frozenset[str]:
        """Names of the queries that the health check and the suspension read to plan an update."""
        queries = self.health.queries
        if (suspension := self.suspension) and suspension.needed_for:
            queries += (suspension.graph.query,) if suspension.graph else suspension.queries
        return query_names(queries)

    @property
    def needs_deep_observation(self) -> bool:
        """True if an update must not be planned from the SHOW row alone."""
        return bool(self.update_queries)

    @property
    def has_graph(self) -> bool:
        """True if changing one object can suspend others in its schema."""
        return self.suspension is not None and self.suspension.graph is not None

    @property
    def is_grant(self) -> bool:
        """True if the bindings are made with GRANT: grant rules and ownership transfers."""
        return self.is_grant_rule or self.ownership_grant is not None

    @property
    def gives_access(self) -> bool:
        """True for users, roles, grants and credentials. Orphaning or abandoning one needs KeepAccess."""
        return self.is_user or self.is_role or self.is_grant or self.credential is not None

    @property
    def ends_access_by_default(self) -> bool:
        """True if a deletion revokes, removes a credential or disables, unless the resource itself has Orphan."""
        return self.is_grant or self.credential is not None or self.drop.disable is not None

    @property
    def is_protective(self) -> bool:
        """True if the bindings attach a policy or a tag, so that their absence can expose their object."""
        return False

    @property
    def value_fields(self) -> tuple[SpecField, ...]:
        """The fields whose values prove ownership in place of a creation time."""
        return ()

    @property
    def value_names_columns(self) -> bool:
        """See `BindingStatements.names_columns`."""
        return False

    # --- Statements ---

    @abstractmethod
    def build_create(self, target: Target, spec: SnowflakeSpec, *, or_alter: bool = False) -> Sql:
        """Build the CREATE or bind statement. `or_alter` is for an object that we own. Raises InvalidName.

        It has neither OR REPLACE nor IF NOT EXISTS, so Snowflake decides which of two competing creators wins.
        """

    def post_create_steps(self, target: Target, spec: SnowflakeSpec) -> tuple[Step, ...]:
        """Return the steps that complete a new object. A clone has none, because it is compared with the spec."""
        if self.create.post_create is None or clone_source(spec):
            return ()
        return tuple(self.create.post_create(target, spec))

    def can_replace(self, _spec: Any, /) -> bool:
        """Return True if an object is recreated by `build_replace` instead of DROP and CREATE."""
        return False

    def build_replace(self, target: Target, _spec: SnowflakeSpec, /) -> Sql:
        """Build the CREATE OR REPLACE for an object that we own. Raises InvalidName."""
        raise TypeError(f"{target} cannot be replaced")

    def build_rename(self, target: Target, new: Identity) -> Sql:
        """Build the statement that renames an object of a `renamable` kind.

        The new name is fully qualified. Otherwise Snowflake would move the object to the session's schema.
        """
        return target.alter(sql.sql("RENAME TO {name}", name=sql.identifier(*new.parts)))

    def build_rebind(self, _target: Target, _spec: SnowflakeSpec, _row: Row, /) -> Sql | None:
        """Build the one statement that corrects all diffs. Return None if the fields' own statements are used."""
        return None

    @abstractmethod
    def build_drop(self, target: Target, row: Row | None = None, *, force: bool = False) -> Sql:
        """Build the DROP or unbind statement. Raises ValueError unless `can_drop`.

        IF EXISTS is never used, because its success proves nothing. `force` allows changes to dependent objects. `row`
        may be None for a binding that is unbound regardless of its value.
        """

    def can_drop(self, _target: Target, /) -> bool:
        """Return False for a binding that can only be replaced, such as the ownership of an object."""
        return True

    @cached_property
    def definition_fields(self) -> tuple[SpecField, ...]:
        """The query or body that only CREATE OR ALTER changes, if the kind has one."""
        redefined = (each for each in self.fields if each.property.change is Change.CREATE_OR_ALTER)
        return tuple(each for each in redefined if each.property.sql == "AS")

    @cached_property
    def needs_create_or_alter(self) -> bool:
        """True if some field can be changed only by CREATE OR ALTER."""
        always = any(each.property.change is Change.CREATE_OR_ALTER for each in self.fields)
        return always or self.alter.needs_create_or_alter is not None

    @property
    def create_privilege(self) -> str | None:
        """The privilege on the container that allows creating an object, or None if there is no such privilege."""
        return None

    @property
    def system_role(self) -> str:
        """The only role that can create an object or binding, or an empty string if a privilege is enough."""
        return ""

    @abstractmethod
    def permission_hint(self, target: Target, role: str, message: str) -> Remedy:
        """Return the remedy for a permission error of CREATE with this message, or an empty string."""

    def needed_privileges(self, spec: SnowflakeSpec | None) -> frozenset[str]:
        """Return the `privileges` that a spec needs. For None, return those that every spec needs."""
        return frozenset(name for name, fields in self.privileges.items() if not fields or _needs(spec, fields))

    @property
    def ineffective_create_reason(self) -> Reason | None:
        """The reason to report if the target is invisible right after its creation. None means another role owns it."""
        return None

    # --- Ownership transfers ---

    def owned_object(self, name: Name | Binding | None) -> tuple[str, Name] | None:
        """Return the type and name of the object whose ownership a binding transfers, or None."""
        return self.ownership_grant.target(name) if self.ownership_grant and isinstance(name, Binding) else None

    def recipients(self, spec: SnowflakeSpec) -> tuple[str, ...]:
        """Return the account roles that receive something without being named in a binding."""
        owner = self.ownership_grant.new_owner(spec) if self.ownership_grant else None
        return (owner,) if owner else ()

    def is_already_ours(self, row: Row, role: str) -> bool:
        """Return True if the row shows that our role owns the object to transfer."""
        return self.ownership_grant is not None and self.ownership_grant.already_ours(row, role)

    def reverts_on_delete(self, spec: SnowflakeSpec) -> bool:
        """Return True if deleting the resource transfers ownership back to our role."""
        return self.ownership_grant is not None and self.ownership_grant.reverts_on_delete(spec)

    def revert_spec(self, spec: SnowflakeSpec, role: str) -> SnowflakeSpec | None:
        """Return the spec that transfers ownership back to our role, or None if deletion does not revert it."""
        return self.ownership_grant.revert_spec(role) if self.ownership_grant and self.reverts_on_delete(spec) else None


@dataclass(frozen=True, kw_only=True, eq=False)
class _TypedKind(Kind, Generic[S]):
    """Ties the callbacks to the spec, so that declarations are type-checked although `Kind` needs no type argument."""

    spec: type[S]
    validate: Callable[[S], Iterable[str]] = lambda _spec: ()
    warnings: Callable[[S], Iterable[str]] = lambda _spec: ()
    write_only: Mapping[str, tuple[Callable[[S], object], object]] = field(default_factory=dict)
    prerequisite: Prerequisite[S] | None = None


@dataclass(frozen=True, kw_only=True, eq=False)
class ObjectKind(_TypedKind[S]):
    """A kind whose resources each manage one object with CREATE, SHOW, ALTER and DROP.

    Attributes:
        type: The Snowflake object type.
        holds_data: Dropping an object loses data. This selects the safer defaults for deletion and for adopted and
            missing objects, and makes drops count against the hourly limit.
        recreation_cost: What a recreation costs in state or money, as a clause, such as "its load history is lost".
        harms: The changes that harm other objects.
        irrelevant: Columns and DESCRIBE rows that are no settings of their own: state, generated values, the subtype,
            and other forms of a field's value. A nested key is `group.key`. Volatile columns and outputs need no entry.
            All others that no field reads are unknown; see `unknown_properties`.
        signature: Returns the argument types of a function or procedure, which are part of its name.
        statement_timeout: Timeout for write statements if 60 seconds is too short. It must be at most a few minutes,
            because a reconcile ends after ten.
        show, status, create, alter, drop, adoption, suspension, failover: See their classes.
    """

    type: ObjectType
    holds_data: bool = field()
    recreation_cost: str = ""
    harms: tuple[Harm, ...] = ()
    irrelevant: AbstractSet[str] = frozenset()
    signature: Callable[[S], Sequence[str]] | None = None
    statement_timeout: timedelta | None = None
    show: ShowOptions = field(default_factory=ShowOptions)
    status: StatusOptions = field(default_factory=StatusOptions)
    create: CreateOptions[S] = field(default_factory=CreateOptions)
    alter: AlterOptions[S] = field(default_factory=AlterOptions)
    drop: DropOptions = field(default_factory=DropOptions)
    adoption: Adoption = field(default_factory=Adoption)
    suspension: Suspension | None = None
    failover: Failover | None = None

    def _errors(self, declared: Declared) -> Iterator[str]:
        yield from super()._errors(declared)
        for name in ("name", "databaseName", "schemaName")[: self.scope.value]:
            if name not in declared.fields:
                yield field_error("spec", f"scope {self.scope.name} requires the field {name}. Add it")
        yield from declared.check_fields("harms", (each.field for harm in self.harms for each in harm.changes))
        if self.needs_create_or_alter and not self.alter.create_or_alter:
            yield "alter.create_or_alter: a field can be changed only by CREATE OR ALTER. Set it to True"

    @property
    def object_type(self) -> str:
        return self.type.keyword

    @property
    def object_class(self) -> str:
        return self.type.namespace or self.type.keyword

    @property
    def securable(self) -> str:
        return self.type.securable or self.type.keyword

    @property
    def scope(self) -> Scope:
        return self.type.scope

    def resolve_names(self, spec: Any, namespace: str, kinds: Mapping[str, Kind]) -> NamesResolver:
        parts = yield from self.resolve_name_parts(spec, namespace, kinds)
        try:
            return (Name(parts, signature(self.signature(spec)) if self.signature else None),)
        except InvalidDataType as error:
            raise InvalidName(str(error)) from error

    def build_show(self, target: Target, *, history: bool = False) -> Sql:
        if not self.show.like:
            return self._show(target)
        like = sql.sql("LIKE {pattern}", pattern=sql.like(target.parts[-1]))
        return self._show(target, sql.keywords("HISTORY"), like) if history else self._show(target, like)

    def list_query(self, target: Target) -> ListQuery:
        # SHOW omits the objects that the role cannot see.
        return ListQuery(self._show(target), "name", target.parts[-1:], complete=False)

    def _show(self, target: Target, *clauses: Sql) -> Sql:
        return _build_show(self.type.plural or plural(self.type.keyword), clauses, self.scope, target.parts[:-1])

    def matches_row(self, target: Target, row: Row) -> bool:
        columns = (self.show.database_column, "schema_name")[: self.scope.value - 1]
        expected = dict(zip(columns, target.parts[:-1], strict=True))
        if row.get("name") != target.parts[-1] or not all(row.get(c, v) in (v, quote(v)) for c, v in expected.items()):
            return False
        return target.arguments in (None, parse_argument_types(row))

    def find_row(self, target: Target, rows: Iterable[Row], account: str = "") -> Row | None:
        keep = self.show.row_filter

        def matches(row: Row) -> bool:
            if row["name"] == target.parts[-1] and row.get("is_builtin") != "Y":
                self._check_identity_cells(target, row)
            return self.matches_row(target, row) and (not keep or keep(row, account))

        return next(iter(select_rows(rows, matches)), None)

    def _check_identity_cells(self, target: Target, row: Row) -> None:
        for column in (self.show.database_column, "schema_name")[: self.scope.value - 1]:
            if column in row and not row.get(column):
                raise UnrecognizedRow(f"the column {column} has no value")
        if target.arguments is not None and parse_argument_types(row) is None:
            raise UnrecognizedRow("the column arguments is not a signature")

    def build_create(self, target: Target, spec: Any, *, or_alter: bool = False) -> Sql:
        if not or_alter and (source := clone_source(spec)):
            return self._build_clone(target, spec, source)
        return self._build_definition("CREATE OR ALTER" if or_alter else "CREATE", target, spec, or_alter=or_alter)

    def _build_clone(self, target: Target, spec: SnowflakeSpec, source: CloneSource) -> Sql:
        """Build CREATE ... CLONE. It has only modifiers such as TRANSIENT, and ALTER applies the other fields."""
        modifiers = (each for each in self.fields if each.property.position is ClausePosition.BEFORE_TYPE)
        words = [sql.keywords("CREATE"), *filter(None, (create_clause(each, spec) for each in modifiers))]
        words += (target.type, target.name, sql.keywords("CLONE"), sql.identifier(*source.parts))
        if source.at:
            words.append(sql.sql("AT (TIMESTAMP => {at}::TIMESTAMP_TZ)", at=sql.literal(source.at.isoformat(sep=" "))))
        return sql.join(words)

    def can_replace(self, spec: Any, /) -> bool:
        # OR REPLACE has no RESTRICT, so it would remove the foreign keys of other tables. Nothing is detached or
        # suspended for it either.
        return self.create.or_replace(spec) and not (self.drop.safe_clause or self.drop.detach or self.has_graph)

    def build_replace(self, target: Target, spec: Any, /) -> Sql:
        return self._build_definition("CREATE OR REPLACE", target, spec, or_alter=False)

    def _build_definition(self, verb: str, target: Target, spec: Any, *, or_alter: bool) -> Sql:
        spec = self.create.completed(spec)
        clauses: dict[ClausePosition, list[Sql]] = {position: [] for position in ClausePosition}
        if modifier := self.create.modifier(spec):
            clauses[ClausePosition.BEFORE_TYPE].append(modifier)
        for each in self.fields:
            if clause := create_clause(each, spec, or_alter=or_alter):
                clauses[each.property.position].append(clause)
        name, elements = target.bare_name, clauses[ClausePosition.ELEMENTS]
        if self.create.before_elements:
            name = sql.join((name, sql.keywords(self.create.before_elements)))
        if self.create.after_name:
            clauses[ClausePosition.AFTER_NAME].append(sql.keywords(self.create.after_name))
        if self.create.before_properties and clauses[ClausePosition.PROPERTIES]:
            clauses[ClausePosition.AFTER_NAME].append(sql.keywords(self.create.before_properties))
        return sql.join(
            (
                sql.keywords(verb),
                *clauses[ClausePosition.BEFORE_TYPE],
                sql.keywords(self.create.keyword(spec) or target.object_type),
                name,
                *([sql.sql("({all})", all=sql.join(elements, ", "))] if elements or self.signature else ()),
                *clauses[ClausePosition.AFTER_NAME],
                *clauses[ClausePosition.PROPERTIES],
                *clauses[ClausePosition.AFTER_PROPERTIES],
                *clauses[ClausePosition.END],
            )
        )

    def build_drop(self, target: Target, row: Row | None = None, *, force: bool = False) -> Sql:  # noqa: ARG002
        statement = sql.sql("DROP {type} {name}", type=target.altered_type, name=target.name)
        clause = self.drop.force_clause if force else self.drop.safe_clause
        return sql.join((statement, sql.keywords(clause))) if clause else statement

    @property
    def create_privilege(self) -> str | None:
        if self.type.create_privilege:
            return self.type.create_privilege
        # All integration types share one privilege ("Access control privileges" in the Snowflake documentation).
        keyword = "INTEGRATION" if self.type.keyword.endswith(" INTEGRATION") else self.type.keyword
        return None if self.type.creator_role else f"CREATE {keyword}"

    @property
    def system_role(self) -> str:
        return self.type.creator_role

    def permission_hint(self, target: Target, role: str, message: str) -> Remedy:
        if f"operate on {self.scope.name.lower()} " not in message:
            return ""
        if self.create_privilege is None:
            return system_role_remedy(f"Only {self.type.creator_role} can create it.")
        if self.scope is Scope.ACCOUNT:
            return join_remedies(account_grant_remedy([self.create_privilege], quote(role)))
        container = _container(self.scope, target.parts[:-1])
        needed = f"{self.create_privilege} ON {container}"
        return unless_system_role(f"Run GRANT {needed} TO ROLE {quote(role)}.", needed, quote(role))


@dataclass(frozen=True, kw_only=True, eq=False)
class _KindWithBindings(_TypedKind[S]):
    """A kind whose resources manage bindings between existing objects.

    Attributes:
        namespace: The namespace class of the bindings. Kinds that can declare the same binding must share it.
        bindings: Resolves the bindings of a spec. It also receives the resource's namespace and all kinds by name.
        listed_by: The fields that name the subject of the SHOW that lists the bindings, such as the role in SHOW GRANTS
            OF ROLE. Resources with equal values share a shard. The default is the object that the bindings are on.
    """

    has_bindings: ClassVar[bool] = True

    namespace: str
    bindings: Callable[[S, str, Mapping[str, Kind]], BindingsResolver]
    listed_by: tuple[str, ...] = ()

    def _errors(self, declared: Declared) -> Iterator[str]:
        yield from super()._errors(declared)
        allowed = identity_fields(self)
        for name in sorted(set(self.listed_by) - allowed):
            yield f"listed_by: {name!r} is not an identity field. Use one of: {', '.join(sorted(allowed))}"

    @property
    def object_type(self) -> str:
        return self.namespace

    def resolve_names(self, spec: Any, namespace: str, kinds: Mapping[str, Kind]) -> NamesResolver:
        return self.bindings(spec, namespace, kinds)


@dataclass(frozen=True, kw_only=True, eq=False)
class GrantKind(_KindWithBindings[S]):
    """A kind whose bindings are grant rules. It has no statements of its own; see `planner/grants`.

    Attributes:
        grant_hint: Returns the remedy for a permission error of a GRANT. Empty means the general remedy.
        assigns_roles: A rule may grant a role, whose revocation outside Freehold is a lock-out.
    """

    is_grant_rule: ClassVar[bool] = True

    health: Health = field(
        default=Health.unchecked("A grant stays in effect until a statement revokes it, which is drift."), init=False
    )
    risk: KindRisk = field(default=GRANT_RISK, init=False)
    grant_hint: Callable[[Binding], str] = lambda _binding: ""
    assigns_roles: bool = False

    @property
    def can_have_lockouts(self) -> bool:
        return self.assigns_roles

    @property
    def _lockout_columns(self) -> tuple[PrinterColumn, ...]:
        """A revoked membership has the names of a role and a member, which would double the width of each row."""
        return (DRIFT, replace(LOCKOUT, priority=1)) if self.can_have_lockouts else ()

    def permission_hint(self, target: Target, role: str, message: str) -> Remedy:  # noqa: ARG002
        return self.grant_hint(_binding(target))

    def _refuse(self, *_args: Any, **_kwargs: Any) -> NoReturn:
        raise TypeError(f"the grant engine builds the statements and reads the rows of kind {self.name}")

    build_show = list_query = matches_row = find_row = build_create = build_drop = _refuse


@dataclass(frozen=True, kw_only=True, eq=False)
class BindingKind(_KindWithBindings[S]):
    """A kind whose bindings each have one value, such as attachments, tag values and ownership.

    Attributes:
        statements: Lists, sets and removes a binding.
        ownership_grant: Set if the binding transfers ownership.
        create: Only `initial_values` applies. It lists the fields that `statements.bind` leaves to later statements.
        credential: Set if the binding is a login of a user.
        inherited_from_account: Set if every database inherits a binding on the account, so that a tenant needs
            permission for all of them. It describes that binding in messages, such as "a tag on the account".
        revocable_verbs: The binding is removed if the owner of the object that it is on withdraws one of these.
        is_checked_by_object: A resync lists only the object that a binding is on, to see whether it was replaced. It
            is required if the query for the binding needs a warehouse.
        status, recreation_cost: See `ObjectKind`.
    """

    statements: BindingStatements[S]
    ownership_grant: OwnershipGrant[S] | None = None
    create: CreateOptions[S] = field(default_factory=CreateOptions)
    credential: Credential[S] | None = None
    inherited_from_account: str = ""
    revocable_verbs: tuple[Verb, ...] = ()
    is_checked_by_object: bool = False
    status: StatusOptions = field(default_factory=StatusOptions)
    recreation_cost: str = ""

    def _errors(self, declared: Declared) -> Iterator[str]:
        yield from super()._errors(declared)
        if self.self_lockout and self.self_lockout.breaks_login:
            yield "self_lockout.breaks_login: a binding is not a user. Remove it"
        if self.renamable != (self.statements.rename is not None):
            yield "statements.rename: it is required if, and only if, the spec is a RenamableSpec"

    @property
    def system_role(self) -> str:
        return self.statements.system_role

    def build_show(self, target: Target, *, history: bool = False) -> Sql:  # noqa: ARG002
        return self.list_query(target).query

    def list_query(self, target: Target) -> ListQuery:
        return self.statements.list_query(_binding(target))

    def matches_row(self, target: Target, row: Row) -> bool:
        return self.statements.matches(_binding(target), row)

    def find_row(self, target: Target, rows: Iterable[Row], account: str = "") -> Row | None:  # noqa: ARG002
        matching = select_rows(rows, partial(self.matches_row, target))
        if not matching:
            return None
        if self.statements.value_fields:
            matching = [{**row, "created_on": NO_TIMESTAMP} for row in matching]
        try:
            merged = self.statements.merge_rows(matching)
        except PARSE_ERRORS as error:
            raise UnrecognizedRow("its rows cannot be combined") from error
        # The value proves ownership, so an unknown value must not look like the value of another user.
        for each in self.value_fields:
            if each.property.read(Observation(merged)) is UNKNOWN:
                raise UnrecognizedRow(f"the value of {each.name} cannot be read")
        return merged

    @property
    def is_protective(self) -> bool:
        return self.orphan_by_default

    @property
    def value_fields(self) -> tuple[SpecField, ...]:
        return tuple(each for each in self.fields if each.name in self.statements.value_fields)

    @property
    def value_names_columns(self) -> bool:
        return self.statements.names_columns

    def build_create(self, target: Target, spec: Any, *, or_alter: bool = False) -> Sql:  # noqa: ARG002
        return self.statements.bind(_binding(target), spec)

    def build_rename(self, target: Target, new: Identity) -> Sql:
        if self.statements.rename is None:
            raise TypeError(f"{target} cannot be renamed")
        return self.statements.rename(_binding(target), new.own_name)

    def build_rebind(self, target: Target, spec: Any, row: Row, /) -> Sql | None:
        if self.statements.rebind is None:
            return None
        binding = _binding(target) if self.ownership_grant else self.statements.unbind_target(_binding(target), row)
        return self.statements.rebind(binding, spec)

    def build_drop(self, target: Target, row: Row | None = None, *, force: bool = False) -> Sql:
        binding = self.statements.unbind_target(_binding(target), row) if row else _binding(target)
        if (statement := self.statements.unbind(binding, force)) is None:
            raise ValueError(f"{binding} cannot be unbound")
        return statement

    def can_drop(self, target: Target, /) -> bool:
        return self.statements.unbind(_binding(target), False) is not None

    def permission_hint(self, target: Target, role: str, message: str) -> Remedy:  # noqa: ARG002
        return self.statements.permission_hint(_binding(target))

    @property
    def ineffective_create_reason(self) -> Reason:
        return Reason.GRANT_NOT_EXECUTED if self.ownership_grant else Reason.RECONCILE_ERROR


def _needs(spec: SnowflakeSpec | None, fields: str | NeededIf) -> bool:
    if spec is None:
        return False
    if isinstance(fields, NeededIf):
        return fields.applies(spec)
    values = spec.model_dump(by_alias=True, exclude_none=True)
    # An unresolved `maskingPolicyRefs` needs the same privileges as `maskingPolicies`.
    declared = spec_fields(type(spec))
    referenced = {spec_field.property.resolves_to for spec_field in declared if spec_field.name in values}
    values = {spec_field.name: () for spec_field in declared if spec_field.attribute in referenced} | values
    paths = (each.partition(".") for each in fields.split(", "))
    return any(name in values and (not key or key in values[name]) for name, _, key in paths)


@lru_cache(maxsize=16)  # a resync builds the same statement for each object of a scope
def _build_show(types: str, clauses: tuple[Sql, ...], scope: Scope, container: tuple[str, ...]) -> Sql:
    within = () if scope is Scope.ACCOUNT else (sql.keywords("IN"), _container(scope, container))
    return sql.join((sql.keywords("SHOW"), sql.keywords(types), *clauses, *within))


def _container(scope: Scope, parts: tuple[str, ...]) -> Sql:
    keyword = sql.keywords(scope.name)
    return keyword if scope is Scope.ACCOUNT else sql.join((keyword, sql.identifier(*parts)))


def _binding(target: Target) -> Binding:
    if target.binding is None:
        raise TypeError(f"{target} is not a binding")
    return target.binding


def _recreated(field: SpecField) -> SpecField:
    """Mark a managed field, which other kinds can alter, as requiring recreation in this kind."""
    prop = field.property
    return replace(field, property=replace(prop, change=Change.RECREATE, reset=KEEP)) if prop.managed else field


def create_clause(field: SpecField, spec: SnowflakeSpec, *, or_alter: bool = False) -> Sql | None:
    """Build a field's clause for CREATE, or return None if it has none. Raises InvalidName."""
    prop, value = field.property, field.value(spec)
    if value is None or not prop.allowed_in_create(or_alter=or_alter):
        return None
    try:
        return prop.create_clause(value, or_alter=or_alter)
    except InvalidName as error:
        raise InvalidName(field_error(f"spec.{field.name}", f"{error}")) from error


def parent_kinds(kinds: Collection[Kind]) -> tuple[Kind, ...]:
    """Return the kinds that other kinds reference as part of their identity."""
    referenced = {
        field.property.reference.kind
        for kind in kinds
        for field in kind.fields
        if field.property.reference and field.property.change is Change.IDENTITY
    }
    return tuple(kind for kind in kinds if kind.name in referenced)


def cached_parent_kinds(kinds: Collection[Kind]) -> tuple[Kind, ...]:
    """Return the `parent_kinds` that the webhook caches. The spec of each other one is invalid without its body."""
    return tuple(kind for kind in parent_kinds(kinds) if _required_fields(kind) <= identity_fields(kind))


def identity_fields(kind: Kind) -> frozenset[str]:
    """Return the spec fields that determine the name of a kind's object."""
    return frozenset(each.name for each in kind.fields if each.property.change is Change.IDENTITY)


def _required_fields(kind: Kind) -> set[str]:
    return {info.alias or name for name, info in kind.spec.model_fields.items() if info.is_required()}
