from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import dataclass

from freehold.kinds.resource import ResourceType
from freehold.kube.objects import Key
from freehold.postgres.names import ClusterNames
from freehold.postgres.phases import ClusterHealth
from freehold_controllers.postgres.cluster_pass import ClusterReconcileContext
from freehold_controllers.postgres.objects import ChildClient
from freehold_controllers.postgres.services import PostgresDependencies
from freehold_controllers.runtime.work import ReconcileOutcome

ReconcileStep = Callable[[ClusterReconcileContext], Awaitable[None]]
"""Reconciles one part of a cluster and sets its condition. Raises `ReconcileError` on failure."""


@dataclass(frozen=True, slots=True)
class Provisioner:
    """Adapter for an operator that runs PostgreSQL.

    The logic for classes, claims, ownership, conditions and deletion is shared by all provisioners and uses only this
    interface.

    Attributes:
        name: Display name.
        resource_type: Type of the operator's cluster object. It has the PostgresCluster's name, and deleting it deletes
            the data.
        children: Returns the type and name of every other object that a cluster may need.
        steps: Reconcile steps in order, keyed by condition type.
        observe: Records the operator's view in the status and returns the health, or None if we own no cluster object.
        reconcile_databases: Reconciles the PostgresDatabases of a cluster. Takes the cluster's own result and returns
            the combined result.
    """

    name: str
    resource_type: ResourceType
    children: Callable[[ClusterNames], Iterable[tuple[ResourceType, str]]]
    steps: Mapping[str, ReconcileStep]
    observe: Callable[[ClusterReconcileContext], ClusterHealth | None]
    reconcile_databases: Callable[
        [PostgresDependencies, ChildClient, Key, ReconcileOutcome], Awaitable[ReconcileOutcome]
    ]
