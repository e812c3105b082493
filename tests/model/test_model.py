"""Runs the model test in-process and through the real driver. The runs are deterministic and vary with MODEL_SEED."""

from __future__ import annotations

import os
from collections.abc import Collection
from functools import partial
from pathlib import Path

import hypothesis
from hypothesis.stateful import RuleBasedStateMachine, run_state_machine_as_test

from tests.harness.endpoint import EmulatorProcess
from tests.model.endpoint import REMOTE_SEED as ACCOUNT
from tests.model.endpoint import RemoteAccount
from tests.model.machine import ReconcilerMachine

RUNS = int(os.environ.get("MODEL_RUNS", "150"))
STEPS_PER_RUN = 25
MODEL_SEED = os.environ.get("MODEL_SEED")


def run_machine(
    machine: type[RuleBasedStateMachine], runs: int, phases: Collection[hypothesis.Phase] = tuple(hypothesis.Phase)
) -> None:
    """Run a state machine `runs` times. The default phases include shrinking a failing run."""
    settings = hypothesis.settings(
        max_examples=runs,
        stateful_step_count=STEPS_PER_RUN,
        derandomize=MODEL_SEED is None,
        # Failing examples become regression tests, so no example database is needed.
        database=None,
        phases=phases,
        deadline=None,
        print_blob=False,
        report_multiple_bugs=False,
        suppress_health_check=list(hypothesis.HealthCheck),
    )
    seeded = machine if MODEL_SEED is None else hypothesis.seed(int(MODEL_SEED))(machine)
    run_state_machine_as_test(seeded, settings=settings)


def test_only_owned_objects_change_and_state_converges() -> None:
    run_machine(ReconcilerMachine, RUNS)


def test_invariants_hold_through_real_driver(tmp_path: Path) -> None:
    emulator = EmulatorProcess(tmp_path, ACCOUNT)

    class RemoteMachine(ReconcilerMachine):
        account = partial(RemoteAccount, emulator)

    try:
        run_machine(RemoteMachine, max(RUNS // 30, 1))
    finally:
        emulator.stop()
