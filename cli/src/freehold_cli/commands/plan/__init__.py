"""`freehold plan`: preview the changes that applying manifests would make."""

from __future__ import annotations

from typing import Any

import typer

from freehold.base.option_groups import with_option_groups
from freehold_cli.library.help_pages import PathsCommand, examples
from freehold_cli.library.planner.options import PlanOptions
from freehold_cli.library.usage_errors import usage_errors_exit_with_1

app = typer.Typer()


class PlanCommand(PathsCommand):
    """A command that exits with 1 on usage errors, because a pipeline would interpret 2 as pending changes."""

    def parse_args(self, *arguments: Any) -> Any:
        """Parse the arguments, replacing the exit code of usage errors."""
        with usage_errors_exit_with_1():
            return super().parse_args(*arguments)


@app.command(
    cls=PlanCommand,
    epilog=examples(
        "freehold plan",
        "freehold plan --base main",
        "freehold plan --fail-on drops-data,gains-access",
        "freehold plan --rules rules.yaml --nightly nightly.json",
    ),
)
@with_option_groups
def plan(options: PlanOptions) -> None:
    """Preview the changes that applying manifests would make.

    Without PATH, it plans the repository of the nearest platform.yaml with its rules, as `freehold apply` does.

    Only reads from the cluster and, for Snowflake kinds, from the account. A role that can see the objects is
    sufficient. With a cluster or --base, unchanged manifests are skipped unless the change affects them.

    Exits with 1 if a resource is denied, a rule is broken or there is an error, else with 3 if --fail-on or
    --fail-on-unchecked applies, else with 2 if there are changes, else with 0. With --offline, it exits with 0 instead
    of 2.
    """
    from freehold_cli.commands.plan.command import plan_manifests

    plan_manifests(options)
