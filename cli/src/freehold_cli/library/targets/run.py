"""The steps and the output that `freehold pause`, `resume` and `reconcile` share."""

from __future__ import annotations

from collections import Counter
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

import typer
from rich.text import Text

from freehold.api.annotations import RECONCILE_NOW
from freehold.base.clock import monotonic
from freehold.base.text import pluralize
from freehold.kube.client import KubeClient
from freehold.kube.errors import Forbidden, NotFound
from freehold.kube.objects import Key, Object
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold_cli.library import console
from freehold_cli.library.account.target import check_context, choose_namespace
from freehold_cli.library.cluster.connection import run_in_cluster
from freehold_cli.library.options import TargetOptions, parse_timeout
from freehold_cli.library.status.state import TYPES, state_of
from freehold_cli.library.targets import outcomes
from freehold_cli.library.targets.lookup import RESOURCE_TYPES, as_arguments, find_target
from freehold_cli.library.targets.outcomes import Outcome, Verdict, has_own_pause
from freehold_cli.library.targets.waiting import wait_for

FIELD_MANAGER = "freehold-cli"
"""Flux removes the fields that kubectl has set, but keeps those of other managers."""

_MAX_LISTED = 20

_STYLES = {Verdict.READY: "green", Verdict.WARNING: "yellow", Verdict.WAITING: "yellow", Verdict.FAILED: "red"}

_Outcomes = Mapping[Key, Outcome]


@dataclass(frozen=True)
class Run:
    """One run of a command on the resource `target`. `deadline` is the monotonic time at which waiting ends."""

    kube: KubeClient
    target: Object
    deadline: float

    @property
    def is_provider_config(self) -> bool:
        return self.target.kind == PROVIDER_CONFIG.kind

    async def wait_for_target(self, judge: Callable[[Object], Outcome]) -> Outcome:
        """Wait for the outcome of the target, and print it."""
        key = self.target.key
        outcome = (await wait_for(self.kube, [key], judge, self.deadline))[key]
        _print_outcome(key, outcome)
        return outcome

    async def wait_for_dependents(
        self, dependents: Sequence[Object], judge: Callable[[Object], Outcome]
    ) -> list[Outcome]:
        """Wait for the outcomes of the resources of a ProviderConfig, and print the notable ones and the counts."""
        found = await wait_for(self.kube, [dependent.key for dependent in dependents], judge, self.deadline)
        _print_summary(found)
        return list(found.values())

    async def set_paused(self, *, paused: bool) -> None:
        """Set `spec.paused` of the target, unless it has that value. Warn if a manifest will restore the old one."""
        target = self.target
        if "paused" not in RESOURCE_TYPES[target.kind].spec.model_fields:
            message = f"{target.key} has no field spec.paused; name a resource that it refers to, or that refers to it"
            raise console.fail(message, console.EXIT_USAGE)
        if has_own_pause(target) == paused:
            return
        await self.patch(target, {"spec": {"paused": paused}})
        if manager := outcomes.find_declaring_manager(target):
            console.warning(
                f"the manifest that {manager} applies sets spec.paused to {str(not paused).lower()}, so its next apply "
                f"{'ends the pause' if paused else 'pauses the resource again'}. Change or remove the field there."
            )

    async def request_reconcile(self, resource: Object) -> None:
        """Set the reconcile-now annotation. The resourceVersion is a value that it has never had."""
        with suppress(NotFound):
            await self.patch(resource, {"metadata": {"annotations": {RECONCILE_NOW: resource.resource_version}}})

    async def patch(self, resource: Object, body: Mapping[str, Any]) -> None:
        """Patch a resource, or exit if RBAC or admission refuses."""
        path = TYPES[resource.kind]
        try:
            await self.kube.patch(path, resource.name, resource.namespace or None, body, field_manager=FIELD_MANAGER)
        except Forbidden as error:
            raise console.fail(
                f"cannot change {resource.key}: {error.message.removesuffix('.')}. This command needs the verb patch "
                f"on {path.crd_name}, and a resource that admission allows.",
                console.EXIT_USAGE,
            ) from error


def run_command(
    command: Callable[[Run], Awaitable[Sequence[Outcome]]], target: str, name: str | None, options: TargetOptions
) -> None:
    """Find the resource that the arguments name, run `pause`, `resume` or `reconcile` on it, and exit."""
    timeout = parse_timeout(options.timeout)
    chosen = choose_namespace(options.env, options.namespace)

    async def run(kube: KubeClient) -> Sequence[Outcome]:
        await check_context(kube, chosen)
        resource = await find_target(kube, target, name, replace(options, namespace=chosen.namespace))
        return await command(Run(kube, resource, monotonic() + timeout))

    results = run_in_cluster(run, options.context)
    if any(outcome.verdict is Verdict.WAITING for outcome in results):
        console.warning(
            "the request is stored, and takes effect when a controller handles it. Follow it with `freehold status`, "
            "or check the controllers with `freehold doctor`."
        )
    raise typer.Exit(outcomes.exit_code(results))


def refuse_if_paused_by_other(resource: Object) -> None:
    """Exit if the status says that the resource's ProviderConfig or PostgresCluster is paused."""
    if other := state_of(resource).paused_by:
        raise console.fail(
            f"{resource.key} is not reconciled while {other} is paused; to resume all of its resources, run "
            f"`freehold resume {as_arguments(other)}`"
        )


def _print_outcome(key: Key, outcome: Outcome, indent: str = "") -> None:
    details = f": {' '.join(outcome.details.split())}" if outcome.details else "."
    verdict = (outcome.verdict.value, _STYLES.get(outcome.verdict, ""))
    console.print_lines([Text.assemble(f"{indent}{key} ", verdict, console.escape_unprintable(details))])


def _print_summary(found: _Outcomes) -> None:
    """Print the number of resources with each verdict, and then those that are not in order, the failed ones first."""
    counts = Counter(outcome.verdict for outcome in found.values())
    parts = ", ".join(f"{counts[verdict]:,} {verdict.name.lower()}" for verdict in Verdict if counts[verdict])
    typer.echo(f"It has {pluralize(len(found), 'resource')}{': ' if parts else ''}{parts}.")
    notable = [key for key, outcome in found.items() if outcomes.exit_code([outcome])]
    notable.sort(key=lambda key: (found[key].verdict is not Verdict.FAILED, key))
    for key in notable[:_MAX_LISTED]:
        _print_outcome(key, found[key], indent="  ")
    if len(notable) > _MAX_LISTED:
        typer.echo(f"  and {len(notable) - _MAX_LISTED:,} more; run `freehold status`")
