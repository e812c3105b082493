"""What this process has written, but the kernel hasn't delivered.

While the network is cut the kernel keeps a statement and sends it again and again, also after its socket was closed.
It would arrive when the network is back, and another member has long taken over. Snowflake's driver doesn't hand out
its sockets, so they are looked for among the files of the process.
"""

from __future__ import annotations

import ctypes
import fcntl
import os
import socket
import termios
from contextlib import suppress
from pathlib import Path

_NO_ADDRESS = bytes(16)
"""A `sockaddr` of the family AF_UNSPEC: to connect to it ends a connection, and discards what is queued. Source:
connect(2) of Linux. Python's sockets take no such address."""


def reset_unacknowledged() -> None:
    """Reset each TCP connection that holds data which its peer hasn't acknowledged; its user gets an error."""
    for file in Path("/dev/fd").iterdir():
        # It is no connection, or another thread has just closed it.
        with suppress(OSError):
            descriptor = os.dup(int(file.name))
            try:
                if _is_tcp(descriptor) and any(fcntl.ioctl(descriptor, termios.TIOCOUTQ, bytes(4))):
                    ctypes.CDLL(None).connect(descriptor, _NO_ADDRESS, len(_NO_ADDRESS))
            finally:
                os.close(descriptor)


def _is_tcp(descriptor: int) -> bool:
    borrowed = socket.socket(fileno=descriptor)
    borrowed.detach()
    return borrowed.proto == socket.IPPROTO_TCP
