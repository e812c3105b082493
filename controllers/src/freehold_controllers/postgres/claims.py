"""The claims of this domain: who a resource is as their holder, and the proof that what it stands for is its own."""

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
    """A resource as the holder of claims."""
    return Holder(group=path.group, kind=path.kind, namespace=found.namespace, name=found.name, uid=found.uid)


def reference(claim: Claim) -> dict[str, str]:
    """A claim as an owner of objects."""
    return {"apiVersion": CLAIM.path.api_version, "kind": CLAIM.kind, "name": claim.name, "uid": claim.uid}


async def hold(services: Services, asker: Key, holder: Holder, identity: Identity, account_name: str) -> Claim:
    """The claim to an object.

    Args:
        services: the outside world.
        asker: who is woken when its holder goes.
        holder: who asks for it.
        identity: the object.
        account_name: what the object lies in, for people.

    Raises:
        Undone: another resource holds it.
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
    """Keep in a claim that an object of Kubernetes' own is its holder's.

    Args:
        services: the outside world.
        claim: the claim.
        live: the object.
        how: how it came to be the holder's.

    Raises:
        Conflict: the claim changed meanwhile.
    """
    evidence = claim.spec.evidence
    if evidence is not None and evidence.uid == live.uid:
        return claim
    created = live.created or services.now
    proof = Evidence(how=how, created_on=created, role=services.manager, time=services.now, uid=live.uid)
    return await services.store.replace(claim, claim.spec.model_copy(update={"evidence": proof}))


async def release_within(services: Services, server: str) -> None:
    """Delete the claims to databases and roles that were retained in a cluster, and have gone with it.

    Args:
        services: the outside world.
        server: uid of the provisioner's cluster, which is gone.

    Raises:
        Conflict: a claim changed meanwhile.
    """
    for claim in [each async for page in services.store.pages() for each in page if proven_on(each.spec, server)]:
        await services.store.delete(claim)
