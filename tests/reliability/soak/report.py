"""Output of a soak test: progress lines, a summary and the diagnostics saved after a failure."""

from __future__ import annotations

import shutil
import tempfile
import time
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path

import orjson
from rich.table import Table

from freehold_devstack.base.progress import LINE_INTERVAL_SECONDS, console
from freehold_devstack.cluster.cluster import Cluster
from freehold_devstack.snowflake.engine.journal import JournalEntry, entry_to_dict
from tests.harness.processes.chart import NAMESPACE
from tests.reliability.soak.containers import ContainerRecord
from tests.reliability.soak.installation import SoakSize
from tests.reliability.soak.postgres import APPLICATIONS, SERVERS
from tests.reliability.soak.servers import SERVER_NAMESPACE

_MAX_PRINTED = 20
"""Maximum violations to print per stage."""

_DIAGNOSTIC_COMMANDS = {
    "resources.json": ("get", "snowflake,postgres,claims", "--all-namespaces", "--output=json"),
    "servers.yaml": (
        "get",
        "pods,clusters.postgresql.cnpg.io,databases.postgresql.cnpg.io,events",
        f"--namespace={SERVER_NAMESPACE}",
        "--output=yaml",
    ),
    "release.yaml": ("get", "pods,leases", f"--namespace={NAMESPACE}", "--output=yaml"),
    "events.txt": ("events", f"--namespace={NAMESPACE}"),
}
"""Diagnostic files and the kubectl arguments that produce them."""


class SoakReport:
    """The report of one soak test.

    Attributes:
        seed: Reproduces the same actions. Their order also depends on the machine's speed.
        counts: Number of events, by group and name.
        journal: The requests that the controllers sent to Snowflake.
    """

    def __init__(self, size: SoakSize, seed: int) -> None:
        self.seed = seed
        self.violations: list[str] = []
        self.counts: Mapping[str, Counter[str]] = {}
        self.containers: Collection[ContainerRecord] = ()
        self.journal: Sequence[JournalEntry] = ()
        self._size = size
        self._started_at = self._progress_at = time.monotonic()
        self._stages: dict[str, int] = {}
        self._lines: list[str] = []

    def log(self, text: str, style: str | None = None) -> None:
        """Print a line with a UTC timestamp, as in the logs."""
        self._lines.append(f"{time.strftime('%H:%M:%S', time.gmtime())} {text}")
        console.print(self._lines[-1], style=style, markup=False, soft_wrap=True)

    def show_progress(self, progress: str) -> None:
        """Print progress, unless progress was printed recently."""
        if time.monotonic() - self._progress_at >= LINE_INTERVAL_SECONDS:
            self._progress_at = time.monotonic()
            self.log(progress, "dim")

    @contextmanager
    def stage(self, name: str) -> Iterator[None]:
        """Announce a stage and record its duration if it completes."""
        self.log(name, "bold")
        started = time.monotonic()
        yield
        self._stages[name] = round(time.monotonic() - started)
        self.log(f"{name}: {self._stages[name]} s, {len(self.violations)} violations so far")

    def add_violations(self, problems: Iterable[str]) -> None:
        """Record and print new violations."""
        known = set(self.violations)
        new = [each for each in problems if each not in known]
        self.violations += new
        for each in new[:_MAX_PRINTED]:
            self.log(each, "red")

    def save_diagnostics(self, cluster: Cluster) -> None:
        """Save diagnostics to a temporary directory that outlasts the cluster."""
        folder = Path(tempfile.mkdtemp(prefix="freehold-soak-"))
        self.log(f"violations, logs, journal and resources are saved in {folder}", "bold")
        shutil.copytree(cluster.state.directory / "logs", folder / "logs")
        (folder / "violations.txt").write_text("\n".join(self.violations))
        (folder / "soak.log").write_text("\n".join(self._lines))
        (folder / "journal.jsonl").write_bytes(b"\n".join(orjson.dumps(entry_to_dict(each)) for each in self.journal))
        memory = [{"pod": each.pod.name, "samples": each.samples} for each in self.containers if each.samples]
        (folder / "memory.json").write_bytes(orjson.dumps(memory))
        for name, arguments in _DIAGNOSTIC_COMMANDS.items():
            result = cluster.kubectl(*arguments, check=False)
            (folder / name).write_text(result.stdout or result.stderr)

    def table(self) -> Table:
        """Build a table of the event counts."""
        table = Table("", "event", "times", box=None, pad_edge=False, padding=(0, 1, 0, 0))
        for group, counts in self.counts.items():
            for name, times in sorted(counts.items()):
                table.add_row(group, name, str(times))
        return table

    def summary(self) -> dict[str, object]:
        """Return the JSON summary."""
        return {
            **asdict(self._size),
            "postgresClusters": len(SERVERS),
            "postgresDatabases": APPLICATIONS,
            "seed": self.seed,
            **{group: counts.total() for group, counts in self.counts.items()},
            "statements": sum(each.kind == "statement" for each in self.journal),
            "processes": len(self.containers),
            "lostLeases": sum(each.lost_lease for each in self.containers),
            "memory": [
                {
                    "process": each.component,
                    "minutes": round(each.sampled_seconds / 60),
                    "mib": round(each.samples[-1][1]),
                    "growth": round(each.growth, 3),
                }
                for each in self.containers
                if each.growth is not None
            ],
            "stages": self._stages,
            "violations": len(self.violations),
            "seconds": round(time.monotonic() - self._started_at),
        }
