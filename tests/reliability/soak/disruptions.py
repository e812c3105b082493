"""Sequential disruptions of the installation: kills, network partitions, rolling updates, renewals and outages.

Measuring memory growth requires long-running processes. Therefore the first node is never partitioned, one process of
each component is never killed, and rolling updates stop soon after all resources are ready. That process of a
controller first runs alone, so that its caches are full.
"""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import Awaitable, Callable, Mapping
from functools import partial
from random import Random

from freehold.api.resource import ResourceType
from tests.harness.polling import eventually
from tests.harness.processes.chart import NAMESPACE
from tests.reliability.soak.containers import ContainerRecord
from tests.reliability.soak.faults import SoakFaults
from tests.reliability.soak.installation import (
    CERTIFICATE,
    COMPONENTS,
    DOMAINS,
    POD_TIMEOUT_SECONDS,
    TIMEOUT_FLAG,
    SoakInstallation,
)

_PAUSE_FRACTION = 1 / 60
"""Mean pause between disruptions, as a fraction of the test's duration."""

_PARTITION_SECONDS = (5.0, 45.0)
"""Range of partition durations, from less than a Lease duration to more than the pod eviction timeout."""

_ALONE_SECONDS = 60.0
"""Time for which one replica has all shards. It checks their resources meanwhile."""

_CERTIFICATES = ResourceType("cert-manager.io", "v1", "certificates", "Certificate")

Disruption = Callable[[], Awaitable[None]]


class Disruptions:
    """Runs the disruptions of a soak test.

    Attributes:
        counts: Number of disruptions, by name.
    """

    def __init__(
        self, installation: SoakInstallation, faults: SoakFaults, random: Random, log: Callable[[str], None]
    ) -> None:
        self.counts: Counter[str] = Counter()
        self._installation = installation
        self._random = random
        self._log = log
        self._rolling: dict[str, Disruption] = {
            f"rolling update of {each}": partial(self._rolling_update, each) for each in COMPONENTS
        }
        self._always: dict[str, Disruption] = {
            **{f"kill of {each}": partial(self._kill, each) for each in COMPONENTS},
            "node isolated": partial(self._partition, None),
            "node isolated except from Snowflake": partial(self._partition, installation.emulator.port),
            "certificate renewal": self._renew_certificate,
            "Snowflake outage": faults.outage,
        }

    async def run(self, *, declared: Callable[[], bool], over: Callable[[], bool]) -> None:
        """Run rounds of all disruptions in random order.

        Args:
            declared: True once all resources have been ready. Afterward each disruption runs at least once alongside
                actions and faults, even on a slow machine.
            over: True when the test should end.
        """
        while not declared():
            await self._round(self._always | self._rolling, until=declared)
        await self._round(self._rolling)
        await self._scale_down_and_up()
        await self._round(self._always)
        while not over():
            await self._scale_down_and_up()
            await self._round(self._always, until=over)

    async def _round(self, due: Mapping[str, Disruption], until: Callable[[], bool] = lambda: False) -> None:
        for name in self._random.sample(list(due), len(due)):
            if until():
                return
            await asyncio.sleep(self._random.uniform(0, 2 * _PAUSE_FRACTION * self._installation.size.minutes * 60))
            self._log(name)
            await due[name]()
            self.counts[name] += 1

    def _serving(self, component: str) -> list[ContainerRecord]:
        """Return the serving containers of a component. The first is the one to spare."""
        serving = self._installation.processes.serving(component)
        return sorted(serving, key=lambda each: (not each.has_run_alone, each.pod.spec["nodeName"], each.ready))

    async def _scale_down_and_up(self) -> None:
        """Let one replica of each controller run alone, unless one that has done so is still there."""
        async with asyncio.TaskGroup() as group:
            for domain in DOMAINS:
                if not any(each.has_run_alone for each in self._serving(domain)):
                    group.create_task(self._run_alone(domain))

    async def _run_alone(self, domain: str) -> None:
        kubectl, name = self._installation.kubectl, f"scaling of {domain}"
        self._log(name)
        await self._rollout("status", domain, TIMEOUT_FLAG)
        spared = self._serving(domain)[0]
        # A ReplicaSet deletes the pods with the lowest cost first.
        await kubectl("annotate", "--overwrite", "pod", spared.pod.name, "controller.kubernetes.io/pod-deletion-cost=1")
        spared.has_run_alone = True
        await kubectl("scale", f"deployment/freehold-{domain}", "--replicas=1")
        await asyncio.sleep(_ALONE_SECONDS)
        await kubectl("scale", f"deployment/freehold-{domain}", f"--replicas={self._installation.size.replicas}")
        await self._rollout("status", domain, TIMEOUT_FLAG)
        self.counts[name] += 1

    async def _kill(self, component: str) -> None:
        def killable() -> list[ContainerRecord]:
            return self._serving(component)[1:]

        async def has_killable() -> bool:
            return bool(killable())

        await eventually(has_killable, POD_TIMEOUT_SECONDS, f"a second process of {component}", every=1)
        self._random.choice(killable()).kill()

    async def _partition(self, sparing: int | None) -> None:
        index = self._random.randint(2, self._installation.size.nodes)
        await self._ensure_pods_on(f"node{index}")
        with self._installation.cluster.isolate_node(index, allowed_port=sparing):
            await asyncio.sleep(self._random.uniform(*_PARTITION_SECONDS))
        await self._installation.kubectl("wait", f"node/node{index}", "--for=condition=Ready", TIMEOUT_FLAG)

    async def _ensure_pods_on(self, node: str) -> None:
        """For each domain without a pod on the node, delete one of its pods so that the scheduler spreads them again.

        Evicted pods do not move back, and partitioning an empty node tests nothing.
        """
        for domain in DOMAINS:
            serving = self._serving(domain)
            if serving[1:] and all(each.pod.spec["nodeName"] != node for each in serving):
                await self._installation.kubectl(
                    "delete", "pod", serving[-1].pod.name, "--ignore-not-found", TIMEOUT_FLAG
                )
                await self._rollout("status", domain, TIMEOUT_FLAG)

    async def _rolling_update(self, component: str) -> None:
        await self._rollout("restart", component)
        await self._rollout("status", component, TIMEOUT_FLAG)

    async def _rollout(self, verb: str, component: str, *options: str) -> None:
        await self._installation.kubectl("rollout", verb, f"deployment/freehold-{component}", *options)

    async def _renew_certificate(self) -> None:
        """Make cert-manager reissue the webhook certificate, as `cmctl renew` does."""
        kube = self._installation.kube
        status = (await kube.get(_CERTIFICATES, CERTIFICATE, NAMESPACE)).status
        issuing = {"type": "Issuing", "status": "True", "reason": "ManuallyTriggered"}
        patch = {"status": {"conditions": [*status["conditions"], issuing]}}
        await kube.patch(_CERTIFICATES, CERTIFICATE, NAMESPACE, patch, subresource="status")
        renewed = f"--for=jsonpath={{.status.revision}}={status['revision'] + 1}"
        await self._installation.kubectl("wait", f"certificate/{CERTIFICATE}", renewed, TIMEOUT_FLAG)
