"""`freehold verify`. The command runs the reconciler, so the controllers' distribution implements it."""

from __future__ import annotations

from importlib.metadata import entry_points, version

from freehold.cli import console
from freehold.cli.options import LoginOptions, VerifyOptions


def run_verify(*, options: VerifyOptions, login: LoginOptions) -> None:
    """Run the implementation, or exit with 2 if it is not installed."""
    implementation = next(iter(entry_points(group="freehold.commands", name="verify")), None)
    if implementation is None:
        install = f"pip install freehold-controllers=={version('freehold')}"
        raise console.fail(f"the package freehold-controllers is not installed; run `{install}`", console.EXIT_USAGE)
    implementation.load()(options, login)
