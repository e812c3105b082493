"""Create, update and delete the Kubernetes child objects of clusters and databases.

Reads are uncached. Writes to an existing object carry a resourceVersion or UID precondition. Objects without proof of
ownership are never modified.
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
    """A reconcile step could not reach the desired state. The message gives the cause and the remedy.

    Attributes:
        reason: Machine-readable condition reason.
        retryable: The cause may clear without a watch event, so the key must be requeued.
        waiting: The step is waiting for a dependency and has not failed.
    """

    def __init__(self, reason: str, message: str, *, soon: bool = False, waits: bool = False) -> None:
        super().__init__(message)
        self.reason = reason
        self.soon = soon
        self.waits = waits

    @classmethod
    def together(cls, faults: Sequence[Undone]) -> Undone:
        """Merge several errors into one with the reason of the first."""
        soon, waits = any(each.soon for each in faults), all(each.waits for each in faults)
        return cls(faults[0].reason, "; ".join(map(str, faults)), soon=soon, waits=waits)


@contextmanager
def refusals(what: str, reason: str = "Refused") -> Iterator[None]:
    """Convert a rejected write into a `ReconcileError`, so that the reconcile can report it and continue.

    Args:
        description: Subject of the write, used in the message.
        reason: Condition reason if the write is denied.

    Raises:
        ReconcileError: The write was denied, or an admission webhook did not respond.
    """
    try:
        yield
    except (Invalid, Forbidden) as error:
        raise Undone(reason, f"{what} is refused: {error.message}") from error
    except Unavailable as error:
        if not error.status:
            raise
        # Usually the CloudNativePG webhook is unreachable because its operator is down.
        raise Undone("NotAnswered", f"{what} can't be written now: {error.message}", soon=True) from error


class Did(Enum):
    """The action that `ChildClient.ensure` took."""

    NOTHING = "it is as it is to be"
    CREATED = "it was made"
    CHANGED = "it was changed"
    TAKEN_OVER = "it was nobody's, and is ours"


@dataclass(frozen=True, slots=True)
class Made:
    """The object after `ChildClient.ensure`, and the action taken."""

    live: Object
    did: Did


@dataclass(frozen=True, slots=True)
class Title:
    """Rules for checking and taking ownership of an existing object.

    Attributes:
        check: Determines who owns the object.
        adopt_patch: Builds the merge patch that adopts an unowned object.
        repair_patch: Builds the merge patch that adds missing owner references, or returns None if none are missing.
    """

    judge: Callable[[Object], Judgement]
    take: Callable[[Object], dict[str, Any]]
    keep: Callable[[Object], dict[str, Any] | None]


def by_evidence(owner: Owner, evidence: str | None, *, adopts: bool, restores: bool) -> Title:
    """Return the strategy for the CloudNativePG Cluster. See `check_cluster_ownership` for the arguments."""
    return Title(
        partial(ownership.judge, owner=owner, evidence=evidence, adopts=adopts, restores=restores),
        partial(ownership.taken_over, owner=owner),
        partial(ownership.kept, owner=owner),
    )


def by_owner(owner: Owner, *, adopts: bool = False) -> Title:
    """Return the strategy for all other child objects. See `check_child_ownership` for the arguments."""
    return Title(
        partial(placing.judge, owner=owner, adopts=adopts),
        partial(placing.taken_back, owner=owner),
        partial(ownership.kept, owner=owner),
    )


class Objects:
    """Client for child objects. All methods raise `ApiError` if the API server does not respond."""

    def __init__(self, kube: Kube, manager: str) -> None:
        self._kube = kube
        self._manager = manager

    async def get(self, path: GroupResource, name: str, namespace: str) -> Object | None:
        """Return the object from an uncached read, or None if it does not exist.

        Raises:
            NotServed: The API server does not serve the resource type.
        """
        try:
            return await self._kube.get(path, name, namespace)
        except NotFound:
            return None

    async def bring_about(
        self, path: GroupResource, wanted: Mapping[str, Any], fields: Struct, title: Title, live: Object | None = None
    ) -> Made:
        """Create, adopt or patch an object so that it matches `desired`.

        Args:
            fields: Fields to compare if the object exists.
            live: The object, if the caller has just read it.

        Raises:
            ReconcileError: The object has another owner or is being deleted, or the write was denied.
            Conflict: The object changed concurrently.
        """
        name, namespace = wanted["metadata"]["name"], wanted["metadata"]["namespace"]
        live = live or await self.get(path, name, namespace)
        with refusals(f"{path.kind} {name}"):
            if live is not None:
                return await self._keep(path, wanted, fields, title, live)
            try:
                return Made(await self._kube.create(path, wanted, namespace, field_manager=self._manager), Did.CREATED)
            except AlreadyExists as error:
                # Created concurrently. The next reconcile checks who owns it.
                raise Conflict(error.status, error.reason, error.message) from error

    async def _keep(
        self, path: GroupResource, wanted: Mapping[str, Any], fields: Struct, title: Title, live: Object
    ) -> Made:
        judgement, did = title.judge(live), Did.NOTHING
        if judgement.ownership is Ownership.TAKEN:
            # Foreign Secrets and ConfigMaps are not watched, so their deletion triggers no event.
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
        """Apply a merge patch, which must include the expected resourceVersion.

        Raises:
            Conflict: The object changed concurrently.
        """
        return await self._kube.patch(path, live.name, live.namespace, patch, field_manager=self._manager)

    async def drop(self, path: GroupResource, live: Object) -> None:
        """Delete the object by UID, unless it is already deleted or terminating. The caller must check ownership."""
        if live.deleting:
            return
        with suppress(NotFound):
            await self._kube.delete(path, live.name, live.namespace, uid=live.uid)

    async def clear(self, path: GroupResource, name: str, owner: Owner, *, retained: bool = False) -> bool:
        """Delete an object in the owner's namespace if it belongs to the owner. Return True if it did.

        Args:
            retained: Also delete an object that an earlier resource of the same name retained.
        """
        live = await self.get(path, name, owner.namespace)
        if live is None or not (placing.belongs(live, owner) or (retained and placing.returns(live, owner))):
            return False
        await self.drop(path, live)
        return True
