"""Snowflake statements and API requests per object in each phase of its lifecycle.

Uses a real API server, the real driver, one account controller and one schema controller. The counts are exact and do
not depend on the machine's load.
"""

from __future__ import annotations

import re
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

import orjson
import typer
import yaml
from rich.console import Console
from rich.table import Table

from benchmarks.harness import results
from benchmarks.harness.installation import in_sync_count
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.apiserver import WRITE_VERBS, count_requests
from tests.harness.processes.chart import install_without_pods
from tests.harness.processes.controllers import BIN, ControllerProcess
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.seed import PASSWORD, SEED
from tests.harness.tenants.tenant import API, Tenant

OBJECTS_PER_KIND = 20
"""Number of warehouses, and of schemas in one database."""

RESYNC_SECONDS = 5.0

_RESOURCES = ("claims", "warehouses", "databases", "schemas")


@dataclass(frozen=True)
class PhaseCost:
    """Counts for one phase.

    Attributes:
        reads: Read-only statements.
        changes: All other statements.
        api_reads: GET requests for Freehold's resources, excluding lists and watches.
        api_writes: Write requests for Freehold's resources, excluding the benchmark's own.
    """

    reads: int
    changes: int
    api_reads: int
    api_writes: int


class CostMeter:
    """Counts the statements and API requests of a phase."""

    def __init__(self, control_plane: ControlPlane, emulator: EmulatorProcess) -> None:
        self._control_plane = control_plane
        self._emulator = emulator

    def measure(self, action: Callable[[], None], own_writes: int) -> PhaseCost:
        """Run a phase and return its cost.

        Args:
            action: Triggers the phase and waits for it to finish.
            own_writes: Number of write requests that `action` itself sends.
        """
        since, before = self._emulator.sequence, count_requests(self._control_plane, _RESOURCES)
        action()
        statements = self._emulator.statements("", since=since)
        request_counts = count_requests(self._control_plane, _RESOURCES) - before
        reads = sum(bool(re.match("SHOW|SELECT|DESC|USE", each.text)) for each in statements)
        return PhaseCost(
            reads=reads,
            changes=len(statements) - reads,
            api_reads=request_counts["GET"],
            api_writes=sum(request_counts[verb] for verb in WRITE_VERBS) - own_writes,
        )


@contextmanager
def _start_freehold() -> Iterator[tuple[ControlPlane, EmulatorProcess, ControllerProcess]]:
    """Start a control plane, the emulator and both controllers. The yielded controller is the schema controller."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        control_plane = stack.enter_context(ControlPlane(from_source=True))
        install_without_pods(control_plane)
        emulator = EmulatorProcess(folder, SEED)
        stack.callback(emulator.stop)
        options = (f"--allowed-hosts={emulator.host}:{emulator.port}", f"--resync-interval={RESYNC_SECONDS:g}")
        for domain in ("account", "schema"):
            controller = ControllerProcess(control_plane, domain, folder, *options, programs=BIN)
            controller.start()
            stack.callback(controller.kill)
        yield control_plane, emulator, controller


def _manifests(size: str) -> str:
    def resource(kind: str, name: str, **spec: object) -> dict[str, object]:
        full_spec = {"name": name.upper(), **spec}
        return {"apiVersion": API, "kind": kind, "metadata": {"name": name}, "spec": full_spec}

    numbers = range(OBJECTS_PER_KIND)
    return yaml.safe_dump_all(
        [
            resource("Database", "bench"),
            *(resource("Warehouse", f"w{n}", warehouseSize=size) for n in numbers),
            *(resource("Schema", f"s{n}", databaseRef={"name": "bench"}, comment=size) for n in numbers),
        ]
    )


def _run_phases(
    control_plane: ControlPlane, emulator: EmulatorProcess, schema_controller: ControllerProcess
) -> Iterator[tuple[str, int, PhaseCost]]:
    """Yield the name, number of objects and cost of each phase."""
    control_plane.kubectl("create", "namespace", "bench")
    tenant = Tenant(control_plane, emulator, "bench")
    tenant.setup_provider("ANNA", PASSWORD)
    tenant.wait_ready("ProviderConfig", "default")
    meter = CostMeter(control_plane, emulator)
    total = 2 * OBJECTS_PER_KIND

    def apply(size: str, generation: int) -> None:
        tenant.kubectl("apply", "--server-side", "-f", "-", input=_manifests(size))
        wait_until(
            lambda: _states(tenant) == [f"{generation}:{generation}:True"] * total, 120, "all resources to be ready"
        )

    yield "create", total, meter.measure(lambda: apply("SMALL", 1), total + 1)
    yield "update one field", total, meter.measure(lambda: apply("MEDIUM", 2), total + 1)
    yield "resync without changes", total, meter.measure(lambda: _wait_for_resync(schema_controller), 0)
    yield "delete", total, meter.measure(lambda: _delete(tenant), total + 1)


def _wait_for_resync(schema_controller: ControllerProcess) -> None:
    """Wait until each schema has been checked once more, on average."""
    before = in_sync_count(schema_controller.metrics, kind="Schema")
    wait_until(
        lambda: in_sync_count(schema_controller.metrics, kind="Schema") >= before + OBJECTS_PER_KIND,
        10 * RESYNC_SECONDS,
        "the schemas to be observed again",
    )


def _delete(tenant: Tenant) -> None:
    tenant.kubectl("delete", "warehouse,schema,database", "--all", "--wait=false")
    wait_until(lambda: not _states(tenant) and not tenant.get("Database", "bench"), 120, "all resources to be deleted")


def _states(tenant: Tenant) -> list[str]:
    """Return generation:observedGeneration:Ready of each warehouse and schema. Lists are not counted."""
    template = '{.metadata.generation}:{.status.observedGeneration}:{.status.conditions[?(@.type=="Ready")].status}'
    output = f"--output=jsonpath={{range .items[*]}}{template} {{end}}"
    return tenant.kubectl("get", "warehouses,schemas", output).stdout.split()


def main(record: results.RecordOption = False) -> None:
    """Run the benchmark, and print a table and a final line of JSON."""
    console = Console()
    columns = ("phase", "objects", "reads", "changes", "GETs", "API writes")
    table = Table(*columns, title="Cost per object, by lifecycle phase")
    metrics: dict[str, dict[str, float]] = {}
    started = time.monotonic()
    with _start_freehold() as (control_plane, emulator, schema_controller):
        for phase, objects, cost in _run_phases(control_plane, emulator, schema_controller):
            per_object = {name: round(value / objects, 2) for name, value in vars(cost).items()}
            metrics[phase] = per_object
            table.add_row(phase, str(objects), *(f"{value:.2f}" for value in per_object.values()))
    console.print(table)
    console.print(f"{time.monotonic() - started:.0f} s in total", highlight=False)
    if record:
        results.record("lifecycle", metrics)
    print(orjson.dumps(metrics).decode())


if __name__ == "__main__":
    typer.run(main)
