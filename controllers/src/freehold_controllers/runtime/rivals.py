from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Iterable

from freehold.kube.client import KubeClient
from freehold.kube.errors import ApiError
from freehold.kube.lease import LeaseObserver
from freehold.kube.objects import LEASES, Object
from freehold.placement import lease_holder

WATCH_NAMESPACES_ANNOTATION = "freehold.dev/watch-namespaces"
"""Lease annotation with the comma-separated namespaces that the holder reconciles. Empty means all."""

_log = logging.getLogger(__name__)


def merge_watch_namespaces(leases: Iterable[Object]) -> dict[str, str]:
    """Return the annotation for the union of the replicas' namespaces, which may differ during a rolling update."""
    namespace_sets = [_parse_watch_namespaces(lease) for lease in leases]
    return {
        WATCH_NAMESPACES_ANNOTATION: ",".join(sorted(frozenset().union(*namespace_sets))) if all(namespace_sets) else ""
    }


def _parse_watch_namespaces(lease: Object) -> frozenset[str]:
    return frozenset(filter(None, lease.annotations.get(WATCH_NAMESPACES_ANNOTATION, "").split(",")))


class OverlappingInstallations:
    """Detects other installations that reconcile the same namespaces, and so the same objects.

    Every installation has a Lease of the same name in its own namespace, annotated with the namespaces it reconciles.
    An installation takes its Lease, then checks for overlapping held Leases, and releases its own if it finds one.
    Because taking comes first, two installations cannot both conclude that they are alone. An admission policy in the
    chart prevents tenants from writing such Leases.

    Attributes:
        blocker: Reason this installation must not run, as of the last check, or None.
    """

    def __init__(
        self,
        kube: KubeClient,
        namespace: str,
        name: str,
        watch_namespaces: Collection[str],
        *,
        on_overlap: Callable[[str], None] = lambda _: None,
    ) -> None:
        """Create a detector that blocks until its first check.

        Args:
            namespace: Namespace of this installation's Lease.
            name: Lease name, which is the same in all installations.
            watch_namespaces: Namespaces that this installation reconciles. Empty means all.
            on_overlap: Called with the message whenever a check finds an overlap.
        """
        self.blocker: str | None = "not known yet whether other releases work here"
        self._on_overlap = on_overlap
        self._kube = kube
        self._namespace = namespace
        self._name = name
        self._watch_namespaces = frozenset(watch_namespaces)
        self._lease_observer = LeaseObserver()

    @property
    def annotations(self) -> dict[str, str]:
        """Annotations that publish this installation's namespaces on its Lease."""
        return {WATCH_NAMESPACES_ANNOTATION: ",".join(sorted(self._watch_namespaces))}

    async def check(self) -> bool:
        """Refresh `blocker` and return True if this installation may run."""
        before = self.blocker
        try:
            self.blocker = await self.find_overlap()
            if self.blocker:
                self._on_overlap(self.blocker)
        except ApiError as error:
            self.blocker = f"it can't be told whether other releases work here: {error}"
        if self.blocker and self.blocker != before:
            _log.warning("this process can't work: %s", self.blocker)
        return self.blocker is None

    async def find_overlap(self) -> str | None:
        """Return a message that describes an overlap and its remedy, or None if there is no overlap.

        Raises:
            ApiError: The Leases could not be listed.
        """
        leases = await self._kube.list_all(LEASES, field_selector=f"metadata.name={self._name}")
        return min(filter(None, map(self._describe_overlap, leases)), default=None)

    def _describe_overlap(self, lease: Object) -> str | None:
        """Describe the overlap with the installation that holds a Lease. Return None if it is inactive or disjoint."""
        if lease.namespace == self._namespace or not lease_holder(lease) or self._lease_observer.expired(lease):
            return None
        theirs = _parse_watch_namespaces(lease)
        if common := self._watch_namespaces & theirs:
            where = f"namespace{'s' * (len(common) > 1)} {', '.join(sorted(common))}"
        elif not self._watch_namespaces or not theirs:
            where = "the same namespaces"
        else:
            return None
        return (
            f"the release in namespace {lease.namespace} works in {where}: give each release watchNamespaces of its own"
        )
