"""Repeats a run of the state machine for commits, and prints its statements and conditions."""

from __future__ import annotations

from functools import partial

from tests.reliability.model.estate.machine import play
from tests.reliability.model.estate.replay import run_command

if __name__ == "__main__":
    run_command(partial(play, trace=print))
