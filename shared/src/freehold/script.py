"""Splitting of user-provided SQL scripts into statements, and keyword-based checks on them.

The checks guard against mistakes and are not a security boundary, because a called procedure can do anything. The
boundary is the role that runs the statements.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Self

from freehold import bodies
from freehold.bodies import InvalidBody, Token
from freehold.identity import digest
from freehold.sql import Sql

MOST = 100
"""Maximum number of statements in a script. Progress is recorded for each statement."""

_TRANSACTION = frozenset({"", ";", "TRANSACTION", "WORK", "NAME"})
"""Tokens after BEGIN that indicate a transaction instead of a block."""
_CONTROLS = frozenset({"IF", "FOR", "WHILE", "LOOP", "REPEAT"})
"""Tokens after END that indicate a control structure instead of BEGIN or CASE."""
_LEADS = frozenset({"", ";", "BEGIN", "THEN", "ELSE", "DO", "LOOP", "REPEAT"})
"""Tokens that can precede a nested block."""

_READING = frozenset({"DESC", "DESCRIBE", "LIST", "LS", "SELECT", "SHOW", "WITH"})
_DESTRUCTIVE: tuple[tuple[str, ...], ...] = (
    *(("DROP",), ("TRUNCATE",), ("DELETE",), ("REMOVE",), ("RM",)),
    *(("OR", "REPLACE"), ("INSERT", "OVERWRITE"), ("EXECUTE", "IMMEDIATE")),
)
"""Keyword sequences that may destroy data. EXECUTE IMMEDIATE is included because its SQL cannot be inspected."""
_OF_PRIVILEGES = frozenset({"GRANT", "REVOKE"})
"""Statements in which the destructive keywords are privilege names."""

_SESSION = "it changes a session that other resources use: set useRole or context"
_SINGLE = "each statement commits by itself: write one BEGIN ... END block"
_FILES = "it would move files of the controller"
_REFUSED: Mapping[tuple[str, ...], str] = {
    ("BEGIN",): _SINGLE,
    ("START", "TRANSACTION"): _SINGLE,
    ("COMMIT",): _SINGLE,
    ("ROLLBACK",): _SINGLE,
    ("USE",): _SESSION,
    ("ALTER", "SESSION"): _SESSION,
    ("SET",): _SESSION,
    ("UNSET",): _SESSION,
    ("PUT",): _FILES,
    ("GET",): _FILES,
}
"""Statement prefixes that are always rejected, with the reason."""

_VERBS = frozenset({
    *("ALTER", "BEGIN", "CALL", "COMMENT", "COPY", "CREATE", "DECLARE", "DELETE", "DROP", "EXECUTE", "GRANT", "INSERT"),
    *("MERGE", "REMOVE", "REVOKE", "TRUNCATE", "UNDROP", "UPDATE", *_READING),
})  # fmt: skip


@dataclass(frozen=True, slots=True)
class Policy:
    """The installation's restrictions on SQL scripts.

    Attributes:
        enabled: Scripts may run at all.
        allowed: Keywords that a statement may start with. Empty allows all.
        denied: Keyword sequences that no statement may contain, such as `DROP DATABASE`.
    """

    enabled: bool = False
    allowed: frozenset[str] = frozenset()
    denied: tuple[str, ...] = ()

    @classmethod
    def of(cls, allowed: str, denied: str, *, enabled: bool) -> Self:
        """Build a policy from comma-separated lists."""
        return cls(enabled, frozenset(_items(allowed)), tuple(_items(denied)))

    def refusals(self, text: str) -> Iterator[str]:
        """Yield a message for each policy violation in a well-formed script."""
        for number, each in enumerate(statements(text), 1):
            if self.allowed and (not each.words or each.words[0] not in self.allowed):
                yield f"statement {number} begins with none of the words that this installation allows"
            for pattern in self.denied:
                if _holds(each.words, tuple(pattern.split())):
                    yield f"statement {number} holds {pattern}, which this installation doesn't allow"


@dataclass(frozen=True, slots=True)
class Statement:
    """One statement of a script. Its text may contain secrets and is never displayed.

    Attributes:
        text: The source text, without the separator.
        words: Keywords and unquoted identifiers, in uppercase.
        hash: Hash of the normalized tokens, which is independent of formatting.
    """

    text: str = field(repr=False)
    words: tuple[str, ...] = field(repr=False)
    hash: str

    @property
    def verb(self) -> str:
        """The leading keyword if it is safe to display, otherwise STATEMENT."""
        return self.words[0] if self.words and self.words[0] in _VERBS else "STATEMENT"

    @property
    def sql(self) -> Sql:
        """The statement to execute, with its text redacted for display."""
        return Sql(self.text, self.verb, (self.text,))


def statements(text: str) -> tuple[Statement, ...]:
    """Split a script into its statements.

    Raises:
        InvalidBody: A statement boundary is ambiguous.
    """
    return tuple(_statement(text, each) for each in _split(bodies.read(text)))


def faults(text: str, *, allow_destructive: bool) -> Iterator[str]:
    """Yield the script's validation errors. `allow_destructive` permits statements that may destroy data."""
    try:
        found = statements(text)
    except InvalidBody as error:
        yield str(error)
        return
    if len(found) > MOST:
        yield f"it has {len(found)} statements, and may have {MOST}: make several resources"
    for number, each in enumerate(found, 1):
        for beginning, why in _REFUSED.items():
            if each.words[: len(beginning)] == beginning and not _is_block(each):
                yield f"statement {number} ({' '.join(beginning)}) is refused: {why}"
        if not allow_destructive and (words := _destructive(each)):
            yield (
                f"statement {number} holds {words}, which may lose something: set dangerousAllowDestructive to true "
                "where that is meant"
            )


def reading_faults(text: str) -> Iterator[str]:
    """Yield validation errors unless the SQL is exactly one read-only statement."""
    try:
        found = statements(text)
    except InvalidBody as error:
        yield str(error)
        return
    if len(found) != 1:
        yield f"it is one statement, not {len(found)}"
    elif not found[0].words or found[0].words[0] not in _READING:
        yield f"it only reads, so it begins with one of {', '.join(sorted(_READING))}"
    elif "->>" in found[0].text:
        yield "->> leads to further statements, and it is one"


def _items(listed: str) -> Iterator[str]:
    """Split a comma-separated list, converting each item to uppercase with single spaces."""
    yield from filter(None, (" ".join(each.upper().split()) for each in listed.split(",")))


def _destructive(statement: Statement) -> str:
    if statement.words and statement.words[0] in _OF_PRIVILEGES:
        return ""
    return next((" ".join(each) for each in _DESTRUCTIVE if _holds(statement.words, each)), "")


def _holds(words: Sequence[str], wanted: Sequence[str]) -> bool:
    return any(tuple(words[at : at + len(wanted)]) == tuple(wanted) for at in range(len(words)))


def _is_block(statement: Statement) -> bool:
    return statement.words[0] == "BEGIN" and statement.words[-1] == "END"


def _statement(text: str, tokens: Sequence[Token]) -> Statement:
    written = re.sub(r"\s+\Z", "", text[tokens[0].start : tokens[-1].end])
    words = tuple(token.text for before, token in _pairs(tokens) if token.kind == "word" and before not in (".", ":"))
    return Statement(written, words, digest("\0".join(bodies.canonical(written))))


def _pairs(tokens: Sequence[Token]) -> Iterator[tuple[str, Token]]:
    """Pair each token with the text of the previous one, which is empty for the first token."""
    return zip(("", *(each.text for each in tokens)), tokens, strict=False)


def _split(tokens: Sequence[Token]) -> Iterator[Sequence[Token]]:
    """Yield the tokens of each statement. A semicolon inside a Snowflake Scripting block does not end it."""
    current: list[Token] = []
    block = _Block()
    for at, token in enumerate(tokens):
        following = tokens[at + 1].text if at + 1 < len(tokens) else ""
        if token.text == ";" and token.kind == "sign" and not block.open:
            if current:
                yield current
            current, block = [], _Block()
            continue
        block.read(current, token, following)
        current.append(token)
    if block.open:
        raise InvalidBody("a block of BEGIN or DECLARE has no END")
    if current:
        yield current


@dataclass(slots=True)
class _Block:
    """Tracks whether the current token is inside a scripting block.

    Attributes:
        depth: Number of BEGIN and CASE keywords without a matching END.
        declaring: A DECLARE has not been followed by its BEGIN yet.
    """

    depth: int = 0
    declaring: bool = False

    @property
    def open(self) -> bool:
        return self.declaring or self.depth > 0

    def read(self, before: Sequence[Token], token: Token, following: str) -> None:
        """Update the state for `token`, given the statement's earlier tokens and the text of the next one."""
        if token.kind != "word":
            return
        last = before[-1].text if before else ""
        if token.text == "DECLARE" and (last in _LEADS or (last == "AS" and not self.open)):
            self.declaring = True
        elif token.text == "BEGIN" and self._begins(before, last, following):
            self.depth, self.declaring = self.depth + 1, False
        elif self.depth and token.text == "CASE" and last != "END":
            self.depth += 1
        elif self.depth and token.text == "END" and following not in _CONTROLS:
            self.depth -= 1

    def _begins(self, before: Sequence[Token], last: str, following: str) -> bool:
        if self.open:
            return last in _LEADS and following not in _TRANSACTION
        begins_body = last == "AS" and before[0].text in ("CREATE", "ALTER")
        return (not before or begins_body) and following not in _TRANSACTION
