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
from freehold.cli.cluster import Context, ask
from freehold.cli.console import FAILED, USAGE
from freehold.cli.manifests import ManifestError, load
from freehold.cli.plan import offline as offline_plan
from freehold.cli.plan import postgres, printing
from freehold.cli.plan.entries import Action, Entry
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.registry import KINDS
from freehold.kinds.resources import UTILITIES
from freehold.kube.client import Kube
from freehold.login_policy import LoginPolicy
from freehold.options import SNOWFLAKE

CHANGES = 2
"""Exit code for a plan with changes. 0 means no changes, and 1 means a denial or an unknown result.

This matches `terraform plan -detailed-exitcode` (see "Command: plan" in the Terraform documentation).
"""


_OF_POSTGRES = tuple(path.kind for path in postgres.PLANNED)


class Form(StrEnum):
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
            if getattr(error, "exit_code", None) == USAGE:
                setattr(error, "exit_code", FAILED)  # noqa: B010  # The class is private to typer.
            raise


def plan(
    files: Annotated[
        list[Path],
        typer.Option("--filename", "-f", help="Manifests, or folders of them; - reads standard input."),
    ],
    output: Annotated[Form, typer.Option("--output", "-o", help="For people, programs or a pull request.")] = Form.TEXT,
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
    ] = SNOWFLAKE,
    context: Context = None,
) -> None:
    """Tell what applying manifests would create, alter, reset, adopt or drop, and what is refused.

    Only reads, from the cluster and, for Snowflake's kinds, from the account: a role that sees the objects is enough.
    Exits with 0 when there is nothing to do, 2 when there is, and 1 when something is refused or can't be told.
    """
    try:
        manifests = load(files, PROVIDER_CONFIG, *(UTILITIES[kind].resource for kind in _OF_POSTGRES))
    except ManifestError as error:
        raise console.fail(str(error)) from error
    clusters = [each for each in manifests if each["kind"] in _OF_POSTGRES]
    accounts = [each for each in manifests if each["kind"] not in _OF_POSTGRES]
    objects = [each for each in accounts if each["kind"] in KINDS]
    if not (objects or clusters):
        known = ", ".join((*KINDS, *_OF_POSTGRES))
        console.err.print(f"nothing to plan: no manifest is of a kind that has an object ({known})")
    if offline:
        if clusters:
            console.err.print(f"{', '.join(_OF_POSTGRES)} are left out: what comes of them hangs on what is there")
        raise typer.Exit(FAILED if offline_plan.show(objects) else 0)
    of_snowflake = _of_snowflake(accounts, allowed_hosts, prune, selector) if accounts else None

    async def question(kube: Kube) -> Sequence[Entry]:
        found = [*await of_snowflake(kube)] if of_snowflake else []
        return [*found, *await postgres.entries(kube, clusters)]

    entries = ask(question, context, code=FAILED)
    if output is Form.JSON:
        console.json([each.document() for each in entries])
    elif output is Form.MARKDOWN:
        printing.markdown(entries)
    else:
        printing.show(entries)
    if any(each.action is Action.REFUSE for each in entries):
        raise typer.Exit(FAILED)
    raise typer.Exit(CHANGES if any(each.action.changes for each in entries) else 0)


def _of_snowflake(
    manifests: Sequence[Mapping[str, Any]], allowed_hosts: str, prune: bool, selector: str | None
) -> Callable[[Kube], Awaitable[Sequence[Entry]]]:
    """Return a function that plans the Snowflake manifests against a cluster."""
    try:
        # The Snowflake driver is an optional dependency of the CLI.
        from freehold.cli.plan import session  # noqa: PLC0415
    except ImportError as error:
        raise console.fail("Snowflake's driver is missing: pip install 'freehold[snowflake]', or --offline") from error
    policy = LoginPolicy(tuple(allowed_hosts.split(",")))
    return partial(session.entries, manifests=manifests, policy=policy, prune=prune, selector=selector)
