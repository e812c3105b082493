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
from rich.console import Console
from rich.progress import Progress
from rich.table import Table

from benchmarks.harness.usage import Usage
from tests.harness.endpoint import Endpoint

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


class Client:
    """Minimal client for the driver's HTTP protocol."""

    def __init__(self, http: aiohttp.ClientSession, token: str) -> None:
        self._http = http
        self._headers = {"Authorization": f'Snowflake Token="{token}"'}

    @classmethod
    async def log_in(cls, http: aiohttp.ClientSession) -> Client:
        body = {"data": {"ACCOUNT_NAME": "FREEHOLD-DEVSTACK", "LOGIN_NAME": "BENCH", "PASSWORD": PASSWORD}}
        async with http.post("/session/v1/login-request", json=body) as response:
            return cls(http, (await response.json())["data"]["token"])

    async def run(self, sql: str) -> None:
        """Run a statement, and raise RuntimeError if it fails."""
        body = orjson.dumps({"sqlText": sql, "asyncExec": False, "sequenceId": 1})
        async with self._http.post("/queries/v1/query-request", data=body, headers=self._headers) as response:
            answer = orjson.loads(await response.read())
        if not answer["success"]:
            raise RuntimeError(f"{sql}: {answer['message']}")

    async def run_all(self, statements: Sequence[str], progress: Progress, title: str) -> None:
        """Run statements concurrently."""
        waiting = iter(progress.track(statements, description=title))
        await asyncio.gather(*(self._work(waiting) for _ in range(IN_FLIGHT)))

    async def _work(self, waiting: Iterator[str]) -> None:
        for sql in waiting:
            await self.run(sql)


@dataclass(frozen=True)
class Figures:
    """Statements per wall-clock second, and per CPU second of the emulator."""

    per_second: float
    per_cpu_second: float


async def _rate(client: Client, pid: int, statements: Sequence[str], progress: Progress, title: str) -> Figures:
    before, started = Usage.of(pid), time.monotonic()
    await client.run_all(statements, progress, title)
    took, used = time.monotonic() - started, Usage.of(pid).seconds - before.seconds
    return Figures(round(len(statements) / took), round(len(statements) / used))


async def _measure(endpoint: Endpoint, progress: Progress) -> tuple[dict[str, Figures], Usage]:
    connector = aiohttp.TCPConnector(ssl=ssl.create_default_context(cadata=endpoint.ca), limit=IN_FLIGHT)
    async with aiohttp.ClientSession(f"https://{endpoint.host}:{endpoint.port}", connector=connector) as http:
        client = await Client.log_in(http)
        for sql in ("CREATE DATABASE bench", "CREATE SCHEMA bench.large", "CREATE WAREHOUSE bench"):
            await client.run(sql)
        mixes = {
            "SELECT 1": ["SELECT 1"] * STATEMENTS,
            "SHOW SCHEMAS LIKE": ["SHOW SCHEMAS LIKE 'LARGE' IN DATABASE bench"] * STATEMENTS,
            "ALTER WAREHOUSE": [f"ALTER WAREHOUSE bench SET AUTO_SUSPEND = {60 + n % 2}" for n in range(STATEMENTS)],
            "CREATE TABLE": [f"CREATE TABLE bench.large.t{n} (id INT, name STRING, at DATE)" for n in range(TABLES)],
        }
        rates = {
            title: await _rate(client, endpoint.pid, statements, progress, title) for title, statements in mixes.items()
        }
    return rates, Usage.of(endpoint.pid)


def main() -> None:
    """Run the benchmark, and print a table and a final line of JSON."""
    console = Console()
    with tempfile.TemporaryDirectory() as folder:
        endpoint = Endpoint(Path(folder), SEED)
        try:
            first, *others = sorted(os.sched_getaffinity(0))
            os.sched_setaffinity(endpoint.pid, {first})
            os.sched_setaffinity(0, others or {first})
            with Progress(console=console, transient=True) as progress:
                rates, usage = asyncio.run(_measure(endpoint, progress))
        finally:
            endpoint.stop()
    table = Table("statement", "by second", "by CPU second", title=f"One core; target {TARGET_RATE} by CPU second")
    for title, figures in rates.items():
        table.add_row(title, f"{figures.per_second:,.0f}", f"{figures.per_cpu_second:,.0f}")
    console.print(table)
    console.print(f"{TABLES:,} tables in one schema: {usage.mib:.0f} MiB; target {TARGET_MIB}", highlight=False)
    per_cpu_second = {title: figures.per_cpu_second for title, figures in rates.items()}
    print(orjson.dumps({"benchmark": "endpoint", "per_cpu_second": per_cpu_second, "mib": round(usage.mib)}).decode())


if __name__ == "__main__":
    main()
