"""The searchOptimization field of a table: search methods and their target columns."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from freehold.base import sql
from freehold.base.identifiers import needs_quotes, quote
from freehold.base.sql import Sql
from freehold.snowflake.kinds.tables import _columns
from freehold.snowflake.model.codecs import Codec
from freehold.snowflake.model.observation import UNKNOWN, Observation
from freehold.snowflake.model.property import Target
from freehold.snowflake.sql import lexer

DETAIL = "search_optimization"
"""Key of the search optimization query among a table's detail queries."""

_METHOD = re.compile(r"\s*(EQUALITY|SUBSTRING|GEO|FULL_TEXT)\s*\((.*)\)\s*", re.IGNORECASE | re.DOTALL)


def describe(target: Target) -> Sql:
    """Build the query that lists a table's search methods and targets."""
    return sql.sql("DESCRIBE SEARCH OPTIMIZATION ON {name}", name=target.name)


def check(text: str) -> None:
    """Raise InvalidBody unless the entry is METHOD(target). `*` is rejected, because Snowflake expands it."""
    match = _METHOD.fullmatch(text)
    if match is None:
        raise lexer.InvalidBody("must be EQUALITY, SUBSTRING, GEO or FULL_TEXT of one column, such as EQUALITY(ID)")
    lexer.check_expression(match[2])
    if match[2].strip() == "*":
        raise lexer.InvalidBody("* is not supported, because Snowflake expands it; list each column")


class SearchTargetsCodec(Codec):
    """Codec for a set of METHOD(target) entries in any spelling. An empty list means the whole table."""

    def canonical(self, value: Iterable[str]) -> frozenset[str]:
        return frozenset(_normalize(each) for each in value)

    def read(self, raw: object) -> object:
        return raw

    def matches(self, desired: object, observed: object) -> bool:
        return desired == observed if desired else bool(observed)

    def parts(self, value: Sequence[str], /) -> Iterable[tuple[str, bool]]:
        # DESCRIBE lists columns for the whole table too, so track whether the spec listed specific targets.
        return [("listed", True)] if value else []


def _normalize(text: str) -> str:
    return "".join(lexer.canonical_tokens(text))


def observe(observation: Observation) -> object:
    """Observe the entries that DESCRIBE SEARCH OPTIMIZATION lists."""
    rows = (observation.details or {}).get(DETAIL)
    if rows is None:
        return UNKNOWN
    # Snowflake may omit required quotes. Restore them, because these entries are used in DROP statements.
    names = (str(row["name"]) for row in (observation.details or {}).get(_columns.DETAIL, ()))
    quoted = {name: quote(name) for name in names if needs_quotes(name)}
    return frozenset(_normalize(f"{row['method']}({quoted.get(str(row['target']), row['target'])})") for row in rows)


def alter(target: Target, desired: Sequence[str] | None, observed: object) -> Sequence[Sql]:
    """Add missing entries, then drop extra entries."""
    current = observed if isinstance(observed, frozenset) else frozenset[str]()
    if not desired:
        verbs = {"DROP": bool(current), "ADD": desired is not None}
        return tuple(
            target.alter(sql.keywords(f"{verb} SEARCH OPTIMIZATION")) for verb, needed in verbs.items() if needed
        )
    entries = {_normalize(each): each for each in desired}
    missing = [text for normalized, text in entries.items() if normalized not in current]
    extra = sorted(current - entries.keys())
    return tuple(
        target.alter(
            sql.sql(
                "{verb} SEARCH OPTIMIZATION ON {targets}",
                verb=sql.keywords(verb),
                targets=sql.join(map(lexer.to_sql, items), ", "),
            )
        )
        for verb, items in (("ADD", missing), ("DROP", extra))
        if items
    )
