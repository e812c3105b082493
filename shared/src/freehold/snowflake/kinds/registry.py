"""Registry of the Snowflake kinds, which are discovered in the modules of this package."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from pydantic.alias_generators import to_camel

from freehold.api.model import Model
from freehold.api.resource import Domain
from freehold.snowflake.kinds.common.discovery import declared_kinds
from freehold.snowflake.model.kind import InvalidKind, Kind
from freehold.snowflake.model.property import SpecField, spec_fields
from freehold.snowflake.model.spec import SnowflakeSpec


def check_prerequisites(by_name: Mapping[str, Kind]) -> None:
    """Raise InvalidKind if a prerequisite names an unknown kind, which a declaration cannot check on its own."""
    for kind in by_name.values():
        if kind.prerequisite and kind.prerequisite.kind not in by_name:
            problem = f"unknown kind {kind.prerequisite.kind!r}. Use one of: {', '.join(by_name)}"
            raise InvalidKind(f"kind {kind.name}: prerequisite.kind: {problem}.")


KINDS: Mapping[str, Kind] = declared_kinds()
"""Snowflake kinds by name."""
check_prerequisites(KINDS)


def kinds_in_domain(domain: Domain) -> tuple[Kind, ...]:
    """Return the kinds that the controller of a domain reconciles."""
    return tuple(kind for kind in KINDS.values() if kind.domain is domain)


def unsupported_reason(field: SpecField) -> str | None:
    """Return the reason this release rejects a field, or None.

    A field is rejected if it is marked unsupported or refers to a kind that this release does not have.
    """
    if field.property.unsupported:
        return field.property.unsupported
    if (target := field.property.reference) and target.kind not in KINDS:
        return f"kind {target.kind} is not available in this release; use {resolved_field_name(field)} instead"
    return None


def resolved_field_name(field: SpecField) -> str:
    """Return the manifest name of the field that a reference field resolves to."""
    return to_camel(str(field.property.resolves_to))


def unsupported_fields(spec: SnowflakeSpec) -> tuple[tuple[str, str], ...]:
    """Return the manifest path and reason for each unsupported field that a spec sets."""
    return tuple(_iter_unsupported("", spec))


def _iter_unsupported(prefix: str, model: Model) -> Iterator[tuple[str, str]]:
    reasons = {each.attribute: unsupported_reason(each) for each in spec_fields(type(model))}
    for attribute, value in model:
        name = prefix + (type(model).model_fields[attribute].alias or attribute)
        if value is not None and (reason := reasons.get(attribute)):
            yield name, reason
            continue
        for index, each in enumerate(value if isinstance(value, list) else ()):
            if isinstance(each, Model):
                yield from _iter_unsupported(f"{name}[{index}].", each)
        if isinstance(value, Model):
            yield from _iter_unsupported(f"{name}.", value)
