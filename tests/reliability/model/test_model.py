"""Runs the model test in-process and through the real driver. The runs are deterministic and vary with MODEL_SEED."""

from __future__ import annotations

from functools import partial
from pathlib import Path

import pytest

from tests.harness.fakes.clock import virtual_time
from tests.harness.processes.emulator import EmulatorProcess
from tests.reliability.model.machine import OBJECT_RUNS, ReconcilerMachine, run_machine
from tests.reliability.model.remote_account import REMOTE_SEED as ACCOUNT
from tests.reliability.model.remote_account import RemoteAccount


@pytest.fixture
def virtual_clock() -> None:
    """Keep real time in this file, because the driver works in its own threads."""


def test_only_owned_objects_change_and_state_converges() -> None:
    with virtual_time():
        run_machine(ReconcilerMachine, OBJECT_RUNS)


def test_invariants_hold_through_real_driver(tmp_path: Path) -> None:
    emulator = EmulatorProcess(tmp_path, ACCOUNT)

    class RemoteMachine(ReconcilerMachine):
        account = staticmethod(partial(RemoteAccount, emulator))

    try:
        run_machine(RemoteMachine, max(OBJECT_RUNS // 30, 1))
    finally:
        emulator.stop()
