"""The output of every importer: the shared options, the folder, the summary and the exit code.

A command builds an `Output` before it reads its input, so that a bad option fails early, and ends with `finish`:

    output = Output(out, force=force, observe=observe, namespace=namespace, provider_config=provider_config)
    output.finish(read_input())
"""

from __future__ import annotations

from dataclasses import KW_ONLY, dataclass
from pathlib import Path
from typing import Annotated

import typer

from freehold.importing.result import ImportResult

DEFAULT_OUT = Path("manifests")

OutOption = Annotated[Path, typer.Option("--out", metavar="DIR", help="Folder to write the manifests to.")]
ForceOption = Annotated[
    bool, typer.Option("--force", help="Replace the files of an earlier import. Other files are kept.")
]
ObserveOption = Annotated[bool, typer.Option("--observe", help="Observe the objects instead of adopting them.")]
NamespaceOption = Annotated[str | None, typer.Option("--namespace", "-n", help="Namespace of the manifests.")]
ProviderConfigOption = Annotated[
    str | None,
    typer.Option("--provider-config", metavar="[NAMESPACE/]NAME", help="ProviderConfig that the manifests use."),
]


@dataclass(frozen=True)
class Output:
    """The destination of an import. Creating it exits with 2 if an option is invalid or the folder is in use."""

    out: Path
    _: KW_ONLY
    force: bool = False
    observe: bool = False
    namespace: str | None = None
    provider_config: str | None = None

    def finish(self, result: ImportResult) -> None:
        """Write the folder and print the summary. Exits with 1 if anything could not be converted."""
        raise NotImplementedError
