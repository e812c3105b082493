"""The options of `freehold status`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated

import typer

from freehold_cli.library.options import (
    NAMESPACE,
    VERBOSE,
    ContextOption,
    EnvOption,
    OutputFormat,
    OutputOption,
)


@dataclass(frozen=True)
class StatusOptions:
    """The options of `freehold status`."""

    namespace: Annotated[str | None, NAMESPACE.option("Defaults to that of the context.")] = None
    env: EnvOption = None
    all_namespaces: Annotated[bool, typer.Option("--all-namespaces", "-A", help="Show all namespaces.")] = False
    watch: Annotated[bool, typer.Option("--watch", "-w", help="Print the status again whenever it changes.")] = False
    verbose: Annotated[bool, VERBOSE.option("Lists every namespace, message and resource instead of one screen.")] = (
        False
    )
    output: OutputOption = OutputFormat.TEXT
    context: ContextOption = None
