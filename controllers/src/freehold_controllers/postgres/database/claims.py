"""Lifecycle of the claims that a PostgresDatabase or PostgresRole holds on its databases and roles."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from datetime import timedelta
from typing import Literal

from freehold.api.resource import ResourceType
from freehold.base.identity import Identity, Name
from freehold.catalog.resolve import account_from_object
from freehold.claims.acquire import belongs_to
from freehold.claims.model import Claim, CreateFailure, Holder, PostgresRecord
from freehold.claims.rules import check_released_limit
from freehold.kube.objects import Object
from freehold.postgres.api.database import DATABASE_CLASS
from freehold.postgres.sql.catalog import (
    CatalogObject,
    OwnershipState,
    classify_ownership,
    is_attempt_current,
    postgres_record,
)
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres import claims
from freehold_controllers.postgres.database.cluster_context import ClusterContext

CatalogKey = tuple[str, str]
"""(namespace class, name) of a database or role."""

_RENEWAL_INTERVAL = timedelta(minutes=1)
"""Minimum time between two renewals of a create attempt whose object is still absent."""

_RETRY_DELAY = timedelta(seconds=30)
"""Time between the cancellation of a failed request and the next request."""

_MAX_FAILURE_LENGTH = 1000


class DatabaseClaims:
    """The claims of one resource. `held` has those on the current cluster. Writes may raise `Conflict`."""

    def __init__(self, cluster: ClusterContext, path: ResourceType, resource: Object) -> None:
        self.holder = Holder.of(path, resource)
        self._resource = resource
        self.held: dict[CatalogKey, ClaimHandle] = {}
        self._cluster = cluster
        self._deps = cluster.deps
        self._account = account_from_object(cluster.resource) if cluster.resource else None
        self._other_cluster_claims: list[Claim] = []
        self._listed = False

    async def load(self, keys: Collection[CatalogKey]) -> None:
        """Read the claims on these objects by name. Without a PostgresCluster, the names are unknown."""
        if self._account is None:
            await self.load_all()
            return
        names = [_identity(self._account.key, each).hash for each in sorted(keys)]
        for claim in (await self._deps.store.read_all(names)).values():
            if claim and claim.spec.holder.is_same(self.holder) and claim.spec.held and claim.spec.released is None:
                self.held[_catalog_key(claim)] = ClaimHandle(self._deps.store, claim)

    async def load_all(self) -> None:
        """Add all other claims of the holder, once. The API server scans every claim for this list.

        If the PostgresCluster does not exist, claims are matched by its namespace and name.
        """
        if self._listed:
            return
        cluster_name = f"{self._cluster.key.namespace}/{self._cluster.key.name}"
        for claim in await self._deps.store.list_by_holder(self.holder, released=True):
            account = claim.spec.identity.account
            if not (account.key == self._account.key if self._account else account.name == cluster_name):
                if await belongs_to(self._deps.store.get, claim.spec, self.holder.namespace):
                    self._other_cluster_claims.append(claim)
            elif claim.spec.released is None:
                self.held.setdefault(_catalog_key(claim), ClaimHandle(self._deps.store, claim))
        self._listed = True

    def record(self, key: CatalogKey) -> PostgresRecord:
        """Return the record of an object. It is empty if the claim is not held."""
        return postgres_record(self.held[key].spec if key in self.held else None)

    def may_own_object(self, key: CatalogKey) -> bool:
        """Return True if the holder owns the object or may have created it."""
        return key in self.held and self.held[key].spec.may_own_object

    def has_create_attempt(self, key: CatalogKey) -> bool:
        """Return True if the object was absent within `ATTEMPT_DEADLINE`, and may have been requested since."""
        return is_attempt_current(self.record(key), self._deps.now)

    def recent_failure(self, key: CatalogKey) -> str | None:
        """Return the error of a cancelled request until the next request is due, and otherwise None."""
        failure = self.record(key).failure
        return failure.message if failure and self._deps.now - failure.time < _RETRY_DELAY else None

    def ownership_state(self, key: CatalogKey, *, requested: bool = False) -> OwnershipState:
        """Return the ownership state of an object on the server. See `classify_ownership`."""
        server, claim = self._cluster.server(), self.held.get(key)
        return classify_ownership(
            claim.spec if claim else None, server.observed.get(key), server.uid, requested=requested
        )

    async def owning_namespace(self, key: CatalogKey) -> str | None:
        """Return the namespace of the resource that owns an object, or None if there is none."""
        claim = await read_proving_claim(self._cluster, key)
        return claim.spec.holder.namespace if claim else None

    async def acquire(self, key: CatalogKey) -> None:
        """Acquire a claim, or raise `ReconcileError` if another resource holds it.

        Admission has already acquired it, unless it was down or the cluster was created later.
        """
        if key not in self.held and (account := self._account):
            identity = _identity(account.key, key)
            self.held[key] = await claims.acquire_claim(
                self._deps, self._resource.key, self.holder, identity, account.name, self._resource
            )

    async def check_released_limit(self, keys: Iterable[CatalogKey]) -> None:
        """Raise `ReconcileError` if all these objects are new, and the namespace has too many Released claims."""
        if any(map(self.may_own_object, keys)):
            return
        namespace = self.holder.namespace
        if blocked := check_released_limit(namespace, await self._deps.store.count_released(namespace)):
            raise ReconcileError.of(blocked.with_backoff())

    async def resolve_ownership(self, key: CatalogKey, *, requested: bool) -> OwnershipState:
        """Record the outcome of a create attempt and return the ownership state, which is never CREATED."""
        if self.ownership_state(key, requested=requested) in (OwnershipState.FOREIGN, OwnershipState.REPLACED):
            await self.load_all()
        await self._inherit_proof(key)
        state = self.ownership_state(key, requested=requested)
        if state is OwnershipState.CREATED:
            await self.record_ownership(key, "created")
            return OwnershipState.OWNED
        if state is OwnershipState.FOREIGN and key in self.held:
            await self.end_create_attempt(key)
        return state

    async def restore_proof(self, key: CatalogKey, oid: int) -> bool:
        """Record the OID from a marker as the proof, if the claim has lost it. Return True if it was recorded."""
        if key not in self.held or self.ownership_state(key) is OwnershipState.OWNED:
            return False
        server = self._cluster.server()
        exists = key in server.observed and server.observed[key].oid == oid
        # The proof of a dropped database keeps it from being recreated empty.
        if not exists and (key[0] != DATABASE_CLASS or self.may_own_object(key)):
            return False
        await self.load_all()
        await self.held[key].record_instance("adopted", CatalogObject(oid).uid(server.uid), self._deps.manager)
        account = self.held[key].spec.identity.account.name
        for claim in tuple(self._other_cluster_claims):
            if _catalog_key(claim) == key and claim.spec.identity.account.name == account:
                await self._deps.store.delete(claim)
                self._other_cluster_claims.remove(claim)
        return True

    async def end_create_attempt(self, key: CatalogKey) -> None:
        """Record that no object that appears from now on is the result of an earlier request."""
        await self.held[key].update_record(PostgresRecord, creating_since=None)

    async def record_failure(self, key: CatalogKey, message: str) -> None:
        """Record the error of a request. Call this before cancelling the request."""
        if not self.recent_failure(key):
            failure = CreateFailure(time=self._deps.now, message=message[:_MAX_FAILURE_LENGTH])
            await self.held[key].update_record(PostgresRecord, failure=failure)

    async def record_create_attempt(self, key: CatalogKey) -> None:
        """Record that the object is absent. Call this before requesting its creation."""
        since = self.record(key).creating_since
        if since is None or self._deps.now - since >= _RENEWAL_INTERVAL:
            await self.held[key].update_record(PostgresRecord, creating_since=self._deps.now, proof=None, dropping=None)

    async def record_ownership(self, key: CatalogKey, origin: Literal["created", "adopted"]) -> None:
        """Record ownership of the observed object."""
        server = self._cluster.server()
        await self.held[key].record_instance(origin, server.observed[key].uid(server.uid), self._deps.manager)

    async def set_drop_intent(self, key: CatalogKey, *, drop: bool) -> None:
        """Set or clear the intent to drop an owned object."""
        dropping = drop and self.record(key).proof is not None
        await self.held[key].update_record(PostgresRecord, dropping=dropping or None)

    async def release(self, keys: Collection[CatalogKey]) -> None:
        """Delete the claims, including their proof of ownership."""
        for key in sorted(self.held.keys() & keys):
            await self.held.pop(key).release()

    async def mark_released(self) -> None:
        """Move all claims to phase Released, so that a resource of the same namespace can bind to them."""
        for claim in self.held.values():
            await claim.mark_released(self.holder.uid, None)

    async def transfer(self, target: Holder) -> None:
        """Transfer all claims, with their proof of ownership, to another resource.

        To another namespace they are only offered. The receiver binds to them if it accepts and may use the cluster.
        """
        for claim in self.held.values():
            if target.namespace == self.holder.namespace:
                await claim.transfer(target)
            else:
                await claim.mark_released(self.holder.uid, None, target.namespace)

    async def _inherit_proof(self, key: CatalogKey) -> None:
        """Copy proof of ownership from an earlier cluster. One that reclaims retained data is a new account."""
        server = self._cluster.server()
        for claim in self._other_cluster_claims:
            same = _catalog_key(claim) == key and key in self.held
            if (
                same
                and classify_ownership(claim.spec, server.observed.get(key), server.uid, requested=False)
                is OwnershipState.OWNED
            ):
                lockouts = postgres_record(claim.spec).lockouts
                await self.held[key].update_record(PostgresRecord, proof=claim.spec.proof, lockouts=lockouts)
                await self._deps.store.delete(claim)


async def read_proving_claim(cluster: ClusterContext, key: CatalogKey) -> Claim | None:
    """Return the claim of any holder, in any phase, that proves the ownership of an object. None if there is none."""
    server = cluster.server()
    claim = await cluster.deps.store.read(_identity(account_from_object(server.status.resource).key, key).hash)
    state = classify_ownership(claim.spec if claim else None, server.observed.get(key), server.uid, requested=False)
    return claim if state is OwnershipState.OWNED else None


def _identity(account_key: str, key: CatalogKey) -> Identity:
    return Identity(account_key, key[0], Name((key[1],)))


def _catalog_key(claim: Claim) -> CatalogKey:
    identity = claim.spec.identity.identity
    return identity.namespace_class, identity.parts[0]
