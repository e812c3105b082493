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

from freehold import sql
from freehold.identifiers import needs_quotes, unquoted
from freehold.sql import Sql

_LEXEMES = re.compile(
    r"""
      (?P<space>\s+ | /\*.*?\*/)
    | (?P<remark>(?:--|//)[^\n]*)
    | (?P<string>'(?:[^'\\]|\\.|'')*+' | (?>\$\$.*?\$\$)(?![\w$]))
    | (?P<name>"(?:[^"]|"")*+")
    | (?P<open>'|"|\$\$|/\*)
    | (?P<word>[\w$]+)
    | (?P<sign>.)
    """,
    re.VERBOSE | re.DOTALL,
)
_UNENDED = {"'": "a string", '"': "a quoted name", "$$": "a string in $$", "/*": "a comment"}
_LINE_ENDS = re.compile("\r(?!\n|$)|[\v\f\x85\u2028\u2029]")
"""Characters that only some parsers treat as line breaks."""

_PAIRS = {")": "(", "]": "[", "}": "{"}
_QUERIES = frozenset({"SELECT", "WITH"})
_BLOCKS = frozenset({"BEGIN", "DECLARE"})
_RESERVED_VERBS = frozenset({"ALTER", "CREATE", "DELETE", "DROP", "GRANT", "REVOKE", "UPDATE"})
_VERBS = frozenset({"BEGIN", "CALL", "COPY", "DECLARE", "EXECUTE", "INSERT", "MERGE", "TRUNCATE", "UNDROP", "USE"})
"""Keywords that start a statement but can also name a column or function."""
_INFIX = frozenset({
    "AND", "BETWEEN", "COLLATE", "ESCAPE", "ILIKE", "IN", "IS", "LIKE", "NOT", "OR", "REGEXP", "RLIKE",
})  # fmt: skip
_UNFINISHED = _INFIX | {"ALL", "ANY", "CASE", "DISTINCT", "ELSE", "EXISTS", "FROM", "THEN", "WHEN"}
"""Keywords that cannot end an expression."""


class InvalidBody(ValueError):
    """The SQL is not self-contained and cannot be embedded in a statement safely."""


@dataclass(frozen=True, slots=True)
class Token:
    """A token other than whitespace or a comment.

    Attributes:
        kind: One of string, name, word or sign.
        text: The source text. Words are converted to uppercase.
        line: Line on which the token starts, counted from 1.
        depth: Number of enclosing brackets. The outermost brackets themselves have depth 0.
        start: Offset of the first character.
        end: Offset after the last character.
    """

    kind: str
    text: str
    line: int
    depth: int
    start: int
    end: int

    @property
    def said(self) -> str:
        """The token for messages. A string's content is omitted because it may be a credential."""
        return "a string" if self.kind == "string" else self.text

    @property
    def ends_operand(self) -> bool:
        """True if an operand can end with this token."""
        return self.text in _PAIRS if self.kind == "sign" else self.kind != "word" or self.text not in _UNFINISHED

    @property
    def is_name(self) -> bool:
        """True for a quoted identifier, or a word that is not an infix operator."""
        return self.kind == "name" or (self.kind == "word" and self.text not in _INFIX)


def expression(text: str, *, clauses: Collection[str] = ()) -> None:
    """Validate a policy body or a condition.

    Args:
        clauses: Uppercase keywords of the `KEYWORD = value` clauses that follow the expression in its statement. The
            expression must not contain them.

    Raises:
        InvalidBody: The SQL is not exactly one complete expression.
    """
    tokens = read(text)
    _refuse_separators(tokens, "an expression")
    first, last = tokens[0], tokens[-1]
    if first.text in _QUERIES:
        raise InvalidBody(f"an expression is needed, and {first.text} begins a query: put it in parentheses")
    if first.text in _RESERVED_VERBS or (first.text in _VERBS and len(tokens) > 1 and tokens[1].is_name):
        raise InvalidBody(f"an expression is needed, and {first.text} begins a statement")
    if comma := next((each for each in tokens if each.text == "," and not each.depth), None):
        raise InvalidBody(f"one expression is needed, and a comma in line {comma.line} separates two")
    if not last.ends_operand:
        raise InvalidBody(f"it ends with {last.text}, so what follows it would become part of it")
    if len(list(_words(tokens, "CASE"))) > len(list(_words(tokens, "END"))):
        raise InvalidBody("a CASE has no END")
    for before, keyword, after in zip(tokens, tokens[1:], tokens[2:], strict=False):
        if keyword.text in clauses and not keyword.depth and before.ends_operand and after.text == "=":
            raise InvalidBody(
                f"{keyword.text} = in line {keyword.line} isn't part of an expression: it has its own field"
            )


def query(text: str) -> None:
    """Validate a view query. A trailing semicolon is allowed.

    Raises:
        InvalidBody: The SQL is not exactly one complete query.
    """
    tokens = _ended(read(text))
    _refuse_separators(tokens, "a query")
    first = next((each for each in tokens if each.text != "("), tokens[0])
    if first.text not in _QUERIES:
        raise InvalidBody(f"a query begins with SELECT or WITH, not with {first.said}")


def statement(text: str) -> None:
    """Validate a task statement or scripting block. A trailing semicolon is allowed.

    Raises:
        InvalidBody: The SQL is not exactly one complete statement.
    """
    tokens = _ended(read(text))
    if tokens[0].text not in _BLOCKS or len(tokens) == 1:
        _refuse_separators(tokens, "a statement that is no BEGIN ... END block")
    elif any(each.text == ";" for each in tokens) and tokens[-1].text != "END":
        raise InvalidBody(
            f"a block ends with END, and this one goes on with {tokens[-1].said} in line {tokens[-1].line}"
        )


def source(text: str) -> None:
    """Validate the source code of a function or procedure in any language, which is sent as a string literal.

    Raises:
        InvalidBody: The source is empty or contains characters that a string cannot hold.
    """
    _refuse_characters(text)
    if not text.strip():
        raise InvalidBody("it is empty")


def written(text: str) -> Sql:
    """Convert validated SQL for embedding. A newline is appended if a line comment could hide what follows."""
    stripped = text.strip()
    last_line = stripped[stripped.rfind("\n") + 1 :]
    return sql.words(f"{stripped}\n" if "--" in last_line or "//" in last_line else stripped)


def canonical(text: str) -> tuple[str, ...]:
    """Return normalized tokens for comparison. Invalid SQL is returned unchanged, as a single token.

    Words are converted to uppercase. Unnecessary quotes, whitespace and comments are removed.
    """
    try:
        tokens = read(text)
    except InvalidBody:
        return (text,)
    return tuple(_name(each.text) if each.kind == "name" else each.text for each in tokens)


def unended(text: str) -> str:
    """Remove a trailing semicolon and any comments after it. Invalid SQL is returned unchanged."""
    try:
        tokens = read(text)
    except InvalidBody:
        return text
    return text if _ended(tokens) is tokens else text[: tokens[-1].start]


def body(create: str) -> str | None:
    """Return the text after the first top-level AS of a CREATE statement, or None. AS is a reserved word."""
    try:
        tokens = read(create)
    except InvalidBody:
        return None
    end = next((each.end for each in tokens if each.kind == "word" and each.text == "AS" and not each.depth), None)
    return None if end is None else create[end:].strip()


def _name(quoted: str) -> str:
    name = unquoted(quoted)
    return quoted if needs_quotes(name) else name


def read(text: str) -> Sequence[Token]:
    """Return the tokens of the SQL. Raises InvalidBody if there are none or a quote or bracket is unbalanced."""
    _refuse_characters(text)
    tokens = tuple(_tokens(text))
    if not tokens:
        raise InvalidBody("it is empty, but for blanks and comments")
    return tokens


def _refuse_characters(text: str) -> None:
    if "\0" in text:
        raise InvalidBody("it holds a NUL character")
    try:
        text.encode()
    except UnicodeEncodeError as error:
        raise InvalidBody("it isn't valid Unicode: it holds half of a surrogate pair") from error


def _tokens(text: str) -> Iterator[Token]:
    line, opened = 1, list[Token]()
    for lexeme in _LEXEMES.finditer(text):
        kind, found = str(lexeme.lastgroup), lexeme[0]
        if kind == "open":
            raise InvalidBody(f"{_UNENDED[found]} that begins in line {line} has no certain end")
        if kind == "remark" and _LINE_ENDS.search(found):
            raise InvalidBody(
                f"the comment in line {line} holds a line break that isn't LF: where it ends is uncertain"
            )
        if kind == "word" and "$$" in found:
            raise InvalidBody(f"$$ in line {line} stands right beside a word: whether it begins a string is uncertain")
        if kind not in ("space", "remark"):
            if found in _PAIRS and (not opened or opened.pop().text != _PAIRS[found]):
                raise InvalidBody(f"{found} in line {line} closes nothing")
            token = Token(
                kind, found.upper() if kind == "word" else found, line, len(opened), lexeme.start(), lexeme.end()
            )
            if found in _PAIRS.values():
                opened.append(token)
            yield token
        line += found.count("\n")
    if opened:
        raise InvalidBody(f"{opened[-1].text} in line {opened[-1].line} is never closed")


def _ended(tokens: Sequence[Token]) -> Sequence[Token]:
    return tokens[:-1] if tokens[-1].text == ";" and len(tokens) > 1 else tokens


def _refuse_separators(tokens: Sequence[Token], what: str) -> None:
    for each in tokens:
        if each.text == ";":
            raise InvalidBody(f"; in line {each.line} ends {what}, and nothing may follow or be ended here")


def _words(tokens: Sequence[Token], word: str) -> Iterator[Token]:
    """Yield the occurrences of a keyword. After a dot or colon the word is an identifier and is skipped."""
    for before, each in zip((None, *tokens), tokens, strict=False):
        if each.kind == "word" and each.text == word and (before is None or before.text not in (".", ":")):
            yield each
