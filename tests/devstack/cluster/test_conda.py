"""Tests that programs are installed exactly as pinned in the lock file, or not at all."""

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
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
import rattler
import yaml

from freehold_devstack.base.errors import DevstackError, DownloadError, MissingPrerequisiteError
from freehold_devstack.build import conda

TOOL = conda.CondaEnvironment("tool", "the tool", ("tool",), ("tool",))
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


def test_unsupported_platform_error_lists_supported_platforms(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(conda, "_platform", lambda: "linux-s390x")
    with pytest.raises(MissingPrerequisiteError, match=r"platform linux-s390x\nrun this on .*linux-64.*lock-programs"):
        conda.KUBERNETES.ensure()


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
    for spec in environment.specs:
        name, version = spec.removesuffix(".*").split()
        assert any(f"/{name}-{version}" in path for path in environment.pins()), spec
