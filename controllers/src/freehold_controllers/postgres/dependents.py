"""The resources that name a cluster or a class. They are read live: one that a cache has yet to hear of would lose its
roles, or what it stands on. The API server selects them, so that a pass doesn't read those of all others."""

from __future__ import annotations

from collections.abc import Sequence
from http import HTTPStatus

from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube
from freehold.kube.errors import ApiError
from freehold.kube.objects import Key, Object
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold_controllers.postgres.routing import key_of


async def databases_on(kube: Kube, cluster: Key) -> list[Object]:
    """The PostgresDatabases of all namespaces that name a cluster.

    Raises:
        ApiError: the API server doesn't let us.
    """
    named = f"spec.clusterRef.name={cluster.name}"
    # Selectors know no "or". A reference never changes, so nothing slips between the two lists.
    beside = await _at_least(kube, DATABASES, named, cluster.namespace)
    guests = await _at_least(kube, DATABASES, f"{named},spec.clusterRef.namespace={cluster.namespace}")
    return list({each.key: each for each in (*beside, *guests) if key_of(DATABASES, each) == cluster}.values())


async def clusters_of(kube: Kube, class_: str) -> list[Object]:
    """The PostgresClusters that name a class.

    Raises:
        ApiError: the API server doesn't let us.
    """
    found = await _at_least(kube, CLUSTERS, f"spec.class={class_}")
    return [each for each in found if each.spec.get("class") == class_]


async def _at_least(kube: Kube, path: GroupResource, fields: str, namespace: str | None = None) -> Sequence[Object]:
    """The objects with these fields; all where the selector is refused, as it is before Kubernetes 1.31."""
    try:
        return await kube.list_all(path, namespace, field_selector=fields)
    except ApiError as error:
        if error.status != HTTPStatus.BAD_REQUEST:
            raise
    return await kube.list_all(path, namespace)
