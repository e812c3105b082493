"""Real servers that tests share. Each test uses its own namespace, databases and roles."""

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import cache

import pytest

from freehold_devstack.cluster.controlplane import ControlPlane
from tests.harness.processes.control_plane import namespace, run_with_crds
from tests.harness.processes.postgres import MAJOR_VERSIONS, NEWEST, PostgresServer, run_postgres

__all__ = ["namespace"]


@pytest.fixture(scope="package")
def control_plane() -> Iterator[ControlPlane]:
    with run_with_crds("postgres.*.yaml") as started:
        yield started


@pytest.fixture(scope="session")
def shared_server() -> Iterator[Callable[[int], PostgresServer]]:
    """A function that returns the server of a major version, and starts it on first use."""
    with ExitStack() as stack:
        yield cache(lambda major: stack.enter_context(run_postgres(major=major)))


@pytest.fixture(scope="module", params=MAJOR_VERSIONS, ids="postgres{}".format)
def major(request: pytest.FixtureRequest) -> int:
    """Runs a test once with the oldest and once with the newest supported major version."""
    return int(request.param)


@pytest.fixture(scope="module")
def each_postgres(shared_server: Callable[[int], PostgresServer], major: int) -> PostgresServer:
    """The server of each major version, for behavior that can depend on the version."""
    return shared_server(major)


@pytest.fixture(scope="session")
def postgres(shared_server: Callable[[int], PostgresServer]) -> PostgresServer:
    """The server of the newest major version."""
    return shared_server(NEWEST)
