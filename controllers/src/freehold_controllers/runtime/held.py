from __future__ import annotations

from collections.abc import Iterable

from freehold.kube.objects import Key


class ParkedKeys:
    """Keys that wait for their group to recover. The first key of each group is the probe, which retries for all."""

    def __init__(self) -> None:
        self._keys: dict[str, dict[Key, None]] = {}
        self._groups: dict[Key, str] = {}

    def group(self, key: Key) -> str | None:
        """Return the group in which a key is parked, or None."""
        return self._groups.get(key)

    def add(self, key: Key, group: str) -> bool:
        """Park a key, which must not be parked in another group. Return True if it is the group's probe."""
        self._groups[key] = group
        keys = self._keys.setdefault(group, {})
        keys[key] = None
        return next(iter(keys)) == key

    def remove(self, key: Key) -> Key | None:
        """Unpark a key if it is parked. If it was the probe, return the next probe, if any."""
        group = self._groups.pop(key, None)
        if group is None:
            return None
        keys = self._keys[group]
        was_probe = next(iter(keys)) == key
        del keys[key]
        if not keys:
            del self._keys[group]
            return None
        return next(iter(keys)) if was_probe else None

    def release(self, group: str) -> Iterable[Key]:
        """Unpark and return all keys of a group."""
        keys = self._keys.pop(group, {})
        for key in keys:
            del self._groups[key]
        return keys
