from __future__ import annotations

import asyncio

from freehold.postgres import sweep
from freehold_controllers.postgres.cluster_pass import Pass
from freehold_controllers.postgres.databases.cnpg import Provisioned
from freehold_controllers.postgres.databases.primary import Primary, reach
from freehold_controllers.postgres.provisioner import owned
from freehold_controllers.postgres.report import Verdict

SWEPT = "CredentialsSwept"
"""Condition type, set only on restored clusters."""

_PATIENCE = 0.2
"""Seconds to wait before terminating sessions that block the sweep. Well below the lock timeout."""


async def step(run: Pass) -> None:
    """Run the credential sweep if it is due.

    Repeating it is safe, because no role is requested until its completion is stored.

    Raises:
        ReconcileError: The primary is unavailable or rejected a statement.
    """
    restore = run.report.status.restore
    if restore is None:
        return
    live = owned(run)
    if sweep.due(restore.credential_sweep, live.uid):
        await sweep_roles(await reach(run.services, run.key, run.report.status, Provisioned(run.objects, live)))
        run.report.note(restore=restore.model_copy(update={"credential_sweep": sweep.done(live.uid)}))
    message = "the roles that came with the data have lost password and log-in"
    run.report.say(SWEPT, Verdict(holds=True, reason="UnmanagedRolesSweepDone", message=message))


async def sweep_roles(primary: Primary) -> None:
    """Remove the passwords and LOGIN from restored roles and terminate their sessions and any blocking ones.

    Raises:
        ReconcileError: The primary is unavailable or rejected a statement.
    """
    if statements := sweep.statements(sweep.Login(*each) for each in await primary.rows(sweep.QUERY)):
        sweeping = asyncio.create_task(primary.run([sweep.LOCK, *statements]))
        try:
            while not (await asyncio.wait([sweeping], timeout=_PATIENCE))[0]:
                await primary.run([sweep.END_BLOCKERS])
            await sweeping
        finally:
            sweeping.cancel()
    await primary.run([sweep.END_SESSIONS])
