"""Constraints on each field of a spec: the CRD's schema, its CEL rules and the checks in the kind's declaration."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from functools import cache, cached_property
from typing import Any

from cel_expr_python import cel

from freehold.generate.crd import build_crd
from freehold.kinds.common import Reference, SnowflakeSpec
from freehold.kinds.model import Model, nested_model
from freehold.kinds.property import Property
from freehold.kinds.registry import KINDS
from freehold.kinds.spec_fields import spec_fields

_ENVIRONMENT = cel.NewEnv(variables={"self": cel.Type.DYN, "oldSelf": cel.Type.DYN})
_FIELD = re.compile(r"\bself\.(\w+)")
_REFUSAL = re.compile(r"!has\(self\.(\w+)\)")
COMMON = frozenset(info.alias or name for name, info in SnowflakeSpec.model_fields.items())
"""Fields shared by all kinds, which do not describe the Snowflake object."""


@dataclass(frozen=True)
class Law:
    """A CEL validation rule on an object.

    Attributes:
        text: The CEL expression.
        fields: Names of the fields that the rule reads.
    """

    text: str
    program: cel.Expression = field(repr=False, compare=False)
    fields: tuple[str, ...]

    @property
    def of_changes(self) -> bool:
        """True for a transition rule, which reads `oldSelf`."""
        return "oldSelf" in self.text

    def holds(self, value: Mapping[str, Any], before: Mapping[str, Any] | None = None) -> bool:
        """Return True if the rule allows a value or change. As in the API server, an evaluation error fails the rule."""
        if self.of_changes and before is None:
            return True
        bindings = {"self": self._seen(value), "oldSelf": self._seen(before or {})}
        return self.program.eval(data=bindings).value() is True

    def _seen(self, value: Mapping[str, Any]) -> dict[str, Any]:
        return {name: value[name] for name in self.fields if name in value}


@dataclass(frozen=True)
class Node:
    """One node of a spec's schema.

    Attributes:
        path: Dotted field path, without list indexes.
        check: Validator from the declaration, for a string with its own syntax.
        fields: Child nodes of an object.
        item: Item node of a list.
        rules: CEL rules of an object.
        not_in_sql: True if the strings never appear in a statement, such as resource names.
        reference_property: The property of the reference that is here or that can replace this field.
    """

    path: str
    schema: Mapping[str, Any]
    check: Callable[[Any], object] | None = None
    fields: Mapping[str, Node] = field(default_factory=dict)
    item: Node | None = None
    laws: tuple[Law, ...] = ()
    plain: bool = False
    referring: Property | None = None

    @cached_property
    def laws_of(self) -> Mapping[str, tuple[Law, ...]]:
        """The rules that read each field."""
        return {name: tuple(law for law in self.laws if name in law.fields) for name in self.fields}

    @property
    def required(self) -> tuple[str, ...]:
        return tuple(self.schema.get("required", ()))


@cache
def spec_node(name: str) -> Node:
    """Return the schema of a kind's spec without the common fields."""
    kind = KINDS[name]
    (version,) = build_crd(kind.resource)["spec"]["versions"]
    return _node("", version["schema"]["openAPIV3Schema"]["properties"]["spec"], kind.spec, None)


def _node(
    path: str, schema: Mapping[str, Any], model: type[Model] | None, check: Callable[[Any], object] | None
) -> Node:
    if "items" in schema:
        return Node(path, schema, check, item=_node(path, schema["items"], model, check))
    if "properties" not in schema or model is None:
        return Node(path, schema, check, plain=_is_reference(model))
    texts = [each["rule"] for each in schema.get("x-kubernetes-validations", ())]
    refused = {match[1] for text in texts if (match := _REFUSAL.fullmatch(text))}
    checks = {each.attribute: each.property.check for each in spec_fields(model)}
    references = (each for each in spec_fields(model) if each.property.reference in KINDS)
    referring = {name: each.property for each in references for name in (each.attribute, each.property.resolves_to)}
    fields = {}
    for attribute, info in model.model_fields.items():
        name = info.alias or attribute
        if name in refused or (not path and name in COMMON):
            continue
        place = f"{path}.{name}".lstrip(".")
        inner = nested_model(info.annotation) or (model if _is_reference(model) else None)
        found = _node(place, schema["properties"][name], inner, checks.get(attribute))
        single = replace(found.item or found, referring=referring.get(attribute))
        fields[name] = replace(found, item=single) if found.item else single
    laws = (_law(text) for text in dict.fromkeys(texts) if not _REFUSAL.fullmatch(text))
    return Node(path, schema, check, fields, None, tuple(law for law in laws if law.fields))


def _is_reference(model: type[Model] | None) -> bool:
    return model is not None and issubclass(model, Reference)


@cache
def _law(text: str) -> Law:
    return Law(text, _ENVIRONMENT.compile(text), tuple(dict.fromkeys(_FIELD.findall(text))))
