"""What is there before a life begins: the samples that others refer to, each with a twin of a hostile name."""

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
"""A spec as a manifest has it."""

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
    """What the sample of a kind says of its object."""
    return {name: value for name, value in samples.sample(kind)["spec"].items() if name not in COMMON}


@cache
def declared(kind: str) -> Mapping[str, Tree]:
    """The resources of a kind that may be referred to, by name; the sample is the first."""
    spec = sample(kind)
    twin = _patched(spec, {"name": spec["name"] + _TWIN, **_DATA["twins"].get(kind, {})})
    return {samples.sample(kind)["metadata"]["name"]: spec, "twin": twin}


def beginnings(kind: str, wanted: Sequence[str]) -> list[Tree]:
    """The specs that are edited into first ones: those with the last of the wanted fields, if any has it."""
    found = [_patched(sample(kind), each) for each in _DATA["beginnings"].get(kind, [{}])]
    return [each for each in found if each.keys() & {wanted[-1], f"{wanted[-1]}Ref"}] or found


def _patched(tree: Tree, patch: Tree) -> Tree:
    return {name: value for name, value in {**tree, **patch}.items() if value is not None}


def names(kind: Kind, spec: SnowflakeSpec) -> Sequence[object]:
    """What a spec stands for.

    Raises:
        InvalidName: there can't be such a thing.
    """
    return answered(kind.resolve_names(spec, "", KINDS), lambda asked: _spec(asked.kind, asked.name))


@cache
def _spec(kind: str, name: str) -> SnowflakeSpec:
    return KINDS[kind].spec.model_validate(declared(kind)[name])


def resolved(kind: Kind, spec: SnowflakeSpec) -> SnowflakeSpec:
    """A spec with names in place of its references."""
    named = with_resolved_names(spec, {each.field: parts(each.kind, each.name) for each in find_references(spec, "")})
    return named.model_copy(update={each.attribute: None for each in kind.fields if each.property.reference})


@cache
def securables() -> Sequence[tuple[str, tuple[str, ...]]]:
    """Type and stored name of each object that is declared."""
    kinds = (KINDS[each] for each in referred_kinds())
    return [(kind.securable or kind.object_type, parts(kind.name, it)) for kind in kinds for it in declared(kind.name)]


@cache
def parts(kind: str, name: str) -> tuple[str, ...]:
    """The stored name of what one of these stands for, outermost part first."""
    return (*samples.container(KINDS[kind]), declared(kind)[name]["name"])


def referred_kinds() -> list[str]:
    """The kinds that any spec may refer to."""
    return sorted({found for kind in KINDS for found in _referred(spec_node(kind))})


def _referred(node: Node) -> Iterator[str]:
    if node.referring and node.referring.reference:
        yield node.referring.reference
    for each in (node.item,) if node.item else node.fields.values():
        yield from _referred(each)


@cache
def values(kind: str, path: str) -> Sequence[Any] | None:
    """What fits into a place; None where all does that its declaration lets pass."""
    return next((found for end, found in _DATA["values"].items() if f".{kind}.{path}".endswith(f".{end}")), None)


def remedy(trouble: str) -> str | None:
    """The statement of somebody else that an object waits for."""
    return next((statement for words, statement in _DATA["remedies"].items() if words in trouble), None)


def may_differ(difference: str) -> bool:
    """Whether it is right that an object with a past differs so from a new one."""
    return any(re.search(each, difference) for each in _DATA["differences"])


def excuse(refusal: str) -> str | None:
    """Why it is right that a valid spec was refused so; None where it isn't."""
    known: Mapping[str, list[str]] = _DATA["refusals"]
    return next((why for why, those in known.items() for each in those if re.search(each, refusal, re.DOTALL)), None)
