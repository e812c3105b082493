"""The webhook's cache of ProviderConfigs and parent kinds."""

from __future__ import annotations

import asyncio
from collections.abc import Collection, Iterator
from functools import partial

from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.kind import Kind, parents_among
from freehold.kinds.property import Change
from freehold.kinds.registry import KINDS
from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube
from freehold.kube.objects import Object
from freehold.kube.reflector import Reflector, hanging
from freehold.resolve import live

_METADATA = frozenset({"name", "namespace", "resourceVersion"})


class Parents:
    """Cache of parents and ProviderConfigs. It may be stale, so a denial must not be based on it."""

    def __init__(self, kube: Kube, disabled: Collection[str] = ()) -> None:
        """Create the cache. Kinds in `disabled` are not watched."""
        self._live = live(kube)
        self._reflectors = {
            path: Reflector(kube, path, keep=partial(needed, fields=fields))
            for path, fields in _watched()
            if path.kind not in disabled
        }

    async def run(self) -> None:
        """Keep the cache up to date until canceled."""
        async with asyncio.TaskGroup() as tasks:
            for reflector in self._reflectors.values():
                tasks.create_task(reflector.run())

    def hanging(self) -> str | None:
        """Return an error if a watch hangs and the process needs a restart, or None."""
        return hanging(self._reflectors.values())

    async def get(self, path: GroupResource, namespace: str, name: str) -> Object | None:
        """Return an object from the cache, falling back to a live read."""
        reflector = self._reflectors.get(path)
        copy = reflector.store.get((namespace, name)) if reflector else None
        return copy or await self._live(path, namespace, name)


def needed(received: Object, fields: Collection[str] | None = None) -> Object:
    """Trim an object to the data that identities and allowlists need. Parents can be numerous and large.

    Args:
        fields: Spec fields to keep, or None for all.
    """
    metadata = {key: received.metadata[key] for key in _METADATA & received.metadata.keys()}
    spec = received.spec if fields is None else {key: value for key, value in received.spec.items() if key in fields}
    account = received.status.get("account")
    return Object({"metadata": metadata, "spec": spec, "status": {"account": account} if account else {}})


def naming(kind: Kind) -> frozenset[str]:
    """Return the spec fields that determine the names of a kind's children or are required to parse the spec."""
    required = {info.alias or name for name, info in kind.spec.model_fields.items() if info.is_required()}
    return frozenset(required.union(each.name for each in kind.fields if each.facts.change is Change.IDENTITY))


def _watched() -> Iterator[tuple[GroupResource, Collection[str] | None]]:
    yield PROVIDER_CONFIG.path, None
    yield from ((kind.resource.path, naming(kind)) for kind in parents_among(KINDS.values()))
