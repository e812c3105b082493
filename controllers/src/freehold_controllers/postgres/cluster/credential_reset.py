from __future__ import annotations

import asyncio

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
from freehold_controllers.postgres.cluster.cnpg_cluster import require_owned_cluster
from freehold_controllers.postgres.cluster.context import ClusterReconcileContext
from freehold_controllers.postgres.database.cnpg import CnpgCluster
from freehold_controllers.postgres.database.primary import PrimaryClient, get_primary_client

CREDENTIALS_SWEPT = "CredentialsSwept"
"""Condition type, set only on restored clusters."""

_BLOCKER_GRACE_SECONDS = 0.2
"""Seconds to wait before terminating sessions that block the sweep. Well below the lock timeout."""


async def sweep_credentials(ctx: ClusterReconcileContext) -> None:
    """Run the credential sweep if it is due.

    Repeating it is safe, because no role is requested until its completion is stored.

    Raises:
        ReconcileError: The primary is unavailable or rejected a statement.
    """
    restore = ctx.status.current.restore
    if restore is None:
        return
    live = require_owned_cluster(ctx)
    if is_sweep_due(restore.credential_sweep, live.uid):
        await sweep_roles(
            await get_primary_client(ctx.deps, ctx.key, ctx.status.current, CnpgCluster(ctx.children, live))
        )
        ctx.status.update(restore=restore.model_copy(update={"credential_sweep": completed_sweep(live.uid)}))
    message = "the roles that came with the data have lost password and log-in"
    ctx.status.set_true(CREDENTIALS_SWEPT, "UnmanagedRolesSweepDone", message)


async def sweep_roles(primary: PrimaryClient) -> None:
    """Remove the passwords and LOGIN from restored roles and terminate their sessions and any blocking ones.

    Raises:
        ReconcileError: The primary is unavailable or rejected a statement.
    """
    if statements := sweep_statements(LoginRole(*each) for each in await primary.query(LOGIN_ROLES_QUERY)):
        task = asyncio.create_task(primary.execute([LOCK_ROLES, *statements]))
        try:
            while not (await asyncio.wait([task], timeout=_BLOCKER_GRACE_SECONDS))[0]:
                await primary.execute([TERMINATE_BLOCKERS])
            await task
        finally:
            task.cancel()
    await primary.execute([TERMINATE_NOLOGIN_SESSIONS])
