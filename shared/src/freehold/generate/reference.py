"""Generate the field reference: one Markdown page per kind, derived from the kind declarations.

The pages of PostgreSQL kinds also show the CloudNativePG object and field that each spec field maps to.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from inspect import cleandoc
from typing import Any

from freehold.generate.crd import NOT_SUPPORTED, definition, schema
from freehold.kinds.account.providerconfig import PROVIDER_CONFIG
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Domain, Kind
from freehold.kinds.names import Level
from freehold.kinds.property import Change, Property
from freehold.kinds.registry import KINDS, refusal
from freehold.kinds.resource import Resource
from freehold.kinds.resources import DECLARED
from freehold.kinds.spec_fields import SpecField
from freehold.postgres.destinations import DESTINATIONS
from freehold.recreation import FORCE_NEW_ANNOTATION

_BEGIN, _END = "<!-- Written by `make generate`. -->", "<!-- End of what is generated. -->"
_GROUPS = ("Account objects", "Database objects", "Grants and attachments", "PostgreSQL", "Other")


def page(resource: Resource, sample: str | None) -> str:
    """Return the reference page of a resource.

    Args:
        sample: Example manifest in YAML, or None for a resource that users do not create.
    """
    version = definition(resource)["spec"]["versions"][0]
    spec = version["schema"]["openAPIV3Schema"]["properties"]["spec"]
    headings = ("Field", "Type", "Default", "Meaning", *_further(resource))
    lines = [
        f"# {resource.kind}",
        "",
        " ".join(cleandoc(resource.spec.__doc__ or "").split()),
        "",
        *_facts(resource),
        "",
        *(["```yaml", sample.strip(), "```", ""] if sample else []),
        "## Spec",
        "",
        _line(headings),
        _line(["---"] * len(headings)),
        *(_line([*cells, *[""] * (len(headings) - len(cells))]) for cells in _rows(resource, spec)),
        "",
    ]
    if resource.rules:
        lines += ["## Rules", "", *(f"- {rule.message}" for rule in resource.rules), ""]
    return "\n".join(lines)


def index(resources: tuple[Resource, ...]) -> str:
    """Return the index page that lists all kinds."""
    rows = [
        f"| [{each.kind}]({each.kind.lower()}.md) | `{each.path.group}` | {', '.join(each.short_names)} | "
        f"{' '.join(cleandoc(each.spec.__doc__ or '').split())} |"
        for each in sorted(resources, key=lambda each: each.kind)
    ]
    return "\n".join(
        ["# Kinds", "", "| Kind | Group | Short names | What it is |", "| --- | --- | --- | --- |", *rows, ""]
    )


def overview(readme: str) -> str:
    """Return the README with the table of kinds regenerated between its two markers."""
    rows = [
        _line((title, ", ".join(f"[{name}](docs/reference/kinds/{name.lower()}.md)" for name in names)))
        for title in _GROUPS
        if (names := sorted(name for name in (*DECLARED, PROVIDER_CONFIG.kind) if _group(name) == title))
    ]
    before, _, rest = readme.partition(_BEGIN)
    _, _, after = rest.partition(_END)
    return "\n".join((before + _BEGIN, "", "| Category | Kinds |", "| --- | --- |", *rows, "", _END + after))


def _group(name: str) -> str:
    account, databases, slots, postgres, other = _GROUPS
    if kind := KINDS.get(name):
        return slots if kind.slots else account if kind.level is Level.ACCOUNT else databases
    return postgres if name in DECLARED and DECLARED[name].domain is Domain.POSTGRES else other


def _facts(resource: Resource) -> Iterator[str]:
    path = resource.path
    yield f"- `apiVersion: {path.api_version}`, {'namespaced' if path.namespaced else 'cluster-scoped'}"
    if declared := DECLARED.get(resource.kind):
        yield f"- run by the {declared.domain.value} controller (`freehold-{declared.domain.value}`)"
    if kind := KINDS.get(resource.kind):
        yield f"- {_when_deleted(kind)}"


def _when_deleted(kind: Kind) -> str:
    if not kind.holds_data:
        return "holds no data: a vanished object is made again"
    return "holds data: an adopted object is dropped, and a vanished one is made again, only when the manifest says so"


def _further(resource: Resource) -> tuple[str, ...]:
    """Return the headings of the additional Snowflake or CloudNativePG columns."""
    if resource.kind in KINDS:
        return ("SQL", "Observed in", "When changed", "When removed")
    return ("In CloudNativePG",) if resource.kind in DESTINATIONS else ()


def _rows(resource: Resource, spec: dict[str, Any]) -> Iterator[Sequence[str]]:
    """Yield the table rows: kind-specific fields, then common Snowflake fields. Nested fields follow their parent."""
    kind = KINDS.get(resource.kind)
    facts = dict(_declared(kind.fields)) if kind else {}
    shared = set(schema(SnowflakeSpec)["properties"]) if kind else set()
    required, ends = spec.get("required", ()), DESTINATIONS.get(resource.kind, {})
    for name in sorted(spec["properties"], key=lambda name: (name in shared, name not in required)):
        for path, cells in _cells(name, spec["properties"][name], required=name in required):
            if path in facts:
                yield *cells, *_in_snowflake(facts[path])
            else:
                yield *cells, *((_destination(*ends[path]),) if path in ends else ())


def _declared(fields: Iterable[SpecField]) -> Iterator[tuple[str, Property]]:
    """Yield each supported field's name and property. A reference uses the property of the field it resolves to."""
    by_attribute = {each.attribute: each for each in fields}
    for each in by_attribute.values():
        if not refusal(each):
            yield each.name, by_attribute.get(each.facts.instead_of or "", each).facts


def _destination(kind: str, path: str) -> str:
    return f"{kind} `{path}`" if path else kind


def _cells(path: str, node: dict[str, Any], *, required: bool) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield the path and the name, type, default and description cells of a field and its nested fields."""
    meaning = node.get("description", "")
    default = node.get("default")
    shown = "" if default in (None, {}) else f"`{default if isinstance(default, str) else json.dumps(default)}`"
    title = f"`{path}`" + (" (required)" if required else "")
    yield path, (title, _type(node), shown, _escaped(meaning))
    if meaning.startswith(NOT_SUPPORTED):
        return
    inside, suffix = (node["items"], "[]") if node.get("type") == "array" else (node, "")
    for name, child in inside.get("properties", {}).items():
        yield from _cells(f"{path}{suffix}.{name}", child, required=name in inside.get("required", ()))


def _escaped(text: str) -> str:
    """Escape a table cell. A pipe would end the cell, and a <placeholder> outside code would be parsed as HTML."""
    return re.sub(r"(`[^`]*`)|<", lambda found: found[1] or "&lt;", text).replace("|", "\\|")


def _line(cells: Iterable[str]) -> str:
    return f"| {' | '.join(cells)} |"


def _type(node: dict[str, Any]) -> str:
    if "enum" in node:
        return " \\| ".join(f"`{value}`" for value in node["enum"])
    if node.get("x-kubernetes-int-or-string"):
        return "quantity"
    kind = node.get("type", "object")
    if kind == "array":
        return " ".join(
            filter(None, ("list", _range(node, "minItems", "maxItems", "({})"), "of", _type(node["items"])))
        )
    if "additionalProperties" in node:
        return f"map of {_type(node['additionalProperties'])}"
    return (
        f"{kind}{_range(node, 'minimum', 'maximum', ', {}')}{_range(node, 'minLength', 'maxLength', ', {} characters')}"
    )


def _range(node: dict[str, Any], low: str, high: str, form: str) -> str:
    return form.format(f"{node.get(low, '')}…{node.get(high, '')}") if low in node or high in node else ""


def _in_snowflake(facts: Property) -> tuple[str, str, str, str]:
    keyword = f"`{facts.sql}`" if facts.sql else ""
    if facts.change is Change.IDENTITY:
        return keyword, facts.source, "immutable", ""
    if not facts.managed:
        anew = facts.change is Change.RECREATE or facts.recreate_when
        ignored = "ignored after creation" if facts.create_only else ""
        return keyword, "", _BY_CHANGE[Change.RECREATE] if anew else ignored, ""
    source = facts.source or ", ".join(facts.details) or ("show" if facts.observe else "not observed")
    partly = f"; between some values it {_BY_CHANGE[Change.RECREATE]}" if facts.recreate_when else ""
    return keyword, source, _BY_CHANGE.get(facts.change, f"in place{partly}"), _reset(facts)


_BY_CHANGE = {Change.REDEFINE: "CREATE OR ALTER", Change.RECREATE: f"needs `{FORCE_NEW_ANNOTATION}`"}
"""Table text for fields that ALTER cannot change, by change type."""


def _reset(facts: Property) -> str:
    if facts.reset.keep:
        return "stays as it is"
    if facts.change in _BY_CHANGE:
        return _BY_CHANGE[facts.change]
    if facts.alter or facts.differ:
        return "own statement"
    if facts.reset.null or facts.reset.of:
        return "SET to NULL" if facts.reset.null else "SET to the default, which other fields decide"
    return (
        "UNSET"
        if facts.reset.value is None
        else f"SET to {facts.reset.value if facts.reset.value != '' else 'an empty text'}"
    )
