"""The options that choose a login."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Annotated

import typer

from freehold.admission.options import DEFAULT_ALLOWED_HOSTS
from freehold.cli.cluster import AllowedHostsOption, ContextOption


@dataclass(frozen=True)
class LoginOptions:
    """An option group for `with_option_groups`."""

    connection: Annotated[
        str | None,
        typer.Option("--connection", "-c", help="Log in with this connection of Snowflake's connections.toml."),
    ] = None
    provider_file: Annotated[
        Path | None,
        typer.Option(
            metavar="<path>",
            help="Log in with the ProviderConfig in this manifest file. The credential comes from a Secret in the same "
            "file, or from SNOWFLAKE_PRIVATE_KEY_RAW, SNOWFLAKE_TOKEN or SNOWFLAKE_PASSWORD.",
        ),
    ] = None
    login_role: Annotated[
        str | None, typer.Option(help="Role to use in the account. Defaults to the role of the login.")
    ] = None
    allowed_hosts: AllowedHostsOption = DEFAULT_ALLOWED_HOSTS
    context: ContextOption = None
