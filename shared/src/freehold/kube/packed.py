from __future__ import annotations

import zlib
from collections.abc import Iterator, MutableMapping

import orjson

from freehold.kube.objects import Object

_StoreKey = tuple[str, str]


class CompressedStore(MutableMapping[_StoreKey, Object]):
    """Objects by (namespace, name), stored as compressed JSON in a fraction of the memory.

    Each read creates a new `Object`, which takes tens of microseconds.
    """

    def __init__(self) -> None:
        self._compressed: dict[_StoreKey, bytes] = {}

    def __getitem__(self, key: _StoreKey) -> Object:
        return Object(orjson.loads(zlib.decompress(self._compressed[key])))

    def __setitem__(self, key: _StoreKey, obj: Object) -> None:
        # Copy the result. zlib cuts it from a larger block, and keeping it would prevent reuse of the rest.
        self._compressed[key] = bytes(memoryview(zlib.compress(orjson.dumps(obj.raw), zlib.Z_BEST_SPEED)))

    def __delitem__(self, key: _StoreKey) -> None:
        del self._compressed[key]

    def __contains__(self, key: object) -> bool:
        return key in self._compressed

    def __iter__(self) -> Iterator[_StoreKey]:
        return iter(self._compressed)

    def __len__(self) -> int:
        return len(self._compressed)
