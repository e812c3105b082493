"""Builds third-party Go programs into the user's cache, keyed by all build inputs.

Each has a Go module in the devstack. Its go.mod selects the version, and its go.sum verifies the sources.
"""

import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from freehold_devstack.base import cache, prerequisites, progress
from freehold_devstack.base.errors import BuildError
from freehold_devstack.base.processes import DIE_WITH_PARENT

MODULES_DIR = Path(__file__).parents[3]
"""Parent folder of the Go modules. It is outside src/, because the devstack runs only from a checkout."""

COMPILER_ENV = {"GOGC": "400", "GOMEMLIMIT": "2GiB"}
"""Less frequent garbage collection in the compiler, which saves a quarter of the CPU time for Kubernetes."""


@dataclass(frozen=True)
class GoModule:
    """A Go module that requires the programs to build.

    Attributes:
        folder: Holds go.mod. The folder in the cache has the same name.
        title: Name in messages.
        main: The required module that `title` and `version` refer to.
        packages: Package arguments for `go build`.
        variables: Values that the linker sets, by qualified name.
    """

    folder: Path
    title: str
    main: str
    packages: tuple[str, ...]
    variables: tuple[tuple[str, str], ...] = ()

    @property
    def version(self) -> str:
        """The version of `main`, without the leading v."""
        return required_version(self.folder, self.main)

    @property
    def architecture(self) -> str:
        """The target architecture (GOARCH)."""
        return self._run("env", "GOARCH").strip()

    def ensure(self, post_build: Callable[[Path], None]) -> Path:
        """Return the folder of programs for the current sources, building them if they are not cached.

        Args:
            post_build: Adds other files to the output folder.

        Raises:
            MissingPrerequisiteError: No suitable Go toolchain is available.
            BuildError: The build failed.
        """
        variables = " ".join(f"-X {name}={value}" for name, value in self.variables)
        flags = ("-trimpath", f"-ldflags=-s -w {variables}".rstrip())
        toolchain = self._run("env", "GOVERSION", "GOOS", "GOARCH")
        built = cache.folder() / self.folder.name / cache.key(toolchain, *flags, self.folder)
        if not built.exists():
            with progress.task(f"{self.title} {self.version}, built once from source") as show:
                show("waiting for another build")
                with cache.locked("build"):
                    if not built.exists():
                        self._build(flags, built, post_build, show)
        return built

    def source(self, module: str | None = None) -> Path:
        """Return the source folder of a module in Go's module cache, downloading it if necessary.

        Args:
            module: A module that go.mod requires; `main` by default.

        Raises:
            MissingPrerequisiteError: See `ensure`.
            BuildError: The download failed.
        """
        name = module or self.main
        self._run("mod", "download", name)
        return Path(self._run("list", "-m", "-f", "{{.Dir}}", name).strip())

    def _build(
        self, flags: tuple[str, ...], folder: Path, post_build: Callable[[Path], None], show: Callable[[str], None]
    ) -> None:
        folder.parent.mkdir(parents=True, exist_ok=True)
        for abandoned in folder.parent.glob(".build-*"):  # left by a killed build
            shutil.rmtree(abandoned)
        with tempfile.TemporaryDirectory(dir=folder.parent, prefix=".build-") as scratch:
            output = Path(scratch) / folder.name
            output.mkdir()
            packages = self._stream("list", "-deps", *self.packages, show=lambda _, line: show(line))
            self._stream(
                *("build", "-v", *flags, "-o", f"{output}/", *self.packages),
                show=lambda count, line: show(f"{count} of {len(packages)} packages: {line}"),
            )
            post_build(output)
            output.rename(folder)

    @property
    def _go(self) -> str:
        return prerequisites.ensure_go(required_version(self.folder, "go"))

    @property
    def _environment(self) -> dict[str, str]:
        return COMPILER_ENV | cache.go_environment() | os.environ | {"CGO_ENABLED": "0"}

    def _run(self, *arguments: str) -> str:
        command = (self._go, *arguments)
        result = subprocess.run(
            command, cwd=self.folder, env=self._environment, capture_output=True, text=True, check=False
        )
        if result.returncode:
            raise _build_error(command, result.stderr)
        return result.stdout

    def _stream(self, *arguments: str, show: Callable[[int, str], None]) -> list[str]:
        """Run a go command and stream its output to `show`. Return the lines that are not about downloads."""
        command = (self._go, *arguments)
        lines: list[str] = []
        with subprocess.Popen(
            (*DIE_WITH_PARENT, *command),
            cwd=self.folder,
            env=self._environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        ) as process:
            for line in process.stdout or ():
                if not line.startswith("go: "):
                    lines.append(line.rstrip())
                show(len(lines), line.rstrip())
        if process.returncode:
            raise _build_error(command, "\n".join(lines[-30:]))
        return lines


def required_version(folder: Path, module: str) -> str:
    """Return the version of a module, or of `go`, that go.mod requires, without the leading v.

    Raises:
        BuildError: go.mod does not require the module.
    """
    match = re.search(rf"^(?:require)?\s*{re.escape(module)} v?(\S+)", (folder / "go.mod").read_text(), re.MULTILINE)
    if match is None:
        raise BuildError(f"{folder / 'go.mod'} does not require {module}", "restore it from version control")
    return match[1]


def _build_error(command: tuple[str, ...], output: str) -> BuildError:
    return BuildError(
        f"`{' '.join(command)}` failed:\n{output.strip()}",
        "check that the module proxy in `go env GOPROXY` is reachable, then run this again",
    )
