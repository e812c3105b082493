"""Resolution of object names and of references to resources and Secrets, at any depth of a spec. Performs no I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Any, TypeVar

from freehold.identifiers import qualified
from freehold.kinds.common import Reference, ReferenceWithKind
from freehold.kinds.model import Model, model_in
from freehold.kinds.names import Requested
from freehold.kinds.property import Property
from freehold.kinds.secret_inputs import SecretInput, SecretKeyReference
from freehold.kinds.spec_fields import properties

M = TypeVar("M", bound=Model)


def references_of(spec: Model, namespace: str) -> tuple[Requested, ...]:
    """Return all resources that the spec references, including its parents. `namespace` is the referrer's."""
    return tuple(_found("", spec, namespace))


def with_names(model: M, names: Mapping[str, tuple[str, ...]], place: str = "") -> M:
    """Return a copy of the spec with the plain name fields set from its references.

    Args:
        names: Name parts of the referenced objects, keyed by `ResourceRef.field`.
        path: Path of a nested model, with a trailing dot.
    """
    raw: dict[str, Any] = {}
    for attribute, field, value, facts in _fields(place, model):
        if facts and facts.instead_of:
            places = [at for at, _ in _one_by_one(field, value)]
            if names.keys() >= set(places):
                those = [qualified(names[at]) if facts.qualified else names[at][-1] for at in places]
                raw[facts.instead_of] = those if isinstance(value, list) else those[0]
                raw |= zip(facts.within, names[places[0]] if facts.within else (), strict=False)
        elif isinstance(value, Model):
            raw[attribute] = with_names(value, names, f"{field}.")
        elif isinstance(value, list):
            items = _one_by_one(field, value)
            raw[attribute] = [
                with_names(each, names, f"{at}.") if isinstance(each, Model) else each for at, each in items
            ]
    return model.model_copy(update=raw)


def secrets_of(spec: Model) -> tuple[SecretKeyReference, ...]:
    """Return the distinct Secret keys that the spec references."""
    return tuple(dict.fromkeys(_secrets(spec)))


def with_secrets(model: M, values: Mapping[SecretKeyReference, SecretInput]) -> M:
    """Return a copy of the spec with Secret references replaced by their values. `values` must cover all of them.

    Raises:
        ValueError: A value is invalid for its field. The message names the Secret and omits the value.
    """
    raw: dict[str, Any] = {}
    for attribute, _, value, facts in _fields("", model):
        if isinstance(value, SecretKeyReference):
            found = values[value]
            if facts and facts.instead_of:
                raw[facts.instead_of] = _checked(model, facts.instead_of, found)
            else:
                raw[attribute] = found
        elif isinstance(value, Model):
            raw[attribute] = with_secrets(value, values)
        elif isinstance(value, list):
            raw[attribute] = [with_secrets(each, values) if isinstance(each, Model) else each for each in value]
    return model.model_copy(update=raw)


def _checked(model: Model, attribute: str, found: SecretInput) -> str:
    (field,) = (each for each in properties(type(model)) if each.attribute == attribute)
    try:
        if field.facts.check:
            field.facts.check(found.value)
    except ValueError as error:
        raise ValueError(f"{found}: {error}") from None
    return found.value


def _secrets(model: Model) -> Iterator[SecretKeyReference]:
    for _, _, value, _ in _fields("", model):
        for each in value if isinstance(value, list) else (value,):
            if isinstance(each, SecretKeyReference):
                yield each
            elif isinstance(each, Model):
                yield from _secrets(each)


def _found(place: str, model: Model, namespace: str) -> Iterator[Requested]:
    for _, field, value, facts in _fields(place, model):
        for at, each in _one_by_one(field, value):
            if isinstance(each, ReferenceWithKind):
                yield Requested(each.kind, each.namespace or namespace, each.name, at)
            elif isinstance(each, Reference):
                if facts and facts.reference:
                    where = each.namespace or namespace
                    yield Requested(facts.reference, where, each.name, at, facts.by_name, facts.beside)
            elif isinstance(each, Model):
                yield from _found(f"{at}.", each, namespace)


def _one_by_one(field: str, value: Any) -> Iterator[tuple[str, Any]]:
    """Yield (path, value) for the field, or for each item if it is a list."""
    if not isinstance(value, list):
        yield field, value
        return
    for at, each in enumerate(value):
        yield f"{field}[{at}]", each


def _fields(place: str, model: Model) -> Iterator[tuple[str, str, Any, Property | None]]:
    """Yield (attribute, manifest path, value, property) for each field that is set and can hold models."""
    for attribute, name, facts in _holders(type(model)):
        value = getattr(model, attribute)
        if value is not None:
            yield attribute, f"{place}{name}", value, facts


@cache
def _holders(model: type[Model]) -> tuple[tuple[str, str, Property | None], ...]:
    """Return (attribute, manifest name, property) for each field that can hold models."""
    facts = {each.attribute: each.facts for each in properties(model)}
    fields = model.model_fields.items()
    return tuple((name, info.alias or name, facts.get(name)) for name, info in fields if model_in(info.annotation))
