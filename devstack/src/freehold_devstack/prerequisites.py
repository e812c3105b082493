"""Checks the programs and permissions that each tier needs, and installs missing programs with apt."""

import functools
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from enum import StrEnum
from pathlib import Path
from types import MappingProxyType

from freehold_devstack import cache, cgroups, progress
from freehold_devstack.errors import MissingPrerequisiteError


class Tier(StrEnum):
    """The extent of an instance: only a control plane, or a cluster with nodes."""

    CONTROL_PLANE = "control-plane"
    CLUSTER = "cluster"


PACKAGES: Mapping[str, str] = MappingProxyType(
    {
        "setpriv": "util-linux",
        "unshare": "util-linux",
        "nsenter": "util-linux",
        "ip": "iproute2",
        "nft": "nftables",
        "conntrack": "conntrack",
        "containerd": "containerd",
        "runc": "runc",
        "/usr/lib/cni/bridge": "containernetworking-plugins",
        "buildah": "buildah",
        "mmdebstrap": "mmdebstrap",
    }
)
"""The Debian package of each program that the cluster tier runs."""

SERVICES = frozenset({"containerd", "prometheus"})
"""Packages that would start a service of the same name. Only their programs are needed."""

POLICY = Path("/usr/sbin/policy-rc.d")
"""Package scripts run this before starting a service; 101 forbids it (invoke-rc.d(8), deb-systemd-invoke(1p))."""

SYSTEM_PATH = os.pathsep.join((os.environ.get("PATH", os.defpath), "/usr/local/sbin", "/usr/sbin", "/sbin"))
"""PATH plus the sbin folders, which some root shells omit."""

CANDIDATE = r"Candidate: (?:\d+:)?(\d\S*)"

FIRST_TO_FETCH = (1, 21)
"""First Go release that downloads the toolchain required by go.mod, unless GOTOOLCHAIN forbids it."""


def ensure(tier: Tier) -> None:
    """Check the tier's permissions and install its programs. The control-plane tier needs neither.

    Raises:
        MissingPrerequisiteError: A permission is missing, or a program could not be installed.
    """
    if tier is Tier.CONTROL_PLANE:
        return
    _ensure_rights()
    if missing := {package for program, package in PACKAGES.items() if not _found(program)}:
        install(sorted(missing))


def promtool() -> str:
    """Return the path of promtool, installing it if necessary.

    Raises:
        MissingPrerequisiteError: promtool is missing and could not be installed.
    """
    if not _found("promtool"):
        # Up to Debian 12, promtool is part of the prometheus package.
        install(["promtool" if _apt_candidate("promtool") else "prometheus"])
    return shutil.which("promtool", path=SYSTEM_PATH) or "promtool"


def _ensure_rights() -> None:
    elsewhere = (
        "or run `make demo` and `make test`, which need no root; or install the chart on a cluster of your own, "
        "selected by KUBECONFIG (docs/emulator.md)"
    )
    if sys.platform != "linux" or os.geteuid() != 0:
        raise MissingPrerequisiteError(
            "this starts real Kubernetes nodes, with network namespaces, mounts and cgroups: it needs root on Linux",
            f'install Go, and run `sudo env "PATH=$PATH" make TARGET`; {elsewhere}',
        )
    if not _found("unshare"):
        install(["util-linux"])
    tried = _mounting("-t", "tmpfs", "tmpfs", "/run")
    if tried.returncode or not os.access(cgroups.HIERARCHIES, os.W_OK):
        raise MissingPrerequisiteError(
            "root may not make network namespaces, mounts and cgroups here, as the cluster tier does: "
            f"{tried.stderr.strip() or f'{cgroups.HIERARCHIES} is read-only'}",
            f"if this is a container, start it with --privileged; {elsewhere}",
        )


@functools.cache
def overlays(folder: Path) -> bool:
    """Return whether the folder's file system can be an overlay's upper layer. An overlay, for example, cannot."""
    with tempfile.TemporaryDirectory(dir=folder, prefix=".overlay-") as scratch:
        sides = {name: Path(scratch) / name for name in ("lowerdir", "upperdir", "workdir")}
        for side in sides.values():
            side.mkdir()
        options = ",".join(f"{name}={side}" for name, side in sides.items())
        return _mounting("-t", "overlay", "-o", options, "overlay", scratch).returncode == 0


def _mounting(*arguments: str) -> subprocess.CompletedProcess[str]:
    """Try a mount in temporary namespaces."""
    return subprocess.run(
        ("unshare", "--net", "--mount", "--", "mount", "--no-mtab", *arguments),
        env=os.environ | {"PATH": SYSTEM_PATH},
        capture_output=True,
        text=True,
        check=False,
    )


def install(packages: list[str]) -> None:
    """Install Debian packages without leaving their services running.

    Raises:
        MissingPrerequisiteError: The user is not root, or apt is missing or failed.
    """
    command = f"apt-get install --no-install-recommends {' '.join(packages)}"
    if shutil.which("apt-get", path=SYSTEM_PATH) is None or os.geteuid() != 0:
        raise MissingPrerequisiteError(f"missing on this machine: {', '.join(packages)}", f"run: sudo {command}")
    with progress.task(f"apt-get install {' '.join(packages)}"), cache.locked("apt"), _services_kept_down(packages):
        _apt("apt-get", "update")
        result = _apt("apt-get", "install", "--yes", "--no-install-recommends", *packages)
    if result.returncode:
        raise MissingPrerequisiteError(
            f"`{command}` failed:\n{result.stderr.strip()}", "repair apt, then run this again"
        )


@contextmanager
def _services_kept_down(packages: list[str]) -> Iterator[None]:
    """Prevent package scripts from starting services, and disable the services afterwards."""
    ours = not POLICY.exists()  # most containers already have a policy
    try:
        if ours:
            # The policy has no effect after this process is killed.
            POLICY.write_text(f"#!/bin/sh\n[ ! -d /proc/{os.getpid()} ] || exit 101\n")
            POLICY.chmod(0o755)
        yield
    finally:
        if ours:
            POLICY.unlink()
        for service in SERVICES.intersection(packages):
            if systemctl := shutil.which("systemctl", path=SYSTEM_PATH):
                subprocess.run((systemctl, "disable", "--now", service), capture_output=True, check=False)


def _apt(program: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        (program, "-q", "-o", "DPkg::Lock::Timeout=300", *arguments),
        capture_output=True,
        text=True,
        env=os.environ | {"DEBIAN_FRONTEND": "noninteractive", "PATH": SYSTEM_PATH},
        check=False,
    )


def go(needed: str) -> str:
    """Return the path of a suitable go command. If there is none, install it with apt if that version suffices.

    Args:
        needed: The Go version that go.mod requires.

    Raises:
        MissingPrerequisiteError: Go is missing, or is too old and cannot download a newer toolchain.
    """
    remedy = (
        f"install Go {needed} or newer and put it on PATH; or one from 1.21 on, and set GOTOOLCHAIN=auto, by which it "
        f"fetches Go {needed} from the proxy that `go env GOPROXY` names"
    )
    path = shutil.which("go", path=SYSTEM_PATH)
    if path is None and os.geteuid() == 0:
        if _suffices(_apt_candidate("golang-go"), needed, os.environ.get("GOTOOLCHAIN", "local")):
            install(["golang-go"])
        path = shutil.which("go", path=SYSTEM_PATH)
    if path is None:
        raise MissingPrerequisiteError(f"Go is missing; Go {needed} builds what runs here, once", remedy)
    version, toolchain = _settings(path, "GOVERSION", "GOTOOLCHAIN")
    if not _suffices(version, needed, toolchain):
        forbidden = f", and GOTOOLCHAIN={toolchain} has it fetch no other" if toolchain else ""
        raise MissingPrerequisiteError(
            f"Go {needed} builds what the devstack runs; {path} is {version}{forbidden}", remedy
        )
    return path


def _found(program: str) -> bool:
    return Path(program).exists() if program.startswith("/") else shutil.which(program, path=SYSTEM_PATH) is not None


def _settings(go: str, *names: str) -> list[str]:
    """Return `go env` values. Runs outside any module, which could select another toolchain."""
    command = (go, "env", *names)
    return subprocess.run(command, cwd="/", capture_output=True, text=True, check=True).stdout.split("\n")[: len(names)]


def _suffices(version: str, needed: str, toolchain: str) -> bool:
    """Return whether this Go version is new enough or downloads the needed one (go.dev/doc/toolchain)."""
    fetches = toolchain.endswith("auto") and _release(version) >= FIRST_TO_FETCH
    return fetches or _release(version) >= _release(needed)


def _apt_candidate(package: str) -> str:
    """Return the version that apt would install, or "". Updates the package lists if necessary."""
    if not _found("apt-cache"):
        return ""
    asked = ("apt-cache", "policy", package)
    if not (match := re.search(CANDIDATE, _apt(*asked).stdout)):
        _apt("apt-get", "update")
        match = re.search(CANDIDATE, _apt(*asked).stdout)
    return match[1] if match else ""


def _release(version: str) -> tuple[int, ...]:
    """Parse a version: "go1.26.8" becomes (1, 26, 8)."""
    match = re.search(r"(\d+)\.(\d+)(?:\.(\d+))?", version)
    return tuple(int(number or 0) for number in match.groups()) if match else ()
