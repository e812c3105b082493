"""State of one PostgresCluster reconcile, and the interface to the provisioner."""

from __future__ import annotations

from freehold.claims import Claim
from freehold.kube.objects import Key, Object
from freehold.postgres import ownership, placing
from freehold.postgres.cluster import PostgresClusterSpec
from freehold.postgres.cluster_status import PostgresClusterStatus
from freehold.postgres.common import CLUSTERS
from freehold.postgres.effective import Effective
from freehold.postgres.names import ClusterNames
from freehold.postgres.objects import Owner
from freehold_controllers.postgres import claims
from freehold_controllers.postgres.objects import Objects, Title, by_evidence
from freehold_controllers.postgres.report import Report
from freehold_controllers.postgres.services import Services


class Pass:
    """State of one PostgresCluster reconcile, filled in by successive steps.

    Attributes:
        owner: The PostgresCluster as the owner of child objects. Includes the claim once it is acquired.
        claim: The claim on the CloudNativePG Cluster.
        effective: The spec merged with its class, or None if they are not resolved or are invalid.
        superuser_secret: Name of the Secret with the superuser password.
        live: The CloudNativePG Cluster, or None if it does not exist.
        changed: True if this reconcile changed the Cluster or its parameters.
    """

    claim: Claim
    superuser_secret: str

    def __init__(self, services: Services, objects: Objects, found: Object) -> None:
        self.services = services
        self.objects = objects
        self.owner = Owner(CLUSTERS, found.namespace, found.name, found.uid)
        self.names = ClusterNames(found.namespace, found.name)
        self.report = Report(services, CLUSTERS, PostgresClusterStatus, found)
        self.effective: Effective | None = None
        self.live: Object | None = None
        self.changed = False

    @property
    def found(self) -> Object:
        """The PostgresCluster as last read or written."""
        return self.report.found

    @property
    def key(self) -> Key:
        return self.found.key

    @property
    def spec(self) -> PostgresClusterSpec:
        """The parsed spec.

        Raises:
            ValidationError: The spec is invalid.
        """
        return self.found.parsed(PostgresClusterSpec)

    @property
    def evidence(self) -> str | None:
        """UID of the CloudNativePG Cluster recorded in the claim, or None."""
        return self.claim.spec.evidence.uid if self.claim.spec.evidence else None

    @property
    def wanted(self) -> Effective:
        """`effective`, for steps that run after it is resolved."""
        if self.effective is None:
            raise RuntimeError("a step was taken before it was known what the cluster comes to")
        return self.effective

    @property
    def ours(self) -> Object | None:
        """`live` if its owner references point to this resource, otherwise None."""
        return self.live if self.live is not None and placing.belongs(self.live, self.owner) else None

    @property
    def title(self) -> Title:
        """The rules for checking and taking ownership of `live`."""
        adopts, restores = self.spec.adoption_policy == "adopt", ownership.restores(self.found, self.live)
        return by_evidence(self.owner, self.evidence, adopts=adopts, restores=restores)

    async def prove(self, live: Object, *, taken_over: bool = False) -> None:
        """Record in the claim that we own a Cluster that has our owner reference.

        Args:
            adopted: True if this reconcile adopted the Cluster.

        Raises:
            Conflict: The claim changed concurrently.
        """
        # A Cluster older than the resource was adopted, even if that reconcile crashed before recording it.
        older = live.created and self.found.created and live.created < self.found.created
        self.claim = await claims.prove(
            self.services, self.claim, live, "adopted" if taken_over or older else "created"
        )

    def follow(self, kind: str, name: str, namespace: str | None = None) -> None:
        """Enqueue the cluster when an object changes. Call this before reading the object.

        The namespace defaults to that of the cluster.
        """
        topic = Key(kind, self.found.namespace if namespace is None else namespace, name)
        self.services.following.follow(self.key, topic)
