"""Contents of the built images. Reproducibility takes minutes to check, so `make reproducible` covers it."""

import json
import re
import tarfile
from collections.abc import Iterator
from dataclasses import dataclass
from typing import IO, Any

import pytest
from packaging.utils import canonicalize_name

from freehold_devstack.cluster import images
from release import REPOSITORY, version

MAX_DEPENDENCY_MB = {"webhook": 125, "controllers": 200, "emulator": 100}
"""Maximum uncompressed size of the dependency layer."""


@dataclass(frozen=True)
class BuiltImage:
    """An image and its two layers above the base."""

    target: str
    configuration: Any
    dependencies: tarfile.TarFile
    application: tarfile.TarFile


def open_member(archive: tarfile.TarFile, member: str | tarfile.TarInfo) -> IO[bytes]:
    file = archive.extractfile(member)
    assert file
    return file


@pytest.fixture(scope="module", params=(*images.TARGETS, images.EMULATOR))
def built(request: pytest.FixtureRequest) -> Iterator[BuiltImage]:
    (image,) = images.project_images(REPOSITORY, [request.param])
    with tarfile.open(image.archive) as archive:
        (manifest,) = json.load(open_member(archive, "manifest.json"))
        with (
            tarfile.open(fileobj=open_member(archive, manifest["Layers"][-2])) as dependencies,
            tarfile.open(fileobj=open_member(archive, manifest["Layers"][-1])) as application_layer,
        ):
            yield BuiltImage(
                request.param, json.load(open_member(archive, manifest["Config"])), dependencies, application_layer
            )


def test_image_runs_as_user_without_write_access(built: BuiltImage) -> None:
    assert built.configuration["config"]["User"] == "65532:65532"
    files = [each for each in (*built.dependencies, *built.application) if not each.issym()]
    assert not [each.name for each in files if each.uid or each.mode & 0o002]


def test_layers_are_within_size_limits(built: BuiltImage) -> None:
    assert sum(each.size for each in built.dependencies) < MAX_DEPENDENCY_MB[built.target] * 1e6
    assert sum(each.size for each in built.application) < 16e6
    assert not [each for each in built.dependencies.getnames() if re.search(r"site-packages/(freehold|uv|pip)\b", each)]


def test_only_emulator_image_contains_emulator_and_it_has_no_other_project_code(built: BuiltImage) -> None:
    paths = "\n".join((*built.dependencies.getnames(), *built.application.getnames()))
    devstack = set(re.findall(r"site-packages/freehold_devstack/([^_/\n][^/\n]*)", paths))
    if built.target == images.EMULATOR:
        assert devstack == {"snowflake", "pki.py"}
        assert not re.findall(r"site-packages/(freehold|rattler|psutil)/", paths)
    else:
        assert not devstack


def test_image_does_not_contain_cli(built: BuiltImage) -> None:
    paths = (*built.dependencies.getnames(), *built.application.getnames())
    assert not [
        each for each in paths if re.search(r"/(freehold_cli|cel_expr_python)\b|/bin/(kubectl-)?freehold$", each)
    ]
    (entry_points,) = (each for each in built.application if each.name.endswith("/entry_points.txt"))
    assert b"freehold_cli" not in open_member(built.application, entry_points).read()


def test_only_controllers_image_contains_database_drivers(built: BuiltImage) -> None:
    drivers = re.findall(r"site-packages/(snowflake|psycopg)/", "\n".join(built.dependencies.getnames()))
    assert set(drivers) == ({"snowflake", "psycopg"} if built.target == "controllers" else set())


def test_default_command_is_in_image(built: BuiltImage) -> None:
    configuration = built.configuration["config"]
    program, *_ = configuration.get("Entrypoint") or configuration["Cmd"]
    assert f"opt/freehold/bin/{program}" in built.application.getnames()


def test_files_and_bytecode_have_no_timestamps(built: BuiltImage) -> None:
    for layer in (built.dependencies, built.application):
        assert {each.mtime for each in layer} == {0}
        flags = {open_member(layer, each).read(8)[4] for each in layer if each.name.endswith(".pyc")}
        assert flags == {1}  # PEP 552: hash-based instead of timestamp-based


def test_sbom_lists_installed_packages(built: BuiltImage) -> None:
    sbom = json.load(open_member(built.application, "opt/freehold/sbom.cdx.json"))
    application = sbom["metadata"]["component"]["purl"]
    name = "freehold-devstack" if built.target == images.EMULATOR else "freehold"
    assert application == f"pkg:pypi/{name}@{version.current()}"
    listed = {application, *(each["purl"] for each in sbom["components"])}
    paths = "\n".join((*built.dependencies.getnames(), *built.application.getnames()))
    installed = re.findall(r"site-packages/([^/\n]+)-([^/\n]+)\.dist-info/METADATA", paths)
    assert {each for each in listed if each.startswith("pkg:pypi/")} == {
        f"pkg:pypi/{canonicalize_name(name)}@{number}" for name, number in installed
    }
    assert any(each.startswith("pkg:deb/debian/libc6@") for each in listed)


def test_different_tag_produces_different_image() -> None:
    configurations = set()
    for tag in None, "0.0.1":
        (image,) = images.project_images(REPOSITORY, ["webhook"], tag=tag)
        with tarfile.open(image.archive) as archive:
            (manifest,) = json.load(open_member(archive, "manifest.json"))
        configurations.add(manifest["Config"])
    assert len(configurations) == 2
