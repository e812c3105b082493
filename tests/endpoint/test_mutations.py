"""Mutation test: changing one token of a statement must cause an error or a different result.

This shows that the emulator reads every token. Each mutant runs without the driver, in a transaction that is rolled
back. It runs in the states before and after the original statement, because IF EXISTS and OR REPLACE only matter in the
second.
"""

import re
import zlib
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field

import pytest

from freehold_devstack.snowflake.catalog import RecordChange
from freehold_devstack.snowflake.effects import format_effects
from freehold_devstack.snowflake.errors import SqlError
from freehold_devstack.snowflake.statements import execute
from freehold_devstack.snowflake.tokens import Token, TokenKind, tokenize
from tests.endpoint.bench import Bench, load
from tests.harness.memory import copied

LEAST_KILLED = 0.95
MUTANTS_PER_STATEMENT = 24

_GENERATED = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")


# --- Mutants ---


def _misspelt(token: Token) -> str:
    match token.kind:
        case TokenKind.WORD | TokenKind.NUMBER:
            return token.text + token.text[-1]
        case TokenKind.STRING | TokenKind.QUOTED:
            return (
                token.text[:-2] + "zq" + token.text[-2:]
                if token.text.startswith("$$")
                else token.text[:-1] + "zq" + token.text[-1]
            )
        case _:
            return "%" if token.text != "%" else "="


def _retyped(token: Token) -> str:
    match token.kind:
        case TokenKind.WORD:
            return f"'{token.text}'"
        case TokenKind.NUMBER:
            return f'"{token.text}"'
        case TokenKind.STRING | TokenKind.QUOTED:
            return "7"
        case _:
            return "x"


def _mutants(sql: str) -> Iterator[tuple[str, str]]:
    """Yield (mutation, statement) for every single-token change of a statement."""
    tokens = tokenize(sql)[:-1]
    texts = [token.text for token in tokens]
    for index, token in enumerate(tokens):
        yield "drop", " ".join(texts[:index] + texts[index + 1 :])
        yield "duplicate", " ".join(texts[: index + 1] + texts[index:])
        yield "misspell", " ".join([*texts[:index], _misspelt(token), *texts[index + 1 :]])
        yield "retype", " ".join([*texts[:index], _retyped(token), *texts[index + 1 :]])
        if index and texts[index] != texts[index - 1]:
            yield "reorder", " ".join([*texts[: index - 1], texts[index], texts[index - 1], *texts[index + 1 :]])


def _plain(sql: str) -> str:
    """Return the statement with the same spacing as its mutants."""
    return " ".join(token.text for token in tokenize(sql)[:-1])


# --- Outcomes ---


def _observed(bench: Bench, *statements: str) -> list[object]:
    """Dry-run statements in order. Return for each its error, or its result, effects and session state."""
    session = vars(copied(bench.session))
    with bench.engine.context(bench.session).catalog.dry_run() as changes, ExitStack() as undo:
        outcomes = [_outcome(bench, sql, changes, undo) for sql in statements]
    vars(bench.session).update(session)
    return outcomes


def _outcome(bench: Bench, sql: str, changes: list[RecordChange], undo: ExitStack) -> object:
    context, done = bench.engine.context(bench.session), len(changes)
    try:
        result = execute(sql, context)
    except SqlError as error:
        return (error.code, error.message)
    # A failover also changes other accounts, which this account's dry run does not roll back.
    for account, made in context.peer_changes.items():
        for change in made:
            undo.callback(context.peers[account].apply, RecordChange(change.after, change.before))
    shown = [column.name for column in result.columns], result.rows, format_effects(changes[done:], context.catalog)
    return _GENERATED.sub("", repr((shown, bench.session)))


# --- Test ---


@dataclass
class _Tally:
    tried: int = 0
    survivors: list[str] = field(default_factory=list)

    def try_mutants(self, bench: Bench, sql: str) -> None:
        """Run a deterministic sample of the mutants of a valid statement."""
        plain = " ".join(token.text for token in tokenize(sql)[:-1])
        first, again = _observed(bench, plain, plain)
        mutants = [mutant for mutant in _mutants(sql) if mutant[1] != plain]
        mutants.sort(key=lambda mutant: zlib.crc32(mutant[1].encode()))
        for what, mutant in mutants[:MUTANTS_PER_STATEMENT]:
            self.tried += 1
            if _observed(bench, mutant) == [first] and _observed(bench, plain, mutant) == [first, again]:
                self.survivors.append(f"{what}: {plain}\n  -> {mutant}")


@pytest.mark.parametrize("file", sorted({case.file for case in load()}))
def test_changed_token_is_rejected_or_changes_the_effect(file: str) -> None:
    tally, seen = _Tally(), set[str]()
    for case in (case for case in load() if case.file == file):
        bench = Bench(case)
        for step in case.steps:
            bench.prepare(step)
            if "error" in step:
                continue
            if step["sql"] not in seen:
                seen.add(step["sql"])
                tally.try_mutants(bench, step["sql"])
            bench.run(step)
    killed = 1 - len(tally.survivors) / max(tally.tried, 1)
    assert killed >= LEAST_KILLED, f"{killed:.1%} of {tally.tried} mutants:\n" + "\n".join(tally.survivors)
