"""The destination of an importer that works offline."""

from __future__ import annotations

from freehold_cli.commands.importing.options import ManifestOptions
from freehold_cli.commands.importing.output import Output
from freehold_cli.commands.importing.repository.checkout import open_checkout
from freehold_cli.commands.importing.repository.output import RepositoryOutput


def open_destination(options: ManifestOptions) -> Output | RepositoryOutput:
    """Return the folder of --out, or else the repository. Exit with 2 if it cannot be used."""
    return Output(options.out, options) if options.out else RepositoryOutput(open_checkout(options), options)
