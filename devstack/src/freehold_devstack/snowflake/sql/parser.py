"""A token cursor with the parsing primitives that all statement grammars use."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Generic, TypeVar

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.errors import SqlError
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind, tokenize

MAX_IDENTIFIER_LENGTH = 255
"""Maximum identifier length in characters, excluding quotes."""

Name = tuple[str, ...]
"""The exact parts of a qualified name: unquoted parts in uppercase, quoted parts without their quotes."""

UNQUOTED_NAME = re.compile(r"[A-Z_][A-Z0-9_$]*")
"""Matches an exact name that needs no quotes."""

IDENTIFIER_PATTERN = r'(?:"(?:[^"]|"")+"|[A-Za-z_][\w$]*)'
STAGE_PATTERN = rf"(?P<stage>{IDENTIFIER_PATTERN}(?:\.{IDENTIFIER_PATTERN}){{0,2}})"
"""Regular expression for the stage name in a location such as `@db.schema.stage/path`."""


def phrases(text: str) -> tuple[str, ...]:
    """Split a comma-separated list into phrases, and normalize their whitespace."""
    return tuple(" ".join(phrase.split()) for phrase in text.split(","))


Item = TypeVar("Item")
Mapped = TypeVar("Mapped")


class KeywordTable(Generic[Mapped]):
    """A lookup table from phrases of one or more keywords to values.

    Args:
        values: Values by space-separated phrase. An empty phrase is ignored.
    """

    def __init__(self, values: Mapping[str, Mapped]) -> None:
        self._by_first: dict[str, list[tuple[tuple[str, ...], Mapped]]] = {}
        split = [(tuple(phrase.replace(".", " . ").split()), value) for phrase, value in values.items() if phrase]
        for words, value in sorted(split, key=lambda entry: len(entry[0]), reverse=True):
            self._by_first.setdefault(words[0], []).append((words, value))

    def starting_with(self, word: str) -> Sequence[tuple[tuple[str, ...], Mapped]]:
        """Return the (words, value) pairs of the phrases that start with this word, longest first."""
        return self._by_first.get(word, ())


# Keywords that cannot be object names: https://docs.snowflake.com/en/sql-reference/reserved-keywords
_RESERVED = frozenset(
    phrases("""
        ACCOUNT, ALL, ALTER, AND, ANY, AS, BETWEEN, BY, CHECK, COLUMN, CONNECT, CONSTRAINT, CREATE, CROSS, CURRENT,
        DATABASE, DELETE, DISTINCT, DROP, ELSE, EXISTS, FALSE, FOLLOWING, FOR, FROM, FULL, GRANT, GROUP, HAVING,
        ILIKE, IN, INCREMENT, INNER, INSERT, INTERSECT, INTO, IS, JOIN, LATERAL, LEFT, LIKE, MINUS, NATURAL, NOT,
        NULL, OF, ON, OR, ORDER, QUALIFY, REGEXP, REVOKE, RIGHT, RLIKE, ROW, ROWS, SAMPLE, SCHEMA, SELECT, SET,
        SOME, START, TABLE, TABLESAMPLE, THEN, TO, TRIGGER, TRUE, TRY_CAST, UNION, UNIQUE, UPDATE, USING, VALUES,
        VIEW, WHEN, WHENEVER, WHERE, WITH
    """)
)


@dataclass(frozen=True, slots=True)
class Literal:
    """The right-hand side of `PROPERTY = value`, before it is converted to the property's type.

    Attributes:
        kind: The token kind. OPERATOR for a value in parentheses.
        text: The source text.
        value: An unescaped string, an uppercase word, an identifier without its quotes, or a signed number.
        name: The parts of a name. Empty if the literal is not a name.
        items: The values of `(value, ...)`.
        group: The assignments of `(NAME = value ...)`, otherwise None. String keys keep their quotes.
    """

    kind: TokenKind
    text: str
    value: str
    name: Name = ()
    items: tuple["Literal", ...] = ()
    group: tuple[tuple[str, "Literal"], ...] | None = None


def format_identifier(part: str) -> str:
    """Format an identifier as Snowflake does in qualified names, with quotes only if needed."""
    return part if UNQUOTED_NAME.fullmatch(part) else '"' + part.replace('"', '""') + '"'


def format_name(parts: Sequence[str]) -> str:
    """Format a qualified name as Snowflake does."""
    return ".".join(map(format_identifier, parts))


def qualify(name: Name, schema: Name) -> Name:
    """Return the fully qualified name, taking missing qualifiers from `schema`."""
    return (*schema[: len(schema) + 1 - len(name)], *name)


class Parser:
    """Parses one statement from left to right.

    Args:
        tokens: The statement's tokens, ending with END.
        source: The text that was tokenized.
        fold_quoted: The session's QUOTED_IDENTIFIERS_IGNORE_CASE.
    """

    def __init__(self, tokens: Sequence[Token], *, source: str = "", fold_quoted: bool = False) -> None:
        self._tokens = tokens
        self._source = source
        self._next = 0
        self._fold_quoted = fold_quoted
        self.iceberg = False
        """Whether the columns of the statement belong to an Iceberg table, which has other data types."""

    @property
    def token(self) -> Token:
        """The next token."""
        return self._tokens[self._next]

    @property
    def fold_quoted(self) -> bool:
        """The session's QUOTED_IDENTIFIERS_IGNORE_CASE."""
        return self._fold_quoted

    def unexpected(self, token: Token | None = None) -> SqlError:
        """Return a syntax error at the given token, or at the next one by default."""
        token = token or self.token
        if token.kind is TokenKind.VARIABLE:
            return errors.unknown_variable(token.text.upper(), token.line, token.position)
        return errors.syntax(token.text, token.line, token.position)

    def advance(self) -> Token:
        """Consume and return the next token."""
        token = self.token
        if token.kind is not TokenKind.END:
            self._next += 1
        return token

    def at(self, *words: str) -> bool:
        """Return whether these keywords or operators come next."""
        return self._matches(self._next, words)

    def has_ahead(self, *words: str) -> bool:
        """Return whether this sequence of keywords or operators occurs anywhere in the remaining input."""
        return any(self._matches(index, words) for index in range(self._next, len(self._tokens)))

    def _matches(self, index: int, words: Sequence[str]) -> bool:
        tokens = self._tokens
        if tokens[index].keyword != words[0]:
            return False
        if len(words) == 1:
            return True
        window = tokens[index : index + len(words)]
        return len(window) == len(words) and all(
            token.keyword == word for token, word in zip(window, words, strict=True)
        )

    def accept(self, *words: str) -> bool:
        """Consume these keywords or operators if they come next, and return whether they did."""
        if self.at(*words):
            self._next += len(words)
            return True
        return False

    def accept_phrase(self, phrase: str) -> bool:
        """Like `accept`, for space-separated words in one string."""
        return self.accept(*phrase.split())

    def accept_any(self, table: KeywordTable[Mapped]) -> Mapped | None:
        """Consume the longest matching phrase and return its value, or None if no phrase matches."""
        for words, value in table.starting_with(self.token.keyword):
            if self.accept(*words):
                return value
        return None

    def expect_any(self, table: KeywordTable[Mapped]) -> Mapped:
        """Like `accept_any`, but raise a syntax error if no phrase matches."""
        value = self.accept_any(table)
        if value is None:
            raise self.unexpected()
        return value

    def at_any(self, table: KeywordTable[Mapped]) -> bool:
        """Return whether one of the phrases comes next."""
        return any(self.at(*words) for words, _ in table.starting_with(self.token.keyword))

    def accept_list_comma(self) -> bool:
        """Consume a comma, unless two words follow it and so start another clause."""
        ahead = [token.kind for token in self._tokens[self._next + 1 : self._next + 3]]
        return {*ahead} - {TokenKind.WORD, TokenKind.QUOTED} != set() and self.accept(",")

    def list_of(self, parse_item: Callable[[], Item]) -> list[Item]:
        """Parse one or more comma-separated items."""
        items = [parse_item()]
        while self.accept(","):
            items.append(parse_item())
        return items

    def parenthesized_list_of(self, parse_item: Callable[[], Item]) -> list[Item]:
        """Parse one or more comma-separated items in parentheses."""
        self.expect("(")
        items = self.list_of(parse_item)
        self.expect(")")
        return items

    def expect(self, *words: str) -> None:
        """Consume these keywords or operators, or raise a syntax error at the first mismatch."""
        for word in words:
            if not self.accept(word):
                raise self.unexpected()

    def expect_one_of(self, *words: str) -> str:
        """Consume and return one of these words, or raise a syntax error."""
        for word in words:
            if self.accept(word):
                return word
        raise self.unexpected()

    def word(self) -> str:
        """Consume an unquoted word and return it in uppercase."""
        if self.token.kind is not TokenKind.WORD:
            raise self.unexpected()
        return self.advance().value

    def at_word(self) -> bool:
        """Return whether an unquoted word comes next."""
        return self.token.kind is TokenKind.WORD

    def at_assignment(self) -> bool:
        """Return whether `NAME =` comes next."""
        return self.at_word() and self._tokens[self._next + 1].text == "="

    def _at_string_assignment(self) -> bool:
        return self.token.kind is TokenKind.STRING and self._tokens[self._next + 1].text == "="

    def expect_end(self) -> None:
        """Raise a syntax error unless all input was consumed."""
        if self.token.kind is not TokenKind.END:
            raise self.unexpected()

    def at_end(self) -> bool:
        return self.token.kind is TokenKind.END

    def identifier(self) -> str:
        """Parse one identifier, applying the session's case folding.

        Raises:
            SqlError: 001003 for a reserved word or an empty name, 999999 for a name that is too long or contains NUL.
        """
        token = self.token
        if token.kind is TokenKind.WORD and token.value not in _RESERVED:
            name = token.value
        elif token.kind is TokenKind.QUOTED and token.value:
            name = token.value.upper() if self._fold_quoted else token.value
        else:
            raise self.unexpected()
        if len(name) > MAX_IDENTIFIER_LENGTH:
            raise errors.unnumbered(f"Identifier '{name[:20]}...' is longer than {MAX_IDENTIFIER_LENGTH} characters.")
        if "\0" in name:
            raise errors.unnumbered("Identifier contains a NUL character.")
        self.advance()
        return name

    def name(self, *, parts: int) -> Name:
        """Parse a name with at most `parts` parts."""
        name = [self.identifier()]
        while len(name) < parts and self.accept("."):
            name.append(self.identifier())
        return tuple(name)

    def full_name(self, *, parts: int) -> Name:
        """Parse a name with exactly `parts` parts."""
        start = self.token
        name = self.name(parts=parts)
        if len(name) < parts:
            raise self.unexpected(start)
        return name

    def names(self, *, parts: int) -> list[Name]:
        """Parse `name [, ...]`."""
        return self.list_of(lambda: self.name(parts=parts))

    def string(self) -> str:
        """Parse a string literal."""
        if self.token.kind is not TokenKind.STRING:
            raise self.unexpected()
        return self.advance().value

    def integer(self) -> int:
        """Parse an unsigned integer below 2**63."""
        if self.token.kind is not TokenKind.NUMBER or not self.token.text.isdigit():
            raise self.unexpected()
        if (number := int(self.token.text)) >= 2**63:
            raise self.unexpected()
        self.advance()
        return number

    # --- Source text ---

    @property
    def statement(self) -> str:
        """The statement's source text, without surrounding whitespace and comments."""
        return self.slice(self._tokens[0], self._tokens[-1])

    def slice(self, first: Token, end: Token | None = None) -> str:
        """Return the source from `first` through the last token before `end`, which defaults to the next token."""
        last = self._tokens[(self._next if end is None else self._tokens.index(end)) - 1]
        return self._source[first.start : last.end]

    def rest(self) -> str:
        """Consume the rest of the statement and return its source text."""
        if self.at_end():
            raise self.unexpected()
        first = self.token
        self._next = len(self._tokens) - 1
        return self.slice(first)

    def expression(self, *ends: str) -> str:
        """Consume an expression and return its source. It ends at a top-level comma, `)` or one of `ends`."""
        first, depth = self.token, 0
        while not self.at_end() and (depth or not any(self.at(*words.split()) for words in (",", ")", *ends))):
            depth += self.at("(") - self.at(")")
            self.advance()
        if self.token is first:
            raise self.unexpected()
        return self.slice(first)

    def parenthesized(self) -> str:
        """Consume balanced parentheses and return the source text between the outer pair."""
        self.expect("(")
        first, depth = self.token, 1
        while True:
            depth += self.at("(") - self.at(")")
            if not depth:
                text = self.slice(first)
                self.expect(")")
                return text
            if self.at_end():
                raise self.unexpected()
            self.advance()

    # --- Values ---

    def literal(self) -> Literal:
        """Parse a string, number, word or name, or a list of values or assignments in parentheses.

        Raises:
            SqlError: 001003 for any other input, 999999 for a duplicate assignment.
        """
        first = self.token
        if self.accept("("):
            return self._parenthesized_literal(first)
        sign = "-" if self.accept("-") else ""
        token = self.token
        if token.kind is TokenKind.NUMBER or (token.kind is TokenKind.STRING and not sign):
            self.advance()
            return Literal(token.kind, sign + token.text, sign + token.value)
        if sign or token.kind not in {TokenKind.WORD, TokenKind.QUOTED}:
            raise self.unexpected()
        value = self.advance().value
        if token.kind is TokenKind.WORD and not self.at("."):
            return Literal(token.kind, token.text, value, (value,))
        self._next -= 1
        name = self.name(parts=4)
        return Literal(token.kind, self.slice(first), format_name(name) if len(name) > 1 else name[0], name)

    def _parenthesized_literal(self, first: Token) -> Literal:
        items: list[Literal] = []
        group: list[tuple[str, Literal]] = []
        if self.at_assignment() or self._at_string_assignment():
            while not self.accept(")"):
                name = self.advance().text if self._at_string_assignment() else self.word()
                self.expect("=")
                if name in dict(group):
                    raise errors.duplicate_property(name)
                group.append((name, self.literal()))
                if self.accept(",") and self.at(")"):
                    raise self.unexpected()
            return Literal(TokenKind.OPERATOR, self.slice(first), "", group=tuple(group))
        while not self.accept(")"):
            if items:
                self.expect(",")
            items.append(self.literal())
        return Literal(TokenKind.OPERATOR, self.slice(first), "", items=tuple(items))


def parser_for(text: str) -> Parser:
    """Return a parser for SQL stored in a string, such as an object name."""
    return Parser(tokenize(text), source=text)


def name_from_string(text: str, *, parts: int) -> Name:
    """Parse a string that holds exactly one name with at most `parts` parts.

    Raises:
        SqlError: An error of `Parser.name`, or 001003 for trailing input.
    """
    parser = parser_for(text)
    name = parser.name(parts=parts)
    parser.expect_end()
    return name


def plural_of(kind: str) -> str:
    """Return the plural keywords of an object type, such as MASKING POLICIES."""
    return f"{kind[:-1]}IES" if kind.endswith(("CY", "RY")) else f"{kind}S"
