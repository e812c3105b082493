"""Resolution of object names and of references to resources and Secrets, at any depth of a spec. Performs no I/O.

The resolvers raise InvalidName for a name that is missing or not valid in Snowflake.
"""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator, Mapping
from dataclasses import replace
from functools import cache
from typing import Any, Protocol, TypeVar

from freehold.api.common import Reference, ReferenceWithKind, ResourceRef, SecretKeyReference
from freehold.api.model import Model, nested_model
from freehold.base.identifiers import (
    InvalidName,
    qualified,
    split_exact,
    split_in_database,
    split_in_schema,
    validate_name,
)
from freehold.base.identity import Binding, Name
from freehold.snowflake.model.property import Property, ReferenceTarget, spec_fields
from freehold.snowflake.model.secrets import SecretInput
from freehold.snowflake.model.spec import SnowflakeSpec
from freehold.snowflake.sql.securables import Scope

NamePartsResolver = Generator[ResourceRef, SnowflakeSpec, tuple[str, ...]]
"""Generator that yields references, receives their specs and returns name parts. The caller does the I/O."""

SpecFinder = Callable[[ResourceRef], SnowflakeSpec]
"""Returns the spec of a referenced resource, or raises the caller's own error."""

T = TypeVar("T")
BindingsResolver = Generator[ResourceRef, SnowflakeSpec, tuple[Binding, ...]]
"""Like `NamePartsResolver`, but returns bindings."""
NamesResolver = Generator[ResourceRef, SnowflakeSpec, tuple[Name | Binding, ...]]
"""Like `NamePartsResolver`, but returns all names or bindings that a resource manages."""


class DatabaseMismatch(InvalidName):
    """The referenced schema is not in the database that the spec names."""


class NamedKind(Protocol):
    """The part of `Kind` that resolves references."""

    def resolve_name_parts(
        self, spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, NamedKind]
    ) -> NamePartsResolver: ...


def resolve_container(
    spec: SnowflakeSpec, namespace: str, kinds: Mapping[str, NamedKind], *, depth: int
) -> NamePartsResolver:
    """Resolve the name parts of the database (depth 1) or schema (depth 2). Depth 0 returns ()."""
    if depth == 0:
        return ()
    container_type = ("database", "schema")[depth - 1]
    reference = getattr(spec, f"{container_type}_ref", None)
    if isinstance(reference, Reference):
        ref = ResourceRef(
            container_type.capitalize(), reference.namespace or namespace, reference.name, f"{container_type}Ref"
        )
        parts = yield from resolve_reference(ref, kinds)
        if depth == Scope.SCHEMA.value - 1 and (spec.database_name or spec.database_ref):  # type: ignore[attr-defined]
            database = yield from resolve_container(spec, namespace, kinds, depth=depth - 1)
            if parts[:-1] != database:
                raise DatabaseMismatch(
                    f"{ref} is in database {parts[0]!r}, but the spec names database {database[0]!r}; "
                    "remove databaseName or databaseRef, because schemaRef implies the database"
                )
        return parts
    outer = yield from resolve_container(spec, namespace, kinds, depth=depth - 1)
    name = getattr(spec, f"{container_type}_name")
    if name is None:
        # A manifest that the API server has not validated may have neither.
        raise InvalidName(f"one of {container_type}Name and {container_type}Ref must be set")
    return (*outer, validate_name(str(name)))


def run_resolver(resolver: Generator[ResourceRef, SnowflakeSpec, T], find: SpecFinder) -> T:
    """Return the result of a resolver whose references can be looked up without I/O."""
    try:
        reference = next(resolver)
        while True:
            reference = resolver.send(find(reference))
    except StopIteration as done:
        result: T = done.value
        return result


def resolve_reference(ref: ResourceRef, kinds: Mapping[str, NamedKind]) -> NamePartsResolver:
    """Resolve the name parts of a referenced resource's object."""
    spec = yield ref
    resolver = kinds[ref.kind].resolve_name_parts(spec, ref.namespace, kinds)
    try:
        inner = next(resolver)
        while True:
            inner = resolver.send((yield replace(inner, via=(ref, *inner.via))))
    except StopIteration as finished:
        parts: tuple[str, ...] = finished.value
        return parts


def resolve_field(
    spec: Model, attribute: str, namespace: str, kinds: Mapping[str, NamedKind], path: str = ""
) -> NamePartsResolver:
    """Resolve the name parts given by the plain name field `attribute` or by the reference that replaces it.

    If `spec` is a nested model, `path` is its path with a trailing dot.
    """
    references = [each for each in spec_fields(type(spec)) if each.property.resolves_to == attribute]
    field = next((each for each in references if getattr(spec, each.attribute)), references[0])
    reference = getattr(spec, field.attribute)
    if isinstance(reference, Reference) and field.property.reference:
        kind = field.property.reference.kind_of(reference)
        ref = ResourceRef(kind, reference.namespace or namespace, reference.name, f"{path}{field.name}")
        return (yield from resolve_reference(ref, kinds))
    raw = getattr(spec, attribute)
    if raw is None:
        # A manifest that the API server has not validated may have neither.
        raise InvalidName(f"one of {path}{field.name.removesuffix('Ref')} and {path}{field.name} must be set")
    if not (field.property.reference and field.property.reference.qualified):
        return (validate_name(raw),)
    (name_field,) = (each for each in spec_fields(type(spec)) if each.attribute == attribute)
    is_schema_object = name_field.property.check == split_in_schema
    return split_in_schema(raw) if is_schema_object else split_in_database(raw)


M = TypeVar("M", bound=Model)


def find_references(spec: Model, namespace: str) -> tuple[ResourceRef, ...]:
    """Return all resources that the spec references, including its parents. `namespace` is the referrer's."""
    return tuple(_iter_references("", spec, namespace))


@cache
def warns_on_drop(model: type[Model], kind: str) -> bool:
    """Return True if the model has a field, at any depth, that is declared with `warn_on_drop` for the kind."""
    nested = (nested_model(info.annotation) for info in model.model_fields.values())
    return any(_warning_attributes(model, kind)) or any(warns_on_drop(each, kind) for each in nested if each)


def names_to_warn_about(model: Model, kind: str) -> Iterator[tuple[str, ...]]:
    """Yield the name parts of the objects of a kind that the model names directly in `warn_on_drop` fields."""
    yield from (split_exact(name) for each in _warning_attributes(type(model), kind) if (name := getattr(model, each)))
    for _, field, value, _ in _iter_nested_fields("", model):
        for _, item in iter_items(field, value):
            if isinstance(item, Model):
                yield from names_to_warn_about(item, kind)


def _warning_attributes(model: type[Model], kind: str) -> Iterator[str]:
    for prop in (each.property for each in spec_fields(model)):
        if prop.reference and prop.reference.warn_on_drop and kind in prop.reference.kinds and prop.resolves_to:
            yield prop.resolves_to


def with_resolved_names(model: M, names: Mapping[str, tuple[str, ...]], path: str = "") -> M:
    """Return a copy of the spec with the plain name fields set from `names`, keyed by `ResourceRef.field`.

    If `model` is a nested model, `path` is its path with a trailing dot.
    """
    updates: dict[str, Any] = {}
    for attribute, field, value, prop in _iter_nested_fields(path, model):
        if prop and prop.resolves_to and prop.reference:
            updates |= _name_fields(prop.resolves_to, prop.reference, field, value, names)
        elif isinstance(value, Model):
            updates[attribute] = with_resolved_names(value, names, f"{field}.")
        elif isinstance(value, list):
            items = iter_items(field, value)
            updates[attribute] = [
                with_resolved_names(each, names, f"{item_path}.") if isinstance(each, Model) else each
                for item_path, each in items
            ]
    return model.model_copy(update=updates)


def _name_fields(
    attribute: str, target: ReferenceTarget, field: str, value: Any, names: Mapping[str, tuple[str, ...]]
) -> dict[str, Any]:
    """Return the name `attribute` and the container fields that a reference field sets, if it is fully resolved."""
    paths = [path for path, _ in iter_items(field, value)]
    if any(path not in names for path in paths):
        return {}
    resolved = [qualified(names[path]) if target.qualified else names[path][-1] for path in paths]
    containers = zip(target.container_fields, names[paths[0]], strict=False) if target.container_fields else ()
    return {attribute: resolved if isinstance(value, list) else resolved[0], **dict(containers)}


def find_secret_references(spec: Model) -> tuple[SecretKeyReference, ...]:
    """Return the distinct Secret keys that the spec references."""
    return tuple(dict.fromkeys(_iter_secret_references(spec)))


def with_secret_values(model: M, values: Mapping[SecretKeyReference, SecretInput]) -> M:
    """Return a copy of the spec with Secret references replaced by their values. `values` must cover all of them.

    Raises:
        ValueError: A value is invalid for its field. The message names the Secret and omits the value.
    """
    updates: dict[str, Any] = {}
    for attribute, _, value, prop in _iter_nested_fields("", model):
        if isinstance(value, SecretKeyReference):
            secret = values[value]
            if prop and prop.resolves_to:
                updates[prop.resolves_to] = _validate_secret_value(model, prop.resolves_to, secret)
            else:
                updates[attribute] = secret
        elif isinstance(value, Model):
            updates[attribute] = with_secret_values(value, values)
        elif isinstance(value, list):
            updates[attribute] = [
                with_secret_values(each, values) if isinstance(each, Model) else each for each in value
            ]
    return model.model_copy(update=updates)


def _validate_secret_value(model: Model, attribute: str, secret: SecretInput) -> str:
    (field,) = (each for each in spec_fields(type(model)) if each.attribute == attribute)
    try:
        if field.property.check:
            field.property.check(secret.value)
    except ValueError as error:
        raise ValueError(f"{secret}: {error}") from None
    return secret.value


def _iter_secret_references(model: Model) -> Iterator[SecretKeyReference]:
    for _, _, value, _ in _iter_nested_fields("", model):
        for item in value if isinstance(value, list) else (value,):
            if isinstance(item, SecretKeyReference):
                yield item
            elif isinstance(item, Model):
                yield from _iter_secret_references(item)


def _iter_references(path: str, model: Model, namespace: str) -> Iterator[ResourceRef]:
    for _, field, value, prop in _iter_nested_fields(path, model):
        for item_path, item in iter_items(field, value):
            if isinstance(item, Reference) and prop and (target := prop.reference):
                yield ResourceRef(
                    target.kind_of(item),
                    item.namespace or namespace,
                    item.name,
                    item_path,
                    target.weak,
                    target.same_schema,
                    target.deferrable,
                )
            elif isinstance(item, ReferenceWithKind):
                yield ResourceRef(item.kind, item.namespace or namespace, item.name, item_path)
            elif isinstance(item, Model):
                yield from _iter_references(f"{item_path}.", item, namespace)


def iter_items(field: str, value: Any) -> Iterator[tuple[str, Any]]:
    """Yield (path, value) for the field, or for each item if it is a list."""
    if not isinstance(value, list):
        yield field, value
        return
    for index, item in enumerate(value):
        yield f"{field}[{index}]", item


def _iter_nested_fields(path: str, model: Model) -> Iterator[tuple[str, str, Any, Property | None]]:
    """Yield (attribute, manifest path, value, property) for each field that is set and can hold models."""
    for attribute, name, prop in _nested_fields(type(model)):
        value = getattr(model, attribute)
        if value is not None:
            yield attribute, f"{path}{name}", value, prop


@cache
def _nested_fields(model: type[Model]) -> tuple[tuple[str, str, Property | None], ...]:
    """Return (attribute, manifest name, property) for each field that can hold models."""
    props = {each.attribute: each.property for each in spec_fields(model)}
    fields = model.model_fields.items()
    return tuple((name, info.alias or name, props.get(name)) for name, info in fields if nested_model(info.annotation))
