"""Long run of the property tests: `python -m tests.properties --cases 1000000 --seed 7`. It ends with a JSON summary.

In each round, every kind runs one lifecycle and has pairs of specs filled with hostile strings. A case is one statement
that contains such strings. Lifecycles are counted separately.
"""

from __future__ import annotations

import argparse
import asyncio
import gc
import json
import sys
import time
from collections import Counter
from collections.abc import Sequence

from freehold.kinds.kind import Kind
from freehold.kinds.registry import KINDS
from tests.properties.cases import Tally
from tests.properties.lives import Record
from tests.properties.schemas import spec_node
from tests.properties.utilities import live_statements
from tests.properties.world import World

_PAIRS, _DRAWS = 8, 8
"""Spec pairs per kind and round, and draws of hostile strings per pair."""
_IDLE_ROUNDS = 20
"""Consecutive rounds without a new case after which the run stops."""


async def _run(kinds: Sequence[Kind], seed: str, cases: int, first: int) -> bool:
    world, tally, records = World(), Tally(), {kind.name: Record() for kind in kinds}
    await world.furnish()
    gc.freeze()
    number, fruitful, failures = first, first, 0
    while tally.cases < cases and number - fruitful < _IDLE_ROUNDS:
        before = tally.cases
        for kind in kinds:
            record, fields = records[kind.name], list(spec_node(kind.name).fields)
            await record.live(world, kind, f"{seed}/{kind.name}/{number}", [fields[number % len(fields)]])
            for pair in range(_PAIRS):
                tally.check(kind, f"{seed}/{kind.name}/{number}/{pair}", draws=_DRAWS)
            for each in (*record.failures, *tally.failures):
                failures += 1
                _say(f"{each}\nagain: --seed {seed} --kind {kind.name} --round {number} --cases 1\n")
            record.failures, tally.failures = [], []
        try:
            await live_statements(world, f"{seed}/{number}")
        except AssertionError as error:
            failures += 1
            _say(f"SQLStatement: {error}\nagain: --seed {seed} --round {number} --cases 1\n")
        number += 1
        fruitful = number if tally.cases > before else fruitful
        if tally.cases * 20 // cases > before * 20 // cases:
            _say(f"{tally.cases:,} of {cases:,} cases\n")
    whole = [each.whole for each in records.values()]
    figures = {
        "seed": seed,
        "cases": tally.cases,
        "statements": tally.statements,
        "pairsOfSpecs": tally.pairs,
        "wholeLives": sum(whole),
        "fewestOfAKind": min(whole),
        "refusedLives": sum((each.refused for each in records.values()), Counter[str]()),
        "failures": failures,
        "processorSeconds": round(time.process_time()),
    }
    _say(json.dumps(figures))
    return not failures and tally.cases >= cases and min(whole) >= (number - first) // 10


def _say(text: str) -> None:
    sys.stdout.write(f"{text}\n")
    sys.stdout.flush()


def main() -> int:
    """Run the rounds. Return 1 on any failure, or if less than a tenth of a kind's lifecycles complete."""
    parser = argparse.ArgumentParser(prog="python -m tests.properties", description=__doc__)
    parser.add_argument("--cases", type=int, default=1_000_000, help="after how many no further round begins")
    parser.add_argument("--seed", default="0")
    parser.add_argument("--kind", action="append", choices=KINDS, metavar="KIND", help="all by default")
    parser.add_argument("--round", type=int, default=0, help="the one to begin with")
    given = parser.parse_args()
    kinds = [KINDS[name] for name in given.kind or KINDS]
    return 0 if asyncio.run(_run(kinds, given.seed, given.cases, given.round)) else 1


if __name__ == "__main__":
    sys.exit(main())
