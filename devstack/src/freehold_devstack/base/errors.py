"""Devstack errors. Each message states the cause and a remedy."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from freehold_devstack.base.progress import console

COMMAND = Path(sys.executable).with_name("devstack")
"""Full path of `devstack` for messages, because the virtual environment may not be on PATH."""


class DevstackError(Exception):
    """Base class of devstack errors. The message is the cause, followed by the remedy on a new line."""

    def __init__(self, cause: str, remedy: str) -> None:
        super().__init__(f"{cause}\n{remedy}")


class MissingPrerequisiteError(DevstackError):
    """A program or permission is missing and cannot be obtained automatically."""


class BuildError(DevstackError):
    """The build of a binary or an image failed."""


class DownloadError(DevstackError):
    """A package could not be downloaded or installed."""


class StartError(DevstackError):
    """A component exited or did not become ready, or a wait failed."""


class NotRunningError(DevstackError):
    """No instance with this name is running."""

    def __init__(self, name: str) -> None:
        super().__init__(
            f"no devstack named {name!r} is running",
            f"start one with `KEEP=1 make demo` or `{COMMAND} up`; list instances with `{COMMAND} status`",
        )


class AlreadyRunningError(DevstackError):
    """An instance with this name is already running."""

    def __init__(self, name: str) -> None:
        super().__init__(
            f"a devstack named {name!r} is already running",
            f"stop it with `{COMMAND} down --name {name}`, then run this again",
        )


@contextmanager
def exit_on_error() -> Iterator[None]:
    """Print a `DevstackError` as a message, not as a traceback, and exit with code 1."""
    try:
        yield
    except DevstackError as error:
        console.print(str(error), style="red", markup=False, soft_wrap=True)
        sys.exit(1)


def tail(log: Path, lines: int = 15) -> str:
    """Return the last lines of a log, or "" if it does not exist."""
    return "\n".join(log.read_text(errors="replace").splitlines()[-lines:]) if log.exists() else ""


def log_excerpt(log: Path) -> str:
    """Return the path and the last lines of a component's log, as the remedy of an error."""
    return f"its log ({log}) ends with:\n{tail(log)}"
