"""`freehold claims takeover`: take over the objects of another installation."""

from __future__ import annotations

from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_cli.cluster import run_in_cluster
from freehold_cli.takeover.steps import Takeover


def take_over(
    *, source: str | None, provider: str | None, yes: bool, timeout: int, allowed_hosts: str, context: str | None
) -> None:
    """Run the takeover in the cluster of `context`."""
    policy = LoginPolicy.from_option(allowed_hosts)
    run_in_cluster(Takeover(source, provider, policy, confirmed=yes, timeout=timeout).run, context)
