"""Allocation of free TCP ports."""

import atexit
import os
import re
import socket
from collections.abc import Iterable
from secrets import randbelow

from freehold_devstack.errors import StartError

VARIABLE = "DEVSTACK_PORTS"
"""Environment variable with the range of ports to use, as FIRST-LAST."""

DEFAULT_RANGE = "20000-31999"
"""Below the ports that the kernel gives to outgoing connections."""

FEWEST = 50
"""Ports in the smallest range. The demo takes about 20."""

_RESERVED: dict[int, socket.socket] = {}
"""Sockets that are bound to the allocated ports."""


def free_ports(count: int) -> list[int]:
    """Return different ports that are not in use, and that no other caller gets while this process lives.

    They stay bound. A server that sets SO_REUSEADDR can listen there, and other callers find them in use.

    Raises:
        StartError: the range is malformed, or too many of its ports are in use.
    """
    ports, found = _range(), list[int]()
    offset = randbelow(len(ports))
    for index in range(len(ports)):
        if len(found) == count:
            break
        candidate = socket.socket()
        try:
            candidate.bind(("", ports[(offset + index) % len(ports)]))
        except OSError:
            candidate.close()
            continue
        candidate.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        found.append(candidate.getsockname()[1])
        _RESERVED[found[-1]] = candidate
    if len(found) < count:
        release(found)
        raise StartError(
            f"{count} free ports are needed from {ports[0]} to {ports[-1]}, and all but {len(found)} are in use",
            f"stop the programs that use them, or set {VARIABLE} to another range",
        )
    return found


def release(ports: Iterable[int]) -> None:
    """Let other callers have ports that `free_ports` has returned."""
    for port in ports:
        _RESERVED.pop(port).close()


atexit.register(lambda: release(list(_RESERVED)))


def _range() -> range:
    text = os.environ.get(VARIABLE) or DEFAULT_RANGE
    bounds = re.fullmatch(r"(\d+)-(\d+)", text)
    if bounds is None or not 0 < int(bounds[1]) <= int(bounds[2]) < 2**16:
        raise StartError(f"{VARIABLE}={text} is not a range of ports", f"write it as in {VARIABLE}={DEFAULT_RANGE}")
    ports = range(int(bounds[1]), int(bounds[2]) + 1)
    if len(ports) < FEWEST:
        raise StartError(f"{VARIABLE}={text} has too few ports", f"choose a range of at least {FEWEST}")
    return ports
