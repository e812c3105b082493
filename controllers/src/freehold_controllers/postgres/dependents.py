from __future__ import annotations

from collections.abc import Sequence
from http import HTTPStatus

from freehold.kinds.resource import ResourceType
from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError
from freehold.kube.objects import Key, Object
from freehold.postgres.common import CLUSTERS, DATABASES
from freehold_controllers.postgres.routing import reconcile_key


async def list_cluster_databases(kube: KubeClient, cluster: Key) -> list[Object]:
    """List the PostgresDatabases in all namespaces that reference a cluster.

    Raises:
        ApiError: An API request failed.
    """
    selector = f"spec.clusterRef.name={cluster.name}"
    # Field selectors have no OR. The reference is immutable, so the two lists cannot miss a resource.
    same_namespace = await _list_with_fallback(kube, DATABASES, selector, cluster.namespace)
    cross_namespace = await _list_with_fallback(
        kube, DATABASES, f"{selector},spec.clusterRef.namespace={cluster.namespace}"
    )
    return list(
        {
            each.key: each for each in (*same_namespace, *cross_namespace) if reconcile_key(DATABASES, each) == cluster
        }.values()
    )


async def list_class_clusters(kube: KubeClient, class_: str) -> list[Object]:
    """List the PostgresClusters that reference a class.

    Raises:
        ApiError: An API request failed.
    """
    clusters = await _list_with_fallback(kube, CLUSTERS, f"spec.class={class_}")
    return [each for each in clusters if each.spec.get("class") == class_]


async def _list_with_fallback(
    kube: KubeClient, resource_type: ResourceType, selector: str, namespace: str | None = None
) -> Sequence[Object]:
    """List objects by field selector, or all objects if the selector is rejected, as it is before Kubernetes 1.31."""
    try:
        return await kube.list_all(resource_type, namespace, field_selector=selector)
    except ApiError as error:
        if error.status != HTTPStatus.BAD_REQUEST:
            raise
    return await kube.list_all(resource_type, namespace)
