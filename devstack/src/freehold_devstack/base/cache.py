"""The user's cache folder for builds and instance state, with its locks and cache keys."""

import fcntl
import hashlib
import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from freehold_devstack.base.errors import MissingPrerequisiteError


def folder() -> Path:
    """Return `$FREEHOLD_CACHE`, or `freehold` in the user's XDG cache folder."""
    if override := os.environ.get("FREEHOLD_CACHE"):
        return Path(override).absolute()
    base = os.environ.get("XDG_CACHE_HOME")
    return (Path(base) if base else Path.home() / ".cache") / "freehold"


def go_environment() -> dict[str, str]:
    """Return environment variables that move Go's caches here if the home folder is not writable."""
    if os.access(os.environ.get("HOME", ""), os.W_OK):
        return {}
    return {name: str(folder() / name.lower()) for name in ("GOCACHE", "GOMODCACHE")}


@contextmanager
def locked(name: str) -> Iterator[None]:
    """Hold an exclusive named lock among this user's processes. The kernel releases it if the process dies.

    Raises:
        MissingPrerequisiteError: The cache folder is not writable.
    """
    path = folder() / f"{name}.lock"
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        file = path.open("w")
    except OSError as error:
        remedy = "set FREEHOLD_CACHE to another folder, then run this again"
        raise MissingPrerequisiteError(f"the cache folder is not writable: {error}", remedy) from error
    with file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


def key(*inputs: str | Path) -> str:
    """Return a short hash of strings and file contents, for use as a cache key. Folders are hashed recursively."""
    digest = hashlib.sha256()
    for part in _parts(inputs):
        digest.update(len(part).to_bytes(8, "big") + part)
    return digest.hexdigest()[:16]


def _parts(inputs: tuple[str | Path, ...]) -> Iterator[bytes]:
    for item in inputs:
        if isinstance(item, str):
            yield item.encode()
        elif item.is_dir():
            for path in sorted(item.rglob("*")):
                if path.is_file() and "__pycache__" not in path.parts:
                    yield str(path.relative_to(item)).encode()
                    yield path.read_bytes()
        else:
            yield item.read_bytes()
