"""The context of a statement: account, session, privileges, time and name resolution."""

import zlib
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from freehold_devstack.snowflake.catalog.access import OWNERSHIP, Authorizer
from freehold_devstack.snowflake.catalog.object_type import ObjectType
from freehold_devstack.snowflake.catalog.object_types import TypeRegistry
from freehold_devstack.snowflake.catalog.parameters import EffectiveValue, effective_value
from freehold_devstack.snowflake.catalog.sessions import Session
from freehold_devstack.snowflake.catalog.store import Catalog, CatalogObject, RecordChange, as_mapping
from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.hints import PrivilegeHints
from freehold_devstack.snowflake.sql.parser import Name, format_name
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


@dataclass(frozen=True)
class AccountIdentity:
    """The names and capabilities of an account.

    Attributes:
        edition: STANDARD, ENTERPRISE or BUSINESS_CRITICAL.
        listings: (global name, share) of each listing that the account can import.
        provided: (kind, fully qualified name) of objects that the emulator cannot create but treats as existing.
        peers: The other accounts of the organization, as ORGANIZATION.ACCOUNT.
        hints: Whether errors name the missing privilege, as Snowflake does since 2026.
    """

    organization: str
    name: str
    locator: str
    region: str
    edition: str = "ENTERPRISE"
    listings: tuple[tuple[str, str], ...] = ()
    provided: frozenset[tuple[str, Name]] = frozenset()
    peers: frozenset[str] = frozenset()
    hints: bool = True

    @property
    def qualified(self) -> str:
        return f"{self.organization}.{self.name}"

    @property
    def names(self) -> frozenset[str]:
        """Accepted account identifiers: the locator and ORGANIZATION-NAME, also with hyphens for underscores."""
        hyphenated = self.name.replace("_", "-")
        return frozenset({self.locator, f"{self.organization}-{self.name}", f"{self.organization}-{hyphenated}"})


@dataclass(frozen=True)
class Context:
    """The state that one statement runs against.

    Attributes:
        now: Milliseconds since the Unix epoch.
        parameters: Session parameters that the client sent for this statement only.
        peers: Catalogs of the other emulated accounts, by ORGANIZATION.ACCOUNT.
        aborted: IDs of users and warehouses whose queries are aborted after the statement. The statement adds them.
        peer_changes: Changes that the statement makes in other accounts, by ORGANIZATION.ACCOUNT.
    """

    types: TypeRegistry
    identity: AccountIdentity
    catalog: Catalog
    session: Session
    now: int
    parameters: Mapping[str, Scalar] = field(default_factory=dict)
    peers: Mapping[str, Catalog] = field(default_factory=dict)
    aborted: set[int] = field(default_factory=set)
    peer_changes: dict[str, list[RecordChange]] = field(default_factory=dict)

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
        if object_id is None:
            return None
        obj = self.catalog[object_id]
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
            return self.resolve(container_type, name[:-1], verb)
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
        if obj is not None and obj.kind != object_type.kind:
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
        """Like `resolve`, but also accept a kind that the emulator does not implement. Such objects are always missing."""
        if kind not in self.types:
            raise self.missing(kind, format_name(name))
        return self.resolve(self.types[kind], name, verb)

    def require_provided(self, kind: str, name: Name) -> None:
        """Raise 002003 unless the seed provides this object of a kind that the emulator cannot create."""
        if (kind, name) not in self.identity.provided:
            raise self.missing(kind, format_name(name))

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
        """Return the retention time in days: at most 1 for a transient object, 0 for a database created from a share."""
        if obj.properties.get("ORIGIN"):
            return 0
        days = int(self.parameter(obj, "DATA_RETENTION_TIME_IN_DAYS").value or 0)
        return min(days, 1) if obj.properties.get("TRANSIENT") else days

    def is_restorable(self, obj: CatalogObject) -> bool:
        """Return whether a dropped object can still be restored."""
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
