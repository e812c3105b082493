"""Read the resources and open the Snowflake session for a plan."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from typing import Any

from freehold.api.resource import ResourceType
from freehold.cli import console
from freehold.cli.manifests import apply_manifest, manifest_namespace
from freehold.cli.plan.login import LoginResolver
from freehold.cli.plan.manifests import overlay_manifests
from freehold.cli.plan.output import PlanEntry
from freehold.cli.plan.snowflake import SnowflakePlanner
from freehold.kube.client import KubeClient, live_getter
from freehold.kube.errors import Forbidden
from freehold.kube.objects import Key, Object
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.provider.config import PROVIDER_CONFIG
from freehold.snowflake.provider.login_policy import LoginPolicy


async def plan_snowflake(
    kube: KubeClient, manifests: Sequence[Mapping[str, Any]], policy: LoginPolicy, *, prune: bool, selector: str | None
) -> Sequence[PlanEntry]:
    """Plan the manifests of Snowflake kinds and ProviderConfigs, showing progress on standard error.

    `prune` also plans the deletion of undeclared resources in the manifests' namespaces that match the label
    `selector`.
    """
    get = live_getter(kube)
    resources: dict[Key, Object] = {}
    configs: dict[Key, Object] = {}
    with console.err.status("reading resources") as status:
        for manifest in manifests:
            kind = KINDS.get(manifest["kind"])
            path = (kind.resource if kind else PROVIDER_CONFIG).path
            stored = await get(path, manifest_namespace(manifest), manifest["metadata"]["name"])
            resource = apply_manifest(manifest, stored)
            (resources if kind else configs)[resource.key] = resource
        done = 0

        def report_progress() -> None:
            nonlocal done
            done += 1
            status.update(f"planning resources: {done:,} of {len(resources):,}")

        async with SnowflakeClient("freehold-plan") as snowflake:
            stored_configs = await _list_if_allowed(kube, PROVIDER_CONFIG.path)
            logins = LoginResolver(overlay_manifests(get, configs), policy, os.environ, stored_configs)
            planner = SnowflakePlanner(kube, snowflake, logins, resources, configs)
            entries = list(await planner.plan(report_progress))
            for each in await _list_undeclared(kube, resources, selector) if prune else ():
                status.update(f"planning the deletion of {each.key}")
                entries += await planner.prune(each)
    return entries


async def _list_if_allowed(kube: KubeClient, path: ResourceType) -> Sequence[Object]:
    """Return all objects of a type, or none if the user may not list them."""
    try:
        return await kube.list_all(path)
    except Forbidden:
        return ()


async def _list_undeclared(kube: KubeClient, declared: Mapping[Key, Object], selector: str | None) -> Sequence[Object]:
    """Return the resources in the manifests' namespaces that no manifest declares, children before parents."""
    namespaces = sorted({key.namespace for key in declared})
    kinds = sorted(KINDS.values(), key=lambda kind: -kind.scope.value)
    return [
        each
        for kind in kinds
        for namespace in namespaces
        for each in await kube.list_all(kind.resource.path, namespace, label_selector=selector)
        if each.key not in declared
    ]
