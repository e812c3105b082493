"""The options of `freehold history`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated

import typer

from freehold_cli.library.options import (
    SINCE,
    WAREHOUSE,
    EnvOption,
    LoginNamespaceOption,
    LoginProviderConfigOption,
    OutputFormat,
    OutputOption,
    parse_name,
)


@dataclass(frozen=True)
class HistoryOptions:
    """The options of `freehold history`."""

    since: Annotated[
        str | None,
        SINCE.option(
            "Give a duration such as 30m or 90d, or a date or time in UTC. Defaults to 365d, or 7d without NAME."
        ),
    ] = None
    until: Annotated[str | None, typer.Option(metavar="TIME", help="End of the period. Defaults to now.")] = None
    object_type: Annotated[
        str | None,
        typer.Option("--type", metavar="TYPE", help="Object type, such as ROLE. Defaults to all that have the name."),
    ] = None
    warehouse: Annotated[
        str | None, WAREHOUSE.option("It runs the search. Defaults to that of the login.", parser=parse_name)
    ] = None
    output: OutputOption = OutputFormat.TEXT
    provider_config: LoginProviderConfigOption = None
    namespace: LoginNamespaceOption = None
    env: EnvOption = None
