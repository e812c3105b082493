from __future__ import annotations

import zlib
from collections.abc import Iterator, MutableMapping

import orjson

from freehold.kube.objects import Object

_Place = tuple[str, str]


class Packed(MutableMapping[_Place, Object]):
    """Objects by (namespace, name), stored as compressed JSON in a fraction of the memory.

    Each read creates a new `Object`, which takes tens of microseconds.
    """

    def __init__(self) -> None:
        self._texts: dict[_Place, bytes] = {}

    def __getitem__(self, place: _Place) -> Object:
        return Object(orjson.loads(zlib.decompress(self._texts[place])))

    def __setitem__(self, place: _Place, found: Object) -> None:
        # Copy the result. zlib cuts it from a larger block, and keeping it would prevent reuse of the rest.
        self._texts[place] = bytes(memoryview(zlib.compress(orjson.dumps(found.raw), zlib.Z_BEST_SPEED)))

    def __delitem__(self, place: _Place) -> None:
        del self._texts[place]

    def __contains__(self, place: object) -> bool:
        return place in self._texts

    def __iter__(self) -> Iterator[_Place]:
        return iter(self._texts)

    def __len__(self) -> int:
        return len(self._texts)
