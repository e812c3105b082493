"""A GitHub API for each test."""

from collections.abc import Iterator
from threading import Thread

import pytest

from tests.integration.action.github import GitHubApi


@pytest.fixture
def api() -> Iterator[GitHubApi]:
    with GitHubApi() as server:
        thread = Thread(target=server.serve_forever, kwargs={"poll_interval": 0.02})
        thread.start()
        yield server
        server.shutdown()
        thread.join()
