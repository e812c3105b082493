"""Account controller replicas as processes, each with its own TCP proxy to the API server."""

from __future__ import annotations

import asyncio
import os
import signal
import threading
import time
from collections.abc import Callable
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from freehold.kube.client import KubeClient
from freehold.kube.sharding import SHARD_COUNT, ShardAssignment
from freehold_devstack.base.ports import free_ports
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.lease_history import latest_assignment, record_leases
from tests.harness.processes.chart import NAMESPACE
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.relay import relay
from tests.harness.shard_ownership import LeaseVersion
from tests.integration.runtime.hooks import SkewedClock, install_hooks

DEADLINE = 90.0


class ReplicaProcess(ControllerProcess):
    """A controller process with the hooks of `hooks.py`.

    Attributes:
        name: The replica's identity.
        proxy_port: Port through which the replica reaches the API server.
        disconnected: If true, the proxy holds back all traffic, like a network that drops packets.
    """

    def __init__(self, control_plane: ControlPlane, folder: Path, name: str, skew: int, *options: str) -> None:
        super().__init__(control_plane, "account", folder, f"--identity={name}", *options)
        self.log = folder / f"{name}.log"
        self.name = name
        (self.proxy_port,) = free_ports(1)
        self.disconnected = False
        self._before = partial(install_hooks, folder, SkewedClock(skew))

    @property
    def exit_code(self) -> int | None:
        return self._process.poll()

    def kubeconfig(self) -> Path:
        direct, proxied = super().kubeconfig().read_text(), self.log.with_suffix(".kubeconfig")
        proxied.write_text(direct.replace(self._control_plane.server, f"https://127.0.0.1:{self.proxy_port}"))
        return proxied

    def send_signal(self, number: signal.Signals) -> None:
        os.kill(self.pid, number)


class ReplicaGroup:
    """A group of replicas, and a thread that proxies their requests and watches their Leases.

    Attributes:
        history: All observed Lease states.
    """

    def __init__(self, control_plane: ControlPlane, *replicas: ReplicaProcess) -> None:
        self.replicas = replicas
        self.history: list[LeaseVersion] = []
        self._control_plane = control_plane
        self._closed = threading.Event()
        self._thread = threading.Thread(target=asyncio.run, args=(self._serve(),), daemon=True)
        self._thread.start()
        for each in replicas:
            each.launch()

    @property
    def assignment(self) -> ShardAssignment:
        """The latest shard assignment."""
        return latest_assignment(self.history, "freehold-account")

    def close(self) -> None:
        for each in self.replicas:
            each.kill()
        self._closed.set()
        self._thread.join()

    def until(self, condition: Callable[[], object], description: str) -> None:
        wait_until(
            lambda: bool(condition()),
            DEADLINE,
            description,
            lambda: "\n".join(m.log.read_text() for m in self.replicas),
        )

    def catch_up(self) -> None:
        """Wait until the history is newer than the current time. The watch may be lagging or in backoff."""
        now = time.time()
        self.until(lambda: self.history[-1][0] > now, "the watch to catch up")

    def shard_count(self, replica: ReplicaProcess) -> int:
        """Return the number of shards assigned to a replica."""
        return sum(owner.replica.startswith(f"{replica.name}_") for owner in self.assignment.owners.values())

    def restore(self) -> None:
        """Reconnect, resume or restart every replica, and wait until the shards are evenly assigned."""
        for each in self.replicas:
            each.disconnected = False
            each.send_signal(signal.SIGCONT) if each.exit_code is None else each.launch()
        per_replica = SHARD_COUNT // len(self.replicas)
        self.until(lambda: all(self.shard_count(each) == per_replica for each in self.replicas), "equal shares")

    async def _serve(self) -> None:
        async with AsyncExitStack() as stack:
            kube = await stack.enter_async_context(KubeClient.from_kubeconfig(self._control_plane.kubeconfig))
            self.history = await stack.enter_async_context(record_leases(kube, NAMESPACE))
            for each in self.replicas:
                stack.callback(
                    (await asyncio.start_server(partial(self._relay, each), "127.0.0.1", each.proxy_port)).close
                )
            await asyncio.to_thread(self._closed.wait)

    async def _relay(
        self, replica: ReplicaProcess, requests: asyncio.StreamReader, client: asyncio.StreamWriter
    ) -> None:
        address = urlsplit(self._control_plane.server)
        await relay(requests, client, address.hostname, address.port, paused=lambda: replica.disconnected)
