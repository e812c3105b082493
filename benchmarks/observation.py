"""Cost of observing unchanged objects: statements per resync interval, API writes and memory.

Tables are measured with a schema controller and a real API server: 1,000 in one schema with a primary key each, and
10,000 in ten schemas without keys. Keys cost three more listings per schema. Grants and deep observations are measured
with the Snowflake client. Counts are taken from the emulator's journal and the API server's metrics, and do not depend
on the machine's load.
"""

from __future__ import annotations

import asyncio
import gc
import ssl
import tempfile
import time
import tracemalloc
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from datetime import UTC, datetime
from functools import partial
from itertools import islice
from pathlib import Path
from typing import Any

import aiohttp
import orjson
import typer
from rich.console import Console
from rich.progress import Progress
from rich.table import Table

from benchmarks.emulator import IN_FLIGHT, PASSWORD, StatementClient
from benchmarks.harness import results
from benchmarks.harness.dataset import TEMPLATE_PREFIX, Dataset, DatasetItem
from benchmarks.harness.installation import Installation, in_sync_count, poll_until
from freehold.base.sql import Sql
from freehold.kube.objects import Key
from freehold.snowflake.client.client import SnowflakeClient
from freehold.snowflake.client.credentials import Password
from freehold.snowflake.client.reads.show_cache import PAGE_SIZE, ShowCache, enclosing_scope
from freehold.snowflake.client.settings import ConnectionSettings
from freehold.snowflake.kinds.grants.grant_privileges_to_account_role import GRANT_PRIVILEGES_TO_ACCOUNT_ROLE as GRANT
from freehold.snowflake.kinds.tables.table import TABLE
from freehold.snowflake.model.kind import Kind
from freehold.snowflake.model.observation import Row
from freehold.snowflake.observer.grant_listings import GrantReader
from freehold.snowflake.observer.grant_planner import GrantPlanner, Listings
from freehold.snowflake.observer.observer import Observer
from freehold.snowflake.planner import diff
from freehold.snowflake.planner.grants.rule import GrantRule
from freehold.snowflake.sql import bindings
from freehold.snowflake.sql.query_tag import QueryTag
from tests.harness.processes.apiserver import WRITE_VERBS, count_requests
from tests.harness.processes.emulator import EmulatorProcess

RESYNC_SECONDS = 10
RESYNCS = 3
"""Number of resyncs that are measured."""

ROLE = "ACCOUNTADMIN"
SEED = {"accounts": [{"users": {"BENCH": {"password": PASSWORD, "default_role": ROLE, "roles": [ROLE]}}}]}
TAG = QueryTag("Table", "bench", "t", "")
SPEC = {"name": "T", "databaseName": "D", "schemaName": "S", "columns": [{"name": "ID", "type": "NUMBER(38,0)"}]}

WRITABLE_RESOURCES = ("claims", "tables", "schemas", "databases", "providerconfigs", "events")


# --- Snowflake client ---


async def _populate(emulator: EmulatorProcess, progress: Progress) -> None:
    """Create 1,000 tables, and 1,000 grants on their database."""
    connector = aiohttp.TCPConnector(ssl=ssl.create_default_context(cadata=emulator.ca), limit=IN_FLIGHT)
    async with aiohttp.ClientSession(f"https://{emulator.host}:{emulator.port}", connector=connector) as http:
        client = await StatementClient.log_in(http)
        for sql in ("CREATE DATABASE d", "CREATE SCHEMA d.s"):
            await client.run(sql)
        await client.run_all([f"CREATE TABLE d.s.t{n} (id INT)" for n in range(1_000)], progress, "1,000 tables")
        await client.run_all([f"CREATE ROLE r{number}" for number in range(1_000)], progress, "1,000 roles")
        grants = [f"GRANT USAGE ON DATABASE d TO ROLE r{number}" for number in range(1_000)]
        await client.run_all(grants, progress, "1,000 grants")


async def _resync_grants(observer: Observer, rules: Sequence[GrantRule]) -> list[str | None]:
    """Return the fingerprint of each rule, as a resync reads it. Those of missing grants would all be equal."""
    listings, started = Listings(), time.monotonic()
    planner = GrantPlanner(GrantReader(observer, listings.grants, started), listings.objects, started)
    return await asyncio.gather(*(planner.fingerprint([each]) for each in rules))


async def _measure_client(emulator: EmulatorProcess, progress: Progress) -> dict[str, float]:
    await _populate(emulator, progress)
    settings = ConnectionSettings(
        *("bench/default", "FREEHOLD-DEVSTACK", emulator.host, emulator.port, "BENCH", ROLE, None),
        Password("the benchmark", PASSWORD),
        ca_bundle=emulator.ca,
    )
    tables = [TABLE.target(("D", "S", f"T{number}")) for number in range(1_000)]
    database, roles = (
        bindings.object_part("DATABASE", "D"),
        (bindings.object_part("ROLE", f"R{number}") for number in range(1_000)),
    )
    rules = [GrantRule(bindings.grant("USAGE", database, role), Key(GRANT.name, "bench", "g")) for role in roles]
    details = diff.required_detail_queries(TABLE, TABLE.spec.model_validate(SPEC), ())
    async with SnowflakeClient("bench") as snowflake:
        # The first large result also costs a login and a lookup of the hosts that store results.
        observer = Observer(snowflake, settings, ROLE, GRANT, GRANT.target_for(rules[0].binding), TAG)
        await _resync_grants(observer, rules)
        start = emulator.sequence
        fingerprints = await _resync_grants(observer, rules)
        for_grants, start = len(emulator.statements(since=start)), emulator.sequence
        observe = partial(snowflake.observe, settings, TABLE, details=details, not_before=time.monotonic())
        observed = await asyncio.gather(*(observe(each, "deep", TAG) for each in tables))
        if len(set(fingerprints) - {None}) < len(rules) or None in observed:
            raise RuntimeError("some grants or tables were not found")
        for_tables = len(emulator.statements(since=start))
    return {"statements_1000_grants": for_grants, "statements_deep_1000_tables": for_tables}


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


class _TableWithoutKeys(DatasetItem):
    def _spec(self) -> dict[str, Any]:
        return {field: value for field, value in super()._spec().items() if field != "constraints"}


class _TablesWithKeys(Dataset):
    item = DatasetItem

    def items(self, prefix: str, count: int, kinds: Sequence[Kind] = (TABLE,)) -> list[DatasetItem]:
        return [self.item(each.kind, each.name, each.schema) for each in super().items(prefix, count, kinds)]

    def _prepare_templates(self) -> list[DatasetItem]:
        return [self.item(TABLE, f"{TEMPLATE_PREFIX}table")]


class _TablesWithoutKeys(_TablesWithKeys):
    item = _TableWithoutKeys


def _measure_controller(dataset_type: type[Dataset], tables: int) -> tuple[float, int]:
    """Return the statements per resync of tables in schemas of 1,000, and the API writes during all resyncs."""
    with Installation.open() as installation:
        dataset = dataset_type(installation)
        dataset.seed(tables, tables // 1_000)
        dataset.settle()
        replica = installation.start_replica(f"--resync-interval={RESYNC_SECONDS}")
        checked = partial(in_sync_count, replica.metrics, kind=TABLE.name)
        poll_until(lambda: checked() >= tables, "the first pass")
        before, start = count_requests(installation.control_plane, WRITABLE_RESOURCES), checked()
        sequence = installation.emulator.sequence
        poll_until(lambda: checked() >= start + RESYNCS * tables, "the resyncs")
        resyncs = (checked() - start) / tables
        sent = installation.emulator.statements(r'"S\d+"', since=sequence)
        requests = count_requests(installation.control_plane, WRITABLE_RESOURCES) - before
    return len(sent) / resyncs, sum(requests[verb] for verb in WRITE_VERBS)


# --- Report ---

TARGETS = {
    "statements_1000_tables": 7,
    "statements_10000_tables": 30,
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
    metrics["statements_1000_tables"], few_writes = _measure_controller(_TablesWithKeys, 1_000)
    metrics["statements_10000_tables"], many_writes = _measure_controller(_TablesWithoutKeys, 10_000)
    metrics["api_writes_idle_resync"] = few_writes + many_writes
    metrics = {name: round(value, 2) for name, value in sorted(metrics.items())}
    _print(metrics, console)
    if record:
        results.record("observation", metrics)
    print(orjson.dumps(metrics).decode())


if __name__ == "__main__":
    typer.run(run)
