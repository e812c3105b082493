"""SQL injection checks for the statements that a pair of specs generates."""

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
    """Runs injection checks and counts their results.

    Attributes:
        cases: Distinct statements per pair that contain hostile strings of the spec itself.
        statements: All checked statements, including those that contain only names of referenced objects.
        pairs: Pairs of valid specs.
        skipped: Seeds for which no valid pair was found.
        failures: A message for each failure.
    """

    cases: int = 0
    statements: int = 0
    pairs: int = 0
    without: int = 0
    failures: list[str] = field(default_factory=list)

    def check(self, kind: Kind, seed: str, *, draws: int = 1) -> None:
        """Generate and check one pair of specs. The same arguments produce the same pair.

        Args:
            draws: Number of times to draw the hostile strings.
        """
        maker, resources = Maker(kind, random.Random(seed)), Resources()  # noqa: S311  # not for cryptography
        drafts: tuple[Draft, ...] = ()
        try:
            first = maker.spec()
            drafts = first, maker.changed(first)
            tame = list(_statements(kind, first.tame, drafts[1].tame, resources, hostile=False))
            self.pairs += 1
            seen: set[str] = set()
            for draw in range(draws):
                # A hostile string may be an invalid name even though its placeholder is valid.
                with suppress(NoSuch, InvalidName):
                    drafts = maker.redrawn(*drafts) if draw else drafts
                    self._compare(tame, drafts, resources, seen)
        except (NoSuch, InvalidName):  # InvalidName means that references conflict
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
    # Two targets are enough, because the statements for all privileges contain the same names.
    for target in resources.targets(kind, old, hostile=hostile)[:2]:
        yield planning.build_create(kind, target, old)
        yield from changes.around(kind, target)
        yield from changes.update(kind, target, old, new)
