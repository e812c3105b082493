"""Tokenizer for Snowflake SQL."""

import enum
import re
from typing import NamedTuple

from freehold_devstack.snowflake.sql import errors


class TokenKind(enum.Enum):
    """The lexical category of a token."""

    WORD = "word"
    QUOTED = "quoted identifier"
    STRING = "string"
    NUMBER = "number"
    VARIABLE = "variable"
    OPERATOR = "operator"
    END = "end"


class Token(NamedTuple):
    """One token.

    Attributes:
        text: The source text.
        value: An unescaped string, an identifier without its quotes, or an uppercase word.
        line, position: Location of the first character. As in Snowflake, lines start at 1 and positions at 0.
        start: Offset of the first character in the source.
        keyword: The value of a word or operator, for matching by the parser. Empty for other tokens.
        replaced_until: For a substituted token, the end of the source text that it replaces. Otherwise 0.
    """

    kind: TokenKind
    text: str
    value: str
    line: int
    position: int
    start: int
    keyword: str = ""
    replaced_until: int = 0

    @property
    def end(self) -> int:
        """The offset after the last character in the source."""
        return self.replaced_until or self.start + len(self.text)


_LEXEMES = re.compile(
    r"""
      (?P<space>\s+ | --[^\n]* | //[^\n]* | /\*.*?\*/)
    | (?P<string>'(?:[^'\\]|\\.|'')*')
    | (?P<dollar>\$\$.*?\$\$)
    | (?P<quoted>"(?:[^"]|"")*")
    | (?P<word>[A-Za-z_][A-Za-z0-9_$]*)
    | (?P<variable>\$[A-Za-z0-9_]+)
    | (?P<number>(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)
    | (?P<operator>=>|->|::|<=|>=|<>|!=|\|\||[-+*/%=<>().,;:?@&|^~!\[\]{}])
    """,
    re.VERBOSE | re.DOTALL | re.ASCII,
)
_MAX_NUMBER_LENGTH = 255
_OPENERS = ("'", '"', "$$", "/*")
_KINDS = {
    "string": TokenKind.STRING,
    "dollar": TokenKind.STRING,
    "quoted": TokenKind.QUOTED,
    "word": TokenKind.WORD,
    "variable": TokenKind.VARIABLE,
    "number": TokenKind.NUMBER,
    "operator": TokenKind.OPERATOR,
}
_KEYWORDS = frozenset({"word", "operator"})
_ESCAPE = re.compile(r"''|\\(?:([0-3]?[0-7]{1,2})|x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|(.))", re.DOTALL)
_SURROGATE = re.compile("[\ud800-\udfff]")
_NAMED_ESCAPES = {"b": "\b", "f": "\f", "n": "\n", "r": "\r", "t": "\t"}


def tokenize(sql: str) -> list[Token]:
    """Split SQL into tokens. The last token is END.

    Raises:
        SqlError: 001003 for an invalid character, or an unterminated string, identifier or comment.
    """
    tokens: list[Token] = []
    offset, line, line_start = 0, 1, 0
    while offset < len(sql):
        lexeme = _LEXEMES.match(sql, offset)
        position = offset - line_start
        if lexeme is None or (lexeme["operator"] and sql.startswith("/*", offset)):
            if sql.startswith(_OPENERS, offset):
                raise errors.unterminated(line, position)
            raise errors.syntax(sql[offset], line, position)
        group, text = str(lexeme.lastgroup), lexeme[0]
        if group == "number" and len(text) > _MAX_NUMBER_LENGTH:
            raise errors.syntax(text[:_MAX_NUMBER_LENGTH], line, position)
        if group != "space":
            value = _token_value(group, text)
            keyword = value if group in _KEYWORDS else ""
            tokens.append(Token(_KINDS[group], text, value, line, position, offset, keyword))
        offset = lexeme.end()
        if newlines := text.count("\n"):
            line += newlines
            line_start = offset - len(text) + text.rindex("\n") + 1
    tokens.append(Token(TokenKind.END, "<EOF>", "", line, offset - line_start, offset))
    return tokens


def _token_value(group: str, text: str) -> str:
    match group:
        case "string":
            return _combine_surrogates(_ESCAPE.sub(_unescape, text[1:-1]))
        case "dollar":
            return text[2:-2]
        case "quoted":
            return text[1:-1].replace('""', '"')
        case "word":
            return text.upper()
        case _:
            return text


def _combine_surrogates(text: str) -> str:
    """Combine escaped UTF-16 surrogate pairs into single characters."""
    try:
        return text.encode("utf-16", "surrogatepass").decode("utf-16") if _SURROGATE.search(text) else text
    except UnicodeDecodeError:
        raise errors.unnumbered("A string contains an unpaired surrogate.") from None


def _unescape(match: re.Match[str]) -> str:
    octal, hexadecimal, unicode, other = match.groups()
    if octal:
        return chr(int(octal, 8))
    if hexadecimal or unicode:
        return chr(int(hexadecimal or unicode, 16))
    if other is None:
        return "'"
    # Snowflake silently drops the backslash of an unknown escape sequence.
    return _NAMED_ESCAPES.get(other, other)
