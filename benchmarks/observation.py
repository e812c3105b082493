"""Cost of observing unchanged objects: statements per resync interval, API writes and memory.

The first part observes objects on a simulated clock, each on its own schedule as in a controller. It uses the Snowflake
client, the real driver and the emulator. The second part runs both controllers against a real API server. Counts are
taken from the emulator's journal and the API server's metrics, and do not depend on the machine's load.
"""

from __future__ import annotations

import asyncio
import gc
import heapq
import json
import ssl
import tempfile
import time
import tracemalloc
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import islice
from pathlib import Path

import aiohttp
import orjson
import typer
from rich.console import Console
from rich.progress import Progress
from rich.table import Table

from benchmarks.emulator import IN_FLIGHT, PASSWORD, StatementClient
from benchmarks.harness import results
from freehold.base.backoff import jittered
from freehold.base.sql import Sql
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.client.show_cache import PAGE_SIZE, ShowCache, enclosing_scope
from freehold.snowflake.kinds.grants.grant_privileges_to_account_role import GRANT_PRIVILEGES_TO_ACCOUNT_ROLE as GRANT
from freehold.snowflake.kinds.tables.table import TABLE
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Depth, Row
from freehold.snowflake.model.property import Target
from freehold.snowflake.planner import diff
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.query_tag import QueryTag
from freehold_controllers.runtime.workqueue import FRESHNESS_FRACTION
from freehold_devstack.base.processes import wait_until
from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.apiserver import WRITE_VERBS, count_requests
from tests.harness.processes.chart import install_without_pods
from tests.harness.processes.controllers import ControllerProcess
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants import seed as tenants_seed
from tests.harness.tenants.tenant import API, Tenant

RESYNC = timedelta(minutes=5)
INTERVALS = 4
"""Number of simulated resync intervals that are measured."""
CONTROLLER_RESYNC = timedelta(seconds=60)
CONTROLLER_TABLES = 1_000

ROLE = "ACCOUNTADMIN"
SEED = {"accounts": [{"users": {"BENCH": {"password": PASSWORD, "default_role": ROLE, "roles": [ROLE]}}}]}
TAG = QueryTag("Table", "bench", "t", "")
SPEC = {"name": "T", "databaseName": "D", "schemaName": "S", "columns": [{"name": "ID", "type": "NUMBER(38,0)"}]}

WRITABLE_RESOURCES = ("claims", "tables", "schemas", "databases", "providerconfigs", "events")


@dataclass
class SimulatedClock:
    """Simulated clock, in seconds."""

    now: float = 0.0

    def __call__(self) -> float:
        return self.now


ObserveFunction = Callable[[float], Awaitable[object]]
"""Observes an object. It may use a cached observation that is newer than the given time."""


# --- Snowflake client ---


class ClientBenchmark:
    """Observes the objects of an account through the Snowflake client, and counts the statements."""

    def __init__(self, emulator: EmulatorProcess, clock: SimulatedClock, snowflake: SnowflakeClient) -> None:
        self._emulator = emulator
        self._clock = clock
        self._snowflake = snowflake
        self._settings = ConnectionSettings(
            *("bench/default", "FREEHOLD-DEVSTACK", emulator.host, emulator.port, "BENCH", ROLE, None),
            Password("the benchmark", PASSWORD),
            ca_bundle=emulator.ca,
        )

    def observer(
        self, kind: Kind, target: Target, depth: Depth = "shallow", details: Collection[str] = ()
    ) -> ObserveFunction:
        """Return a function that observes an object or a binding."""

        async def observe(not_before: float) -> None:
            observation = await self._snowflake.observe(
                self._settings, kind, target, depth, TAG, details=details, not_before=not_before
            )
            if observation is None:
                raise RuntimeError(f"{target} not found")

        return observe

    async def statements_per_interval(self, observers: Sequence[ObserveFunction]) -> float:
        """Return the statements per interval if each object is observed once per interval, with jitter."""
        schedule = [(0.0, number, 0.0) for number in range(len(observers))]
        started, sequence = self._clock.now, 0
        while True:
            due, number, interval = heapq.heappop(schedule)
            if sequence == 0 and due >= RESYNC.total_seconds():
                # After the first interval, the schedules are spread out and every scope is known.
                sequence = self._emulator.sequence
            if due >= (1 + INTERVALS) * RESYNC.total_seconds():
                break
            self._clock.now = started + due
            await observers[number](self._clock.now - FRESHNESS_FRACTION * interval)
            interval = jittered(RESYNC)
            heapq.heappush(schedule, (due + interval, number, interval))
        return len(self._emulator.statements(since=sequence)) / INTERVALS

    async def statements_for_burst(self, observers: Sequence[ObserveFunction]) -> int:
        """Return the number of statements if all objects are observed at the same time."""
        self._clock.now += RESYNC.total_seconds()
        sequence, now = self._emulator.sequence, self._clock.now
        await asyncio.gather(*(observe(now) for observe in observers))
        return len(self._emulator.statements(since=sequence))


async def _populate(emulator: EmulatorProcess, progress: Progress) -> None:
    """Create ten schemas of 1,000 tables each, and 1,000 grants on their database."""
    connector = aiohttp.TCPConnector(ssl=ssl.create_default_context(cadata=emulator.ca), limit=IN_FLIGHT)
    async with aiohttp.ClientSession(f"https://{emulator.host}:{emulator.port}", connector=connector) as http:
        client = await StatementClient.log_in(http)
        for sql in ("CREATE DATABASE d", *(f"CREATE SCHEMA d.s{schema}" for schema in range(10))):
            await client.run(sql)
        tables = [f"CREATE TABLE d.s{number % 10}.t{number // 10} (id INT)" for number in range(10_000)]
        await client.run_all(tables, progress, "10,000 tables")
        await client.run_all([f"CREATE ROLE r{number}" for number in range(1_000)], progress, "1,000 roles")
        grants = [f"GRANT USAGE ON DATABASE d TO ROLE r{number}" for number in range(1_000)]
        await client.run_all(grants, progress, "1,000 grants")


async def _measure_client(emulator: EmulatorProcess, progress: Progress) -> dict[str, float]:
    await _populate(emulator, progress)
    clock = SimulatedClock()
    tables = [TABLE.target(("D", f"S{number % 10}", f"T{number // 10}")) for number in range(10_000)]
    one_schema = [target for target in tables if target.parts[1] == "S0"]
    database, roles = (
        bindings.object_part("DATABASE", "D"),
        (bindings.object_part("ROLE", f"R{number}") for number in range(1_000)),
    )
    grants = [GRANT.target_for(bindings.grant("USAGE", database, role)) for role in roles]
    details = diff.required_detail_queries(TABLE, TABLE.spec.model_validate(SPEC), ())
    async with SnowflakeClient("bench", clock=clock) as snowflake:
        benchmark = ClientBenchmark(emulator, clock, snowflake)
        deep = [benchmark.observer(TABLE, each, "deep", details) for each in one_schema]
        return {
            "statements_10000_tables": await benchmark.statements_per_interval(
                [benchmark.observer(TABLE, each) for each in tables]
            ),
            "statements_1000_grants": await benchmark.statements_per_interval(
                [benchmark.observer(GRANT, each) for each in grants]
            ),
            "statements_deep_1000_tables": await benchmark.statements_for_burst(deep),
        }


# --- Memory ---


def mib_per_10000_rows() -> float:
    """Return the memory that 10,000 rows of SHOW TABLES take in the SHOW cache."""
    return asyncio.run(_mib_per_10000_rows())


async def _mib_per_10000_rows() -> float:
    numbers = iter(range(10_000))

    async def read(_settings: ConnectionSettings, _query: Sql) -> Sequence[Row]:
        return [_row(number) for number in islice(numbers, PAGE_SIZE)]

    show_cache = ShowCache(read, time.monotonic)
    settings = ConnectionSettings("n/p", "O-A", "host", 443, "U", "R", None, Password("s", "p"))
    scope = enclosing_scope(TABLE, TABLE.target(("D", "S", "T")))
    gc.collect()
    tracemalloc.start()
    try:
        cached = await show_cache.get(settings, scope, 0.0)
        gc.collect()
        used, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    if cached.size != 10_000:
        raise RuntimeError(f"{cached.size} rows were cached")
    return used / 2**20


def _row(number: int) -> Row:
    """Return a row as the driver does, with new string objects even for equal values."""
    shared_values = {
        "database_name": "SALES",
        "schema_name": "NIGHTLY",
        "kind": "TABLE",
        "owner": "SALES_OWNER",
        "cluster_by": "",
    }
    flags = ("is_external", "is_event", "is_hybrid", "is_iceberg", "is_dynamic", "is_immutable", "change_tracking")
    other_columns = ("automatic_clustering", "search_optimization", "enable_schema_evolution", "owner_role_type")
    strings = {**shared_values, **dict.fromkeys((*flags, *other_columns), "OFF"), "retention_time": "1"}
    return {
        "created_on": datetime.fromtimestamp(1_700_000_000 + number, UTC),
        "name": f"ORDERS_{number:05d}",
        "comment": f"orders of the {number}th day, by customer",
        "rows": 1_000 + number,
        "bytes": 1_000_000 + number,
        "search_optimization_progress": 0,
        "search_optimization_bytes": 0,
        "rateLimit": None,
        **{column: str(text.encode(), "utf-8") for column, text in strings.items()},
    }


# --- Controllers ---


class ControllerBenchmark:
    """Both controllers and the tables that they manage."""

    def __init__(self, stack: ExitStack) -> None:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self._control_plane = stack.enter_context(ControlPlane(from_source=True))
        install_without_pods(self._control_plane)
        self._emulator = EmulatorProcess(folder, tenants_seed.SEED)
        stack.callback(self._emulator.stop)
        hosts = f"--allowed-hosts={self._emulator.host}:{self._emulator.port}"
        resync = f"--resync-interval={CONTROLLER_RESYNC.total_seconds():g}"
        account, self._schema = (
            ControllerProcess(self._control_plane, domain, folder, hosts, resync) for domain in ("account", "schema")
        )
        for controller in (account, self._schema):
            controller.start()
            stack.callback(controller.kill)
        self._control_plane.kubectl("create", "namespace", "bench")
        self._tenant = Tenant(self._control_plane, self._emulator, "bench")
        self._tenant.setup_provider("ANNA", tenants_seed.PASSWORD)
        self._tenant.wait_ready("ProviderConfig", "default")

    def create(self) -> None:
        """Create the Table resources, and wait until all are Ready."""
        parents = {"databaseRef": {"name": "bench"}, "schemaRef": {"name": "bench"}}
        columns = [{"name": "ID", "type": "NUMBER(38,0)"}]
        manifests = [
            self._manifest("Database", "bench"),
            self._manifest("Schema", "bench", databaseRef=parents["databaseRef"]),
            *(self._manifest("Table", f"t{number}", **parents, columns=columns) for number in range(CONTROLLER_TABLES)),
        ]
        manifest_list = json.dumps({"apiVersion": "v1", "kind": "List", "items": manifests})
        self._tenant.kubectl("apply", "--server-side", "-f", "-", input=manifest_list)
        ready = 'jsonpath={range .items[*]}{.status.conditions[?(@.type=="Ready")].status} {end}'

        def all_ready() -> bool:
            return (
                self._tenant.kubectl("get", "tables", f"--output={ready}").stdout.split()
                == ["True"] * CONTROLLER_TABLES
            )

        wait_until(all_ready, 1800, "all tables to be ready")

    def measure_idle(self) -> dict[str, float]:
        """Measure the statements per resync of all tables, and the API writes during that time."""
        self._wait_for_resyncs(1)
        sequence, before = self._emulator.sequence, count_requests(self._control_plane, WRITABLE_RESOURCES)
        reconciles = self._wait_for_resyncs(2)
        statements = len(self._emulator.statements("TABLE", since=sequence))
        request_counts = count_requests(self._control_plane, WRITABLE_RESOURCES) - before
        return {
            "statements_1000_tables": statements * CONTROLLER_TABLES / reconciles,
            "api_writes_idle_resync": sum(request_counts[verb] for verb in WRITE_VERBS),
        }

    def _wait_for_resyncs(self, times: int) -> float:
        """Wait until each table has been reconciled `times` times on average, and return the reconcile count."""
        before = self._schema.reconciles("Table")

        def reconciles() -> float:
            return self._schema.reconciles("Table") - before

        wait_until(lambda: reconciles() >= times * CONTROLLER_TABLES, 600 * times, "the tables to be observed again")
        return reconciles()

    @staticmethod
    def _manifest(kind: str, name: str, **spec: object) -> dict[str, object]:
        full_spec = {"name": name.upper(), **spec}
        return {"apiVersion": API, "kind": kind, "metadata": {"name": name}, "spec": full_spec}


# --- Report ---

TARGETS = {
    "statements_1000_tables": 2,
    "statements_10000_tables": 20,
    "statements_1000_grants": 3,
    "api_writes_idle_resync": 0,
}


def _print(metrics: Mapping[str, float], console: Console) -> None:
    table = Table("metric", "value", "target", title="One resync interval without changes")
    for name, value in metrics.items():
        table.add_row(name, f"{value:g}", str(TARGETS.get(name, "")))
    console.print(table)


def run(*, record: results.RecordOption = False) -> None:
    """Run the benchmark, and print a table and a final line of JSON. Takes about five minutes."""
    console = Console()
    with ExitStack() as stack:
        emulator = EmulatorProcess(Path(stack.enter_context(tempfile.TemporaryDirectory())), SEED)
        stack.callback(emulator.stop)
        with Progress(console=console, transient=True) as progress:
            metrics = asyncio.run(_measure_client(emulator, progress))
    with ExitStack() as stack:
        benchmark = ControllerBenchmark(stack)
        benchmark.create()
        metrics |= benchmark.measure_idle()
    metrics = {name: round(value, 2) for name, value in sorted(metrics.items())}
    _print(metrics, console)
    if record:
        results.record("observation", metrics)
    print(orjson.dumps(metrics).decode())


if __name__ == "__main__":
    typer.run(run)
