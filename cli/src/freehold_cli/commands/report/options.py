"""The options of `freehold report`."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from freehold_cli.library.options import (
    ACCOUNT,
    DEFAULT_REPORT,
    OUT,
    OUTPUT,
    RULES,
    SINCE,
    SNAPSHOT,
    USAGE,
    WAREHOUSE,
    EnvOption,
    LoginNamespaceOption,
    LoginProviderConfigOption,
    parse_name,
)


class ReportFormat(StrEnum):
    """Output format of a report."""

    HTML = "html"
    JSON = "json"


@dataclass(frozen=True)
class ReportOptions:
    """The options of `freehold report`."""

    output: Annotated[ReportFormat, OUTPUT.option("json is a snapshot for --snapshot and --since.")] = ReportFormat.HTML
    out: Annotated[Path | None, OUT.option(f"Defaults to {DEFAULT_REPORT}, and for json to standard output.")] = None
    snapshot: Annotated[Path | None, SNAPSHOT.option()] = None
    since: Annotated[Path | None, SINCE.option("Give a snapshot that --output json has saved.")] = None
    rules: Annotated[Path | None, RULES.option("The whole account is checked against them.")] = None
    usage: Annotated[bool, USAGE.option("Read it for the last 100 days, also for keys and tokens.")] = False
    nightly_out: Annotated[
        Path | None,
        typer.Option(metavar="FILE", help="Also write the dependencies of views and the use, for `plan --nightly`."),
    ] = None
    warehouse: Annotated[
        str | None, WAREHOUSE.option("It reads ACCOUNT_USAGE. Defaults to that of the login.", parser=parse_name)
    ] = None
    provider_config: LoginProviderConfigOption = None
    namespace: LoginNamespaceOption = None
    env: EnvOption = None
    account: Annotated[str | None, ACCOUNT.option("It selects as --env does, and any other is refused.")] = None
