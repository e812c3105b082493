"""Each command in its own process, on the usual and on the large account of `workload.py`. `cases.py` lists them.

The commands read the emulator through the driver, without latency. Those that need a cluster get a real API server and
both controllers, which adopt the account in the case `first_apply`. The adoption of the large account takes longer than
all other cases together, so it gets a cluster only with `--large-cluster`.

Metrics:
    usual_<case>_statements, _cpu_seconds, _mib: The statements and logins, the CPU time and the peak memory of a case.
        The same with `large_`.
    usual_adoption_statements, _controller_mib: The statements of `first_apply` until all resources are Ready, and the
        peak memory of the larger controller. The same with `large_`.
    statements_growth, cpu_growth, memory_growth: The highest ratio of large to usual among the cases. The statements
        that Snowflake's limit of 10,000 rows can force are left out on both accounts.
    large_plan_cpu_seconds: The plan of one new person without a cluster, with the rules and the nightly file.
    large_plan_cpu_ratio: That plan divided by the plan of the release a7042e72d, which takes no nightly file.
    large_report_rules_cpu_ratio: The CPU time of `report --rules` divided by that of `report`.
    usual_snapshot_access_cpu_ratio: The CPU time of `access table --snapshot` divided by that of `render`.
"""

from __future__ import annotations

import re
import tempfile
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from contextlib import ExitStack
from pathlib import Path

from benchmarks.account.commands.cases import CASES, Case, select_cases
from benchmarks.account.commands.runner import Run, Runner
from benchmarks.account.commands.workload import Workload
from benchmarks.account.measurement import Measurement

_LARGE = 10
_SHOWN_SHAPES = 3
_CPU_RATIOS = {
    "large_plan_cpu_ratio": ("large_plan_rules", "large_released_plan_rules"),
    "large_report_rules_cpu_ratio": ("large_report_rules", "large_report"),
    "usual_snapshot_access_cpu_ratio": ("usual_snapshot_access_table", "usual_render"),
}
_FORCED = re.compile(r"SHOW (TABLES|VIEWS|OBJECTS) IN SCHEMA |SHOW .* LIMIT \? FROM ")
"""A further page of a listing, or a listing by schema of a type of which a large database has over 10,000 objects."""


def measure(scale: float, names: Collection[str] = (), *, large_cluster: bool = False) -> Measurement:
    """Run the named cases, by default all. Raise RuntimeError if one has not done its work."""
    cases = select_cases(names or CASES)
    usual = _run_cases(Workload(scale), cases)
    large_cases = [case for case in cases if large_cluster or not case.has_cluster]
    return summarize(usual, _run_cases(Workload(_LARGE * scale), large_cases) if large_cases else {})


def _run_cases(workload: Workload, cases: Sequence[Case]) -> dict[str, Run]:
    with tempfile.TemporaryDirectory() as folder, ExitStack() as stack:
        runner = Runner(stack, workload, Path(folder))
        return {case.name: runner.run(case) for case in cases}


def summarize(usual: Mapping[str, Run], large: Mapping[str, Run]) -> Measurement:
    """Return the metrics of the runs of both accounts, which are given by the names of their cases."""
    metrics: dict[str, float] = {}
    details: dict[str, Mapping[str, float]] = {}
    for name in usual:
        for size, runs in (("usual", usual), ("large", large)):
            if run := runs.get(name):
                metrics[f"{size}_{name}_statements"] = run.shapes.total()
                metrics[f"{size}_{name}_cpu_seconds"] = run.cpu_seconds
                metrics[f"{size}_{name}_mib"] = run.mib
                details[f"{size}_{name}_statements"] = dict(run.shapes.most_common(_SHOWN_SHAPES))
                if run.adoption:
                    metrics[f"{size}_adoption_statements"] = run.adoption.shapes.total()
                    metrics[f"{size}_adoption_controller_mib"] = run.adoption.controller_mib
    if "plan_rules" in large:
        metrics["large_plan_cpu_seconds"] = large["plan_rules"].cpu_seconds
    for metric, prefixes in _CPU_RATIOS.items():
        dividend, divisor = (metrics.get(f"{prefix}_cpu_seconds") for prefix in prefixes)
        if dividend and divisor:
            metrics[metric] = dividend / divisor
    for metric, by_case in _growth(usual, large).items():
        if by_case:
            metrics[metric] = max(by_case.values())
            details[metric] = dict(sorted(by_case.items(), key=lambda item: -item[1])[:5])
    return Measurement(metrics, details)


def _growth(usual: Mapping[str, Run], large: Mapping[str, Run]) -> dict[str, dict[str, float]]:
    names = [name for name in large if not CASES[name].is_released]
    return {
        "statements_growth": {
            name: _unforced(large[name].shapes) / max(_unforced(usual[name].shapes), 1) for name in names
        },
        "cpu_growth": {name: large[name].cpu_seconds / usual[name].cpu_seconds for name in names},
        "memory_growth": {name: large[name].mib / usual[name].mib for name in names},
    }


def _unforced(shapes: Counter[str]) -> int:
    return sum(count for shape, count in shapes.items() if not _FORCED.match(shape))
