"""Resolve a resource to the identities it manages, by reading its parents and its ProviderConfig.

Only names are needed, so a parent must exist but does not have to be ready.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial
from typing import TypeVar

from pydantic import ValidationError

from freehold import bulk
from freehold.claims import Account
from freehold.identifiers import qualified
from freehold.identity import Identity, Name, Slot
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG, ProviderConfigSpec
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.model import Model
from freehold.kinds.names import Requested
from freehold.kinds.references import references_of
from freehold.kinds.registry import KINDS
from freehold.kinds.resource import GroupResource
from freehold.kinds.resources import UTILITIES
from freehold.kinds.utility.declaration import KUBERNETES, Utility
from freehold.kube.client import Kube
from freehold.kube.errors import ApiError, NotFound
from freehold.kube.objects import Object

T = TypeVar("T")

Get = Callable[[GroupResource, str, str], Awaitable[Object | None]]
"""Reads a resource by type, namespace and name. Returns None if it does not exist and raises `ApiError` on failure."""


@dataclass(frozen=True, slots=True)
class Provider:
    """The ProviderConfig of a resource.

    Attributes:
        account: Account verified by a login, or None before the first login.
    """

    namespace: str
    name: str
    spec: ProviderConfigSpec
    account: Account | None

    @classmethod
    def of(cls, found: Object) -> Provider:
        """Parse a ProviderConfig.

        Raises:
            pydantic.ValidationError: This release cannot parse the spec.
        """
        told = found.status.get("account")
        account = Account(key=told["key"], name=told["name"]) if told else None
        # Cache this model, since many resources share it. Parents are too numerous, and their models too large.
        return cls(found.namespace, found.name, found.parsed(ProviderConfigSpec), account)


@dataclass(frozen=True, slots=True)
class Resolved:
    """A resource whose references were all resolved.

    Attributes:
        names: Name of the object, or the bindings, that the resource manages.
    """

    kind: Kind
    provider: Provider
    names: tuple[Name | Slot, ...]

    @property
    def parts(self) -> tuple[str, ...]:
        """Exact name parts of the object, outermost first. Empty for a binding kind."""
        return next((name.parts for name in self.names if isinstance(name, Name)), ())

    @property
    def identities(self) -> tuple[Identity, ...] | None:
        """Sorted, unique identities, or None until the account is verified."""
        account = self.provider.account
        if account is None:
            return None
        return tuple(sorted({Identity(account.key, self.kind.object_class, name) for name in self.names}))


@dataclass(frozen=True, slots=True)
class Unresolved:
    """A reference that points to a missing or invalid resource.

    Attributes:
        problem: Description that follows the reference in a message.
        provider: The resource's ProviderConfig, if it was found.
    """

    requested: Requested
    why: str
    provider: Provider | None = None

    def __str__(self) -> str:
        return f"{self.requested} {self.why}"


class _Stop(Exception):
    def __init__(self, requested: Requested, why: str) -> None:
        self.requested = requested
        self.why = why


def live(kube: Kube) -> Get:
    """Return a getter that reads directly from the API server."""

    async def get(path: GroupResource, namespace: str, name: str) -> Object | None:
        try:
            return await kube.get(path, name, namespace)
        except NotFound:
            return None

    return get


async def resolve(kind: Kind, namespace: str, spec: SnowflakeSpec, get: Get) -> Resolved | Unresolved:
    """Resolve the ProviderConfig of a resource and the names that it manages.

    Raises:
        InvalidName: The resource or a parent has a name that is invalid in Snowflake.
        ApiError: A read failed.
    """
    provider = None
    try:
        provider = await _provider(namespace, spec, get)
        return Resolved(kind, provider, await _names(kind, namespace, spec, get))
    except _Stop as stop:
        return Unresolved(stop.requested, stop.why, provider)


async def astray(kind: Kind, namespace: str, spec: SnowflakeSpec, get: Get) -> str | None:
    """Return an error message if a reference that must stay in the object's schema points to another schema.

    References that cannot be resolved yet are skipped.

    Raises:
        InvalidName: A name is invalid in Snowflake.
        ApiError: A read failed.
    """
    asked = [each for each in references_of(spec, namespace) if each.beside]
    own = await resolve(kind, namespace, spec, get) if asked else None
    for each in asked:
        there = KINDS[each.kind]
        found = await get(there.resource.path, each.namespace, each.name)
        other = await resolve(there, each.namespace, found.parsed(there.spec), get) if found else None
        if not isinstance(own, Resolved) or not isinstance(other, Resolved):
            continue
        if (lies := other.parts[:-1]) != (here := own.parts[:-1]):
            return f"{each} lies in schema {qualified(lies)}, and not in {qualified(here)}: refer to one beside it"
    return None


async def provider_of_spec(namespace: str, spec: SnowflakeSpec, get: Get) -> Provider | Unresolved:
    """Resolve only the ProviderConfig of a resource.

    Raises:
        ApiError: A read failed.
    """
    try:
        return await _provider(namespace, spec, get)
    except _Stop as stop:
        return Unresolved(stop.requested, stop.why)


async def stands_for(resource: Object, identity: Identity, get: Get) -> bool | None:
    """Return whether a resource claims an identity, or None if that cannot be determined."""
    if utility := UTILITIES.get(resource.kind):
        return await _claims(utility, resource, identity, get)
    kind = KINDS.get(resource.key.kind)
    if kind is None:
        return None
    try:
        spec = resource.parsed(kind.spec)
        resolved = await resolve(kind, resource.namespace, spec, get)
    except (ApiError, ValueError):
        return None
    if spec.management_policies.observe_only:
        return False
    if isinstance(resolved, Unresolved) or resolved.identities is None:
        return None
    return any(each.hash == identity.hash or _covers(each, identity) for each in resolved.identities)


def _covers(declared: Identity, identity: Identity) -> bool:
    on_all = bulk.of(declared.name)
    return on_all is not None and declared.account == identity.account and on_all.covers(identity.name)


async def account_of(utility: Utility, spec: Model, namespace: str, get: Get) -> Account | Unresolved:
    """Resolve the account that contains the identities of a custom kind's resource.

    Raises:
        ApiError: A read failed.
    """
    if utility.account is None:
        return Account(key=KUBERNETES, name="Kubernetes")
    requested = utility.account.of(spec, namespace)
    try:
        found = await _get(requested, utility.account.path, get)
    except _Stop as stop:
        return Unresolved(stop.requested, stop.why)
    return account_by(found)


def account_by(found: Object) -> Account:
    """Return the account that a resource represents. Recreating the resource yields a different account."""
    name = f"{found.namespace}/{found.name}"
    return Account(key=f"{name}/{found.uid}", name=name)


async def _claims(utility: Utility, resource: Object, identity: Identity, get: Get) -> bool | None:
    try:
        spec = utility.resource.spec.model_validate(resource.spec)
        account = await account_of(utility, spec, resource.namespace, get)
    except (ApiError, ValidationError):
        return None
    if isinstance(account, Unresolved):
        return None
    return identity in utility.claims(spec, resource.key, account.key)


async def _provider(namespace: str, spec: SnowflakeSpec, get: Get) -> Provider:
    reference = spec.provider_ref
    requested = Requested(PROVIDER_CONFIG.kind, reference.namespace or namespace, reference.name, "providerRef")
    found = await _get(requested, PROVIDER_CONFIG.path, get)
    return _read(requested, partial(Provider.of, found))


async def _names(kind: Kind, namespace: str, spec: SnowflakeSpec, get: Get) -> tuple[Name | Slot, ...]:
    computation = kind.names(spec, namespace, KINDS)
    try:
        requested = next(computation)
        while True:
            parent = KINDS[requested.kind]
            found = await _get(requested, parent.resource.path, get)
            requested = computation.send(_read(requested, partial(parent.spec.model_validate, found.spec)))
    except StopIteration as finished:
        names: tuple[Name | Slot, ...] = finished.value
        return names


async def _get(requested: Requested, path: GroupResource, get: Get) -> Object:
    found = await get(path, requested.namespace, requested.name)
    if found is None:
        raise _Stop(requested, "doesn't exist")
    return found


def _read(requested: Requested, parse: Callable[[], T]) -> T:
    try:
        return parse()
    except ValidationError as error:
        raise _Stop(requested, f"has a spec that this release can't read: {describe(error)}") from error


_MOST_FAULTS = 5
"""Validation errors listed in one message. The rest are only counted."""
_TOO_MANY = 1000
"""Above this count, formatting the errors would take longer than a request may."""


def describe(error: ValidationError) -> str:
    """Format validation errors as one line."""
    if error.error_count() > _TOO_MANY:
        return f"{error.error_count()} faults"
    faults = error.errors(include_url=False, include_context=False, include_input=False)
    found = [f"{'.'.join(str(step) for step in each['loc'])}: {each['msg']}" for each in faults[:_MOST_FAULTS]]
    return "; ".join([*found, f"and {len(faults) - len(found)} more"] if len(faults) > len(found) else found)
