"""Plays random histories. They are deterministic, and vary with MODEL_SEED."""

from __future__ import annotations

import os
import sys
from collections import Counter
from pathlib import Path
from typing import Any

import pytest

from freehold_cli.commands.apply import parent, progress, sending, writer
from freehold_cli.commands.apply.checkout import Checkout
from tests.reliability.model.apply.world import play

SEED = os.environ.get("MODEL_SEED", "0")
HISTORIES = max(int(os.environ.get("MODEL_RUNS", "0")) // 25, 5)
STEPS = 30
SITUATIONS = (
    *("no record", "own apply", "same commit", "same files", "shallow", "empty plan", "override", "refused"),
    *("killed", "overtaken", "exit code 0", "exit code 1", "exit code 3"),
)
HISTORIES_FOR_ALL_SITUATIONS = 40


def test_applies_write_only_their_plans_and_undo_no_other(tmp_path: Path) -> None:
    reached = Counter[str]()
    for number in range(HISTORIES):
        play(tmp_path / str(number), f"{SEED}/{number}", STEPS, reached)
    sys.stdout.write(f"{dict(reached)}\n")
    expected = SITUATIONS if HISTORIES >= HISTORIES_FOR_ALL_SITUATIONS else ("refused", "exit code 0")
    assert [situation for situation in expected if not reached[situation]] == []


async def _pass(*_: Any) -> None:
    """Check nothing."""


MUTANTS: dict[str, list[tuple[Any, str, Any]]] = {
    "any checkout applies": [(Checkout, "has_apply", lambda *_: True)],
    "an overtaken run goes on": [(sending.Sender, "check_record", _pass)],
    "a pause is taken for done": [(progress, "_waits_for_resume", lambda _: False)],
    "the planned state is not checked": [
        (sending.Sender, "_check", lambda *_: None),
        (sending, "find_changed_since", lambda *_: []),
        (writer, "precondition_of", lambda _: {}),
        (parent, "precondition_of", lambda _: {}),
    ],
}


@pytest.mark.parametrize("mutant", MUTANTS)
def test_mutant_is_found(mutant: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for target, name, value in MUTANTS[mutant]:
        monkeypatch.setattr(target, name, value)

    def play_all() -> None:
        for number in range(HISTORIES_FOR_ALL_SITUATIONS):
            play(tmp_path / str(number), f"mutant/{number}", STEPS, Counter())

    with pytest.raises(AssertionError):
        play_all()
