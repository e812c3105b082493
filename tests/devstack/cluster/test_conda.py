"""Tests that programs are installed exactly as pinned in the lock file, or else taken from PATH."""

from __future__ import annotations

import hashlib
import io
import json
import os
import platform
import socket
import tarfile
import threading
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
import rattler
import yaml

from freehold_devstack.base.errors import DevstackError, DownloadError, MissingPrerequisiteError
from freehold_devstack.build import conda
from freehold_devstack.cluster.controlplane import ControlPlane

TOOL = conda.CondaEnvironment("tool", "the tool", (conda.Package("tool", "1.0", ("tool",), ">=1,<2"),))
OTHER = conda.Package("other", "3.4", ("other",), ">=3.4,<4", "other@3")
BOTH = replace(TOOL, packages=(*TOOL.packages, OTHER))
PACKAGE = "noarch/tool-1.0-0.tar.bz2"


def package(program: str) -> bytes:
    """Return a conda package with the file bin/tool."""
    files = {
        "info/index.json": json.dumps({"name": "tool", "version": "1.0", "build": "0", "build_number": 0}),
        "info/paths.json": json.dumps({"paths_version": 1, "paths": [{"_path": "bin/tool", "path_type": "hardlink"}]}),
        "bin/tool": program,
    }
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w:bz2") as tar:
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(text)
            tar.addfile(entry, io.BytesIO(text.encode()))
    return archive.getvalue()


@pytest.fixture
def served(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Iterator[Path]:
    """Serve a package from a local mirror, pin it in the lock file, and return its path."""
    file = tmp_path / "mirror" / PACKAGE
    file.parent.mkdir(parents=True)
    file.write_bytes(package("genuine"))
    pins = {PACKAGE: hashlib.sha256(file.read_bytes()).hexdigest()}
    (tmp_path / "conda.lock").write_text(yaml.safe_dump({"tool": {str(rattler.Subdir.current()): pins}}))
    monkeypatch.setattr(conda, "LOCK_FILE", tmp_path / "conda.lock")
    monkeypatch.setenv("FREEHOLD_CACHE", str(tmp_path / "cache"))
    monkeypatch.setenv("NO_PROXY", "127.0.0.1")
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as server:
        monkeypatch.setenv(conda.CHANNEL_VARIABLE, f"http://127.0.0.1:{server.server_port}/mirror")
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield file
        server.shutdown()


def test_package_is_downloaded_once(served: Path, tmp_path: Path) -> None:
    assert (TOOL.ensure() / "bin/tool").read_text() == "genuine"
    served.unlink()
    assert (TOOL.ensure() / "bin/tool").read_text() == "genuine"
    TOOL.install(tmp_path / "copy")
    assert (tmp_path / "copy/bin/tool").read_text() == "genuine"


def test_checksum_mismatch_is_rejected_and_not_cached(served: Path, tmp_path: Path) -> None:
    genuine = served.read_bytes()
    served.write_bytes(package("forged"))
    with pytest.raises(DownloadError, match=r"(?i)the tool could not be installed: .*tool-1\.0-0.*(hash|sha256)"):
        TOOL.ensure()
    assert not list(tmp_path.glob("cache/conda/tool-*"))
    served.write_bytes(genuine)
    assert (TOOL.ensure() / "bin/tool").read_text() == "genuine"


def test_failed_download_names_package_and_remedy(served: Path, tmp_path: Path) -> None:
    served.unlink()
    with pytest.raises(DownloadError, match=r"tool-1\.0-0.*404.*\ncheck the connection .* FREEHOLD_CONDA_CHANNEL"):
        TOOL.ensure()
    assert not list(tmp_path.glob("cache/conda/tool-*"))


@pytest.mark.usefixtures("served")
def test_stalled_download_fails(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(conda, "STALL_SECONDS", 0.3)
    with socket.create_server(("127.0.0.1", 0)) as unresponsive:
        monkeypatch.setenv(conda.CHANNEL_VARIABLE, f"http://127.0.0.1:{unresponsive.getsockname()[1]}/mirror")
        with pytest.raises(DownloadError, match="no data received"):
            TOOL.ensure()


@pytest.mark.usefixtures("served")
def test_deleted_program_is_reinstalled() -> None:
    (TOOL.ensure() / "bin/tool").unlink()
    assert (TOOL.ensure() / "bin/tool").read_text() == "genuine"


@pytest.mark.usefixtures("served")
def test_mirror_credentials_are_not_printed(monkeypatch: pytest.MonkeyPatch) -> None:
    url = os.environ[conda.CHANNEL_VARIABLE].replace("//", "//user:canary@").replace("/mirror", "/t/canary/mirror")
    monkeypatch.setenv(conda.CHANNEL_VARIABLE, url)
    with pytest.raises(DownloadError, match="404") as failed:
        TOOL.ensure()
    assert "canary" not in str(failed.value)


@pytest.mark.usefixtures("served")
@pytest.mark.parametrize(
    ("variable", "value"), [(conda.CHANNEL_VARIABLE, "http://[bad"), ("FREEHOLD_CACHE", "/dev/null/a")]
)
def test_invalid_environment_variable_is_named(monkeypatch: pytest.MonkeyPatch, variable: str, value: str) -> None:
    monkeypatch.setenv(variable, value)
    with pytest.raises(DevstackError, match=variable):
        TOOL.ensure()


@pytest.fixture
def other(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Return the path of the program `other` in the only folder on PATH. It does not exist yet."""
    (tmp_path / "path").mkdir()
    monkeypatch.setenv("PATH", str(tmp_path / "path"))
    return tmp_path / "path/other"


def write_program(path: Path, output: str) -> None:
    path.write_text(f"#!/bin/sh\necho '{output}'\n")
    path.chmod(0o755)


@pytest.mark.usefixtures("served")
def test_only_program_without_pin_is_taken_from_path(other: Path) -> None:
    write_program(other, "other Version: 3.6.5")
    write_program(other.with_name("tool"), "1.0")
    programs = BOTH.ensure() / "bin"
    assert (programs / "other").samefile(other)
    assert (programs / "tool").read_text() == "genuine"


def test_environment_without_any_package_is_taken_from_path(served: Path, other: Path) -> None:
    (served.parent / "repodata.json").write_text("{}")
    write_program(other, "v3.4.0")
    assert (conda.CondaEnvironment("unpinned", "the other", (OTHER,)).ensure() / "bin/other").samefile(other)


@pytest.mark.usefixtures("served")
@pytest.mark.parametrize(
    ("output", "reason"),
    [
        (None, "it is not on PATH"),
        ("other 3.3.27", "path/other has version 3.3.27"),
        ("other 4.0.0", "path/other has version 4.0.0"),
        ("unknown flag", "path/other does not print its version"),
    ],
)
def test_missing_or_unsuitable_program_is_named_with_remedy(other: Path, output: str | None, reason: str) -> None:
    if output:
        write_program(other, output)
    remedy = "install other >=3.4,<4 and put it on PATH, for example with `brew install other@3`"
    with pytest.raises(MissingPrerequisiteError, match=f"has no other 3.4.* for the platform .*{reason}\n{remedy}$"):
        BOTH.ensure()


@pytest.mark.usefixtures("served")
def test_program_from_path_is_not_put_into_image(other: Path, tmp_path: Path) -> None:
    write_program(other, "3.6.5")
    with pytest.raises(MissingPrerequisiteError, match="an image needs the tool from conda-forge"):
        BOTH.install(tmp_path / "image", run_from=Path("/opt"))


@pytest.fixture
def indexed(served: Path) -> dict[str, str]:
    """List the served package in the mirror's index as one for macOS, and return its pin."""
    checksum = hashlib.sha256(served.read_bytes()).hexdigest()
    record = {"name": "tool", "version": "1.0", "build": "0", "build_number": 0, "depends": ["__osx >=11"]}
    index = {"packages": {served.name: record | {"subdir": "noarch", "sha256": checksum}}}
    (served.parent / "repodata.json").write_text(json.dumps(index))
    return {PACKAGE: checksum}


@pytest.mark.usefixtures("indexed")
def test_platform_without_pins_is_resolved_once_and_lacks_only_unavailable_programs(
    other: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(conda, "_platform", lambda: "osx-64")
    with pytest.raises(MissingPrerequisiteError, match="`brew install other@3`"):
        BOTH.ensure()
    write_program(other, "3.6.5")
    assert (BOTH.ensure() / "bin/tool").read_text() == "genuine"
    monkeypatch.setenv(conda.CHANNEL_VARIABLE, "http://[bad")
    assert (BOTH.ensure() / "bin/other").samefile(other)


def test_lock_pins_available_packages_and_keeps_other_platforms(
    indexed: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    before = yaml.safe_load(conda.LOCK_FILE.read_text())["tool"]
    monkeypatch.setattr(conda, "ENVIRONMENTS", (BOTH,))
    conda.lock(["osx-64"])
    assert yaml.safe_load(conda.LOCK_FILE.read_text())["tool"] == before | {"osx-64": indexed}


@pytest.mark.slow
def test_control_plane_runs_with_etcd_from_path(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    installed = conda.KUBERNETES.ensure()
    pins = {path: checksum for path, checksum in conda.KUBERNETES.pins().items() if "/etcd-" not in path}
    (tmp_path / "conda.lock").write_text(yaml.safe_dump({"kubernetes": {str(rattler.Subdir.current()): pins}}))
    (tmp_path / "conda").mkdir()
    (tmp_path / "conda/packages").symlink_to(installed.parent / "packages")
    monkeypatch.setattr(conda, "LOCK_FILE", tmp_path / "conda.lock")
    monkeypatch.setenv("FREEHOLD_CACHE", str(tmp_path))
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(MissingPrerequisiteError, match="`brew install etcd`"):
        ControlPlane().start()
    monkeypatch.setenv("PATH", os.pathsep.join((str(installed / "bin"), os.defpath)))
    with ControlPlane() as control_plane:
        assert Path(control_plane.binaries.path("etcd")).readlink() == (installed / "bin/etcd").resolve()
        assert control_plane.api.items("/api/v1/namespaces")


@pytest.mark.slow
@pytest.mark.parametrize("environment", conda.WITHOUT_ROOT, ids=lambda each: each.name)
def test_pinned_programs_would_be_accepted_from_path(
    environment: conda.CondaEnvironment, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(environment.ensure() / "bin"))
    for each in environment.packages:
        for name in each.programs:
            assert each.rejection(name) is None


@pytest.mark.parametrize(
    ("library", "description"), [(("glibc", "2.17"), "glibc 2.17"), (("", ""), "another C library")]
)
def test_old_glibc_or_other_libc_is_rejected(
    monkeypatch: pytest.MonkeyPatch, library: tuple[str, str], description: str
) -> None:
    monkeypatch.setattr(conda, "_platform", lambda: "linux-64")
    monkeypatch.setattr(platform, "libc_ver", lambda: library)
    with pytest.raises(
        MissingPrerequisiteError, match=f"needs glibc 2.28 or later, and this machine has {description}\n"
    ):
        conda.KUBERNETES.ensure()


@pytest.mark.parametrize("environment", conda.ENVIRONMENTS, ids=lambda each: each.name)
def test_lock_file_pins_every_spec_and_contains_no_host(environment: conda.CondaEnvironment) -> None:
    assert "://" not in conda.LOCK_FILE.read_text()
    pins = yaml.safe_load(conda.LOCK_FILE.read_text())[environment.name]["linux-64"]
    for each in environment.packages:
        assert any(f"/{each.name}-{each.version}" in path for path in pins), each.spec


def test_python_has_the_version_of_the_images() -> None:
    (python,) = conda.IMAGE_PYTHON.packages
    assert f"/python:{python.version}-" in (conda.LOCK_FILE.parents[1] / "Dockerfile").read_text()
