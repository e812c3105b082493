"""The options of `freehold tenant`."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated

import typer

from freehold_cli.library.options import (
    PROVIDER_CONFIG,
    ROLE,
    USER,
    DryRunOption,
    EnvOption,
    YesOption,
    parse_name,
)


def check_user_name(text: str) -> str:
    """Return a valid name unchanged, or raise a usage error. `find_user_name` needs to know whether it was quoted."""
    parse_name(text)
    return text


PlatformNamespaceOption = Annotated[
    str, typer.Option(metavar="NAMESPACE", help="Namespace of the team's ProviderConfig and Secret.")
]


@dataclass(frozen=True)
class TenantRemoveOptions:
    """The options of `freehold tenant remove`."""

    role: Annotated[
        list[str] | None, ROLE.option("It also belongs to the team. Can be repeated.", parser=parse_name)
    ] = None
    user: Annotated[
        list[str] | None, USER.option("It also belongs to the team. Can be repeated.", parser=check_user_name)
    ] = None
    keep_user: Annotated[
        list[str] | None,
        typer.Option(
            metavar="USER", parser=check_user_name, help="A reported user that is not the team's. Can be repeated."
        ),
    ] = None
    platform_namespace: PlatformNamespaceOption = "platform"
    env: EnvOption = None
    dry_run: DryRunOption = False
    yes: YesOption = False
    provider_config: Annotated[
        str | None, PROVIDER_CONFIG.option("It gives the login, which must be an administrator's.")
    ] = None
