"""Finds the deletions that could not end, because a resource that stays needs the deleted one.

A deletion cannot be taken back. A ProviderConfig that is in use would stay Terminating, and take no new resource.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial

from freehold.api.annotations import IN_USE
from freehold.api.resource import ResourceType
from freehold.base.concurrency import run_concurrently
from freehold.base.text import format_names
from freehold.catalog.all_kinds import CUSTOM_KINDS, DECLARED_KINDS
from freehold.catalog.resolve import read_provider
from freehold.kube.client import KubeClient
from freehold.kube.errors import Forbidden, NotServed
from freehold.kube.getter import ResourceGetter, live_getter
from freehold.kube.objects import SECRETS, Key, Object
from freehold.postgres.api.common import CLUSTER_CLASSES, CLUSTERS
from freehold.snowflake.kinds.all_kinds import KINDS
from freehold.snowflake.provider.authentication import secret_name
from freehold.snowflake.provider.config import PROVIDER_CONFIG, is_shared
from freehold_cli.commands.apply.change import Change
from freehold_cli.library.planning.apply_set import Ref
from freehold_cli.library.planning.cluster import PlanApi

_PROVIDER_USERS = (*KINDS, *(name for name, kind in CUSTOM_KINDS.items() if kind.uses_provider))


async def find_in_use(kube: KubeClient, change: Change) -> list[str]:
    """Return a refusal for each ProviderConfig, its Secret or PostgresClusterClass that is deleted while it is used."""
    get = live_getter(PlanApi(kube))
    refusals = []
    for ref in change.deletions:
        deleted = change.inventory.stored[ref]
        paths, namespace = _scope_of_users(ref, deleted)
        try:
            candidates = await _list_remaining(kube, change, paths, namespace)
            users = [resource.key for resource in candidates if await _find_used(resource, get) == ref.key]
        except Forbidden as error:
            refusals.append(f"{ref} may be in use, and would stay Terminating; restore its manifest: {error.message}")
            continue
        if users:
            refusals.append(
                f"{ref} would be deleted, but is used by {format_names(sorted(users))}; restore its manifest"
            )
    return refusals


def _scope_of_users(ref: Ref, deleted: Object) -> tuple[list[ResourceType], str | None]:
    """Return the types that may use a resource, and their namespace. None means all namespaces."""
    if ref.is_freehold and deleted.kind == PROVIDER_CONFIG.kind:
        paths = [DECLARED_KINDS[name].resource.path for name in _PROVIDER_USERS]
        return paths, None if is_shared(deleted) else deleted.namespace
    if ref.is_freehold and deleted.kind == CLUSTER_CLASSES.kind:
        return [CLUSTERS], None
    if ref.group_kind == (SECRETS.group, SECRETS.kind) and IN_USE in deleted.finalizers:
        return [PROVIDER_CONFIG.path], deleted.namespace
    return [], None


async def _list_remaining(
    kube: KubeClient, change: Change, paths: Sequence[ResourceType], namespace: str | None
) -> Iterator[Object]:
    """Return the resources of some types as they are after the change, without those that are being deleted."""

    async def list_type(path: ResourceType) -> Sequence[Object]:
        with suppress(NotServed):
            return await kube.list_all(path, namespace)
        return ()

    listings = await run_concurrently([partial(list_type, path) for path in paths])
    after = {Ref.of(resource): resource for listing in listings for resource in listing if not resource.deleting}
    group_kinds = {(path.group, path.kind) for path in paths}
    after |= {ref: Object(document) for ref, document in change.documents.items() if ref.group_kind in group_kinds}
    return (after[ref] for ref in after.keys() - set(change.deletions))


async def _find_used(resource: Object, get: ResourceGetter) -> Key:
    if resource.kind == PROVIDER_CONFIG.kind:
        return Key(SECRETS.kind, resource.namespace, secret_name(resource.spec))
    if resource.kind == CLUSTERS.kind:
        return Key(CLUSTER_CLASSES.kind, "", resource.spec.get("class", ""))
    return await read_provider(resource, get)
