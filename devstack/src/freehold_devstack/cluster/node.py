"""A node: containerd, kubelet and kube-proxy in their own namespaces, so one SIGKILL acts as a power failure.

The module runs in two stages. The first connects to the instance's network and enters new namespaces. The second runs
as PID 1 in them, mounts private file systems over the machine's, and starts the three programs. They write only to the
node's folder or to its tmpfs mounts.
"""

import json
import os
import socket
import subprocess
import sys
from collections.abc import Iterator, Mapping
from dataclasses import asdict, dataclass
from pathlib import Path

import yaml

from freehold_devstack.base import cgroups
from freehold_devstack.base.prerequisites import SYSTEM_PATH, overlays
from freehold_devstack.base.waiting import wait_with_progress

CLONE_NEWNET = 0x40000000
"""The flag for a network namespace in unshare(2) and setns(2)."""

HUB = "hub"
"""The bridge in the control plane's network that connects all nodes."""

HUB_ADDRESS = "10.251.0.1"
"""Address of the control plane for nodes and pods. Instances have separate networks, so all use the same one."""

POD_SUBNET = "10.244.0.0/16"
CLUSTER_DNS = HUB_ADDRESS
REGISTRY_PORT = 5000
PAUSE_IMAGE = "devstack/pause:1"

NODE_DIR = Path("/run/node")
"""Mount point of the node's folder inside the node. It is short because socket paths are limited."""

VOLUMES = Path("/run/volumes")
"""Mount point of the folder that all nodes of the instance share."""

BINARIES = Path("/run/kubernetes")
CNI_PLUGINS = Path("/usr/lib/cni")
CONTAINERD_SOCKET = Path("/run/containerd/containerd.sock")

ISOLATION_TABLE = "ip cut"
"""The nftables table that exists while a node is isolated."""

KERNEL_SETTINGS = {
    "kernel/panic": 10,
    "kernel/panic_on_oops": 1,
    "kernel/keys/root_maxkeys": 1000000,
    "kernel/keys/root_maxbytes": 25000000,
    "vm/overcommit_memory": 1,
    "vm/panic_on_oom": 0,
}
"""Sysctls that the kubelet would set machine-wide. Files with these values are mounted over them instead."""

REGISTRIES = f"""\
server = "http://{HUB_ADDRESS}:{REGISTRY_PORT}"

[host."http://{HUB_ADDRESS}:{REGISTRY_PORT}"]
  capabilities = ["pull", "resolve"]
"""
"""Pulls every image from the instance's registry, regardless of the registry in its name."""


@dataclass(frozen=True)
class NodeConfig:
    """Configuration of one node.

    Attributes:
        index: Starts at 1, and determines the node's addresses.
        cgroup: Name of its root in every cgroup hierarchy.
        directory: Its folder, with kubelet.kubeconfig, proxy.kubeconfig and ca.crt.
        volumes: The folder that all nodes share.
        binaries: The folder of the Kubernetes binary.
    """

    index: int
    cgroup: str
    directory: str
    volumes: str
    binaries: str

    @property
    def name(self) -> str:
        """Node name and host name."""
        return f"node{self.index}"

    @property
    def address(self) -> str:
        """The node's address on the hub."""
        return f"10.251.0.{10 + self.index}"

    @property
    def pod_subnet(self) -> str:
        """CIDR of the node's pods."""
        return f"10.244.{self.index}.0/24"

    def command(self, network: int) -> tuple[str, ...]:
        """Return the command that runs the node.

        Args:
            network: PID of a process in the hub's network namespace.
        """
        return ("unshare", "--net", "--", *_python("plug-in", str(network), json.dumps(asdict(self))))


def main() -> None:
    """Run one of the two stages of a node."""
    match sys.argv[1:]:
        case ["plug-in", network, description]:
            node = NodeConfig(**json.loads(description))
            connect_to_hub(node, f"/proc/{network}/ns/net")
            cgroups.create(node.cgroup)
            namespaces = ("--mount", "--pid", "--uts", "--ipc", "--fork", "--kill-child", "--mount-proc")
            command = ("unshare", *namespaces, "--", *_python("run", description))
            os.execvp(command[0], command)  # noqa: S606 - no shell is wanted
        case ["run", description]:
            run(NodeConfig(**json.loads(description)))
        case _:
            sys.exit("usage: node plug-in NETWORK_PID NODE | run NODE")


def connect_to_hub(node: NodeConfig, network: str) -> None:
    """Connect this process's new network namespace to the hub with a veth pair."""
    port = f"port{node.index}"
    hub = ("nsenter", f"--net={network}", "--")
    own_network = f"/proc/{os.getpid()}/ns/net"
    subprocess.run((*hub, "ip", "link", "delete", port), check=False, stderr=subprocess.DEVNULL)  # stale after a kill
    _run(
        *hub,
        "ip",
        "link",
        "add",
        port,
        "up",
        "master",
        HUB,
        "type",
        "veth",
        "peer",
        "name",
        "eth0",
        "netns",
        own_network,
    )
    _run("ip", "link", "set", "lo", "up")
    _run("ip", "address", "add", f"{node.address}/24", "dev", "eth0")
    _run("ip", "link", "set", "eth0", "up")
    _run("ip", "route", "add", "default", "via", HUB_ADDRESS)
    _run(*hub, "ip", "route", "replace", node.pod_subnet, "via", node.address)
    Path("/proc/sys/net/ipv4/ip_forward").write_text("1")


def run(node: NodeConfig) -> None:
    """Run as PID 1: start the node's programs and reap orphans. Exit, stopping the node, if a program exits."""
    socket.sethostname(node.name)
    mount_private(node)
    for path, text in configuration_files(node):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    environment = os.environ | {"PATH": SYSTEM_PATH, "TMPDIR": "/run/tmp"}
    containerd = _start("containerd", ("containerd", "--config", f"{NODE_DIR}/containerd.toml"), environment)
    wait_with_progress(Path(node.directory).parent, CONTAINERD_SOCKET.exists, "containerd to listen")
    kubelet = (
        f"{BINARIES}/bin/kubelet",
        f"--config={NODE_DIR}/kubelet.yaml",
        f"--kubeconfig={NODE_DIR}/kubelet.kubeconfig",
        f"--hostname-override={node.name}",
        f"--node-ip={node.address}",
        f"--root-dir={NODE_DIR}/kubelet",
        f"--cert-dir={NODE_DIR}/pki",
    )
    proxy = (f"{BINARIES}/bin/kube-proxy", f"--config={NODE_DIR}/proxy.yaml")
    programs = [containerd, _start("kubelet", kubelet, environment), _start("kube-proxy", proxy, environment)]
    pids = [program.pid for program in programs]
    while (exited_pid := os.wait()[0]) not in pids:
        pass
    sys.exit(f"{programs[pids.index(exited_pid)].args!r} exited")


def mount_private(node: NodeConfig) -> None:
    """Mount tmpfs over the paths that containerd and the kubelet write to, and bind-mount the node's folders."""
    bound = {NODE_DIR: node.directory, VOLUMES: node.volumes, BINARIES: node.binaries}
    run = Path(node.directory) / "run"  # moved to /run later, which may contain the bind sources
    run.mkdir(exist_ok=True)
    _mount("-t", "tmpfs", "tmpfs", str(run))
    for target, source in bound.items():
        (run / target.name).mkdir()
        _mount("--bind", source, str(run / target.name))
    (run / "tmp").mkdir()
    _mount("--move", str(run), "/run")
    _mount("-t", "tmpfs", "tmpfs", "/var")
    for setting, value in KERNEL_SETTINGS.items():
        file = NODE_DIR / "kernel" / setting.replace("/", ".")
        file.parent.mkdir(exist_ok=True)
        file.write_text(f"{value}\n")
        _mount("--bind", str(file), f"/proc/sys/{setting}")
    _mount("--make-rshared", "/")  # volumes may request mount propagation


def configuration_files(node: NodeConfig) -> Iterator[tuple[Path, str]]:
    """Yield the path inside the node and the content of each configuration file."""
    yield NODE_DIR / "containerd.toml", containerd_configuration("overlayfs" if overlays(NODE_DIR) else "native")
    yield NODE_DIR / "registries/_default/hosts.toml", REGISTRIES
    yield NODE_DIR / "cni/10-bridge.conflist", json.dumps(cni_configuration(node))
    yield NODE_DIR / "resolv.conf", f"nameserver {CLUSTER_DNS}\n"
    yield NODE_DIR / "kubelet.yaml", yaml.safe_dump(kubelet_configuration(node))
    yield NODE_DIR / "proxy.yaml", yaml.safe_dump(proxy_configuration(node), default_flow_style=False)


def containerd_configuration(snapshotter: str) -> str:
    """Return containerd's configuration, which uses the node's folder and the instance's registry."""
    return f"""\
version = 2
root = "{NODE_DIR}/containerd"
state = "/run/containerd"

[grpc]
  address = "{CONTAINERD_SOCKET}"

[plugins."io.containerd.internal.v1.opt"]
  path = "{NODE_DIR}/opt"

[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "{PAUSE_IMAGE}"
  disable_apparmor = true
  restrict_oom_score_adj = true

  [plugins."io.containerd.grpc.v1.cri".containerd]
    snapshotter = "{snapshotter}"

  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "{NODE_DIR}/registries"

  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "{CNI_PLUGINS}"
    conf_dir = "{NODE_DIR}/cni"
"""


def cni_configuration(node: NodeConfig) -> Mapping[str, object]:
    """Return the CNI configuration: one bridge per node, without NAT."""
    return {
        "cniVersion": "0.4.0",
        "name": "devstack",
        "plugins": [
            {
                "type": "bridge",
                "bridge": "cni0",
                "isGateway": True,
                "hairpinMode": True,
                "ipam": {
                    "type": "host-local",
                    "dataDir": "/run/cni",
                    "ranges": [[{"subnet": node.pod_subnet}]],
                    "routes": [{"dst": "0.0.0.0/0"}],
                },
            }
        ],
    }


def isolation_rules(allowed_port: int | None) -> str:
    """Return nftables rules that drop all traffic between a node and the hub, except to `allowed_port`."""
    rules = [f"add table {ISOLATION_TABLE}"]
    for hook, interface, port in (("prerouting", "iifname", "sport"), ("postrouting", "oifname", "dport")):
        rules.append(f"add chain {ISOLATION_TABLE} {hook} {{ type filter hook {hook} priority filter; }}")
        if allowed_port is not None:
            rules.append(f"add rule {ISOLATION_TABLE} {hook} tcp {port} {allowed_port} accept")
        rules.append(f"add rule {ISOLATION_TABLE} {hook} {interface} eth0 drop")
    return "\n".join(rules)


def kubelet_configuration(node: NodeConfig) -> Mapping[str, object]:
    """Return the kubelet's configuration: its own cgroup root, no disk thresholds, and frequent heartbeats."""
    return {
        "apiVersion": "kubelet.config.k8s.io/v1beta1",
        "kind": "KubeletConfiguration",
        **({} if cgroups.is_unified() else {"failCgroupV1": False}),
        "cgroupDriver": "cgroupfs",
        "cgroupRoot": f"/{node.cgroup}",
        "enforceNodeAllocatable": [],
        "cpuCFSQuota": False,  # nodes share a few cores, and throttled pods would fail their probes
        "authentication": {
            "anonymous": {"enabled": False},
            "webhook": {"enabled": True},
            "x509": {"clientCAFile": f"{NODE_DIR}/ca.crt"},
        },
        "authorization": {"mode": "Webhook"},
        "clusterDNS": [CLUSTER_DNS],
        "clusterDomain": "cluster.local",
        "resolvConf": f"{NODE_DIR}/resolv.conf",
        "containerRuntimeEndpoint": f"unix://{CONTAINERD_SOCKET}",
        "volumePluginDir": f"{NODE_DIR}/volume-plugins",
        "podLogsDir": f"{NODE_DIR}/logs",
        "failSwapOn": False,
        "protectKernelDefaults": False,
        "evictionHard": {
            "memory.available": "50Mi",
            **{
                f"{signal}": "0%"
                for signal in ("nodefs.available", "imagefs.available", "nodefs.inodesFree", "imagefs.inodesFree")
            },
        },
        "imageGCHighThresholdPercent": 100,
        "nodeStatusUpdateFrequency": "2s",
        "nodeStatusReportFrequency": "20s",  # for an unchanged status; defaults to the update frequency
        "nodeLeaseDurationSeconds": 10,
        "maxPods": 60,
    }


def proxy_configuration(node: NodeConfig) -> Mapping[str, object]:
    """Return kube-proxy's configuration: nftables mode, without changing the machine's conntrack limits."""
    return {
        "apiVersion": "kubeproxy.config.k8s.io/v1alpha1",
        "kind": "KubeProxyConfiguration",
        "mode": "nftables",
        "hostnameOverride": node.name,
        "clientConnection": {"kubeconfig": f"{NODE_DIR}/proxy.kubeconfig"},
        "clusterCIDR": POD_SUBNET,
        "conntrack": {"maxPerCore": 0, "min": 0, "tcpEstablishedTimeout": "0s", "tcpCloseWaitTimeout": "0s"},
    }


def _start(name: str, command: tuple[str, ...], environment: Mapping[str, str]) -> subprocess.Popen[bytes]:
    with (NODE_DIR / f"{name}.log").open("ab") as log:
        return subprocess.Popen(
            command, cwd=NODE_DIR, env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT
        )


def _mount(*arguments: str) -> None:
    _run("mount", "--no-mtab", *arguments)  # the mount table is in /run, which is replaced


def _run(*command: str) -> None:
    subprocess.run(command, check=True)


def _python(*arguments: str) -> tuple[str, ...]:
    return (sys.executable, "-m", "freehold_devstack.cluster.node", *arguments)


if __name__ == "__main__":
    main()
