from __future__ import annotations

from collections.abc import Collection, Iterator

from freehold import fingerprint
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Change, Property
from freehold.kinds.spec_fields import SpecField
from freehold.kinds.steps import FieldDiff
from freehold.observation import UNKNOWN


def diff_write_only_fields(
    kind: Kind, spec: SnowflakeSpec, tracked: Collection[str], unsent: Collection[str]
) -> Iterator[FieldDiff]:
    """Yield diffs for write-only fields that changed since creation. Untracked fields are skipped."""
    for path, name in fingerprint.write_only_markers(kind, spec).items():
        read, _ = kind.unseen[path]
        changed = name not in tracked and any(each.partition("=")[0] == name.partition("=")[0] for each in tracked)
        if changed and name in unsent and read(spec) is not None:
            message = "isn't what the object was created with"
            yield FieldDiff(
                _write_only_field(path), read(spec), UNKNOWN, Change.RECREATE, message=message, causes=(name,)
            )


def write_only_changes(
    kind: Kind, old: SnowflakeSpec, new: SnowflakeSpec
) -> Iterator[tuple[SpecField, object, object]]:
    """Yield (field, old value, new value) for each write-only field that differs between two specs."""
    before, after = fingerprint.write_only_markers(kind, old), fingerprint.write_only_markers(kind, new)
    for path, (read, _) in kind.unseen.items():
        if read(new) is not None and before[path] != after[path]:
            yield _write_only_field(path), read(old), read(new)


def _write_only_field(path: str) -> SpecField:
    return SpecField(path, path, Property(change=Change.RECREATE))
