"""The manifests that differ from their resources, and whether a resource has changed since the plan. Pure.

Source: "Server-Side Apply" in the Kubernetes documentation, which describes `metadata.managedFields`.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

from freehold.base.text import format_names
from freehold.kube.objects import Object
from freehold_cli.library.manifests.loader import RESOURCES_BY_KIND
from freehold_cli.library.planner.pauses import keeps_pause
from freehold_cli.library.planning.apply_set import PART_OF, Inventory, Ref
from freehold_cli.library.planning.cluster import changed_fields, contains, is_stored

FIELD_MANAGER = "kubectl"
"""That of `kubectl apply --server-side`, so that each tool removes the fields that the other has set."""

Document = Mapping[str, Any]

_SERVER_METADATA = ("namespace", "uid", "resourceVersion", "generation", "creationTimestamp", "managedFields")


def has_valid_metadata(manifest: Document) -> bool:
    """Return True if a manifest has a name, and can take a label. The plan checks that only for Freehold's kinds."""
    metadata = manifest.get("metadata")
    return isinstance(metadata, dict) and "name" in metadata and isinstance(metadata.get("labels"), dict | None)


def to_document(ref: Ref, manifest: Document, inventory: Inventory) -> Document:
    """Return a manifest as it is sent: as JSON, in its namespace, and with the label of the set."""
    fields = manifest if ref.is_freehold else json.loads(json.dumps(manifest, default=str))
    metadata = {name: value for name, value in fields["metadata"].items() if name not in _SERVER_METADATA}
    metadata["labels"] = {**(metadata.get("labels") or {}), PART_OF: inventory.apply_set.id}
    if ref.key.namespace:
        metadata["namespace"] = ref.key.namespace
    return {"apiVersion": inventory.type_of(ref).api_version, **fields, "metadata": metadata}


def find_edited(inventory: Inventory) -> set[Ref]:
    """Return the manifests whose resources are new, or have other values."""
    manifests = inventory.manifests.items()
    return {ref for ref, manifest in manifests if not _has_values(ref, manifest, inventory.stored.get(ref))}


def _has_values(ref: Ref, manifest: Document, stored: Object | None) -> bool:
    if stored is None:
        return False
    if not ref.is_freehold:
        return contains(stored.raw, manifest)
    if isinstance(manifest.get("spec"), dict) and keeps_pause(stored, manifest):
        return is_stored({**manifest, "spec": {**manifest["spec"], "paused": True}}, stored)
    return is_stored(manifest, stored)


def joins_or_loses_field(document: Document, stored: Object) -> bool:
    """Return True if a resource joins the set, or loses a field, label or annotation that an earlier apply has set.

    An annotation such as `force-destroy` must not stay after it has left Git.
    """
    is_member = stored.labels.get(PART_OF) == document["metadata"]["labels"][PART_OF]
    return not is_member or _lacks_field(document, _applied_fields(stored))


def _applied_fields(resource: Object) -> Mapping[str, Any]:
    entries = resource.metadata.get("managedFields") or ()
    return next((entry.get("fieldsV1", {}) for entry in entries if is_own_entry(entry)), {})


def is_own_entry(entry: Mapping[str, Any]) -> bool:
    """Return True for the entry of `metadata.managedFields` with the fields of the last apply."""
    return (entry.get("manager"), entry.get("operation"), entry.get("subresource")) == (FIELD_MANAGER, "Apply", None)


def _lacks_field(value: object, fields: Mapping[str, Any]) -> bool:
    named = ((step.removeprefix("f:"), inner) for step, inner in fields.items() if step.startswith("f:"))
    return any(
        not isinstance(value, dict) or name not in value or _lacks_field(value[name], inner) for name, inner in named
    )


def is_same_version(first: Object | None, second: Object | None) -> bool:
    """Return True if two reads differ at most in what controllers write, such as the status and the finalizers."""
    return (first and _version(first)) == (second and _version(second))


def _version(resource: Object) -> tuple[object, ...]:
    fields = _applied_fields(resource)
    marks = [
        {name: value for name, value in values.items() if f"f:{name}" in fields.get("f:metadata", {}).get(step, ())}
        for step, values in (("f:labels", resource.labels), ("f:annotations", resource.annotations))
    ]
    return resource.uid, resource.deleting, resource.labels.get(PART_OF), _content(resource), fields, marks


def _content(resource: Object) -> dict[str, Any]:
    return {name: value for name, value in resource.raw.items() if name not in ("metadata", "status")}


def describe_difference(stored: Object | None, applied: Object) -> str:
    """Return the names of the fields that an apply changes. A value may be secret."""
    if stored is None:
        return "new"
    before, after = _flatten(stored), _flatten(applied)
    names = sorted(name for name in {*before, *after} if before.get(name) != after.get(name))
    if stored.labels.get(PART_OF) != applied.labels.get(PART_OF):
        names.append("new in the apply set")
    return format_names(names) or "metadata.managedFields"


def _flatten(resource: Object) -> dict[str, Any]:
    flat = {name: value for name, value in _content(resource).items() if name != "spec"}
    flat |= {f"spec.{name}": value for name, value in resource.spec.items()}
    flat |= {f"label {name}": value for name, value in resource.labels.items() if name != PART_OF}
    return flat | {f"annotation {name}": value for name, value in resource.annotations.items()}


def find_changed_since(planned: Inventory, current: Inventory, refs: set[Ref]) -> list[Ref]:
    """Return the resources that have joined or left the set since the plan, and those of `refs` that have changed."""
    changed = _live_members(planned) ^ _live_members(current)
    changed.update(ref for ref in refs if not is_same_version(planned.stored.get(ref), current.stored.get(ref)))
    return sorted(changed)


def _live_members(inventory: Inventory) -> set[Ref]:
    return {ref for ref in inventory.members if not inventory.stored[ref].deleting}


def describe_remaining(after: Inventory, expected: Mapping[Ref, Object]) -> Iterator[str]:
    """Yield an error for each way in which the set differs from its manifests after an apply. A pause may stay.

    `expected` has each resource as this run has written it, or else as it has planned it. A server-side apply removes
    only the fields that no other client has set. If `kubectl edit` has added a member, or if Argo CD has applied the
    resource before, there is no conflict, and the access stays.
    """
    overwritten = sorted(_live_members(after) - after.manifests.keys())
    for ref in sorted(after.manifests.keys() & after.stored.keys()):
        if not (ref.is_freehold and ref.key.kind in RESOURCES_BY_KIND):
            continue
        fields = changed_fields(after.stored[ref], Object(dict(after.manifests[ref])))
        kept = [f"spec.{field}" for field in fields if field != "paused"]
        if kept and not is_same_version(expected.get(ref), after.stored[ref]):
            overwritten.append(ref)
        elif kept:
            yield (
                f"{ref} still differs from its manifest in {format_names(kept)}, which another client has set; "
                f"copy the value to the file, or remove it with {ref.command('edit')}"
            )
    if overwritten:
        yield f"another client has written {format_names(overwritten)} meanwhile; pull, and run `freehold apply` again"
