"""Repeats a history in each spelling, and prints the statements and conditions."""

from __future__ import annotations

from functools import partial

from tests.reliability.model.estate.replay import run_command
from tests.reliability.model.spellings.history import play

if __name__ == "__main__":
    run_command(partial(play, trace=print))
