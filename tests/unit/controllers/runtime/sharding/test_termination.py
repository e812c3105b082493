"""Tests of the proof that a replica has terminated."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from freehold.kube.objects import Object
from freehold_controllers.runtime.sharding.termination import (
    terminated_replicas,
    termination_message,
    trim_pod,
    write_termination_message,
)

REPLICA = "pod_0123abcd"
MESSAGE = termination_message(REPLICA)
RUNNING: dict[str, Any] = {"running": {}}


def terminated(message: str = MESSAGE, reason: str = "Error") -> dict[str, Any]:
    return {"terminated": {"exitCode": 137, "reason": reason, "message": message}}


def containers(state: dict[str, Any], last: dict[str, Any] | None = None) -> dict[str, Any]:
    return {"containerStatuses": [{"state": state, "lastState": last or {}}]}


CASES = {
    "killed": (containers(terminated()), True),
    "out of memory": (containers(terminated(reason="OOMKilled")), True),
    "restarted": (containers(RUNNING, terminated()), True),
    "in backoff": (containers({"waiting": {}}, terminated()), True),
    "after a message of the runtime": (containers(terminated(f"signal: {MESSAGE}")), True),
    "running": (containers(RUNNING), False),
    "no status": ({}, False),
    "earlier container": (containers(RUNNING, terminated(termination_message("pod_ffffffff"))), False),
    "no message": (containers({"terminated": {"exitCode": 137}}), False),
    "truncated message": (containers(terminated(MESSAGE[:-1])), False),
    "lost by the kubelet": (containers(terminated(reason="ContainerStatusUnknown")), False),
    "lost by the runtime": (containers(terminated(reason="Unknown")), False),
    "evicted": ({"phase": "Failed", "reason": "Evicted", **containers(RUNNING)}, False),
    "ephemeral container": ({"ephemeralContainerStatuses": [{"state": terminated()}]}, False),
}


@pytest.mark.parametrize(("status", "proof"), CASES.values(), ids=CASES)
@pytest.mark.parametrize("name", ["pod", "po", "od", "p.d"])
def test_only_the_termination_message_of_the_replica_is_proof(name: str, status: dict[str, Any], proof: bool) -> None:
    pod = Object({"metadata": {"name": name, "namespace": "n", "uid": "u", "resourceVersion": "1"}, "status": status})
    assert (REPLICA in terminated_replicas(trim_pod(pod))) == (proof and name == "pod")


def test_termination_log_is_not_created_outside_a_pod(tmp_path: Path) -> None:
    assert not write_termination_message(tmp_path / "log", REPLICA)
    assert not (tmp_path / "log").exists()
