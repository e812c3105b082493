"""Applies and deletes resources, each only on top of the version that was planned.

The precondition of a request is the resourceVersion, which also changes with the status. So after a conflict the
resource is read again, and the request is repeated if only a controller has written it.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import reduce
from typing import Any, TypeVar

from freehold.kube.client import KubeClient
from freehold.kube.errors import AlreadyExists, Conflict, NotFound
from freehold.kube.objects import LAST_APPLIED_ANNOTATION, Object
from freehold_cli.commands.apply.differences import FIELD_MANAGER, Document, is_own_entry, is_same_version
from freehold_cli.commands.apply.parent import precondition_of
from freehold_cli.library.planning.apply_set import Inventory, Ref

T = TypeVar("T")

_MAX_ATTEMPTS = 20


class Overtaken(Exception):
    """Another client has written since the plan. The message says what."""


def is_field_conflict(error: Exception) -> bool:
    """Return True if an apply would change a field that another client has set."""
    causes = error.details.get("causes") or () if isinstance(error, Conflict) else ()
    return any(cause.get("reason") == "FieldManagerConflict" for cause in causes)


@dataclass(frozen=True)
class Writer:
    """Sends the requests of an apply. They raise `Overtaken` or `ApiError`.

    Attributes:
        inventory: The state that was planned.
        force: Take the fields that another client has set.
        check: Raises if the run must stop. It runs before each attempt, so that an overtaken run starts no request.
    """

    kube: KubeClient
    inventory: Inventory
    force: bool
    dry_run: bool = False
    check: Callable[[], Awaitable[None]] | None = None

    async def apply(self, ref: Ref, document: Document) -> Object:
        """Apply a document, and return the resource as it is afterwards."""

        async def send(stored: Object | None) -> Object:
            body = {**document, "metadata": {**document["metadata"], **precondition_of(stored)}}
            return await self.kube.apply(
                self.inventory.type_of(ref),
                ref.key.name,
                ref.key.namespace or None,
                body,
                field_manager=FIELD_MANAGER,
                force=self.force,
                dry_run=self.dry_run,
            )

        stored = self.inventory.stored.get(ref)
        if stored and not self.dry_run and any(map(_is_client_side_apply, stored.metadata.get("managedFields") or ())):
            stored = await self._on_top_of(ref, stored, self._take_client_side_fields)
        return await self._on_top_of(ref, stored, send)

    async def delete(self, ref: Ref) -> None:
        """Request the deletion of a resource, unless it is gone."""

        async def send(stored: Object | None) -> None:
            assert stored is not None  # noqa: S101
            await self.kube.delete(
                self.inventory.type_of(ref),
                stored.name,
                stored.namespace or None,
                uid=stored.uid,
                resource_version=stored.resource_version,
                dry_run=self.dry_run,
            )

        with suppress(NotFound):
            await self._on_top_of(ref, self.inventory.stored[ref], send)

    async def _on_top_of(self, ref: Ref, planned: Object | None, send: Callable[[Object | None], Awaitable[T]]) -> T:
        current = planned
        for _ in range(_MAX_ATTEMPTS):
            if self.check:
                await self.check()
            try:
                return await send(current)
            except (Conflict, AlreadyExists) as error:
                current = await self._read(ref)
                if not is_same_version(planned, current):
                    break
                if is_field_conflict(error):
                    raise
        raise Overtaken(f"{ref} has changed since the plan")

    async def _read(self, ref: Ref) -> Object | None:
        with suppress(NotFound):
            return await self.kube.get(self.inventory.type_of(ref), ref.key.name, ref.key.namespace or None)
        return None

    async def _take_client_side_fields(self, stored: Object | None) -> Object:
        """Make the fields of a client-side `kubectl apply` ours, as kubectl does, so that an apply removes them."""
        assert stored is not None  # noqa: S101
        entries = stored.metadata["managedFields"]
        taken = [entry for entry in entries if _is_client_side_apply(entry) or is_own_entry(entry)]
        fields = reduce(_union, (entry["fieldsV1"] for entry in taken))
        own = {**taken[0], "manager": FIELD_MANAGER, "operation": "Apply", "fieldsV1": fields}
        others = [entry for entry in entries if entry not in taken]
        patch = {"metadata": {**precondition_of(stored), "managedFields": [own, *others]}}
        return await self.kube.patch(
            self.inventory.type_of(Ref.of(stored)), stored.name, stored.namespace or None, patch
        )


def _is_client_side_apply(entry: Mapping[str, Any]) -> bool:
    annotations = entry.get("fieldsV1", {}).get("f:metadata", {}).get("f:annotations", {})
    return entry.get("operation") == "Update" and f"f:{LAST_APPLIED_ANNOTATION}" in annotations


def _union(first: Mapping[str, Any], second: Mapping[str, Any]) -> dict[str, Any]:
    return {name: _union(first.get(name, {}), second.get(name, {})) for name in {**first, **second}}
