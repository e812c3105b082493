"""Resolution of object names and of references to resources and Secrets, at any depth of a spec. Performs no I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any, TypeVar

from freehold.identifiers import qualified
from freehold.kinds.common import Reference, ReferenceWithKind
from freehold.kinds.model import Model, nested_model
from freehold.kinds.names import ResourceRef
from freehold.kinds.property import Property
from freehold.kinds.secret_inputs import SecretInput, SecretKeyReference
from freehold.kinds.spec_fields import spec_fields

M = TypeVar("M", bound=Model)


def find_references(spec: Model, namespace: str) -> tuple[ResourceRef, ...]:
    """Return all resources that the spec references, including its parents. `namespace` is the referrer's."""
    return tuple(_iter_references("", spec, namespace))


def with_resolved_names(model: M, names: Mapping[str, tuple[str, ...]], path: str = "") -> M:
    """Return a copy of the spec with the plain name fields set from its references.

    Args:
        names: Name parts of the referenced objects, keyed by `ResourceRef.field`.
        path: Path of a nested model, with a trailing dot.
    """
    updates: dict[str, Any] = {}
    for attribute, field, value, prop in _iter_nested_fields(path, model):
        if prop and prop.resolves_to:
            paths = [item_path for item_path, _ in _iter_items(field, value)]
            if names.keys() >= set(paths):
                resolved = [
                    qualified(names[item_path]) if prop.qualified else names[item_path][-1] for item_path in paths
                ]
                updates[prop.resolves_to] = resolved if isinstance(value, list) else resolved[0]
                updates |= zip(prop.container_fields, names[paths[0]] if prop.container_fields else (), strict=False)
        elif isinstance(value, Model):
            updates[attribute] = with_resolved_names(value, names, f"{field}.")
        elif isinstance(value, list):
            items = _iter_items(field, value)
            updates[attribute] = [
                with_resolved_names(each, names, f"{item_path}.") if isinstance(each, Model) else each
                for item_path, each in items
            ]
    return model.model_copy(update=updates)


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
        for item_path, item in _iter_items(field, value):
            if isinstance(item, ReferenceWithKind):
                yield ResourceRef(item.kind, item.namespace or namespace, item.name, item_path)
            elif isinstance(item, Reference):
                if prop and prop.reference:
                    ref_namespace = item.namespace or namespace
                    yield ResourceRef(prop.reference, ref_namespace, item.name, item_path, prop.weak, prop.same_schema)
            elif isinstance(item, Model):
                yield from _iter_references(f"{item_path}.", item, namespace)


def _iter_items(field: str, value: Any) -> Iterator[tuple[str, Any]]:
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
