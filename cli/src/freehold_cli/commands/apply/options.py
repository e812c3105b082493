"""The options of `freehold apply`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated

import typer

from freehold.snowflake.provider.hosts import DEFAULT_ALLOWED_HOSTS
from freehold_cli.library.options import (
    CONNECTION,
    NAMESPACE,
    VERBOSE,
    AllowedHostsOption,
    ContextOption,
    DryRunOption,
    EnvOption,
    NightlyOption,
    RecursiveOption,
    TimeoutOption,
    YesOption,
)


@dataclass(frozen=True)
class ApplyOptions:
    """The options of `freehold apply`."""

    yes: YesOption = False
    dry_run: DryRunOption = False
    force_conflicts: Annotated[
        bool, typer.Option("--force-conflicts", help="Overwrite the fields that another client has set.")
    ] = False
    allow_mass_deletion: Annotated[
        bool, typer.Option("--allow-mass-deletion", help="Allow the deletion of more than half of the resources.")
    ] = False
    override: Annotated[
        str | None,
        typer.Option(
            metavar="HASH", help="Apply although this checkout lacks the last apply. The refusal shows its hash."
        ),
    ] = None
    timeout: TimeoutOption = "5m"
    recursive: RecursiveOption = False
    namespace: Annotated[
        str | None, NAMESPACE.option("Defaults to that of the platform file, and else to that of the context.")
    ] = None
    env: EnvOption = None
    connection: Annotated[str | None, CONNECTION.option("Only the plan uses it.")] = None
    nightly: NightlyOption = None
    verbose: Annotated[bool, VERBOSE.option("Lists each privilege, warning and message.")] = False
    allowed_hosts: AllowedHostsOption = DEFAULT_ALLOWED_HOSTS
    context: ContextOption = None
