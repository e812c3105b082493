"""Entry point of the `freehold` CLI."""

from __future__ import annotations

import gc

import typer

from freehold.cli import claims, import_terraform, kinds, role_script, whoowns
from freehold.cli.doctor.command import doctor
from freehold.cli.plan.command import PlanCommand, plan

app = typer.Typer(
    help="Freehold: Snowflake and PostgreSQL as Kubernetes resources, each object with one owner.", no_args_is_help=True
)
app.command()(doctor)
app.command()(import_terraform.import_terraform)
app.command()(kinds.kinds)
app.command(cls=PlanCommand)(plan)
app.command()(role_script.role_script)
app.command()(whoowns.whoowns)
app.add_typer(claims.app)


def main() -> None:
    """Run the CLI."""
    gc.freeze()  # Keep the garbage collector from scanning imported objects, including at exit.
    app()
