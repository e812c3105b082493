"""Lets a renamed manifest of an apply set replace its old resource.

An apply writes before it prunes, so the webhook would deny the new resource as a second owner of the object.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from freehold.api.annotations import REPLACES_ANNOTATION
from freehold.kube.objects import Key
from freehold_cli.library.manifests.locations import Manifest
from freehold_cli.library.planning.output import PlanEntry


def find_replaced(entries: Iterable[PlanEntry], pruned: Collection[Key]) -> dict[Key, Key]:
    """Return the resources that are denied because a pruned one of their kind owns the object, each with that one."""
    return {
        entry.resource: entry.held_by
        for entry in entries
        if entry.held_by and entry.held_by in pruned and entry.held_by.kind == entry.resource.kind
    }


def with_replaced(manifest: Mapping[str, Any], old: Key | None) -> Mapping[str, Any]:
    """Return a manifest with the annotation that names the resource which it replaces, if there is one."""
    if old is None:
        return manifest
    annotations = {**(manifest["metadata"].get("annotations") or {}), REPLACES_ANNOTATION: old.name}
    annotated = {**manifest, "metadata": {**manifest["metadata"], "annotations": annotations}}
    return Manifest(annotated, manifest.source) if isinstance(manifest, Manifest) else annotated
