"""Helpers for a real API server: denial messages and request counts."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Collection

from freehold_devstack.api import ApiError
from freehold_devstack.controlplane import ControlPlane

WRITES = ("POST", "PUT", "PATCH", "APPLY", "DELETE")

_REQUEST = re.compile(r"apiserver_request_total{(?P<labels>[^}]*)} (?P<count>\S+)")


def refusal(request: Callable[[], object]) -> str:
    """Send a request, and return the API server's denial message, or "" if it was accepted."""
    try:
        request()
    except ApiError as error:
        return error.message
    return ""


def requests(control_plane: ControlPlane, resources: Collection[str]) -> Counter[str]:
    """Count the requests of all clients so far by verb (GET, LIST, WATCH, POST, ...).

    Args:
        resources: Plural names of the resource types to count.
    """
    counted: Counter[str] = Counter()
    for found in _REQUEST.finditer(control_plane.api.request("GET", "/metrics").data.decode()):
        labels = dict(re.findall(r'(\w+)="([^"]*)"', found["labels"]))
        if labels["resource"] in resources:
            counted[labels["verb"]] += int(float(found["count"]))
    return counted
