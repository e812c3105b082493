"""Tests for the resource limits that a controller sets at startup."""

from __future__ import annotations

import subprocess
import sys

PROGRAM = """
import resource, socket
from freehold_controllers.runtime.manager import tune_interpreter
resource.setrlimit(resource.RLIMIT_NOFILE, (64, 512))
tune_interpreter()
watches = [socket.socket() for _ in range(400)]
"""


def test_open_file_limit_is_raised() -> None:
    subprocess.run([sys.executable, "-c", PROGRAM], check=True)
