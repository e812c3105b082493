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

from freehold.kube.memory import deep_copy
from freehold_devstack.snowflake.catalog.effects import format_effects
from freehold_devstack.snowflake.catalog.store import RecordChange
from freehold_devstack.snowflake.engine.dispatch import execute
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind, tokenize
from tests.devstack.snowflake.sql_cases import CaseRunner, load_cases

MIN_KILL_RATIO = 0.95
MUTANTS_PER_STATEMENT = 24

_UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")


# --- Mutants ---


def _misspell(token: Token) -> str:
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


def _change_token_kind(token: Token) -> str:
    match token.kind:
        case TokenKind.WORD:
            return f"'{token.text}'"
        case TokenKind.NUMBER:
            return f'"{token.text}"'
        case TokenKind.STRING | TokenKind.QUOTED:
            return "7"
        case _:
            return "x"


def _tokens(sql: str) -> list[Token]:
    """Return the tokens of a statement. An unquoted stage location is one token, because a space would end it."""
    tokens: list[Token] = []
    for token in tokenize(sql)[:-1]:
        if tokens and tokens[-1].text.startswith("@") and token.start == tokens[-1].start + len(tokens[-1].text):
            tokens[-1] = tokens[-1]._replace(kind=TokenKind.WORD, text=tokens[-1].text + token.text)
        else:
            tokens.append(token)
    return tokens


def _mutants(sql: str) -> Iterator[tuple[str, str]]:
    """Yield (mutation, statement) for every single-token change of a statement."""
    tokens = _tokens(sql)
    texts = [token.text for token in tokens]
    for index, token in enumerate(tokens):
        yield "drop", " ".join(texts[:index] + texts[index + 1 :])
        yield "duplicate", " ".join(texts[: index + 1] + texts[index:])
        yield "misspell", " ".join([*texts[:index], _misspell(token), *texts[index + 1 :]])
        yield "retype", " ".join([*texts[:index], _change_token_kind(token), *texts[index + 1 :]])
        if index and texts[index] != texts[index - 1]:
            yield "reorder", " ".join([*texts[: index - 1], texts[index], texts[index - 1], *texts[index + 1 :]])


def _normalize_spacing(sql: str) -> str:
    """Return the statement with the same spacing as its mutants."""
    return " ".join(token.text for token in _tokens(sql))


# --- Outcomes ---


def _dry_run(runner: CaseRunner, *statements: str) -> list[object]:
    """Dry-run statements in order. Return for each its error, or its result, effects and session state."""
    session = vars(deep_copy(runner.session))
    with runner.engine.context(runner.session).catalog.dry_run() as changes, ExitStack() as undo:
        outcomes = [_outcome(runner, sql, changes, undo) for sql in statements]
    vars(runner.session).update(session)
    return outcomes


def _outcome(runner: CaseRunner, sql: str, changes: list[RecordChange], undo: ExitStack) -> object:
    context, done = runner.engine.context(runner.session), len(changes)
    try:
        result = execute(sql, context)
    except SqlError as error:
        return (error.code, error.message)
    # A failover also changes other accounts, which this account's dry run does not roll back.
    for account, account_changes in context.peer_changes.items():
        for change in account_changes:
            undo.callback(context.peers[account].apply, RecordChange(change.after, change.before))
    output = [column.name for column in result.columns], result.rows, format_effects(changes[done:], context.catalog)
    return _UUID.sub("", repr((output, runner.session)))


# --- Test ---


@dataclass
class _MutationStats:
    tried: int = 0
    survivors: list[str] = field(default_factory=list)

    def try_mutants(self, runner: CaseRunner, sql: str) -> None:
        """Run a deterministic sample of the mutants of a valid statement."""
        original = _normalize_spacing(sql)
        first, second = _dry_run(runner, original, original)
        mutants = [mutant for mutant in _mutants(sql) if mutant[1] != original]
        mutants.sort(key=lambda mutant: zlib.crc32(mutant[1].encode()))
        for mutation, mutant in mutants[:MUTANTS_PER_STATEMENT]:
            self.tried += 1
            if _dry_run(runner, mutant) == [first] and _dry_run(runner, original, mutant) == [first, second]:
                self.survivors.append(f"{mutation}: {original}\n  -> {mutant}")


@pytest.mark.matrix
@pytest.mark.parametrize("file", sorted({case.file for case in load_cases()}))
def test_changed_token_is_rejected_or_changes_the_effect(file: str) -> None:
    stats, seen = _MutationStats(), set[str]()
    for case in (case for case in load_cases() if case.file == file):
        runner = CaseRunner(case)
        for step in case.steps:
            runner.prepare(step)
            if "error" in step:
                continue
            if step["sql"] not in seen:
                seen.add(step["sql"])
                stats.try_mutants(runner, step["sql"])
            runner.run(step)
    killed = 1 - len(stats.survivors) / max(stats.tried, 1)
    assert killed >= MIN_KILL_RATIO, f"{killed:.1%} of {stats.tried} mutants:\n" + "\n".join(stats.survivors)
