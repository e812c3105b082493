"""Tests that the image registry serves docker-archive files and accepts pushes over the distribution protocol."""

from __future__ import annotations

import io
import json
import tarfile
import threading
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from urllib.parse import urljoin

import pytest

from freehold_devstack.cluster.registry import BLOB, MANIFEST, compute_digest, create_server

LAYER = b"content of a layer" * 1000


def write_archive(path: Path, reference: str, layer: bytes = LAYER) -> None:
    """Write a docker-archive in buildah's format."""
    configuration = json.dumps({"rootfs": {"type": "layers", "diff_ids": [compute_digest(layer)]}}).encode()
    manifest = json.dumps([{"Config": "c.json", "RepoTags": [reference], "Layers": ["l.tar"]}]).encode()
    with tarfile.open(path, "w") as tar:
        for name, data in (("l.tar", layer), ("c.json", configuration), ("manifest.json", manifest)):
            member = tarfile.TarInfo(name)
            member.size = len(data)
            tar.addfile(member, io.BytesIO(data))


@pytest.fixture
def registry(tmp_path: Path) -> Iterator[str]:
    with create_server(tmp_path, "127.0.0.1", 0) as running:
        threading.Thread(target=running.serve_forever, args=(0.01,), daemon=True).start()
        yield f"http://127.0.0.1:{running.server_port}/v2"
        running.shutdown()


def get(url: str, method: str = "GET") -> tuple[int, dict[str, str], bytes]:
    try:
        with urllib.request.urlopen(urllib.request.Request(url, method=method)) as response:  # noqa: S310
            return response.status, dict(response.headers), response.read()
    except urllib.error.HTTPError as error:
        with error:
            return error.code, dict(error.headers), error.read()


def manifest(registry: str, name: str) -> Any:
    status, headers, body = get(f"{registry}/{name}")
    assert status == 200
    assert headers["Content-Type"] == MANIFEST
    assert headers["Docker-Content-Digest"] == compute_digest(body)
    return json.loads(body)


@pytest.mark.parametrize(
    ("reference", "path"),
    [
        ("registry.example/team/app:1", "team/app/manifests/1"),
        ("registry.example:5000/team/app:1", "team/app/manifests/1"),
        ("localhost/app:1", "app/manifests/1"),
        ("team/app:1", "team/app/manifests/1"),
        ("app:1", "library/app/manifests/1"),
        ("registry.example/library/app:1", "library/app/manifests/1"),
    ],
)
def test_image_is_found_regardless_of_registry_prefix(registry: str, tmp_path: Path, reference: str, path: str) -> None:
    write_archive(tmp_path / "image.tar", reference)
    assert manifest(registry, path)["layers"][0]["digest"] == compute_digest(LAYER)


def test_layers_and_configuration_are_served_unchanged(registry: str, tmp_path: Path) -> None:
    write_archive(tmp_path / "image.tar", "team/app:1")
    described = manifest(registry, "team/app/manifests/1")
    for part in (described["config"], *described["layers"]):
        status, _, body = get(f"{registry}/team/app/blobs/{part['digest']}")
        assert (status, compute_digest(body), len(body)) == (200, part["digest"], part["size"])


def test_manifest_is_found_by_digest(registry: str, tmp_path: Path) -> None:
    write_archive(tmp_path / "image.tar", "team/app:1")
    digest = get(f"{registry}/team/app/manifests/1", "HEAD")[1]["Docker-Content-Digest"]
    assert manifest(registry, f"team/app/manifests/{digest}")


@pytest.mark.parametrize("path", ["team/app/manifests/2", "team/other/manifests/1", "team/app/blobs/sha256:0", "x"])
def test_unknown_path_returns_404(registry: str, tmp_path: Path, path: str) -> None:
    write_archive(tmp_path / "image.tar", "team/app:1")
    assert get(f"{registry}/{path}")[0] == 404


def test_added_or_replaced_image_is_served(registry: str, tmp_path: Path) -> None:
    assert get(f"{registry}/team/app/manifests/1")[0] == 404
    write_archive(tmp_path / "first.tar", "team/app:1")
    assert manifest(registry, "team/app/manifests/1")["layers"][0]["digest"] == compute_digest(LAYER)
    write_archive(tmp_path / "second.tar", "team/app:1", b"another layer")
    assert manifest(registry, "team/app/manifests/1")["layers"][0]["digest"] == compute_digest(b"another layer")


def send(method: str, url: str, body: bytes | Iterator[bytes] = b"", media_type: str = BLOB) -> str:
    """Send a request, and return the URL in its `Location`. An iterator is sent with chunked encoding."""
    request = urllib.request.Request(url, body, {"Content-Type": media_type}, method=method)  # noqa: S310
    with urllib.request.urlopen(request) as response:  # noqa: S310
        return urljoin(url, str(response.headers["Location"]))


def test_blob_that_is_uploaded_in_parts_is_served(registry: str) -> None:
    upload = send("PATCH", send("POST", f"{registry}/team/app/blobs/uploads/"), iter((b"one ", b"two ")))
    blob = send("PUT", f"{upload}?digest={compute_digest(b'one two three')}", b"three")
    assert get(blob)[2] == b"one two three"


def test_upload_with_wrong_digest_is_rejected(registry: str) -> None:
    upload, digest = send("POST", f"{registry}/team/app/blobs/uploads/"), compute_digest(LAYER)
    with pytest.raises(urllib.error.HTTPError, match="400") as raised:
        send("PUT", f"{upload}?digest={digest}", b"another layer")
    raised.value.close()
    assert get(f"{registry}/team/app/blobs/{digest}")[0] == 404


def test_pushed_manifest_keeps_its_media_type_and_repository(registry: str) -> None:
    index = "application/vnd.oci.image.index.v1+json"
    send("PUT", f"{registry}/pushed/team/app/manifests/1", b"{}", index)
    for reference in "1", compute_digest(b"{}"):
        _, headers, body = get(f"{registry}/pushed/team/app/manifests/{reference}")
        assert (headers["Content-Type"], body) == (index, b"{}")
    assert get(f"{registry}/team/app/manifests/1")[0] == 404
