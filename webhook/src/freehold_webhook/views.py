from __future__ import annotations

from dataclasses import dataclass

from freehold.identifiers import InvalidName
from freehold.identity import Identity
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kube.objects import NAMESPACES
from freehold.permissions import Usage
from freehold.resolve import Get, Provider, Resolved, Unresolved, resolve


@dataclass(frozen=True, slots=True)
class View:
    """A spec, resolved to its ProviderConfig and the objects it manages.

    Attributes:
        usage: The spec's use of the ProviderConfig, which the allowlists are checked against.
        resolved: The objects, or the reference that could not be resolved.
        claimed: Identities to claim. Empty until the account is verified.
    """

    provider: Provider
    usage: Usage
    resolved: Resolved | Unresolved
    claimed: frozenset[Identity]


@dataclass(frozen=True, slots=True)
class Unnameable:
    """The spec gives its object a name that is not valid in Snowflake."""

    why: str


Seen = View | Unresolved | Unnameable


async def view(kind: Kind, namespace: str, spec: SnowflakeSpec, *, get: Get, live: Get) -> Seen:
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
        return Unnameable(str(error))
    if resolved.provider is None:
        return resolved
    found = await live(NAMESPACES, "", namespace) if resolved.provider.spec.allowed_namespace_selector else None
    names, identities = (resolved.names, resolved.identities) if isinstance(resolved, Resolved) else ((), None)
    usage = Usage.of(kind, namespace, found.labels if found else {}, spec, names)
    observed = spec.management_policies.observe_only
    return View(resolved.provider, usage, resolved, frozenset() if observed else frozenset(identities or ()))
