"""Record the source of a restored cluster and revoke the credentials of its restored roles."""

from __future__ import annotations

import asyncio

from freehold.postgres.api.cluster import RestoreSource, RestoreStatus
from freehold.postgres.api.recovery import BootstrapFrom
from freehold.postgres.sql.statements import (
    LOCK_ROLES,
    LOGIN_ROLES_QUERY,
    TERMINATE_BLOCKERS,
    TERMINATE_NOLOGIN_SESSIONS,
    LoginRole,
    completed_sweep,
    is_sweep_due,
    sweep_statements,
)
from freehold_controllers.postgres.cluster.context import ClusterReconcileContext
from freehold_controllers.postgres.database.cluster_context import PrimaryClient, get_primary_client
from freehold_controllers.postgres.database.cnpg import CnpgCluster


async def record_restore(ctx: ClusterReconcileContext) -> None:
    """Store the restore source in the status before the Cluster is created, so that a crash cannot skip the sweep."""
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


CREDENTIALS_RESET = "CredentialsReset"
"""Condition type, set only on restored clusters."""

_BLOCKER_GRACE_SECONDS = 0.2
"""Seconds to wait before terminating sessions that block the sweep. Well below the lock timeout."""


async def sweep_credentials(ctx: ClusterReconcileContext) -> None:
    """Run the credential sweep if it is due. Repeating it is safe, as no role is requested until it is recorded."""
    restore = ctx.status.current.restore
    if restore is None:
        return
    live = ctx.require_owned_cluster()
    if is_sweep_due(restore.credential_sweep, live.uid):
        await sweep_roles(
            await get_primary_client(ctx.deps, ctx.key, ctx.status.current, CnpgCluster(ctx.children, live))
        )
        ctx.status.update(restore=restore.model_copy(update={"credential_sweep": completed_sweep(live.uid)}))
    message = "removed the passwords and LOGIN from the restored roles"
    ctx.status.set_true(CREDENTIALS_RESET, "UnmanagedRolesSweepDone", message)


async def sweep_roles(primary: PrimaryClient) -> None:
    """Remove the passwords and LOGIN from restored roles and terminate their sessions and any blocking ones."""
    if statements := sweep_statements(LoginRole(*each) for each in await primary.query(LOGIN_ROLES_QUERY)):
        task = asyncio.create_task(primary.execute([LOCK_ROLES, *statements]))
        try:
            while not (await asyncio.wait([task], timeout=_BLOCKER_GRACE_SECONDS))[0]:
                await primary.execute([TERMINATE_BLOCKERS])
            await task
        finally:
            task.cancel()
    await primary.execute([TERMINATE_NOLOGIN_SESSIONS])
