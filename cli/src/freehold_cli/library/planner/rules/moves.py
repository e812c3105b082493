"""The renames and clones of a plan, which can take data into or out of the patterns of a rule without any grant."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from freehold.snowflake.grants.entries import matches_parts
from freehold_cli.library.dry_run.changes import Changes, Parts
from freehold_cli.library.rules.file import Pattern

DATA_TYPES = ("DATABASE", "SCHEMA", "TABLE")
"""The namespaces of the objects that have rows. TABLE includes views."""


class Move(NamedTuple):
    """A rename or a clone of a database, schema, table or view. `original` is its name in the dry run's records."""

    old: Parts
    new: Parts
    original: Parts

    def leaves(self, before: Sequence[Pattern], after: Sequence[Pattern]) -> bool:
        """Return True if `before` protects data under the old name that `after` does not protect under the new one."""
        return _has_uncovered(self.translate(before), after)

    def enters(self, before: Sequence[Pattern], after: Sequence[Pattern]) -> bool:
        """Return True if `after` protects data under the new name that `before` did not protect under the old one."""
        return _has_uncovered(self._replace(old=self.new, new=self.old).translate(after), before)

    def translate(self, patterns: Iterable[Pattern]) -> list[Pattern]:
        """Return the patterns that match under the new name what `patterns` match under the old one."""
        return [(*self.new, *pattern[len(self.old) :]) for pattern in patterns if matches_parts(pattern, self.old)]


def find_moves(changes: Changes) -> list[Move]:
    """Return the renames of existing objects, and the clones."""
    moves = []
    for original in changes.names:
        current = changes.to_current(original)
        if current and original.type in DATA_TYPES and not original.is_new:
            moves.append(Move(changes.to_source(original.parts), current.parts, original.parts))
    return moves


def _has_uncovered(patterns: Iterable[Pattern], others: Sequence[Pattern]) -> bool:
    """Return True if a pattern matches something that none of the `others` matches."""
    return any(not any(matches_parts(other, pattern) for other in others) for pattern in patterns)
