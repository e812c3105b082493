"""Validation and comparison of the COPY INTO statement of a pipe."""

from __future__ import annotations

import re
from collections.abc import Sequence
from itertools import pairwise
from typing import Any

from freehold.snowflake.model.codecs import CanonicalSql
from freehold.snowflake.model.composite_fields import SqlFragment
from freehold.snowflake.sql import lexer
from freehold.snowflake.sql.lexer import InvalidBody, Token

_PART = r'(?:[A-Za-z_][\w$]*+|"(?:[^"]|"")++")'
_QUALIFIED_NAME = re.compile(rf"{_PART}\.{_PART}\.{_PART}(?!\.)")
_QUALIFIED_STAGE = re.compile(rf"@{_PART}\.{_PART}\.%?{_PART}(?!\.)")
"""A named stage, or with % the stage of a table. Pipes cannot load from a user stage."""


class CopyStatementCodec(SqlFragment):
    """Codec that ignores whitespace and comments. It keeps case, which matters in stage paths and JSON keys."""

    def canonical(self, value: Any) -> str:
        text = lexer.strip_semicolon(str(value).replace("\r\n", "\n"))
        try:
            return CanonicalSql.of(" ".join(text[token.start : token.end] for token in lexer.tokenize(text)), text)
        except InvalidBody:
            return text.strip()


def check_copy_statement(text: str) -> None:
    """Validate the statement of a pipe. Names must be fully qualified, because sessions have no current schema.

    Raises:
        InvalidBody: The SQL is not exactly one COPY INTO <table> statement, or has an unqualified name or a secret.
    """
    lexer.check_statement(text)
    tokens = lexer.tokenize(text)
    if [token.text for token in tokens[:2]] != ["COPY", "INTO"]:
        raise InvalidBody("must start with COPY INTO")
    if len(tokens) < 3 or not _QUALIFIED_NAME.match(text, tokens[2].start):
        raise InvalidBody("COPY INTO must be followed by a fully qualified table name, such as DB.SCHEMA.TABLE")
    _check_source(tokens)
    _check_no_credentials(tokens)
    for index, token in enumerate(tokens):
        if token.text == "@" or (tokens[index - 1].text == "FROM" and token.text.startswith("'@")):
            _check_stage(text, token)
        if token.text == "FORMAT_NAME" and index + 2 < len(tokens) and tokens[index + 1].text == "=":
            name = tokens[index + 2]
            if not _is_qualified(_QUALIFIED_NAME, text, name):
                raise InvalidBody(f"FORMAT_NAME in line {token.line} must be fully qualified, such as DB.SCHEMA.FORMAT")


def _check_source(tokens: Sequence[Token]) -> None:
    source = next((after.text for token, after in pairwise(tokens) if token.text == "FROM" and not token.depth), "")
    if source not in ("@", "(", "TABLE") and not source.startswith("'@"):
        raise InvalidBody("must load FROM a stage, such as @DB.SCHEMA.STAGE, or from a query in parentheses")


def _check_no_credentials(tokens: Sequence[Token]) -> None:
    """Reject secrets, because SHOW PIPES returns the statement and the status repeats it."""
    for before, option, equals in zip(tokens, tokens[1:], tokens[2:], strict=False):
        is_option = before.text not in (".", ":", "/") and equals.text == "="
        if is_option and option.text in ("CREDENTIALS", "MASTER_KEY"):
            raise InvalidBody(
                f"{option.text} in line {option.line} would be visible in the pipe's definition; "
                "configure credentials and encryption on the stage instead"
            )


def _check_stage(text: str, token: Token) -> None:
    if not _is_qualified(_QUALIFIED_STAGE, text, token):
        raise InvalidBody(f"the stage in line {token.line} must be fully qualified, such as @DB.SCHEMA.STAGE")


def _is_qualified(pattern: re.Pattern[str], text: str, token: Token) -> bool:
    """Return True if `pattern` matches at the token. In a string, the match cannot extend beyond it."""
    return bool(pattern.match(token.text, 1) if token.text.startswith("'") else pattern.match(text, token.start))
