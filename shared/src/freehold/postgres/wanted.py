"""List the desired CloudNativePG objects of a cluster or database, without applying them.

The reconcilers apply the same objects one at a time.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from freehold.kinds.resource import GroupResource
from freehold.kube.objects import Object
from freehold.postgres import backups, cnpg_cluster, cnpg_database, poolers
from freehold.postgres.backup_backends import BACKENDS
from freehold.postgres.database import DatabaseDefinition
from freehold.postgres.effective import Effective
from freehold.postgres.names import ClusterNames, DatabaseNames
from freehold.postgres.normal_form import Struct
from freehold.postgres.objects import CNPG_CLUSTERS, CNPG_DATABASES, OBJECT_STORES, POOLERS, SCHEDULED_BACKUPS, Owner


@dataclass(frozen=True, slots=True)
class Wanted:
    """The manifest of a child object, and the fields to compare with the existing object."""

    path: GroupResource
    body: Mapping[str, Any]
    fields: Struct

    @property
    def name(self) -> str:
        return str(self.body["metadata"]["name"])

    @property
    def namespace(self) -> str:
        return str(self.body["metadata"]["namespace"])


def of_cluster(effective: Effective, owner: Owner, superuser_secret: str, live: Object | None) -> Iterator[Wanted]:
    """Yield the desired children of a cluster, except Secrets and ConfigMaps.

    Args:
        live: The existing CloudNativePG Cluster, if any.
    """
    body = cnpg_cluster.desired(effective, owner, superuser_secret, live)
    yield Wanted(CNPG_CLUSTERS, _with_parameters(body, effective), cnpg_cluster.FIELDS)
    for each in poolers.desired(effective, owner):
        yield Wanted(POOLERS, each, poolers.FIELDS)
    if store := backups.object_store(effective, owner):
        yield Wanted(OBJECT_STORES, store, backups.STORE_FIELDS)
    for each in backups.schedules(effective, owner):
        yield Wanted(SCHEDULED_BACKUPS, each, backups.SCHEDULE_FIELDS)


def _with_parameters(body: dict[str, Any], effective: Effective) -> dict[str, Any]:
    """Add the PostgreSQL parameters, which the reconciler applies separately, to a Cluster manifest."""
    given = effective.settings.postgresql_config
    if not given:
        return body
    postgresql = {**body["spec"].get("postgresql", {}), "parameters": dict(given)}
    return {**body, "spec": {**body["spec"], "postgresql": postgresql}}


def surplus(names: ClusterNames, wanted: Mapping[str, Wanted]) -> Iterator[tuple[GroupResource, str]]:
    """Yield the type and name of each optional child that is not in `desired`, which is keyed by name."""
    yield from ((path, name) for path, name in parts(names) if name not in wanted)


def parts(names: ClusterNames) -> Iterator[tuple[GroupResource, str]]:
    """Yield the type and name of every Pooler, ScheduledBackup and ObjectStore that a cluster can have."""
    yield from ((POOLERS, names.pooler(access)) for access in ("rw", "ro"))
    yield from ((SCHEDULED_BACKUPS, each.schedule(names)) for each in BACKENDS)
    yield OBJECT_STORES, names.object_store


def of_database(
    entry: DatabaseDefinition, names: DatabaseNames, cluster: str, owner: Owner, live: Object | None
) -> Wanted:
    """Return the desired CloudNativePG Database.

    Args:
        cluster: Name of the PostgresCluster.
        live: The existing Database, if any.
    """
    body = cnpg_database.desired(entry, names, cluster, owner, live, granted=live is not None)
    return Wanted(CNPG_DATABASES, body, cnpg_database.FIELDS)
