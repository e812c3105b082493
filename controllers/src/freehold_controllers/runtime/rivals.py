from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Iterable

from freehold.kube.client import Kube
from freehold.kube.errors import ApiError
from freehold.kube.lease import Sightings
from freehold.kube.objects import LEASES, Object
from freehold.placement import holder_of

WATCHED_ANNOTATION = "freehold.dev/watch-namespaces"
"""Lease annotation with the comma-separated namespaces that the holder reconciles. Empty means all."""

_log = logging.getLogger(__name__)


def watched_by(leases: Iterable[Object]) -> dict[str, str]:
    """Return the annotation for the union of the replicas' namespaces, which may differ during a rolling update."""
    each = [_watched(lease) for lease in leases]
    return {WATCHED_ANNOTATION: ",".join(sorted(frozenset().union(*each))) if all(each) else ""}


def _watched(lease: Object) -> frozenset[str]:
    return frozenset(filter(None, lease.annotations.get(WATCHED_ANNOTATION, "").split(",")))


class Rivals:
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
        kube: Kube,
        namespace: str,
        name: str,
        works_in: Collection[str],
        *,
        found: Callable[[str], None] = lambda _: None,
    ) -> None:
        """Create a detector that blocks until its first check.

        Args:
            namespace: Namespace of this installation's Lease.
            name: Lease name, which is the same in all installations.
            watch_namespaces: Namespaces that this installation reconciles. Empty means all.
            on_overlap: Called with the message whenever a check finds an overlap.
        """
        self.hindrance: str | None = "not known yet whether other releases work here"
        self._found = found
        self._kube = kube
        self._namespace = namespace
        self._name = name
        self._works_in = frozenset(works_in)
        self._sightings = Sightings()

    @property
    def annotations(self) -> dict[str, str]:
        """Annotations that publish this installation's namespaces on its Lease."""
        return {WATCHED_ANNOTATION: ",".join(sorted(self._works_in))}

    async def look(self) -> bool:
        """Refresh `blocker` and return True if this installation may run."""
        before = self.hindrance
        try:
            self.hindrance = await self.find()
            if self.hindrance:
                self._found(self.hindrance)
        except ApiError as error:
            self.hindrance = f"it can't be told whether other releases work here: {error}"
        if self.hindrance and self.hindrance != before:
            _log.warning("this process can't work: %s", self.hindrance)
        return self.hindrance is None

    async def find(self) -> str | None:
        """Return a message that describes an overlap and its remedy, or None if there is no overlap.

        Raises:
            ApiError: The Leases could not be listed.
        """
        leases = await self._kube.list_all(LEASES, field_selector=f"metadata.name={self._name}")
        return min(filter(None, map(self._overlap, leases)), default=None)

    def _overlap(self, lease: Object) -> str | None:
        """Describe the overlap with the installation that holds a Lease. Return None if it is inactive or disjoint."""
        if lease.namespace == self._namespace or not holder_of(lease) or self._sightings.expired(lease):
            return None
        theirs = _watched(lease)
        if common := self._works_in & theirs:
            where = f"namespace{'s' * (len(common) > 1)} {', '.join(sorted(common))}"
        elif not self._works_in or not theirs:
            where = "the same namespaces"
        else:
            return None
        return (
            f"the release in namespace {lease.namespace} works in {where}: give each release watchNamespaces of its own"
        )
