from __future__ import annotations

from dataclasses import dataclass

from freehold.base.identifiers import InvalidName
from freehold.base.identity import Identity
from freehold.catalog.resolve import Provider, Resolved, Unresolved, resolve
from freehold.kube.client import ResourceGetter
from freehold.kube.objects import NAMESPACES
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.planner.allowlists import AccessRequest


@dataclass(frozen=True, slots=True)
class ResolvedSpec:
    """A spec, resolved to its ProviderConfig and the objects it manages.

    Attributes:
        usage: The spec's use of the ProviderConfig, which the allowlists are checked against.
        resolved: The objects, or the reference that could not be resolved.
        claimed: Identities to claim. Empty until the account is verified.
    """

    provider: Provider
    usage: AccessRequest
    resolved: Resolved | Unresolved
    claimed: frozenset[Identity]


@dataclass(frozen=True, slots=True)
class InvalidIdentity:
    """The spec gives its object a name that is not valid in Snowflake."""

    message: str


SpecResolution = ResolvedSpec | Unresolved | InvalidIdentity


async def resolve_spec(
    kind: Kind, namespace: str, spec: SnowflakeSpec, *, get: ResourceGetter, live: ResourceGetter
) -> SpecResolution:
    """Resolve a spec to its ProviderConfig and the objects it manages.

    Args:
        get: Reads parents and ProviderConfigs.
        live: Reads namespaces, which are not cached.

    Raises:
        ApiError: A read failed.
    """
    try:
        resolved = await resolve(kind, namespace, spec, get)
    except InvalidName as error:
        return InvalidIdentity(str(error))
    if resolved.provider is None:
        return resolved
    namespace_object = (
        await live(NAMESPACES, "", namespace) if resolved.provider.spec.allowed_namespace_selector else None
    )
    names, identities = (resolved.names, resolved.identities) if isinstance(resolved, Resolved) else ((), None)
    usage = AccessRequest.from_spec(kind, namespace, namespace_object.labels if namespace_object else {}, spec, names)
    observe_only = spec.management_policies.observe_only
    return ResolvedSpec(
        resolved.provider, usage, resolved, frozenset() if observe_only else frozenset(identities or ())
    )
