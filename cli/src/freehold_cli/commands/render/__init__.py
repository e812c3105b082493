"""`freehold render`: the manifests for a platform file."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from freehold_cli.library.help_pages import examples
from freehold_cli.library.options import JSON_SCHEMA, OUT
from freehold_cli.library.platform import DEFAULT_OUTPUT, DEFAULT_SOURCE

app = typer.Typer()


@app.command(epilog=examples("freehold render", "freehold render --json-schema > .schemas/platform.json"))
def render(
    file: Annotated[Path, typer.Argument(metavar="[FILE]", help="The platform file.")] = DEFAULT_SOURCE,
    out: Annotated[Path | None, OUT.option(f"Defaults to {DEFAULT_OUTPUT} beside FILE.")] = None,
    *,
    schema: Annotated[bool, JSON_SCHEMA.option("It describes a platform file.")] = False,
) -> None:
    """Write the manifests for a platform file.

    Needs no login or cluster. Resources keep the names that they have in the existing output, so commit it. If the file
    has errors, it prints each with its line, writes nothing and exits with 1.
    """
    from freehold_cli.commands.render.command import write_outputs
    from freehold_cli.library.platform.file import json_schema

    if schema:
        typer.echo(json_schema(), nl=False)
    else:
        write_outputs(file, out)
