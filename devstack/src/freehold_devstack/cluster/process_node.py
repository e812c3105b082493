"""A node that runs Freehold's pods as local processes, without containers or root.

It takes the place of scheduler and kubelet, so the chart is installed unchanged, and `helm upgrade`, `kubectl scale`
and `kubectl logs` work. A pod runs its command from this Python environment, with its service account's token, and
listens on loopback. Images, resource limits, security contexts and liveness probes are ignored.

Kubernetes refuses loopback addresses as endpoints of a Service. Pods therefore get addresses that are reserved for
documentation, and the API server reaches them through this node's HTTP CONNECT proxy, as it would through
Konnectivity. No packet is sent to such an address.
"""

import asyncio
import ipaddress
import os
import re
import shutil
import ssl
import subprocess
import sys
import threading
import time
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime
from http import HTTPStatus
from pathlib import Path
from typing import Any, NoReturn

import urllib3
from aiohttp import web

from freehold_devstack.base import tunnel
from freehold_devstack.base.errors import StartError
from freehold_devstack.base.ports import free_ports, release
from freehold_devstack.base.processes import DIE_WITH_PARENT
from freehold_devstack.cluster.api import ApiError, Manifest
from freehold_devstack.cluster.instance import Instance
from freehold_devstack.cluster.kubernetes import EGRESS_SOCKET, LOOPBACK, RELEASE_NAMESPACE

NAME = "process-node"
"""Name of the Node."""

NODE_ADDRESS, *POD_ADDRESSES = map(str, ipaddress.ip_network("192.0.2.0/24").hosts())
"""TEST-NET-1 of RFC 5737."""

KUBELET_PORT = 10250

PROGRAMS = Path(sys.executable).parent

SYNC_SECONDS = 0.2
"""Interval at which pods are compared with their processes."""

MAX_BACKOFF_SECONDS = 30
"""Maximum delay before a failing process is restarted."""


class UnsupportedPodError(Exception):
    """The pod needs a container runtime. The message gives the reason."""


def check_supported(pod: Manifest) -> None:
    """Check that a pod can run as a local process.

    Raises:
        UnsupportedPodError: The pod is in another namespace, does not run Freehold, or needs a container.
    """
    container, *others = pod["spec"]["containers"]
    program, *_ = _command(container)
    # A pod's arguments and variables can run any code on this machine, so tenants' pods are rejected.
    if pod["metadata"]["namespace"] != RELEASE_NAMESPACE:
        raise UnsupportedPodError(f"the pod is not in the namespace {RELEASE_NAMESPACE}")
    if others or pod["spec"].get("initContainers"):
        raise UnsupportedPodError("the pod has several containers")
    if not re.fullmatch(r"freehold-[a-z]+", program) or not (PROGRAMS / program).exists():
        raise UnsupportedPodError("the command is neither Freehold's webhook nor one of its controllers")
    for volume in pod["spec"].get("volumes", ()):
        if "emptyDir" not in volume and not volume["name"].startswith("kube-api-access-"):
            raise UnsupportedPodError(f"the volume {volume['name']} is not an emptyDir")
    for variable in container.get("env", ()):
        _env_value(variable, pod)


def _command(container: Manifest) -> list[str]:
    return [*container.get("command", [""]), *container.get("args", [])]


def local_command(pod: Manifest, folder: Path, ports: Mapping[int, int]) -> tuple[list[str], dict[str, str]]:
    """Return the command line and environment variables that run a supported pod on this machine.

    Args:
        folder: Holds one folder per volume, named after it.
        ports: The local port for each container port.
    """
    [container] = pod["spec"]["containers"]
    program, *arguments = _command(container)
    mounts = {each["mountPath"]: folder / each["name"] for each in container.get("volumeMounts", ())}

    def local_path(value: str) -> str:
        candidates = (
            local_mount / Path(value).relative_to(path)
            for path, local_mount in mounts.items()
            if Path(value).is_relative_to(path)
        )
        return str(next(candidates, value))

    variables = {each["name"]: local_path(_env_value(each, pod)) for each in container.get("env", ())}

    def local_argument(argument: str) -> str:
        expanded = re.sub(r"\$\((\w+)\)", lambda match: variables.get(match[1], match[0]), argument)
        option, equals, value = expanded.partition("=")
        is_port = option.endswith("port") and value.isdecimal()
        return f"{option}{equals}{ports.get(int(value), value) if is_port else local_path(value)}"

    return [str(PROGRAMS / program), *map(local_argument, arguments), f"--bind-address={LOOPBACK}"], variables


def _env_value(variable: Manifest, pod: Manifest) -> str:
    if "valueFrom" not in variable:
        return str(variable.get("value", ""))
    field = variable["valueFrom"].get("fieldRef", {}).get("fieldPath")
    if field not in ("metadata.name", "metadata.namespace"):
        raise UnsupportedPodError(f"the variable {variable['name']} has a valueFrom other than the pod's name")
    return str(pod["metadata"][field.removeprefix("metadata.")])


class PodProcess:
    """The process of one pod.

    Attributes:
        address: The pod's IP address.
        ports: The local port for each container port.
    """

    def __init__(self, instance: Instance, pod: Manifest, address: str) -> None:
        self._instance = instance
        self._pod = pod
        self._container = pod["spec"]["containers"][0]
        self._folder = instance.state.directory / "pods" / pod["metadata"]["uid"]
        self.address = address
        self.ports: dict[int, int] = {}
        self._process: subprocess.Popen[bytes] | None = None
        self._state: Manifest = {}
        self._starts = 0
        self._ready = False
        self._start_at = self._probe_at = 0.0
        self._kill_at: float | None = None

    def sync(self) -> Manifest:
        """Start the process, or restart it if it has ended, and return the pod's status."""
        if self._process and self._process.poll() is not None:
            self._back_off("CrashLoopBackOff", f"exit code {self._process.returncode}: see `kubectl logs`")
        if self._process is None and time.monotonic() >= self._start_at:
            try:
                self._start()
            except UnsupportedPodError as error:
                remedy = "`make demo-cluster` starts a cluster with containers"
                self._back_off("CreateContainerError", f"this node runs pods as local processes, and {error}; {remedy}")
            except (StartError, OSError, ValueError) as error:
                self._back_off("CreateContainerError", "; ".join(str(error).splitlines()))
        if self._process and time.monotonic() >= self._probe_at:
            self._probe()
        return self._status()

    def terminate(self) -> bool:
        """Send SIGTERM, and SIGKILL after the pod's grace period. Return whether the process has ended."""
        if self._process and self._kill_at is None:
            self._kill_at = time.monotonic() + self._pod["spec"]["terminationGracePeriodSeconds"]
            self._process.terminate()
        if self._process and self._kill_at and time.monotonic() >= self._kill_at:
            self._process.kill()
        return self._process is None or self._process.poll() is not None

    def remove(self) -> None:
        """Kill the process and delete the pod's volumes. Its log stays."""
        if self._process:
            self._process.kill()
            self._process.wait()
        release(self.ports.values())
        shutil.rmtree(self._folder, ignore_errors=True)

    def _start(self) -> None:
        check_supported(self._pod)  # first, so that a rejected pod reserves no ports
        declared = {each["containerPort"] for each in self._container.get("ports", ())}
        self.ports = self.ports or dict(zip(declared, free_ports(len(declared)), strict=True))
        command, variables = local_command(self._pod, self._folder / "volumes", self.ports)
        namespace, spec = self._pod["metadata"]["namespace"], self._pod["spec"]
        for volume in spec.get("volumes", ()):
            (self._folder / "volumes" / volume["name"]).mkdir(parents=True, exist_ok=True)
        self._folder.mkdir(parents=True, exist_ok=True)
        kubeconfig = shutil.copy(self._instance.kubeconfig_for(namespace, spec["serviceAccountName"]), self._folder)
        with log_file(self._instance, namespace, self._pod["metadata"]["name"]).open("ab") as log:
            self._process = subprocess.Popen(
                (*DIE_WITH_PARENT, *command),
                env={"PATH": os.environ["PATH"], "KUBECONFIG": str(kubeconfig), "TMPDIR": str(self._folder)}
                | variables,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
            )
        self._starts += 1
        self._state = {"running": {"startedAt": _now()}}

    def _back_off(self, reason: str, message: str) -> None:
        self._process, self._ready = None, False
        self._state = {"waiting": {"reason": reason, "message": message}}
        self._start_at = time.monotonic() + min(2**self._starts, MAX_BACKOFF_SECONDS)

    def _probe(self) -> None:
        probe = self._container.get("readinessProbe", {})
        if "httpGet" not in probe:
            self._ready = True
            return
        numbers = {each.get("name"): each["containerPort"] for each in self._container.get("ports", ())}
        port = numbers.get(probe["httpGet"]["port"], probe["httpGet"]["port"])
        url = f"http://{LOOPBACK}:{self.ports.get(port, port)}{probe['httpGet']['path']}"
        try:
            self._ready = urllib3.request("GET", url, timeout=1, retries=False).status == HTTPStatus.OK
        except urllib3.exceptions.ReadTimeoutError:
            pass  # a timeout on a busy machine does not change readiness
        except urllib3.exceptions.HTTPError:
            self._ready = False
        self._probe_at = time.monotonic() + probe["periodSeconds"] * self._ready

    def _status(self) -> Manifest:
        conditions = {"PodScheduled": True, "Initialized": True, "ContainersReady": self._ready, "Ready": self._ready}
        container = {
            "name": self._container["name"],
            "image": self._container["image"],
            "imageID": "",
            "ready": self._ready,
            "restartCount": max(self._starts - 1, 0),
            "state": self._state,
        }
        return {
            "phase": "Running" if self._starts else "Pending",
            "podIP": self.address,
            "conditions": [{"type": name, "status": str(is_true)} for name, is_true in conditions.items()],
            "containerStatuses": [container],
        }


def log_file(instance: Instance, namespace: str, pod: str) -> Path:
    """Return the file with a pod's output."""
    return instance.state.log(f"{namespace}_{pod}")


class ProcessNode:
    """The node: binds every pod of the control plane to itself, runs it, and reports its status."""

    def __init__(self, instance: Instance) -> None:
        self._instance = instance
        self._api = instance.api
        self._processes: dict[str, PodProcess] = {}
        self._reported: dict[str, Manifest] = {}

    def run(self) -> NoReturn:
        """Register the node, and sync its pods until the process is killed."""
        loop = asyncio.new_event_loop()
        loop.run_until_complete(self._serve())
        threading.Thread(target=loop.run_forever, daemon=True).start()
        self._register()
        while True:
            with suppress(ConnectionError, ApiError):  # the API server may be restarting
                self._sync(self._api.items("/api/v1/pods"))
            time.sleep(SYNC_SECONDS)

    def _register(self) -> None:
        self._api.apply({"apiVersion": "v1", "kind": "Node", "metadata": {"name": NAME}})
        status = {
            "addresses": [{"type": "InternalIP", "address": NODE_ADDRESS}],
            "daemonEndpoints": {"kubeletEndpoint": {"Port": KUBELET_PORT}},
            "nodeInfo": {"kubeletVersion": self._api.request("GET", "/version").json()["gitVersion"]},
            "conditions": [{"type": "Ready", "status": "True", "message": "pods run as local processes"}],
        }
        self._api.patch(f"/api/v1/nodes/{NAME}/status", {"status": status})
        self._api.patch(f"/api/v1/nodes/{NAME}", {"spec": {"taints": None}})

    def _sync(self, pods: list[dict[str, Any]]) -> None:
        for uid in self._processes.keys() - {pod["metadata"]["uid"] for pod in pods}:
            self._processes.pop(uid).remove()
            self._reported.pop(uid, None)
        for pod in pods:
            try:
                self._sync_pod(pod)
            except Exception as error:  # one failing pod must not stop the node and all other pods
                sys.stderr.write(f"{pod['metadata']['name']}: {error}\n")

    def _sync_pod(self, pod: Manifest) -> None:
        uid, name, namespace = (pod["metadata"][field] for field in ("uid", "name", "namespace"))
        path = self._api.path("v1", "Pod", namespace, name)
        if "nodeName" not in pod["spec"]:
            self._api.request("POST", f"{path}/binding", {"metadata": {"name": name}, "target": {"name": NAME}})
        elif pod["spec"]["nodeName"] != NAME:
            return
        if "deletionTimestamp" in pod["metadata"]:
            if uid not in self._processes or self._processes[uid].terminate():
                self._api.delete(path, gracePeriodSeconds="0")
            return
        if uid not in self._processes:
            used_addresses = {each.address for each in self._processes.values()}
            if (address := next((each for each in POD_ADDRESSES if each not in used_addresses), None)) is None:
                return
            self._processes[uid] = PodProcess(self._instance, pod, address)
        status = self._processes[uid].sync()
        if status != self._reported.get(uid):
            conditions = [each | {"lastTransitionTime": _now()} for each in status["conditions"]]
            self._api.patch(f"{path}/status", {"status": {**status, "conditions": conditions}})
            self._reported[uid] = status

    async def _serve(self) -> None:
        """Start the kubelet's log API, and the proxy through which the API server reaches it and the pods."""
        pki = self._instance.ca.parent
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=self._instance.ca)
        tls.load_cert_chain(pki / "server.crt", pki / "server.key")
        tls.verify_mode = ssl.CERT_REQUIRED
        app = web.Application()
        app.router.add_get("/containerLogs/{namespace}/{pod}/{container}", self._logs)
        app.router.add_route("*", "/{path:.*}", _unsupported)
        runner = web.AppRunner(app, access_log=None, handler_cancellation=True)
        await runner.setup()
        await web.TCPSite(runner, LOOPBACK, 0, ssl_context=tls).start()
        kubelet = {NODE_ADDRESS: {KUBELET_PORT: runner.addresses[0][1]}}

        async def connect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            target = (await reader.readuntil(b"\r\n\r\n")).split()[1].decode()
            address, _, port = target.rpartition(":")
            routes = kubelet | {each.address: each.ports for each in list(self._processes.values())}
            if local := routes.get(address, {}).get(int(port)):
                writer.write(b"HTTP/1.1 200 OK\r\n\r\n")
                await tunnel.relay(reader, writer, (LOOPBACK, local))
            else:
                writer.write(b"HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\n\r\n")
                writer.close()

        await asyncio.start_unix_server(connect, EGRESS_SOCKET)

    async def _logs(self, request: web.Request) -> web.StreamResponse:
        path = log_file(self._instance, request.match_info["namespace"], request.match_info["pod"])
        if not path.exists():
            return web.Response(status=HTTPStatus.BAD_REQUEST, text="the pod has not started")
        response = web.StreamResponse()
        await response.prepare(request)
        with path.open("rb") as log:
            lines = log.readlines()
            skipped = max(len(lines) - int(request.query.get("tailLines", len(lines))), 0)
            await response.write(b"".join(lines[skipped:]))
            while request.query.get("follow") == "true":
                await asyncio.sleep(SYNC_SECONDS)
                await response.write(log.read())
        return response


async def _unsupported(_request: web.Request) -> web.Response:
    message = "pods on this node are local processes: only their logs are available; `make demo-cluster` has containers"
    status = {"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": 400, "message": message}
    return web.json_response(status, status=HTTPStatus.BAD_REQUEST)


def _now() -> str:
    return datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")


if __name__ == "__main__":
    ProcessNode(Instance(sys.argv[1])).run()
