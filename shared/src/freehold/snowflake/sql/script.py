"""Splitting of user-provided SQL scripts into statements, and keyword-based checks on them.

The checks guard against mistakes and are not a security boundary, because a called procedure can do anything. The
boundary is the role that runs the statements.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Self

from freehold.base.identity import digest
from freehold.base.sql import Sql
from freehold.snowflake.sql import lexer
from freehold.snowflake.sql.lexer import InvalidBody, Tokens

MAX_STATEMENTS = 100
"""Maximum number of statements in a script. Progress is recorded for each statement."""

_READ_ONLY_VERBS = frozenset({"DESC", "DESCRIBE", "LIST", "LS", "SELECT", "SHOW", "WITH"})
_DESTRUCTIVE: tuple[tuple[str, ...], ...] = (
    *(("DROP",), ("TRUNCATE",), ("DELETE",), ("REMOVE",), ("RM",)),
    *(("OR", "REPLACE"), ("INSERT", "OVERWRITE"), ("EXECUTE", "IMMEDIATE")),
)
"""Keyword sequences that may destroy data. EXECUTE IMMEDIATE is included because its SQL cannot be inspected."""
_PRIVILEGE_VERBS = frozenset({"GRANT", "REVOKE"})
"""Statements in which the destructive keywords are privilege names."""

_SESSION_REASON = "it changes a shared session; set useRole or context instead"
_TRANSACTION_REASON = "each statement is autocommitted; use a single BEGIN ... END block"
_FILE_TRANSFER_REASON = "it would access the controller's file system"
_REJECTED_PREFIXES: Mapping[tuple[str, ...], str] = {
    ("BEGIN",): _TRANSACTION_REASON,
    ("START", "TRANSACTION"): _TRANSACTION_REASON,
    ("COMMIT",): _TRANSACTION_REASON,
    ("ROLLBACK",): _TRANSACTION_REASON,
    ("USE",): _SESSION_REASON,
    ("ALTER", "SESSION"): _SESSION_REASON,
    ("SET",): _SESSION_REASON,
    ("UNSET",): _SESSION_REASON,
    ("PUT",): _FILE_TRANSFER_REASON,
    ("GET",): _FILE_TRANSFER_REASON,
}
"""Statement prefixes that are always rejected, with the reason."""

_KNOWN_VERBS = frozenset({
    *("ALTER", "BEGIN", "CALL", "COMMENT", "COPY", "CREATE", "DECLARE", "DELETE", "DROP", "EXECUTE", "GRANT", "INSERT"),
    *("MERGE", "REMOVE", "REVOKE", "TRUNCATE", "UNDROP", "UPDATE", *_READ_ONLY_VERBS),
})  # fmt: skip


@dataclass(frozen=True, slots=True)
class ScriptPolicy:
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
    def parse(cls, allowed: str, denied: str, *, enabled: bool) -> Self:
        """Build a policy from comma-separated lists."""
        return cls(enabled, frozenset(_parse_list(allowed)), tuple(_parse_list(denied)))

    def violations(self, text: str) -> Iterator[str]:
        """Yield a message for each policy violation in a well-formed script."""
        for number, statement in enumerate(split_statements(text), 1):
            if self.allowed and (not statement.words or statement.words[0] not in self.allowed):
                yield f"statement {number} starts with a keyword that this installation does not allow"
            for pattern in self.denied:
                if _contains_sequence(statement.words, tuple(pattern.split())):
                    yield f"statement {number} contains {pattern}, which this installation does not allow"


@dataclass(frozen=True, slots=True)
class ScriptStatement:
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
        return self.words[0] if self.words and self.words[0] in _KNOWN_VERBS else "STATEMENT"

    @property
    def sql(self) -> Sql:
        """The statement to execute, with its text redacted for display."""
        return Sql(self.text, self.verb, (self.text,))


def split_statements(text: str) -> tuple[ScriptStatement, ...]:
    """Split a script into its statements. Raises InvalidBody if a boundary is ambiguous or is `->>`."""
    tokens, spans = _split(text)
    return tuple(_build_statement(tokens, each) for each in spans)


def _split(text: str) -> tuple[Tokens, Sequence[slice]]:
    tokens = lexer.tokenize(text)
    lexer.check_no_pipe_operator(tokens)
    return tokens, tuple(lexer.split_tokens(tokens))


def script_errors(text: str, *, allow_destructive: bool) -> Iterator[str]:
    """Yield the script's validation errors. `allow_destructive` permits statements that may destroy data."""
    try:
        tokens, spans = _split(text)
    except InvalidBody as error:
        yield str(error)
        return
    if len(spans) > MAX_STATEMENTS:
        yield f"has {len(spans)} statements, but the limit is {MAX_STATEMENTS}; split it into several resources"
    for number, span in enumerate(spans[:MAX_STATEMENTS], 1):
        statement = _build_statement(tokens, span)
        for prefix, reason in _REJECTED_PREFIXES.items():
            if statement.words[: len(prefix)] == prefix and not _is_block(statement):
                yield f"statement {number} ({' '.join(prefix)}) is not allowed: {reason}"
        if not allow_destructive and (words := _find_destructive_keywords(statement)):
            yield (
                f"statement {number} contains {words}, which may destroy data; "
                "set dangerousAllowDestructive to true to allow it"
            )


def read_only_errors(text: str) -> Iterator[str]:
    """Yield validation errors unless the SQL is exactly one read-only statement."""
    try:
        tokens, spans = _split(text)
    except InvalidBody as error:
        yield str(error)
        return
    if len(spans) != 1:
        yield f"must be a single statement, but has {len(spans)}"
    elif _READ_ONLY_VERBS.isdisjoint(_words(tokens.texts[spans[0]])[:1]):
        yield f"must be read-only and start with one of {', '.join(sorted(_READ_ONLY_VERBS))}"


def _parse_list(text: str) -> Iterator[str]:
    yield from filter(None, (" ".join(each.upper().split()) for each in text.split(",")))


def _find_destructive_keywords(statement: ScriptStatement) -> str:
    if statement.words and statement.words[0] in _PRIVILEGE_VERBS:
        return ""
    return next((" ".join(each) for each in _DESTRUCTIVE if _contains_sequence(statement.words, each)), "")


def _contains_sequence(words: Sequence[str], sequence: Sequence[str]) -> bool:
    return f" {' '.join(sequence)} " in f" {' '.join(words)} "


def _is_block(statement: ScriptStatement) -> bool:
    return statement.words[0] == "BEGIN" and statement.words[-1] == "END"


def _build_statement(tokens: Tokens, span: slice) -> ScriptStatement:
    texts, source = tokens.texts[span], tokens.source[tokens.starts[span.start] : tokens.ends[span.stop - 1]]
    return ScriptStatement(source, _words(texts), digest("\0".join(lexer.normalize_tokens(texts))))


def _words(texts: Sequence[str]) -> tuple[str, ...]:
    words = set(filter(lexer.is_word, set(texts)))
    return tuple(each for before, each in pairwise(("", *texts)) if each in words and before not in (".", ":"))
