"""Generates the resources that a random spec references."""

from __future__ import annotations

import random
import zlib
from collections.abc import Callable, Generator
from functools import cache
from typing import TypeVar

from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.kinds.model import Model
from freehold.kinds.names import ResourceRef, resolve_reference
from freehold.kinds.property import Target
from freehold.kinds.references import find_references, with_resolved_names
from freehold.kinds.registry import KINDS
from freehold.kinds.secret_inputs import SecretKeyReference, build_secret_input
from tests.properties.specs import MARK, Draft, Maker

T = TypeVar("T")
M = TypeVar("M", bound=Model)
NAMESPACE = "default"


@cache
def _made_up(kind: str, key: str) -> Draft:
    rng = random.Random(key)  # noqa: S311  # not for cryptography
    return Maker(KINDS[kind], rng, f"{MARK}R{zlib.crc32(key.encode()):08X}N").spec()


class Resources:
    """Resolves each reference to a generated resource. The same name always yields the same resource.

    Attributes:
        strings: The hostile string for each placeholder in the resources resolved so far.
    """

    def __init__(self) -> None:
        self.texts: dict[str, str] = {}

    def draft(self, asked: ResourceRef) -> Draft:
        """Return the generated resource for a reference."""
        found = _made_up(asked.kind, f"{asked.kind}/{asked.namespace}/{asked.name}")
        self.texts |= found.texts
        return found

    def resolved(self, spec: SnowflakeSpec, *, hostile: bool) -> SnowflakeSpec:
        """Return the spec with its references and Secrets resolved. A Secret's value is its name, which may be hostile.

        Raises:
            InvalidName: Two references conflict.
        """
        asked = find_references(spec, NAMESPACE)
        named = with_resolved_names(
            spec, {each.field: self._answer(resolve_reference(each, KINDS), hostile) for each in asked}
        )
        return _with_values(named)

    def targets(self, kind: Kind, spec: SnowflakeSpec, *, hostile: bool) -> tuple[Target, ...]:
        """Return the objects or bindings that a spec manages.

        Raises:
            InvalidName: Two references conflict.
        """
        return tuple(
            kind.target_for(each) for each in self._answer(kind.resolve_names(spec, NAMESPACE, KINDS), hostile)
        )

    def _answer(self, computation: Generator[ResourceRef, SnowflakeSpec, T], hostile: bool) -> T:
        return answered(computation, lambda asked: self.draft(asked).hostile if hostile else self.draft(asked).tame)


def answered(
    computation: Generator[ResourceRef, SnowflakeSpec, T], spec_of: Callable[[ResourceRef], SnowflakeSpec]
) -> T:
    """Run a generator that requests the specs of other resources, and return its result."""
    try:
        asked = next(computation)
        while True:
            asked = computation.send(spec_of(asked))
    except StopIteration as done:
        result: T = done.value
        return result


def _with_values(model: M) -> M:
    """Return a copy of a spec or nested model with Secret references replaced by values."""
    found: dict[str, Model] = {}
    for name, each in model:
        if isinstance(each, SecretKeyReference):
            found[name] = build_secret_input(each, each.name, uid=name)
        elif isinstance(each, Model):
            found[name] = _with_values(each)
    return model.model_copy(update=found)
