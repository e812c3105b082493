from __future__ import annotations

from collections.abc import Collection, Iterator

from freehold import fingerprint
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.property import Change, Property
from freehold.kinds.spec_fields import SpecField
from freehold.kinds.steps import Difference
from freehold.observation import UNKNOWN


def differences(
    kind: Kind, spec: SnowflakeSpec, tracked: Collection[str], unsent: Collection[str]
) -> Iterator[Difference]:
    """Yield diffs for write-only fields that changed since creation. Untracked fields are skipped."""
    for place, name in fingerprint.unseen(kind, spec).items():
        read, _ = kind.unseen[place]
        another = name not in tracked and any(each.partition("=")[0] == name.partition("=")[0] for each in tracked)
        if another and name in unsent and read(spec) is not None:
            said = "isn't what the object was created with"
            yield Difference(_field(place), read(spec), UNKNOWN, Change.RECREATE, said=said, causes=(name,))


def changes(kind: Kind, old: SnowflakeSpec, new: SnowflakeSpec) -> Iterator[tuple[SpecField, object, object]]:
    """Yield (field, old value, new value) for each write-only field that differs between two specs."""
    before, after = fingerprint.unseen(kind, old), fingerprint.unseen(kind, new)
    for place, (read, _) in kind.unseen.items():
        if read(new) is not None and before[place] != after[place]:
            yield _field(place), read(old), read(new)


def _field(place: str) -> SpecField:
    return SpecField(place, place, Property(change=Change.RECREATE))
