"""`freehold apply`: plan, refuse or ask, apply, and wait.

No step keeps a state of its own. The cluster has what was applied, so the same command continues after any failure.
"""

from __future__ import annotations

import shutil
from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

import typer

from freehold.base.text import format_names, pluralize
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError, NotFound
from freehold_cli.commands.apply.kept_fields import describe_kept_fields
from freehold_cli.commands.apply.kubectl import Result, run_kubectl
from freehold_cli.commands.apply.options import ApplyOptions
from freehold_cli.commands.apply.refusals import find_changed, find_denied, find_refusals
from freehold_cli.commands.apply.waiting import wait_until_done
from freehold_cli.library import console
from freehold_cli.library.cluster.connection import run_in_cluster
from freehold_cli.library.manifests.repository import find_root
from freehold_cli.library.options import parse_timeout
from freehold_cli.library.planner.build import build_plan
from freehold_cli.library.planner.inputs import with_repository
from freehold_cli.library.planner.options import PlanOptions
from freehold_cli.library.planner.renamed_manifests import with_replaced
from freehold_cli.library.planner.review.summary import Review
from freehold_cli.library.planner.review.text import print_text
from freehold_cli.library.planner.snowflake.names import as_refused
from freehold_cli.library.planning.apply_set import Inventory, Ref, read_inventory
from freehold_cli.library.planning.output import Plan
from freehold_cli.library.status.output import current_screen, render

_NOTHING_CHANGED = "nothing was changed"


@dataclass(frozen=True)
class _Change:
    """A plan with the `documents` to apply. `changed` are those that differ from the cluster."""

    plan: Plan
    inventory: Inventory
    documents: Mapping[Ref, Mapping[str, Any]]
    changed: Collection[Ref]
    options: ApplyOptions

    def run_kubectl(self, *, dry_run: bool) -> Result:
        with console.err.status("Trying the apply on the server" if dry_run else "Applying"):
            return run_kubectl(self.inventory.apply_set, self.documents, self.options, dry_run=dry_run)


def apply_repository(options: ApplyOptions) -> None:
    """Apply the repository of the working directory, and exit."""
    seconds = parse_timeout(options.timeout)
    change = _plan(options)
    refusals = list(find_refusals(change.plan, change.inventory, allow_mass_deletion=options.allow_mass_deletion))
    shown = replace(change.plan, entries=list(map(as_refused, change.plan.entries))) if refusals else change.plan
    print_text(Review(shown, options.verbose))
    if refusals:
        raise console.fail_all([*refusals, _NOTHING_CHANGED])
    if denied := find_denied(change.plan):
        console.warning(
            f"the denial of {format_names(sorted(denied))} does not stop the apply, because this change does not edit "
            "the denied resources; correct or delete them"
        )
    trial = change.run_kubectl(dry_run=True)
    if trial.fails(change.changed):
        _print_errors(trial)
        raise console.fail(f"the dry run on the server failed; {_NOTHING_CHANGED}")
    # An old kubectl records the kinds of a set in another annotation.
    if unplanned := sorted(set(trial.pruned).difference(ref.kubectl_name for ref in change.inventory.deletions)):
        problem = f"kubectl would also delete {format_names(unplanned)}"
        raise console.fail(f"{problem}; restore the manifests, and apply them with a current kubectl first")
    if options.dry_run:
        return
    if not options.yes and _has_changes(change):
        console.confirm(f"Apply this to the namespace {change.inventory.apply_set.namespace}?")
    raise typer.Exit(run_in_cluster(partial(_apply, change, seconds), options.context, exit_code=console.EXIT_FAILURE))


def _plan(options: ApplyOptions) -> _Change:
    """Return the plan of the repository."""
    if find_root() is None:
        raise console.fail(
            "there is no platform.yaml here; change to its repository, or write one with `freehold init`"
        )
    if shutil.which("kubectl") is None:
        raise console.fail("kubectl is not on the PATH; install it")
    given = PlanOptions(
        recursive=options.recursive,
        namespace=options.namespace,
        connection=options.connection,
        nightly=options.nightly,
        allowed_hosts=options.allowed_hosts,
        context=options.context,
    )
    plan = build_plan(*with_repository(given), is_applied=True)
    inventory = plan.inventory
    assert inventory is not None  # noqa: S101
    documents = {
        ref: with_replaced(manifest, plan.replaced.get(ref.key) if ref.is_freehold else None)
        for ref, manifest in inventory.manifests.items()
    }
    return _Change(plan, inventory, documents, find_changed(inventory), options)


def _has_changes(change: _Change) -> bool:
    """Return False if there is nothing to ask about. A resource that only joins the set counts as a change."""
    inventory = change.inventory
    is_edited = any(entry.action.is_change for entry in change.plan.judged_entries)
    return bool(is_edited or change.changed or inventory.members != inventory.manifests.keys())


async def _apply(change: _Change, seconds: float, kube: KubeClient) -> int:
    """Apply and prune, wait, print the status, and return the exit code."""
    inventory = change.inventory
    # Another person may have applied while the question was open.
    current = await read_inventory(kube, inventory.apply_set)
    if unplanned := sorted(set(current.deletions) - set(inventory.deletions)):
        raise console.fail(f"{format_names(unplanned)} joined the apply set after the plan; {_NOTHING_CHANGED}")
    result = change.run_kubectl(dry_run=False)
    _print_new_warnings(result, change.plan)
    _print_errors(result)
    if result.fails(change.changed):
        raise await _report_failure(kube, inventory)
    if result.rejected or not change.documents:
        await _delete(kube, inventory)
    errors = await _find_kept_fields(kube, change)

    summary, progress = await wait_until_done(kube, inventory, change.changed, seconds)
    typer.echo()
    console.print_lines(render(summary, None if change.options.verbose else current_screen()))
    if progress.pending:
        console.warning(
            f"still pending: {_format_reasons(progress.pending.items())}; run `freehold apply` again to wait"
        )
    if progress.paused:
        console.warning(f"the change of {format_names(list(progress.paused))} waits for `freehold resume`")
    errors += [f"{leftover.resource} {leftover.message}" for leftover in change.plan.leftovers if leftover.defeats]
    if progress.failed:
        errors.append(f"not Ready: {_format_reasons(progress.failed.items())}")
    if result.rejected:
        errors.append(f"the server rejects {format_names(sorted(result.rejected))}; the other changes are applied")
    for error in errors:
        console.error(error)
    return console.EXIT_FAILURE if errors else progress.exit_code


async def _find_kept_fields(kube: KubeClient, change: _Change) -> list[str]:
    """Return the errors for the edits that the apply has made only in part."""
    edited = change.inventory.stored.keys() & change.changed
    if not edited:
        return []
    return list(describe_kept_fields(await read_inventory(kube, change.inventory.apply_set), edited))


async def _delete(kube: KubeClient, inventory: Inventory) -> None:
    """Make the deletions of the plan in place of kubectl, which prunes nothing after any error or without documents."""
    for ref in inventory.deletions:
        try:
            with suppress(NotFound):
                uid = inventory.stored[ref].uid
                await kube.delete(inventory.type_of(ref), ref.key.name, ref.key.namespace or None, uid=uid)
        except ApiError as error:
            console.error(f"{ref}: {error}")
            raise await _report_failure(kube, inventory) from error


async def _report_failure(kube: KubeClient, inventory: Inventory) -> typer.Exit:
    """List the deletions that were not made, which are all if the cluster cannot be read. Return an Exit to raise."""
    with suppress(ApiError):
        inventory = await read_inventory(kube, inventory.apply_set)
    remaining = [ref for ref in inventory.deletions if not inventory.stored[ref].deleting]
    if remaining:
        count = pluralize(len(remaining), "resource")
        console.error(f"{count} not deleted, so any access stays: {format_names(remaining, None)}")
    return console.fail("the apply is incomplete; correct the cause, and run `freehold apply` again")


def _print_errors(result: Result) -> None:
    """Print the errors of kubectl. They name each field in conflict with its manager, and the option that forces it."""
    if not result.succeeded:
        for line in result.errors:
            console.err.print(console.escape_unprintable(line), markup=False)


def _print_new_warnings(result: Result, plan: Plan) -> None:
    """Print the warnings of the server, except those of the webhook that the plan has shown."""
    shown = [text for entry in plan.entries for text in (*entry.notes, *entry.details)]
    for warning in result.warnings:
        if not any(warning in text or text in warning for text in shown):
            console.warning(warning)


def _format_reasons(reasons: Iterable[tuple[object, str]]) -> str:
    return format_names([f"{key} ({reason})" for key, reason in reasons])
