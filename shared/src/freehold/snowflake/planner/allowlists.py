"""Authorization against ProviderConfig allow-lists and the privileged role policy, for admission and reconciles."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Literal, Self

from freehold.api.common import ResourceRef
from freehold.base.identifiers import qualified
from freehold.base.identity import Binding, Name
from freehold.custom_kind import CustomKind
from freehold.snowflake.model import bulk_grants
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.references import find_references
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.touched import TouchedObject
from freehold.snowflake.provider.config import LabelSelector, LabelSelectorRequirement, ProviderConfigSpec
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.privileges import PRIVILEGED_ROLES

WILDCARD = "*"
ALLOW_ALL = (WILDCARD,)

_EQUIVALENT_ROLE_BY_GRANT: Mapping[str, str] = {
    "MANAGE GRANTS ON ACCOUNT": "SECURITYADMIN",
    "ALL PRIVILEGES ON ACCOUNT": "ACCOUNTADMIN",
    "IMPERSONATE ON USER": "ACCOUNTADMIN",
    "MODIFY PROGRAMMATIC AUTHENTICATION METHODS ON USER": "ACCOUNTADMIN",
}
"""Grants that are equivalent to a privileged role. Acting or logging in as a user gives all of that user's roles."""

DenialReason = Literal[
    "KindNotAllowed",
    "NamespaceNotAllowed",
    "RefNamespaceNotAllowed",
    "DatabaseNotAllowed",
    "SchemaNotAllowed",
    "RoleNotAllowed",
    "PrivilegedRoleNotAllowed",
]


@dataclass(frozen=True, slots=True)
class AccessRequest:
    """The access that a resource requests through a ProviderConfig.

    Attributes:
        labels: Labels of the resource's namespace. Used only with allowedNamespaceSelector.
        names: The object or bindings that the resource manages. Empty if they are unknown.
        role: The resource's useRole.
        recipients: Account roles that receive something without appearing in the bindings, such as a new owner.
        references: Referenced resources, including parents.
        reverts_on_delete: The acting role becomes a recipient when the resource is deleted.
        disclosed: Other objects whose contents the resource can send out of the account.
    """

    kind: Kind | CustomKind
    namespace: str
    labels: Mapping[str, str]
    names: tuple[Name | Binding, ...]
    role: str | None
    recipients: tuple[str, ...] = ()
    references: tuple[ResourceRef, ...] = ()
    reverts_on_delete: bool = False
    disclosed: tuple[TouchedObject, ...] = ()

    @classmethod
    def from_spec(
        cls,
        kind: Kind,
        namespace: str,
        labels: Mapping[str, str],
        spec: SnowflakeSpec,
        names: tuple[Name | Binding, ...] = (),
    ) -> Self:
        """Build the request for a spec. Omit `names` if they are unknown."""
        recipients, references = kind.recipients(spec), find_references(spec, namespace)
        return cls(kind, namespace, labels, names, spec.use_role, recipients, references, kind.reverts_on_delete(spec))


@dataclass(frozen=True, slots=True)
class AccessDenial:
    """A denied access request. `field` names the allow-list. `message` omits its entries, to protect other tenants."""

    reason: DenialReason
    field: str
    message: str


def check_access(
    provider: ProviderConfigSpec,
    provider_key: tuple[str, str],
    request: AccessRequest,
    *,
    allowed_privileged_roles: Collection[str] = (),
) -> AccessDenial | None:
    """Return the first allow-list violation, or None. `provider_key` is the ProviderConfig's namespace and name."""
    if request.reverts_on_delete and (acting_role := request.role or provider.role):
        # After the revert, code that another role could edit would run with this role's privileges.
        request = replace(request, recipients=(*request.recipients, acting_role))
    for reason, field, description in _violations(provider, provider_key[0], request):
        return _build_denial(reason, field, description, f"ProviderConfig {'/'.join(provider_key)}")
    for role, description in _privileged_role_uses(provider, request):
        if role not in allowed_privileged_roles:
            return _build_denial("PrivilegedRoleNotAllowed", "allowedPrivilegedRoles", description, "this installation")
    return None


def provider_warnings(provider: ProviderConfigSpec) -> tuple[str, ...]:
    """Return warnings about ProviderConfig settings that are valid but probably unintended."""
    warnings = []
    if provider.role in PRIVILEGED_ROLES:
        warnings.append(
            f"spec.role: {qualified([provider.role])} is privileged, and every resource that uses this "
            "ProviderConfig has its privileges; use a dedicated least-privilege role"
        )
    if _allows(provider.allowed_namespaces or ()) and _allows(provider.allowed_roles or ()):
        warnings.append(
            "spec.allowedNamespaces and spec.allowedRoles both contain '*', so every namespace can use every role "
            "of spec.user"
        )
    return tuple(warnings)


def _build_denial(reason: DenialReason, field: str, description: str, owner: str) -> AccessDenial:
    other = field.startswith("allowedNamespace") and owner.startswith("ProviderConfig")
    alternative = "another ProviderConfig" if other else "an allowed value"
    remedy = f"Use {alternative}, or ask your Freehold administrator to extend the list."
    return AccessDenial(reason, field, f"{description} is not allowed by {field} of {owner}. {remedy}")


def _privileged_role_uses(provider: ProviderConfigSpec, request: AccessRequest) -> Iterator[tuple[str, str]]:
    """Yield (role, description) for each use of a privileged role or an equivalent grant."""
    # Setting useRole to the ProviderConfig's own role is the same as omitting it.
    acting = {request.role} - {provider.role}
    named = (*acting, *_account_roles(request))
    yield from ((role, f"privileged role {qualified([role])}") for role in named if role in PRIVILEGED_ROLES)
    for name in request.names:
        for grant, role in _EQUIVALENT_ROLE_BY_GRANT.items():
            if str(name).startswith(f"{grant} "):
                yield role, f"{grant}, which can be equivalent to privileged role {qualified([role])},"


def _account_roles(request: AccessRequest) -> Iterator[str]:
    """Yield every account role that the request names. Database roles are governed by their database."""
    yield from request.recipients
    for name in request.names:
        for keywords, parts in _named_objects(request.kind.object_class, name):
            if keywords.endswith("ROLE") and len(parts) == 1:
                yield parts[0]


def _named_objects(object_class: str, name: Name | Binding) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield (preceding keywords, name parts) for each object in a name or binding."""
    keywords = object_class
    for part in (name,) if isinstance(name, Name) else name.elements:
        if isinstance(part, Name):
            yield keywords, part.parts
        else:
            keywords = part


def _violations(
    provider: ProviderConfigSpec, provider_namespace: str, request: AccessRequest
) -> Iterator[tuple[DenialReason, str, str]]:
    """Yield (reason, ProviderConfig field, description) for each violated allow-list."""
    if request.namespace != provider_namespace and not _allows_namespace(provider, request):
        yield "NamespaceNotAllowed", "allowedNamespaces", f"namespace {request.namespace}"
    if not _allows(provider.allowed_kinds or ALLOW_ALL, request.kind.name):
        yield "KindNotAllowed", "allowedKinds", f"kind {request.kind.name}"
    for reference in request.references:
        if reference.namespace != request.namespace and not _allows(
            provider.allowed_ref_namespaces or ALLOW_ALL, reference.namespace
        ):
            yield (
                "RefNamespaceNotAllowed",
                "allowedRefNamespaces",
                f"namespace {reference.namespace} in spec.{reference.field}",
            )
    for name in request.names:
        for container in (_container(*reference) for reference in _named_objects(request.kind.object_class, name)):
            yield from _container_violations(provider, *container)
        yield from _broad_scope_violations(provider, name)
    yield from _disclosure_violations(provider, request)
    if request.role and request.role != provider.role and not _allows(provider.allowed_roles or (), request.role):
        yield "RoleNotAllowed", "allowedRoles", f"role {qualified([request.role])}"
    for role in _account_roles(request):
        # An empty list restricts only useRole. Otherwise no role could be granted anything by default.
        if provider.allowed_roles and role != provider.role and not _allows(provider.allowed_roles, role):
            yield "RoleNotAllowed", "allowedRoles", f"role {qualified([role])}"
    if request.namespace != provider_namespace and _affects_provider_role(provider, request):
        yield "RoleNotAllowed", "allowedRoles", f"granting or changing Freehold's role {provider.role}"
    if _needs_listed_kind(provider, provider_namespace, request) and request.kind.name not in (
        provider.allowed_kinds or ()
    ):
        description = f"kind {request.kind.name}, which affects all users and must be listed by name,"
        yield "KindNotAllowed", "allowedKinds", description


def _needs_listed_kind(provider: ProviderConfigSpec, provider_namespace: str, request: AccessRequest) -> bool:
    """Return True if the request affects all users, although it is limited to some databases, schemas or roles."""
    if not isinstance(request.kind, Kind) or not request.kind.affects_all_users(request.names):
        return False
    # An empty allowedRoles restricts useRole, but that is no boundary for the ProviderConfig's own namespace.
    roles = provider.allowed_roles or (ALLOW_ALL if request.namespace == provider_namespace else ())
    return restricts_containers(provider) or not _allows(roles)


def restricts_containers(provider: ProviderConfigSpec) -> bool:
    """Return True if the ProviderConfig allows only some databases or schemas."""
    return not (_allows(provider.allowed_databases or ALLOW_ALL) and _allows(provider.allowed_schemas or ALLOW_ALL))


def _disclosure_violations(
    provider: ProviderConfigSpec, request: AccessRequest
) -> Iterator[tuple[DenialReason, str, str]]:
    for each in request.disclosed:
        place = f"in spec.{each.field}"
        for reason, field, description in _container_violations(provider, *_container(each.type, each.name)):
            yield reason, field, f"{description} {place}"
        if each.type == "DATABASE" and not _allows(provider.allowed_schemas or ALLOW_ALL):
            yield "SchemaNotAllowed", "allowedSchemas", f"every schema of database {qualified(each.name)} {place}"


def _broad_scope_violations(
    provider: ProviderConfigSpec, name: Name | Binding
) -> Iterator[tuple[DenialReason, str, str]]:
    """Yield violations by bindings that affect databases or schemas without naming them."""
    all_schemas = _allows(provider.allowed_schemas or ALLOW_ALL)
    if (bulk_grant := bulk_grants.parse_bulk_grant(name)) and len(bulk_grant.container) == 1 and not all_schemas:
        yield "SchemaNotAllowed", "allowedSchemas", f"every schema of database {qualified(bulk_grant.container)}"
    if not isinstance(name, Binding):
        return
    source = bindings.parse_grant(name).parts if bindings.is_inherited(name) else None
    if source and len(source) == 1 and not all_schemas:
        yield "SchemaNotAllowed", "allowedSchemas", f"every schema of database {qualified(source)}"
    if source == () or (name.elements[0], name.elements[-1]) == ("TAG", "ON ACCOUNT"):
        description = "a tag" if source is None else "a grant"
        if not _allows(provider.allowed_databases or ALLOW_ALL):
            yield (
                "DatabaseNotAllowed",
                "allowedDatabases",
                f"{description} on the account, which every database inherits,",
            )
        if not all_schemas:
            yield "SchemaNotAllowed", "allowedSchemas", f"{description} on the account, which every schema inherits,"


def _affects_provider_role(provider: ProviderConfigSpec, request: AccessRequest) -> bool:
    """Return True if the request grants or changes Freehold's own role and that role is not listed.

    Granting the role gives away all its access. Changing its privileges could, once reverted, break Freehold for all
    tenants.
    """
    role = provider.role
    if role is None or _allows(provider.allowed_roles or (), role):
        return False
    return role in _account_roles(request)


def _allows(entries: Sequence[str], *spellings: str) -> bool:
    return WILDCARD in entries or any(spelling in entries for spelling in spellings)


def _spellings(*parts: str) -> Iterator[str]:
    """Yield the accepted spellings of a qualified name: quoted, and unquoted if that is unambiguous."""
    yield qualified(parts)
    if not any(character in part for part in parts for character in '."'):
        yield ".".join(parts)


def _container(keywords: str, parts: tuple[str, ...]) -> tuple[str, ...]:
    """Return the name parts of the database or schema that contains the object or is the object."""
    for container, depth in (("DATABASE", 1), ("SCHEMA", 2)):
        if keywords.endswith(container) and len(parts) == depth:
            return parts
    return parts[:-1]


def _container_violations(provider: ProviderConfigSpec, *container: str) -> Iterator[tuple[DenialReason, str, str]]:
    if container and not _allows(provider.allowed_databases or ALLOW_ALL, container[0]):
        yield "DatabaseNotAllowed", "allowedDatabases", f"database {qualified(container[:1])}"
    if len(container) > 1:
        spellings = (*_spellings(container[1]), *_spellings(*container))
        if not _allows(provider.allowed_schemas or ALLOW_ALL, *spellings):
            yield "SchemaNotAllowed", "allowedSchemas", f"schema {qualified(container)}"


def _allows_namespace(provider: ProviderConfigSpec, request: AccessRequest) -> bool:
    selector = provider.allowed_namespace_selector
    return _allows(provider.allowed_namespaces or (), request.namespace) or (
        selector is not None and _matches_selector(selector, request.labels)
    )


def _matches_selector(selector: LabelSelector, labels: Mapping[str, str]) -> bool:
    """Apply Kubernetes selector semantics: all terms must match, and an empty selector matches everything."""
    exact = (selector.match_labels or {}).items() <= labels.items()
    return exact and all(_matches_requirement(requirement, labels) for requirement in selector.match_expressions or ())


def _matches_requirement(requirement: LabelSelectorRequirement, labels: Mapping[str, str]) -> bool:
    in_values = labels.get(requirement.key) in (requirement.values or ())
    match requirement.operator:
        case "In":
            return in_values
        case "NotIn":
            return not in_values
        case "Exists":
            return requirement.key in labels
        case "DoesNotExist":
            return requirement.key not in labels
