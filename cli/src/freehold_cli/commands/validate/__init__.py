"""`freehold validate`."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from freehold_cli.library.help_pages import PathsCommand, examples
from freehold_cli.library.options import MANIFESTS_HELP, EnvOption, NamespaceOption, RecursiveOption

app = typer.Typer()


@app.command(cls=PathsCommand, epilog=examples("freehold validate", "freehold validate manifests"))
def validate(
    paths: Annotated[list[Path] | None, typer.Argument(metavar="PATH", help=MANIFESTS_HELP)] = None,
    recursive: RecursiveOption = False,
    namespace: NamespaceOption = None,
    env: EnvOption = None,
) -> None:
    """Check manifests without a cluster or a login.

    Makes the checks of `freehold plan --offline`. Prints one line, or prints the errors and exits with 1.
    Without PATH, it checks the repository of the nearest platform.yaml, and its rules file. That covers all
    accounts, unless an option selects one.
    """
    from freehold_cli.commands.validate.command import validate_manifests

    validate_manifests(paths, recursive=recursive, namespace=namespace, env=env)
