"""Reconcile steps for the superuser Secret, poolers, backups, ConfigMap and one-time operations."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any

from freehold.kinds.resource import GroupResource
from freehold.kube.errors import NotServed
from freehold.kube.objects import CONFIG_MAPS, DEFINITIONS, Object
from freehold.postgres import backups, cnpg_cluster, connection, poolers
from freehold.postgres.backup_backends import BACKENDS
from freehold.postgres.cluster_status import BackupStatus, ClusterResources, PoolerStatus, ScheduleStatus
from freehold.postgres.common import LocalReference
from freehold.postgres.normal_form import Struct
from freehold.postgres.objects import OBJECT_STORES, POOLERS, SCHEDULED_BACKUPS
from freehold_controllers.postgres.cluster_pass import Pass
from freehold_controllers.postgres.objects import Undone, by_owner
from freehold_controllers.postgres.provisioner import OBJECT_STORE, owned
from freehold_controllers.postgres.report import Verdict

POOLER, BACKUP, CONFIG_MAP = "PoolerReady", "BackupReady", "ConfigMapsReady"
"""Conditions."""


async def object_store(run: Pass) -> None:
    """Reconcile the ObjectStore used for backups and restores. Its CRD comes with the Barman Cloud plugin.

    Raises:
        ReconcileError: The plugin is missing, or the ObjectStore cannot be written.
    """
    wanted = backups.object_store(run.wanted, run.owner)
    run.follow(DEFINITIONS.kind, OBJECT_STORES.definition, "")
    if wanted is None:
        # Deleting it while the instances still archive to it would fill their volumes with WAL.
        if not (run.live and cnpg_cluster.archives(run.live)):
            with suppress(NotServed):
                await run.objects.clear(OBJECT_STORES, run.names.object_store, run.owner, retained=True)
        message = "nothing is written to object storage, or read from it"
        run.report.say(OBJECT_STORE, Verdict(holds=True, reason="ObjectStoreDisabled", message=message))
        return
    try:
        await run.objects.bring_about(OBJECT_STORES, wanted, backups.STORE_FIELDS, by_owner(run.owner))
    except NotServed as error:
        message = (
            f"the API server knows no {OBJECT_STORES.definition}: install the Barman Cloud plugin of CloudNativePG, "
            "or have no backups in object storage"
        )
        raise Undone("ObjectStoreNotInstalled", message) from error
    run.report.say(OBJECT_STORE, Verdict(holds=True, reason="ObjectStoreConfigured", message="it is as declared"))


async def pool(run: Pass) -> None:
    """Reconcile the Poolers.

    Raises:
        ReconcileError: A Pooler cannot be written, has failed or is not ready.
    """
    live = owned(run)
    wanted = poolers.desired(run.wanted, run.owner)
    names = (run.names.pooler("rw"), run.names.pooler("ro"))
    made = await _bring_about(run, POOLERS, wanted, poolers.FIELDS, names)
    chosen = run.wanted.poolers
    run.report.note(
        connection_pooler_status=PoolerStatus(
            enabled=bool(chosen), read_write_enabled="rw" in chosen, read_only_enabled="ro" in chosen
        )
    )
    if not chosen:
        run.report.say(POOLER, Verdict(holds=True, reason="PoolerDisabled", message="there is none"))
        return
    for each in made:
        if each.status.get("phase") == "failed":
            raise Undone("PoolerFailed", f"CloudNativePG says of {each.name}: {each.status.get('phaseReason')}")
    if waiting := [each.name for each in made if (each.status.get("instances") or 0) < each.spec["instances"]]:
        raise Undone("PoolerCreating", f"CloudNativePG makes {', '.join(waiting)}", waits=True)
    if not cnpg_cluster.certifies_poolers(run.wanted, live):
        raise Undone("PoolerSANsPending", "the server's certificate doesn't name the poolers yet", waits=True)
    run.report.say(POOLER, Verdict(holds=True, reason="AllInstancesReady", message="all poolers are there"))


async def back_up(run: Pass) -> None:
    """Reconcile the ScheduledBackups.

    Raises:
        ReconcileError: A schedule cannot be written, the ObjectStore is not ready, or WAL archiving fails.
    """
    owned(run)
    wanted = backups.schedules(run.wanted, run.owner)
    backends = {each.schedule(run.names): each.name for each in BACKENDS}
    made = await _bring_about(run, SCHEDULED_BACKUPS, wanted, backups.SCHEDULE_FIELDS, backends)
    run.report.note(backup_status=BackupStatus.model_validate({backends[each.name]: _schedule(each) for each in made}))
    if run.wanted.archive and not run.report.verdicts[OBJECT_STORE].holds:
        raise Undone("ObjectStoreNotReady", "backups wait for their object storage", waits=True)
    if run.wanted.archive and (fault := cnpg_cluster.archiving_fault(owned(run))):
        message = (
            f"the log isn't archived, and fills the volumes ({fault}): see to the credentials of the object storage, "
            f"and that no other cluster named {run.owner.name} has archived there"
        )
        raise Undone("ArchivingFails", message)
    if made:
        run.report.say(BACKUP, Verdict(holds=True, reason="BackupConfigured", message="backups are scheduled"))
    else:
        run.report.say(BACKUP, Verdict(holds=True, reason="BackupDisabled", message="none are taken"))


async def connect(run: Pass) -> None:
    """Reconcile the ConfigMap with the cluster's endpoints.

    Raises:
        ReconcileError: The ConfigMap cannot be written, or the server certificate does not exist yet.
    """
    wanted = connection.config_map(run.wanted, run.owner, run.superuser_secret, owned(run))
    made = await run.objects.bring_about(CONFIG_MAPS, wanted, connection.FIELDS, by_owner(run.owner))
    resources = run.report.status.resources or ClusterResources()
    reference = LocalReference(name=made.live.name)
    run.report.note(resources=resources.model_copy(update={"config_map_ref": reference}))
    if connection.ca_secret(owned(run)) is None:
        raise Undone("CertificatesPending", "CloudNativePG hasn't made the server's certificate yet", waits=True)
    message = f"ConfigMap {made.live.name} says where the cluster is reached"
    run.report.say(CONFIG_MAP, Verdict(holds=True, reason="ConfigMapReconciled", message=message))


async def _bring_about(
    run: Pass, path: GroupResource, wanted: Collection[Mapping[str, Any]], fields: Struct, names: Collection[str]
) -> list[Object]:
    """Ensure the desired objects of one type, and delete our objects with any other name in `names`.

    Raises:
        ReconcileError: At least one object failed. The others were still processed.
    """
    there, faults = [], []
    for each in wanted:
        try:
            there.append((await run.objects.bring_about(path, each, fields, by_owner(run.owner))).live)
        except Undone as error:
            faults.append(error)
    for name in sorted(set(names) - {each["metadata"]["name"] for each in wanted}):
        await run.objects.clear(path, name, run.owner, retained=True)
    if faults:
        raise Undone.together(faults)
    return there


def _schedule(live: Object) -> ScheduleStatus:
    times = {name: live.status.get(name) for name in ("lastScheduleTime", "nextScheduleTime")}
    return ScheduleStatus.model_validate({"enabled": not live.spec.get("suspend"), **times})
