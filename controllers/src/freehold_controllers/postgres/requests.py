from __future__ import annotations

from contextlib import suppress

from freehold.kube.errors import AlreadyExists
from freehold.postgres import actions
from freehold.postgres.objects import BACKUPS, CNPG_CLUSTERS
from freehold_controllers.postgres.cluster_pass import Pass
from freehold_controllers.postgres.objects import Undone, refusals
from freehold_controllers.postgres.provisioner import OBJECT_STORE, owned
from freehold_controllers.postgres.report import Verdict

REQUESTS = "RequestsDone"
"""Condition."""

_DONE = {
    actions.RESTART: ("RestartRequested", "CloudNativePG restarts the servers, one by one"),
    actions.SWITCHOVER: ("SwitchoverRequested", "CloudNativePG makes {} the primary"),
    actions.BACKUP: ("BackupRequested", "CloudNativePG takes a backup"),
}
"""Event reason and message for each annotation."""


async def step(run: Pass) -> None:
    """Start the operations requested by annotations and mark them as handled.

    After a crash, an operation that was not marked is started again.

    Raises:
        ReconcileError: An operation cannot be started.
    """
    faults = []
    for name, value in actions.asked(run.found.annotations, owned(run)).items():
        try:
            with refusals(f"annotation {name}"):
                await _see_to(run, name, value)
        except Undone as error:
            faults.append(error)
    if faults:
        raise Undone.together(faults)
    run.report.say(REQUESTS, Verdict(holds=True, reason="NothingAsked", message="all that was asked for was begun"))


async def _see_to(run: Pass, name: str, value: str | None) -> None:
    if value is not None and name == actions.SWITCHOVER:
        await _switch_over(run, value)
    elif value is not None and name == actions.BACKUP:
        await _back_up(run, value)
    run.live = await run.objects.change(CNPG_CLUSTERS, owned(run), actions.seen_to(name, value, owned(run)))
    if value is not None:
        reason, note = _DONE[name]
        run.services.tell(run.found, reason, note.format(value))


async def _switch_over(run: Pass, server: str) -> None:
    live, services = owned(run), run.services
    if patch := actions.switchover(live, server, services.now):
        if fault := actions.switchover_fault(live, server):
            raise Undone("SwitchoverImpossible", fault)
        run.live = await services.kube.patch(
            CNPG_CLUSTERS, live.name, live.namespace, patch, subresource="status", field_manager=services.manager
        )


async def _back_up(run: Pass, value: str) -> None:
    live = owned(run)
    wanted = actions.backups(run.wanted, run.owner, live, value)
    if not wanted:
        raise Undone("BackupImpossible", f"annotation {actions.BACKUP}: backups aren't set up: set spec.backup.enabled")
    # A failed Backup is never retried, so wait until it can succeed.
    if run.spec.hibernated or not run.report.verdicts[OBJECT_STORE].holds:
        message = f"annotation {actions.BACKUP}: it waits until the cluster is awake and has its object storage"
        raise Undone("BackupPending", message, waits=True)
    for each in wanted:
        with suppress(AlreadyExists):
            await run.services.kube.create(BACKUPS, each, live.namespace, field_manager=run.services.manager)
