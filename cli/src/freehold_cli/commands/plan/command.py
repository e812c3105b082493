"""`freehold plan`: read manifests, show the effect of applying them, and exit with a code that CI can act on."""

from __future__ import annotations

import typer

from freehold_cli.commands.plan.base import with_base
from freehold_cli.commands.plan.markdown import format_markdown
from freehold_cli.library import console
from freehold_cli.library.console import EXIT_FAILURE
from freehold_cli.library.planner.build import build_plan
from freehold_cli.library.planner.inputs import with_repository
from freehold_cli.library.planner.options import PlanFormat, PlanOptions
from freehold_cli.library.planner.review.summary import Review, parse_risks
from freehold_cli.library.planner.review.text import print_text
from freehold_cli.library.planning.offline import print_script
from freehold_cli.library.planning.output import Risk

EXIT_CHANGES = 2
"""Exit code for a plan with changes, as in `terraform plan -detailed-exitcode`."""
EXIT_FAIL_ON = 3
"""Exit code for a plan that has a class of `--fail-on`, or cannot rule it out."""


def plan_manifests(given: PlanOptions) -> None:
    """Read the manifests, print their plan and exit."""
    _check_options(given)
    selected_risks = _selected_risks(given)
    completed, repository = with_repository(given)
    with with_base(completed, repository) as options:
        review = Review(build_plan(options, repository), options.verbose)
        _print_plan(review, options.output, offline=options.offline)
    failures = list(review.failures(selected_risks))
    if options.fail_on_unchecked:
        failures += (f"--fail-on-unchecked: {message}" for message in review.plan.unchecked_views)
    if review.rules_summary:
        console.wrapped_error(f"rules: {review.rules_summary}")
    for failure in failures:
        console.wrapped_error(failure)
    raise typer.Exit(_exit_code(review, has_selected_risk=bool(failures), offline=options.offline))


def _check_options(options: PlanOptions) -> None:
    """Exit with 1 if options contradict each other."""
    if (options.selector and not options.prune) or (options.prune and options.offline):
        raise console.fail("--selector requires --prune, which cannot be used with --offline")
    if options.offline and (options.base or options.connection):
        raise console.fail("--base and --connection cannot be used with --offline")
    if options.offline and (options.rules or options.base_rules):
        raise console.fail("--rules and --base-rules cannot be used with --offline, which does not read the account")
    if options.offline and options.nightly:
        raise console.fail("--nightly cannot be used with --offline, which does not read the account")


def _selected_risks(options: PlanOptions) -> frozenset[Risk]:
    """Return the classes of changes that `--fail-on` names. Exit with 1 if the option is invalid."""
    if options.fail_on and options.offline:
        raise console.fail("--fail-on cannot be used with --offline, which does not compare with the account")
    try:
        return parse_risks(options.fail_on or ())
    except ValueError as error:
        raise console.fail(f"--fail-on: {error}") from error


def _exit_code(review: Review, *, has_selected_risk: bool, offline: bool) -> int:
    """Return the code of the most serious result. An offline plan lists every object, so it reports no changes."""
    if review.denied or review.plan.rule_failures:
        return EXIT_FAILURE
    if has_selected_risk:
        return EXIT_FAIL_ON
    if not offline and (review.deletions or any(entry.action.is_change for entry in review.plan.judged_entries)):
        return EXIT_CHANGES
    return 0


def _print_plan(review: Review, output: PlanFormat, *, offline: bool) -> None:
    if output is PlanFormat.JSON:
        console.print_json(review.to_json())
    elif output is PlanFormat.MARKDOWN:
        typer.echo(format_markdown(review))
    elif offline:
        if review.plan.declared_account:
            typer.echo(f"-- Account {console.escape_unprintable(review.plan.declared_account)}")
        print_script(review.plan.entries)
        for line in console.sql_comment("Prerequisites:", review.plan.prerequisites):
            console.out.print(line, style="dim", markup=False)
    else:
        print_text(review)
