"""Syntax checks for task bodies, Snowflake Scripting blocks and WHEN conditions. The text is stored as written."""

from collections.abc import Sequence
from itertools import pairwise

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.bodies import BodyOrigin, parse_expression, parse_query
from freehold_devstack.snowflake.sql.parser import Parser, phrases
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind, tokenize

_VERBS = frozenset(
    phrases("""
        ALTER, CALL, COMMENT, COPY, CREATE, DELETE, DESC, DESCRIBE, DROP, EXECUTE, EXPLAIN, GET, GRANT, INSERT, LIST,
        LS, MERGE, PUT, REMOVE, REVOKE, RM, SELECT, SET, SHOW, TRUNCATE, UNDROP, UNSET, UPDATE, USE, WITH
    """)
)
"""Keywords that can start a statement."""

_BLOCK_KEYWORDS = ("BEGIN", "DECLARE")
_CLOSED_BY_NAME = ("IF", "FOR", "WHILE", "LOOP", "REPEAT")
"""Constructs that close with END <keyword>. Neither their start nor their END changes the nesting depth."""
_TRANSACTION = ("TRANSACTION", "WORK", "NAME", ";")
_NON_BLOCK_FOLLOWERS = (*_TRANSACTION, ",", ")", ".", "FROM", "<EOF>")
"""Tokens after BEGIN that show it is an identifier or starts a transaction."""


class BlockTracker:
    """Tracks the nesting of scripting blocks in one statement, token by token."""

    def __init__(self) -> None:
        self._depth = 0
        self._declaring = 0
        self._previous_word: str | None = None

    @property
    def inside(self) -> bool:
        """Whether the last token is inside a block, where a semicolon does not end the statement."""
        return self._depth > 0

    def feed(self, token: Token, following: Token) -> None:
        """Process one token, with one token of lookahead."""
        word = token.value if token.kind is TokenKind.WORD else ""
        next_word = following.value if following.kind is TokenKind.WORD else following.text
        if not self.inside:
            self._enter(word, next_word)
        elif word == "END":
            self._depth -= next_word not in _CLOSED_BY_NAME
        elif word == "BEGIN" and self._declaring:
            self._declaring -= 1
        elif word == "CASE" or (word == "BEGIN" and next_word not in _TRANSACTION):
            self._depth += self._previous_word != "END"
        elif word == "DECLARE":
            self.begin(word)
        self._previous_word = word

    def begin(self, word: str) -> None:
        """Open a block that starts with this keyword."""
        self._depth += 1
        self._declaring += word == "DECLARE"

    def _enter(self, word: str, next_word: str) -> None:
        if (
            self._previous_word in {None, "AS", "THEN", "ACTION"}
            and word in _BLOCK_KEYWORDS
            and next_word not in _NON_BLOCK_FOLLOWERS
        ):
            self.begin(word)


def parse_body(parser: Parser) -> str:
    """Consume the rest of the input as one statement or block, and return its source text.

    Raises:
        SqlError: 001003 if a shallow syntax check fails. Referenced objects need not exist.
    """
    first = parser.token
    location = BodyOrigin(first.line, first.position)
    text = parser.rest()
    if first.kind is TokenKind.WORD and first.value in _BLOCK_KEYWORDS:
        check_block(text, location)
    elif first.text == "(" or first.value in {"SELECT", "WITH"}:
        parse_query(text, location, fold_quoted=parser.fold_quoted)
    elif first.kind is not TokenKind.WORD or first.value not in _VERBS:
        raise parser.unexpected(first)
    return text


def check_block(text: str, location: BodyOrigin | None = None) -> None:
    """Check that the text is exactly one block, optionally followed by a semicolon.

    Args:
        location: Start of the text in the enclosing statement, or None for standalone text.

    Raises:
        SqlError: 001003.
    """
    *tokens, end = tokenize(text)
    while tokens and tokens[-1].text == ";":
        tokens.pop()
    first = tokens[0] if tokens else end
    is_block = first.kind is TokenKind.WORD and first.value in _BLOCK_KEYWORDS
    unexpected = _find_unexpected_token([*tokens, end]) if is_block else first
    if unexpected is not None:
        raise (location or BodyOrigin()).syntax_error(unexpected.text, unexpected.line, unexpected.position)


def _find_unexpected_token(tokens: Sequence[Token]) -> Token | None:
    """Return the first token after the block, END if the block is unclosed, or None if there is exactly one block."""
    blocks = BlockTracker()
    blocks.begin(tokens[0].value)
    for token, following in pairwise(tokens[1:]):
        if not blocks.inside:
            return token
        blocks.feed(token, following)
    return tokens[-1] if blocks.inside else None


_CONDITION_CALLS = frozenset(
    phrases("AND, CAST, IN, NOT, OR, SYSTEM$GET_PREDECESSOR_RETURN_VALUE, SYSTEM$STREAM_HAS_DATA, TRY_CAST")
)
"""Keywords and functions that can precede `(` in a WHEN condition, which is evaluated without a warehouse."""


def parse_condition(parser: Parser) -> str:
    """Parse a WHEN condition up to AS or the end of the input, and return its source text.

    Raises:
        SqlError: 001003 for an invalid expression, 999999 for an unsupported function, column or subquery.
    """
    first = parser.token
    text = parser.expression("AS")
    condition = parse_expression(text, BodyOrigin(first.line, first.position), fold_quoted=parser.fold_quoted)
    functions = [word.text for word, bracket in pairwise(tokenize(text)) if bracket.text == "(" and _is_function(word)]
    if functions or condition.identifiers or condition.tables:
        raise errors.unnumbered(
            f"Invalid WHEN condition [{text}]: {', '.join(functions) or 'a name'} is not supported."
        )
    return text


def _is_function(word: Token) -> bool:
    return word.kind is TokenKind.WORD and word.value not in _CONDITION_CALLS
