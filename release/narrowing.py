"""Finds CRD changes that reject, prune or reinterpret previously valid resources.

It is not decidable whether a new pattern or CEL rule accepts everything that the old one did, so any such change is
reported for review. Source: the compatibility rules in "Changing the API" by Kubernetes SIG Architecture.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

Document = Mapping[str, Any]

LOWER_BOUNDS = ("minimum", "minLength", "minItems", "minProperties")
UPPER_BOUNDS = ("maximum", "maxLength", "maxItems", "maxProperties")

IMMUTABLE_KEYWORDS = (
    "type",
    "default",
    "x-kubernetes-list-type",
    "x-kubernetes-list-map-keys",
    "x-kubernetes-map-type",
)
"""Keywords that define a value's meaning or merge behavior. They must not change."""

RESTRICTING_KEYWORDS = (
    *("pattern", "format", "multipleOf", "exclusiveMinimum", "exclusiveMaximum"),
    *("allOf", "anyOf", "oneOf", "not"),
)
"""Keywords that may be removed, but not added or changed."""

RELAXING_KEYWORDS = ("nullable", "x-kubernetes-preserve-unknown-fields", "x-kubernetes-int-or-string")
"""Keywords that may be added, but not removed."""


def crd_breaks(old: Document, new: Document | None) -> Iterator[str]:
    """Yield one line per breaking change, starting with the kind. `new` is None if the CRD was removed."""
    before, kind = old["spec"], old["spec"]["names"]["kind"]
    if new is None:
        yield f"{kind}: removed"
        return
    after = new["spec"]
    if (after["names"]["kind"], after["scope"]) != (kind, before["scope"]):
        yield f"{kind}: is now {after['names']['kind']}, of scope {after['scope']}"
    for names in ("shortNames", "categories"):
        yield from (f"{kind}: {names} lost {each}" for each in _removed_entries(before["names"], after["names"], names))
    served = _served_versions(after)
    for name, version in _served_versions(before).items():
        if name not in served:
            yield f"{kind}/{name}: no longer served"
            continue
        yield from (
            f"{kind}/{name}: subresources lost {each}"
            for each in _removed_entries(version, served[name], "subresources")
        )
        schemas = version["schema"]["openAPIV3Schema"], served[name]["schema"]["openAPIV3Schema"]
        yield from schema_breaks(*schemas, f"{kind}/{name}")


def schema_breaks(old: Document, new: Document, path: str) -> Iterator[str]:
    """Yield one line per breaking change in a schema and its subschemas, starting with the field path."""
    yield from (
        f"{path}: {each}" for each in (*_keyword_breaks(old, new), *_bound_breaks(old, new), *_rule_breaks(old, new))
    )
    subschemas = _subschemas(new)
    for step, schema in _subschemas(old).items():
        if step in subschemas:
            yield from schema_breaks(schema, subschemas[step], path + step)
        else:
            yield f"{path}{step}: removed"
    for name in _removed_entries(new, old, "required"):
        if "default" not in subschemas.get(f".{name}", {}):
            yield f"{path}.{name}: now required"


def _keyword_breaks(old: Document, new: Document) -> Iterator[str]:
    checked = (
        *IMMUTABLE_KEYWORDS,
        *(each for each in RESTRICTING_KEYWORDS if each in new),
        *(each for each in RELAXING_KEYWORDS if old.get(each)),
    )
    yield from (_format_change(old, new, each) for each in checked if old.get(each) != new.get(each))
    if "enum" in new:
        if "enum" not in old:
            yield _format_change(old, new, "enum")
        yield from (f"enum lost {each}" for each in _removed_entries(old, new, "enum"))


def _bound_breaks(old: Document, new: Document) -> Iterator[str]:
    for keywords, sign in ((LOWER_BOUNDS, 1), (UPPER_BOUNDS, -1)):
        for each in keywords:
            if each in new and (each not in old or sign * new[each] > sign * old[each]):
                yield _format_change(old, new, each)


def _rule_breaks(old: Document, new: Document) -> Iterator[str]:
    """Yield new CEL rules. A rule that mentions a new field is assumed not to affect existing resources."""
    known = {each["rule"] for each in old.get("x-kubernetes-validations", ())}
    for each in new.get("x-kubernetes-validations", ()):
        if each["rule"] not in known and set(_added_fields(old, new)).isdisjoint(
            re.findall(r"\.\??(\w+)", each["rule"])
        ):
            yield f"new rule {each['rule']}"


def _added_fields(old: Document, new: Document) -> Iterator[str]:
    """Yield the names of new fields at any depth."""
    subschemas = _subschemas(old)
    for step, schema in _subschemas(new).items():
        yield from _added_fields(subschemas[step], schema) if step in subschemas else (step.removeprefix("."),)


def _subschemas(schema: Document) -> dict[str, Document]:
    subschemas = {f".{name}": each for name, each in schema.get("properties", {}).items()}
    for step, keyword in (("[*]", "items"), (".*", "additionalProperties")):
        if subschema := schema.get(keyword):
            subschemas[step] = {} if subschema is True else subschema
    return subschemas


def _served_versions(spec: Document) -> dict[str, Document]:
    return {each["name"]: each for each in spec["versions"] if each["served"]}


def _removed_entries(old: Document, new: Document, keyword: str) -> list[object]:
    return [each for each in old.get(keyword, ()) if each not in new.get(keyword, ())]


def _format_change(old: Document, new: Document, keyword: str) -> str:
    return f"{keyword} was {old.get(keyword, 'absent')}, is {new.get(keyword, 'absent')}"
