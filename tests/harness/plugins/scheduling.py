"""Distribution of tests to pytest-xdist workers: in groups that share servers, the longest groups first."""

from __future__ import annotations

from pathlib import PurePosixPath

from xdist.scheduler import LoadScopeScheduling
from xdist.workermanage import WorkerController

CONTROLLERS = "tests/integration/controllers"

PROPERTIES = "tests/reliability/properties"
"""One group, because each worker would otherwise build the schemas and the prerequisites of all kinds."""

SECOND_HALF = ("ownership", "providers")
"""Subfolders of `CONTROLLERS` that form a group with its own control plane, because the folder takes too long for one
worker. The split is fixed, so that a failure that depends on earlier tests can be repeated."""

SHARED_CLUSTER = ("demo", "emulator", "webhook", "whole_platform")
"""Test files of tests/e2e that use the session's cluster. Each other file starts its own clusters."""

SLOW_GROUPS = (
    "tests/smoke/",
    "tests/e2e/test_postgres.py",
    "tests/e2e, shared cluster",
    "tests/e2e/test_release.py",
    "tests/e2e/test_replicas.py",
    "tests/e2e/test_devstack.py",
    "tests/reliability/chaos/",
    CONTROLLERS,
    "tests/integration/guides",
    "tests/integration/chart",
    "tests/integration/runtime",
    "tests/integration/recovery",
    PROPERTIES,
    "tests/integration",
    "tests/reliability/sql_round_trips",
    "tests/devstack/cluster",
    "tests/reliability/model/test_model.py",
    "tests/frozen/test_snowflake.py",
    "tests/devstack/snowflake/sql/test_statements.py",
    "tests/reliability/model",
    "tests/unit/cli/library/planner/test_work.py",
    "tests/unit/controllers/snowflake/managed/objects/rename",
    "tests/unit/controllers/postgres/scenarios",
)
"""Prefixes of the groups that take long, in the order in which they start. All other groups fill the remaining time."""


def group_of(nodeid: str) -> str:
    """Return a test's group: its folder if the tests there share costly servers, and otherwise its file."""
    file = PurePosixPath(nodeid.partition("::")[0])
    if str(file.parent) == "tests/e2e" and file.stem.removeprefix("test_") in SHARED_CLUSTER:
        return "tests/e2e, shared cluster"
    if file.is_relative_to(PROPERTIES):
        return PROPERTIES
    if file.is_relative_to(CONTROLLERS):
        return f"{CONTROLLERS}, second half" if file.parent.name in SECOND_HALF else CONTROLLERS
    if file.is_relative_to("tests/integration") or file.is_relative_to("tests/devstack/cluster"):
        return str(file.parent)
    return str(file)


def rank(group: str) -> int:
    """Return the position of a group in the start order."""
    return next((position for position, prefix in enumerate(SLOW_GROUPS) if group.startswith(prefix)), len(SLOW_GROUPS))


class LongestFirst(LoadScopeScheduling):
    """Runs each group on one worker, and gives a free worker the waiting group of the lowest `rank`.

    It replaces `--dist loadgroup`, whose marks pytest-xdist 3.8 silently loses under pytest 9.2.
    """

    def _split_scope(self, nodeid: str) -> str:
        return group_of(nodeid)

    def _assign_work_unit(self, node: WorkerController) -> None:
        # After each test, pytest-xdist counts the pending tests of all assigned groups. Forget the finished groups.
        assigned = self.assigned_work.get(node, {})
        for group in [group for group, tests in assigned.items() if all(tests.values())]:
            del assigned[group]
        self.workqueue.move_to_end(min(self.workqueue, key=rank), last=False)
        super()._assign_work_unit(node)
