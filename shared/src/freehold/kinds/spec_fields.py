from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cache
from typing import Any, Literal, get_args, get_origin

from pydantic import BaseModel
from pydantic.fields import FieldInfo

from freehold.kinds.property import Property
from freehold.kinds.values import Boolean, Choice, Codec, Number

INFERRED = Codec()
"""Sentinel for a codec that is inferred from the field's annotation."""
_CODEC_BY_TYPE: Mapping[type, Codec] = {bool: Boolean(), int: Number(), str: Codec()}


def _infer_codec(info: FieldInfo) -> Codec:
    annotation = info.annotation
    for candidate in get_args(annotation) or (annotation,):
        if candidate is type(None):
            continue
        if get_origin(candidate) is Literal:
            return Choice()
        return _CODEC_BY_TYPE.get(candidate, Codec())
    return Codec()


@dataclass(frozen=True)
class SpecField:
    """A spec field with its metadata.

    Attributes:
        attribute: Name in Python.
        name: Name in the manifest.
    """

    attribute: str
    name: str
    property: Property

    def value(self, spec: BaseModel) -> Any:
        """Return the field's explicit or derived value in the spec, or None if it is unmanaged."""
        return self.property.derived(spec) if self.property.derived else getattr(spec, self.attribute)


@cache
def spec_fields(model: type[BaseModel]) -> tuple[SpecField, ...]:
    """Return the model's fields in declaration order, omitting those without a `Property` (policies, provider)."""
    fields: list[SpecField] = []
    for attribute, info in model.model_fields.items():
        prop = info.json_schema_extra
        if isinstance(prop, Property):
            if prop.codec is INFERRED:
                prop = replace(prop, codec=_infer_codec(info))
            fields.append(SpecField(attribute, info.alias or attribute, prop))
    return tuple(fields)


def tracked_values(field: SpecField, value: Any) -> Iterator[tuple[str, Any]]:
    """Yield the (name, value) pairs to track for an applied value: the field, its parts, items and item attributes."""
    if field.property.members:
        yield from ((tracked_item_name(field.name, key), part) for key, part in value.items())
        return
    yield field.name, value
    if field.property.shared:
        yield tracked_value_name(field.name, field.property, field.property.codec.canonical(value)), value
    for name, part in field.property.codec.parts(value):
        yield f"{field.name}.{name}", part
    if isinstance(value, BaseModel):
        for attribute in spec_fields(type(value)):
            if attribute.property.item and (part := getattr(value, attribute.attribute)) is not None:
                yield f"{field.name}.{attribute.name}", part
    for item in value if field.property.items else ():
        name = item if isinstance(item, str) else item.name
        yield tracked_item_name(field.name, name), item
        for attribute in item_attributes(field):
            if not attribute.property.reset.keep and (part := getattr(item, attribute.attribute)) is not None:
                yield from tracked_values(
                    replace(attribute, name=tracked_item_name(field.name, name, attribute.name)), part
                )


def values_to_compare(field: SpecField, spec: BaseModel, tracked: Collection[str]) -> Iterator[tuple[SpecField, Any]]:
    """Yield the field with its spec value. For a map, yield each key separately, with None for removed keys.

    Args:
        tracked: Names of the fields that have been applied.
    """
    value = field.value(spec)
    if not field.property.members:
        yield field, value
    for key, prop in field.property.members.items():
        name = tracked_item_name(field.name, key)
        if (part := (value or {}).get(key)) is not None or name in tracked:
            yield SpecField(field.attribute, name, prop), part


def item_attributes(field: SpecField) -> tuple[SpecField, ...]:
    """Return the attributes of the field's list items."""
    model = field.property.items
    if model is None or not issubclass(model, BaseModel):
        return ()
    return tuple(each for each in spec_fields(model) if each.property.item)


def tracked_value_name(name: str, prop: Property, canonical: Any) -> str:
    """Return the name that tracks a specific applied value, such as `columns[AGE].maskingPolicy["DB"."S"."P"]`."""
    return tracked_item_name(name, prop.codec.tracking_key(canonical))


def tracked_item_name(field: str, item: str, attribute: str = "") -> str:
    """Return the tracked name of an item or its attribute: `columns[AGE]`, `columns[AGE].comment`."""
    return f"{field}[{item}]" + (f".{attribute}" if attribute else "")
