"""The checkout that applies, and whether it has the last apply.

A checkout that lacks a colleague's apply would undo it, for example by giving a leaver their role back. Commits alone
do not show that, because people apply before they commit, and merge by squash or rebase. So the record has a hash of
the files, and a checkout needs a commit with the same files.
"""

from __future__ import annotations

import getpass
import hashlib
import os
import posixpath
import secrets
import shutil
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory

from freehold_cli.commands.apply.record import Commit, Source
from freehold_cli.library import console
from freehold_cli.library.git import find_head, run_git
from freehold_cli.library.manifests.files import find_inputs
from freehold_cli.library.manifests.repository import Repository
from freehold_cli.library.platform import DEFAULT_OUTPUT, DEFAULT_SOURCE

_SUFFIXES = (".yaml", ".yml", ".json", "Kustomization")
"""Other files do not count. An editor's backup is never committed, and would make every colleague's checkout differ."""

_SUBMODULE_MODE = "160000"
_TOKEN_FILE = "freehold-checkout"  # noqa: S105
_MAX_EARLIER = 100


@dataclass(frozen=True)
class Checkout:
    """The folder of a platform file, and the state of its files."""

    root: Path
    source: Source

    @property
    def has_git(self) -> bool:
        return self.source.folder is not None

    @property
    def user(self) -> str:
        """The author of a commit in this checkout, or else the user of the operating system."""
        if self.has_git:
            settings = (run_git(self.root, "config", name).stdout.strip() for name in ("user.name", "user.email"))
            if author := " ".join(filter(None, settings)):
                return author
        with suppress(KeyError, OSError):  # A container's user may have no name.
            return getpass.getuser()
        return "an unknown user"

    def has_apply(self, last: Source) -> bool:
        """Return True if an apply from this checkout builds on the last one."""
        return not self.has_git or self._made(last) or self._follows_shallow(last) or self._has_files_of(last)

    def _made(self, last: Source) -> bool:
        """Return True for one's own last apply, so that edits can be applied in turn before any is committed."""
        own = self.source
        if not own.checkout or (own.checkout, own.branch) != (last.checkout, last.branch):
            return False
        return last.commit is None or self._contains(last.commit)

    def _contains(self, commit: Commit) -> bool:
        return not run_git(self.root, "merge-base", "--is-ancestor", commit.id, "HEAD").returncode

    def _follows_shallow(self, last: Source) -> bool:
        """Return True for the next run of a pipeline, which has no history. The rerun of an old job is older."""
        own = self.source
        if not (own.is_shallow and last.is_shallow and own.commit and last.commit):
            return False
        is_older = own.commit.time < last.commit.time or own.commit.id in last.commit.earlier
        return bool(own.branch) and own.branch == last.branch and not is_older

    def _has_files_of(self, last: Source) -> bool:
        """Return True if a commit in the history has the files of an apply, and is no older than its commit.

        The revert of a grant has the same files as the commit before the grant, which a stale checkout has too.
        """
        if self.source.commit is None:
            return False
        # The dates do not matter here, so neither does a clock that is wrong.
        if last.commit and last.commit.has_files and self._contains(last.commit):
            return True
        since = [f"--max-age={last.commit.time}"] if last.commit else []
        earlier = set(last.commit.earlier if last.commit else ())
        commits = [name for name in _git(self.root, "rev-list", *since, "HEAD").split() if name not in earlier]
        folder = (self.source.folder or "") if last.folder is None else last.folder
        distinct = _with_distinct_files(self.root, commits, _from_top(folder, last.paths))
        return any(_hash_commit(self.root, commit, folder, last.paths) == last.hash for commit in distinct)


def read_checkout(repository: Repository, *, recursive: bool) -> Checkout:
    """Return the checkout of a repository. Exit with 1 if it is in a clone that Git refuses to read."""
    root = repository.root.resolve()
    paths = _find_paths(repository, recursive=recursive)
    head = find_head(root)
    if head is None:
        _check_not_in_clone(root)
        return Checkout(root, Source(hash=_hash_blobs(_read_blobs(root, paths)), paths=paths))
    places = _git(root, "rev-parse", "--absolute-git-dir", "--show-toplevel", "--show-prefix")
    git_folder, top, folder = places.splitlines()
    paths = [path for path in paths if Path(os.path.normpath(root / path)).is_relative_to(Path(top).resolve())]
    if _git(root, "ls-files", "--others", "--ignored", "--exclude-standard", "--", *paths).count(DEFAULT_OUTPUT.name):
        # Each checkout renders for itself, so only the platform file shows what was applied.
        paths.append(DEFAULT_SOURCE.name)
    files_hash = _hash_working_tree(root, Path(git_folder), paths)
    commit = None
    if head.commit:
        has_files = _hash_commit(root, head.commit, folder, paths) == files_hash
        commit = _read_commit(root, head.commit, has_files=has_files)
    source = Source(
        hash=files_hash,
        paths=paths,
        folder=folder,
        commit=commit,
        branch=_read_branch(root),
        is_shallow=head.is_shallow,
        checkout=_identify(Path(git_folder)),
    )
    return Checkout(root, source)


def _check_not_in_clone(root: Path) -> None:
    """Exit with 1 if Git refuses a clone, as one of another user. Warn if Git is not installed."""
    if not any((folder / ".git").exists() for folder in (root, *root.parents)):
        return
    if shutil.which("git"):
        _git(root, "rev-parse", "--git-dir")
    console.warning("Git is not installed, so nothing checks that this checkout has the last apply")


def _git(root: Path, *arguments: str, stdin: str = "", **variables: str) -> str:
    """Return the output of Git. Exit with 1 if it fails."""
    result = run_git(root, "--literal-pathspecs", *arguments, stdin=stdin, **variables)
    if result.returncode:
        raise console.fail(f"Git cannot read this checkout; nothing was changed: {result.stderr}")
    return result.stdout


def _find_paths(repository: Repository, *, recursive: bool) -> list[str]:
    """Return the folders of the files that are read, and the files beside the platform file, relative to that.

    Its own folder is left out, because it also has workflows and reports.
    """
    root = repository.root.resolve()
    files = (file for file in find_inputs(repository.manifests, recursive=recursive) if isinstance(file, Path))
    places = {file if root.is_relative_to(file.parent) else file.parent for file in files}
    places.update({repository.manifests.resolve()} - {root})
    outermost = (place for place in places if places.isdisjoint(place.parents))
    return sorted(Path(os.path.relpath(place, root)).as_posix() for place in outermost)


def _read_commit(root: Path, name: str, *, has_files: bool) -> Commit:
    time = int(_git(root, "rev-list", "--timestamp", "--max-count=1", name).split()[0])
    earlier = _git(root, "rev-list", f"--max-age={time}", "--skip=1", f"--max-count={_MAX_EARLIER}", name).split()
    return Commit(id=name, time=time, earlier=tuple(earlier), has_files=has_files)


def _read_branch(root: Path) -> str:
    """Return the branch, or "" if it is not known. A pipeline may detach HEAD at the tip of a branch."""
    if branch := _git(root, "branch", "--show-current").strip():
        return branch
    remote = _git(root, "for-each-ref", "--points-at=HEAD", "--format=%(refname:lstrip=3)", "refs/remotes")
    names = set(remote.split()) - {"HEAD"}
    return names.pop() if len(names) == 1 else ""


def _identify(git_folder: Path) -> str:
    """Return the ID of a working tree, or "" if it is read-only. A copy and a new clone in its place have another."""
    file = git_folder / _TOKEN_FILE
    with suppress(OSError):
        if not file.exists():
            file.write_text(secrets.token_hex())
        return hashlib.sha256(file.read_bytes() + bytes(git_folder)).hexdigest()[:16]
    return ""


def _hash_blobs(blobs: Mapping[str, str]) -> str:
    """Return the hash of the manifests among some files, each of which is given with Git's ID of its content."""
    lines = sorted(f"{blob} {name}" for name, blob in blobs.items() if name.endswith(_SUFFIXES))
    return hashlib.sha256(os.fsencode("\0".join(lines))).hexdigest()[:12]


def _read_blobs(root: Path, paths: Iterable[str]) -> dict[str, str]:
    """Return the IDs that Git would give the files, so that a later commit of them counts."""
    blobs = {}
    for path in paths:
        for file in (root / path, *(root / path).rglob("*")):
            if file.name.endswith(_SUFFIXES) and file.is_file():
                content = file.read_bytes()
                blob = hashlib.sha1(b"blob %d\0" % len(content) + content, usedforsecurity=False)
                blobs[Path(os.path.relpath(file, root)).as_posix()] = blob.hexdigest()
    return blobs


def _hash_working_tree(root: Path, git_folder: Path, paths: Sequence[str]) -> str:
    """Return the hash that a commit of all changes would have. Git converts line endings, in a copy of its index."""
    if not paths:
        return _hash_blobs({})
    with TemporaryDirectory() as scratch:
        index = str(Path(scratch, "index"))
        with suppress(FileNotFoundError):
            shutil.copy2(git_folder / "index", index)
        listed = _git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *paths)
        names = "".join(f"{name}\0" for name in listed.split("\0") if name.endswith(_SUFFIXES))
        update = ("update-index", "--add", "--remove", "--info-only", "-z", "--stdin")
        _git(root, *update, stdin=names, GIT_INDEX_FILE=index)
        staged = _git(root, "ls-files", "-z", "--stage", "--", *paths, GIT_INDEX_FILE=index)
    return _hash_blobs({name: fields[1] for fields, name in _parse_listing(staged)})


def _hash_commit(root: Path, commit: str, folder: str, paths: Sequence[str]) -> str:
    listing = _git(root, "ls-tree", "-r", "-z", "--full-tree", commit, "--", *_from_top(folder, paths)) if paths else ""
    entries = _parse_listing(listing)
    return _hash_blobs({posixpath.relpath(f"/{name}", f"/{folder}"): fields[2] for fields, name in entries})


def _parse_listing(listing: str) -> Iterator[tuple[list[str], str]]:
    """Yield the fields and the name of each file in the output of `ls-files` or `ls-tree`.

    A submodule counts as one manifest, whose content is its commit.
    """
    for line in filter(None, listing.split("\0")):
        fields, _, name = line.partition("\t")
        yield fields.split(), f"{name}/.yaml" if fields.startswith(_SUBMODULE_MODE) else name


def _from_top(folder: str, paths: Iterable[str]) -> list[str]:
    """Return paths relative to the top of the Git repository."""
    return [posixpath.normpath(posixpath.join("/", folder, path)).lstrip("/") for path in paths]


def _with_distinct_files(root: Path, commits: Sequence[str], paths: Sequence[str]) -> list[str]:
    """Return one commit for each state of the paths. Most commits of a large repository change none of them."""
    questions = "".join(f"{commit}:{path}\n" for commit in commits for path in paths)
    answers = _git(root, "cat-file", "--batch-check=%(objectname)", stdin=questions).splitlines()
    objects = ["" if answer.endswith(" missing") else answer for answer in answers]
    size = len(paths)
    return list(
        {tuple(objects[index * size : (index + 1) * size]): name for index, name in enumerate(commits)}.values()
    )
