"""Substitution of session variables and IDENTIFIER() in the tokens of a statement.

https://docs.snowflake.com/en/sql-reference/session-variables, identifier-literal
"""

from collections.abc import Iterator, Mapping, Sequence

from freehold_devstack.snowflake.sql import errors
from freehold_devstack.snowflake.sql.parser import name_from_string
from freehold_devstack.snowflake.sql.tokens import Token, TokenKind, tokenize

_CALL_LENGTH = 4
"""The tokens of `IDENTIFIER ( argument )`."""


def substitute(tokens: Sequence[Token], variables: Mapping[str, str]) -> list[Token]:
    """Replace each variable by its constant, and each IDENTIFIER() by the name in its argument.

    The new tokens cover the source text of the old ones, so the text of a view or task is stored as written.

    Args:
        variables: SQL constants by variable name. Any other variable stays, because `$1` can be a column.

    Raises:
        SqlError: 002211 for an unknown variable in IDENTIFIER(), 001003 if its argument is not a name.
    """
    result: list[Token] = []
    index = 0
    while index < len(tokens):
        token = tokens[index]
        if _is_identifier_call(tokens, index):
            name = _quoted_name(tokens[index + 2], variables)
            result += _in_place_of(name, token, tokens[index + _CALL_LENGTH - 1])
            index += _CALL_LENGTH
            continue
        constant = _constant(token, variables)
        result += (token,) if constant is None else _in_place_of(constant, token, token)
        index += 1
    return result


def _constant(token: Token, variables: Mapping[str, str]) -> str | None:
    return variables.get(token.text[1:].upper()) if token.kind is TokenKind.VARIABLE else None


def _is_identifier_call(tokens: Sequence[Token], index: int) -> bool:
    """Return whether IDENTIFIER() starts here and is a whole name, unlike that in `IDENTIFIER($db).PUBLIC`."""
    if tokens[index].keyword != "IDENTIFIER" or index + _CALL_LENGTH >= len(tokens):
        return False
    opening, argument, closing, following = tokens[index + 1 : index + _CALL_LENGTH + 1]
    return (
        (opening.keyword, closing.keyword) == ("(", ")")
        and argument.kind in {TokenKind.STRING, TokenKind.VARIABLE}
        and "." not in (tokens[index - 1].keyword, following.keyword)
    )


def _quoted_name(argument: Token, variables: Mapping[str, str]) -> str:
    """Return the name with each part in quotes, so that no part is taken for a keyword."""
    text = argument.value
    if argument.kind is TokenKind.VARIABLE:
        constant = _constant(argument, variables)
        if constant is None:
            raise errors.unknown_variable(argument.text.upper(), argument.line, argument.position)
        text = tokenize(constant)[0].value
    return ".".join('"' + part.replace('"', '""') + '"' for part in name_from_string(text, parts=4))


def _in_place_of(text: str, first: Token, last: Token) -> Iterator[Token]:
    for token in tokenize(text)[:-1]:
        yield token._replace(line=first.line, position=first.position, start=first.start, replaced_until=last.end)
