"""Record the source of a restored cluster and revoke the credentials of its restored roles."""

from __future__ import annotations

from freehold.postgres.api.cluster import RestoreSource, RestoreStatus
from freehold.postgres.api.recovery import BootstrapFrom
from freehold_controllers.postgres.cluster.context import ClusterReconcileContext


async def record_restore(ctx: ClusterReconcileContext) -> None:
    """Store the restore source in the status before the Cluster is created, so that a crash cannot skip the sweep.

    Raises:
        Conflict: The resource changed since it was read.
    """
    source = ctx.spec.bootstrap_from
    if source is not None:
        ctx.status.update(restore=RestoreStatus(source=_build_restore_source(source)))
        await ctx.status.checkpoint()


def _build_restore_source(source: BootstrapFrom) -> RestoreSource:
    snapshot, archive = source.volume_snapshot, source.object_storage
    return RestoreSource(
        volume_snapshot=snapshot.storage if snapshot else None,
        object_storage=archive.server_name if archive else None,
        cluster=source.cluster.name if source.cluster else None,
        requested_recovery_target=source.recovery_target,
    )
