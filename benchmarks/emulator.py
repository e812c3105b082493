"""Throughput and memory of the Snowflake emulator, which must not be the bottleneck of other benchmarks.

The emulator runs in its own process, pinned to one core. An HTTP client on the other cores sends statements as the
driver does. Other load on the machine affects wall-clock time, so compare statements per CPU second.
"""

from __future__ import annotations

import asyncio
import os
import ssl
import tempfile
import time
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path

import aiohttp
import orjson
import typer
from rich.console import Console
from rich.progress import Progress
from rich.table import Table

from benchmarks.harness import results
from benchmarks.harness.usage import ProcessUsage
from tests.harness.processes.emulator import EmulatorProcess

STATEMENTS = 10_000
TABLES = 50_000
IN_FLIGHT = 16
TARGET_RATE = 1000
TARGET_MIB = 300

PASSWORD = "correct horse"  # noqa: S105  # the account exists only during the benchmark
SEED = {
    "accounts": [
        {"users": {"BENCH": {"password": PASSWORD, "default_role": "SYSADMIN", "roles": ["SYSADMIN"]}}},
    ]
}


class StatementClient:
    """Minimal client for the driver's HTTP protocol."""

    def __init__(self, http: aiohttp.ClientSession, token: str) -> None:
        self._http = http
        self._headers = {"Authorization": f'Snowflake Token="{token}"'}

    @classmethod
    async def log_in(cls, http: aiohttp.ClientSession) -> StatementClient:
        body = {"data": {"ACCOUNT_NAME": "FREEHOLD-DEVSTACK", "LOGIN_NAME": "BENCH", "PASSWORD": PASSWORD}}
        async with http.post("/session/v1/login-request", json=body) as response:
            return cls(http, (await response.json())["data"]["token"])

    async def run(self, sql: str) -> None:
        """Run a statement, and raise RuntimeError if it fails."""
        body = orjson.dumps({"sqlText": sql, "asyncExec": False, "sequenceId": 1})
        async with self._http.post("/queries/v1/query-request", data=body, headers=self._headers) as response:
            result = orjson.loads(await response.read())
        if not result["success"]:
            raise RuntimeError(f"{sql}: {result['message']}")

    async def run_all(self, statements: Sequence[str], progress: Progress, title: str) -> None:
        """Run statements concurrently."""
        pending = iter(progress.track(statements, description=title))
        await asyncio.gather(*(self._work(pending) for _ in range(IN_FLIGHT)))

    async def _work(self, pending: Iterator[str]) -> None:
        for sql in pending:
            await self.run(sql)


@dataclass(frozen=True)
class StatementRate:
    """Statements per wall-clock second, and per CPU second of the emulator."""

    per_second: float
    per_cpu_second: float


async def _measure_rate(
    client: StatementClient, pid: int, statements: Sequence[str], progress: Progress, title: str
) -> StatementRate:
    before, started = ProcessUsage.read(pid), time.monotonic()
    await client.run_all(statements, progress, title)
    elapsed, cpu_seconds = time.monotonic() - started, ProcessUsage.read(pid).cpu_seconds - before.cpu_seconds
    return StatementRate(round(len(statements) / elapsed), round(len(statements) / cpu_seconds))


async def _measure(emulator: EmulatorProcess, progress: Progress) -> tuple[dict[str, StatementRate], ProcessUsage]:
    connector = aiohttp.TCPConnector(ssl=ssl.create_default_context(cadata=emulator.ca), limit=IN_FLIGHT)
    async with aiohttp.ClientSession(f"https://{emulator.host}:{emulator.port}", connector=connector) as http:
        client = await StatementClient.log_in(http)
        for sql in ("CREATE DATABASE bench", "CREATE SCHEMA bench.large", "CREATE WAREHOUSE bench"):
            await client.run(sql)
        workloads = {
            "SELECT 1": ["SELECT 1"] * STATEMENTS,
            "SHOW SCHEMAS LIKE": ["SHOW SCHEMAS LIKE 'LARGE' IN DATABASE bench"] * STATEMENTS,
            "ALTER WAREHOUSE": [f"ALTER WAREHOUSE bench SET AUTO_SUSPEND = {60 + n % 2}" for n in range(STATEMENTS)],
            "CREATE TABLE": [f"CREATE TABLE bench.large.t{n} (id INT, name STRING, at DATE)" for n in range(TABLES)],
        }
        rates = {
            title: await _measure_rate(client, emulator.pid, statements, progress, title)
            for title, statements in workloads.items()
        }
    return rates, ProcessUsage.read(emulator.pid)


def main(record: results.RecordOption = False) -> None:
    """Run the benchmark, and print a table and a final line of JSON."""
    console = Console()
    with tempfile.TemporaryDirectory() as folder:
        emulator = EmulatorProcess(Path(folder), SEED)
        try:
            first, *others = sorted(os.sched_getaffinity(0))
            os.sched_setaffinity(emulator.pid, {first})
            os.sched_setaffinity(0, others or {first})
            with Progress(console=console, transient=True) as progress:
                rates, usage = asyncio.run(_measure(emulator, progress))
        finally:
            emulator.stop()
    table = Table("statement", "per second", "by CPU second", title=f"One core; target {TARGET_RATE} per CPU second")
    for title, rate in rates.items():
        table.add_row(title, f"{rate.per_second:,.0f}", f"{rate.per_cpu_second:,.0f}")
    console.print(table)
    console.print(f"{TABLES:,} tables in one schema: {usage.mib:.0f} MiB; target {TARGET_MIB}", highlight=False)
    per_cpu_second = {title: rate.per_cpu_second for title, rate in rates.items()}
    metrics = {"per_cpu_second": per_cpu_second, "mib": round(usage.mib)}
    if record:
        results.record("emulator", metrics)
    print(orjson.dumps(metrics).decode())


if __name__ == "__main__":
    typer.run(main)
