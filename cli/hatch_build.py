"""Build hook that adds the report's layout library, dagre, to wheels and editable installations.

It downloads one archive from the npm registry, or from NPM_CONFIG_REGISTRY, and checks the hash in deno.lock.
If the download fails, the build continues, and the report shows paths as text. release/dist.py rejects such a wheel.
"""

import hashlib
import json
import os
import sys
import tarfile
from base64 import b64encode
from concurrent.futures import Future
from http.client import HTTPException
from io import BytesIO
from pathlib import Path
from threading import Thread
from typing import Any
from urllib.parse import unquote, urlsplit
from urllib.request import Request, urlopen

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

LIBRARY = "src/freehold_cli/report/dagre.js"

MANIFESTS = ("package.json", "deno.lock")

PACKAGE = "@dagrejs/dagre"

DEFAULT_REGISTRY = "https://registry.npmjs.org"

DOWNLOAD_SECONDS = 20


class LayoutLibraryHook(BuildHookInterface[Any]):
    """Writes `LIBRARY`, unless an earlier build has written it from the same manifests."""

    def initialize(self, _version: str, build_data: dict[str, Any]) -> None:
        root = Path(self.root)
        digest = hashlib.sha256(b"".join((root / name).read_bytes() for name in MANIFESTS))
        header = f"// Written by hatch_build.py from the manifests with the SHA-256 {digest.hexdigest()}.\n".encode()
        library = root / LIBRARY
        if not library.exists() or not library.read_bytes().startswith(header):
            # An editable installation would keep using the library of other manifests if the download fails.
            library.unlink(missing_ok=True)
            archive = _fetch_archive(root)
            if archive is None:
                return
            partial = library.with_name(f"{library.name}.{os.getpid()}")
            partial.write_bytes(header + _extract_script(archive))
            partial.replace(library)
        build_data["artifacts"].append(f"/{LIBRARY}")  # Git ignores it


def _fetch_archive(root: Path) -> bytes | None:
    """Return the locked archive, or warn and return None if the download fails. Exit if it has the wrong hash."""
    version = json.loads((root / "package.json").read_bytes())["dependencies"][PACKAGE]
    locked = json.loads((root / "deno.lock").read_bytes())["npm"].get(f"{PACKAGE}@{version}")
    if locked is None:
        raise SystemExit(f"deno.lock has no {PACKAGE} {version}, which package.json names; run `make lock-javascript`")
    registry = os.environ.get("NPM_CONFIG_REGISTRY") or DEFAULT_REGISTRY
    try:
        archive = _download(f"{registry.rstrip('/')}/{PACKAGE}/-/dagre-{version}.tgz")
    except (OSError, HTTPException, ValueError) as error:
        sys.stderr.write(
            f"warning: {PACKAGE} could not be downloaded, so reports will have no graphs: {error}\n"
            "Check the connection to the npm registry. Behind a proxy, set HTTPS_PROXY and SSL_CERT_FILE; "
            "to use a mirror, set NPM_CONFIG_REGISTRY.\n"
        )
        return None
    integrity = f"sha512-{b64encode(hashlib.sha512(archive).digest()).decode()}"
    if integrity != locked["integrity"]:
        raise SystemExit(
            f"The download of {PACKAGE} {version} has the checksum {integrity}, but deno.lock has "
            f"{locked['integrity']}. Check the proxy, or set NPM_CONFIG_REGISTRY to another registry."
        )
    return archive


def _download(url: str) -> bytes:
    """Return the body of a URL, or raise TimeoutError after `DOWNLOAD_SECONDS`.

    A socket's timeout would not limit the total: it starts again for each address of the host and for each read, and
    does not apply to DNS. The thread is a daemon, so that the build can exit while the thread still waits.
    """
    request = _build_request(url)
    body: Future[bytes] = Future()

    def read() -> None:
        try:
            with urlopen(request) as response:  # noqa: S310 - the caller checks the hash
                body.set_result(response.read())
        except Exception as error:
            body.set_exception(error)

    thread = Thread(target=read, daemon=True)
    thread.start()
    thread.join(DOWNLOAD_SECONDS)
    if not body.done():
        raise TimeoutError(f"timed out after {DOWNLOAD_SECONDS} seconds")
    return body.result()


def _build_request(url: str) -> Request:
    """Return a request with the URL's user and password in a header. urllib would take them for part of the host."""
    parts = urlsplit(url)
    credentials, _, host = parts.netloc.rpartition("@")
    request = Request(parts._replace(netloc=host).geturl())  # noqa: S310 - the caller checks the hash
    if credentials:
        # A mirror may redirect to a storage service, which must not get the password.
        request.add_unredirected_header("Authorization", f"Basic {b64encode(unquote(credentials).encode()).decode()}")
    return request


def _extract_script(archive: bytes) -> bytes:
    """Return the library's license notice and its script."""
    with tarfile.open(fileobj=BytesIO(archive)) as package:
        notice = _read_member(package, "package/dist/dagre.min.js.LEGAL.txt")
        script = _read_member(package, "package/dist/dagre.min.js")
    # A browser's developer tools would request the source map.
    return notice + script.partition(b"//# sourceMappingURL=")[0]


def _read_member(package: tarfile.TarFile, name: str) -> bytes:
    file = package.extractfile(name)
    if file is None:
        raise tarfile.ReadError(f"{name} is not a file")
    return file.read()
