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
from benchmarks.harness.course import Course
from benchmarks.harness.estate import MIX, Estate, Item, Original, require_untouched
from benchmarks.harness.installation import USER, Installation, reconciled, total, wait
from benchmarks.harness.report import Report
from benchmarks.harness.results import Record
from freehold.kinds.account.providerconfig import DEFAULT_ACCOUNT_RATE_LIMIT
from freehold.kinds.registry import KINDS
from freehold.kinds.resource import SNOWFLAKE_GROUP, VERSION
from freehold.kinds.schema.table import TABLE
from freehold_devstack.ports import free_ports
from tests.integration.controllers.conftest import PASSWORD

LABELS = {
    "mib": "MiB resident",
    "seconds_to_synced": "seconds until all were reconciled",
    "cpu_seconds": "processor seconds until then",
    "statements_per_resync": "statements of a resync",
    "creates_per_second": "creates a second",
}


def _statements(original: Original) -> dict[str, str]:
    item = Item(original.item.kind, "@name", "@schema")
    return {
        "show": item.kind.build_show(item.target).text,
        "describe": f"DESCRIBE TABLE {item.target.name.text}" if item.kind is TABLE else "",
        "create": original.renamed(original.create, item),
    }


def _manager(
    program: Path, installation: Installation, estate: Estate
) -> tuple[subprocess.Popen[bytes], Callable[[], float]]:
    """Start the Go operator, and return its process and a function that counts its reconciles."""
    (port,) = free_ports(1)
    endpoint, control_plane = installation.endpoint, installation.control_plane
    login = {"ACCOUNT_NAME": "FREEHOLD-DEVSTACK", "LOGIN_NAME": USER, "PASSWORD": PASSWORD}
    statements = {kind.name: _statements(estate.originals[kind.name]) for kind in MIX}
    settings = {
        "metrics": f"127.0.0.1:{port}",
        "snowflake": {"url": f"https://{endpoint.host}:{endpoint.port}", "ca": endpoint.ca, "login": login},
        "api": {"group": SNOWFLAKE_GROUP, "version": VERSION},
        "cached": sorted(KINDS.keys() - statements.keys()),
        "reconciled": statements,
    }
    command = (str(program), orjson.dumps(settings).decode())
    process = control_plane.spawn(command, control_plane.environment, installation.folder / "go.log")

    def metrics() -> str:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics", timeout=5) as response:
            return str(response.read().decode())

    return process, partial(total, metrics, "controller_runtime_reconcile_total", result="requeue_after")


def _two_passes(course: Course, resources: int) -> dict[str, float]:
    synced = course.until(resources)
    resynced = course.until(synced.reconciles + resources, every=2)
    return {
        "mib": synced.usage.mib,
        "seconds_to_synced": synced.seconds,
        "cpu_seconds": synced.usage.seconds,
        "statements_per_resync": resynced.statements - synced.statements,
    }


def _creates_per_second(estate: Estate, prefix: str, count: int) -> float:
    """Apply new resources, and return the create rate between the first and the last CREATE."""
    endpoint = estate.tenant.endpoint
    creates = partial(endpoint.statements, "^CREATE", since=endpoint.sequence, outcome="ok")
    estate.declare(estate.items(prefix, count))
    wait(lambda: len(creates()) >= count, f"{count} objects", every=3)
    first, *_, last = creates()
    return 1000 * (count - 1) / (last.time - first.time)


def run(*, resources: int = 10_000, creates: int = 300, record: Record = False) -> None:
    """Measure memory, initial sync, resync and create rate of both operators."""
    program = go.built("comparison_go")
    with Installation.open() as installation:
        estate = Estate(installation)
        estate.seed(resources)
        process, reconciles = _manager(program, installation, estate)
        try:
            theirs = _two_passes(Course(process.pid, reconciles, installation.endpoint), resources + len(MIX))
            theirs["creates_per_second"] = _creates_per_second(estate, "go", creates)
        finally:
            process.kill()
            process.wait()
        estate.forget("go")
        member = installation.member()
        ours = _two_passes(Course(member.pid, partial(reconciled, member), installation.endpoint), estate.size)
        require_untouched(member)
        ours["creates_per_second"] = _creates_per_second(estate, "new", creates)

    sides = {"Freehold": ours, "Go": theirs}
    report = Report("comparison", f"Freehold and a minimal operator in Go, {resources:,} resources", "figure", *sides)
    for (name, label), panel in zip(LABELS.items(), report.panels("", *LABELS.values()), strict=True):
        report.row(label, ours[name], theirs[name])
        panel.bar_label(panel.bar(list(sides), [ours[name], theirs[name]], color=["C0", "grey"]), fmt="{:,.0f}")
    budgeted = (side["statements_per_resync"] / DEFAULT_ACCOUNT_RATE_LIMIT.rate for side in sides.values())
    report.row(
        f"seconds of an account's budget for a resync (statements / {DEFAULT_ACCOUNT_RATE_LIMIT.rate})", *budgeted
    )
    report.end({f"{name}_{who.lower()}": side[name] for name in LABELS for who, side in sides.items()}, record=record)


if __name__ == "__main__":
    typer.run(run)
