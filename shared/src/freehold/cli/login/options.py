"""The options that choose a login, and the function that runs a command with it."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, TypeVar

import typer

from freehold.admission.options import DEFAULT_ALLOWED_HOSTS
from freehold.cli import console
from freehold.cli.cluster import AllowedHostsOption, ContextOption

if TYPE_CHECKING:
    from freehold.cli.login.session import Login

T = TypeVar("T")

EXIT_INTERRUPTED = 130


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
        str | None, typer.Option(help="Role that reads the account. Defaults to the role of the login.")
    ] = None
    allowed_hosts: AllowedHostsOption = DEFAULT_ALLOWED_HOSTS
    context: ContextOption = None


def run_with_login(
    operation: Callable[[Login], Awaitable[T]],
    options: LoginOptions,
    *,
    provider_config: str | None = None,
    namespace: str | None = None,
) -> T:
    """Run `operation` with a login. If the login, the account or the cluster fails, print the error and exit.

    `provider_config` is NAME or NAMESPACE/NAME. See `open_login` for the order in which logins are tried.
    """
    try:
        from freehold.cli.login import session  # noqa: PLC0415  # The driver is an optional dependency of the CLI.
    except ImportError as error:
        raise console.fail(
            "the Snowflake driver is not installed; run `pip install 'freehold[snowflake]'`", console.EXIT_USAGE
        ) from error

    async def run() -> T:
        async with session.open_login(options, provider_config, namespace) as login:
            return await operation(login)

    try:
        return asyncio.run(run())
    except session.LOGIN_ERRORS as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
    except KeyboardInterrupt as error:
        raise console.fail("interrupted", EXIT_INTERRUPTED) from error
