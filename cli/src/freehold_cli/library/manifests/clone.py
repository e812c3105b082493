"""The Git clone of the platform file around the working directory, for the commit that gave a grant."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import cache, partial
from io import BytesIO
from itertools import chain
from pathlib import Path

from freehold import input_files
from freehold_cli.library import console, git
from freehold_cli.library.manifests.declared_grants import ManifestGrants, is_grant_manifest
from freehold_cli.library.manifests.files import parse_manifests
from freehold_cli.library.manifests.repository import find_root
from freehold_cli.library.platform import DEFAULT_SOURCE
from freehold_cli.library.platform.accounts import canonical_name, read_accounts
from freehold_cli.library.platform.declaring_lines import DeclaredGrants, DeclaringLines
from freehold_cli.library.platform.file import parse_file
from freehold_cli.library.platform.output import source_of


@dataclass(frozen=True)
class Clone:
    """A clone, with the resolved path of its platform file."""

    source: Path
    head: git.Head

    def read_lines(
        self, now: datetime, limits: list[str], commit: str | None = None, *, names: Collection[str] = ()
    ) -> DeclaringLines | None:
        """Return the lines of the working tree, or of the commit that a snapshot has recorded, which may be "".

        `names` are those of the account, from `names_of`. An earlier commit may have other environments.

        Return None if they cannot be read, and add the reason to `limits`. A shallow clone has none, because Git would
        attribute all older lines to its first commit.
        """
        if self.head.is_shallow:
            limits.append(_describe("the clone is shallow; run `git fetch --unshallow`"))
            return None
        if commit == "":
            _warn("the snapshot records no commit; take it in a clone of the platform file's repository", limits)
            return None
        try:
            return self._read_lines(now, commit or "", names)
        except OSError as error:
            _warn(error.strerror or str(error), limits)
            return None

    def _read_lines(self, now: datetime, commit: str, names: Collection[str]) -> DeclaringLines:
        text = input_files.decode(self._read(self.source.name, commit, input_files.PLATFORM))
        root = parse_file(text, [])
        if root is None:
            raise OSError("the file is invalid; run `freehold render`")
        own = (
            found for found in read_accounts(root, []) if found.is_alone or canonical_name(found.name or "") in names
        )
        account = next(own, None)
        if account is None:
            raise OSError("no environment of the file has this account")
        lines = DeclaringLines(root, self._blame(self.source.name, commit), now, account)
        lines.add_manifests(self._read_manifests(account.folder, account.namespace or "default", now, commit))
        return lines

    def _read_manifests(self, folder: str, namespace: str, now: datetime, commit: str) -> Iterator[DeclaredGrants]:
        """Yield the grants of the manifests in a folder. The generated ones are parsed only for their names."""
        contents = {}
        for name in git.list_files(self.source.parent, folder, commit):
            # A file may be deleted from the working tree, or be a large one that is no manifest.
            with suppress(OSError):
                contents[name] = self._read(name, commit, input_files.MANIFESTS)
        outputs = {name for name, content in contents.items() if source_of(content.decode(errors="replace"))}
        by_file = {name: parse_manifests(name, content) for name, content in contents.items() if name not in outputs}
        with_grants = {name: found for name, own in by_file.items() if (found := list(filter(is_grant_manifest, own)))}
        if not with_grants:
            return
        generated = (parse_manifests(name, contents[name]) for name in sorted(outputs))
        grants = ManifestGrants(chain(*generated, *by_file.values()), namespace, now)
        for name, manifests in with_grants.items():
            blame = cache(partial(self._blame, name, commit))
            for manifest in manifests:
                yield from grants.of(manifest, blame)

    def _read(self, name: str, commit: str, limit: input_files.Limit) -> bytes:
        """Return the content of a file beside the platform file, in a commit or else in the working tree."""
        if not commit:
            return input_files.read_bytes(self.source.parent / name, limit)
        text = git.read_committed(self.source.parent, name, commit)
        if text is None:
            raise OSError(
                f"this clone lacks that file in the snapshot's commit {commit}; run `git fetch origin {commit}` in a "
                "clone of the snapshot's repository"
            )
        return input_files.read_stream(BytesIO(text.encode()), limit)

    def _blame(self, name: str, commit: str) -> dict[int, git.Change]:
        is_committed = commit or git.read_committed(self.source.parent, name, "HEAD") is not None
        return git.blame(self.source.parent, name, commit) if is_committed else {}


def find_clone(limits: list[str]) -> Clone | None:
    """Return None if the working directory has no platform file in or above it, or is in no Git repository.

    In the second case, the reason is added to `limits`.
    """
    try:
        root = find_root()
    except OSError as error:
        _warn(error.strerror or str(error), limits)
        return None
    if root is None:
        return None
    source = (root / DEFAULT_SOURCE).resolve()
    head = git.find_head(source.parent)
    if head is None:
        limits.append(
            _describe(f"{DEFAULT_SOURCE} is not in a Git clone, or Git is not installed; run this in a clone")
        )
    return Clone(source, head) if head else None


def read_declaring_lines(
    now: datetime, limits: list[str], commit: str | None = None, *, names: Collection[str] = ()
) -> DeclaringLines | None:
    """Return `Clone.read_lines`, or None if there is no clone."""
    clone = find_clone(limits)
    return clone.read_lines(now, limits, commit, names=names) if clone else None


def _describe(reason: str) -> str:
    return f"The line and the commit that declare each grant are not shown: {reason}."


def _warn(reason: str, limits: list[str]) -> None:
    limits.append(_describe(reason))
    console.warning(f"the lines of {DEFAULT_SOURCE} that declare the grants are not shown: {reason}")


WITHOUT_PLATFORM_FILE = _describe(f"there is no {DEFAULT_SOURCE} here; run this in a Git clone of its repository")
