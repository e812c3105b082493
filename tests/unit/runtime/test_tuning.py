"""What a controller's process asks for as it starts."""

from __future__ import annotations

import subprocess
import sys

PROGRAM = """
import resource, socket
from freehold_controllers.runtime.tuning import tune
resource.setrlimit(resource.RLIMIT_NOFILE, (64, 512))
tune()
watches = [socket.socket() for _ in range(400)]
"""


def test_a_process_may_have_more_connections_than_its_container_begins_with() -> None:
    subprocess.run([sys.executable, "-c", PROGRAM], check=True)
