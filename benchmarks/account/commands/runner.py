"""A workload with its emulator, its files and, if needed, its cluster, on which the cases run."""

from __future__ import annotations

import compileall
import re
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import orjson

from benchmarks.account.commands import other_tools
from benchmarks.account.commands.cases import FIRST_APPLY, PERMIFROST_FILE, REPOSITORY, TERRAFORM_STATE, WITH_TEAM, Case
from benchmarks.account.commands.repository import clone_with_team, create_repository, freehold_output, git, write_yaml
from benchmarks.account.commands.seeding import write_state
from benchmarks.account.commands.workload import NAMESPACE, Workload
from benchmarks.account.simulation import shape_of
from benchmarks.estate import SEED, STATEMENT_SECONDS, wait_until_ready, without_cluster
from benchmarks.harness import measured_child
from benchmarks.harness.installation import ROLE, Installation, metric_sum, poll_until
from benchmarks.harness.usage import peak_mib
from freehold_devstack.base import progress
from release.releases import read_releases
from tests.harness.processes.chart import add_deployments
from tests.harness.processes.controllers import BIN
from tests.harness.processes.emulator import EmulatorProcess
from tests.harness.tenants.seed import PASSWORD
from tests.harness.tenants.tenant import Tenant
from tests.integration.upgrade.versions import export_version

_COMPARED_RELEASE = "a7042e72d"
_KINDS = ("Database", "Schema", "Warehouse", "AccountRole", "RoleAccess")
_STALL_SECONDS = 400
"""The adoption has failed if no resource becomes Ready for this long."""


@dataclass(frozen=True)
class Adoption:
    """The statements until all resources are Ready, and the peak resident memory of the larger controller."""

    shapes: Counter[str]
    controller_mib: float


@dataclass(frozen=True)
class Run:
    """The cost of a case.

    Attributes:
        shapes: The statements and logins, by their text without names and values.
        cpu_seconds: Of the command and its children, such as Git and kubectl.
        mib: The peak resident memory of the largest of these processes.
        seconds: From the start of the process to its end.
        adoption: The cost in the controllers, if the case adopts the account.
    """

    shapes: Counter[str]
    cpu_seconds: float
    mib: float
    seconds: float
    adoption: Adoption | None = None


def export_programs(commit: str, folder: Path) -> Path:
    """Return the `bin` folder of a release. Its modules are compiled, like those of the checkout."""
    (release,) = (release for release in read_releases() if release.short_commit == commit)
    export_version(release, folder)
    compileall.compile_dir(folder, quiet=1)
    return folder / "bin"


class _Cluster:
    """An API server with both controllers, and with the Secret of the ProviderConfig."""

    def __init__(self, stack: ExitStack, emulator: EmulatorProcess, programs: Path, *, from_source: bool) -> None:
        installation = Installation(stack, programs=programs, emulator=emulator, from_source=from_source)
        self.installation = installation
        control_plane = installation.control_plane
        self.environment = control_plane.process_environment
        self._controllers = (installation.account, installation.start_replica())
        add_deployments(control_plane)
        for namespace in (NAMESPACE, "other"):
            control_plane.kubectl("create", "namespace", namespace)
        self._tenant = Tenant(control_plane, emulator, NAMESPACE)
        self._tenant.allow_secret_reads()
        self._tenant.apply_secret("default", PASSWORD)
        poll_until(lambda: all(each.unready_reason() is None for each in self._controllers), "the controllers")

    @property
    def peak_mib(self) -> float:
        """The highest resident memory that one of the controllers has had."""
        return max(peak_mib(controller.pid) for controller in self._controllers)

    def settle(self, *, is_adopting: bool) -> None:
        """Wait until the controllers are idle, so that their statements do not count for the next command."""
        if is_adopting:
            with progress.task("the adoption"):
                wait_until_ready(self._tenant, _KINDS, _STALL_SECONDS)
        poll_until(
            lambda: not any(metric_sum(each.metrics, "freehold_workqueue_depth") for each in self._controllers),
            "the queues of the controllers to be empty",
        )


class Runner:
    """Runs cases with the command and the controllers in the folder `programs`. `stack` stops the processes."""

    def __init__(self, stack: ExitStack, workload: Workload, folder: Path, programs: Path = BIN) -> None:
        self._programs = programs
        self._stack = stack
        self._workload = workload
        self._folder = folder
        with progress.task(f"an account with {len(workload.people):,} people, and its repository"):
            usage_script = freehold_output(folder, "role-script", "--report", "--usage", f"--role={ROLE}")
            write_state(workload, folder / "state", usage_script)
            self._emulator = EmulatorProcess(folder, SEED, state=folder / "state")
            stack.callback(self._emulator.stop)
            create_repository(workload, self._emulator, folder / REPOSITORY, programs)
        (folder / TERRAFORM_STATE).write_bytes(orjson.dumps(other_tools.terraform_state(workload)))
        write_yaml(folder / PERMIFROST_FILE, other_tools.permifrost_file(workload))

    def add_webhook_and_latency(self) -> None:
        """From now on, admit each write with the webhook, and let a statement take as long as in a real account."""
        self._cluster.installation.start_webhook(self._programs)
        self._emulator.fault(".*", "delay", times=None, seconds=STATEMENT_SECONDS)

    def run(self, case: Case) -> Run:
        """Run a case. Raise RuntimeError if its exit code or output is not the expected one."""
        folder = self._folder / case.folder
        if case.folder == WITH_TEAM:
            clone_with_team(self._folder / REPOSITORY, self._emulator, folder)
        folder.mkdir(exist_ok=True)
        git(self._folder / REPOSITORY, "switch", "--quiet", case.branch)
        environment = self._cluster.environment if case.has_cluster else without_cluster(self._emulator, self._folder)
        environment = {**environment, "FREEHOLD_ALLOWED_HOSTS": f"{self._emulator.host}:{self._emulator.port}"}
        program = (self._released_programs if case.is_released else self._programs) / "freehold"
        arguments = case.arguments.format(w=self._workload).split()
        usage = self._folder / "usage"
        first = self._emulator.sequence
        with progress.task(f"freehold {' '.join(arguments)}"):
            started = time.monotonic()
            result = subprocess.run(
                (sys.executable, "-IS", measured_child.__file__, usage, program, *arguments),
                cwd=folder,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
                check=False,
            )
            seconds = time.monotonic() - started
        self._require_work(case, arguments, result)
        cpu_seconds, kib = map(float, usage.read_text().split())
        shapes = self._count_shapes(first)
        if case.has_cluster:
            self._cluster.settle(is_adopting=case.name == FIRST_APPLY)
        adoption = None
        if case.name == FIRST_APPLY:
            adoption = Adoption(self._count_shapes(first), self._cluster.peak_mib)
        return Run(shapes, cpu_seconds, kib / 1024, seconds, adoption)

    def _count_shapes(self, first: int) -> Counter[str]:
        return Counter(shape_of(entry.text) for entry in self._emulator.since(first))

    def _require_work(self, case: Case, arguments: Sequence[str], result: subprocess.CompletedProcess[str]) -> None:
        evidence = case.evidence.format(w=self._workload)
        if case.exit_code not in (None, result.returncode) or not re.search(evidence, result.stdout):
            raise RuntimeError(
                f"`freehold {' '.join(arguments)}` must exit with {case.exit_code} and print {evidence!r}. "
                f"It exited with {result.returncode}, and its output ends with:\n{result.stdout[-4000:]}"
            )

    @cached_property
    def _released_programs(self) -> Path:
        return export_programs(_COMPARED_RELEASE, self._folder / "release")

    @cached_property
    def _cluster(self) -> _Cluster:
        with progress.task("the cluster"):
            # The prebuilt API server reads each list of claims from etcd, which is too slow for a large adoption.
            return _Cluster(self._stack, self._emulator, self._programs, from_source=self._workload.is_large)
