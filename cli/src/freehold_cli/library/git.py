"""Runs Git, and reads the last change of each line of a file."""

from __future__ import annotations

import os
import shutil
import subprocess
from datetime import UTC, date, datetime
from pathlib import Path
from typing import NamedTuple


class Change(NamedTuple):
    """A commit. `day` is its author's date, in UTC."""

    commit: str
    author: str
    day: date


class Head(NamedTuple):
    """The state of a clone. `commit` is empty before the first one."""

    commit: str
    is_shallow: bool


def run_git(folder: Path, *arguments: str, stdin: str = "", **variables: str) -> subprocess.CompletedProcess[str]:
    """Run Git with further environment variables, and capture its output."""
    command = ["git", *arguments]
    environment = {**os.environ, **variables}
    return subprocess.run(  # noqa: S603
        command,
        cwd=folder,
        input=stdin,
        env=environment,
        capture_output=True,
        encoding="utf-8",
        errors="replace",
        check=False,
    )


def find_head(folder: Path) -> Head | None:
    """Return None outside a clone, and if Git is not installed."""
    if not shutil.which("git"):
        return None
    found = run_git(folder, "rev-parse", "--is-shallow-repository", "--verify", "--quiet", "HEAD")
    is_shallow, _, commit = found.stdout.partition("\n")
    return Head(commit.strip(), is_shallow == "true") if is_shallow else None


def is_tracked(path: Path) -> bool:
    """Return False outside a clone, and if Git is not installed."""
    if not shutil.which("git"):
        return False
    return not run_git(path.parent, "--literal-pathspecs", "ls-files", "--error-unmatch", "--", path.name).returncode


def read_committed(folder: Path, name: str, commit: str) -> str | None:
    """Return the text that a file has in a commit, or None if the clone lacks the commit, or the commit the file."""
    found = run_git(folder, "cat-file", "blob", f"{commit}:./{name}")
    return None if found.returncode else found.stdout


def list_files(folder: Path, name: str, commit: str = "") -> list[str]:
    """Return the paths, relative to `folder`, of all files in its subfolder `name`.

    They are those of a commit, or else those of the working tree that Git does not ignore.
    """
    listing = ("ls-tree", "-r", "--name-only", commit) if commit else ("ls-files", "-co", "--exclude-standard")
    found = run_git(folder, "--literal-pathspecs", listing[0], "-z", *listing[1:], "--", f"{name}/")
    return sorted(set(filter(None, found.stdout.split("\0"))))


def blame(folder: Path, name: str, commit: str = "") -> dict[int, Change]:
    """Return the last change of each committed line of a file, in a commit or else in the working tree.

    The setting `blame.ignoreRevsFile` does not apply, because it would hide who has changed a line.

    Raises:
        OSError: Git has failed, for example because the file was never committed.
    """
    options = ("--incremental", "--no-textconv", "--encoding=UTF-8", "--no-ignore-revs-file")
    found = run_git(folder, "blame", *options, *filter(None, [commit]), "--", name)
    if found.returncode:
        raise OSError(f"git blame failed: {found.stderr.strip()}")
    changes: dict[str, Change] = {}
    by_line: dict[int, Change] = {}
    # A block starts with `COMMIT OLD_LINE LINE COUNT`, and ends with `filename`. Only a commit's first has its author.
    lines = iter(found.stdout.split("\n"))
    for header in filter(None, lines):
        name, _, start, count = header.split()
        fields: dict[str, str] = {}
        while "filename" not in fields:
            key, _, fields[key] = next(lines).partition(" ")
        if name not in changes:
            changes[name] = Change(
                name, fields["author"], datetime.fromtimestamp(int(fields["author-time"]), UTC).date()
            )
        if name.strip("0"):
            by_line.update(dict.fromkeys(range(int(start), int(start) + int(count)), changes[name]))
    return by_line
