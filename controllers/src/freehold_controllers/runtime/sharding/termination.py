"""Proof, from the status of a Pod, that a replica's container has terminated.

A replica writes its identity to the termination log of its container when it starts. Each start of a container has its
own file, and the kubelet copies it to the Pod status only after the runtime has reported the exit. The message
therefore names exactly one process. A container ID would not: a process can learn it only from the Pod status, which
may still describe the previous container.

Nothing else is proof. A Pod can be deleted, evicted or marked as failed while its processes run on an unreachable node.
See "Determine the Reason for Pod Failure" in the Kubernetes documentation.
"""

from __future__ import annotations

import logging
import re
from pathlib import Path

from freehold.kube.objects import Object

_MESSAGE_PREFIX = "Freehold replica "
_MESSAGE = re.compile(rf"{_MESSAGE_PREFIX}([a-z0-9.-]{{1,253}}_[0-9a-f]{{1,64}})\n")

_UNOBSERVED_REASONS = frozenset({"ContainerStatusUnknown", "Unknown"})
"""Reasons that the kubelet and the runtime report for a container that they lost track of."""

_log = logging.getLogger(__name__)


def termination_message(replica: str) -> str:
    """Return the termination message that names a replica."""
    return f"{_MESSAGE_PREFIX}{replica}\n"


def write_termination_message(file: Path, replica: str) -> bool:
    """Name the replica in its termination log. Return False if that fails, as it does outside a Pod."""
    try:
        # The kubelet creates the file.
        with file.open("r+") as log:
            log.truncate()
            log.write(termination_message(replica))
    except OSError as error:
        _log.info("cannot write %s (%s); after a kill, other replicas wait for the Lease", file, error.strerror)
        return False
    return True


def terminated_replicas(pod: Object | None) -> frozenset[str]:
    """Return the identities of the replicas that ran in a Pod and are proven to have terminated.

    A container chooses its own message. Only identities that begin with the name of the Pod count, so that a
    compromised Pod cannot report the replica of another one.
    """
    if pod is None:
        return frozenset()
    states = (
        container.get(field, {}).get("terminated", {})
        for container in pod.status.get("containerStatuses", ())
        for field in ("state", "lastState")
    )
    return frozenset(
        replica
        for state in states
        if state.get("reason") not in _UNOBSERVED_REASONS
        for replica in _MESSAGE.findall(state.get("message", ""))
        if replica.partition("_")[0] == pod.name
    )


def trim_pod(pod: Object) -> Object:
    """Return the parts of a Pod that the cache and `terminated_replicas` need."""
    metadata = {key: pod.metadata[key] for key in ("name", "namespace", "uid", "resourceVersion")}
    status = {"containerStatuses": pod.status.get("containerStatuses", [])}
    return Object({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": status})
