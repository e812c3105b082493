"""The options of `freehold claims takeover`."""

from __future__ import annotations

from typing import Annotated

import typer

from freehold.admission.options import DEFAULT_ALLOWED_HOSTS
from freehold.cli import console
from freehold.cli.cluster import AllowedHostsOption, ContextOption, run_in_cluster
from freehold.snowflake.provider.login_policy import LoginPolicy


def takeover(
    source: Annotated[
        str | None,
        typer.Option(
            "--from", metavar="INSTALLATION", help="ID or name of the old installation. Omit it to list them."
        ),
    ] = None,
    provider: Annotated[
        str | None,
        typer.Option(metavar="NAMESPACE/NAME", help="ProviderConfig that declares the registry, if there are several."),
    ] = None,
    yes: Annotated[bool, typer.Option("--yes", help="Skip the confirmation prompt.")] = False,
    timeout: Annotated[int, typer.Option(min=0, help="Seconds to wait for the claims to be rebuilt.")] = 1800,
    allowed_hosts: AllowedHostsOption = DEFAULT_ALLOWED_HOSTS,
    context: ContextOption = None,
) -> None:
    """Take over the objects of another installation, which then sends no more statements. No object is changed.

    Run it against the new cluster. It is safe to run again.
    """
    try:
        # The Snowflake driver is an optional dependency of the CLI.
        from freehold.cli.takeover.steps import Takeover  # noqa: PLC0415
    except ImportError as error:
        raise console.fail("the Snowflake driver is not installed; run `pip install 'freehold[snowflake]'`") from error
    policy = LoginPolicy.from_option(allowed_hosts)
    run_in_cluster(Takeover(source, provider, policy, confirmed=yes, timeout=timeout).run, context)
