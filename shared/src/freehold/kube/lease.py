"""A Lease: the sign of life of one process.

Times written into the Lease are for people. Whether a foreign holder is gone is judged by our own monotonic clock,
since we last saw the Lease change; whether we hold it ourselves, by our own clock since before we sent the renewal.
So clocks that differ between machines, or jump, do no harm.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any

from freehold.kube.client import Kube
from freehold.kube.errors import AlreadyExists, Conflict, NotFound
from freehold.kube.objects import LEASES, Key, Object
from freehold.kube.text import micro_time

NEVER = float("-inf")

OUTDATED = (AlreadyExists, Conflict, NotFound)
"""Refusals of a write because a Lease is no longer as it was read."""


def monotonic() -> float:
    """Seconds of a clock that never goes back and, unlike time.monotonic(), goes on while the machine sleeps."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def seconds_of(lease: Object) -> int:
    """How long others are to wait after the latest renewal of a Lease."""
    return int(lease.spec.get("leaseDurationSeconds") or 0)


async def write(kube: Kube, before: Object | None, metadata: Mapping[str, Any], holder: str, seconds: int) -> Object:
    """Write a Lease by compare-and-set.

    Args:
        kube: client.
        before: as it was read; None where there was none.
        metadata: its name, namespace, labels and annotations.
        holder: who holds it from now on; empty for nobody.
        seconds: its duration.

    Raises:
        ApiError: one of `OUTDATED`, or the outcome is unknown.
    """
    spec = {"holderIdentity": holder, "leaseDurationSeconds": seconds, "renewTime": micro_time(datetime.now(UTC))}
    body = {"apiVersion": LEASES.api_version, "kind": LEASES.kind, "metadata": dict(metadata), "spec": spec}
    if before is None:
        return await kube.create(LEASES, body, metadata["namespace"])
    # With its uid: without, the API server would create a Lease anew that has been deleted.
    return await kube.replace(LEASES, {**body, "metadata": {**before.metadata, **metadata}})


async def remove(kube: Kube, lease: Object) -> None:
    """Delete a Lease, unless it has changed since it was read.

    Raises:
        ApiError: the outcome is unknown.
    """
    with suppress(Conflict, NotFound):
        await kube.delete(LEASES, lease.name, lease.namespace, uid=lease.uid, resource_version=lease.resource_version)


class Sightings:
    """Since when Leases haven't changed, while we looked."""

    def __init__(self, clock: Callable[[], float] = monotonic) -> None:
        """
        Args:
            clock: monotonic seconds.
        """
        self._clock = clock
        self._seen: dict[Key, tuple[str, float]] = {}

    def expired(self, lease: Object, *, as_of: float | None = None) -> bool:
        """Whether a foreign holder hasn't renewed a Lease for its duration.

        Args:
            lease: as it was read.
            as_of: when it certainly still was like this, by our clock; now by default: it was just read.
        """
        now = self._clock()
        version, since = self._seen.get(lease.key, ("", now))
        if lease.resource_version != version:
            since = now
            self._seen[lease.key] = lease.resource_version, since
        return (now if as_of is None else as_of) - since > seconds_of(lease)

    def forget(self, lease: Object) -> None:
        """A Lease is of no interest any more."""
        self._seen.pop(lease.key, None)


Annotations = Callable[["Lease"], Mapping[str, str]]
"""What a Lease that is ours is to say, asked right before each renewal."""


class Lease:
    """The Lease of this process, which no other one ever holds.

    Attributes:
        namespace: of the Lease.
        name: its own.
        identity: of this process, unlike that of any other, earlier ones included.
        duration: how long others wait after the last renewal before they take this process for lost.
        expires: when they may, by our `clock`; the past while there is no Lease.
        renewed: the resource version of our latest renewal; empty before the first one.
    """

    def __init__(
        self,
        kube: Kube,
        namespace: str,
        name: str,
        identity: str,
        duration: timedelta,
        *,
        labels: Mapping[str, str] | None = None,
        annotations: Annotations = lambda _: {},
        clock: Callable[[], float] = monotonic,
    ) -> None:
        """
        Args:
            kube: client.
            namespace: of the Lease.
            name: of the Lease.
            identity: of this process, unlike that of any other, earlier ones included.
            duration: whole seconds.
            labels: of the Lease.
            annotations: that it is to have from the next renewal on.
            clock: monotonic seconds.
        """
        self.namespace = namespace
        self.name = name
        self.identity = identity
        self.duration = duration
        self.clock = clock
        self.expires = NEVER
        self.renewed = ""
        self._kube = kube
        self._metadata = {"name": name, "namespace": namespace, "labels": dict(labels or {})}
        self._annotations = annotations
        self._written: Object | None = None

    @property
    def version(self) -> str:
        """The latest resource version that we know of: also of a renewal whose answer was lost, once that shows."""
        return self._written.resource_version if self._written else ""

    async def renew(self) -> None:
        """Renew the Lease, or make it where it isn't there.

        Raises:
            ApiError: the outcome is unknown; `expires` still holds.
        """
        begun = self.clock()
        self.renewed = (await self._write(self.identity)).resource_version
        self.expires = begun + self.duration.total_seconds()

    async def release(self) -> None:
        """Say goodbye, then delete the Lease: a deletion alone, which anybody could have made, tells others nothing.

        Raises:
            ApiError: it could not be given up, and ends by itself.
        """
        self.expires = NEVER
        await remove(self._kube, await self._write(""))
        self._written = None

    async def _write(self, holder: str) -> Object:
        metadata = {**self._metadata, "annotations": dict(self._annotations(self))}
        seconds = round(self.duration.total_seconds())
        try:
            self._written = await write(self._kube, self._written, metadata, holder, seconds)
        except OUTDATED:
            # Somebody has deleted or edited it, or the answer to a write of ours was lost.
            self._written = await self._read()
            self._written = await write(self._kube, self._written, metadata, holder, seconds)
        return self._written

    async def _read(self) -> Object | None:
        try:
            return await self._kube.get(LEASES, self.name, self.namespace)
        except NotFound:
            return None
