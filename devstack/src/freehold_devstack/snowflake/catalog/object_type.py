"""The declaration of an object type. The statements for all types are driven by these declarations."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import TYPE_CHECKING, Protocol

from freehold_devstack.snowflake.catalog.access import OWNERSHIP
from freehold_devstack.snowflake.catalog.grammar import (
    AlterAction,
    Clause,
    CustomClause,
    ObjectProperty,
    PropertyValues,
    Setting,
)
from freehold_devstack.snowflake.catalog.parameters import PARAMETERS
from freehold_devstack.snowflake.catalog.store import CatalogObject
from freehold_devstack.snowflake.sql.parser import KeywordTable, Name, Parser, format_name
from freehold_devstack.snowflake.sql.results import ResultColumn, ResultSet
from freehold_devstack.snowflake.sql.values import Scalar

if TYPE_CHECKING:
    from freehold_devstack.snowflake.catalog.context import Context


@dataclass(frozen=True)
class StatementForm:
    """Summary of a parsed statement, as recorded in the journal.

    Attributes:
        verb: CREATE, ALTER, SHOW and so on.
        kind: The object type, singular or plural.
        name: The object name, qualified as in the statement.
        detail: The variant of the statement, such as "OR REPLACE" or the form of ALTER.
        acts: Whether the statement has side effects although its verb is read-only.
    """

    verb: str
    kind: str = ""
    name: Name = ()
    detail: str = ""
    acts: bool = False

    def __str__(self) -> str:
        return " ".join(filter(None, (self.verb, self.kind, format_name(self.name), self.detail)))


class Statement(Protocol):
    """A parsed statement."""

    @property
    def form(self) -> StatementForm:
        """Summary of the statement, for the journal."""

    def execute(self, context: "Context") -> ResultSet:
        """Run the statement. The caller holds a catalog transaction."""


@dataclass(frozen=True)
class ShowColumn:
    """A column of SHOW.

    Attributes:
        history: Whether the column appears only in SHOW ... HISTORY.
        feature: Edition feature required for the column to appear.
    """

    column: ResultColumn
    value: Callable[["Context", CatalogObject], Scalar]
    history: bool = False
    feature: str | None = None


@dataclass(frozen=True)
class ShowGrammar:
    """The grammar and output of a type's SHOW statement.

    Attributes:
        terse: The columns of SHOW TERSE, or None if TERSE is not supported.
        like, scoped, starts_with, limit, privileges: Whether LIKE, IN, STARTS WITH, LIMIT and WITH PRIVILEGES are
            supported.
        options: Keywords accepted before LIMIT, each with a predicate that filters the objects.
        scope_required: Whether IN is required and must name the direct container.
        names_missing_scope: Whether the error for a missing container includes its name.
        truncates: Whether rows beyond 10,000 are silently dropped instead of causing an error.
        has_user_form: Whether SHOW USER ... is supported. That form omits the built-in rows.
        built_in: Rows for Snowflake's built-in objects. The second cell is the name.
    """

    columns: tuple[ShowColumn, ...]
    terse: tuple[ShowColumn, ...] | None = None
    history: bool = False
    like: bool = True
    scoped: bool = True
    starts_with: bool = False
    limit: bool = False
    privileges: bool = False
    options: tuple[tuple[str, Callable[["Context", CatalogObject], bool]], ...] = ()
    scope_required: bool = False
    names_missing_scope: bool = False
    truncates: bool = False
    has_user_form: bool = False
    built_in: tuple[tuple[Scalar, ...], ...] = ()


Describer = Callable[["Context", CatalogObject], ResultSet]
"""Returns the result of DESCRIBE for an object."""


# --- Privileges, cloning and hooks ---


@dataclass(frozen=True)
class AccessRules:
    """The privileges that statements require on objects of a type, and the visibility rules.

    Attributes:
        grantable: Privileges that can be granted on an object, besides OWNERSHIP.
        create: Privilege on the container required for CREATE. Defaults to CREATE <kind>.
        create_role: System role required for CREATE. If set, privileges are not checked.
        alter: Privilege required for ALTER ... SET.
        describe, show_parameters: Privileges required for DESCRIBE and SHOW PARAMETERS. None accepts any privilege.
        implied: Maps a privilege on the account or the object to the object privileges that it implies.
        self_settings: Settings that users can set and unset on themselves without a privilege.
        visible_to_all: Whether every role can see all objects of the type.
        visible_with: Account privileges that make all objects of the type visible.
        shown_to: Object privileges, besides OWNERSHIP, with which SHOW lists an object. None accepts any privilege.
        shown_when: Type-specific predicate that decides whether SHOW lists an object.
    """

    grantable: frozenset[str] = frozenset()
    create: str = ""
    create_role: str | None = None
    alter: str = OWNERSHIP
    describe: str | None = OWNERSHIP
    show_parameters: str | None = None
    implied: Mapping[str, frozenset[str]] = field(default_factory=dict)
    self_settings: frozenset[str] = frozenset()
    visible_to_all: bool = False
    visible_with: tuple[str, ...] = ()
    shown_to: frozenset[str] | None = None
    shown_when: Callable[["Context", CatalogObject], bool] | None = None


def _always_clonable(_obj: CatalogObject) -> bool:
    return True


def _default_before_clone(_context: "Context", _source: CatalogObject, _specified: PropertyValues) -> None:
    return None


def _default_after_clone(_context: "Context", copy: CatalogObject, _copies: Mapping[int, int]) -> CatalogObject:
    return copy


@dataclass(frozen=True)
class CloneRules:
    """The behavior of CLONE and LIKE for a type.

    Attributes:
        clone_privilege: Privilege on the source required for CREATE ... CLONE. None if CLONE is not supported.
        is_clonable: Returns whether an object can be cloned, directly or with its container.
        before_clone: Runs additional checks on the source, given the statement's clause values.
        after_clone: Returns the final record of an object cloned with its container, given a map from source IDs to
            copy IDs.
        like: Returns the properties that CREATE ... LIKE copies. None if LIKE is not supported.
    """

    clone_privilege: str | None = None
    is_clonable: Callable[[CatalogObject], bool] = _always_clonable
    before_clone: Callable[["Context", CatalogObject, PropertyValues], None] = _default_before_clone
    after_clone: Callable[["Context", CatalogObject, Mapping[int, int]], CatalogObject] = _default_after_clone
    like: Callable[[CatalogObject], PropertyValues] | None = None


def _default_normalize(_context: "Context", draft: CatalogObject, _specified: frozenset[str]) -> CatalogObject:
    return draft


def _no_op(_context: "Context", _obj: CatalogObject) -> None:
    return None


def _default_after_rename(_context: "Context", _old: CatalogObject, _new: CatalogObject) -> None:
    return None


def _default_before_owner_change(_context: "Context", obj: CatalogObject) -> CatalogObject:
    return obj


@dataclass(frozen=True)
class LifecycleHooks:
    """Type-specific hooks that run when an object is created, changed or dropped.

    Attributes:
        normalize: Validates and completes a record before it is stored. It receives the names of the settings in the
            statement, and any of OR REPLACE, OR ALTER, CLONE and LIKE that the statement uses.
        before_or_alter: Can reject CREATE OR ALTER of an existing object.
        after_rename: Receives the old and the new record.
        before_owner_change: Returns the record to store for a new owner, or rejects the transfer.
        check_writable: Can reject changes to the object's contents.
        before_drop: Runs before DROP, and can reject it.
        before_drop_restrict: Runs additional checks for DROP ... RESTRICT.
        before_replace: Runs before CREATE OR REPLACE drops the old object. None uses `before_drop`.
    """

    normalize: Callable[["Context", CatalogObject, frozenset[str]], CatalogObject] = _default_normalize
    after_create: Callable[["Context", CatalogObject], None] = _no_op
    before_or_alter: Callable[["Context", CatalogObject], None] = _no_op
    after_rename: Callable[["Context", CatalogObject, CatalogObject], None] = _default_after_rename
    before_owner_change: Callable[["Context", CatalogObject], CatalogObject] = _default_before_owner_change
    check_writable: Callable[["Context", CatalogObject], None] = _no_op
    before_drop: Callable[["Context", CatalogObject], None] = _no_op
    before_drop_restrict: Callable[["Context", CatalogObject], None] = _no_op
    before_replace: Callable[["Context", CatalogObject], None] | None = None


# --- Declaration ---


@dataclass(frozen=True)
class ObjectType:
    """The declaration of an object type.

    Attributes:
        kind, plural: The SQL keywords, such as "DATABASE" and "DATABASES".
        aliases: (singular, plural) synonyms that all statements except CREATE accept.
        container: Kind of the containing object.
        namespace: The set in which names must be unique within a container. Defaults to the kind.
        granted_as: The kind in SHOW GRANTS. Defaults to the kind with underscores.
        noun: The uppercase noun in error messages. Defaults to the kind.
        title: The noun in status messages. Defaults to the capitalized kind.
        qualified: Whether status messages use the fully qualified name.
        overload: Returns the argument types from the signature's properties. None if the type has no overloads.
        feature: Edition feature that the type requires.
        modifiers: Clauses between CREATE and the kind.
        signature: Parses the input directly after the name in CREATE.
        clauses: Clauses after the name.
        required: Properties that clauses must set, unless CREATE uses CLONE or LIKE.
        sources: Properties that name another source for the object. CREATE OR ALTER rejects them.
        parameters: Names of the parameters that can be set on an object.
        comma_separated: Settings that CREATE also accepts with commas between them.
        parameters_in_create: Whether CREATE can set parameters. If not, only ALTER and CREATE OR ALTER can.
        alter_parts: Clauses that ALTER accepts after the settings or on their own.
        actions: Type-specific forms of ALTER.
        or_replace, or_alter, if_not_exists, renames, swaps, cascades, taggable: Whether the corresponding syntax is
            supported.
        moves: Whether RENAME can move an object to another container.
        restorable: Whether UNDROP is supported.
        undrop_days: Fixed number of days during which UNDROP works, and only in the current schema. None uses the
            retention time.
        tagged_at_creation: Whether CREATE accepts TAG for a taggable type.
        copies_grants: Whether CREATE accepts COPY GRANTS.
        describe: Implements DESCRIBE. None if DESCRIBE is not supported.
        describe_forms: Keywords accepted after the name in DESCRIBE, each with its implementation.
        extra_describes, extra_shows: Parsers of additional DESCRIBE and SHOW statements, by the keywords after the
            verb.
        relation: Whether SHOW OBJECTS lists the type.
    """

    kind: str
    plural: str
    show: ShowGrammar
    aliases: tuple[tuple[str, str], ...] = ()
    container: str = "ACCOUNT"
    namespace: str = ""
    granted_as: str = ""
    noun: str = ""
    title: str = ""
    qualified: bool = False
    overload: Callable[[PropertyValues], str] | None = None
    feature: str | None = None
    modifiers: tuple[Clause, ...] = ()
    signature: Callable[[Parser], PropertyValues] | None = None
    clauses: tuple[Clause | CustomClause, ...] = ()
    required: tuple[str, ...] = ()
    properties: tuple[ObjectProperty, ...] = ()
    sources: frozenset[str] = frozenset()
    parameters: tuple[str, ...] = ()
    comma_separated: frozenset[str] = frozenset()
    parameters_in_create: bool = True
    alter_parts: tuple[CustomClause, ...] = ()
    actions: tuple[AlterAction, ...] = ()
    or_replace: bool = True
    or_alter: bool = False
    if_not_exists: bool = True
    renames: bool = True
    moves: bool = True
    swaps: bool = False
    restorable: bool = False
    undrop_days: int | None = None
    cascades: bool = False
    taggable: bool = True
    tagged_at_creation: bool = True
    copies_grants: bool = False
    describe: Describer | None = None
    describe_forms: tuple[tuple[str, Describer], ...] = ()
    extra_describes: tuple[tuple[str, Callable[[Parser], "Statement"]], ...] = ()
    extra_shows: tuple[tuple[str, Callable[[Parser], "Statement"]], ...] = ()
    relation: bool = False
    access: AccessRules = AccessRules()
    cloning: CloneRules = CloneRules()
    lifecycle: LifecycleHooks = LifecycleHooks()

    @property
    def create_privilege(self) -> str:
        """The privilege on the container that CREATE requires."""
        return self.access.create or f"CREATE {self.kind}"

    @property
    def catalog_namespace(self) -> str:
        """The namespace of the type's permanent objects in the catalog."""
        return self.namespace or self.kind

    @property
    def display_name(self) -> str:
        """The type's noun in status messages."""
        return self.title or self.kind.capitalize()

    @property
    def securable(self) -> str:
        """The type's name in SHOW GRANTS."""
        return self.granted_as or self.kind.replace(" ", "_")

    @cached_property
    def settings(self) -> Mapping[str, Setting]:
        """Properties and parameters by name."""
        properties: dict[str, Setting] = {prop.name: prop for prop in self.properties}
        return properties | {name: PARAMETERS[name] for name in self.parameters}

    @cached_property
    def clause_words(self) -> KeywordTable[Clause | CustomClause]:
        """The clauses, by keywords."""
        return KeywordTable({clause.words: clause for clause in self.clauses})

    @cached_property
    def action_words(self) -> KeywordTable[AlterAction]:
        """The type-specific forms of ALTER, by keywords."""
        return KeywordTable({action.words: action for action in self.actions})
