"""The other objects that a spec names, according to the declarations of its text fields."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

from freehold.api.common import ReferenceWithKind
from freehold.api.model import Model, nested_model
from freehold.api.text import Content, Declaration, Names, NamesByKey, Position, Verb, declarations
from freehold.base.identifiers import needs_quotes, qualified, quote
from freehold.snowflake.model.property import spec_fields
from freehold.snowflake.model.references import iter_items, with_resolved_names


@dataclass(frozen=True, slots=True)
class TouchedObject:
    """An object that a spec names.

    Attributes:
        type: SQL keywords of the object type, such as `WAREHOUSE`.
        name: Exact name parts, outermost first, without argument types. Containers are missing only if the field
            allows a partial name, as in `@STAGE/code.zip`.
        field: Path of the field in the spec, such as `columns[0].sequenceRef`.
        declared: The declaration of the field.
    """

    type: str
    name: tuple[str, ...]
    verb: Verb
    field: str
    declared: Names | None = None


def touched_objects(spec: Model, names: Mapping[str, tuple[str, ...]]) -> tuple[TouchedObject, ...]:
    """Return the objects that a spec names, in field order. Raises InvalidName if a name cannot be parsed.

    The result omits the resource's own object, the account, objects that only SQL text mentions, and names that depend
    on a reference that is not in `names`, which is keyed by `ResourceRef.field`.
    """
    resolved = with_resolved_names(spec, names)
    return tuple(_in_model(resolved, "", resolved, names))


def name_warnings(spec: Model) -> tuple[str, ...]:
    """Return a warning for each field with a name that SQL must quote, unless the spec quotes it too.

    Only the first item of a list is reported.
    """
    warnings: dict[tuple[type[Model], str], str] = {}
    for field, path, text, parts in written_names(spec):
        is_implicit_stage = text.startswith(("@~", "@%"))
        if not is_implicit_stage and any(needs_quotes(each) and quote(each) not in text for each in parts):
            warnings.setdefault(field, f"{path}: {text!r} means {qualified(parts)}. {_case_advice(parts)}")
    return tuple(warnings.values())


def _case_advice(parts: tuple[str, ...]) -> str:
    advice = "Names are used exactly as written, so SQL must double-quote this one"
    usual = [each.upper() for each in parts]
    return advice if any(map(needs_quotes, usual)) else f"{advice}. You probably mean {'.'.join(usual)}"


def written_names(
    model: Model, prefix: str = "spec."
) -> Iterator[tuple[tuple[type[Model], str], str, str, tuple[str, ...]]]:
    """Yield (field, path, text, exact name parts) for each name in a model. Invalid names are skipped."""
    cls = type(model)
    for attribute, alias in _naming_fields(cls):
        if (field_value := getattr(model, attribute)) is None:
            continue
        for path, value in iter_items(f"{prefix}{alias}", field_value):
            if isinstance(value, Model):
                yield from written_names(value, f"{path}.")
                continue
            for text_path, text, declared in _strings(cls, attribute, path, value):
                if declared in (Content.OWN_NAME, Content.PART_NAME):
                    yield (cls, attribute), text_path, text, (text,)
                elif isinstance(declared, Names) and declared.type_in(model):
                    with suppress(ValueError):
                        for parts in replace(declared, within=None).names_in(text, model):
                            yield (cls, attribute), text_path, text, parts


@cache
def _naming_fields(model: type[Model]) -> tuple[tuple[str, str | None], ...]:
    """Return (attribute, manifest name) of each field that can contain a name. Long lists have many other fields."""
    return tuple(
        (attribute, info.alias)
        for attribute, info in model.model_fields.items()
        if nested_model(info.annotation)
        or any(
            isinstance(each, Names | NamesByKey) or each in (Content.OWN_NAME, Content.PART_NAME)
            for declared in declarations(info).values()
            for each in declared
        )
    )


@cache
def name_attributes(model: type[Model]) -> Mapping[str, str]:
    """Return the attribute of the name field for each reference field. A reference has that field's declaration."""
    any_kind = {
        attribute: f"{attribute.removesuffix('_ref')}_name"
        for attribute, info in model.model_fields.items()
        if issubclass(nested_model(info.annotation) or Model, ReferenceWithKind)
    }
    return any_kind | {
        each.attribute: each.property.resolves_to
        for each in spec_fields(model)
        if each.property.reference and each.property.resolves_to
    }


@cache
def names_recipients(model: type[Model]) -> bool:
    """Return True if a field of the model, other than a nested one, is declared with the verb `grantTo`."""
    declared = (_declaration(model, attribute, "value") for attribute in model.model_fields)
    return any(isinstance(each, Names) and each.verb == "grantTo" for each in declared)


def discloses(declared: Declaration | None) -> bool:
    """Return True if a field lets its resource send the contents of the named object out of the account.

    Code and integrations can send a secret to any host. A database that is attached to a group is replicated.
    """
    return isinstance(declared, Names) and (
        declared.type == "SECRET" or (declared.type, declared.verb) == ("DATABASE", "attachTo")
    )


@cache
def disclosed_types(model: type[Model]) -> frozenset[str]:
    """Return the object types that the fields of a model disclose, at any depth. See `discloses`."""
    declared = (_declaration(model, attribute, "value") for attribute in model.model_fields)
    nested = filter(None, (nested_model(info.annotation) for info in model.model_fields.values()))
    own = frozenset(str(each.type) for each in declared if isinstance(each, Names) and discloses(each))
    return own.union(*map(disclosed_types, nested))


@cache
def _declaration(model: type[Model], attribute: str, position: Position) -> Declaration | None:
    return next(iter(declarations(model.model_fields[attribute]).get(position, ())), None)


def _in_model(model: Model, prefix: str, spec: Model, names: Mapping[str, tuple[str, ...]]) -> Iterator[TouchedObject]:
    cls = type(model)
    items = {
        attribute: tuple(iter_items(f"{prefix}{cls.model_fields[attribute].alias}", value))
        for attribute, value in model
        if value is not None
    }
    references = name_attributes(cls)
    replaced = {name for each, name in references.items() if any(path in names for path, _ in items.get(each, ()))}
    for attribute in (each for each in items if each not in replaced):
        for path, value in items[attribute]:
            if attribute in references:
                declared = _declaration(cls, references[attribute], "value")
                if path in names and isinstance(declared, Names) and (object_type := declared.type_in(model)):
                    yield TouchedObject(object_type, names[path], declared.verb, path, declared)
            elif isinstance(value, Model):
                yield from _in_model(value, f"{path}.", spec, names)
            else:
                for text_path, text, declared in _strings(cls, attribute, path, value):
                    if isinstance(declared, Names) and (object_type := declared.type_in(model)):
                        for name in declared.names_in(text, spec):
                            yield TouchedObject(object_type, name, declared.verb, text_path, declared)


def _strings(
    model: type[Model], attribute: str, path: str, value: Any
) -> Iterator[tuple[str, str, Declaration | None]]:
    """Yield (path, value, declaration) for a scalar, or for each key and value of a map."""
    declared = _declaration(model, attribute, "value")
    if not isinstance(value, Mapping):
        yield path, value, declared
        return
    for key, text in value.items():
        yield f"{path}[{key}]", key, _declaration(model, attribute, "key")
        yield f"{path}[{key}]", text, declared.keys.get(key) if isinstance(declared, NamesByKey) else declared
