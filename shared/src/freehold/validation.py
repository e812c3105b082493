"""Static validation of specs and spec changes, shared by admission and the reconciler."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cache
from typing import Any

from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.model import Model, model_in
from freehold.kinds.spec_fields import properties


def faults(kind: Kind, spec: SnowflakeSpec) -> tuple[str, ...]:
    """Return the spec's validation errors, one message each."""
    return (*_of_fields("spec", spec), *kind.faults(spec)) or tuple(_with_nul("spec", spec))


def _with_nul(place: str, value: object) -> Iterator[str]:
    """Yield an error for each string that contains NUL, which a parser could take as the end of the statement."""
    if isinstance(value, str):
        if "\0" in value:
            yield f"{place}: it holds a NUL character: take that out"
    elif isinstance(value, Model):
        fields = type(value).model_fields
        for attribute in sorted(value.model_fields_set):
            yield from _with_nul(f"{place}.{fields[attribute].alias or attribute}", getattr(value, attribute))
    elif isinstance(value, list | dict):
        for key, each in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _with_nul(f"{place}[{key}]", each)


def faults_of_referred(kind: Kind, spec: SnowflakeSpec) -> tuple[str, ...]:
    """Validate the names that references resolved to, as if the spec contained them directly."""
    referring = {each.facts.instead_of: each for each in kind.fields if getattr(spec, each.attribute) is not None}
    found: list[str] = []
    for each in kind.fields:
        if each.facts.managed and each.facts.check and (reference := referring.get(each.attribute)):
            for at, value in _values(f"spec.{reference.name}", getattr(spec, each.attribute)):
                found += _of_value(at, value, each.facts.check)
    return tuple(found)


def _of_fields(place: str, model: Model) -> Iterator[str]:
    for attribute, name, check in _fields(type(model)):
        given = getattr(model, attribute)
        if given is None:
            continue
        for at, value in _values(f"{place}.{name}", given):
            yield from _of_value(at, value, check)


def _of_value(place: str, value: object, check: Callable[[Any], object] | None) -> Iterator[str]:
    if isinstance(value, Model):
        yield from _of_fields(place, value)
    elif check is not None and value is not None:
        try:
            check(value)
        except ValueError as error:
            yield f"{place}: {error}"


@cache
def _fields(model: type[Model]) -> tuple[tuple[str, str, Callable[[Any], object] | None], ...]:
    """Return (attribute, manifest name, check) for each field that has a check or can hold models."""
    checks = {each.attribute: each.facts.check for each in properties(model)}
    found = []
    for attribute, info in model.model_fields.items():
        check = checks.get(attribute)
        if check or model_in(info.annotation):
            found.append((attribute, info.alias or attribute, check))
    return tuple(found)


def _values(place: str, value: object) -> Iterator[tuple[str, object]]:
    """Yield (path, value) for the value, or for each element if it is a list."""
    if isinstance(value, list):
        yield from ((f"{place}[{index}]", each) for index, each in enumerate(value))
    else:
        yield place, value
