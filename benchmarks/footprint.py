"""Memory and startup time of a schema controller with 90 kinds and 10,000 resources in sync.

Memory is the resident size after all resources are reconciled, minus that of the same process with one resource per
kind. Times are measured from process start and include imports. The time to the first reconcile is CPU-bound and
sensitive to other load, so it is the median of several starts. The default rate limit applies.
"""

from __future__ import annotations

import sys
from functools import partial
from statistics import median

import orjson
import typer

from benchmarks.harness import stubs
from benchmarks.harness.course import Course
from benchmarks.harness.estate import Estate, require_untouched
from benchmarks.harness.installation import USER, Installation, reconciled
from benchmarks.harness.report import Goal, Report
from benchmarks.harness.results import Record
from benchmarks.harness.usage import Usage
from freehold.generate.crd import build_crd
from freehold_devstack.controlplane import ControlPlane
from tests.harness.chart import NAMESPACE
from tests.harness.controllers import Controller


class _WithStubs(Controller):
    @property
    def program(self) -> tuple[str, ...]:
        return sys.executable, "-m", stubs.__name__


def _serve_stubs(control_plane: ControlPlane) -> None:
    """Install schemaless CRDs for the stub kinds, and allow the controller to watch them."""
    definitions = [build_crd(kind.resource) for kind in stubs.STUBS]
    for each in definitions:
        each["spec"]["versions"][0]["schema"] = {"openAPIV3Schema": {"type": "object"}}
    listed = orjson.dumps({"apiVersion": "v1", "kind": "List", "items": definitions}).decode()
    control_plane.kubectl("create", "--validate=false", "-f", "-", input=listed)
    group = stubs.STUBS[0].resource.path.group
    control_plane.kubectl("create", "clusterrole", "stubs", "--verb=list,watch", f"--resource=*.{group}")
    account = f"--serviceaccount={NAMESPACE}:freehold-schema"
    control_plane.kubectl("create", "clusterrolebinding", "stubs", "--clusterrole=stubs", account)


def _start(installation: Installation, reconciles: int) -> tuple[float, Course]:
    """Start a replica, and return the seconds to its first reconcile and its timeline up to `reconciles`."""
    member = installation.member(made_by=_WithStubs)
    course = Course(member.pid, partial(reconciled, member), installation.endpoint)
    first = course.until(1, every=0.1)
    course.until(reconciles)
    require_untouched(member)
    member.stop()
    return first.seconds, course


def run(*, resources: int = 10_000, starts: int = 5, record: Record = False) -> None:
    """Measure memory and startup time. mib_10000_resources is scaled to 10,000 resources."""
    with Installation.open() as installation:
        _serve_stubs(installation.control_plane)
        estate = Estate(installation)
        estate.tenant.provider(USER, budget=None)
        first_of_few, few = _start(installation, estate.size)
        account_before = Usage.of(installation.account.pid)
        estate.seed(resources)
        first, course = _start(installation, estate.size)
        account = Usage.of(installation.account.pid)
        firsts = [first, *(_start(installation, 1)[0] for _ in range(starts - 1))]

    empty, synced = few.moments[-1], course.moments[-1]
    above = (synced.usage.mib - empty.usage.mib) * 10_000 / resources
    title = f"Start of a schema controller with {stubs.DECLARED} kinds"
    report = Report("footprint", title, "figure", f"{len(estate.originals)} resources", f"{resources:,} more")
    report.row("MiB resident", empty.usage.mib, synced.usage.mib)
    report.row("MiB for 10,000 resources", "", above)
    report.row("seconds to the first reconcile", first_of_few, median(firsts))
    report.row(f"the same, least and most of {len(firsts)} starts", "", f"{min(firsts):.2f}, {max(firsts):.2f}")
    report.row("seconds until all were reconciled", empty.seconds, synced.seconds)
    report.row("processor seconds until then", empty.usage.seconds, synced.usage.seconds)
    report.row("statements until then", empty.statements, synced.statements)
    report.row("MiB of the account controller beside it", account_before.mib, account.mib)
    report.row("bytes in etcd for a resource and its claim", "", estate.stored_bytes / resources)
    memory, work = report.panels("seconds since the start", "MiB resident", "reconciles")
    seconds = [each.seconds for each in course.moments]
    memory.plot(seconds, [each.usage.mib for each in course.moments], label=f"{resources:,} resources")
    memory.axhline(empty.usage.mib, color="grey", linestyle=":", label="without them")
    work.plot(seconds, [each.reconciles for each in course.moments])
    figures = {
        "mib_10000_resources": above,
        "mib_total": synced.usage.mib,
        "seconds_to_first_reconcile": median(firsts),
        "seconds_to_synced": synced.seconds,
    }
    report.end(figures, Goal("mib_10000_resources", most=80), Goal("seconds_to_first_reconcile", most=5), record=record)


if __name__ == "__main__":
    typer.run(run)
