"""`freehold plan`: show the effect of applying manifests, or print their SQL offline."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping, Sequence
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import Annotated, Any

import typer
from typer.core import TyperCommand

from freehold.cli import console
from freehold.cli.cluster import ContextOption, run_in_cluster
from freehold.cli.console import EXIT_FAILURE, EXIT_USAGE
from freehold.cli.manifests import ManifestError, load_manifests
from freehold.cli.plan import offline as offline_plan
from freehold.cli.plan import postgres, printing
from freehold.cli.plan.entries import PlanAction, PlanEntry
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.registry import KINDS
from freehold.kinds.resources import CUSTOM_KINDS
from freehold.kube.client import KubeClient
from freehold.login_policy import LoginPolicy
from freehold.options import DEFAULT_ALLOWED_HOSTS

EXIT_CHANGES = 2
"""Exit code for a plan with changes. 0 means no changes, and 1 means a denial or an unknown result.

This matches `terraform plan -detailed-exitcode` (see "Command: plan" in the Terraform documentation).
"""


_POSTGRES_KINDS = tuple(path.kind for path in postgres.PLANNED_TYPES)


class PlanFormat(StrEnum):
    """Output format of a plan."""

    TEXT = "text"
    JSON = "json"
    MARKDOWN = "markdown"


class PlanCommand(TyperCommand):
    """A command that exits with 1 on usage errors, because a pipeline would interpret 2 as pending changes."""

    def parse_args(self, *arguments: Any) -> Any:
        """Parse the arguments, replacing the exit code of usage errors."""
        try:
            return super().parse_args(*arguments)
        except Exception as error:
            if getattr(error, "exit_code", None) == EXIT_USAGE:
                setattr(error, "exit_code", EXIT_FAILURE)  # noqa: B010  # The class is private to typer.
            raise


def plan(
    files: Annotated[
        list[Path],
        typer.Option("--filename", "-f", help="Manifests, or folders of them; - reads standard input."),
    ],
    output: Annotated[
        PlanFormat, typer.Option("--output", "-o", help="For people, programs or a pull request.")
    ] = PlanFormat.TEXT,
    prune: Annotated[
        bool, typer.Option("--prune", help="Also what would be dropped with resources that no manifest declares.")
    ] = False,
    selector: Annotated[
        str | None, typer.Option("--selector", "-l", help="Labels of the resources that --prune is about.")
    ] = None,
    offline: Annotated[
        bool, typer.Option("--offline", help="Print the SQL that creates all objects, without cluster or account.")
    ] = False,
    allowed_hosts: Annotated[
        str,
        typer.Option(
            envvar="FREEHOLD_ALLOWED_HOSTS", help="Hosts that ProviderConfigs may point to, separated by commas."
        ),
    ] = DEFAULT_ALLOWED_HOSTS,
    context: ContextOption = None,
) -> None:
    """Tell what applying manifests would create, alter, reset, adopt or drop, and what is refused.

    Only reads, from the cluster and, for Snowflake's kinds, from the account: a role that sees the objects is enough.
    Exits with 0 when there is nothing to do, 2 when there is, and 1 when something is refused or can't be told.
    """
    try:
        manifests = load_manifests(files, PROVIDER_CONFIG, *(CUSTOM_KINDS[kind].resource for kind in _POSTGRES_KINDS))
    except ManifestError as error:
        raise console.fail(str(error)) from error
    postgres_manifests = [each for each in manifests if each["kind"] in _POSTGRES_KINDS]
    snowflake_manifests = [each for each in manifests if each["kind"] not in _POSTGRES_KINDS]
    object_manifests = [each for each in snowflake_manifests if each["kind"] in KINDS]
    if not (object_manifests or postgres_manifests):
        known_kinds = ", ".join((*KINDS, *_POSTGRES_KINDS))
        console.err.print(f"nothing to plan: no manifest is of a kind that has an object ({known_kinds})")
    if offline:
        if postgres_manifests:
            console.err.print(f"{', '.join(_POSTGRES_KINDS)} are left out: what comes of them hangs on what is there")
        raise typer.Exit(EXIT_FAILURE if offline_plan.print_offline_plan(object_manifests) else 0)
    snowflake_planner = (
        _snowflake_planner(snowflake_manifests, allowed_hosts, prune, selector) if snowflake_manifests else None
    )

    async def build_plan(kube: KubeClient) -> Sequence[PlanEntry]:
        snowflake_entries = [*await snowflake_planner(kube)] if snowflake_planner else []
        return [*snowflake_entries, *await postgres.plan_postgres(kube, postgres_manifests)]

    entries = run_in_cluster(build_plan, context, exit_code=EXIT_FAILURE)
    if output is PlanFormat.JSON:
        console.print_json([each.to_json() for each in entries])
    elif output is PlanFormat.MARKDOWN:
        printing.print_markdown(entries)
    else:
        printing.print_text(entries)
    if any(each.action is PlanAction.REFUSE for each in entries):
        raise typer.Exit(EXIT_FAILURE)
    raise typer.Exit(EXIT_CHANGES if any(each.action.is_change for each in entries) else 0)


def _snowflake_planner(
    manifests: Sequence[Mapping[str, Any]], allowed_hosts: str, prune: bool, selector: str | None
) -> Callable[[KubeClient], Awaitable[Sequence[PlanEntry]]]:
    """Return a function that plans the Snowflake manifests against a cluster."""
    try:
        # The Snowflake driver is an optional dependency of the CLI.
        from freehold.cli.plan import session  # noqa: PLC0415
    except ImportError as error:
        raise console.fail("Snowflake's driver is missing: pip install 'freehold[snowflake]', or --offline") from error
    policy = LoginPolicy(tuple(allowed_hosts.split(",")))
    return partial(session.plan_snowflake, manifests=manifests, policy=policy, prune=prune, selector=selector)
