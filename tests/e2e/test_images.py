"""The images as buildah builds them. That two builds give the same bytes takes minutes: `make reproducible`."""

import json
import re
import tarfile
from collections.abc import Iterator
from dataclasses import dataclass
from typing import IO, Any

import pytest
from packaging.utils import canonicalize_name

from freehold_devstack import images
from release import REPOSITORY, version
from tests.e2e.prepare import EARLY

MEGABYTES = {"webhook": 125, "controllers": 200, "emulator": 100}
"""What the dependencies may add to the base image, uncompressed."""


@dataclass(frozen=True)
class Built:
    """An image, with its two layers above the base."""

    target: str
    configuration: Any
    dependencies: tarfile.TarFile
    ours: tarfile.TarFile


def opened(archive: tarfile.TarFile, member: str | tarfile.TarInfo) -> IO[bytes]:
    file = archive.extractfile(member)
    assert file
    return file


@pytest.fixture(scope="module", params=(*images.TARGETS, images.EMULATOR))
def built(request: pytest.FixtureRequest) -> Iterator[Built]:
    (image,) = images.project(REPOSITORY, [request.param])
    with tarfile.open(image.archive) as archive:
        (manifest,) = json.load(opened(archive, "manifest.json"))
        with (
            tarfile.open(fileobj=opened(archive, manifest["Layers"][-2])) as dependencies,
            tarfile.open(fileobj=opened(archive, manifest["Layers"][-1])) as ours,
        ):
            yield Built(request.param, json.load(opened(archive, manifest["Config"])), dependencies, ours)


def test_it_runs_as_a_user_who_can_change_nothing_of_it(built: Built) -> None:
    assert built.configuration["config"]["User"] == "65532:65532"
    files = [each for each in (*built.dependencies, *built.ours) if not each.issym()]
    assert not [each.name for each in files if each.uid or each.mode & 0o002]


def test_it_is_small_and_our_own_layer_much_smaller(built: Built) -> None:
    assert sum(each.size for each in built.dependencies) < MEGABYTES[built.target] * 1e6
    assert sum(each.size for each in built.ours) < 15e6
    assert not [each for each in built.dependencies.getnames() if re.search(r"site-packages/(freehold|uv|pip)\b", each)]


def test_the_emulator_is_in_its_own_image_only_and_alone_there(built: Built) -> None:
    paths = "\n".join((*built.dependencies.getnames(), *built.ours.getnames()))
    devstack = set(re.findall(r"site-packages/freehold_devstack/([^_/\n][^/\n]*)", paths))
    if built.target == images.EMULATOR:
        assert devstack == {"snowflake", "pki.py"}
        assert not re.findall(r"site-packages/(freehold|rattler|psutil)/", paths)
    else:
        assert not devstack


def test_neither_files_nor_bytecode_tell_when_it_was_built(built: Built) -> None:
    for layer in (built.dependencies, built.ours):
        assert {each.mtime for each in layer} == {0}
        flags = {opened(layer, each).read(8)[4] for each in layer if each.name.endswith(".pyc")}
        assert flags == {1}  # PEP 552: a hash in place of the source's time


def test_its_bill_of_materials_lists_what_is_in_it(built: Built) -> None:
    bill = json.load(opened(built.ours, "opt/freehold/sbom.cdx.json"))
    application = bill["metadata"]["component"]["purl"]
    name = "devstack" if built.target == images.EMULATOR else built.target
    assert application == f"pkg:pypi/freehold-{name}@{version.current()}"
    listed = {application, *(each["purl"] for each in bill["components"])}
    paths = "\n".join((*built.dependencies.getnames(), *built.ours.getnames()))
    installed = re.findall(r"site-packages/([^/\n]+)-([^/\n]+)\.dist-info/METADATA", paths)
    assert {each for each in listed if each.startswith("pkg:pypi/")} == {
        f"pkg:pypi/{canonicalize_name(name)}@{number}" for name, number in installed
    }
    assert any(each.startswith("pkg:deb/debian/libc6@") for each in listed)


def test_another_tag_gives_another_image() -> None:
    """The upgrade test depends on this. The tag is the one that it builds anyway."""
    configurations = set()
    for tag in None, EARLY:
        (image,) = images.project(REPOSITORY, ["webhook"], tag=tag)
        with tarfile.open(image.archive) as archive:
            (manifest,) = json.load(opened(archive, "manifest.json"))
        configurations.add(manifest["Config"])
    assert len(configurations) == 2
