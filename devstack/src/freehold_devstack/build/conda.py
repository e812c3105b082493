"""Prebuilt programs from conda-forge, pinned by version and checksum in `devstack/conda.lock`.

py-rattler installs them, so the user needs no conda. Run this module to install them or to update the lock file.
"""

import asyncio
import os
import platform
import re
import shutil
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import rattler
import typer
import yaml
from rattler.exceptions import GatewayError, InstallerError, InvalidChannelError, SolverError

from freehold_devstack.base import cache, progress
from freehold_devstack.base.errors import DownloadError, MissingPrerequisiteError, exit_on_error

LOCK_FILE = Path(__file__).parents[3] / "conda.lock"

LOCK_HEADER = "# Written by `make lock-programs`. Environment, then platform, then the SHA-256 of each package.\n"

CHANNEL_VARIABLE = "FREEHOLD_CONDA_CHANNEL"
"""Environment variable with the URL of a mirror of conda-forge."""

OLDEST_GLIBC = "2.28"
"""Packages for Linux are resolved for this version of the C library, not for the machine that updates the lock file."""

STALL_SECONDS = 60.0
"""An installation fails after this long without progress."""

Pins = dict[str, str]
"""SHA-256 in hexadecimal, by a package's path in the channel, such as `linux-64/etcd-3.4.16-ha8f183a_0.tar.bz2`."""


@dataclass(frozen=True)
class CondaEnvironment:
    """A set of packages that is installed into one folder.

    Attributes:
        name: Key in the lock file, and name of the folder in the cache.
        title: Name in messages.
        specs: Conda match specifications of the packages.
        programs: Files in `bin` that are used. If one is missing, the environment is reinstalled.
        unused: Declared dependencies that are not installed, because nothing runs them.
    """

    name: str
    title: str
    specs: tuple[str, ...]
    programs: tuple[str, ...]
    unused: tuple[str, ...] = ()

    def ensure(self) -> Path:
        """Return the environment's folder in the cache, and install it there first if necessary.

        Raises:
            MissingPrerequisiteError: the platform is not supported.
            DownloadError: a package could not be downloaded, or its checksum is wrong.
        """
        prefix = cache.folder() / "conda" / f"{self.name}-{cache.key(*self.pins().values())}"
        # Packages embed their folder's path, so it cannot be filled elsewhere and then renamed.
        marker = prefix / ".complete"
        expected = (marker, *(prefix / "bin" / each for each in self.programs))
        if not all(map(Path.exists, expected)):
            with progress.task(f"Download {self.title} from conda-forge") as show, cache.locked(f"conda-{self.name}"):
                if not all(map(Path.exists, expected)):
                    self.install(prefix, show)
                    marker.touch()
        return prefix

    def install(
        self, prefix: Path, show: Callable[[str], None] = lambda _detail: None, *, run_from: Path | None = None
    ) -> None:
        """Replace the folder `prefix` with the environment. Cached packages are not downloaded again.

        Args:
            prefix: Removed if the installation fails.
            show: Called with a progress line.
            run_from: The folder's path when its programs run, if that differs, as in an image.

        Raises:
            MissingPrerequisiteError: The platform is not supported.
            DownloadError: A package could not be downloaded, or its checksum is wrong.
        """
        records = [_record(path, checksum) for path, checksum in self.pins().items()]
        shutil.rmtree(prefix, ignore_errors=True)
        try:
            asyncio.run(_install(records, prefix, run_from, show))
        except (InstallerError, TimeoutError) as error:
            shutil.rmtree(prefix, ignore_errors=True)
            raise _download_error(f"{self.title} could not be installed", error) from error

    def pins(self) -> Pins:
        """Return the locked packages for this machine.

        Raises:
            MissingPrerequisiteError: the platform is not supported.
        """
        locked = _read_lock().get(self.name, {})
        remedy = f"run this on {' or '.join(locked)}, for example in a virtual machine or a Debian container"
        current = _platform()
        if current not in locked:
            raise MissingPrerequisiteError(
                f"{LOCK_FILE.name} has no {self.title} for the platform {current}",
                f"{remedy}; or run `make lock-programs` to add the packages for {current}, which are untested",
            )
        library, version = platform.libc_ver()
        if current.startswith("linux") and (
            library != "glibc" or rattler.Version(version) < rattler.Version(OLDEST_GLIBC)
        ):
            installed_libc = f"{library} {version}".strip() or "another C library"
            raise MissingPrerequisiteError(
                f"{self.title} needs glibc {OLDEST_GLIBC} or later, and this machine has {installed_libc}", remedy
            )
        return locked[current]

    async def resolve(self) -> Pins:
        """Return the newest packages that match the specifications on this platform.

        Raises:
            DownloadError: the channel could not be read, or has no such packages.
        """
        oldest = rattler.VirtualPackageOverrides(libc=rattler.Override.string(OLDEST_GLIBC))
        try:
            records = await rattler.solve(
                [_channel()],
                self.specs,
                gateway=rattler.Gateway(cache.folder() / "conda/index"),
                virtual_packages=rattler.VirtualPackage.detect(oldest),
            )
        except (GatewayError, SolverError) as error:
            raise _download_error(f"{self.title} could not be resolved for {_platform()}", error) from error
        return {
            f"{record.subdir}/{record.file_name}": record.sha256.hex()
            for record in records
            if record.sha256 and record.name.normalized not in self.unused
        }


KUBERNETES = CondaEnvironment(
    "kubernetes",
    "Kubernetes, etcd and Helm",
    ("kubernetes-server 1.34.3.*", "kubernetes-client 1.34.3.*", "etcd 3.4.16.*", "kubernetes-helm 4.2.*"),
    programs=("etcd", "helm", "kube-apiserver", "kube-controller-manager", "kubectl"),
    unused=("kubernetes-node",),
)


def _postgresql(major: int) -> CondaEnvironment:
    programs = ("initdb", "pg_ctl", "postgres", "psql", "openssl")
    return CondaEnvironment(f"postgresql-{major}", f"PostgreSQL {major}", (f"postgresql {major}.*",), programs)


POSTGRESQL = {major: _postgresql(major) for major in (14, 18)}
"""The oldest and the newest supported PostgreSQL, by major version."""

UPGRADE_POSTGRESQL = {major: _postgresql(major) for major in (17, 18)}
"""The source and the target of the major upgrade on the cluster tier."""

FLUX = CondaEnvironment("flux", "Flux", ("flux 2.8.*",), ("flux",))

SEAWEEDFS = CondaEnvironment("seaweedfs", "SeaweedFS", ("seaweedfs 4.18.*",), ("weed",))

ACTIONLINT = CondaEnvironment(
    "actionlint", "actionlint and ShellCheck", ("actionlint 1.7.*", "shellcheck 0.11.*"), ("actionlint", "shellcheck")
)

PUBLISHING = CondaEnvironment("publishing", "cosign and crane", ("cosign 3.0.*", "crane 0.21.*"), ("cosign", "crane"))

WITHOUT_ROOT = (KUBERNETES, *POSTGRESQL.values(), FLUX, ACTIONLINT, PUBLISHING)
"""The environments of the tests that need no root."""

ENVIRONMENTS = (*WITHOUT_ROOT, UPGRADE_POSTGRESQL[17], SEAWEEDFS)


class _Progress(rattler.InstallerReporter):
    """Counts downloaded bytes and installed packages; rattler calls it from its own threads."""

    def __init__(self) -> None:
        self.downloaded: dict[int, int] = {}
        self.installed = 0

    def on_populate_cache_start(self, operation: int, package_name: str) -> int:  # noqa: ARG002 - rattler's signature
        return operation

    def on_download_start(self, cache_entry: int) -> int:
        return cache_entry

    def on_download_progress(self, download_idx: int, progress: int, total: int | None) -> None:  # noqa: ARG002
        self.downloaded[download_idx] = progress

    def on_transaction_operation_complete(self, operation: int) -> None:  # noqa: ARG002
        self.installed += 1


async def _install(
    records: list[rattler.RepoDataRecord], prefix: Path, run_from: Path | None, show: Callable[[str], None]
) -> None:
    """Install packages, and raise `TimeoutError` if that stalls. rattler's own timeout would fail slow links too."""
    counts = _Progress()  # type: ignore[abstract]  # rattler's default methods are empty
    installing = asyncio.create_task(
        rattler.install(
            records,
            prefix,
            cache_dir=cache.folder() / "conda/packages",
            client=rattler.Client.default_client(),
            execute_link_scripts=False,
            reporter=counts,
            alternative_target_prefix=run_from,
        )
    )
    last, changed_at = (0, 0), time.monotonic()
    while not (await asyncio.wait({installing}, timeout=0.2))[0]:
        current = sum(list(counts.downloaded.values())), counts.installed
        show(f"{current[0] / 1e6:.0f} MB, {current[1]} of {len(records)} packages")
        if current != last:
            last, changed_at = current, time.monotonic()
        elif time.monotonic() - changed_at > STALL_SECONDS:
            raise TimeoutError(f"no data received for {STALL_SECONDS:.0f} s")
    installing.result()


def _platform() -> str:
    return str(rattler.Subdir.current())


def _channel() -> rattler.Channel:
    try:
        return rattler.Channel(os.environ.get(CHANNEL_VARIABLE) or "conda-forge")
    except InvalidChannelError as error:
        remedy = "set it to the URL of a mirror of conda-forge, or unset it"
        raise DownloadError(f"{CHANNEL_VARIABLE} is not a valid channel: {error}", remedy) from None


def _read_lock() -> dict[str, dict[str, Pins]]:
    return dict(yaml.safe_load(LOCK_FILE.read_text()) or {})


def _record(path: str, checksum: str) -> rattler.RepoDataRecord:
    subdir, file_name = path.split("/")
    name, version, build = file_name.removesuffix(".conda").removesuffix(".tar.bz2").rsplit("-", 2)
    package = rattler.PackageRecord(
        name, version, rattler.BuildString(build), 0, subdir, sha256=bytes.fromhex(checksum)
    )
    base = _channel().base_url
    return rattler.RepoDataRecord(package, file_name, f"{base}{path}", base)


def _download_error(cause: str, error: Exception) -> DownloadError:
    # A conda channel's URL may hold a token, as /t/TOKEN/.
    detail = re.sub(r"/t/[^/\s]+", "/t/***", " ".join(str(error).split()))
    return DownloadError(
        f"{cause}: {detail}",
        f"check the connection to conda-forge and the free space in {cache.folder()}, then run this again. Behind a "
        f"proxy, set HTTPS_PROXY and SSL_CERT_FILE; to use a mirror, set {CHANNEL_VARIABLE} to its URL",
    )


app = typer.Typer(add_completion=False, pretty_exceptions_enable=False)


@app.command()
def install() -> None:
    """Install the environments that `make test` needs into the cache."""
    for environment in WITHOUT_ROOT:
        environment.ensure()


@app.command()
def lock() -> None:
    """Resolve all environments for this platform, and keep the packages of other platforms."""
    locked = _read_lock()
    for environment in ENVIRONMENTS:
        locked.setdefault(environment.name, {})[_platform()] = asyncio.run(environment.resolve())
    LOCK_FILE.write_text(LOCK_HEADER + yaml.safe_dump(locked))


if __name__ == "__main__":
    with exit_on_error():
        app()
