from __future__ import annotations

from collections.abc import Generator, Mapping, Sequence
from typing import Any, TypeVar

from pydantic import ValidationError

from freehold import bulk, planning
from freehold.cli import console
from freehold.cli.manifests import InvalidManifest, error_messages, manifest_namespace, spec_errors
from freehold.identifiers import InvalidName
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.names import ResourceRef
from freehold.kinds.references import find_references, with_resolved_names
from freehold.kinds.registry import KINDS
from freehold.lifecycle.foresight import plan_create
from freehold.sql import Sql

T = TypeVar("T")


def print_offline_plan(manifests: Sequence[Mapping[str, Any]]) -> bool:
    """Print the statements that would create all objects from scratch. Return True if any manifest is invalid.

    Cross-field rules and name conflicts are only checked by the API server. Use `kubectl apply --dry-run=server`.
    """
    by_key = {(each["kind"], manifest_namespace(each), each["metadata"]["name"]): each for each in manifests}
    failed = False
    for manifest in manifests:
        title = f"{manifest['kind']} {manifest_namespace(manifest)}/{manifest['metadata']['name']}"
        console.out.print(f"-- {title}", style="dim", markup=False)
        try:
            statements, warnings = _create_statements(KINDS[manifest["kind"]], manifest, by_key)
        except (InvalidManifest, InvalidName, LookupError, ValidationError) as error:
            failed = True
            for line in error_messages(error):
                console.error(f"{title}: {line}")
            continue
        for statement in statements:
            console.out.print(f"{statement};", markup=False)
        for warning in warnings:
            console.warning(f"{title}: {warning}")
    return failed


def _create_statements(
    kind: Kind, manifest: Mapping[str, Any], manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]
) -> tuple[tuple[Sql, ...], tuple[str, ...]]:
    """Return the statements that create the object of a manifest, and any warnings."""
    spec = kind.spec.model_validate(manifest.get("spec", {}))
    if errors := spec_errors(kind, spec):
        raise InvalidManifest(errors)
    namespace = manifest_namespace(manifest)
    references = {
        each.field: _resolve_offline(
            KINDS[each.kind].resolve_name_parts(_referenced_spec(each, manifests), each.namespace, KINDS), manifests
        )
        for each in find_references(spec, namespace)
    }
    resolved_spec = with_resolved_names(spec, references)
    statements: list[Sql] = []
    warnings = list(planning.spec_warnings(kind, spec))
    for name in _resolve_offline(kind.resolve_names(spec, namespace, KINDS), manifests):
        if bulk_grant := bulk.parse_bulk_grant(name):
            warnings.append(f"{name} is granted on each object by itself; which these are, {bulk_grant.query} tells")
            continue
        statements += plan_create(kind, kind.target_for(name), resolved_spec)
    return tuple(statements), tuple(warnings)


def _resolve_offline(
    resolution: Generator[ResourceRef, SnowflakeSpec, T], manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]
) -> T:
    """Run a name resolution, looking up each referenced resource in the manifests."""
    try:
        reference = next(resolution)
        while True:
            reference = resolution.send(_referenced_spec(reference, manifests))
    except StopIteration as done:
        result: T = done.value
        return result


def _referenced_spec(
    reference: ResourceRef, manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]
) -> SnowflakeSpec:
    manifest = manifests.get((reference.kind, reference.namespace, reference.name))
    if manifest is None:
        target = f"{reference.kind} {reference.namespace}/{reference.name}"
        raise LookupError(f"spec.{reference.field} names {target}, which no file holds: give its file, too")
    return KINDS[reference.kind].spec.model_validate(manifest["spec"])
