"""`freehold claims takeover`: take over the objects of another installation."""

from __future__ import annotations

from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_cli import console
from freehold_cli.cluster import run_in_cluster


def take_over(
    *, source: str | None, provider: str | None, yes: bool, timeout: int, allowed_hosts: str, context: str | None
) -> None:
    """Run the takeover, or exit with 1 if the Snowflake driver is not installed."""
    try:
        # The Snowflake driver is an optional dependency of the CLI.
        from freehold_cli.takeover.steps import Takeover  # noqa: PLC0415
    except ImportError as error:
        raise console.fail("the Snowflake driver is not installed; run `pip install 'freehold[snowflake]'`") from error
    policy = LoginPolicy.from_option(allowed_hosts)
    run_in_cluster(Takeover(source, provider, policy, confirmed=yes, timeout=timeout).run, context)
