"""Resources that a spec refers to: made up where nobody has declared them."""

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
    rng = random.Random(key)  # noqa: S311  # to be repeated, not a secret
    return Maker(KINDS[kind], rng, f"{MARK}R{zlib.crc32(key.encode()):08X}N").spec()


class Resources:
    """What each reference points at: one resource of its kind, always the same for the same name.

    Attributes:
        texts: the hostile text for each tame one in those that were asked for.
    """

    def __init__(self) -> None:
        self.texts: dict[str, str] = {}

    def draft(self, asked: ResourceRef) -> Draft:
        """A resource."""
        found = _made_up(asked.kind, f"{asked.kind}/{asked.namespace}/{asked.name}")
        self.texts |= found.texts
        return found

    def resolved(self, spec: SnowflakeSpec, *, hostile: bool) -> SnowflakeSpec:
        """A spec with names beside its references, and values of Secrets, which are as hostile as the Secrets' names.

        Raises:
            InvalidName: two references contradict one another.
        """
        asked = find_references(spec, NAMESPACE)
        named = with_resolved_names(
            spec, {each.field: self._answer(resolve_reference(each, KINDS), hostile) for each in asked}
        )
        return _with_values(named)

    def targets(self, kind: Kind, spec: SnowflakeSpec, *, hostile: bool) -> tuple[Target, ...]:
        """What a spec stands for.

        Raises:
            InvalidName: two references contradict one another.
        """
        return tuple(
            kind.target_for(each) for each in self._answer(kind.resolve_names(spec, NAMESPACE, KINDS), hostile)
        )

    def _answer(self, computation: Generator[ResourceRef, SnowflakeSpec, T], hostile: bool) -> T:
        return answered(computation, lambda asked: self.draft(asked).hostile if hostile else self.draft(asked).tame)


def answered(
    computation: Generator[ResourceRef, SnowflakeSpec, T], spec_of: Callable[[ResourceRef], SnowflakeSpec]
) -> T:
    """What comes of a computation that asks for the specs of other resources."""
    try:
        asked = next(computation)
        while True:
            asked = computation.send(spec_of(asked))
    except StopIteration as done:
        result: T = done.value
        return result


def _with_values(model: M) -> M:
    """A spec, or a model in it, with values in place of its references to Secrets."""
    found: dict[str, Model] = {}
    for name, each in model:
        if isinstance(each, SecretKeyReference):
            found[name] = build_secret_input(each, each.name, uid=name)
        elif isinstance(each, Model):
            found[name] = _with_values(each)
    return model.model_copy(update=found)
