"""Container images: the project's own Dockerfile, built by buildah as users build it, and what nodes need beside."""

import os
import platform
import re
import shutil
import subprocess
import tempfile
import tomllib
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from freehold_devstack import cache, prerequisites, progress
from freehold_devstack.build import Binaries
from freehold_devstack.errors import BuildError
from freehold_devstack.node import PAUSE_IMAGE
from freehold_devstack.prerequisites import Tier
from freehold_devstack.processes import WITH_PARENT

BASE_REPOSITORY = "localhost/freehold/base"
BASE_RELEASE = "trixie"
BASE_PACKAGES = ("python3", "python3-venv", "ca-certificates")
"""On Debian, what stands in for the Dockerfile's base image: Debian's Python, so that no image registry is needed."""

TARGETS = ("webhook", "controllers")
"""The images of a production installation."""

EMULATOR = "emulator"
"""The image of the chart's `emulator.enabled`; built only on request."""

INPUTS = ("Dockerfile", ".dockerignore", "requirements.lock", "release/install.sh", "release/sbom.py")
"""Files of the repository that every image depends on."""

SOURCES = {
    "webhook": ("shared", "webhook"),
    "controllers": ("shared", "controllers"),
    EMULATOR: (
        "devstack/pyproject.toml",
        *(f"devstack/src/freehold_devstack/{name}" for name in ("__init__.py", "pki.py", "snowflake")),
    ),
}
"""Further files and folders that each image depends on."""

KEPT = 4
"""How many archives of a target the cache holds: other checkouts, and the release to upgrade from, have their own."""

CERTIFICATES = "/etc/ssl/certs"
"""The machine's certificate authorities, which builds see too: there may be one between here and the package index."""

APT_SOURCES = (Path("/etc/apt/sources.list.d/debian.sources"), Path("/etc/apt/sources.list"))

IMAGE_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

PRIVATE = (*WITH_PARENT, "unshare", "--mount", "--")
"""Prefix of commands that mount: neither they nor their mounts outlive us, even if we are killed."""


@dataclass(frozen=True)
class Image:
    """An image in a docker-archive tar.

    Attributes:
        reference: repository and tag.
        archive: the tar.
    """

    reference: str
    archive: Path


@dataclass(frozen=True)
class Recipe:
    """How an image is made of Debian's packages.

    Attributes:
        packages: what it has beside a minimal system.
        command: what it runs by default.
        path: its PATH.
        options: further ones of mmdebstrap, such as hooks.
    """

    packages: tuple[str, ...]
    command: str
    path: str = IMAGE_PATH
    options: tuple[str, ...] = ()


def project(repository: Path, targets: Sequence[str] = TARGETS, *, tag: str | None = None) -> list[Image]:
    """The images `freehold/TARGET:VERSION` of the repository's Dockerfile; built if anything in them has changed.

    Args:
        repository: the checkout.
        targets: stages of the Dockerfile.
        tag: in place of the version. It also becomes a label, so each tag gives another image from the same layers.

    Raises:
        MissingPrerequisiteError: not root, or the machine lacks something.
        BuildError: a build failed.
    """
    prerequisites.ensure(Tier.CLUSTER)
    version = tomllib.loads((repository / "shared/pyproject.toml").read_text())["project"]["version"]
    label = f"org.opencontainers.image.version={tag}" if tag else ""
    return [_cached(repository, target, f"freehold/{target}:{tag or version}", label) for target in targets]


def build(repository: Path, target: str, image: Image, *options: str, label: str = "") -> None:
    """Build a stage of the repository's Dockerfile into the image's archive, with further options of buildah.

    A label (`KEY=VALUE`) is added after the build: buildah 1.28 ignores `--label` when the last step is cached.

    Raises:
        BuildError: the build failed.
    """
    file = repository / "Dockerfile"
    base, settings = _base(file.read_text()), _settings(file.read_text())
    with progress.task(f"image {image.reference}") as show, cache.locked("images"):
        show(f"base image {base}")
        _ensure(base, Recipe(BASE_PACKAGES, "python3"))
        show("building")
        _buildah(
            *("bud", "--layers", "--pull-never", "--network", "host", "--timestamp", "0", *options),
            *("--volume", f"{CERTIFICATES}:{CERTIFICATES}:ro"),
            *(part for setting in (f"BASE={base}", *settings) for part in ("--build-arg", setting)),
            *("--target", target, "--tag", image.reference, "--file", str(file), str(repository)),
        )
        if label:
            container = _buildah("from", "--pull-never", image.reference)
            _buildah("config", "--label", label, container)
            _buildah("commit", "--rm", "--timestamp", "0", container, image.reference)
        show("writing the archive")
        _export(image)


def pause(binaries: Binaries, reference: str = PAUSE_IMAGE) -> Image:
    """The image that holds a pod's namespaces open.

    Raises:
        BuildError: buildah failed.
    """
    return of_program(reference, binaries.pause, "/pause")


def of_program(reference: str, program: Path, path: str, *links: str) -> Image:
    """An image that holds one statically linked program, and runs it.

    Args:
        reference: repository and tag.
        program: the file.
        path: where it is in the image.
        links: further paths that lead to it.

    Raises:
        BuildError: buildah failed.
    """

    def make() -> None:
        with tempfile.TemporaryDirectory(dir=_folder()) as root:
            file = Path(root + path)
            file.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(program, file)
            for each in (file, file.parent):  # whatever the umask: pods run as any user
                each.chmod(0o755)
            for link in links:
                Path(root + link).symlink_to(path)
            _commit(reference, Path(root), "--entrypoint", f'["{path}"]')

    return _once(reference, (program, path, *links), make)


def of_packages(reference: str, recipe: Recipe) -> Image:
    """An image of Debian's packages that stands in for a public one; where apt has none of those, that one itself.

    Raises:
        BuildError: it could not be made, or not be pulled.
    """

    def make() -> None:
        stand_in = f"localhost/devstack/{cache.key(BASE_RELEASE, repr(recipe))}:1"
        source = stand_in if _debian_sources() else reference
        _ensure(source, recipe)
        _buildah("tag", source, reference)

    return _once(reference, (BASE_RELEASE, repr(recipe)), make)


def _once(reference: str, inputs: Sequence[str | Path], make: Callable[[], None]) -> Image:
    name = reference.rpartition("/")[2].partition(":")[0]
    image = Image(reference, _folder() / f"{name}-{cache.key(reference, *inputs)}.tar")
    if not image.archive.exists():
        with progress.task(f"image {reference}"), cache.locked("images"):
            make()
            _export(image)
    return image


def _cached(repository: Path, target: str, reference: str, label: str) -> Image:
    dockerfile = (repository / "Dockerfile").read_text()
    inputs = [path for name in (*INPUTS, *SOURCES[target]) if (path := repository / name).exists()]
    key = cache.key(reference + label, _base(dockerfile), *_settings(dockerfile), *inputs)
    image = Image(reference, _folder() / f"{target}-{key}.tar")
    if not image.archive.exists():
        build(repository, target, image, label=label)
    image.archive.touch()
    _forget_older(target)
    return image


def _settings(dockerfile: str) -> list[str]:
    """Those of the machine's settings (package index, certificates) that the Dockerfile's build understands."""
    names = sorted(set(re.findall(r"^ARG (\w+)$", dockerfile, re.MULTILINE)))
    return [f"{name}={os.environ[name]}" for name in names if name in os.environ]


def _base(dockerfile: str) -> str:
    """The image that all stages begin with: ours where there is Debian to make it of, else the Dockerfile's own."""
    match = re.search(r"^ARG BASE=(\S+)$", dockerfile, re.MULTILINE)
    if match is None:
        raise BuildError("the Dockerfile has no `ARG BASE=IMAGE`", "name there the image that all stages begin with")
    made = f"{BASE_REPOSITORY}:{cache.key(BASE_RELEASE, *BASE_PACKAGES, IMAGE_PATH)}"
    return match[1] if _debian_sources() is None else made


def _ensure(base: str, recipe: Recipe) -> None:
    if _buildah("images", "--quiet", "--filter", f"reference={base}"):
        return
    if sources := _debian_sources():
        _bootstrap(base, recipe, sources)
    else:
        _pull(base)


def _pull(base: str) -> None:
    try:
        _buildah("pull", base)
    except BuildError as error:
        raise BuildError(
            f"{base} could not be pulled, and is made here only on Debian, of the packages that apt knows:\n{error}",
            f"see that its registry can be reached; or save it elsewhere and load it here: {' '.join(_storage())} "
            f"pull docker-archive:FILE",
        ) from error


def _bootstrap(base: str, recipe: Recipe, sources: Path) -> None:
    with tempfile.TemporaryDirectory(dir=_folder()) as scratch:
        archive, moved = Path(scratch) / "root.tar", Path(scratch) / sources.name
        moved.write_text(re.sub(rf"\b{_codename()}\b", BASE_RELEASE, sources.read_text()))
        _run(
            *("mmdebstrap", "--quiet", "--variant=minbase", f"--include={','.join(recipe.packages)}", *recipe.options),
            # The machine's clock or mirror may be far from the archive's.
            *("--aptopt=Acquire::Check-Valid-Until false", "--aptopt=Acquire::Check-Date false"),
            *(BASE_RELEASE, str(archive), str(moved)),
        )
        _commit(base, archive, "--env", f"PATH={recipe.path}", "--cmd", recipe.command)


def _commit(reference: str, root: Path, *configuration: str) -> None:
    """Make an image of one layer, from a folder or a tar."""
    container = _buildah("from", "scratch")
    _buildah("add", container, str(root), "/")
    _buildah("config", *configuration, container)
    _buildah("commit", "--rm", container, reference)


def _debian_sources() -> Path | None:
    """Where this machine's apt gets Debian from, if it does: what derives from Debian has archives of its own."""
    if platform.freedesktop_os_release()["ID"] == "debian":
        for path in APT_SOURCES:
            if path.exists() and _codename() in path.read_text():
                return path
    return None


def _codename() -> str:
    return platform.freedesktop_os_release().get("VERSION_CODENAME", "unknown")


def _export(image: Image) -> None:
    partial = image.archive.with_suffix(".partial")
    partial.unlink(missing_ok=True)
    _buildah("push", "--quiet", image.reference, f"docker-archive:{partial}:{image.reference}")
    partial.rename(image.archive)


def _forget_older(target: str) -> None:
    for path in sorted(_folder().glob(f"{target}-*.tar"), key=lambda path: path.stat().st_mtime)[:-KEPT]:
        path.unlink(missing_ok=True)


def _folder() -> Path:
    folder = cache.folder() / "images"
    folder.mkdir(parents=True, exist_ok=True)
    return folder


def _storage() -> tuple[str, ...]:
    root = cache.folder() / "containers"
    driver = "overlay" if prerequisites.overlays(_folder()) else "vfs"
    return ("buildah", "--root", str(root / "storage"), "--runroot", str(root / "run"), "--storage-driver", driver)


def _buildah(*arguments: str) -> str:
    return _run(*_storage(), *arguments).strip()


def _run(*command: str) -> str:
    result = subprocess.run(
        (*PRIVATE, *command),
        env=os.environ | {"BUILDAH_ISOLATION": "chroot", "PATH": prerequisites.SYSTEM_PATH},
        capture_output=True,
        text=True,
        check=False,
    )
    if result.returncode:
        output = "\n".join((result.stdout + result.stderr).strip().splitlines()[-40:])
        raise BuildError(
            f"`{' '.join(command)}` failed:\n{output}", "repair what it complains about, then run this again"
        )
    return result.stdout
