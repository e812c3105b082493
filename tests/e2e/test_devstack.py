"""The cluster tier: nodes run pods, recover from a kill, and leave nothing behind however they are stopped."""

from __future__ import annotations

import json
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from urllib.parse import urlsplit

import pytest
import yaml

from freehold_devstack.base import cgroups
from freehold_devstack.base.processes import ProcessId, wait_until
from freehold_devstack.cluster import images
from freehold_devstack.cluster.cluster import Cluster
from freehold_devstack.cluster.state import InstanceState

IMAGE = "devstack/pause:1"


def pod(name: str, image: str) -> str:
    container = {"name": "only", "image": image, "imagePullPolicy": "Always"}
    spec = {"containers": [container], "terminationGracePeriodSeconds": 1}
    return json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec})


def await_condition(cluster: Cluster, resource: str, condition: str) -> None:
    cluster.kubectl("wait", resource, f"--for=condition={condition}", "--timeout=120s")


def run_pod(cluster: Cluster, name: str, image: str) -> None:
    """Run a pod until it is ready."""
    await_service_account(cluster)
    cluster.kubectl("create", "-f", "-", input=pod(name, image))
    await_condition(cluster, f"pod/{name}", "Ready")


def await_service_account(cluster: Cluster) -> None:
    path = cluster.api.path("v1", "ServiceAccount", name="default")
    wait_until(lambda: cluster.api.get(path) is not None, 60, "the default service account to be created")


class ClusterFootprint:
    """Finds a cluster's processes, control groups and files. Processes are matched by network or cgroup, not name.

    Args:
        state: State of a running cluster.
        networks: Inode numbers of its network namespaces.
    """

    def __init__(self, state: InstanceState, networks: set[int]) -> None:
        self._folder = state.directory
        self._groups = cgroups.root_name(state.directory, "")
        self._networks = networks
        self._initial = self._processes()

    @property
    def programs(self) -> set[str]:
        """Names of the processes that were running initially."""
        return set(self._initial.values())

    def running(self) -> list[str]:
        """Return the names of the initial and newer processes that are still running."""
        return [name for process, name in (self._initial | self._processes()).items() if process.alive]

    def leftovers(self) -> list[object]:
        """Return everything that must not exist after the cluster has stopped."""
        # The groups of other clusters come and go during the search, which `Path.glob` does not tolerate.
        groups = [folder for folder, _, _ in os.walk(cgroups.HIERARCHIES) if self._groups in folder]
        mounts = [line for line in Path("/proc/self/mounts").read_text().splitlines() if str(self._folder) in line]
        return [*self.running(), *groups, *mounts, *self._folder.parent.glob(self._folder.name)]

    def _processes(self) -> dict[ProcessId, str]:
        processes = {}
        for entry in Path("/proc").glob("[0-9]*"):
            try:
                inside = (entry / "ns/net").stat().st_ino in self._networks
                if inside or self._groups in (entry / "cgroup").read_text():
                    processes[ProcessId.from_pid(int(entry.name))] = (entry / "comm").read_text().strip()
            except OSError:  # the process has exited, or even root cannot inspect it
                continue
        return processes


@contextmanager
def record_footprint(cluster: Cluster) -> Iterator[ClusterFootprint]:
    """Record the footprint of a running cluster."""
    with ExitStack() as stack:
        started = [cluster.state.process(component.name) for component in cluster.state.components()]
        processes = [cluster.record.supervisor, *(process for process in started if process)]
        # Keep the namespaces open, so that their inode numbers are not reused.
        files = [stack.enter_context(Path(f"/proc/{process.pid}/ns/net").open("rb")) for process in processes]
        footprint = ClusterFootprint(cluster.state, {os.fstat(file.fileno()).st_ino for file in files})
        assert footprint.programs >= {"etcd", "kubelet", "containerd", "containerd-shim", "kube-proxy", "pause"}
        yield footprint


@pytest.fixture(scope="module")
def cluster() -> Iterator[Cluster]:
    """A one-node cluster for tests that do not change it."""
    with Cluster() as shared:
        yield shared


@pytest.fixture
def owned_cluster() -> Iterator[tuple[Cluster, subprocess.Popen[str]]]:
    """A cluster with a pod, and the separate process that owns it, in its own process group."""
    program = (
        "import signal, sys; from freehold_devstack.cluster.cluster import Cluster\n"
        # Background jobs of a shell script ignore SIGINT, and their children inherit that.
        "signal.signal(signal.SIGINT, signal.default_int_handler)\n"
        "with Cluster() as own: print(own.name, flush=True); sys.stdin.read()"
    )
    with subprocess.Popen(
        (sys.executable, "-c", program),
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        text=True,
        start_new_session=True,
    ) as process:
        assert process.stdout
        cluster = Cluster(process.stdout.readline().strip())
        run_pod(cluster, "running", IMAGE)
        yield cluster, process
        process.kill()
    cluster.stop()


def test_pod_runs_from_image_added_after_start(cluster: Cluster) -> None:
    added = images.pause_image(cluster.binaries, reference="devstack/added-later:1")
    cluster.add_images([added])
    run_pod(cluster, "added", f"registry.example/{added.reference}")


def test_registry_rejects_unknown_tag(cluster: Cluster) -> None:
    await_service_account(cluster)
    cluster.kubectl("create", "-f", "-", input=pod("wrong-tag", "devstack/pause:absent"))
    reason = "jsonpath={.status.containerStatuses[0].state.waiting.reason}"
    wait_until(
        lambda: cluster.kubectl("get", "pod", "wrong-tag", "-o", reason).stdout in ("ErrImagePull", "ImagePullBackOff"),
        120,
        "the pull to fail",
    )


def test_cluster_network_is_reachable_only_after_entering_it(cluster: Cluster) -> None:
    with socket.create_server(("127.0.0.1", 0)) as outside:
        outside_port = outside.getsockname()[1]
        with cluster.enter_network(), socket.create_server((cluster.host_address, 0)) as server:
            inside = server.getsockname()[1]
            socket.create_connection((cluster.host_address, inside)).close()
            with pytest.raises(ConnectionRefusedError):
                socket.create_connection(("127.0.0.1", outside_port))
        socket.create_connection(("127.0.0.1", outside_port)).close()


@pytest.mark.parametrize("user", ["admin", "system:serviceaccount:default:default"])
def test_kubeconfig_uses_loopback_and_works_outside_cluster_network(cluster: Cluster, user: str) -> None:
    await_service_account(cluster)
    kubeconfig = cluster.kubeconfig if user == "admin" else cluster.kubeconfig_for("default", "default")
    (entry,) = yaml.safe_load(kubeconfig.read_text())["clusters"]
    assert urlsplit(entry["cluster"]["server"]).hostname == "127.0.0.1"
    assert not Path("/proc/thread-self/ns/net").samefile(f"/proc/{cluster.record.supervisor.pid}/ns/net")
    command = (cluster.binaries.path("kubectl"), "auth", "whoami", "--output=jsonpath={.status.userInfo.username}")
    environment = cluster.environment | {"KUBECONFIG": str(kubeconfig)}
    result = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert result.stdout == user, result.stderr


def test_killed_node_restarts_and_stop_leaves_nothing_behind() -> None:
    with Cluster(nodes=2) as cluster:
        cluster.kill_node(2)
        await_condition(cluster, "node/node2", "Ready=Unknown")
        cluster.start_node(2)
        await_condition(cluster, "node/node2", "Ready")
        run_pod(cluster, "running", IMAGE)
        with record_footprint(cluster) as footprint:
            cluster.stop()
            assert footprint.leftovers() == []


def test_interrupted_owner_leaves_nothing_behind(owned_cluster: tuple[Cluster, subprocess.Popen[str]]) -> None:
    cluster, owner = owned_cluster
    with record_footprint(cluster) as footprint:
        os.killpg(owner.pid, signal.SIGINT)  # like Ctrl-C
        owner.wait(60)
        assert footprint.leftovers() == []


def test_no_process_survives_killed_supervisor(owned_cluster: tuple[Cluster, subprocess.Popen[str]]) -> None:
    cluster, _ = owned_cluster
    with record_footprint(cluster) as footprint:
        cluster.record.supervisor.signal(signal.SIGKILL)
        wait_until(lambda: footprint.running() == [], 20, "all processes to exit")
        Cluster(cluster.name).stop()
        assert footprint.leftovers() == []
