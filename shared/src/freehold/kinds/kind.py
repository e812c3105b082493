"""Declaration of a Snowflake kind, from which its CRD, documentation, RBAC, SQL and drift detection are derived."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from enum import Enum
from functools import cached_property
from typing import Any

from freehold import overloads, sql
from freehold.datatypes import InvalidDataType, signature
from freehold.identifiers import InvalidName, check, quote
from freehold.identity import Name, Slot
from freehold.kinds.common import SnowflakeSpec, SnowflakeStatus
from freehold.kinds.content import Content
from freehold.kinds.filling import UNDATED, Filling
from freehold.kinds.names import Level, Names, Parts, Slots, container_of
from freehold.kinds.property import KEEP, Change, Observe, Target
from freehold.kinds.resource import (
    AGE,
    MESSAGE,
    PROVIDER,
    READY,
    REASON,
    SNOWFLAKE_GROUP,
    SYNCED,
    VERSION,
    Column,
    GroupResource,
    Resource,
    Rule,
    plural,
)
from freehold.kinds.spec_fields import SpecField, properties
from freehold.kinds.steps import Clearance, Difference, Step
from freehold.kube.text import shortened
from freehold.observation import Observation, Row
from freehold.sql import Sql


class Domain(Enum):
    """The controller that reconciles a kind. Its Deployment is named `freehold-<domain>`."""

    ACCOUNT = "account"
    SCHEMA = "schema"
    POSTGRES = "postgres"

    def reads(self, other: Domain) -> bool:
        """Return True if this domain's controller reads the resources of `other`.

        Snowflake and PostgreSQL controllers are isolated from each other, except that the account controller
        garbage-collects the claims of all domains.
        """
        return self is Domain.ACCOUNT or (self is Domain.POSTGRES) is (other is Domain.POSTGRES)


AroundAlter = Callable[[Target, Observation, tuple[Difference, ...], tuple[Step, ...]], tuple[Step, ...]]
"""Hook that rewrites an update plan: (target, observation, diffs, planned steps) -> steps to run."""


@dataclass(frozen=True)
class Kind:
    """A Snowflake resource kind and the metadata needed to manage its objects or bindings."""

    spec: type[SnowflakeSpec]
    domain: Domain
    object_type: str
    level: Level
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
    slots: Callable[[Any, str, Mapping[str, Kind]], Slots] | None = None
    ending: type[SnowflakeSpec] = SnowflakeSpec
    filling: Filling | None = None
    privileges: Mapping[str, str] = field(default_factory=dict)
    created_by: str = ""
    moves: Callable[[Slot], tuple[str, Name] | None] = lambda _slot: None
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
    outputs: Mapping[str, Observe] = field(default_factory=dict)
    create_words: str = ""
    introduction: str = ""
    create_prefix: Callable[[Any], Sql | None] | None = None
    companions: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    discriminator: str = ""
    void: Callable[[Any], Collection[str]] = lambda _spec: ()
    around_alter: AroundAlter | None = None
    around_drop: Callable[[Target, tuple[Row, ...]], tuple[Step, ...]] | None = None
    resume: Callable[[Target], Sql] | None = None
    runs_with: Callable[[Target, tuple[Row, ...]], tuple[str, ...]] | None = None
    tied: Callable[[Target, tuple[Row, ...]], str] = lambda _target, _rows: ""
    cleared: str = ""
    clear: Callable[[Target, tuple[Row, ...], Collection[str]], Clearance] | None = None
    surroundings: str = ""
    foundation: Callable[[Target, Any], tuple[str, tuple[str, ...]]] | None = None
    unfit: Mapping[str, str] = field(default_factory=dict)
    after_create: Callable[[Target, Any], tuple[Step, ...]] | None = None
    newborn: Row = field(default_factory=dict)
    content: tuple[Content, ...] = ()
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
    locks_out: Callable[[Difference, str | None], bool] | None = None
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
            Column("DATABASE", f".status.showOutput.{self.database_column}"),
            Column("SCHEMA", ".status.showOutput.schema_name"),
        )[: self.level.value - 1 if self.database_column else 0]
        named_in_full = self.slots or not self.database_column
        return Resource(
            path=GroupResource(SNOWFLAKE_GROUP, VERSION, plural(self.name.lower()), self.name),
            spec=self.spec,
            status=SnowflakeStatus,
            short_names=self.short_names,
            columns=(
                READY,
                SYNCED,
                Column("SNOWFLAKE-NAME", ".status.fullyQualifiedName" if named_in_full else ".spec.name"),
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
        declared = properties(self.spec)
        if self.alterable is None:
            return declared
        return tuple(each if each.attribute in self.alterable else _fixed(each) for each in declared)

    @cached_property
    def redefined(self) -> bool:
        """True if some field can be changed only by CREATE OR ALTER."""
        return any(each.facts.change is Change.REDEFINE for each in self.fields)

    def takes_back(self, spec: SnowflakeSpec) -> bool:
        """Return True if deleting the resource transfers ownership back to our role."""
        return self.filling is not None and self.filling.takes_back(spec)

    def target(self, parts: tuple[str, ...]) -> Target:
        """Return the target for an object that has no argument types."""
        return Target(self.object_type, parts)

    def target_of(self, name: Name | Slot) -> Target:
        """Return the target for the name or binding of an identity."""
        if isinstance(name, Slot):
            return Target(self.object_type, (), slot=name)
        return Target(self.object_type, name.parts, name.arguments)

    def names(self, spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, Kind]) -> Names:
        """Resolve the object name, or the bindings, that a resource manages.

        Raises:
            InvalidName: The name or binding is not valid in Snowflake.
        """
        if self.slots:
            return (yield from self.slots(spec, namespace, kinds))
        parts = yield from self.parts(spec, namespace, kinds)
        try:
            return (Name(parts, signature(self.arguments(spec)) if self.arguments else None),)
        except InvalidDataType as error:
            raise InvalidName(str(error)) from error

    def parts(self, spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, Kind]) -> Parts:
        """Resolve the object's name parts. Referenced resources do not have to be ready.

        Raises:
            InvalidName: A part is not a valid Snowflake name.
        """
        name = check(str(spec.name))  # type: ignore[attr-defined]  # every object kind has a name
        container = yield from container_of(spec, namespace, kinds, depth=self.level.value - 1)
        return (*container, name)

    def show(self, target: Target, *, history: bool = False) -> Sql:
        """Build the SHOW statement for one object or binding. With `history`, it includes dropped objects.

        LIKE is a case-insensitive pattern, so use `find_row` to select the exact row.
        """
        if self.filling and target.slot:
            return self.filling.show(target.slot).query
        if not self.shown_by_name:
            return self.show_all(target)
        shown = sql.sql(
            "SHOW {types}{history} LIKE {pattern}",
            types=self._types,
            history=sql.words(" HISTORY" if history else ""),
            pattern=sql.like(target.parts[-1]),
        )
        return self._in_container(shown, target)

    def show_all(self, target: Target) -> Sql:
        """Build the SHOW statement for all objects of this kind in the target's container."""
        return self._in_container(sql.sql("SHOW {types}", types=self._types), target)

    @property
    def _types(self) -> Sql:
        return sql.words(self.shown_as or plural(self.object_type))

    def _in_container(self, shown: Sql, target: Target) -> Sql:
        if self.level is Level.ACCOUNT:
            return shown
        return sql.sql("{shown} IN {container}", shown=shown, container=self.container(target))

    def container(self, target: Target) -> Sql:
        """Return `ACCOUNT`, `DATABASE <name>` or `SCHEMA <name>` for the target's container."""
        word = sql.words(self.level.name)
        return word if self.level is Level.ACCOUNT else sql.join((word, sql.identifier(*target.parts[:-1])))

    def printed(self, target: Target) -> tuple[str, ...]:
        """Return the values that the SHOW index column may have for the target.

        For an object this is its unqualified name. For a binding the list query defines the values.
        """
        if self.filling and target.slot:
            return self.filling.show(target.slot).names
        return target.parts[-1:]

    def row_of(self, target: Target, rows: Iterable[Row]) -> Row | None:
        """Return the SHOW row of exactly this object or binding, or None."""
        if self.filling and target.slot:
            return self.filling.row(target.slot, rows)
        return next((row for row in rows if self.is_row_of(target, row)), None)

    def is_row_of(self, target: Target, row: Row) -> bool:
        """Return True if the SHOW row describes exactly this object."""
        columns = (self.database_column, "schema_name")[: self.level.value - 1]
        expected = dict(zip(columns, target.parts[:-1], strict=True))
        if row.get("name") != target.parts[-1] or not all(row.get(c, v) in (v, quote(v)) for c, v in expected.items()):
            return False
        return self.shown_among(row) and target.arguments in (None, overloads.shown(row))

    def unreadable(self, row: Row) -> str:
        """Return a message if the row is blank because the role cannot read the object, or an empty string."""
        blank = any(row.get(column) in (None, "") for column in self.always_shown)
        return f"SHOW leaves {' and '.join(sorted(self.always_shown))} blank" if blank else ""

    def show_parameters(self, target: Target) -> Sql:
        """Build the SHOW PARAMETERS statement for one object."""
        return sql.sql("SHOW PARAMETERS IN {type} {name}", type=target.type, name=target.name)

    def stable(self, row: Row) -> dict[str, str]:
        """Return the non-volatile SHOW columns as strings, for the resource status."""
        return {
            key: shortened(str(value), SHOWN)
            for key, value in sorted(row.items())
            if key not in self.volatile and key not in ALWAYS_VOLATILE and value not in (None, "", UNDATED)
        }


def _fixed(field: SpecField) -> SpecField:
    """Mark a managed field, which other kinds can alter, as requiring recreation in this kind."""
    facts = field.facts
    return replace(field, facts=replace(facts, change=Change.RECREATE, reset=KEEP)) if facts.managed else field


def parents_among(kinds: Collection[Kind]) -> tuple[Kind, ...]:
    """Return the kinds that other kinds reference as part of their identity."""
    referred = {
        field.facts.reference for kind in kinds for field in kind.fields if field.facts.change is Change.IDENTITY
    }
    return tuple(kind for kind in kinds if kind.name in referred)


SHOWN = 1024
"""Maximum size of a SHOW value in the status, in bytes. A long comment is already in the spec."""

ALWAYS_VOLATILE = frozenset({"is_default", "is_current"})
"""Columns that describe the querying session instead of the object."""
