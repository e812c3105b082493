"""Finalize a PostgresCluster: delete its instances and data, or retain them for later adoption."""

from __future__ import annotations

from dataclasses import replace

from freehold.kinds.resource import GroupResource
from freehold.kube.errors import NotServed
from freehold.kube.objects import CONFIG_MAPS, DEFINITIONS, SECRETS, Object
from freehold.lifecycle.wishes import abandoned
from freehold.postgres import cluster, ownership, placing
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold.resolve import account_by
from freehold_controllers.postgres import claims
from freehold_controllers.postgres.adapter import Provisioner
from freehold_controllers.postgres.cluster_pass import Pass
from freehold_controllers.postgres.dependents import databases_on
from freehold_controllers.postgres.objects import Undone, refusals
from freehold_controllers.reconciler import finalizer

_NAMED = 5
"""Maximum number of blocking PostgresDatabases listed in a message."""


async def let_go(run: Pass, provisioner: Provisioner) -> bool:
    """Advance the deletion and return True once the finalizer is removed.

    If this returns False, a watch event triggers the next reconcile.

    Raises:
        ReconcileError: Deletion is blocked.
    """
    run.report.note(phase="Deleting")
    if run.found.spec.get("paused"):
        raise Undone("ReconcilePaused", "spec.paused is true: set it to false to have the cluster deleted")
    await _require_unused(run)
    claim = await run.services.store.read(cluster.identity(run.owner.namespace, run.owner.name).hash)
    claimed = False
    if claim is not None and claim.spec.holder.same(claims.holder_of(CLUSTERS, run.found)):
        claimed, run.claim, run.owner = True, claim, replace(run.owner, claim=claims.reference(claim))
    drops = await _drops(run)
    served = await _look(run, provisioner, needed=drops and claimed and run.evidence is not None)
    # Use owner references, not the claim: this resource never owned a Cluster that a predecessor retained.
    if drops and run.ours:
        await run.objects.drop(provisioner.path, run.ours)
        return False
    if claimed and run.ours:
        # A crash may have prevented recording ownership, which is needed to reclaim the Cluster later.
        await run.prove(run.ours)
    if not drops:
        with refusals("what is retained"):
            await _leave_behind(run, provisioner)
    if claimed and (run.evidence is None or (served and run.evidence != (run.live and run.live.uid))):
        if run.evidence is not None:
            await claims.release_within(run.services, run.evidence)
        await run.services.store.delete(run.claim)
    await finalizer.remove(run.services.kube, CLUSTERS, run.found, run.services.manager)
    return True


async def _require_unused(run: Pass) -> None:
    """Block deletion while PostgresDatabases use the cluster, because their data would be deleted with it.

    Raises:
        ReconcileError: The cluster is in use.
    """
    found = await databases_on(run.services.kube, run.key)
    users = [f"{each.namespace}/{each.name}" for each in found if await _uses(each, run)]
    if users:
        named = ", ".join(sorted(users)[:_NAMED])
        raise Undone("DatabasesRemain", f"{len(users)} PostgresDatabases are still on it, and go first: {named}")


async def _uses(databases: Object, run: Pass) -> bool:
    """Return True if a PostgresDatabase is in the cluster's namespace or holds a claim on the cluster.

    The reference and finalizer are not enough, because any user in any namespace can write both.
    """
    if databases.namespace == run.found.namespace:
        return True
    if finalizer.FINALIZER not in databases.finalizers:
        return False
    held = await run.services.store.of_holder(claims.holder_of(DATABASES, databases))
    return any(each.spec.identity.account.name == account_by(run.found).name for each in held)


async def _drops(run: Pass) -> bool:
    """Return True if the data must be deleted. Deleting the CRD, and with it all resources, never deletes data."""
    asked = run.found.spec.get("clusterDeletionPolicy") == "Delete" and not abandoned(run.found.annotations)
    return asked and not (await run.services.kube.get(DEFINITIONS, CLUSTERS.definition)).deleting


async def _look(run: Pass, provisioner: Provisioner, *, needed: bool) -> bool:
    """Read the provisioner's cluster object into `ctx.live`. Return False if its type is not served.

    An unreadable object is still retained safely, because the claim is its second owner.

    Raises:
        ReconcileError: The type is not served and `required` is set.
    """
    path = provisioner.path
    run.follow(DEFINITIONS.kind, path.definition, "")
    try:
        run.live = await run.objects.get(path, run.owner.name, run.owner.namespace)
    except NotServed as error:
        if not needed:
            return False
        message = (
            f"the API server knows no {path.definition}, so its data can't be deleted: install {provisioner.name}, or "
            "set spec.clusterDeletionPolicy to Retain"
        )
        raise Undone("ProvisionerNotInstalled", message) from error
    return True


async def _leave_behind(run: Pass, provisioner: Provisioner) -> None:
    """Remove our ownership from all child objects so that they keep working after the resource is deleted."""
    names, resources = run.names, run.report.before.resources
    published = resources.super_user_secret_ref if resources else None
    secret = published.name if published else names.superuser_secret
    for path, name in ((SECRETS, secret), (CONFIG_MAPS, names.config_map), *provisioner.parts(names)):
        part = await _get(run, path, name)
        if part is not None and (patch := placing.left_behind(part, run.owner)):
            await run.objects.change(path, part, patch)
    if run.live is not None and (patch := ownership.released(run.live, run.owner)):
        await run.objects.change(provisioner.path, run.live, patch)


async def _get(run: Pass, path: GroupResource, name: str) -> Object | None:
    try:
        return await run.objects.get(path, name, run.owner.namespace)
    except NotServed:
        # No object can exist without its CRD.
        return None
