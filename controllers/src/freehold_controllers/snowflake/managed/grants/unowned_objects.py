"""The wait of a grant for an object or grantee that a resource of its namespace declares, and does not own yet.

If the resource for database LANDING is not Ready, an existing database with that name may belong to anyone. The webhook
admits such a grant, because it is usually applied together with its objects. A namespace *owns* an object once the
object's claim has a proof.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import timedelta

from freehold.admission.grant_rules import rule_of
from freehold.api.common import WaitingFor
from freehold.api.reasons import Reason
from freehold.base.identifiers import qualified
from freehold.base.identity import Binding, Identity, Name, is_entry
from freehold.base.text import format_time
from freehold.catalog.resolve import Resolved, resolve
from freehold.claims.model import CLAIM, Claim, ClaimSpec, GrantRecord
from freehold.claims.renames import NameChange, requested_identity, with_containers
from freehold.kube.conditions import get_conditions, is_applied
from freehold.kube.objects import Key, Object
from freehold.snowflake.grants.grant import Grantee
from freehold.snowflake.kinds.all_kinds import KINDS, object_identity
from freehold.snowflake.model.spec import is_observe_only
from freehold.snowflake.planner.decide_deletion import grace_period
from freehold.snowflake.planner.grants.rule import GrantRule, is_removed_from_spec
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_controllers.common.claim_handle import ClaimHandle
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.common.status import SYNCED
from freehold_controllers.snowflake.managed.base.context import Dependencies
from freehold_controllers.snowflake.managed.base.prepare import PreparedResource


async def find_waiting_rules(
    prepared: PreparedResource, handles: Iterable[ClaimHandle]
) -> dict[Binding, ReconcileError]:
    """Return the new rules that name an unowned object or grantee, or a name inside one, each with its wait.

    The awaited objects are recorded in the claims of the rules.
    """
    new_rules = []
    for handle in handles:
        rule = rule_of(handle.spec)
        if not rule.is_applied:
            new_rules.append((handle, rule, _named_by(prepared, rule)))
    unowned = await _find_unowned(prepared, {identity for _, _, named in new_rules for identity in named})
    waiting = {}
    for handle, rule, named in new_rules:
        if awaited := [identity for identity in named if identity in unowned]:
            claim_names = {identity.hash for identity in awaited}.union(rule.record.awaited_objects or ())
            await handle.update_record(GrantRecord, awaited_objects=tuple(sorted(claim_names)), undeclared_at=None)
            first = awaited[0]
            waiting[rule.binding] = _waiting_for(first, unowned[first], "to" if first == named[0] else "on")
        elif wait := await _await_edit(prepared, handle, named):
            waiting[rule.binding] = wait
    return waiting


def _named_by(prepared: PreparedResource, rule: GrantRule) -> Sequence[Identity]:
    """Return the grantee of a rule, followed by its objects and their containers."""
    # The further names of an entry are its exceptions, on which nothing is granted.
    names = rule.binding.names[:2] if is_entry(rule.binding) else rule.binding.names
    objects = with_containers(Identity(prepared.login.account.key, *name) for name in names)
    return (_identity_of(prepared, rule.grantee), *objects)


async def _await_edit(
    prepared: PreparedResource, handle: ClaimHandle, named: Sequence[Identity]
) -> ReconcileError | None:
    """Return the wait of a rule for the grace period after its awaited object has left the manifests, or None.

    The rename of INGEST to LANDING is blocked, because that name is taken, and the commit is reverted. If the Database
    is applied first, the RoleAccess still has `LANDING.*` for a moment, which must not reach the other database.
    """
    deps = prepared.deps
    record = rule_of(handle.spec).record
    awaited = [identity for identity in named if identity.hash in (record.awaited_objects or ())]
    unowned = [identity for identity in awaited if not await _is_owned(prepared, identity)]
    if not unowned:
        return None
    since = record.undeclared_at or deps.now
    end = since + grace_period(await deps.store.get(PROVIDER_CONFIG.path, *prepared.managed.provider))
    remaining = end - deps.now
    if remaining <= timedelta(0):
        return None
    await handle.update_record(GrantRecord, undeclared_at=since)
    first = unowned[0]
    deps.tracker.track(prepared.managed.key, Key(CLAIM.kind, "", first.hash))
    subject = _subject(first, "to" if first == named[0] else "on")
    message = (
        f"nothing is granted {subject} until {format_time(end)}, because the resource that declared it no longer does, "
        "and has not created, adopted or renamed it."
    )
    remedy = "Remove the name from the spec before then, unless the grant is meant for the existing object."
    return ReconcileError.waiting(Reason.DEPENDENCY_NOT_READY, message, retry_after=remaining, remedy=remedy)


async def find_taken(prepared: PreparedResource | None, object_classes: Collection[str]) -> dict[Identity, Key]:
    """Return the objects whose resources in the namespace report ResourceAlreadyExists, each with that resource.

    Even an applied rule grants nothing on them. Without `prepared`, rules are only removed.
    """
    if prepared is None:
        return {}
    deps = prepared.deps
    taken = {}
    for unready in _find_unready(deps, prepared.managed.key.namespace, object_classes):
        if all(synced.reason != Reason.RESOURCE_ALREADY_EXISTS for synced in get_conditions(unready, SYNCED)):
            continue
        for identity in await _declared_by(deps, unready):
            if identity.account == prepared.login.account.key and not await _is_owned(prepared, identity):
                taken[identity] = unready.key
    return taken


def wait_for_taken(deps: Dependencies, rules: Iterable[GrantRule]) -> Iterator[ReconcileError]:
    """Yield the wait of each rule that withholds a grant because of `find_taken`, and track the awaited resources."""
    for rule in rules:
        for identity, declaring in sorted(rule.taken.items()):
            deps.tracker.track(rule.holder, declaring)
            is_grantee = (identity.namespace_class, identity.parts) == rule.grantee
            yield _waiting_for(identity, declaring, "to" if is_grantee else "on")


async def check_grantees_owned(prepared: PreparedResource, grantees: Collection[Grantee]) -> None:
    """Raise `ReconcileError` while a resource of the namespace declares one of the grantees and does not own it."""
    unowned = await _find_unowned(prepared, {_identity_of(prepared, grantee) for grantee in grantees})
    if unowned:
        first = min(unowned)
        raise _waiting_for(first, unowned[first], "to")


async def watch_object(prepared: PreparedResource, object_type: str, name: Name) -> None:
    """Enqueue a resource when another one claims or creates an object or grantee that does not exist.

    A RoleAccess is Ready without a member, so it is not retried. The User may be next in the same apply.
    """
    deps = prepared.deps
    identity = object_identity(prepared.login.account.key, object_type, name)
    deps.tracker.track(prepared.managed.key, Key(CLAIM.kind, "", identity.hash))
    if claim := await deps.store.read(identity.hash):
        deps.tracker.track(prepared.managed.key, claim.spec.holder.resource_key)


async def without_moved_entries(deps: Dependencies, resource: Object, stale: Iterable[Claim]) -> tuple[Claim, ...]:
    """Return the claims that have left a spec, except those of which `is_moved_entry` is true.

    The grace period of a moved entry is reset. It has begun if the RoleAccess was applied before the rename, and the
    entry needs a whole one if the rename is reverted.
    """
    removed = []
    for claim in stale:
        if await is_moved_entry(deps, resource, claim.spec.identity.identity):
            await ClaimHandle(deps.store, claim).update(removed_at=None)
        else:
            removed.append(claim)
    return tuple(removed)


async def is_moved_entry(deps: Dependencies, resource: Object, entry: Identity) -> bool:
    """Return True if a RoleAccess has an entry under the new name of a pending rename.

    One commit renames INGEST to LANDING, and edits `INGEST.*` to `LANDING.*`. If the rename is blocked, the role must
    keep its access to INGEST.
    """
    if not is_entry(entry.name) or resource.deleting or is_observe_only(resource.spec):
        return False
    renamed = entry
    # Inner objects come first, because their renames have the old names of their containers.
    for named in sorted(set(entry.named_objects), key=lambda identity: -len(identity.parts)):
        if change := await _find_pending_rename(deps, resource, named):
            renamed = change.apply(renamed)
    return renamed != entry and not is_removed_from_spec(resource, renamed.name)


async def _find_pending_rename(deps: Dependencies, resource: Object, identity: Identity) -> NameChange | None:
    """Return the rename that a resource in the same namespace asks for and has not made, or None."""
    get = deps.getter_for(resource.key)
    stored = await get(CLAIM.path, "", identity.hash)
    claim = stored.parsed_without_caching(ClaimSpec) if stored else None
    if claim is None or claim.ownership is None or claim.holder.namespace != resource.namespace:
        return None
    cache = deps.reflectors.get(claim.holder.kind)
    holder = cache.store.get((claim.holder.namespace, claim.holder.name)) if cache else None
    if holder is None or holder.deleting or is_applied(holder):
        return None
    deps.tracker.track(resource.key, holder.key)
    for declared in await _declared_by(deps, holder):
        if new := requested_identity(claim, declared, holder.spec):
            return NameChange(identity, new)
    return None


def _identity_of(prepared: PreparedResource, grantee: Grantee) -> Identity:
    return Identity(prepared.login.account.key, grantee.type, Name(grantee.parts))


def _subject(identity: Identity, preposition: str) -> str:
    return f"{preposition} {identity.namespace_class} {qualified(identity.parts)}"


def _waiting_for(identity: Identity, declaring: Key, preposition: str) -> ReconcileError:
    subject = _subject(identity, preposition)
    message = f"nothing is granted {subject} until {declaring}, which declares it, has created, adopted or renamed it"
    return ReconcileError.waiting(Reason.DEPENDENCY_NOT_READY, message, waiting_for=WaitingFor.resource(declaring))


async def _find_unowned(prepared: PreparedResource, objects: Collection[Identity]) -> dict[Identity, Key]:
    """Return the objects that the namespace declares and does not own, each with the resource that declares it.

    If a spec cannot be resolved, the type and the unqualified name decide. An observe-only resource never owns its
    object, so nothing waits for it.
    """
    deps = prepared.deps
    dependent = prepared.managed.key
    by_name: dict[tuple[str, str], list[Identity]] = {}
    for identity in objects:
        by_name.setdefault((identity.namespace_class, identity.own_name), []).append(identity)
    unowned = {}
    for unready in _find_unready(deps, dependent.namespace, {object_class for object_class, _ in by_name}):
        namesakes = by_name.get((KINDS[unready.kind].object_class, unready.spec.get("name", "")))
        if not namesakes or is_observe_only(unready.spec):
            continue
        deps.tracker.track(dependent, unready.key)
        declared = await _declared_by(deps, unready)
        for identity in set(namesakes).intersection(declared or namesakes):
            if not await _is_owned(prepared, identity):
                unowned[identity] = unready.key
    return unowned


async def _is_owned(prepared: PreparedResource, identity: Identity) -> bool:
    claim = await prepared.deps.store.read(identity.hash)
    if claim is None or claim.spec.proof is None:
        return False
    return claim.spec.holder.namespace == prepared.managed.key.namespace


def _find_unready(deps: Dependencies, namespace: str, object_classes: Collection[str]) -> list[Object]:
    kinds = (kind for kind in KINDS.values() if kind.object_class in object_classes)
    keys = (key for kind in kinds for key in deps.unready.find(kind.name, namespace))
    cached = (deps.reflectors[key.kind].store.get((key.namespace, key.name)) for key in keys)
    return [resource for resource in cached if resource]


async def _declared_by(deps: Dependencies, resource: Object) -> Sequence[Identity]:
    """Return the identities in a resource's spec, or none if it cannot be resolved."""
    kind = KINDS[resource.kind]
    try:
        resolved = await resolve(kind, resource.namespace, resource.parsed(kind.spec), deps.store.get)
    except ValueError:
        return ()
    return (resolved.identities or ()) if isinstance(resolved, Resolved) else ()
