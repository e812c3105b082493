"""`python -m release.publish`: push the images and charts of a release to a registry, and sign them and its files.

Everything is built before the first push. Signatures name the digests that the pushes returned, never tags.
"""

import json
import os
import re
import tarfile
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import IO, Annotated

import typer

from freehold_devstack.base.errors import exit_on_error
from freehold_devstack.build import conda
from freehold_devstack.cluster import images
from freehold_devstack.cluster.controlplane import prebuilt_binaries
from release import REPOSITORY, dist, version

TARGETS = (*images.TARGETS, images.EMULATOR)

SBOM = "opt/freehold/sbom.cdx.json"
"""Path of the bill of materials in the last layer of an image."""

REGISTRY_PATTERN = r"(localhost(:\d+)?|[a-z0-9.-]+(\.[a-z0-9-]+|:\d+))(/[a-z0-9][a-z0-9._-]*)*"
"""A host and an optional path. Clients would take a name without a dot or a port for a user of Docker Hub."""

Archives = Mapping[str, Mapping[str, Path]]
"""The docker-archive of each image, by target and then by architecture."""


class Architecture(StrEnum):
    """The architectures that the locked dependencies have wheels for."""

    AMD64 = "amd64"
    ARM64 = "arm64"


@dataclass(frozen=True)
class Publisher:
    """Pushes to a registry and signs. Each method exits if a program fails.

    Attributes:
        registry: Host with an optional path, as in the chart value `image.registry`.
        key: A cosign private key or KMS URI. None signs with the identity of the GitHub workflow.
        environment: Environment of crane, helm and cosign, which selects the registry's credentials.
    """

    registry: str
    key: str | None
    plain_http: bool
    environment: Mapping[str, str]

    def publish(self, archives: Archives, folder: Path) -> None:
        """Push and sign the images and charts, and write the files of the release to a folder."""
        with tempfile.TemporaryDirectory() as scratch:
            files = Path(scratch)
            dist.build(files, self.registry)
            for target, by_architecture in archives.items():
                for architecture, archive in by_architecture.items():
                    (files / _sbom_name(target, architecture)).write_bytes(_read_sbom(archive))
            checksums = dist.write_checksums(files)
            # First, so that nothing is pushed if signing does not work.
            self._sign("sign-blob", f"--bundle={checksums}.sigstore.json", str(checksums))
            for target, by_architecture in archives.items():
                print(self._publish_image(target, by_architecture, files), flush=True)
            # Last, so that no chart refers to missing images.
            for chart in sorted(files.glob("*.tgz")):
                print(self._publish_chart(chart), flush=True)
            dist.copy_files(files, folder)

    def _publish_image(self, target: str, archives: Mapping[str, Path], files: Path) -> str:
        """Push each architecture as VERSION-ARCHITECTURE and their index as VERSION. Return the index's reference."""
        tag = f"{self.registry}/freehold/{target}:{version.current()}"
        manifests = []
        for architecture, archive in archives.items():
            image = self._crane("push", str(archive), f"{tag}-{architecture}")
            sbom = files / _sbom_name(target, architecture)
            self._sign_pushed("attest", "--type=cyclonedx", f"--predicate={sbom}", image)
            manifests.append(f"--manifest={image}")
        index = self._crane("index", "append", "--docker-empty-base", *manifests, f"--tag={tag}")
        self._sign_pushed("sign", "--recursive", index)
        return index

    def _publish_chart(self, chart: Path) -> str:
        """Push a packaged chart, and return its reference."""
        repository = f"{self.registry}/freehold/charts"
        helm = prebuilt_binaries().path("helm")
        result = dist.run(
            *(helm, "push", f"--plain-http={self.plain_http}", str(chart), f"oci://{repository}"),
            environment=self.environment,
        )
        (digest,) = re.findall(r"^Digest: (\S+)$", result.stdout + result.stderr, re.MULTILINE)
        reference = f"{repository}/{chart.name.removesuffix(f'-{version.current()}.tgz')}@{digest}"
        self._sign_pushed("sign", reference)
        return reference

    def _crane(self, *arguments: str) -> str:
        command = (program("crane"), f"--insecure={self.plain_http}", *arguments)
        return dist.run(*command, environment=self.environment).stdout.strip()

    def _sign_pushed(self, command: str, *arguments: str) -> None:
        self._sign(command, f"--allow-http-registry={self.plain_http}", *arguments)

    def _sign(self, command: str, *arguments: str) -> None:
        # A key needs none of Sigstore's services, and the names in a private registry stay out of its public log.
        options = (f"--key={self.key}", "--use-signing-config=false", "--tlog-upload=false") if self.key else ()
        dist.run(program("cosign"), command, "--yes", *options, *arguments, environment=self.environment)


def program(name: str) -> str:
    """Return the path of cosign or crane, installing them if necessary."""
    return str(conda.PUBLISHING.ensure() / "bin" / name)


@contextmanager
def open_publisher(registry: str, key: str | None, *, plain_http: bool) -> Iterator[Publisher]:
    """Check the options, and log in if REGISTRY_PASSWORD is set. Otherwise the user's `docker login` applies."""
    if not re.fullmatch(REGISTRY_PATTERN, registry):
        raise SystemExit(
            f"REGISTRY is {registry!r}; set it to a host with an optional path, in lowercase and without a scheme, "
            "such as registry.example.com/team"
        )
    if not key and "ACTIONS_ID_TOKEN_REQUEST_URL" not in os.environ:
        raise SystemExit(
            "KEY is not set, and keyless signing needs a GitHub workflow with the permission `id-token: write`; "
            "run `cosign generate-key-pair`, and set KEY=cosign.key and COSIGN_PASSWORD"
        )
    # The builds inherit the environment of this process.
    password = os.environ.pop("REGISTRY_PASSWORD", "")
    environment = dict(os.environ)
    with tempfile.TemporaryDirectory() as login:
        if password:
            if not (user := environment.get("REGISTRY_USERNAME")):
                raise SystemExit("REGISTRY_PASSWORD is set without REGISTRY_USERNAME; set both, or neither")
            environment |= {"DOCKER_CONFIG": login, "HELM_REGISTRY_CONFIG": f"{login}/config.json"}
            command = ("auth", "login", registry.partition("/")[0], f"--username={user}", "--password-stdin")
            dist.run(program("crane"), *command, environment=environment, stdin=password)
        yield Publisher(registry, key, plain_http, environment)


def _sbom_name(target: str, architecture: str) -> str:
    return f"{target}-{version.current()}-{architecture}.cdx.json"


def _read_sbom(archive: Path) -> bytes:
    with tarfile.open(archive) as image:
        (manifest,) = json.load(_open_member(image, "manifest.json"))
        with tarfile.open(fileobj=_open_member(image, manifest["Layers"][-1])) as layer:
            return _open_member(layer, SBOM).read()


def _open_member(archive: tarfile.TarFile, name: str) -> IO[bytes]:
    file = archive.extractfile(name)
    if file is None:
        raise tarfile.ReadError(f"{name} is not a file")
    return file


def _build_images(architectures: Sequence[Architecture]) -> Archives:
    return {
        target: {
            each: images.project_images(REPOSITORY, [target], architecture=each)[0].archive for each in architectures
        }
        for target in TARGETS
    }


app = typer.Typer(add_completion=False, pretty_exceptions_enable=False)


@app.command()
def build(architectures: list[Architecture]) -> None:
    """Build the images that are not in the cache, and print their archives."""
    for archives in _build_images(architectures).values():
        print(*archives.values(), sep="\n")


@app.command()
def push(
    architectures: list[Architecture],
    *,
    registry: Annotated[str, typer.Option(help="Host with an optional path.")],
    folder: Annotated[Path, typer.Option(help="Output directory for the files of the release.")],
    key: Annotated[str | None, typer.Option(help="Private key of cosign. Signing is keyless without it.")] = None,
    plain_http: Annotated[bool, typer.Option(help="Allow a registry without TLS, for tests.")] = False,
) -> None:
    """Build the release, push it and sign it."""
    with open_publisher(registry, key, plain_http=plain_http) as publisher:
        publisher.publish(_build_images(architectures), folder)


if __name__ == "__main__":
    with exit_on_error():
        app()
