"""Tests that data still queued in the kernel is discarded when the Lease is lost."""

import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress

import pytest

Ends = tuple[socket.socket, socket.socket]


@pytest.fixture
def ends() -> Iterator[Ends]:
    """Yield the client and server sockets of one connection."""
    with (
        socket.create_server(("127.0.0.1", 0)) as server,
        socket.create_connection(server.getsockname()) as ours,
        server.accept()[0] as theirs,
    ):
        theirs.settimeout(60)
        yield ours, theirs


def reset(ours: socket.socket) -> None:
    """Run the reset in a subprocess that has no other connection."""
    program = "from freehold_controllers.runtime import connections; connections.reset_unacknowledged()"
    subprocess.run((sys.executable, "-c", program), pass_fds=[ours.fileno()], check=True)


def test_queued_data_is_not_delivered(ends: Ends) -> None:
    ours, theirs = ends
    written = received = 0
    with suppress(BlockingIOError):
        while True:
            written += ours.send(bytes(2**16), socket.MSG_DONTWAIT)
    reset(ours)
    ours.close()
    with suppress(ConnectionResetError):
        while data := theirs.recv(2**20):
            received += len(data)
    assert received < written


def test_idle_connection_stays_open(ends: Ends) -> None:
    ours, theirs = ends
    reset(ours)
    ours.send(b"?")
    assert theirs.recv(1) == b"?"
