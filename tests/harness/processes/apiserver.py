"""Helpers for a real API server: denial messages and request counts."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Collection

from freehold_devstack.cluster.api import ApiError
from freehold_devstack.cluster.controlplane import ControlPlane

WRITE_VERBS = ("POST", "PUT", "PATCH", "APPLY", "DELETE")

_REQUEST = re.compile(r"apiserver_request_total{(?P<labels>[^}]*)} (?P<count>\S+)")


def denial_message(request: Callable[[], object]) -> str:
    """Send a request, and return the API server's denial message, or "" if it was accepted."""
    try:
        request()
    except ApiError as error:
        return error.message
    return ""


def count_requests(control_plane: ControlPlane, resources: Collection[str]) -> Counter[str]:
    """Count the requests of all clients so far by verb (GET, LIST, WATCH, POST, ...).

    Args:
        resources: Plural names of the resource types to count.
    """
    counts: Counter[str] = Counter()
    for match in _REQUEST.finditer(control_plane.api.request("GET", "/metrics").data.decode()):
        labels = dict(re.findall(r'(\w+)="([^"]*)"', match["labels"]))
        if labels["resource"] in resources:
            counts[labels["verb"]] += int(float(match["count"]))
    return counts
