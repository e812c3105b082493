"""Tests that the statements for any valid spec of any kind parse as intended."""

from __future__ import annotations

import random
from collections import Counter
from contextlib import suppress
from functools import cache

import pytest
from pydantic import ValidationError

from freehold.kinds.kind import Kind
from freehold.kinds.registry import KINDS
from freehold.sql import identifier, join, keywords, literal
from freehold.validation import validate_spec
from tests.properties import cases, reading
from tests.properties.schemas import spec_node
from tests.properties.specs import Draft, Maker, NoSuch

PAIRS = 12


@cache
def _drafts(kind: str) -> list[Draft]:
    drafts = []
    for number in range(PAIRS):
        with suppress(NoSuch):
            drafts.append(Maker(KINDS[kind], random.Random(number)).spec())  # noqa: S311  # not for cryptography
    return drafts


@pytest.mark.parametrize("kind", KINDS.values(), ids=lambda kind: kind.name)
def test_hostile_strings_do_not_change_statement_structure(kind: Kind) -> None:
    tally = cases.Tally()
    for number in range(40 * PAIRS):
        if tally.pairs < PAIRS or tally.cases < PAIRS:
            tally.check(kind, f"{kind.name}/{number}", draws=2)
    assert not tally.failures, "\n\n".join(tally.failures[:5])
    assert min(tally.pairs, tally.cases) >= PAIRS, f"chance finds too few valid specs with texts: {tally}"


@pytest.mark.parametrize("kind", KINDS.values(), ids=lambda kind: kind.name)
def test_generator_sets_fields_of_every_kind(kind: Kind) -> None:
    drafts = _drafts(kind.name)
    assert drafts
    set_ = Counter(field for draft in drafts for field in draft.tree)
    fields = spec_node(kind.name).fields
    assert len(set_) >= min(len(fields), 2), f"only {sorted(set_)} of {sorted(fields)}"


@pytest.mark.parametrize("kind", KINDS.values(), ids=lambda kind: kind.name)
def test_nul_is_rejected_in_every_name_and_string(kind: Kind) -> None:
    for draft in _drafts(kind.name):
        for tame in (each for each in draft.texts if each in repr(draft.tree)):
            with suppress(ValidationError):
                assert validate_spec(kind, Draft(kind, draft.tree, {tame: "a\0b"}).hostile), f"{tame} of {draft.tree}"


def test_string_that_escapes_its_quotes_is_detected() -> None:
    tame = join((keywords("DROP ROLE"), identifier("QXA0000Z")))
    broken = keywords('DROP ROLE "x" CASCADE')
    with pytest.raises(reading.Misread):
        reading.compare(tame, broken, {"QXA0000Z": 'x" CASCADE'})


def test_user_quoted_name_matches_without_its_quotes() -> None:
    tame, hostile = (join((keywords("DROP WAREHOUSE"), identifier(name))) for name in ("QXA0000Z", 'a"b'))
    reading.compare(tame, hostile, {"QXA0000Z": '"a""b"'})


def test_string_that_loses_a_character_is_detected() -> None:
    tame = join((keywords('COMMENT ON ROLE "R" IS'), literal("QXA0000Z")))
    lost = keywords(r"""COMMENT ON ROLE "R" IS 'a\'""" + "'")
    with pytest.raises(reading.Misread):
        reading.compare(tame, lost, {"QXA0000Z": "a\\"})
