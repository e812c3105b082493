"""A read-only image registry (OCI distribution specification) that serves a folder of docker-archive tars.

Images are matched by repository and tag, ignoring the registry in their name. Unmodified image names and
`imagePullPolicy: Always` therefore work, and an unknown tag fails as usual. The folder is rescanned for each manifest
request. If two tars have the same reference, the newer one is served.
"""

import hashlib
import json
import re
import sys
import tarfile
import threading
from dataclasses import dataclass
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

MANIFEST = "application/vnd.oci.image.manifest.v1+json"
CONFIG = "application/vnd.oci.image.config.v1+json"
LAYER = "application/vnd.oci.image.layer.v1.tar"
BLOB = "application/octet-stream"


@dataclass(frozen=True)
class Blob:
    """A byte range of a tar."""

    archive: Path
    offset: int
    size: int


class ImageStore:
    """The images in a folder of docker-archive tars."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._lock = threading.Lock()
        self._scanned: dict[Path, int] = {}
        self._manifests: dict[str, bytes] = {}
        self._blobs: dict[str, Blob] = {}

    def manifest(self, repository: str, reference: str) -> bytes | None:
        """Return an image's manifest by tag or digest, or None."""
        self._scan()
        return self._manifests.get(
            reference if reference.startswith("sha256:") else f"{_strip_registry(repository)}:{reference}"
        )

    def blob(self, digest: str) -> Blob | None:
        """Return a layer or image configuration, or None. Its manifest must have been requested first."""
        return self._blobs.get(digest)

    def _scan(self) -> None:
        with self._lock:
            mtimes = {archive: archive.stat().st_mtime_ns for archive in self._folder.glob("*.tar")}
            for archive in sorted(mtimes, key=lambda archive: mtimes[archive]):
                if self._scanned.get(archive) != mtimes[archive]:
                    self._read(archive)
                    self._scanned[archive] = mtimes[archive]

    def _read(self, archive: Path) -> None:
        with tarfile.open(archive) as tar:
            for image in json.loads(_read_member(tar, "manifest.json")):
                configuration = _read_member(tar, image["Config"])
                layers = [
                    self._add(archive, tar.getmember(name), digest, LAYER)
                    for name, digest in zip(
                        image["Layers"], json.loads(configuration)["rootfs"]["diff_ids"], strict=True
                    )
                ]
                config = self._add(archive, tar.getmember(image["Config"]), compute_digest(configuration), CONFIG)
                description = {"schemaVersion": 2, "mediaType": MANIFEST, "config": config, "layers": layers}
                manifest = json.dumps(description).encode()
                self._manifests[compute_digest(manifest)] = manifest
                for reference in image["RepoTags"]:
                    self._manifests[_strip_registry(reference)] = manifest

    def _add(self, archive: Path, member: tarfile.TarInfo, digest: str, media_type: str) -> dict[str, object]:
        self._blobs[digest] = Blob(archive, member.offset_data, member.size)
        return {"mediaType": media_type, "digest": digest, "size": member.size}


def compute_digest(data: bytes) -> str:
    """Return the OCI digest of the data."""
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


def _strip_registry(reference: str) -> str:
    """Strip the registry from a reference, and the `library/` that clients add to single-part names."""
    first, separator, rest = reference.partition("/")
    is_registry = bool(separator) and (first == "localhost" or bool(re.search(r"[.:]", first)))
    return (rest if is_registry else reference).removeprefix("library/")


def _read_member(tar: tarfile.TarFile, name: str) -> bytes:
    file = tar.extractfile(name)
    if file is None:
        raise tarfile.ReadError(f"{name} is not a file")
    return file.read()


class RegistryHandler(BaseHTTPRequestHandler):
    """Implements the pull side of the distribution protocol."""

    protocol_version = "HTTP/1.1"
    images: ImageStore

    def do_GET(self) -> None:
        """Send a manifest, a blob, or 404."""
        path = self.path.partition("?")[0]
        if path == "/v2/":
            self._send(b"{}", "application/json")
        elif match := re.fullmatch(r"/v2/(.+)/manifests/([^/]+)", path):
            self._send(self.images.manifest(match[1], match[2]), MANIFEST)
        elif match := re.fullmatch(r"/v2/.+/blobs/([^/]+)", path):
            self._send_blob(self.images.blob(match[1]))
        else:
            self._send(None, "")

    do_HEAD = do_GET  # noqa: N815 - name required by http.server

    def log_message(self, format: str, *arguments: object) -> None:  # noqa: A002 - signature of http.server
        """Log one line per request."""
        sys.stdout.write(f"{format % arguments}\n")
        sys.stdout.flush()

    def _send(self, body: bytes | None, media_type: str) -> None:
        if body is None:
            body, media_type, status = (
                b'{"errors": [{"code": "MANIFEST_UNKNOWN"}]}',
                "application/json",
                HTTPStatus.NOT_FOUND,
            )
        else:
            status = HTTPStatus.OK
        self._send_headers(status, media_type, len(body), compute_digest(body))
        if self.command == "GET":
            self.wfile.write(body)

    def _send_blob(self, blob: Blob | None) -> None:
        if blob is None:
            self._send(None, "")
            return
        self._send_headers(HTTPStatus.OK, BLOB, blob.size)
        if self.command == "GET":
            with blob.archive.open("rb") as file:
                self.connection.sendfile(file, blob.offset, blob.size)

    def _send_headers(self, status: HTTPStatus, media_type: str, size: int, digest: str | None = None) -> None:
        self.send_response(status)
        self.send_header("Content-Type", media_type)
        self.send_header("Content-Length", str(size))
        if digest:
            self.send_header("Docker-Content-Digest", digest)
        self.end_headers()


def create_server(folder: Path, address: str, port: int) -> ThreadingHTTPServer:
    """Return a registry server for the tars in a folder. Call `serve_forever` to start it."""
    handler = type("FolderHandler", (RegistryHandler,), {"images": ImageStore(folder)})
    return ThreadingHTTPServer((address, port), handler)


if __name__ == "__main__":
    create_server(Path(sys.argv[1]), sys.argv[2], int(sys.argv[3])).serve_forever()
