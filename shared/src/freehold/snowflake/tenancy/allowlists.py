"""Authorization against the allow-lists of a ProviderConfig and the installation's privileged roles.

An empty list allows everything to the ProviderConfig's own namespace, which holds the credentials anyway, and nothing
to any other. A denial omits the entries of the list, to protect other tenants.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cache, cached_property, lru_cache

from pydantic.alias_generators import to_snake

from freehold.api.access import WILDCARD, Operation, matches
from freehold.api.common import ResourceRef
from freehold.api.reasons import Reason
from freehold.base.identifiers import InvalidName, join_exact, qualified, split_exact
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.references import Scope
from freehold.snowflake.model.touched import TouchedObject
from freehold.snowflake.provider.config import ProviderConfigSpec
from freehold.snowflake.sql.privileges import PRIVILEGED_ROLES
from freehold.snowflake.tenancy.request import AccessRequest, RequiredOperation, depth_of, field_path

LIST_BY_TYPE: Mapping[str, str] = {
    "DATABASE": "allowedDatabases",
    "ROLE": "allowedRoles",
    "USER": "allowedUsers",
    "WAREHOUSE": "allowedWarehouses",
    "INTEGRATION": "allowedIntegrations",
    "SHARE": "allowedShares",
    "ACCOUNT": "allowedAccounts",
    **dict.fromkeys(("INBOUND SHARE", "LISTING"), "allowedInboundShares"),
    **dict.fromkeys(("PRIMARY DATABASE", "PRIMARY FAILOVER GROUP", "PRIMARY CONNECTION"), "allowedReplicaSources"),
    **dict.fromkeys(
        (
            *("APPLICATION", "COMPUTE POOL", "CONNECTION", "EXTERNAL VOLUME", "FAILOVER GROUP", "NETWORK POLICY"),
            *("RESOURCE MONITOR", "SNOWFLAKE INTELLIGENCE"),
        ),
        "allowedAccountObjects",
    ),
}
"""The allow-list for each type of object that is not in a database."""

OBJECT_LISTS = ("allowedSchemas", *dict.fromkeys(LIST_BY_TYPE.values()))
"""All fields of a ProviderConfig that list objects."""

ADMINISTRATOR_ROLES = PRIVILEGED_ROLES | {"SYSADMIN", "USERADMIN"}
"""System roles that own the objects and users of other teams."""

_EQUIVALENT_ROLE_BY_GRANT: Mapping[str, str] = {
    "MANAGE GRANTS ON ACCOUNT": "SECURITYADMIN",
    "ALL PRIVILEGES ON ACCOUNT": "ACCOUNTADMIN",
    "IMPERSONATE ON USER": "ACCOUNTADMIN",
    "MODIFY PROGRAMMATIC AUTHENTICATION METHODS ON USER": "ACCOUNTADMIN",
}
"""Grants that are equivalent to a privileged role. Acting or logging in as a user gives all of that user's roles."""

_REASON_BY_LIST: Mapping[str, Reason] = {
    "allowedKinds": Reason.KIND_NOT_ALLOWED,
    "allowedRefNamespaces": Reason.REF_NAMESPACE_NOT_ALLOWED,
    "allowedDatabases": Reason.DATABASE_NOT_ALLOWED,
    "allowedSchemas": Reason.SCHEMA_NOT_ALLOWED,
    "allowedRoles": Reason.ROLE_NOT_ALLOWED,
}


@dataclass(frozen=True, slots=True)
class AccessDenial:
    """A denied request. `rule` names the allow-list, and `entry` is the narrowest entry that it lacks."""

    reason: Reason
    rule: str
    message: str
    entry: str = field(default="", compare=False)


@lru_cache(maxsize=64)
def _parse_names(entries: tuple[str, ...]) -> tuple[frozenset[str], tuple[str, ...], tuple[str, ...]]:
    """Return the entries of an allow-list as a set, the prefixes of those like `TEAM_*`, and the other patterns."""
    patterns = [each.partition(WILDCARD) for each in entries if WILDCARD in each]
    prefixes = tuple(prefix for prefix, _, rest in patterns if not rest)
    return frozenset(entries), prefixes, tuple("".join(each) for each in patterns if each[-1])


class _Names:
    """The entries of an allow-list, indexed so that only unusual patterns are compared one by one."""

    def __init__(self, entries: Sequence[str]) -> None:
        self._exact, self._prefixes, self._patterns = _parse_names(tuple(entries))
        self._matched: dict[str, bool] = {}

    def __contains__(self, name: str) -> bool:
        if name in self._exact or name.startswith(self._prefixes):
            return True
        if name not in self._matched:
            self._matched[name] = any(matches(each, name) for each in self._patterns)
        return self._matched[name]


_attribute_name = cache(to_snake)


@lru_cache(maxsize=32)
def _parse_schemas(entries: tuple[str, ...]) -> tuple[frozenset[tuple[str, ...]], tuple[tuple[str, ...], ...]]:
    """Return the exact names and the patterns of allowedSchemas. Cached, because every request needs them."""
    exact: list[tuple[str, ...]] = []
    patterns: list[tuple[str, ...]] = []
    for entry in entries:
        with suppress(InvalidName):
            if len(parts := split_exact(entry)) <= Scope.DATABASE.value:
                (patterns if WILDCARD in entry else exact).append(parts)
    return frozenset(exact), tuple(patterns)


class _Schemas:
    """The entries of allowedSchemas. An entry without a database applies to all databases."""

    def __init__(self, entries: Sequence[str]) -> None:
        self._exact, self._patterns = _parse_schemas(tuple(entries))
        self._matched: dict[tuple[str, str | None], bool] = {}

    def allows(self, database: str, schema: str | None) -> bool:
        """Return True if the schema is listed. None means every schema that the database can have."""
        if schema is not None and not self._exact.isdisjoint([(schema,), (database, schema)]):
            return True
        if (database, schema) not in self._matched:
            self._matched[database, schema] = any(
                (each[-1] == WILDCARD if schema is None else matches(each[-1], schema))
                and (len(each) == 1 or matches(each[0], database))
                for each in self._patterns
            )
        return self._matched[database, schema]

    @property
    def allows_all(self) -> bool:
        return any(set(each) == {WILDCARD} for each in self._patterns)


@dataclass(frozen=True)
class Permissions:
    """The permissions that a ProviderConfig gives to a namespace for which `allows_namespace` is True.

    Attributes:
        provider: Namespace and name of the ProviderConfig.
        role: Its session role, or None if that is not known yet.
        privileged_roles: The roles that inherit the session role or a privileged role.
        allowed_privileged_roles: The privileged roles that the installation allows.
    """

    spec: ProviderConfigSpec
    provider: tuple[str, str]
    namespace: str
    role: str | None = None
    privileged_roles: Collection[str] = ()
    allowed_privileged_roles: Collection[str] = ()
    _lists: dict[str, _Names] = field(default_factory=dict, compare=False)

    @property
    def is_shared(self) -> bool:
        """True if the namespace is not that of the ProviderConfig."""
        return self.namespace != self.provider[0]

    @cached_property
    def restricts_objects(self) -> bool:
        """True if some list limits the objects."""
        return any(WILDCARD not in self._entries(each) for each in OBJECT_LISTS)

    def check_use(self, kind: str, references: Sequence[ResourceRef]) -> AccessDenial | None:
        """Return the denial of the kind or a reference, or None."""
        if self.spec.allowed_kinds and not self._allows("allowedKinds", kind):
            return self._deny("allowedKinds", "", f"kind {kind}", kind)
        for each in references:
            if each.namespace != self.namespace and not self._allows("allowedRefNamespaces", each.namespace):
                description = f"namespace {each.namespace}"
                return self._deny("allowedRefNamespaces", f"spec.{each.field}", description, each.namespace)
        return None

    def check(self, request: AccessRequest) -> AccessDenial | None:
        """Return the first denial of an object, a role or an operation, or None."""
        return next(self.denials(request), None)

    def denials(self, request: AccessRequest) -> Iterator[AccessDenial]:
        """Yield every denial of an object, a role or an operation."""
        objects = (*request.objects, *filter(None, [request.own_object]))
        acting = request.role if request.role != self.role else None
        if request.reverts_on_delete and (owner := request.role or self.role):
            # After the revert, code that another role could edit would run with this role's privileges.
            objects += (TouchedObject("ROLE", (owner,), "grantTo", "onDelete"),)
        for each in objects:
            yield from self._object_denials(request, each)
        if description := request.inherited_by_all_databases:
            if WILDCARD not in self._entries("allowedDatabases"):
                yield self._deny("allowedDatabases", "spec", f"{description}, which every database inherits,", WILDCARD)
            if not self._schemas.allows_all:
                yield self._deny("allowedSchemas", "spec", f"{description}, which every schema inherits,", WILDCARD)
        # Unlike the other uses of a role, useRole needs an entry in every namespace.
        if acting and not (self.spec.allowed_roles and self._allows("allowedRoles", acting)):
            yield self._deny("allowedRoles", "spec.useRole", f"role {qualified([acting])}", acting)
        roles = [each for each in objects if each.type == "ROLE" and each.verb not in ("use", "observe")]
        roles += [TouchedObject("ROLE", (acting,), "use", "useRole")] if acting else []
        yield from self._installation_denials(request, roles)
        if self.is_shared or self.spec.allowed_operations:
            allowed = self.spec.allowed_operations or ()
            required = (*request.operations(self.role), *self._privileged_operations(request, roles))
            yield from (self._deny_operation(each) for each in required if each.operation not in allowed)

    def _object_denials(self, request: AccessRequest, touched: TouchedObject) -> Iterator[AccessDenial]:
        path, name = field_path(touched), touched.name
        if touched.type != "DATABASE" and (touched.type in LIST_BY_TYPE or depth_of(touched) == 1):
            rule = LIST_BY_TYPE.get(touched.type, "allowedAccountObjects")
            is_own_role = (touched.type, name) == ("ROLE", (self.role,)) and not self.is_shared
            if not is_own_role and not self._allows(rule, ".".join(name)):
                yield self._deny(rule, path, f"{touched.type.lower()} {qualified(name)}", ".".join(name))
            return
        if not self._allows("allowedDatabases", name[0]):
            yield self._deny("allowedDatabases", path, f"database {qualified(name[:1])}", name[0])
        # A database role can hold privileges on every schema of its database.
        changes = touched.verb in ("attachTo", "grantOn") and not request.grants_only_usage(touched)
        if touched.type == "DATABASE ROLE" or (touched.type == "DATABASE" and changes):
            if not self._schemas.allows(name[0], None):
                description = f"{touched.type.lower()} {qualified(name)}, which reaches every schema of the database,"
                yield self._deny("allowedSchemas", path, description, f"{join_exact(name[:1])}.*")
        elif len(name) > 1 and not self._schemas.allows(name[0], name[1]):
            yield self._deny("allowedSchemas", path, f"schema {qualified(name[:2])}", join_exact(name[:2]))

    def _privileged_operations(
        self, request: AccessRequest, roles: Sequence[TouchedObject]
    ) -> Iterator[RequiredOperation]:
        kind = request.kind
        adds_privileges = isinstance(kind, Kind) and kind.is_grant_rule
        for each in roles:
            (role,), path = each.name, field_path(each)
            if role == self.role:
                # Granting it gives away all its access. Revoking from it could break Freehold for all tenants.
                yield RequiredOperation(
                    Operation.USE_PRIVILEGED_ACCESS, path, f"granting or changing Freehold's role {qualified([role])}"
                )
            elif adds_privileges and each.verb == "grantTo" and each.name not in request.future_owners:
                # It is usual to grant a team's roles to SYSADMIN, and the team gains nothing from it.
                # Ownership differs, because the team's code would run with the privileges of its owner.
                continue
            elif role in ADMINISTRATOR_ROLES or role in self.privileged_roles:
                description = f"role {qualified([role])}, which has the privileges of an administrator,"
                yield RequiredOperation(Operation.USE_PRIVILEGED_ACCESS, path, description)

    def _installation_denials(self, request: AccessRequest, roles: Sequence[TouchedObject]) -> Iterator[AccessDenial]:
        uses = [
            (each.name[0], field_path(each), f"privileged role {qualified(each.name)}")
            for each in roles
            if each.name[0] in PRIVILEGED_ROLES
        ]
        uses += [
            (role, "spec.privileges", f"{grant}, which can be equivalent to privileged role {qualified([role])},")
            for name in map(str, request.bindings)
            for grant, role in _EQUIVALENT_ROLE_BY_GRANT.items()
            if name.startswith(f"{grant} ")
        ]
        for role, path, description in uses:
            if role not in self.allowed_privileged_roles:
                message = (
                    f"{path or 'spec'}: {description} is not allowed by allowedPrivilegedRoles of this installation. "
                    "Use an allowed value, or ask your Freehold administrator to extend the list."
                )
                yield AccessDenial(Reason.PRIVILEGED_ROLE_NOT_ALLOWED, "allowedPrivilegedRoles", message, role)

    def _entries(self, rule: str) -> Sequence[str]:
        entries: Sequence[str] | None = getattr(self.spec, _attribute_name(rule))
        return entries or (() if self.is_shared else (WILDCARD,))

    def _allows(self, rule: str, name: str) -> bool:
        if rule not in self._lists:
            self._lists[rule] = _Names(self._entries(rule))
        return name in self._lists[rule]

    @cached_property
    def _schemas(self) -> _Schemas:
        return _Schemas(self._entries("allowedSchemas"))

    def _deny(self, rule: str, path: str, description: str, entry: str) -> AccessDenial:
        message = self._message(rule, path, description, "Use an allowed value", "extend the list")
        return AccessDenial(_REASON_BY_LIST.get(rule, Reason.OBJECT_NOT_ALLOWED), rule, message, entry)

    def _deny_operation(self, required: RequiredOperation) -> AccessDenial:
        rule, change = "allowedOperations", f"add {required.operation} to the list"
        message = self._message(rule, required.cause, required.description, required.alternative, change)
        return AccessDenial(Reason.OPERATION_NOT_ALLOWED, rule, message, required.operation.value)

    def _message(self, rule: str, path: str, description: str, alternative: str, change: str) -> str:
        ask = f"an administrator of namespace {self.provider[0]} to {change}."
        remedy = f"{alternative}, or ask {ask}" if alternative else f"Ask {ask}"
        problem = f"{description} is not allowed by {rule} of ProviderConfig {'/'.join(self.provider)}. {remedy}"
        return f"{path}: {problem}" if path else problem


def allows_namespace(spec: ProviderConfigSpec, own: str, namespace: str, labels: Mapping[str, str]) -> bool:
    """Return True if a namespace with these labels may use a ProviderConfig in the namespace `own`."""
    selector = spec.allowed_namespace_selector
    listed = namespace == own or namespace in _Names(spec.allowed_namespaces or ())
    return listed or (selector is not None and selector.selects(labels))
