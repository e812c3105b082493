"""Specs and statements derived from the documentation's samples, so that tests cover a new kind automatically."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Any, get_args

import yaml

from freehold import planning
from freehold.datatypes import signature
from freehold.identity import Name
from freehold.kinds.kind import Kind
from freehold.kinds.names import NamePartsResolver
from freehold.kinds.property import Change, Target
from freehold.kinds.references import find_references, with_resolved_names
from freehold.kinds.registry import KINDS
from freehold.kinds.spec_fields import SpecField
from freehold.kinds.values import Boolean

SAMPLES = Path(__file__).parents[2] / "docs/samples"

PLATFORM = "platform"
"""Namespace of the ProviderConfigs and of the referenced samples."""

OTHERS = "OTHERS"
"""Name of a foreign database and of the schema in it."""


@cache
def sample(kind: str) -> Mapping[str, Any]:
    """Return the sample manifest of a kind."""
    found: dict[str, Any] = yaml.load((SAMPLES / f"{kind.lower()}.yaml").read_text(), yaml.CSafeLoader)
    return found


def killed_kinds() -> tuple[Kind, ...]:
    """Return the object kinds that the crash test covers.

    These are the most common kinds, plus enough others to cover every trait that affects a reconcile. The remaining
    kinds use the same code paths.
    """
    # An object that only a system role can create is indistinguishable from a foreign one, which uses that role.
    left = [kind for kind in KINDS.values() if kind.slots is None and not kind.created_by]
    taken = [KINDS[name] for name in ("AccountRole", "Database", "Schema", "Table", "User", "Warehouse")]
    missing = {trait for kind in left for trait in _traits(kind)}.difference(*map(_traits, taken))
    while missing:
        best = max(left, key=lambda kind: len(missing & _traits(kind)))
        taken.append(best)
        missing -= _traits(best)
    return tuple(sorted(taken, key=lambda kind: kind.name))


def referred_kinds(kinds: Iterable[Kind]) -> tuple[Kind, ...]:
    """Return the kinds that the samples of `kinds` reference directly or indirectly, including parents."""
    found: dict[str, Kind] = {}
    asking = list(kinds)
    while asking:
        kind = asking.pop()
        for each in find_references(kind.spec.model_validate(sample(kind.name)["spec"]), ""):
            if each.kind not in found:
                found[each.kind] = KINDS[each.kind]
                asking.append(KINDS[each.kind])
    return tuple(found.values())


def made(kind: Kind) -> str:
    """Return the sample's object as written in GRANT, for example `SCHEMA "SALES"."RAW"`."""
    return f"{kind.object_type} {target(kind, _parts(kind)).name}"


def _traits(kind: Kind) -> set[tuple[str, object]]:
    steps = ("after_create", "around_alter", "around_drop", "content", "details", "outputs", "arguments")
    flags = ("holds_data", "history", "parameters", "create_or_alter", "restricts", "redefined", "level")
    return {
        *((name, getattr(kind, name)) for name in flags),
        *((name, bool(getattr(kind, name))) for name in steps),
        *(("secret", each.property.secret) for each in kind.fields),
    }


def spec(kind: Kind, name: str, *, bare: bool) -> dict[str, Any]:
    """Return the sample's spec with another name. Its references point at the samples of other kinds.

    Args:
        name: Name of the object in Snowflake.
        minimal: Omit optional fields.
    """
    fields = {each.name: each for each in kind.fields}
    taken = {
        key: {**value, "namespace": PLATFORM} if fields[key].property.reference else value
        for key, value in sample(kind.name)["spec"].items()
        if not bare or _is_needed(kind, fields[key])
    }
    return {**taken, "name": name}


def _is_needed(kind: Kind, field: SpecField) -> bool:
    # Argument types are part of the name, and the body uses the arguments.
    named = kind.arguments is not None and field.name == "arguments"
    return named or field.property.change is Change.IDENTITY or kind.spec.model_fields[field.attribute].is_required()


def container(kind: Kind) -> tuple[str, ...]:
    """Return the name parts of the database or schema that contains the sample's object."""
    return _parts(kind)[:-1]


def target(kind: Kind, parts: tuple[str, ...]) -> Target:
    """Return the target with the given name parts and the sample's argument types."""
    model = kind.spec.model_validate({**sample(kind.name)["spec"], "name": parts[-1]})
    return kind.target_for(Name(parts, signature(kind.arguments(model)) if kind.arguments else None))


def _parts(kind: Kind) -> tuple[str, ...]:
    """Return the name parts of the sample's object, outermost first."""
    return _drive(kind.resolve_name_parts(kind.spec.model_validate(sample(kind.name)["spec"]), "", KINDS))


def create(kind: Kind, parts: tuple[str, ...]) -> str:
    """Return the CREATE statement for the sample with another name. It references the objects of other samples."""
    model = kind.spec.model_validate({**sample(kind.name)["spec"], "name": parts[-1]})
    names = {each.field: _parts(KINDS[each.kind]) for each in find_references(model, "")}
    return planning.build_create(kind, target(kind, parts), with_resolved_names(model, names)).text


def change(kind: Kind) -> dict[str, Any] | None:
    """Return a change that ALTER can apply to the sample, or None if the kind has no comment field."""
    return {"comment": "changed"} if any(each.name == "comment" for each in kind.fields) else None


def recreating_change(kind: Kind) -> dict[str, Any] | None:
    """Return a change that requires recreating a minimal object, or None if the kind has no such field."""
    return next(({each.name: value} for each in kind.fields for value in _unreachable(kind, each)), None)


def _unreachable(kind: Kind, field: SpecField) -> Iterator[Any]:
    """Yield the boolean and enum values that ALTER cannot reach when the field is unset."""
    facts = field.property
    if facts.change is Change.RECREATE and isinstance(facts.codec, Boolean):
        yield True
    if facts.recreate_when is not None:
        options = get_args(kind.spec.model_fields[field.attribute].annotation)
        words = [word for option in options for word in get_args(option) if isinstance(word, str)]
        yield from (word for word in words if facts.recreate_when(facts.reset.value, word))


def _drive(parts: NamePartsResolver) -> tuple[str, ...]:
    try:
        asked = next(parts)
        while True:
            kind = KINDS[asked.kind]
            asked = parts.send(kind.spec.model_validate(sample(kind.name)["spec"]))
    except StopIteration as end:
        found: tuple[str, ...] = end.value
        return found
