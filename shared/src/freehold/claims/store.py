"""Uncached reads and compare-and-set writes of Claims."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncGenerator, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Protocol

from freehold.api.annotations import (
    BULK_GRANTEE_LABEL,
    GRANTEE_LABEL,
    HOLDER_LABEL,
    OWNER_ANNOTATION,
    PHASE_LABEL,
    PREVIOUS_VERSION_ANNOTATION,
)
from freehold.base.identifiers import InvalidName
from freehold.base.identity import Identity
from freehold.claims.model import CLAIM, Claim, ClaimSpec, Holder, Phase
from freehold.claims.renames import NameChange, later_identities
from freehold.kube.errors import NotFound
from freehold.kube.getter import ResourceGetter, live_getter
from freehold.kube.objects import Object

if TYPE_CHECKING:  # The offline commands import this module.
    from freehold.kube.client import KubeClient

_READ_BATCH_SIZE = 16


@dataclass(frozen=True, slots=True)
class HolderState:
    """Observed state of a claim's holder.

    Attributes:
        exists: Whether a resource of that name exists, with any UID. None if unknown.
        resolves: Whether the resource still resolves to the claim's identity. None if unknown.
        transfer_target: Resource that the holder transfers the claim to, if any.
        terminating: The resource is being deleted.
        applied: The resource's status.trackedParameters, if any.
    """

    exists: bool | None = None
    resolves: bool | None = None
    transfer_target: Holder | None = None
    terminating: bool = False
    applied: Mapping[str, str] | None = None


class HolderResolver(Protocol):
    """Knowledge of the kinds that can hold claims, which this package does not have."""

    async def __call__(self, claim: Claim, get: ResourceGetter) -> HolderState:
        """Read the holder of a claim. Anything that cannot be read is reported as unknown."""


class ClaimLister(Protocol):
    """The lists of `ClaimStore` that a current cache can answer too. A result is never older than its call."""

    @property
    def get(self) -> ResourceGetter:
        """Reads the holders of the claims."""

    async def list_by_grantee(self, grant: Identity, *, bulk_only: bool = False) -> Sequence[Claim]:
        """See `ClaimStore.list_by_grantee`."""

    async def list_inside(self, container: Identity) -> Sequence[Claim]:
        """See `ClaimStore.list_inside`."""


class ClaimStore:
    """Access to the Claims of one cluster. All methods raise `ApiError` if a request fails."""

    def __init__(
        self,
        kube: KubeClient,
        resolver: HolderResolver,
        *,
        get: ResourceGetter | None = None,
        now: Callable[[], datetime] | None = None,
        field_manager: str | None = None,
    ) -> None:
        """Create a store. `get` defaults to live reads, which ownership decisions require. `now` is server time."""
        self._kube = kube
        self._resolver = resolver
        self._manager = field_manager
        self.get: ResourceGetter = get or live_getter(kube)
        self.now = now or (lambda: kube.server_time)

    @property
    def is_persistent(self) -> bool:
        """True if writes reach the API server, and therefore the informer caches."""
        return self._kube.is_persistent

    async def observe_holder(self, claim: Claim) -> HolderState:
        """Return the state of a claim's holder. A failed read yields an unknown state instead of an error."""
        return await self._resolver(claim, self.get)

    async def read(self, name: str) -> Claim | None:
        """Return the claim with the given identity hash, or None."""
        try:
            return parse_claim(await self._kube.get(CLAIM.path, name))
        except NotFound:
            return None

    async def create(self, claim: Claim) -> Claim:
        """Create a claim, or raise AlreadyExists. It is named by the identity hash, so etcd decides races."""
        return parse_claim(
            await self._kube.create(CLAIM.path, _build_body(claim, claim.spec), field_manager=self._manager)
        )

    async def replace(self, claim: Claim, spec: ClaimSpec) -> Claim:
        """Replace the spec of a claim. Raise Conflict if it changed after it was read, or NotFound if it is gone."""
        return parse_claim(await self._kube.replace(CLAIM.path, _build_body(claim, spec), field_manager=self._manager))

    async def touch(self, claim: Claim) -> Claim:
        """Give a claim a new resourceVersion without changing its spec. Raises as `replace` does."""
        body = _build_body(claim, claim.spec, {PREVIOUS_VERSION_ANNOTATION: claim.resource_version})
        return parse_claim(await self._kube.replace(CLAIM.path, body))

    async def delete(self, claim: Claim) -> None:
        """Delete a claim, or raise Conflict if it changed after it was read. A missing claim is ignored."""
        with suppress(NotFound):
            await self._kube.delete(CLAIM.path, claim.name, uid=claim.uid, resource_version=claim.resource_version)

    async def read_all(self, names: Sequence[str]) -> dict[str, Claim | None]:
        """Read several claims by name, in small batches so that thousands of reads do not starve other requests."""
        claims: list[Claim | None] = []
        for first in range(0, len(names), _READ_BATCH_SIZE):
            claims += await asyncio.gather(*map(self.read, names[first : first + _READ_BATCH_SIZE]))
        return dict(zip(names, claims, strict=True))

    async def list_by_holder(self, holder: Holder, *, released: bool = False) -> tuple[Claim, ...]:
        """Return all claims that a resource holds, except pointers and reservations, whatever its identity is now.

        `released` adds Released ones.
        """
        claims = await self.list_naming(holder)
        return tuple(each for each in claims if each.spec.held or (released and each.spec.released))

    async def list_naming(self, holder: Holder) -> tuple[Claim, ...]:
        """Return the claims that name a resource as their holder, in any phase."""
        pages = self.pages(label_selector=f"{HOLDER_LABEL}={holder.label}")
        # The label is only an index. The spec is authoritative.
        return tuple([each async for page in pages for each in page if each.spec.holder.is_same(holder)])

    async def list_by_phase(self, phase: Phase) -> list[Claim]:
        """Return all claims in a phase. The label is only an index, so the spec must agree."""
        pages = self.pages(label_selector=f"{PHASE_LABEL}={phase}")
        return [each async for page in pages for each in page if each.spec.phase == phase]

    async def count_released(self, namespace: str) -> int:
        """Return the number of Released claims of a namespace. This lists those of all namespaces."""
        count = 0
        async for page in self.pages(label_selector=f"{PHASE_LABEL}=Released"):
            count += sum(each.spec.holder.namespace == namespace for each in page)
        return count

    async def list_by_grantee(self, grant: Identity, *, bulk_only: bool = False) -> tuple[Claim, ...]:
        """Return the claims on privileges of a grant's grantee, or only those on all or future objects."""
        pages = self.pages(label_selector=f"{BULK_GRANTEE_LABEL if bulk_only else GRANTEE_LABEL}={grant.grantee_hash}")
        return tuple([claim async for page in pages for claim in page])

    async def list_inside(self, container: Identity) -> list[Claim]:
        """Return the claims on the objects in a database or schema. This lists all claims.

        A claim that has yet to follow a rename into the container is included.
        """
        if not container.is_container:
            return []
        claims = [each async for page in self.pages() for each in page]
        changes = [change for each in claims if (change := NameChange.of(each.spec))]
        return [
            each
            for each in claims
            if any(map(container.contains, later_identities(each.spec.identity.identity, changes)))
        ]

    async def pages(self, *, label_selector: str | None = None) -> AsyncGenerator[tuple[Claim, ...], None]:
        """Yield all claims, or those that match a selector, page by page. Acquiring a claim never waits for this."""
        async for page in self._kube.list(CLAIM.path, label_selector=label_selector):
            yield tuple(parse_claim(each) for each in page.objects)


def parse_claim(stored: Object) -> Claim:
    """Convert an API object to a `Claim`."""
    return Claim(
        name=stored.name,
        resource_version=stored.resource_version,
        uid=stored.uid,
        created=stored.created,
        spec=stored.parsed_without_caching(ClaimSpec),
    )


def _grantee_labels(spec: ClaimSpec) -> dict[str, str]:
    with suppress(InvalidName):
        identity = spec.identity.identity
        if grantee := identity.grantee_hash:
            return dict.fromkeys((GRANTEE_LABEL, BULK_GRANTEE_LABEL) if identity.is_bulk else (GRANTEE_LABEL,), grantee)
    return {}


def _build_body(claim: Claim, spec: ClaimSpec, annotations: Mapping[str, str] | None = None) -> dict[str, object]:
    metadata: dict[str, object] = {
        "name": claim.name,
        "labels": {HOLDER_LABEL: spec.holder.label, PHASE_LABEL: spec.phase, **_grantee_labels(spec)},
        "annotations": {OWNER_ANNOTATION: spec.holder.namespaced_name, **(annotations or {})},
    }
    if claim.uid:
        metadata |= {"uid": claim.uid, "resourceVersion": claim.resource_version}
        # Nobody applies a claim, and these entries would double its size in etcd, in lists and in watch events.
        # Source: "Clearing managedFields" in the Kubernetes documentation of server-side apply.
        metadata["managedFields"] = [{}]
    return {
        "apiVersion": CLAIM.path.api_version,
        "kind": CLAIM.kind,
        "metadata": metadata,
        "spec": spec.model_dump(mode="json", by_alias=True, exclude_none=True),
    }
