"""Objects that are made for clusters and databases, in the API server: read live, brought about, and let go.

Each write names what it was decided upon: the resourceVersion, or the uid. What isn't proven to be ours is left alone.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from enum import Enum
from functools import partial
from typing import Any

from freehold.kinds.resource import GroupResource
from freehold.kube.client import Kube
from freehold.kube.errors import AlreadyExists, Conflict, Forbidden, Invalid, NotFound, Unavailable
from freehold.kube.objects import Object
from freehold.postgres import ownership, placing
from freehold.postgres.normal_form import Struct, changes
from freehold.postgres.objects import Owner
from freehold.postgres.ownership import Judgement, Ownership


class Undone(Exception):
    """An object can't be as it is to be. The message says why, and what people can do.

    Attributes:
        reason: of the condition, stable.
        soon: whether it may go by itself, of which nothing tells us.
        waits: whether it is no trouble of its own: it waits for something else.
    """

    def __init__(self, reason: str, message: str, *, soon: bool = False, waits: bool = False) -> None:
        super().__init__(message)
        self.reason = reason
        self.soon = soon
        self.waits = waits

    @classmethod
    def together(cls, faults: Sequence[Undone]) -> Undone:
        """Several as one, with the reason of the first."""
        soon, waits = any(each.soon for each in faults), all(each.waits for each in faults)
        return cls(faults[0].reason, "; ".join(map(str, faults)), soon=soon, waits=waits)


@contextmanager
def refusals(what: str, reason: str = "Refused") -> Iterator[None]:
    """Have a write that isn't taken be told in a condition, and the pass go on.

    Args:
        what: is written, for people.
        reason: of the condition where it is refused.

    Raises:
        Undone: it is refused, or admission doesn't answer.
    """
    try:
        yield
    except (Invalid, Forbidden) as error:
        raise Undone(reason, f"{what} is refused: {error.message}") from error
    except Unavailable as error:
        if not error.status:
            raise
        # A webhook that doesn't answer, mostly: that of CloudNativePG, whose operator is down.
        raise Undone("NotAnswered", f"{what} can't be written now: {error.message}", soon=True) from error


class Did(Enum):
    """What became of an object."""

    NOTHING = "it is as it is to be"
    CREATED = "it was made"
    CHANGED = "it was changed"
    TAKEN_OVER = "it was nobody's, and is ours"


@dataclass(frozen=True, slots=True)
class Made:
    """An object that is as it is to be.

    Attributes:
        live: as it is now.
        did: what was done about it.
    """

    live: Object
    did: Did


@dataclass(frozen=True, slots=True)
class Title:
    """By what an object is ours.

    Attributes:
        judge: what an object that is there is to us.
        take: the merge patch by which one that is nobody's becomes ours.
        keep: the merge patch by which one that is ours says so in full; None where it does.
    """

    judge: Callable[[Object], Judgement]
    take: Callable[[Object], dict[str, Any]]
    keep: Callable[[Object], dict[str, Any] | None]


def by_evidence(owner: Owner, evidence: str | None, *, adopts: bool, restores: bool) -> Title:
    """The title to the CloudNativePG Cluster. The arguments are those of `ownership.judge`."""
    return Title(
        partial(ownership.judge, owner=owner, evidence=evidence, adopts=adopts, restores=restores),
        partial(ownership.taken_over, owner=owner),
        partial(ownership.kept, owner=owner),
    )


def by_owner(owner: Owner, *, adopts: bool = False) -> Title:
    """The title to what lies beside it. The arguments are those of `placing.judge`."""
    return Title(
        partial(placing.judge, owner=owner, adopts=adopts),
        partial(placing.taken_back, owner=owner),
        partial(ownership.kept, owner=owner),
    )


class Objects:
    """What is made, in the API server. All methods raise `ApiError` when there is no answer."""

    def __init__(self, kube: Kube, manager: str) -> None:
        """
        Args:
            kube: the API server.
            manager: field manager of what is written.
        """
        self._kube = kube
        self._manager = manager

    async def get(self, path: GroupResource, name: str, namespace: str) -> Object | None:
        """An object as it is now; None where there is none of the name.

        Raises:
            NotServed: the type itself isn't known.
        """
        try:
            return await self._kube.get(path, name, namespace)
        except NotFound:
            return None

    async def bring_about(
        self, path: GroupResource, wanted: Mapping[str, Any], fields: Struct, title: Title, live: Object | None = None
    ) -> Made:
        """Have an object be as it is to be: made, taken over, changed in what differs, or left alone.

        Args:
            path: its type.
            wanted: the object as it is to be.
            fields: what is compared of one that is there.
            title: by what it is ours.
            live: the object, where it was just read.

        Raises:
            Undone: it is somebody else's, or refused.
            Conflict: it changed meanwhile.
        """
        name, namespace = wanted["metadata"]["name"], wanted["metadata"]["namespace"]
        live = live or await self.get(path, name, namespace)
        with refusals(f"{path.kind} {name}"):
            if live is not None:
                return await self._keep(path, wanted, fields, title, live)
            try:
                return Made(await self._kube.create(path, wanted, namespace, field_manager=self._manager), Did.CREATED)
            except AlreadyExists as error:
                # Somebody was faster. Who, the next look tells.
                raise Conflict(error.status, error.reason, error.message) from error

    async def _keep(
        self, path: GroupResource, wanted: Mapping[str, Any], fields: Struct, title: Title, live: Object
    ) -> Made:
        judgement, did = title.judge(live), Did.NOTHING
        if judgement.ownership is Ownership.TAKEN:
            # Secrets and ConfigMaps of others aren't watched: nothing tells when they go.
            raise Undone("OwnedByOther", judgement.why, soon=True)
        if live.deleting:
            raise Undone("Terminating", f"{path.kind} {live.name} is being deleted; it is made anew when it is gone")
        if judgement.ownership is not Ownership.OURS:
            live, did = await self.change(path, live, title.take(live)), Did.TAKEN_OVER
        elif references := title.keep(live):
            live = await self.change(path, live, references)
        if patch := changes(fields, wanted, live):
            live = await self.change(path, live, patch)
            did = Did.CHANGED if did is Did.NOTHING else did
        return Made(live, did)

    async def change(self, path: GroupResource, live: Object, patch: Mapping[str, Any]) -> Object:
        """Merge a patch, which names the resourceVersion that it is meant for, into an object.

        Raises:
            Conflict: it changed meanwhile.
        """
        return await self._kube.patch(path, live.name, live.namespace, patch, field_manager=self._manager)

    async def drop(self, path: GroupResource, live: Object) -> None:
        """Delete exactly this object; one that is gone, or going, already is fine. Whether it is ours, the caller has
        made sure of."""
        if live.deleting:
            return
        with suppress(NotFound):
            await self._kube.delete(path, live.name, live.namespace, uid=live.uid)

    async def clear(self, path: GroupResource, name: str, owner: Owner, *, retained: bool = False) -> bool:
        """Delete what is no longer wanted, where it is proven to be ours.

        Args:
            path: its type.
            name: its name, in the namespace of its owner.
            owner: whose it is.
            retained: whether what a resource of its name has left behind counts, too.

        Returns:
            Whether there was anything to delete.
        """
        live = await self.get(path, name, owner.namespace)
        if live is None or not (placing.belongs(live, owner) or (retained and placing.returns(live, owner))):
            return False
        await self.drop(path, live)
        return True
