"""The programs start without unused libraries and without garbage collections during their imports."""

from __future__ import annotations

import pytest

from tests.harness.processes.imports import Invocation, run_in_one_process


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        "freehold kinds",
        "freehold-webhook --help",
        "freehold-account --help",
        "freehold-schema --help",
        "freehold-postgres --help",
        "snowflake-emulator --help",
    ],
)
def test_start_does_no_needless_work(command: str) -> None:
    [outcome] = run_in_one_process([Invocation(command.split())])
    assert outcome.exit_code == 0
    assert outcome.imported("numpy", "kubernetes_asyncio.client.models") == []
    # With Python's default settings there are more than 150.
    assert outcome.collections < 50
    # A server must collect garbage regularly again. The webhook has the highest threshold.
    assert 0 < outcome.collection_threshold <= 20_000
