"""The options that several commands share. Those of one command are in the `options.py` of its folder.

Help and shell completion import this module. See `freehold_cli.commands`.
"""

from __future__ import annotations

import re
from contextlib import suppress
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Annotated, Any

import typer

from freehold.base.identifiers import InvalidName, split, split_argument
from freehold.snowflake.provider.hosts import DEFAULT_ALLOWED_HOSTS

DEFAULT_ROLE = "FREEHOLD"
"""Default name of the role in `freehold role-script`."""
DEFAULT_REGISTRY_ROLE = "FREEHOLD_REGISTRY"
DEFAULT_REPORT_ROLE = "FREEHOLD_REPORT"
DEFAULT_REPORT = Path("freehold-report.html")


class OutputFormat(StrEnum):
    """Output format."""

    TEXT = "text"
    JSON = "json"


@dataclass(frozen=True)
class SharedOption:
    """The spelling and meaning of an option in all commands. `metavar` is None for a switch or a choice."""

    flags: tuple[str, ...]
    metavar: str | None
    meaning: str

    def option(self, details: str = "", **settings: Any) -> Any:
        """Return the option for one command. `details` follows the meaning in the help, and `settings` go to typer."""
        return typer.Option(*self.flags, metavar=self.metavar, help=f"{self.meaning} {details}".strip(), **settings)


MANIFESTS_HELP = "Helm chart, kustomization, directory or file of manifests, or - for standard input."

ACCOUNT = SharedOption(("--account",), "ACCOUNT", "Snowflake account, such as ORGANIZATION-ACCOUNT.")
CONNECTION = SharedOption(
    ("--connection", "-c"), "NAME", "Log in with this connection of Snowflake's connections.toml."
)
DATABASE = SharedOption(("--database",), "DATABASE", "Snowflake database, written as in SQL.")
ENV = SharedOption(("--env",), "ENVIRONMENT", "Environment of platform.yaml whose account to use.")
FILENAME = SharedOption(("--filename", "-f"), "PATH", MANIFESTS_HELP)
KIND = SharedOption(("--kind",), "KIND", "Kind of the resources, or its short name.")
JSON_SCHEMA = SharedOption(("--json-schema",), None, "Print a JSON Schema instead, for an editor.")
NAMESPACE = SharedOption(("--namespace", "-n"), "NAMESPACE", "Namespace of the resources.")
OUT = SharedOption(("--out",), "PATH", "Path to write to.")
OUTPUT = SharedOption(("--output", "-o"), None, "Output format.")
PROVIDER_CONFIG = SharedOption(("--provider-config",), "[NAMESPACE/]NAME", "ProviderConfig to use.")
ROLE = SharedOption(("--role",), "ROLE", "Snowflake role, written as in SQL.")
RULES = SharedOption(("--rules",), "FILE", "File with rules on who may have access.")
SCHEMA = SharedOption(("--schema",), "DATABASE.SCHEMA", "Snowflake schema, written as in SQL.")
SINCE = SharedOption(("--since",), "START", "Start of the period whose changes are shown.")
SNAPSHOT = SharedOption(("--snapshot",), "FILE", "Read this output of `freehold report -o json` instead of logging in.")
USAGE = SharedOption(("--usage",), None, "Recorded use of access.")
USER = SharedOption(("--user",), "USER", "Snowflake user, written as in SQL.")
VERBOSE = SharedOption(("--verbose",), None, "Show more details.")
WAREHOUSE = SharedOption(("--warehouse",), "WAREHOUSE", "Snowflake warehouse, written as in SQL.")


def exact_name(text: str | None) -> str | None:
    """Return the exact name for one identifier in SQL syntax. Other text, such as data-eng, is already exact."""
    with suppress(InvalidName):
        name, *others = split(text or "")
        if not others:
            return name
    return text or None


def parse_name(text: str) -> str:
    """Return the exact name for one identifier in SQL syntax, or raise a usage error."""
    try:
        parts = split_argument(text)
    except InvalidName as error:
        raise typer.BadParameter(f"{error}; double-quote a name that has special characters") from error
    if len(parts) > 1:
        raise typer.BadParameter(f"{text!r} must be one name; double-quote it if the dot is part of the name")
    return parts[0]


def parse_timeout(text: str) -> int:
    """Return the seconds of a duration such as `90s` or `5m`, or raise a usage error."""
    duration = re.fullmatch(r"([0-9]{1,6})([smh])", text)
    if duration is None:
        raise typer.BadParameter(f"{text!r} is not a duration such as 90s, 5m or 1h", param_hint="--timeout")
    return int(duration[1]) * {"s": 1, "m": 60, "h": 3600}[duration[2]]


OutputOption = Annotated[OutputFormat, OUTPUT.option()]
AllowedHostsOption = Annotated[
    str,
    typer.Option(
        metavar="HOSTS",
        envvar="FREEHOLD_ALLOWED_HOSTS",
        help="Comma-separated hosts that ProviderConfigs may connect to.",
    ),
]
TargetArgument = Annotated[
    str,
    typer.Argument(
        metavar="TARGET",
        help="KIND/NAME or KIND of a resource, or the name of a Snowflake object, as in `freehold whoowns`.",
    ),
]
NightlyOption = Annotated[
    Path | None,
    typer.Option(
        metavar="FILE",
        help="File of `freehold report --nightly-out`. With it, rules follow views, and losses show their last use.",
    ),
]
NameArgument = Annotated[str | None, typer.Argument(metavar="NAME", help="Name of the resource, after its kind.")]
ContextOption = Annotated[
    str | None, typer.Option(metavar="NAME", help="Name of the kubeconfig context. Defaults to the current context.")
]
EnvOption = Annotated[str | None, ENV.option()]
NamespaceOption = Annotated[
    str | None, NAMESPACE.option("Applies to those that specify none. Defaults to that of the context.")
]
LoginNamespaceOption = Annotated[str | None, NAMESPACE.option("Its default ProviderConfig gives the login.")]
LoginProviderConfigOption = Annotated[str | None, PROVIDER_CONFIG.option("It gives the login.")]
PathsArgument = Annotated[list[Path] | None, typer.Argument(metavar="PATH", help=MANIFESTS_HELP)]
RecursiveOption = Annotated[
    bool, typer.Option("--recursive", "-R", help="Also read the subdirectories of plain files.")
]
TimeoutOption = Annotated[str, typer.Option(metavar="DURATION", help="Time to wait for the result.")]
YesOption = Annotated[bool, typer.Option("--yes", "-y", help="Do not ask for confirmation.")]
DryRunOption = Annotated[bool, typer.Option("--dry-run", help="Only show the changes.")]
AccountOption = Annotated[str | None, ACCOUNT.option("Only its claims match. REGION.LOCATOR is accepted too.")]
ClassOption = Annotated[
    str | None,
    typer.Option("--class", metavar="CLASS", help="Filter by object class, such as TABLE, or by a kind in that class."),
]


@dataclass(frozen=True)
class LoginOptions:
    """An option group for `with_option_groups`."""

    connection: Annotated[str | None, CONNECTION.option()] = None
    provider_file: Annotated[
        Path | None,
        typer.Option(
            metavar="PATH",
            help="Log in with the ProviderConfig in this manifest file. The credential comes from a Secret in the same "
            "file, or from SNOWFLAKE_PRIVATE_KEY_RAW, SNOWFLAKE_TOKEN or SNOWFLAKE_PASSWORD.",
        ),
    ] = None
    login_role: Annotated[
        str | None, typer.Option(metavar="ROLE", help="Role to use in the account. Defaults to the role of the login.")
    ] = None
    allowed_hosts: AllowedHostsOption = DEFAULT_ALLOWED_HOSTS
    context: ContextOption = None


@dataclass(frozen=True)
class InputOptions:
    """The manifests of a command, as arguments or with kubectl's option."""

    paths: PathsArgument = None
    files: Annotated[list[Path] | None, FILENAME.option("The same as PATH.")] = None

    @property
    def inputs(self) -> list[Path]:
        """All given paths."""
        return [*(self.paths or ()), *(self.files or ())]


@dataclass(frozen=True)
class TargetOptions:
    """The options of `freehold pause`, `resume` and `reconcile`."""

    namespace: Annotated[
        str | None, NAMESPACE.option("Defaults to that of the context, and for a Snowflake name to all.")
    ] = None
    env: EnvOption = None
    timeout: TimeoutOption = "5m"
    account: AccountOption = None
    namespace_class: ClassOption = None
    context: ContextOption = None
