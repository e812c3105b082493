"""The full lifecycle of one resource: create, update, remove optional fields and delete."""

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
"""Generous timeout. No step of a lifecycle waits for anything."""

Seen = dict[Target, dict[str, Any]]
"""Observed field values of each object or binding."""


class Refused(Exception):
    """A valid spec was rejected in the test environment for a known reason."""


@dataclass
class Record:
    """Runs lifecycles and counts their results.

    Attributes:
        completed: Number of lifecycles that ran to the end.
        rejected: Number of lifecycles that ended early, by expected reason.
        fields: Pairs of action (`set`, `changed` or `removed`) and field that completed lifecycles covered.
        failures: A message for each failure.
    """

    whole: int = 0
    refused: Counter[str] = field(default_factory=Counter)
    fields: set[tuple[str, str]] = field(default_factory=set)
    failures: list[str] = field(default_factory=list)

    async def live(self, world: World, kind: Kind, seed: str, wanted: Sequence[str]) -> None:
        """Generate and run one lifecycle. The same arguments produce the same specs.

        Args:
            wanted: Fields to cover. The last one has priority.
        """
        life, editor = Life(world, kind), Editor(kind, random.Random(seed))  # noqa: S311  # not for cryptography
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
    """The lifecycle of one resource.

    Attributes:
        history: The specs so far, each followed by the statements that it caused.
    """

    def __init__(self, world: World, kind: Kind) -> None:
        self.story: list[str] = []
        self._world, self._kind, self._key = world, kind, Key(kind.name, NAMESPACE, "living")
        self._observed = [each for each in kind.fields if each.property.managed and each.property.observe]
        self._looks = 0

    async def run(self, first: Tree, second: Tree, last: Tree) -> set[tuple[str, str]]:
        """Run the lifecycle and return the pairs of action and field that it covered.

        Args:
            first: The spec to create the object with.
            second: The spec to update it to.
            last: The second spec with fewer fields.

        Raises:
            ExpectedRejection: The lifecycle ended early for a known reason.
            AssertionError: A property is violated.
        """
        self._world.reset()
        born = await self._bring_about(first)
        assert self._world.written or not born, "nothing was sent"
        # A field that is never read would compare equal to any value.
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
        """Assert that one reconcile applies the spec and that the next one changes nothing."""
        self.story.append(f"spec: {tree}")
        await self._apply(tree)
        await self._rest(tree)
        resource = self._world.get(self._key)
        assert resource
        check_exports(self._kind, resource)
        return await self._seen()

    async def _reduce(self, tree: Tree, before: Seen) -> Seen:
        """Assert that removed fields without a reset form keep their values, and that removed fields become unmanaged."""
        accounts = self._world.accounts
        full = accounts.saved()
        seen = await self._bring_about(tree)
        kept = [each for each in self._observed if self._is_kept(each, tree)]
        self._require_same(kept, seen, before, "before its removal")
        # A property derived from several fields stays managed while any of them is set. Restoring another would be
        # drift.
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
        """Delete the resource and assert that nothing it ever managed remains."""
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
        """Assert that ALTERs and resets produce the same object as CREATE. This check is independent of Freehold's
        diff.
        """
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
        """Assert that a reconcile only reads and reports no problem."""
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
        # A grant on ALL objects of a type is visible only as grants on the individual objects.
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
