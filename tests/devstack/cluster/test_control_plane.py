"""Tests that the control-plane tier behaves like real Kubernetes and cleans up after itself."""

from __future__ import annotations

import json
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import pytest

from freehold_devstack.base import cache
from freehold_devstack.base.errors import AlreadyRunningError
from freehold_devstack.base.processes import ProcessId, wait_until
from freehold_devstack.build import conda
from freehold_devstack.cluster.controlplane import ControlPlane
from freehold_devstack.cluster.state import InstanceState
from tests.harness.paths import ROOT
from tests.harness.processes.control_plane import namespace

__all__ = ["namespace"]

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def control_plane() -> Iterator[ControlPlane]:
    with ControlPlane() as started:
        yield started


def apply(control_plane: ControlPlane, namespace: str, *manifests: dict[str, object]) -> None:
    listed = {"apiVersion": "v1", "kind": "List", "items": list(manifests)}
    control_plane.kubectl("apply", "--namespace", namespace, "-f", "-", input=json.dumps(listed))


def cert_manager_manifest(kind: str, name: str, spec: dict[str, object]) -> dict[str, object]:
    return {"apiVersion": "cert-manager.io/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}


def processes(name: str) -> dict[str, ProcessId]:
    """Return an instance's processes by component."""
    state = InstanceState(name)
    record = state.record()
    assert record is not None
    running = {component.name: state.process(component.name) for component in state.components()}
    return {"supervisor": record.supervisor} | {name: process for name, process in running.items() if process}


def wait_for_exit(ids: dict[str, ProcessId]) -> None:
    wait_until(lambda: not any(process.alive for process in ids.values()), 20, f"{', '.join(ids)} to exit")


@pytest.fixture
def owned() -> Iterator[tuple[str, subprocess.Popen[str]]]:
    """Start a control plane from a subprocess. Return its name and the subprocess."""
    program = (
        "import sys; from freehold_devstack.cluster.controlplane import ControlPlane\n"
        "with ControlPlane() as own: print(own.name, flush=True); sys.stdin.read()"
    )
    with subprocess.Popen(
        (sys.executable, "-c", program),
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        text=True,
    ) as process:
        assert process.stdout
        name = process.stdout.readline().strip()
        yield name, process
        process.kill()
    ControlPlane(name).stop()


@pytest.fixture(scope="module")
def from_source() -> Iterator[ControlPlane]:
    """Start a control plane with the newest Kubernetes and cert-manager."""
    with ControlPlane(from_source=True) as started:
        yield started


def server_version(control_plane: ControlPlane) -> str:
    return str(json.loads(control_plane.kubectl("version", "--output=json").stdout)["serverVersion"]["gitVersion"])


def test_prebuilt_api_server_version_matches_lock_file(control_plane: ControlPlane) -> None:
    assert f"/kubernetes-server-{server_version(control_plane).removeprefix('v')}-" in conda.LOCK_FILE.read_text()


@pytest.mark.go
def test_built_api_server_version_matches_go_mod(from_source: ControlPlane) -> None:
    go_mod = ROOT / "devstack/kubernetes/go.mod"
    assert f"k8s.io/kubernetes {server_version(from_source)}\n" in go_mod.read_text()


def test_rbac_is_enforced_for_service_accounts(control_plane: ControlPlane, namespace: str) -> None:
    control_plane.kubectl("create", "serviceaccount", "reader", "--namespace", namespace)
    control_plane.kubectl(
        *("create", "rolebinding", "reader", "--namespace", namespace),
        *("--clusterrole=view", f"--serviceaccount={namespace}:reader"),
    )
    kubeconfig = f"--kubeconfig={control_plane.kubeconfig_for(namespace, 'reader')}"

    def may_list(resource: str) -> bool:
        return control_plane.kubectl(kubeconfig, "get", resource, check=False).returncode == 0

    wait_until(lambda: may_list("configmaps"), 20, "the grant to take effect")  # the authorizer's cache may lag
    result = control_plane.kubectl(kubeconfig, "get", "secrets", check=False)
    assert result.returncode == 1
    assert f'User "system:serviceaccount:{namespace}:reader" cannot list resource "secrets"' in result.stderr


def test_failed_command_includes_kubectl_stderr(control_plane: ControlPlane) -> None:
    with pytest.raises(subprocess.CalledProcessError) as caught:
        control_plane.kubectl("get", "namespace", "absent")
    assert caught.value.__notes__ == ['Error from server (NotFound): namespaces "absent" not found']


@pytest.mark.go
def test_cert_manager_issues_certificate_from_self_signed_ca(from_source: ControlPlane, tmp_path: Path) -> None:
    control_plane, namespace = from_source, "default"
    apply(
        control_plane,
        namespace,
        cert_manager_manifest("Issuer", "root", {"selfSigned": {}}),
        cert_manager_manifest(
            "Certificate",
            "ca",
            {"isCA": True, "commonName": "ca", "secretName": "ca", "issuerRef": {"name": "root"}},
        ),
        cert_manager_manifest("Issuer", "ca", {"ca": {"secretName": "ca"}}),
        cert_manager_manifest(
            "Certificate", "leaf", {"dnsNames": ["a.example"], "secretName": "leaf", "issuerRef": {"name": "ca"}}
        ),
    )
    control_plane.kubectl(
        "wait", "certificate/leaf", "--for=condition=Ready", "--timeout=30s", "--namespace", namespace
    )
    for key, name in (("ca.crt", "ca.pem"), ("tls.crt", "leaf.pem")):
        path = f"jsonpath={{.data.{key.replace('.', chr(92) + '.')}}}"
        encoded = control_plane.kubectl("get", "secret", "leaf", "--namespace", namespace, "-o", path).stdout
        decoded = subprocess.run(("base64", "-d"), input=encoded, capture_output=True, text=True, check=True).stdout
        (tmp_path / name).write_text(decoded)
    subprocess.run(("openssl", "verify", "-CAfile", tmp_path / "ca.pem", tmp_path / "leaf.pem"), check=True)


@pytest.mark.go
def test_cert_manager_webhook_rejects_invalid_issuer(from_source: ControlPlane) -> None:
    bad = cert_manager_manifest("Issuer", "both", {"selfSigned": {}, "ca": {"secretName": "x"}})
    result = from_source.kubectl("create", "-f", "-", input=json.dumps(bad), check=False)
    assert result.returncode == 1
    assert 'admission webhook "webhook.cert-manager.io" denied the request' in result.stderr


def test_namespace_with_contents_can_be_deleted(control_plane: ControlPlane) -> None:
    control_plane.kubectl("create", "namespace", "short-lived")
    control_plane.kubectl("create", "configmap", "content", "--namespace", "short-lived")
    control_plane.kubectl("delete", "namespace", "short-lived", "--timeout=30s")


def test_second_instance_is_isolated_and_survives_api_server_restart(
    control_plane: ControlPlane,
) -> None:
    with ControlPlane() as second:
        second.kubectl("create", "configmap", "kept")
        assert control_plane.kubectl("get", "configmap", "kept", check=False).returncode == 1
        second.stop_apiserver()
        assert "refused" in second.kubectl("get", "configmap", "kept", check=False).stderr
        second.start_apiserver()
        assert second.kubectl("get", "configmap", "kept").returncode == 0
        ids = processes(second.name)
    wait_for_exit(ids)
    assert not second.state.directory.exists()


def test_instance_is_not_started_twice(control_plane: ControlPlane) -> None:
    assert not ControlPlane(control_plane.name).ensure_started()
    with pytest.raises(AlreadyRunningError, match=control_plane.name):
        ControlPlane(control_plane.name).start()


def test_starting_instance_blocks_only_its_own_callers() -> None:
    first = ControlPlane()
    with ThreadPoolExecutor(1) as pool, ExitStack() as cleanup:
        cleanup.callback(first.stop)
        started = pool.submit(first.ensure_started)
        wait_until(lambda: first.state.process("etcd") is not None, 60, "etcd to start")
        etcd = processes(first.name)["etcd"]
        etcd.signal(signal.SIGSTOP)
        with cache.locked("instances"):
            assert not started.done()
        etcd.signal(signal.SIGCONT)
        assert not ControlPlane(first.name).ensure_started()
        assert first.ready
        assert started.result()


def test_killing_owner_removes_processes_and_state(owned: tuple[str, subprocess.Popen[str]]) -> None:
    name, owner = owned
    ids = processes(name)
    assert set(ids) == {"supervisor", "etcd", "kube-apiserver", "kube-controller-manager"}
    owner.kill()
    wait_for_exit(ids)
    wait_until(lambda: not InstanceState(name).directory.exists(), 20, "the instance state to be removed")


def test_killing_supervisor_stops_all_processes(owned: tuple[str, subprocess.Popen[str]]) -> None:
    name, _ = owned
    ids = processes(name)
    ids["supervisor"].signal(signal.SIGKILL)
    wait_for_exit(ids)
    ControlPlane(name).stop()
    assert not InstanceState(name).directory.exists()
