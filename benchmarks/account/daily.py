"""The commands of a daily change on the usual account of `commands/workload.py`, beside those of version 0.2.0.

Each version gets its own account and API server, with its own webhook and controllers. It adopts the account, and then
a statement or login takes 350 ms. Each command is a process, and is timed from its start to its end.

Cases:
    unchanged: `freehold apply` without a change.
    plan: The plan of one new person, with the rules. The person's role inherits a chain of ten roles.
    access: `freehold access user` for another person with that role.
    add: `freehold apply` of the new person.
    remove: `freehold apply` of the person's removal, which includes the grace period of 15 seconds.

Metrics:
    daily_<case>_seconds, _cpu_seconds, _statements: The statements include the logins, and those of the controllers.
        The same with `daily_released_` for 0.2.0.
    daily_<case>_speedup: The seconds of 0.2.0 divided by those of the checkout.
    daily_statements_ratio: The highest ratio among the cases of the checkout's statements to those of 0.2.0.
    daily_adoption_statements: Those of the first `apply` and of the controllers, until all resources are Ready. The
        same with `daily_released_`. The details are the statements that the checkout sends more often.
"""

from __future__ import annotations

import tempfile
from collections.abc import Mapping
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

from benchmarks.account.commands.cases import CASES, FIRST_APPLY
from benchmarks.account.commands.repository import BASE, LEAVER_BRANCH
from benchmarks.account.commands.runner import Adoption, Run, Runner, export_programs
from benchmarks.account.commands.workload import NEW_PERSON, Workload
from benchmarks.account.measurement import Measurement
from tests.harness.processes.controllers import BIN

_COMPARED_RELEASE = "5d209fe63"
_SHOWN_SHAPES = 5

_APPLY = CASES["apply"]
_CASES = (
    replace(_APPLY, name="unchanged", evidence="(?i)no changes", branch=BASE),
    replace(CASES["cluster_plan"], name="plan"),
    replace(CASES["cluster_access_user"], name="access"),
    replace(_APPLY, name="add"),
    replace(_APPLY, name="remove", evidence=rf"- {NEW_PERSON} +leaves {{w.role}}", branch=LEAVER_BRANCH),
)


def measure(scale: float) -> Measurement:
    """Run the cases with both versions. Raise RuntimeError if one has not done its work."""
    workload = Workload(scale)
    adoption, current = _run_cases(workload, BIN)
    with tempfile.TemporaryDirectory() as folder:
        programs = export_programs(_COMPARED_RELEASE, Path(folder, "release"))
        released_adoption, released = _run_cases(workload, programs)
    metrics, ratios = _compare(current, released)
    metrics["daily_adoption_statements"] = adoption.shapes.total()
    metrics["daily_released_adoption_statements"] = released_adoption.shapes.total()
    added = dict((adoption.shapes - released_adoption.shapes).most_common(_SHOWN_SHAPES))
    return Measurement(metrics, {"daily_statements_ratio": ratios, "daily_adoption_statements": added})


def _run_cases(workload: Workload, programs: Path) -> tuple[Adoption, dict[str, Run]]:
    with tempfile.TemporaryDirectory() as folder, ExitStack() as stack:
        runner = Runner(stack, workload, Path(folder), programs)
        adoption = runner.run(CASES[FIRST_APPLY]).adoption
        assert adoption is not None  # noqa: S101
        runner.add_webhook_and_latency()
        return adoption, {case.name: runner.run(case) for case in _CASES}


def _compare(current: Mapping[str, Run], released: Mapping[str, Run]) -> tuple[dict[str, float], dict[str, float]]:
    """Return the metrics of the runs of both versions, and the ratio of their statements for each case."""
    metrics: dict[str, float] = {}
    ratios: dict[str, float] = {}
    for name in current:
        for prefix, run in ((f"daily_{name}", current[name]), (f"daily_released_{name}", released[name])):
            metrics[f"{prefix}_seconds"] = run.seconds
            metrics[f"{prefix}_cpu_seconds"] = run.cpu_seconds
            metrics[f"{prefix}_statements"] = run.shapes.total()
        metrics[f"daily_{name}_speedup"] = released[name].seconds / current[name].seconds
        ratios[name] = current[name].shapes.total() / max(released[name].shapes.total(), 1)
    metrics["daily_statements_ratio"] = max(ratios.values())
    return metrics, ratios
