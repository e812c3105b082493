"""The options that several commands share, and the values of all options.

Help and shell completion import this module. See `freehold.cli.commands`.
"""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from freehold.snowflake.provider.hosts import DEFAULT_ALLOWED_HOSTS

DEFAULT_ROLE = "FREEHOLD"
"""Default name of the role in `freehold role-script`."""


class OutputFormat(StrEnum):
    """Output format."""

    TABLE = "table"
    JSON = "json"


class PlanFormat(StrEnum):
    """Output format of a plan."""

    TEXT = "text"
    JSON = "json"
    MARKDOWN = "markdown"


class Subject(StrEnum):
    """The type of object that a question is about."""

    ROLE = "role"
    USER = "user"
    TABLE = "table"


class AccessFormat(StrEnum):
    """Output format."""

    TREE = "tree"
    JSON = "json"


class OriginFilter(StrEnum):
    """Values of --origin: how the holder came to own the object."""

    CREATED = "created"
    ADOPTED = "adopted"
    NONE = "none"


class PhaseFilter(StrEnum):
    """Values of --phase."""

    PENDING = "Pending"
    BOUND = "Bound"
    RELEASED = "Released"
    RENAMED = "Renamed"
    RESERVED = "Reserved"


class LivenessFilter(StrEnum):
    """Values of --liveness."""

    LIVE = "live"
    FREE = "free"
    UNKNOWN = "unknown"


OutputOption = Annotated[OutputFormat, typer.Option("--output", "-o", help="Output format.")]
AllowedHostsOption = Annotated[
    str,
    typer.Option(envvar="FREEHOLD_ALLOWED_HOSTS", help="Comma-separated hosts that ProviderConfigs may connect to."),
]
ContextOption = Annotated[
    str | None, typer.Option(help="Name of the kubeconfig context. Defaults to the current context.")
]
NamespaceOption = Annotated[
    str | None,
    typer.Option(
        "--namespace", "-n", help="Namespace of resources that specify none. Defaults to that of the context."
    ),
]
AccountOption = Annotated[
    str | None, typer.Option(help="Filter by account, given as ORGANIZATION.ACCOUNT or REGION.LOCATOR.")
]
ClassOption = Annotated[
    str | None,
    typer.Option("--class", "--kind", help="Filter by object class, such as TABLE, or by a kind in that class."),
]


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


@dataclass(frozen=True)
class SelectionOptions:
    """An option group for `with_option_groups`."""

    database: Annotated[
        list[str] | None, typer.Option(metavar="PATTERN", help="Import these databases and their contents.")
    ] = None
    schema: Annotated[
        list[str] | None, typer.Option(metavar="[DATABASE.]PATTERN", help="Import these schemas and their contents.")
    ] = None
    role: Annotated[list[str] | None, typer.Option(metavar="PATTERN", help="Import these roles and their access.")] = (
        None
    )
    kind: Annotated[
        list[str] | None,
        typer.Option("--kind", metavar="KIND", help="Import only these kinds. Use all to include tables and views."),
    ] = None
    owner: Annotated[
        list[str] | None, typer.Option(metavar="PATTERN", help="Import only the objects that these roles own.")
    ] = None


@dataclass(frozen=True)
class VerifyOptions:
    """An option group for `with_option_groups`."""

    kind: Annotated[
        list[str] | None,
        typer.Option(metavar="KIND", help="Kind to verify. Defaults to all that are not skipped. Can be repeated."),
    ] = None
    prefix: Annotated[
        str, typer.Option(metavar="NAME", help="The name of each account-level object starts with this and `_`.")
    ] = "FREEHOLD_VERIFY"
    record: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE",
            dir_okay=False,
            help="Write the statements and their results to this file, without secrets and without the names of the "
            "account, the user and the host.",
        ),
    ] = None
    cleanup: Annotated[
        bool, typer.Option("--cleanup", help="Only drop the objects that an earlier run with this prefix has left.")
    ] = False
    yes: Annotated[bool, typer.Option("--yes", "-y", help="Do not ask for confirmation.")] = False
    provider_config: Annotated[
        str | None, typer.Option(metavar="[NAMESPACE/]NAME", help="Log in with this ProviderConfig of the cluster.")
    ] = None
