"""Compare Freehold's schema controller with a minimal operator in Go (`comparison_go`).

Each in turn starts, reconciles the same resources, resyncs them five minutes later, and creates more. The Go operator
sends one SHOW per object and one DESCRIBE per table. The emulator has no latency and no rate limit applies, which
favors sending many statements. The table therefore also shows how long they would take under the default rate limit of
an account.
"""

from __future__ import annotations

import subprocess
import urllib.request
from collections.abc import Callable
from functools import partial
from pathlib import Path

import orjson
import typer

from benchmarks.harness import go
from benchmarks.harness.dataset import SEEDED_KINDS, Dataset, DatasetItem, ResourceTemplate, require_no_writes
from benchmarks.harness.installation import USER, Installation, metric_sum, poll_until, reconcile_count
from benchmarks.harness.report import BenchmarkReport
from benchmarks.harness.results import RecordOption
from benchmarks.harness.timeline import Timeline
from freehold.api.resource import SNOWFLAKE_GROUP, VERSION
from freehold.snowflake.kinds.registry import KINDS
from freehold.snowflake.kinds.tables.table import TABLE
from freehold.snowflake.provider.config import DEFAULT_ACCOUNT_RATE_LIMIT
from freehold_devstack.base.ports import free_ports
from tests.harness.tenants.seed import PASSWORD

LABELS = {
    "mib": "MiB resident",
    "seconds_to_synced": "seconds to reconcile all resources",
    "cpu_seconds": "CPU seconds to reconcile all resources",
    "statements_per_resync": "statements per resync",
    "creates_per_second": "creates per second",
}


def _statement_templates(template: ResourceTemplate) -> dict[str, str]:
    item = DatasetItem(template.item.kind, "@name", "@schema")
    return {
        "show": item.kind.build_show(item.target).text,
        "describe": f"DESCRIBE TABLE {item.target.name.text}" if item.kind is TABLE else "",
        "create": template.substitute_names(template.create, item),
    }


def _start_go_operator(
    program: Path, installation: Installation, dataset: Dataset
) -> tuple[subprocess.Popen[bytes], Callable[[], float]]:
    """Start the Go operator, and return its process and a function that counts its reconciles."""
    (port,) = free_ports(1)
    emulator, control_plane = installation.emulator, installation.control_plane
    login = {"ACCOUNT_NAME": "FREEHOLD-DEVSTACK", "LOGIN_NAME": USER, "PASSWORD": PASSWORD}
    statements = {kind.name: _statement_templates(dataset.templates[kind.name]) for kind in SEEDED_KINDS}
    settings = {
        "metrics": f"127.0.0.1:{port}",
        "snowflake": {"url": f"https://{emulator.host}:{emulator.port}", "ca": emulator.ca, "login": login},
        "api": {"group": SNOWFLAKE_GROUP, "version": VERSION},
        "cached": sorted(KINDS.keys() - statements.keys()),
        "reconciled": statements,
    }
    command = (str(program), orjson.dumps(settings).decode())
    process = control_plane.spawn(command, control_plane.environment, installation.folder / "go.log")

    def metrics() -> str:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics", timeout=5) as response:
            return str(response.read().decode())

    return process, partial(metric_sum, metrics, "controller_runtime_reconcile_total", result="requeue_after")


def _measure_sync_and_resync(timeline: Timeline, resources: int) -> dict[str, float]:
    synced = timeline.wait_for_reconciles(resources)
    resynced = timeline.wait_for_reconciles(synced.reconciles + resources, interval=2)
    return {
        "mib": synced.usage.mib,
        "seconds_to_synced": synced.seconds,
        "cpu_seconds": synced.usage.cpu_seconds,
        "statements_per_resync": resynced.statements - synced.statements,
    }


def _creates_per_second(dataset: Dataset, prefix: str, count: int) -> float:
    """Apply new resources, and return the create rate between the first and the last CREATE."""
    emulator = dataset.tenant.emulator
    creates = partial(emulator.statements, "^CREATE", since=emulator.sequence, outcome="ok")
    dataset.create(dataset.items(prefix, count))
    poll_until(lambda: len(creates()) >= count, f"{count} objects", interval=3)
    first, *_, last = creates()
    return 1000 * (count - 1) / (last.time - first.time)


def run(*, resources: int = 10_000, creates: int = 300, record: RecordOption = False) -> None:
    """Measure memory, initial sync, resync and create rate of both operators."""
    program = go.build_program("comparison_go")
    with Installation.open() as installation:
        dataset = Dataset(installation)
        dataset.seed(resources)
        process, reconciles = _start_go_operator(program, installation, dataset)
        try:
            go_results = _measure_sync_and_resync(
                Timeline(process.pid, reconciles, installation.emulator), resources + len(SEEDED_KINDS)
            )
            go_results["creates_per_second"] = _creates_per_second(dataset, "go", creates)
        finally:
            process.kill()
            process.wait()
        dataset.remove_from_etcd("go")
        replica = installation.start_replica()
        freehold_results = _measure_sync_and_resync(
            Timeline(replica.pid, partial(reconcile_count, replica), installation.emulator), dataset.size
        )
        require_no_writes(replica)
        freehold_results["creates_per_second"] = _creates_per_second(dataset, "new", creates)

    sides = {"Freehold": freehold_results, "Go": go_results}
    report = BenchmarkReport(
        "comparison", f"Freehold and a minimal operator in Go, {resources:,} resources", "metric", *sides
    )
    for (name, label), panel in zip(LABELS.items(), report.add_panels("", *LABELS.values()), strict=True):
        report.add_row(label, freehold_results[name], go_results[name])
        panel.bar_label(
            panel.bar(list(sides), [freehold_results[name], go_results[name]], color=["C0", "grey"]), fmt="{:,.0f}"
        )
    rate_limited_seconds = (side["statements_per_resync"] / DEFAULT_ACCOUNT_RATE_LIMIT.rate for side in sides.values())
    report.add_row(
        f"seconds per resync at the account rate limit (statements / {DEFAULT_ACCOUNT_RATE_LIMIT.rate})",
        *rate_limited_seconds,
    )
    report.finish(
        {f"{name}_{operator.lower()}": side[name] for name in LABELS for operator, side in sides.items()}, record=record
    )


if __name__ == "__main__":
    typer.run(run)
