from __future__ import annotations

import ctypes
import fcntl
import os
import socket
import termios
from contextlib import suppress
from pathlib import Path

_AF_UNSPEC_ADDRESS = bytes(16)
"""An AF_UNSPEC `sockaddr`. Connecting to it resets a connection and discards queued data (Linux connect(2)). Python's
socket API does not accept this address.
"""


def reset_unacknowledged_connections() -> None:
    """Reset every TCP connection that has unacknowledged data. Users of these connections get an error.

    During a network partition the kernel keeps retransmitting a statement, even after its socket is closed. The
    statement could then arrive long after another replica has taken over. The Snowflake driver does not expose its
    sockets, so this function scans the open file descriptors.
    """
    for file in Path("/dev/fd").iterdir():
        # The descriptor is not a socket, or another thread just closed it.
        with suppress(OSError):
            descriptor = os.dup(int(file.name))
            try:
                if _is_tcp(descriptor) and any(fcntl.ioctl(descriptor, termios.TIOCOUTQ, bytes(4))):
                    ctypes.CDLL(None).connect(descriptor, _AF_UNSPEC_ADDRESS, len(_AF_UNSPEC_ADDRESS))
            finally:
                os.close(descriptor)


def _is_tcp(descriptor: int) -> bool:
    borrowed = socket.socket(fileno=descriptor)
    borrowed.detach()
    return borrowed.proto == socket.IPPROTO_TCP
