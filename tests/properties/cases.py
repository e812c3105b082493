"""Hostile texts in the statements that follow from two specs of an object."""

from __future__ import annotations

import random
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field

from freehold import planning
from freehold.identifiers import InvalidName
from freehold.kinds.common import SnowflakeSpec
from freehold.kinds.kind import Kind
from freehold.sql import Sql
from tests.properties import changes, reading
from tests.properties.parents import Resources
from tests.properties.specs import OWN, Draft, Maker, NoSuch


@dataclass
class Tally:
    """What came of hostile texts.

    Attributes:
        cases: statements with texts that were drawn for their own spec, each counted once for a pair of specs.
        statements: all that were checked: also those with no texts but the names of what they refer to.
        pairs: of valid specs that they follow from.
        without: how often chance has found no such pair.
        failures: what people need to know of those that failed.
    """

    cases: int = 0
    statements: int = 0
    pairs: int = 0
    without: int = 0
    failures: list[str] = field(default_factory=list)

    def check(self, kind: Kind, seed: str, *, draws: int = 1) -> None:
        """Add a pair of specs, the same one for the same arguments.

        Args:
            kind: of both.
            seed: of all that is left to chance.
            draws: how often their texts are drawn.
        """
        maker, resources = Maker(kind, random.Random(seed)), Resources()  # noqa: S311  # to be repeated, not a secret
        drafts: tuple[Draft, ...] = ()
        try:
            first = maker.spec()
            drafts = first, maker.changed(first)
            tame = list(_statements(kind, first.tame, drafts[1].tame, resources, hostile=False))
            self.pairs += 1
            seen: set[str] = set()
            for draw in range(draws):
                # A hostile text may be no name where the tame one is.
                with suppress(NoSuch, InvalidName):
                    drafts = maker.redrawn(*drafts) if draw else drafts
                    self._compare(tame, drafts, resources, seen)
        except (NoSuch, InvalidName):  # the latter of references that contradict one another
            self.without += 1
        except Exception as error:
            specs = (repr(each.hostile.model_dump(by_alias=True, exclude_unset=True)) for each in drafts)
            self.failures.append("\n".join((f"{kind.name}, texts {seed}: {error!r}", *specs)))

    def _compare(self, tame: list[Sql], drafts: tuple[Draft, ...], resources: Resources, seen: set[str]) -> None:
        old, new = drafts
        hostile = list(_statements(old.kind, old.hostile, new.hostile, resources, hostile=True))
        texts = {**new.texts, **resources.texts}
        for one, other in zip(tame, hostile, strict=True):
            if other.text not in seen:
                seen.add(other.text)
                reading.compare(one, other, texts)
                self.statements += 1
                self.cases += OWN in one.text


def _statements(
    kind: Kind, old: SnowflakeSpec, new: SnowflakeSpec, resources: Resources, *, hostile: bool
) -> Iterator[Sql]:
    old, new = resources.resolved(old, hostile=hostile), resources.resolved(new, hostile=hostile)
    # A hundred privileges have the same names in their statements as two.
    for target in resources.targets(kind, old, hostile=hostile)[:2]:
        yield planning.build_create(kind, target, old)
        yield from changes.around(kind, target)
        yield from changes.update(kind, target, old, new)
