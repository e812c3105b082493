"""Runs a command with a login, and reports its errors."""

from __future__ import annotations

import asyncio
import signal
from collections.abc import Awaitable, Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import TYPE_CHECKING, TypeVar

from freehold.api.messages import Reader
from freehold.snowflake.client.errors import CredentialsRefused
from freehold_cli.library import console
from freehold_cli.library.options import LoginOptions

if TYPE_CHECKING:
    from freehold_cli.library.account.login.session import Login
    from freehold_cli.library.account.target import Target

T = TypeVar("T")

EXIT_INTERRUPTED = 130


@contextmanager
def on_signals(handler: Callable[..., None], *numbers: signal.Signals) -> Iterator[None]:
    """Handle some signals during a block. Only the main thread may call it."""
    with ExitStack() as stack:
        for each in numbers:
            stack.callback(signal.signal, each, signal.signal(each, handler))
        yield


def run_with_login(
    operation: Callable[[Login], Awaitable[T]],
    options: LoginOptions,
    *,
    provider_config: str | None = None,
    namespace: str | None = None,
    warehouse: str | None = None,
    query_tag: str = "",
    needs_cluster: bool = False,
    target: Target | None = None,
) -> T:
    """Run `operation` with a login. If the login, the account or the cluster fails, print the error and exit.

    `provider_config` is NAME or NAMESPACE/NAME. See `open_login` for the other arguments and the order of the logins.
    A login to another account than that of the `target` is refused.
    """
    # A command that reads a snapshot instead must not load the Snowflake driver.
    from freehold_cli.library.account.login import session  # noqa: PLC0415

    async def run() -> T:
        async with session.open_login(
            options, provider_config, namespace, warehouse, query_tag, needs_cluster=needs_cluster, target=target
        ) as login:
            if target:
                await target.check_login(login.reader, login.cluster)
            return await operation(login)

    try:
        return asyncio.run(run())
    except CredentialsRefused as error:
        # `str` would announce a retry, and a command does not log in again.
        raise console.fail(error.render(Reader.CLI_USER), console.EXIT_USAGE) from error
    except session.LOGIN_ERRORS as error:
        raise console.fail(str(error), console.EXIT_USAGE) from error
    except KeyboardInterrupt as error:
        raise console.fail("interrupted", EXIT_INTERRUPTED) from error
