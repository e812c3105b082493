"""The whole life of one resource: created, changed, reduced to what it must say, deleted."""

from __future__ import annotations

import asyncio
import random
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import product
from typing import Any

from freehold import bulk
from freehold.kinds.kind import Kind
from freehold.kinds.property import Target
from freehold.kinds.spec_fields import SpecField
from freehold.kube.objects import Key
from freehold.lifecycle.wishes import RECONCILE_NOW
from freehold.observation import UNKNOWN
from tests.model.account import OURS
from tests.properties import surroundings
from tests.properties.edits import Editor
from tests.properties.surroundings import Tree
from tests.properties.utilities import check_exports
from tests.properties.world import NAMESPACE, World

_HANGS_AFTER = 30
"""Seconds; nothing in a life waits for anything."""

Seen = dict[Target, dict[str, Any]]
"""The live values of each object or slot, by field."""


class Refused(Exception):
    """A valid spec doesn't fit in with its surroundings, for a known reason."""


@dataclass
class Record:
    """What came of lives.

    Attributes:
        whole: how many were lived to their end.
        refused: how many ended early, by why that was right.
        fields: (`set`, `changed` or `removed`, field) of all that happened in whole ones.
        failures: what people need to know of those that failed.
    """

    whole: int = 0
    refused: Counter[str] = field(default_factory=Counter)
    fields: set[tuple[str, str]] = field(default_factory=set)
    failures: list[str] = field(default_factory=list)

    async def live(self, world: World, kind: Kind, seed: str, wanted: Sequence[str]) -> None:
        """Add a life, the same one for the same arguments.

        Args:
            world: where it is lived.
            kind: of the resource.
            seed: of its specs.
            wanted: fields that are to take part, the last one above all.
        """
        life, editor = Life(world, kind), Editor(kind, random.Random(seed))  # noqa: S311  # no secret
        try:
            first = editor.first(wanted)
            second = editor.second(first, wanted)
            async with asyncio.timeout(_HANGS_AFTER):
                self.fields |= await life.run(first, second, editor.reduced(second, wanted))
        except Refused as refusal:
            self.refused[str(refusal)] += 1
        except Exception as error:
            self.failures.append("\n".join((f"{kind.name}, life {seed}: {error!r}", *life.story)))
        else:
            self.whole += 1


class Life:
    """One resource of a kind.

    Attributes:
        story: its specs so far, each with the statements that followed.
    """

    def __init__(self, world: World, kind: Kind) -> None:
        self.story: list[str] = []
        self._world, self._kind, self._key = world, kind, Key(kind.name, NAMESPACE, "living")
        self._observed = [each for each in kind.fields if each.property.managed and each.property.observe]
        self._looks = 0

    async def run(self, first: Tree, second: Tree, last: Tree) -> set[tuple[str, str]]:
        """Live, and tell what has happened to which field.

        Args:
            first: the spec that it is created with.
            second: the one that it is changed to.
            last: the same with fewer fields.

        Raises:
            Refused: it ends early.
            AssertionError: a property doesn't hold.
        """
        self._world.reset()
        born = await self._bring_about(first)
        assert self._world.written or not born, "nothing was sent"
        # What isn't read is equal to anything.
        unread = {f"{self._kind.name}.{name}" for each in born.values() for name in first if each.get(name) is UNKNOWN}
        assert unread <= surroundings.UNTOLD, f"never compared: {unread - surroundings.UNTOLD}"
        full = await self._bring_about(second) if second != first else born
        await self._rest(second, deep=False)
        left = await self._reduce(last, full) if last != second else full
        await self._delete(last, [*born, *full, *left])
        if last != first:
            await self._compare_with_new(last, left)
        return {
            *(("set", name) for name in (*first, *second)),
            *(("changed", name) for name in second if second[name] != first.get(name)),
            *(("removed", name) for name in (*first, *second) if name not in last),
        }

    async def _bring_about(self, tree: Tree) -> Seen:
        """One pass makes the object as a spec says, and the next finds nothing to do."""
        self.story.append(f"spec: {tree}")
        await self._apply(tree)
        await self._rest(tree)
        resource = self._world.get(self._key)
        assert resource
        check_exports(self._kind, resource)
        return await self._seen()

    async def _reduce(self, tree: Tree, before: Seen) -> Seen:
        """Fields that leave a spec keep their values if they have no reset form; then they are anybody's to set."""
        accounts = self._world.accounts
        full = accounts.saved()
        seen = await self._bring_about(tree)
        kept = [each for each in self._observed if self._is_kept(each, tree)]
        self._require_same(kept, seen, before, "before its removal")
        # A property that several fields make up stays managed with any of them: to set another again would be drift.
        spec = self._kind.spec.model_validate(tree)
        joint = [each.name for each in self._observed if each.property.derived and each.value(spec) is not None]
        if any(seen[target][name] != before[target][name] for target, name in product(seen, joint)):
            return seen
        reduced = accounts.saved()
        self.story.append("somebody sets again what was removed")
        accounts.restore(full)
        await self._rest(tree)
        accounts.restore(reduced)
        return seen

    async def _delete(self, tree: Tree, targets: list[Target]) -> None:
        """Nothing stays of what the resource has ever stood for."""
        world, filling = self._world, self._kind.filling
        self.story.append("deleted")
        await self._apply(tree, deletionTimestamp="2026-11-30T13:00:00Z")
        assert world.get(self._key) is None, "the resource stays"
        assert not world.claimed(self._kind), "a claim stays"
        for target in dict.fromkeys(targets):
            if seen := await world.look(self._kind, target):
                assert filling, "the object stays"
                assert target.binding
                assert filling.empty(filling.named(target.binding, seen.row), False) is None, f"{target} stays"
                if self._kind.reverts_on_delete(self._kind.spec.model_validate(tree)):
                    assert filling.free(seen.row, OURS), f"{target} hasn't returned"

    async def _compare_with_new(self, tree: Tree, seen: Seen) -> None:
        """ALTERs and reset forms lead where CREATE does: the one judge of them that isn't our own comparison."""
        self._world.reset()
        self.story.append("made anew")
        await self._apply(tree)
        new = await self._seen()
        self._require_same(
            [each for each in self._observed if not self._is_kept(each, tree)], seen, new, "in a new object"
        )

    def _is_kept(self, each: SpecField, tree: Tree) -> bool:
        return each.property.reset.keep and each.name not in tree

    async def _apply(self, tree: Tree, **metadata: Any) -> None:
        trouble, _ = await self._pass(tree, **metadata)
        if remedy := surroundings.remedy(trouble):
            (target,) = self._world.claimed(self._kind)
            self._world.accounts.run(remedy.format(name=target.name.text))
            trouble, _ = await self._pass(tree, **metadata)
        if trouble and (why := surroundings.excuse(f"{self._kind.name} {trouble} in {tree}")):
            raise Refused(why)
        assert not trouble, trouble

    async def _rest(self, tree: Tree, *, deep: bool = True) -> None:
        """A pass finds all well, and only reads."""
        self._looks += deep
        trouble, written = await self._pass(tree, annotations={RECONCILE_NOW: str(self._looks)})
        assert not written, f"sent at rest: {written}"
        assert not trouble, f"at rest: {trouble}"

    async def _pass(self, tree: Tree, **metadata: Any) -> tuple[str, list[str]]:
        before = len(self._world.written)
        trouble = await self._world.apply(self._key, tree, **metadata)
        written = self._world.written[before:]
        self.story += [f"  {each!r}" for each in written]
        return trouble, written

    async def _seen(self) -> Seen:
        found, claimed = {}, self._world.claimed(self._kind)
        assert claimed, "nothing is claimed"
        # A grant on all objects of a type is seen in those on each of them.
        for target in (each for each in claimed if not (each.binding and bulk.parse_bulk_grant(each.binding))):
            seen = await self._world.look(self._kind, target)
            assert seen, f"{target} isn't there"
            found[target] = {each.name: each.property.read(seen) for each in self._observed}
        return found

    def _require_same(self, fields: list[SpecField], seen: Seen, other: Seen, where: str) -> None:
        assert seen.keys() == other.keys(), f"something else is claimed {where}"
        for target, name in product(seen, (each.name for each in fields)):
            if seen[target][name] != other[target][name]:
                difference = f"{self._kind.name}.{name} is {seen[target][name]}, {where} {other[target][name]}"
                assert surroundings.may_differ(difference), difference
