"""Acquire and release the claims of PostgreSQL resources, and record proof of ownership."""

from __future__ import annotations

from typing import Literal

from freehold import conflicts
from freehold.claim_contest import Awaiting, Held, Undecided, acquire
from freehold.claims import CLAIM, Claim, Evidence, Holder, new_claim
from freehold.identity import Identity
from freehold.kinds.resource import GroupResource
from freehold.kube.objects import Key, Object
from freehold.postgres.evidence import proven_on
from freehold_controllers.postgres.objects import Undone
from freehold_controllers.postgres.services import Services


def holder_of(path: GroupResource, found: Object) -> Holder:
    """Return the claim holder that identifies a resource."""
    return Holder(group=path.group, kind=path.kind, namespace=found.namespace, name=found.name, uid=found.uid)


def reference(claim: Claim) -> dict[str, str]:
    """Return an owner reference to a claim."""
    return {"apiVersion": CLAIM.path.api_version, "kind": CLAIM.kind, "name": claim.name, "uid": claim.uid}


async def hold(services: Services, asker: Key, holder: Holder, identity: Identity, account_name: str) -> Claim:
    """Return the holder's claim on an identity, acquiring it if necessary.

    Args:
        requester: On conflict, the key to enqueue when the current holder changes or is deleted.
        account_name: Display name of the account that contains the object.

    Raises:
        ReconcileError: Another resource holds the claim.
    """
    claim = await services.store.read(identity.hash)
    if claim is not None and claim.spec.holder.same(holder):
        return claim
    outcome = await acquire(services.store, new_claim(identity, account_name, holder))
    if isinstance(outcome, Held):
        return outcome.claim
    owner = outcome.claim.spec.holder
    services.following.follow(asker, Key(owner.kind, owner.namespace, owner.name))
    if isinstance(outcome, Awaiting):
        raise Undone("AwaitingHandOver", conflicts.awaited(outcome.claim, holder, services.conflict_detail))
    say = conflicts.contested if isinstance(outcome, Undecided) else conflicts.owned
    raise Undone("ConflictDetected", say(outcome.claim, holder, services.conflict_detail), soon=True)


async def prove(services: Services, claim: Claim, live: Object, how: Literal["created", "adopted"]) -> Claim:
    """Record in the claim that its holder owns a Kubernetes object, and return the stored claim.

    Raises:
        Conflict: The claim changed concurrently.
    """
    evidence = claim.spec.evidence
    if evidence is not None and evidence.uid == live.uid:
        return claim
    created = live.created or services.now
    proof = Evidence(how=how, created_on=created, role=services.manager, time=services.now, uid=live.uid)
    return await services.store.replace(claim, claim.spec.model_copy(update={"evidence": proof}))


async def release_within(services: Services, server: str) -> None:
    """Delete the claims on retained databases and roles of a deleted cluster.

    Args:
        cluster_uid: UID of the provisioner's deleted cluster object.

    Raises:
        Conflict: A claim changed concurrently.
    """
    for claim in [each async for page in services.store.pages() for each in page if proven_on(each.spec, server)]:
        await services.store.delete(claim)
