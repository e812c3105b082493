from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from freehold.kube.objects import CONFIG_MAPS, Key, Object
from freehold.postgres import cluster, placing, sweep
from freehold.postgres.cluster_status import PostgresClusterStatus
from freehold.postgres.common import CLUSTERS
from freehold.postgres.evidence import Observation
from freehold.postgres.names import ClusterNames
from freehold.postgres.objects import Owner
from freehold_controllers.postgres import claims
from freehold_controllers.postgres.databases.cnpg import Provisioned, Requests
from freehold_controllers.postgres.databases.primary import Primary, reach
from freehold_controllers.postgres.objects import Objects, Undone
from freehold_controllers.postgres.report import Report
from freehold_controllers.postgres.services import Services


@dataclass(slots=True)
class Server:
    """A cluster whose primary is reachable.

    Attributes:
        status: Status writer of the PostgresCluster.
        observed: The databases and roles in the catalog.
        roles_error: Error from writing the role list in this reconcile, if any.
    """

    report: Report[PostgresClusterStatus]
    provisioned: Provisioned
    primary: Primary
    observed: Observation
    refusal: Undone | None = None

    @property
    def spec(self) -> cluster.PostgresClusterSpec:
        """Spec of the PostgresCluster. No PostgresDatabase is reconciled if it is invalid."""
        return self.report.found.parsed(cluster.PostgresClusterSpec)

    @property
    def uid(self) -> str:
        """UID of the CloudNativePG Cluster."""
        return self.provisioned.live.uid


class Host:
    """The cluster that PostgresDatabases reference, read once for all of them. It may not exist.

    Attributes:
        resource: The PostgresCluster, or None if it does not exist.
        state: The reachable server, or the error that makes it unreachable.
        data_gone: True if nothing is left to drop, because we own no Cluster or its data is about to be deleted.
        endpoints: Connection details for applications. Empty if unknown.
    """

    def __init__(self, services: Services, objects: Objects, key: Key, found: Object | None) -> None:
        self.services = services
        self.objects = objects
        self.key = key
        self.found = found
        self.requests = Requests(objects, key)
        message = f"spec.clusterRef: there is no {key}: apply it; this goes on by itself then"
        self.state: Server | Undone = Undone("ClusterNotFound", message, waits=True)
        self.lost = True
        self.endpoints: Mapping[str, str] = {}

    @property
    def paused(self) -> bool:
        """True if the PostgresCluster is paused."""
        return self.found is not None and bool(self.found.spec.get("paused"))

    def server(self) -> Server:
        """Return the reachable server.

        Raises:
            ReconcileError: The server is unreachable.
        """
        if isinstance(self.state, Undone):
            raise self.state
        return self.state

    async def read(self) -> None:
        """Read the CloudNativePG objects and then the catalog, so that the catalog has everything they report as
        created.
        """
        await self.requests.read(self.services)
        if self.found is None:
            return
        try:
            self.state = await self._reach(self.found)
        except Undone as error:
            self.state = error
            self.lost |= self.found.deleting and self.found.spec.get("clusterDeletionPolicy") == "Delete"

    async def _reach(self, found: Object) -> Server:
        claim = await self.services.store.read(cluster.identity(found.namespace, found.name).hash)
        owner = Owner(CLUSTERS, found.namespace, found.name, found.uid, claims.reference(claim) if claim else None)
        provisioned = await Provisioned.read(self.objects, self.key)
        if provisioned is None or not placing.belongs(provisioned.live, owner):
            raise Undone("ClusterNotReady", f"{self.key} has no servers: its conditions say why", waits=True)
        self.lost = False
        if found.spec.get("hibernated"):
            raise Undone("ClusterHibernated", f"{self.key} is hibernated: set its spec.hibernated to false", waits=True)
        report = Report(self.services, CLUSTERS, PostgresClusterStatus, found)
        primary = await reach(self.services, self.key, report.before, provisioned)
        restore = report.before.restore
        if restore and sweep.due(restore.credential_sweep, provisioned.live.uid):
            raise Undone("ClusterNotReady", f"{self.key} was restored, and its old roles aren't swept yet", waits=True)
        told = await self.objects.get(
            CONFIG_MAPS, ClusterNames(found.namespace, found.name).config_map, found.namespace
        )
        if told is not None and placing.belongs(told, owner):
            data = {key: value for key, value in (told.raw.get("data") or {}).items() if "SUPER_USER" not in key}
            # Publish only the certificate. The CA Secret has the private key and is unreadable from other namespaces.
            self.endpoints = {**data, "SERVER_CA_CERT": primary.login.ca}
        return Server(report, provisioned, primary, await primary.observe())
