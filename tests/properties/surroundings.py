"""Objects that exist before a lifecycle starts: each referenced sample and a twin of it with a hostile name."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.references import find_references, with_resolved_names
from freehold.kinds.registry import KINDS
from freehold_devstack.snowflake.seed import SeedAccount
from tests.chaos import samples
from tests.properties.parents import answered
from tests.properties.schemas import COMMON, Node, spec_node

Tree = Mapping[str, Any]
"""A spec in manifest form."""

_DATA = yaml.load(Path(__file__).with_suffix(".yaml").read_text(), yaml.CSafeLoader)
_TWIN = ' it\'s "a.b", $$; -- \\ é'

ACCOUNTS = tuple(SeedAccount.model_validate(each) for each in _DATA["accounts"])
STATEMENTS: Sequence[str] = _DATA["statements"]
ONLY_SET = frozenset(_DATA["onlySet"])
UNTOLD = frozenset(_DATA["untold"])
SECRETS = {
    "texts": {"tame": "Correct-Horse-1", "hostile": f"Correct-Horse-2{_TWIN}"},
    "keys": dict(zip(("one", "other"), _DATA["values"]["rsaPublicKeyValue"], strict=True)),
}


def sample(kind: str) -> dict[str, Any]:
    """Return the spec of a kind's sample without the common fields."""
    return {name: value for name, value in samples.sample(kind)["spec"].items() if name not in COMMON}


@cache
def declared(kind: str) -> Mapping[str, Tree]:
    """Return the resources of a kind that specs can reference, by name. The sample comes first."""
    spec = sample(kind)
    twin = _patched(spec, {"name": spec["name"] + _TWIN, **_DATA["twins"].get(kind, {})})
    return {samples.sample(kind)["metadata"]["name"]: spec, "twin": twin}


def beginnings(kind: str, wanted: Sequence[str]) -> list[Tree]:
    """Return the base specs for an initial spec, preferring those that have the last wanted field."""
    found = [_patched(sample(kind), each) for each in _DATA["beginnings"].get(kind, [{}])]
    return [each for each in found if each.keys() & {wanted[-1], f"{wanted[-1]}Ref"}] or found


def _patched(tree: Tree, patch: Tree) -> Tree:
    return {name: value for name, value in {**tree, **patch}.items() if value is not None}


def names(kind: Kind, spec: SnowflakeSpec) -> Sequence[object]:
    """Return the names of the objects or bindings that a spec manages.

    Raises:
        InvalidName: The spec results in an invalid name.
    """
    return answered(kind.resolve_names(spec, "", KINDS), lambda asked: _spec(asked.kind, asked.name))


@cache
def _spec(kind: str, name: str) -> SnowflakeSpec:
    return KINDS[kind].spec.model_validate(declared(kind)[name])


def resolved(kind: Kind, spec: SnowflakeSpec) -> SnowflakeSpec:
    """Return the spec with its references replaced by names."""
    named = with_resolved_names(spec, {each.field: parts(each.kind, each.name) for each in find_references(spec, "")})
    return named.model_copy(update={each.attribute: None for each in kind.fields if each.property.reference})


@cache
def securables() -> Sequence[tuple[str, tuple[str, ...]]]:
    """Return the type and name parts of each declared object."""
    kinds = (KINDS[each] for each in referred_kinds())
    return [(kind.securable or kind.object_type, parts(kind.name, it)) for kind in kinds for it in declared(kind.name)]


@cache
def parts(kind: str, name: str) -> tuple[str, ...]:
    """Return the name parts of a declared resource's object, outermost first."""
    return (*samples.container(KINDS[kind]), declared(kind)[name]["name"])


def referred_kinds() -> list[str]:
    """Return the kinds that any spec can reference."""
    return sorted({found for kind in KINDS for found in _referred(spec_node(kind))})


def _referred(node: Node) -> Iterator[str]:
    if node.referring and node.referring.reference:
        yield node.referring.reference
    for each in (node.item,) if node.item else node.fields.values():
        yield from _referred(each)


@cache
def values(kind: str, path: str) -> Sequence[Any] | None:
    """Return the usable values for a field, or None if every valid value is usable."""
    return next((found for end, found in _DATA["values"].items() if f".{kind}.{path}".endswith(f".{end}")), None)


def remedy(trouble: str) -> str | None:
    """Return the statement that another user must run to resolve a problem, or None."""
    return next((statement for words, statement in _DATA["remedies"].items() if words in trouble), None)


def may_differ(difference: str) -> bool:
    """Return True if an altered object is expected to differ from a new one in this way."""
    return any(re.search(each, difference) for each in _DATA["differences"])


def excuse(refusal: str) -> str | None:
    """Return the known reason why a valid spec was rejected, or None if the rejection is unexpected."""
    known: Mapping[str, list[str]] = _DATA["refusals"]
    return next((why for why, those in known.items() for each in those if re.search(each, refusal, re.DOTALL)), None)
