"""Lexer and structural checks for user-provided SQL, such as a policy body, view query or task statement.

The SQL is embedded verbatim in generated statements, so it must be self-contained and end unambiguously. Only its
structure is checked. Snowflake validates names and functions. Keywords inside strings, quoted identifiers and comments
are ignored, and block comments do not nest.

Sources: "String & binary data types" and "Identifier requirements" in the Snowflake SQL reference.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Literal

from freehold.base import sql
from freehold.base.identifiers import needs_quotes, unquote
from freehold.base.sql import Sql

_LEXEMES = re.compile(
    r"""
      (?P<space>[ \t\r\n]+)
    | (?P<block>/\*.*?\*/)
    | (?P<comment>(?:--|//)[^\n]*)
    | (?P<string>'(?:[^'\\]|\\.|'')*+' | (?>\$\$.*?\$\$)(?![\w$]))
    | (?P<name>"(?:[^"]|"")*+")
    | (?P<open>'|"|\$\$|/\*)
    | (?P<word>[\w$]+)
    | (?P<sign>.)
    """,
    re.VERBOSE | re.DOTALL,
)
_OPENER_DESCRIPTIONS = {"'": "string", '"': "quoted identifier", "$$": "$$ string", "/*": "comment"}
_AMBIGUOUS_LINE_BREAK = re.compile("\r(?!\n|$)|[\v\f\x85\u2028\u2029]")
"""Characters that only some parsers treat as line breaks."""

_BRACKET_PAIRS = {")": "(", "]": "[", "}": "{"}
_QUERY_KEYWORDS = frozenset({"SELECT", "WITH"})
_BLOCK_KEYWORDS = frozenset({"BEGIN", "DECLARE"})
_TRANSACTION_MARKERS = frozenset({"", ";", "TRANSACTION", "WORK", "NAME"})
"""Tokens after BEGIN that indicate a transaction instead of a block."""
_CONTROL_KEYWORDS = frozenset({"IF", "FOR", "WHILE", "LOOP", "REPEAT"})
"""Tokens after END that indicate a control structure instead of BEGIN or CASE."""
_BLOCK_PREDECESSORS = frozenset({"", ";", "BEGIN", "THEN", "ELSE", "DO", "LOOP", "REPEAT"})
"""Tokens that can precede a nested block."""
_RESERVED_VERBS = frozenset({"ALTER", "CREATE", "DELETE", "DROP", "GRANT", "REVOKE", "UPDATE"})
_UNRESERVED_VERBS = frozenset(
    {"BEGIN", "CALL", "COPY", "DECLARE", "EXECUTE", "INSERT", "MERGE", "TRUNCATE", "UNDROP", "USE"}
)
"""Keywords that start a statement but can also name a column or function."""
_INFIX_KEYWORDS = frozenset({
    "AND", "BETWEEN", "COLLATE", "ESCAPE", "ILIKE", "IN", "IS", "LIKE", "NOT", "OR", "REGEXP", "RLIKE",
})  # fmt: skip
_CONTINUATION_KEYWORDS = _INFIX_KEYWORDS | {"ALL", "ANY", "CASE", "DISTINCT", "ELSE", "EXISTS", "FROM", "THEN", "WHEN"}
"""Keywords that cannot end an expression."""


class InvalidBody(ValueError):
    """The SQL is not self-contained and cannot be embedded in a statement safely."""


@dataclass(frozen=True, slots=True)
class Token:
    """A token other than whitespace or a comment.

    Attributes:
        kind: One of string, name, word or sign.
        text: The source text from offset `start` to `end`. Words are converted to uppercase.
        line: Line on which the token starts, counted from 1.
        depth: Number of enclosing brackets. The outermost brackets themselves have depth 0.
    """

    kind: str
    text: str
    line: int
    depth: int
    start: int
    end: int

    @property
    def display_text(self) -> str:
        """The token for messages. A string's content is omitted because it may be a credential."""
        return "a string" if self.kind == "string" else self.text

    @property
    def ends_operand(self) -> bool:
        """True if an operand can end with this token."""
        return (
            self.text in _BRACKET_PAIRS
            if self.kind == "sign"
            else self.kind != "word" or self.text not in _CONTINUATION_KEYWORDS
        )

    @property
    def is_name(self) -> bool:
        """True for a quoted identifier, or a word that is not an infix operator."""
        return self.kind == "name" or (self.kind == "word" and self.text not in _INFIX_KEYWORDS)


def check_expression(text: str, *, clauses: Collection[str] = ()) -> None:
    """Raise InvalidBody unless a policy body or condition is exactly one complete expression.

    It must not contain `clauses`, the uppercase keywords of the `KEYWORD = value` clauses that follow it.
    """
    tokens = tokenize(text)
    _check_single(tokens, "expression")
    first, last = tokens[0], tokens[-1]
    if first.text in _QUERY_KEYWORDS:
        raise InvalidBody(f"must be an expression, but {first.text} starts a query; enclose it in parentheses")
    if first.text in _RESERVED_VERBS or (first.text in _UNRESERVED_VERBS and len(tokens) > 1 and tokens[1].is_name):
        raise InvalidBody(f"must be an expression, but {first.text} starts a statement")
    if comma := next((each for each in tokens if each.text == "," and not each.depth), None):
        raise InvalidBody(f"must be a single expression, but has a comma on line {comma.line}")
    if not last.ends_operand:
        raise InvalidBody(f"incomplete expression ends with {last.text}")
    if len(list(_find_keyword(tokens, "CASE"))) > len(list(_find_keyword(tokens, "END"))):
        raise InvalidBody("CASE without END")
    for before, keyword, after in zip(tokens, tokens[1:], tokens[2:], strict=False):
        if keyword.text in clauses and not keyword.depth and before.ends_operand and after.text == "=":
            raise InvalidBody(
                f"{keyword.text} = on line {keyword.line} is not part of the expression; use its own field"
            )


def check_query(text: str) -> None:
    """Raise InvalidBody unless a view query is exactly one complete query. A trailing semicolon is allowed."""
    tokens = _without_trailing_semicolon(tokenize(text))
    _check_single(tokens, "query")
    first = next((each for each in tokens if each.text != "("), tokens[0])
    if first.text not in _QUERY_KEYWORDS:
        raise InvalidBody(f"a query must start with SELECT or WITH, not {first.display_text}")


def check_statement(text: str) -> None:
    """Raise InvalidBody unless the SQL is exactly one statement or scripting block. A trailing semicolon is allowed."""
    tokens = _without_trailing_semicolon(tokenize(text))
    if tokens[0].text not in _BLOCK_KEYWORDS or len(tokens) == 1:
        _check_single(tokens, "statement or BEGIN ... END block")
        return
    check_no_pipe_operator(tokens)
    if any(each.text == ";" for each in tokens) and tokens[-1].text != "END":
        raise InvalidBody(
            f"a block must end with END, but ends with {tokens[-1].display_text} on line {tokens[-1].line}"
        )
    _, *others = split_tokens(tokens)
    if others:
        raise InvalidBody(
            f"a second statement starts on line {others[0][0].line}; enclose all statements in one BEGIN ... END block"
        )


def check_source(text: str) -> None:
    """Raise InvalidBody if a routine's source code, in any language, is empty or cannot be sent as a string literal."""
    _check_characters(text)
    if not text.strip():
        raise InvalidBody("must not be empty")


def to_sql(text: str) -> Sql:
    """Convert validated SQL for embedding. A newline is appended if a line comment could hide what follows."""
    stripped = text.strip()
    last_line = stripped[stripped.rfind("\n") + 1 :]
    return sql.keywords(f"{stripped}\n" if "--" in last_line or "//" in last_line else stripped)


def canonical_tokens(text: str) -> tuple[str, ...]:
    """Return normalized tokens for comparison. Invalid SQL is returned unchanged, as a single token.

    Words are converted to uppercase. Unnecessary quotes, whitespace and comments are removed.
    """
    try:
        tokens = tokenize(text)
    except InvalidBody:
        return (text,)
    return tuple(_normalize_identifier(each.text) if each.kind == "name" else each.text for each in tokens)


def one_line(text: str) -> str:
    """Return the SQL for display. Comments and whitespace become one space. Invalid SQL is returned unchanged."""
    try:
        tokens = tokenize(text)
    except InvalidBody:
        return text
    gaps = ("", *(" " if before.end < after.start else "" for before, after in pairwise(tokens)))
    return "".join(gap + text[each.start : each.end] for gap, each in zip(gaps, tokens, strict=True))


def strip_semicolon(text: str) -> str:
    """Remove a trailing semicolon and any comments after it. Invalid SQL is returned unchanged."""
    try:
        tokens = tokenize(text)
    except InvalidBody:
        return text
    return text if _without_trailing_semicolon(tokens) is tokens else text[: tokens[-1].start]


def extract_body(ddl: str) -> str | None:
    """Return the text after the first top-level AS of a CREATE statement, or None. AS is a reserved word."""
    try:
        tokens = tokenize(ddl)
    except InvalidBody:
        return None
    end = next((each.end for each in tokens if each.kind == "word" and each.text == "AS" and not each.depth), None)
    return None if end is None else ddl[end:].strip()


def _normalize_identifier(quoted: str) -> str:
    name = unquote(quoted)
    return quoted if needs_quotes(name) else name


def tokenize(text: str) -> Sequence[Token]:
    """Return the tokens of the SQL. Raises InvalidBody if there are none or a quote or bracket is unbalanced."""
    _check_characters(text)
    tokens = tuple(_scan(text))
    if not tokens:
        raise InvalidBody("must not be empty or contain only comments")
    return tokens


def _check_characters(text: str) -> None:
    if "\0" in text:
        raise InvalidBody("must not contain a NUL character")
    try:
        text.encode()
    except UnicodeEncodeError as error:
        raise InvalidBody("must be valid Unicode, but contains an unpaired surrogate") from error


@dataclass(slots=True)
class _LocationTracker:
    """Follows unquoted locations, such as `@DB.SCHEMA.STAGE/path` and `s3://bucket`.

    Snowflake may read a quote or comment marker as part of a location, and run the text that this lexer would skip.
    """

    part: Literal["outside", "stage", "path"] = "outside"
    previous: str = ""

    def is_ambiguous(self, kind: str, value: str) -> bool:
        """Advance by one lexeme. Return True if it starts a quote or comment inside a location."""
        previous, self.previous = self.previous, value
        if self.part == "outside":
            self.part = "stage" if value == "@" else "outside"
            return previous == ":" and value.startswith("//")
        if kind == "space" or (self.part == "stage" and value in ("(", ")", ",", ";")):
            self.part = "outside"
        elif kind == "sign":
            self.part = self.part if value in (".", "%") else "path"
        elif kind != "word":
            return not (kind == "name" and self.part == "stage" and previous in ("@", ".", "%"))
        return False


def _scan(text: str) -> Iterator[Token]:
    line, open_brackets, location = 1, list[Token](), _LocationTracker()
    for lexeme in _LEXEMES.finditer(text):
        kind, value = str(lexeme.lastgroup), lexeme[0]
        if location.is_ambiguous(kind, value):
            raise InvalidBody(
                f"the stage path or URL on line {line} contains a quote or comment marker; put it in single quotes"
            )
        if kind == "sign" and value.isspace():
            raise InvalidBody(f"unsupported whitespace U+{ord(value):04X} on line {line}; use a space, tab or LF")
        if kind == "open":
            raise InvalidBody(f"{_OPENER_DESCRIPTIONS[value]} on line {line} is unterminated or ends ambiguously")
        if kind == "comment" and _AMBIGUOUS_LINE_BREAK.search(value):
            raise InvalidBody(f"comment on line {line} contains an ambiguous line break; use LF")
        if kind == "word" and "$$" in value:
            raise InvalidBody(f"$$ next to a word on line {line} is ambiguous; separate them with a space")
        if kind not in ("space", "block", "comment"):
            if value in _BRACKET_PAIRS and (not open_brackets or open_brackets.pop().text != _BRACKET_PAIRS[value]):
                raise InvalidBody(f"unmatched {value} on line {line}")
            token = Token(
                kind, value.upper() if kind == "word" else value, line, len(open_brackets), lexeme.start(), lexeme.end()
            )
            if value in _BRACKET_PAIRS.values():
                open_brackets.append(token)
            yield token
        line += value.count("\n")
    if open_brackets:
        raise InvalidBody(f"unclosed {open_brackets[-1].text} on line {open_brackets[-1].line}")


def _without_trailing_semicolon(tokens: Sequence[Token]) -> Sequence[Token]:
    return tokens[:-1] if tokens[-1].text == ";" and len(tokens) > 1 else tokens


def _check_single(tokens: Sequence[Token], description: str) -> None:
    check_no_pipe_operator(tokens)
    for token in tokens:
        if token.text == ";":
            raise InvalidBody(f"unexpected semicolon on line {token.line}; must be a single {description}")


def check_no_pipe_operator(tokens: Sequence[Token]) -> None:
    """Raise InvalidBody for `->>`, which chains statements ("Flow operators" in the Snowflake SQL reference).

    The statement after it could run by itself, with Freehold's role, instead of becoming part of the definition.
    """
    for first, second, third in zip(tokens, tokens[1:], tokens[2:], strict=False):
        if (first.text, second.text, third.text) == ("-", ">", ">"):
            raise InvalidBody(
                f"->> on line {first.line} starts a second statement; remove it or move it to a procedure"
            )


def _find_keyword(tokens: Sequence[Token], word: str) -> Iterator[Token]:
    """Yield the occurrences of a keyword. After a dot or colon the word is an identifier and is skipped."""
    for before, token in zip((None, *tokens), tokens, strict=False):
        if token.kind == "word" and token.text == word and (before is None or before.text not in (".", ":")):
            yield token


def split_tokens(tokens: Sequence[Token]) -> Iterator[Sequence[Token]]:
    """Yield the tokens of each statement. A semicolon inside a Snowflake Scripting block does not end it."""
    current: list[Token] = []
    block = _BlockTracker()
    for index, token in enumerate(tokens):
        following = tokens[index + 1].text if index + 1 < len(tokens) else ""
        if token.text == ";" and token.kind == "sign" and not block.is_open:
            if current:
                yield current
            current, block = [], _BlockTracker()
            continue
        block.feed(current, token, following)
        current.append(token)
    if block.is_open:
        raise InvalidBody("BEGIN or DECLARE block without END")
    if current:
        yield current


@dataclass(slots=True)
class _BlockTracker:
    """Tracks whether the current token is inside a scripting block: an open BEGIN or CASE, or a DECLARE section."""

    depth: int = 0
    declaring: bool = False

    @property
    def is_open(self) -> bool:
        return self.declaring or self.depth > 0

    def feed(self, before: Sequence[Token], token: Token, following: str) -> None:
        """Update the state for `token`, given the statement's earlier tokens and the text of the next one."""
        last = before[-1].text if before else ""
        # After a dot or colon, a word is an identifier.
        if token.kind != "word" or last in (".", ":"):
            return
        if token.text == "DECLARE" and (last in _BLOCK_PREDECESSORS or (last == "AS" and not self.is_open)):
            self.declaring = True
        elif token.text == "BEGIN" and self._starts_block(before, last, following):
            self.depth, self.declaring = self.depth + 1, False
        elif self.depth and token.text == "CASE" and last != "END":
            self.depth += 1
        elif self.depth and token.text == "END" and following not in _CONTROL_KEYWORDS:
            self.depth -= 1

    def _starts_block(self, before: Sequence[Token], last: str, following: str) -> bool:
        if self.is_open:
            return last in _BLOCK_PREDECESSORS and following not in _TRANSACTION_MARKERS
        begins_body = last == "AS" and before[0].text in ("CREATE", "ALTER")
        return (not before or begins_body) and following not in _TRANSACTION_MARKERS
