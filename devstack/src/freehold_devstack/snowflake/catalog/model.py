"""The emulator's object model: the context of a statement, and the declarations and registry of object types.

They share a module because they are mutually recursive. The context resolves names by the declarations, and the hooks
of a declaration receive the context.
"""

from __future__ import annotations

import zlib
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Protocol

from freehold_devstack.snowflake.catalog.access import KNOWN_PRIVILEGES, OWNERSHIP, Authorizer
from freehold_devstack.snowflake.catalog.grammar import Clause, CustomClause, ObjectProperty, PropertyValues, Setting
from freehold_devstack.snowflake.catalog.identity import AccountIdentity
from freehold_devstack.snowflake.catalog.metering import WarehouseMeter
from freehold_devstack.snowflake.catalog.parameters import PARAMETERS, EffectiveValue, effective_value
from freehold_devstack.snowflake.catalog.sessions import Session
from freehold_devstack.snowflake.catalog.store import ORIGIN, Catalog, CatalogObject, RecordChange, as_mapping
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.hints import PrivilegeHints
from freehold_devstack.snowflake.sql.parser import KeywordTable, Name, Parser, format_name
from freehold_devstack.snowflake.sql.results import ResultColumn, ResultSet
from freehold_devstack.snowflake.sql.values import Scalar

MILLISECONDS_PER_DAY = 86_400_000
MILLISECONDS_PER_MINUTE = 60_000

_TIMEOUT_PARAMETER = "STATEMENT_TIMEOUT_IN_SECONDS"

BUNDLES = {"2026_06": True, "2026_07": True, "2026_08": False}
"""Behavior change bundles that an account can toggle, and whether each is enabled by default."""

_SESSION_SEPARATOR = "@"
"""Separates the namespace from the session ID in the namespace of a temporary object."""

CURRENT_ATTRIBUTES = {"DATABASE": "database", "SCHEMA": "schema", "WAREHOUSE": "warehouse", "ROLE": "role"}
"""Kinds for which a session has a current object, mapped to the `Session` attribute with its ID."""


# --- Context ---


@dataclass(frozen=True)
class Context:
    """The state that one statement runs against.

    Attributes:
        now: Milliseconds since the Unix epoch.
        parameters: Session parameters that the client sent for this statement only.
        peers: Catalogs of the other emulated accounts, by ORGANIZATION.ACCOUNT.
        meter: The running time of the account's warehouses.
        aborted: IDs of users and warehouses whose queries are aborted after the statement. The statement adds them.
        peer_changes: Changes that the statement makes in other accounts, by ORGANIZATION.ACCOUNT.
        accesses: READ or WRITE, with the full name of each relation that the statement names. The statement adds them.
    """

    types: TypeRegistry
    identity: AccountIdentity
    catalog: Catalog
    session: Session
    now: int
    parameters: Mapping[str, Scalar] = field(default_factory=dict)
    peers: Mapping[str, Catalog] = field(default_factory=dict)
    meter: WarehouseMeter = field(default_factory=WarehouseMeter)
    aborted: set[int] = field(default_factory=set)
    peer_changes: dict[str, list[RecordChange]] = field(default_factory=dict)
    accesses: list[tuple[str, Name]] = field(default_factory=list)

    # --- Access control ---

    @cached_property
    def authorizer(self) -> Authorizer:
        match self.session.secondary:
            case "ALL" if self.session.user is not None:
                # Privileges and database roles granted directly to the user also apply.
                secondary = self.catalog.inherited_roles(self.session.user) | {self.session.user}
            case "ALL" | "NONE":
                secondary = frozenset()
            case roles:
                secondary = frozenset(roles)
        if self.session.roles is not None:
            secondary &= self.session.roles
        return Authorizer(self.catalog, self.session.role, secondary)

    def has_feature(self, feature: str | None) -> bool:
        """Return whether the edition has a feature. All features that the types declare require Enterprise."""
        return feature is None or self.identity.edition != "STANDARD"

    def bundle_enabled(self, name: str) -> bool:
        """Return whether a behavior change bundle is enabled in the account."""
        return bool({**BUNDLES, **as_mapping(self.catalog.account.properties.get("BUNDLES"))}[name])

    def can_see(self, obj: CatalogObject) -> bool:
        """Return whether the object's name resolves for this session."""
        object_type = self.types.get(obj.kind)
        if object_type is not None and object_type.access.visible_to_all:
            return True
        return self._in_session_scope(obj) and self.authorizer.can_see(
            obj, object_type.access.visible_with if object_type else ()
        )

    def _in_session_scope(self, obj: CatalogObject) -> bool:
        """Return False if the object is a temporary object of another session."""
        base_namespace, _, session = obj.namespace.partition(_SESSION_SEPARATOR)
        return not session or obj.namespace == self.namespace(base_namespace, temporary=True)

    def namespace(self, base_namespace: str, *, temporary: bool) -> str:
        """Return the catalog namespace. Each session has a separate one for its temporary objects."""
        return f"{base_namespace}{_SESSION_SEPARATOR}{self.session.id}" if temporary else base_namespace

    def is_temporary(self, obj: CatalogObject) -> bool:
        """Return whether the object is in the temporary namespace of a session."""
        return _SESSION_SEPARATOR in obj.namespace

    def is_self(self, obj: CatalogObject) -> bool:
        """Return whether the object is the session's user."""
        return obj.id == self.session.user

    def is_listed(self, obj: CatalogObject) -> bool:
        """Return whether SHOW lists the object. Some types require more than visibility."""
        rights = self.types[obj.kind].access
        if rights.shown_when is not None:
            return rights.shown_when(self, obj)
        if not self.can_see(obj):
            return False
        if rights.shown_to is None or self.authorizer.is_always_visible(obj, rights.visible_with):
            return True
        return any(self.authorizer.has_privilege(privilege, obj) for privilege in (OWNERSHIP, *rights.shown_to))

    def require(self, privilege: str, obj: CatalogObject, *, primary_only: bool = False) -> None:
        """Raise 003001 unless an active role has the privilege. CREATE checks only the primary role."""
        implying = self.implying_privileges(privilege, obj)
        if not (
            any(self.authorizer.has_privilege(each, obj, primary_only=primary_only) for each in (privilege, *implying))
            or self.authorizer.has_account_privilege(*implying, primary_only=primary_only)
        ):
            raise self.insufficient(privilege, obj)

    def implying_privileges(self, privilege: str | None, obj: CatalogObject) -> list[str]:
        """Return the privileges, on the object or the account, that imply this privilege."""
        implied = self.types[obj.kind].access.implied if obj.kind in self.types else {}
        return [implying for implying, implied_privileges in implied.items() if privilege in implied_privileges]

    def insufficient(self, privilege: str, obj: CatalogObject) -> SqlError:
        if obj.parent is None:
            name = path = self.identity.locator
        else:
            name, path = format_name((obj.name,)), self.format_path(obj)
        noun = self._noun(obj.kind)
        return errors.insufficient(noun, name, self._hints.for_privilege(privilege, noun, path))

    def has_role(self, role: str, *, primary_only: bool = False) -> bool:
        """Return whether a system role is active. CREATE checks only the primary role and the roles it inherits."""
        system_role = self.catalog.find("ROLE", role)
        active = self.authorizer.primary_roles if primary_only else self.authorizer.roles
        return system_role is not None and system_role.id in active

    def require_role(self, role: str, *, primary_only: bool = False) -> None:
        """Raise 003001 unless `has_role` is true for the system role."""
        if not self.has_role(role, primary_only=primary_only):
            raise errors.insufficient("ACCOUNT", self.identity.locator)

    def require_writable(self, container: CatalogObject) -> None:
        """Raise an error if the container or one of its ancestors is read-only."""
        for ancestor in self.catalog.lineage(container):
            if ancestor.kind in self.types:
                self.types[ancestor.kind].lifecycle.check_writable(self, ancestor)

    def require_readable(self, container: CatalogObject) -> None:
        """Raise an error if the contents of a container are not available, such as those of a withdrawn share."""
        if container.kind in self.types:
            self.types[container.kind].lifecycle.check_readable(self, container)

    # --- Name resolution ---

    def format_path(self, obj: CatalogObject) -> str:
        return format_name(self.catalog.path(obj)) + ("" if obj.overload is None else f"({obj.overload})")

    def display_name(self, obj: CatalogObject) -> str:
        """Return the object's name as it appears in a status message."""
        return self.format_path(obj) if self.types[obj.kind].qualified else obj.name

    def missing(self, kind: str, name: str) -> SqlError:
        noun = self._noun(kind)
        return errors.missing(noun, name, self._hints.for_visibility(noun, name))

    def missing_in(self, container: CatalogObject, kind: str, name: str, overload: str | None = None) -> SqlError:
        """Return error 002003 for a name in a container. `overload` holds the argument types of a function."""
        qualifiers = () if container.parent is None else self.catalog.path(container)
        signature = "" if overload is None else f"({overload})"
        return self.missing(kind, format_name((*qualifiers, name)) + signature)

    def _noun(self, kind: str) -> str:
        """Return the noun that error messages use for a kind."""
        return (self.types[kind].noun if kind in self.types else "") or kind

    @property
    def _hints(self) -> PrivilegeHints:
        role = self.catalog[self.session.role].name if self.identity.hints else None
        return PrivilegeHints(role, self.identity.locator)

    def current(self, kind: str) -> CatalogObject | None:
        """Return the session's current object of a kind, or None if it is unset, dropped or not visible."""
        object_id: int | None = getattr(self.session, CURRENT_ATTRIBUTES[kind])
        # The CREATE that made the object current may have been rolled back.
        if object_id is None or (obj := self.catalog.get(object_id)) is None:
            return None
        return obj if self.catalog.is_live(obj) and self.can_see(obj) else None

    def current_name(self, kind: str) -> str | None:
        """Return the result of CURRENT_<kind>(). The primary role is returned even if it was dropped."""
        obj = self.catalog[self.session.role] if kind == "ROLE" else self.current(kind)
        return None if obj is None else obj.name

    def container(self, object_type: ObjectType, name: Name, verb: str) -> CatalogObject:
        """Return the container that qualifies the name, or the session's current one for an unqualified name.

        Raises:
            SqlError: 000002 if the edition lacks the type, 002003 for the first missing ancestor, 090105 or 090106 if
                there is no current database or schema.
        """
        if not self.has_feature(object_type.feature):
            raise errors.unsupported(object_type.kind)
        if object_type.container == "ACCOUNT":
            return self.catalog.account
        container_type = self.types[object_type.container]
        if len(name) > 1:
            container = self.resolve(container_type, name[:-1], verb)
            self.require_readable(container)
            return container
        if (current := self.current(container_type.kind)) is None:
            raise errors.no_current(container_type.kind, f"{verb} {object_type.kind}")
        return current

    def lookup(
        self, object_type: ObjectType, name: str, container: CatalogObject, overload: str | None = None
    ) -> CatalogObject | None:
        """Return the object with this name in a container, or None if it is missing or not visible.

        Raises:
            SqlError: 999999 if an object of another kind has the name.
        """
        obj = self._find(object_type.catalog_namespace, name, container, overload)
        if obj is not None and obj.kind != object_type.kind and not object_type.abstract:
            raise errors.wrong_kind(obj.kind, object_type.kind)
        return obj

    def _find(
        self, base_namespace: str, name: str, container: CatalogObject, overload: str | None = None
    ) -> CatalogObject | None:
        """Return the visible object with this name, of any kind. A temporary object hides a permanent one."""
        for temporary in (True, False):
            namespace = self.namespace(base_namespace, temporary=temporary)
            obj = self.catalog.find(namespace, name, container.id, overload)
            if obj is not None:
                return obj if self.can_see(obj) else None
        return None

    def resolve(self, object_type: ObjectType, name: Name, verb: str, overload: str | None = None) -> CatalogObject:
        """Return the visible object with this name.

        Raises:
            SqlError: 002003 for the object or its first missing ancestor, or an error of `lookup`.
        """
        container = self.container(object_type, name, verb)
        obj = self.lookup(object_type, name[-1], container, overload)
        if obj is None:
            raise self.missing_in(container, object_type.kind, name[-1], overload)
        return obj

    def resolve_relation(self, name: Name, verb: str, noun: str = "OBJECT") -> CatalogObject:
        """Like `resolve`, for a table, view or other relation.

        Args:
            noun: The noun to use in the error message.
        """
        table = self.types["TABLE"]
        container = self.container(table, name, verb)
        obj = self._find(table.catalog_namespace, name[-1], container)
        if obj is None:
            raise self.missing_in(container, noun, name[-1])
        return obj

    def resolve_reference(self, kind: str, name: Name, verb: str) -> CatalogObject:
        """Like `resolve`, but also accept a kind that is not emulated. Such objects are always missing."""
        if kind not in self.types:
            raise self.missing(kind, format_name(name))
        return self.resolve(self.types[kind], name, verb)

    def visible_warehouse(self, name: str) -> CatalogObject | None:
        """Return the warehouse with this exact name, or None if it is missing or not visible."""
        warehouse = self.catalog.find("WAREHOUSE", name)
        return warehouse if warehouse is not None and self.can_see(warehouse) else None

    def use_warehouse(self) -> None:
        """Run the statement in the session's warehouse, which resumes if it is suspended.

        Raises:
            SqlError: 000606 if the session has no warehouse, or if it is suspended and does not resume automatically.
        """
        warehouse = self.current("WAREHOUSE")
        if warehouse is None:
            raise errors.no_warehouse()
        if self.meter.state(warehouse, self.now) == "SUSPENDED" and not warehouse.properties["AUTO_RESUME"]:
            raise errors.no_warehouse()
        self.meter.query(warehouse, self.now)

    def require_provided(self, kind: str, name: Name) -> None:
        """Raise 002003 unless the seed provides this object of a kind that the emulator cannot create."""
        if (kind, name) not in self.identity.provided:
            raise self.missing(kind, format_name(name))

    @property
    def user_name(self) -> str | None:
        """The name of the session's user, or None if the session has no user."""
        return None if self.session.user is None else self.catalog[self.session.user].name

    def owner_name(self, obj: CatalogObject) -> str:
        """Return the owner as SHOW prints it: empty for system objects."""
        return "" if obj.owner is None else self.catalog[obj.owner].name

    def is_current(self, obj: CatalogObject) -> bool:
        return obj.dropped_on is None and getattr(self.session, CURRENT_ATTRIBUTES[obj.kind]) == obj.id

    def simulated_metric(self, obj: CatalogObject, metric: str, high: int) -> int:
        """Return a pseudorandom number in [0, `high`) that changes once per minute of the emulator's clock."""
        return zlib.crc32(f"{obj.id} {metric} {self.now // MILLISECONDS_PER_MINUTE}".encode()) % high

    # --- Parameters ---

    def parameter(self, obj: CatalogObject, name: str) -> EffectiveValue:
        """Return the effective value of a parameter for an object."""
        return effective_value(self.catalog, obj, name)

    def retention(self, obj: CatalogObject) -> int:
        """Return the retention time in days: at most 1 for a transient object, 0 for a database from a share."""
        if obj.properties.get(ORIGIN):
            return 0
        days = int(self.parameter(obj, "DATA_RETENTION_TIME_IN_DAYS").value or 0)
        return min(days, 1) if obj.properties.get("TRANSIENT") else days

    def is_restorable(self, obj: CatalogObject) -> bool:
        """Return whether a dropped object can still be restored."""
        if obj.properties.get("HYBRID"):
            return False
        days = self.types[obj.kind].undrop_days if obj.kind in self.types else None
        retention_ms = (self.retention(obj) if days is None else days) * MILLISECONDS_PER_DAY
        return obj.dropped_on is not None and self.now < obj.dropped_on + retention_ms

    def statement_timeout(self) -> float | None:
        """Return the lower of the session and warehouse timeouts in seconds, ignoring 0. None means no timeout."""
        limits = [self.session_parameter(_TIMEOUT_PARAMETER).value]
        if (warehouse := self.current("WAREHOUSE")) is not None:
            limits.append(self.parameter(warehouse, _TIMEOUT_PARAMETER).value)
        return min((float(limit) for limit in limits if limit), default=None)

    def session_parameter(self, name: str) -> EffectiveValue:
        """Return the effective value of a session parameter. Precedence: statement, session, user, account, default."""
        if name in self.parameters:
            return EffectiveValue(self.parameters[name], "SESSION")
        if name in self.session.parameters:
            return EffectiveValue(self.session.parameters[name], "SESSION")
        scope = self.catalog.account if self.session.user is None else self.catalog[self.session.user]
        return effective_value(self.catalog, scope, name)


# --- Statements ---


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

    def execute(self, context: Context) -> ResultSet:
        """Run the statement. The caller holds a catalog transaction."""


@dataclass(frozen=True)
class ShowColumn:
    """A column of SHOW.

    Attributes:
        history: Whether the column appears only in SHOW ... HISTORY.
        feature: Edition feature required for the column to appear.
    """

    column: ResultColumn
    value: Callable[[Context, CatalogObject], Scalar]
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
        in_account: Whether a type of the account accepts IN ACCOUNT, which has no effect. It is not documented.
        scope_required: Whether IN is required and must name the direct container.
        names_missing_scope: Whether the error for a missing container includes its name.
        truncates: Whether rows beyond 10,000 are silently dropped instead of causing an error.
        subsets: Keywords accepted before the type, as in SHOW USER FUNCTIONS, each with a predicate that filters the
            objects. These forms omit the built-in rows.
        built_in: Rows for Snowflake's built-in objects. The second cell is the name.
        only: Selects the objects that are listed. None selects all.
        also: Other kinds that are listed, each with a property that its listed objects have.
        as_resource: Returns the JSON of an object for SHOW AS RESOURCE. None if that form is not supported.
    """

    columns: tuple[ShowColumn, ...]
    terse: tuple[ShowColumn, ...] | None = None
    history: bool = False
    like: bool = True
    scoped: bool = True
    starts_with: bool = False
    limit: bool = False
    privileges: bool = False
    options: tuple[tuple[str, Callable[[Context, CatalogObject], bool]], ...] = ()
    in_account: bool = False
    scope_required: bool = False
    names_missing_scope: bool = False
    truncates: bool = False
    subsets: tuple[tuple[str, Callable[[CatalogObject], bool]], ...] = ()
    built_in: tuple[tuple[Scalar, ...], ...] = ()
    only: Callable[[CatalogObject], bool] | None = None
    also: tuple[tuple[str, str], ...] = ()
    as_resource: Callable[[Context, CatalogObject], str] | None = None


Describer = Callable[[Context, CatalogObject], ResultSet]
"""Returns the result of DESCRIBE for an object."""


AlterHandler = Callable[[Context, CatalogObject], ResultSet | None]
"""Applies a change to an object. Returning None yields the default success result."""


@dataclass(frozen=True)
class AlterAction:
    """A type-specific form of ALTER.

    Attributes:
        words: The keywords after the object name.
        parse: Parses the input after the keywords.
        privilege: Required privilege on the object. None if the handler checks privileges itself.
    """

    words: str
    parse: Callable[[Parser], AlterHandler]
    privilege: str | None = OWNERSHIP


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
        described_with: Account privileges that allow DESCRIBE without any privilege on the object.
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
    described_with: tuple[str, ...] = ()
    show_parameters: str | None = None
    implied: Mapping[str, frozenset[str]] = field(default_factory=dict)
    self_settings: frozenset[str] = frozenset()
    visible_to_all: bool = False
    visible_with: tuple[str, ...] = ()
    shown_to: frozenset[str] | None = None
    shown_when: Callable[[Context, CatalogObject], bool] | None = None


def _always_clonable(_obj: CatalogObject) -> bool:
    return True


def _default_before_clone(_context: Context, _source: CatalogObject, _specified: PropertyValues) -> None:
    return None


def _default_after_clone(_context: Context, copy: CatalogObject, _copies: Mapping[int, int]) -> CatalogObject:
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
    before_clone: Callable[[Context, CatalogObject, PropertyValues], None] = _default_before_clone
    after_clone: Callable[[Context, CatalogObject, Mapping[int, int]], CatalogObject] = _default_after_clone
    like: Callable[[CatalogObject], PropertyValues] | None = None


def _default_normalize(_context: Context, draft: CatalogObject, _specified: frozenset[str]) -> CatalogObject:
    return draft


def _no_op(_context: Context, _obj: CatalogObject) -> None:
    return None


def _default_after_rename(_context: Context, _old: CatalogObject, _new: CatalogObject) -> None:
    return None


def _default_before_owner_change(_context: Context, obj: CatalogObject) -> CatalogObject:
    return obj


@dataclass(frozen=True)
class LifecycleHooks:
    """Type-specific hooks that run when an object is created, changed or dropped.

    Attributes:
        normalize: Validates and completes a record before it is stored. It receives the names of the settings in the
            statement, and any of OR REPLACE, OR ALTER, CLONE and LIKE that the statement uses.
        before_or_alter: Can reject CREATE OR ALTER of an existing object.
        before_unset: Can reject ALTER ... UNSET of properties.
        after_rename: Receives the old and the new record.
        before_owner_change: Returns the record to store for a new owner, or rejects the transfer.
        before_bulk_owner_change: Runs for each object before GRANT OWNERSHIP ON ALL transfers the first.
        check_writable: Can reject changes to the object's contents.
        check_readable: Raises if the objects in this container cannot be listed or resolved.
        before_drop: Runs before DROP, and can reject it.
        before_drop_restrict: Runs additional checks for DROP ... RESTRICT.
        before_drop_unforced: Runs additional checks unless DROP ends with FORCE. None if FORCE is not supported.
        before_replace: Runs before CREATE OR REPLACE drops the old object. None uses `before_drop`.
    """

    normalize: Callable[[Context, CatalogObject, frozenset[str]], CatalogObject] = _default_normalize
    after_create: Callable[[Context, CatalogObject], None] = _no_op
    before_or_alter: Callable[[Context, CatalogObject], None] = _no_op
    before_unset: Callable[[Context, CatalogObject], None] = _no_op
    before_bulk_owner_change: Callable[[Context, CatalogObject], None] = _no_op
    after_rename: Callable[[Context, CatalogObject, CatalogObject], None] = _default_after_rename
    before_owner_change: Callable[[Context, CatalogObject], CatalogObject] = _default_before_owner_change
    check_writable: Callable[[Context, CatalogObject], None] = _no_op
    check_readable: Callable[[Context, CatalogObject], None] = _no_op
    before_drop: Callable[[Context, CatalogObject], None] = _no_op
    before_drop_restrict: Callable[[Context, CatalogObject], None] = _no_op
    before_drop_unforced: Callable[[Context, CatalogObject], None] | None = None
    before_replace: Callable[[Context, CatalogObject], None] | None = None


# --- Declaration ---


@dataclass(frozen=True)
class ObjectType:
    """The declaration of an object type.

    Attributes:
        kind, plural: The SQL keywords, such as "DATABASE" and "DATABASES".
        abstract: Whether the type matches all types of its namespace. It has no objects of its own, and no CREATE.
        container: Kind of the containing object.
        namespace: The set in which names must be unique within a container. Defaults to the kind.
        granted_as: The kind in SHOW GRANTS. Defaults to the kind with underscores.
        noun: The uppercase noun in error messages. Defaults to the kind.
        title: The noun in status messages. Defaults to the capitalized kind.
        qualified: Whether status messages use the fully qualified name.
        overload: Returns the argument types from the signature's properties. None if the type has no overloads.
        feature: Edition feature that the type requires.
        variants: Other keywords for the kind, such as HYBRID TABLE, each with the declaration that CREATE then uses.
            SHOW uses it if it has its own plural.
        modifiers: Clauses between CREATE and the kind.
        signature: Parses the input directly after the name in CREATE.
        clauses: Clauses after the name.
        required: Properties that clauses must set, unless CREATE uses CLONE or LIKE.
        sources: Properties that name another source for the object. CREATE OR ALTER rejects them.
        parameters: Names of the parameters that can be set on an object.
        comma_separated: Settings that CREATE also accepts with commas between them. None means all.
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
        extra_comments: Parsers of additional COMMENT statements, by the keywords after ON. The second argument is
            True for IF EXISTS.
        table_parameters: Returns the rows of SHOW PARAMETERS IN TABLE besides those of `parameters`.
        relation: Whether SHOW OBJECTS lists the type.
        subtype_of: The kind, such as TABLE, whose SHOW also lists the objects.
        supertype_alters: Leading keywords of the forms of ALTER TABLE or ALTER VIEW that accept a subtype's objects.
        supertype_drops: Whether DROP TABLE and UNDROP TABLE accept a subtype's objects.
    """

    kind: str
    plural: str
    show: ShowGrammar
    abstract: bool = False
    container: str = "ACCOUNT"
    namespace: str = ""
    granted_as: str = ""
    noun: str = ""
    title: str = ""
    qualified: bool = False
    overload: Callable[[PropertyValues], str] | None = None
    feature: str | None = None
    variants: tuple[tuple[str, ObjectType], ...] = ()
    modifiers: tuple[Clause, ...] = ()
    signature: Callable[[Parser], PropertyValues] | None = None
    clauses: tuple[Clause | CustomClause, ...] = ()
    required: tuple[str, ...] = ()
    properties: tuple[ObjectProperty, ...] = ()
    sources: frozenset[str] = frozenset()
    parameters: tuple[str, ...] = ()
    comma_separated: frozenset[str] | None = frozenset()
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
    extra_describes: tuple[tuple[str, Callable[[Parser], Statement]], ...] = ()
    extra_shows: tuple[tuple[str, Callable[[Parser], Statement]], ...] = ()
    extra_comments: tuple[tuple[str, Callable[[Parser, bool], Statement]], ...] = ()
    table_parameters: Callable[[CatalogObject], list[tuple[Scalar, ...]]] | None = None
    relation: bool = False
    subtype_of: str = ""
    supertype_alters: tuple[str, ...] = ()
    supertype_drops: bool = False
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


class TypeRegistry(Mapping[str, ObjectType]):
    """The object types by kind, with keyword tables for their names, privileges, modifiers and extra statements."""

    def __init__(self, declared: Iterable[ObjectType]) -> None:
        self._by_kind = {object_type.kind: object_type for object_type in declared}
        types = self._by_kind.values()
        privileges = {privilege: privilege for each in types for privilege in each.access.grantable}
        self.privileges = KeywordTable(privileges)
        self.grantable = KeywordTable({**privileges, **{privilege: privilege for privilege in KNOWN_PRIVILEGES}})
        self.modifiers = KeywordTable({clause.words: clause.words for each in types for clause in each.modifiers})
        self.extra_shows = KeywordTable(dict(extra for each in types for extra in each.extra_shows))
        self.extra_describes = KeywordTable(dict(extra for each in types for extra in each.extra_describes))
        self.extra_comments = KeywordTable(dict(extra for each in types for extra in each.extra_comments))
        self.subset_shows = KeywordTable(
            {f"{words} {each.plural}": (each, words) for each in types for words, _ in each.show.subsets}
        )
        self._words = {
            (plural, creating): self._build_keywords(plural=plural, creating=creating)
            for plural in (False, True)
            for creating in (False, True)
        }

    def __getitem__(self, kind: str) -> ObjectType:
        return self._by_kind[kind]

    def __iter__(self) -> Iterator[str]:
        return iter(self._by_kind)

    def __len__(self) -> int:
        return len(self._by_kind)

    def _build_keywords(self, *, plural: bool, creating: bool) -> KeywordTable[ObjectType]:
        named = [(each.kind, each) for each in self.values() if not (creating and each.abstract)]
        if plural or creating:
            named = [*(variant for each in self.values() for variant in each.variants), *named]
        return KeywordTable({each.plural if plural else words: each for words, each in named})

    def at_type(self, parser: Parser) -> bool:
        """Return whether the next tokens name an object type."""
        return parser.at_any(self._words[False, False])

    def parse(self, parser: Parser, *, plural: bool, creating: bool) -> ObjectType | None:
        """Parse an object type, or return None if none comes next. The longest match wins."""
        return parser.accept_any(self._words[plural, creating])
