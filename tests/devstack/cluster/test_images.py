"""Tests that the base image is built from Debian packages on Debian and pulled on other systems."""

from __future__ import annotations

import platform
from pathlib import Path

import pytest

from freehold_devstack.base import prerequisites
from freehold_devstack.base.errors import BuildError
from freehold_devstack.cluster import images

DOCKERFILE = "ARG BASE=registry.invalid/python:3\nFROM ${BASE}\n"


@pytest.fixture
def debian(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """Fake a Debian host and return its apt sources file."""
    sources = tmp_path / "sources.list"
    sources.write_text("deb https://mirror.invalid/debian bookworm main\n")
    fake_os_release(monkeypatch, "debian", "bookworm")
    monkeypatch.setattr(images, "APT_SOURCES", (sources,))
    return sources


def fake_os_release(monkeypatch: pytest.MonkeyPatch, system: str, codename: str) -> None:
    monkeypatch.setattr(platform, "freedesktop_os_release", lambda: {"ID": system, "VERSION_CODENAME": codename})


@pytest.mark.usefixtures("debian")
def test_base_image_tag_changes_with_its_inputs(monkeypatch: pytest.MonkeyPatch) -> None:
    before = images._base_image(DOCKERFILE)
    assert before.startswith("localhost/freehold/base:")
    monkeypatch.setattr(images, "BASE_PACKAGES", ("python3",))
    assert images._base_image(DOCKERFILE) != before


def test_debian_derivative_uses_base_image_from_dockerfile(monkeypatch: pytest.MonkeyPatch, debian: Path) -> None:
    debian.write_text("deb https://mirror.invalid/ubuntu noble main\n")
    fake_os_release(monkeypatch, "ubuntu", "noble")
    assert images._base_image(DOCKERFILE) == "registry.invalid/python:3"


def test_base_image_pull_failure_suggests_remedies(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    fake_os_release(monkeypatch, "fedora", "")

    def unreachable(*command: str) -> str:
        if "pull" in command:
            raise BuildError("no such host", "")
        return ""

    monkeypatch.setattr(images, "_run", unreachable)
    monkeypatch.setattr(prerequisites, "overlays", lambda _folder: False)  # the real check mounts an overlay
    monkeypatch.setenv("FREEHOLD_CACHE", str(tmp_path))
    with pytest.raises(BuildError, match=r"cannot pull.*\n.*no such host(?s:.*)registry is reachable"):
        images._ensure_in_storage("registry.invalid/python:3", images.Recipe((), "python3"))
