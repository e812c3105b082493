"""Writing the files of an import, either all of them or none.

The files are first written to a temporary folder. A new folder then appears with one rename. In an existing folder,
each file is replaced in one step, so that it exists even if the process is killed. After an error, the old ones return.
"""

from __future__ import annotations

import codecs
import hashlib
import os
import re
import shutil
import signal
import threading
from collections.abc import Collection, Iterator, Mapping
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from freehold import input_files

CHECKSUMS = ".freehold-import"
"""Lists the written files in the format of sha256sum. A later import removes only files that still match it."""

_CHECKSUM_LINE = re.compile(r"^([0-9a-f]{64})  ((?:[a-z0-9-]+/)?[a-z0-9][a-z0-9.-]*\.yaml)\r?$", re.MULTILINE)
_TEMPORARY_PREFIX = ".freehold-import-"


class FolderError(Exception):
    """The folder cannot be used. Nothing was changed."""


def check_folder(folder: Path, *, overwrite: bool) -> None:
    """Raise FolderError if the path is not a folder, or is not empty without `overwrite`. Raises OSError."""
    existing = next(each for each in (folder, *folder.absolute().parents) if each.is_symlink() or each.exists())
    if not existing.is_dir():
        raise FolderError(f"{existing} is not a folder; choose another --out")
    if existing == folder and not overwrite and any(folder.iterdir()):
        raise FolderError(f"{folder} is not empty; choose another --out, or pass --overwrite to replace its manifests")


def displaced_files(folder: Path, paths: Collection[str]) -> list[Path]:
    """Return the existing files that writing `paths` would replace, or take out of the kustomization."""
    earlier = (path for path, _ in _earlier_files(folder))
    return [folder / path for path in sorted({*paths, *earlier}) if (folder / path).is_file()]


def write_folder(folder: Path, files: Mapping[str, str], *, overwrite: bool) -> list[str]:
    """Write the files, and remove the other files of an earlier import. Return those that stay because of an edit.

    Raises:
        FolderError, OSError: Nothing was changed.
    """
    check_folder(folder, overwrite=overwrite)
    contents = {path: text.encode() for path, text in files.items()}
    contents[CHECKSUMS] = "".join(f"{_checksum(data)}  {path}\n" for path, data in sorted(contents.items())).encode()
    if folder.is_dir():
        earlier = {path: is_unchanged for path, is_unchanged in _earlier_files(folder) if path not in contents}
        stale = [path for path, is_unchanged in earlier.items() if is_unchanged]
        replace_files(folder, contents, stale)
        return sorted(earlier.keys() - stale)
    folder.parent.mkdir(parents=True, exist_ok=True)
    with _staged(contents, folder.parent) as new:
        new.rename(folder)
    return []


def replace_files(folder: Path, contents: Mapping[str, bytes], removed: Collection[str] = ()) -> None:
    """Write some files in an existing folder, and remove others together with the folders that become empty.

    The files are written in their order. A replaced file keeps its byte order mark and its permissions.

    Raises:
        FolderError, OSError: Nothing was changed.
    """
    for path in contents:
        for parent in (folder / relative for relative in Path(path).parents[:-1]):
            if parent.is_symlink() or parent.is_file():
                raise FolderError(f"{parent} is a link or a file, not a folder; move it")
        if (folder / path).is_dir():
            raise FolderError(f"{folder / path} is a folder, not a file; move it")
    # A rename works only within one file system, and the folder may be a mount point.
    with _staged(contents, folder) as new, ExitStack() as undo:
        for number, path in enumerate((*contents, *removed)):
            target, backup = folder / path, new.with_name(f"old-{number}")
            if path in contents and os.path.lexists(target):
                _replace(new / path, target, backup, undo)
            elif path in contents:
                _move(new / path, target, undo)
            elif os.path.lexists(target):
                _move(target, backup, undo)
        undo.pop_all()
    for parent in sorted({parent for path in removed for parent in Path(path).parents[:-1]}, reverse=True):
        with suppress(OSError):  # it has other files
            (folder / parent).rmdir()


@contextmanager
def _staged(contents: Mapping[str, bytes], parent: Path) -> Iterator[Path]:
    """Yield a temporary folder with the files. Signals wait until the block has ended."""
    with _deferred_signals(), TemporaryDirectory(prefix=_TEMPORARY_PREFIX, dir=parent) as temporary:
        new = Path(temporary, "new")
        for path, data in contents.items():
            (new / path).parent.mkdir(parents=True, exist_ok=True)
            (new / path).write_bytes(data)
        yield new


def _replace(source: Path, target: Path, backup: Path, undo: ExitStack) -> None:
    shutil.copy2(target, backup, follow_symlinks=False)
    if not target.is_symlink():
        with target.open("rb") as stream:
            if stream.read(len(codecs.BOM_UTF8)) == codecs.BOM_UTF8:
                source.write_bytes(codecs.BOM_UTF8 + source.read_bytes().removeprefix(codecs.BOM_UTF8))
        shutil.copymode(target, source)
    source.replace(target)
    undo.callback(backup.replace, target)


def _move(source: Path, target: Path, undo: ExitStack) -> None:
    for parent in reversed(target.parents):
        if not parent.is_dir():
            parent.mkdir()
            undo.callback(parent.rmdir)
    source.rename(target)
    undo.callback(target.rename, source)


def _earlier_files(folder: Path) -> Iterator[tuple[str, bool]]:
    """Yield each file of the last import that still exists, and whether it is unchanged."""
    record = folder / CHECKSUMS
    if not record.is_file():
        return
    try:
        text = input_files.read_bytes(record, input_files.MANIFESTS).decode(errors="replace")
    except input_files.RefusedFile as error:
        raise FolderError(f"{record}: {error.strerror}") from error
    for checksum, path in _CHECKSUM_LINE.findall(text):
        file = folder / path
        if file.is_file() and file.resolve() == folder.resolve() / path:
            with file.open("rb") as stream:
                is_unchanged = hashlib.file_digest(stream, "sha256").hexdigest() == checksum
            yield path, is_unchanged


def _checksum(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


@contextmanager
def _deferred_signals() -> Iterator[None]:
    """Deliver Ctrl-C and a request to terminate after the block. Only the main thread handles signals."""
    is_main = threading.current_thread() is threading.main_thread()
    received: list[int] = []
    previous = {
        each: signal.signal(each, lambda number, _: received.append(number))
        for each in signal.Signals
        if is_main and each.name in ("SIGINT", "SIGTERM", "SIGHUP")
    }
    try:
        yield
    finally:
        for each, handler in previous.items():
            signal.signal(each, handler)
        for number in received[:1]:
            signal.raise_signal(number)
