"""Denies an output of `freehold render` that gives an object another resource than it has.

Only the output records that the database SALES, once ORDERS, has the resource `orders`. If the output is lost, the next
render names it `sales`. A GitOps tool then deletes `orders`, which can drop the database.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from itertools import product
from typing import Any, NamedTuple

from freehold.api.messages import field_error
from freehold.kube.objects import Key
from freehold_cli.library.manifests.locations import is_generated
from freehold_cli.library.planner.request import Manifests
from freehold_cli.library.planning.manifests import deny
from freehold_cli.library.planning.output import PlanEntry

_OBJECT_KINDS = ("Database", "Schema", "Warehouse", "AccountRole", "User")
"""The kinds of an output that manage an object. The names of grants follow those of their roles."""

Specs = Mapping[Key, Mapping[str, Any]]


class _Object(NamedTuple):
    """An object in the account of a ProviderConfig. Only a schema has a `database`."""

    kind: str
    namespace: str
    provider: str
    database: str
    name: str


def deny_changed_names(declared: Manifests, before: Iterable[Manifests]) -> list[PlanEntry]:
    """Return a denial for each generated manifest whose object has another resource in one of `before`."""
    generated = [key for key, manifest in declared.items() if key.kind in _OBJECT_KINDS and is_generated(manifest)]
    if not generated:
        return []
    old_names = {key: old for resources in before for key, old in _find_old_names(generated, declared, resources)}
    return [deny(declared[key], [_message(key, old)]) for key, old in old_names.items()]


def _message(key: Key, old: str) -> str:
    return field_error(
        "metadata.name",
        f"this object has the resource {old}, whose deletion could drop it. Restore the output from Git, or replace "
        f"the resource name {key.name} in it with {old}, also in references. Then run `freehold render`",
    )


def _find_old_names(generated: Iterable[Key], declared: Manifests, before: Manifests) -> Iterator[tuple[Key, str]]:
    old_specs, new_specs = _specs(before), _specs(declared)
    old_objects = {key: _objects(key, old_specs) for key in old_specs}
    new_objects = {key: _objects(key, new_specs) for key in new_specs}
    continued = {key for key, objects in old_objects.items() if not set(objects).isdisjoint(new_objects.get(key, ()))}
    abandoned = {objects[0]: key for key, objects in old_objects.items() if key not in continued}
    for key in generated:
        holder = next((abandoned[known] for known in new_objects.get(key, ()) if known in abandoned), None)
        if holder and key not in continued:
            yield key, holder.name


def _specs(resources: Manifests) -> Specs:
    specs = {key: resource.get("spec") for key, resource in resources.items() if key.kind in _OBJECT_KINDS}
    return {key: spec for key, spec in specs.items() if isinstance(spec, Mapping) and spec.get("name")}


def _objects(key: Key, specs: Specs) -> list[_Object]:
    """Return the object of a resource, and then those that it or its database renames."""
    spec = specs[key]
    database = specs.get(Key("Database", key.namespace, _reference(spec, "databaseRef")), {})
    databases = [*_names(spec, "databaseName"), *_names(database, "name", "previousName")] or [""]
    names = product([*databases, *_names(spec, "previousDatabaseName")], _names(spec, "name", "previousName"))
    provider = _reference(spec, "providerRef") or "default"
    return [_Object(key.kind, key.namespace, provider, *parts) for parts in names]


def _names(spec: Mapping[str, Any], *fields: str) -> list[str]:
    return [str(spec[field]) for field in fields if spec.get(field)]


def _reference(spec: Mapping[str, Any], field: str) -> str:
    reference = spec.get(field)
    return str(reference.get("name")) if isinstance(reference, Mapping) else ""
