"""The plan of manifests against a cluster and, for Snowflake kinds, its accounts."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping, Sequence
from functools import partial
from typing import Any

from freehold.base.concurrency import run_concurrently
from freehold.kube.client import KubeClient
from freehold.kube.getter import live_getter
from freehold.kube.objects import Key, Object
from freehold.kube.snapshot import ClusterSnapshot
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold_cli import console
from freehold_cli.cluster import run_in_cluster
from freehold_cli.console import EXIT_FAILURE
from freehold_cli.manifests import RESOURCES_BY_KIND, manifest_key
from freehold_cli.options import PlanOptions
from freehold_cli.plan import postgres
from freehold_cli.plan.manifests import check_manifest, plan_unread_kind
from freehold_cli.plan.output import PlanEntry
from freehold_cli.plan.postgres import POSTGRES_KINDS, UNPLANNED_KINDS

_Planner = Callable[[KubeClient, Sequence[Mapping[str, Any]], set[Key]], Awaitable[Sequence[PlanEntry]]]
"""Plans the valid manifests, given the keys of the rejected ones."""


def plan_online(manifests: Sequence[Mapping[str, Any]], options: PlanOptions) -> list[PlanEntry]:
    """Return the plan in a kubeconfig context. Exit with 1 if the cluster cannot be read."""
    needs_account = options.prune or any(each["kind"] in (*KINDS, PROVIDER_CONFIG.kind) for each in manifests)
    planner = _snowflake_planner(options) if needs_account else None
    return run_in_cluster(partial(_plan_in_cluster, manifests, planner), options.context, exit_code=EXIT_FAILURE)


async def _plan_in_cluster(
    manifests: Sequence[Mapping[str, Any]], plan_snowflake: _Planner | None, live: KubeClient
) -> list[PlanEntry]:
    kube = ClusterSnapshot(live)

    async def read(key: Key) -> Object | None:
        resource = RESOURCES_BY_KIND.get(key.kind)
        return await live_getter(kube)(resource.path, key.namespace, key.name) if resource else None

    keys = [manifest_key(each) for each in manifests]
    with console.err.status("checking the manifests"):
        stored = dict(zip(keys, await run_concurrently([partial(read, each) for each in keys]), strict=True))
        entries = [entry for each in manifests if (entry := check_manifest(each, stored[manifest_key(each)]))]
    rejected = {each.resource for each in entries}
    valid = [each for each in manifests if manifest_key(each) not in rejected]
    if plan_snowflake:
        entries += await plan_snowflake(kube, valid, rejected)
    entries += (plan_unread_kind(each, stored[manifest_key(each)]) for each in valid if each["kind"] in UNPLANNED_KINDS)
    return [*entries, *await postgres.plan_postgres(kube, [each for each in valid if each["kind"] in POSTGRES_KINDS])]


def _snowflake_planner(options: PlanOptions) -> _Planner:
    try:
        # The Snowflake driver is an optional dependency of the CLI.
        from freehold_cli.plan import session  # noqa: PLC0415
    except ImportError as error:
        raise console.fail(
            "the Snowflake driver is not installed; run `pip install 'freehold[snowflake]'` or use --offline"
        ) from error
    policy = LoginPolicy.from_option(options.allowed_hosts)
    plan = partial(session.plan_snowflake, prune=options.prune, selector=options.selector, namespace=options.namespace)
    return lambda kube, manifests, rejected: plan(kube, manifests, policy, rejected=rejected)
