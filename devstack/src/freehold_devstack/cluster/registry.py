"""An image registry (OCI distribution specification) that serves a folder of docker-archive tars, and accepts pushes.

Images are matched by repository and tag, ignoring the registry in their name. Unmodified image names and
`imagePullPolicy: Always` therefore work, and an unknown tag fails as usual. The folder is rescanned for each manifest
request. If two tars have the same reference, the newer one is served. Pushes are lost when the registry exits.

Run it alone with `python -m freehold_devstack.cluster.registry FOLDER ADDRESS PORT`. It has no TLS or authentication.
"""

import hashlib
import json
import re
import sys
import tarfile
import threading
import uuid
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

MANIFEST = "application/vnd.oci.image.manifest.v1+json"
CONFIG = "application/vnd.oci.image.config.v1+json"
LAYER = "application/vnd.oci.image.layer.v1.tar"
BLOB = "application/octet-stream"
DIGEST_HEADER = "Docker-Content-Digest"

_MANIFEST_PATH = r"/v2/(.+)/manifests/([^/]+)"


@dataclass(frozen=True)
class Blob:
    """A byte range of a tar, or an uploaded file."""

    archive: Path
    offset: int
    size: int


@dataclass(frozen=True)
class Manifest:
    """The manifest of an image or another artifact, or an index of manifests."""

    content: bytes
    media_type: str = MANIFEST


class ImageStore:
    """The images in a folder of docker-archive tars, and those that were pushed."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._lock = threading.Lock()
        self._scanned: dict[Path, int] = {}
        self._manifests: dict[str, Manifest] = {}
        self._blobs: dict[str, Blob] = {}

    def manifest(self, repository: str, reference: str) -> Manifest | None:
        """Return an image's manifest by tag or digest, or None."""
        self._scan()
        return self._manifests.get(_key(repository, reference))

    def blob(self, digest: str) -> Blob | None:
        """Return a layer or image configuration, or None. Its manifest must have been requested first."""
        return self._blobs.get(digest)

    def add_manifest(self, repository: str, reference: str, manifest: Manifest) -> str:
        """Store a manifest under a tag or digest, and return its digest."""
        digest = compute_digest(manifest.content)
        self._manifests[digest] = self._manifests[_key(repository, reference)] = manifest
        return digest

    def append(self, upload: str, chunks: Iterable[bytes]) -> int:
        """Append to an upload, and return its size in bytes."""
        with self._upload_file(upload).open("ab") as file:
            file.writelines(chunks)
            return file.tell()

    def complete(self, upload: str, digest: str) -> bool:
        """Serve an upload as a blob. Return False if its content has another digest."""
        path = self._upload_file(upload)
        with path.open("rb") as file:
            if digest != f"sha256:{hashlib.file_digest(file, 'sha256').hexdigest()}":
                return False
        self._blobs[digest] = Blob(path, 0, path.stat().st_size)
        return True

    def _upload_file(self, upload: str) -> Path:
        return self._folder / f"{upload}.upload"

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
                manifest = Manifest(json.dumps(description).encode())
                self._manifests[compute_digest(manifest.content)] = manifest
                for reference in image["RepoTags"]:
                    self._manifests[_strip_registry(reference)] = manifest

    def _add(self, archive: Path, member: tarfile.TarInfo, digest: str, media_type: str) -> dict[str, object]:
        self._blobs[digest] = Blob(archive, member.offset_data, member.size)
        return {"mediaType": media_type, "digest": digest, "size": member.size}


def compute_digest(data: bytes) -> str:
    """Return the OCI digest of the data."""
    return f"sha256:{hashlib.sha256(data).hexdigest()}"


def _key(repository: str, reference: str) -> str:
    return reference if reference.startswith("sha256:") else f"{_strip_registry(repository)}:{reference}"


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
    """Implements pull and push of the distribution protocol."""

    protocol_version = "HTTP/1.1"
    images: ImageStore

    def handle(self) -> None:
        """Serve a connection. Clients try TLS first, and reset the connection when that fails."""
        with suppress(ConnectionError):
            super().handle()

    def do_GET(self) -> None:
        """Send a manifest, a blob, or 404."""
        path = self.path.partition("?")[0]
        if path == "/v2/":
            self._send(b"{}", "application/json")
        elif (match := re.fullmatch(_MANIFEST_PATH, path)) and (manifest := self.images.manifest(match[1], match[2])):
            self._send(manifest.content, manifest.media_type)
        elif match := re.fullmatch(r"/v2/.+/blobs/([^/]+)", path):
            self._send_blob(self.images.blob(match[1]))
        else:
            self._send(None, "")

    do_HEAD = do_GET  # noqa: N815 - name required by http.server

    def do_PUT(self) -> None:
        """Store a manifest, or start, continue or complete the upload of a blob."""
        url = urlsplit(self.path)
        if match := re.fullmatch(_MANIFEST_PATH, url.path):
            manifest = Manifest(b"".join(self._read_body()), self.headers["Content-Type"])
            digest = self.images.add_manifest(match[1], match[2], manifest)
            self._send_headers(HTTPStatus.CREATED, 0, {"Location": url.path, DIGEST_HEADER: digest})
        elif match := re.fullmatch(r"(/v2/.+/blobs)/uploads/([0-9a-f]{32})?", url.path):
            self._upload(match[1], match[2] or uuid.uuid4().hex, parse_qs(url.query).get("digest", [""])[0])
        else:
            self.send_error(HTTPStatus.NOT_FOUND)

    do_POST = do_PATCH = do_PUT  # noqa: N815 - names required by http.server

    def log_message(self, format: str, *arguments: object) -> None:  # noqa: A002 - signature of http.server
        """Log one line per request."""
        sys.stdout.write(f"{format % arguments}\n")
        sys.stdout.flush()

    def _upload(self, blobs: str, upload: str, digest: str) -> None:
        """Receive a part of a blob. The request with the last part has the digest."""
        size = self.images.append(upload, self._read_body())
        if not digest:
            headers = {"Location": f"{blobs}/uploads/{upload}", "Range": f"0-{max(size - 1, 0)}"}
            self._send_headers(HTTPStatus.ACCEPTED, 0, headers)
        elif self.images.complete(upload, digest):
            self._send_headers(HTTPStatus.CREATED, 0, {"Location": f"{blobs}/{digest}", DIGEST_HEADER: digest})
        else:
            self.send_error(HTTPStatus.BAD_REQUEST, "the content does not match the digest")

    def _read_body(self) -> Iterator[bytes]:
        if self.headers["Transfer-Encoding"] != "chunked":
            yield self.rfile.read(int(self.headers["Content-Length"] or 0))
            return
        while size := int(self.rfile.readline(), 16):  # RFC 9112, section 7.1, which http.server does not implement
            yield self.rfile.read(size)
            self.rfile.readline()
        self.rfile.readline()

    def _send(self, body: bytes | None, media_type: str) -> None:
        if body is None:
            body, media_type, status = (
                b'{"errors": [{"code": "MANIFEST_UNKNOWN"}]}',
                "application/json",
                HTTPStatus.NOT_FOUND,
            )
        else:
            status = HTTPStatus.OK
        self._send_headers(status, len(body), {"Content-Type": media_type, DIGEST_HEADER: compute_digest(body)})
        if self.command == "GET":
            self.wfile.write(body)

    def _send_blob(self, blob: Blob | None) -> None:
        if blob is None:
            self._send(None, "")
            return
        self._send_headers(HTTPStatus.OK, blob.size, {"Content-Type": BLOB})
        if self.command == "GET":
            with blob.archive.open("rb") as file:
                self.connection.sendfile(file, blob.offset, blob.size)

    def _send_headers(self, status: HTTPStatus, size: int, headers: Mapping[str, str]) -> None:
        self.send_response(status)
        for name, value in {"Content-Length": str(size), **headers}.items():
            self.send_header(name, value)
        self.end_headers()


def create_server(folder: Path, address: str, port: int) -> ThreadingHTTPServer:
    """Return a registry server that keeps its tars and uploads in a folder. Call `serve_forever` to start it."""
    handler = type("FolderHandler", (RegistryHandler,), {"images": ImageStore(folder)})
    return ThreadingHTTPServer((address, port), handler)


if __name__ == "__main__":
    create_server(Path(sys.argv[1]), sys.argv[2], int(sys.argv[3])).serve_forever()
