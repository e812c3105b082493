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

from freehold_devstack.base import cache, cgroups, progress
from freehold_devstack.base.errors import MissingPrerequisiteError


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

POLICY_RC_D = Path("/usr/sbin/policy-rc.d")
"""Package scripts run this before starting a service; 101 forbids it (invoke-rc.d(8), deb-systemd-invoke(1p))."""

SYSTEM_PATH = os.pathsep.join((os.environ.get("PATH", os.defpath), "/usr/local/sbin", "/usr/sbin", "/sbin"))
"""PATH plus the sbin folders, which some root shells omit."""

CANDIDATE_PATTERN = r"Candidate: (?:\d+:)?(\d\S*)"

MIN_AUTO_TOOLCHAIN_VERSION = (1, 21)
"""First Go release that downloads the toolchain required by go.mod, unless GOTOOLCHAIN forbids it."""


def ensure(tier: Tier) -> None:
    """Check the tier's permissions and install its programs. The control-plane tier needs neither.

    Raises:
        MissingPrerequisiteError: A permission is missing, or a program could not be installed.
    """
    if tier is Tier.CONTROL_PLANE:
        return
    _check_permissions()
    if missing := {package for program, package in PACKAGES.items() if not _is_installed(program)}:
        install(sorted(missing))


def ensure_prometheus() -> str:
    """Return the path of the Prometheus server, installing it if necessary.

    Raises:
        MissingPrerequisiteError: The server is missing and could not be installed.
    """
    if not _is_installed("prometheus"):
        install(["prometheus"])
    return shutil.which("prometheus", path=SYSTEM_PATH) or "prometheus"


def ensure_promtool() -> str:
    """Return the path of promtool, installing it if necessary.

    Raises:
        MissingPrerequisiteError: promtool is missing and could not be installed.
    """
    if not _is_installed("promtool"):
        # Up to Debian 12, promtool is part of the prometheus package.
        install(["promtool" if _apt_candidate("promtool") else "prometheus"])
    return shutil.which("promtool", path=SYSTEM_PATH) or "promtool"


def ensure_chromium() -> tuple[str, str]:
    """Return the paths of Chromium and of its WebDriver server, installing them if necessary.

    Raises:
        MissingPrerequisiteError: A program is missing and could not be installed.
    """
    programs = ("chromium", "chromedriver")
    if not all(map(_is_installed, programs)):
        install(["chromium", "chromium-driver", "fonts-liberation"])
    browser, driver = (shutil.which(each, path=SYSTEM_PATH) or each for each in programs)
    return browser, driver


def ensure_emulation(architecture: str) -> None:
    """Check that the kernel runs programs of another architecture, such as `arm64`. Install QEMU if it does not.

    Raises:
        MissingPrerequisiteError: QEMU could not be installed, or is not registered with the kernel.
    """

    def runs() -> bool:
        command = ("arch-test", architecture)
        return _is_installed("arch-test") and not subprocess.run(command, capture_output=True, check=False).returncode

    if not runs():
        install(["arch-test", "qemu-user-static"])
    if not runs():
        raise MissingPrerequisiteError(
            f"this machine cannot run {architecture} programs: QEMU is not registered with binfmt_misc",
            "run `systemctl restart systemd-binfmt`; without systemd, mount binfmt_misc on /proc/sys/fs/binfmt_misc "
            "and write the architecture's file in /usr/lib/binfmt.d to `register` there",
        )


def _check_permissions() -> None:
    alternatives = (
        "or run `make demo` and `make test`, which need no root; or install the chart on a cluster of your own, "
        "selected by KUBECONFIG (docs/start/demo.md#on-your-own-cluster)"
    )
    if sys.platform != "linux" or os.geteuid() != 0:
        raise MissingPrerequisiteError(
            "the cluster tier creates network namespaces, mounts and cgroups, so it needs root on Linux",
            f'install Go, and run `sudo env "PATH=$PATH" make TARGET`; {alternatives}',
        )
    if not _is_installed("unshare"):
        install(["util-linux"])
    result = _try_mount("-t", "tmpfs", "tmpfs", "/run")
    if result.returncode or not os.access(cgroups.HIERARCHIES, os.W_OK):
        raise MissingPrerequisiteError(
            "root cannot create the network namespaces, mounts and cgroups of the cluster tier: "
            f"{result.stderr.strip() or f'{cgroups.HIERARCHIES} is read-only'}",
            f"if this is a container, start it with --privileged; {alternatives}",
        )


@functools.cache
def overlays(folder: Path) -> bool:
    """Return whether the folder's file system can be an overlay's upper layer. An overlay, for example, cannot."""
    with tempfile.TemporaryDirectory(dir=folder, prefix=".overlay-") as scratch:
        directories = {name: Path(scratch) / name for name in ("lowerdir", "upperdir", "workdir")}
        for directory in directories.values():
            directory.mkdir()
        options = ",".join(f"{name}={directory}" for name, directory in directories.items())
        return _try_mount("-t", "overlay", "-o", options, "overlay", scratch).returncode == 0


def _try_mount(*arguments: str) -> subprocess.CompletedProcess[str]:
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
    with progress.task(f"apt-get install {' '.join(packages)}"), cache.locked("apt"), _suppress_services(packages):
        _apt("apt-get", "update")
        result = _apt("apt-get", "install", "--yes", "--no-install-recommends", *packages)
    if result.returncode:
        raise MissingPrerequisiteError(
            f"`{command}` failed:\n{result.stderr.strip()}", "fix the apt error, then run this again"
        )


@contextmanager
def _suppress_services(packages: list[str]) -> Iterator[None]:
    """Prevent package scripts from starting services, and disable the services afterwards."""
    create_policy = not POLICY_RC_D.exists()  # most containers already have a policy
    try:
        if create_policy:
            # The policy has no effect after this process is killed.
            POLICY_RC_D.write_text(f"#!/bin/sh\n[ ! -d /proc/{os.getpid()} ] || exit 101\n")
            POLICY_RC_D.chmod(0o755)
        yield
    finally:
        if create_policy:
            POLICY_RC_D.unlink()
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


def ensure_go(needed: str) -> str:
    """Return the path of a suitable go command. If there is none, install it with apt if that version suffices.

    Args:
        needed: The Go version that go.mod requires.

    Raises:
        MissingPrerequisiteError: Go is missing, or is too old and cannot download a newer toolchain.
    """
    remedy = (
        f"install Go {needed} or later and put it on PATH; with Go 1.21 or later, you can instead set "
        f"GOTOOLCHAIN=auto to download Go {needed} from `go env GOPROXY`"
    )
    path = shutil.which("go", path=SYSTEM_PATH)
    if path is None and os.geteuid() == 0:
        if _is_go_sufficient(_apt_candidate("golang-go"), needed, os.environ.get("GOTOOLCHAIN", "local")):
            install(["golang-go"])
        path = shutil.which("go", path=SYSTEM_PATH)
    if path is None:
        raise MissingPrerequisiteError(f"Go is not installed; the build needs Go {needed}", remedy)
    version, toolchain = _go_env(path, "GOVERSION", "GOTOOLCHAIN")
    if not _is_go_sufficient(version, needed, toolchain):
        forbidden = f", and GOTOOLCHAIN={toolchain} disables toolchain downloads" if toolchain else ""
        raise MissingPrerequisiteError(f"the build needs Go {needed}, but {path} is {version}{forbidden}", remedy)
    return path


def _is_installed(program: str) -> bool:
    return Path(program).exists() if program.startswith("/") else shutil.which(program, path=SYSTEM_PATH) is not None


def _go_env(go: str, *names: str) -> list[str]:
    """Return `go env` values. Runs outside any module, which could select another toolchain."""
    command = (go, "env", *names)
    return subprocess.run(command, cwd="/", capture_output=True, text=True, check=True).stdout.split("\n")[: len(names)]


def _is_go_sufficient(version: str, needed: str, toolchain: str) -> bool:
    """Return whether this Go version is new enough or downloads the needed one (go.dev/doc/toolchain)."""
    fetches = toolchain.endswith("auto") and _parse_version(version) >= MIN_AUTO_TOOLCHAIN_VERSION
    return fetches or _parse_version(version) >= _parse_version(needed)


def _apt_candidate(package: str) -> str:
    """Return the version that apt would install, or "". Updates the package lists if necessary."""
    if not _is_installed("apt-cache"):
        return ""
    command = ("apt-cache", "policy", package)
    if not (match := re.search(CANDIDATE_PATTERN, _apt(*command).stdout)):
        _apt("apt-get", "update")
        match = re.search(CANDIDATE_PATTERN, _apt(*command).stdout)
    return match[1] if match else ""


def _parse_version(version: str) -> tuple[int, ...]:
    """Parse a version: "go1.26.8" becomes (1, 26, 8)."""
    match = re.search(r"(\d+)\.(\d+)(?:\.(\d+))?", version)
    return tuple(int(number or 0) for number in match.groups()) if match else ()
