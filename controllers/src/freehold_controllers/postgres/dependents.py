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
    """List the PostgresDatabases in all namespaces that reference a cluster.

    Raises:
        ApiError: An API request failed.
    """
    named = f"spec.clusterRef.name={cluster.name}"
    # Field selectors have no OR. The reference is immutable, so the two lists cannot miss a resource.
    beside = await _at_least(kube, DATABASES, named, cluster.namespace)
    guests = await _at_least(kube, DATABASES, f"{named},spec.clusterRef.namespace={cluster.namespace}")
    return list({each.key: each for each in (*beside, *guests) if key_of(DATABASES, each) == cluster}.values())


async def clusters_of(kube: Kube, class_: str) -> list[Object]:
    """List the PostgresClusters that reference a class.

    Raises:
        ApiError: An API request failed.
    """
    found = await _at_least(kube, CLUSTERS, f"spec.class={class_}")
    return [each for each in found if each.spec.get("class") == class_]


async def _at_least(kube: Kube, path: GroupResource, fields: str, namespace: str | None = None) -> Sequence[Object]:
    """List objects by field selector, or all objects if the selector is rejected, as it is before Kubernetes 1.31."""
    try:
        return await kube.list_all(path, namespace, field_selector=fields)
    except ApiError as error:
        if error.status != HTTPStatus.BAD_REQUEST:
            raise
    return await kube.list_all(path, namespace)
