"""Read the resources and open the Snowflake session for a plan."""

from __future__ import annotations

import os
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import Any

from freehold.api.resource import ResourceType
from freehold.base.clock import monotonic
from freehold.base.concurrency import run_concurrently
from freehold.catalog.resolve import Provider
from freehold.kube.client import KubeClient
from freehold.kube.errors import Forbidden, NotServed
from freehold.kube.getter import live_getter
from freehold.kube.objects import NAMESPACES, SECRETS, Key, Object
from freehold.kube.snapshot import ClusterSnapshot
from freehold.postgres.api.common import CLUSTERS, DATABASES
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.errors import ConfigurationError, SecretNotFound, SnowflakeError
from freehold.snowflake.kinds.custom.sql_statement import SQL_STATEMENT
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.observer.privileged_roles import HierarchyError, find_privileged_roles
from freehold.snowflake.provider.config import PROVIDER_CONFIG, is_shared
from freehold.snowflake.provider.login_policy import LoginPolicy
from freehold.snowflake.sql.query_tag import QueryTag
from freehold_cli import console
from freehold_cli.login.provider import USER_VARIABLE
from freehold_cli.manifests import RESOURCES_BY_KIND, apply_manifest, manifest_key
from freehold_cli.plan import postgres
from freehold_cli.plan.logins import ManifestLogins
from freehold_cli.plan.manifests import (
    UNPREDICTABLE,
    is_encrypted,
    overlay_built_ins,
    overlay_manifests,
    plan_spec_change,
)
from freehold_cli.plan.output import PlanAction, PlanEntry
from freehold_cli.plan.snowflake import SnowflakePlanner

_LOG_INTERVAL_SECONDS = 10
"""Time between two lines of progress if standard error is not a terminal, as in a pipeline."""


async def plan_snowflake(
    kube: KubeClient,
    manifests: Sequence[Mapping[str, Any]],
    policy: LoginPolicy,
    *,
    prune: bool,
    selector: str | None,
    namespace: str | None = None,
    rejected: Collection[Key] = (),
) -> Sequence[PlanEntry]:
    """Plan the manifests of Snowflake kinds, showing progress on standard error.

    Args:
        manifests: May include new ProviderConfigs, Namespaces and Secrets. Custom kinds are skipped.
        prune: Also plan the deletion of undeclared resources that match the label `selector`, in `namespace` and in
            the namespaces of the manifests. A `selector` without a `namespace` applies to all namespaces.
        rejected: Further resources that are declared, but whose manifests are invalid.
    """
    kube = kube if isinstance(kube, ClusterSnapshot) else ClusterSnapshot(kube)
    live, declared = live_getter(kube), {manifest_key(each): each for each in manifests}

    async def apply(key: Key) -> Object:
        return apply_manifest(declared[key], await live(RESOURCES_BY_KIND[key.kind].path, key.namespace, key.name))

    applied = await run_concurrently([partial(apply, key) for key in declared if key.kind in RESOURCES_BY_KIND])
    resources = {each.key: each for each in applied if each.kind in KINDS}
    configs = {each.key: each for each in applied if each.kind == PROVIDER_CONFIG.kind}
    built_ins = {key: each for key, each in declared.items() if key.kind not in RESOURCES_BY_KIND}
    get = overlay_manifests(overlay_built_ins(live, built_ins), configs)
    stored = {key: each for key in configs if (each := await live(PROVIDER_CONFIG.path, key.namespace, key.name))}
    logins = ManifestLogins(
        get,
        policy,
        os.environ,
        await _list_if_allowed(kube, PROVIDER_CONFIG.path),
        declared={*configs, *(key for key, each in built_ins.items() if not is_encrypted(each))},
        stored=list(stored.values()),
    )
    async with SnowflakeClient("freehold-plan") as snowflake:
        snowflake.reuse_reads()
        entries = []
        for config in list(configs.values()):
            entry = plan_spec_change(config, stored.get(config.key))
            if not config.status.get("account"):
                configs[config.key], entry = await _verify(snowflake, logins, config, entry)
            if entry.is_notable:
                entries.append(entry)
        denied = {*rejected, *(each.resource for each in entries if each.action is PlanAction.DENY)}
        planner = SnowflakePlanner(kube, snowflake, logins, resources, denied)
        keys = {*declared, *rejected}
        namespaces = _pruned_namespaces(keys, namespace, selector) if prune else ()
        undeclared = await _list_undeclared(kube, namespaces, keys, selector)
        custom = [each for each in undeclared if each.kind not in KINDS]
        undeclared = [each for each in undeclared if each.kind in KINDS]
        with _progress(len(resources) + len(undeclared)) as advance:
            entries += await planner.plan(advance)
            entries += await planner.prune(undeclared, advance)
    return [*entries, *(entry for each in custom for entry in _plan_custom_deletion(each))]


def _plan_custom_deletion(resource: Object) -> Iterator[PlanEntry]:
    if resource.kind != SQL_STATEMENT.name:
        yield from postgres.plan_deletion(resource)
    elif revert := resource.spec.get("revert"):
        shown = {"spec": {"revert": revert}}
        yield PlanEntry(resource.key, "", PlanAction.DROP, reason=UNPREDICTABLE, manifest=shown, runs_script=True)


async def _verify(
    snowflake: SnowflakeClient, logins: ManifestLogins, config: Object, entry: PlanEntry
) -> tuple[Object, PlanEntry]:
    """Log in with an unverified ProviderConfig. Return it with the status that it will get, and its completed entry."""
    provider = Provider.from_object(config)
    try:
        resolver = await logins.for_provider(provider)
        settings = (await resolver.resolve(provider, None)).settings
        info = await snowflake.verify(settings)
    except (ConfigurationError, SnowflakeError) as error:
        reason = f"cannot log in: {str(error).removesuffix('.')}."
        if isinstance(error, SecretNotFound):
            reason += f" Add its Secret to the manifests, or set {USER_VARIABLE} and a credential of another user."
        return config, PlanEntry(config.key, "", PlanAction.DENY, reason=reason)
    status: dict[str, Any] = {"account": {"key": info.key, "name": info.name}, "role": provider.spec.role}
    if USER_VARIABLE in resolver.environment:
        reason = f"is not verified yet; its account is {info.name}, and its own credentials were not tested"
    else:
        reason = f"is not verified yet; it logs in to account {info.name} as user {info.user}"
        status |= {"user": info.user, "role": provider.spec.role or info.role}
    notes = []
    if is_shared(config):
        query = partial(snowflake.query, settings, tag=QueryTag(config.kind, config.namespace, config.name, ""))
        try:
            status["privilegedRoles"] = await find_privileged_roles(query, info.user, status["role"] or info.role)
        except (HierarchyError, SnowflakeError) as error:
            notes.append(f"the roles that inherit a privileged role are not known: {error}")
    entry = replace(entry, reason=f"the ProviderConfig {reason}", notes=tuple(notes))
    return Object({**config.raw, "status": status}), entry


@contextmanager
def _progress(total: int) -> Iterator[Callable[[], None]]:
    """Show progress on standard error. Yields the function that counts one resource."""
    done, logged_at = 0, monotonic()

    def advance() -> None:
        nonlocal done, logged_at
        done += 1
        text = f"planning resources: {done:,} of {total:,}"
        if console.err.is_terminal:
            status.update(text)
        elif monotonic() - logged_at >= _LOG_INTERVAL_SECONDS:
            logged_at = monotonic()
            console.err.print(text)

    with console.err.status("planning resources") as status:
        yield advance


async def _list_if_allowed(kube: KubeClient, path: ResourceType) -> Sequence[Object]:
    """Return all objects of a type, or none if the user may not list them."""
    try:
        return await kube.list_all(path)
    except Forbidden:
        return ()


def _pruned_namespaces(keys: Iterable[Key], namespace: str | None, selector: str | None) -> Sequence[str | None]:
    """Return the namespaces in which to look for resources without a manifest, or [None] for all namespaces."""
    if selector and not namespace:
        return [None]
    names = (key.name if key.kind == NAMESPACES.kind else key.namespace for key in keys if key.kind != SECRETS.kind)
    return sorted({each for each in (namespace, *names) if each})


async def _list_undeclared(
    kube: KubeClient, namespaces: Sequence[str | None], declared: Collection[Key], selector: str | None
) -> Sequence[Object]:
    """Return the resources in the namespaces that no manifest declares."""

    async def list_kind(path: ResourceType, namespace: str | None) -> Sequence[Object]:
        # The CRD of a disabled kind may be missing.
        with suppress(NotServed):
            return await kube.list_all(path, namespace, label_selector=selector)
        return ()

    paths = [*(kind.resource.path for kind in KINDS.values()), SQL_STATEMENT.resource.path, DATABASES, CLUSTERS]
    reads = [partial(list_kind, path, each) for path in paths for each in namespaces]
    return [each for listed in await run_concurrently(reads) for each in listed if each.key not in declared]
