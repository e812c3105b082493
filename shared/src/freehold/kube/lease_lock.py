"""Locks shared by all processes of an installation, implemented with one Lease per lock.

A Lease that is not renewed is taken over once it has expired on the API server's clock. This does not prove that the
previous holder has stopped, so use these locks only where two concurrent holders do little harm.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import datetime, timedelta
from uuid import uuid4

from freehold.api.annotations import LOCK_DATA_ANNOTATION, LOCK_LABEL
from freehold.base.backoff import jittered
from freehold.base.locks import AnnotationCheck, HeldLock, LocalLocks
from freehold.kube.client import KubeClient
from freehold.kube.errors import AlreadyExists, ApiError, Conflict
from freehold.kube.getter import live_getter
from freehold.kube.lease import delete_lease, lease_duration_seconds, write_lease
from freehold.kube.objects import LEASES, Object

UNUSED_LEASE_TTL = timedelta(days=1)

_POLL_INTERVAL = timedelta(seconds=0.5)

_log = logging.getLogger(__name__)


class LeaseLock:
    """Implementation of `Locks` that uses Leases."""

    def __init__(self, kube: KubeClient, namespace: str, instance: str, duration: timedelta) -> None:
        """Create locks for the process `instance`. A crashed holder is replaced after `duration`, in whole seconds."""
        self._kube = kube
        self._namespace = namespace
        self._identity = f"{instance}_{uuid4().hex[:8]}"
        self._duration = duration
        self._local = LocalLocks()

    @property
    def now(self) -> datetime:
        """The API server's time."""
        return self._kube.server_time

    @asynccontextmanager
    async def lock(self, name: str, check: AnnotationCheck) -> AsyncIterator[HeldLock]:
        """See `Locks.lock`. After an `ApiError`, the lock is not held."""
        async with self._local.lock(name, lambda _: None):
            held = HeldLock(_get_annotation(await self._acquire(name, check)))
            renewing = asyncio.create_task(self._renew(name))
            try:
                yield held
            finally:
                renewing.cancel()
                await self._release(name, held.annotation)

    async def read_annotation(self, name: str) -> str:
        """See `Locks.read_annotation`."""
        return _get_annotation(await self._read(name))

    async def run_garbage_collector(self) -> None:
        """Delete unused Leases once a day until canceled."""
        while True:
            try:
                await self.delete_unused()
            except ApiError as error:
                _log.info("cannot delete unused Leases: %s", error)
            await asyncio.sleep(UNUSED_LEASE_TTL.total_seconds())

    async def delete_unused(self) -> None:
        """Delete the Leases that have been unused for so long that their annotations are obsolete."""
        for lease in await self._kube.list_all(LEASES, self._namespace, label_selector=LOCK_LABEL):
            if self.now - _renew_time(lease) > UNUSED_LEASE_TTL:
                await delete_lease(self._kube, lease)

    async def _acquire(self, name: str, check: AnnotationCheck) -> Object | None:
        """Wait for the Lease and acquire it. Return its previous state, or None if it did not exist."""
        while True:
            lease = await self._read(name)
            check(_get_annotation(lease))
            if lease is None or not self._is_held(lease):
                # The first writer gets the lock.
                with suppress(AlreadyExists, Conflict):
                    await self._write(name, lease, self._identity, _get_annotation(lease))
                    return lease
            await asyncio.sleep(jittered(_POLL_INTERVAL))

    async def _renew(self, name: str) -> None:
        """Renew the Lease until canceled or until another process has taken it over."""
        while True:
            await asyncio.sleep(self._duration.total_seconds() / 3)
            with suppress(ApiError):
                lease = await self._read(name)
                if lease is None or not self._is_ours(lease):
                    return
                await self._write(name, lease, self._identity, _get_annotation(lease))

    async def _release(self, name: str, annotation: str) -> None:
        try:
            # After this time the Lease has expired anyway.
            async with asyncio.timeout(self._duration.total_seconds()):
                while (lease := await self._read(name)) is not None and self._is_ours(lease):
                    # A canceled renewal may still reach the server between the read and the write.
                    with suppress(Conflict):
                        await self._write(name, lease, "", annotation)
                        return
        except (ApiError, TimeoutError) as error:
            reason = str(error) or "timed out"
            _log.warning("cannot release Lease %s, which will expire instead: %s", _lease_name(name), reason)

    async def _read(self, name: str) -> Object | None:
        return await live_getter(self._kube)(LEASES, self._namespace, _lease_name(name))

    async def _write(self, name: str, lease: Object | None, holder: str, annotation: str) -> None:
        metadata = {
            "name": _lease_name(name),
            "namespace": self._namespace,
            "labels": {**(lease.labels if lease else {}), LOCK_LABEL: ""},
            "annotations": {**(lease.annotations if lease else {}), LOCK_DATA_ANNOTATION: annotation},
        }
        await write_lease(self._kube, lease, metadata, holder, round(self._duration.total_seconds()), self.now)

    def _is_ours(self, lease: Object) -> bool:
        return bool(lease.spec.get("holderIdentity") == self._identity)

    def _is_held(self, lease: Object) -> bool:
        duration = timedelta(seconds=lease_duration_seconds(lease))
        return bool(lease.spec.get("holderIdentity")) and self.now - _renew_time(lease) <= duration


def _lease_name(name: str) -> str:
    return f"freehold-{name}"


def _get_annotation(lease: Object | None) -> str:
    return lease.annotations.get(LOCK_DATA_ANNOTATION, "") if lease is not None else ""


def _renew_time(lease: Object) -> datetime:
    """Return the time of the last renewal. Freehold always sets it, so a Lease without one counts as long expired."""
    return datetime.fromisoformat(str(lease.spec.get("renewTime") or "1970-01-01T00:00:00Z"))
