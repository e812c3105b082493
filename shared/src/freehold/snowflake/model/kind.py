"""Declaration of a Snowflake kind, from which its CRD, documentation, RBAC, SQL and drift detection are derived."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from functools import cached_property
from typing import Any

from freehold.api.resource import (
    AGE,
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
from freehold.base import sql
from freehold.base.identifiers import InvalidName, quote, validate_name
from freehold.base.identity import Binding, Name
from freehold.base.sql import Sql
from freehold.base.text import truncate_middle
from freehold.snowflake.model import observation
from freehold.snowflake.model.capabilities import DropBlocker
from freehold.snowflake.model.observation import FieldReader, Observation, Row
from freehold.snowflake.model.property import KEEP, Change, SpecField, Target, spec_fields
from freehold.snowflake.model.references import (
    BindingsResolver,
    NamePartsResolver,
    NamesResolver,
    Scope,
    resolve_container,
)
from freehold.snowflake.model.spec import SnowflakeSpec, SnowflakeStatus
from freehold.snowflake.model.steps import DetachPlan, FieldDiff, Step
from freehold.snowflake.sql.datatypes import InvalidDataType, signature

NO_TIMESTAMP = datetime(1, 1, 1, tzinfo=UTC)
"""Placeholder creation time for bindings that have no timestamp in Snowflake."""


@dataclass(frozen=True, slots=True)
class ListQuery:
    """A query that lists many bindings.

    Attributes:
        column: Column by which rows are indexed.
        names: Values that the column may have for the requested binding.
        complete: A missing row proves that the binding is absent, whichever role runs the query. SHOW GRANTS ON and OF
            fail if the role cannot see the object or role, but SHOW GRANTS TO silently omits such rows (SHOW GRANTS,
            "Usage notes", in the Snowflake documentation).
    """

    query: Sql
    column: str
    names: tuple[str, ...]
    complete: bool = True


def merge_into_oldest(rows: Sequence[Row]) -> Row:
    """Merge duplicate rows into the oldest one, listing all grantors in `format_grantors`."""
    oldest_row = min(rows, key=lambda row: row["created_on"])  # type: ignore[arg-type,return-value]
    if len(rows) == 1:
        return oldest_row
    grantors = sorted({str(row["granted_by"]) for row in rows if row.get("granted_by")})
    return {**oldest_row, "granted_by": ", ".join(grantors)}


@dataclass(frozen=True)
class BindingStatements:
    """Statements that list, bind and unbind a binding. They replace SHOW ... LIKE, CREATE and DROP."""

    show: Callable[[Binding], ListQuery]
    fills: Callable[[Binding, Row], bool]
    fill: Callable[[Binding, Any], Sql]
    empty: Callable[[Binding, bool], Sql | None]
    value: tuple[str, ...] = ()
    refill: Callable[[Binding, Any], Sql] | None = None
    merge: Callable[[Sequence[Row]], Row] = merge_into_oldest
    named: Callable[[Binding, Row], Binding] = lambda binding, _row: binding
    refused: Callable[[Binding], str] = lambda _slot: ""
    free: Callable[[Row, str], bool] = lambda _row, _role: False
    granted: bool = False
    takes_back: Callable[[Any], bool] = lambda _spec: False
    taken_back: Callable[[str], Any] = lambda _role: None

    def find_row(self, binding: Binding, rows: Iterable[Row]) -> Row | None:
        """Return the row of the binding, or None if it is unbound."""
        matching = [row for row in rows if self.fills(binding, row)]
        if self.value:
            matching = [{**row, "created_on": NO_TIMESTAMP} for row in matching]
        return self.merge(matching) if matching else None


AlterRewriter = Callable[[Target, Observation, tuple[FieldDiff, ...], tuple[Step, ...]], tuple[Step, ...]]
"""Hook that rewrites an update plan: (target, observation, diffs, planned steps) -> steps to run."""


@dataclass(frozen=True)
class Kind:
    """A Snowflake resource kind and the metadata needed to manage its objects or bindings."""

    spec: type[SnowflakeSpec]
    domain: Domain
    object_type: str
    level: Scope
    holds_data: bool
    short_names: tuple[str, ...] = ()
    history: bool = False
    shown_to_all_seeing: bool = True
    shown_by_name: bool = True
    shown_in_pages: bool = True
    shown_with: str = ""
    shown_among: Callable[[Row], bool] = lambda _row: True
    namespace_class: str = ""
    shown_as: str = ""
    securable: str = ""
    database_column: str = "database_name"
    arguments: Callable[[Any], Sequence[str]] | None = None
    slots: Callable[[Any, str, Mapping[str, Kind]], BindingsResolver] | None = None
    ending: type[SnowflakeSpec] = SnowflakeSpec
    filling: BindingStatements | None = None
    privileges: Mapping[str, str] = field(default_factory=dict)
    created_by: str = ""
    moves: Callable[[Binding], tuple[str, Name] | None] = lambda _slot: None
    recipients: Callable[[Any], tuple[str, ...]] = lambda _spec: ()
    parameters: bool = False
    create_or_alter: bool = False
    separator: str = ", "
    rules: tuple[Rule, ...] = ()
    volatile: frozenset[str] = frozenset()
    sensitive: frozenset[str] = frozenset()
    always_shown: frozenset[str] = frozenset()
    details: Mapping[str, Callable[[Target], Sql]] = field(default_factory=dict)
    alterable: frozenset[str] | None = None
    unseen: Mapping[str, tuple[Callable[[Any], object], object]] = field(default_factory=dict)
    outputs: Mapping[str, FieldReader] = field(default_factory=dict)
    create_words: str = ""
    introduction: str = ""
    create_prefix: Callable[[Any], Sql | None] | None = None
    companions: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    discriminator: str = ""
    void: Callable[[Any], Collection[str]] = lambda _spec: ()
    around_alter: AlterRewriter | None = None
    around_drop: Callable[[Target, tuple[Row, ...]], tuple[Step, ...]] | None = None
    resume: Callable[[Target], Sql] | None = None
    runs_with: Callable[[Target, tuple[Row, ...]], tuple[str, ...]] | None = None
    tied: Callable[[Target, tuple[Row, ...]], str] = lambda _target, _rows: ""
    cleared: str = ""
    clear: Callable[[Target, tuple[Row, ...], Collection[str]], DetachPlan] | None = None
    surroundings: str = ""
    foundation: Callable[[Target, Any], tuple[str, tuple[str, ...]]] | None = None
    unfit: Mapping[str, str] = field(default_factory=dict)
    after_create: Callable[[Target, Any], tuple[Step, ...]] | None = None
    newborn: Row = field(default_factory=dict)
    content: tuple[DropBlocker, ...] = ()
    needs: Mapping[str, Callable[[Any], Collection[tuple[str, ...]]]] = field(default_factory=dict)
    statement_limit: timedelta | None = None
    restricts: bool = False
    adoptable: Callable[[Observation], str | None] = lambda _observation: None
    adoption_details: frozenset[str] = frozenset()
    unready: Callable[[Observation], str | None] = lambda _observation: None
    adopts: frozenset[str] = frozenset()
    broken_by: frozenset[int] = frozenset()
    ailment: Callable[[Observation], str | None] = lambda _observation: None
    disowned: Callable[[Observation], str | None] | None = None
    spared: Callable[[Observation], str | None] | None = None
    also_unique: tuple[str, ...] = ()
    locks_out: Callable[[FieldDiff, str | None], bool] | None = None
    faults: Callable[[Any], tuple[str, ...]] = lambda _spec: ()
    advice: Callable[[Any], tuple[str, ...]] = lambda _spec: ()

    @property
    def name(self) -> str:
        """The CamelCase kind name, derived from the name of the spec model."""
        return self.spec.__name__.removesuffix("Spec")

    @property
    def object_class(self) -> str:
        """The namespace class used in this kind's identities."""
        return self.namespace_class or self.object_type

    @cached_property
    def resource(self) -> Resource:
        """The Kubernetes resource definition."""
        parents = (
            PrinterColumn("DATABASE", f".status.showOutput.{self.database_column}"),
            PrinterColumn("SCHEMA", ".status.showOutput.schema_name"),
        )[: self.level.value - 1 if self.database_column else 0]
        use_fqn = self.slots or not self.database_column
        return Resource(
            path=ResourceType(SNOWFLAKE_GROUP, VERSION, plural(self.name.lower()), self.name),
            spec=self.spec,
            status=SnowflakeStatus,
            short_names=self.short_names,
            columns=(
                READY,
                SYNCED,
                PrinterColumn("SNOWFLAKE-NAME", ".status.fullyQualifiedName" if use_fqn else ".spec.name"),
                *parents,
                PROVIDER,
                REASON,
                MESSAGE,
                AGE,
            ),
            rules=self.rules,
            categories=("freehold", "snowflake"),
        )

    @cached_property
    def fields(self) -> tuple[SpecField, ...]:
        """The declared fields, with those outside `alterable` marked as requiring recreation."""
        declared = spec_fields(self.spec)
        if self.alterable is None:
            return declared
        return tuple(each if each.attribute in self.alterable else _as_recreate_only(each) for each in declared)

    @cached_property
    def needs_create_or_alter(self) -> bool:
        """True if some field can be changed only by CREATE OR ALTER."""
        return any(each.property.change is Change.CREATE_OR_ALTER for each in self.fields)

    def reverts_on_delete(self, spec: SnowflakeSpec) -> bool:
        """Return True if deleting the resource transfers ownership back to our role."""
        return self.filling is not None and self.filling.takes_back(spec)

    def target(self, parts: tuple[str, ...]) -> Target:
        """Return the target for an object that has no argument types."""
        return Target(self.object_type, parts)

    def target_for(self, name: Name | Binding) -> Target:
        """Return the target for the name or binding of an identity."""
        if isinstance(name, Binding):
            return Target(self.object_type, (), binding=name)
        return Target(self.object_type, name.parts, name.arguments)

    def resolve_names(self, spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, Kind]) -> NamesResolver:
        """Resolve the object name, or the bindings, that a resource manages.

        Raises:
            InvalidName: The name or binding is not valid in Snowflake.
        """
        if self.slots:
            return (yield from self.slots(spec, namespace, kinds))
        parts = yield from self.resolve_name_parts(spec, namespace, kinds)
        try:
            return (Name(parts, signature(self.arguments(spec)) if self.arguments else None),)
        except InvalidDataType as error:
            raise InvalidName(str(error)) from error

    def resolve_name_parts(self, spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, Kind]) -> NamePartsResolver:
        """Resolve the object's name parts. Referenced resources do not have to be ready.

        Raises:
            InvalidName: A part is not a valid Snowflake name.
        """
        name = validate_name(str(spec.name))  # type: ignore[attr-defined]  # every object kind has a name
        container = yield from resolve_container(spec, namespace, kinds, depth=self.level.value - 1)
        return (*container, name)

    def build_show(self, target: Target, *, history: bool = False) -> Sql:
        """Build the SHOW statement for one object or binding. With `history`, it includes dropped objects.

        LIKE is a case-insensitive pattern, so use `find_row` to select the exact row.
        """
        if self.filling and target.binding:
            return self.filling.show(target.binding).query
        if not self.shown_by_name:
            return self.build_show_all(target)
        query = sql.sql(
            "SHOW {types}{history} LIKE {pattern}",
            types=self._plural_type,
            history=sql.keywords(" HISTORY" if history else ""),
            pattern=sql.like(target.parts[-1]),
        )
        return self._in_container(query, target)

    def build_show_all(self, target: Target) -> Sql:
        """Build the SHOW statement for all objects of this kind in the target's container."""
        return self._in_container(sql.sql("SHOW {types}", types=self._plural_type), target)

    @property
    def _plural_type(self) -> Sql:
        return sql.keywords(self.shown_as or plural(self.object_type))

    def _in_container(self, query: Sql, target: Target) -> Sql:
        if self.level is Scope.ACCOUNT:
            return query
        return sql.sql("{shown} IN {container}", shown=query, container=self.container_clause(target))

    def container_clause(self, target: Target) -> Sql:
        """Return `ACCOUNT`, `DATABASE <name>` or `SCHEMA <name>` for the target's container."""
        scope = sql.keywords(self.level.name)
        return scope if self.level is Scope.ACCOUNT else sql.join((scope, sql.identifier(*target.parts[:-1])))

    def lookup_keys(self, target: Target) -> tuple[str, ...]:
        """Return the values that the SHOW index column may have for the target.

        For an object this is its unqualified name. For a binding the list query defines the values.
        """
        if self.filling and target.binding:
            return self.filling.show(target.binding).names
        return target.parts[-1:]

    def find_row(self, target: Target, rows: Iterable[Row]) -> Row | None:
        """Return the SHOW row of exactly this object or binding, or None."""
        if self.filling and target.binding:
            return self.filling.find_row(target.binding, rows)
        return next((row for row in rows if self.matches_row(target, row)), None)

    def matches_row(self, target: Target, row: Row) -> bool:
        """Return True if the SHOW row describes exactly this object."""
        columns = (self.database_column, "schema_name")[: self.level.value - 1]
        expected = dict(zip(columns, target.parts[:-1], strict=True))
        if row.get("name") != target.parts[-1] or not all(row.get(c, v) in (v, quote(v)) for c, v in expected.items()):
            return False
        return self.shown_among(row) and target.arguments in (None, observation.parse_argument_types(row))

    def unreadable_reason(self, row: Row) -> str:
        """Return a message if the row is blank because the role cannot read the object, or an empty string."""
        blank = any(row.get(column) in (None, "") for column in self.always_shown)
        return f"SHOW leaves {' and '.join(sorted(self.always_shown))} blank" if blank else ""

    def build_show_parameters(self, target: Target) -> Sql:
        """Build the SHOW PARAMETERS statement for one object."""
        return sql.sql("SHOW PARAMETERS IN {type} {name}", type=target.type, name=target.name)

    def status_columns(self, row: Row) -> dict[str, str]:
        """Return the non-volatile SHOW columns as strings, for the resource status."""
        return {
            key: truncate_middle(str(value), MAX_STATUS_VALUE_BYTES)
            for key, value in sorted(row.items())
            if key not in self.volatile and key not in SESSION_COLUMNS and value not in (None, "", NO_TIMESTAMP)
        }


def _as_recreate_only(field: SpecField) -> SpecField:
    """Mark a managed field, which other kinds can alter, as requiring recreation in this kind."""
    prop = field.property
    return replace(field, property=replace(prop, change=Change.RECREATE, reset=KEEP)) if prop.managed else field


def parent_kinds(kinds: Collection[Kind]) -> tuple[Kind, ...]:
    """Return the kinds that other kinds reference as part of their identity."""
    referenced = {
        field.property.reference.kind
        for kind in kinds
        for field in kind.fields
        if field.property.reference and field.property.change is Change.IDENTITY
    }
    return tuple(kind for kind in kinds if kind.name in referenced)


MAX_STATUS_VALUE_BYTES = 1024
"""Maximum size of a SHOW value in the status, in bytes. A long comment is already in the spec."""

SESSION_COLUMNS = frozenset({"is_default", "is_current"})
"""Columns that describe the querying session instead of the object."""
