"""Shard failover time after a replica receives SIGKILL or SIGTERM.

One of three idle replicas of the schema controller gets the signal, and one resource in each of its shards is edited at
the same time. The clock stops when the emulator receives a statement from the shard's next owner. A CREATE or DROP in
flight at a SIGKILL would add the statement timeout; this benchmark has none.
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

from benchmarks.harness.estate import NAMESPACE, Estate
from benchmarks.harness.installation import Installation, settled, total, wait
from benchmarks.harness.report import Goal, Report
from benchmarks.harness.results import Record
from freehold.kinds.schema.sequence import SEQUENCE
from freehold.kube.client import KubeClient
from freehold.kube.objects import LEASES, Object
from freehold.kube.transport import build_url
from freehold.placement import ShardAssignment
from freehold_devstack.controlplane import ControlPlane
from tests.harness import chart
from tests.harness.controllers import Controller
from tests.harness.placement import sent

MEMBERS = 3


def _held(control_plane: ControlPlane, identity: str) -> dict[int, int]:
    """Return the epoch of each shard that a replica owns."""
    assignment = ShardAssignment.from_lease(
        Object(control_plane.api.get(build_url(LEASES, chart.NAMESPACE, "freehold-schema")) or {})
    )
    (member,) = (each for each in assignment.replicas if each.startswith(f"{identity}_"))
    return assignment.held_by(member)


async def _edit(control_plane: ControlPlane, names: Iterable[str]) -> None:
    async with KubeClient.from_kubeconfig(control_plane.kubeconfig) as kube:
        for name in names:
            await kube.patch(SEQUENCE.resource.path, name, NAMESPACE, {"spec": {"comment": f"of {time.time()}"}})


def _end(installation: Installation, member: Controller, signal: Signals, probes: Mapping[int, str]) -> list[float]:
    """Send a signal to a replica, and return the failover time of each of its shards in seconds, ascending.

    Args:
        probes: Name of a resource in each shard.
    """
    control_plane, endpoint = installation.control_plane, installation.endpoint
    held = _held(control_plane, installation.identities[member])
    lost = held.keys() & probes.keys()
    sequence, ended = endpoint.sequence, time.time()
    os.kill(member.pid, signal)
    asyncio.run(_edit(control_plane, (probes[each] for each in lost)))

    def attended() -> dict[int, float]:
        return {
            partition: entry.time / 1000 - ended
            for entry, _, (_, partition, epoch) in sent(reversed(endpoint.statements("SEQUENCE", since=sequence)))
            if partition in lost and epoch > held[partition]
        }

    wait(lambda: attended().keys() == lost, "the others to take over")
    return sorted(attended().values())


def run(*, rounds: int = 2, schemas: int = 128, lease_duration: int = 15, record: Record = False) -> None:
    """Measure shard failover. The metrics are those of the slowest shard of all rounds."""
    times: dict[Signals, list[float]] = {SIGTERM: [], SIGKILL: []}
    with Installation.open(f"--lease-duration={lease_duration}") as installation:
        endpoint, estate = installation.endpoint, Estate(installation)
        estate.seed(0, schemas)
        members = [installation.member() for _ in range(MEMBERS - 1)]
        creates = partial(endpoint.statements, "^CREATE", since=endpoint.sequence)
        estate.declare(estate.items("probe", schemas, [SEQUENCE]))
        wait(lambda: len(creates()) >= schemas, "the resources to be created")
        probes = {partition: orjson.loads(entry.query_tag)["name"] for entry, _, (_, partition, _) in sent(creates())}
        for signal in [*times] * rounds:
            members.append(installation.member())
            settled(members)
            wait(lambda: not any(total(each.metrics, "freehold_queue_ready") for each in members), "idle members")
            times[signal] += _end(installation, members.pop(0), signal, probes)

    title = f"Seconds until another member works on a partition, with Leases of {lease_duration} s"
    report = Report("failover", title, "signal", "partitions", "least", "median", "most")
    (panel,) = report.panels("seconds since the signal", "share of the partitions that are worked on again")
    for signal, each in times.items():
        report.row(signal.name, len(each), min(each), statistics.median(each), max(each))
        panel.ecdf(each, label=signal.name)
    panel.set_xlim(left=0)
    figures = {"seconds_after_kill": max(times[SIGKILL]), "seconds_graceful": max(times[SIGTERM])}
    report.end(figures, Goal("seconds_graceful", most=2), record=record)


if __name__ == "__main__":
    typer.run(run)
