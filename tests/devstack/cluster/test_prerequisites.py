"""Tests that missing prerequisites are reported with a remedy."""

from __future__ import annotations

import contextlib
import os
import subprocess
import sys
from pathlib import Path

import pytest

from freehold_devstack.base import cache, prerequisites
from freehold_devstack.base.errors import BuildError, DevstackError, MissingPrerequisiteError
from freehold_devstack.base.prerequisites import Tier
from freehold_devstack.build.gomodule import GoModule
from freehold_devstack.cluster.instance import Instance


@pytest.fixture
def non_root_user(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 1000)


@pytest.fixture
def root_user(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 0)


@pytest.fixture
def bin_dir(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Replace the system PATH with an empty directory and return it."""
    monkeypatch.setattr(prerequisites, "SYSTEM_PATH", str(tmp_path))
    return tmp_path


def write_script(folder: Path, name: str, text: str) -> None:
    path = folder / name
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)


def fake_program(folder: Path, name: str, output: str, code: int = 0) -> None:
    write_script(folder, name, f"echo '{output}' >&{2 if code else 1}; exit {code}")


@pytest.mark.usefixtures("non_root_user")
def test_cluster_tier_without_root_suggests_alternatives() -> None:
    with pytest.raises(MissingPrerequisiteError, match=r"needs root on Linux\n.*sudo.*KUBECONFIG"):
        prerequisites.ensure(Tier.CLUSTER)


@pytest.mark.usefixtures("root_user")
def test_cluster_tier_without_mount_permission_suggests_privileged_container(bin_dir: Path) -> None:
    fake_program(bin_dir, "unshare", "unshare: unshare failed: Operation not permitted", code=1)
    with pytest.raises(MissingPrerequisiteError, match=r"root cannot .*Operation not permitted\n.*--privileged"):
        prerequisites.ensure(Tier.CLUSTER)


@pytest.mark.root
def test_overlay_is_supported_except_on_another_overlay(tmp_path: Path) -> None:
    for name in ("lower", "upper", "work", "merged"):
        (tmp_path / name).mkdir()
    overlay = "mount -t overlay -o lowerdir=lower,upperdir=upper,workdir=work overlay merged"
    script = f'cd "$1"; {overlay}; shift; exec "$@" merged .'
    probe = (
        "import sys; from pathlib import Path; from freehold_devstack.base.prerequisites import overlays\n"
        "print(*(overlays(Path(path)) for path in sys.argv[1:]))"
    )
    command = ("unshare", "--mount", "sh", "-ec", script, "sh", tmp_path, sys.executable, "-c", probe)
    assert subprocess.run(command, capture_output=True, text=True, check=True).stdout == "False True\n"
    assert list((tmp_path / "merged").iterdir()) == []


@pytest.mark.usefixtures("bin_dir", "root_user")
def test_missing_programs_error_includes_install_command() -> None:
    with pytest.raises(MissingPrerequisiteError, match=r"run: sudo apt-get install .*util-linux"):
        prerequisites.ensure(Tier.CLUSTER)


@pytest.mark.parametrize("code", [0, 100])
def test_package_is_installed_without_starting_its_service(
    monkeypatch: pytest.MonkeyPatch, bin_dir: Path, code: int
) -> None:
    policy, exit_codes, disabled = (bin_dir / name for name in ("policy", "answers", "disabled"))
    monkeypatch.setattr(prerequisites, "POLICY_RC_D", policy)
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    write_script(bin_dir, "apt-get", f"{policy}; echo $? >> {exit_codes}; exit {code}")
    write_script(bin_dir, "systemctl", f'echo "$*" > {disabled}')
    with contextlib.nullcontext() if code == 0 else pytest.raises(MissingPrerequisiteError, match="apt-get install"):
        prerequisites.install(["containerd"])
    assert exit_codes.read_text() == "101\n101\n"
    assert disabled.read_text() == "disable --now containerd\n"
    assert not policy.exists()


def test_existing_service_policy_is_kept(monkeypatch: pytest.MonkeyPatch, bin_dir: Path) -> None:
    write_script(bin_dir, "policy", "exit 102")
    monkeypatch.setattr(prerequisites, "POLICY_RC_D", bin_dir / "policy")
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    write_script(bin_dir, "apt-get", "")
    prerequisites.install(["runc"])
    assert "exit 102" in (bin_dir / "policy").read_text()


@pytest.mark.usefixtures("non_root_user", "bin_dir")
def test_missing_go_error_names_required_version() -> None:
    with pytest.raises(MissingPrerequisiteError, match=r"not installed; .* Go 1\.26\.0\ninstall Go 1\.26\.0 or later"):
        prerequisites.ensure_go("1.26.0")


def test_go_too_old_to_download_toolchains_is_rejected(bin_dir: Path) -> None:
    fake_program(bin_dir, "go", "go1.19.8\n")
    with pytest.raises(
        MissingPrerequisiteError, match=r"needs Go 1\.26\.0, but .*go is go1\.19\.8\n.*GOTOOLCHAIN=auto"
    ):
        prerequisites.ensure_go("1.26.0")


def test_old_go_with_local_toolchain_is_rejected(bin_dir: Path) -> None:
    fake_program(bin_dir, "go", "go1.24.4\nlocal")
    with pytest.raises(
        MissingPrerequisiteError, match=r"is go1\.24\.4, and GOTOOLCHAIN=local disables toolchain downloads\n"
    ):
        prerequisites.ensure_go("1.26.0")


@pytest.mark.parametrize("settings", ["go1.26.8\nlocal", "go1.26.0\n", "go1.21.0\nauto", "go1.22.1\ngo1.22.1+auto"])
def test_go_that_has_or_can_download_required_version_is_used(bin_dir: Path, settings: str) -> None:
    fake_program(bin_dir, "go", settings)
    assert prerequisites.ensure_go("1.26.0") == str(bin_dir / "go")


def test_go_is_installed_from_apt_after_update_if_new_enough(monkeypatch: pytest.MonkeyPatch, bin_dir: Path) -> None:
    monkeypatch.setattr(os, "geteuid", lambda: 0)
    monkeypatch.setattr(prerequisites, "POLICY_RC_D", bin_dir / "policy")
    monkeypatch.delenv("GOTOOLCHAIN", raising=False)
    lists, installed = bin_dir / "lists", bin_dir / "go"
    write_script(bin_dir, "apt-cache", f'[ ! -e {lists} ] || echo "  Candidate: 2:1.26~2"')
    write_script(
        bin_dir,
        "apt-get",
        f'case "$*" in *update) : > {lists};; *golang-go) printf "#!/bin/sh\necho go1.26.1\n" > {installed}; '
        f"/bin/chmod +x {installed};; esac",
    )
    assert prerequisites.ensure_go("1.26.0") == str(installed)
    installed.unlink()
    with pytest.raises(MissingPrerequisiteError, match="Go is not installed"):
        prerequisites.ensure_go("1.27.0")


@pytest.mark.go
def test_failed_build_shows_compiler_output_and_caches_nothing(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    module = tmp_path / "module"
    module.mkdir()
    (module / "go.mod").write_text("module broken\n\ngo 1.21\n\nrequire (\n\texample.org/main v1.2.3\n)\n")
    (module / "main.go").write_text("package main\n\nfunc main() { absent() }\n")
    monkeypatch.setenv("FREEHOLD_CACHE", str(tmp_path / "cache"))
    monkeypatch.setenv("GOPROXY", "off")
    with pytest.raises(BuildError, match=r"undefined: absent"):
        GoModule(module, "a program", "example.org/main", (".",)).ensure(lambda _: None)
    assert list((tmp_path / "cache/module").iterdir()) == []


def test_go_caches_stay_in_home_unless_it_is_unwritable(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("FREEHOLD_CACHE", "/caches")
    monkeypatch.setenv("HOME", str(tmp_path))
    assert cache.go_environment() == {}
    fallback = {"GOCACHE": "/caches/gocache", "GOMODCACHE": "/caches/gomodcache"}
    monkeypatch.setenv("HOME", str(tmp_path / "absent"))
    assert cache.go_environment() == fallback
    monkeypatch.delenv("HOME")
    assert cache.go_environment() == fallback


def test_cache_key_changes_with_every_input(tmp_path: Path) -> None:
    (tmp_path / "a").write_text("1")
    keys = [cache.key("flag", tmp_path)]
    (tmp_path / "a").write_text("2")
    keys.append(cache.key("flag", tmp_path))
    (tmp_path / "a").rename(tmp_path / "b")
    keys += [cache.key("flag", tmp_path), cache.key("other flag", tmp_path), cache.key("fl", "ag", tmp_path)]
    assert len(set(keys)) == len(keys)


@pytest.mark.parametrize("name", ["Upper", "a/b", "..", "x" * 41, "-a"])
def test_invalid_instance_name_is_rejected(name: str) -> None:
    with pytest.raises(DevstackError, match="invalid devstack name"):
        Instance(name)
