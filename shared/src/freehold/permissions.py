"""Authorization against ProviderConfig allowlists and the installation's privileged role policy.

Admission and the reconciler share these checks.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Literal, Self

from freehold import bulk, slots
from freehold.identifiers import qualified
from freehold.identity import Name, Slot
from freehold.kinds.account.providerconfig import LabelSelector, LabelSelectorRequirement, ProviderConfigSpec
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.names import Requested
from freehold.kinds.references import references_of
from freehold.kinds.utility.declaration import Declared

EVERYTHING = "*"
ALL = (EVERYTHING,)

PRIVILEGED_ROLES = frozenset({"ACCOUNTADMIN", "SECURITYADMIN", "ORGADMIN", "GLOBALORGADMIN"})
"""Roles that control the account or organization.

Snowflake itself treats these as privileged and blocks them for OAuth clients
(EXTERNAL_OAUTH_ADD_PRIVILEGED_ROLES_TO_BLOCKED_LIST). USERADMIN and SYSADMIN control only objects owned by them or by
roles granted to them.
"""

_AS_GOOD_AS: Mapping[str, str] = {
    "MANAGE GRANTS ON ACCOUNT": "SECURITYADMIN",
    "ALL PRIVILEGES ON ACCOUNT": "ACCOUNTADMIN",
    "IMPERSONATE ON USER": "ACCOUNTADMIN",
    "MODIFY PROGRAMMATIC AUTHENTICATION METHODS ON USER": "ACCOUNTADMIN",
}
"""Grants that are equivalent to a privileged role. Acting or logging in as a user gives all of that user's roles."""

Reason = Literal[
    "KindNotAllowed",
    "NamespaceNotAllowed",
    "RefNamespaceNotAllowed",
    "DatabaseNotAllowed",
    "SchemaNotAllowed",
    "RoleNotAllowed",
    "PrivilegedRoleNotAllowed",
]


@dataclass(frozen=True, slots=True)
class Usage:
    """The access that a resource requests through a ProviderConfig.

    Attributes:
        labels: Labels of the resource's namespace. Used only with allowedNamespaceSelector.
        names: The object or bindings that the resource manages. Empty if they are unknown.
        role: The resource's useRole.
        recipients: Account roles that receive something without appearing in the bindings, such as a new owner.
        references: Referenced resources, including parents.
        reverts_on_delete: The acting role becomes a recipient when the resource is deleted.
    """

    kind: Declared
    namespace: str
    labels: Mapping[str, str]
    names: tuple[Name | Slot, ...]
    role: str | None
    recipients: tuple[str, ...] = ()
    references: tuple[Requested, ...] = ()
    takes_back: bool = False

    @classmethod
    def of(
        cls,
        kind: Kind,
        namespace: str,
        labels: Mapping[str, str],
        spec: SnowflakeSpec,
        names: tuple[Name | Slot, ...] = (),
    ) -> Self:
        """Build the request for a spec. Omit `names` if they are unknown."""
        recipients, references = kind.recipients(spec), references_of(spec, namespace)
        return cls(kind, namespace, labels, names, spec.use_role, recipients, references, kind.takes_back(spec))


@dataclass(frozen=True, slots=True)
class Denied:
    """A denied access request.

    Attributes:
        reason: Condition reason.
        field: The ProviderConfig or installation allowlist that denied the request.
        message: The denial and its remedy. It does not reveal the allowlist, which concerns other tenants.
    """

    reason: Reason
    field: str
    message: str


def check(
    provider: ProviderConfigSpec,
    provider_key: tuple[str, str],
    usage: Usage,
    *,
    allowed_privileged_roles: Collection[str] = (),
) -> Denied | None:
    """Return the first allowlist violation, or None if the request is allowed.

    Args:
        provider_key: Namespace and name of the ProviderConfig.
        allowed_privileged_roles: The subset of `PRIVILEGED_ROLES` that the installation allows.
    """
    if usage.takes_back and (own := usage.role or provider.role):
        # After the revert, code that another role could edit would run with this role's privileges.
        usage = replace(usage, recipients=(*usage.recipients, own))
    for reason, field, what in _violations(provider, provider_key[0], usage):
        return _denied(reason, field, what, f"ProviderConfig {'/'.join(provider_key)}")
    for role, what in _privileged(provider, usage):
        if role not in allowed_privileged_roles:
            return _denied("PrivilegedRoleNotAllowed", "allowedPrivilegedRoles", what, "this installation")
    return None


def advice(provider: ProviderConfigSpec) -> tuple[str, ...]:
    """Return warnings about ProviderConfig settings that are valid but probably unintended."""
    found = []
    if provider.role in PRIVILEGED_ROLES:
        found.append(
            f"spec.role {qualified([provider.role])} is privileged, and whatever uses this ProviderConfig has its "
            "rights: give it a role of its own that owns no more than it should"
        )
    if _lists(provider.allowed_namespaces or ()) and _lists(provider.allowed_roles or ()):
        found.append(
            "'*' in allowedNamespaces and in allowedRoles: every namespace may work as every role of spec.user"
        )
    return tuple(found)


def _denied(reason: Reason, field: str, what: str, owner: str) -> Denied:
    remedy = "use what it allows, or ask who runs it to extend the list"
    return Denied(reason, field, f"{what} isn't allowed by {field} of {owner}: {remedy}")


def _privileged(provider: ProviderConfigSpec, usage: Usage) -> Iterator[tuple[str, str]]:
    """Yield (role, description) for each use of a privileged role or an equivalent grant."""
    # Setting useRole to the ProviderConfig's own role is the same as omitting it.
    acting = {usage.role} - {provider.role}
    named = (*acting, *_roles(usage))
    yield from ((role, f"privileged role {qualified([role])}") for role in named if role in PRIVILEGED_ROLES)
    for name in usage.names:
        for grant, role in _AS_GOOD_AS.items():
            if str(name).startswith(f"{grant} "):
                yield role, f"{grant}, which may be as good as privileged role {qualified([role])},"


def _roles(usage: Usage) -> Iterator[str]:
    """Yield every account role that the request names. Database roles are governed by their database."""
    yield from usage.recipients
    for name in usage.names:
        for words, parts in _objects(usage.kind.object_class, name):
            if words.endswith("ROLE") and len(parts) == 1:
                yield parts[0]


def _objects(object_class: str, name: Name | Slot) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield (preceding keywords, name parts) for each object in a name or binding."""
    words = object_class
    for piece in (name,) if isinstance(name, Name) else name.phrase:
        if isinstance(piece, Name):
            yield words, piece.parts
        else:
            words = piece


def _violations(
    provider: ProviderConfigSpec, provider_namespace: str, usage: Usage
) -> Iterator[tuple[Reason, str, str]]:
    """Yield (reason, ProviderConfig field, description) for each violated allowlist."""
    if usage.namespace != provider_namespace and not _allows_namespace(provider, usage):
        yield "NamespaceNotAllowed", "allowedNamespaces", f"namespace {usage.namespace}"
    if not _lists(provider.allowed_kinds or ALL, usage.kind.name):
        yield "KindNotAllowed", "allowedKinds", f"kind {usage.kind.name}"
    for each in usage.references:
        if each.namespace != usage.namespace and not _lists(provider.allowed_ref_namespaces or ALL, each.namespace):
            yield "RefNamespaceNotAllowed", "allowedRefNamespaces", f"namespace {each.namespace} in spec.{each.field}"
    for name in usage.names:
        for container in (_container(*each) for each in _objects(usage.kind.object_class, name)):
            yield from _outside(provider, *container)
        yield from _too_wide(provider, name)
    if usage.role and usage.role != provider.role and not _lists(provider.allowed_roles or (), usage.role):
        yield "RoleNotAllowed", "allowedRoles", f"role {qualified([usage.role])}"
    for role in _roles(usage):
        # An empty list restricts only useRole. Otherwise no role could be granted anything by default.
        if provider.allowed_roles and role != provider.role and not _lists(provider.allowed_roles, role):
            yield "RoleNotAllowed", "allowedRoles", f"role {qualified([role])}"
    if usage.namespace != provider_namespace and _touches(provider, usage):
        yield "RoleNotAllowed", "allowedRoles", f"what is done to the role that Freehold works as, {provider.role},"


def _too_wide(provider: ProviderConfigSpec, name: Name | Slot) -> Iterator[tuple[Reason, str, str]]:
    """Yield violations by bindings that affect databases or schemas without naming them."""
    all_schemas = _lists(provider.allowed_schemas or ALL)
    if (on_all := bulk.of(name)) and len(on_all.container) == 1 and not all_schemas:
        yield "SchemaNotAllowed", "allowedSchemas", f"every schema of database {qualified(on_all.container)}"
    if not isinstance(name, Slot):
        return
    source = slots.granted(name).parts if slots.is_inherited(name) else None
    if source and len(source) == 1 and not all_schemas:
        yield "SchemaNotAllowed", "allowedSchemas", f"every schema of database {qualified(source)}"
    if source == () or (name.phrase[0], name.phrase[-1]) == ("TAG", "ON ACCOUNT"):
        what = "a tag" if source is None else "a grant"
        if not _lists(provider.allowed_databases or ALL):
            yield "DatabaseNotAllowed", "allowedDatabases", f"{what} on the account, which every database inherits,"
        if not all_schemas:
            yield "SchemaNotAllowed", "allowedSchemas", f"{what} on the account, which every schema inherits,"


def _touches(provider: ProviderConfigSpec, usage: Usage) -> bool:
    """Return True if the request grants or changes Freehold's own role and that role is not listed.

    Granting the role gives away all its access. Changing its privileges could, once reverted, break Freehold for all
    tenants.
    """
    role = provider.role
    if role is None or _lists(provider.allowed_roles or (), role):
        return False
    return role in _roles(usage)


def _lists(entries: Sequence[str], *spellings: str) -> bool:
    """Return True if the list contains the wildcard or one of the spellings."""
    return EVERYTHING in entries or any(spelling in entries for spelling in spellings)


def _spellings(*parts: str) -> Iterator[str]:
    """Yield the accepted spellings of a qualified name: quoted, and unquoted if that is unambiguous."""
    yield qualified(parts)
    if not any(character in part for part in parts for character in '."'):
        yield ".".join(parts)


def _container(words: str, parts: tuple[str, ...]) -> tuple[str, ...]:
    """Return the name parts of the database or schema that contains the object or is the object."""
    for container, depth in (("DATABASE", 1), ("SCHEMA", 2)):
        if words.endswith(container) and len(parts) == depth:
            return parts
    return parts[:-1]


def _outside(provider: ProviderConfigSpec, *container: str) -> Iterator[tuple[Reason, str, str]]:
    """Yield violations for a database, or for a schema and its database."""
    if container and not _lists(provider.allowed_databases or ALL, container[0]):
        yield "DatabaseNotAllowed", "allowedDatabases", f"database {qualified(container[:1])}"
    if len(container) > 1:
        spellings = (*_spellings(container[1]), *_spellings(*container))
        if not _lists(provider.allowed_schemas or ALL, *spellings):
            yield "SchemaNotAllowed", "allowedSchemas", f"schema {qualified(container)}"


def _allows_namespace(provider: ProviderConfigSpec, usage: Usage) -> bool:
    selector = provider.allowed_namespace_selector
    return _lists(provider.allowed_namespaces or (), usage.namespace) or (
        selector is not None and _selects(selector, usage.labels)
    )


def _selects(selector: LabelSelector, labels: Mapping[str, str]) -> bool:
    """Apply Kubernetes selector semantics: all terms must match, and an empty selector matches everything."""
    exact = (selector.match_labels or {}).items() <= labels.items()
    return exact and all(_holds(requirement, labels) for requirement in selector.match_expressions or ())


def _holds(requirement: LabelSelectorRequirement, labels: Mapping[str, str]) -> bool:
    listed = labels.get(requirement.key) in (requirement.values or ())
    match requirement.operator:
        case "In":
            return listed
        case "NotIn":
            return not listed
        case "Exists":
            return requirement.key in labels
        case "DoesNotExist":
            return requirement.key not in labels
