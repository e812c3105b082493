"""The steps of `freehold pause`."""

from __future__ import annotations

import typer

from freehold.postgres.api.common import CLUSTERS
from freehold_cli.library.targets import outcomes
from freehold_cli.library.targets.lookup import as_arguments, list_dependents
from freehold_cli.library.targets.outcomes import Outcome, Verdict
from freehold_cli.library.targets.run import Run


async def pause_target(run: Run) -> list[Outcome]:
    """Pause the target, and wait until no reconcile of it, or of a resource that uses it, is running any more."""
    await run.set_paused(paused=True)
    own = await run.wait_for_target(outcomes.judge_pause)
    if own.verdict in (Verdict.FAILED, Verdict.DELETED):
        return [own]
    results = [own]
    if run.is_provider_config and own.verdict is Verdict.PAUSED:
        dependents = await list_dependents(run.kube, run.target)
        results += await run.wait_for_dependents(dependents, outcomes.judge_provider_pause)
    if run.target.kind == CLUSTERS.kind:
        typer.echo("This also pauses its PostgresDatabases and PostgresRoles. No access ends until it is resumed.")
    if run.is_provider_config:
        typer.echo("Meanwhile its resources revoke and disable nothing, and correct no drift.")
    else:
        typer.echo("Meanwhile its edits are not applied, even if they revoke or disable, and its drift stays.")
        typer.echo("Resources that refer to it, such as a RoleAccess or a grant, still grant and revoke.")
    typer.echo(f"To end the pause, run: freehold resume {as_arguments(run.target.key)}")
    return results
