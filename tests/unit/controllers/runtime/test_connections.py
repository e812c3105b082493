"""Tests that data still queued in the kernel is discarded when the Lease is lost."""

import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress

import pytest

SocketPair = tuple[socket.socket, socket.socket]


@pytest.fixture
def sockets() -> Iterator[SocketPair]:
    """Yield the client and server sockets of one connection."""
    with (
        socket.create_server(("127.0.0.1", 0)) as server,
        socket.create_connection(server.getsockname()) as client,
        server.accept()[0] as peer,
    ):
        peer.settimeout(60)
        yield client, peer


def reset(client: socket.socket) -> None:
    """Run the reset in a subprocess that has no other connection."""
    program = "from freehold_controllers.runtime import manager; manager.reset_unacknowledged_connections()"
    subprocess.run((sys.executable, "-c", program), pass_fds=[client.fileno()], check=True)


@pytest.mark.slow
def test_queued_data_is_not_delivered(sockets: SocketPair) -> None:
    client, peer = sockets
    written = received = 0
    with suppress(BlockingIOError):
        while True:
            written += client.send(bytes(2**16), socket.MSG_DONTWAIT)
    reset(client)
    client.close()
    with suppress(ConnectionResetError):
        while data := peer.recv(2**20):
            received += len(data)
    assert received < written


@pytest.mark.slow
def test_idle_connection_stays_open(sockets: SocketPair) -> None:
    client, peer = sockets
    reset(client)
    client.send(b"?")
    assert peer.recv(1) == b"?"
