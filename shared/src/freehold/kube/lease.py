"""Leases that signal the liveness of a process.

The timestamps in a Lease are informational. Another holder's expiry is measured on the local monotonic clock, from when
the Lease was last seen to change. Our own expiry is measured from just before the renewal was sent. Clock skew and
clock jumps are therefore harmless.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import datetime, timedelta
from typing import Any

from freehold.base.clock import uptime, utc_now
from freehold.base.text import micro_time
from freehold.kube.client import KubeClient
from freehold.kube.errors import AlreadyExists, Conflict, NotFound
from freehold.kube.getter import live_getter
from freehold.kube.objects import LEASES, Key, Object

NEVER = float("-inf")

STALE_WRITE_ERRORS = (AlreadyExists, Conflict, NotFound)
"""Errors of a write to a Lease that changed after it was read."""


def lease_duration_seconds(lease: Object) -> int:
    """Return the seconds for which a Lease is valid after a renewal."""
    return int(lease.spec.get("leaseDurationSeconds") or 0)


async def write_lease(
    kube: KubeClient,
    before: Object | None,
    metadata: Mapping[str, Any],
    holder: str,
    seconds: int,
    now: datetime | None = None,
) -> Object:
    """Write a Lease by compare-and-set against `before`, or create it if that is None. An empty holder releases it.

    `STALE_WRITE_ERRORS` mean that the Lease changed. After any other `ApiError`, the outcome is unknown.
    """
    spec = {
        "holderIdentity": holder,
        "leaseDurationSeconds": seconds,
        "renewTime": micro_time(now or utc_now()),
    }
    body = {"apiVersion": LEASES.api_version, "kind": LEASES.kind, "metadata": dict(metadata), "spec": spec}
    if before is None:
        return await kube.create(LEASES, body, metadata["namespace"])
    # Include the UID. Without it, the API server would recreate a deleted Lease.
    return await kube.replace(LEASES, {**body, "metadata": {**before.metadata, **metadata}})


async def delete_lease(kube: KubeClient, lease: Object) -> None:
    """Delete a Lease unless it changed after it was read. After an `ApiError`, the outcome is unknown."""
    with suppress(Conflict, NotFound):
        await kube.delete(LEASES, lease.name, lease.namespace, uid=lease.uid, resource_version=lease.resource_version)


class LeaseObserver:
    """Tracks how long Leases have been unchanged, on the local clock."""

    def __init__(self, clock: Callable[[], float] = uptime) -> None:
        """Create an observer. `clock` returns monotonic seconds."""
        self._clock = clock
        self._seen: dict[Key, tuple[str, float]] = {}

    def expired(self, lease: Object, *, as_of: float | None = None) -> bool:
        """Return True if another holder's Lease had expired at local time `as_of`, when it was known to be current."""
        now = self._clock()
        version, since = self._seen.get(lease.key, ("", now))
        if lease.resource_version != version:
            since = now
            self._seen[lease.key] = lease.resource_version, since
        return (now if as_of is None else as_of) - since > lease_duration_seconds(lease)

    def forget(self, lease: Object) -> None:
        """Stop tracking a Lease."""
        self._seen.pop(lease.key, None)


LeaseAnnotations = Callable[["Lease"], Mapping[str, str]]
"""Returns the annotations for this process's Lease. Called just before each renewal."""


class Lease:
    """The Lease of this process. No other process ever holds it.

    Attributes:
        identity: Holder identity. It must differ from that of every other process, including earlier ones.
        duration: Time after the last renewal until others consider this process dead, in whole seconds.
        expires: Earliest time on `clock` at which they may do so. In the past while the Lease is not held.
        renewed_version: Resource version of the latest renewal. Empty before the first one.
    """

    def __init__(
        self,
        kube: KubeClient,
        namespace: str,
        name: str,
        identity: str,
        duration: timedelta,
        *,
        labels: Mapping[str, str] | None = None,
        annotations: LeaseAnnotations = lambda _: {},
        clock: Callable[[], float] = uptime,
    ) -> None:
        """Prepare a Lease without writing it. `clock` returns monotonic seconds."""
        self.namespace = namespace
        self.name = name
        self.identity = identity
        self.duration = duration
        self.clock = clock
        self.expires = NEVER
        self.renewed_version = ""
        self._kube = kube
        self._metadata = {"name": name, "namespace": namespace, "labels": dict(labels or {})}
        self._annotations = annotations
        self._written: Object | None = None

    @property
    def version(self) -> str:
        """The latest known resource version, including that of a renewal whose response was lost, once it is read."""
        return self._written.resource_version if self._written else ""

    async def renew(self) -> None:
        """Renew or create the Lease. After an `ApiError`, the outcome is unknown but `expires` is still valid."""
        started = self.clock()
        self.renewed_version = (await self._write(self.identity)).resource_version
        self.expires = started + self.duration.total_seconds()

    async def release(self) -> None:
        """Clear the holder, then delete the Lease. After an `ApiError`, the Lease is left to expire.

        Peers do not trust a deletion alone, which anyone could perform.
        """
        self.expires = NEVER
        await delete_lease(self._kube, await self._write(""))
        self._written = None

    async def _write(self, holder: str) -> Object:
        metadata = {**self._metadata, "annotations": dict(self._annotations(self))}
        seconds = round(self.duration.total_seconds())
        try:
            self._written = await write_lease(self._kube, self._written, metadata, holder, seconds)
        except STALE_WRITE_ERRORS:
            # The Lease was edited or deleted externally, or the response to an earlier write was lost.
            self._written = await live_getter(self._kube)(LEASES, self.namespace, self.name)
            self._written = await write_lease(self._kube, self._written, metadata, holder, seconds)
        return self._written
