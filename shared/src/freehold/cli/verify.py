"""The options of `freehold verify`. The command runs the reconciler, so the controllers' distribution implements it."""

from __future__ import annotations

from dataclasses import dataclass
from importlib.metadata import entry_points, version
from pathlib import Path
from typing import Annotated

import typer

from freehold.admission.options import with_option_groups
from freehold.cli import console
from freehold.cli.login.options import LoginOptions


@dataclass(frozen=True)
class VerifyOptions:
    """An option group for `with_option_groups`."""

    kind: Annotated[
        list[str] | None,
        typer.Option(metavar="KIND", help="Kind to verify. Defaults to all that are not skipped. Can be repeated."),
    ] = None
    prefix: Annotated[
        str, typer.Option(metavar="NAME", help="The name of each account-level object starts with this and `_`.")
    ] = "FREEHOLD_VERIFY"
    record: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE",
            dir_okay=False,
            help="Write the statements and their results to this file, without secrets and without the names of the "
            "account, the user and the host.",
        ),
    ] = None
    cleanup: Annotated[
        bool, typer.Option("--cleanup", help="Only drop the objects that an earlier run with this prefix has left.")
    ] = False
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask for confirmation.")] = False
    provider_config: Annotated[
        str | None, typer.Option(metavar="[NAMESPACE/]NAME", help="Log in with this ProviderConfig of the cluster.")
    ] = None


@with_option_groups
def verify(options: VerifyOptions, login: LoginOptions) -> None:
    """Test Freehold against a Snowflake account, with temporary objects.

    Takes the sample of each kind through create, idle, change, rename, drift, adopt and delete, and checks the
    assumptions that ownership rests on. Needs the package freehold-controllers, but no cluster. Exits with 1 if a kind
    fails, an assumption does not hold or an object cannot be dropped.
    """
    implementation = next(iter(entry_points(group="freehold.commands", name="verify")), None)
    if implementation is None:
        install = f"pip install freehold-controllers=={version('freehold')}"
        raise console.fail(f"the package freehold-controllers is not installed; run `{install}`", console.EXIT_USAGE)
    implementation.load()(options, login)
