"""Compute minimal JSON merge patches (RFC 7386) for objects that other operators also write.

The managed fields of a kind are a tree of the nodes defined here. Other fields are neither compared nor written. Values
are normalized first, so additions and equivalent spellings cause no diff. Absent, null and empty values are equal.
Structs are patched field by field.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Any, Final, Protocol

from freehold.kube.objects import Object
from freehold.postgres import images, quantities


class _Same:
    """Sentinel type for "no difference"."""


SAME: Final = _Same()
_EMPTY: Final[tuple[object, ...]] = (None, "", [], {})


class Node(Protocol):
    """A node in the tree of managed fields."""

    def patch(self, wanted: Any, live: Any) -> Any:
        """Return the value to merge into `live`, or `UNCHANGED`."""


def same(value: Any) -> Any:
    """Return the value as is. This is the default normalizer."""
    return value


def filled(value: Any) -> Any:
    """Remove empty map values recursively, as operators do when they rewrite an object."""
    match value:
        case Mapping():
            return {name: tree for name, each in value.items() if (tree := filled(each)) not in _EMPTY}
        case list():
            return [filled(each) for each in value]
        case _:
            return value


def by_value(value: Any) -> Any:
    """Return the numeric value of a quantity, or the input if it is not a quantity."""
    try:
        return None if value is None else quantities.parse(str(value))
    except ValueError:
        return value


@dataclass(frozen=True, slots=True)
class Leaf:
    """A value that is replaced as a whole.

    Attributes:
        default: Value assumed if the field is unset.
    """

    normal: Callable[[Any], Any] = same
    default: Any = None

    def patch(self, wanted: Any, live: Any) -> Any:
        return SAME if self._form(wanted) == self._form(live) else wanted

    def _form(self, value: Any) -> Any:
        return self.normal(self.default if value in _EMPTY else value)


@dataclass(frozen=True, slots=True)
class Image:
    """A container image. A digest in the live value is ignored unless the desired value has one."""

    def patch(self, wanted: Any, live: Any) -> Any:
        pinned = wanted is not None and wanted != images.without_digest(wanted)
        found = live if pinned or live is None else images.without_digest(live)
        return SAME if wanted == found else wanted


@dataclass(frozen=True, slots=True)
class Grown:
    """A quantity that is never decreased or removed."""

    def patch(self, wanted: Any, live: Any) -> Any:
        if wanted is None or (live is not None and quantities.parse(str(wanted)) <= quantities.parse(str(live))):
            return SAME
        return wanted


@dataclass(frozen=True, slots=True)
class Map:
    """A map in which we manage all keys. `normalize` applies to the values."""

    normal: Callable[[Any], Any] = same

    def patch(self, wanted: Any, live: Any) -> Any:
        wanted, live = wanted or {}, live or {}
        changed = {
            key: wanted.get(key)
            for key in sorted({*wanted, *live})
            if self.normal(wanted.get(key)) != self.normal(live.get(key))
        }
        return changed or SAME


@dataclass(frozen=True, slots=True)
class Keys:
    """A map in which we manage only some keys.

    Attributes:
        managed: Keys that are compared even if they are not desired. Desired keys are always compared.
    """

    ours: frozenset[str] = frozenset()

    def patch(self, wanted: Any, live: Any) -> Any:
        wanted, live = wanted or {}, live or {}
        keys = sorted(self.ours | wanted.keys())
        return {key: wanted.get(key) for key in keys if wanted.get(key) != live.get(key)} or SAME


class Absent(Enum):
    """Action for a struct that is not in the desired object."""

    EMPTIED = "its fields go, one by one"
    GONE = "it goes as a whole: it has no meaning without these fields"
    KEPT = "it stays: it can't be taken away"


@dataclass(frozen=True, slots=True)
class Struct:
    """An object with named fields, each compared by its own node."""

    fields: Mapping[str, Node]
    absent: Absent = Absent.EMPTIED

    def patch(self, wanted: Any, live: Any) -> Any:
        if wanted is None and self.absent is not Absent.EMPTIED:
            return SAME if live is None or self.absent is Absent.KEPT else None
        if live is None and self.absent is Absent.GONE:
            # The struct's presence is significant, even if it has only default values.
            return wanted
        wanted, live = wanted or {}, live or {}
        found = {name: node.patch(wanted.get(name), live.get(name)) for name, node in self.fields.items()}
        changed = {name: value for name, value in found.items() if value is not SAME}
        return changed or SAME


@dataclass(frozen=True, slots=True)
class Item:
    """A shared list in which we manage only the item with this name."""

    name: str
    fields: Struct

    def patch(self, wanted: Any, live: Any) -> Any:
        others = [each for each in live or () if each.get("name") != self.name]
        ours, found = self._of(wanted), self._of(live)
        if ours is None:
            return SAME if found is None else others
        if found is not None and self.fields.patch(ours, found) is SAME:
            return SAME
        return [*others, ours]

    def _of(self, items: Sequence[Mapping[str, Any]] | None) -> Mapping[str, Any] | None:
        return next((each for each in items or () if each.get("name") == self.name), None)


@dataclass(frozen=True, slots=True)
class Items:
    """An unordered list in which we manage all items, identified by the field `key`."""

    fields: Struct
    key: str = "name"

    def patch(self, wanted: Any, live: Any) -> Any:
        ours = {each[self.key]: each for each in wanted or ()}
        found = {each.get(self.key): each for each in live or ()}
        if ours.keys() == found.keys() and all(
            self.fields.patch(each, found[name]) is SAME for name, each in ours.items()
        ):
            return SAME
        return list(wanted or ())


@dataclass(frozen=True, slots=True)
class Among:
    """A list that must contain the desired values. Existing values are kept."""

    def patch(self, wanted: Any, live: Any) -> Any:
        there = set(live or ())
        return SAME if set(wanted or ()) <= there else sorted({*(wanted or ()), *there})


@dataclass(frozen=True, slots=True)
class Beside:
    """A list of ours to which another controller prepends items.

    Attributes:
        foreign: Names of the other controller's items.
    """

    theirs: frozenset[str]

    def patch(self, wanted: Any, live: Any) -> Any:
        kept = [each for each in live or () if each.get("name") in self.theirs]
        ours = [each for each in live or () if each.get("name") not in self.theirs]
        return SAME if ours == list(wanted or ()) else [*kept, *(wanted or ())]


METADATA = Struct({"labels": Keys(), "annotations": Keys()})
"""Managed metadata of most objects. Owner references are handled separately."""


def changes(fields: Struct, wanted: Mapping[str, Any], live: Object) -> dict[str, Any] | None:
    """Return the merge patch that turns `live` into `desired`, or None if they match.

    The patch includes the resourceVersion. Lists are replaced as a whole, so concurrent additions would otherwise be
    lost.
    """
    patch = fields.patch(wanted, live.raw)
    if patch is SAME:
        return None
    metadata = {**patch.get("metadata", {}), "resourceVersion": live.resource_version}
    return {**patch, "metadata": metadata}
