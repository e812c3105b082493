"""The replicas in one process: one for each controller that it runs.

A process that runs two controllers joins the peers of each, exactly as two processes would. Combined and separate
processes can therefore run side by side, and each shard still has one owner.

The controllers of a process share reads, sessions and one share of the rate limit. The process therefore sends nothing
unless all of its Leases are valid, and it releases none of them while a reconcile is running.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from functools import partial

from freehold.base import context
from freehold.kube.client import KubeClient
from freehold.kube.lease import LeaseAnnotations
from freehold.kube.objects import Object
from freehold_controllers.runtime.settings import ManagerSettings
from freehold_controllers.runtime.sharding.membership import Replica, new_identity
from freehold_controllers.runtime.sharding.peers import OverlappingInstallations


class Replicas:
    """The replicas of this process by controller name. All have the same `identity`."""

    def __init__(
        self,
        kube: KubeClient,
        settings: ManagerSettings,
        controllers: Iterable[str],
        *,
        lease_annotations: LeaseAnnotations,
        on_lost: Callable[[], None],
        on_overlap: Callable[[str, str], None],
    ) -> None:
        """Create a replica of the controller `settings.name`, and one of each other of the `controllers`.

        Args:
            lease_annotations: Describes the process, so only the Lease for `settings.name` has these annotations.
            on_lost: See `Replica`.
            on_overlap: Called with the controller name and a message if another installation overlaps.
        """
        self.identity = new_identity(settings.instance)
        self._by_name: dict[str, Replica] = {}
        self._overlaps: list[OverlappingInstallations] = []
        for name in dict.fromkeys((settings.name, *controllers)):
            overlaps = OverlappingInstallations(
                kube, settings.namespace, name, settings.watch_namespaces, on_overlap=partial(on_overlap, name)
            )
            self._overlaps.append(overlaps)
            self._by_name[name] = Replica(
                kube,
                replace(settings, name=name),
                overlaps,
                identity=self.identity,
                lease_annotations=lease_annotations if name == settings.name else _no_annotations,
                on_lost=on_lost,
                is_process_busy=self._is_busy,
            )

    def __getitem__(self, controller: str) -> Replica:
        return self._by_name[controller]

    def __iter__(self) -> Iterator[Replica]:
        return iter(self._by_name.values())

    @property
    def blocker(self) -> str | None:
        """The reason why one of the controllers must not run in this installation, or None."""
        return next((each.blocker for each in self._overlaps if each.blocker), None)

    def require_active(self) -> None:
        """Raise `NotActive` unless all Leases and the current task's shard are held. See `Replica.require_active`."""
        for each in self:
            each.require_lease()
        if token := context.current_fencing_token():
            self[token.controller].require_active()

    def on_pod_change(self, before: Object | None, after: Object | None) -> tuple[()]:
        """Pass the watch event for a Pod to every replica. No keys are enqueued."""
        for each in self:
            each.on_pod_change(before, after)
        return ()

    async def run(self) -> None:
        """Run until every replica has left."""
        async with asyncio.TaskGroup() as tasks:
            for each in self:
                tasks.create_task(self._run(each))

    async def _run(self, replica: Replica) -> None:
        await replica.run()
        # The others may have kept their Leases only for the reconciles of this one.
        for each in self:
            each.trigger_rebalance()

    def _is_busy(self) -> bool:
        return any(each.shards.busy for each in self)


def _no_annotations(_lease: object) -> dict[str, str]:
    return {}
