"""Allocation of free TCP ports."""

import atexit
import os
import re
import socket
import sys
from collections.abc import Iterable
from secrets import randbelow

from freehold_devstack.base.errors import StartError

VARIABLE = "DEVSTACK_PORTS"
"""Environment variable with the range of ports to use, as FIRST-LAST."""

DEFAULT_RANGE = "20000-31999"
"""Below the kernel's ephemeral port range."""

MIN_RANGE_SIZE = 50
"""Minimum size of the range. The demo uses about 20 ports."""

_RESERVED: dict[int, socket.socket] = {}
"""Sockets that are bound to the allocated ports."""


def free_ports(count: int) -> list[int]:
    """Reserve distinct free ports until this process exits or releases them.

    The ports stay bound, so other callers skip them. A server that sets SO_REUSEADDR can still listen on them.
    Only Linux allows that. Elsewhere, only this process skips them.

    Raises:
        StartError: The range is malformed, or too many of its ports are in use.
    """
    ports, reserved = _port_range(), list[int]()
    offset = randbelow(len(ports))
    for index in range(len(ports)):
        if len(reserved) == count:
            break
        port = ports[(offset + index) % len(ports)]
        if port in _RESERVED:
            continue
        candidate = socket.socket()
        try:
            candidate.bind(("", port))
        except OSError:
            candidate.close()
            continue
        candidate.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        if sys.platform != "linux":
            candidate.close()
        reserved.append(port)
        _RESERVED[port] = candidate
    if len(reserved) < count:
        release(reserved)
        raise StartError(
            f"{count} free ports are needed in {ports[0]}-{ports[-1]}, but only {len(reserved)} are free",
            f"stop the programs that use them, or set {VARIABLE} to another range",
        )
    return reserved


def release(ports: Iterable[int]) -> None:
    """Release ports that `free_ports` has reserved."""
    for port in ports:
        _RESERVED.pop(port).close()


atexit.register(lambda: release(list(_RESERVED)))


def _port_range() -> range:
    text = os.environ.get(VARIABLE) or DEFAULT_RANGE
    bounds = re.fullmatch(r"(\d+)-(\d+)", text)
    if bounds is None or not 0 < int(bounds[1]) <= int(bounds[2]) < 2**16:
        raise StartError(f"{VARIABLE}={text} is not a range of ports", f"use the format {VARIABLE}={DEFAULT_RANGE}")
    ports = range(int(bounds[1]), int(bounds[2]) + 1)
    if len(ports) < MIN_RANGE_SIZE:
        raise StartError(f"{VARIABLE}={text} has too few ports", f"choose a range of at least {MIN_RANGE_SIZE}")
    return ports
