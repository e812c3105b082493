"""Tests that the process node maps a pod to a local command and rejects pods that need a container."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from freehold_devstack.cluster.process_node import PROGRAMS, UnsupportedPodError, check_supported, local_command


def pod(volume: dict[str, Any] | None = None, **fields: object) -> dict[str, Any]:
    container = {"command": ["freehold-webhook"], "volumeMounts": [{"name": "data", "mountPath": "/data"}], **fields}
    volumes = [{"name": "data", **(volume or {"emptyDir": {}})}]
    return {
        "metadata": {"name": "first", "namespace": "freehold-system"},
        "spec": {"containers": [container], "volumes": volumes},
    }


def test_only_ports_paths_and_variables_are_replaced() -> None:
    arguments = ["--port=9443", "--workers=9443", "--folder=/data/a", "--other=/database", "--identity=$(POD)"]
    variables = [
        {"name": "HOME", "value": "/data"},
        {"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
    ]
    command, environment = local_command(pod(args=arguments, env=variables), Path("/volumes"), {9443: 20000})
    assert command == [
        *(str(PROGRAMS / "freehold-webhook"), "--port=20000", "--workers=9443", "--folder=/volumes/data/a"),
        *("--other=/database", "--identity=first", "--bind-address=127.0.0.1"),
    ]
    assert environment == {"HOME": "/volumes/data", "POD": "first"}


@pytest.mark.parametrize(
    ("manifest", "reason"),
    [
        (pod() | {"metadata": {"name": "first", "namespace": "team"}}, "not in the namespace freehold-system"),
        (pod(command=["python"]), "the command is neither"),
        (pod(command=["/bin/sh"]), "the command is neither"),
        (pod(command=["freehold-absent"]), "the command is neither"),
        (pod({"secret": {"secretName": "tls"}}), "the volume data is not an emptyDir"),
        (pod(env=[{"name": "KEY", "valueFrom": {"secretKeyRef": {}}}]), "the variable KEY has a valueFrom"),
    ],
)
def test_pod_that_needs_container_is_rejected(manifest: dict[str, Any], reason: str) -> None:
    with pytest.raises(UnsupportedPodError, match=reason):
        check_supported(manifest)
