"""The supervisor process, which starts, reconciles and stops the components of an instance.

It exits on SIGTERM, or when the instance's owner exits. If it dies, the kernel kills its children. On SIGHUP it rereads
the desired components. For the cluster tier, it moves into a new network namespace for the control plane, and forwards
the API server's port from the machine's loopback address.
"""

import ctypes
import json
import math
import os
import re
import signal
import socket
import ssl
import subprocess
import sys
import threading
import urllib.error
import urllib.request
from collections.abc import Callable
from dataclasses import asdict, dataclass, replace
from functools import partial
from pathlib import Path
from queue import SimpleQueue
from typing import NoReturn

from freehold_devstack import pki
from freehold_devstack.base import cgroups, tunnel
from freehold_devstack.base.errors import DevstackError, StartError, log_excerpt, tail
from freehold_devstack.base.ports import VARIABLE as PORTS_VARIABLE
from freehold_devstack.base.ports import free_ports
from freehold_devstack.base.prerequisites import SYSTEM_PATH, Tier
from freehold_devstack.base.processes import DIE_WITH_PARENT, GO_RUNTIME_ENV, ProcessId
from freehold_devstack.base.waiting import wait_with_progress
from freehold_devstack.build.programs import Binaries
from freehold_devstack.cluster import kubernetes
from freehold_devstack.cluster.kubernetes import LOOPBACK, ControlPlaneLayout, ControlPlanePorts
from freehold_devstack.cluster.node import CLONE_NEWNET, HUB, HUB_ADDRESS, REGISTRY_PORT, NodeConfig
from freehold_devstack.cluster.state import Component, InstanceRecord, InstanceState

READY = "ready"
"""The last line that a supervisor prints after a successful start."""

FAILED = "failed"
"""The line that a supervisor prints before an error message."""


@dataclass(frozen=True)
class InstanceConfig:
    """Configuration of the instance that a supervisor starts.

    Attributes:
        run_pods: Whether to add the node that runs Freehold's pods as processes.
        owner: PID whose exit stops the instance. With None, it runs until stopped explicitly.
    """

    name: str
    tier: Tier
    binaries: str
    nodes: int = 0
    run_pods: bool = False
    owner: int | None = None

    def launch(self) -> subprocess.Popen[str]:
        """Start a supervisor in a new session. It prints one line per step, then `READY` or an error."""
        # Drop proxy variables, or the API server would send webhook requests to the proxy. Drop ETCD_ variables,
        # because etcd does not start if one duplicates a flag.
        inherited = {name: value for name, value in os.environ.items() if not re.match(r"(?i).*_proxy$|ETCD_", name)}
        return subprocess.Popen(
            (sys.executable, "-m", "freehold_devstack.cluster.supervisor", json.dumps(asdict(self))),
            env=GO_RUNTIME_ENV | inherited | {"PATH": SYSTEM_PATH},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            start_new_session=True,
        )


class Supervisor:
    """Starts the components of one instance in order, and manages their processes."""

    def __init__(self, config: InstanceConfig, report: Callable[[str], None]) -> None:
        self._config = config
        self._report = report
        self._state = InstanceState(config.name)
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        address = HUB_ADDRESS if config.tier is Tier.CLUSTER else LOOPBACK
        binaries, ports = Binaries(Path(config.binaries)), ControlPlanePorts(*free_ports(5))
        self._layout = ControlPlaneLayout(binaries, self._state.directory, address, ports, config.run_pods)
        self._authority = pki.LocalCA()

    def start(self) -> None:
        """Start all components.

        Raises:
            StartError: A component did not become ready.
        """
        self._state.create()
        record = InstanceRecord(
            tier=self._config.tier,
            supervisor=ProcessId.from_pid(os.getpid()),
            server=self._layout.server,
            binaries=self._config.binaries,
            owner=ProcessId.from_pid(self._config.owner) if self._config.owner else None,
        )
        self._state.save_record(record)  # from here on, the instance can be stopped
        self._report("starting")
        if self._config.tier is Tier.CLUSTER:
            self._isolate_network()
        self._write_credentials()
        self._start_api_server()
        if self._config.run_pods:
            self._add(
                "process-node", (sys.executable, "-m", "freehold_devstack.cluster.process_node", self._config.name)
            )
        with_cert_manager = self._layout.binaries.has_cert_manager
        if with_cert_manager:
            self._start_cert_manager()
        self._start_controllers()
        if with_cert_manager:
            self._wait("cert-manager", self._cert_manager_ready)
        if self._config.run_pods:
            self._wait("process-node", lambda: self._node_ready("process-node"))
        if self._config.tier is Tier.CLUSTER:
            self._start_nodes()
        self._state.save_record(replace(record, ready=True))

    def reconcile(self) -> None:
        """Start and stop components to match their desired state."""
        for component in self._state.components():
            process = self._running.get(component.name)
            if component.wanted and (process is None or process.poll() is not None):
                self._start(component)
            elif process is not None and not component.wanted:
                self._stop(component.name)

    def stop(self) -> None:
        """Kill all components in reverse start order."""
        for name in reversed(list(self._running)):
            self._stop(name)

    def _isolate_network(self) -> None:
        address = (LOOPBACK, self._layout.ports.api_server)
        # A socket stays in the network namespace in which it was opened.
        outside = socket.create_server(address)
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET):
            raise OSError(ctypes.get_errno(), "unshare")
        create_hub()
        threading.Thread(target=tunnel.forward, args=(outside, address), daemon=True).start()

    def _write_credentials(self) -> None:
        layout, authority = self._layout, self._authority
        service_names = ("kubernetes", "kubernetes.default", "kubernetes.default.svc", "localhost")
        pairs = {
            "ca": authority.pair,
            "server": authority.issue(
                "kube-apiserver", names=(*service_names, LOOPBACK, kubernetes.API_SERVICE, layout.address)
            ),
            "etcd": authority.issue("etcd", names=(LOOPBACK,)),
            "front-proxy": authority.issue("front-proxy"),
            "admin": authority.issue("admin", organization="system:masters"),
        }
        for name, pair in pairs.items():
            pair.write(layout.pki, name)
        (layout.pki / "service-account.key").write_bytes(pki.private_pem())
        self._write_kubeconfig(layout.kubeconfig("admin"), pairs["admin"])
        for component in ("kube-controller-manager", "kube-scheduler"):
            self._write_kubeconfig(layout.kubeconfig(component), authority.issue(f"system:{component}"))

    def _write_kubeconfig(self, path: Path, pair: pki.CertificatePair, *, on_node: bool = False) -> None:
        server = self._layout.server_for_nodes if on_node else self._layout.server
        path.write_text(pki.kubeconfig(server, self._authority.pair.certificate, pair))

    def _start_api_server(self) -> None:
        self._add("etcd", self._layout.etcd())
        if self._config.run_pods:
            (self._state.directory / kubernetes.EGRESS_FILE).write_text(json.dumps(kubernetes.EGRESS_CONFIGURATION))
        self._add("kube-apiserver", self._layout.api_server())
        tls_context = ssl.create_default_context(cafile=self._layout.pki / "ca.crt")
        self._wait("kube-apiserver", lambda: responds_ok(f"{self._layout.server}/readyz", tls_context))
        self._report(f"etcd and API server: {self._layout.server}")

    def _start_controllers(self) -> None:
        self._add("kube-controller-manager", self._layout.controller_manager())
        self._wait("kube-controller-manager", self._roles_are_aggregated)
        self._report("controller manager")

    def _start_cert_manager(self) -> None:
        ports = self._layout.ports
        crds = str(self._layout.binaries.cert_manager_crds)
        webhooks = kubernetes.cert_manager_webhooks(ports.cert_manager_webhook)
        self._kubectl("create", "--validate=false", "-f", crds, "-f", "-", manifest=webhooks)
        # `kubectl wait` fails immediately on a CRD that has no conditions yet.
        established = ("wait", "crd", "--all", "--for=condition=Established")
        self._wait("kube-apiserver", lambda: self._try_kubectl(*established).returncode == 0)
        self._add("cert-manager", self._layout.cert_manager())

    def _cert_manager_ready(self) -> bool:
        # The webhook works only after its CA is injected, and only an admitted object proves that.
        issuer = {
            "apiVersion": "cert-manager.io/v1",
            "kind": "ClusterIssuer",
            "metadata": {"name": "probe"},
            "spec": {"selfSigned": {}},
        }
        flags = ("--dry-run=server", "--validate=false")
        return self._try_kubectl("create", *flags, "-f", "-", manifest=issuer).returncode == 0

    def _roles_are_aggregated(self) -> bool:
        # `view`, `edit` and `admin` allow nothing until the controller manager has aggregated them.
        return bool(self._try_kubectl("get", "clusterrole", "view", "-o", "jsonpath={.rules}").stdout)

    def _start_nodes(self) -> None:
        self._add("kube-scheduler", self._layout.scheduler())
        images = str(self._state.directory / "images")
        registry = (sys.executable, "-m", "freehold_devstack.cluster.registry", images, HUB_ADDRESS, str(REGISTRY_PORT))
        self._add("registry", registry)
        binding = ("--clusterrole=system:node-proxier", "--user=system:kube-proxy")
        self._kubectl("create", "clusterrolebinding", "devstack-kube-proxy", *binding)
        nodes = [self._add_node(index) for index in range(1, self._config.nodes + 1)]
        for name in nodes:
            self._wait(name, partial(self._node_ready, name))
            self._report(f"{name} is ready")

    def _add_node(self, index: int) -> str:
        name = f"node{index}"
        directory = self._state.directory / name
        directory.mkdir()
        node = NodeConfig(
            index,
            cgroups.root_name(self._state.directory, name),
            str(directory),
            str(self._state.directory / "volumes"),
            self._config.binaries,
        )
        (directory / "ca.crt").write_bytes(self._authority.pair.certificate)
        kubelet = self._authority.issue(f"system:node:{name}", organization="system:nodes")
        self._write_kubeconfig(directory / "kubelet.kubeconfig", kubelet, on_node=True)
        self._write_kubeconfig(directory / "proxy.kubeconfig", self._authority.issue("system:kube-proxy"), on_node=True)
        self._add(name, node.command(os.getpid()))
        return name

    def _node_ready(self, name: str) -> bool:
        status = 'jsonpath={.status.conditions[?(@.type=="Ready")].status}{.spec.taints}'
        return self._try_kubectl("get", "node", name, "-o", status).stdout == "True"

    def _add(self, name: str, command: tuple[str, ...]) -> None:
        component = Component(name, command)
        self._state.save_component(component)
        self._start(component)

    def _start(self, component: Component) -> None:
        with self._state.log(component.name).open("ab") as log:
            process = subprocess.Popen(
                (*DIE_WITH_PARENT, *component.command),
                cwd=self._state.directory,
                env=GO_RUNTIME_ENV | os.environ | dict(component.environment),
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
            )
        self._running[component.name] = process
        self._state.save_process(component.name, ProcessId.from_pid(process.pid))

    def _stop(self, name: str) -> None:
        process = self._running.pop(name)
        if process.poll() is None:
            ProcessId.from_pid(process.pid).kill()
        process.wait()
        self._state.save_process(name, None)

    def _wait(self, name: str, condition: Callable[[], bool]) -> None:
        log = self._state.log(name)

        def check() -> bool:
            for component, process in self._running.items():
                if (code := process.poll()) is not None:
                    raise exit_error(component, code, self._state.log(component))
            return condition()

        wait_with_progress(self._state.directory, check, f"{name} to be ready", partial(log_excerpt, log))

    def _kubectl(self, *arguments: str, manifest: object = None) -> None:
        result = self._try_kubectl(*arguments, manifest=manifest)
        if result.returncode:
            raise StartError(f"`kubectl {' '.join(arguments)}` failed", result.stderr.strip())

    def _try_kubectl(self, *arguments: str, manifest: object = None) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            (self._layout.binaries.path("kubectl"), f"--kubeconfig={self._layout.kubeconfig('admin')}", *arguments),
            input=json.dumps(manifest),
            env=GO_RUNTIME_ENV | os.environ | {"KUBECACHEDIR": str(self._state.directory / "kubectl")},
            capture_output=True,
            text=True,
            check=False,
        )


def exit_error(component: str, code: int, log: Path) -> StartError:
    """Return the error for a component that exited during startup."""
    if port_conflict := re.search(r":(\d+): bind: address already in use", tail(log)):
        return StartError(
            f"{component} cannot listen on port {port_conflict[1]}: the port is in use",
            f"run this again to use other ports, or set {PORTS_VARIABLE} to a free range such as 33000-33999",
        )
    return StartError(f"{component} exited with code {code}", log_excerpt(log))


def create_hub() -> None:
    """Create the bridge for the nodes, with the control plane's address, in this process's network namespace."""
    for arguments in (
        ("link", "set", "lo", "up"),
        ("link", "add", HUB, "type", "bridge"),
        ("address", "add", f"{HUB_ADDRESS}/24", "dev", HUB),
        ("link", "set", HUB, "up"),
    ):
        subprocess.run(("ip", *arguments), check=True)
    Path("/proc/sys/net/ipv4/ip_forward").write_text("1")


def responds_ok(url: str, tls_context: ssl.SSLContext) -> bool:
    """Return whether a GET request succeeds."""
    direct = urllib.request.build_opener(
        urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls_context)
    )
    try:
        with direct.open(url, timeout=60):
            return True
    except urllib.error.HTTPError as error:
        error.close()  # it is also the open response
        return False
    except OSError:
        return False


def exit_with_owner(owner: int) -> None:
    """Send SIGTERM to this process when the owner exits."""
    try:
        process = ProcessId.from_pid(owner)
    except ProcessLookupError:
        sys.exit(0)

    def watch() -> None:
        process.wait(math.inf, interval=0.5)
        os.kill(os.getpid(), signal.SIGTERM)

    threading.Thread(target=watch, daemon=True).start()


def main() -> NoReturn:
    """Start the instance described by the only argument, then handle signals until terminated."""
    if os.fork():  # detach: the caller waits for its child, and the instance may outlive the caller
        os._exit(0)
    fields = json.loads(sys.argv[1])
    config = InstanceConfig(**fields | {"tier": Tier(fields["tier"])})
    reload_requests: SimpleQueue[None] = SimpleQueue()
    for signum in (signal.SIGTERM, signal.SIGINT):
        signal.signal(signum, lambda *_: sys.exit(0))
    signal.signal(signal.SIGHUP, lambda *_: reload_requests.put(None))
    if config.owner is not None:
        exit_with_owner(config.owner)
    try:
        supervisor = Supervisor(config, _print_line)
    except DevstackError as error:
        _fail(error)
    keep_logs = False
    try:
        supervisor.start()
        _print_line(READY)
        _redirect_output(InstanceState(config.name).log("supervisor"))
        while True:
            reload_requests.get()
            supervisor.reconcile()
    except DevstackError as error:
        keep_logs = True
        _fail(error)
    finally:
        for signum in (signal.SIGTERM, signal.SIGINT):
            signal.signal(signum, signal.SIG_IGN)
        supervisor.stop()
        if not keep_logs:
            InstanceState(config.name).remove()


def _print_line(line: str) -> None:
    sys.stdout.write(f"{line}\n")
    sys.stdout.flush()


def _fail(error: DevstackError) -> NoReturn:
    _print_line(f"{FAILED}\n{error}")
    sys.exit(1)


def _redirect_output(log: Path) -> None:
    """Redirect output to the log, which closes the pipe to the process that waits for readiness."""
    with log.open("ab") as file:
        for stream in (sys.stdout, sys.stderr):
            os.dup2(file.fileno(), stream.fileno())


if __name__ == "__main__":
    main()
