"""`freehold apply`: plan the repository of a platform file, apply it with pruning, and wait for the result."""

from __future__ import annotations

import typer

from freehold.base.option_groups import with_option_groups
from freehold_cli.commands.apply.options import ApplyOptions
from freehold_cli.library.help_pages import examples

app = typer.Typer()


@app.command(epilog=examples("freehold apply", "freehold apply --env DEV", "freehold apply --yes --timeout 15m"))
@with_option_groups
def apply(options: ApplyOptions) -> None:
    """Plan, apply and prune the manifests of a platform file.

    Run it in the repository, after `freehold render`. It shows the plan, asks, writes the resources that change, and
    waits until all are Ready and the deleted ones are gone. It refuses a checkout that lacks the last apply. It sends
    no SQL that changes anything. After a failure, run it again.

    Exits with 1 if it refuses, if a resource fails or if another resource keeps removed access, else with 3 if a
    resource is still pending or a change waits for a resume or the take-over, else with 0.
    """
    from freehold_cli.commands.apply.command import apply_repository

    apply_repository(options)
