"""Other releases in the cluster: no two may work in one namespace, or two controllers would work on one object.

Every release has a Lease of the same name in its own namespace, annotated with the namespaces that it works in. Whoever
has taken its Lease looks for others that are held and overlap, and gives it back where there is one. As each takes
before it looks, no two find themselves alone. An admission policy of the chart keeps tenants from writing such Leases.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Iterable

from freehold.kube.client import Kube
from freehold.kube.errors import ApiError
from freehold.kube.lease import Sightings
from freehold.kube.objects import LEASES, Object
from freehold.placement import holder_of

WATCHED_ANNOTATION = "freehold.dev/watch-namespaces"
"""Annotation of a Lease: namespaces that its holder works in, joined by commas; empty for all."""

_log = logging.getLogger(__name__)


def watched_by(leases: Iterable[Object]) -> dict[str, str]:
    """The annotation that tells where any of some members works: during a rolling update they may differ."""
    each = [_watched(lease) for lease in leases]
    return {WATCHED_ANNOTATION: ",".join(sorted(frozenset().union(*each))) if all(each) else ""}


def _watched(lease: Object) -> frozenset[str]:
    return frozenset(filter(None, lease.annotations.get(WATCHED_ANNOTATION, "").split(",")))


class Rivals:
    """Those who may work where we want to.

    Attributes:
        hindrance: why we must not work, as of the latest look; None when we may.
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
        """
        Args:
            kube: client.
            namespace: of our Lease.
            name: of our Lease and theirs.
            works_in: namespaces that we work in; none means all.
            found: told of each rival that a look finds.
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
        """What our Lease tells others."""
        return {WATCHED_ANNOTATION: ",".join(sorted(self._works_in))}

    async def look(self) -> bool:
        """Bring `hindrance` up to date; answers whether we may work."""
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
        """Why we must not work now, and what to do; None where nobody works where we would.

        Raises:
            ApiError: it can't be told.
        """
        leases = await self._kube.list_all(LEASES, field_selector=f"metadata.name={self._name}")
        return min(filter(None, map(self._overlap, leases)), default=None)

    def _overlap(self, lease: Object) -> str | None:
        """How another release's namespaces overlap with ours, if they do and it is at work."""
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
