"""The checks of `spec.cloneFrom` before the CREATE. Admission has checked the verb clone on the source itself."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace

from freehold.admission.grant_rules import name_filter
from freehold.admission.owners import OwnerLookup
from freehold.api.reasons import Blocked, Reason
from freehold.base.identity import Identity, Name
from freehold.catalog.resolve import Unresolved, resolve_provider
from freehold.claims.model import CLAIM, ClaimSpec
from freehold.kube.objects import Key
from freehold.snowflake.client.errors import STATEMENT_TIMED_OUT, SnowflakeError
from freehold.snowflake.model.spec import clone_source, without_clone_source
from freehold.snowflake.model.touched import TouchedObject
from freehold.snowflake.observer.clones import review_clone
from freehold.snowflake.observer.preflight import check_parents
from freehold.snowflake.planner.state import has_pending_create
from freehold.snowflake.tenancy.consent import Consent
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError, raise_if_blocked
from freehold_controllers.snowflake.managed.context import Dependencies, ManagedResource
from freehold_controllers.snowflake.managed.external import CLONE_TIMEOUT, ExternalClient
from freehold_controllers.snowflake.managed.prepare import unresolved_error
from freehold_controllers.snowflake.managed.status import ManagedStatusWriter

_TIME_LIMIT = (
    f"Snowflake cancels a clone after {CLONE_TIMEOUT.seconds // 60} minutes, or after a lower requestTimeoutSeconds of "
    "the ProviderConfig. If the source needs longer, remove spec.cloneFrom and clone its schemas or tables separately."
)


async def for_create(
    deps: Dependencies, managed: ManagedResource, client: ExternalClient, handle: ClaimHandle
) -> ManagedResource:
    """Return the resource from which its missing object is created. Only the first object is a clone.

    Raises:
        ReconcileError: The source has not been checked, because the object seemed to exist. The retry checks it.
    """
    attempt = handle.spec.lifecycle.create_attempt
    if "cloneFrom" not in managed.object.spec and not (attempt and attempt.clone):
        return managed
    if handle.spec.ownership:
        return replace(managed, spec=without_clone_source(managed.spec))
    if has_pending_create(handle.spec):
        if deps.in_flight.find(handle.uid, handle.spec, managed.kind):
            message = f"waiting for an earlier CREATE of {client.target}, which may still be running. {_TIME_LIMIT}"
            raise ReconcileError(Reason.RECONCILE_ERROR, message, retryable=True)
        # The statement may have ended since the last observation.
        if await client.observe("shallow") is None:
            await handle.record_failed_attempt(None)
            message = f"an earlier CREATE of {client.target} had no effect, and is sent again. {_TIME_LIMIT}"
            raise ReconcileError(Reason.RECONCILE_ERROR, message, retryable=True, suppress_event=True)
    elif clone_source(managed.spec):
        return managed
    message = f"{client.target} does not exist, so spec.cloneFrom applies"
    raise ReconcileError(Reason.RECONCILE_ERROR, message, retryable=True, suppress_event=True)


@asynccontextmanager
async def reviewed(
    deps: Dependencies,
    managed: ManagedResource,
    client: ExternalClient,
    handle: ClaimHandle,
    writer: ManagedStatusWriter,
) -> AsyncIterator[None]:
    """Raise `ReconcileError` if a clone must not be created. Otherwise the caller sends it inside the context."""
    if (source := clone_source(managed.spec)) is None:
        await _report(writer, None)
        yield
        return
    raise_if_blocked(await check_parents(client, managed.spec))
    identity = replace(handle.spec.identity.identity, name=Name(source.parts))
    await _check_owners_inside(deps, managed, handle, identity)
    await deps.registry.check_clone_source(identity)
    provider = await resolve_provider(managed.key.namespace, managed.spec, deps.getter_for(managed.key))
    if isinstance(provider, Unresolved):
        raise unresolved_error(str(provider))
    lines = await review_clone(client, source, name_filter(provider, managed.key, deps.policy))
    if isinstance(lines, Blocked):
        raise ReconcileError.of(lines)
    # The report precedes the statement, so that a crash does not lose it.
    await _report(writer, lines)
    try:
        yield
    except (ReconcileError, SnowflakeError) as error:
        if not handle.spec.may_own_object:
            await _report(writer, None)
        if isinstance(error, SnowflakeError) and error.number == STATEMENT_TIMED_OUT:
            message = f"the creation of {client.target} timed out. {_TIME_LIMIT}"
            raise ReconcileError(Reason.RECONCILE_ERROR, message, retryable=True) from error
        raise
    if not handle.spec.may_own_object:
        await _report(writer, None)
    for line in writer.stored.clone or ():
        client.snowflake.note(line, client.tag)


async def _report(writer: ManagedStatusWriter, lines: list[str] | None) -> None:
    if writer.stored.clone != lines:
        await writer.write_fields(clone=lines)


async def _check_owners_inside(
    deps: Dependencies, managed: ManagedResource, handle: ClaimHandle, source: Identity
) -> None:
    """Raise `ReconcileError` unless the owners of all objects in the source allow the verb clone."""
    namespace, asked = managed.key.namespace, dict[object, ClaimSpec]()
    for claim in await deps.claim_lister(handle).list_inside(source):
        spec = claim.spec
        if spec.object and spec.is_verified:
            # Objects with the same container, owner and rules get the same answer.
            owner = spec.holder.namespace, spec.released and spec.released.namespace_uid
            asked[spec.identity.identity.parts[:-1], owner, str(spec.access)] = spec
    owners = OwnerLookup(deps.store.get, source.account, namespace)
    for spec in asked.values():
        inner = spec.identity.identity
        arguments = inner.name.arguments if isinstance(inner.name, Name) else None
        answer = await owners.ask(TouchedObject(inner.namespace_class, inner.parts, "clone", "", None, arguments))
        if answer.consent is Consent.REFUSED:
            for each in (*inner.named_objects, inner):
                deps.tracker.track(managed.key, Key(CLAIM.kind, "", each.hash))
            # NotAllowedByOwner would release the claim, which each retry acquires again.
            raise ReconcileError(
                Reason.CLONE_REFUSED,
                f"spec.cloneFrom: {inner.namespace_class.lower()} {inner.fqn} in the source belongs to another "
                f"namespace, whose spec.access does not allow clone to namespace {namespace}. Ask its owner to add "
                "the namespace and the verb, or clone only a part of the source.",
            )
