"""The handler of GrantOwnership, which sends GRANT OWNERSHIP on one object, on all objects or on future objects.

The name in the identity of an ownership grant is a binding: keywords and the names of objects.

An object has only one owner, so the ownership of all objects in a container needs a claim for each. One reconcile
handles a batch of them. Each new or replaced object is transferred once. A later transfer by hand is only reported, and
an object that another resource claims is skipped.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import ClassVar

from freehold.admission.grant_rules import named_actions, rule_of
from freehold.admission.owners import OwnerLookup
from freehold.admission.permissions import permissions_of
from freehold.api import access
from freehold.api.common import WaitingFor
from freehold.api.reasons import Reason
from freehold.base.clock import monotonic
from freehold.base.identity import Binding, Identity
from freehold.base.large_inputs import in_turns
from freehold.base.text import with_article
from freehold.claims.model import CLAIM, AttachmentRecord, Claim
from freehold.claims.renames import NameChange
from freehold.kube.objects import Key
from freehold.snowflake.client.error_codes import ErrorClass
from freehold.snowflake.client.errors import SnowflakeError
from freehold.snowflake.grants.grant import Grantee
from freehold.snowflake.grants.object_scope import parse_bulk_ownership
from freehold.snowflake.kinds.all_kinds import object_identity
from freehold.snowflake.model.observation import Observation
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.model.touched import TouchedObject, touched_objects
from freehold.snowflake.observer.grants import (
    ExternalTransfer,
    OwnershipBatch,
    expand_bulk_ownership,
    expand_identities,
)
from freehold.snowflake.planner.grants.listings import TypedName
from freehold.snowflake.planner.grants.reports import refused_in_schema
from freehold.snowflake.planner.state import InSync, ObservedState, ReconcileInput, ReportDrift, Update
from freehold.snowflake.tenancy.consent import Consent
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError, raise_if_blocked
from freehold_controllers.snowflake.managed.base import consent
from freehold_controllers.snowflake.managed.base.claims import HeldClaims, acquire_claims, list_claims_if_unknown
from freehold_controllers.snowflake.managed.base.client import ExternalClient
from freehold_controllers.snowflake.managed.base.context import Dependencies, ManagedResource, as_holder
from freehold_controllers.snowflake.managed.base.errors import run_all
from freehold_controllers.snowflake.managed.base.handler import ClaimedResource, Outcome, ReconcileContext
from freehold_controllers.snowflake.managed.base.prepare import PreparedResource
from freehold_controllers.snowflake.managed.base.removed_claim import RemovedClaim
from freehold_controllers.snowflake.managed.base.replaced_grantee import check_not_replaced
from freehold_controllers.snowflake.managed.base.slices import OWNERSHIP_BATCH
from freehold_controllers.snowflake.managed.base.status import ObjectResult, warn_owner_mismatch
from freehold_controllers.snowflake.managed.grants.dropped_objects import find_dropped_of_ownership, report_dropped
from freehold_controllers.snowflake.managed.grants.future_grants import report_overriding_schemas
from freehold_controllers.snowflake.managed.grants.replacements import OwnershipNames
from freehold_controllers.snowflake.managed.grants.unowned_objects import check_grantees_owned
from freehold_controllers.snowflake.managed.objects.converge import ConvergeObject
from freehold_controllers.snowflake.managed.objects.handler import ObjectHandler, Operation
from freehold_controllers.snowflake.managed.objects.remove import RemoveObject

_SKIPPED_SCHEMAS_NOTICE = (
    "ownership is not granted in schemas whose owner's spec.access does not allow grantOn to this namespace. Grant "
    "it in single schemas, or ask the owner to add the namespace and the verb."
)


_MAY_FOLLOW_DROP = frozenset({Reason.DEPENDENCY_NOT_READY, Reason.EXTERNAL_OBJECT_MISSING, Reason.REPLACED})
"""The reasons that a dropped object or owner can cause. The objects of a dropped role go to the role that drops it."""


class OwnershipHandler(ObjectHandler):
    """The `Handler` of ownership grants. Each claim is converged and removed on its own."""

    removal_batch: ClassVar[int | None] = OWNERSHIP_BATCH

    _batch = OwnershipBatch(())
    """The objects that `claim` has chosen for this reconcile."""

    _dropped: Collection[TypedName] = ()
    """The object, container or owner that this reconcile has found to be dropped."""

    async def enforce_consent(self) -> None:
        """Revoke future ownership if its consent was withdrawn. That of an existing object cannot be revoked."""
        holder = as_holder(self.ctx.writer.resource)
        if any(_is_future_ownership(identity) for identity in self.ctx.deps.claim_index.identities_of(holder)):
            await consent.enforce(self.ctx, _revoke_future_ownership)

    async def claim(
        self, prepared: PreparedResource, identities: Sequence[Identity], listed: Sequence[Claim] | None
    ) -> HeldClaims:
        """Claim the declared ownership grant. For all objects in a container, also claim each one in the next batch.

        A database may have a schema of another namespace that does not allow grants on it. A grant on all objects skips
        that schema. A future grant cannot skip it, so it raises `ReconcileError`.
        """
        deps = self.ctx.deps
        managed = prepared.managed
        ownership_grant = identities[0]
        owners = OwnerLookup(prepared.get, prepared.login.account.key, managed.resource.namespace)
        schemas = _claimed_schemas(deps, ownership_grant)
        refused = {schema.name for schema in schemas if (await owners.ask(schema)).consent is Consent.REFUSED}
        try:
            self._batch = await expand_identities(
                identities,
                managed.spec,
                managed.holder,
                deps.store,
                prepared.client_for,
                self.ctx.not_before,
                visited=deps.work.of(managed.resource).visited,
                limit=OWNERSHIP_BATCH,
                refused=refused,
                cached_claim=lambda name: deps.reflectors[CLAIM.kind].store.get(("", name)),
                takes_back=_takes_back(prepared),
            )
        except SnowflakeError as error:
            self._dropped = await self._find_dropped_behind(error, prepared)
            if not self._dropped:
                raise
            # The claims on the objects stay, because UNDROP restores them with their owner.
            held = {identity.hash for identity in deps.claim_index.identities_of(managed.holder)}
            self._batch = OwnershipBatch(tuple(identities), left_alone=frozenset(held - {ownership_grant.hash}))
        raise_if_blocked(self._batch.oversized)
        claims = await self._acquire_batch(prepared, ownership_grant, listed)
        if not _is_future_ownership(ownership_grant):
            self.ctx.writer.report_notice(Reason.NOT_ALLOWED_BY_OWNER, _SKIPPED_SCHEMAS_NOTICE if refused else "")
            return claims
        if refused:
            raise ReconcileError.of(refused_in_schema([ownership_grant.fqn]))
        # The claim records each consent that the future grant rests on, so that a withdrawal is noticed.
        grantees = [touched for touched in touched_objects(managed.spec, {}) if touched.verb == "grantTo"]
        for handle in claims.handles:
            actions = [*named_actions(rule_of(handle.spec)), *grantees, *schemas]
            await handle.update(consents=await owners.find_consents(actions, handle.spec))
        return claims

    async def _acquire_batch(
        self, prepared: PreparedResource, ownership_grant: Identity, listed: Sequence[Claim] | None
    ) -> HeldClaims:
        """Acquire the claims of the batch. Those whose objects have left the container are returned as stale."""
        deps = self.ctx.deps
        batch = self._batch
        if listed is None:
            hashes = [identity.hash for identity in batch.identities]
            listed = await list_claims_if_unknown(deps, prepared.managed, *hashes)
        moved_out = {
            claim.name: claim async for claim in in_turns(listed) if await _was_moved_out(deps, claim, ownership_grant)
        }
        claims = await acquire_claims(
            deps,
            prepared.managed,
            batch.identities,
            prepared.login.account.name,
            ceded=batch.left_alone,
            prefetched=batch.claims,
            listed=[claim for claim in listed if claim.name not in moved_out],
        )
        return HeldClaims(claims.handles, (*claims.stale, *moved_out.values()))

    async def apply(self, claimed: ClaimedResource | None, removed: Sequence[RemovedClaim]) -> Outcome:
        """Grant the ownership of the objects in one batch. Raise `ReconcileError` if another batch follows."""
        if claimed is None:
            return await super().apply(None, removed)
        outcome = Outcome()
        if self._dropped:
            await super().apply(None, removed)
        else:
            try:
                outcome = await self._transfer(claimed, removed)
            except (ReconcileError, SnowflakeError) as error:
                # The error may be that of a removal, which must not be hidden.
                self._dropped = () if removed else await self._find_dropped_behind(error, claimed.prepared)
                if not self._dropped:
                    raise
        await report_dropped(self.ctx, claimed.prepared, self._dropped)
        return outcome

    async def _find_dropped_behind(
        self, error: ReconcileError | SnowflakeError, prepared: PreparedResource
    ) -> Collection[TypedName]:
        """Return the dropped objects that explain an error, which is then only a notice. Otherwise clear the notice."""
        if isinstance(error, SnowflakeError):
            may_follow_drop = error.error_class is ErrorClass.MISSING
        else:
            may_follow_drop = error.reason in _MAY_FOLLOW_DROP
        if not may_follow_drop:
            return ()
        self.ctx.writer.report_notice(Reason.OBJECT_NOT_FOUND, "")
        return await find_dropped_of_ownership(self.ctx, prepared)

    async def _transfer(self, claimed: ClaimedResource, removed: Sequence[RemovedClaim]) -> Outcome:
        ctx = self.ctx
        prepared = claimed.prepared
        # The owner can change while the proof stays, so it is always checked.
        owners = (touched for touched in touched_objects(prepared.written, {}) if touched.verb == "grantTo")
        grantees = [Grantee.role(owner.name) for owner in owners]
        await check_grantees_owned(prepared, grantees)
        # The transfers of a batch share one listing of the roles.
        not_before = min(ctx.not_before, monotonic())
        # The claim on all objects only keeps a second resource from declaring the same.
        handles = [handle for handle in claimed.handles if not parse_bulk_ownership(handle.spec.identity.identity.name)]
        on_all_objects = next((handle for handle in claimed.handles if handle not in handles), None)
        names = OwnershipNames(prepared, on_all_objects or handles[0], grantees)
        check_owner = partial(_check_owners_not_replaced, prepared, grantees, not_before, names)
        takes_from_others = on_all_objects is not None and _may_adopt(prepared)
        transfers = [
            _ConvergeOwnership(ctx, claimed, handle, check_owner, takes_from_others=takes_from_others)
            for handle in handles
        ]
        operations: list[Operation] = [*transfers, *(RemoveObject(claim) for claim in removed)]
        batch = self._batch
        progress = f"{ctx.writer}: checked {batch.total - batch.remaining} of {batch.total} objects"
        with ctx.deps.work.of(ctx.writer.resource).batch(batch.claims, batch.remaining, progress):
            try:
                results = await run_all([operation.apply for operation in operations])
            finally:
                if on_all_objects:
                    await self._record_owned(on_all_objects, transfers)
            await names.record(not_before)
            if on_all_objects:
                # The objects of a batch differ each time, so only their drift is reported.
                drifted = [result for result in results if result and isinstance(result.decision, ReportDrift)]
                outcome = Outcome([*drifted, *map(_report_transfer, batch.transferred)])
            else:
                outcome = self._outcome(prepared, results)
        await report_overriding_schemas(ctx, prepared)
        return outcome

    async def _record_owned(self, on_all_objects: ClaimHandle, transfers: Sequence[_ConvergeOwnership]) -> None:
        """Write to the claim on all objects which of them have had the declared owner."""
        batch = self._batch
        done = {transfer.handle.spec.identity.identity.hash for transfer in transfers if transfer.is_in_sync}
        owned = batch.owned.update(batch.times, batch.with_owner | done)
        await on_all_objects.update_record(AttachmentRecord, owned=owned.format())

    async def observe(self, prepared: PreparedResource) -> Outcome:
        """Observe the owner of each object that an observe-only resource names, or that is in its container."""
        names = await expand_bulk_ownership(prepared.resolved.names, prepared.client_for)
        return await self._observe_names(prepared, names)


async def _check_owners_not_replaced(
    prepared: PreparedResource,
    owners: Sequence[Grantee],
    not_before: float,
    names: OwnershipNames,
    client: ExternalClient,
) -> None:
    """Raise `ReconcileError` if a declared owner is not the role that Freehold manages under its name.

    Also raise it if another object with another owner has the name of that role, or of a container.
    """
    for owner in owners:
        await check_not_replaced(prepared, client, owner, not_before)
    await names.check()


def _may_adopt(prepared: PreparedResource) -> bool:
    """Return True if the ProviderConfig allows the namespace to take objects that other roles own."""
    permissions = permissions_of(prepared.resolved.provider, prepared.managed.key.namespace, prepared.deps.policy)
    return permissions.allows_operation(access.Operation.ADOPT)


def _takes_back(prepared: PreparedResource) -> bool:
    """Return True if a policy asks to undo a transfer by hand, and the namespace may do that."""
    policies = prepared.managed.spec.management_policies
    return (policies.replaced_policy == "Follow" or policies.drift_policy == "correct") and _may_adopt(prepared)


def _report_transfer(transfer: ExternalTransfer) -> ObjectResult:
    """Return the drift of an object that was transferred by hand."""
    owner = transfer.observed.row["grantee_name"]
    difference = replace(
        transfer.difference,
        message=f"differs, because {transfer.target.binding} was transferred to {owner} outside Freehold",
        remedy="transfer it back, declare its owner in another GrantOwnership, or set "
        "managementPolicies.driftPolicy to correct if the ProviderConfig allows this namespace to adopt objects",
    )
    return ObjectResult(transfer.target, ReportDrift((difference,)), transfer.observed)


async def _was_moved_out(deps: Dependencies, claim: Claim, ownership_grant: Identity) -> bool:
    """Return True if a claim has followed its object out of the container of an ownership grant on all objects.

    When the resource of a table moves it to another schema, the claim on the table's ownership gets the new name too.
    The grant on all tables of the old schema then no longer covers that claim.
    """
    identity = claim.spec.identity.identity
    is_on_all_objects = bool(parse_bulk_ownership(ownership_grant.name))
    if not is_on_all_objects or not claim.spec.may_own_object or identity.is_about([ownership_grant]):
        return False
    for named_object in identity.named_objects:
        object_claim = await deps.store.read(named_object.hash)
        if not object_claim or not object_claim.spec.previous:
            continue
        container = ownership_grant.named_objects[-1]
        if container in NameChange(object_claim.spec.previous, named_object).left:
            return True
    return False


def _leading_keywords(ownership_grant: Identity) -> str:
    """Return the words before the first name in an identity, such as those that end in FUTURE TABLES IN DATABASE."""
    if not isinstance(ownership_grant.name, Binding):
        return ""
    return str(ownership_grant.name.elements[0])


def _is_future_ownership(ownership_grant: Identity) -> bool:
    return " ON FUTURE " in _leading_keywords(ownership_grant)


def _claimed_schemas(deps: Dependencies, ownership_grant: Identity) -> list[TouchedObject]:
    """Return the managed schemas that an ownership grant on all or future objects in a database reaches.

    They may belong to other namespaces, which must consent. A grant on future schemas reaches no existing one.
    """
    keywords = _leading_keywords(ownership_grant)
    if not keywords.endswith(" IN DATABASE") or " FUTURE SCHEMAS " in keywords:
        return []
    database = ownership_grant.named_objects[0]
    return [TouchedObject("SCHEMA", schema.parts, "grantOn", "") for schema in deps.claim_index.schemas_in(database)]


async def _revoke_future_ownership(claims: Sequence[tuple[RemovedClaim, object]]) -> None:
    """Revoke each future grant as a whole, whichever schema has withdrawn its consent. It cannot leave one out."""
    for removed, _withdrawn in claims:
        await RemoveObject(removed).apply()


class _ConvergeOwnership(ConvergeObject):
    """Gives one object the declared owner.

    Attributes:
        is_in_sync: `apply` has observed that owner.
    """

    def __init__(
        self,
        ctx: ReconcileContext,
        claimed: ClaimedResource,
        handle: ClaimHandle,
        check_owner: Callable[[ExternalClient], Awaitable[None]],
        *,
        takes_from_others: bool,
    ) -> None:
        """With `takes_from_others`, the policies that the spec omits allow the transfer from any role.

        `check_owner` runs before each transfer, and raises if the declared owner must not get the object.
        """
        super().__init__(ctx, claimed, handle)
        self._check_owner = check_owner
        self.is_in_sync = False
        self._takes_from_others = takes_from_others

    async def apply(self) -> ObjectResult | None:
        result = await super().apply()
        self.is_in_sync = result is not None and isinstance(result.decision, InSync)
        return result

    async def create_object(self, inputs: ReconcileInput, spec: SnowflakeSpec) -> ObservedState:
        await self._check_owner(self.client)
        return await super().create_object(inputs, spec)

    async def _update(
        self, inputs: ReconcileInput, change: Update, observed: Observation
    ) -> tuple[ReconcileInput, ObservedState]:
        await self._check_owner(self.client)
        return await super()._update(inputs, change, observed)

    async def read_inputs(self) -> tuple[ReconcileInput, Mapping[str, str] | None]:
        """Observe the object. Before its first ownership grant, wait until its own resource has created it."""
        # Once ownership is recorded, it no longer depends on the owner role.
        if self.handle.spec.ownership is None:
            await check_ownership_recorded(self.ctx.deps, self.managed, self.handle.spec.identity.identity)
        inputs, tracked = await super().read_inputs()
        if self._takes_from_others:
            written = inputs.spec.management_policies
            taking = {
                "adoption_policy": written.adoption_policy or "adopt",
                "replaced_policy": written.replaced_policy or "Follow",
            }
            spec = inputs.spec.model_copy(update={"management_policies": written.model_copy(update=taking)})
            inputs = replace(inputs, spec=spec)
        return inputs, tracked


async def check_ownership_recorded(deps: Dependencies, managed: ManagedResource, identity: Identity) -> None:
    """Delay the ownership grant `identity` of `managed` until the object's own resource has recorded its proof.

    If a Table and a GrantOwnership are applied together, and the owner changed just after CREATE TABLE, the Table
    resource would take its own table for a foreign one. Also warn if the two resources name different owners.

    Raises:
        ReconcileError: The proof is not recorded yet. The resource is enqueued when that may have changed.
    """
    owned_object = managed.kind.owned_object(identity.name)
    if owned_object is None:
        return
    object_type, name = owned_object
    target = object_identity(identity.account, object_type, name)
    deps.tracker.track(managed.key, Key(CLAIM.kind, "", target.hash))
    claim = await deps.store.read(target.hash)
    if claim is None:
        return
    holder = claim.spec.holder
    if holder.namespace == managed.resource.namespace:
        holder_name = str(holder)
        waiting_for = WaitingFor.resource(holder.resource_key)
    else:
        # A resource of another namespace is not named.
        holder_name = f"{with_article(holder.kind)} in another namespace"
        waiting_for = WaitingFor(kind=holder.kind, object_name=target.fqn)
    managed_by = f"{object_type.lower()} {target.fqn} is managed by {holder_name}"
    if claim.spec.proof is not None:
        warn_owner_mismatch(deps, managed, managed_by, holder)
        return
    deps.tracker.track(managed.key, holder.resource_key)
    message = f"{managed_by}, which has not created it yet"
    raise ReconcileError.waiting(Reason.DEPENDENCY_NOT_READY, message, waiting_for=waiting_for)
