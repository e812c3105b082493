"""Writes the ConfigMap of an apply set: the record, and the label and annotations that kubectl needs.

kubectl's own field manager sets the latter, so that it meets no conflict. Another one keeps the record, so that kubectl
does not remove it.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from freehold.api.annotations import LAST_APPLY_ANNOTATION
from freehold.kube.client import KubeClient
from freehold.kube.objects import CONFIG_MAPS, Object
from freehold_cli.commands.apply.record import Record
from freehold_cli.library.planning.apply_set import KINDS_ANNOTATION, NAMESPACES_ANNOTATION, ApplySet, Inventory

ID_LABEL = "applyset.kubernetes.io/id"
_TOOLING_ANNOTATION = "applyset.kubernetes.io/tooling"
_TOOL = "kubectl"
"""kubectl refuses a set of any other tool. It ignores the version after the slash."""

_SET_MANAGER = "kubectl-applyset"
_RECORD_MANAGER = "freehold-apply"

ABSENT = {"resourceVersion": "1"}
"""The precondition of an apply that may only create. No resource has this version, and a creation ignores it."""


def precondition_of(stored: Object | None) -> Mapping[str, str]:
    """Return the metadata with which an apply fails if the resource has been changed, deleted or created since."""
    return {"uid": stored.uid, "resourceVersion": stored.resource_version} if stored else ABSENT


def find_parent_problem(inventory: Inventory) -> str:
    """Return the reason not to write the ConfigMap with the name of the set, or an empty string."""
    parent = inventory.parent
    if parent is None:
        return ""
    tool = parent.annotations.get(_TOOLING_ANNOTATION, "").partition("/")[0]
    if tool != _TOOL or parent.labels.get(ID_LABEL) != inventory.apply_set.id:
        return f"{parent.key} exists, and is no apply set of Freehold or kubectl; set another applySet in platform.yaml"
    if KINDS_ANNOTATION not in parent.annotations:
        return f"{parent.key} does not list the kinds of its set; apply it once with kubectl 1.29 or later"
    return ""


async def write_record(kube: KubeClient, inventory: Inventory, record: Record, *, dry_run: bool = False) -> None:
    """Replace the record, and list the kinds of the manifests. Raise Conflict if the parent has changed since the plan.

    A kind is listed before its first resource is written, so that the next apply finds it after an interruption. That
    request has the record too, so that it is always the first write. The second one makes the record outlast kubectl.
    """
    recorded = {LAST_APPLY_ANNOTATION: record.model_dump_json(by_alias=True, exclude_defaults=True)}
    parent = inventory.parent
    if dry_run:
        await _apply(kube, inventory.apply_set, parent, _RECORD_MANAGER, {"annotations": recorded}, dry_run=True)
        return
    parent = await write_kinds(kube, inventory, recorded)
    await _apply(kube, inventory.apply_set, parent, _RECORD_MANAGER, {"annotations": recorded})


async def write_kinds(kube: KubeClient, inventory: Inventory, further: Mapping[str, str]) -> Object:
    """Make the parent list exactly the kinds and namespaces of the manifests and the members, and return it.

    The `further` annotations are set in the same request, if one is needed.
    """
    apply_set = inventory.apply_set
    refs = {*inventory.manifests, *inventory.members}
    listed = {
        KINDS_ANNOTATION: _join(f"{ref.key.kind}.{ref.group}".removesuffix(".") for ref in refs),
        NAMESPACES_ANNOTATION: _join({ref.key.namespace for ref in refs} - {"", apply_set.namespace}),
    }
    parent = inventory.parent
    if parent and all(parent.annotations.get(name, "") == value for name, value in listed.items()):
        return parent
    tooling = parent.annotations[_TOOLING_ANNOTATION] if parent else f"{_TOOL}/v0.0.0"
    marks = {"labels": {ID_LABEL: apply_set.id}, "annotations": {_TOOLING_ANNOTATION: tooling, **listed, **further}}
    return await _apply(kube, apply_set, parent, _SET_MANAGER, marks)


def _join(names: Iterable[str]) -> str:
    return ",".join(sorted(set(names)))


async def _apply(
    kube: KubeClient,
    apply_set: ApplySet,
    parent: Object | None,
    manager: str,
    marks: Mapping[str, Mapping[str, str]],
    *,
    dry_run: bool = False,
) -> Object:
    name, namespace = apply_set.name, apply_set.namespace
    metadata = {"name": name, "namespace": namespace, **marks, **precondition_of(parent)}
    body = {"apiVersion": CONFIG_MAPS.api_version, "kind": CONFIG_MAPS.kind, "metadata": metadata}
    return await kube.apply(CONFIG_MAPS, name, namespace, body, field_manager=manager, dry_run=dry_run)
