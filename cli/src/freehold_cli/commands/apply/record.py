"""The record of the last apply, which the ConfigMap of the apply set has. Pure."""

from __future__ import annotations

from datetime import datetime
from typing import Annotated

from pydantic import AwareDatetime, ConfigDict, StringConstraints

from freehold.api.annotations import LAST_APPLY_ANNOTATION
from freehold.api.model import Model
from freehold.base.text import format_age, format_time
from freehold.kube.objects import Object

_Hash = Annotated[str, StringConstraints(pattern=r"^[0-9a-f]{12,64}$")]


class _Part(Model):
    """A part of the record. A later release may add fields."""

    model_config = ConfigDict(extra="ignore")


class Commit(_Part):
    """The commit that was checked out."""

    id: _Hash
    time: int
    """The committer's date, in seconds since 1970."""
    earlier: tuple[_Hash, ...] = ()
    """Its ancestors whose dates do not show that they are older. A script makes several commits in one second."""
    has_files: bool
    """False if the files had changes that were not committed."""


class Source(_Part):
    """The checkout of an apply."""

    hash: _Hash
    """Hash of the manifests' files that Git does not ignore."""
    paths: list[str]
    """The folders and files that have them, relative to the platform file."""
    folder: str | None = None
    """The folder of the platform file in its Git repository, or None without Git."""
    commit: Commit | None = None
    branch: str = ""
    is_shallow: bool = False
    checkout: str = ""
    """Identifies the working tree."""


class Record(_Part):
    """The first write of an apply."""

    run: str
    """Random, so that no two runs have the same record."""
    user: str
    time: AwareDatetime
    source: Source
    kept_access: tuple[str, ...] = ()
    """The `Leftover.access_hashes` of the resources that keep access which this apply or an earlier one removed."""

    def describe(self, now: datetime) -> str:
        """Return the clause that says who applied, when, and whether that was committed."""
        source = self.source
        applied = f"{self.user} applied at {format_time(self.time)} ({format_age(now - self.time)} ago)"
        if source.commit is None:
            return f"{applied}, from files that were not committed"
        branch = f" of the branch {source.branch}" if source.branch else ""
        changes = "" if source.commit.has_files else ", with changes that were not committed"
        return f"{applied}, from the commit {source.commit.id[:9]}{branch}{changes}"


def read_record(parent: Object | None) -> Record | None:
    """Return the record of a set, or None if it has none. Raise ValidationError if it was edited."""
    text = parent.annotations.get(LAST_APPLY_ANNOTATION) if parent else None
    return Record.model_validate_json(text) if text else None
