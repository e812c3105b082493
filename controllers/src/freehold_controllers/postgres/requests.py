from __future__ import annotations

from contextlib import suppress

from freehold.kube.errors import AlreadyExists
from freehold.postgres import actions
from freehold.postgres.objects import BACKUPS, CNPG_CLUSTERS
from freehold_controllers.postgres.cluster_pass import ClusterReconcileContext
from freehold_controllers.postgres.objects import ReconcileError, translate_write_errors
from freehold_controllers.postgres.provisioner import OBJECT_STORE_READY, require_owned_cluster
from freehold_controllers.postgres.report import PostgresConditionUpdate

REQUESTS_DONE = "RequestsDone"
"""Condition."""

_OPERATION_EVENTS = {
    actions.RESTART_ANNOTATION: ("RestartRequested", "CloudNativePG restarts the servers, one by one"),
    actions.SWITCHOVER_ANNOTATION: ("SwitchoverRequested", "CloudNativePG makes {} the primary"),
    actions.BACKUP_ANNOTATION: ("BackupRequested", "CloudNativePG takes a backup"),
}
"""Event reason and message for each annotation."""


async def handle_operations(ctx: ClusterReconcileContext) -> None:
    """Start the operations requested by annotations and mark them as handled.

    After a crash, an operation that was not marked is started again.

    Raises:
        ReconcileError: An operation cannot be started.
    """
    errors = []
    for name, value in actions.pending_operations(ctx.resource.annotations, require_owned_cluster(ctx)).items():
        try:
            with translate_write_errors(f"annotation {name}"):
                await _handle_operation(ctx, name, value)
        except ReconcileError as error:
            errors.append(error)
    if errors:
        raise ReconcileError.combine(errors)
    ctx.status.set_condition(
        REQUESTS_DONE,
        PostgresConditionUpdate(is_true=True, reason="NothingAsked", message="all that was asked for was begun"),
    )


async def _handle_operation(ctx: ClusterReconcileContext, name: str, value: str | None) -> None:
    if value is not None and name == actions.SWITCHOVER_ANNOTATION:
        await _start_switchover(ctx, value)
    elif value is not None and name == actions.BACKUP_ANNOTATION:
        await _start_backup(ctx, value)
    ctx.live = await ctx.children.patch(
        CNPG_CLUSTERS, require_owned_cluster(ctx), actions.mark_handled(name, value, require_owned_cluster(ctx))
    )
    if value is not None:
        reason, template = _OPERATION_EVENTS[name]
        ctx.deps.record_event(ctx.resource, reason, template.format(value))


async def _start_switchover(ctx: ClusterReconcileContext, instance: str) -> None:
    live, deps = require_owned_cluster(ctx), ctx.deps
    if patch := actions.switchover_patch(live, instance, deps.now):
        if blocker := actions.switchover_blocker(live, instance):
            raise ReconcileError("SwitchoverImpossible", blocker)
        ctx.live = await deps.kube.patch(
            CNPG_CLUSTERS, live.name, live.namespace, patch, subresource="status", field_manager=deps.manager
        )


async def _start_backup(ctx: ClusterReconcileContext, value: str) -> None:
    live = require_owned_cluster(ctx)
    desired = actions.build_backups(ctx.desired, ctx.owner, live, value)
    if not desired:
        raise ReconcileError(
            "BackupImpossible",
            f"annotation {actions.BACKUP_ANNOTATION}: backups aren't set up: set spec.backup.enabled",
        )
    # A failed Backup is never retried, so wait until it can succeed.
    if ctx.spec.hibernated or not ctx.status.conditions[OBJECT_STORE_READY].is_true:
        message = (
            f"annotation {actions.BACKUP_ANNOTATION}: it waits until the cluster is awake and has its object storage"
        )
        raise ReconcileError("BackupPending", message, waiting=True)
    for each in desired:
        with suppress(AlreadyExists):
            await ctx.deps.kube.create(BACKUPS, each, live.namespace, field_manager=ctx.deps.manager)
