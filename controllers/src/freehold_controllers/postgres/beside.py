"""Reconcile steps for the superuser Secret, poolers, backups, ConfigMap and one-time operations."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import Any

from freehold.kinds.resource import ResourceType
from freehold.kube.errors import NotServed
from freehold.kube.objects import CONFIG_MAPS, CUSTOM_RESOURCE_DEFINITIONS, Object
from freehold.postgres import backups, cnpg_cluster, connection, poolers
from freehold.postgres.backup_backends import BACKUP_BACKENDS
from freehold.postgres.cluster_status import BackupStatus, ClusterResources, PoolerStatus, ScheduleStatus
from freehold.postgres.common import LocalReference
from freehold.postgres.normal_form import Struct
from freehold.postgres.objects import OBJECT_STORES, POOLERS, SCHEDULED_BACKUPS
from freehold_controllers.postgres.cluster_pass import ClusterReconcileContext
from freehold_controllers.postgres.objects import ReconcileError, child_ownership
from freehold_controllers.postgres.provisioner import OBJECT_STORE_READY, require_owned_cluster
from freehold_controllers.postgres.report import PostgresConditionUpdate

POOLER_READY, BACKUP_READY, CONFIG_MAPS_READY = "PoolerReady", "BackupReady", "ConfigMapsReady"
"""Conditions."""


async def reconcile_object_store(ctx: ClusterReconcileContext) -> None:
    """Reconcile the ObjectStore used for backups and restores. Its CRD comes with the Barman Cloud plugin.

    Raises:
        ReconcileError: The plugin is missing, or the ObjectStore cannot be written.
    """
    desired = backups.build_object_store(ctx.desired, ctx.owner)
    ctx.watch(CUSTOM_RESOURCE_DEFINITIONS.kind, OBJECT_STORES.crd_name, "")
    if desired is None:
        # Deleting it while the instances still archive to it would fill their volumes with WAL.
        if not (ctx.live and cnpg_cluster.archives_wal(ctx.live)):
            with suppress(NotServed):
                await ctx.children.delete_if_owned(OBJECT_STORES, ctx.names.object_store, ctx.owner, retained=True)
        message = "nothing is written to object storage, or read from it"
        ctx.status.set_condition(
            OBJECT_STORE_READY, PostgresConditionUpdate(is_true=True, reason="ObjectStoreDisabled", message=message)
        )
        return
    try:
        await ctx.children.ensure(OBJECT_STORES, desired, backups.OBJECT_STORE_FIELDS, child_ownership(ctx.owner))
    except NotServed as error:
        message = (
            f"the API server knows no {OBJECT_STORES.crd_name}: install the Barman Cloud plugin of CloudNativePG, "
            "or have no backups in object storage"
        )
        raise ReconcileError("ObjectStoreNotInstalled", message) from error
    ctx.status.set_condition(
        OBJECT_STORE_READY,
        PostgresConditionUpdate(is_true=True, reason="ObjectStoreConfigured", message="it is as declared"),
    )


async def reconcile_poolers(ctx: ClusterReconcileContext) -> None:
    """Reconcile the Poolers.

    Raises:
        ReconcileError: A Pooler cannot be written, has failed or is not ready.
    """
    live = require_owned_cluster(ctx)
    desired = poolers.build_poolers(ctx.desired, ctx.owner)
    names = (ctx.names.pooler("rw"), ctx.names.pooler("ro"))
    live_poolers = await _ensure_all(ctx, POOLERS, desired, poolers.POOLER_FIELDS, names)
    enabled = ctx.desired.poolers
    ctx.status.update(
        connection_pooler_status=PoolerStatus(
            enabled=bool(enabled), read_write_enabled="rw" in enabled, read_only_enabled="ro" in enabled
        )
    )
    if not enabled:
        ctx.status.set_condition(
            POOLER_READY, PostgresConditionUpdate(is_true=True, reason="PoolerDisabled", message="there is none")
        )
        return
    for each in live_poolers:
        if each.status.get("phase") == "failed":
            raise ReconcileError("PoolerFailed", f"CloudNativePG says of {each.name}: {each.status.get('phaseReason')}")
    if waiting := [each.name for each in live_poolers if (each.status.get("instances") or 0) < each.spec["instances"]]:
        raise ReconcileError("PoolerCreating", f"CloudNativePG makes {', '.join(waiting)}", waiting=True)
    if not cnpg_cluster.certificate_covers_poolers(ctx.desired, live):
        raise ReconcileError("PoolerSANsPending", "the server's certificate doesn't name the poolers yet", waiting=True)
    ctx.status.set_condition(
        POOLER_READY, PostgresConditionUpdate(is_true=True, reason="AllInstancesReady", message="all poolers are there")
    )


async def reconcile_backups(ctx: ClusterReconcileContext) -> None:
    """Reconcile the ScheduledBackups.

    Raises:
        ReconcileError: A schedule cannot be written, the ObjectStore is not ready, or WAL archiving fails.
    """
    require_owned_cluster(ctx)
    desired = backups.build_schedules(ctx.desired, ctx.owner)
    backends = {each.schedule_name(ctx.names): each.name for each in BACKUP_BACKENDS}
    schedules = await _ensure_all(ctx, SCHEDULED_BACKUPS, desired, backups.SCHEDULE_FIELDS, backends)
    ctx.status.update(
        backup_status=BackupStatus.model_validate({backends[each.name]: _schedule_status(each) for each in schedules})
    )
    if ctx.desired.archive and not ctx.status.conditions[OBJECT_STORE_READY].is_true:
        raise ReconcileError("ObjectStoreNotReady", "backups wait for their object storage", waiting=True)
    if ctx.desired.archive and (failure := cnpg_cluster.archiving_error(require_owned_cluster(ctx))):
        message = (
            f"the log isn't archived, and fills the volumes ({failure}): see to the credentials of the object storage, "
            f"and that no other cluster named {ctx.owner.name} has archived there"
        )
        raise ReconcileError("ArchivingFails", message)
    if schedules:
        ctx.status.set_condition(
            BACKUP_READY,
            PostgresConditionUpdate(is_true=True, reason="BackupConfigured", message="backups are scheduled"),
        )
    else:
        ctx.status.set_condition(
            BACKUP_READY, PostgresConditionUpdate(is_true=True, reason="BackupDisabled", message="none are taken")
        )


async def reconcile_config_map(ctx: ClusterReconcileContext) -> None:
    """Reconcile the ConfigMap with the cluster's endpoints.

    Raises:
        ReconcileError: The ConfigMap cannot be written, or the server certificate does not exist yet.
    """
    desired = connection.build_cluster_config_map(
        ctx.desired, ctx.owner, ctx.superuser_secret, require_owned_cluster(ctx)
    )
    result = await ctx.children.ensure(CONFIG_MAPS, desired, connection.CONFIG_MAP_FIELDS, child_ownership(ctx.owner))
    resources = ctx.status.current.resources or ClusterResources()
    reference = LocalReference(name=result.live.name)
    ctx.status.update(resources=resources.model_copy(update={"config_map_ref": reference}))
    if connection.ca_secret_name(require_owned_cluster(ctx)) is None:
        raise ReconcileError(
            "CertificatesPending", "CloudNativePG hasn't made the server's certificate yet", waiting=True
        )
    message = f"ConfigMap {result.live.name} says where the cluster is reached"
    ctx.status.set_condition(
        CONFIG_MAPS_READY, PostgresConditionUpdate(is_true=True, reason="ConfigMapReconciled", message=message)
    )


async def _ensure_all(
    ctx: ClusterReconcileContext,
    resource_type: ResourceType,
    desired: Collection[Mapping[str, Any]],
    fields: Struct,
    names: Collection[str],
) -> list[Object]:
    """Ensure the desired objects of one type, and delete our objects with any other name in `names`.

    Raises:
        ReconcileError: At least one object failed. The others were still processed.
    """
    ensured, errors = [], []
    for each in desired:
        try:
            ensured.append((await ctx.children.ensure(resource_type, each, fields, child_ownership(ctx.owner))).live)
        except ReconcileError as error:
            errors.append(error)
    for name in sorted(set(names) - {each["metadata"]["name"] for each in desired}):
        await ctx.children.delete_if_owned(resource_type, name, ctx.owner, retained=True)
    if errors:
        raise ReconcileError.combine(errors)
    return ensured


def _schedule_status(live: Object) -> ScheduleStatus:
    times = {name: live.status.get(name) for name in ("lastScheduleTime", "nextScheduleTime")}
    return ScheduleStatus.model_validate({"enabled": not live.spec.get("suspend"), **times})
