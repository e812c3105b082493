from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from freehold.kube.objects import CONFIG_MAPS, Key, Object
from freehold.postgres.api import cluster
from freehold.postgres.api.children import ChildOwner
from freehold.postgres.api.cluster import PostgresClusterStatus
from freehold.postgres.api.common import CLUSTERS, ClusterNames
from freehold.postgres.cnpg import ownership
from freehold.postgres.sql import statements
from freehold.postgres.sql.catalog import CatalogObjects
from freehold_controllers.common.errors import ReconcileError
from freehold_controllers.postgres import claims
from freehold_controllers.postgres.children import ChildClient
from freehold_controllers.postgres.context import PostgresDependencies
from freehold_controllers.postgres.database.cnpg import CnpgCluster, CnpgDatabases
from freehold_controllers.postgres.database.primary import PrimaryClient, get_primary_client
from freehold_controllers.postgres.status import PostgresStatusWriter


@dataclass(slots=True)
class ReachableServer:
    """A cluster whose primary is reachable.

    Attributes:
        status: Status writer of the PostgresCluster.
        observed: The databases and roles in the catalog.
        roles_error: Error from writing the role list in this reconcile, if any.
    """

    status: PostgresStatusWriter[PostgresClusterStatus]
    cnpg: CnpgCluster
    primary: PrimaryClient
    observed: CatalogObjects
    roles_error: ReconcileError | None = None

    @property
    def spec(self) -> cluster.PostgresClusterSpec:
        """Spec of the PostgresCluster. No PostgresDatabase is reconciled if it is invalid."""
        return self.status.resource.parsed(cluster.PostgresClusterSpec)

    @property
    def uid(self) -> str:
        """UID of the CloudNativePG Cluster."""
        return self.cnpg.live.uid


class ClusterContext:
    """The cluster that PostgresDatabases reference, read once for all of them. It may not exist.

    Attributes:
        resource: The PostgresCluster, or None if it does not exist.
        state: The reachable server, or the error that makes it unreachable.
        data_gone: True if nothing is left to drop, because we own no Cluster or its data is about to be deleted.
        endpoints: Connection details for applications. Empty if unknown.
    """

    def __init__(self, deps: PostgresDependencies, children: ChildClient, key: Key, resource: Object | None) -> None:
        self.deps = deps
        self.children = children
        self.key = key
        self.resource = resource
        self.cnpg_databases = CnpgDatabases(children, key)
        message = f"spec.clusterRef: there is no {key}: apply it; this goes on by itself then"
        self.state: ReachableServer | ReconcileError = ReconcileError("ClusterNotFound", message, waiting=True)
        self.data_gone = True
        self.endpoints: Mapping[str, str] = {}

    @property
    def paused(self) -> bool:
        """True if the PostgresCluster is paused."""
        return self.resource is not None and bool(self.resource.spec.get("paused"))

    def server(self) -> ReachableServer:
        """Return the reachable server.

        Raises:
            ReconcileError: The server is unreachable.
        """
        if isinstance(self.state, ReconcileError):
            raise self.state
        return self.state

    async def load(self) -> None:
        """Read the CloudNativePG objects and then the catalog, so that the catalog has everything they report as
        created.
        """
        await self.cnpg_databases.load(self.deps)
        if self.resource is None:
            return
        try:
            self.state = await self._connect(self.resource)
        except ReconcileError as error:
            self.state = error
            self.data_gone |= self.resource.deleting and self.resource.spec.get("clusterDeletionPolicy") == "Delete"

    async def _connect(self, resource: Object) -> ReachableServer:
        claim = await self.deps.store.read(cluster.cluster_identity(resource.namespace, resource.name).hash)
        owner = ChildOwner(
            CLUSTERS, resource.namespace, resource.name, resource.uid, claims.claim_reference(claim) if claim else None
        )
        cnpg = await CnpgCluster.read(self.children, self.key)
        if cnpg is None or not ownership.is_owned_by(cnpg.live, owner):
            raise ReconcileError("ClusterNotReady", f"{self.key} has no servers: its conditions say why", waiting=True)
        self.data_gone = False
        if resource.spec.get("hibernated"):
            raise ReconcileError(
                "ClusterHibernated", f"{self.key} is hibernated: set its spec.hibernated to false", waiting=True
            )
        status = PostgresStatusWriter(self.deps, CLUSTERS, PostgresClusterStatus, resource)
        primary = await get_primary_client(self.deps, self.key, status.before, cnpg)
        restore = status.before.restore
        if restore and statements.is_sweep_due(restore.credential_sweep, cnpg.live.uid):
            raise ReconcileError(
                "ClusterNotReady", f"{self.key} was restored, and its old roles aren't swept yet", waiting=True
            )
        config_map = await self.children.get(
            CONFIG_MAPS, ClusterNames(resource.namespace, resource.name).config_map, resource.namespace
        )
        if config_map is not None and ownership.is_owned_by(config_map, owner):
            data = {key: value for key, value in (config_map.raw.get("data") or {}).items() if "SUPER_USER" not in key}
            # Publish only the certificate. The CA Secret has the private key and is unreadable from other namespaces.
            self.endpoints = {**data, "SERVER_CA_CERT": primary.login.ca}
        return ReachableServer(status, cnpg, primary, await primary.observe())
