"""Entry point of the `freehold` CLI."""

from __future__ import annotations

import gc
from importlib.metadata import version
from typing import Annotated

import typer
from typer.main import get_command

from freehold.cli import claims, kinds, role_script, verify, whoowns
from freehold.cli.access.command import access
from freehold.cli.doctor.command import doctor
from freehold.cli.importing import command as import_command
from freehold.cli.plan.command import PlanCommand, plan

# The rich help format shows a type, <bool>, after every flag.
app = typer.Typer(no_args_is_help=True, rich_markup_mode=None)
app.command()(access)
app.command()(doctor)
app.command()(kinds.kinds)
app.command(cls=PlanCommand)(plan)
app.command()(role_script.role_script)
app.command()(verify.verify)
app.command()(whoowns.whoowns)
app.add_typer(claims.app)
app.add_typer(import_command.app)


def _print_version(requested: bool) -> None:
    if requested:
        typer.echo(f"freehold {version('freehold')}")
        raise typer.Exit


@app.callback()
def _global_options(
    _version: Annotated[
        bool, typer.Option("--version", callback=_print_version, is_eager=True, help="Show the version and exit.")
    ] = False,
) -> None:
    """Freehold manages Snowflake and PostgreSQL objects as Kubernetes resources."""


def main() -> None:
    """Run the CLI."""
    gc.freeze()  # Keep the garbage collector from scanning imported objects, including at exit.
    app()


def kubectl_plugin() -> None:
    """Run the CLI as `kubectl freehold`."""
    gc.freeze()
    command = get_command(app)
    # Shells complete the arguments of kubectl, not those of its plugins.
    command.params = [each for each in command.params if not str(each.name).endswith("_completion")]
    command(prog_name="kubectl freehold")
