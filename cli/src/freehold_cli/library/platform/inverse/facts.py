"""The input of a conversion besides the manifests, and its result."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum, auto
from typing import Any, NamedTuple

Manifest = Mapping[str, Any]
Key = tuple[str, str]
"""The kind and the name of a resource."""


class Origin(Enum):
    """The source of the manifests."""

    ACCOUNT = auto()
    """They were read from an account. A value that is Snowflake's default need not be written."""
    DEFINITION = auto()
    """They come from Terraform or Permifrost. A person chose each value, and the account may differ in the others."""
    APPLIED = auto()
    """They are in the cluster. A resource moves into the file as a whole and under its name, or not at all."""


@dataclass(frozen=True)
class Facts:
    """The facts that the manifests lack. Names in Snowflake are exact.

    Attributes:
        complete_roles: The roles of which each member was read from the account, and is declared. Only they revoke.
        provided_roles: The roles whose members an identity provider manages. Their members are not watched.
        other_schemas: The schemas of loaders and developers, as (database, schema). A new file lists them.
        notes: The sentences to write as comments above the entry of a resource.
        taken_names: The resources of other manifests and of claims. No new resource gets one of these names.
        taken_files: The paths of the files in `keys/`, such as `keys/dbt.pub`. No key file gets one of them.
        warehouse: The warehouse of Freehold's sessions, which the plan's role needs too. A new file lists it.
    """

    origin: Origin
    complete_roles: Collection[str] = frozenset()
    provided_roles: Collection[str] = frozenset()
    other_schemas: Collection[tuple[str, str]] = frozenset()
    notes: Mapping[Key, Sequence[str]] = field(default_factory=dict)
    taken_names: Collection[Key] = frozenset()
    taken_files: Collection[str] = frozenset()
    warehouse: str | None = None

    @property
    def is_applied(self) -> bool:
        return self.origin is Origin.APPLIED


class Left(NamedTuple):
    """A resource that stays a manifest. If the file has some of its grants, `manifest` has only the others.

    `source` is its key in the input. `reason` is None if the platform file has no section for its kind.
    """

    manifest: Manifest
    source: Key
    reason: str | None


@dataclass(frozen=True)
class Conversion:
    """A platform file, and all that must be written with it.

    Attributes:
        output: The result of `render` for `text`. It has the resource names, so it cannot be rendered from scratch.
        key_files: The text of each new key file, by its path relative to the platform file.
        additions: A sentence for each object and grant that the file has gained.
        notes: The comments above the new entries, by their section and key.
    """

    text: str
    output: str
    key_files: Mapping[str, str]
    left: tuple[Left, ...]
    additions: tuple[str, ...]
    notes: Mapping[tuple[str, ...], Sequence[str]] = field(default_factory=dict)
