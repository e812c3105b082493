"""Shard failover time after a replica receives SIGKILL or SIGTERM.

One of three idle replicas of the schema controller gets the signal, and one resource in each of its shards is edited at
the same time. The clock stops when the emulator receives a statement from the shard's next owner. A CREATE or DROP in
flight at a SIGKILL would add the statement timeout; this benchmark has none. These replicas are processes without a
kubelet, so after a SIGKILL they wait for the Lease (`seconds_without_kubelet`).

`seconds_after_kill` is measured on a node with a real kubelet, which needs root. The clock stops when the assignment
gives the last shard of the killed container to another replica. That replica starts to write 5 s later.
"""

from __future__ import annotations

import asyncio
import os
import statistics
import time
from collections.abc import Iterable, Mapping
from functools import partial
from signal import SIGKILL, SIGTERM, Signals

import orjson
import typer

from benchmarks.harness.dataset import NAMESPACE, Dataset
from benchmarks.harness.installation import Installation, metric_sum, poll_until, wait_for_rebalance
from benchmarks.harness.report import BenchmarkReport, Goal
from benchmarks.harness.results import RecordOption
from freehold.kube.client import KubeClient
from freehold.kube.objects import LEASES, PODS, Object
from freehold.kube.sharding import SHARD_COUNT, ShardAssignment
from freehold.kube.transport import build_url
from freehold.snowflake.kinds.tables.sequence import SEQUENCE
from freehold_devstack.base.errors import MissingPrerequisiteError
from freehold_devstack.cluster.cluster import Cluster
from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.demo.environment import start_cluster_demo
from freehold_devstack.demo.screen import Screen
from tests.harness.processes import chart
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.shard_ownership import tagged_statements
from tests.reliability.soak.containers import process_of

REPLICAS = 3


def _assignment(control_plane: ControlPlane) -> ShardAssignment:
    lease = control_plane.api.get(build_url(LEASES, chart.NAMESPACE, "freehold-schema"))
    return ShardAssignment.from_lease(Object(lease or {"metadata": {}}))


def _owned_shards(control_plane: ControlPlane, identity: str) -> dict[int, int]:
    """Return the epoch of each shard that a replica owns."""
    assignment = _assignment(control_plane)
    (replica,) = (each for each in assignment.replicas if each.startswith(f"{identity}_"))
    return assignment.held_by(replica)


async def _edit(control_plane: ControlPlane, names: Iterable[str]) -> None:
    async with KubeClient.from_kubeconfig(control_plane.kubeconfig) as kube:
        for name in names:
            await kube.patch(SEQUENCE.resource.path, name, NAMESPACE, {"spec": {"comment": f"of {time.time()}"}})


def _measure_failover(
    installation: Installation, replica: ControllerProcess, signal: Signals, probes: Mapping[int, str]
) -> list[float]:
    """Send a signal to a replica, and return the failover time of each of its shards in seconds, ascending.

    Args:
        probes: Name of a resource in each shard.
    """
    control_plane, emulator = installation.control_plane, installation.emulator
    epochs = _owned_shards(control_plane, installation.identities[replica])
    lost = epochs.keys() & probes.keys()
    sequence, signaled_at = emulator.sequence, time.time()
    os.kill(replica.pid, signal)
    asyncio.run(_edit(control_plane, (probes[each] for each in lost)))

    def failover_times() -> dict[int, float]:
        return {
            shard: entry.time / 1000 - signaled_at
            for entry, _, (_, shard, epoch) in tagged_statements(
                reversed(emulator.statements("SEQUENCE", since=sequence))
            )
            if shard in lost and epoch > epochs[shard]
        }

    poll_until(lambda: failover_times().keys() == lost, "the other replicas to take over")
    return sorted(failover_times().values())


def _measure_container_kill(cluster: Cluster, pod: Object) -> list[float]:
    """Kill the container of a Pod, and return the seconds until each of its shards had another owner."""

    def is_balanced() -> bool:
        assignment = _assignment(cluster)
        shares = [len(assignment.held_by(each)) for each in assignment.replicas]
        return len(shares) == REPLICAS and sum(shares) == SHARD_COUNT and max(shares) - min(shares) <= 1

    poll_until(is_balanced, "equal shares")
    epochs, times = _owned_shards(cluster, pod.name), dict[int, float]()
    process = process_of(pod.status["containerStatuses"][0]["containerID"])
    if process is None:
        raise RuntimeError(f"the container of Pod {pod.name} is not running")
    killed_at = time.monotonic()
    process.signal(SIGKILL)

    def is_taken_over() -> bool:
        for shard, owner in _assignment(cluster).owners.items():
            if owner.epoch > epochs.get(shard, owner.epoch):
                times.setdefault(shard, time.monotonic() - killed_at)
        return times.keys() == epochs.keys()

    poll_until(is_taken_over, "the other replicas to take over", interval=0.05)
    return list(times.values())


def _measure_on_node(lease_duration: int) -> list[float]:
    """Install the chart on a node, kill each replica once, and return the takeover times of all shards in seconds."""
    values = {"replicas": REPLICAS, "extraArgs": [f"--lease-duration={lease_duration}"]}
    with start_cluster_demo(Screen()) as demo:
        demo.run(
            f"helm install freehold charts/freehold --namespace={chart.NAMESPACE} --create-namespace --wait"
            " --hide-notes --set image.registry=registry.example --set webhook.enabled=false"
            f" --set-json 'schema={orjson.dumps(values).decode()}'"
        )
        pods = demo.cluster.api.items(
            build_url(PODS, chart.NAMESPACE), labelSelector="app.kubernetes.io/component=schema"
        )
        return [seconds for pod in pods for seconds in _measure_container_kill(demo.cluster, Object(pod))]


def run(*, rounds: int = 2, schemas: int = 128, lease_duration: int = 15, record: RecordOption = False) -> None:
    """Measure shard failover. The metrics are those of the slowest shard of all rounds."""
    times: dict[Signals, list[float]] = {SIGTERM: [], SIGKILL: []}
    with Installation.open(f"--lease-duration={lease_duration}") as installation:
        emulator, dataset = installation.emulator, Dataset(installation)
        dataset.seed(0, schemas)
        replicas = [installation.start_replica() for _ in range(REPLICAS - 1)]
        creates = partial(emulator.statements, "^CREATE", since=emulator.sequence)
        dataset.create(dataset.items("probe", schemas, [SEQUENCE]))
        poll_until(lambda: len(creates()) >= schemas, "the resources to be created")
        probes = {
            shard: orjson.loads(entry.query_tag)["name"] for entry, _, (_, shard, _) in tagged_statements(creates())
        }
        for signal in [*times] * rounds:
            replicas.append(installation.start_replica())
            wait_for_rebalance(replicas)
            poll_until(
                lambda: not any(metric_sum(each.metrics, "freehold_workqueue_depth") for each in replicas),
                "the replicas to be idle",
            )
            times[signal] += _measure_failover(installation, replicas.pop(0), signal, probes)

    series = {"SIGTERM": times[SIGTERM], "SIGKILL without a kubelet": times[SIGKILL]}
    metrics = {"seconds_without_kubelet": max(times[SIGKILL]), "seconds_graceful": max(times[SIGTERM])}
    goals = [Goal("seconds_graceful", maximum=2)]
    try:
        series["SIGKILL"] = _measure_on_node(lease_duration)
    except MissingPrerequisiteError as error:
        typer.echo(f"seconds_after_kill is not measured: {error}", err=True)
    else:
        metrics["seconds_after_kill"] = max(series["SIGKILL"])
        goals.append(Goal("seconds_after_kill", maximum=3))

    title = f"Seconds until another replica takes over a shard, with Leases of {lease_duration} s"
    report = BenchmarkReport("failover", title, "signal", "shards", "minimum", "median", "maximum")
    (panel,) = report.add_panels("seconds since the signal", "fraction of shards taken over")
    for label, each in series.items():
        report.add_row(label, len(each), min(each), statistics.median(each), max(each))
        panel.ecdf(each, label=label)
    panel.set_xlim(left=0)
    report.finish(metrics, *goals, record=record)


if __name__ == "__main__":
    typer.run(run)
