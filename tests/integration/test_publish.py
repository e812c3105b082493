"""Publishing with the real crane, helm and cosign, to the devstack's registry.

Small images stand in for the project's, which need root to build. tests/e2e/test_release.py publishes those.
"""

import base64
import io
import json
import subprocess
import tarfile
import threading
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from freehold_devstack.cluster.controlplane import prebuilt_binaries
from freehold_devstack.cluster.registry import compute_digest, create_server
from release import dist, publish, version
from tests.harness.processes.signing import PASSWORD, generate_key, verify

VERSION = version.current()


@dataclass(frozen=True)
class Published:
    registry: str
    key: Path
    files: Path

    @property
    def image(self) -> str:
        return f"{self.registry}/freehold/webhook:{VERSION}"


def tar(members: dict[str, bytes]) -> bytes:
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for name, data in members.items():
            member = tarfile.TarInfo(name)
            member.size = len(data)
            archive.addfile(member, io.BytesIO(data))
    return buffer.getvalue()


def sbom(architecture: str) -> dict[str, object]:
    return {"bomFormat": "CycloneDX", "components": [{"name": f"libc6-{architecture}"}]}


def write_images(folder: Path) -> publish.Archives:
    archives = {each: folder / f"{each}.tar" for each in ("amd64", "arm64")}
    for architecture, archive in archives.items():
        layer = tar({publish.SBOM: json.dumps(sbom(architecture)).encode()})
        root = {"type": "layers", "diff_ids": [compute_digest(layer)]}
        configuration = json.dumps({"os": "linux", "architecture": architecture, "rootfs": root}).encode()
        manifest = json.dumps([{"Config": "c.json", "Layers": ["l.tar"]}]).encode()
        archive.write_bytes(tar({"l.tar": layer, "c.json": configuration, "manifest.json": manifest}))
    return {"webhook": archives}


def crane(*arguments: str) -> str:
    return subprocess.check_output((publish.program("crane"), *arguments), text=True, stderr=subprocess.PIPE).strip()


@pytest.fixture(scope="module")
def published(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Published]:
    folder = tmp_path_factory.mktemp("published")
    with create_server(tmp_path_factory.mktemp("registry"), "127.0.0.1", 0) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        result = Published(f"127.0.0.1:{server.server_port}/team", generate_key(folder), folder / "dist")
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("COSIGN_PASSWORD", PASSWORD)
            with publish.open_publisher(result.registry, str(result.key), plain_http=True) as publisher:
                publisher.publish(write_images(folder), result.files)
        yield result
        server.shutdown()


def test_version_is_signed_index_of_signed_images(published: Published) -> None:
    manifests = json.loads(crane("manifest", published.image))["manifests"]
    assert [each["platform"] for each in manifests] == [
        {"os": "linux", "architecture": each} for each in ("amd64", "arm64")
    ]
    for reference in published.image, *(f"{published.image}@{each['digest']}" for each in manifests):
        # An attestation alone would also pass `cosign verify`.
        verified = json.loads(verify(published.key, "verify", reference))
        assert [each for each in verified if each["critical"]["type"].endswith("/cosign/sign/v1")]


def test_other_key_does_not_verify(published: Published, tmp_path: Path) -> None:
    with pytest.raises(SystemExit, match="no matching"):
        verify(generate_key(tmp_path), "verify", published.image)


@pytest.mark.parametrize("architecture", ["amd64", "arm64"])
def test_each_image_has_its_own_sbom_as_attestation_and_file(published: Published, architecture: str) -> None:
    envelopes = verify(published.key, "verify-attestation", "--type=cyclonedx", f"{published.image}-{architecture}")
    assert json.loads(base64.b64decode(json.loads(envelopes)["payload"]))["predicate"] == sbom(architecture)
    file = published.files / f"webhook-{VERSION}-{architecture}.cdx.json"
    assert json.loads(file.read_text()) == sbom(architecture)


@pytest.mark.parametrize("name", ["freehold", "freehold-crds"])
def test_chart_is_signed_and_equals_file(published: Published, tmp_path: Path, name: str) -> None:
    chart, file = f"{published.registry}/freehold/charts/{name}", f"{name}-{VERSION}.tgz"
    verify(published.key, "verify", f"{chart}:{VERSION}")
    pull = ("pull", f"oci://{chart}", f"--version={VERSION}", "--plain-http", f"--destination={tmp_path}")
    subprocess.run((prebuilt_binaries().path("helm"), *pull), check=True)
    assert (tmp_path / file).read_bytes() == (published.files / file).read_bytes()


def test_signed_checksums_cover_all_other_files(published: Published) -> None:
    checksums, bundle = published.files / "SHA256SUMS", published.files / "SHA256SUMS.sigstore.json"
    verify(published.key, "verify-blob", f"--bundle={bundle}", str(checksums))
    checked = subprocess.check_output(("shasum", "--check", checksums), cwd=published.files, text=True)
    others = set(published.files.iterdir()) - {checksums, bundle}
    assert set(checked.splitlines()) == {f"{each.name}: OK" for each in others}


def test_nothing_is_pushed_or_written_if_signing_fails(
    published: Published, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COSIGN_PASSWORD", "wrong")
    registry = f"{published.registry}/unsigned"
    with (
        publish.open_publisher(registry, str(published.key), plain_http=True) as publisher,
        pytest.raises(SystemExit, match="decryption failed"),
    ):
        publisher.publish(write_images(tmp_path), tmp_path / "dist")
    assert not (tmp_path / "dist").exists()
    with pytest.raises(subprocess.CalledProcessError):
        crane("digest", f"{registry}/freehold/webhook:{VERSION}-amd64")


@pytest.mark.parametrize(
    ("registry", "key", "message"),
    [
        *((each, "cosign.key", f"REGISTRY is {each!r}") for each in ("", "team", "a.example/Team", "oci://a.example")),
        ("a.example/team", None, "KEY is not set"),
        ("localhost:5000", "cosign.key", "without REGISTRY_USERNAME"),
    ],
)
def test_invalid_options_are_rejected(
    monkeypatch: pytest.MonkeyPatch, registry: str, key: str | None, message: str
) -> None:
    monkeypatch.setenv("REGISTRY_PASSWORD", "secret")
    for name in "REGISTRY_USERNAME", "ACTIONS_ID_TOKEN_REQUEST_URL":
        monkeypatch.delenv(name, raising=False)
    with pytest.raises(SystemExit, match=message), publish.open_publisher(registry, key, plain_http=False):
        pass


def test_builds_do_not_inherit_the_password_of_the_registry(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("REGISTRY_USERNAME", "publisher")
    monkeypatch.setenv("REGISTRY_PASSWORD", "secret")
    with publish.open_publisher("localhost:5000", "cosign.key", plain_http=False):
        inherited = dist.run("sh", "-c", "echo ${REGISTRY_PASSWORD-unset}").stdout
    assert inherited == "unset\n"
