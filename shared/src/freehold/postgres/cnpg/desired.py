"""List the desired CloudNativePG objects of a cluster or database. The reconcilers apply them one at a time."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from freehold.api.resource import ResourceType
from freehold.kube.objects import Object
from freehold.postgres.api.children import (
    CNPG_CLUSTERS,
    CNPG_DATABASES,
    OBJECT_STORES,
    POOLERS,
    SCHEDULED_BACKUPS,
    ChildOwner,
)
from freehold.postgres.api.common import ClusterNames, DatabaseNames
from freehold.postgres.api.database import DatabaseDefinition
from freehold.postgres.api.effective import EffectiveSpec
from freehold.postgres.cnpg import backups, cluster, connectivity, database
from freehold.postgres.cnpg.backups import BACKUP_BACKENDS
from freehold.postgres.cnpg.diff import Struct


@dataclass(frozen=True, slots=True)
class DesiredObject:
    """The manifest of a child object, and the fields to compare with the existing object."""

    resource_type: ResourceType
    body: Mapping[str, Any]
    fields: Struct

    @property
    def name(self) -> str:
        return str(self.body["metadata"]["name"])

    @property
    def namespace(self) -> str:
        return str(self.body["metadata"]["namespace"])


def desired_cluster_objects(
    effective: EffectiveSpec, owner: ChildOwner, superuser_secret: str, live: Object | None
) -> Iterator[DesiredObject]:
    """Yield the desired children of a cluster, except Secrets and ConfigMaps. `live` is the existing Cluster."""
    body = cluster.build_cluster(effective, owner, superuser_secret, live)
    yield DesiredObject(CNPG_CLUSTERS, _with_parameters(body, effective), cluster.CLUSTER_FIELDS)
    for each in connectivity.build_poolers(effective, owner):
        yield DesiredObject(POOLERS, each, connectivity.POOLER_FIELDS)
    if store := backups.build_object_store(effective, owner):
        yield DesiredObject(OBJECT_STORES, store, backups.OBJECT_STORE_FIELDS)
    for each in backups.build_schedules(effective, owner):
        yield DesiredObject(SCHEDULED_BACKUPS, each, backups.SCHEDULE_FIELDS)


def _with_parameters(body: dict[str, Any], effective: EffectiveSpec) -> dict[str, Any]:
    """Add the PostgreSQL parameters, which the reconciler applies separately, to a Cluster manifest."""
    parameters = effective.parameters
    if not parameters:
        return body
    postgresql = {**body["spec"].get("postgresql", {}), "parameters": parameters}
    return {**body, "spec": {**body["spec"], "postgresql": postgresql}}


def undesired_children(names: ClusterNames, desired: Mapping[str, DesiredObject]) -> Iterator[tuple[ResourceType, str]]:
    """Yield the type and name of each optional child that is not in `desired`, which is keyed by name."""
    yield from ((resource_type, name) for resource_type, name in optional_children(names) if name not in desired)


def optional_children(names: ClusterNames) -> Iterator[tuple[ResourceType, str]]:
    """Yield the type and name of every Pooler, ScheduledBackup and ObjectStore that a cluster can have."""
    yield from ((POOLERS, names.pooler(access)) for access in ("rw", "ro"))
    yield from ((SCHEDULED_BACKUPS, each.schedule_name(names)) for each in BACKUP_BACKENDS)
    yield OBJECT_STORES, names.object_store


def desired_database(
    entry: DatabaseDefinition, names: DatabaseNames, cluster: str, owner: ChildOwner, live: Object | None
) -> DesiredObject:
    """Return the desired CloudNativePG Database. `live` is the existing one, if any."""
    body = database.build_database(entry, names, cluster, owner, live, granted=live is not None)
    return DesiredObject(CNPG_DATABASES, body, database.DATABASE_FIELDS)
