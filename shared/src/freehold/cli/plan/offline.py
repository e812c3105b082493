from __future__ import annotations

from collections.abc import Generator, Mapping, Sequence
from typing import Any, TypeVar

from pydantic import ValidationError

from freehold import bulk, planning
from freehold.cli import console
from freehold.cli.manifests import FaultyManifest, faults, namespace_of, reasons
from freehold.identifiers import InvalidName
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.names import Requested
from freehold.kinds.references import references_of, with_names
from freehold.kinds.registry import KINDS
from freehold.lifecycle.foresight import creation
from freehold.sql import Sql

T = TypeVar("T")


def show(manifests: Sequence[Mapping[str, Any]]) -> bool:
    """Print the statements that would create all objects from scratch. Return True if any manifest is invalid.

    Cross-field rules and name conflicts are only checked by the API server. Use `kubectl apply --dry-run=server`.
    """
    by_key = {(each["kind"], namespace_of(each), each["metadata"]["name"]): each for each in manifests}
    failed = False
    for manifest in manifests:
        title = f"{manifest['kind']} {namespace_of(manifest)}/{manifest['metadata']['name']}"
        console.out.print(f"-- {title}", style="dim", markup=False)
        try:
            statements, warnings = _creation(KINDS[manifest["kind"]], manifest, by_key)
        except (FaultyManifest, InvalidName, LookupError, ValidationError) as error:
            failed = True
            for line in reasons(error):
                console.error(f"{title}: {line}")
            continue
        for statement in statements:
            console.out.print(f"{statement};", markup=False)
        for warning in warnings:
            console.warning(f"{title}: {warning}")
    return failed


def _creation(
    kind: Kind, manifest: Mapping[str, Any], manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]
) -> tuple[tuple[Sql, ...], tuple[str, ...]]:
    """Return the statements that create the object of a manifest, and any warnings."""
    spec = kind.spec.model_validate(manifest.get("spec", {}))
    if wrong := faults(kind, spec):
        raise FaultyManifest(wrong)
    namespace = namespace_of(manifest)
    references = {
        each.field: _computed(KINDS[each.kind].parts(_spec(each, manifests), each.namespace, KINDS), manifests)
        for each in references_of(spec, namespace)
    }
    named = with_names(spec, references)
    statements: list[Sql] = []
    notes = list(planning.advice(kind, spec))
    for name in _computed(kind.names(spec, namespace, KINDS), manifests):
        if on_all := bulk.of(name):
            notes.append(f"{name} is granted on each object by itself; which these are, {on_all.query} tells")
            continue
        statements += creation(kind, kind.target_of(name), named)
    return tuple(statements), tuple(notes)


def _computed(
    computation: Generator[Requested, SnowflakeSpec, T], manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]
) -> T:
    """Run a name resolution, looking up each referenced resource in the manifests."""
    try:
        asked = next(computation)
        while True:
            asked = computation.send(_spec(asked, manifests))
    except StopIteration as done:
        computed: T = done.value
        return computed


def _spec(asked: Requested, manifests: Mapping[tuple[str, str, str], Mapping[str, Any]]) -> SnowflakeSpec:
    found = manifests.get((asked.kind, asked.namespace, asked.name))
    if found is None:
        where = f"{asked.kind} {asked.namespace}/{asked.name}"
        raise LookupError(f"spec.{asked.field} names {where}, which no file holds: give its file, too")
    return KINDS[asked.kind].spec.model_validate(found["spec"])
