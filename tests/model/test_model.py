"""Runs the model test in-process and through the real driver. The runs are deterministic and vary with MODEL_SEED."""

from __future__ import annotations

import os
from collections.abc import Collection
from functools import partial
from pathlib import Path

import hypothesis
from hypothesis.stateful import RuleBasedStateMachine, run_state_machine_as_test

from tests.harness.endpoint import Endpoint
from tests.model.endpoint import SEED as ACCOUNT
from tests.model.endpoint import Remote
from tests.model.machine import Machine

RUNS = int(os.environ.get("MODEL_RUNS", "150"))
STEPS = 25
SEED = os.environ.get("MODEL_SEED")


def run(
    machine: type[RuleBasedStateMachine], runs: int, phases: Collection[hypothesis.Phase] = tuple(hypothesis.Phase)
) -> None:
    """Run a state machine `runs` times. The default phases include shrinking a failing run."""
    settings = hypothesis.settings(
        max_examples=runs,
        stateful_step_count=STEPS,
        derandomize=SEED is None,
        # Failing examples become regression tests, so no example database is needed.
        database=None,
        phases=phases,
        deadline=None,
        print_blob=False,
        report_multiple_bugs=False,
        suppress_health_check=list(hypothesis.HealthCheck),
    )
    seeded = machine if SEED is None else hypothesis.seed(int(SEED))(machine)
    run_state_machine_as_test(seeded, settings=settings)


def test_only_owned_objects_change_and_state_converges() -> None:
    run(Machine, RUNS)


def test_invariants_hold_through_real_driver(tmp_path: Path) -> None:
    endpoint = Endpoint(tmp_path, ACCOUNT)

    class Wired(Machine):
        account = partial(Remote, endpoint)

    try:
        run(Wired, max(RUNS // 30, 1))
    finally:
        endpoint.stop()
