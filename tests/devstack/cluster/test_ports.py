"""Tests that a port is allocated to one process at a time."""

from __future__ import annotations

import socket
import subprocess
import sys
from pathlib import Path

import pytest

from freehold_devstack.base import ports
from freehold_devstack.base.errors import StartError
from freehold_devstack.base.ports import free_ports
from freehold_devstack.cluster.controlplane import prebuilt_binaries
from freehold_devstack.cluster.supervisor import exit_error


@pytest.mark.skipif(sys.platform != "linux", reason="only on Linux do the ports stay bound")
def test_allocated_port_is_reserved_but_can_be_listened_on() -> None:
    (port,) = free_ports(1)
    with socket.socket() as other, pytest.raises(OSError, match="in use"):
        other.bind(("", port))
    for _ in range(2):
        with socket.create_server(("", port)):
            pass


def test_used_ports_are_skipped_and_full_range_suggests_remedy(monkeypatch: pytest.MonkeyPatch) -> None:
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = taken.getsockname()[1]
        monkeypatch.setattr(ports, "MIN_RANGE_SIZE", 1)
        monkeypatch.setenv("DEVSTACK_PORTS", f"{port}-{port}")
        with pytest.raises(
            StartError, match=f"in {port}-{port}, but only 0 are free\nstop the programs .* DEVSTACK_PORTS"
        ):
            free_ports(1)


@pytest.mark.parametrize(
    ("value", "message"),
    [("many", "is not a range of ports\nuse the format"), ("20000-20001", "has too few ports\nchoose a range")],
)
def test_invalid_range_is_rejected(monkeypatch: pytest.MonkeyPatch, value: str, message: str) -> None:
    monkeypatch.setenv("DEVSTACK_PORTS", value)
    with pytest.raises(StartError, match=f"DEVSTACK_PORTS={value} {message}"):
        free_ports(1)


def test_port_conflict_at_startup_names_port(tmp_path: Path) -> None:
    log = tmp_path / "etcd.log"
    with socket.create_server(("127.0.0.1", 0)) as taken, log.open("w") as output:
        port = taken.getsockname()[1]
        command = (prebuilt_binaries().path("etcd"), f"--listen-peer-urls=http://127.0.0.1:{port}")
        code = subprocess.run(command, cwd=tmp_path, stderr=output, timeout=60, check=False).returncode
    assert str(exit_error("etcd", code, log)).startswith(f"etcd cannot listen on port {port}: the port is in use")
